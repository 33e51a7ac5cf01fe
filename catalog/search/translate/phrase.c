#include "catalog/search/translate/phrase.h"

#include <errno.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/utf8.h>

#include "catalog/search/text/detect.h"

#define DENSE      0x2e80 /* characters from here on are words, or nearly */
#define HANGUL     0xac00 /* but for Korean, which has spaces */
#define HANGUL_END 0xd7a3
#define THAI       0x0e00 /* Thai, Lao, Tibetan and Burmese */
#define GEORGIAN   0x10a0
#define KHMER      0x1780
#define KHMER_END  0x1800

struct reading {
	struct catalog_words_phrase *phrase;
	struct catalog_index_text *text;
	const char *tag;
};

static bool is_dense(const char *word)
{
	const uint8_t *bytes = (const uint8_t *)word;
	size_t i = 0, len = strlen(word);
	UChar32 c;

	U8_NEXT(bytes, i, len, c);
	return (c >= DENSE && (c < HANGUL || c > HANGUL_END)) || (c >= THAI && c < GEORGIAN) ||
	       (c >= KHMER && c < KHMER_END);
}

static bool begins_lower(struct catalog_span written)
{
	size_t i = 0;
	UChar32 c;

	U8_NEXT(written.bytes, i, written.len, c);
	return u_islower(c);
}

static int each(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct reading *reading = arg;
	struct catalog_words_phrase *phrase = reading->phrase;
	struct catalog_words_word *to;

	if (form == CATALOG_INDEX_TEXT_PART)
		return 0;
	if (form == CATALOG_INDEX_TEXT_STEM) {
		/* "paro" has the stem of "para", which nearly all listings have. */
		if ((catalog_index_detect_small_stem(word) &
		     catalog_index_text_language(reading->tag)) != 0)
			return 0;
		to = &phrase->words[phrase->count - 1];
		memcpy(to->stem, word.bytes, word.len);
		to->stem[word.len] = '\0';
		return 0;
	}
	if (phrase->count == CATALOG_WORDS_PHRASE_WORDS_MAX)
		return -E2BIG;
	to = &phrase->words[phrase->count++];
	memcpy(to->form, word.bytes, word.len);
	to->form[word.len] = '\0';
	memcpy(to->stem, to->form, sizeof to->stem);
	to->is_small = catalog_index_detect_is_small_in(word, reading->tag);
	to->is_dense = is_dense(to->form);
	to->is_lower = begins_lower(catalog_index_text_run(reading->text));
	return 0;
}

/* Append a word, after a space where both scripts have them. */
static int append(char to[CATALOG_WORDS_TABLE_TEXT_BYTES], size_t *len, const char *word,
		  bool is_apart)
{
	size_t own = strlen(word), space = *len > 0 && is_apart;

	if (own + space >= CATALOG_WORDS_TABLE_TEXT_BYTES - *len)
		return -E2BIG;
	if (space != 0)
		to[(*len)++] = ' ';
	memcpy(to + *len, word, own + 1);
	*len += own;
	return 0;
}

int catalog_words_phrase_join(const struct catalog_words_word *words, size_t count,
			      struct catalog_words_phrase *ret_phrase)
{
	struct catalog_words_phrase *phrase = ret_phrase;
	size_t form_len = 0, stems_len = 0, great = 0;
	int r = 0;

	for (size_t i = 0; i < count; i++)
		great += !words[i].is_small;
	phrase->form[0] = phrase->stems[0] = '\0';
	for (size_t i = 0; r == 0 && i < count; i++) {
		bool is_apart = i == 0 || !words[i].is_dense || !words[i - 1].is_dense;

		r = append(phrase->form, &form_len, words[i].form, is_apart);
		if (r == 0 && (great == 0 || !words[i].is_small))
			r = append(phrase->stems, &stems_len, words[i].stem, is_apart);
	}
	phrase->great = great > 0 ? great : count;
	return r;
}

int catalog_words_phrase_read(struct catalog_index_text *text, const char *tag,
			      struct catalog_span bytes, struct catalog_words_phrase *ret_phrase)
{
	struct reading reading = {.phrase = ret_phrase, .text = text, .tag = tag};
	int r;

	ret_phrase->count = 0;
	r = catalog_index_text_words(text, bytes, catalog_index_text_language(tag), each, &reading);
	if (r != 0)
		return r;
	if (ret_phrase->count == 0)
		return -ENOENT;
	return catalog_words_phrase_join(ret_phrase->words, ret_phrase->count, ret_phrase);
}
