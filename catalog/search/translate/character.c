#include "catalog/search/translate/character.h"

#include <errno.h>
#include <string.h>

#include <unicode/utf8.h>

#include "catalog/search/lists/terms.h"
#include "catalog/search/text/letter.h"

#define CHINESE   "zh"
#define LIKELY    0.5f        /* of the weightiest: these are asked */
#define SHARE     0.25f       /* of them, at least */
#define KNOWN_MAX 128         /* characters; likely translations have fewer */
#define BYTES     3           /* of a character */
#define LONGEST   (3 * BYTES) /* what is longer is put together, or a saying */
#define FIRST     0x4e00
#define LAST      0x9fff

struct shares {
	struct {
		uint16_t letter; /* simplified */
		float weight;
	} of[KNOWN_MAX];
	size_t count;
	float all;
};

/* Count a translation for each of its characters. */
static void add(struct shares *shares, const struct catalog_words_candidate *item)
{
	const uint8_t *text = (const uint8_t *)item->text;
	size_t len = strlen(item->text);

	shares->all += item->weight;
	for (size_t i = 0; i < len;) {
		size_t at = 0;
		uint16_t letter;
		UChar32 c;

		U8_NEXT(text, i, len, c);
		if (c < FIRST || c > LAST)
			continue;
		letter = catalog_index_letter_simplify((uint16_t)c);
		while (at < shares->count && shares->of[at].letter != letter)
			at++;
		if (at == KNOWN_MAX)
			return;
		if (at == shares->count) {
			shares->of[at].letter = letter;
			shares->of[at].weight = 0;
			shares->count++;
		}
		shares->of[at].weight += item->weight;
	}
}

/* Count the listings that have a character, alone or within a word. */
static int count_listings(struct catalog_words_frequency *found, struct catalog_span character,
			  uint64_t *ret_count)
{
	int r = 0;

	*ret_count = 0;
	for (size_t i = 0; r == 0 && i < found->count; i++) {
		struct catalog_index_list lists[CATALOG_INDEX_TERMS_FORMS];

		r = catalog_index_terms_find_forms(found->cursor, found->segments[i], character,
						   lists);
		for (size_t f = 0; r == 0 && f < CATALOG_INDEX_TERMS_FORMS; f++)
			*ret_count += lists[f].count;
	}
	return r;
}

int catalog_words_character_find(
	struct catalog_index_text *text, struct catalog_words_frequency *found,
	const struct catalog_words_candidate *items, size_t count, uint64_t most,
	struct catalog_words_character ret_characters[CATALOG_WORDS_CHARACTER_MAX],
	size_t *ret_count)
{
	struct shares shares = {.count = 0};
	int r = 0;

	*ret_count = 0;
	for (size_t i = 0; i < count && items[i].weight >= LIKELY * items[0].weight; i++)
		if (strlen(items[i].text) <= LONGEST)
			add(&shares, &items[i]);
	for (size_t i = 0; r == 0 && i < shares.count && *ret_count < CATALOG_WORDS_CHARACTER_MAX;
	     i++) {
		struct catalog_words_character *to = &ret_characters[*ret_count];
		uint8_t bytes[BYTES];
		struct catalog_span character = {bytes, 0};
		struct catalog_words_phrase phrase;

		to->share = shares.of[i].weight / shares.all;
		if (to->share < SHARE)
			continue;
		U8_APPEND_UNSAFE(bytes, character.len, shares.of[i].letter);
		r = catalog_words_phrase_read(text, CHINESE, character, &phrase);
		if (r == 0)
			r = count_listings(found, character, &to->found);
		if (r != 0 || to->found == 0 || to->found > most)
			continue;
		to->word = phrase.words[0];
		++*ret_count;
	}
	return r;
}
