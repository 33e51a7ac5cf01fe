/* node/home/keyseal.h - what is in the file of a member's or a node's key.  In clear that is a line that
 * says so, and 64 hexadecimal digits; under a passphrase:
 *
 *   fedcat member key 2 (Ed25519 seed, encrypted: Argon2id, XChaCha20-Poly1305)
 *   public <64 hexadecimal digits>
 *   argon2id <passes> <bytes of memory> <salt, 32 digits>
 *   sealed <nonce, 48 digits> <seed and tag, 96 digits>
 *
 * or "fedcat node key 2 (X25519, ...".  The first three lines are authenticated with the seed.
 * There is one way to write each text.
 *
 * Limits  a new one takes 6 passes over 32 MiB, which a machine with 64 MB can spare; what is read
 *         may ask for NODE_KEYSEAL_PASSES_MAX and NODE_KEYSEAL_MEMORY_MAX, so that no file makes us
 *         work for hours.
 */
#ifndef NODE_HOME_KEYSEAL_H
#define NODE_HOME_KEYSEAL_H

#include <stdbool.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/proof/checkpoint.h"
#include "node/home/passphrase.h"

#define NODE_KEYSEAL_BYTES_MAX  512 /* of a text, with a NUL */
#define NODE_KEYSEAL_SEED_BYTES 32
#define NODE_KEYSEAL_PASSES_MAX 64
#define NODE_KEYSEAL_MEMORY_MAX (1024u * 1024 * 1024)

enum node_keyseal_whose { NODE_KEYSEAL_MEMBER, NODE_KEYSEAL_NODE };

/* Write a new file with a key in clear, or one in another's place, under passphrase or (NULL) in
 * clear.  Return as node_secretfile_write() and _replace(), -ENOMEM. */
int node_keyseal_make_file(enum node_keyseal_whose whose, const char *path,
			   const uint8_t seed[NODE_KEYSEAL_SEED_BYTES],
			   struct node_error *ret_error);
int node_keyseal_replace_file(enum node_keyseal_whose whose, const char *path,
			      const uint8_t seed[NODE_KEYSEAL_SEED_BYTES],
			      const struct catalog_key *key,
			      const struct node_passphrase *passphrase,
			      struct node_error *ret_error);

/* Whether len bytes at text are such a key in clear; its secret, which the caller wipes. */
bool node_keyseal_parse_plain(enum node_keyseal_whose whose, const char *text, size_t len,
			      uint8_t ret_seed[NODE_KEYSEAL_SEED_BYTES]);

/* Write the text, which ends in a NUL.  Returns 0, -ENOMEM. */
int node_keyseal_write(enum node_keyseal_whose whose, const uint8_t seed[NODE_KEYSEAL_SEED_BYTES],
		       const struct catalog_key *key, const struct node_passphrase *passphrase,
		       char ret_text[NODE_KEYSEAL_BYTES_MAX]);

/* Whether a text is such a key of a member, or a node, good or not. */
bool node_keyseal_is(const char *text, enum node_keyseal_whose whose);

/* The public key that it names; only an opened one proves it.  Returns 0, -EBADMSG. */
int node_keyseal_key(const char *text, struct catalog_key *ret_key);

/* Open it.  The caller wipes ret_seed.
 * Returns 0, -EBADMSG, -EKEYREJECTED if the passphrase is another or the text was changed,
 * -ENOMEM. */
int node_keyseal_open(const char *text, const struct node_passphrase *passphrase,
		      uint8_t ret_seed[NODE_KEYSEAL_SEED_BYTES]);

/* Likewise of the text of the file at path, with a passphrase of node/passphrase.  Returns 0,
 * -EKEYREJECTED, -ENOMEM, or why there is no passphrase (-ENOKEY also if its file is not there). */
int node_keyseal_unlock(const char *path, const char *text,
			uint8_t ret_seed[NODE_KEYSEAL_SEED_BYTES], struct node_error *ret_error);

#endif
