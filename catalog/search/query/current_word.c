#include "catalog/search/query/current_word.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/search/lists/walk.h"
#include "catalog/search/text/text.h"

#define WINDOW CATALOG_INDEX_LIST_WINDOW

static int find_in_list(struct catalog_txn *txn, const struct catalog_index_segment *segment,
			struct catalog_index_walk *walk, bool *ret_exists)
{
	uint64_t dead[CATALOG_INDEX_LIST_WINDOW_WORDS] = {0}, read = 0;
	uint32_t window = UINT32_MAX;

	walk->block.bare = true;
	for (uint32_t from = 0; catalog_index_walk_seek(walk, from, &read);
	     from = walk->block.slots[walk->block.count - 1] + 1)
		for (uint32_t i = 0; i < walk->block.count; i++) {
			uint32_t slot = walk->block.slots[i];
			int r = slot < segment->slots ? 0 : -EIO;

			if (r == 0 && slot / WINDOW != window) {
				window = slot / WINDOW;
				memset(dead, 0, sizeof dead);
				r = catalog_index_segment_dead(txn, segment, window, dead);
			}
			*ret_exists = (dead[slot % WINDOW / 64] >> slot % 64 & 1) == 0;
			if (r != 0 || *ret_exists)
				return r;
		}
	return walk->error;
}

int catalog_index_current_word_exists(struct catalog_txn *txn,
				      const struct catalog_index_state *state,
				      struct catalog_span word, bool *ret_exists)
{
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1];
	const struct catalog_span term = {bytes, word.len + 1};
	struct catalog_cursor *cursor;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &cursor);

	if (r != 0)
		return r;
	assert(word.len < sizeof bytes);
	memcpy(bytes, word.bytes, word.len);
	bytes[word.len] = CATALOG_INDEX_TEXT_WORD;
	*ret_exists = false;
	for (size_t i = 0; r == 0 && !*ret_exists && i < state->count; i++) {
		const struct catalog_index_segment *segment = &state->segments[i];
		struct catalog_index_walk walk;
		struct catalog_index_list list;

		r = catalog_index_terms_find(cursor, segment->id, term, &list);
		if (r != 0 || list.plain) {
			r = r == -ENOENT ? 0 : r;
		} else if (list.count > segment->dead) {
			*ret_exists = true;
		} else {
			catalog_index_walk_open(&walk, &list, cursor, segment->id);
			r = find_in_list(txn, segment, &walk, ret_exists);
		}
	}
	catalog_store_cursor_close(cursor);
	return r;
}
