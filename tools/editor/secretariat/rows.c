#include "tools/editor/secretariat/rows.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/ledger/council/motion.h"
#include "node/answer/display.h"
#include "node/home/mail.h"
#include "node/http/page/mailto.h"
#include "node/http/page/names.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/hosted/succession.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/secretariat/needs.h"

#define COPY(field, text) snprintf(field, sizeof(field), "%s", text)

const char *const editor_row_stage_names[EDITOR_ROW_STAGES] = {
	"check",      "new_key",   "rename", "applied",   "taken",   "ready",    "ended",
	"unsaved",    "uninvited", "queued", "invited",   "account", "proposed", "member",
	"publishing", "hidden",    "closed", "suspended", "former"};

static bool is_applicant(const struct editor_row *row)
{
	return row->member == NULL && row->application[0] != '\0';
}

/* Whether the last email about the row to this address has failed.  view may be NULL. */
static bool has_failed(const struct editor_rows *rows, const struct editor_row *row, const char *to,
		       struct node_view *view)
{
	const struct editor_message message = {.to = to,
					       .hosted = is_applicant(row) ? NULL : row->name,
					       .request =
						       is_applicant(row) ? row->application : NULL};

	return to[0] != '\0' &&
	       editor_outbox_add_failure(rows->request->editor->dir, &message, view);
}

static int append(struct editor_rows *rows, struct editor_row *row)
{
	int r;

	if (row->stage == EDITOR_ROW_READY &&
	    catalog_value_get_bool(catalog_value_get(row->hosted, "custody"), "unsaved")) {
		row->stage = EDITOR_ROW_UNSAVED;
		row->is_waiting = false;
	}
	if (row->stage < EDITOR_ROW_CLOSED && has_failed(rows, row, row->email, NULL))
		memcpy(row->undelivered, row->email, sizeof row->email);
	if (row->undelivered[0] != '\0') {
		row->needs |= editor_needs_named("undelivered");
		row->stage = row->stage == EDITOR_ROW_QUEUED ? EDITOR_ROW_INVITED : row->stage;
		row->is_waiting |=
			row->stage == EDITOR_ROW_INVITED || row->stage == EDITOR_ROW_ACCOUNT;
	}
	r = catalog_buffer_append(&rows->room, row, sizeof *row);
	rows->items = (void *)rows->room.bytes;
	rows->count = rows->room.len / sizeof *row;
	return r;
}

static struct editor_row begin(const struct editor_rows *rows, const char *name, const char *title,
			       const char *country, const struct catalog_value *entry)
{
	struct editor_row row = {.invited_s = catalog_value_get_int(entry, "invited", 0),
				 .hosted = catalog_values_find(
					 catalog_value_get(rows->hosted, "members"), "name", name)};

	COPY(row.name, name);
	COPY(row.title, title);
	COPY(row.country, country);
	COPY(row.email, catalog_value_get_text(entry, "email"));
	return row;
}

/* A successor's key takes priority over one from the member's own accounts. */
static void examine_request(const struct editor_rows *rows,
			    const struct editor_enrolment *enrolment, struct editor_row *row)
{
	struct editor_succession next;
	bool is_read = editor_succession_read(rows->request, row->name, &next) == 0;
	bool has_successor = is_read && next.step == EDITOR_SUCCESSION_READY;

	if (is_read && next.step == EDITOR_SUCCESSION_NAMED &&
	    has_failed(rows, row, next.email, NULL))
		COPY(row->undelivered, next.email);
	if (!has_successor &&
	    (!enrolment->has_next_key || enrolment->step == EDITOR_ENROLMENT_TAKEN))
		return;
	row->key = editor_enrolment_key_text(has_successor ? &next.key : &enrolment->next_key);
	row->motion = editor_enrolment_find_motion(rows->council, row->key.hex);
	row->stage = row->motion != NULL ? EDITOR_ROW_PROPOSED : EDITOR_ROW_NEW_KEY;
}

static int is_restored(const struct editor_account *account, void *unused)
{
	(void)unused;
	return account->restored.start.wall_s != 0;
}

/* A member that has published through this host is already here, whatever its accounts are. */
static void examine_move(const struct editor_rows *rows, const struct catalog_member *member,
			 struct editor_row *row)
{
	struct editor_offer_tenant tenant;

	row->may_move =
		member->standing == CATALOG_STANDING_MEMBER &&
		member->node_count + member->address_count == 0 &&
		strcmp(row->name, rows->request->member) != 0 &&
		catalog_value_get_text(row->hosted, "last_batch")[0] == '\0' &&
		!catalog_value_get_bool(catalog_value_get(row->hosted, "custody"), "kept") &&
		editor_offer_read(rows->request, row->name, &tenant, NULL) == 0 &&
		(row->hosted != NULL || !tenant.exists) && editor_offer_is_vacant(&tenant);
	if (row->may_move && editor_store_each(tenant.dir, is_restored, NULL, NULL) == 1)
		row->stage = EDITOR_ROW_ENDED;
}

static int add_member(struct editor_rows *rows, const struct catalog_value *item)
{
	const char *name = catalog_value_get_text(item, "name");
	const struct catalog_member *member =
		catalog_charter_member_named(rows->request->charter, name);
	const struct catalog_value *entry = catalog_value_get(rows->stored.map, name);
	struct editor_offer_tenant tenant;
	struct editor_row row;

	if (member == NULL) /* it has just been admitted */
		return 0;
	row = begin(rows, name, member->title, member->country,
		    editor_register_is_of(entry, member) ? entry : NULL);
	row.member = item;
	row.stage = member->standing != CATALOG_STANDING_MEMBER ? EDITOR_ROW_SUSPENDED
		    : node_display_shown(item, "live") > 0      ? EDITOR_ROW_PUBLISHING
		    : catalog_value_get_count(item, "live") > 0 ? EDITOR_ROW_HIDDEN
								: EDITOR_ROW_MEMBER;
	if (catalog_membership_is_former(rows->request->charter, member))
		row.stage = EDITOR_ROW_FORMER;
	if (row.hosted != NULL && member->standing != CATALOG_STANDING_EXPELLED &&
	    editor_offer_read(rows->request, name, &tenant, NULL) == 0) {
		row.is_foreign = tenant.enrolment.step == EDITOR_ENROLMENT_TAKEN;
		row.has_editor = tenant.has_accounts && !row.is_foreign;
		if (row.stage != EDITOR_ROW_FORMER)
			examine_request(rows, &tenant.enrolment, &row);
	}
	examine_move(rows, member, &row);
	row.is_waiting = row.stage <= EDITOR_ROW_ENDED;
	row.needs = editor_needs_find(rows, &row);
	return append(rows, &row);
}

/* Only a key that has arrived through an invitation to the row's address is ready without a check.
 * One that differs from a confirmed key is not. */
static void examine_key(const struct editor_rows *rows, const struct catalog_value *entry,
			const struct catalog_key *key, struct editor_row *row)
{
	const char *confirmed = catalog_value_get_text(entry, "confirmed_key");

	row->key = editor_enrolment_key_text(key);
	row->is_confirmed = strcmp(confirmed, row->key.hex) == 0;
	row->motion = editor_enrolment_find_motion(rows->council, row->key.hex);
	if (row->motion != NULL)
		row->stage = EDITOR_ROW_PROPOSED;
	else if (catalog_charter_member_with_key(rows->request->charter, key) != NULL)
		row->stage = EDITOR_ROW_TAKEN;
	else if (row->is_confirmed ||
		 (row->invited_s != 0 && confirmed[0] == '\0' &&
		  strcasecmp(catalog_value_get_text(entry, "invited_email"), row->email) == 0))
		row->stage = EDITOR_ROW_READY;
	else
		row->stage = EDITOR_ROW_CHECK;
}

static int copy_address(const struct editor_account *account, void *address)
{
	memcpy(address, account->invited_email, sizeof account->invited_email);
	return account->invited_email[0] != '\0';
}

static int is_used(const struct editor_account *account, void *unused)
{
	(void)unused;
	return account->signed_in_s != 0;
}

/* The stage of an invitee without a key. */
static enum editor_row_stage examine_invitation(const struct editor_rows *rows,
						const struct editor_row *row,
						const struct catalog_value *entry, const char *dir)
{
	if (catalog_value_get_text(entry, "wanted_name")[0] != '\0')
		return EDITOR_ROW_RENAME;
	if (editor_store_each(dir, is_used, NULL, NULL) == 1)
		return EDITOR_ROW_ACCOUNT;
	if (editor_store_each(dir, is_restored, NULL, NULL) == 1)
		return EDITOR_ROW_ENDED;
	return row->email[0] != '\0' && strcmp(catalog_value_get_text(rows->queued, row->name),
					       row->email) == 0
		       ? EDITOR_ROW_QUEUED
		       : EDITOR_ROW_INVITED;
}

/* entry is NULL for an institution that `fedcat host invite` may have invited. */
static int add_invitee(struct editor_rows *rows, const char *name,
		       const struct catalog_value *entry)
{
	struct editor_offer_tenant tenant;
	const struct catalog_member *invited = &tenant.enrolment.applicant;
	struct editor_row row;

	if (editor_register_is_of(entry,
				  catalog_charter_member_named(rows->request->charter, name)) ||
	    editor_offer_read(rows->request, name, &tenant, NULL) != 0)
		return 0;
	row = begin(
		rows, name, entry != NULL ? catalog_value_get_text(entry, "title") : invited->title,
		entry != NULL ? catalog_value_get_text(entry, "country") : invited->country, entry);
	row.has_editor = tenant.enrolment.member == NULL && editor_offer_is_for(&tenant, row.title);
	if (!row.has_editor && entry == NULL)
		return 0;
	if (entry == NULL &&
	    (editor_store_each(tenant.dir, copy_address, row.undelivered, NULL) < 0 ||
	     !has_failed(rows, &row, row.undelivered, NULL)))
		row.undelivered[0] = '\0';
	if (!row.has_editor)
		row.stage = editor_offer_is_free(&tenant, NULL) ? EDITOR_ROW_UNINVITED
								: EDITOR_ROW_TAKEN;
	else if (tenant.enrolment.step == EDITOR_ENROLMENT_WAITING)
		examine_key(rows, entry, &invited->key, &row);
	else
		row.stage = examine_invitation(rows, &row, entry, tenant.dir);
	row.needs = row.stage == EDITOR_ROW_ACCOUNT ? editor_needs_named("keyless") : 0;
	row.is_waiting = row.stage <= EDITOR_ROW_ENDED;
	return append(rows, &row);
}

static int add_application(void *arg, const struct editor_inbox_request *item)
{
	static const enum editor_row_stage stages[] = {
		EDITOR_ROW_APPLIED, EDITOR_ROW_INVITED,  EDITOR_ROW_CHECK, EDITOR_ROW_READY,
		EDITOR_ROW_CLOSED,  EDITOR_ROW_PROPOSED, EDITOR_ROW_MEMBER};
	struct editor_application application;
	struct editor_rows *rows = arg;
	struct editor_row row, *member = NULL;

	if (item->kind != EDITOR_INBOX_APPLICATION)
		return 0;
	/* After a failure, the application's page shows the error. */
	(void)editor_application_read(rows->request, item, rows->council, &application, NULL);
	for (size_t i = 0; application.admitted != NULL && i < rows->count; i++)
		if (rows->items[i].member != NULL &&
		    strcmp(rows->items[i].name, application.admitted->name) == 0)
			member = &rows->items[i];
	if (member != NULL) {
		COPY(member->application, item->id);
		return 0;
	}
	row = begin(rows, application.member.name, application.member.title,
		    application.member.country, NULL);
	COPY(row.application, item->id);
	COPY(row.email, item->email);
	row.stage = editor_application_is_taken(&application) ? EDITOR_ROW_TAKEN
							      : stages[application.stage];
	row.key = application.key;
	row.motion = application.motion;
	row.is_confirmed = application.is_confirmed;
	row.has_editor = application.is_offered;
	row.is_asked = item->state == EDITOR_INBOX_ASKED;
	row.is_waiting = (row.stage <= EDITOR_ROW_READY && !row.is_asked) ||
			 (row.stage == EDITOR_ROW_INVITED && item->state == EDITOR_INBOX_ANSWERED);
	return append(rows, &row);
}

static int compare(const void *left, const void *right, void *locale)
{
	const struct editor_row *a = left, *b = right;
	int order;

	if (a->is_waiting != b->is_waiting)
		return b->is_waiting - a->is_waiting;
	if (a->needs != b->needs)
		return a->needs > b->needs ? -1 : 1;
	order = a->stage != b->stage ? (int)a->stage - (int)b->stage
				     : node_locale_compare(locale, a->title, b->title);
	return order != 0 ? order : strcmp(a->name, b->name);
}

/* A message that cannot be read has just been sent. */
static void read_queue(struct editor_rows *rows)
{
	const char *dir = rows->request->editor->dir;
	glob_t found = {0};

	rows->queued = catalog_value_new_map();
	if (rows->request->editor->settings.mail.server[0] != '\0')
		(void)tools_tree_find(dir, "/" NODE_MAIL_DIR "/" EDITOR_OUTBOX_BULK_DIR "/*.json",
				      &found); /* or none */
	for (size_t i = 0; i < found.gl_pathc; i++) {
		struct catalog_value *message = NULL;
		struct catalog_buffer text = {0};

		if (tools_tree_read(dir, found.gl_pathv[i] + strlen(dir) + 1, &text) == 0 &&
		    catalog_json_read(catalog_buffer_span(&text), &message, NULL) == 0 &&
		    strcmp(catalog_value_get_text(message, "kind"), "joining") == 0)
			catalog_map_named(
				&rows->queued, catalog_value_get_text(message, "hosted"),
				catalog_value_new_string(catalog_value_get_text(message, "to")));
		catalog_value_free(message);
		catalog_buffer_close(&text);
	}
	globfree(&found);
}

static int add_all(struct editor_rows *rows)
{
	const struct catalog_value *members = catalog_value_get(rows->members, "members"),
				   *hosted = catalog_value_get(rows->hosted, "members"),
				   *entries = rows->stored.map;
	const char *name = "";
	int r = 0;

	read_queue(rows);
	rows->first_newcomer = editor_needs_first_newcomer(rows->request);
	for (size_t i = 0; r == 0 && i < catalog_value_count(members); i++)
		r = add_member(rows, catalog_value_at(members, i, NULL));
	if (r == 0)
		r = editor_inbox_each(rows->request->editor->dir, add_application, rows);
	for (size_t i = 0; r == 0 && i < catalog_value_count(entries); i++) {
		const struct catalog_value *entry = catalog_value_at(entries, i, &name);

		r = add_invitee(rows, name, entry);
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(hosted); i++) {
		name = catalog_value_get_text(catalog_value_at(hosted, i, NULL), "name");
		if (catalog_value_get(entries, name) == NULL &&
		    catalog_charter_member_named(rows->request->charter, name) == NULL)
			r = add_invitee(rows, name, NULL);
	}
	if (r == 0 && rows->count > 0)
		qsort_r(rows->items, rows->count, sizeof *rows->items, compare,
			&rows->request->page.locale);
	return r;
}

int editor_rows_open(struct editor_request *request, struct editor_rows *ret_rows)
{
	int r = editor_officer_require(request, "members");

	*ret_rows = (struct editor_rows){.request = request};
	if (r == 0)
		r = editor_register_open(request->editor, &ret_rows->stored, &request->error);
	if (r == 0) {
		struct catalog_value *message = tools_call_request("members");

		catalog_map_bool(&message, "brief", true);
		catalog_map_bool(&message, "published",
				 editor_request_query(request, "download")[0] != '\0');
		r = editor_request_ask(request, message, &ret_rows->members);
	}
	if (r == 0)
		r = editor_request_ask(request, tools_call_request("status"), &ret_rows->status);
	if (r == 0)
		r = editor_request_ask(request, tools_call_request("hosted"), &ret_rows->hosted);
	if (r == 0)
		r = editor_request_ask(request, tools_call_request("council"), &ret_rows->council);
	return r != 0 ? r : add_all(ret_rows);
}

void editor_rows_close(struct editor_rows *rows)
{
	editor_state_close(&rows->stored);
	catalog_value_free(rows->members);
	catalog_value_free(rows->status);
	catalog_value_free(rows->hosted);
	catalog_value_free(rows->council);
	catalog_value_free(rows->queued);
	catalog_buffer_close(&rows->room);
}

const struct editor_row *editor_rows_find(const struct editor_rows *rows, const char *name)
{
	const struct editor_row *found = NULL;

	/* A candidate whose name was given to a member still has the entry. */
	for (const struct editor_row *row = rows->items; row < rows->items + rows->count; row++)
		if (!is_applicant(row) && strcmp(row->name, name) == 0 &&
		    (found == NULL || row->member == NULL))
			found = row;
	return found;
}

const struct catalog_value *editor_rows_entry(const struct editor_rows *rows,
					      const struct editor_row *row)
{
	const struct catalog_value *entry = catalog_value_get(rows->stored.map, row->name);
	const struct catalog_member *member =
		catalog_charter_member_named(rows->request->charter, row->name);

	return is_applicant(row) || (row->member != NULL && !editor_register_is_of(entry, member))
		       ? NULL
		       : entry;
}

bool editor_rows_is_audience(const struct editor_row *row, const char *name)
{
	enum editor_row_stage stage =
		row->stage == EDITOR_ROW_ACCOUNT ? EDITOR_ROW_INVITED : row->stage;

	if (strcmp(name, EDITOR_ROWS_UNFINISHED) == 0)
		return stage == EDITOR_ROW_INVITED || stage == EDITOR_ROW_MEMBER;
	return strcmp(name, editor_row_stage_names[stage]) == 0;
}

int editor_rows_put(struct editor_rows *rows, const struct editor_row *row,
		    struct catalog_value *fields)
{
	catalog_map_text(&fields, "title", row->title);
	catalog_map_text(&fields, "country", row->country);
	catalog_map_bool(&fields, "member", row->member != NULL);
	return editor_register_put(&rows->stored, row->name, fields);
}

const char *editor_rows_contact(const struct editor_row *row)
{
	return row->email[0] != '\0'
		       ? row->email
		       : catalog_value_get_text(catalog_value_get(row->member, "details"),
						"contact");
}

bool editor_rows_may_invite(const struct editor_row *row)
{
	/* Only an address from the register may get the link of an invitation. */
	if (row->stage == EDITOR_ROW_MEMBER && !(row->may_move && row->has_editor))
		return editor_outbox_is_address(editor_rows_contact(row));
	return !is_applicant(row) && editor_outbox_is_address(row->email) &&
	       (row->stage == EDITOR_ROW_UNINVITED || row->stage == EDITOR_ROW_INVITED ||
		row->stage == EDITOR_ROW_ACCOUNT || row->stage == EDITOR_ROW_RENAME ||
		row->stage == EDITOR_ROW_ENDED || row->stage == EDITOR_ROW_MEMBER);
}

/* The open motion that ends a membership; NULL: none. */
static const struct catalog_value *find_ending(const struct editor_rows *rows, const char *name)
{
	const struct catalog_value *motions = catalog_value_get(rows->council, "motions");

	for (size_t i = 0; i < catalog_value_count(motions); i++) {
		const struct catalog_value *motion = catalog_value_at(motions, i, NULL),
					   *changes = catalog_value_get(motion, "changes");
		bool is_open = strcmp(catalog_value_get_text(motion, "state"), "open") == 0;

		for (size_t k = 0; is_open && k < catalog_value_count(changes); k++) {
			const struct catalog_value *change = catalog_value_at(changes, k, NULL);

			if (strcmp(catalog_value_get_text(change, "member"), name) == 0 &&
			    (strcmp(catalog_value_get_text(change, "membership"), "end") == 0 ||
			     strcmp(catalog_value_get_text(change, "verb"), "expel") == 0))
				return motion;
		}
	}
	return NULL;
}

void editor_rows_describe(const struct editor_rows *rows, const struct editor_row *row,
			  struct node_view *view)
{
	const struct catalog_value *custody = catalog_value_get(row->hosted, "custody");
	const struct catalog_value *ending =
		row->member != NULL ? find_ending(rows, row->name) : NULL;
	const char *contact = editor_rows_contact(row);
	const char *invited = catalog_value_get_text(catalog_value_get(rows->stored.map, row->name),
						     "invited_email");
	struct editor_request *request = rows->request;
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, row->name);
	struct editor_application application;
	struct editor_inbox_request item;

	node_view_text(view, "name", row->name);
	node_view_text(view, "title", row->title);
	node_view_copy(view, editor_rows_entry(rows, row), "other_title phone person wanted_name");
	node_names_add_monogram(view, row->name, row->title);
	node_names_add(&request->page, view, "country", "country", row->country);
	node_view_text(view, "contact", contact);
	node_mailto_add(view, contact);
	node_view_text(view, "filter", editor_row_stage_names[row->stage]);
	node_view_text(view, "application", row->application);
	node_view_copy(view, row->member, "standing");
	node_view_flag(view, "has_seat",
		       member != NULL && catalog_motion_is_voter(request->charter, member));
	node_view_count(view, "datasets", (int64_t)node_display_shown(row->member, "live"));
	node_view_flag(view, "kept_key", catalog_value_get_bool(custody, "kept"));
	editor_response_add_time(view, "downloaded", NODE_VIEW_DATE,
				 catalog_value_get_int(custody, "downloaded", 0));
	node_view_flag(view, "is_member", row->member != NULL);
	node_view_flag(view, "has_editor", row->has_editor);
	node_view_flag(view, "is_foreign", row->is_foreign);
	node_view_flag(view, "is_confirmed", row->is_confirmed);
	node_view_flag(view, "is_asked", row->is_asked);
	node_view_flag(view, "may_move", row->may_move && editor_outbox_is_address(row->email));
	node_view_flag(view, "may_invite", editor_rows_may_invite(row));
	/* "Keep the old name" must not select the list that renames. */
	node_view_text(view, "audience", row->stage == EDITOR_ROW_MEMBER ? "member" : "");
	node_view_text(view, "other_recipient",
		       row->member == NULL && row->invited_s != 0 &&
				       strcasecmp(invited, row->email) != 0
			       ? invited
			       : "");
	editor_response_add_time(view, "sent", NODE_VIEW_DATE, row->invited_s);
	editor_response_add_time(
		view, "reminded", NODE_VIEW_DATE,
		catalog_value_get_int(editor_rows_entry(rows, row), "reminded", 0));
	if (row->motion != NULL)
		node_view_copy(node_view_map(view, "vote"), row->motion, "id signed needed");
	if (ending != NULL)
		node_view_copy(node_view_map(view, "ending"), ending, "id signed needed");
	editor_needs_add(rows, row, view);
	if (row->has_editor)
		editor_recovery_add_notices(request->editor, row->name, view);
	(void)has_failed(rows, row, row->undelivered, view); /* known from needs */
	if (!is_applicant(row) ||
	    editor_inbox_get(request->editor->dir, row->application, &item) != 0)
		return;
	view = node_view_map(view, "applied");
	/* As above. */
	(void)editor_application_read(request, &item, rows->council, &application, NULL);
	editor_application_add_progress(request, view, &item, &application);
	node_view_print(view, "revision", "%zu", item.message_count);
	editor_inbox_close(&item);
}
