/* node/home/keycheck.h - checks that the passphrase file still opens the key files.
 *
 * fedcatd reads the file only at its start.  If somebody overwrites it in March, the node and its
 * backups work until the reboot in June, and then no key opens.  So the health checks read the file
 * again.  Opening a key takes 32 MiB and a tenth of a second, so each result is remembered until
 * the passphrase or the key file changes.
 *
 * Threads  any.
 */
#ifndef NODE_HOME_KEYCHECK_H
#define NODE_HOME_KEYCHECK_H

#include "node/error.h"

/* The names of the key files that can have a passphrase, followed by NULL. */
extern const char *const node_keycheck_names[];

/* Try the passphrase file of this process on one key file.  Returns 1 if it opens the key, and 0 if
 * there is nothing to check: the key is absent or unencrypted, or the passphrase comes from a
 * prompt or a pipe.  Otherwise returns -EKEYREJECTED, or as node_passphrase_reread(). */
int node_keycheck_file(const char *path, struct node_error *ret_error);

/* Likewise for all keys of a node, with the settings member-key-file and node-key-file of config.
 * Returns 0 unless one does not open; the message then has the remedy. */
struct node_config;
int node_keycheck_node(const struct node_config *config, struct node_error *ret_error);

#endif
