#include "tools/editor/hosted/module.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/join.h"
#include "tools/command/call.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/hosted/exposure.h"
#include "tools/editor/hosted/holders.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/custody.h"
#include "tools/editor/signing/first_title.h"
#include "tools/editor/signing/module.h"
#include "tools/editor/signing/policy.h"
#include "tools/editor/signing/state.h"

#define REFRESH_S         "30"
#define DOWNLOAD_NOTICE_S ((int64_t)30 * 24 * 3600)

/* --- pages ------------------------------------------------------------------------------------ */

static int fail_file(struct editor_request *request, int r)
{
	return node_error_set(&request->error, r == -ENOSPC || r == -EDQUOT ? r : -EIO,
			      "cannot use the files in %s: %s", request->editor->dir,
			      node_error_words(r));
}

/* The node's own member has none of these pages. */
static int load(struct editor_request *request, struct editor_enrolment *ret_enrolment)
{
	const struct editor *editor = request->editor;
	int r;

	*ret_enrolment = (struct editor_enrolment){0};
	if (editor->hosted[0] == '\0')
		return -ENOENT;
	r = editor_enrolment_read(editor->dir, editor->hosted, request->charter, ret_enrolment,
				  NULL);
	return r == 0 ? 0 : fail_file(request, r);
}

/* The node learns of a lost key from the member's signed details, which a newcomer lacks. */
static bool has_lost_first_key(struct editor_request *request,
			       const struct editor_enrolment *enrolment,
			       const struct editor_custody *custody)
{
	const struct catalog_member *member = enrolment->member;
	const struct node_error earlier = request->error;
	const char *dir = request->editor->dir;
	struct catalog_value *state = NULL;
	bool is_lost;

	if (member == NULL)
		return !custody->keeps_requested &&
		       editor_enrolment_was_kept(dir, &enrolment->applicant.key);
	is_lost = !custody->is_kept && editor_enrolment_was_kept(dir, &member->key) &&
		  editor_signing_ask(request, catalog_map_new(), &state) == 0 &&
		  catalog_value_get_count(state, "size") == 0;
	request->error = earlier;
	catalog_value_free(state);
	return is_lost;
}

static int read_custody(struct editor_request *request, struct editor_enrolment *ret_enrolment,
			struct editor_custody *ret_custody)
{
	int r = load(request, ret_enrolment);
	const struct editor_holders holders = {.enrolment = *ret_enrolment};

	return r != 0 ? r
		      : editor_custody_read(request->editor, request->editor->hosted,
					    editor_holders_requested(&holders).hex, ret_custody,
					    &request->error);
}

/* Also add "kept_request", "key_lost", "offered", "downloaded" and "file_was_used" to the view. */
static int load_custody(struct editor_request *request, struct editor_enrolment *ret_enrolment,
			struct editor_custody *ret_custody)
{
	struct editor_holders holders = {.dir = request->editor->dir, .charter = request->charter};
	const struct catalog_member *member;
	int r = read_custody(request, ret_enrolment, ret_custody);

	member = ret_enrolment->member;
	/* A restore or release 0.11.0 can forget the request for a key that the host keeps. */
	if (r == 0 && member != NULL && ret_enrolment->step == EDITOR_ENROLMENT_TAKEN &&
	    ret_custody->is_kept && strcmp(member->title, ret_enrolment->applicant.title) == 0 &&
	    editor_enrolment_note_key(holders.dir, &member->key, true) == 0)
		r = read_custody(request, ret_enrolment, ret_custody);
	if (r != 0)
		return r;
	if (ret_enrolment->step == EDITOR_ENROLMENT_TAKEN) { /* it is another institution's */
		*ret_custody = (struct editor_custody){0};
	} else if (has_lost_first_key(request, ret_enrolment, ret_custody)) {
		ret_custody->is_lost = ret_custody->is_kept = true;
		ret_custody->keeps_requested |= member == NULL;
	}
	holders.enrolment = *ret_enrolment;
	node_view_flag(request->view, "kept_request", ret_custody->keeps_requested);
	node_view_flag(request->view, "key_lost", ret_custody->is_lost);
	node_view_flag(request->view, "offered", ret_custody->is_offered);
	node_view_flag(request->view, "file_was_used",
		       !ret_custody->is_kept && editor_holders_was_downloaded(&holders));
	editor_response_add_time(request->view, "downloaded", NODE_VIEW_DATE,
				 ret_custody->downloaded_s);
	return 0;
}

/* Returns 1 if an open motion admits the requested key, and then adds "voting" to the view. */
static int add_vote(struct editor_request *request, const struct editor_enrolment *enrolment)
{
	struct catalog_value *council = NULL;
	int r;

	if (enrolment->step != EDITOR_ENROLMENT_WAITING)
		return 0;
	r = editor_custody_call(request->editor, tools_call_request("council"), NULL, &council,
				&request->error);
	if (r == 0)
		r = editor_enrolment_find_motion(
			    council, editor_enrolment_key_text(&enrolment->applicant.key).hex) !=
		    NULL;
	node_view_flag(request->view, "voting", r == 1);
	catalog_value_free(council);
	return r;
}

static bool is_for_applicants(const char *path)
{
	static const char *const pages[] = {"/",          "/listings",    "/listing/new",
					    "/upload",    "/workbook",    "/workbook/template",
					    "/world.svg", "/listing/file"};
	static const char *const publishing[] = {"/publish", "/sign", "/stop", "/receipt"};

	if (strncmp(path, "/colleagues", 11) == 0)
		return true;
	if (strncmp(path, "/drafts", 7) == 0)
		return !catalog_one_of_texts(strrchr(path, '/'), publishing,
					     sizeof publishing / sizeof *publishing);
	return catalog_one_of_texts(path, pages, sizeof pages / sizeof *pages);
}

static bool is_barred(const struct editor_enrolment *enrolment)
{
	return enrolment->step >= EDITOR_ENROLMENT_ADMITTED &&
	       enrolment->member->standing != CATALOG_STANDING_MEMBER;
}

bool editor_hosted_permits(struct editor_request *request)
{
	struct editor_enrolment enrolment;
	bool is_waiting;

	if (load(request, &enrolment) != 0)
		return false; /* /key reports the error */
	node_view_flag(request->view, "will_announce_inbox",
		       enrolment.step != EDITOR_ENROLMENT_MEMBER && !request->has_begun &&
			       editor_signing_inbox(request->editor) != NULL);
	if (enrolment.step >= EDITOR_ENROLMENT_ADMITTED)
		return true;
	is_waiting = enrolment.step == EDITOR_ENROLMENT_WAITING;
	node_view_text(request->view, "applicant", enrolment.applicant.title);
	node_view_flag(request->view, "awaits_admission", is_waiting);
	node_view_flag(request->view, "no_menu", !is_waiting);
	return is_waiting && is_for_applicants(request->route->path);
}

bool editor_hosted_is_applicant(const struct editor_request *request)
{
	return request->editor->hosted[0] != '\0' &&
	       catalog_charter_member_named(request->charter, request->editor->hosted) == NULL;
}

bool editor_hosted_is_member(struct editor_request *request)
{
	struct editor_enrolment enrolment;

	return load(request, &enrolment) == 0 && enrolment.step >= EDITOR_ENROLMENT_ADMITTED;
}

bool editor_hosted_has_decision(struct editor_request *request)
{
	struct editor_enrolment enrolment;

	return request->user.role == EDITOR_ROLE_APPROVER && load(request, &enrolment) == 0 &&
	       enrolment.step == EDITOR_ENROLMENT_ADMITTED && !is_barred(&enrolment) &&
	       !request->has_begun;
}

static void add_key(struct node_view *parent, const char *name, const struct catalog_key *key)
{
	struct editor_enrolment_key_text text = editor_enrolment_key_text(key);
	struct node_view *view = node_view_map(parent, name);

	node_view_text(view, "hex", text.hex);
	node_view_text(view, "fingerprint", text.fingerprint);
}

int editor_hosted_add_key_check(struct editor_request *request)
{
	char federation[CATALOG_HASH_HEX_BYTES];
	struct editor_enrolment enrolment;
	struct editor_custody custody;
	struct node_view *view;

	if (load_custody(request, &enrolment, &custody) != 0 || enrolment.member == NULL)
		return 0; /* /key reports an error */
	editor_exposure_add(request);
	node_view_flag(request->view, "recent_download",
		       time(NULL) - custody.downloaded_s < DOWNLOAD_NOTICE_S);
	if (custody.is_kept || is_barred(&enrolment) || request->has_moved ||
	    request->user.role != EDITOR_ROLE_APPROVER)
		return 0;
	view = node_view_map(request->view, "key_check");
	catalog_hash_to_hex(catalog_charter_federation(request->charter), federation);
	node_view_text(view, "federation", federation);
	add_key(view, "key", &enrolment.member->key);
	return 0;
}

int editor_hosted_render(struct editor_request *request, const struct editor_enrolment *enrolment,
			 const char *template, const char *title)
{
	const struct catalog_member *member =
		enrolment->member != NULL ? enrolment->member : &enrolment->applicant;
	struct node_view *view = request->view;
	char federation[CATALOG_HASH_HEX_BYTES];
	int r = editor_signing_allow(request);

	catalog_hash_to_hex(catalog_charter_federation(request->charter), federation);
	node_view_text(view, "federation", federation);
	node_view_text(view, "name", request->editor->hosted);
	node_view_text(view, "title", member->title);
	node_view_text(view, "country", enrolment->applicant.country);
	node_view_text(view, "sector", enrolment->applicant.sector);
	node_view_flag(view, "joining", enrolment->member == NULL);
	node_view_flag(view, "taken", enrolment->step == EDITOR_ENROLMENT_TAKEN);
	if (enrolment->step >= EDITOR_ENROLMENT_WAITING)
		add_key(view, "key", &member->key);
	if (enrolment->has_next_key)
		add_key(view, "next_key", &enrolment->next_key);
	return r != 0 ? r : editor_response_page(request, template, title);
}

static int show_key(struct editor_request *request)
{
	char hash[CATALOG_HASH_HEX_BYTES];
	struct editor_enrolment enrolment;
	struct editor_custody custody;
	int r = load_custody(request, &enrolment, &custody);

	if (r != 0)
		return r;
	if (enrolment.step == EDITOR_ENROLMENT_INVITED &&
	    request->user.role == EDITOR_ROLE_APPROVER)
		return editor_response_redirect(request, NULL, "/key/new");
	switch (enrolment.step) {
	case EDITOR_ENROLMENT_UNINVITED:
	case EDITOR_ENROLMENT_INVITED:
	case EDITOR_ENROLMENT_WAITING:
		node_view_flag(request->view, "has_applied",
			       editor_enrolment_has_owner(request->editor->dir));
		r = add_vote(request, &enrolment);
		if (r >= 0)
			r = editor_response_header(request, "Refresh", REFRESH_S);
		return r != 0 ? r
			      : editor_hosted_render(request, &enrolment, "key-waiting",
						     NODE_WORDS("Waiting for admission"));
	case EDITOR_ENROLMENT_TAKEN:
		if (enrolment.has_request)
			add_key(request->view, "requested", &enrolment.applicant.key);
		return editor_hosted_render(request, &enrolment, "key-taken",
					    NODE_WORDS("The council admitted another key"));
	case EDITOR_ENROLMENT_ADMITTED:
		if (editor_hosted_has_decision(request))
			return editor_hosted_render(request, &enrolment,
						    custody.is_kept ? "key-kept-admitted"
								    : "key-admitted",
						    NODE_WORDS("You are now a member"));
		break;
	case EDITOR_ENROLMENT_MEMBER: break;
	}
	editor_exposure_add(request);
	editor_agreement_add(request, "key");
	editor_signing_hash(hash);
	node_view_text(request->view, "signer_hash", hash);
	return editor_hosted_render(request, &enrolment, custody.is_kept ? "key-kept" : "key",
				    NODE_WORDS("Key"));
}

static int show_new(struct editor_request *request)
{
	struct editor_enrolment enrolment;
	struct editor_custody custody;
	int r = load_custody(request, &enrolment, &custody);

	if (r == 0)
		r = add_vote(request, &enrolment);
	if (r < 0)
		return r;
	if (r == 1 || enrolment.step == EDITOR_ENROLMENT_UNINVITED ||
	    enrolment.step == EDITOR_ENROLMENT_TAKEN)
		return editor_response_redirect(request, NULL, "/key");
	if (enrolment.has_next_key && editor_request_query(request, "after")[0] != '\0')
		return show_key(request); /* the replacement has begun already */
	editor_exposure_add(request);
	node_view_flag(request->view, "is_replacing", true);
	if (enrolment.step == EDITOR_ENROLMENT_INVITED) {
		struct catalog_value *entry =
			editor_first_title_entry(request, request->editor->hosted);

		node_view_text(request->view, "short_name", request->editor->hosted);
		node_view_copy(request->view, entry, "wanted_name");
		catalog_value_free(entry);
	}
	if (custody.is_offered && editor_request_query(request, "keeper")[0] == '\0')
		return editor_hosted_render(request, &enrolment, "key-choice",
					    NODE_WORDS("Choose who keeps your key"));
	return editor_hosted_render(request, &enrolment, "key-new",
				    enrolment.member == NULL ? NODE_WORDS("Create your key")
							     : NODE_WORDS("Replace the key"));
}

static int show_open(struct editor_request *request)
{
	struct editor_enrolment enrolment;
	struct editor_custody custody;
	int r = load_custody(request, &enrolment, &custody);

	if (r != 0)
		return r;
	if (enrolment.step < EDITOR_ENROLMENT_WAITING)
		return editor_response_redirect(request, NULL, "/key/new");
	if (custody.keeps_requested && enrolment.member == NULL)
		return editor_response_redirect(request, NULL, "/key");
	/* Every new approver arrives here, but needs no file for a kept key. */
	if (custody.is_kept && editor_request_query(request, "end")[0] == '\0')
		return editor_response_redirect(request, NULL, "/");
	node_view_flag(request->view, "ends_custody", custody.is_kept);
	node_view_text(request->view, "next", editor_request_query(request, "next"));
	return editor_hosted_render(request, &enrolment, "key-open",
				    NODE_WORDS("Open your recovery file"));
}

/* --- forms ------------------------------------------------------------------------------------ */

/* Record an action that has been carried out.  The gate logs a failure. */
static void audit(struct editor_request *request, const char *action, const struct catalog_key *key)
{
	struct editor_enrolment_key_text text = editor_enrolment_key_text(key);

	(void)editor_gate_record(request->editor,
				 &(struct editor_audit_event){.action = action,
							      .user = request->user.name,
							      .client = request->peer,
							      .detail = text.fingerprint});
}

static bool chooses_custody(const struct editor_request *request)
{
	return strcmp(editor_request_field(request, "keeper"), "host") == 0;
}

/* Have the node create a kept key, and copy one field of its answer. */
static int create_key(struct editor_request *request, const char *field, char *ret_text,
		      size_t room_len)
{
	struct catalog_value *message, *answer = NULL;
	struct editor_enrolment enrolment;
	struct editor_custody custody;
	int r = load_custody(request, &enrolment, &custody);

	if (r != 0)
		return r;
	if (enrolment.step == EDITOR_ENROLMENT_UNINVITED ||
	    enrolment.step == EDITOR_ENROLMENT_TAKEN)
		return -ESTALE;
	if (enrolment.member != NULL && custody.keeps_requested) { /* after a double click */
		(void)snprintf(ret_text, room_len, "%s",
			       editor_enrolment_key_text(&enrolment.next_key).hex);
		return 0;
	}
	message = tools_call_request("custody-create");
	if (enrolment.member == NULL) {
		catalog_map_text(&message, "title", enrolment.applicant.title);
		catalog_map_text(&message, "country", enrolment.applicant.country);
		catalog_map_text(&message, "sector", enrolment.applicant.sector);
		/* The council may still have a request of the name's previous owner. */
		catalog_map_bool(&message, "fresh",
				 editor_enrolment_had_owner(request->editor->node_dir,
							    request->editor->hosted));
	}
	r = editor_custody_ask(request, message, &answer);
	(void)snprintf(ret_text, room_len, "%s",
		       catalog_value_get_text(answer, field)); /* it fits */
	catalog_value_free(answer);
	return r;
}

static int take_request(struct editor_request *request)
{
	const char *text = editor_request_field(request, "request");
	char created[2 * CATALOG_JOIN_BYTES_MAX];
	struct editor_enrolment enrolment;
	struct editor_custody custody;
	struct catalog_key key;
	int r = load_custody(request, &enrolment, &custody);

	if (r == 0)
		r = add_vote(request, &enrolment);
	if (r == 1)
		return editor_response_error(
			request, 409, NODE_WORDS("Nothing was changed"),
			NODE_WORDS(
				"The council is voting on your key, so you cannot change it now. "
				"You can replace it after the vote."));
	if (r != 0)
		return r;
	if (chooses_custody(request)) {
		r = enrolment.member == NULL
			    ? create_key(request, "request", created, sizeof created)
			    : -ESTALE;
		if (r != 0)
			return editor_custody_refuse(request, r);
		text = created;
	}
	r = enrolment.step == EDITOR_ENROLMENT_ADMITTED
		    ? -ESTALE
		    : editor_enrolment_request(
			      request->editor->dir, request->charter,
			      (struct catalog_span){(const uint8_t *)text, strlen(text)},
			      chooses_custody(request), &key);
	if (r == -ESTALE)
		return node_error_set(&request->error, r,
				      "the join request does not match an open invitation");
	if (r == -EBADMSG || r == -E2BIG || r == -EPROTO || r == -EKEYREJECTED)
		return node_error_set(&request->error, -EBADMSG,
				      "the join request is damaged or for another federation");
	if (r != 0)
		return fail_file(request, r);
	audit(request, "request-admission", &key);
	return editor_response_redirect(request, NULL, "/key");
}

/* "" is the key of zeros. */
static int parse_key(const char *hex, struct catalog_key *ret_key)
{
	struct catalog_hash bytes = {0};
	int r = hex[0] != '\0' && catalog_hash_from_hex(hex, &bytes) != 0 ? -EBADMSG : 0;

	memcpy(ret_key->bytes, bytes.bytes, sizeof ret_key->bytes);
	return r;
}

/* wanted is a key of signing/agreement.h, or NULL to stop asking.  Returns as a handler. */
static int set_next_key(struct editor_request *request, const struct editor_enrolment *enrolment,
			const struct catalog_value *wanted, bool *ret_is_new)
{
	const char *hex = catalog_value_get_text(wanted, "key");
	char created[CATALOG_HASH_HEX_BYTES];
	struct catalog_key key;
	int r;

	if (catalog_value_get(wanted, "keeper") != NULL) {
		r = create_key(request, "key", created, sizeof created);
		if (r != 0)
			return editor_custody_refuse(request, r);
		hex = created;
	}
	r = parse_key(hex, &key);
	if (r != 0)
		return r;
	if (editor_enrolment_had_key(request->charter, enrolment->member, &key) ||
	    editor_holders_is_exposed(request->editor->dir, &key))
		return editor_response_error(
			request, 409, NODE_WORDS("This key is not new"),
			NODE_WORDS("Your institution has used it before. Go back and create a new "
				   "key."));
	if (enrolment->step != EDITOR_ENROLMENT_TAKEN)
		r = editor_enrolment_finish(request->editor->dir);
	if (r == 0)
		r = editor_enrolment_set_next_key(request->editor->dir,
						  hex[0] != '\0' ? &key : NULL);
	if (r != 0)
		return fail_file(request, r);
	if (hex[0] != '\0')
		audit(request, "request-key", &key);
	else if (enrolment->has_next_key)
		audit(request, "cancel-key", &enrolment->next_key);
	if (wanted != NULL)
		editor_agreement_end(request, "key", wanted);
	*ret_is_new = hex[0] != '\0' && enrolment->step != EDITOR_ENROLMENT_TAKEN &&
		      memcmp(&key, &enrolment->next_key, sizeof key) != 0;
	return editor_response_redirect(request, NULL, "/key");
}

int editor_hosted_take_next_key(struct editor_request *request, editor_agreement_notify *notify,
				bool *ret_is_new)
{
	const char *hex = editor_request_field(request, "key");
	struct catalog_value *wanted, *due = NULL;
	struct editor_enrolment enrolment;
	struct catalog_key key;
	int r = load(request, &enrolment);

	if (r == 0)
		r = enrolment.member != NULL ? parse_key(hex, &key) : -ESTALE;
	if (r != 0)
		return r;
	if (hex[0] == '\0' && !chooses_custody(request) && !editor_agreement_is_decision(request))
		return set_next_key(request, &enrolment, NULL, ret_is_new);
	wanted = catalog_map_new();
	if (chooses_custody(request)) {
		catalog_map_text(&wanted, "keeper", "host");
	} else {
		catalog_map_text(&wanted, "key", editor_enrolment_key_text(&key).hex);
		catalog_map_text(&wanted, "fingerprint",
				 editor_enrolment_key_text(&key).fingerprint);
	}
	r = wanted != NULL ? editor_agreement_step(request, "key", wanted, notify, &due) : -ENOMEM;
	if (r == 0)
		r = due != NULL ? set_next_key(request, &enrolment, due, ret_is_new)
				: editor_agreement_redirect(request, "key");
	catalog_value_free(wanted);
	catalog_value_free(due);
	return r;
}

/* A join request that is signed with the admitted key shows that the member is this applicant. */
static bool proves_key(struct editor_request *request, const struct catalog_member *member)
{
	const char *text = editor_request_field(request, "request");
	struct catalog_key key;

	return editor_enrolment_request(request->editor->dir, request->charter,
					(struct catalog_span){(const uint8_t *)text, strlen(text)},
					false, &key) == 0 &&
	       editor_enrolment_had_key(request->charter, member, &key);
}

/* Sign the first details with a kept key.  After a failure, the first draft does so. */
static void announce_host(struct editor_request *request)
{
	struct catalog_value *message = editor_custody_first_details(request);

	if (message == NULL)
		message = tools_call_request("custody-sign");
	if (editor_custody_ask(request, message, NULL) == 0)
		editor_gate_note(request, "member-details", NULL, "host, custody");
}

/* The user has seen the admission, or has opened the recovery file. */
static int finish(struct editor_request *request)
{
	bool has_opened = editor_request_field(request, "opened")[0] != '\0';
	struct editor_enrolment enrolment;
	struct editor_custody custody;
	int r = load_custody(request, &enrolment, &custody);

	if (r != 0)
		return r;
	if (enrolment.member == NULL ||
	    (enrolment.step == EDITOR_ENROLMENT_TAKEN && !proves_key(request, enrolment.member)))
		return editor_response_redirect(request, NULL, "/key");
	if (custody.is_kept && enrolment.step == EDITOR_ENROLMENT_ADMITTED)
		announce_host(request);
	/* The next key may be known only from the request, which is now deleted. */
	r = editor_enrolment_set_next_key(request->editor->dir,
					  enrolment.has_next_key ? &enrolment.next_key : NULL);
	if (r == 0)
		r = editor_enrolment_finish(request->editor->dir);
	if (r != 0)
		return fail_file(request, r);
	if (has_opened)
		audit(request, "open-recovery-file", &enrolment.member->key);
	return editor_response_return(
		request, has_opened ? NODE_WORDS("This browser now has the key.") : NULL,
		editor_request_field(request, "next"));
}

static const struct editor_route routes[] = {
	{"GET", "/key", EDITOR_ROLE_EDITOR, 0, show_key, NULL},
	{"GET", "/key/new", EDITOR_ROLE_APPROVER, 0, show_new, NULL},
	{"GET", "/key/open", EDITOR_ROLE_APPROVER, 0, show_open, NULL},
	{"POST", "/key/join", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, take_request,
	 "request-admission" EDITOR_SECOND("the officer who proposes the admission")},
	{"POST", "/key/ready", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, finish,
	 "member-details open-recovery-file" EDITOR_NO_SECOND(
		 "the first batch has only the values that the host chooses")},
	{0},
};

const struct editor_module editor_hosted_module = {routes, NULL, NULL};
