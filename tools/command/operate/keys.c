#include "tools/command/operate/keys.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/nodekey.h"
#include "node/home/rotation.h"
#include "node/home/secretfile.h"
#include "node/hosting/custody.h"
#include "tools/command/operate/tree.h"

/* Where a key of dir is; of a copy it is in the directory, whatever the environment says. */
static int path_of(const char *dir, const char *name, const struct tools_keys *keys,
		   char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *error)
{
	if (keys->is_copy)
		return node_datadir_path(dir, name, ret_path, error);
	return strcmp(name, NODE_DATADIR_KEY) == 0
		       ? node_mounted_member_key(dir, keys->charter, ret_path, error)
		       : node_datadir_key_path(dir, name, ret_path, error);
}

int tools_keys_look(const struct tools_call *call, const char *dir, bool is_copy,
		    struct tools_keys *ret_keys)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct tools_keys *keys = ret_keys;
	struct node_error error;
	int r;

	keys->is_copy = is_copy;
	r = node_datadir_charter(dir, &keys->charter, &error);
	if (r == 0)
		r = path_of(dir, NODE_DATADIR_KEY, keys, path, &error);
	if (r == 0) {
		r = node_keyfile_look(path, &keys->is_encrypted, &keys->member_key, &error);
		keys->has_member = r == 0;
		r = r == -ENOENT ? 0 : r;
	}
	if (r == 0)
		r = path_of(dir, NODE_DATADIR_NODE_KEY, keys, path, &error);
	if (r == 0) {
		r = node_nodekey_look(path, &keys->is_node_encrypted, &keys->node_key, &error);
		keys->has_node = r == 0;
		r = r == -ENOENT ? 0 : r;
	}
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	if (keys->has_member)
		keys->member = catalog_charter_member_with_key(keys->charter, &keys->member_key);
	if (keys->has_node)
		keys->node_member =
			catalog_charter_member_with_node(keys->charter, &keys->node_key);
	return 0;
}

static int copy_node_key(const char *from, const char *to, const struct tools_keys *keys,
			 struct node_error *error)
{
	char from_path[NODE_DATADIR_PATH_BYTES], to_path[NODE_DATADIR_PATH_BYTES];
	int r = path_of(from, NODE_DATADIR_NODE_KEY, keys, from_path, error);

	if (r == 0)
		r = node_datadir_path(to, NODE_DATADIR_NODE_KEY, to_path, error);
	return r == 0 ? node_secretfile_copy(from_path, to_path, error) : r;
}

static int copy_member_key(const char *from, const char *to, const struct tools_keys *keys,
			   struct node_error *error)
{
	char from_path[NODE_DATADIR_PATH_BYTES], to_path[NODE_DATADIR_PATH_BYTES];
	int r = path_of(from, NODE_DATADIR_KEY, keys, from_path, error);

	if (r == 0)
		r = node_datadir_path(to, NODE_DATADIR_KEY, to_path, error);
	if (r == 0)
		r = node_keyfile_copy(from_path, to_path, error);
	if (r != 0 || !node_rotation_is_on(from, NODE_DATADIR_KEY))
		return r;
	r = node_rotation_next(from, NODE_DATADIR_KEY, from_path, error);
	if (r == 0)
		r = node_rotation_next(to, NODE_DATADIR_KEY, to_path, error);
	return r == 0 ? node_keyfile_copy(from_path, to_path, error) : r;
}

/* That a member has asked to be admitted: without it a node of the copy would not wait. */
static int copy_request(const char *from, const char *to, struct node_error *error)
{
	struct catalog_buffer request = {0};
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(from, NODE_DATADIR_JOINING, path, error);

	if (r == 0)
		r = node_datadir_read(path, NODE_DATADIR_CHARTER_MAX, &request, error);
	if (r == 0)
		r = node_datadir_path(to, NODE_DATADIR_JOINING, path, error);
	if (r == 0)
		r = node_datadir_write(path, catalog_buffer_span(&request), 0644, error);
	catalog_buffer_close(&request);
	return r;
}

/* The secret is last, because it exists before the first key that it encrypts. */
static int copy_custody(const char *from, const char *to, struct node_error *error)
{
	char from_path[NODE_DATADIR_PATH_BYTES], to_path[NODE_DATADIR_PATH_BYTES];
	int r = tools_tree_copy(from, to, NODE_HOSTING_CUSTODY_DIR, error);

	if (r == 0)
		r = node_datadir_path(from, NODE_HOSTING_CUSTODY_SECRET, from_path, error);
	if (r == 0)
		r = node_datadir_path(to, NODE_HOSTING_CUSTODY_SECRET, to_path, error);
	if (r == 0 && access(from_path, F_OK) == 0)
		r = node_keyfile_copy(from_path, to_path, error);
	return r;
}

int tools_keys_copy(const char *from, const char *to, const struct tools_keys *keys,
		    struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(to, NODE_DATADIR_CHARTER, path, error);

	if (r == 0)
		r = node_datadir_write(path, catalog_charter_bytes(keys->charter), 0644, error);
	if (r == 0 && keys->has_member)
		r = copy_member_key(from, to, keys, error);
	if (r == 0 && keys->has_node)
		r = copy_node_key(from, to, keys, error);
	if (r == 0 && node_datadir_is_joining(from))
		r = copy_request(from, to, error);
	return r == 0 ? copy_custody(from, to, error) : r;
}
