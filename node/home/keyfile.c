#include "node/home/keyfile.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "node/home/keyseal.h"
#include "node/home/secretfile.h"

_Static_assert(sizeof(struct catalog_secret) == crypto_sign_SECRETKEYBYTES, "libsodium's form");
_Static_assert(sizeof(struct catalog_key) == crypto_sign_PUBLICKEYBYTES, "libsodium's form");

void node_keyfile_generate(struct catalog_secret *ret_secret)
{
	struct catalog_key key;
	int r;

	r = sodium_init();
	assert(r >= 0);
	r = crypto_sign_keypair(key.bytes, ret_secret->bytes);
	assert(r == 0);
	(void)r;
}

void node_keyfile_public(const struct catalog_secret *secret, struct catalog_key *ret_key)
{
	int r = crypto_sign_ed25519_sk_to_pk(ret_key->bytes, secret->bytes);

	assert(r == 0);
	(void)r;
}

void node_keyfile_fingerprint(const struct catalog_key *key,
			      char ret_text[NODE_KEYFILE_FINGERPRINT_BYTES])
{
	const uint8_t *b = key->bytes;
	int len;

	len = snprintf(ret_text, NODE_KEYFILE_FINGERPRINT_BYTES,
		       "%02x%02x %02x%02x %02x%02x %02x%02x", b[0], b[1], b[2], b[3], b[4], b[5],
		       b[6], b[7]);
	assert(len == NODE_KEYFILE_FINGERPRINT_BYTES - 1);
	(void)len;
}

int node_keyfile_write(const char *path, const struct catalog_secret *secret,
		       struct node_error *ret_error)
{
	uint8_t seed[crypto_sign_SEEDBYTES];
	int r = crypto_sign_ed25519_sk_to_seed(seed, secret->bytes);

	assert(r == 0);
	r = node_keyseal_make_file(NODE_KEYSEAL_MEMBER, path, seed, ret_error);
	sodium_memzero(seed, sizeof seed);
	return r;
}

int node_keyfile_replace(const char *path, const struct catalog_secret *secret,
			 const struct node_passphrase *passphrase, struct node_error *ret_error)
{
	uint8_t seed[crypto_sign_SEEDBYTES];
	struct catalog_key key;
	int r = crypto_sign_ed25519_sk_to_seed(seed, secret->bytes);

	assert(r == 0);
	node_keyfile_public(secret, &key);
	r = node_keyseal_replace_file(NODE_KEYSEAL_MEMBER, path, seed, &key, passphrase, ret_error);
	sodium_memzero(seed, sizeof seed);
	return r;
}

static int fail_to_parse(const char *path, struct node_error *ret_error)
{
	return node_error_set(
		ret_error, -EBADMSG,
		"%s: not a member key file (expected a line that begins \"fedcat member key 1\", "
		"then 64 hexadecimal digits); restore it from a backup",
		path);
}

/* The file's text, NUL-terminated.  The caller wipes it. */
static int read_text(const char *path, enum node_secretfile_use use,
		     char text[NODE_KEYSEAL_BYTES_MAX], size_t *ret_len,
		     struct node_error *ret_error)
{
	int r = node_secretfile_read(path, use, text, NODE_KEYSEAL_BYTES_MAX - 1, ret_len,
				     ret_error);

	if (r == 0)
		text[*ret_len] = '\0';
	return r;
}

/* Open an encrypted one. */
static int open_text(const char *path, const char *text, uint8_t ret_seed[crypto_sign_SEEDBYTES],
		     struct node_error *ret_error)
{
	struct catalog_key key;

	if (node_keyseal_key(text, &key) != 0) /* before anybody is asked for anything */
		return fail_to_parse(path, ret_error);
	return node_keyseal_unlock(path, text, ret_seed, ret_error);
}

static int read_secret(const char *path, enum node_secretfile_use use,
		       struct catalog_secret *ret_secret, struct node_error *ret_error)
{
	char text[NODE_KEYSEAL_BYTES_MAX] = "";
	uint8_t seed[crypto_sign_SEEDBYTES];
	struct catalog_key key;
	size_t len;
	int r;

	r = sodium_init();
	assert(r >= 0);
	r = read_text(path, use, text, &len, ret_error);
	if (r == 0 && node_keyseal_is(text, NODE_KEYSEAL_MEMBER))
		r = open_text(path, text, seed, ret_error);
	else if (r == 0 && !node_keyseal_parse_plain(NODE_KEYSEAL_MEMBER, text, len, seed))
		r = fail_to_parse(path, ret_error);
	if (r != 0)
		goto out;
	r = crypto_sign_seed_keypair(key.bytes, ret_secret->bytes, seed);
	assert(r == 0);
out:
	sodium_memzero(text, sizeof text);
	sodium_memzero(seed, sizeof seed);
	return r;
}

int node_keyfile_read(const char *path, struct catalog_secret *ret_secret,
		      struct node_error *ret_error)
{
	return read_secret(path, NODE_SECRETFILE_TO_USE, ret_secret, ret_error);
}

int node_keyfile_read_to_keep(const char *path, struct catalog_secret *ret_secret,
			      struct node_error *ret_error)
{
	return read_secret(path, NODE_SECRETFILE_TO_KEEP, ret_secret, ret_error);
}

int node_keyfile_read_next(const char *path, struct node_passphrase **known,
			   struct catalog_secret *ret_secret, struct node_error *ret_error)
{
	char text[NODE_KEYSEAL_BYTES_MAX] = "";
	uint8_t seed[crypto_sign_SEEDBYTES];
	struct catalog_key key;
	bool is_encrypted;
	size_t len;
	int r = node_keyfile_look(path, &is_encrypted, &key, ret_error);

	if (r != 0 || !is_encrypted)
		return r != 0 ? r : node_keyfile_read(path, ret_secret, ret_error);
	r = read_text(path, NODE_SECRETFILE_TO_USE, text, &len, ret_error);
	if (r == 0 && (*known == NULL || node_keyseal_open(text, *known, seed) != 0)) {
		node_passphrase_free(*known);
		*known = NULL;
		r = node_passphrase_get(path, known, ret_error);
		if (r == 0 && (r = node_keyseal_open(text, *known, seed)) != 0)
			(void)node_error_set(ret_error, r, "%s: %s", path,
					     r == -EKEYREJECTED ? "wrong passphrase"
								: node_error_words(r));
	}
	if (r == 0)
		(void)crypto_sign_seed_keypair(key.bytes, ret_secret->bytes, seed); /* always 0 */
	sodium_memzero(seed, sizeof seed);
	return r == -ENOENT ? -ENOKEY : r; /* the key's file is there */
}

int node_keyfile_passphrase(const char *path, struct node_passphrase **ret_passphrase,
			    struct node_error *ret_error)
{
	struct node_passphrase *passphrase = NULL;
	char text[NODE_KEYSEAL_BYTES_MAX] = "";
	uint8_t seed[crypto_sign_SEEDBYTES];
	size_t len;
	int r = read_text(path, NODE_SECRETFILE_TO_USE, text, &len, ret_error);

	if (r == 0 && node_keyseal_is(text, NODE_KEYSEAL_MEMBER) &&
	    (r = node_passphrase_get(path, &passphrase, ret_error)) == 0 &&
	    (r = node_keyseal_open(text, passphrase, seed)) != 0)
		(void)node_error_set(ret_error, r, "%s: %s", path,
				     r == -EKEYREJECTED ? "wrong passphrase" : node_error_words(r));
	sodium_memzero(text, sizeof text);
	sodium_memzero(seed, sizeof seed);
	if (r == 0)
		*ret_passphrase = passphrase;
	else
		node_passphrase_free(passphrase);
	return r;
}

int node_keyfile_look(const char *path, bool *ret_is_encrypted, struct catalog_key *ret_key,
		      struct node_error *ret_error)
{
	char text[NODE_KEYSEAL_BYTES_MAX] = "";
	struct catalog_secret secret;
	bool is_encrypted;
	size_t len;
	int r;

	r = read_text(path, NODE_SECRETFILE_TO_KEEP, text, &len, ret_error);
	is_encrypted = r == 0 && node_keyseal_is(text, NODE_KEYSEAL_MEMBER);
	if (is_encrypted) {
		r = node_keyseal_key(text, ret_key);
		if (r != 0)
			r = fail_to_parse(path, ret_error);
	} else if (r == 0) {
		r = read_secret(path, NODE_SECRETFILE_TO_KEEP, &secret, ret_error);
		if (r == 0)
			node_keyfile_public(&secret, ret_key);
		node_keyfile_wipe(&secret);
	}
	sodium_memzero(text, sizeof text);
	if (r == 0)
		*ret_is_encrypted = is_encrypted;
	return r;
}

int node_keyfile_copy(const char *from, const char *to, struct node_error *ret_error)
{
	struct catalog_key key;
	bool is_encrypted;
	int r = node_keyfile_look(from, &is_encrypted, &key, ret_error);

	return r == 0 ? node_secretfile_copy(from, to, ret_error) : r;
}

int node_keyfile_new(struct catalog_secret **ret_secret)
{
	int r = sodium_init();

	assert(r >= 0);
	(void)r;
	*ret_secret = sodium_malloc(sizeof **ret_secret);
	return *ret_secret == NULL ? -ENOMEM : 0;
}

void node_keyfile_free(struct catalog_secret *secret)
{
	sodium_free(secret); /* wipes; NULL is allowed */
}

void node_keyfile_wipe(struct catalog_secret *secret)
{
	sodium_memzero(secret, sizeof *secret);
}
