/* tools/editor/inbox/form.c - every form has a random key.  The token of the status link is a hash
 * of that key and the fields, so a form that is sent twice leads to the same request. */
#include "tools/editor/inbox/form.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/model/stored.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/vocabulary/terms.h"
#include "node/http/page/fee.h"
#include "node/http/page/groups.h"
#include "node/http/page/names.h"
#include "tools/command/call.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/inbox/applicant.h"
#include "tools/editor/inbox/brand.h"
#include "tools/editor/inbox/terms.h"
#include "tools/editor/inbox/terms_copy.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/inbox/visit.h"

#define TITLE_MAX 1000 /* bytes of the title that a request keeps */

enum {
	NAME,
	EMAIL,
	INSTITUTION,
	OTHER_TITLE,
	SHORT_NAME,
	COUNTRY,
	SECTOR,
	HOST,
	CATEGORY,
	PURPOSE,
	PERIOD,
	ACCEPT,
	FIELD_COUNT
};

/* Sets of kinds. */
enum {
	ACCESS = 1 << EDITOR_INBOX_ACCESS,
	PROBLEM = 1 << EDITOR_INBOX_PROBLEM | 1 << EDITOR_INBOX_COMPLAINT,
	APPLICATION = 1 << EDITOR_INBOX_APPLICATION,
};

static const struct field {
	const char *name;
	unsigned required_in, optional_in;
	const char *missing; /* the error if it is required */
} fields[FIELD_COUNT] = {
	[NAME] = {"name", ACCESS | APPLICATION, PROBLEM, NODE_WORDS("Enter your name.")},
	[EMAIL] = {"email", ACCESS | APPLICATION, PROBLEM, NODE_WORDS("Enter your email address.")},
	[INSTITUTION] = {"institution", ACCESS | APPLICATION, 0,
			 NODE_WORDS("Enter your institution.")},
	[OTHER_TITLE] = {"other_title", 0, APPLICATION, NULL},
	[SHORT_NAME] =
		{"short_name", APPLICATION, 0,
		 NODE_WORDS("Enter a short name of up to 40 characters: a-z, 0-9 and hyphens.")},
	[COUNTRY] = {"country", ACCESS | APPLICATION, 0, NODE_WORDS("Enter the country or area.")},
	[SECTOR] = {"sector", APPLICATION, 0, NODE_WORDS("Choose a sector.")},
	[HOST] = {"needs_host", APPLICATION, 0, NODE_WORDS("Choose whether you need a host.")},
	[CATEGORY] = {"category", 0, ACCESS, NODE_WORDS("Choose a purpose.")},
	[PURPOSE] = {"purpose", ACCESS | PROBLEM, APPLICATION,
		     NODE_WORDS("Describe how you will use the data.")},
	[PERIOD] = {"period", ACCESS, 0, NODE_WORDS("Enter how long you need the data.")},
	[ACCEPT] = {"accept", 0, ACCESS, NODE_WORDS("Accept the terms to send the request.")},
};

struct form {
	enum editor_inbox_kind kind;
	const char *id;
	struct catalog_value *listing; /* NULL unless the node has confirmed the id */
	struct catalog_value *terms;   /* the same, and only for an access request */
	uint64_t entry;                /* of the listing, counted from 1 */
	char digest[CATALOG_HASH_HEX_BYTES], country[3];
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

/* Returns 0, EDITOR_INBOX_NO_REQUESTS, -ENOMEM. */
static int read_terms(struct form *form, const struct catalog_value *answer)
{
	form->entry = catalog_value_get_count(catalog_value_get(answer, "entry"), "index") + 1;
	form->terms = catalog_terms_statement(form->listing);
	if (form->terms == NULL)
		return -ENOMEM;
	if (strcmp(catalog_value_get_text(form->terms, "access"), "none") == 0 &&
	    !catalog_value_get_bool(form->terms, "requestable"))
		return EDITOR_INBOX_NO_REQUESTS;
	return editor_inbox_terms_digest(form->listing, form->digest);
}

/* Whether the terms say more than how the data is obtained. */
static bool has_terms(const struct form *form)
{
	static const char *const keys[] = {"licence", "fee", "conditions", "countries", "custom"};
	bool found = catalog_value_count(catalog_value_get(form->terms, "purposes")) > 0 ||
		     catalog_terms_is_marked(catalog_value_get(form->listing, "extra"));

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		found |= catalog_value_get(form->terms, keys[i]) != NULL;
	return found;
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
	if (r == 0 && form->kind == EDITOR_INBOX_ACCESS)
		r = read_terms(form, answer);
	catalog_value_free(answer);
	return r == CATALOG_HIDDEN_ERROR || r == CATALOG_STORED_INVALID_ERROR ? -ENOENT : r;
}

/* A complaint can be about any member's listing, also a withdrawn or invalid one, whose entries are
 * public. */
static int find_target(struct editor_request *request, struct form *form)
{
	struct catalog_value *message, *answer = NULL;
	char member[EDITOR_MEMBER_BYTES];
	const char *id = editor_inbox_split_target(form->id, member);
	int r = request->editor->hosted[0] == '\0' && catalog_id_check(id) == 0 &&
				catalog_charter_member_named(request->charter, member) != NULL
			? editor_request_ask(request, tools_call_request("officer-list"), &answer)
			: -ENOENT;

	if (r == 0 && catalog_value_count(catalog_value_get(answer, "officers")) == 0)
		r = -ENOENT;
	catalog_map_drop(&answer);
	if (r != 0)
		return r;
	message = tools_call_request("show");
	catalog_map_text(&message, "member", member);
	catalog_map_text(&message, "id", id);
	r = editor_request_ask(request, message, &answer);
	form->listing = r == 0 ? catalog_value_take(answer, "listing") : NULL;
	catalog_value_free(answer);
	if (r == CATALOG_STORED_INVALID_ERROR || r == CATALOG_HOLE_ERROR)
		return 0;
	return r == CATALOG_HIDDEN_ERROR ? -ENOENT : r;
}

static void make_key(char ret_key[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_hash random;

	randombytes_buf(&random, sizeof random);
	catalog_hash_to_hex(&random, ret_key);
}

static void add_sectors(struct editor_request *request, struct node_view *field)
{
	struct node_groups sectors = {0};

	node_groups_count_sectors(&sectors, request->charter);
	node_groups_close(&sectors, &request->page, field, "sectors");
}

static void add_categories(struct editor_request *request, const struct form *form,
			   struct node_view *field)
{
	struct node_view *options = node_view_list(field, "options");
	const char *purpose = "";

	for (size_t i = 0; purpose != NULL; i++) {
		struct node_view *option = node_view_map(options, NULL);
		const char *value =
			(purpose = catalog_terms_purpose(i)) != NULL ? purpose : "other";

		node_view_text(option, "value", value);
		node_names_add(&request->page, option, "label", "permits", value);
		node_view_flag(option, "prohibited",
			       catalog_terms_check(form->terms, value, NULL) != 0);
		node_view_flag(option, "selected",
			       strcmp(editor_request_field(request, "category"), value) == 0);
	}
}

static void add_countries(struct editor_request *request, const struct form *form)
{
	struct catalog_value *country =
		form->values[COUNTRY] != NULL && form->errors[COUNTRY] == NULL
			? catalog_value_new_string(form->values[COUNTRY])
			: NULL;
	const struct node_view *options;

	editor_form_choices_add(&request->page, request->view, CATALOG_PROPERTY_COUNTRY, country);
	catalog_value_free(country);
	options = node_view_get(request->view, "options", strlen("options"));
	for (struct node_view *option = options != NULL ? options->first : NULL; option != NULL;
	     option = option->next) {
		const struct node_view *value = node_view_get(option, "value", strlen("value"));
		char code[3];

		node_view_flag(option, "prohibited",
			       value != NULL &&
				       catalog_value_get(form->terms, "countries") != NULL &&
				       catalog_reader_country_find(value->text, code) == 0 &&
				       catalog_terms_check(form->terms, NULL, code) != 0);
	}
}

static void add_terms(struct editor_request *request, const struct form *form)
{
	const char *shown = editor_request_field(request, "terms");

	/* Without the listing, the form keeps the digest of the terms that it showed before. */
	node_view_text(request->view, "digest", form->terms != NULL ? form->digest : shown);
	node_view_flag(request->view, "has_terms", has_terms(form));
	node_view_flag(request->view, "needs_acceptance",
		       editor_inbox_terms_need_acceptance(form->terms));
	node_view_flag(request->view, "is_accepted",
		       editor_request_field(request, "accept")[0] != '\0' &&
			       strcmp(shown, form->digest) == 0);
	if (form->terms != NULL)
		editor_inbox_terms_add(request, request->view, form->listing);
	node_fee_add(&request->page, request->view, catalog_value_get_text(form->terms, "fee"),
		     request->member);
}

/* Add the title that the reader saw on the dataset's page. */
static void add_title(struct editor_request *request, const struct catalog_value *listing)
{
	struct catalog_readable shown =
		catalog_readable_choose(listing, "title", request->page.texts);
	bool is_machine = shown.machine.text != NULL;
	struct node_view *view;

	if (shown.text == NULL)
		return;
	view = node_view_map(request->view, "dataset");
	node_view_text(view, "text", is_machine ? shown.machine.text : shown.text);
	node_page_lang(view, is_machine ? shown.machine.to : shown.tag);
	if (is_machine)
		node_page_original(view, "original_title", shown.text, shown.tag,
				   shown.machine.from);
}

/* The key is always new, so that nobody can hand a form with a known key to another person. */
static int show(struct editor_request *request, const struct form *form)
{
	struct node_view *view = request->view, *errors = node_view_list(view, "errors");
	bool is_access = form->kind == EDITOR_INBOX_ACCESS;
	bool is_full = !request->is_post && form->kind < EDITOR_INBOX_APPLICATION &&
		       editor_inbox_check_room(request->editor->dir, request->editor->hosted,
					       form->kind) == -EMLINK;
	char key[CATALOG_HASH_HEX_BYTES];

	make_key(key);
	node_view_text(view, "key", key);
	node_view_text(view, "action", request->target);
	node_view_flag(view, "access", is_access);
	node_view_text(view, "dataset_id", form->listing != NULL ? form->id : "");
	editor_inbox_brand_add(request, form->kind, form->listing != NULL ? form->id : "");
	add_title(request, form->listing);
	for (size_t i = 0; i < FIELD_COUNT; i++) {
		struct node_view *field = node_view_map(view, fields[i].name), *error;

		node_view_text(field, "anchor", fields[i].name);
		node_view_text(field, "value", editor_request_field(request, fields[i].name));
		if (i == SECTOR)
			add_sectors(request, field);
		if (i == CATEGORY)
			add_categories(request, form, field);
		if (form->errors[i] == NULL)
			continue;
		node_page_label(&request->page, field, "error", form->errors[i]);
		error = node_view_map(errors, NULL);
		node_view_text(error, "anchor", fields[i].name);
		node_page_label(&request->page, error, "message", form->errors[i]);
	}
	if (!editor_inbox_is_report(form->kind))
		add_countries(request, form);
	if (is_access)
		add_terms(request, form);
	node_view_flag(view, "application", form->kind == EDITOR_INBOX_APPLICATION);
	node_view_flag(view, "complaint", form->kind == EDITOR_INBOX_COMPLAINT);
	if (form->kind == EDITOR_INBOX_COMPLAINT)
		return editor_response_page(request, "inbox-form", NODE_WORDS("Legal complaint"));
	if (form->kind == EDITOR_INBOX_APPLICATION)
		return editor_response_page(request, "inbox-form",
					    NODE_WORDS("Apply for membership"));
	if (is_full)
		editor_inbox_visit_fail(request, -EMLINK);
	return editor_response_page(request, is_full ? "inbox-full" : "inbox-form",
				    is_access ? NODE_WORDS("Request access")
					      : NODE_WORDS("Report a problem"));
}

/* Returns the error, or NULL.  The texts of an application must fit into the charter. */
static const char *check_field(const struct editor_request *request, enum editor_inbox_kind kind,
			       size_t i, const char *text)
{
	bool is_application = kind == EDITOR_INBOX_APPLICATION;
	bool is_title = is_application && (i == INSTITUTION || i == OTHER_TITLE);
	size_t len_max = i == PURPOSE  ? EDITOR_INBOX_TEXT_MAX
			 : i == SECTOR ? CATALOG_CHARTER_SECTOR_BYTES_MAX
			 : is_title    ? CATALOG_CHARTER_TITLE_BYTES_MAX
				       : EDITOR_INBOX_LINE_MAX;
	char code[3];

	if (text[0] == '\0' && i == PURPOSE && editor_inbox_is_report(kind))
		return NODE_WORDS("Describe the problem.");
	if (text[0] == '\0')
		return (fields[i].required_in & 1U << kind) != 0 ? fields[i].missing : NULL;
	if (i == EMAIL && !editor_inbox_text_is_email(text))
		return NODE_WORDS("Enter one email address, such as data@example.org.");
	if ((i == SHORT_NAME && !editor_settings_is_member(text)) ||
	    (i == COUNTRY && is_application &&
	     (catalog_reader_country_find(text, code) != 0 || strcmp(text, code) != 0)))
		return fields[i].missing;
	if (i == SHORT_NAME && catalog_charter_member_named(request->charter, text) != NULL)
		return NODE_WORDS("A member already has this short name. Choose another.");
	return strlen(text) > len_max ? NODE_WORDS("This text is too long. Shorten it.") : NULL;
}

/* The country of an access request is stored as a name, which hooks and emails show. */
static const char *country_of(const struct form *form)
{
	return form->country[0] != '\0' && strcmp(form->values[COUNTRY], form->country) == 0
		       ? catalog_reader_country_name(form->country)
		       : form->values[COUNTRY];
}

static void check_choices(struct form *form)
{
	bool is_needed = has_terms(form);
	const char *category = form->values[CATEGORY];
	bool is_known = strcmp(category, "other") == 0 || (category[0] == '\0' && !is_needed);

	for (size_t i = 0; catalog_terms_purpose(i) != NULL; i++)
		is_known |= strcmp(category, catalog_terms_purpose(i)) == 0;
	if (!is_known)
		form->errors[CATEGORY] = fields[CATEGORY].missing;
	if (is_needed && editor_inbox_terms_need_acceptance(form->terms) &&
	    form->values[ACCEPT][0] == '\0')
		form->errors[ACCEPT] = fields[ACCEPT].missing;
	if (catalog_reader_country_find(form->values[COUNTRY], form->country) == 0)
		return;
	form->country[0] = '\0';
	if (is_needed && catalog_value_get(form->terms, "countries") != NULL)
		form->errors[COUNTRY] = fields[COUNTRY].missing;
}

/* Returns 0, -EINVAL with form->errors, -ENOMEM. */
static int read_fields(const struct editor_request *request, struct form *form)
{
	size_t total_len = 0;
	int r = 0;

	for (size_t i = 0; i < FIELD_COUNT; i++) {
		bool is_used =
			((fields[i].required_in | fields[i].optional_in) & 1U << form->kind) != 0;

		form->values[i] = editor_inbox_text_clean(
			is_used ? editor_request_field(request, fields[i].name) : "", i == PURPOSE);
		if (form->values[i] == NULL)
			return -ENOMEM;
		for (char *c = form->values[i]; i == SHORT_NAME && *c != '\0'; c++)
			*c = (char)tolower((unsigned char)*c);
		form->errors[i] = check_field(request, form->kind, i, form->values[i]);
	}
	if (form->kind == EDITOR_INBOX_ACCESS)
		check_choices(form);
	for (size_t i = 0; i < FIELD_COUNT; i++)
		if (form->errors[i] != NULL)
			r = -EINVAL;
		else if (i != CATEGORY && i != ACCEPT)
			total_len += strlen(i == COUNTRY ? country_of(form) : form->values[i]);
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
	ret_token[EDITOR_INBOX_TOKEN_LEN] = '\0';
}

/* The caller frees the copy; NULL when out of memory. */
static char *copy_title(const char *title)
{
	char *cut = strndup(title, TITLE_MAX);
	char *clean = cut != NULL ? editor_inbox_text_clean(cut, false) : NULL;

	free(cut);
	return clean;
}

static int create(struct editor_request *request, const struct form *form, const char *token)
{
	/* The editor does not follow other members' erasures, so a complaint keeps no title. */
	const struct catalog_value *listing =
		form->kind != EDITOR_INBOX_COMPLAINT ? form->listing : NULL;
	struct catalog_readable shown =
		catalog_readable_choose(listing, "title", request->page.texts);
	/* An untagged title is the one in the member's own list, as in a review. */
	const char *own = catalog_listing_text(catalog_value_get(listing, "title"), "und", NULL);
	char *own_title = copy_title(own != NULL && own != shown.text ? own : "");
	char *title = copy_title(shown.text != NULL ? shown.text : form->id);
	char *translation = copy_title(shown.machine.text != NULL ? shown.machine.text : "");
	const struct editor_inbox_application application = {
		.other_title = strcmp(form->values[OTHER_TITLE], form->values[INSTITUTION]) != 0
				       ? form->values[OTHER_TITLE]
				       : "",
		.sector = form->values[SECTOR],
		.needs_host = strcmp(form->values[HOST], "yes") == 0,
		.short_name = form->values[SHORT_NAME]};
	const struct editor_inbox_terms terms = {
		.entry = has_terms(form) ? form->entry : 0,
		.digest = form->digest,
		.category = form->values[CATEGORY],
		.country = form->country,
		.broken = catalog_terms_check(form->terms, form->values[CATEGORY], form->country)};
	struct editor_inbox_request stored,
		typed = {.kind = form->kind,
			 .listing = form->id,
			 .title = title,
			 .translation = translation,
			 .own_title = own_title,
			 .language = request->page.words->tag,
			 .name = form->values[NAME],
			 .email = form->values[EMAIL],
			 .purpose = form->values[PURPOSE],
			 .institution = form->values[INSTITUTION],
			 .country = country_of(form),
			 .period = form->values[PERIOD],
			 .notice = form->kind < EDITOR_INBOX_APPLICATION ? EDITOR_INBOX_NOTICE_GRANT
									 : 0,
			 .terms = terms,
			 .application = application};
	struct catalog_buffer copy = {0};
	int r = title != NULL && translation != NULL && own_title != NULL ? 0 : -ENOMEM;

	if (r == 0 && terms.entry > 0)
		r = editor_inbox_terms_copy(form->listing, &copy);
	typed.terms.copy = (const char *)copy.bytes;
	if (r == 0)
		r = editor_inbox_create(request->editor->dir, token, &typed, &stored);
	catalog_buffer_close(&copy);
	free(title);
	free(translation);
	free(own_title);
	if (r != 0)
		return r == -EEXIST ? 0 : r;
	editor_inbox_visit_notify(request, "new", &stored, token);
	editor_inbox_close(&stored);
	return 0;
}

/* Add a warning, unless the terms allow the choices or the requester has seen it for these choices.
 * Returns whether it was added. */
static bool warn_of_conflict(struct editor_request *request, const struct form *form)
{
	const char *category = form->values[CATEGORY];
	unsigned broken = catalog_terms_check(form->terms, category, form->country);
	struct node_view *view;
	char choices[64];

	(void)snprintf(choices, sizeof choices, "%s/%s", category, form->country); /* it fits */
	if (broken == 0 || strcmp(editor_request_field(request, "warned"), choices) == 0)
		return false;
	view = node_view_map(request->view, "warning");
	node_view_text(view, "choices", choices);
	editor_inbox_terms_add_conflict(request, view,
					&(struct editor_inbox_terms){.category = category,
								     .country = form->country,
								     .broken = broken});
	return true;
}

/* r is the result of the first check.  After any failure, the form comes back with its input. */
static int receive(struct editor_request *request, struct form *form, int r)
{
	struct editor_inbox_request earlier;
	char token[CATALOG_HASH_HEX_BYTES];
	const char *shown = editor_request_field(request, "terms");
	int checked = read_fields(request, form);

	if (r == 0 && form->terms != NULL && (shown[0] != '\0' || has_terms(form)) &&
	    strcmp(shown, form->digest) != 0)
		r = EDITOR_INBOX_TERMS_CHANGED;
	if (checked == -ENOMEM)
		return checked;
	if (checked == 0) {
		make_token(request, form, token);
		if (editor_inbox_find(request->editor->dir, token, &earlier) == 0) {
			editor_inbox_close(&earlier);
			return editor_inbox_visit_redirect(request, token);
		}
		if (r == 0 && warn_of_conflict(request, form))
			return show(request, form);
		if (r == 0)
			r = editor_inbox_visit_count(request, form->kind);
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
static int show_failure(struct editor_request *request, enum editor_inbox_kind kind, int code)
{
	request->error.text[0] = '\0'; /* it could give the reason for hiding a listing */
	if (kind != EDITOR_INBOX_APPLICATION && kind != EDITOR_INBOX_COMPLAINT &&
	    (code == -ENOENT || code == EDITOR_INBOX_NO_REQUESTS) &&
	    catalog_membership_is_former(
		    request->charter,
		    catalog_charter_member_named(request->charter, request->member)))
		return editor_inbox_brand_not_found(
			request, kind, NODE_WORDS("Former member"),
			NODE_WORDS("This institution is no longer a member, so its request forms "
				   "are closed."));
	if (code == -ENOENT || code == EDITOR_INBOX_NO_APPLICATIONS ||
	    code == EDITOR_INBOX_NO_REQUESTS)
		return editor_inbox_brand_not_found(request, kind, NODE_WORDS("Page not found"),
						    editor_inbox_visit_fail(request, code));
	if (code == CATALOG_HOLE_ERROR)
		return editor_response_error(request, 409,
					     NODE_WORDS("This dataset is unavailable"),
					     NODE_WORDS("You can send a request when its publisher "
							"has published it again."));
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
	bool is_application = kind == EDITOR_INBOX_APPLICATION;
	struct form form = {.kind = kind,
			    .id = is_application ? "" : editor_request_query(request, "id")};
	int r = is_application                   ? editor_applicant_check_accepted(request)
		: kind == EDITOR_INBOX_COMPLAINT ? find_target(request, &form)
						 : find_listing(request, &form);

	if (request->is_post)
		r = receive(request, &form, r);
	else
		r = r == 0 ? show(request, &form) : show_failure(request, kind, r);
	for (size_t i = 0; i < FIELD_COUNT; i++)
		free(form.values[i]);
	catalog_value_free(form.terms);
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

int editor_inbox_form_complaint(struct editor_request *request)
{
	return handle(request, EDITOR_INBOX_COMPLAINT);
}

int editor_inbox_form_application(struct editor_request *request)
{
	return handle(request, EDITOR_INBOX_APPLICATION);
}
