#include "tools/command/backup/erased.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include "node/home/datadir.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/tree.h"

static int apply(const char *path, struct catalog_store *store, const struct tools_keys *keys,
		 tools_erased_cleaner clean, struct node_error *ret_error)
{
	const struct catalog_member *own = keys->member != NULL ? keys->member : keys->node_member;
	int r = 0;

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
	return r;
}

int tools_erased_apply(const char *path, const struct tools_keys *keys, tools_erased_cleaner clean,
		       struct node_error *ret_error)
{
	struct catalog_store *store = NULL;
	glob_t good = {0};
	int r = node_datadir_store_shared(path, &store, ret_error);

	if (r == 0)
		r = apply(path, store, keys, clean, ret_error);
	if (r == 0 && tools_tree_find(path, "/" TOOLS_COPY_GOOD "/*", &good) == GLOB_NOSPACE)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	for (size_t i = 0; r == 0 && i < good.gl_pathc; i++)
		r = apply(good.gl_pathv[i], store, keys, clean, ret_error);
	globfree(&good);
	catalog_store_close(store);
	return r;
}
