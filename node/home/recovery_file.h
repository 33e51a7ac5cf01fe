/* node/home/recovery_file.h - reads and writes a recovery file: a member key under a passphrase, in
 * a form that a browser can open too.  docs/formats.md specifies it.
 */
#ifndef NODE_HOME_RECOVERY_FILE_H
#define NODE_HOME_RECOVERY_FILE_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/change.h"
#include "node/error.h"
#include "node/home/passphrase.h"

#define NODE_RECOVERY_FILE_BYTES_MAX      16384
#define NODE_RECOVERY_FILE_ITERATIONS     600000 /* of a new file */
#define NODE_RECOVERY_FILE_ITERATIONS_MIN 100000
#define NODE_RECOVERY_FILE_ITERATIONS_MAX 10000000

struct node_recovery_file {
	struct catalog_hash federation;
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	struct catalog_key key; /* authentic only once the file has been opened */
	uint32_t iterations;
	uint8_t salt[16], iv[12], ciphertext[48];
};

/* Whether text begins like a recovery file rather than a key file. */
bool node_recovery_file_is(struct catalog_span text);

/* Parse text in UTF-8, or in UTF-16 with a byte order mark.  path is used in the message.
 * Returns 0, -EBADMSG, -EPROTONOSUPPORT for a later version, -ENOMEM. */
int node_recovery_file_parse(const char *path, struct catalog_span text,
			     struct node_recovery_file *ret_file, struct node_error *ret_error);

/* Append the file's text.  Returns 0, -ENOMEM. */
int node_recovery_file_format(const struct node_recovery_file *file, struct catalog_buffer *buffer);

/* Encrypt secret into a file whose federation, member and iterations are set.
 * Returns 0, -EINVAL if the passphrase is not UTF-8, -ENOMEM. */
int node_recovery_file_seal(struct node_recovery_file *file, const struct catalog_secret *secret,
			    const struct node_passphrase *passphrase, struct node_error *ret_error);

/* Decrypt the key, which the caller wipes.  Returns 0, -EKEYREJECTED if the passphrase is wrong or
 * the file was changed, -EBADMSG if it names another public key, -EINVAL, -ENOMEM. */
int node_recovery_file_open(const char *path, const struct node_recovery_file *file,
			    const struct node_passphrase *passphrase,
			    struct catalog_secret *ret_secret, struct node_error *ret_error);

#endif
