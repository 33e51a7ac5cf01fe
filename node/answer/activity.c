#include "node/answer/activity.h"

#include <pthread.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "catalog/store/revision.h"
#include "node/answer/answer.h"

static uint64_t first_stamp; /* random, because the revisions of each process begin at 0 */

static void choose_first_stamp(void)
{
	randombytes_buf(&first_stamp, sizeof first_stamp);
	first_stamp = (first_stamp >> 2) + 1;
}

static int add_sizes(const struct node_control_options *options, struct catalog_value **fields)
{
	size_t count = catalog_charter_member_count(options->charter);
	struct catalog_value *sizes;
	struct catalog_txn *txn;
	int r = catalog_store_begin(options->store, &txn);

	if (r != 0)
		return r;
	sizes = catalog_map_new();
	for (size_t i = 0; r == 0 && i < count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_at(options->charter, i);
		struct catalog_log_status status = {0};

		r = catalog_log_status(txn, member->index, &status);
		catalog_map_named(&sizes, member->name,
				  catalog_value_new_int((int64_t)status.size));
	}
	catalog_store_end(txn);
	catalog_map_value(fields, "sizes", sizes);
	return r;
}

int node_activity_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	struct catalog_value *fields = catalog_map_new();
	uint64_t stamp;
	int r = 0;

	(void)pthread_once(&once, choose_first_stamp); /* cannot fail */
	/* The revision rises after the commit, so data that is read later is at least as new. */
	stamp = first_stamp + catalog_store_revision(options->store);
	catalog_map_count(&fields, "stamp", stamp);
	if (catalog_value_get(request, "since") != NULL &&
	    catalog_value_get_count(request, "since") != stamp)
		r = add_sizes(options, &fields);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "activity");
}
