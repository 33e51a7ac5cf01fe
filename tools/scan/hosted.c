#include "tools/scan/hosted.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "node/file.h"
#include "node/home/state.h"
#include "tools/scan/directory.h"

const char *tools_scan_hosted_dir(const char *node_dir, const char *member,
				  char room[NODE_DATADIR_PATH_BYTES])
{
	(void)snprintf(room, NODE_DATADIR_PATH_BYTES, "%s%s%s", node_dir,
		       member[0] != '\0' ? "/" TOOLS_SCAN_DIRECTORY "/member." : "", member);
	return room;
}

struct tools_spool_file tools_scan_hosted_file(const char *node_dir, const char *kind,
					       const char *member,
					       char room[NODE_DATADIR_PATH_BYTES])
{
	(void)snprintf(room, NODE_DATADIR_PATH_BYTES, "%s/" TOOLS_SCAN_DIRECTORY, node_dir);
	return (struct tools_spool_file){room, kind, member, ""};
}

/* The spool of a member's directory has one file for each recent request. */
static uint64_t count_recent(const char *dir)
{
	const struct tools_spool_file used = {.dir = dir, .kind = "used", .member = "scan"};

	tools_spool_expire(dir, used.member, (int64_t)time(NULL) - 86400);
	return tools_spool_each(&used, NULL, NULL).count;
}

bool tools_scan_hosted_has_quota(const char *node_dir, const char *member)
{
	char dir[NODE_DATADIR_PATH_BYTES];

	return count_recent(tools_scan_hosted_dir(node_dir, member, dir)) <
	       TOOLS_SCAN_HOSTED_DAILY_MAX;
}

int tools_scan_hosted_request(const char *node_dir, const char *member,
			      struct node_error *ret_error)
{
	char dir[NODE_DATADIR_PATH_BYTES], top[NODE_DATADIR_PATH_BYTES], key[48];
	struct tools_spool_file request = tools_scan_hosted_file(node_dir, "request", member, top);
	int r;

	(void)node_file_mkdir(top, 0700); /* writing reports any failure */
	(void)node_file_mkdir(tools_scan_hosted_dir(node_dir, member, dir), 0700);
	(void)snprintf(key, sizeof key, "%lld-%" PRIu64, (long long)time(NULL), count_recent(dir));
	r = tools_spool_write(&(struct tools_spool_file){dir, "used", "scan", key},
			      catalog_value_new_map(), NULL, ret_error);
	if (r == 0)
		r = tools_scan_directory_request(dir, ret_error);
	if (r == 0)
		r = tools_spool_write(&request, catalog_value_new_map(), NULL, ret_error);
	if (r != 0)
		(void)tools_scan_directory_take_request(dir); /* there may be none */
	return r;
}

int tools_scan_hosted_erase(const char *node_dir, const char *member, int64_t erased_s)
{
	static const char prefix[] = TOOLS_SCAN_DIRECTORY "/member.*/";
	char dir[NODE_DATADIR_PATH_BYTES], path[NODE_DATADIR_PATH_BYTES];
	struct stat file;

	if (tools_scan_directory_is_locked(tools_scan_hosted_dir(node_dir, member, dir)))
		return -EBUSY;
	for (const struct node_state *state = node_state_table; state->pattern != NULL; state++)
		if (state->class == NODE_STATE_CACHE &&
		    strncmp(state->pattern, prefix, strlen(prefix)) == 0 &&
		    node_datadir_path(dir, state->pattern + strlen(prefix), path, NULL) == 0 &&
		    lstat(path, &file) == 0 &&
		    file.st_mtime - (int64_t)2 * TOOLS_SCAN_HOSTED_SECONDS_MAX <= erased_s &&
		    unlink(path) != 0)
			return -errno;
	return 0;
}
