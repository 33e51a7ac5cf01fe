#include "node/home/mounted.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/home/config.h"
#include "node/home/keyfile.h"
#include "node/home/nodekey.h"
#include "node/home/rotation.h"

static bool copy_path(const char *path, char ret_path[NODE_DATADIR_PATH_BYTES])
{
	if (path == NULL || path[0] == '\0' || strlen(path) >= NODE_DATADIR_PATH_BYTES)
		return false;
	memcpy(ret_path, path, strlen(path) + 1);
	return true;
}

static bool is_same_file(const char *a, const char *b)
{
	struct stat first, second;

	return stat(a, &first) == 0 && stat(b, &second) == 0 && first.st_dev == second.st_dev &&
	       first.st_ino == second.st_ino;
}

bool node_mounted_path(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES])
{
	/* The HTTP settings may be valid only together with fedcatd's environment. */
	const char *const flags[] = {"--dir", dir, "--http=off"}, *const environment[] = {NULL};
	bool is_member = strcmp(name, NODE_DATADIR_KEY) == 0;
	const char *own_dir = getenv("FEDCAT_DIR");
	const char *file = getenv(is_member ? "FEDCAT_MEMBER_KEY_FILE" : "FEDCAT_NODE_KEY_FILE");
	struct node_config config;
	struct node_error ignored;

	if (file != NULL && own_dir != NULL &&
	    (strcmp(own_dir, dir) == 0 || is_same_file(own_dir, dir)))
		return copy_path(file, ret_path);
	return node_config_load(sizeof flags / sizeof flags[0], flags, environment, &config,
				&ignored) == 0 &&
	       copy_path(is_member ? config.member_key_file : config.node_key_file, ret_path);
}

bool node_mounted_use_next(const char *dir, const struct catalog_charter *charter,
			   char path[NODE_DATADIR_PATH_BYTES])
{
	char next[NODE_DATADIR_PATH_BYTES];
	const struct catalog_member *member;

	return node_rotation_next(dir, NODE_DATADIR_KEY, next, NULL) == 0 &&
	       node_datadir_whose_at(next, charter, &member, NULL) == 0 && copy_path(next, path);
}

static bool have_same_key(const char *name, const char *a, const char *b)
{
	struct catalog_node_key nodes[2];
	struct catalog_key members[2];
	bool is_encrypted;

	if (strcmp(name, NODE_DATADIR_KEY) == 0)
		return node_keyfile_look(a, &is_encrypted, &members[0], NULL) == 0 &&
		       node_keyfile_look(b, &is_encrypted, &members[1], NULL) == 0 &&
		       memcmp(&members[0], &members[1], sizeof members[0]) == 0;
	return node_nodekey_look(a, &is_encrypted, &nodes[0], NULL) == 0 &&
	       node_nodekey_look(b, &is_encrypted, &nodes[1], NULL) == 0 &&
	       memcmp(&nodes[0], &nodes[1], sizeof nodes[0]) == 0;
}

bool node_mounted_remove_next(const char *dir, const char *name, const char *mounted)
{
	char next[NODE_DATADIR_PATH_BYTES];

	return node_rotation_next(dir, name, next, NULL) == 0 &&
	       have_same_key(name, next, mounted) && !is_same_file(next, mounted) &&
	       unlink(next) == 0;
}

int node_mounted_member_key(const char *dir, const struct catalog_charter *charter,
			    char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *ret_error)
{
	if (!node_mounted_path(dir, NODE_DATADIR_KEY, ret_path))
		return node_datadir_path(dir, NODE_DATADIR_KEY, ret_path, ret_error);
	(void)node_mounted_use_next(dir, charter, ret_path); /* either file will do */
	return 0;
}
