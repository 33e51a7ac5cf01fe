#include "tools/editor/api/tokens.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/programs.h"
#include "tools/editor/account/session.h"
#include "tools/editor/api/drafting.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"

constexpr int64_t DAY_S = 24 * 3600;
constexpr int64_t DEFAULT_LIFETIME_S = 365 * DAY_S;
constexpr int64_t WARNING_S = 30 * DAY_S;
constexpr int DAY_LEN = sizeof "2027-01-31" - 1;

static_assert(EDITOR_PROGRAM_NAME_BYTES > EDITOR_STORE_NAME_BYTES_MAX, "is checked as a user name");

static void add_rights(struct node_view *view, unsigned rights)
{
	for (size_t i = 0; i < COUNT(editor_programs_rights); i++)
		node_view_flag(view, editor_programs_rights[i], (rights & 1u << i) != 0);
}

static void add_token(struct node_view *view, const struct editor_program_token *token)
{
	static const char *const states[] = {"active", "expired", "ended"};

	node_view_text(view, "id", token->program.id);
	node_view_text(view, "name", token->program.name);
	node_view_text(view, "account", token->creator);
	node_view_text(view, "state", states[token->state]);
	add_rights(view, token->program.rights);
	editor_response_add_time(view, "expires", NODE_VIEW_DATE, token->program.expires_s);
	editor_response_add_time(view, "used", NODE_VIEW_MOMENT, token->used_s);
}

static void add_day(struct node_view *view, const char *key, int64_t time_s)
{
	char date[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds(time_s, date);
	node_view_text_n(view, key, date, DAY_LEN);
}

/* form has the values of the form for a new token. */
static int render(struct editor_request *request, const struct editor_program *form)
{
	struct node_view *list = node_view_list(request->view, "tokens");
	struct node_view *fields = node_view_map(request->view, "form");
	struct editor_program_tokens tokens;
	int r = editor_programs_list(request->editor->dir, &tokens, &request->error);

	if (r != 0)
		return r;
	for (size_t i = 0; i < tokens.count; i++)
		add_token(node_view_map(list, NULL), &tokens.items[i]);
	node_view_text(fields, "name", form->name);
	add_rights(fields, form->rights);
	add_day(fields, "expires",
		form->expires_s > 0 ? form->expires_s : time(NULL) + DEFAULT_LIFETIME_S);
	add_day(fields, "tomorrow", time(NULL) + DAY_S);
	node_view_flag(request->view, "recent", editor_session_is_fresh(request));
	return editor_response_page(request, "tokens", NODE_WORDS("Access for programs"));
}

int editor_api_tokens_show(struct editor_request *request)
{
	return render(request, &(struct editor_program){.rights = EDITOR_RIGHT_PREVIEW |
								  EDITOR_RIGHT_PUBLISH});
}

void editor_api_tokens_add_home(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "expiring_tokens");
	struct editor_program_tokens tokens;

	if (request->user.role != EDITOR_ROLE_APPROVER ||
	    editor_programs_list(request->editor->dir, &tokens, NULL) != 0)
		return; /* their own page reports a failure */
	for (size_t i = 0; i < tokens.count; i++)
		if (tokens.items[i].state == EDITOR_PROGRAM_ACTIVE &&
		    tokens.items[i].program.expires_s - time(NULL) <= WARNING_S)
			add_token(node_view_map(list, NULL), &tokens.items[i]);
}

/* --- a new token ------------------------------------------------------------------------------ */

/* The start of a day in UTC; 0 unless text is a whole date. */
static int64_t read_day(const char *text)
{
	struct tm day = {0};

	return strlen(text) == DAY_LEN && catalog_date_check(text) == 0 &&
			       strptime(text, "%F", &day) != NULL
		       ? timegm(&day)
		       : 0;
}

static void read_form(const struct editor_request *request, struct editor_program *ret_program)
{
	const char *right;

	*ret_program = (struct editor_program){
		.expires_s = read_day(editor_request_field(request, "expires"))};
	editor_session_trim_name(editor_request_field(request, "name"), ret_program->name);
	for (size_t i = 0; (right = editor_fields_at(&request->form, "rights", i)) != NULL; i++)
		for (size_t bit = 0; bit < COUNT(editor_programs_rights); bit++)
			if (strcmp(right, editor_programs_rights[bit]) == 0)
				ret_program->rights |= 1u << bit;
}

static int refuse(struct editor_request *request, const struct editor_program *program,
		  const char *field, const char *problem)
{
	editor_session_add_problem(request, field, problem);
	return render(request, program);
}

/* No token exists unrecorded.  Nobody knows this one yet, so it does no harm if it stays. */
static int record(struct editor_request *request, struct editor_program *program)
{
	int r = editor_gate_record_first(request, "token-create", program->name);

	if (r != 0)
		(void)editor_programs_remove(request->editor->dir, program->id, program, NULL);
	return r;
}

int editor_api_tokens_create(struct editor_request *request)
{
	char text[NODE_TOKENS_TEXT_BYTES];
	struct editor_program program;
	struct editor_account creator;
	int r = editor_store_read(request->editor->dir, request->user.name, &creator);

	if (r != 0)
		return r;
	read_form(request, &program);
	/* An unattended browser must not be enough to obtain lasting access. */
	if (!creator.is_proxy && !editor_session_is_recent(request, &creator))
		return refuse(request, &program, "again",
			      NODE_WORDS("Sign in again to make this change."));
	if (!editor_store_is_name(program.name))
		return refuse(request, &program, "name",
			      NODE_WORDS("Enter a short name for the token."));
	if (program.rights == 0)
		return refuse(request, &program, "rights",
			      NODE_WORDS("Select at least one right."));
	if (program.expires_s <= time(NULL))
		return refuse(request, &program, "expires",
			      NODE_WORDS("Enter a date in the future."));
	if ((program.rights & EDITOR_RIGHT_REQUESTS) != 0 &&
	    !editor_store_decides_requests(&creator))
		return node_error_set(
			&request->error, -EPERM,
			"your account cannot decide requests, so its tokens cannot either");
	r = editor_programs_add(request->editor->dir, &creator, &program, text, &request->error);
	if (r == -EEXIST)
		return refuse(request, &program, "name",
			      NODE_WORDS("Another token has this name."));
	if (r == -EMLINK)
		return refuse(
			request, &program, "tokens",
			NODE_WORDS(
				"There are too many tokens. Revoke one that you no longer need."));
	if (r == 0 && (r = record(request, &program)) == 0) {
		editor_notify_token(request->editor, false, program.name, creator.name);
		node_view_text(request->view, "name", program.name);
		node_view_text(request->view, "secret", text);
		node_view_text(request->view, "url", request->editor->url);
		r = editor_response_page(request, "tokens-new", NODE_WORDS("Access for programs"));
	}
	sodium_memzero(text, sizeof text);
	return r;
}

int editor_api_tokens_revoke(struct editor_request *request)
{
	struct editor_program program;
	int r = editor_programs_remove(request->editor->dir, editor_request_field(request, "id"),
				       &program, &request->error);

	if (r == 0) {
		editor_gate_note(request, "token-revoke", NULL, program.name);
		r = editor_api_draft_discard_all(request, program.id);
	}
	return r != 0 && r != -ENOENT
		       ? r
		       : editor_response_redirect(request, NODE_WORDS("The token no longer works."),
						  "/settings/tokens");
}

int editor_api_tokens_describe(struct editor_request *request)
{
	const struct editor_program *program = &request->user.program;
	struct catalog_value *answer;
	int r = editor_request_check_query(request, "");

	if (r != 0)
		return r;
	answer = catalog_map_new();
	catalog_map_text(&answer, "name", program->name);
	catalog_map_text(&answer, "member", request->member);
	catalog_map_text(&answer, "creator", request->user.name);
	catalog_map_value(&answer, "rights", editor_programs_name_rights(program->rights));
	catalog_map_time(&answer, "expires", program->expires_s);
	return editor_response_json(request, 200, answer);
}
