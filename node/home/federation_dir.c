#include "node/home/federation_dir.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include "node/home/datadir.h"

static bool has(const char *dir, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return node_datadir_path(dir, name, path, NULL) == 0 && access(path, F_OK) == 0;
}

int node_federation_dir_check(const char *dir, struct node_error *ret_error)
{
	struct dirent *entry;
	DIR *entries;
	int r = 0;

	if (has(dir, NODE_DATADIR_STORE) || has(dir, NODE_DATADIR_NODE_KEY))
		return 0;
	entries = opendir(dir);
	while (r == 0 && entries != NULL && (entry = readdir(entries)) != NULL) {
		char inner[NODE_DATADIR_PATH_BYTES];

		if (entry->d_name[0] != '.' &&
		    node_datadir_path(dir, entry->d_name, inner, NULL) == 0 &&
		    has(inner, NODE_DATADIR_CHARTER) && has(inner, NODE_DATADIR_NODE_KEY))
			r = node_error_set(ret_error, -EINVAL,
					   "%s is not a node directory, but contains node "
					   "directories; choose one, such as --dir %s",
					   dir, inner);
	}
	if (entries != NULL)
		(void)closedir(entries);
	return r;
}
