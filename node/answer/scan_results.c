#include "node/answer/scan_results.h"

#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/chunk/submission.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/listing.h"
#include "catalog/model/scanned.h"
#include "catalog/model/stored.h"
#include "node/answer/kept.h"
#include "node/home/datadir.h"
#include "node/source/derived.h"

#define NAME_BYTES (CATALOG_MEMBER_NAME_BYTES_MAX + 32)

/* Set *current to the encoded listing under id, if there is one. */
static int read_current(const struct node_control_options *options, const char *id,
			struct catalog_buffer *scratch, struct catalog_span *current)
{
	struct catalog_entry entry;
	struct catalog_txn *txn;
	int r;

	r = catalog_store_begin(options->store, &txn);
	if (r != 0)
		return r;
	r = catalog_log_newest(txn, options->member->index, CATALOG_ENTRY_PUT, id, scratch, &entry);
	catalog_store_end(txn);
	if (r != 0 && r != -ENOENT)
		return r;
	if (r == 0 && entry.kind == CATALOG_ENTRY_PUT)
		*current = entry.body;
	return 0;
}

static bool has_file(const char *dir, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return dir != NULL && node_datadir_path(dir, name, path, NULL) == 0 &&
	       access(path, F_OK) == 0;
}

bool node_scan_results_are_wanted(const struct node_control_options *options)
{
	char name[NAME_BYTES];

	if (options->kept == NULL)
		return has_file(options->dir, "scan/status");
	(void)snprintf(name, sizeof name, "scan/member.%s", options->member->name); /* it fits */
	return has_file(options->kept->host->dir, name);
}

static size_t count_results(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_scanned scan;
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(files); i++)
		count += catalog_scanned_read(catalog_value_at(files, i, NULL), &scan);
	return count;
}

bool node_scan_results_are_dropped(const struct node_control_options *options, const char *id,
				   const struct catalog_value *listing,
				   struct catalog_buffer *scratch)
{
	size_t count = count_results(listing);
	struct catalog_value *previous = NULL;
	struct catalog_span current = {NULL, 0};
	bool are_dropped =
		count < catalog_value_count(catalog_value_get(listing, "distribution")) &&
		read_current(options, id, scratch, &current) == 0 && current.len > 0 &&
		catalog_stored_decode(current, CATALOG_LISTING_ANY_KEYS, &previous) == 0 &&
		count < count_results(previous) && node_derived_is_public_listing(listing);

	catalog_value_free(previous);
	return are_dropped;
}

bool node_scan_results_batch_drops(const struct node_control_options *options,
				   struct catalog_span bundle)
{
	struct catalog_submission *batch = NULL;
	struct catalog_buffer scratch = {0};
	char name[NAME_BYTES];
	bool drops = false;
	const char *why;

	(void)snprintf(name, sizeof name, "scan/member.%s", options->member->name); /* it fits */
	if (!has_file(options->dir, name) || catalog_submission_new(bundle, &batch, &why) != 0)
		return false;
	for (uint64_t i = 0; !drops && batch->from + i + 1 < batch->to; i++) {
		struct catalog_value *listing = NULL;
		struct catalog_entry entry;

		drops = catalog_entry_decode(batch->entries[i], &entry) == 0 &&
			entry.kind == CATALOG_ENTRY_PUT &&
			catalog_stored_decode(entry.body, CATALOG_LISTING_KNOWN_KEYS, &listing) ==
				0 &&
			node_scan_results_are_dropped(options, entry.id, listing, &scratch);
		catalog_value_free(listing);
	}
	catalog_buffer_close(&scratch);
	catalog_submission_free(batch);
	return drops;
}

bool node_scan_results_need_approval(const char *dir)
{
	return has_file(dir, "editor/" NODE_SCAN_RESULTS_TWO_PEOPLE);
}

void node_scan_results_request(const char *dir, const char *hosted)
{
	char path[NODE_DATADIR_PATH_BYTES], name[NAME_BYTES] = "scan/request";

	if (hosted[0] != '\0' || node_scan_results_need_approval(dir))
		(void)snprintf(name, sizeof name, NODE_SCAN_RESULTS_OUTDATED "%s", hosted);
	if (node_datadir_path(dir, name, path, NULL) == 0)
		(void)mknod(path, S_IFREG | 0600, 0); /* otherwise the next regular scan does it */
}
