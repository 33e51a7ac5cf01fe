#include "tools/scan/batch.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/item/item.h"
#include "node/source/derived.h"
#include "tools/command/signing.h"
#include "tools/scan/memory.h"

#define REQUEST_BYTES ((size_t)512 * 1024) /* of listings; the last one may go beyond */

int tools_scan_batch_connect(struct tools_scan_batch *batch)
{
	struct catalog_value *request;
	struct node_error error;
	int r;

	if (batch->client != NULL)
		return 0;
	if (batch->daemon_dir != NULL)
		r = node_client_open_socket(batch->daemon_dir, &batch->client, &error);
	else if (batch->is_dry || batch->hosted != NULL)
		r = tools_call_open_restricted(batch->call, &batch->client);
	else
		r = tools_call_open_to_publish(batch->call, &batch->client);
	if (r != 0 || batch->hosted == NULL)
		return r < 0 ? tools_call_fail_code(batch->call, r, &error) : r;
	if (batch->drafted == NULL)
		batch->drafted = catalog_value_new_map();
	request = tools_call_request("act-as");
	catalog_map_text(&request, "member", batch->hosted->member);
	return tools_call_ask(batch->call, batch->client, request, NULL);
}

void tools_scan_batch_disconnect(struct tools_scan_batch *batch)
{
	if (batch->client == NULL || (!batch->is_dry && !node_client_running(batch->client)))
		return;
	node_client_close(batch->client);
	batch->client = NULL;
}

static void empty(struct tools_scan_batch *batch)
{
	while (batch->count > 0) {
		catalog_value_free(batch->results[--batch->count].columns);
		catalog_value_free(batch->results[batch->count].table);
	}
}

void tools_scan_batch_close(struct tools_scan_batch *batch)
{
	empty(batch);
	node_client_close(batch->client);
	catalog_value_free(batch->drafted);
}

int tools_scan_batch_add(struct tools_scan_batch *batch, const char *id,
			 const struct tools_scan_file *file,
			 const struct tools_scan_measure *measure)
{
	struct tools_scan_result *result = &batch->results[batch->count];
	char now[CATALOG_DATE_BYTES_MAX + 1];

	*result = (struct tools_scan_result){.id = id, .file = file};
	if (measure != NULL) {
		catalog_date_from_seconds((int64_t)time(NULL), now);
		memcpy(result->scan.date, now, sizeof result->scan.date - 1);
		memcpy(result->scan.sha256, measure->digests[CATALOG_SCANNED_SHA256],
		       sizeof result->scan.sha256);
		result->scan.size = measure->size;
		result->scan.rows = measure->rows;
		result->scan.dialect = measure->dialect;
		if ((measure->columns != NULL &&
		     (result->columns = catalog_value_clone(measure->columns)) == NULL) ||
		    (measure->table != NULL &&
		     (result->table = catalog_value_clone(measure->table)) == NULL)) {
			catalog_value_free(result->columns);
			return tools_call_fail(batch->call, TOOLS_EXIT_FAILED, "out of memory");
		}
		result->scan.columns = result->columns;
		result->scan.table = result->table;
	}
	return ++batch->count == TOOLS_SCAN_BATCH_MAX ? tools_scan_batch_publish(batch) : 0;
}

/* --- making the listings --------------------------------------------------------------------- */

/* Whether all distributions with the file's URL are public and agree with its digests. */
static bool accepts(const struct catalog_value *listing, const struct tools_scan_file *file)
{
	const struct catalog_value *list = catalog_value_get(listing, "distribution");

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *distribution = catalog_value_at(list, i, NULL);
		const char *url = catalog_scanned_url(distribution);
		struct catalog_scanned_digest source;

		if (url == NULL || strcmp(url, file->url) != 0)
			continue;
		if (!node_derived_is_public_file(distribution) ||
		    (catalog_scanned_source_digest(distribution, &source) &&
		     strcmp(source.hex, tools_scan_memory_digest(file, source.algorithm)) != 0))
			return false;
	}
	return true;
}

static void warn(struct tools_scan_batch *batch, const char *id, const char *reason)
{
	const struct tools_terminal *err = &batch->call->err;

	batch->rejected++;
	tools_terminal_print(err, "fedcat: cannot publish the results of ");
	tools_terminal_text(err, TOOLS_TERMINAL_PLAIN, id);
	tools_terminal_print(err, ": ");
	tools_terminal_text(err, TOOLS_TERMINAL_PLAIN, reason);
	tools_terminal_print(err, "\n");
}

/* Apply the results from first to before end.  Returns 0, -ENOMEM. */
static int apply(struct tools_scan_batch *batch, size_t first, size_t end,
		 struct catalog_value *listing, bool *ret_changed)
{
	bool is_public = node_derived_is_public_listing(listing);

	for (size_t i = first; i < end; i++) {
		const struct tools_scan_result *result = &batch->results[i];
		bool keeps =
			result->scan.date[0] != '\0' && is_public && accepts(listing, result->file);
		bool changed = false;
		int r = catalog_scanned_apply(listing, result->file->url,
					      keeps ? &result->scan : NULL, &changed);

		if (r == -ENOMEM)
			return r;
		if (r != 0 && r != -ENOENT)
			warn(batch, result->id,
			     r == -E2BIG ? "the listing would be too large" : "they are invalid");
		*ret_changed |= r == 0 && changed;
	}
	return 0;
}

struct catalog_value *tools_scan_batch_item(const char *id, struct catalog_value *listing,
					    const struct catalog_value *version)
{
	struct catalog_value *item = catalog_map_of("listing", listing);

	catalog_map_text(&item, "id", id);
	catalog_map_count(&item, "expected_entry", catalog_value_get_count(version, "entry"));
	return item;
}

/* Add the listing of the results from first to before end to items if they change it, and its
 * size to *bytes.  Returns 0, or as node_client_call(). */
static int add_item(struct tools_scan_batch *batch, size_t first, size_t end,
		    struct catalog_value *items, size_t *bytes, struct node_error *error)
{
	struct catalog_value *request = tools_call_request("version"), *answer = NULL;
	const struct catalog_value *drafted =
		catalog_value_get(batch->drafted, batch->results[first].id);
	struct catalog_value *listing, *item;
	bool changed = false;
	size_t len = 0;
	int r;

	catalog_map_text(&request, "id", batch->results[first].id);
	r = node_client_call(batch->client, request, &answer, error);
	if (r != 0)
		return r == -ENOENT ? 0 : r; /* it has been withdrawn */
	listing = drafted != NULL && catalog_value_get_count(drafted, "expected_entry") ==
					     catalog_value_get_count(answer, "entry")
			  ? catalog_value_clone(catalog_value_get(drafted, "listing"))
			  : catalog_value_take(answer, "listing");
	r = listing == NULL ? -ENOMEM : apply(batch, first, end, listing, &changed);
	if (r == 0 && changed) {
		(void)catalog_value_measure(listing, CATALOG_VALUE_DEPTH_MAX, &len); /* decoded */
		*bytes += len;
		item = tools_scan_batch_item(batch->results[first].id, listing, answer);
		listing = NULL;
		r = catalog_map_append(&item, items);
	}
	catalog_value_free(listing);
	catalog_value_free(answer);
	return r == 0 ? 0 : node_error_set(error, r, "out of memory");
}

/* --- publishing ------------------------------------------------------------------------------ */

/* The request that signs a list or map of results; NULL when out of memory. */
static struct catalog_value *make_request(const struct catalog_value *results)
{
	struct catalog_value *request = tools_call_request("publish-begin"),
			     *items = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(results); i++) {
		const struct catalog_value *result = catalog_value_at(results, i, NULL);
		const struct node_item item = {
			.operation = NODE_OP_DERIVE,
			.id = catalog_value_get_text(result, "id"),
			.listing = catalog_value_get(result, "listing"),
			.expects = NODE_EXPECTS_ENTRY,
			.entry = catalog_value_get_count(result, "expected_entry")};

		catalog_map_push(&r, items, node_item_encode(&item));
	}
	if (r != 0)
		catalog_map_drop(&items);
	catalog_map_value(&request, "items", items);
	return request;
}

int tools_scan_batch_sign(struct tools_scan_batch *batch, const struct catalog_value *items,
			  struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *rejected;
	int r = tools_signing_ask(batch->call, batch->client, make_request(items), &answer);

	if (r == -EBADE)
		return node_error_set(ret_error, r, "the listings keep changing; try again later");
	rejected = catalog_value_get(answer, "rejected");
	for (size_t i = 0; i < catalog_value_count(rejected); i++)
		warn(batch, catalog_value_get_text(catalog_value_at(rejected, i, NULL), "id"),
		     "the node rejected the listing; check it with 'fedcat publish --dry-run'");
	batch->published += catalog_value_get_count(answer, "changed");
	catalog_value_free(answer);
	return r;
}

/* Items beyond the size of a draft are left to the next scan. */
static void collect(struct tools_scan_batch *batch, const struct catalog_value *items, size_t bytes)
{
	if (batch->drafted_bytes >= TOOLS_SCAN_HOSTED_DRAFT_MAX)
		return;
	batch->drafted_bytes += bytes;
	for (size_t i = 0; i < catalog_value_count(items); i++) {
		const struct catalog_value *item = catalog_value_at(items, i, NULL);

		catalog_map_named(&batch->drafted, catalog_value_get_text(item, "id"),
				  catalog_value_clone(item));
	}
}

int tools_scan_batch_hand_over(struct tools_scan_batch *batch)
{
	struct node_error error;
	int r = batch->hosted == NULL
			? 0
			: tools_spool_write(batch->hosted, catalog_map_of("items", batch->drafted),
					    NULL, &error);

	batch->drafted = NULL;
	return r == 0 ? 0 : tools_call_fail_code(batch->call, r, &error);
}

/* Publish one request's worth of results, from *next on, and advance *next.  Returns 0, an exit
 * status, or a negative errno with error. */
static int publish_part(struct tools_scan_batch *batch, size_t *next, struct node_error *error)
{
	struct catalog_value *items = catalog_value_new_list();
	size_t first = *next, bytes = 0;
	int r = items == NULL ? node_error_set(error, -ENOMEM, "out of memory") : 0;

	while (r == 0 && first < batch->count && bytes < REQUEST_BYTES) {
		size_t end = first + 1;

		while (end < batch->count &&
		       strcmp(batch->results[end].id, batch->results[first].id) == 0)
			end++;
		r = add_item(batch, first, end, items, &bytes, error);
		first = end;
	}
	if (r == 0 && batch->hosted != NULL) {
		collect(batch, items, bytes);
	} else if (r == 0 && batch->is_dry) {
		batch->published += catalog_value_count(items);
	} else if (r == 0 && catalog_value_count(items) > 0) {
		r = tools_scan_batch_sign(batch, items, error);
	}
	if (r == 0)
		*next = first;
	catalog_value_free(items);
	return r;
}

static int by_id(const void *a, const void *b)
{
	const struct tools_scan_result *left = a, *right = b;

	return strcmp(left->id, right->id);
}

int tools_scan_batch_publish(struct tools_scan_batch *batch)
{
	int r = batch->count > 0 ? tools_scan_batch_connect(batch) : 0;
	struct node_error error;
	unsigned conflicts = 0;
	size_t next = 0;

	qsort(batch->results, batch->count, sizeof *batch->results, by_id);
	while (r == 0 && next < batch->count) {
		r = publish_part(batch, &next, &error);
		conflicts = r == -EBADE ? conflicts + 1 : 0;
		if (r == -EBADE && conflicts < TOOLS_SCAN_CONFLICTS_MAX)
			r = 0;
	}
	empty(batch);
	tools_scan_batch_disconnect(batch);
	return r < 0 ? tools_call_fail_code(batch->call, r, &error) : r;
}
