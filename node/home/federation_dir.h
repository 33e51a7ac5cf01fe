/* node/home/federation_dir.h - recognises the directory that `fedcat federation create` writes,
 * with the charter and one node directory per member. If it were mistaken for a node directory, it
 * would become an empty mirror.
 */
#ifndef NODE_HOME_FEDERATION_DIR_H
#define NODE_HOME_FEDERATION_DIR_H

#include "node/error.h"

/* Returns 0, -EINVAL if dir is such a directory and was never a node's; the sentence names one that
 * is. */
int node_federation_dir_check(const char *dir, struct node_error *ret_error);

#endif
