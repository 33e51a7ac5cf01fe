#include "tools/command/backup/erased.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include "node/home/datadir.h"

int tools_erased_apply(const char *path, const struct tools_keys *keys, tools_erased_cleaner clean,
		       struct node_error *ret_error)
{
	const struct catalog_member *own = keys->member != NULL ? keys->member : keys->node_member;
	struct catalog_store *store = NULL;
	int r = node_datadir_store_shared(path, &store, ret_error);

	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(keys->charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(keys->charter, i);
		char dir[NODE_DATADIR_PATH_BYTES];
		struct node_erasures set = {0};

		if ((size_t)snprintf(dir, sizeof dir, "%s/editor%s%s", path,
				     member == own ? "" : "/hosted/",
				     member == own ? "" : member->name) >= sizeof dir)
			r = -ENAMETOOLONG;
		if (r == 0 && access(dir, F_OK) == 0)
			r = node_erasures_load(&set, store, member->index);
		if (r == 0 && set.tree != NULL)
			r = clean(dir, store, member->index, &set);
		if (r != 0)
			r = node_error_set(ret_error, r,
					   "cannot remove erased listings from %s: %s", dir,
					   node_error_words(r));
		node_erasures_close(&set);
	}
	catalog_store_close(store);
	return r;
}
