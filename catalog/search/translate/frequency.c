#include "catalog/search/translate/frequency.h"

#include <errno.h>
#include <string.h>

#include "catalog/search/index/ending.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/text/letter.h"

#define LARGEST    4 /* segments, which are asked for every word */
#define PART_LEAST 5 /* bytes of a word that is looked for in longer ones */
#define LONGER_MAX 4 /* of those, in a segment */

int catalog_words_frequency_open(struct catalog_txn *txn, const struct catalog_index_state *state,
				 struct catalog_words_frequency *ret_found)
{
	struct catalog_words_frequency found = {.store = catalog_store_of(txn)};
	uint32_t slots[CATALOG_WORDS_FREQUENCY_SEGMENTS_MAX] = {0};
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &found.cursor);

	for (size_t i = 0; r == 0 && i < state->count; i++) {
		const struct catalog_index_segment *segment = &state->segments[i];
		size_t at = found.count;

		if (at == CATALOG_WORDS_FREQUENCY_SEGMENTS_MAX && slots[at - 1] >= segment->slots)
			continue;
		if (at < CATALOG_WORDS_FREQUENCY_SEGMENTS_MAX)
			found.count++;
		else
			at--;
		for (; at > 0 && slots[at - 1] < segment->slots; at--) {
			slots[at] = slots[at - 1];
			found.segments[at] = found.segments[at - 1];
		}
		slots[at] = segment->slots;
		found.segments[at] = segment->id;
	}
	if (r == 0)
		*ret_found = found;
	return r;
}

void catalog_words_frequency_close(struct catalog_words_frequency *found)
{
	if (found->cursor != NULL)
		catalog_store_cursor_close(found->cursor);
	found->cursor = NULL;
}

/* Whether there is more to ask for a word that was found so often in segments[0..asked). */
static bool goes_on(const struct catalog_words_frequency *found, size_t asked, uint64_t count)
{
	return asked < found->count && (asked < LARGEST || count == 0);
}

static int count_term(struct catalog_words_frequency *found, const char *term, uint64_t *count)
{
	struct catalog_span word = {(const uint8_t *)term, strlen(term)};
	/* A character within words is hardly one of its own. */
	size_t forms = CATALOG_INDEX_TERMS_FORMS - catalog_index_letter_is_chinese(word);
	int r = 0;

	for (size_t i = 0; r == 0 && goes_on(found, i, *count); i++) {
		struct catalog_index_list lists[CATALOG_INDEX_TERMS_FORMS];

		r = catalog_index_terms_find_forms(found->cursor, found->segments[i], word, lists);
		for (size_t f = 0; r == 0 && f < forms; f++)
			*count += lists[f].count;
	}
	return r;
}

/* Count listings that have a word which begins so, of the first few. */
static int count_longer(struct catalog_words_frequency *found, struct catalog_span part,
			uint64_t *count)
{
	int r = 0;

	for (size_t i = 0; r == 0 && goes_on(found, i, *count); i++) {
		struct catalog_index_reader reader = {0};

		r = catalog_index_terms_begin(found->cursor, &reader, found->segments[i], part,
					      CATALOG_INDEX_AT);
		for (unsigned n = 0; r == 0 && n < LONGER_MAX; n++) {
			if (reader.term_len < part.len ||
			    memcmp(reader.term, part.bytes, part.len) != 0)
				break;
			*count += reader.list.count;
			r = catalog_index_terms_next(found->cursor, &reader);
		}
		catalog_index_terms_end(&reader);
		r = r == -ENOENT ? 0 : r;
	}
	return r;
}

int catalog_words_frequency_compounds(struct catalog_words_frequency *found,
				      const struct catalog_words_word *word, uint64_t *ret_count)
{
	struct catalog_span stem = {(const uint8_t *)word->stem, strlen(word->stem)};
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1] = {CATALOG_INDEX_TERMS_ENDING};
	int r = 0;

	*ret_count = 0;
	if (stem.len >= PART_LEAST || catalog_index_letter_is_chinese(stem))
		r = count_longer(found, stem, ret_count);
	else if (strlen(word->form) < PART_LEAST) /* "Karte" is long enough to end a compound */
		return 0;
	catalog_index_ending_reverse(stem, bytes + 1);
	return r == 0 && !word->is_dense
		       ? count_longer(found, (struct catalog_span){bytes, stem.len + 1}, ret_count)
		       : r;
}

int catalog_words_frequency_count(struct catalog_words_frequency *found,
				  const struct catalog_words_word *word, uint64_t *ret_count)
{
	int r;

	*ret_count = 0;
	r = count_term(found, word->form, ret_count);
	if (r == 0 && strcmp(word->form, word->stem) != 0)
		r = count_term(found, word->stem, ret_count);
	return r;
}
