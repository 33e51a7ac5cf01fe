#include "node/home/rotation.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "node/file.h"
#include "node/home/keyfile.h"

#define SUFFIX_BYTES 24
#define NAME_BYTES   64

static int path_of(const char *dir, const char *name, const char *suffix,
		   char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *error)
{
	char file[NAME_BYTES + SUFFIX_BYTES];

	(void)snprintf(file, sizeof file, "%.*s%s", NAME_BYTES, name, suffix); /* it fits */
	return node_datadir_path(dir, file, ret_path, error);
}

int node_rotation_next(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES],
		       struct node_error *ret_error)
{
	return path_of(dir, name, ".next", ret_path, ret_error);
}

int node_rotation_old(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES],
		      struct node_error *ret_error)
{
	return path_of(dir, name, ".old", ret_path, ret_error);
}

bool node_rotation_is_on(const char *dir, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return node_rotation_next(dir, name, path, NULL) == 0 && access(path, F_OK) == 0;
}

static int failed(struct node_error *error, const char *path)
{
	int r = -errno;

	return node_error_set(error, r, "%s: %s", path, node_error_words(r));
}

int node_rotation_cancelled(const char *dir, const struct catalog_key *key,
			    char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *ret_error)
{
	char hex[2 * 8 + 1];

	return path_of(dir, NODE_DATADIR_KEY ".cancelled-",
		       sodium_bin2hex(hex, sizeof hex, key->bytes, 8), ret_path, ret_error);
}

void node_rotation_revive(const char *dir, const struct catalog_charter *charter)
{
	char path[NODE_DATADIR_PATH_BYTES], next[NODE_DATADIR_PATH_BYTES];
	int r = node_rotation_next(dir, NODE_DATADIR_KEY, next, NULL);
	struct catalog_key key;

	/* A restore brings back the next key of a rotation that was cancelled after the backup. */
	if (r == 0 && node_keyfile_look(next, &(bool){false}, &key, NULL) == 0 &&
	    node_rotation_cancelled(dir, &key, path, NULL) == 0 && access(path, F_OK) == 0)
		r = node_file_move(AT_FDCWD, next, path, NODE_FILE_REPLACE);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++) {
		r = node_rotation_cancelled(dir, &catalog_charter_member_at(charter, i)->key, path, NULL);
		if (r == 0 && access(path, F_OK) == 0 && access(next, F_OK) != 0)
			r = node_file_move(AT_FDCWD, path, next, NODE_FILE_REPLACE);
	}
}

int node_rotation_switch(const char *dir, const char *name, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES], next[NODE_DATADIR_PATH_BYTES],
		old[NODE_DATADIR_PATH_BYTES];
	int r = path_of(dir, name, "", path, ret_error);

	if (r == 0)
		r = node_rotation_next(dir, name, next, ret_error);
	if (r == 0)
		r = node_rotation_old(dir, name, old, ret_error);
	if (r != 0)
		return r;
	if (access(next, F_OK) != 0)
		return failed(ret_error, next);
	if (unlink(old) != 0 && errno != ENOENT)
		return failed(ret_error, old);
	if (link(path, old) != 0 && errno != ENOENT)
		return failed(ret_error, old);
	r = node_file_move(AT_FDCWD, next, path, NODE_FILE_REPLACE);
	return r == 0 ? 0 : node_error_set(ret_error, r, "%s: %s", next, node_error_words(r));
}

int node_rotation_settle(const char *dir, const struct catalog_charter *charter, bool *ret_switched,
			 struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_key key;
	bool is_encrypted, is_due;
	int r;

	if (ret_switched != NULL)
		*ret_switched = false;
	if (!node_rotation_is_on(dir, NODE_DATADIR_KEY))
		return 0;
	r = node_rotation_next(dir, NODE_DATADIR_KEY, path, ret_error);
	if (r == 0)
		r = node_keyfile_look(path, &is_encrypted, &key, ret_error);
	if (r != 0)
		return r;
	is_due = catalog_charter_member_with_key(charter, &key) != NULL;
	if (is_due)
		r = node_rotation_switch(dir, NODE_DATADIR_KEY, ret_error);
	if (r == 0 && ret_switched != NULL)
		*ret_switched = is_due;
	return r;
}
