/* node/hosting/custody.c - stores each kept key in a file of its own, beside the store.
 *
 * A key must outlive the store, and must remember more than a restored store does.  For example,
 * the host signs entries 0 to 11 for ngo, and its file then says "signed 12".  After a restore of
 * a backup with 7 entries, the file still says 12, so the host signs nothing until it has fetched
 * the other five.  Signing entry 7 again would fork the log.
 *
 * Invariants
 * - A key is on disk before anyone learns its public half, and a download is recorded before the
 *   recovery file leaves the node.
 * - A file is replaced atomically.  Its seed never changes, and its size and time of download never
 *   decrease.
 * - A seed opens only with this custody.key, in this federation, and under its own file name.
 * - Keys are random, not derived from custody.key, so deleting a file destroys its key, and an old
 *   backup reveals no later key.
 */
#include "node/hosting/custody.h"

#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include <sodium.h>

#include "node/file.h"
#include "node/home/owner.h"
#include "node/home/datadir.h"
#include "node/home/keyfile.h"

#define NONCE_BYTES  crypto_aead_xchacha20poly1305_ietf_NPUBBYTES
#define SEALED_BYTES sizeof((struct node_hosting_custody_key){0}.sealed)
#define NAME_BYTES   (CATALOG_MEMBER_NAME_BYTES_MAX + 1 + CATALOG_HASH_HEX_BYTES)
#define TEXT_BYTES   320

static_assert(SEALED_BYTES == NONCE_BYTES + crypto_sign_SEEDBYTES +
				      crypto_aead_xchacha20poly1305_ietf_ABYTES,
	      "nonce, seed and tag");

static void name_of(const struct node_hosting_custody_key *kept, char ret_name[NAME_BYTES])
{
	char hex[CATALOG_HASH_HEX_BYTES];

	assert(kept->member[0] != '\0' && strpbrk(kept->member, "./") == NULL);
	sodium_bin2hex(hex, sizeof hex, kept->key.bytes, sizeof kept->key.bytes);
	(void)snprintf(ret_name, NAME_BYTES, "%s.%s", kept->member, hex); /* it fits */
}

static int path_of(const char *dir, const struct node_hosting_custody_key *kept,
		   char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *error)
{
	char below[sizeof NODE_HOSTING_CUSTODY_DIR + NAME_BYTES] = NODE_HOSTING_CUSTODY_DIR "/";

	name_of(kept, below + sizeof NODE_HOSTING_CUSTODY_DIR);
	return node_datadir_path(dir, below, ret_path, error);
}

/* --- encryption ------------------------------------------------------------------------------- */

/* Each file has its own encryption key, which binds the federation, the member and the key. */
static void derive(const struct node_hosting_custody_key *kept,
		   const struct catalog_secret *custody, const struct catalog_hash *federation,
		   uint8_t ret_key[crypto_aead_xchacha20poly1305_ietf_KEYBYTES])
{
	char text[sizeof "fedcat-custody-v1 " + CATALOG_HASH_HEX_BYTES + NAME_BYTES];
	char id[CATALOG_HASH_HEX_BYTES], name[NAME_BYTES];

	catalog_hash_to_hex(federation, id);
	name_of(kept, name);
	(void)snprintf(text, sizeof text, "fedcat-custody-v1 %s %s", id, name); /* it fits */
	(void)crypto_generichash(ret_key, crypto_aead_xchacha20poly1305_ietf_KEYBYTES,
				 (const uint8_t *)text, strlen(text), custody->bytes,
				 crypto_sign_SEEDBYTES); /* the sizes are valid */
}

void node_hosting_custody_seal(struct node_hosting_custody_key *kept,
			       const struct catalog_secret *custody,
			       const struct catalog_hash *federation,
			       const struct catalog_secret *secret)
{
	uint8_t key[crypto_aead_xchacha20poly1305_ietf_KEYBYTES];

	derive(kept, custody, federation, key);
	randombytes_buf(kept->sealed, NONCE_BYTES);
	/* This cannot fail.  A secret of libsodium begins with its seed. */
	(void)crypto_aead_xchacha20poly1305_ietf_encrypt(kept->sealed + NONCE_BYTES, NULL,
							 secret->bytes, crypto_sign_SEEDBYTES, NULL,
							 0, NULL, kept->sealed, key);
	sodium_memzero(key, sizeof key);
}

int node_hosting_custody_create(const char *dir, const struct catalog_secret *custody,
				const struct catalog_hash *federation, const char *member,
				struct node_hosting_custody_key *ret_kept,
				struct node_error *ret_error)
{
	struct catalog_secret secret;

	*ret_kept = (struct node_hosting_custody_key){0};
	(void)snprintf(ret_kept->member, sizeof ret_kept->member, "%s", member); /* a name fits */
	node_keyfile_generate(&secret);
	node_keyfile_public(&secret, &ret_kept->key);
	node_hosting_custody_seal(ret_kept, custody, federation, &secret);
	node_keyfile_wipe(&secret);
	return node_hosting_custody_write(dir, ret_kept, ret_error);
}

int node_hosting_custody_open(const struct node_hosting_custody_key *kept,
			      const struct catalog_secret *custody,
			      const struct catalog_hash *federation,
			      struct catalog_secret *ret_secret, struct node_error *ret_error)
{
	uint8_t key[crypto_aead_xchacha20poly1305_ietf_KEYBYTES], seed[crypto_sign_SEEDBYTES];
	struct catalog_key public;
	bool is_open;

	derive(kept, custody, federation, key);
	is_open = crypto_aead_xchacha20poly1305_ietf_decrypt(
			  seed, NULL, NULL, kept->sealed + NONCE_BYTES, SEALED_BYTES - NONCE_BYTES,
			  NULL, 0, kept->sealed, key) == 0 &&
		  crypto_sign_seed_keypair(public.bytes, ret_secret->bytes, seed) == 0;
	sodium_memzero(key, sizeof key);
	sodium_memzero(seed, sizeof seed);
	if (is_open)
		return 0;
	return node_error_set(ret_error, -EKEYREJECTED,
			      NODE_HOSTING_CUSTODY_SECRET
			      " does not open the kept key of %s; restore both from the same "
			      "backup, or ask the council to replace the key",
			      kept->member);
}

/* --- files ------------------------------------------------------------------------------------ */

static struct catalog_span format(const struct node_hosting_custody_key *kept,
				  char room[TEXT_BYTES])
{
	char hex[2 * SEALED_BYTES + 1];
	int len = snprintf(room, TEXT_BYTES,
			   "fedcat kept key 1\nsigned %" PRIu64 "\ndownloaded %" PRId64
			   "\nretired %" PRIu64 "\nnamed %d\nsealed %s\n",
			   kept->signed_size, kept->downloaded_s, kept->retired_s, kept->is_named,
			   sodium_bin2hex(hex, sizeof hex, kept->sealed, SEALED_BYTES));

	assert(len > 0 && len < TEXT_BYTES);
	return (struct catalog_span){(const uint8_t *)room, (size_t)len};
}

/* A text is valid only if formatting its values reproduces it. */
static bool parse(const char *text, struct node_hosting_custody_key *kept)
{
	char size[19], downloaded[19], retired[19], hex[2 * SEALED_BYTES + 1], again[TEXT_BYTES];
	char named;

	if (sscanf(text,
		   "fedcat kept key 1 signed %18[0-9] downloaded %18[0-9] retired %18[0-9] named "
		   "%c sealed %144[0-9a-f]",
		   size, downloaded, retired, &named, hex) != 5 ||
	    sodium_hex2bin(kept->sealed, SEALED_BYTES, hex, strlen(hex), NULL, NULL, NULL) != 0)
		return false;
	kept->signed_size = strtoull(size, NULL, 10);
	kept->downloaded_s = strtoll(downloaded, NULL, 10);
	kept->retired_s = strtoull(retired, NULL, 10);
	kept->is_named = named == '1';
	(void)format(kept, again); /* it is also a string */
	return strcmp(text, again) == 0;
}

int node_hosting_custody_read(const char *dir, const char *member, const struct catalog_key *key,
			      struct node_hosting_custody_key *ret_kept,
			      struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	int r;

	*ret_kept = (struct node_hosting_custody_key){.key = *key};
	(void)snprintf(ret_kept->member, sizeof ret_kept->member, "%s", member); /* a name fits */
	r = path_of(dir, ret_kept, path, ret_error);
	if (r == 0)
		r = node_datadir_read(path, TEXT_BYTES, &text, ret_error);
	if (r == 0 && catalog_buffer_append(&text, "", 1) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	if (r == -E2BIG || (r == 0 && !parse((const char *)text.bytes, ret_kept)))
		r = node_error_set(ret_error, -EBADMSG,
				   "%s: not a kept key; restore the file from a backup", path);
	catalog_buffer_close(&text);
	return r;
}

/* Root writes kept keys during a restore, and fedcatd must be able to read them. */
static void give_to_owner(const char *dir, const char *path)
{
	char folder[NODE_DATADIR_PATH_BYTES];
	int fd = open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC);

	if (fd < 0)
		return;
	if (node_datadir_path(dir, NODE_HOSTING_CUSTODY_DIR, folder, NULL) == 0)
		node_owner_give(fd, folder);
	(void)close(fd); /* nothing was written */
}

int node_hosting_custody_write(const char *dir, const struct node_hosting_custody_key *kept,
			       struct node_error *ret_error)
{
	struct node_hosting_custody_key old, new = *kept;
	char path[NODE_DATADIR_PATH_BYTES], text[TEXT_BYTES];
	int r = node_hosting_custody_read(dir, kept->member, &kept->key, &old, ret_error);

	if (r == 0) {
		new.signed_size = MAX(new.signed_size, old.signed_size);
		new.downloaded_s = MAX(new.downloaded_s, old.downloaded_s);
		new.is_named |= old.is_named;
	} else if (r != -ENOENT && r != -EBADMSG) {
		return r;
	} else if (node_datadir_path(dir, NODE_HOSTING_CUSTODY_DIR, path, NULL) == 0) {
		(void)node_file_mkdir(path, 0700); /* it exists, or writing fails */
	}
	r = path_of(dir, kept, path, ret_error);
	if (r == 0 && (r = node_datadir_write(path, format(&new, text), 0600, ret_error)) == 0)
		give_to_owner(dir, path);
	return r;
}

int node_hosting_custody_delete(const char *dir, const struct node_hosting_custody_key *kept,
				struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = path_of(dir, kept, path, ret_error);

	if (r != 0)
		return r;
	r = unlink(path) == 0 ? node_datadir_sync_parent(path) : -errno;
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot delete %s: %s", path,
				       node_error_words(r));
}

/* Split the name of a key's file. */
static bool parse_name(const char *name, char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1],
		       struct catalog_key *ret_key)
{
	size_t len = strcspn(name, ".");

	(void)snprintf(ret_member, CATALOG_MEMBER_NAME_BYTES_MAX + 1, "%.*s", (int)len, name);
	return len > 0 && len <= CATALOG_MEMBER_NAME_BYTES_MAX &&
	       strlen(name) == len + CATALOG_HASH_HEX_BYTES &&
	       sodium_hex2bin(ret_key->bytes, sizeof ret_key->bytes, name + len + 1,
			      CATALOG_HASH_HEX_BYTES - 1, NULL, NULL, NULL) == 0;
}

/* The names are read first, because a file that the visitor replaces could be listed again. */
int node_hosting_custody_each(const char *dir, const char *member,
			      node_hosting_custody_visitor *visit, void *arg)
{
	char path[NODE_DATADIR_PATH_BYTES], name[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	struct dirent **entries = NULL;
	int r = node_datadir_path(dir, NODE_HOSTING_CUSTODY_DIR, path, NULL);
	int count = r == 0 ? scandir(path, &entries, NULL, NULL) : 0;

	if (count < 0)
		return errno == ENOENT ? 0 : -errno;
	for (int i = 0; i < count; i++) {
		const char *file = entries[i]->d_name;
		struct node_hosting_custody_key kept;
		struct catalog_key key;

		if (r == 0 && (member == NULL || strncmp(file, member, strlen(member)) == 0) &&
		    parse_name(file, name, &key) && (member == NULL || strcmp(name, member) == 0)) {
			r = node_hosting_custody_read(dir, name, &key, &kept, NULL);
			r = r == 0 ? visit(&kept, arg) : r == -EBADMSG || r == -ENOENT ? 0 : r;
		}
		free(entries[i]);
	}
	free((void *)entries);
	return r;
}

static int count_key(const struct node_hosting_custody_key *kept, void *count)
{
	(void)kept;
	++*(size_t *)count;
	return 0;
}

size_t node_hosting_custody_count(const char *dir)
{
	size_t count = 0;

	(void)node_hosting_custody_each(dir, NULL, count_key, &count); /* see the header */
	return count;
}

/* A delay before deletion starts again, because the two states may disagree about it. */
static int copy_key(const struct node_hosting_custody_key *kept, void *to)
{
	struct node_hosting_custody_key copy = *kept;

	copy.retired_s = MIN(copy.retired_s, 1);
	return node_hosting_custody_write(*(const char **)to, &copy, NULL);
}

int node_hosting_custody_merge(const char *from, const char *to, struct node_error *ret_error)
{
	int r = node_hosting_custody_each(from, NULL, copy_key, (void *)&to);

	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot copy the kept keys from %s to %s: %s",
				       from, to, node_error_words(r));
}
