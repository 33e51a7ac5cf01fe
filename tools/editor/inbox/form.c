/* tools/editor/inbox/form.c - every form has a random key.  The token of the status link is a hash
 * of that key and the fields, so a form that is sent twice leads to the same request. */
#include "tools/editor/inbox/form.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "tools/command/call.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/inbox/visit.h"

#define TOKEN_LEN 40   /* hexadecimal digits: 160 bits */
#define TITLE_MAX 1000 /* bytes of the title that a request keeps */

enum { NAME, EMAIL, INSTITUTION, COUNTRY, PURPOSE, PERIOD, FIELD_COUNT };

static const struct field {
	const char *name;
	bool is_in_report;
	const char *missing[2]; /* the error for each kind; NULL: it may be empty */
} fields[FIELD_COUNT] = {
	[NAME] = {"name", true, {NODE_WORDS("Enter your name.")}},
	[EMAIL] = {"email", true, {NODE_WORDS("Enter your email address.")}},
	[INSTITUTION] = {"institution", false, {NODE_WORDS("Enter your institution.")}},
	[COUNTRY] = {"country", false, {NODE_WORDS("Enter the country or area.")}},
	[PURPOSE] = {"purpose",
		     true,
		     {NODE_WORDS("Describe how you will use the data."),
		      NODE_WORDS("Describe the problem.")}},
	[PERIOD] = {"period", false, {NODE_WORDS("Enter how long you need the data.")}},
};

struct form {
	enum editor_inbox_kind kind;
	const char *id;
	struct catalog_value *listing; /* NULL unless the node has confirmed the id */
	char *values[FIELD_COUNT];
	const char *errors[FIELD_COUNT]; /* NODE_WORDS() texts */
};

/* Whether the council gave a tenant's name to another institution. */
static bool is_name_taken(const struct editor_request *request)
{
	const struct editor *editor = request->editor;
	struct editor_enrolment enrolment;

	return editor->hosted[0] != '\0' &&
	       editor_enrolment_read(editor->dir, editor->hosted, request->charter, &enrolment,
				     NULL) == 0 &&
	       enrolment.step == EDITOR_ENROLMENT_TAKEN;
}

/* Ask as a reader does, so that hiding rules apply.  Returns 0, -ENOENT, -EREMOTE, or as the node.
 */
static int find_listing(struct editor_request *request, struct form *form)
{
	struct catalog_value *message, *answer = NULL;
	int r;

	if (catalog_id_check(form->id) != 0)
		return -ENOENT;
	r = editor_request_check_host(request);
	if (r == -EPERM || request->has_moved || is_name_taken(request))
		return -EREMOTE;
	if (r == 0)
		r = editor_member(request->editor, request->member, &request->error);
	if (r != 0)
		return r;
	message = tools_call_request("show");
	catalog_map_text(&message, "member", request->member);
	catalog_map_text(&message, "id", form->id);
	r = editor_request_ask(request, message, &answer);
	if (r == 0 && catalog_value_type(catalog_value_get(answer, "listing")) != CATALOG_VALUE_MAP)
		r = -ENOENT; /* withdrawn */
	if (r == 0 && (form->listing = catalog_value_take(answer, "listing")) == NULL)
		r = -ENOMEM;
	catalog_value_free(answer);
	return r == CATALOG_HIDDEN_ERROR ? -ENOENT : r;
}

static void make_key(char ret_key[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_hash random;

	randombytes_buf(&random, sizeof random);
	catalog_hash_to_hex(&random, ret_key);
}

/* The key is always new, so that nobody can hand a form with a known key to another person. */
static int show(struct editor_request *request, const struct form *form)
{
	struct node_view *view = request->view, *errors = node_view_list(view, "errors");
	bool is_access = form->kind == EDITOR_INBOX_ACCESS;
	char key[CATALOG_HASH_HEX_BYTES];

	make_key(key);
	node_view_text(view, "key", key);
	node_view_text(view, "action", request->target);
	node_view_flag(view, "access", is_access);
	node_view_text(view, "dataset_id", form->listing != NULL ? form->id : "");
	node_page_text(&request->page, view, "dataset", catalog_value_get(form->listing, "title"),
		       TITLE_MAX);
	for (size_t i = 0; i < FIELD_COUNT; i++) {
		struct node_view *field = node_view_map(view, fields[i].name), *error;

		node_view_text(field, "anchor", fields[i].name);
		node_view_text(field, "value", editor_request_field(request, fields[i].name));
		if (form->errors[i] == NULL)
			continue;
		node_page_label(&request->page, field, "error", form->errors[i]);
		error = node_view_map(errors, NULL);
		node_view_text(error, "anchor", fields[i].name);
		node_page_label(&request->page, error, "message", form->errors[i]);
	}
	return editor_response_page(request, "inbox-form",
				    is_access ? NODE_WORDS("Request access")
					      : NODE_WORDS("Report a problem"));
}

/* Returns 0, -EINVAL with form->errors, -ENOMEM. */
static int read_fields(const struct editor_request *request, struct form *form)
{
	size_t total_len = 0;
	int r = 0;

	for (size_t i = 0; i < FIELD_COUNT; i++) {
		bool is_used = form->kind == EDITOR_INBOX_ACCESS || fields[i].is_in_report;
		size_t len;

		form->values[i] = editor_inbox_text_clean(
			is_used ? editor_request_field(request, fields[i].name) : "", i == PURPOSE);
		if (form->values[i] == NULL)
			return -ENOMEM;
		len = strlen(form->values[i]);
		if (len == 0)
			form->errors[i] = fields[i].missing[form->kind];
		else if (i == EMAIL && !editor_inbox_text_is_email(form->values[i]))
			form->errors[i] =
				NODE_WORDS("Enter one email address, such as data@example.org.");
		else if (i != PURPOSE && len > EDITOR_INBOX_LINE_MAX)
			form->errors[i] = NODE_WORDS("This text is too long. Shorten it.");
		if (form->errors[i] != NULL)
			r = -EINVAL;
		else
			total_len += len;
	}
	if (total_len <= EDITOR_INBOX_TEXT_MAX)
		return r;
	form->errors[PURPOSE] = NODE_WORDS("This text is too long. Shorten it.");
	return -EINVAL;
}

static void make_token(const struct editor_request *request, const struct form *form,
		       char ret_token[CATALOG_HASH_HEX_BYTES])
{
	const char *texts[3 + FIELD_COUNT] = {editor_request_field(request, "key"),
					      editor_inbox_kind_name(form->kind), form->id};
	struct catalog_span parts[3 + FIELD_COUNT];
	char key[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash hash;

	if (catalog_hash_from_hex(texts[0], &hash) != 0) {
		make_key(key);
		texts[0] = key;
	}
	for (size_t i = 0; i < 3 + FIELD_COUNT; i++) {
		const char *text = i < 3 ? texts[i] : form->values[i - 3];

		parts[i] = (struct catalog_span){(const uint8_t *)text, strlen(text) + 1};
	}
	catalog_hash_of_parts(parts, 3 + FIELD_COUNT, &hash);
	catalog_hash_to_hex(&hash, ret_token);
	ret_token[TOKEN_LEN] = '\0';
}

static int create(struct editor_request *request, const struct form *form, const char *token)
{
	const char *title = catalog_listing_text(catalog_value_get(form->listing, "title"),
						 request->page.texts, NULL);
	char *cut = strndup(title != NULL ? title : form->id, TITLE_MAX);
	char *clean = cut != NULL ? editor_inbox_text_clean(cut, false) : NULL;
	struct editor_inbox_request stored, typed = {.kind = form->kind,
						     .listing = form->id,
						     .title = clean,
						     .language = request->page.words->tag,
						     .name = form->values[NAME],
						     .email = form->values[EMAIL],
						     .purpose = form->values[PURPOSE],
						     .institution = form->values[INSTITUTION],
						     .country = form->values[COUNTRY],
						     .period = form->values[PERIOD]};
	int r = clean != NULL ? editor_inbox_create(request->editor->dir, token, &typed, &stored)
			      : -ENOMEM;

	free(cut);
	free(clean);
	if (r != 0)
		return r == -EEXIST ? 0 : r;
	editor_inbox_visit_notify(request, "new", &stored, token);
	editor_inbox_close(&stored);
	return 0;
}

/* r is the result of find_listing().  After any failure, the form comes back with its input. */
static int receive(struct editor_request *request, struct form *form, int r)
{
	struct editor_inbox_request earlier;
	char token[CATALOG_HASH_HEX_BYTES];
	int checked = read_fields(request, form);

	if (checked == -ENOMEM)
		return checked;
	if (checked == 0) {
		make_token(request, form, token);
		if (editor_inbox_find(request->editor->dir, token, &earlier) == 0) {
			editor_inbox_close(&earlier);
			return editor_inbox_visit_redirect(request, token);
		}
		if (r == 0)
			r = editor_inbox_visit_count(request);
		if (r == 0)
			r = create(request, form, token);
		if (r == 0)
			return editor_inbox_visit_redirect(request, token);
	}
	request->status = 422;
	if (r != 0)
		editor_inbox_visit_fail(request, r);
	return show(request, form);
}

/* Unlike the default page for a failure, this one does not log every visit. */
static int show_failure(struct editor_request *request, int code)
{
	request->error.text[0] = '\0'; /* it could give the reason for hiding a listing */
	if (code == -ENOENT)
		return editor_response_error(request, 404, NODE_WORDS("Page not found"),
					     NODE_WORDS("This dataset is not in the catalogue."));
	if (code == -EREMOTE)
		return editor_response_error(request, 410,
					     NODE_WORDS("This member is no longer hosted here"),
					     EDITOR_INBOX_VISIT_MOVED);
	editor_inbox_visit_fail(request, code);
	return editor_response_error(
		request, 503, NODE_WORDS("The catalogue is not available"),
		NODE_WORDS("The service is not available. Try again in a few minutes."));
}

static int handle(struct editor_request *request, enum editor_inbox_kind kind)
{
	struct form form = {.kind = kind, .id = editor_request_query(request, "id")};
	int r = find_listing(request, &form);

	if (request->is_post)
		r = receive(request, &form, r);
	else
		r = r == 0 ? show(request, &form) : show_failure(request, r);
	for (size_t i = 0; i < FIELD_COUNT; i++)
		free(form.values[i]);
	catalog_value_free(form.listing);
	return r;
}

int editor_inbox_form_access(struct editor_request *request)
{
	return handle(request, EDITOR_INBOX_ACCESS);
}

int editor_inbox_form_problem(struct editor_request *request)
{
	return handle(request, EDITOR_INBOX_PROBLEM);
}
