#include "node/source/forgotten.h"

#include <errno.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/log/log.h"
#include "node/source/publication.h"

struct search {
	struct catalog_txn *txn;
	const struct node_source *source;
	struct catalog_buffer scratch;
};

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
static int adopts_orphan(const struct node_source *source, struct catalog_txn *txn)
{
	struct search search = {.txn = txn, .source = source};
	int r = 0;

	if (source->prefix[0] != '\0' && catalog_value_get(source->all, source->name) == NULL &&
	    !catalog_values_contain_text(source->prefixes, source->prefix))
		return 0;
	for (size_t i = 0; i < catalog_value_count(source->all); i++)
		r |= catalog_value_get_bool(catalog_value_at(source->all, i, NULL), "withheld");
	if (r == 0)
		r = node_publication_has_gap(txn, source->log, 0, UINT64_MAX);
	if (r > 0)
		r = catalog_log_current(txn, source->log, find_orphan, &search);
	catalog_buffer_close(&search.scratch);
	return r;
}

/* Returns 1 if a publication has the first version of a listing. */
static int adds_listing(struct catalog_txn *txn, uint32_t log, uint64_t first, uint64_t end)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = 0;

	for (uint64_t i = first; r == 0 && i < end; i++)
		if ((r = node_publication_entry(txn, log, i, &bytes, &entry)) == 0 || r == -ENOENT)
			r = r == 0 && catalog_entry_is_listing(entry.kind) &&
			    entry.prev == CATALOG_ENTRY_PREV_NONE;
	catalog_buffer_close(&bytes);
	return r;
}

/* Returns 1 if a gap follows one of the source's publications, and none has added a listing since.
 */
static int has_open_gap(const struct node_source *source, struct catalog_txn *txn)
{
	uint64_t since = UINT64_MAX;
	int r = node_publication_has_gap(txn, source->log, 0, UINT64_MAX);

	if (r <= 0)
		return r;
	do {
		struct catalog_value *last;

		r = node_publication_find(txn, source->log, source->name, since, &last);
		if (last == NULL)
			break;
		since = catalog_value_get_count(last, "first");
		r = adds_listing(txn, source->log, since, catalog_value_get_count(last, "end"));
		catalog_value_free(last);
	} while (r == 0);
	return r < 0 ? r : node_publication_has_gap(txn, source->log, since, UINT64_MAX);
}

int node_forgotten_check(struct node_source *source, struct catalog_txn *txn)
{
	int r = catalog_value_get_bool(source->settings, "has_run") ? has_open_gap(source, txn)
								    : adopts_orphan(source, txn);

	source->may_have_forgotten = r > 0;
	return r > 0 ? 0 : r;
}
