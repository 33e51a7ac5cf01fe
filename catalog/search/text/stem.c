#include "catalog/search/text/stem.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <libstemmer.h>
#include <unicode/ustring.h>
#include <unicode/utf8.h>

#include "catalog/base/text.h"
#include "catalog/base/utf8.h"
#include "catalog/search/text/arabic.h"
#include "catalog/search/text/irregular.h"
#include "catalog/search/text/letter.h"
#include "catalog/search/text/swahili.h"

#define CHARACTERS_MIN 3
#define ARABIC_MIN     2 /* it writes consonants alone: "dam" has two */
#define UNITS_MAX      (CATALOG_INDEX_STEM_BYTES * 18) /* NFD makes at most 4 of one */
#define SYLLABLE       3                               /* bytes */

/* One bit each in a set of languages.  Never reorder: the set is stored. */
static const char languages[CATALOG_INDEX_STEM_LANGUAGES][3] = {
	"ar", "ca", "da", "de", "el", "en", "es", "eu", "fi", "fr", "ga", "hi", "hu", "hy", "id",
	"it", "lt", "ne", "nl", "no", "pt", "ro", "ru", "sr", "sv", "ta", "tr", "yi", "sw"};
#define ARABIC  0 /* their places */
#define SWAHILI 28

struct catalog_index_stem {
	struct sb_stemmer *stemmers[CATALOG_INDEX_STEM_LANGUAGES];
	struct catalog_index_irregular irregulars[CATALOG_INDEX_STEM_LANGUAGES]; /* likewise */
};

int catalog_index_stem_new(struct catalog_index_stem **ret_stem)
{
	*ret_stem = calloc(1, sizeof **ret_stem);
	return *ret_stem == NULL ? -ENOMEM : 0;
}

void catalog_index_stem_free(struct catalog_index_stem *stem)
{
	for (size_t i = 0; stem != NULL && i < CATALOG_INDEX_STEM_LANGUAGES; i++)
		sb_stemmer_delete(stem->stemmers[i]);
	free(stem);
}

size_t catalog_index_stem_language(const char *code)
{
	size_t i = 0;

	if (strlen(code) != 2)
		return CATALOG_INDEX_STEM_LANGUAGES;
	while (i < CATALOG_INDEX_STEM_LANGUAGES &&
	       (languages[i][0] != code[0] || languages[i][1] != code[1]))
		i++;
	return i;
}

/* Longest beginning of bytes[0..len) that fits and ends between characters. */
static size_t cut(const char *bytes, size_t len)
{
	return len <= CATALOG_INDEX_STEM_BYTES
		       ? len
		       : catalog_utf8_start(bytes, CATALOG_INDEX_STEM_BYTES);
}

/* A stem as it is typed; returns its length. */
static size_t type(const char *found, size_t len, char *ret_stem)
{
	UChar units[UNITS_MAX], spare[UNITS_MAX];
	UErrorCode status = U_ZERO_ERROR;
	int32_t count = 0, typed = 0;
	bool ascii = true;

	for (size_t k = 0; k < len && ascii; k++)
		ascii = (found[k] & 0x80) == 0;
	if (ascii) {
		memcpy(ret_stem, found, len);
		return len;
	}
	u_strFromUTF8WithSub(units, UNITS_MAX, &count, found, (int32_t)len, 0xfffd, NULL, &status);
	count = U_FAILURE(status) ? 0 : catalog_index_letter_type(units, count, spare, UNITS_MAX);
	u_strToUTF8(ret_stem, CATALOG_INDEX_STEM_BYTES, &typed, units, count, &status);
	return U_FAILURE(status) ? 0 : (size_t)typed;
}

/* Many of a catalogue's words are, and no language has endings for them. */
static bool is_number(struct catalog_span word)
{
	size_t i = 0;

	while (i < word.len && word.bytes[i] >= '0' && word.bytes[i] <= '9')
		i++;
	return i == word.len;
}

static int ask_snowball(struct catalog_index_stem *stem, size_t language,
			struct catalog_span written, struct catalog_span typed, char *ret_stem,
			size_t *ret_len)
{
	char base[CATALOG_INDEX_STEM_BYTES + CATALOG_INDEX_IRREGULAR_MORE];
	struct sb_stemmer **stemmer = &stem->stemmers[language];
	const char *found;
	size_t base_len;

	if (*stemmer == NULL) {
		*stemmer = sb_stemmer_new(languages[language], NULL);
		catalog_index_irregular_open(languages[language], &stem->irregulars[language]);
	}
	if (*stemmer == NULL)
		return -ENOMEM;
	base_len = catalog_index_irregular_find(&stem->irregulars[language], typed, base);
	if (base_len > 0 && base[0] == '=') {
		*ret_len = type(base + 1, base_len - 1, ret_stem);
		return 0;
	}
	if (base_len > 0)
		written = (struct catalog_span){(const uint8_t *)base, base_len};
	found = (const char *)sb_stemmer_stem(*stemmer, written.bytes, (int)written.len);
	if (found == NULL)
		return -ENOMEM;
	*ret_len = type(found, cut(found, (size_t)sb_stemmer_length(*stemmer)), ret_stem);
	/* "cão" has no stem, but it is that of "cães". */
	if (base_len > 0 && catalog_text_characters(ret_stem, *ret_len) < CHARACTERS_MIN)
		*ret_len = type(base, cut(base, base_len), ret_stem);
	return 0;
}

int catalog_index_stem_find(struct catalog_index_stem *stem, size_t language,
			    struct catalog_span written, struct catalog_span typed,
			    char ret_stem[CATALOG_INDEX_STEM_BYTES], size_t *ret_len)
{
	char arabic[CATALOG_INDEX_STEM_BYTES + CATALOG_INDEX_ARABIC_MORE];
	size_t len = 0;
	int r = 0;

	assert(language < CATALOG_INDEX_STEM_LANGUAGES);
	if (is_number(written)) {
		len = 0;
	} else if (language == ARABIC) {
		bool below = memmem(written.bytes, written.len, "\330\245", 2) != NULL;

		len = cut(arabic, catalog_index_arabic_stem(typed, below, arabic));
		memcpy(ret_stem, arabic, len);
	} else if (language == SWAHILI) {
		struct catalog_span swahili = catalog_index_swahili_stem(typed);

		len = cut((const char *)swahili.bytes, swahili.len);
		memcpy(ret_stem, swahili.bytes, len);
	} else {
		r = ask_snowball(stem, language, written, typed, ret_stem, &len);
	}
	if (r != 0)
		return r;
	if (catalog_text_characters(ret_stem, len) <
		    (language == ARABIC ? ARABIC_MIN : CHARACTERS_MIN) ||
	    (len == typed.len && memcmp(ret_stem, typed.bytes, len) == 0))
		len = 0;
	*ret_len = len;
	return 0;
}

size_t catalog_index_stem_korean(struct catalog_span word)
{
	static const char *const particles[] = {
		"에서는", "으로는", "에서도", "에게서", "으로서", "으로써", "에서", "에게", "으로",
		"부터",   "까지",   "처럼",   "보다",   "마다",   "이나",   "이며", "하고", "에는",
		"에도",   "의",     "은",     "는",     "이",     "가",     "을",   "를",   "에",
		"로",     "와",     "과",     "도",     "만",     "들"};
	size_t len = word.len;

	for (size_t i = 0; i < sizeof particles / sizeof *particles; i++) {
		size_t own = strlen(particles[i]);

		if (len < own + 2 * SYLLABLE ||
		    memcmp(word.bytes + len - own, particles[i], own) != 0)
			continue;
		len -= own;
		if (strcmp(particles[i], "들") == 0)
			break;
		i = sizeof particles / sizeof *particles - 2; /* the plural stands before them */
	}
	return len == word.len ? 0 : len;
}
