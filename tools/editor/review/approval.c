#include "tools/editor/review/approval.h"

#include "tools/editor/draft/browser.h"
#include "tools/editor/review/files.h"
#include "tools/editor/signing/custody.h"

#define WAIT_MS 1500 /* a draft that is published within this time needs no progress page */

int editor_approval_start(struct editor_review *review, struct editor_approval *approval,
			  bool needs_key)
{
	struct editor *editor = review->request->editor;
	struct node_error *error = &review->request->error;
	const char *id = review->draft.id;
	struct catalog_value *batch = NULL, *details = NULL;
	struct editor_progress progress;
	struct editor_custody custody;
	int r = editor_custody_read(editor, editor->hosted, NULL, &custody, error);

	if (r == 0)
		r = editor_files_keep(review, approval);
	if (r != 0)
		return r;
	if (custody.is_kept)
		details = editor_custody_first_details(review->request);
	if (custody.is_kept && details == NULL && needs_key)
		details = editor_custody_moved_details(review->request);
	approval->first_details = details;
	if (editor->hosted[0] == '\0' || custody.is_kept) {
		r = editor_publisher_start(editor->host->publisher, editor->drafts, id, approval,
					   error);
		catalog_value_free(details);
		if (r == 0) /* only waits */
			(void)editor_publisher_progress(editor->host->publisher, id, WAIT_MS,
							&progress);
		return r;
	}
	r = editor_browser_start(editor->drafts, id, approval, error);
	if (r == 0 && !needs_key) /* this ends the draft */
		r = editor_browser_next(editor->drafts, id, approval->digest, approval->user,
					&batch, error);
	catalog_value_free(batch);
	return r;
}
