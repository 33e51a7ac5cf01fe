#include "tools/editor/council/officer.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/council/remark.h"
#include "node/http/page/amendment.h"
#include "tools/command/call.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/passkey.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/json.h"

int editor_officer_identify(struct editor_request *request, const char *tab)
{
	struct catalog_value *answer = NULL;
	int r = request->editor->hosted[0] != '\0'
			? -ENOENT
			: editor_request_ask(request, tools_call_request("officer-list"), &answer);
	const struct catalog_value *officers = catalog_value_get(answer, "officers");

	node_view_text(request->view, "council_tab", tab);
	for (size_t i = 0; r == 0 && i < catalog_value_count(officers); i++) {
		const struct catalog_value *officer = catalog_value_at(officers, i, NULL);

		if (strcasecmp(catalog_value_get_text(officer, "name"), request->user.name) != 0)
			continue;
		node_view_flag(request->view, "is_officer", true);
		node_view_flag(request->view, "has_passkey",
			       catalog_value_get_bool(officer, "registered"));
		r = 1;
	}
	catalog_value_free(answer);
	return r;
}

int editor_officer_require(struct editor_request *request, const char *tab)
{
	int r = editor_officer_identify(request, tab);

	if (r == 0)
		return node_error_set(&request->error, -EPERM,
				      "this page is for officers; the operator appoints them with "
				      "'fedcat charter officer add NAME'");
	return r < 0 ? r : 0;
}

int editor_officer_refuse(struct editor_request *request, const char *code)
{
	struct node_view *view = node_view_map(request->view, "officer_problem");
	const char *detail = request->error.text;

	if (node_error_is(&request->error, "other-member")) /* a sentence quotes its text */
		detail += strlen("other-member: ");
	node_view_text(view, "code", code);
	node_view_text(view, "detail", detail);
	request->status = 422;
	return 1;
}

int editor_officer_explain(struct editor_request *request, int r)
{
	/* The general error page would offer to send the used assertion again. */
	if (r == -EBUSY || r == -EINPROGRESS)
		return editor_officer_refuse(request, "busy");
	return r == -EPERM ? editor_officer_refuse(request, request->error.kind) : r;
}

/* --- assertions ------------------------------------------------------------------------------- */

void editor_officer_add_passkey(struct editor_request *request, const char *action,
				const char *subject, const char *label)
{
	struct node_view *view = node_view_map(request->view, "officer_passkey");

	node_view_text(view, "action", action);
	node_view_text(view, "subject", subject);
	node_page_label(&request->page, view, "label", label);
}

/* Join the page's fixed statement and the officer's text.  Browsers submit line breaks as CR LF,
 * but give scripts LF.  Returns whether the note fits. */
static bool read_note(const struct editor_request *request,
		      char ret_note[CATALOG_REMARK_TEXT_BYTES_MAX + 1])
{
	const char *text = editor_request_field(request, "note");
	const char *statement = editor_request_field(request, "statement");
	size_t len;

	snprintf(ret_note, CATALOG_REMARK_TEXT_BYTES_MAX + 1, "%s%s", statement,
		 statement[0] != '\0' ? "\n" : "");
	len = strlen(ret_note);
	for (text += strspn(text, " \t\r\n"); *text != '\0' && len < CATALOG_REMARK_TEXT_BYTES_MAX;
	     text++)
		if (*text != '\r')
			ret_note[len++] = *text;
	ret_note[catalog_trim_end(ret_note, len, " \t\n")] = '\0';
	return text[strspn(text, " \t\r\n")] == '\0';
}

/* The subject of a proposal may be followed by ":" and its fingerprint marks. */
static struct catalog_value *new_action(const struct editor_request *request, const char *op,
					const char *action, const char *subject)
{
	struct catalog_value *message = tools_call_request(op);
	size_t len = strcspn(subject, strcmp(action, "propose") == 0 ? ":" : "");
	char note[CATALOG_REMARK_TEXT_BYTES_MAX + 1];

	catalog_map_text(&message, "officer", request->user.name);
	catalog_map_text(&message, "action", action);
	catalog_map_text_n(&message, "subject", subject, len);
	catalog_map_optional(&message, "marks", subject[len] == ':' ? subject + len + 1 : NULL);
	if (read_note(request, note) && note[0] != '\0')
		catalog_map_text(&message, "note", note);
	return message;
}

int editor_officer_challenge(struct editor_request *request)
{
	struct catalog_value *answer = NULL;
	int r = editor_request_ask(request,
				   new_action(request, "officer-challenge",
					      editor_request_field(request, "action"),
					      editor_request_field(request, "subject")),
				   &answer);

	return r == 0 ? editor_signing_send(request, answer)
		      : editor_signing_send_error(request, r);
}

/* Add the browser's response to a message, which is taken, then record the action and send it. */
static int relay(struct editor_request *request, struct catalog_value *message, const char *action,
		 const char *subject, struct catalog_value **ret_answer)
{
	struct editor_webauthn_response response = editor_passkey_posted(request);
	char event[32];
	int r = strcmp(action, "register") == 0
			? editor_webauthn_export_registration(&response, &message)
			: editor_webauthn_export_assertion(&response, &message);

	snprintf(event, sizeof event, "council-%s", action);
	r = r == 0 ? editor_gate_record_first(request, event, subject)
		   : editor_officer_refuse(request, "assertion-invalid");
	if (r != 0) {
		catalog_value_free(message);
		return r;
	}
	catalog_map_text(&message, "account_client", request->peer);
	r = editor_request_ask(request, message, ret_answer);
	if (r != 0)
		editor_gate_note(request, "council-failed", NULL, request->error.text);
	return editor_officer_explain(request, r);
}

int editor_officer_act(struct editor_request *request, const char *action, const char *subject,
		       struct catalog_value **ret_answer)
{
	char note[CATALOG_REMARK_TEXT_BYTES_MAX + 1];
	struct catalog_value *message;

	if (!read_note(request, note))
		return editor_officer_refuse(request, "invalid-note");
	if (editor_request_field(request, "signature")[0] == '\0') {
		/* The browser got no challenge; repeat its request to find the reason. */
		int r = editor_request_ask(
			request, new_action(request, "officer-challenge", action, subject), NULL);

		return r != 0 ? editor_officer_explain(request, r)
			      : editor_officer_refuse(request, "assertion-invalid");
	}
	message = new_action(request, "officer-act", action, subject);
	catalog_map_text(&message, "nonce", editor_request_field(request, "nonce"));
	catalog_map_optional(&message, "marks", editor_fields_at(&request->form, "marks", 0));
	catalog_map_optional(&message, "amendment",
			     editor_fields_at(&request->form, "amendment", 0));
	catalog_map_optional(&message, "list", editor_fields_at(&request->form, "list", 0));
	return relay(request, message, action, subject, ret_answer);
}

/* --- pages ------------------------------------------------------------------------------------ */

/* Two motions with the same changes would split the votes. */
static int add_duplicate(struct editor_request *request, const struct catalog_value *draft)
{
	struct catalog_value *council = NULL;
	int r = editor_request_ask(request, tools_call_request("council"), &council);
	const struct catalog_value *motions = catalog_value_get(council, "motions");

	for (size_t i = 0; i < catalog_value_count(motions); i++) {
		const struct catalog_value *motion = catalog_value_at(motions, i, NULL);

		if (strcmp(catalog_value_get_text(motion, "state"), "open") == 0 &&
		    catalog_value_equal(catalog_value_get(motion, "changes"),
					catalog_value_get(draft, "changes")))
			node_view_text(request->view, "duplicate",
				       catalog_value_get_text(motion, "id"));
	}
	catalog_value_free(council);
	return r;
}

int editor_officer_preview(struct editor_request *request, struct catalog_value *changes,
			   const char *back)
{
	struct catalog_value *message = tools_call_request("officer-draft"), *draft = NULL;
	struct node_view *view = node_view_map(request->view, "proposal");
	struct catalog_buffer json = {0};
	int r;

	/* The form keeps the changes, so that a stale draft can be made again. */
	node_page_take(view, "json", &json,
		       catalog_json_write(changes, CATALOG_JSON_COMPACT, &json));
	catalog_map_value(&message, "changes", changes);
	r = editor_request_ask(request, message, &draft);
	if (r != 0)
		return editor_officer_explain(request, r);
	node_view_copy(view, draft, "id amendment marks takes_note");
	node_view_text(view, "typed_note", editor_request_field(request, "note"));
	node_view_text(view, "back", back);
	node_view_flag(view, "decisive", catalog_charter_council(request->charter)->threshold == 1);
	node_amendment_add(&request->page, request->view, draft, NODE_AMENDMENT_FULL);
	editor_keys_add_motion(request, draft);
	editor_keys_add_custody(request, draft);
	editor_officer_add_passkey(request, "propose", catalog_value_get_text(draft, "id"),
				   NODE_WORDS("Propose and vote"));
	r = add_duplicate(request, draft);
	catalog_value_free(draft);
	return r != 0 ? r
		      : editor_response_page(request, "council-preview",
					     NODE_WORDS("Check the motion"));
}

int editor_officer_register(struct editor_request *request)
{
	struct catalog_value *message, *answer = NULL;
	int r;

	if (request->editor->hosted[0] != '\0')
		return -ENOENT;
	message = tools_call_request("officer-invitation");
	catalog_map_text(&message, "token", request->segment);
	r = editor_officer_explain(request, editor_request_ask(request, message, &answer));
	if (r == 0 && strcasecmp(catalog_value_get_text(answer, "name"), request->user.name) != 0)
		r = editor_officer_refuse(request, "other-account");
	if (r == 0) {
		node_view_copy(node_view_map(request->view, "registration"), answer,
			       "rp_id challenge handle");
		node_view_text(request->view, "link_token", request->segment);
		editor_officer_add_passkey(request, "register", "", NODE_WORDS("Create a passkey"));
	}
	catalog_value_free(answer);
	if (r == 0 && request->is_post) {
		message = tools_call_request("officer-register");
		catalog_map_text(&message, "token", request->segment);
		r = relay(request, message, "register", NULL, NULL);
		if (r == 0)
			return editor_response_redirect(
				request, NODE_WORDS("Your council passkey is ready."), "/council");
	}
	return r < 0 ? r
		     : editor_response_page(request, "council-register",
					    NODE_WORDS("Council passkey"));
}
