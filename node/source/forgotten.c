#include "node/source/forgotten.h"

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
	return node_publication_has_gap(search->txn, source->log, index, index + 1);
}

/* The first tests spare most uploads a visit of every listing. */
static int adopts_orphan(const struct node_source *source, struct catalog_txn *txn)
{
	struct search search = {.txn = txn, .source = source};
	int r = 0;

	if (source->prefix[0] != '\0' &&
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

int node_forgotten_check(struct node_source *source, struct catalog_txn *txn)
{
	struct catalog_value *last = NULL;
	int r = catalog_value_get_bool(source->settings, "has_run")
			? node_publication_find(txn, source->log, source->name, UINT64_MAX, &last)
			: adopts_orphan(source, txn);

	if (r == 0 && last != NULL)
		r = node_publication_has_gap(txn, source->log, catalog_value_get_count(last, "end"),
					     UINT64_MAX);
	catalog_value_free(last);
	source->may_have_forgotten = r > 0;
	return r > 0 ? 0 : r;
}
