#include "tools/editor/dashboard/headers.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/home/link_report.h"
#include "tools/editor/account/consent.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/http/response.h"
#include "tools/scan/directory.h"
#include "tools/scan/headers.h"
#include "tools/scan/hosted.h"

#define FILES_SHOWN 20

static const struct editor_consent_action choice = {"header-propose", "header-confirm",
						    "header-cancel"};
static pthread_mutex_t writing = PTHREAD_MUTEX_INITIALIZER;

static struct catalog_value *load(const struct editor *editor, const char *name)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *map = tools_scan_directory_read(
		tools_scan_hosted_dir(editor->node_dir, editor->hosted, dir), name,
		TOOLS_SCAN_HEADERS_BYTES_MAX);

	return map != NULL ? map : catalog_value_new_map();
}

static int save(const struct editor *editor, const struct catalog_value *all,
		struct node_error *error)
{
	char dir[NODE_DATADIR_PATH_BYTES];

	return tools_scan_directory_write(
		tools_scan_hosted_dir(editor->node_dir, editor->hosted, dir), TOOLS_SCAN_HEADERS,
		all, error);
}

static bool is_row(const struct catalog_value *row, uint64_t number, const char *digest)
{
	return catalog_value_get_count(row, "row") == number &&
	       strcmp(catalog_value_get_text(row, "digest"), digest) == 0;
}

static void add_row(const struct editor_request *request, struct node_view *list,
		    const struct catalog_value *row, const struct catalog_value *chosen)
{
	struct editor_consent proposal = editor_consent_read(chosen, "proposer");
	uint64_t number = catalog_value_get_count(row, "row");
	struct node_view *view = node_view_map(list, NULL);

	node_view_copy(view, row, "digest text");
	node_view_print(view, "number", "%u", (unsigned)number);
	if (!is_row(chosen, number, catalog_value_get_text(row, "digest")))
		return;
	/* A row whose proposal has lapsed is not chosen. */
	if (proposal.name[0] == '\0' ||
	    (request->editor->settings.needs_two_people &&
	     editor_consent_check(request->editor->dir, EDITOR_CONSENT_S, &proposal)))
		(void)editor_consent_show(request, proposal, node_view_map(view, "chosen"));
}

int editor_headers_show(struct editor_request *request)
{
	struct catalog_value *files = load(request->editor, TOOLS_SCAN_FILES);
	struct catalog_value *all = load(request->editor, TOOLS_SCAN_HEADERS);
	struct node_view *list = node_view_list(request->view, "tables"), *view;
	size_t i = strtoul(editor_request_query(request, "from"), NULL, 10), shown = 0;
	char key[CATALOG_HASH_HEX_BYTES];
	const char *url;

	node_view_print(request->view, "from", "%zu", i);
	for (; i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, &url);
		const struct catalog_value *rows = catalog_value_get(file, "candidates");
		const struct catalog_value *chosen =
			catalog_value_get(all, node_link_report_key(url, key));

		if (catalog_value_count(rows) == 0 && chosen == NULL)
			continue;
		if (shown++ == FILES_SHOWN) {
			node_view_print(request->view, "next", "%zu", i);
			break;
		}
		view = node_view_map(list, NULL);
		node_view_text(view, "url", url);
		node_view_text(
			view, "id",
			catalog_value_text(catalog_value_first(catalog_value_get(file, "ids"))));
		view = node_view_list(view, "rows");
		for (size_t k = 0; k < catalog_value_count(rows); k++)
			add_row(request, view, catalog_value_at(rows, k, NULL), chosen);
		if (catalog_value_count(rows) == 0)
			add_row(request, view, chosen, chosen);
	}
	catalog_value_free(files);
	catalog_value_free(all);
	return editor_response_page(request, "scan-headers", NODE_WORDS("Header rows"));
}

static int choose(struct editor_request *request, const struct catalog_value *file, const char *key,
		  struct catalog_value **all)
{
	const struct catalog_value *rows = catalog_value_get(file, "candidates");
	const struct catalog_value *old = catalog_value_get(*all, key);
	const char *digest = editor_request_field(request, "digest");
	uint64_t number = strtoul(editor_request_field(request, "row"), NULL, 10);
	struct editor_consent proposal =
		editor_consent_read(is_row(old, number, digest) ? old : NULL, "proposer");
	bool is_offered = false, is_due;
	struct catalog_value *entry;
	int r;

	for (size_t i = 0; i < catalog_value_count(rows); i++)
		is_offered |= is_row(catalog_value_at(rows, i, NULL), number, digest);
	if (!is_offered || catalog_value_get(file, "ids") == NULL)
		return node_error_set(&request->error, -ESTALE,
				      "the file has changed; reload the page");
	if (is_row(old, number, digest) && proposal.name[0] == '\0')
		return 0; /* it is confirmed already */
	r = editor_consent_step(
		request, &choice,
		catalog_value_text(catalog_value_first(catalog_value_get(file, "ids"))), &proposal,
		&is_due);
	if (r != 0)
		return r;
	assert(is_due ==
	       (proposal.name[0] == '\0')); /* the scanner uses an entry without a proposer */
	entry = catalog_map_of("ids", catalog_value_clone(catalog_value_get(file, "ids")));
	catalog_map_count(&entry, "row", number);
	catalog_map_text(&entry, "digest", digest);
	catalog_map_count(&entry, "time", (uint64_t)time(NULL));
	editor_consent_write(&proposal, "proposer", &entry);
	catalog_map_named(all, key, entry);
	return 0;
}

int editor_headers_post(struct editor_request *request)
{
	struct catalog_value *files = load(request->editor, TOOLS_SCAN_FILES), *all, *old = NULL;
	const char *url = editor_request_field(request, "url");
	char key[CATALOG_HASH_HEX_BYTES];
	int r = 0;

	node_link_report_key(url, key);
	(void)pthread_mutex_lock(&writing); /* cannot fail */
	all = load(request->editor, TOOLS_SCAN_HEADERS);
	if (strcmp(editor_request_field(request, "action"), "cancel") != 0)
		r = choose(request, catalog_value_get(files, url), key, &all);
	else if (all != NULL && (old = catalog_value_take(all, key)) != NULL)
		r = editor_gate_record_first(
			request, choice.cancel,
			catalog_value_text(catalog_value_first(catalog_value_get(old, "ids"))));
	if (r == 0)
		r = save(request->editor, all, &request->error);
	(void)pthread_mutex_unlock(&writing); /* likewise */
	catalog_value_free(files);
	catalog_value_free(all);
	catalog_value_free(old);
	return r != 0 ? r
		      : editor_response_redirect(request, NULL, "/scan/headers?from=%s",
						 editor_request_field(request, "from"));
}

static bool is_erased(const struct catalog_value *entry, const struct node_erasures *erasures)
{
	const struct catalog_value *ids = catalog_value_get(entry, "ids");

	for (size_t i = 0; i < catalog_value_count(ids); i++) {
		const char *id = catalog_value_text(catalog_value_at(ids, i, NULL));
		const struct node_erasure *found =
			node_erasures_find(erasures, id != NULL ? id : "");

		if (found != NULL && found->time_s >= catalog_value_get_int(entry, "time", 0))
			return true;
	}
	return false;
}

int editor_headers_erase(const struct editor *editor, const struct node_erasures *erasures)
{
	struct catalog_value *all, *kept = catalog_value_new_map();
	const char *key;
	int r = 0;

	(void)pthread_mutex_lock(&writing); /* cannot fail */
	all = load(editor, TOOLS_SCAN_HEADERS);
	for (size_t i = 0; i < catalog_value_count(all); i++) {
		const struct catalog_value *entry = catalog_value_at(all, i, &key);

		if (!is_erased(entry, erasures))
			catalog_map_named(&kept, key, catalog_value_clone(entry));
	}
	if (catalog_value_count(kept) != catalog_value_count(all))
		r = save(editor, kept, &(struct node_error){0});
	(void)pthread_mutex_unlock(&writing); /* likewise */
	catalog_value_free(all);
	catalog_value_free(kept);
	return r;
}
