/* node/hosting/key_list.h - lists of kept keys, for facts that a key's own file has no field for.
 *
 * A list is a text file in the node directory, with the name of a key's file on each line.
 */
#ifndef NODE_HOSTING_KEY_LIST_H
#define NODE_HOSTING_KEY_LIST_H

#include "node/hosting/custody.h"

#define NODE_HOSTING_KEY_LIST_RESTORED "restored-keys" /* a later download may be forgotten */
#define NODE_HOSTING_KEY_LIST_REMOVED  "removed-keys"  /* the operator removed their members */
#define NODE_HOSTING_KEY_LIST_UPLOADED "offsite/keys"  /* written by fedcat-offsite */

/* Append a list.  A missing or unreadable file has no keys. */
void node_hosting_key_list_read(const char *dir, const char *name, struct catalog_buffer *list);

bool node_hosting_key_list_has(const struct catalog_buffer *list, const char *member,
			       const struct catalog_key *key);

/* Add a key unless the list has it.  Returns 0, -ENOMEM. */
int node_hosting_key_list_add(struct catalog_buffer *list, const char *member,
			      const struct catalog_key *key);

/* Store a list unless it is empty, and close it.  Returns as node_datadir_write(). */
int node_hosting_key_list_save(const char *dir, const char *name, struct catalog_buffer *list,
			       struct node_error *ret_error);

#endif
