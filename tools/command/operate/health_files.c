#include "tools/command/operate/health_files.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/clock.h"
#include "tools/command/call.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/running.h"
#include "tools/command/operate/tree.h"

#define SEARCH_MS_MAX 1000
#define NAMED_MAX     5

struct search {
	const char *dir, *member;
	char folder[NODE_DATADIR_PATH_BYTES]; /* the member's files, relative to dir */
	struct catalog_buffer damaged, names;
	time_t damaged_s; /* when the backup wrote its list */
	uint64_t end_ms;
	size_t count;
};

/* A file that was stored after the backup's report has been repaired. */
static bool is_lost(const struct search *search, const char *key, const char *sha256)
{
	char path[2 * NODE_DATADIR_PATH_BYTES + 2 * CATALOG_HASH_HEX_BYTES];
	const char *name = path + strlen(search->dir) + 1;
	struct stat status;

	(void)snprintf(path, sizeof path, "%s/%s/%s/%s", search->dir, search->folder, key,
		       sha256); /* it fits */
	if (stat(path, &status) != 0)
		return true;
	return search->damaged.len > 0 && status.st_mtime <= search->damaged_s &&
	       memmem(search->damaged.bytes, search->damaged.len, name, strlen(name)) != NULL;
}

static void check_listing(struct search *search, const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "files");

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		if (catalog_value_get_bool(file, "open") &&
		    is_lost(search, catalog_value_get_text(listing, "key"),
			    catalog_value_get_text(file, "sha256")) &&
		    search->count++ < NAMED_MAX)
			(void)catalog_buffer_print(
				&search->names, "%s%s of %s/%s", search->count > 1 ? ", " : "",
				catalog_value_get_text(file, "name"), search->member,
				catalog_value_get_text(listing, "id")); /* or only counted */
	}
}

/* Of a large catalogue that has never stored a file, only the first page is read. */
static void check_member(struct search *search, bool is_own)
{
	char after[CATALOG_HASH_HEX_BYTES] = "";
	struct node_error ignored;

	tools_copy_files_folder(is_own ? NULL : search->member, search->folder);
	do {
		struct catalog_value *request = tools_call_request("files"), *page = NULL;
		const struct catalog_value *listings;

		catalog_map_optional(&request, "member", is_own ? NULL : search->member);
		catalog_map_optional(&request, "after", after[0] != '\0' ? after : NULL);
		(void)tools_running_send(search->dir, request, &page, &ignored); /* or NULL */
		if (catalog_value_get_bool(page, "recovering"))
			catalog_map_drop(&page);
		listings = catalog_value_get(page, "listings");
		for (size_t i = 0; i < catalog_value_count(listings); i++)
			check_listing(search, catalog_value_at(listings, i, NULL));
		(void)snprintf(after, sizeof after, "%s",
			       catalog_value_get_text(page, "next")); /* a key fits */
		catalog_value_free(page);
	} while (after[0] != '\0' && node_clock_ms() < search->end_ms &&
		 (search->count > 0 ||
		  tools_tree_check_absent(search->dir, NULL, search->folder, NULL) != 0));
}

void tools_health_files_check(struct node_health *health)
{
	const struct catalog_value *members = catalog_value_get(health->status, "members");
	struct search search = {.dir = health->dir, .end_ms = node_clock_ms() + SEARCH_MS_MAX};
	const char *own = catalog_value_get_text(health->status, "member");
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat status;

	if (node_datadir_path(health->dir, NODE_STATE_DAMAGED_FILES, path, NULL) == 0 &&
	    stat(path, &status) == 0 &&
	    tools_tree_read(health->dir, NODE_STATE_DAMAGED_FILES, &search.damaged) == 0)
		search.damaged_s = status.st_mtime;
	for (size_t i = 0; i < catalog_value_count(members) && node_clock_ms() < search.end_ms;
	     i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);

		search.member = catalog_value_get_text(member, "name");
		if (strcmp(search.member, own) == 0 || node_health_hosts(health->status, member))
			check_member(&search, strcmp(search.member, own) == 0);
	}
	if (search.count > 0)
		NODE_FINDING_ADVISE(health->findings, FILES,
				    "Upload the same files again in the editor, under Settings, "
				    "Files, or restore a backup that has them.",
				    "%zu attached file%s missing or damaged: %.*s%s", search.count,
				    search.count == 1 ? " is" : "s are", (int)search.names.len,
				    search.names.len > 0 ? (const char *)search.names.bytes : "",
				    search.count > NAMED_MAX ? ", ..." : "");
	catalog_buffer_close(&search.damaged);
	catalog_buffer_close(&search.names);
}
