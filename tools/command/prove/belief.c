#include "tools/command/prove/belief.h"

#include <errno.h>
#include <string.h>

#include "catalog/ledger/charter/pin.h"

#define CHARTER_BYTES_MAX (64u * 1024 * 1024)

static int read_hex(const struct tools_call *call, const char *option, const char *text,
		    uint8_t ret_bytes[32])
{
	struct catalog_hash hash;

	if (strlen(text) != CATALOG_HASH_HEX_BYTES - 1 || catalog_hash_from_hex(text, &hash) != 0)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--%s: \"%.80s\" is not 64 hexadecimal digits", option,
				       text);
	memcpy(ret_bytes, hash.bytes, sizeof hash.bytes);
	return 0;
}

/* The charter of a file, or of this node if path is NULL. */
static int read_charter(const struct tools_call *call, const char *path,
			struct tools_belief *belief)
{
	char dir[NODE_DATADIR_PATH_BYTES], own[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	struct node_error error;
	int r, status;

	if (path == NULL) {
		status = tools_call_dir(call, dir);
		if (status != 0)
			return status;
		r = node_datadir_path(dir, NODE_DATADIR_CHARTER, own, &error);
		if (r == 0)
			r = node_datadir_read(own, CHARTER_BYTES_MAX, &bytes, &error);
		if (r == -ENOENT)
			return tools_call_fail(
				call, TOOLS_EXIT_USAGE,
				"no charter to verify against; give the federation's charter with "
				"--charter FILE, or the member key with --key KEY");
		path = own;
	} else {
		r = node_datadir_read(path, CHARTER_BYTES_MAX, &bytes, &error);
	}
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	r = catalog_charter_new(catalog_buffer_span(&bytes), &belief->charter);
	catalog_buffer_close(&bytes);
	if (r == -ENOMEM)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED, "%s is not a valid charter",
				       path);
	belief->trust.charter = belief->charter;
	return 0;
}

int tools_belief_read(const struct tools_call *call, struct tools_belief *belief)
{
	const char *charter = tools_call_option(call, "charter");
	const char *key = tools_call_option(call, "key");
	const char *federation = tools_call_option(call, "federation");
	int status = 0;

	if (charter != NULL && key != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--charter cannot be combined with --key");
	if (federation != NULL)
		status = read_hex(call, "federation", federation, belief->federation.bytes);
	if (status == 0 && key != NULL)
		status = read_hex(call, "key", key, belief->key.bytes);
	if (status == 0 && key == NULL && belief->charter == NULL)
		status = read_charter(call, charter, belief);
	if (status != 0)
		return status;
	if (key != NULL) {
		belief->trust.key = &belief->key;
		belief->trust.federation = federation != NULL ? &belief->federation : NULL;
	} else if (federation != NULL && !catalog_pin_matches(belief->charter, federation)) {
		return tools_call_fail(
			call, TOOLS_EXIT_UNVERIFIED,
			"the charter does not match --federation: it belongs to another federation "
			"or branch, or is older than that amendment");
	}
	return 0;
}

void tools_belief_close(struct tools_belief *belief)
{
	catalog_charter_free(belief->charter);
}
