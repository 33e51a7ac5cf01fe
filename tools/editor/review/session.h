/* tools/editor/review/session.h - the draft that a request is about, and the data that several
 * review pages share. */
#ifndef TOOLS_EDITOR_REVIEW_SESSION_H
#define TOOLS_EDITOR_REVIEW_SESSION_H

#include "catalog/model/property.h"
#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/request.h"

/* Links between review pages have "seen", the start of the digest, so that a page can tell its
 * reader when the plan has changed since the previous one. */
#define EDITOR_REVIEW_SEEN_LEN 12

struct editor_review {
	struct editor_request *request;
	struct editor_draft draft;
	struct editor_plan *plan; /* the result if the draft is published; NULL if there is none */
	const struct editor_plan_summary *summary; /* of plan */
	bool has_lost; /* a dataset of the member has no text (lost.h) */
};

/* Read the draft of the request's path, add "draft" to the view, and call handle.  Returns its
 * result, or an error of drafts.h. */
int editor_review_run(struct editor_request *request, int (*handle)(struct editor_review *review));

/* Add the texts of an item to view, for review-item.html. */
void editor_review_add_item(struct editor_review *review, struct node_view *view,
			    const struct editor_item *item);

/* Add the differences between an item's listing and the current one.  Returns 0, -EBADMSG,
 * -ENOMEM. */
int editor_review_add_changes(struct editor_review *review, struct node_view *view,
			      const struct editor_item *item, bool is_brief);

/* Add a label for a path such as "/distribution/0/issued" or "distribution.issued", as a list.
 * Returns the property at which it ends, or NULL. */
const struct catalog_property *editor_review_add_field(struct editor_review *review,
						       struct node_view *view, const char *path);

/* Add "place", for review-place.html, which translates a reader's "row 17". */
void editor_review_add_place(struct node_view *view, const char *place);

/* Add a text, shortened to a few hundred bytes. */
void editor_review_add_excerpt(struct node_view *view, const char *key, const char *text);

#endif
