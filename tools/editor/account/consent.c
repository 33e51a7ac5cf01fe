#include "tools/editor/account/consent.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "tools/editor/account/gate.h"

struct editor_consent editor_consent_give(const char *dir, const char *name)
{
	struct editor_consent consent = {.time_s = (int64_t)time(NULL)};
	struct editor_account account;

	if (editor_store_read(dir, name, &account) == 0) {
		memcpy(consent.name, account.name, sizeof account.name);
		memcpy(consent.handle, account.handle, sizeof consent.handle);
		consent.revision = account.revision;
	}
	return consent;
}

static bool is_valid(const char *dir, int64_t lifetime_s, const struct editor_consent *consent)
{
	struct editor_account account;

	if (consent->handle[0] == '\0' && strcmp(consent->name, EDITOR_CONSENT_AUTOMATIC) == 0)
		return true;
	if (editor_store_read(dir, consent->name, &account) != 0 || !account.is_approver)
		return false;
	if (consent->handle[0] == '\0')
		return account.restored.start.wall_s == 0;
	return strcmp(consent->handle, account.handle) == 0 &&
	       consent->revision == account.revision &&
	       llabs(time(NULL) - consent->time_s) < lifetime_s;
}

bool editor_consent_check(const char *dir, int64_t lifetime_s, struct editor_consent *consent)
{
	if (!is_valid(dir, lifetime_s, consent))
		*consent = (struct editor_consent){0};
	return consent->name[0] != '\0';
}

static bool is_pending(const struct editor *editor, struct editor_consent *proposal)
{
	return editor->settings.needs_two_people &&
	       editor_consent_check(editor->dir, EDITOR_CONSENT_S, proposal);
}

bool editor_consent_show(const struct editor_request *request, struct editor_consent proposal,
			 struct node_view *view)
{
	bool waits = is_pending(request->editor, &proposal);
	bool is_own = waits && strcasecmp(proposal.name, request->user.name) == 0;

	node_view_text(view, "proposer", waits ? proposal.name : "");
	node_view_flag(view, "is_own", is_own);
	return waits && !is_own;
}

int editor_consent_step(struct editor_request *request, const struct editor_consent_action *action,
			const char *detail, struct editor_consent *proposal, bool *ret_is_due)
{
	const struct editor *editor = request->editor;
	struct editor_consent own = editor_consent_give(editor->dir, request->user.name);
	bool cancels = strcmp(editor_request_field(request, "action"), "cancel") == 0;
	bool confirms = !cancels && is_pending(editor, proposal);
	bool proposes = !cancels && !confirms && editor->settings.needs_two_people;
	int r;

	*ret_is_due = false;
	if (own.name[0] == '\0')
		return node_error_set(&request->error, -EPERM, "your account cannot be read");
	if (confirms && strcasecmp(proposal->name, own.name) == 0)
		return node_error_set(&request->error, -EPERM,
				      "you proposed this, so another approver must confirm it");
	r = editor_gate_record_first(request,
				     cancels    ? action->cancel
				     : proposes ? action->propose
						: action->confirm,
				     detail);
	if (r != 0)
		return r;
	*proposal = proposes ? own : (struct editor_consent){0};
	*ret_is_due = !cancels && !proposes;
	return 0;
}
