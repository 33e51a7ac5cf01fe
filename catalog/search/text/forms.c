/* catalog/search/text/forms.c - most text is letters with spaces between, and is divided without
 * ICU's break iterator, which costs several times the rest of the work: only runs in scripts
 * without spaces are given to it.  Breaking comes before folding, because NFKC takes apart
 * characters that the Thai and Lao dictionaries know whole. */
#include "catalog/search/text/forms.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include <unicode/ustring.h>
#include <unicode/utf16.h>
#include <unicode/utf8.h>

#include "catalog/base/text.h"
#include "catalog/search/text/letter.h"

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

	if (catalog_text_characters(word.bytes, word.len) < 3)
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
	struct catalog_index_word_cache_key key;
	bool is_kept = text->only == SEVERAL && catalog_index_word_cache_write(bytes, &key);
	uint8_t number = (uint8_t)(1 + language);
	const struct catalog_index_word_cache_word *known =
		is_kept ? catalog_index_word_cache_find(text->known, number, &key) : NULL;
	int r;

	if (known != NULL) {
		memcpy(ret_stem, known->stem, known->stem_len);
		*ret_len = known->stem_len;
		return 0;
	}
	r = catalog_index_stem_find(text->stem, language, written, word, ret_stem, ret_len);
	if (r == 0 && is_kept)
		(void)catalog_index_word_cache_keep(text->known, number, &key, word,
						    span_of(ret_stem, *ret_len));
	return r;
}

/* Have the known stems of a word in all languages fetched together. */
static void expect_stems(struct catalog_index_text *text, struct catalog_span bytes)
{
	struct catalog_index_word_cache_key key;

	for (uint32_t left = catalog_index_word_cache_write(bytes, &key) ? text->set : 0; left != 0;
	     left &= left - 1)
		(void)catalog_index_word_cache_expect(text->known,
						      (uint8_t)(1 + __builtin_ctz(left)), &key);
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
	if (text->only == SEVERAL)
		expect_stems(text, bytes);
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

/* Give a word that is known, with its stem, and the marks that go with them. */
static int give_known(struct catalog_index_text *text, struct catalog_index_word_cache_word *known)
{
	int r;

	if (known->round != text->round) {
		known->round = text->round;
		known->marks[0] = known->marks[1] = 0;
	}
	text->mark = &known->marks[0];
	r = give(text, catalog_index_word_cache_made(text->known, known),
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
		     const struct catalog_index_word_cache_key *key)
{
	bool may_be_known = key != NULL && text->only != SEVERAL;
	struct catalog_index_word_cache_word *known =
		may_be_known ? catalog_index_word_cache_find(text->known, text->only, key) : NULL;
	const struct forms *forms = &text->forms;
	int r;

	if (known != NULL)
		return give_known(text, known);
	r = make_forms(text, bytes, ascii);
	if (r != 0 || forms->len == 0)
		return r;
	if (may_be_known)
		known = catalog_index_word_cache_keep(
			text->known, text->only, key, span_of(forms->word, forms->len),
			span_of(forms->stems[0].bytes, forms->count > 0 ? forms->stems[0].len : 0));
	return known != NULL ? give_known(text, known) : give_forms(text, forms);
}

static int give_other(struct catalog_index_text *text, struct catalog_span bytes)
{
	struct catalog_index_word_cache_key key;

	return give_word(text, bytes, false,
			 catalog_index_word_cache_write(bytes, &key) ? &key : NULL);
}

/* A word of ASCII that is too long for a key. */
static int give_long(struct catalog_index_text *text, struct catalog_span word)
{
	char lower[WORD_BYTES];
	size_t len = word.len < sizeof lower ? word.len : sizeof lower;

	for (size_t i = 0; i < len; i++)
		lower[i] = (char)(word.bytes[i] | 0x20); /* which digits have set, too */
	return give_word(text, span_of(lower, len), true, NULL);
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

/* --- runs --------------------------------------------------------------------------------- */

int catalog_index_forms_give(struct catalog_index_text *text, const struct catalog_index_run *run,
			     const struct catalog_index_word_cache_key *key)
{
	int r;

	text->run_of = run->bytes;
	text->joins = run->joins;
	r = key != NULL ? give_word(text, span_of((const char *)key->written, run->bytes.len), true,
				    key)
	    : run->ascii  ? give_long(text, run->bytes)
	    : run->dense  ? divide(text, run->bytes)
	    : run->hangul ? give_hangul(text, run->bytes)
			  : give_other(text, run->bytes);
	if (run->dense)
		text->joined_len = text->joined_count = 0;
	else if (r == 0 && !text->joins && text->joined_count > 0)
		r = end_joined(text);
	return r;
}

/* --- whole texts -------------------------------------------------------------------------- */

/* Append text in small letters if it is ASCII, of which nothing else is folded. */
static bool fold_ascii(struct catalog_span bytes, struct catalog_buffer *folded)
{
	size_t len = bytes.len < CATALOG_INDEX_TEXT_FOLD_BYTES_MAX
			     ? bytes.len
			     : CATALOG_INDEX_TEXT_FOLD_BYTES_MAX;
	uint8_t *to = folded->bytes + folded->len;

	if (catalog_scan_ascii(bytes.bytes, bytes.len) < bytes.len)
		return false;
	for (size_t i = 0; i < len; i++)
		to[i] = (uint8_t)(bytes.bytes[i] |
				  ((uint8_t)(bytes.bytes[i] - 'A') < 26 ? 0x20 : 0));
	folded->len += len;
	return true;
}

int catalog_index_forms_fold(struct catalog_index_text *text, struct catalog_span bytes,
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
