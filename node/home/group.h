/* node/home/group.h - whether a file's group gives access to other users. */
#ifndef NODE_HOME_GROUP_H
#define NODE_HOME_GROUP_H

#include <sys/types.h>

/* Whether group is the primary group of owner or a group of this process, and contains no account
 * other than owner, root and the current user.  Returns false if the group cannot be looked up.
 * Not thread-safe: it enumerates the user database. */
bool node_group_is_private(gid_t group, uid_t owner);

#endif
