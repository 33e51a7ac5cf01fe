#include "tools/editor/hosted/exposure.h"

#include "tools/editor/hosted/holders.h"

/* Returns whether the custody is known.  If the enrolment is not, nobody is a holder. */
static bool load(struct editor_request *request, struct editor_holders *ret_holders)
{
	const struct editor *editor = request->editor;

	*ret_holders = (struct editor_holders){.dir = editor->dir, .charter = request->charter};
	return editor->hosted[0] != '\0' &&
	       editor_enrolment_read(editor->dir, editor->hosted, request->charter,
				     &ret_holders->enrolment, NULL) == 0 &&
	       editor_custody_read(editor, editor->hosted,
				   editor_holders_requested(ret_holders).hex, &ret_holders->custody,
				   NULL) == 0;
}

static bool report(const struct editor *editor, int r)
{
	if (r < 0)
		node_log_line(editor->log, NODE_LOG_ERROR,
			      "cannot mark the key of %s as exposed: %s; ask it to replace the key",
			      editor->hosted, node_error_words(r));
	return r != 0;
}

bool editor_exposure_threatens(struct editor_request *request, const struct editor_account *account)
{
	struct editor_holders holders;

	(void)load(request, &holders); /* or all approvers count */
	return account->is_approver && editor_holders_include(&holders, account);
}

bool editor_exposure_begin(struct editor_request *request, const struct editor_account *account)
{
	struct editor_holders holders;

	(void)load(request, &holders); /* likewise */
	return report(request->editor, editor_holders_expose(&holders, account));
}

bool editor_exposure_review(struct editor_request *request)
{
	struct editor_holders holders;
	int r = load(request, &holders) ? editor_holders_review(&holders) : 0;

	return report(request->editor, r) && r > 0;
}

void editor_exposure_add(struct editor_request *request)
{
	const struct editor *editor = request->editor;
	struct editor_enrolment enrolment;

	if (editor_enrolment_read(editor->dir, editor->hosted, request->charter, &enrolment,
				  NULL) != 0 ||
	    enrolment.step < EDITOR_ENROLMENT_ADMITTED)
		return;
	node_view_flag(request->view, "key_exposed",
		       editor_holders_is_exposed(editor->dir, &enrolment.member->key));
	node_view_flag(request->view, "key_requested", enrolment.has_next_key);
}
