#include "node/hosting/lost.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/log.h"
#include "node/home/datadir.h"
#include "node/home/keyfile.h"
#include "node/hosting/key_list.h"
#include "node/hosting/list.h"

/* A running node has the secret in memory, but needs the file again at its next start. */
static bool has_secret(const struct node_hosting_keeper *keeper)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_key stored, used;

	if (node_datadir_path(keeper->dir, NODE_HOSTING_CUSTODY_SECRET, path, NULL) != 0 ||
	    node_keyfile_look(path, &(bool){false}, &stored, NULL) != 0)
		return false;
	if (keeper->secret == NULL)
		return !keeper->is_running;
	node_keyfile_public(keeper->secret, &used);
	return memcmp(&stored, &used, sizeof used) == 0;
}

/* A member that has never signed has no details, so only the key's file shows its choice. */
static bool relies_on(const struct node_hosting_keeper *keeper, const struct catalog_member *member,
		      bool has_file)
{
	struct catalog_value *details = NULL;
	struct catalog_log_status log;
	bool relies;

	if (catalog_log_status(keeper->txn, member->index, &log) != 0 || log.size == 0)
		return has_file;
	relies = catalog_details_read(keeper->txn, member->index, &details) == 0 &&
		 strcmp(catalog_value_get_text(details, "host"), keeper->name) == 0 &&
		 catalog_details_has_custody(details, &member->key);
	catalog_value_free(details);
	return relies;
}

/* Version 0.6.0 had no list of removals, but left the member's folder after deleting its key. */
static bool was_removed(const char *dir, const struct catalog_member *member, bool has_file)
{
	char path[2 * NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer list = {0};
	bool was;

	node_hosting_key_list_read(dir, NODE_HOSTING_KEY_LIST_REMOVED, &list);
	was = node_hosting_key_list_has(&list, member->name, &member->key);
	catalog_buffer_close(&list);
	(void)snprintf(path, sizeof path, "%s/editor/hosted/%s", dir, member->name); /* it fits */
	return was || (!has_file && access(path, F_OK) == 0);
}

static const char *find_problem(const struct node_hosting_keeper *keeper,
				const struct catalog_member *member, bool is_secret_good)
{
	struct node_hosting_custody_key kept;
	struct catalog_secret secret;
	struct node_hosting_row row;
	bool is_listed = node_hosting_list_get(keeper->txn, member->name, &row) != -ENOENT;
	int r = node_hosting_custody_read(keeper->dir, member->name, &member->key, &kept, NULL);

	/* Without fedcatd, the user may only be allowed to read the catalogue. */
	if ((r == -EACCES && !keeper->is_running) || !relies_on(keeper, member, r != -ENOENT) ||
	    (!is_listed && (kept.retired_s > 0 || was_removed(keeper->dir, member, r != -ENOENT))))
		return NULL;
	if (r == 0 && !is_secret_good)
		return "no-secret";
	if (r == 0 && keeper->secret != NULL)
		r = node_hosting_custody_open(&kept, keeper->secret,
					      catalog_charter_federation(keeper->charter), &secret,
					      NULL);
	node_keyfile_wipe(&secret);
	return r == -ENOENT ? "missing" : r != 0 ? "damaged" : is_listed ? NULL : "unlisted";
}

struct catalog_value *node_hosting_lost_find(const struct node_hosting_keeper *keeper,
					     const char *only)
{
	struct catalog_value *lost = catalog_map_new();
	bool is_secret_good = has_secret(keeper);

	for (size_t i = 0; i < catalog_charter_member_count(keeper->charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(keeper->charter, i);
		const char *problem;

		if ((only == NULL || strcmp(only, member->name) == 0) &&
		    member->standing != CATALOG_STANDING_EXPELLED &&
		    (problem = find_problem(keeper, member, is_secret_good)) != NULL)
			catalog_map_named(&lost, member->name, catalog_value_new_string(problem));
	}
	return lost;
}
