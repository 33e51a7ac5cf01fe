/* tools/command/draft.c - the directory is made beside the one that is asked for, and renamed at the end;
 * rename() itself refuses to put it over one that holds something. */
#include "tools/command/draft.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/file.h"
#include "node/home/keyfile.h"
#include "node/home/nodekey.h"

static int remove_one(const char *path, const struct stat *status, int type, struct FTW *ftw)
{
	(void)status;
	(void)type;
	(void)ftw;
	(void)remove(path); /* what stays is a directory of ours with a name that nobody uses */
	return 0;
}

int tools_draft_check(const struct tools_call *call, char *path)
{
	struct stat status;
	size_t len = strlen(path);

	while (len > 1 && path[len - 1] == '/')
		path[--len] = '\0';
	if (len + 16 >= NODE_DATADIR_PATH_BYTES)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "%.60s...: the path is too long",
				       path);
	if (lstat(path, &status) != 0)
		return 0;
	if (!S_ISDIR(status.st_mode))
		return tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"%s already exists and is not a directory; nothing was changed", path);
	return 0;
}

/* The draft takes the place of an empty directory, such as systemd makes for a service's user: what
 * root makes is for that user, too (node/owner). */
static void keep_owner(const char *path, const char *draft)
{
	struct stat there;

	if (geteuid() == 0 && stat(path, &there) == 0 &&
	    chown(draft, there.st_uid, there.st_gid) != 0) {
		/* Then it is root's, and the service says that it cannot open it. */
	}
}

int tools_draft_begin(const struct tools_call *call, const char *path,
		      char ret_draft[NODE_DATADIR_PATH_BYTES])
{
	int len = snprintf(ret_draft, NODE_DATADIR_PATH_BYTES, "%s.XXXXXX", path);

	assert(len > 0 && len < NODE_DATADIR_PATH_BYTES); /* tools_draft_check() has looked */
	node_datadir_make_parents(path);
	if (mkdtemp(ret_draft) != NULL) {
		keep_owner(path, ret_draft);
		return 0;
	}
	return tools_call_fail(call, TOOLS_EXIT_FAILED,
			       "cannot create a temporary directory next to %s: %s", path,
			       strerror(errno));
}

static int give_name(const struct tools_call *call, const char *draft, const char *path)
{
	int r = node_file_move(AT_FDCWD, draft, path, NODE_FILE_REPLACE);

	if (r == 0)
		return 0;
	if (r == -ENOTEMPTY || r == -EEXIST)
		return tools_call_fail(call, TOOLS_EXIT_REFUSED,
				       "%s already exists and is not empty; nothing was changed; "
				       "choose another directory",
				       path);
	return tools_call_fail(call, TOOLS_EXIT_FAILED, "cannot create %s: %s", path, strerror(-r));
}

int tools_draft_write(const char *dir, struct catalog_span charter,
		      const struct catalog_secret *secret, const struct gossip_noise_secret *node,
		      struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r;

	r = node_datadir_path(dir, NODE_DATADIR_CHARTER, path, ret_error);
	if (r == 0)
		r = node_datadir_write(path, charter, 0644, ret_error);
	if (r == 0 && secret != NULL) {
		r = node_datadir_path(dir, NODE_DATADIR_KEY, path, ret_error);
		if (r == 0)
			r = node_keyfile_write(path, secret, ret_error);
	}
	if (r == 0 && node != NULL) {
		r = node_datadir_path(dir, NODE_DATADIR_NODE_KEY, path, ret_error);
		if (r == 0)
			r = node_nodekey_write(path, node, ret_error);
	}
	return r;
}

int tools_draft_end(const struct tools_call *call, const char *draft, const char *path, int filled,
		    const struct node_error *error)
{
	int status = filled == 0 ? give_name(call, draft, path)
				 : tools_call_fail_code(call, filled, error);

	if (status != 0)
		(void)nftw(draft, remove_one, 8, FTW_DEPTH | FTW_PHYS); /* as remove_one() says */
	return status;
}
