#include "node/source/forgotten.h"

#include <errno.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/stored.h"
#include "node/source/gate.h"
#include "node/source/publication.h"
#include "node/source/source.h"

struct search {
	struct catalog_txn *txn;
	const struct node_source *source;
	struct catalog_buffer scratch;
};

/* --- a new source ----------------------------------------------------------------------------- */

/* Returns 1 if the source would adopt this listing without its decisions. */
static int find_orphan(void *arg, uint64_t index, const struct catalog_hash *key)
{
	struct search *search = arg;
	const struct node_source *source = search->source;
	char id[CATALOG_ID_BYTES_MAX + 1];
	struct node_source_row row;
	int r = node_source_row_at(search->txn, source->log, index, &search->scratch, id, &row);

	(void)key;
	if (r != 0 || !node_source_may_change(source, id, &row))
		return r;
	if (catalog_value_get_bool(catalog_value_get(source->all, row.source), "withheld"))
		return 1;
	/* Old releases stored no publications.  Only a hosted member can have come from elsewhere.
	 */
	r = source->is_hosted ? 1 : node_publication_has_record(search->txn, source->log, index);
	return r <= 0 ? r : node_publication_has_gap(search->txn, source->log, index, index + 1);
}

/* The first tests spare most uploads a visit of every listing. */
static int adopts_orphan(struct search *search)
{
	const struct node_source *source = search->source;
	int r = 0;

	if (source->prefix[0] != '\0' && catalog_value_get(source->all, source->name) == NULL &&
	    !catalog_values_contain_text(source->prefixes, source->prefix))
		return 0;
	for (size_t i = 0; i < catalog_value_count(source->all); i++)
		r |= catalog_value_get_bool(catalog_value_at(source->all, i, NULL), "withheld");
	if (r == 0)
		r = node_publication_has_gap(search->txn, source->log, 0, UINT64_MAX);
	return r > 0 ? catalog_log_current(search->txn, source->log, find_orphan, search) : r;
}

/* --- a source that has run -------------------------------------------------------------------- */

enum direction { ADDS, REMOVES };

/* Returns 1 if a put adds or removes a value, or the version before it is gone. */
static int compare(struct search *search, const struct catalog_entry *put, enum direction direction)
{
	struct catalog_value *old = NULL, *now = NULL;
	struct catalog_entry previous;
	int r = node_publication_entry(search->txn, search->source->log, put->prev,
				       &search->scratch, &previous);

	if (r == 0 && previous.kind == CATALOG_ENTRY_PUT)
		r = catalog_stored_decode(previous.body, CATALOG_LISTING_ANY_KEYS, &old);
	if (r == 0)
		r = catalog_stored_decode(put->body, CATALOG_LISTING_ANY_KEYS, &now);
	if (r == 0)
		r = direction == ADDS ? node_gate_reveals(old, now) : node_gate_reveals(now, old);
	catalog_value_free(old);
	catalog_value_free(now);
	return r == -ENOENT || r == -EBADMSG ? 1 : r;
}

static int adds_listing(void *search, const struct catalog_entry *entry)
{
	(void)search;
	return entry->kind == CATALOG_ENTRY_PUT && entry->prev == CATALOG_ENTRY_PREV_NONE;
}

static int adds_value(void *search, const struct catalog_entry *entry)
{
	if (entry->kind != CATALOG_ENTRY_PUT)
		return 0;
	return adds_listing(search, entry) ? 1 : compare(search, entry, ADDS);
}

/* A source may have withdrawn a listing because of a new answer.  A person's withdrawal holds its
 * row without any local record. */
static int removes_value(void *arg, const struct catalog_entry *entry)
{
	struct search *search = arg;
	struct node_source_state state;
	bool erases;
	int r;

	if (entry->kind == CATALOG_ENTRY_PUT)
		return adds_listing(search, entry) ? 0 : compare(search, entry, REMOVES);
	r = catalog_entry_erases(entry->kind, entry->body, &erases);
	if (r == 0)
		r = node_source_row_state(search->txn, search->source->log, entry->id,
					  &search->scratch, &state);
	return r != 0 ? r : erases || state.hold != NODE_REASON_WITHDRAWN;
}

/* Returns 1 if an entry of a publication passes a test.  One that is gone passes, or pruning would
 * take a confirmation back. */
static int has_entry(struct search *search, const struct catalog_value *publication,
		     node_publication_test *test)
{
	uint64_t end = catalog_value_get_count(publication, "end");
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = 0;

	for (uint64_t i = catalog_value_get_count(publication, "first"); r == 0 && i < end; i++) {
		r = node_publication_entry(search->txn, search->source->log, i, &bytes, &entry);
		if (r == 0)
			r = test(search, &entry);
	}
	catalog_buffer_close(&bytes);
	return r == -ENOENT ? 1 : r;
}

/* Returns 1 if a gap with the sign follows a publication of the source, and no later one confirms.
 */
static int has_open_gap(struct search *search, node_publication_test *sign,
			node_publication_test *confirms)
{
	const struct node_source *source = search->source;
	uint64_t since = UINT64_MAX;
	int r;

	do {
		struct catalog_value *last;

		r = node_publication_find(search->txn, source->log, source->name, since, &last);
		if (last == NULL)
			break;
		since = catalog_value_get_count(last, "first");
		r = has_entry(search, last, confirms);
		catalog_value_free(last);
	} while (r == 0);
	if (r < 0)
		return r;
	return node_publication_search_gaps(search->txn, source->log, since, UINT64_MAX, sign,
					    search);
}

int node_forgotten_check(struct node_source *source, struct catalog_txn *txn, bool is_review)
{
	struct search search = {.txn = txn, .source = source};
	enum node_history lost = NODE_HISTORY_LOST_ROWS;
	int r;

	if (!catalog_value_get_bool(source->settings, "has_run")) {
		r = is_review ? adopts_orphan(&search) : 0;
	} else if ((r = node_publication_has_gap(txn, source->log, 0, UINT64_MAX)) > 0) {
		r = has_open_gap(&search, removes_value, adds_value);
		if (r > 0)
			lost = NODE_HISTORY_LOST_REMOVAL;
		else if (r == 0 && is_review)
			r = has_open_gap(&search, NULL, adds_listing);
	}
	catalog_buffer_close(&search.scratch);
	source->history = r > 0 ? lost : NODE_HISTORY_TRUSTED;
	return r > 0 ? 0 : r;
}
