/* tools/editor/draft/source.h - the settings and rows that a plan saves in its source
 * (node/answer/source.h).
 *
 * Errors   as in listings.h.  The caller owns returned values, also after an error.
 */
#ifndef TOOLS_EDITOR_DRAFT_SOURCE_H
#define TOOLS_EDITOR_DRAFT_SOURCE_H

#include "catalog/base/hash.h"
#include "tools/editor/draft/listings.h"
#include "tools/harvest/idset.h"

/* Whether publishing changes the source's settings; and whether it changes those or any row. */
bool editor_draft_source_differs(const struct editor_plan_summary *summary);
bool editor_draft_source_saves(const struct editor_plan_summary *summary);

#define EDITOR_DRAFT_SOURCE_PREFIX_BYTES sizeof "abcd-"

/* The id prefix for a new source.  Ids cannot be erased, so it reveals nothing of the name. */
void editor_draft_source_prefix(const char *salt, const char *name,
				char ret_prefix[EDITOR_DRAFT_SOURCE_PREFIX_BYTES]);

/* Have the node check and complete settings without saving them.  A new file source gets that
 * prefix if the node has chosen one.  adopts is the parameter "adopt" of source-set. */
int editor_draft_source_complete(struct editor_listings *listings,
				 const struct catalog_value *given, bool adopts,
				 struct catalog_value **ret_settings, struct node_error *ret_error);

/* Have the node check and complete settings, and get the stored ones, or NULL.  Both are in the
 * form that plans have: without state, and with null for an absent part. */
int editor_draft_source_prepare(struct editor_listings *listings, const struct catalog_value *given,
				struct catalog_value **ret_source,
				struct catalog_value **ret_stored, struct node_error *ret_error);

/* The same for the settings of a plan, which take over the changes that others have made since.
 * The layout stays if records were read with it. */
int editor_draft_source_refresh(struct editor_listings *listings,
				const struct editor_plan_summary *summary,
				struct catalog_value **ret_source,
				struct catalog_value **ret_stored, struct node_error *ret_error);

/* Find out whether the plan must be compared again because of its source. */
int editor_draft_source_check(struct editor_listings *listings,
			      const struct editor_plan_summary *summary, bool *ret_is_stale,
			      struct node_error *ret_error);

/* The settings that refer to the plan's source without changing it; NULL when out of memory. */
struct catalog_value *editor_draft_source_name(const struct editor_plan_summary *summary);

/* Append an item whose row is to be stored to a list, and add its size to *len.  Returns 0,
 * -EBADMSG, -ENOMEM. */
int editor_draft_source_add_row(const struct editor_plan_summary *summary,
				const struct editor_item *item, struct catalog_value *rows,
				size_t *len);

/* The settings to send until all holds are stored, so that no harvest publishes a held row: a
 * connected portal keeps its old settings, and a new one is not connected yet.  NULL without a
 * source or when out of memory. */
struct catalog_value *editor_draft_source_interim(const struct editor_plan_summary *summary);

/* Save or remove the source, and store the rows that no signed put carries, except those in
 * skipped.  It can be repeated. */
int editor_draft_source_commit(struct editor_listings *listings, const struct editor_plan *plan,
			       const struct tools_idset *skipped, bool saves_settings,
			       struct node_error *ret_error);

/* A short salted hash of a note's kind, code and name. */
void editor_draft_source_note_key(const struct editor_plan_summary *summary,
				  const struct catalog_value *note,
				  char ret_key[CATALOG_HASH_HEX_BYTES]);

/* An option of a program's draft: further fields for the source's result.  They apply only to the
 * plan whose "digest" they have, because a person may have answered since.  One of them counts the
 * open questions about columns and links, which no row records. */
#define EDITOR_DRAFT_SOURCE_RESULT    "result"
#define EDITOR_DRAFT_SOURCE_QUESTIONS "open_questions"

/* Store the counts and the note keys of a published plan as its source's last result.  Listings
 * with an open question are in "pending" (missing), "renamed" and "edited", each as {count, ids}.
 * The ids of "edited" are {id, path}. */
int editor_draft_source_report(struct editor_listings *listings, const struct editor_draft *draft,
			       const struct editor_plan *plan, bool withdraws_missing,
			       struct node_error *ret_error);

#endif
