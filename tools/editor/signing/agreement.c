#include "tools/editor/signing/agreement.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "tools/command/call.h"
#include "tools/editor/account/consent.h"
#include "tools/editor/account/state.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/http/response.h"

/* {KIND: {value, proposer: consent, [approver: consent]}}.  A damaged file permits nothing. */
static struct editor_state_file changes_file =
	EDITOR_STATE_FILE("member-changes.json", (size_t)1024 * 1024, true);

struct change {
	const struct catalog_value *value; /* borrowed; NULL: nothing is waiting */
	struct editor_consent proposer, approver;
	char digest[CATALOG_HASH_HEX_BYTES];
	bool is_own, is_agreed;
};

static struct change read_change(const struct editor_request *request,
				 const struct catalog_value *all, const char *kind)
{
	const struct catalog_value *entry = catalog_value_get(all, kind);
	const struct catalog_value *value = catalog_value_get(entry, "value");
	struct change change = {
		.proposer = editor_consent_read(catalog_value_get(entry, "proposer"), "name"),
		.approver = editor_consent_read(catalog_value_get(entry, "approver"), "name")};
	const char *dir = request->editor->dir;
	struct catalog_buffer bytes = {0};
	struct catalog_hash hash;

	if (value != NULL && request->editor->settings.needs_two_people &&
	    editor_consent_check(dir, EDITOR_CONSENT_S, &change.proposer) &&
	    catalog_value_encode(value, &bytes) == 0) {
		change.value = value;
		change.is_own = strcasecmp(change.proposer.name, request->user.name) == 0;
		change.is_agreed = editor_consent_check(dir, EDITOR_CONSENT_S, &change.approver);
		catalog_hash_of(bytes.bytes, bytes.len, &hash);
		catalog_hash_to_hex(&hash, change.digest);
	}
	catalog_buffer_close(&bytes);
	return change;
}

static int is_second(const struct editor_account *account, void *context)
{
	const char **names = context;

	return account->is_approver && strcmp(editor_store_state(account), "active") == 0 &&
	       strcasecmp(account->name, names[0]) != 0 && strcasecmp(account->name, names[1]) != 0;
}

bool editor_agreement_has_second(const char *dir, const char *requester, const char *subject)
{
	return editor_store_each(dir, is_second, (const char *[]){requester, subject}, NULL) != 0;
}

bool editor_agreement_is_alone(const struct editor_request *request)
{
	return request->editor->settings.needs_two_people &&
	       request->user.role == EDITOR_ROLE_APPROVER &&
	       !editor_agreement_has_second(request->editor->dir, request->user.name, "");
}

static bool is_kind(const char *kind, const char *name)
{
	return strcmp(kind, name) == 0;
}

static const char *page_of(const char *kind)
{
	return is_kind(kind, "key") ? "key" : "member";
}

/* --- steps ------------------------------------------------------------------------------------ */

bool editor_agreement_is_decision(const struct editor_request *request)
{
	return editor_request_field(request, "action")[0] != '\0';
}

static bool is_cancellation(const struct editor_request *request)
{
	return strcmp(editor_request_field(request, "action"), "cancel") == 0;
}

/* Set the fields of from in *into, which is dropped after a failure. */
static void add_fields(struct catalog_value **into, const struct catalog_value *from)
{
	for (size_t i = 0; i < catalog_value_count(from); i++) {
		const char *key;
		const struct catalog_value *field = catalog_value_at(from, i, &key);

		catalog_map_named(into, key, catalog_value_clone(field));
	}
}

/* The caller owns the result, which is NULL when out of memory. */
static struct catalog_value *combine(const struct catalog_value *earlier,
				     const struct catalog_value *later)
{
	struct catalog_value *all = catalog_map_new(), *texts = catalog_map_new();

	add_fields(&all, earlier);
	add_fields(&all, later);
	add_fields(&texts, catalog_value_get(earlier, "description"));
	add_fields(&texts, catalog_value_get(later, "description"));
	if (catalog_value_get(all, "description") != NULL)
		catalog_map_value(&all, "description", texts);
	else
		catalog_value_free(texts);
	return all;
}

static void add_person(struct catalog_value **entry, const char *key,
		       const struct editor_consent *consent)
{
	struct catalog_value *person = catalog_map_new();

	editor_consent_write(consent, "name", &person);
	catalog_map_value(entry, key, person);
}

/* Propose value, or approve or cancel it if it is the stored one. */
static int consent(struct editor_request *request, struct editor_state *state, const char *kind,
		   const struct catalog_value *value, editor_agreement_notify *notify,
		   bool *ret_is_due)
{
	static const struct editor_consent_action action = {"change-propose", "change-approve",
							    "change-cancel"};
	const struct change stored = read_change(request, state->map, kind);
	const char *fingerprint = catalog_value_get_text(value, "fingerprint");
	bool is_same = stored.value != NULL && catalog_value_equal(stored.value, value);
	struct editor_consent proposal = is_same ? stored.proposer : (struct editor_consent){0};
	struct editor_consent own = editor_consent_give(state->dir, request->user.name);
	struct catalog_value *entry;
	int r;

	if (!is_cancellation(request)) {
		*ret_is_due = (is_same && stored.is_agreed) ||
			      (is_kind(kind, "key") && editor_agreement_is_alone(request));
		if (*ret_is_due || (is_same && stored.is_own))
			return 0;
	}
	r = editor_consent_step(request, &action, fingerprint[0] != '\0' ? fingerprint : kind,
				&proposal, ret_is_due);
	if (r != 0)
		return r;
	catalog_value_free(catalog_value_take(state->map, kind));
	if (!is_cancellation(request)) {
		entry = catalog_map_of("value", catalog_value_clone(value));
		add_person(&entry, "proposer", *ret_is_due ? &stored.proposer : &own);
		if (*ret_is_due)
			add_person(&entry, "approver", &own);
		catalog_map_named(&state->map, kind, entry);
	}
	r = editor_state_save(state, &request->error);
	if (r == 0 && proposal.name[0] != '\0')
		notify(request->editor, page_of(kind), request->user.name);
	return r;
}

/* Find the change that the form is about.  The caller owns *ret_value. */
static int choose(struct editor_request *request, const struct change *stored, const char *kind,
		  const struct catalog_value *wanted, struct catalog_value **ret_value)
{
	bool adds = is_kind(kind, "details") && stored->value != NULL;

	if (editor_agreement_is_decision(request)) {
		if (stored->value == NULL ||
		    strcmp(editor_request_field(request, "digest"), stored->digest) != 0)
			return node_error_set(&request->error, -ESTALE,
					      "this change is no longer waiting for approval");
		*ret_value = catalog_value_clone(stored->value);
	} else if (adds && !stored->is_own && !catalog_value_equal(stored->value, wanted)) {
		return node_error_set(&request->error, -EEXIST,
				      "the changes of %s are waiting for approval",
				      stored->proposer.name);
	} else {
		*ret_value = combine(adds ? stored->value : NULL, wanted);
	}
	return *ret_value != NULL ? 0 : -ENOMEM;
}

int editor_agreement_step(struct editor_request *request, const char *kind,
			  const struct catalog_value *wanted, editor_agreement_notify *notify,
			  struct catalog_value **ret_due)
{
	struct editor_state state;
	struct change stored;
	bool is_due = true;
	int r = editor_state_open(request->editor->dir, &changes_file, &state, &request->error);

	*ret_due = NULL;
	stored = read_change(request, state.map, kind);
	if (r == 0)
		r = choose(request, &stored, kind, wanted, ret_due);
	if (r == 0 && request->editor->settings.needs_two_people)
		r = consent(request, &state, kind, *ret_due, notify, &is_due);
	editor_state_close(&state);
	if (r != 0 || !is_due)
		catalog_map_drop(ret_due);
	return r;
}

int editor_agreement_redirect(struct editor_request *request, const char *kind)
{
	return editor_response_redirect(request,
					is_cancellation(request)
						? NODE_WORDS("Cancelled a proposed change")
						: NODE_WORDS("Submitted for approval"),
					"/%s", page_of(kind));
}

bool editor_agreement_permits(const struct editor_request *request, const char *kind,
			      const struct catalog_value *value)
{
	struct catalog_value *all = NULL;
	struct change stored;
	bool is_agreed;

	if (!request->editor->settings.needs_two_people)
		return true;
	(void)editor_state_read(request->editor->dir, &changes_file, &all, NULL); /* or none */
	stored = read_change(request, all, kind);
	is_agreed = stored.is_agreed && catalog_value_equal(stored.value, value);
	catalog_value_free(all);
	return is_agreed;
}

void editor_agreement_end(const struct editor_request *request, const char *kind,
			  const struct catalog_value *value)
{
	const struct catalog_value *stored;
	struct editor_state state;

	(void)editor_state_open(request->editor->dir, &changes_file, &state, NULL); /* or none */
	stored = catalog_value_get(catalog_value_get(state.map, kind), "value");
	if (stored != NULL && catalog_value_equal(stored, value)) {
		catalog_value_free(catalog_value_take(state.map, kind));
		(void)editor_state_save(&state, NULL); /* or it is offered until it lapses */
	}
	editor_state_close(&state);
}

/* --- showing ---------------------------------------------------------------------------------- */

/* For the partial "member-value".  tag is NULL except for a description. */
static void add_value(struct editor_request *request, struct node_view *view, const char *key,
		      const char *tag, const struct catalog_value *details)
{
	const struct catalog_value *value = catalog_value_get(details, key);
	const char *text = catalog_value_text(tag != NULL ? catalog_value_get(value, tag) : value);
	char room[NODE_LOCALE_NAME_BYTES];

	if (text != NULL && text[0] != '\0' && strcmp(key, "place") == 0)
		text = editor_form_choices_name(&request->page, CATALOG_PROPERTY_COUNTRY, text,
						room);
	node_view_text(view, "text", text != NULL ? text : "");
	node_view_number(view, "count",
			 catalog_value_get_int(details, "interval", CATALOG_DETAILS_INTERVAL_DAYS));
	node_view_flag(view, "accepts", catalog_value_get_bool(details, "applications"));
}

/* current has the published details, or is NULL if they are unknown. */
static void add_field(struct editor_request *request, struct node_view *list, const char *key,
		      const char *tag, const struct catalog_value *details,
		      const struct catalog_value *current)
{
	struct node_view *view = node_view_map(list, NULL);
	char room[NODE_LOCALE_NAME_BYTES];

	node_view_text(view, "field", key);
	node_view_text(view, "language",
		       tag != NULL && strcmp(tag, "und") != 0
			       ? editor_form_choices_name(&request->page, CATALOG_PROPERTY_LANGUAGE,
							  tag, room)
			       : "");
	add_value(request, node_view_map(view, "proposed"), key, tag, details);
	if (current != NULL)
		add_value(request, node_view_map(view, "published"), key, tag, current);
}

static void add_details(struct editor_request *request, struct node_view *view,
			const struct catalog_value *details)
{
	struct node_view *list = node_view_list(view, "fields");
	struct catalog_value *member = NULL, *logo = NULL;

	/* After a failure, no current value is shown. */
	(void)editor_request_ask(request, tools_call_request("member"), &member);
	if (catalog_value_get(details, "logo") != NULL)
		(void)editor_request_ask(request, tools_call_request("member-logo"), &logo);
	for (size_t i = 0; i < catalog_value_count(details); i++) {
		const char *key, *tag;
		const struct catalog_value *value = catalog_value_at(details, i, &key);
		const struct catalog_value *current =
			strcmp(key, "logo") == 0 ? logo : catalog_value_get(member, "details");

		if (strcmp(key, "description") != 0) {
			add_field(request, list, key, NULL, details, current);
			continue;
		}
		for (size_t j = 0; j < catalog_value_count(value); j++) {
			(void)catalog_value_at(value, j, &tag); /* for the tag */
			add_field(request, list, key, tag, details, current);
		}
	}
	catalog_value_free(member);
	catalog_value_free(logo);
}

void editor_agreement_add(struct editor_request *request, const char *only)
{
	struct node_view *list = node_view_list(request->view, "agreements");
	struct catalog_value *all = NULL;

	if (!request->editor->settings.needs_two_people ||
	    request->user.role != EDITOR_ROLE_APPROVER)
		return;
	(void)editor_state_read(request->editor->dir, &changes_file, &all, NULL); /* or none */
	for (size_t i = 0; i < catalog_value_count(all); i++) {
		struct node_view *view;
		struct change change;
		const char *kind;
		bool lacks_second;

		(void)catalog_value_at(all, i, &kind); /* for the kind */
		change = read_change(request, all, kind);
		if (change.value == NULL || (only != NULL && !is_kind(kind, only)))
			continue;
		lacks_second =
			change.is_own && !change.is_agreed && editor_agreement_is_alone(request);
		view = node_view_map(list, NULL);
		node_view_text(view, "kind", kind);
		node_view_print(view, "shown_at", "/%s", page_of(kind));
		node_view_text(view, "target",
			       is_kind(kind, "move")  ? "/member/confirm?move=yes"
			       : is_kind(kind, "key") ? "/key/next"
						      : "/member");
		node_view_text(view, "digest", change.digest);
		node_view_text(view, "requester", change.proposer.name);
		node_view_text(view, "agreed_by", change.approver.name);
		node_view_flag(view, "lacks_second", lacks_second);
		node_view_flag(view, "may_approve",
			       !change.is_own || change.is_agreed ||
				       (lacks_second && is_kind(kind, "key")));
		node_view_copy(view, change.value, "fingerprint keeper");
		if (is_kind(kind, "details"))
			add_details(request, view, change.value);
	}
	catalog_value_free(all);
}
