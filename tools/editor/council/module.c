#include "tools/editor/council/module.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/ledger/council/motion.h"
#include "catalog/model/entry.h"
#include "catalog/vocabulary/fold.h"
#include "node/http/page/amendment.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/http/request.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/mail/concerns.h"

#define CLOSED_SHOWN 20
#define REFRESH_S    "5"

/* --- new motions ------------------------------------------------------------------------------ */

/* The forms for new motions. */

#define CANDIDATES_SHOWN   30
#define FINGERPRINT_DIGITS 16
#define FINGERPRINTS_BYTES 16384 /* of a motion's 200 keys in full */
#define SPACES             " \t\r\n"

static const struct form {
	const char *name;
	enum catalog_change_verb verb;
	bool has_fields; /* otherwise, the choice of a member leads straight to the preview */
	bool ends_membership;
	const char *title;
} forms[] = {
	{"admit", CATALOG_CHANGE_ADMIT, true, false, NODE_WORDS("Admit new members")},
	{"rename", CATALOG_CHANGE_RENAME, true, false, NODE_WORDS("Rename a member")},
	{"rotate", CATALOG_CHANGE_ROTATE, true, false, NODE_WORDS("Replace a member's key")},
	{"suspend", CATALOG_CHANGE_SUSPEND, false, false, NODE_WORDS("Suspend a member")},
	{"end", CATALOG_CHANGE_SUSPEND, false, true, NODE_WORDS("End a membership")},
	{"readmit", CATALOG_CHANGE_READMIT, false, false, NODE_WORDS("Readmit a member")},
	{"delist", CATALOG_CHANGE_DELIST, true, false, NODE_WORDS("Delist datasets")},
	{"relist", CATALOG_CHANGE_RELIST, false, false, NODE_WORDS("Relist datasets")},
};

/* A posted field, or the query's, which prefills the form. */
static const char *field(const struct editor_request *request, const char *name)
{
	return editor_fields_text(request->is_post ? &request->form : &request->query, name);
}

/* --- choosing a member ------------------------------------------------------------------------ */

static bool is_eligible(const struct catalog_charter *charter, const struct catalog_member *member,
			const struct form *form, const char *id)
{
	bool is_former = catalog_membership_is_former(charter, member);
	enum catalog_change_verb verb = form->verb;

	/* Relisting alone would turn a former member into a suspended one. */
	if (verb == CATALOG_CHANGE_RELIST && id[0] == '\0')
		return !is_former || member->standing == CATALOG_STANDING_EXPELLED;
	if (verb == CATALOG_CHANGE_DELIST || verb == CATALOG_CHANGE_RELIST)
		return true;
	if (member->standing == CATALOG_STANDING_EXPELLED ||
	    (verb != CATALOG_CHANGE_RENAME && catalog_motion_is_voter(charter, member)))
		return false;
	if (form->ends_membership)
		return !is_former;
	return verb != (member->standing == CATALOG_STANDING_MEMBER ? CATALOG_CHANGE_READMIT
								    : CATALOG_CHANGE_SUSPEND);
}

/* List the members, or for relisting the delistings, that match the search. */
static void add_candidates(struct editor_request *request, const struct form *form,
			   struct node_view *waiting)
{
	enum catalog_change_verb verb = form->verb;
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

		if (!is_eligible(charter, member, form, id) ||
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
		return editor_staff_inbox_reject(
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
		return editor_staff_inbox_reject(
			request, 422, "fingerprint",
			NODE_WORDS("This is the fingerprint of the old key. Ask "
				   "for that of the new key."));
	catalog_hash_to_hex(&bytes, key);
	if (editor_staff_inbox_check_fingerprint(request, key) != 0)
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
		set_trimmed(&change, "id", id);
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

static int add_plain(struct catalog_value *changes, enum catalog_change_verb verb,
		     const struct catalog_member *member, const char *reason)
{
	struct catalog_value *change =
		catalog_map_of("verb", catalog_value_new_string(catalog_change_word(verb)));

	catalog_map_text(&change, "member", member->name);
	if (reason != NULL)
		catalog_map_text(&change, "reason", reason);
	return catalog_map_append(&change, changes);
}

/* Add those of the two changes that are not in force already. */
static int end_membership(struct editor_request *request, const struct catalog_member *member,
			  struct catalog_value *changes)
{
	struct catalog_delisting delisting;
	int r = 0;

	if (catalog_membership_is_former(request->charter, member))
		return editor_officer_refuse(request, "no-effect");
	if (catalog_motion_is_voter(request->charter, member))
		return editor_officer_refuse(request, "reserved-council");
	if (member->standing == CATALOG_STANDING_MEMBER)
		r = add_plain(changes, CATALOG_CHANGE_SUSPEND, member, NULL);
	if (r == 0 && (!catalog_delisting_find(catalog_charter_delistings(request->charter),
					       member->index, "", &delisting) ||
		       strcmp(delisting.reason, CATALOG_MEMBERSHIP_REASON) != 0))
		r = add_plain(changes, CATALOG_CHANGE_DELIST, member, CATALOG_MEMBERSHIP_REASON);
	return r;
}

/* Return a former member's delisting to its state before the member left. */
static int restore_delisting(const struct catalog_charter *charter,
			     const struct catalog_member *member, struct catalog_value *changes)
{
	struct catalog_membership_events history;
	int r = catalog_membership_history(charter, &history);
	const struct catalog_membership_event *left =
		catalog_membership_find(&history, member->index, true);

	if (r == 0 && left != NULL && left->earlier_reason == NULL)
		r = add_plain(changes, CATALOG_CHANGE_RELIST, member, NULL);
	else if (r == 0 && left != NULL &&
		 strcmp(left->earlier_reason, CATALOG_MEMBERSHIP_REASON) != 0)
		r = add_plain(changes, CATALOG_CHANGE_DELIST, member, left->earlier_reason);
	free(history.items);
	return r;
}

static int preview(struct editor_request *request, const struct form *form,
		   const struct catalog_member *member)
{
	struct catalog_value *changes = catalog_value_new_list();
	int r;

	if (changes == NULL)
		return -ENOMEM;
	r = form->verb == CATALOG_CHANGE_ADMIT ? read_admissions(request, changes)
	    : form->ends_membership            ? end_membership(request, member, changes)
					       : read_change(request, form->verb, member, changes);
	if (r == 0 && form->verb == CATALOG_CHANGE_READMIT &&
	    catalog_membership_is_former(request->charter, member))
		r = restore_delisting(request->charter, member, changes);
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
		add_candidates(request, form, waiting);
	}
	return editor_response_page(request, "council-form", form->title);
}

static int show_verbs(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "forms");

	for (size_t i = 0; i < COUNT(forms); i++) {
		struct node_view *view = node_view_map(list, NULL);

		node_view_text(view, "verb", forms[i].name);
		node_page_label(&request->page, view, "title", forms[i].title);
	}
	node_view_flag(request->view, "available", catalog_motion_is_enabled(request->charter));
	return editor_response_page(request, "council-propose", NODE_WORDS("New motion"));
}

/* GET and POST /council/propose: choose a verb and a member, fill in the form, and preview. */
static int propose_show(struct editor_request *request)
{
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, field(request, "member"));
	const struct form *form = forms;
	int r = editor_officer_require(request, "propose");

	if (r != 0)
		return r;
	while (form < forms + COUNT(forms) && strcmp(form->name, field(request, "verb")) != 0)
		form++;
	if (form == forms + COUNT(forms) || !catalog_motion_is_enabled(request->charter))
		return show_verbs(request);
	if ((member != NULL || form->verb == CATALOG_CHANGE_ADMIT) &&
	    (request->is_post || !form->has_fields)) {
		r = preview(request, form, member);
		if (r <= 0)
			return r;
	}
	return show_form(request, form, member);
}

/* POST /council/motions: propose the motion of a preview. */
static int propose_sign(struct editor_request *request)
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

/* --- reading and voting ----------------------------------------------------------------------- */

/* Read one motion in full, or a summary of all if id is NULL.  Adopted motions are found reliably
 * only with has_closed, which is slower. */
static int read_council(struct editor_request *request, const char *id, bool has_closed,
			struct catalog_value **ret_council)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("council"));
	int r;

	catalog_map_optional(&message, "id", id);
	catalog_map_bool(&message, "brief", id == NULL);
	catalog_map_bool(&message, "earlier", has_closed);
	r = editor_request_ask(request, message, ret_council);
	if (r == 0)
		node_view_copy(request->view, *ret_council, "is_voter");
	return r;
}

static void add_motion(struct editor_request *request, struct node_view *view,
		       const struct catalog_value *motion, enum node_amendment_detail detail)
{
	struct node_page *page = &request->page;
	const struct catalog_value *names = catalog_value_get(motion, "waiting_for");
	struct node_view *awaited = node_view_list(view, "waiting_for");

	node_view_copy(view, motion,
		       "id state title signed needed council_changes new_signed new_needed "
		       "has_voted invalid cancelled");
	for (size_t i = 0; i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));
		const struct catalog_member *member =
			catalog_charter_member_named(page->reader.charter, name);

		node_view_text(node_view_map(awaited, NULL), "member",
			       member != NULL ? member->title : name);
	}
	node_view_flag(view, "has_objected",
		       catalog_values_find(catalog_value_get(motion, "objections"), "member",
					   request->member) != NULL);
	node_view_text(view, "code", catalog_value_get_text(motion, "reserved"));
	node_view_print(view, "short_id", "%.16s", catalog_value_get_text(motion, "id"));
	node_view_time(view, "time", NODE_VIEW_DATE, catalog_value_get_text(motion, "time"));
	node_view_time(view, "expires", NODE_VIEW_MOMENT,
		       catalog_value_get_text(motion, "expires"));
	node_amendment_add(page, view, motion, detail);
}

struct row {
	const struct catalog_value *motion;
	bool is_open;
};

/* Open motions come first, by deadline, and then the others, newest first. */
static int compare_rows(const void *left, const void *right)
{
	const struct row *a = left, *b = right;
	const char *key = a->is_open ? "expires" : "time";
	int order = strcmp(catalog_value_get_text(a->motion, key),
			   catalog_value_get_text(b->motion, key));

	if (a->is_open != b->is_open)
		return b->is_open - a->is_open;
	return a->is_open ? order : -order;
}

/* Link the decisions to their motions.  An amendment from a file has none. */
static void link_decisions(const struct node_view *decisions, const struct catalog_value *motion)
{
	for (struct node_view *one = decisions != NULL ? decisions->first : NULL; one != NULL;
	     one = one->next) {
		const struct node_view *number = node_view_get(one, "number", strlen("number"));

		if (number != NULL && number->number == catalog_value_get_int(motion, "number", 0))
			node_view_text(one, "motion_id", catalog_value_get_text(motion, "id"));
	}
}

static int add_lists(struct editor_request *request, size_t closed_max)
{
	struct node_view *open = node_view_list(request->view, "open_motions");
	struct node_view *closed = node_view_list(request->view, "closed_motions");
	struct catalog_value *council = NULL;
	int r = read_council(request, NULL, closed_max > 0, &council);
	const struct catalog_value *motions = catalog_value_get(council, "motions");
	size_t count = catalog_value_count(motions), closed_count = 0;
	struct row *rows = calloc(count + 1, sizeof *rows);

	if (rows == NULL) {
		catalog_value_free(council);
		return -ENOMEM;
	}
	for (size_t i = 0; i < count; i++) {
		rows[i].motion = catalog_value_at(motions, i, NULL);
		rows[i].is_open =
			strcmp(catalog_value_get_text(rows[i].motion, "state"), "open") == 0;
	}
	qsort(rows, count, sizeof *rows, compare_rows);
	/* Decisions are listed from the charter, since new motions overwrite old ones. */
	for (size_t i = 0; i < count; i++)
		if (strcmp(catalog_value_get_text(rows[i].motion, "state"), "adopted") == 0)
			link_decisions(
				node_view_get(request->view, "amendments", strlen("amendments")),
				rows[i].motion);
		else if (rows[i].is_open || closed_count++ < closed_max)
			add_motion(request, node_view_map(rows[i].is_open ? open : closed, NULL),
				   rows[i].motion, NODE_AMENDMENT_BRIEF);
	free(rows);
	catalog_value_free(council);
	return r;
}

static int show_concerns(struct editor_request *request)
{
	int r = editor_concerns_add(request, false);

	return r != 0 ? r
		      : editor_response_page(request, "concerns",
					     NODE_WORDS("Motions about your institution"));
}

void editor_council_add_home(struct editor_request *request)
{
	(void)editor_concerns_add(request, true);
	if (editor_officer_identify(request, "") >= 0)
		(void)add_lists(request, 0); /* the home page reports that the node is down */
}

static int show_motions(struct editor_request *request)
{
	int r = editor_officer_identify(request, "motions");

	if (r < 0)
		return r;
	node_amendment_add_history(&request->page);
	r = add_lists(request, CLOSED_SHOWN);
	return r != 0 ? r : editor_response_page(request, "council", NODE_WORDS("Motions"));
}

/* Sort the seats into the lists "in_favour", "objected" and "silent", and fill the vote meter. */
static void add_seats(const struct editor_request *request, struct node_view *view,
		      const struct catalog_value *seats, const struct catalog_value *motion)
{
	const struct catalog_value *voters = catalog_value_get(motion, "voters");
	const struct catalog_value *objections = catalog_value_get(motion, "objections");
	struct node_view *in_favour = node_view_list(view, "in_favour");
	struct node_view *objected = node_view_list(view, "objected");
	struct node_view *silent = node_view_list(view, "silent"),
			 *meter = node_view_list(view, "meter");
	int64_t needed = catalog_value_get_int(motion, "needed", 0);
	int64_t missing = needed - catalog_value_get_int(motion, "signed", 0);
	bool is_proposer = strcmp(catalog_value_get_text(motion, "member"), request->member) == 0;
	bool may_clear = is_proposer && (catalog_value_get(motion, "note") != NULL ||
					 catalog_value_get(motion, "marks") != NULL);

	for (size_t i = 0; i < catalog_value_count(seats); i++) {
		const struct catalog_value *seat = catalog_value_at(seats, i, NULL);
		const struct catalog_value *name = catalog_value_get(seat, "name");
		struct node_view *list = silent;

		for (size_t j = 0; j < catalog_value_count(objections); j++)
			if (catalog_value_equal(
				    catalog_value_get(catalog_value_at(objections, j, NULL),
						      "member"),
				    name))
				list = objected;
		may_clear |= list == objected &&
			     strcmp(catalog_value_get_text(seat, "name"), request->member) == 0;
		for (size_t j = 0; j < catalog_value_count(voters); j++)
			if (catalog_value_equal(catalog_value_at(voters, j, NULL), name))
				list = in_favour;
		node_view_copy(node_view_map(list, NULL), seat, "title contact");
	}
	if (view == NULL || view->arena->failed != 0)
		return;
	node_view_number(view, "in_favour_count", in_favour->number);
	node_view_number(view, "objected_count", objected->number);
	node_view_number(view, "silent_count", silent->number);
	for (int64_t i = needed; i > 0; i--)
		node_view_flag(node_view_map(meter, NULL), "given", i > missing);
	node_view_count(view, "missing", missing);
	node_view_flag(view, "may_clear", may_clear);
	node_view_flag(view, "decisive",
		       missing == 1 && !catalog_value_get_bool(motion, "council_changes"));
}

static const struct action {
	const char *name, *label, *notice;
} actions[] = {
	{"object", NODE_WORDS("Record objection"), NODE_WORDS("Your objection is recorded.")},
	{"clear", NODE_WORDS("Clear your statement"), NODE_WORDS("Your statement is cleared.")},
	{"vote", NODE_WORDS("Vote for this motion"), NODE_WORDS("Your vote is recorded.")},
};

static int show_motion(struct editor_request *request)
{
	const struct action *action = actions;
	struct node_view *view = node_view_map(request->view, "motion");
	struct catalog_value *council = NULL;
	const struct catalog_value *motion;
	int r = editor_officer_identify(request, "motions");
	bool is_officer = r == 1;

	while (strcmp(action->name, "vote") != 0 &&
	       strcmp(action->name, editor_request_query(request, "action")) != 0)
		action++;
	if (r >= 0 && request->is_post) {
		r = is_officer ? editor_officer_act(request, action->name, request->segment, NULL)
			       : -EPERM;
		if (r == 0)
			return editor_response_redirect(request, action->notice,
							"/council/motions/%s", request->segment);
	}
	if (r >= 0)
		r = read_council(request, request->segment, true, &council);
	if (r != 0)
		return r;
	motion = catalog_value_first(catalog_value_get(council, "motions"));
	if (motion == NULL) {
		catalog_value_free(council);
		return editor_response_error(
			request, 404, NODE_WORDS("Motion not available"),
			NODE_WORDS("This motion is closed, or has not arrived yet. If it was "
				   "adopted, it is among the council's recent decisions."));
	}
	add_motion(request, view, motion, is_officer ? NODE_AMENDMENT_FULL : NODE_AMENDMENT_PUBLIC);
	editor_keys_add_motion(request, motion);
	editor_concerns_add_informed(request->editor, view, motion);
	add_seats(request, view, catalog_value_get(council, "seats"), motion);
	node_view_text(view, "action", action->name);
	node_view_text(view, "typed_note", editor_request_field(request, "note"));
	if (catalog_value_get_count(motion, "more") == 0)
		editor_officer_add_passkey(request, action->name, request->segment, action->label);
	/* The adoption normally follows within seconds.  A reload must not interrupt a form. */
	if (catalog_value_get_bool(motion, "approved") && !request->is_post &&
	    catalog_value_get_bool(motion, "has_voted") && strcmp(action->name, "vote") == 0)
		r = editor_response_header(request, "Refresh", REFRESH_S);
	catalog_value_free(council);
	return r != 0 ? r : editor_response_page(request, "council-motion", NODE_WORDS("Motion"));
}

static const struct editor_route routes[] = {
	{"GET", "/council", EDITOR_ROLE_EDITOR, 0, show_motions, NULL},
	{"GET", "/decisions", EDITOR_ROLE_EDITOR, 0, show_concerns, NULL},
	{"GET", "/council/motions/{id}", EDITOR_ROLE_EDITOR, 0, show_motion, NULL},
	{"POST", "/council/motions/{id}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, show_motion,
	 "council-vote council-object council-clear council-failed"},
	{"GET", "/council/propose", EDITOR_ROLE_EDITOR, 0, propose_show, NULL},
	{"POST", "/council/propose", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM, propose_show,
	 EDITOR_NO_AUDIT("it only shows the motion")},
	{"POST", "/council/motions", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM, propose_sign,
	 "council-propose council-failed"},
	{"POST", "/council/challenge", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_officer_challenge, EDITOR_NO_AUDIT("the signed action is recorded")},
	{"GET", "/council/register/{token}", EDITOR_ROLE_EDITOR, 0, editor_officer_register, NULL},
	{"POST", "/council/register/{token}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_officer_register, "council-register council-failed"},
	{0},
};

const struct editor_module editor_council_module = {routes, NULL, NULL};
