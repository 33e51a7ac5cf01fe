/* tools/editor/inbox/terms_copy.h - keeps the terms of a request after their entry is pruned.
 *
 * The copy is a listing that has only its terms, so the code for listings can show it:
 *
 *	{"accessRights":"restricted","extra":{"accessFee":"USD 900 per year"}}
 *
 * A request without one, from an earlier release or with longer terms, depends on the node's log.
 *
 * Invariants
 * - A copy is made only from a listing that has the request's digest.  Removing personal data
 *   can later delete a text from it (removal/places.c).
 * - An erased request has no copy, and never gets one.  Later erasures skip such a request, so they
 *   would leave the copy behind.
 */
#ifndef TOOLS_EDITOR_INBOX_TERMS_COPY_H
#define TOOLS_EDITOR_INBOX_TERMS_COPY_H

#include "node/ask/client.h"
#include "tools/editor/inbox/store.h"

/* Identify the stored terms of a listing and its files.  Returns 0, -ENOMEM. */
int editor_inbox_terms_digest(const struct catalog_value *listing,
			      char ret_digest[CATALOG_HASH_HEX_BYTES]);

/* Write the copy, as a string, to an empty buffer.  It is "" if it would exceed
 * EDITOR_INBOX_COPY_MAX.  Returns 0, -ENOMEM. */
int editor_inbox_terms_copy(const struct catalog_value *listing, struct catalog_buffer *ret_text);

/* Ask for the current listing of a request.  client is NULL without a node.  Returns 0 if it has
 * the request's terms, -ESTALE if it has others, -ENOENT if it is withdrawn, or as the node.  The
 * caller frees *ret_listing in any case. */
int editor_inbox_terms_current(struct node_client *client, const char *member,
			       const struct editor_inbox_request *stored,
			       struct catalog_value **ret_listing);

/* Get a listing with the terms of a request, from its copy or else from the node.  The caller owns
 * it after a success.  Returns 0, -ENOENT if they are not stored, or as the node. */
int editor_inbox_terms_find(struct node_client *client, const char *member,
			    const struct editor_inbox_request *stored,
			    struct catalog_value **ret_listing);

/* Add the missing copies to a member's requests, as far as the node has their terms.  Returns 0,
 * -EAGAIN after a change at or after deadline_ms of node_clock_ms(), or an error of the store or
 * the node. */
int editor_inbox_terms_fill(struct node_client *client, const char *member, const char *dir,
			    uint64_t deadline_ms);

#endif
