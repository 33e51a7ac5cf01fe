/* catalog/index/text/text.c - most text is letters with spaces between, and is divided without
 * ICU's break iterator, which costs several times the rest of the work: only runs in scripts
 * without spaces are given to it.  Breaking comes before folding, because NFKC takes apart
 * characters that the Thai and Lao dictionaries know whole. */
#include "catalog/index/text/text.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/unorm2.h>
#include <unicode/ustring.h>
#include <unicode/utf16.h>
#include <unicode/utf8.h>

#include "catalog/index/text/divide.h"
#include "catalog/index/text/known.h"
#include "catalog/index/text/letter.h"
#include "catalog/index/text/run.h"
#include "catalog/index/text/stem.h"
#include "catalog/vocabulary/reader_language.h"

/* UTF-16 units of the folded form of a run: NFKC makes at most 18 of one, and NFD 4 of one. */
#define UNITS_MAX (CATALOG_INDEX_RUN_BYTES_MAX * 18)

#define AHEAD      16 /* runs that are found before the first of them is given */
#define LANGUAGES  CATALOG_INDEX_STEM_LANGUAGES
#define WORD_BYTES CATALOG_INDEX_TEXT_WORD_BYTES_MAX
_Static_assert(LANGUAGES < 32, "a set of languages is 32 bits, not all of them set");
_Static_assert(WORD_BYTES == CATALOG_INDEX_STEM_BYTES, "a stem is a word");

struct stem {
	char bytes[WORD_BYTES];
	size_t len;
	uint32_t languages;
};

/* A word in all its forms. */
struct forms {
	char word[WORD_BYTES];
	size_t len;
	uint32_t own; /* languages in which it is its own stem */
	struct stem stems[LANGUAGES];
	size_t count;
};

struct catalog_index_text {
	const UNormalizer2 *casefold;        /* ICU's own */
	struct catalog_index_divide *divide; /* made when first needed: dear */
	struct catalog_index_stem *stem;
	UChar *run;            /* UNITS_MAX units each */
	UChar *folded, *spare; /* likewise */
	struct catalog_index_known *known;
	struct catalog_licence_memory licences;
	struct catalog_theme_memory themes;
	struct forms forms;
	uint32_t languages;    /* see catalog_index_text_languages() */
	uint32_t round, *mark; /* see catalog_index_text_mark() */
	/* What hyphens have joined by now. */
	uint8_t joined[WORD_BYTES];
	size_t joined_len, joined_count; /* count 0: nothing, or too much */
	bool joins;                      /* a hyphen follows the run at hand */
	/* The job of the current call. */
	uint32_t set;
	struct catalog_span run_of; /* see catalog_index_text_run() */
	catalog_index_text_each each;
	void *arg;
};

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
	    catalog_index_known_new(&text->known) != 0 ||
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
	catalog_index_known_free(text->known);
	free(text);
}

uint32_t catalog_index_text_language(const char *tag)
{
	char code[3] = {0}, found[CATALOG_READER_LANGUAGE_BYTES];
	size_t place;

	/* Most are short, or unknown; others may be "spa" or "Spanish". */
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

/* UTF-16 to at most `max` whole characters' bytes of UTF-8. */
static size_t to_utf8(const UChar *units, int32_t count, char *bytes, size_t max)
{
	size_t len = 0;

	for (int32_t i = 0; i < count;) {
		UChar32 c;

		U16_NEXT(units, i, count, c);
		if (U_IS_SURROGATE(c))
			c = 0xfffd;
		if (len + (size_t)U8_LENGTH(c) > max)
			break;
		U8_APPEND_UNSAFE(bytes, len, c);
	}
	return len;
}

static size_t characters_of(struct catalog_span word)
{
	size_t count = 0;

	for (size_t i = 0; i < word.len; i++)
		count += !U8_IS_TRAIL(word.bytes[i]);
	return count;
}

static struct catalog_span span_of(const char *bytes, size_t len)
{
	return (struct catalog_span){(const uint8_t *)bytes, len};
}

/* --- giving ------------------------------------------------------------------------------- */

/* Give a word, and keep it in case that others are joined to it. */
static int give(struct catalog_index_text *text, struct catalog_span word, uint32_t own)
{
	if (!text->joins && text->joined_count == 0) {
		; /* nothing is joined to it */
	} else if (text->joined_len + word.len <= sizeof text->joined) {
		memcpy(text->joined + text->joined_len, word.bytes, word.len);
		text->joined_len += word.len;
		text->joined_count++;
	} else {
		text->joined_len = sizeof text->joined + 1;
	}
	text->languages = own;
	return text->each(text->arg, CATALOG_INDEX_TEXT_WORD, word);
}

static int give_stem(struct catalog_index_text *text, struct catalog_span stem, uint32_t languages)
{
	text->languages = languages;
	return text->each(text->arg, CATALOG_INDEX_TEXT_STEM, stem);
}

static int give_forms(struct catalog_index_text *text, const struct forms *forms)
{
	int r = give(text, span_of(forms->word, forms->len), forms->own);

	for (size_t i = 0; r == 0 && i < forms->count; i++)
		r = give_stem(text, span_of(forms->stems[i].bytes, forms->stems[i].len),
			      forms->stems[i].languages);
	return r;
}

/* No hyphen follows: give what was joined, if it has a letter (years are no word). */
static int end_joined(struct catalog_index_text *text)
{
	struct catalog_span word = {text->joined, text->joined_len};
	bool several = text->joined_count > 1 && text->joined_len <= sizeof text->joined;
	bool letter = false;

	for (size_t i = 0; several && i < word.len; i++)
		letter = letter || word.bytes[i] > '9';
	text->joined_len = text->joined_count = 0;
	return several && letter ? text->each(text->arg, CATALOG_INDEX_TEXT_PART, word) : 0;
}

/* Each pair of neighbouring characters of a word of three or more. */
static int give_parts(struct catalog_index_text *text, struct catalog_span word)
{
	const char *bytes = (const char *)word.bytes;
	int32_t len = (int32_t)word.len, starts[2] = {0, 0}, i = 0;
	int r;

	if (characters_of(word) < 3)
		return 0;
	U8_FWD_1(bytes, i, len);
	starts[1] = i;
	while (i < len) {
		U8_FWD_1(bytes, i, len);
		r = text->each(
			text->arg, CATALOG_INDEX_TEXT_PART,
			(struct catalog_span){word.bytes + starts[0], (size_t)(i - starts[0])});
		if (r != 0)
			return r;
		starts[0] = starts[1];
		starts[1] = i;
	}
	return 0;
}

/* --- words with spaces between ------------------------------------------------------------ */

/* Note a stem, or that it is one in another language, too. */
static void add_stem(struct forms *forms, const char *bytes, size_t len, uint32_t language)
{
	struct stem *stem = forms->stems;

	while (stem < forms->stems + forms->count &&
	       (stem->len != len || memcmp(stem->bytes, bytes, len) != 0))
		stem++;
	if (stem == forms->stems + forms->count) {
		memcpy(stem->bytes, bytes, len);
		stem->len = len;
		stem->languages = 0;
		forms->count++;
	}
	stem->languages |= language;
}

/* The stem of a word in one language, which may be known; its length is 0 if it is its own. */
static int find_stem(struct catalog_index_text *text, size_t language, struct catalog_span bytes,
		     struct catalog_span written, struct catalog_span word,
		     char ret_stem[WORD_BYTES], size_t *ret_len)
{
	struct catalog_index_known_key key;
	bool is_short = catalog_index_known_write(bytes, &key);
	uint8_t number = (uint8_t)(1 + language);
	const struct catalog_index_known_word *known =
		is_short ? catalog_index_known_find(text->known, number, &key) : NULL;
	int r;

	if (known != NULL) {
		memcpy(ret_stem, known->stem, known->stem_len);
		*ret_len = known->stem_len;
		return 0;
	}
	r = catalog_index_stem_find(text->stem, language, written, word, ret_stem, ret_len);
	if (r == 0 && is_short)
		catalog_index_known_keep(text->known, number, &key, word,
					 span_of(ret_stem, *ret_len));
	return r;
}

/* Fold a word as it was written, and find its stems in all languages of the set.  Its length is 0
 * if there is nothing of it. */
static int make_forms(struct catalog_index_text *text, struct catalog_span bytes, bool ascii)
{
	struct forms *forms = &text->forms;
	char written[WORD_BYTES], made[WORD_BYTES];
	UErrorCode status = U_ZERO_ERROR;
	size_t len = bytes.len < WORD_BYTES ? bytes.len : WORD_BYTES, made_len;
	int32_t count = 0;

	forms->count = 0;
	forms->own = 0;
	if (ascii) {
		memcpy(written, bytes.bytes, len);
		memcpy(forms->word, bytes.bytes, len);
		forms->len = len;
	} else {
		u_strFromUTF8(text->run, UNITS_MAX, &count, (const char *)bytes.bytes,
			      (int32_t)bytes.len, &status);
		assert(U_SUCCESS(status));
		count = unorm2_normalize(text->casefold, text->run, count, text->folded, UNITS_MAX,
					 &status);
		if (U_FAILURE(status)) {
			forms->len = 0;
			return status == U_MEMORY_ALLOCATION_ERROR ? -ENOMEM : 0;
		}
		len = to_utf8(text->folded, count, written, sizeof written);
		count = catalog_index_letter_type(text->folded, count, text->spare, UNITS_MAX);
		forms->len = to_utf8(text->folded, count, forms->word, sizeof forms->word);
	}
	for (uint32_t left = forms->len > 0 ? text->set : 0; left != 0; left &= left - 1) {
		size_t language = (size_t)__builtin_ctz(left);
		int r = find_stem(text, language, bytes, span_of(written, len),
				  span_of(forms->word, forms->len), made, &made_len);

		if (r != 0)
			return r;
		if (made_len > 0)
			add_stem(forms, made, made_len, UINT32_C(1) << language);
		else
			forms->own |= UINT32_C(1) << language;
	}
	return 0;
}

/* The number under which words of the first language of the set are known. */
static uint8_t known_language(const struct catalog_index_text *text)
{
	return (uint8_t)(1 + (text->set == 0 ? LANGUAGES : __builtin_ctz(text->set)));
}

/* Give a word that is known, with its stem, and the marks that go with them. */
static int give_known(struct catalog_index_text *text, struct catalog_index_known_word *known)
{
	int r;

	if (known->round != text->round) {
		known->round = text->round;
		known->marks[0] = known->marks[1] = 0;
	}
	text->mark = &known->marks[0];
	r = give(text, (struct catalog_span){known->made, known->made_len},
		 known->stem_len == 0 ? text->set : 0);
	text->mark = &known->marks[1];
	if (r == 0 && known->stem_len > 0)
		r = give_stem(text, (struct catalog_span){known->stem, known->stem_len}, text->set);
	text->mark = NULL;
	return r;
}

/* Give the forms of a word; in ASCII its letters are small.  key is NULL if it is too long for one.
 */
static int give_word(struct catalog_index_text *text, struct catalog_span bytes, bool ascii,
		     const struct catalog_index_known_key *key)
{
	bool several = (text->set & (text->set - 1)) != 0;
	uint8_t language = known_language(text);
	struct catalog_index_known_word *known =
		several || key == NULL ? NULL
				       : catalog_index_known_find(text->known, language, key);
	const struct forms *forms = &text->forms;
	int r;

	if (known != NULL)
		return give_known(text, known);
	r = make_forms(text, bytes, ascii);
	if (r != 0 || forms->len == 0)
		return r;
	if (text->set == 0 && key != NULL) /* what has stems was kept with them */
		catalog_index_known_keep(text->known, language, key,
					 span_of(forms->word, forms->len),
					 (struct catalog_span){0});
	return give_forms(text, forms);
}

static int give_other(struct catalog_index_text *text, struct catalog_span bytes)
{
	struct catalog_index_known_key key;

	return give_word(text, bytes, false, catalog_index_known_write(bytes, &key) ? &key : NULL);
}

/* Make eight letters and digits of ASCII small: the bit 0x40 tells letters from digits, and 0x20 is
 * set in small ones. */
static uint64_t lower_eight(uint64_t eight)
{
	return eight | (eight & UINT64_C(0x4040404040404040)) >> 1;
}

/* Write a short word of ASCII, in small letters, as a key.  So many bytes may be read from its
 * start on; where they are enough, all are copied and those behind the word are masked. */
static void write_key(struct catalog_span word, size_t readable,
		      struct catalog_index_known_key *ret_key)
{
	static const uint8_t masks[2 * CATALOG_INDEX_KNOWN_BYTES] = {
		[0 ... CATALOG_INDEX_KNOWN_BYTES - 1] = 0xff};
	struct catalog_index_known_key mask, key = {{0}};

	assert(word.len <= sizeof key);
	memcpy(&mask, masks + sizeof mask - word.len, sizeof mask);
	if (readable >= sizeof key)
		memcpy(&key, word.bytes, sizeof key);
	else
		memcpy(&key, word.bytes, word.len);
	for (size_t i = 0; i < sizeof key / 8; i++)
		ret_key->written[i] = lower_eight(key.written[i] & mask.written[i]);
}

/* A word of ASCII that is too long for a key. */
static int give_long(struct catalog_index_text *text, struct catalog_span word)
{
	uint64_t lower[WORD_BYTES / 8] = {0};
	size_t len = word.len < sizeof lower ? word.len : sizeof lower;

	memcpy(lower, word.bytes, len);
	for (size_t i = 0; i < WORD_BYTES / 8; i++)
		lower[i] = lower_eight(lower[i]);
	return give_word(text, span_of((const char *)lower, len), true, NULL);
}

/* --- words of other scripts --------------------------------------------------------------- */

/* Korean has spaces, and particles at the end of its words. */
static int give_hangul(struct catalog_index_text *text, struct catalog_span bytes)
{
	const struct forms *forms = &text->forms;
	struct catalog_span word = {(const uint8_t *)forms->word, 0};
	uint32_t set = text->set;
	size_t stem;
	int r;

	text->set = 0;
	r = make_forms(text, bytes, false);
	text->set = set;
	word.len = forms->len;
	if (r != 0 || word.len == 0 || (r = give(text, word, UINT32_MAX)) != 0)
		return r;
	stem = catalog_index_stem_korean(word);
	if (stem > 0 &&
	    (r = give_stem(text, (struct catalog_span){word.bytes, stem}, UINT32_MAX)) != 0)
		return r;
	return give_parts(text, word);
}

/* Fold units into text->folded; returns how many there are then. */
static int32_t fold_dense(struct catalog_index_text *text, const UChar *units, int32_t count,
			  UErrorCode *status)
{
	int32_t unified = 0; /* ideographs, which have one form */

	while (unified < count && units[unified] >= 0x4e00 && units[unified] < 0xa000) {
		text->folded[unified] = units[unified];
		unified++;
	}
	if (unified == count)
		return count;
	count = unorm2_normalize(text->casefold, units, count, text->folded, UNITS_MAX, status);
	return U_FAILURE(*status)
		       ? 0
		       : catalog_index_letter_type(text->folded, count, text->spare, UNITS_MAX);
}

/* One word of a script without spaces, as it was written.  What others write for it is its stem, in
 * any language. */
static int give_dense(struct catalog_index_text *text, const UChar *units, int32_t count)
{
	char bytes[WORD_BYTES], common[WORD_BYTES];
	UErrorCode status = U_ZERO_ERROR;
	struct catalog_span word, stem;
	int r;

	count = fold_dense(text, units, count, &status);
	if (U_FAILURE(status))
		return status == U_MEMORY_ALLOCATION_ERROR ? -ENOMEM : 0;
	word = span_of(bytes, to_utf8(text->folded, count, bytes, sizeof bytes));
	if (word.len == 0)
		return 0;
	r = give(text, word, UINT32_MAX);
	count = catalog_index_letter_exchange(text->folded, count);
	stem = span_of(common, to_utf8(text->folded, count, common, sizeof common));
	if (r == 0 && (stem.len != word.len || memcmp(stem.bytes, word.bytes, stem.len) != 0))
		r = give_stem(text, stem, UINT32_MAX);
	return r == 0 ? give_parts(text, stem) : r;
}

/* A run of letters, at most CATALOG_INDEX_RUN_BYTES_MAX long. */
static int divide(struct catalog_index_text *text, struct catalog_span bytes)
{
	UErrorCode status = U_ZERO_ERROR;
	int32_t count = 0, start = 0, end;
	int r;

	u_strFromUTF8(text->run, UNITS_MAX, &count, (const char *)bytes.bytes, (int32_t)bytes.len,
		      &status);
	assert(U_SUCCESS(status));
	if (text->divide == NULL && catalog_index_divide_new(&text->divide) != 0)
		return -ENOMEM;
	r = catalog_index_divide_begin(text->divide, text->run, count);
	while (r == 0 && (end = catalog_index_divide_next(text->divide)) >= 0) {
		r = give_dense(text, text->run + start, end - start);
		start = end;
	}
	return r;
}

/* --- texts -------------------------------------------------------------------------------- */

/* A run whose words are given soon. */
struct coming {
	struct catalog_index_run run;
	bool joins, has_key;
	struct catalog_index_known_key key;
};

/* Find the next runs, from *at on, and have what is known of them fetched: to wait for each in turn
 * took longer than anything else.  Returns how many there are. */
static size_t look_ahead(struct catalog_index_text *text, struct catalog_span bytes, size_t *at,
			 uint32_t letters, struct coming ret_comings[AHEAD])
{
	struct coming *next = ret_comings;
	uint8_t language = known_language(text);
	size_t most = letters == UINT32_MAX ? AHEAD : 1; /* who wants some stops at the first */

	while (next < ret_comings + most && catalog_index_run_next(bytes, at, &next->run)) {
		struct catalog_span word = next->run.bytes;

		if (next->run.ascii && word.bytes[0] > '9' &&
		    (letters >> ((word.bytes[0] | 0x20) - 'a') & 1) == 0)
			continue;
		next->joins = !next->run.dense && catalog_index_run_is_hyphen(bytes, *at);
		next->has_key = next->run.ascii && word.len <= sizeof next->key;
		if (next->has_key) {
			write_key(word, bytes.len - *at + word.len, &next->key);
			catalog_index_known_expect(text->known, language, &next->key);
		}
		next++;
	}
	return (size_t)(next - ret_comings);
}

static int give_run(struct catalog_index_text *text, const struct coming *coming)
{
	const struct catalog_index_run *run = &coming->run;
	struct catalog_span lower = span_of((const char *)coming->key.written, run->bytes.len);
	int r;

	text->run_of = run->bytes;
	text->joins = coming->joins;
	r = coming->has_key ? give_word(text, lower, true, &coming->key)
	    : run->ascii    ? give_long(text, run->bytes)
	    : run->dense    ? divide(text, run->bytes)
	    : run->hangul   ? give_hangul(text, run->bytes)
			    : give_other(text, run->bytes);
	if (run->dense)
		text->joined_len = text->joined_count = 0;
	else if (r == 0 && !text->joins && text->joined_count > 0)
		r = end_joined(text);
	return r;
}

int catalog_index_text_words(struct catalog_index_text *text, struct catalog_span bytes,
			     uint32_t languages, catalog_index_text_each each, void *arg)
{
	return catalog_index_text_some_words(text, bytes, languages, UINT32_MAX, each, arg);
}

int catalog_index_text_some_words(struct catalog_index_text *text, struct catalog_span bytes,
				  uint32_t languages, uint32_t letters,
				  catalog_index_text_each each, void *arg)
{
	struct coming comings[AHEAD];
	size_t at = 0;
	int r = 0;

	text->set = languages;
	text->each = each;
	text->arg = arg;
	text->joined_len = text->joined_count = 0;
	while (r == 0 && at < bytes.len) {
		size_t count = look_ahead(text, bytes, &at, letters, comings);

		for (size_t i = 0; r == 0 && i < count; i++)
			r = give_run(text, &comings[i]);
	}
	return r;
}

/* Append text in small letters if it is ASCII, of which nothing else is folded. */
static bool fold_ascii(struct catalog_span bytes, struct catalog_buffer *folded)
{
	size_t len = bytes.len < CATALOG_INDEX_TEXT_FOLD_BYTES_MAX
			     ? bytes.len
			     : CATALOG_INDEX_TEXT_FOLD_BYTES_MAX;
	uint8_t *to = folded->bytes + folded->len, all = 0;

	for (size_t i = 0; i < bytes.len; i++)
		all |= bytes.bytes[i];
	if (all >= 0x80)
		return false;
	for (size_t i = 0; i < len; i++)
		to[i] = (uint8_t)(bytes.bytes[i] |
				  ((uint8_t)(bytes.bytes[i] - 'A') < 26 ? 0x20 : 0));
	folded->len += len;
	return true;
}

int catalog_index_text_fold(struct catalog_index_text *text, struct catalog_span bytes,
			    struct catalog_buffer *ret_folded)
{
	UErrorCode status = U_ZERO_ERROR;
	int32_t count = 0;
	int r;

	if (bytes.len > CATALOG_INDEX_RUN_BYTES_MAX)
		return -EBADMSG;
	r = catalog_buffer_reserve(ret_folded, CATALOG_INDEX_TEXT_FOLD_BYTES_MAX);
	if (r != 0 || fold_ascii(bytes, ret_folded))
		return r;
	u_strFromUTF8(text->run, UNITS_MAX, &count, (const char *)bytes.bytes, (int32_t)bytes.len,
		      &status);
	if (U_FAILURE(status))
		return -EBADMSG;
	count = unorm2_normalize(text->casefold, text->run, count, text->folded, UNITS_MAX,
				 &status);
	if (U_FAILURE(status))
		return status == U_MEMORY_ALLOCATION_ERROR ? -ENOMEM : -EBADMSG;
	count = catalog_index_letter_type(text->folded, count, text->spare, UNITS_MAX);
	ret_folded->len += to_utf8(text->folded, count, (char *)ret_folded->bytes + ret_folded->len,
				   CATALOG_INDEX_TEXT_FOLD_BYTES_MAX);
	return 0;
}
