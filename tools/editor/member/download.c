#include "tools/editor/member/download.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/wipe.h"
#include "tools/command/call.h"
#include "tools/editor/account/consent.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/session.h"
#include "tools/editor/account/state.h"
#include "tools/editor/hosted/holders.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/signing/custody.h"

#define PATH                    "/key/download"
#define CONSENT_S               ((int64_t)3 * 24 * 3600)
#define PASSPHRASE_BYTES_MIN    16 /* these two as in assets/modules/key.js */
#define PASSPHRASE_DISTINCT_MIN 8
#define PASSPHRASE_BYTES_MAX    1024

struct consent {
	struct editor_account user;
	struct editor_consent requester, approver;
	struct editor_state *state; /* during a POST, so that a consent is used only once */
};

/* {time, requester, [approver]} */
static struct editor_state_file consent_file = EDITOR_STATE_FILE("key-download.json", 4096, true);

/* --- the second approver ---------------------------------------------------------------------- */

static bool read_person(const char *dir, const struct catalog_value *stored, const char *key,
			struct editor_consent *ret_person)
{
	*ret_person = editor_consent_read(catalog_value_get(stored, key), "name");
	ret_person->time_s = (int64_t)catalog_value_get_count(stored, "time");
	return editor_consent_check(dir, CONSENT_S, ret_person);
}

static int load(const struct editor_request *request, struct consent *ret_consent)
{
	const char *dir = request->editor->dir;
	struct catalog_value *stored;

	*ret_consent = (struct consent){0};
	if (editor_state_read(dir, &consent_file, &stored, NULL) == 0 && /* or it permits nothing */
	    read_person(dir, stored, "requester", &ret_consent->requester))
		(void)read_person(dir, stored, "approver", &ret_consent->approver); /* or nobody */
	catalog_value_free(stored);
	return editor_store_read(dir, request->user.name, &ret_consent->user);
}

/* Add the user as the "requester" or the "approver".  NULL ends the consent. */
static int save(struct editor_request *request, struct editor_state *state, const char *key)
{
	struct editor_consent own = editor_consent_give(state->dir, request->user.name);

	if (key == NULL || strcmp(key, "requester") == 0) {
		catalog_value_free(state->map);
		state->map = catalog_map_new();
	}
	catalog_map_count(&state->map, "time", (uint64_t)own.time_s);
	if (key != NULL) {
		struct catalog_value *person = catalog_map_new();

		editor_consent_write(&own, "name", &person);
		catalog_map_value(&state->map, key, person);
	}
	return editor_state_save(state, &request->error);
}

/* What the user does next: "ask", "agree", "wait", "download", or "none" for the lack of a role. */
static const char *next_step(const struct editor_request *request, const struct consent *consent)
{
	bool is_agreed = consent->approver.name[0] != '\0';

	if (!request->editor->settings.needs_two_people)
		return consent->user.is_admin ? "download" : "none";
	if (consent->requester.name[0] == '\0')
		return consent->user.is_admin ? "ask" : "none";
	if (strcmp(consent->requester.name, consent->user.name) == 0)
		return is_agreed ? "download" : "wait";
	return is_agreed ? "wait" : "agree";
}

void editor_download_add_task(struct editor_request *request)
{
	struct consent consent;

	if (request->editor->hosted[0] != '\0' && request->user.role == EDITOR_ROLE_APPROVER &&
	    load(request, &consent) == 0)
		node_view_flag(request->view, "download_waits",
			       strcmp(next_step(request, &consent), "agree") == 0);
}

/* --- the page --------------------------------------------------------------------------------- */

/* Returns 1 if the host does not keep the key. */
static int open_page(struct editor_request *request, struct consent *ret_consent)
{
	struct editor *editor = request->editor;
	struct editor_custody custody;
	int r = editor_custody_read(editor, editor->hosted, NULL, &custody, &request->error);

	if (r != 0 || editor->hosted[0] == '\0')
		return r != 0 ? r : -ENOENT;
	/* The accounts of an applicant whose name went to another key are not the member's. */
	return custody.is_kept && editor_hosted_is_member(request) ? load(request, ret_consent) : 1;
}

static const char *find_obstacle(const struct editor_request *request)
{
	if (editor_session_is_restricted(request))
		return "restricted";
	return editor_session_is_fresh(request) ? "" : "sign-in";
}

static int render(struct editor_request *request, const struct consent *consent)
{
	node_view_text(request->view, "step", next_step(request, consent));
	node_view_text(request->view, "obstacle", find_obstacle(request));
	node_view_text(request->view, "requester", consent->requester.name);
	node_view_text(request->view, "agreed_by", consent->approver.name);
	return editor_response_page(request, "key-download",
				    NODE_WORDS("Download the recovery file"));
}

int editor_download_show(struct editor_request *request)
{
	struct consent consent;
	int r = open_page(request, &consent);

	if (r == 1)
		return editor_response_redirect(request, NULL, "/key");
	return r != 0 ? r : render(request, &consent);
}

static const char *check_passphrase(const char *passphrase, const char *repeated)
{
	size_t len = strlen(passphrase), distinct = 0;

	if (len > PASSPHRASE_BYTES_MAX)
		return NODE_WORDS("This passphrase is too long.");
	for (size_t i = 0; i < len; i++)
		distinct += memchr(passphrase, passphrase[i], i) == NULL;
	if (len < PASSPHRASE_BYTES_MIN || distinct < PASSPHRASE_DISTINCT_MIN)
		return NODE_WORDS("This is too easy to guess. Use more words.");
	return strcmp(passphrase, repeated) != 0 ? NODE_WORDS("The two passphrases are different.")
						 : NULL;
}

/* The file leaves only after the download is announced and recorded, and the consent is used up. */
static int download(struct editor_request *request, const struct consent *consent)
{
	const char *passphrase = editor_request_field(request, "passphrase"), *file;
	const char *problem = check_passphrase(passphrase, editor_request_field(request, "repeat"));
	char name[EDITOR_MEMBER_BYTES + sizeof "-recovery-01234567.json"];
	struct catalog_value *message, *answer = NULL;
	int r;

	if (problem != NULL) {
		editor_session_add_problem(request, "passphrase", problem);
		return render(request, consent);
	}
	message = tools_call_request("custody-download");
	catalog_map_text(&message, "passphrase", passphrase);
	r = editor_custody_ask(request, message, &answer);
	if (r != 0)
		return editor_custody_refuse(request, r);
	editor_notify_key(request->editor, "downloaded", "/key", request->user.name);
	editor_notify_officers(request->editor->host, "key_downloaded", EDITOR_KEYS_PATH,
			       request->editor->hosted, NULL);
	r = editor_gate_record_first(request, "download-key", consent->approver.name);
	if (r == 0)
		r = editor_holders_record(request->editor->dir,
					  catalog_value_get_text(answer, "key"), consent->user.name,
					  &request->error);
	if (r == 0)
		r = save(request, consent->state, NULL);
	file = catalog_value_get_text(answer, "file");
	(void)snprintf(name, sizeof name, "%s-recovery-%.8s.json", request->editor->hosted,
		       catalog_value_get_text(answer, "key")); /* it fits */
	if (r == 0)
		r = editor_response_bytes(
			request, "application/json", name,
			(struct catalog_span){(const uint8_t *)file, strlen(file)});
	node_wipe_free(answer);
	return r;
}

static int take_step(struct editor_request *request, const struct consent *consent)
{
	const char *step = editor_request_field(request, "step");
	bool cancels = strcmp(step, "cancel") == 0, asks = strcmp(step, "ask") == 0;
	bool agrees =
		strcmp(step, "agree") == 0 &&
		strcmp(editor_request_field(request, "requester"), consent->requester.name) == 0;
	bool is_due =
		strcmp(step, next_step(request, consent)) == 0 && find_obstacle(request)[0] == '\0';
	int r;

	if (is_due && strcmp(step, "download") == 0)
		return download(request, consent);
	if (!cancels && !(is_due && (asks || agrees))) {
		request->status = 403;
		return render(request, consent);
	}
	r = editor_gate_record_first(request,
				     asks     ? "request-download"
				     : agrees ? "approve-download"
					      : "cancel-download",
				     consent->requester.name);
	if (r == 0)
		r = save(request, consent->state, asks ? "requester" : agrees ? "approver" : NULL);
	if (r == 0 && asks)
		editor_notify_key(request->editor, "download_requested", PATH, request->user.name);
	return r != 0 ? r : editor_response_redirect(request, NULL, PATH);
}

int editor_download_post(struct editor_request *request)
{
	struct consent consent;
	struct editor_state state;
	int r = editor_state_open(request->editor->dir, &consent_file, &state, &request->error);

	if (r == 0)
		r = open_page(request, &consent);
	consent.state = &state;
	if (r == 0)
		r = take_step(request, &consent);
	editor_state_close(&state);
	return r == 1 ? editor_response_redirect(request, NULL, "/key") : r;
}
