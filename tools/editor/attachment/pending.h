/* tools/editor/attachment/pending.h - the data files that a draft keeps until it is approved.
 *
 * A file whose SHA-256 begins with the 32 digits D is the draft's attached file "data-D", and its
 * findings are "data-D.c" (draft/drafts.h).  Both therefore count towards the drafts' limit, and go
 * with the draft.  A distribution of the draft's plan names the file by its checksum.
 *
 * The findings list the columns that have contact details, identity numbers or IBANs, and no cell:
 *
 *   [{"name": "caretaker_phone", "emails": 0, "phones": 287, "identities": 0, "ibans": 0}]
 *
 * Each sheet has an item without a name too: {sheet, described, hidden, unread, rows, hidden_rows,
 * hidden_columns, hidden_cells, comments, other_data}, with the emails and phones in its comments.
 * The first item has "lacks_heading" if a text file's header is too short, and "lacks_preview" for
 * .xls and .ods.
 *
 * sha256 is in lower-case hexadecimal.  Errors and threads are as in draft/drafts.h.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_PENDING_H
#define TOOLS_EDITOR_ATTACHMENT_PENDING_H

#include "node/http/page/view.h"
#include "tools/editor/draft/drafts.h"

/* Keep a copy of a file, whose descriptor is borrowed, and of its findings, which may be NULL.  The
 * draft's state and authors stay as they are. */
int editor_pending_add(struct editor_drafts *drafts, const char *draft, const char *sha256,
		       int file, const struct catalog_value *findings,
		       struct node_error *ret_error);

/* Record that a file was uploaded as a sample and has passed its checks, and ask for that record.
 */
int editor_pending_mark_sample(struct editor_drafts *drafts, const char *draft, const char *sha256,
			       struct node_error *ret_error);
bool editor_pending_is_sample(struct editor_drafts *drafts, const char *draft, const char *sha256);

/* Record that the files of the draft's plan have lost their left-out columns, and ask for that
 * record.  A plan from an earlier release lacks it.  It lasts until the draft is pruned. */
int editor_pending_mark_cut(struct editor_drafts *drafts, const char *draft,
			    struct node_error *ret_error);
bool editor_pending_is_cut(struct editor_drafts *drafts, const char *draft);

/* Open a file to read; the caller closes *ret_file.  -ENOENT if the draft does not have it, as for
 * a file that was published earlier.  The bytes are not verified. */
int editor_pending_open(struct editor_drafts *drafts, const char *draft, const char *sha256,
			int *ret_file, struct node_error *ret_error);

/* The findings of a file.  The caller owns them; NULL if the file was not read as a table, or if
 * the draft does not have it. */
struct catalog_value *editor_pending_findings(struct editor_drafts *drafts, const char *draft,
					      const char *sha256);

/* Whether findings, which may be NULL, have hidden parts (hidden.h). */
bool editor_pending_hides(const struct catalog_value *findings);

/* Add the data of sheets.html. */
void editor_pending_add_sheets(struct node_view *view, const struct catalog_value *findings);

/* Delete all files but those whose checksums are in a list of distributions, which may be NULL. */
int editor_pending_prune(struct editor_drafts *drafts, const char *draft,
			 const struct catalog_value *distributions, struct node_error *ret_error);

#endif
