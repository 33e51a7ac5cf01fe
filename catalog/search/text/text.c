/* catalog/search/text/text.c - the tokenizer.  Most words are short, ASCII and already cached.
 * These are found in batches without a function call, and passed together to the caller that has
 * marked them. */
#include "catalog/search/text/text.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/text/forms.h"
#include "catalog/vocabulary/reader_language.h"

#define AHEAD      32 /* runs found before the first is delivered */
#define SOME_AHEAD 6  /* for callers that filter words and stop at the first match */

int catalog_index_text_new(struct catalog_index_text **ret_text)
{
	struct catalog_index_text *text = calloc(1, sizeof *text);
	UErrorCode status = U_ZERO_ERROR;

	if (text == NULL)
		return -ENOMEM;
	text->casefold = unorm2_getNFKCCasefoldInstance(&status);
	text->run = malloc(UNITS_MAX * sizeof *text->run);
	text->folded = malloc(UNITS_MAX * sizeof *text->folded);
	text->spare = malloc(UNITS_MAX * sizeof *text->spare);
	if (U_FAILURE(status) || text->run == NULL || text->folded == NULL || text->spare == NULL ||
	    catalog_index_word_cache_new(&text->known) != 0 ||
	    catalog_index_stem_new(&text->stem) != 0) {
		catalog_index_text_free(text);
		return -ENOMEM; /* ICU's data is linked in: nothing else can fail */
	}
	*ret_text = text;
	return 0;
}

void catalog_index_text_free(struct catalog_index_text *text)
{
	if (text == NULL)
		return;
	catalog_index_divide_free(text->divide);
	catalog_index_stem_free(text->stem);
	free(text->run);
	free(text->folded);
	free(text->spare);
	catalog_index_word_cache_free(text->known);
	free(text);
}

uint32_t catalog_index_text_language(const char *tag)
{
	char code[3] = {0}, found[CATALOG_READER_LANGUAGE_BYTES];
	size_t place;

	/* Most tags have two letters or are "und"; others may be "spa" or "Spanish". */
	if (strcspn(tag, "-_") != 2) {
		if (strcmp(tag, "und") == 0 || catalog_reader_language_find(tag, found) != 0 ||
		    strcspn(found, "-") != 2)
			return 0;
		tag = found;
	}
	for (size_t i = 0; i < 2; i++)
		code[i] = (char)(tag[i] >= 'A' && tag[i] <= 'Z' ? tag[i] - 'A' + 'a' : tag[i]);
	if (strcmp(code, "nb") == 0 || strcmp(code, "nn") == 0)
		memcpy(code, "no", 3);
	place = catalog_index_stem_language(code);
	return place == LANGUAGES ? 0 : UINT32_C(1) << place;
}

uint32_t catalog_index_text_languages(const struct catalog_index_text *text)
{
	return text->languages;
}

struct catalog_span catalog_index_text_run(const struct catalog_index_text *text)
{
	return text->run_of;
}

uint32_t *catalog_index_text_mark(struct catalog_index_text *text)
{
	return text->mark;
}

void catalog_index_text_begin(struct catalog_index_text *text)
{
	text->round++;
}

struct catalog_licence_memory *catalog_index_text_licences(struct catalog_index_text *text)
{
	return &text->licences;
}

struct catalog_theme_memory *catalog_index_text_themes(struct catalog_index_text *text)
{
	return &text->themes;
}

int catalog_index_text_fold(struct catalog_index_text *text, struct catalog_span bytes,
			    struct catalog_buffer *ret_folded)
{
	return catalog_index_forms_fold(text, bytes, ret_folded);
}

/* --- words -------------------------------------------------------------------------------- */

/* A run whose words are about to be delivered. */
struct coming {
	struct catalog_index_run run;
	const struct catalog_index_word_cache_word *likely; /* cache slot; NULL: it has no key */
	struct catalog_index_word_cache_key key;
};

/* The cache's id for a set of stemming languages. */
static uint8_t known_language(uint32_t set)
{
	if ((set & (set - 1)) != 0)
		return SEVERAL;
	return (uint8_t)(1 + (set == 0 ? LANGUAGES : __builtin_ctz(set)));
}

/* Convert eight ASCII letters or digits to lower case.  Bit 0x40 distinguishes letters from digits,
 * and 0x20 is set in lower case. */
static uint64_t lower_eight(uint64_t eight)
{
	return eight | (eight & UINT64_C(0x4040404040404040)) >> 1;
}

/* Write a short ASCII word in lower case as a cache key.  If enough bytes are readable from its
 * start, copy a whole key and mask the bytes after the word. */
static void write_key(struct catalog_span word, size_t readable,
		      struct catalog_index_word_cache_key *ret_key)
{
	static const uint8_t masks[2 * CATALOG_INDEX_WORD_CACHE_BYTES] = {
		[0 ... CATALOG_INDEX_WORD_CACHE_BYTES - 1] = 0xff};
	uint8_t padded[CATALOG_INDEX_WORD_CACHE_BYTES];

	assert(word.len <= sizeof padded);
	if (readable < sizeof padded) {
		memset(padded, 0, sizeof padded);
		word.bytes = memcpy(padded, word.bytes, word.len);
	}
#pragma GCC unroll 3
	for (size_t i = 0; i < sizeof padded; i += sizeof(uint64_t)) {
		uint64_t eight, mask;

		memcpy(&eight, word.bytes + i, sizeof eight);
		memcpy(&mask, masks + sizeof padded - word.len + i, sizeof mask);
		ret_key->written[i / sizeof eight] = lower_eight(eight & mask);
	}
}

/* Find the next runs from *at on, and prefetch their cache entries: waiting for each in turn was
 * the largest cost.  Returns the number of runs. */
static size_t look_ahead(struct catalog_index_text *text, struct catalog_span bytes, size_t *at,
			 uint32_t letters, struct coming ret_comings[AHEAD])
{
	struct coming *next = ret_comings;
	size_t most = letters == UINT32_MAX ? AHEAD : SOME_AHEAD;
	size_t place = *at;

	while (next < ret_comings + most && catalog_index_run_next(bytes, &place, &next->run)) {
		struct catalog_span word = next->run.bytes;

		if (letters != UINT32_MAX && next->run.ascii && word.bytes[0] > '9' &&
		    (letters >> ((word.bytes[0] | 0x20) - 'a') & 1) == 0)
			continue;
		next->likely = NULL;
		if (next->run.ascii && word.len <= sizeof next->key) {
			write_key(word, (size_t)(bytes.bytes + bytes.len - word.bytes), &next->key);
			next->likely = catalog_index_word_cache_expect(text->known, text->only,
								       &next->key);
		}
		next++;
	}
	*at = place;
	return (size_t)(next - ret_comings);
}

/* Whether a run is a word that stands alone, and has a mark for each of its forms. */
static bool is_marked(const struct catalog_index_text *text, const struct coming *coming)
{
	const struct catalog_index_word_cache_word *word = coming->likely;

	return word != NULL && catalog_index_word_cache_is(word, text->only, &coming->key) &&
	       word->round == text->round && word->marks[0] != 0 &&
	       (word->marks[1] == 0) == (word->stem_len == 0) && !coming->run.joins;
}

static int give_comings(struct catalog_index_text *text, const struct coming *next, size_t count)
{
	const struct coming *end = next + count;
	struct catalog_index_text_marks marks[AHEAD];
	int r = 0;

	while (r == 0 && next < end) {
		size_t marked = 0;

		if (text->again != NULL && text->joined_count == 0)
			for (; next < end && is_marked(text, next); next++)
				marks[marked++] = (struct catalog_index_text_marks){
					next->likely->marks[0], next->likely->marks[1]};
		if (marked > 0)
			r = text->again(text->arg, marks, marked);
		if (r == 0 && next < end) {
			r = catalog_index_forms_give(text, &next->run,
						     next->likely != NULL ? &next->key : NULL);
			next++;
		}
	}
	return r;
}

static int give_words(struct catalog_index_text *text, struct catalog_span bytes,
		      uint32_t languages, uint32_t letters)
{
	struct coming comings[AHEAD];
	size_t at = 0;
	int r = 0;

	text->set = languages;
	text->only = known_language(languages);
	text->joined_len = text->joined_count = 0;
	while (r == 0 && at < bytes.len)
		r = give_comings(text, comings, look_ahead(text, bytes, &at, letters, comings));
	return r;
}

int catalog_index_text_words(struct catalog_index_text *text, struct catalog_span bytes,
			     uint32_t languages, catalog_index_text_each each, void *arg)
{
	return catalog_index_text_marked_words(text, bytes, languages, each, NULL, arg);
}

int catalog_index_text_marked_words(struct catalog_index_text *text, struct catalog_span bytes,
				    uint32_t languages, catalog_index_text_each each,
				    catalog_index_text_again again, void *arg)
{
	text->each = each;
	text->again = again;
	text->arg = arg;
	return give_words(text, bytes, languages, UINT32_MAX);
}

int catalog_index_text_some_words(struct catalog_index_text *text, struct catalog_span bytes,
				  uint32_t languages, uint32_t letters,
				  catalog_index_text_each each, void *arg)
{
	text->each = each;
	text->again = NULL;
	text->arg = arg;
	return give_words(text, bytes, languages, letters);
}
