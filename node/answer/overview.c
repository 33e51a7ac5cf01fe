#include "node/answer/overview.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/model/listing.h"
#include "catalog/model/mention.h"
#include "catalog/model/stored.h"
#include "catalog/search/text/readable.h"
#include "node/answer/answer.h"
#include "node/answer/brief.h"
#include "node/answer/cleared.h"
#include "node/answer/titles.h"
#include "node/budget.h"
#include "node/source/row.h"

#define PLACES_MAX    6
#define CONTEXT_BYTES 50 /* on each side of a match */

enum state { CURRENT, PUBLISHED, HIDDEN, DELISTED, WITHDRAWN, INVALID, HELD, STATE_COUNT };

static const char *const state_names[] = {"current",   "published", "hidden", "delisted",
					  "withdrawn", "invalid",   "held"};

struct line {
	const struct node_title *title; /* NULL: a held row that was never published */
	const char *id, *source, *key;  /* sorted by key, rank and id */
	uint64_t rank;
	enum state state;
	bool is_held;
};

struct hidden_entry {
	uint64_t entry;
	bool is_delisted;
};

struct overview {
	const struct catalog_value *request;
	struct catalog_txn *txn;
	uint32_t log;
	struct node_titles *titles;
	struct catalog_value *sources; /* settings by name */
	struct catalog_value *texts;   /* owns the ids that were never published */
	struct line *lines;
	struct hidden_entry *hidden;
	size_t count, room, hidden_count, hidden_room, counts[STATE_COUNT];
	struct catalog_value *by_source; /* counts by name */
	const char *phrase;
	struct node_cleared cleared; /* the newest entries of listings that lack the phrase */
	struct catalog_casefold_sieve sieve;  /* of the words of the filter */
	struct catalog_buffer bytes, scratch; /* of the last version that was read */
	struct catalog_value *version;        /* the same, unless it is in scratch */
	struct catalog_value *places;         /* of the item that is being written, or NULL */
	bool is_older;
	int error;
};

static int add_hidden(void *arg, uint64_t index, const struct catalog_hash *record)
{
	struct overview *overview = arg;
	struct catalog_hidden hidden;
	int r = catalog_hidden_check_record(overview->txn, overview->log, record, &hidden);

	if (r != CATALOG_HIDDEN_ERROR)
		return r;
	if (CATALOG_ARRAY_RESERVE(&overview->hidden, &overview->hidden_room,
				  overview->hidden_count + 1) != 0)
		return -ENOMEM;
	overview->hidden[overview->hidden_count++] =
		(struct hidden_entry){index, hidden.is_delisted};
	return 0;
}

static int compare_hidden(const void *a, const void *b)
{
	const struct hidden_entry *x = a, *y = b;

	return (x->entry > y->entry) - (x->entry < y->entry);
}

static enum state state_of(const struct overview *overview, const struct node_title *title)
{
	const struct hidden_entry *found = NULL, key = {.entry = title->entry};

	if (overview->hidden_count > 0)
		found = bsearch(&key, overview->hidden, overview->hidden_count, sizeof key,
				compare_hidden);
	if (found != NULL)
		return found->is_delisted ? DELISTED : HIDDEN;
	return title->is_withdrawn ? WITHDRAWN : PUBLISHED;
}

static const char *keep_text(struct overview *overview, const char *text)
{
	struct catalog_value *copy = catalog_value_new_string(text);

	return catalog_value_append(overview->texts, copy) == 0 ? catalog_value_text(copy) : NULL;
}

static int add_row(void *arg, const char *id, const struct node_source_row *row)
{
	struct overview *overview = arg;
	const struct node_title *title = node_titles_find(overview->titles, id);
	const struct catalog_value *source = catalog_value_get(overview->sources, row->source);
	struct line *line;

	if (source == NULL || catalog_value_get(source, "removed") != NULL)
		return 0;
	if (title != NULL) {
		line = &overview->lines[title - overview->titles->items];
	} else if (row->hold == NODE_REASON_NONE) {
		return 0;
	} else if (CATALOG_ARRAY_RESERVE(&overview->lines, &overview->room, overview->count + 1) !=
		   0) {
		return -ENOMEM;
	} else {
		line = &overview->lines[overview->count++];
		*line = (struct line){.id = keep_text(overview, id), .state = HELD};
	}
	line->source = catalog_value_get_text(source, "name");
	line->is_held = row->hold != NODE_REASON_NONE;
	return line->id == NULL ? -ENOMEM : 0;
}

static int read_lines(struct overview *overview)
{
	int r = node_titles_read(overview->titles, overview->txn, overview->log);

	if (r == 0)
		r = node_source_store_load(overview->txn, overview->log, &overview->sources);
	if (r == 0)
		r = catalog_hidden_each(overview->txn, overview->log, add_hidden, overview);
	if (r == 0)
		r = catalog_array_grow(&overview->lines, &overview->room,
				       overview->titles->count + 1, sizeof *overview->lines);
	if (r != 0)
		return r;
	if (overview->hidden_count > 0)
		qsort(overview->hidden, overview->hidden_count, sizeof *overview->hidden,
		      compare_hidden);
	for (; overview->count < overview->titles->count; overview->count++) {
		const struct node_title *title = &overview->titles->items[overview->count];

		overview->lines[overview->count] =
			(struct line){.title = title,
				      .id = title->id,
				      .source = "",
				      .state = state_of(overview, title)};
	}
	return node_source_row_each(overview->txn, overview->log, "", add_row, overview);
}

/* The value that is searched for an entry: its listing, its withdrawal's fields, or all texts in an
 * invalid body.  It is valid until the next call. */
static int read_body(struct overview *overview, const struct catalog_entry *entry,
		     const struct catalog_value **ret_body)
{
	struct catalog_value *texts = NULL;
	int r;

	catalog_map_drop(&overview->version);
	if (entry->kind == CATALOG_ENTRY_PUT) {
		r = catalog_stored_read(entry->body, CATALOG_LISTING_KNOWN_KEYS, NULL,
					&overview->scratch, ret_body);
	} else {
		r = catalog_stored_withdrawal(entry->body, &overview->version);
		*ret_body = overview->version;
	}
	if (r == -ENOMEM || *ret_body != NULL)
		return r;
	r = catalog_stored_texts(entry->body, &texts);
	*ret_body = overview->version = catalog_map_check(&r, catalog_map_of("invalid", texts));
	return r;
}

/* Read the body of the entry *index, and move to its predecessor.  NULL if it is not stored. */
static const struct catalog_value *read_version(struct overview *overview, uint64_t *index)
{
	const struct catalog_value *body = NULL;
	struct catalog_entry entry;
	int r;

	overview->bytes.len = 0;
	r = *index == CATALOG_ENTRY_PREV_NONE
		    ? -ENOENT
		    : catalog_log_read(overview->txn, overview->log, *index, &overview->bytes);
	*index = CATALOG_ENTRY_PREV_NONE;
	if (r == 0 &&
	    (r = catalog_entry_decode(catalog_buffer_span(&overview->bytes), &entry)) == 0) {
		*index = entry.prev;
		r = read_body(overview, &entry, &body);
	}
	if (r == -ENOMEM || r == -EIO)
		overview->error = r;
	return r == 0 ? body : NULL;
}

struct word_search {
	const char *word;
	bool is_found;
};

/* Unlike a phrase, a word of the filter may be part of a longer one. */
static void find_word(void *arg, const char *property, const char *text)
{
	struct word_search *search = arg;

	(void)property;
	if (!search->is_found)
		search->is_found =
			catalog_casefold_find(text, search->word, false, &(size_t){0}) != NULL;
}

static void sift(void *arg, const char *property, const char *text)
{
	(void)property;
	catalog_casefold_sieve_add(arg, text);
}

/* Read the listing that the filter searches.  Its sieve spares most later filters this work. */
static const struct catalog_value *read_searched(struct overview *overview, const struct line *line)
{
	const struct catalog_value *listing;
	struct node_title *title;
	uint64_t index;

	if (line->title == NULL)
		return NULL;
	title = &overview->titles->items[line->title - overview->titles->items];
	index = title->entry;
	if (title->is_withdrawn)
		(void)read_version(overview, &index); /* the withdrawal */
	listing = read_version(overview, &index);
	if (listing != NULL && title->sieve == NULL &&
	    (title->sieve = calloc(1, sizeof *title->sieve)) != NULL) {
		catalog_casefold_sieve_add(title->sieve, line->id);
		catalog_mention_texts(NULL, listing, sift, title->sieve);
	}
	return listing;
}

/* words has a NUL after each word, and len bytes. */
static bool has_all_words(struct overview *overview, const struct line *line, const char *words,
			  size_t len)
{
	const struct catalog_value *listing = NULL;

	if (len > 0 && line->title != NULL && line->title->sieve != NULL &&
	    !catalog_casefold_sieve_has(line->title->sieve, &overview->sieve))
		return false;
	for (const char *word = words; word < words + len; word += strlen(word) + 1) {
		struct word_search search = {.word = word};

		if (word[0] == '\0' ||
		    catalog_casefold_find(line->id, word, false, &(size_t){0}) != NULL)
			continue;
		if (listing == NULL)
			listing = read_searched(overview, line);
		catalog_mention_texts(NULL, listing, find_word, &search);
		if (!search.is_found)
			return false;
	}
	return true;
}

static void add_place(void *arg, const char *property, const char *text)
{
	struct overview *overview = arg;
	size_t len, after;
	const char *at = catalog_mention_next(text, text, overview->phrase, &len), *start;
	struct catalog_value *place;

	if (at == NULL || overview->places == NULL ||
	    catalog_value_count(overview->places) >= PLACES_MAX ||
	    (overview->is_older &&
	     catalog_values_find(overview->places, "property", property) != NULL))
		return;
	for (start = at - text > CONTEXT_BYTES ? at - CONTEXT_BYTES : text;
	     (*start & 0xc0) == 0x80;)
		start++;
	for (after = strnlen(at + len, CONTEXT_BYTES); (at[len + after] & 0xc0) == 0x80;)
		after++;
	place = catalog_map_new();
	catalog_map_text(&place, "property", property);
	catalog_map_text_n(&place, "before", start, (size_t)(at - start));
	catalog_map_text_n(&place, "match", at, len);
	catalog_map_text_n(&place, "after", at + len, after);
	catalog_map_bool(&place, "older", overview->is_older);
	catalog_map_push(&overview->error, overview->places, place);
}

static bool is_erasure(const struct catalog_value *version)
{
	return catalog_value_get_bool(version, "erase");
}

/* Only what an erasure can still remove or hide counts, so the search ends at the newest one. */
static bool has_phrase(struct overview *overview, const struct line *line)
{
	bool is_whole = true; /* a missing version may still arrive */
	size_t count;

	if (line->title == NULL || node_cleared_has(&overview->cleared, line->title->entry))
		return false;
	count = catalog_mention_next(line->id, line->id, overview->phrase, &(size_t){0}) != NULL;
	overview->is_older = false;
	add_place(overview, "id", line->id);
	for (uint64_t index = line->title->entry; index != CATALOG_ENTRY_PREV_NONE;) {
		const struct catalog_value *version = read_version(overview, &index);

		if (is_erasure(version))
			return overview->is_older && count > 0;
		count += catalog_mention_each(version, overview->phrase, add_place, overview);
		is_whole &= version != NULL;
		overview->is_older = true;
	}
	if (count == 0 && is_whole)
		node_cleared_add(&overview->cleared, line->title->entry);
	return count > 0;
}

static bool has_state(const struct line *line, enum state state)
{
	bool is_invalid = line->title != NULL && line->title->is_invalid;

	return state == CURRENT   ? line->state < WITHDRAWN
	       : state == HELD    ? line->is_held
	       : state == INVALID ? is_invalid
				  : line->state == state && !(state == PUBLISHED && is_invalid);
}

static const char *availability_of(const struct line *line)
{
	return line->title != NULL ? line->title->availability : "";
}

static void filter(struct overview *overview)
{
	const char *source = catalog_value_get_text(overview->request, "source");
	const char *after = catalog_value_get_text(overview->request, "after");
	const char *terms = catalog_value_get_text(overview->request, "availability");
	char words[4 * NODE_OVERVIEW_TEXT_BYTES];
	enum state wanted = HELD;
	size_t kept = 0, len;

	while (wanted > CURRENT &&
	       strcmp(state_names[wanted], catalog_value_get_text(overview->request, "state")) != 0)
		wanted--;
	len = catalog_casefold_write(catalog_value_get_text(overview->request, "q"), words,
				     sizeof words);
	catalog_casefold_sieve_add(&overview->sieve,
				   catalog_value_get_text(overview->request, "q"));
	for (char *space = words; (space = strchr(space, ' ')) != NULL;)
		*space++ = '\0';
	if (overview->phrase[0] != '\0')
		node_cleared_take(overview->txn, overview->log, NODE_CLEARED_HISTORIES,
				  overview->phrase, &overview->cleared);
	for (size_t i = 0; i < overview->count; i++) {
		const struct line *line = &overview->lines[i];

		if (node_budget_is_spent()) {
			overview->error = -ECANCELED;
			break;
		}
		if ((source[0] != '\0' &&
		     strcmp(source, line->source[0] != '\0' ? line->source : ".") != 0) ||
		    (terms[0] != '\0' && strcmp(terms, availability_of(line)) != 0) ||
		    (after[0] != '\0' && strcmp(line->id, after) <= 0) ||
		    !has_all_words(overview, line, words, len))
			continue;
		for (enum state state = CURRENT; state < STATE_COUNT; state++)
			overview->counts[state] += has_state(line, state);
		if (overview->phrase[0] != '\0' ? has_phrase(overview, line)
						: has_state(line, wanted))
			overview->lines[kept++] = *line;
	}
	overview->count = kept;
}

static int compare_lines(const void *a, const void *b)
{
	const struct line *x = a, *y = b;
	int order = x->key == y->key ? 0 : strcmp(x->key, y->key);

	if (order == 0)
		order = (x->rank > y->rank) - (x->rank < y->rank);
	return order != 0 ? order : strcmp(x->id, y->id);
}

static int sort(struct overview *overview)
{
	const char *order = catalog_value_get_text(overview->request, "sort");
	bool by_title = strcmp(order, "title") == 0, by_source = strcmp(order, "source") == 0;
	bool by_id = strcmp(order, "id") == 0, by_age = strcmp(order, "oldest") == 0;

	if (by_title && node_titles_collate(overview->titles,
					    catalog_value_get_text(overview->request, "lang")) != 0)
		return -ENOMEM;
	for (size_t i = 0; i < overview->count; i++) {
		struct line *line = &overview->lines[i];

		line->key = by_source ? line->source : by_id ? line->id : "";
		if (line->title == NULL)
			continue;
		line->rank = by_age ? line->title->entry : UINT64_MAX - line->title->entry;
		if (by_title)
			line->key = line->title->sort_key;
	}
	qsort(overview->lines, overview->count, sizeof *overview->lines, compare_lines);
	return 0;
}

static int add_item(struct overview *overview, const struct line *line, struct catalog_value *items)
{
	struct catalog_value *item = catalog_map_new(), *texts = NULL;
	struct catalog_hidden hidden;
	int r = node_source_row_describe(overview->txn, overview->log, line->id, &item);

	catalog_map_text(&item, "id", line->id);
	catalog_map_text(&item, "state", state_names[line->state]);
	if (has_state(line, INVALID))
		catalog_map_bool(&item, "invalid", true);
	if (catalog_hidden_check(overview->txn, overview->log, line->id, &hidden) ==
	    CATALOG_HIDDEN_ERROR)
		catalog_map_text(&item, "reason", catalog_hidden_reason_name(hidden.reason));
	if (line->title != NULL)
		catalog_map_time(&item, "time", line->title->time_s);
	if (r == 0 && line->title != NULL && line->title->title.len > 0)
		r = catalog_value_decode(line->title->title, &texts);
	catalog_map_optional(
		&item, "title",
		catalog_readable_own(texts, catalog_value_get_text(overview->request, "lang")));
	catalog_value_free(texts);
	if (availability_of(line)[0] != '\0')
		catalog_map_value(
			&item, "use",
			node_brief_use(read_version(overview, &(uint64_t){line->title->entry})));
	if (overview->phrase[0] != '\0') {
		overview->places = catalog_value_new_list();
		(void)has_phrase(overview, line); /* it adds the places */
		catalog_map_value(&item, "places", overview->places);
	}
	catalog_map_push(&r, items, item);
	return r;
}

/* Count the current listings of each source.  Those of one source are mostly adjacent. */
static void count_sources(struct overview *overview)
{
	overview->by_source = catalog_map_new();
	for (size_t i = 0; i < overview->count;) {
		const char *source = overview->lines[i].source;
		int64_t count = catalog_value_get_int(overview->by_source, source, 0);

		for (; i < overview->count && overview->lines[i].source == source; i++)
			count += has_state(&overview->lines[i], CURRENT);
		if (source[0] != '\0')
			catalog_map_named(&overview->by_source, source,
					  catalog_value_new_int(count));
	}
}

static int write_page(struct overview *overview, size_t limit, struct catalog_value **ret_answer)
{
	struct catalog_value *items = catalog_value_new_list(), *counts = catalog_map_new(),
			     *answer;
	uint64_t first = catalog_value_get_count(overview->request, "offset");
	bool only_ids = catalog_value_get_bool(overview->request, "ids");
	int r = 0;

	limit = only_ids ? NODE_OVERVIEW_IDS_MAX : limit;
	if (first >= overview->count && overview->count > 0)
		first = (overview->count - 1) / limit * limit;
	for (size_t i = first; r == 0 && i < overview->count && i < first + limit; i++)
		if (only_ids)
			catalog_map_push(&r, items,
					 catalog_value_new_string(overview->lines[i].id));
		else
			r = add_item(overview, &overview->lines[i], items);
	r = r != 0 ? r : overview->error;
	for (enum state state = CURRENT; state < STATE_COUNT; state++)
		catalog_map_count(&counts, state_names[state], overview->counts[state]);
	answer = catalog_map_of("items", items);
	catalog_map_value(&answer, "counts", counts);
	catalog_map_value(&answer, "sources", catalog_value_clone(overview->by_source));
	catalog_map_count(&answer, "total", overview->count);
	if (r == 0)
		return catalog_map_close(&answer, ret_answer);
	catalog_value_free(answer);
	return r;
}

int node_overview_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	struct overview overview = {.request = request,
				    .phrase = catalog_value_get_text(request, "phrase")};
	size_t limit;
	int r = node_answer_number(request, "limit", NODE_OVERVIEW_ITEMS_MAX, 1,
				   NODE_OVERVIEW_ITEMS_MAX, &limit, ret_error);

	if (r != 0)
		return r;
	if (options->member == NULL)
		return node_error_set(ret_error, -ENOKEY, "this node has no member");
	overview.log = options->member->index;
	overview.titles = node_titles_take(overview.log);
	r = node_answer_begin(options, &overview.txn, "overview", ret_error);
	if (r == 0) {
		overview.texts = catalog_value_new_list();
		r = overview.texts == NULL ? -ENOMEM : read_lines(&overview);
		if (r == 0) {
			count_sources(&overview);
			filter(&overview);
			r = sort(&overview);
		}
		if (r == 0)
			r = write_page(&overview, limit, ret_answer);
		if (r != 0)
			r = node_answer_failed(ret_error, r, "overview");
		catalog_store_end(overview.txn);
	}
	node_cleared_return(&overview.cleared);
	node_titles_return(overview.titles);
	catalog_value_free(overview.texts);
	catalog_value_free(overview.sources);
	catalog_value_free(overview.by_source);
	catalog_value_free(overview.version);
	catalog_buffer_close(&overview.bytes);
	catalog_buffer_close(&overview.scratch);
	free(overview.lines);
	free(overview.hidden);
	return r;
}
