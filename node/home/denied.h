/* node/home/denied.h - explains a permission error by naming the file's owner. */
#ifndef NODE_HOME_DENIED_H
#define NODE_HOME_DENIED_H

#include "node/error.h"

/* Say why the file at path cannot be opened: r is a negative errno.  Of -EACCES it names the user
 * whose it is, or the directory around it, and the one that this process runs as.  Returns r. */
int node_denied_say(const char *path, int r, struct node_error *ret_error);

#endif
