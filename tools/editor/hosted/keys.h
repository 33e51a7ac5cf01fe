/* tools/editor/hosted/keys.h - the new keys that hosted members ask for, as officers see them. */
#ifndef TOOLS_EDITOR_HOSTED_KEYS_H
#define TOOLS_EDITOR_HOSTED_KEYS_H

#include "tools/editor/http/request.h"

#define EDITOR_KEYS_PATH "council/keys"

/* Add the keys that a member asks for in this host's editor to a list, for the partial
 * "keys-waiting".  list may be NULL.  Returns their number. */
size_t editor_keys_add_waiting(struct editor_request *request, struct node_view *list,
			       const struct catalog_member *member);

/* Whether a change, as in node/motion/description.h, adopts the key of a successor. */
bool editor_keys_replaces_accounts(struct editor_request *request,
				   const struct catalog_value *change);

/* Add the data of the partial "keys-replacing" for a motion or a draft. */
void editor_keys_add_motion(struct editor_request *request, const struct catalog_value *motion);

/* Add "known" for keys-telephone.html, if the register has a number for the member. */
void editor_keys_add_telephone(struct editor_request *request, const char *member,
			       struct node_view *view);

/* Add "kept_keys" for the partial "keys-custody", if this host keeps keys that a draft adopts. */
void editor_keys_add_custody(struct editor_request *request, const struct catalog_value *draft);

#endif
