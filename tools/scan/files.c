#include "tools/scan/files.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/file.h"
#include "catalog/vocabulary/attached.h"
#include "node/source/derived.h"
#include "tools/harvest/idset.h"

static int add_use(struct tools_scan_files *files, const char *id, const char *url,
		   struct tools_scan_use use)
{
	if (CATALOG_ARRAY_RESERVE(&files->uses, &files->use_room, files->use_count + 1) != 0)
		return -ENOMEM;
	use.id = strdup(id);
	use.url = strdup(url);
	files->uses[files->use_count++] = use;
	return use.id == NULL || use.url == NULL ? -ENOMEM : 0;
}

static int add_listing(struct tools_scan_files *files, const char *id,
		       const struct catalog_value *listing, bool is_selected)
{
	const struct catalog_value *list = catalog_value_get(listing, "distribution");
	bool is_public = list != NULL && node_derived_is_public_listing(listing);
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++) {
		const struct catalog_value *distribution = catalog_value_at(list, i, NULL);
		const char *url = catalog_scanned_url(distribution);
		struct tools_scan_use use = {.is_selected = is_selected};
		struct catalog_scanned scan;

		/* The editor has profiled an attached file. */
		if (url == NULL || catalog_attached_read(id, distribution, NULL))
			continue;
		use.target = tools_scan_target_of(listing, is_public, distribution);
		use.classes = catalog_file_classes(distribution);
		if (catalog_scanned_read(distribution, &scan)) {
			use.has_scan = true;
			memcpy(use.sha256, scan.sha256, sizeof use.sha256);
			use.size = scan.size;
			use.lacks_format = scan.table == NULL &&
					   (scan.rows >= 0 || scan.dialect.delimiter[0] != '\0');
		}
		if (!catalog_scanned_source_digest(distribution, &use.source))
			use.source.hex[0] = '\0';
		r = add_use(files, id, url, use);
	}
	return r;
}

/* Collect the ids of the command line, which may start with the member's name.  Returns 0 or an
 * exit status. */
static int read_ids(const struct tools_call *call, struct node_client *client, const char *member,
		    struct tools_idset *ret_ids)
{
	size_t len = strlen(member);
	int status = 0;

	for (size_t i = 0; status == 0 && i < call->word_count; i++) {
		struct catalog_value *request = tools_call_request("version");
		const char *id = call->words[i];

		if (strncmp(id, member, len) == 0 && id[len] == '/')
			id += len + 1;
		catalog_map_text(&request, "id", id);
		status = tools_call_ask(call, client, request, NULL);
		if (status == 0 && tools_idset_add(ret_ids, id) != 0)
			status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	}
	return status;
}

/* Returns 0 or an exit status. */
static int read_listings(struct tools_scan_files *files, const struct tools_call *call,
			 struct node_client *client, const char *member)
{
	struct catalog_value *answer = NULL;
	struct tools_idset ids = {0};
	int status = read_ids(call, client, member, &ids);

	while (status == 0) {
		struct catalog_value *request = tools_call_request("export");
		const struct catalog_value *items;

		catalog_map_text(&request, "member", member);
		catalog_map_optional(&request, "after",
				     catalog_value_text(catalog_value_get(answer, "after")));
		catalog_value_free(answer);
		answer = NULL;
		status = tools_call_ask(call, client, request, &answer);
		items = catalog_value_get(answer, "items");
		for (size_t i = 0; status == 0 && i < catalog_value_count(items); i++) {
			const struct catalog_value *item = catalog_value_at(items, i, NULL);
			const char *id = catalog_value_get_text(item, "id");

			if (add_listing(files, id, catalog_value_get(item, "listing"),
					call->word_count == 0 || tools_idset_has(&ids, id)) != 0)
				status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
		}
		if (catalog_value_get_text(answer, "after")[0] == '\0')
			break;
	}
	catalog_value_free(answer);
	tools_idset_close(&ids);
	return status;
}

static bool is_wanted(const struct tools_scan_use *use)
{
	return use->is_selected &&
	       (use->target == TOOLS_SCAN_TARGET_FILE || use->target == TOOLS_SCAN_TARGET_TABLE);
}

static int by_url(const void *a, const void *b)
{
	const struct tools_scan_use *left = a, *right = b;
	int order = strcmp(left->url, right->url);

	if (order == 0)
		order = (int)is_wanted(right) - (int)is_wanted(left);
	return order != 0 ? order : strcmp(left->id, right->id);
}

/* Make a file of the uses that have the URL of the one at first.  Returns the next position. */
static size_t add_file(struct tools_scan_files *files, size_t first)
{
	struct tools_scan_file *file = &files->list[files->count++];
	bool is_selected = false, is_restricted = false;
	size_t i;

	*file = (struct tools_scan_file){.url = files->uses[first].url,
					 .uses = &files->uses[first]};
	for (i = first; i < files->use_count && strcmp(files->uses[i].url, file->url) == 0; i++) {
		const struct tools_scan_use *use = &files->uses[i];

		file->use_count += is_wanted(use);
		file->is_table |= use->target == TOOLS_SCAN_TARGET_TABLE;
		is_selected |= use->is_selected;
		is_restricted |= use->target == TOOLS_SCAN_TARGET_RESTRICTED;
	}
	if (is_restricted) {
		file->use_count = 0;
		file->restricted_count = i - first;
	}
	files->restricted += is_selected && is_restricted;
	files->other += is_selected && !is_restricted && file->use_count == 0;
	return i;
}

int tools_scan_files_gather(struct tools_scan_files *files, const struct tools_call *call,
			    struct node_client *client)
{
	struct catalog_value *node = NULL;
	int status = tools_call_ask(call, client, tools_call_request("status"), &node);
	const char *member = catalog_value_text(catalog_value_get(node, "member"));

	if (status == 0 && member == NULL)
		status = tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"nothing to scan: this node awaits admission or has no member key");
	else if (status == 0)
		status = read_listings(files, call, client, member);
	catalog_value_free(node);
	if (status != 0 || files->use_count == 0)
		return status;
	files->list = calloc(files->use_count, sizeof *files->list);
	if (files->list == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	qsort(files->uses, files->use_count, sizeof *files->uses, by_url);
	for (size_t i = 0; i < files->use_count;)
		i = add_file(files, i);
	return 0;
}

void tools_scan_files_close(struct tools_scan_files *files)
{
	for (size_t i = 0; i < files->use_count; i++) {
		free(files->uses[i].id);
		free(files->uses[i].url);
	}
	for (size_t i = 0; i < files->count; i++)
		catalog_value_free(files->list[i].memory);
	free(files->uses);
	free(files->list);
}
