#include "node/home/keyseal.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "node/home/secretfile.h"

#define HOW "encrypted: Argon2id, XChaCha20-Poly1305)\n"

#define PASSES       6
#define MEMORY_BYTES (32u * 1024 * 1024)

#define KEY_BYTES    crypto_aead_xchacha20poly1305_ietf_KEYBYTES
#define NONCE_BYTES  crypto_aead_xchacha20poly1305_ietf_NPUBBYTES
#define SALT_BYTES   crypto_pwhash_argon2id_SALTBYTES
#define SEALED_BYTES (NODE_KEYSEAL_SEED_BYTES + crypto_aead_xchacha20poly1305_ietf_ABYTES)

_Static_assert(NODE_KEYSEAL_SEED_BYTES == crypto_sign_SEEDBYTES, "Ed25519's");

#define HEX_DIGITS (2 * NODE_KEYSEAL_SEED_BYTES)

static const struct {
	const char *plain, *magic, *rest;
} headers[] = {
	[NODE_KEYSEAL_MEMBER] = {"fedcat member key 1 (Ed25519 seed; keep this file secret)\n",
				 "fedcat member key 2 ", "(Ed25519 seed, " HOW},
	[NODE_KEYSEAL_NODE] = {"fedcat node key 1 (X25519; keep this file secret)\n",
			       "fedcat node key 2 ", "(X25519, " HOW},
};

struct parts {
	enum node_keyseal_whose whose;
	struct catalog_key key;
	unsigned passes;
	uint64_t memory;
	uint8_t salt[SALT_BYTES];
	uint8_t nonce[NONCE_BYTES];
	uint8_t sealed[SEALED_BYTES];
};

/* The lines that are authenticated.  Returns their length. */
static size_t print_head(const struct parts *parts, char ret_text[NODE_KEYSEAL_BYTES_MAX])
{
	char key[2 * sizeof parts->key.bytes + 1], salt[2 * SALT_BYTES + 1];
	int len;

	sodium_bin2hex(key, sizeof key, parts->key.bytes, sizeof parts->key.bytes);
	sodium_bin2hex(salt, sizeof salt, parts->salt, sizeof parts->salt);
	len = snprintf(ret_text, NODE_KEYSEAL_BYTES_MAX,
		       "%s%spublic %s\nargon2id %u %" PRIu64 " %s\n", headers[parts->whose].magic,
		       headers[parts->whose].rest, key, parts->passes, parts->memory, salt);
	assert(len > 0 && len < NODE_KEYSEAL_BYTES_MAX);
	return (size_t)len;
}

static void print(const struct parts *parts, char ret_text[NODE_KEYSEAL_BYTES_MAX])
{
	char nonce[2 * NONCE_BYTES + 1], sealed[2 * SEALED_BYTES + 1];
	size_t head_len = print_head(parts, ret_text);
	int len;

	sodium_bin2hex(nonce, sizeof nonce, parts->nonce, sizeof parts->nonce);
	sodium_bin2hex(sealed, sizeof sealed, parts->sealed, sizeof parts->sealed);
	len = snprintf(ret_text + head_len, NODE_KEYSEAL_BYTES_MAX - head_len, "sealed %s %s\n",
		       nonce, sealed);
	assert(len > 0 && (size_t)len < NODE_KEYSEAL_BYTES_MAX - head_len);
	(void)len;
}

static bool hex(const char *text, uint8_t *ret_bytes, size_t len)
{
	size_t got = 0;

	return sodium_hex2bin(ret_bytes, len, text, strlen(text), NULL, &got, NULL) == 0 &&
	       got == len;
}

static int parse(const char *text, struct parts *ret_parts)
{
	char key[65], salt[33], nonce[49], sealed[97], same[NODE_KEYSEAL_BYTES_MAX];
	struct parts parts = {.whose = node_keyseal_is(text, NODE_KEYSEAL_NODE)
					       ? NODE_KEYSEAL_NODE
					       : NODE_KEYSEAL_MEMBER};
	const char *end = strchr(text, '\n'); /* of the header, which is compared below */

	if (strlen(text) >= NODE_KEYSEAL_BYTES_MAX || end == NULL ||
	    sscanf(end + 1, "public %64s argon2id %9u %10" SCNu64 " %32s sealed %48s %96s", key,
		   &parts.passes, &parts.memory, salt, nonce, sealed) != 6 ||
	    !hex(key, parts.key.bytes, sizeof parts.key.bytes) ||
	    !hex(salt, parts.salt, sizeof parts.salt) ||
	    !hex(nonce, parts.nonce, sizeof parts.nonce) ||
	    !hex(sealed, parts.sealed, sizeof parts.sealed))
		return -EBADMSG;
	if (parts.passes < crypto_pwhash_argon2id_OPSLIMIT_MIN ||
	    parts.passes > NODE_KEYSEAL_PASSES_MAX ||
	    parts.memory < crypto_pwhash_argon2id_MEMLIMIT_MIN ||
	    parts.memory > NODE_KEYSEAL_MEMORY_MAX)
		return -EBADMSG;
	/* What sscanf() lets pass and we would not write is none of ours; but for the last line's
	 * end, which an editor may have dropped. */
	print(&parts, same);
	if (text[strlen(text) - 1] != '\n')
		same[strlen(same) - 1] = '\0';
	if (strcmp(text, same) != 0)
		return -EBADMSG;
	*ret_parts = parts;
	return 0;
}

static int stretch(const struct parts *parts, const struct node_passphrase *passphrase,
		   uint8_t ret_key[KEY_BYTES])
{
	/* It fails for want of memory alone: the limits were checked. */
	return crypto_pwhash(ret_key, KEY_BYTES, passphrase->bytes, passphrase->len, parts->salt,
			     parts->passes, (size_t)parts->memory,
			     crypto_pwhash_ALG_ARGON2ID13) == 0
		       ? 0
		       : -ENOMEM;
}

int node_keyseal_write(enum node_keyseal_whose whose, const uint8_t seed[NODE_KEYSEAL_SEED_BYTES],
		       const struct catalog_key *key, const struct node_passphrase *passphrase,
		       char ret_text[NODE_KEYSEAL_BYTES_MAX])
{
	struct parts parts = {
		.whose = whose, .key = *key, .passes = PASSES, .memory = MEMORY_BYTES};
	char head[NODE_KEYSEAL_BYTES_MAX];
	uint8_t *stretched = sodium_malloc(KEY_BYTES);
	size_t head_len;
	int r;

	if (stretched == NULL)
		return -ENOMEM;
	randombytes_buf(parts.salt, sizeof parts.salt);
	randombytes_buf(parts.nonce, sizeof parts.nonce);
	r = stretch(&parts, passphrase, stretched);
	if (r == 0) {
		head_len = print_head(&parts, head);
		(void)crypto_aead_xchacha20poly1305_ietf_encrypt(
			parts.sealed, NULL, seed, NODE_KEYSEAL_SEED_BYTES, (uint8_t *)head,
			head_len, NULL, parts.nonce, stretched); /* always 0 */
		print(&parts, ret_text);
	}
	sodium_free(stretched);
	return r;
}

bool node_keyseal_is(const char *text, enum node_keyseal_whose whose)
{
	return strncmp(text, headers[whose].magic, strlen(headers[whose].magic)) == 0;
}

int node_keyseal_key(const char *text, struct catalog_key *ret_key)
{
	struct parts parts;
	int r = parse(text, &parts);

	if (r == 0)
		*ret_key = parts.key;
	return r;
}

int node_keyseal_open(const char *text, const struct node_passphrase *passphrase,
		      uint8_t ret_seed[NODE_KEYSEAL_SEED_BYTES])
{
	char head[NODE_KEYSEAL_BYTES_MAX];
	struct parts parts;
	uint8_t *stretched;
	size_t head_len;
	int r = parse(text, &parts);

	if (r != 0)
		return r;
	stretched = sodium_malloc(KEY_BYTES);
	if (stretched == NULL)
		return -ENOMEM;
	r = stretch(&parts, passphrase, stretched);
	head_len = print_head(&parts, head);
	if (r == 0 && crypto_aead_xchacha20poly1305_ietf_decrypt(
			      ret_seed, NULL, NULL, parts.sealed, sizeof parts.sealed,
			      (uint8_t *)head, head_len, parts.nonce, stretched) != 0)
		r = -EKEYREJECTED;
	sodium_free(stretched);
	return r;
}

int node_keyseal_unlock(const char *path, const char *text,
			uint8_t ret_seed[NODE_KEYSEAL_SEED_BYTES], struct node_error *ret_error)
{
	struct node_passphrase *passphrase = NULL;
	int r = node_passphrase_get(path, &passphrase, ret_error);

	if (r != 0)
		return r == -ENOENT ? -ENOKEY : r; /* the key's file is there */
	r = node_keyseal_open(text, passphrase, ret_seed);
	node_passphrase_free(passphrase);
	if (r == -EKEYREJECTED)
		return node_error_set(ret_error, r, "%s: wrong passphrase", path);
	if (r != 0)
		return node_error_set(ret_error, r, "%s: not enough memory to decrypt the key",
				      path);
	return 0;
}

/* --- files ------------------------------------------------------------------------------------ */

static void print_plain(enum node_keyseal_whose whose, const uint8_t seed[NODE_KEYSEAL_SEED_BYTES],
			char ret_text[NODE_KEYSEAL_BYTES_MAX])
{
	size_t len = strlen(headers[whose].plain);

	memcpy(ret_text, headers[whose].plain, len);
	sodium_bin2hex(ret_text + len, HEX_DIGITS + 1, seed, NODE_KEYSEAL_SEED_BYTES);
	memcpy(ret_text + len + HEX_DIGITS, "\n", 2);
}

bool node_keyseal_parse_plain(enum node_keyseal_whose whose, const char *text, size_t len,
			      uint8_t ret_seed[NODE_KEYSEAL_SEED_BYTES])
{
	size_t header_len = strlen(headers[whose].plain), seed_len = 0;
	const char *end;

	if (len == header_len + HEX_DIGITS + 1 && text[len - 1] == '\n')
		len--; /* else it is without the last line's end: an editor's work */
	return len == header_len + HEX_DIGITS &&
	       memcmp(text, headers[whose].plain, header_len) == 0 &&
	       sodium_hex2bin(ret_seed, NODE_KEYSEAL_SEED_BYTES, text + header_len, HEX_DIGITS,
			      NULL, &seed_len, &end) == 0 &&
	       seed_len == NODE_KEYSEAL_SEED_BYTES && end == text + len;
}

int node_keyseal_make_file(enum node_keyseal_whose whose, const char *path,
			   const uint8_t seed[NODE_KEYSEAL_SEED_BYTES],
			   struct node_error *ret_error)
{
	char text[NODE_KEYSEAL_BYTES_MAX];
	int r;

	print_plain(whose, seed, text);
	r = node_secretfile_write(path, (struct catalog_span){(uint8_t *)text, strlen(text)},
				  ret_error);
	sodium_memzero(text, sizeof text);
	return r;
}

int node_keyseal_replace_file(enum node_keyseal_whose whose, const char *path,
			      const uint8_t seed[NODE_KEYSEAL_SEED_BYTES],
			      const struct catalog_key *key,
			      const struct node_passphrase *passphrase,
			      struct node_error *ret_error)
{
	char text[NODE_KEYSEAL_BYTES_MAX];
	int r = 0;

	if (passphrase != NULL)
		r = node_keyseal_write(whose, seed, key, passphrase, text);
	else
		print_plain(whose, seed, text);
	if (r == 0)
		r = node_secretfile_replace(
			path, (struct catalog_span){(uint8_t *)text, strlen(text)}, ret_error);
	else
		(void)node_error_set(ret_error, r,
				     "%s: not enough memory to encrypt the key (32 MiB required)",
				     path);
	sodium_memzero(text, sizeof text);
	return r;
}
