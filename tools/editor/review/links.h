/* tools/editor/review/links.h - the review's question about the download links of closed data
 * (node/source/closed_links.h).
 */
#ifndef TOOLS_EDITOR_REVIEW_LINKS_H
#define TOOLS_EDITOR_REVIEW_LINKS_H

#include "tools/editor/review/session.h"

/* Add the data of review-links.html, if the draft has such links, and count the files that are
 * published without theirs.  *ret_asks tells whether a source has no answer yet.  Returns 0,
 * -EBADMSG, -ENOMEM. */
int editor_review_links_add(const struct editor_review *review, uint64_t *ret_held_files,
			    bool *ret_asks);

/* Count the items of a source's plan that wait for that answer, and name the first.  Returns
 * likewise. */
int editor_review_links_count(const struct editor_plan *plan, uint64_t *ret_count,
			      char ret_id[CATALOG_ID_BYTES_MAX + 1]);

#endif
