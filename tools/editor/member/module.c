/* tools/editor/member/module.c - the form repeats the values that it was loaded with, and only the
 * fields that differ from them are sent.  Saving therefore keeps what others changed meanwhile. */
#include "tools/editor/member/module.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/language_tag.h"
#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/model/entry.h"
#include "node/answer/details.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/agreement.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/member/download.h"
#include "tools/editor/member/hosted.h"
#include "tools/editor/member/site.h"
#include "tools/editor/signing/custody.h"
#include "tools/editor/signing/first_title.h"
#include "tools/editor/signing/page.h"

#define TEXTS_MAX (CATALOG_DETAILS_LANGUAGES_MAX + 1) /* with the one that is being added */

/* An input of the form.  All texts are borrowed. */
struct input {
	const char *key, *tag; /* tag is NULL except for a description */
	const char *value, *old;
	const char *error; /* a NODE_WORDS() text, or NULL */
};

enum field { OTHER_TITLE, CONTACT, HOMEPAGE, PLACE, CITY, INBOX, LOGO, COLOUR, SITE, FIELDS };

static const struct {
	const char *key, *error;
	const char *(*complete)(const char *text,
				char room[EDITOR_MEMBER_SITE_BYTES]); /* or NULL */
} fields[FIELDS] = {
	[OTHER_TITLE] = {"other_title", NODE_WORDS("This text is too long."), NULL},
	[CONTACT] = {"contact", NODE_WORDS("Enter one email address, such as data@example.org."),
		     NULL},
	[HOMEPAGE] = {"homepage",
		      NODE_WORDS("Enter a web address, such as https://example.org/data."),
		      editor_member_site_url},
	[PLACE] = {"place", NODE_WORDS("Select a country."), NULL},
	[CITY] = {"city", NODE_WORDS("This text is too long."), NULL},
	[INBOX] = {"inbox",
		   NODE_WORDS("Enter a web address without ? or #, such as "
			      "https://requests.example.org."),
		   editor_member_site_url},
	[LOGO] = {"logo",
		  NODE_WORDS("This image is too large or cannot be read. Choose a PNG, "
			     "JPEG, WebP or SVG file of at most 20 MB."),
		  NULL},
	[COLOUR] = {"colour", NODE_WORDS("Enter a colour with six digits, such as #17468f."),
		    editor_member_site_colour},
	[SITE] = {"site", NODE_WORDS("Enter a domain without a path, such as data.example.org."),
		  editor_member_site_origin},
};

/* The last description is the one that can be added. */
struct form {
	struct input inputs[FIELDS], texts[TEXTS_MAX];
	char completed[FIELDS][EDITOR_MEMBER_SITE_BYTES];
	char first_title[EDITOR_FIRST_TITLE_BYTES];
	size_t text_count;
	bool applications, old_applications;      /* only of the node's own member */
	int64_t interval_days, old_interval_days; /* only of a hosted member */
};

/* --- showing ---------------------------------------------------------------------------------- */

static void add_input(struct editor_request *request, struct node_view *view,
		      struct node_view *errors, const struct input *input, const char *anchor)
{
	const char *message =
		input->error != NULL ? editor_request_words(request, input->error) : "";

	node_view_text(view, "anchor", anchor);
	node_view_text(view, "value", input->value);
	node_view_text(view, "old", input->old);
	node_view_text(view, "error", message);
	if (input->error == NULL)
		return;
	view = node_view_map(errors, NULL);
	node_view_text(view, "anchor", anchor);
	node_view_text(view, "message", message);
}

static void add_text(struct editor_request *request, struct node_view *view,
		     struct node_view *errors, const struct input *input, size_t position)
{
	char anchor[32], room[NODE_LOCALE_NAME_BYTES];
	bool has_language;

	assert(input->tag != NULL);
	has_language = catalog_language_tag_is_valid(input->tag) && strcmp(input->tag, "und") != 0;
	(void)snprintf(anchor, sizeof anchor, "description-%zu", position); /* it fits */
	add_input(request, view, errors, input, anchor);
	node_view_text(view, "tag", input->tag);
	node_page_lang(view, has_language ? input->tag : NULL);
	node_view_text(view, "language",
		       has_language
			       ? editor_form_choices_name(&request->page, CATALOG_PROPERTY_LANGUAGE,
							  input->tag, room)
			       : "");
}

static void add_intervals(struct node_view *view, const struct form *form)
{
	static const int64_t usual[] = {7, 30, CATALOG_DETAILS_INTERVAL_DAYS, 180, 365, 730};
	struct node_view *options = node_view_list(view, "options");

	node_view_print(view, "old", "%" PRId64, form->old_interval_days);
	for (int64_t days = 1, i = 0; days <= CATALOG_DETAILS_INTERVAL_DAYS_MAX; days++) {
		bool is_usual = (size_t)i < sizeof usual / sizeof *usual && usual[i] == days;
		struct node_view *option;

		i += is_usual;
		if (!is_usual && days != form->interval_days && days != form->old_interval_days)
			continue;
		option = node_view_map(options, NULL);
		node_view_number(option, "count", days);
		node_view_print(option, "value", "%" PRId64, days);
		node_view_flag(option, "selected", days == form->interval_days);
	}
}

static void add_place(struct editor_request *request, struct node_view *errors,
		      const struct form *form)
{
	struct catalog_value *code = catalog_value_new_string(form->inputs[PLACE].value);
	struct node_view *view = node_view_map(request->view, "place");

	add_input(request, view, errors, &form->inputs[PLACE], "place");
	editor_form_choices_add(&request->page, view, CATALOG_PROPERTY_COUNTRY,
				form->inputs[PLACE].value[0] != '\0' ? code : NULL);
	catalog_value_free(code);
}

static bool is_loopback_url(const char *url)
{
	static const struct node_socket_address loopback = {.host = "127.0.0.1"};
	const char *start = strstr(url, "://");
	char host[NODE_CONFIG_URL_BYTES];

	if (start == NULL)
		return false;
	start += 3;
	(void)snprintf(host, sizeof host, "%.*s", (int)strcspn(start, "/"), start); /* it fits */
	return node_http_request_host(host, &loopback);
}

/* Compare the announced URL with that of the running inbox. */
static void add_inbox(struct editor_request *request, struct node_view *errors,
		      const struct input *input)
{
	const struct editor_settings *settings = &request->editor->settings;
	const char *running = settings->inbox_listen.host[0] != '\0' ? settings->inbox_url : "";
	size_t len = strlen(input->old);
	struct node_view *view;

	if (request->has_moved)
		return;
	while (len > 0 && input->old[len - 1] == '/')
		len--;
	view = node_view_map(request->view, "inbox");
	add_input(request, view, errors, input, "inbox");
	node_view_text(view, "running", running);
	node_view_flag(view, "local", is_loopback_url(running));
	node_view_flag(view, "differs",
		       strlen(running) != len || strncmp(running, input->old, len) != 0);
}

static int show_form(struct editor_request *request, const struct form *form)
{
	struct node_view *root = request->view, *errors = node_view_list(root, "errors");
	struct node_view *texts = node_view_list(root, "texts");
	struct node_view *added = node_view_map(root, "added");
	size_t last = form->text_count - 1;
	struct catalog_value *language = catalog_value_new_string(form->texts[last].tag);

	if (language == NULL)
		return -ENOMEM;
	node_view_flag(root, "applications", form->applications);
	node_view_flag(root, "old_applications", form->old_applications);
	if (request->editor->hosted[0] != '\0')
		add_intervals(node_view_map(root, "interval"), form);
	for (enum field i = 0; i < FIELDS; i++) {
		if (i == INBOX)
			add_inbox(request, errors, &form->inputs[i]);
		else if (i == PLACE)
			add_place(request, errors, form);
		else
			add_input(request, node_view_map(root, fields[i].key), errors,
				  &form->inputs[i], fields[i].key);
	}
	for (size_t i = 0; i <= last; i++)
		add_text(request, i < last ? node_view_map(texts, NULL) : added, errors,
			 &form->texts[i], i);
	editor_form_choices_add(&request->page, added, CATALOG_PROPERTY_LANGUAGE,
				form->texts[last].tag[0] != '\0' ? language : NULL);
	catalog_value_free(language);
	editor_member_site_add(request, form->inputs[SITE].old);
	editor_agreement_add(request, NULL);
	editor_response_warn_rotation(request);
	return editor_response_page(request, "member-details", NODE_WORDS("Member details"));
}

static struct input stored(const char *key, const char *tag, const struct catalog_value *map)
{
	const char *text = catalog_value_get_text(map, tag != NULL ? tag : key);

	return (struct input){.key = key, .tag = tag, .value = text, .old = text};
}

static int show_details(struct editor_request *request)
{
	struct catalog_value *answer = NULL, *logo = NULL;
	int r = editor_request_ask(
		request, catalog_map_of("op", catalog_value_new_string("member")), &answer);
	const struct catalog_value *details = catalog_value_get(answer, "details");
	const struct catalog_value *texts = catalog_value_get(details, "description");
	struct form form = {0};

	if (r != 0)
		return r;
	(void)editor_request_ask(request,
				 catalog_map_of("op", catalog_value_new_string("member-logo")),
				 &logo); /* or there is none */
	for (enum field i = 0; i < FIELDS; i++)
		form.inputs[i] = stored(fields[i].key, NULL, i == LOGO ? logo : details);
	if (editor_first_title_read(request, form.first_title)[0] != '\0')
		form.inputs[OTHER_TITLE].value = form.first_title;
	for (size_t i = 0; i < catalog_value_count(texts) && i < TEXTS_MAX - 1; i++) {
		const char *tag;

		(void)catalog_value_at(texts, i, &tag); /* for the tag */
		form.texts[form.text_count++] = stored("description", tag, texts);
	}
	form.texts[form.text_count++] = stored("description", "", NULL);
	form.applications = form.old_applications = catalog_value_get_bool(details, "applications");
	form.interval_days = form.old_interval_days =
		catalog_value_get_int(details, "interval", CATALOG_DETAILS_INTERVAL_DAYS);
	if (request->editor->hosted[0] == '\0')
		node_view_text(request->view, "node_url", catalog_value_get_text(details, "url"));
	else
		node_view_flag(request->view, "signed",
			       editor_request_query(request, "signed")[0] != '\0');
	editor_signing_add_nodes(request);
	r = show_form(request, &form);
	catalog_value_free(answer);
	catalog_value_free(logo);
	return r;
}

/* --- saving ----------------------------------------------------------------------------------- */

static const char *posted(const struct editor_request *request, const char *name, size_t i)
{
	const char *text = editor_fields_at(&request->form, name, i);

	return text != NULL ? text : "";
}

/* The menu offers only valid intervals, so any other text counts as the default. */
static int64_t posted_interval(const struct editor_request *request, const char *name)
{
	long days = strtol(posted(request, name, 0), NULL, 10);

	return request->editor->hosted[0] != '\0' && days >= 1 &&
			       days <= CATALOG_DETAILS_INTERVAL_DAYS_MAX
		       ? days
		       : CATALOG_DETAILS_INTERVAL_DAYS;
}

static void read_form(struct editor_request *request, struct form *ret_form)
{
	struct input *inputs = ret_form->inputs;

	*ret_form = (struct form){
		.applications = posted(request, "applications", 0)[0] != '\0',
		.old_applications = posted(request, "old-applications", 0)[0] != '\0',
		.interval_days = posted_interval(request, "interval"),
		.old_interval_days = posted_interval(request, "old-interval"),
	};
	for (enum field i = 0; i < FIELDS; i++) {
		char old[32];

		(void)snprintf(old, sizeof old, "old-%s", fields[i].key); /* it fits */
		inputs[i] = (struct input){.key = fields[i].key,
					   .value = posted(request, fields[i].key, 0),
					   .old = posted(request, old, 0)};
		if (fields[i].complete != NULL && strcmp(inputs[i].value, inputs[i].old) != 0)
			inputs[i].value =
				fields[i].complete(inputs[i].value, ret_form->completed[i]);
	}
	if (editor_fields_at(&request->form, "running-inbox", 0) != NULL)
		inputs[INBOX].value = posted(request, "running-inbox", 0);
	if (editor_fields_at(&request->form, "other_title", 0) == NULL) /* another page's form */
		inputs[OTHER_TITLE].value = editor_first_title_read(request, ret_form->first_title);
	for (size_t i = 0; i < TEXTS_MAX; i++) {
		bool is_added =
			i == TEXTS_MAX - 1 || editor_fields_at(&request->form, "tag", i) == NULL;

		ret_form->texts[ret_form->text_count++] = (struct input){
			.key = "description",
			.tag = is_added ? posted(request, "new-tag", 0) : posted(request, "tag", i),
			.value = is_added ? posted(request, "new-description", 0)
					  : posted(request, "description", i),
			.old = is_added ? "" : posted(request, "old-description", i)};
		if (is_added)
			break;
	}
}

/* A text without surrounding white space and carriage returns.  The caller owns it; NULL when out
 * of memory. */
static struct catalog_value *tidy(const char *text)
{
	char *kept = malloc(strlen(text) + 1);
	struct catalog_value *value;
	size_t len = 0;

	if (kept == NULL)
		return NULL;
	for (text += strspn(text, " \t\r\n"); *text != '\0'; text++)
		if (*text != '\r')
			kept[len++] = *text;
	len = catalog_trim_end(kept, len, " \t\n");
	value = catalog_value_new_string_n(kept, len);
	free(kept);
	return value;
}

/* Check one value as the node will.  Returns 0, -EINVAL, -ENOMEM. */
static int check_value(const char *key, const char *tag, const struct catalog_value *value)
{
	struct catalog_value *change = catalog_value_clone(value);
	struct catalog_details_problem problem;
	struct catalog_buffer body = {0};
	int r = -ENOMEM;

	if (tag != NULL)
		change = catalog_map_of(tag, change);
	change = catalog_map_of(key, change);
	if (strcmp(key, fields[LOGO].key) == 0)
		r = node_details_update_logo((struct catalog_span){0}, value, &body);
	else if (change != NULL)
		r = catalog_details_update((struct catalog_span){NULL, 0}, change, &body, &problem);
	catalog_buffer_close(&body);
	catalog_value_free(change);
	return r;
}

/* If an input has changed, put its value into changes, or else set its error.  Returns 0,
 * -ENOMEM. */
static int collect(struct input *input, const char *error, struct catalog_value *changes)
{
	struct catalog_value *value = tidy(input->value), *old = tidy(input->old);
	const char *tag = input->tag != NULL && input->tag[0] == '\0' ? "und" : input->tag;
	int r = value == NULL || old == NULL ? -ENOMEM : 0;

	if (r == 0 && !catalog_value_equal(value, old)) {
		r = check_value(input->key, tag, value);
		if (r == 0)
			r = catalog_value_set(changes, tag != NULL ? tag : input->key,
					      catalog_value_clone(value));
		else if (r == -EINVAL)
			input->error = error;
	}
	catalog_value_free(value);
	catalog_value_free(old);
	return r == -EINVAL ? 0 : r;
}

/* An added description must not replace another in the form. */
static void check_added(struct form *form)
{
	struct input *added = &form->texts[form->text_count - 1];
	const char *tag = added->tag[0] != '\0' ? added->tag : "und";

	if (added->value[strspn(added->value, " \t\r\n")] == '\0')
		return;
	for (size_t i = 0; i + 1 < form->text_count; i++)
		if (strcmp(form->texts[i].tag, tag) == 0 && form->texts[i].value[0] != '\0')
			added->error = NODE_WORDS("There is already a description in this "
						  "language. Choose another language.");
}

/* Fill changes with the fields of a `member-set` request.  Returns 0, -EINVAL if an input has an
 * error, -ENOMEM. */
static int collect_all(struct form *form, struct catalog_value *changes)
{
	struct catalog_value *texts = catalog_value_new_map();
	int r = texts == NULL ? -ENOMEM : 0;
	bool has_error = false;

	if (form->inputs[PLACE].value[0] == '\0' && form->inputs[CITY].value[0] != '\0')
		form->inputs[PLACE].error = fields[PLACE].error;
	for (enum field i = 0; i < FIELDS && r == 0; i++) {
		r = collect(&form->inputs[i], fields[i].error, changes);
		has_error = has_error || form->inputs[i].error != NULL;
	}
	if (r == 0 && form->interval_days != form->old_interval_days)
		r = catalog_value_put_int(changes, "interval", form->interval_days);
	if (r == 0 && form->applications != form->old_applications)
		r = catalog_value_set(changes, "applications",
				      catalog_value_new_bool(form->applications));
	check_added(form);
	for (size_t i = 0; i < form->text_count && r == 0; i++) {
		r = collect(
			&form->texts[i],
			NODE_WORDS("Shorten the description, and remove any control characters."),
			texts);
		has_error = has_error || form->texts[i].error != NULL;
	}
	if (r == 0 && catalog_value_count(texts) > 0)
		r = catalog_value_set(changes, "description", texts);
	else
		catalog_value_free(texts);
	return r == 0 && has_error ? -EINVAL : r;
}

/* Record which fields change, and then have the node sign them, or show the signing page.  Nothing
 * is signed unrecorded.  *ret_needs_browser is set in the second case. */
static int publish(struct editor_request *request, const struct catalog_value *changes,
		   bool *ret_needs_browser)
{
	const char *hosted = request->editor->hosted;
	struct editor_custody custody;
	struct catalog_value *message;
	char keys[256] = "";
	int r;

	for (size_t i = 0, len = 0; i < catalog_value_count(changes); i++, len = strlen(keys)) {
		const char *key;

		(void)catalog_value_at(changes, i, &key); /* for the key */
		(void)snprintf(keys + len, sizeof keys - len, "%s%s", i > 0 ? ", " : "",
			       key); /* all keys fit */
	}
	r = editor_custody_read(request->editor, hosted, NULL, &custody, &request->error);
	if (r == 0)
		r = editor_gate_record_first(request, "member-details", keys);
	if (r != 0)
		return r;
	*ret_needs_browser = hosted[0] != '\0' && !custody.is_kept;
	if (*ret_needs_browser)
		return editor_member_sign(request, changes);
	message = catalog_value_clone(changes);
	catalog_map_text(&message, "op", "member-set");
	catalog_map_text(&message, "account", request->user.name);
	catalog_map_text(&message, "account_client", request->peer);
	r = (custody.is_kept ? editor_custody_ask : editor_request_ask)(request, message, NULL);
	if (r != 0) /* The user is told about the first failure. */
		editor_gate_note(request, "publish-failed", NULL, request->error.text);
	else
		editor_agreement_end(request, "details", changes);
	return r;
}

static void add_failure(struct editor_request *request, int r)
{
	const char *reason = r != -EPERM || request->error.kind[0] != '\0'
				     ? editor_custody_explain(r, &request->error)
				     : NULL;

	if (r == -EEXIST)
		reason = NODE_WORDS("Other changes are waiting for approval. Approve or cancel "
				    "them first.");
	node_view_text(request->view, "reason",
		       reason != NULL ? editor_request_words(request, reason) : "");
	node_view_text(request->view, "node_problem", request->error.text);
}

static int save_details(struct editor_request *request)
{
	struct catalog_value *changes = catalog_value_new_map(), *due = NULL;
	bool is_decision = editor_agreement_is_decision(request);
	bool has_changes, is_due, needs_browser = false;
	struct form form;
	int r;

	read_form(request, &form);
	r = changes == NULL ? -ENOMEM : collect_all(&form, changes);
	has_changes = is_decision || catalog_value_count(changes) > 0;
	if (r == 0 && has_changes) {
		r = editor_agreement_step(request, "details", changes, editor_notify_change, &due);
		if (due != NULL)
			r = publish(request, due, &needs_browser);
		if (r != 0)
			add_failure(request, r);
	}
	is_due = due != NULL;
	catalog_value_free(changes);
	catalog_value_free(due);
	if (r == 0 && has_changes && !is_due)
		return editor_agreement_redirect(request, "details");
	if (r == 0 && needs_browser)
		return 0; /* with the signing page */
	if (r == 0)
		return editor_response_redirect(
			request,
			has_changes ? NODE_WORDS("The details are published.")
				    : NODE_WORDS("There were no changes to publish."),
			strcmp(posted(request, "from", 0), "home") == 0     ? "/"
			: strcmp(posted(request, "from", 0), "titles") == 0 ? "/advice/titles"
									    : "/member");
	if (r == -ENOMEM || (is_decision && !is_due))
		return r;
	request->status = r == -EINVAL || r == -E2BIG   ? 422
			  : r == -EPERM || r == -EEXIST ? 409
							: 503;
	node_view_flag(request->view, "invalid", true);
	return is_decision ? show_details(request) : show_form(request, &form);
}

static const struct editor_route routes[] = {
	{"GET", "/member", EDITOR_ROLE_EDITOR, 0, show_details, NULL},
	{"POST", "/member", EDITOR_ROLE_APPROVER, EDITOR_BODY_LONG_FORM, save_details,
	 "member-details publish-failed " EDITOR_AGREEMENT_AUDIT EDITOR_SECOND("an approver")},
	{"POST", "/member/sign", EDITOR_ROLE_APPROVER, EDITOR_BODY_LONG_FORM,
	 editor_member_send_changes,
	 EDITOR_NO_AUDIT("the signed batch is recorded") EDITOR_SECOND("an approver")},
	{"POST", "/member/confirm", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, editor_member_confirm,
	 "confirm-current member-details publish-failed " EDITOR_AGREEMENT_AUDIT EDITOR_SECOND(
		 "an approver, for a move; a confirmation changes nothing")},
	{"GET", "/key/download", EDITOR_ROLE_APPROVER, 0, editor_download_show, NULL},
	{"POST", "/key/download", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, editor_download_post,
	 "request-download approve-download cancel-download download-key sign-in-failed "
	 "failures-omitted" EDITOR_SECOND("an approver")},
	{0},
};

const struct editor_module editor_member_module = {routes, NULL, NULL};
