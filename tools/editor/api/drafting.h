/* tools/editor/api/drafting.h - publishes a program's draft, or leaves it for an approver.
 *
 * A token has one open draft of a subject, such as a source, except for `kept`.  The server runs
 * one of a member's requests at a time (http/turn.h), so no other draft of that subject appears
 * meanwhile.
 *
 * Errors  as a handler, with request->error.
 */
#ifndef TOOLS_EDITOR_API_DRAFTING_H
#define TOOLS_EDITOR_API_DRAFTING_H

#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/request.h"
#include "tools/harvest/idset.h"

/* The caller sets the first five fields, and zeroes the others. */
struct editor_api_draft {
	struct editor_request *request;
	const char *subject;            /* borrowed; only its hash is stored */
	char id[EDITOR_DRAFT_ID_BYTES]; /* "": none */
	bool withdraws_missing;
	/* Published ids of which the file says nothing reliable; owned.  An older draft that would
	 * withdraw or restrict one of them is not replaced. */
	struct tools_idset unclear;

	char kept[EDITOR_DRAFT_ID_BYTES]; /* such a draft; "": none */
	struct catalog_value *kept_ids;   /* the list of those ids, or NULL; owned */
	struct tools_idset kept_set;      /* the same ids; owned */
	bool waits;                       /* the draft is open, and stays after the request */
	bool is_published;                /* so it stays too */
	unsigned failure;                 /* the HTTP status if publishing failed; otherwise 0 */
	bool is_over_a_limit; /* of a host, which is why it failed; nothing was signed */
};

/* Find out whether the token's creator could publish without a colleague and without a browser. */
int editor_api_draft_may_publish(const struct editor_api_draft *draft, bool needs_key,
				 bool *ret_may);

/* Discard the token's other open drafts of the subject. */
int editor_api_draft_replace(struct editor_api_draft *draft);

/* Replace those drafts, approve the plan with this digest as the token's creator, and wait for the
 * end.  Also returns 0 if it sets `failure`. */
int editor_api_draft_publish(struct editor_api_draft *draft, const char *digest);

/* Replace those drafts, submit this one if it has a plan, and tell the approvers.  If an older one
 * was left with the same content, that stays instead and gives its id.  still_public is a list of
 * ids, or NULL. */
int editor_api_draft_leave(struct editor_api_draft *draft, const char *content,
			   const struct catalog_value *still_public);

/* Respond with a report, which is taken, and add "draft" to it.  problem is an HTTP status that
 * request->error explains, or 0. */
int editor_api_draft_respond(const struct editor_api_draft *draft, unsigned problem,
			     struct catalog_value *report);

/* Discard the draft, unless it stays. */
void editor_api_draft_close(struct editor_api_draft *draft);

/* Discard the open drafts of a revoked token. */
int editor_api_draft_discard_all(struct editor_request *request, const char *token_id);

#endif
