#include "node/home/nodekey.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include <sodium.h>

#include "node/home/datadir.h"
#include "node/home/keyfile.h"
#include "node/home/keyseal.h"
#include "node/home/secretfile.h"

_Static_assert(sizeof(struct catalog_key) == sizeof(struct catalog_node_key),
	       "their fingerprints look alike");
_Static_assert(sizeof(struct gossip_noise_secret) == NODE_KEYSEAL_SEED_BYTES, "sealed alike");

static int new_secret(struct gossip_noise_secret **ret_secret)
{
	int r = sodium_init();

	assert(r >= 0);
	(void)r;
	*ret_secret = sodium_malloc(sizeof **ret_secret);
	return *ret_secret == NULL ? -ENOMEM : 0;
}

int node_nodekey_generate(struct gossip_noise_secret **ret_secret)
{
	struct gossip_noise_secret *secret;
	int r = new_secret(&secret);

	if (r != 0)
		return r;
	randombytes_buf(secret, sizeof *secret);
	*ret_secret = secret;
	return 0;
}

int node_nodekey_derive(const struct catalog_secret *member,
			struct gossip_noise_secret **ret_secret)
{
	struct gossip_noise_secret *secret;
	int r = new_secret(&secret);

	if (r != 0)
		return r;
	/* The first half of the member's secret is its seed. */
	_Static_assert(sizeof member->bytes >= crypto_kdf_KEYBYTES, "a seed is a key for this");
	r = crypto_kdf_derive_from_key(secret->bytes, sizeof secret->bytes, 1, "fednode1",
				       member->bytes);
	assert(r == 0); /* the lengths are right */
	*ret_secret = secret;
	return 0;
}

void node_nodekey_free(struct gossip_noise_secret *secret)
{
	sodium_free(secret); /* wipes; NULL is allowed */
}

int node_nodekey_copy(const struct gossip_noise_secret *secret,
		      struct gossip_noise_secret **ret_secret)
{
	int r = new_secret(ret_secret);

	if (r == 0)
		**ret_secret = *secret;
	return r;
}

int node_nodekey_write(const char *path, const struct gossip_noise_secret *secret,
		       struct node_error *ret_error)
{
	return node_keyseal_make_file(NODE_KEYSEAL_NODE, path, secret->bytes, ret_error);
}

int node_nodekey_replace(const char *path, const struct gossip_noise_secret *secret,
			 const struct node_passphrase *passphrase, struct node_error *ret_error)
{
	struct catalog_node_key public;
	struct catalog_key key;

	gossip_noise_public(secret, &public);
	memcpy(key.bytes, public.bytes, sizeof key.bytes);
	return node_keyseal_replace_file(NODE_KEYSEAL_NODE, path, secret->bytes, &key, passphrase,
					 ret_error);
}

/* The key in the file at path.  One under a passphrase is opened if it is to be, else secret stays
 * as it is; it is in guarded memory. */
static int read_key(const char *path, bool opens, struct gossip_noise_secret *secret,
		    bool *ret_is_encrypted, struct catalog_node_key *ret_key,
		    struct node_error *ret_error)
{
	char text[NODE_KEYSEAL_BYTES_MAX] = "";
	struct catalog_key key;
	size_t len;
	int r = node_secretfile_read(path,
				     opens ? NODE_SECRETFILE_TO_USE : NODE_SECRETFILE_TO_KEEP, text,
				     sizeof text - 1, &len, ret_error);

	*ret_is_encrypted = node_keyseal_is(text, NODE_KEYSEAL_NODE);
	if (r != 0)
		goto out;
	if (*ret_is_encrypted
		    ? node_keyseal_key(text, &key) != 0
		    : !node_keyseal_parse_plain(NODE_KEYSEAL_NODE, text, len, secret->bytes)) {
		r = node_error_set(
			ret_error, -EBADMSG,
			"%s: not a node key file (expected a line that begins \"fedcat node key "
			"1\", then 64 hexadecimal digits); restore it from a backup",
			path);
		goto out;
	}
	if (*ret_is_encrypted)
		memcpy(ret_key->bytes, key.bytes, sizeof ret_key->bytes);
	else
		gossip_noise_public(secret, ret_key);
	if (*ret_is_encrypted && opens)
		r = node_keyseal_unlock(path, text, secret->bytes, ret_error);
out:
	sodium_memzero(text, sizeof text);
	return r;
}

/* Likewise, with memory for the secret, which is the caller's if it succeeds. */
static int open_key(const char *path, bool opens, struct gossip_noise_secret **ret_secret,
		    bool *ret_is_encrypted, struct catalog_node_key *ret_key,
		    struct node_error *ret_error)
{
	struct gossip_noise_secret *secret = NULL;
	int r = new_secret(&secret);

	r = r != 0 ? node_error_set(ret_error, r, "%s: out of memory", path)
		   : read_key(path, opens, secret, ret_is_encrypted, ret_key, ret_error);
	if (r == 0)
		*ret_secret = secret;
	else
		node_nodekey_free(secret);
	return r;
}

int node_nodekey_look(const char *path, bool *ret_is_encrypted, struct catalog_node_key *ret_key,
		      struct node_error *ret_error)
{
	struct gossip_noise_secret *secret;
	int r = open_key(path, false, &secret, ret_is_encrypted, ret_key, ret_error);

	if (r == 0)
		node_nodekey_free(secret);
	return r;
}

int node_nodekey_read(const char *path, struct gossip_noise_secret **ret_secret,
		      struct node_error *ret_error)
{
	struct catalog_node_key key;
	bool is_encrypted;

	return open_key(path, true, ret_secret, &is_encrypted, &key, ret_error);
}

int node_nodekey_open(const char *dir, const struct catalog_secret *member,
		      struct gossip_noise_secret **ret_secret, struct node_error *ret_error)
{
	struct gossip_noise_secret *secret = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	int r;

	r = node_datadir_path(dir, NODE_DATADIR_NODE_KEY, path, ret_error);
	if (r != 0)
		return r;
	r = node_nodekey_read(path, ret_secret, ret_error);
	if (r != -ENOENT)
		return r;
	r = member != NULL ? node_nodekey_derive(member, &secret) : node_nodekey_generate(&secret);
	if (r != 0)
		return node_error_set(ret_error, r, "%s: out of memory", path);
	r = node_nodekey_write(path, secret, ret_error);
	if (r == 0)
		*ret_secret = secret;
	else
		node_nodekey_free(secret);
	return r;
}

void node_nodekey_fingerprint(const struct catalog_node_key *key,
			      char ret_text[NODE_NODEKEY_FINGERPRINT_BYTES])
{
	struct catalog_key same;

	memcpy(same.bytes, key->bytes, sizeof same.bytes);
	node_keyfile_fingerprint(&same, ret_text);
}

void node_nodekey_hex(const struct catalog_node_key *key, char ret_hex[NODE_NODEKEY_HEX_BYTES])
{
	sodium_bin2hex(ret_hex, NODE_NODEKEY_HEX_BYTES, key->bytes, sizeof key->bytes);
}

int node_nodekey_parse(const char *hex, struct catalog_node_key *ret_key)
{
	struct catalog_node_key key;
	size_t len = 0;

	if (strlen(hex) != NODE_NODEKEY_HEX_BYTES - 1 ||
	    sodium_hex2bin(key.bytes, sizeof key.bytes, hex, NODE_NODEKEY_HEX_BYTES - 1, NULL, &len,
			   NULL) != 0 ||
	    len != sizeof key.bytes)
		return -EINVAL;
	*ret_key = key;
	return 0;
}
