#include "tools/editor/council/propose.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/council/motion.h"
#include "catalog/model/address.h"
#include "catalog/vocabulary/fold.h"
#include "node/http/percent.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/desk/module.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/application.h"

#define CANDIDATES_SHOWN   30
#define FINGERPRINT_DIGITS 16
#define FINGERPRINTS_BYTES 16384 /* of a motion's 200 keys in full */
#define SPACES             " \t\r\n"

static const struct form {
	enum catalog_change_verb verb;
	unsigned edition;
	bool has_fields; /* otherwise, the choice of a member leads straight to the preview */
	const char *title;
} forms[] = {
	{CATALOG_CHANGE_ADMIT, 1, true, NODE_WORDS("Admit new members")},
	{CATALOG_CHANGE_RENAME, 3, true, NODE_WORDS("Rename a member")},
	{CATALOG_CHANGE_ROTATE, 1, true, NODE_WORDS("Replace a member's key")},
	{CATALOG_CHANGE_SUSPEND, 1, false, NODE_WORDS("Suspend a member")},
	{CATALOG_CHANGE_READMIT, 1, false, NODE_WORDS("Readmit a suspended member")},
	{CATALOG_CHANGE_DELIST, 3, true, NODE_WORDS("Delist datasets")},
	{CATALOG_CHANGE_RELIST, 3, false, NODE_WORDS("Relist datasets")},
};

/* A posted field, or the query's, which prefills the form. */
static const char *field(const struct editor_request *request, const char *name)
{
	return editor_fields_text(request->is_post ? &request->form : &request->query, name);
}

/* --- choosing a member ------------------------------------------------------------------------ */

static bool is_eligible(const struct catalog_charter *charter, const struct catalog_member *member,
			enum catalog_change_verb verb)
{
	if (verb == CATALOG_CHANGE_DELIST || verb == CATALOG_CHANGE_RELIST)
		return true;
	if (member->standing == CATALOG_STANDING_EXPELLED ||
	    (verb != CATALOG_CHANGE_RENAME && catalog_motion_is_voter(charter, member)))
		return false;
	return verb != (member->standing == CATALOG_STANDING_MEMBER ? CATALOG_CHANGE_READMIT
								    : CATALOG_CHANGE_SUSPEND);
}

/* List the members, or for relisting the delistings, that match the search. */
static void add_candidates(struct editor_request *request, enum catalog_change_verb verb,
			   struct node_view *waiting)
{
	const struct catalog_charter *charter = request->charter;
	const struct catalog_delisting_set *delistings = catalog_charter_delistings(charter);
	struct node_view *list = node_view_list(request->view, "candidates"), *view;
	bool is_relist = verb == CATALOG_CHANGE_RELIST;
	size_t count = is_relist ? delistings->count : catalog_charter_member_count(charter),
	       found = 0;
	char room[CATALOG_ID_BYTES_MAX + 1];
	const char *q;

	snprintf(room, sizeof room, "%s", field(request, "q"));
	q = catalog_trim(room, SPACES);
	for (size_t i = 0; i < count; i++) {
		const char *id = is_relist ? catalog_delisting_at(delistings, i).id : "";
		const struct catalog_member *member =
			is_relist ? catalog_charter_member(
					    charter, catalog_delisting_at(delistings, i).member)
				  : catalog_charter_member_at(charter, i);

		if (!is_eligible(charter, member, verb) ||
		    (strcasestr(member->title, q) == NULL && strcasestr(member->name, q) == NULL &&
		     strcasestr(id, q) == NULL))
			continue;
		if (verb == CATALOG_CHANGE_ROTATE)
			editor_keys_add_waiting(request, waiting, member);
		/* An exact match is always shown, because no search could narrow the list to it. */
		if (strcmp(id[0] != '\0' ? id : member->name, q) != 0 && ++found > CANDIDATES_SHOWN)
			continue;
		view = node_view_map(list, NULL);
		node_page_member(&request->page, view, "member", member->name);
		node_view_text(view, "id", id);
		if (is_relist)
			node_view_text(view, "reason", catalog_delisting_at(delistings, i).reason);
	}
	node_view_flag(request->view, "truncated", found > CANDIDATES_SHOWN);
}

/* --- from a form to changes ------------------------------------------------------------------- */

static void set_trimmed(struct catalog_value **change, const char *key, const char *text)
{
	text += strspn(text, SPACES);
	if (text[0] != '\0')
		catalog_map_text_n(change, key, text, catalog_trim_end(text, strlen(text), SPACES));
}

/* Set the id, given as such or as the URL of the dataset's page. */
static void set_id(struct catalog_value **change, const char *member, const char *text)
{
	char path[sizeof "/listing//" + EDITOR_MEMBER_BYTES], id[CATALOG_ADDRESS_SEGMENT_BYTES];
	const char *segment;
	size_t len;

	snprintf(path, sizeof path, "/listing/%s/", member);
	segment = strstr(text, path) != NULL ? strstr(text, path) + strlen(path) : "";
	len = strcspn(segment, "?#" SPACES);
	if (len > 0 && len < sizeof id && node_http_percent_decode(segment, len, 0, id) == 0)
		text = id;
	set_trimmed(change, "id", text);
}

/* Whether the officer has typed a request's fingerprint, among others.  The node explains an
 * invalid request. */
static bool is_confirmed(const struct editor_request *request, const struct catalog_value *change)
{
	const char *told = field(request, "fingerprint");
	char digits[FINGERPRINTS_BYTES], wanted[FINGERPRINT_DIGITS + 1];
	struct catalog_member member;

	if (editor_application_verify(request->charter, catalog_value_get_text(change, "request"),
				      &member, NULL) != 0)
		return true;
	snprintf(wanted, sizeof wanted, "%.*s", FINGERPRINT_DIGITS,
		 editor_enrolment_key_text(&member.key).hex);
	return catalog_fold_compact(told, strlen(told), digits, sizeof digits) &&
	       strstr(digits, wanted) != NULL;
}

static int read_admissions(struct editor_request *request, struct catalog_value *changes)
{
	const char *text = field(request, "requests"), *end = text + strlen(text);
	bool are_confirmed = true;
	size_t len;
	int r = 0;

	while (r == 0 &&
	       (len = catalog_armour_end(
			"JOIN REQUEST",
			(struct catalog_span){(const uint8_t *)text, (size_t)(end - text)})) > 0) {
		struct catalog_value *change =
			catalog_map_of("verb", catalog_value_new_string("admit"));
		const char *begin = strstr(text, "-----BEGIN FEDCAT JOIN");

		/* Text around the requests is ignored, unless it is part of a truncated one. */
		if (strstr(text, "-----END FEDCAT JOIN") < begin)
			begin = text + len;
		text += len;
		catalog_map_text_n(&change, "request", begin, (size_t)(text - begin));
		catalog_map_bool(&change, "confirmed", true);
		are_confirmed &= is_confirmed(request, change);
		r = catalog_map_append(&change, changes);
	}
	if (r == 0 && (catalog_value_count(changes) == 0 || strstr(text, "FEDCAT JOIN") != NULL))
		return editor_officer_refuse(request, "invalid-request");
	if (r == 0 && !are_confirmed)
		return editor_desk_reject(
			request, 422, "fingerprint",
			NODE_WORDS("This fingerprint does not match the request. Ask for it again. "
				   "If it still differs, do not admit this key."));
	return r;
}

/* Whether a pasted command has "--after N", which must not be dropped unnoticed. */
static bool names_cut_off(const char *text)
{
	while ((text = strstr(text, "--after")) != NULL) {
		text += strlen("--after");
		if (isdigit((unsigned char)text[strspn(text, "=" SPACES)]))
			return true;
	}
	return false;
}

/* Returns 1 unless the officer has typed the fingerprint of the new key. */
static int confirm_key(struct editor_request *request, const struct catalog_member *member,
		       struct catalog_value **change)
{
	const char *told = field(request, "fingerprint");
	char key[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash bytes;

	if (catalog_hash_from_hex(catalog_value_get_text(*change, "key"), &bytes) != 0)
		return editor_officer_refuse(request, "invalid-change");
	if (catalog_fold_compact(told, strlen(told), key, sizeof key) &&
	    memcmp(bytes.bytes, member->key.bytes, sizeof bytes.bytes) != 0 &&
	    strncmp(key, editor_enrolment_key_text(&member->key).hex, FINGERPRINT_DIGITS) == 0)
		return editor_desk_reject(request, 422, "fingerprint",
					  NODE_WORDS("This is the fingerprint of the old key. Ask "
						     "for that of the new key."));
	catalog_hash_to_hex(&bytes, key);
	if (editor_desk_check_fingerprint(request, key) != 0)
		return 1;
	catalog_map_text(change, "key", key);
	catalog_map_bool(change, "confirmed", true);
	catalog_map_bool(change, "successor", editor_keys_replaces_accounts(request, *change));
	return 0;
}

static int read_change(struct editor_request *request, enum catalog_change_verb verb,
		       const struct catalog_member *member, struct catalog_value *changes)
{
	const char *key = field(request, "key"), *id = field(request, "id");
	bool is_single =
		verb == CATALOG_CHANGE_DELIST && strcmp(field(request, "scope"), "all") != 0;
	char option[EDITOR_MEMBER_BYTES + 2];
	struct catalog_value *change;

	if (is_single && id[strspn(id, SPACES)] == '\0')
		return editor_officer_refuse(request, "no-id");
	if (names_cut_off(key))
		return editor_officer_refuse(request, "reserved-cut-off");
	change = catalog_map_of("verb", catalog_value_new_string(catalog_change_word(verb)));
	catalog_map_text(&change, "member", member->name);
	if (is_single)
		set_id(&change, member->name, id);
	else if (verb == CATALOG_CHANGE_RELIST && id[0] != '\0')
		catalog_map_text(&change, "id", id);
	set_trimmed(&change, "reason", field(request, "reason"));
	set_trimmed(&change, "title", field(request, "title"));
	if (strcmp(field(request, "country"), member->country) != 0)
		set_trimmed(&change, "country", field(request, "country"));
	/* Members send their new key in a message with the command "... --rotate NAME=KEY". */
	snprintf(option, sizeof option, " %s=", member->name);
	if (strstr(key, option) != NULL) {
		key = strstr(key, option) + strlen(option);
		catalog_map_text_n(&change, "key", key, strcspn(key, SPACES));
	} else {
		set_trimmed(&change, "key", key);
	}
	if (verb == CATALOG_CHANGE_ROTATE && confirm_key(request, member, &change) != 0) {
		catalog_value_free(change);
		return 1;
	}
	return catalog_map_append(&change, changes);
}

static int preview(struct editor_request *request, enum catalog_change_verb verb,
		   const struct catalog_member *member)
{
	struct catalog_value *changes = catalog_value_new_list();
	int r;

	if (changes == NULL)
		return -ENOMEM;
	r = verb == CATALOG_CHANGE_ADMIT ? read_admissions(request, changes)
					 : read_change(request, verb, member, changes);
	if (r == 0)
		return editor_officer_preview(request, changes, "/council/propose");
	catalog_value_free(changes);
	return r;
}

/* --- pages ------------------------------------------------------------------------------------ */

static int show_form(struct editor_request *request, const struct form *form,
		     const struct catalog_member *member)
{
	static const char *const names[] = {"verb",  "q",      "requests",    "key",    "id",
					    "scope", "reason", "fingerprint", "waiting"};
	struct node_view *typed = node_view_map(request->view, "entered");
	struct node_view *waiting = node_view_list(request->view, "waiting_keys");

	for (size_t i = 0; i < COUNT(names); i++)
		node_view_text(typed, names[i], field(request, names[i]));
	if (member != NULL && form->has_fields) {
		struct catalog_value *country = catalog_value_new_string(
			request->is_post ? field(request, "country") : member->country);

		node_page_member(&request->page, request->view, "concerned", member->name);
		node_view_text(typed, "title",
			       request->is_post ? field(request, "title") : member->title);
		editor_form_choices_add(&request->page, typed, CATALOG_PROPERTY_COUNTRY, country);
		catalog_value_free(country);
		editor_keys_add_waiting(request, waiting, member);
		editor_keys_add_telephone(request, member->name, request->view);
	} else if (form->verb != CATALOG_CHANGE_ADMIT) {
		add_candidates(request, form->verb, waiting);
	}
	return editor_response_page(request, "council-form", form->title);
}

static int show_verbs(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "forms");

	for (size_t i = 0; i < COUNT(forms); i++) {
		struct node_view *view = node_view_map(list, NULL);

		node_view_text(view, "verb", catalog_change_word(forms[i].verb));
		node_page_label(&request->page, view, "title", forms[i].title);
		node_view_flag(view, "available",
			       forms[i].edition <= catalog_charter_edition(request->charter));
	}
	return editor_response_page(request, "council-propose", NODE_WORDS("New motion"));
}

int editor_propose_show(struct editor_request *request)
{
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, field(request, "member"));
	const struct form *form = forms;
	int r = editor_officer_require(request, "propose");

	if (r != 0)
		return r;
	while (form < forms + COUNT(forms) &&
	       strcmp(catalog_change_word(form->verb), field(request, "verb")) != 0)
		form++;
	if (form == forms + COUNT(forms) ||
	    form->edition > catalog_charter_edition(request->charter))
		return show_verbs(request);
	if ((member != NULL || form->verb == CATALOG_CHANGE_ADMIT) &&
	    (request->is_post || !form->has_fields)) {
		r = preview(request, form->verb, member);
		if (r <= 0)
			return r;
	}
	return show_form(request, form, member);
}

int editor_propose_sign(struct editor_request *request)
{
	const char *id = field(request, "motion"), *json = field(request, "changes");
	struct catalog_value *changes = NULL;
	int r = editor_officer_require(request, "propose");

	if (r == 0)
		r = editor_officer_act(request, "propose", id, NULL);
	if (r == 0)
		return editor_response_redirect(request, NODE_WORDS("Your vote is recorded."),
						"/council/motions/%s", id);
	if (r == 1)
		r = catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				      &changes, NULL);
	if (r == 0)
		r = editor_officer_preview(request, changes, field(request, "back"));
	return r == 1 ? show_verbs(request) : r;
}
