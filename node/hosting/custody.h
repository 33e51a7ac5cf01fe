/* node/hosting/custody.h - the files of the member keys that a host keeps.
 *
 * Each key has a file custody/MEMBER.KEY in the node directory, with the public key in hexadecimal.
 * docs/formats.md specifies it.  Only its seed is encrypted, so listing, merging and deleting need
 * no secret.  The secret custody.key has the format of a member key (node/home/keyfile.h).
 *
 * Threads  any for reading; one writer, which holds the directory's lock.
 */
#ifndef NODE_HOSTING_CUSTODY_H
#define NODE_HOSTING_CUSTODY_H

#include "catalog/ledger/charter/change.h"
#include "catalog/ledger/proof/checkpoint.h"
#include "node/error.h"

#define NODE_HOSTING_CUSTODY_DIR    "custody"
#define NODE_HOSTING_CUSTODY_SECRET "custody.key"

struct node_hosting_custody_key {
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	struct catalog_key key;
	uint64_t signed_size; /* of the largest checkpoint that this host signed with it */
	int64_t downloaded_s; /* the time of the last download; 0: never */
	uint64_t retired_s;   /* running time since its replacement, expulsion or removal; or 0 */
	bool is_named;        /* the charter has named it; implied by a signature or download */
	uint8_t sealed[24 + 32 + 16]; /* nonce, seed and tag */
};

/* Create a random key and store it.  custody is the secret of custody.key.  On success, the
 * file is on disk.  Returns 0, or as node_datadir_write(). */
int node_hosting_custody_create(const char *dir, const struct catalog_secret *custody,
				const struct catalog_hash *federation, const char *member,
				struct node_hosting_custody_key *ret_kept,
				struct node_error *ret_error);

/* Encrypt the secret of kept->key into kept->sealed. */
void node_hosting_custody_seal(struct node_hosting_custody_key *kept,
			       const struct catalog_secret *custody,
			       const struct catalog_hash *federation,
			       const struct catalog_secret *secret);

/* Decrypt a key, which the caller wipes.  Returns 0, or -EKEYREJECTED if it belongs to another
 * custody.key, federation or member. */
int node_hosting_custody_open(const struct node_hosting_custody_key *kept,
			      const struct catalog_secret *custody,
			      const struct catalog_hash *federation,
			      struct catalog_secret *ret_secret, struct node_error *ret_error);

/* Returns 0, -ENOENT if the key is not kept, -EBADMSG, or as node_datadir_read(). */
int node_hosting_custody_read(const char *dir, const char *member, const struct catalog_key *key,
			      struct node_hosting_custody_key *ret_kept,
			      struct node_error *ret_error);

/* Store a key, but keep a larger size or later download that its file has.  Returns as
 * node_datadir_write(). */
int node_hosting_custody_write(const char *dir, const struct node_hosting_custody_key *kept,
			       struct node_error *ret_error);

/* Returns 0, or an error of the file system. */
int node_hosting_custody_delete(const char *dir, const struct node_hosting_custody_key *kept,
				struct node_error *ret_error);

/* Visit the keys of a member, or all keys if it is NULL, in no particular order.  Damaged files are
 * skipped.  The visitor may write or delete its key.  Returns 0, also without the directory, the
 * first other result of visit, or an error of the file system.  It writes no message. */
typedef int node_hosting_custody_visitor(const struct node_hosting_custody_key *kept, void *arg);
int node_hosting_custody_each(const char *dir, const char *member,
			      node_hosting_custody_visitor *visit, void *arg);

/* The number of keys in a node directory; 0 if it cannot be read. */
size_t node_hosting_custody_count(const char *dir);

/* For a restore: add the keys of the node directory from to those of to, with the larger sizes and
 * later downloads.  The caller sees to custody.key.  Returns as node_hosting_custody_write(). */
int node_hosting_custody_merge(const char *from, const char *to, struct node_error *ret_error);

#endif
