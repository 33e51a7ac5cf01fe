/* node/home/mounted.h - keys outside the node directory (member-key-file, node-key-file).
 *
 * Such a file is usually a read-only secret, so a rotation cannot replace it.  The new member key
 * stays in member.key.next, and is used from there until the operator has updated the secret.
 * In these functions, name is NODE_DATADIR_KEY or NODE_DATADIR_NODE_KEY.
 */
#ifndef NODE_HOME_MOUNTED_H
#define NODE_HOME_MOUNTED_H

#include "node/home/datadir.h"

/* Whether a setting names a file for the key, which is then copied to ret_path.  The environment
 * applies only if dir is FEDCAT_DIR.  An invalid configuration file is ignored. */
bool node_mounted_path(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES]);

/* If the charter names the key in member.key.next, replace path with that file's path and return
 * true. */
bool node_mounted_use_next(const char *dir, const struct catalog_charter *charter,
			   char path[NODE_DATADIR_PATH_BYTES]);

/* The file with the member key in use, mounted or not.  Returns 0, -ENAMETOOLONG. */
int node_mounted_member_key(const char *dir, const struct catalog_charter *charter,
			    char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *ret_error);

/* Remove NAME.next if the file mounted is a separate copy of the same key.  Returns whether it
 * was removed. */
bool node_mounted_remove_next(const char *dir, const char *name, const char *mounted);

#endif
