#include "tools/editor/member/download.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/wipe.h"
#include "tools/command/call.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/session.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/signing/custody.h"

#define PATH                    "/key/download"
#define CONSENT_FILE            "key-download.json" /* {time, requester, [approver]} */
#define CONSENT_BYTES_MAX       4096
#define CONSENT_S               ((int64_t)3 * 24 * 3600)
#define PASSPHRASE_BYTES_MIN    16 /* these two as in assets/modules/key.js */
#define PASSPHRASE_DISTINCT_MIN 8
#define PASSPHRASE_BYTES_MAX    1024

/* An account whose name is "" is absent. */
struct consent {
	struct editor_account user, requester, approver;
	int64_t time_s;
};

/* Held from reading a consent until it is used up. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

/* --- the second approver ---------------------------------------------------------------------- */

static struct catalog_value *describe(const struct editor_account *account)
{
	struct catalog_value *map = catalog_map_of("name", catalog_value_new_string(account->name));

	catalog_map_text(&map, "handle", account->handle);
	catalog_map_count(&map, "revision", (uint64_t)account->revision);
	return map;
}

static void read_person(const char *dir, const struct catalog_value *map,
			struct editor_account *ret_account)
{
	if (editor_store_read(dir, catalog_value_get_text(map, "name"), ret_account) != 0 ||
	    strcmp(ret_account->handle, catalog_value_get_text(map, "handle")) != 0 ||
	    ret_account->revision != catalog_value_get_int(map, "revision", -1))
		ret_account->name[0] = '\0';
}

/* A file that cannot be read permits nothing. */
static int load(const struct editor_request *request, struct consent *ret_consent)
{
	const char *dir = request->editor->dir;
	int fd = editor_directory_open(dir, NULL, false);
	struct catalog_value *stored = NULL;

	if (fd < 0)
		return fd;
	(void)editor_directory_load(fd, CONSENT_FILE, CONSENT_BYTES_MAX, &stored); /* or NULL */
	ret_consent->time_s = (int64_t)catalog_value_get_count(stored, "time");
	read_person(dir, catalog_value_get(stored, "requester"), &ret_consent->requester);
	read_person(dir, catalog_value_get(stored, "approver"), &ret_consent->approver);
	if (ret_consent->requester.name[0] == '\0' ||
	    llabs(time(NULL) - ret_consent->time_s) > CONSENT_S)
		ret_consent->requester.name[0] = ret_consent->approver.name[0] = '\0';
	catalog_value_free(stored);
	(void)close(fd); /* only read */
	return editor_store_read(dir, request->user.name, &ret_consent->user);
}

/* Replace the consent.  Either account may be NULL. */
static int save(struct editor_request *request, const struct editor_account *requester,
		const struct editor_account *approver)
{
	struct catalog_value *map = catalog_map_new();
	int fd = editor_directory_open(request->editor->dir, NULL, false);
	int r = fd < 0 ? fd : flock(fd, LOCK_EX) == 0 ? 0 : -errno;

	catalog_map_count(&map, "time", (uint64_t)time(NULL));
	if (requester != NULL)
		catalog_map_value(&map, "requester", describe(requester));
	if (approver != NULL)
		catalog_map_value(&map, "approver", describe(approver));
	if (r == 0)
		r = editor_directory_save(fd, CONSENT_FILE, map, CATALOG_JSON_COMPACT);
	catalog_value_free(map);
	if (fd >= 0)
		(void)close(fd); /* a directory */
	return r;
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
	r = editor_gate_record_first(request, "download-key", consent->approver.name);
	if (r == 0)
		r = save(request, NULL, NULL);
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
		r = save(request,
			 asks     ? &consent->user
			 : agrees ? &consent->requester
				  : NULL,
			 agrees ? &consent->user : NULL);
	if (r == 0 && asks)
		editor_notify_key(request->editor, "download_requested", PATH, request->user.name);
	return r != 0 ? r : editor_response_redirect(request, NULL, PATH);
}

int editor_download_post(struct editor_request *request)
{
	struct consent consent;
	int r;

	(void)pthread_mutex_lock(&mutex); /* a default mutex cannot fail */
	r = open_page(request, &consent);
	if (r == 0)
		r = take_step(request, &consent);
	(void)pthread_mutex_unlock(&mutex);
	return r == 1 ? editor_response_redirect(request, NULL, "/key") : r;
}
