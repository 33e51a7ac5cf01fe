/* catalog/search/lists/terms.c - keys of the table of postings begin with the segment, then
 *   1, the last term of a block of the dictionary -> terms, each with its list or where that is
 *   2, list u32, last slot u32 -> a chunk of a list; 2, list u32, 0 -> a plain list
 * Terms share blocks of about a page, since a key for each of a segment's many rare terms would
 * cost more than their postings.  A block's key is its last term, so that one seek ("at or after")
 * finds the block that a term is in; a chunk's is its last slot, for the same reason. */
#include "catalog/search/lists/terms.h"

#include <assert.h>
#include <endian.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/lists/page.h"
#include "catalog/search/text/text.h"

#define DICTIONARY CATALOG_INDEX_TERMS_DICTIONARY

_Static_assert(CATALOG_INDEX_TERMS_BYTES_MAX + 5 <= CATALOG_STORE_KEY_BYTES_MAX,
	       "a segment, a kind and a term are a key");

static void put_be32(uint8_t *bytes, uint32_t n)
{
	n = htobe32(n);
	memcpy(bytes, &n, sizeof n);
}

struct catalog_span catalog_index_terms_chunk_key(uint8_t bytes[CATALOG_INDEX_TERMS_KEY_BYTES_MAX],
						  uint32_t segment, uint32_t id, uint32_t last)
{
	put_be32(bytes, segment);
	bytes[4] = CATALOG_INDEX_TERMS_CHUNK;
	put_be32(bytes + 5, id);
	put_be32(bytes + 9, last);
	return (struct catalog_span){bytes, CATALOG_INDEX_TERMS_KEY_BYTES_MAX};
}

/* --- finding ----------------------------------------------------------------------------- */

static int compare(const uint8_t *a, size_t a_len, const uint8_t *b, size_t b_len)
{
	int order = memcmp(a, b, a_len < b_len ? a_len : b_len);

	return order != 0 ? order : (a_len > b_len) - (a_len < b_len);
}

/* The page that holds the first term at or after term. */
static int seek_page(struct catalog_cursor *cursor, uint32_t segment, struct catalog_span term,
		     struct catalog_span *ret_key, struct catalog_span *ret_page)
{
	uint8_t bytes[CATALOG_STORE_KEY_BYTES_MAX];
	struct catalog_span key = {bytes, 5 + term.len};
	int r;

	assert(term.len <= CATALOG_STORE_KEY_BYTES_MAX - 5);
	put_be32(bytes, segment);
	bytes[4] = DICTIONARY;
	if (term.len > 0)
		memcpy(bytes + 5, term.bytes, term.len);
	r = catalog_store_cursor_seek(cursor, key, ret_key, ret_page);
	if (r == 0 && (ret_key->len < 5 || memcmp(ret_key->bytes, bytes, 5) != 0))
		return -ENOENT; /* beyond the last page */
	return r;
}

/* Its entries, from a little before the term on. */
static int seek_block(struct catalog_cursor *cursor, uint32_t segment, struct catalog_span term,
		      struct catalog_span *ret_key, struct catalog_span *ret_block)
{
	struct catalog_span page;
	int r = seek_page(cursor, segment, term, ret_key, &page);

	return r == 0 && !catalog_index_page_enter(page, term, ret_block) ? -EIO : r;
}

/* The block after the one of a key, wherever the cursor is. */
static int seek_next(struct catalog_cursor *cursor, uint32_t segment, struct catalog_span *key,
		     struct catalog_span *ret_block)
{
	uint8_t after[CATALOG_STORE_KEY_BYTES_MAX];
	size_t len = key->len - 5;

	memcpy(after, key->bytes + 5, len);
	after[len++] = 0; /* the first key after it */
	return seek_block(cursor, segment, (struct catalog_span){after, len}, key, ret_block);
}

/* Look in near->page for a term, from a little before it on, or from where the one before was found
 * if that is nearer. */
static int find_in(struct catalog_span term, struct catalog_index_near *near,
		   struct catalog_index_list *ret_list)
{
	struct catalog_span entries, rest;
	size_t common = 0;

	if (!catalog_index_page_enter(near->page, term, &entries))
		return -EIO;
	if (near->at > entries.bytes) {
		entries = (struct catalog_span){near->at,
						(size_t)(entries.bytes + entries.len - near->at)};
		while (common < term.len && common < near->len &&
		       near->term[common] == term.bytes[common])
			common++;
	}
	switch (catalog_index_page_find(&entries, term, common, &rest, ret_list)) {
	case CATALOG_INDEX_PAGE_FOUND: break;
	case CATALOG_INDEX_PAGE_BEYOND: return -ENOENT;
	case CATALOG_INDEX_PAGE_BAD: return -EIO;
	}
	if (rest.len != 0)
		return -ENOENT; /* longer, so the term itself is not there */
	near->at = entries.bytes;
	near->len = term.len;
	memcpy(near->term, term.bytes, term.len);
	return 0;
}

int catalog_index_terms_find_near(struct catalog_cursor *cursor, uint32_t segment,
				  struct catalog_span term, struct catalog_index_near *near,
				  struct catalog_index_list *ret_list)
{
	struct catalog_span key;
	int r = near->page.len > 0 ? find_in(term, near, ret_list) : -ENOENT;

	if (r != -ENOENT)
		return r;
	near->at = NULL;
	near->page.len = 0;
	r = seek_page(cursor, segment, term, &key, &near->page);
	return r == 0 ? find_in(term, near, ret_list) : r;
}

int catalog_index_terms_find(struct catalog_cursor *cursor, uint32_t segment,
			     struct catalog_span term, struct catalog_index_list *ret_list)
{
	struct catalog_index_near near;

	near.page.len = 0;
	return catalog_index_terms_find_near(cursor, segment, term, &near, ret_list);
}

static int form_of(uint8_t form)
{
	switch ((enum catalog_index_text_form)form) {
	case CATALOG_INDEX_TEXT_WORD: return 0;
	case CATALOG_INDEX_TEXT_STEM: return 1;
	case CATALOG_INDEX_TEXT_PART: return 2;
	}
	return -1;
}

/* Keep the list of a term that is the word and rest, if that is a form; whether there can be more:
 * longer words come after all forms. */
static bool take_form(struct catalog_span rest, const struct catalog_index_list *list,
		      struct catalog_index_list *lists)
{
	int form = rest.len > 0 ? form_of(rest.bytes[0]) : 2; /* a whole has none */
	uint32_t before = form == 1 ? lists[form].count : 0;  /* of its other words */

	if (form >= 0)
		lists[form] = *list;
	if (form == 1)
		lists[form].count =
			before < UINT32_MAX - list->count ? before + list->count : before;
	return form > 0 && rest.len > 0; /* the word as it stands is the last */
}

/* The terms that begin with the same bytes, one after the other. */
struct run {
	struct catalog_cursor *cursor;
	uint32_t segment;
	size_t begun;                  /* how many bytes */
	struct catalog_span key, left; /* of the block at hand */
	uint8_t term[CATALOG_INDEX_TERMS_BYTES_MAX];
	size_t len;
	struct catalog_index_list list; /* of the term */
};

/* Go to the first that begins with the run's term.  Returns 0, -ENOENT, -EIO. */
static int run_begin(struct run *run)
{
	struct catalog_span begun = {run->term, run->begun}, rest;
	int r = seek_block(run->cursor, run->segment, begun, &run->key, &run->left);

	if (r != 0)
		return r;
	switch (catalog_index_page_find(&run->left, begun, 0, &rest, &run->list)) {
	case CATALOG_INDEX_PAGE_FOUND: break;
	case CATALOG_INDEX_PAGE_BEYOND: return -ENOENT;
	case CATALOG_INDEX_PAGE_BAD: return -EIO;
	}
	if (rest.len > sizeof run->term - run->begun)
		return -EIO;
	memcpy(run->term + run->begun, rest.bytes, rest.len);
	run->len = run->begun + rest.len;
	return 0;
}

/* Go to the next, wherever the cursor is.  Returns likewise. */
static int run_next(struct run *run)
{
	uint8_t begun[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1];

	memcpy(begun, run->term, run->begun);
	if (run->left.len == 0) { /* they go on in the next block */
		int r = seek_next(run->cursor, run->segment, &run->key, &run->left);

		if (r != 0)
			return r;
		run->len = 0;
	}
	if (!catalog_index_page_next(&run->left, run->term, &run->len, &run->list))
		return -EIO;
	return run->len >= run->begun && memcmp(run->term, begun, run->begun) == 0 ? 0 : -ENOENT;
}

int catalog_index_terms_find_forms(struct catalog_cursor *cursor, uint32_t segment,
				   struct catalog_span word,
				   struct catalog_index_list ret_lists[CATALOG_INDEX_TERMS_FORMS])
{
	struct run run;
	int r;

	assert(word.len <= CATALOG_INDEX_TEXT_WORD_BYTES_MAX);
	memset(ret_lists, 0, CATALOG_INDEX_TERMS_FORMS * sizeof *ret_lists);
	run.cursor = cursor;
	run.segment = segment;
	run.begun = word.len;
	memcpy(run.term, word.bytes, word.len);
	for (r = run_begin(&run); r == 0; r = run_next(&run))
		if (!take_form((struct catalog_span){run.term + word.len, run.len - word.len},
			       &run.list, ret_lists))
			break;
	return r == -ENOENT ? 0 : r;
}

int catalog_index_terms_stemmed(struct catalog_cursor *cursor, uint32_t segment,
				struct catalog_span stem, catalog_index_terms_each each, void *arg)
{
	struct run run;
	int r;

	assert(stem.len <= CATALOG_INDEX_TEXT_WORD_BYTES_MAX);
	run.cursor = cursor;
	run.segment = segment;
	run.begun = stem.len + 1;
	memcpy(run.term, stem.bytes, stem.len);
	run.term[stem.len] = CATALOG_INDEX_TEXT_STEM;
	for (r = run_begin(&run); r == 0; r = run_next(&run)) {
		int ended = each(arg, (struct catalog_span){run.term, run.len}, run.list.count);

		if (ended != 0)
			return ended;
	}
	return r == -ENOENT ? 0 : r;
}

/* --- terms in order --------------------------------------------------------------------- */

static int load_block(struct catalog_cursor *cursor, struct catalog_index_reader *reader,
		      struct catalog_span from)
{
	struct catalog_span key, block;
	int r = seek_block(cursor, reader->segment, from, &key, &block);

	if (r != 0)
		return r;
	if (key.len > sizeof reader->key)
		return -EIO;
	memcpy(reader->key, key.bytes, key.len);
	reader->key_len = key.len;
	reader->block.len = 0;
	reader->at = 0;
	reader->term_len = 0;
	return catalog_buffer_append(&reader->block, block.bytes, block.len);
}

/* What is left of the block at hand, and that so much is left. */
static struct catalog_span rest_of(const struct catalog_index_reader *reader)
{
	return (struct catalog_span){reader->block.bytes + reader->at,
				     reader->block.len - reader->at};
}

static void go_to(struct catalog_index_reader *reader, struct catalog_span rest)
{
	reader->at = reader->block.len - rest.len;
}

int catalog_index_terms_next(struct catalog_cursor *cursor, struct catalog_index_reader *reader)
{
	struct catalog_span left;

	if (reader->at == reader->block.len) {
		uint8_t after[CATALOG_STORE_KEY_BYTES_MAX];
		size_t len = reader->key_len - 5;
		int r;

		memcpy(after, reader->key + 5, len);
		after[len++] = 0; /* the first key after it */
		r = load_block(cursor, reader, (struct catalog_span){after, len});
		if (r != 0)
			return r;
	}
	left = rest_of(reader);
	memset(&reader->list, 0, sizeof reader->list);
	if (!catalog_index_page_next(&left, reader->term, &reader->term_len, &reader->list))
		return -EIO;
	go_to(reader, left);
	return 0;
}

int catalog_index_terms_leave(struct catalog_cursor *cursor, struct catalog_index_reader *reader,
			      size_t len)
{
	uint8_t begun[CATALOG_INDEX_TERMS_BYTES_MAX], after[CATALOG_INDEX_TERMS_BYTES_MAX];
	int r = 0;

	assert(len > 0 && len <= reader->term_len);
	memcpy(begun, reader->term, len);
	memcpy(after, reader->term, len);
	after[len - 1]++; /* the first beginning after it, but for one that no text has */
	while (r == 0 && reader->term_len >= len && memcmp(reader->term, begun, len) == 0) {
		struct catalog_span left = rest_of(reader);

		if (!catalog_index_page_skip_alike(&left, (struct catalog_span){begun, len}))
			return -EIO;
		go_to(reader, left);
		if (reader->at == reader->block.len && after[len - 1] != 0)
			r = load_block(cursor, reader, (struct catalog_span){after, len});
		if (r == 0)
			r = catalog_index_terms_next(cursor, reader);
	}
	return r;
}

/* Go to the first entry of the block whose term is not before target. */
static bool skip_to(struct catalog_index_reader *reader, struct catalog_span target)
{
	struct catalog_span left = rest_of(reader);

	if (!catalog_index_page_skip_to(&left, target, &reader->term_len))
		return false;
	if (reader->term_len > 0)
		memcpy(reader->term, target.bytes, reader->term_len);
	go_to(reader, left);
	return true;
}

int catalog_index_terms_begin(struct catalog_cursor *cursor, struct catalog_index_reader *reader,
			      uint32_t segment, struct catalog_span from,
			      enum catalog_index_from how)
{
	int r;

	reader->segment = segment;
	r = load_block(cursor, reader, from);
	if (r == 0 && !skip_to(reader, from))
		r = -EIO;
	if (r == 0)
		r = catalog_index_terms_next(cursor, reader);
	return r == 0 && how == CATALOG_INDEX_AFTER &&
			       compare(reader->term, reader->term_len, from.bytes, from.len) == 0
		       ? catalog_index_terms_next(cursor, reader)
		       : r;
}

void catalog_index_terms_end(struct catalog_index_reader *reader)
{
	catalog_buffer_close(&reader->block);
}

int catalog_index_terms_drop(struct catalog_txn *txn, uint32_t segment, size_t most, bool *ret_more)
{
	struct catalog_cursor *cursor = NULL;
	uint8_t prefix[4], copy[CATALOG_STORE_KEY_BYTES_MAX];
	struct catalog_span key, value;
	size_t n = 0;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &cursor);

	if (r != 0)
		return r;
	put_be32(prefix, segment);
	for (;; n++) {
		r = catalog_store_cursor_seek(cursor, (struct catalog_span){prefix, 4}, &key,
					      &value);
		if (r != 0 || key.len < 4 || memcmp(key.bytes, prefix, 4) != 0 || n == most)
			break;
		memcpy(copy, key.bytes, key.len);
		r = catalog_store_del(txn, CATALOG_TABLE_POSTINGS,
				      (struct catalog_span){copy, key.len});
		if (r != 0)
			break;
	}
	*ret_more = r == 0 && n == most && key.len >= 4 && memcmp(key.bytes, prefix, 4) == 0;
	catalog_store_cursor_close(cursor);
	return r == -ENOENT ? 0 : r;
}
