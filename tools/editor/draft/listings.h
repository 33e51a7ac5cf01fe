/* tools/editor/draft/listings.h - reads the member's listings through the restricted socket.
 *
 * Errors   as node_client_call(); -ENOTCONN if fedcatd is not running; -ENOKEY if the node has no
 *          member.
 * Threads  one caller at a time for each connection.  Open one for each request.
 */
#ifndef TOOLS_EDITOR_DRAFT_LISTINGS_H
#define TOOLS_EDITOR_DRAFT_LISTINGS_H

#include "node/error.h"
#include "tools/editor/draft/drafts.h"

struct editor_listings;

/* Connect to the node as the member that has these drafts.  The caller owns *ret_listings. */
int editor_listings_open(const struct editor_drafts *drafts, struct editor_listings **ret_listings,
			 struct node_error *ret_error);
void editor_listings_close(struct editor_listings *listings); /* NULL is allowed */

/* The member's name, and the number of its listings when the connection was opened. */
const char *editor_listings_member(const struct editor_listings *listings);
uint64_t editor_listings_count(const struct editor_listings *listings);

/* Make any other request, such as show or history, as node_client_call() does. */
int editor_listings_call(struct editor_listings *listings, struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error);

/* Call each for every current listing, the least recently changed first.  Its arguments are
 * borrowed; a result other than 0 stops the walk and is returned.  A listing that changes meanwhile
 * may come twice. */
typedef int (*editor_listings_visit)(void *arg, const char *id, int64_t entry,
				     const struct catalog_value *listing);
int editor_listings_each(struct editor_listings *listings, editor_listings_visit each, void *arg,
			 struct node_error *ret_error);

/* The version of a listing at an entry, or with EDITOR_ENTRY_ANY the current one.  The caller owns
 * *ret_listing.  ret_entry may be NULL.  Also returns -ENOENT if that entry is not a version of
 * this listing, or has been erased or pruned. */
int editor_listings_version(struct editor_listings *listings, const char *id, int64_t entry,
			    struct catalog_value **ret_listing, int64_t *ret_entry,
			    struct node_error *ret_error);

/* The scheduled harvest that a listing belongs to, which makes it read-only; NULL if there is none.
 * Borrowed from the connection; no request is made.
 *
 * As in `fedcat publish`, an id belongs to the source with the longest matching prefix, or else to
 * the source without one.  So a harvest without a prefix owns every id that has no known prefix,
 * even an unused one: its next run would withdraw that listing.  If it has "withdraw-missing = no",
 * it shares these ids with other sources and owns none. */
struct editor_harvest {
	const char *name, *url, *prefix; /* url is without user name, password and query */
};
const struct editor_harvest *editor_listings_harvest(const struct editor_listings *listings,
						     const char *id);

/* Whether a harvest with "withdraw-missing = no" shares the ids without a prefix. */
bool editor_listings_is_shared(const struct editor_listings *listings);

/* Whether id belongs to the source with a prefix ("": without one), and to no harvest. */
bool editor_listings_belongs(const struct editor_listings *listings, const char *prefix,
			     const char *id);

/* As editor_listings_harvest(), for an id that a source with a prefix is about to change.  An id
 * that is not listed is free if that prefix is longer than the harvest's. */
const struct editor_harvest *editor_listings_owner(const struct editor_listings *listings,
						   const char *prefix, const char *id,
						   bool is_listed);

#endif
