#include "tools/editor/removal/places.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/span.h"
#include "catalog/base/value_get.h"
#include "node/source/mentions.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/state.h"
#include "tools/editor/account/store.h"
#include "tools/editor/attachment/row.h"
#include "tools/editor/draft/mentions.h"
#include "tools/editor/inbox/store.h"
#include "tools/editor/removal/search.h"

#define AUDIT_PAGE 10000

struct editor_places_visit {
	struct editor *editor;
	struct editor_request *request; /* NULL in a removal */
	struct editor_search search;    /* of that request */
	const char *phrase, *draft;
	struct node_mentions mentions;
	const struct editor_plan *result; /* in a removal, what it has signed; may be NULL */
	struct catalog_buffer files;      /* stored attachments, which are noted by their index */
	struct editor_file_uses uses;     /* if one of them is noted */
};

static bool removes(const struct editor_places_visit *visit)
{
	return visit->request == NULL;
}

/* A search must not disclose what the user cannot read.  Returns may_read. */
static bool may_search(struct editor_places_visit *visit, bool may_read)
{
	if (!may_read)
		node_mentions_note(&visit->mentions, "closed", "", "");
	return may_read;
}

/* --- the node --------------------------------------------------------------------------------- */

/* The draft's changes clean the datasets, and storing its phrase cleans the sources. */
static void visit_store(struct editor_places_visit *visit)
{
	struct catalog_value *message, *answer = NULL;

	if (removes(visit))
		return;
	message = catalog_map_of("op", catalog_value_new_string("mentions"));
	catalog_map_text(&message, "phrase", visit->phrase);
	node_mentions_fail(&visit->mentions, editor_request_ask(visit->request, message, &answer));
	for (size_t i = 0; i < catalog_value_count(answer); i++) {
		const char *place;
		const struct catalog_value *names = catalog_value_at(answer, i, &place);

		catalog_map_put(&visit->mentions.error, visit->mentions.found, place,
				catalog_value_clone(names));
	}
	catalog_value_free(answer);
}

/* --- the editor ------------------------------------------------------------------------------- */

/* Details that wait for a second approver (signing/agreement.h) count as current ones. */
static void visit_proposals(struct editor_places_visit *visit)
{
	static const struct editor_state_file file =
		EDITOR_STATE_FILE("member-changes.json", (size_t)1024 * 1024, true);
	struct catalog_value *changes = NULL;

	if (removes(visit))
		return;
	node_mentions_fail(&visit->mentions,
			   editor_state_read(visit->editor->dir, &file, &changes, NULL));
	if (node_mentions_in(&visit->mentions, catalog_value_get(changes, "details"), false))
		node_mentions_note(&visit->mentions, "details", "", "");
	catalog_value_free(changes);
}

static void visit_drafts(struct editor_places_visit *visit)
{
	editor_mentions_visit(visit->editor->drafts, &visit->mentions, visit->draft,
			      removes(visit));
}

/* Add terms without the text, under a name that neither map has. */
static void add_clean_terms(struct node_mentions *mentions, const struct catalog_value *all,
			    const char *name, struct catalog_value *cleaned)
{
	struct catalog_value *rest = node_mentions_remove_text(mentions, name);
	bool is_renamed = node_mentions_in_text(mentions, name);
	char room[512];

	(void)snprintf(room, sizeof room, "%s",
		       !is_renamed    ? name
		       : rest != NULL ? catalog_value_text(rest)
				      : "…"); /* a name fits */
	for (size_t len = strlen(room), number = 2;
	     is_renamed &&
	     (catalog_value_get(all, room) != NULL || catalog_value_get(cleaned, room) != NULL);
	     number++)
		(void)snprintf(room + len, sizeof room - len, " %zu", number);
	catalog_map_put(&mentions->error, cleaned, room,
			node_mentions_remove_part(mentions, catalog_value_get(all, name)));
	catalog_value_free(rest);
}

static void visit_terms(struct editor_places_visit *visit)
{
	struct node_mentions *mentions = &visit->mentions;
	struct catalog_value *cleaned = catalog_value_new_map();
	struct editor_state saved;

	node_mentions_fail(
		mentions, editor_state_open(visit->editor->dir, &editor_state_terms, &saved, NULL));
	for (size_t i = 0; i < catalog_value_count(saved.map); i++) {
		const char *name;
		const struct catalog_value *part = catalog_value_at(saved.map, i, &name);

		if (node_mentions_in_text(mentions, name) ||
		    node_mentions_in(mentions, part, false))
			node_mentions_note(mentions, "terms", name, name);
		add_clean_terms(mentions, saved.map, name, cleaned);
	}
	if (removes(visit) && mentions->error == 0 &&
	    catalog_value_get(mentions->found, "terms") != NULL) {
		catalog_value_free(saved.map);
		saved.map = cleaned;
		cleaned = NULL;
		mentions->error = editor_state_save(&saved, NULL);
	}
	editor_state_close(&saved);
	catalog_value_free(cleaned);
}

static struct catalog_value *read_terms(const struct editor_inbox_request *request)
{
	struct catalog_value *terms = NULL;

	(void)catalog_json_read(catalog_span_of(request->terms.copy), &terms,
				NULL); /* or it has none */
	return terms;
}

static bool is_in_title(struct node_mentions *mentions, const struct editor_inbox_request *request)
{
	return strcmp(request->title, request->listing) != 0 &&
	       node_mentions_in_text(mentions, request->title);
}

static bool is_in_copies(struct node_mentions *mentions, const struct editor_inbox_request *request)
{
	struct catalog_value *terms = read_terms(request);
	bool is_in = is_in_title(mentions, request) ||
		     node_mentions_in_text(mentions, request->own_title) ||
		     node_mentions_in_text(mentions, request->translation) ||
		     node_mentions_in(mentions, terms, false);

	catalog_value_free(terms);
	return is_in;
}

/* The change of one request, which owns the new texts. */
struct copies {
	struct node_mentions *mentions;
	int64_t entry; /* of the listing's corrected version; 0: none */
	struct catalog_value *title, *own_title;
	struct catalog_buffer terms;
};

/* The terms are the record of a contract, so they lose only the text. */
static int clean_copies(void *arg, struct editor_inbox_request *request)
{
	struct copies *copies = arg;
	struct node_mentions *mentions = copies->mentions;
	struct catalog_value *terms = read_terms(request), *rest = NULL;

	/* A translation may spell the name in another script. */
	if (is_in_title(mentions, request) || node_mentions_in_text(mentions, request->translation))
		request->translation = "";
	if (node_mentions_in_text(mentions, request->own_title)) {
		copies->own_title = node_mentions_remove_text(mentions, request->own_title);
		request->own_title =
			copies->own_title != NULL ? catalog_value_text(copies->own_title) : "";
	}
	if (is_in_title(mentions, request)) {
		copies->title = node_mentions_remove_text(mentions, request->title);
		request->title = copies->title != NULL ? catalog_value_text(copies->title) : "…";
	}
	if (node_mentions_in(mentions, terms, false)) {
		rest = node_mentions_remove(mentions, terms);
		if (rest != NULL)
			node_mentions_fail(mentions, catalog_json_write(rest, CATALOG_JSON_COMPACT,
									&copies->terms));
		node_mentions_fail(mentions, catalog_buffer_append(&copies->terms, "", 1));
		request->terms.copy = (const char *)copies->terms.bytes;
	}
	if (mentions->error == 0 && is_in_copies(mentions, request)) { /* as after an erasure */
		request->title = request->listing;
		request->translation = request->own_title = request->terms.copy = "";
		request->is_erased = true;
	} else if (copies->entry > 0) {
		request->cleaned_entry = copies->entry;
		request->cleaned_s = (int64_t)time(NULL);
	}
	catalog_value_free(rest);
	catalog_value_free(terms);
	return mentions->error;
}

/* A request without the text is marked too, or the erasure of older versions would empty it. */
static int clean_request(struct editor_places_visit *visit,
			 const struct editor_inbox_request *request, bool has_text)
{
	struct copies copies = {.mentions = &visit->mentions};
	struct editor_item item;
	int r = 0;

	if (visit->result != NULL &&
	    editor_plan_find(visit->result, request->listing, &item) == 0 &&
	    editor_item_has_older(&item))
		copies.entry = item.entry;
	if (has_text || copies.entry > 0)
		r = editor_inbox_update(visit->editor->dir, request->id, clean_copies, &copies,
					NULL);
	catalog_value_free(copies.title);
	catalog_value_free(copies.own_title);
	catalog_buffer_close(&copies.terms);
	return r == -ENOENT ? 0 : r;
}

/* For example, "Buyer Co · Ports · 2026-11-24". */
static void note_request(struct node_mentions *mentions, const char *place,
			 const struct editor_inbox_request *request)
{
	const char *sender = request->institution[0] != '\0' ? request->institution : request->name;
	char date[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_buffer label = {0};

	catalog_date_from_seconds(request->created_s, date);
	node_mentions_fail(mentions, catalog_buffer_print(&label, "%s%s%s · %.10s", sender,
							  sender[0] != '\0' ? " · " : "",
							  editor_inbox_staff_title(request), date));
	node_mentions_fail(mentions, catalog_buffer_append(&label, "", 1));
	if (mentions->error == 0)
		node_mentions_note(mentions, place, request->id, (const char *)label.bytes);
	catalog_buffer_close(&label);
}

/* Applications and complaints belong to the council. */
static int visit_request(void *arg, const struct editor_inbox_request *request)
{
	struct editor_places_visit *visit = arg;
	struct node_mentions *mentions = &visit->mentions;
	const char *const typed[] = {request->name,        request->email,   request->purpose,
				     request->institution, request->country, request->period};
	bool is_in = false;

	if (request->kind >= EDITOR_INBOX_APPLICATION)
		return 0;
	for (size_t i = 0; i < COUNT(typed); i++)
		is_in |= node_mentions_in_text(mentions, typed[i]);
	for (size_t i = 0; i < request->message_count; i++)
		is_in |= node_mentions_in_text(mentions, request->messages[i].text) ||
			 node_mentions_in_text(mentions, request->messages[i].user);
	if (is_in)
		note_request(mentions, "messages", request);
	is_in = is_in_copies(mentions, request);
	if (is_in)
		note_request(mentions, "titles", request);
	return removes(visit) ? clean_request(visit, request, is_in) : 0;
}

static void visit_inbox(struct editor_places_visit *visit)
{
	if (removes(visit) || may_search(visit, visit->request->user.reads_requests))
		node_mentions_fail(&visit->mentions,
				   editor_inbox_each(visit->editor->dir, visit_request, visit));
}

static void list_file(void *arg, struct editor_attachment *file)
{
	struct editor_places_visit *visit = arg;

	node_mentions_fail(&visit->mentions,
			   catalog_buffer_append(&visit->files, file, sizeof *file));
}

/* The files are read without the lock that all members share. */
static void visit_files(struct editor_places_visit *visit)
{
	struct node_mentions *mentions = &visit->mentions;
	const struct editor_attachment *files;
	bool is_noted = false;

	if (removes(visit))
		return;
	node_mentions_fail(mentions, editor_attachment_visit(visit->editor->dir, list_file, visit));
	files = (const void *)visit->files.bytes;
	for (size_t i = 0; mentions->error == 0 && i < visit->files.len / sizeof *files; i++) {
		enum node_mentions_file found = NODE_MENTIONS_ABSENT;
		char index[24];
		int file = -1;

		if (editor_attachment_open(visit->editor->dir, files[i].key, files[i].sha256,
					   &file) != -ENOENT)
			found = node_mentions_in_file(mentions, file);
		node_mentions_fail(mentions, editor_search_check(&visit->search));
		if (found == NODE_MENTIONS_ABSENT)
			continue;
		(void)snprintf(index, sizeof index, "%06zu", i); /* it fits */
		node_mentions_note(mentions,
				   found == NODE_MENTIONS_PRESENT ? "files" : "unread-files", index,
				   "");
		is_noted = true;
	}
	if (is_noted)
		node_mentions_fail(mentions,
				   editor_deletion_find_uses(visit->editor, false,
							     visit->request->page.locale.tag,
							     &visit->uses, &visit->request->error));
}

static void visit_audit(struct editor_places_visit *visit)
{
	static const char *const keys[] = {"user", "detail", "ids"};
	struct node_mentions *mentions = &visit->mentions;
	bool is_in = false;

	if (removes(visit) || !may_search(visit, visit->request->user.role == EDITOR_ROLE_APPROVER))
		return;
	for (int64_t next = -1; next != 0 && !is_in && mentions->error == 0;) {
		struct catalog_value *events = NULL;

		mentions->error =
			editor_audit_read(visit->editor->dir, next, "", AUDIT_PAGE, &events, &next);
		for (size_t i = 0; !is_in && i < catalog_value_count(events) * COUNT(keys); i++)
			is_in = node_mentions_in(
				mentions,
				catalog_value_get(catalog_value_at(events, i / COUNT(keys), NULL),
						  keys[i % COUNT(keys)]),
				false);
		catalog_value_free(events);
	}
	if (is_in)
		node_mentions_note(mentions, "audit", "", "");
}

static int visit_account(const struct editor_account *account, void *mentions)
{
	if (node_mentions_in_text(mentions, account->name) ||
	    node_mentions_in_text(mentions, account->email) ||
	    node_mentions_in_text(mentions, account->invited_email))
		node_mentions_note(mentions, "accounts", account->name, account->name);
	return 0;
}

static void visit_accounts(struct editor_places_visit *visit)
{
	if (!removes(visit) && may_search(visit, visit->request->user.role == EDITOR_ROLE_APPROVER))
		node_mentions_fail(&visit->mentions,
				   editor_store_each(visit->editor->dir, visit_account,
						     &visit->mentions, NULL));
}

/* --- the list --------------------------------------------------------------------------------- */

#define REMOVED    EDITOR_PLACE_REMOVED
#define STAYS      EDITOR_PLACE_STAYS
#define UNREAD     EDITOR_PLACE_UNREAD
#define BOTH(name) "editor/" name " editor/hosted/*/" name " "

/* The erasure of a dataset's versions also deletes its scan records, translations and other caches
 * (erasure/follower.h, node/daemon/purge.h). */
#define DERIVED                                                                                    \
	"scan/headers scan/files scan/status scan/member.*/scan/headers scan/member.*/scan/files " \
	"scan/member.*/scan/status scan/run.?*. harvest/*/[0-9]* harvest/review/*/[0-9]* "         \
	"spool/result..* spool/run.. spool/translated.. spool/unchanged.. spool/result.[!.]* "     \
	"spool/run.[!.]* link-check/link-report link-check/link-report-* link-report vectors/*"

const struct editor_place editor_places[] = {
	{"datasets", REMOVED, visit_store, "store " DERIVED},
	{"sources", REMOVED, NULL, "store decisions"},
	{"ids", STAYS, NULL, "store decisions " BOTH("files.json")},
	{"reasons", STAYS, NULL, "store"},
	{"details", STAYS, visit_proposals, "store " BOTH("member-changes.json")},
	{"earlier-details", STAYS, NULL, "store"},
	{"entries", STAYS, NULL, "store"},
	{"layouts", STAYS, NULL, "store decisions"},
	{"drafts", REMOVED, visit_drafts, BOTH("drafts")},
	{"draft-files", STAYS, NULL, BOTH("drafts")},
	{"unread-drafts", UNREAD, NULL, BOTH("drafts")},
	{"terms", REMOVED, visit_terms, BOTH("terms.json")},
	{"titles", REMOVED, visit_inbox, BOTH("inbox")},
	{"messages", STAYS, NULL, BOTH("inbox")},
	{"files", STAYS, visit_files, BOTH("files")},
	{"unread-files", UNREAD, NULL, BOTH("files")},
	{"audit", STAYS, visit_audit, "editor"},
	{"accounts", STAYS, visit_accounts, BOTH("accounts")},
	{"closed", UNREAD, NULL, ""},
	{0},
};

/* Only files that are known to have the text are offered for deletion. */
static void add_files(const struct editor_places_visit *visit, const struct catalog_value *names,
		      bool has_text, struct node_view *view)
{
	const struct editor_request *request = visit->request;
	const struct editor_attachment *files = (const void *)visit->files.bytes;
	struct node_view *rows = node_view_list(view, "attached"),
			 *offered = node_view_list(view, "deletable");
	const char *index;

	for (size_t i = 0; i < catalog_value_count(names) && i < NODE_MENTIONS_NAMED_MAX; i++) {
		const struct editor_attachment *file;
		struct node_view *row;

		(void)catalog_value_at(names, i, &index); /* only the key is needed */
		file = &files[strtoul(index, NULL, 10)];
		if (editor_attachment_row_add(request, &visit->uses, file,
					      node_view_map(rows, NULL)) ==
			    EDITOR_ATTACHMENT_ROW_KEPT ||
		    !has_text || visit->mentions.error != 0)
			continue;
		row = node_view_map(offered, NULL);
		node_view_text(row, "key", file->key);
		node_view_text(row, "sha256", file->sha256);
	}
}

static void add_place(const struct editor_places_visit *visit, struct node_view *list,
		      const struct editor_place *place, const struct catalog_value *names)
{
	struct node_view *view = node_view_map(list, NULL), *items = node_view_list(view, "named");

	node_view_text(view, "place", place->name);
	node_view_flag(view, "has_more", catalog_value_count(names) > NODE_MENTIONS_NAMED_MAX);
	if (catalog_one_of_words(place->name, "files unread-files")) {
		add_files(visit, names, place->fate == STAYS, view);
		return;
	}
	for (size_t i = 0; i < catalog_value_count(names) && i < NODE_MENTIONS_NAMED_MAX; i++) {
		const char *name, *label = catalog_value_text(catalog_value_at(names, i, &name));
		struct node_view *item;

		if (name[0] == '\0')
			continue;
		item = node_view_map(items, NULL);
		node_view_text(item, "label", label);
		node_view_text(item, "key", name);
	}
}

static void search(struct editor_places_visit *visit)
{
	struct node_mentions *mentions = &visit->mentions;
	int r = editor_search_begin(visit->request, &visit->search);

	node_mentions_fail(mentions, r);
	if (r != 0)
		return;
	for (const struct editor_place *place = editor_places; place->name != NULL; place++)
		if (place->visit != NULL && mentions->error == 0 &&
		    (mentions->error = editor_search_check(&visit->search)) == 0)
			place->visit(visit);
	editor_search_end(&visit->search);
}

/* draft is not searched.  With is_after, every match is a remainder. */
static int show(struct editor_request *request, const char *phrase, const char *draft,
		bool is_after)
{
	struct editor_places_visit visit = {
		.editor = request->editor, .request = request, .phrase = phrase, .draft = draft};
	struct node_view *view = node_view_map(request->view, "removal");
	struct node_view *lists[] = {[REMOVED] = node_view_list(view, "removable"),
				     [STAYS] = node_view_list(view, "remaining"),
				     [UNREAD] = node_view_list(view, "unread")};
	bool is_complete = true;

	node_mentions_init(&visit.mentions, phrase);
	search(&visit);
	for (const struct editor_place *place = editor_places; place->name != NULL; place++) {
		const struct catalog_value *names =
			catalog_value_get(visit.mentions.found, place->name);

		/* Before the removal, both pages have their own list of datasets. */
		if (names != NULL && (is_after || place != editor_places))
			add_place(&visit,
				  lists[is_after && place->fate == REMOVED ? STAYS : place->fate],
				  place, names);
		is_complete &= names == NULL;
	}
	node_view_flag(view, "is_after", is_after);
	node_view_flag(view, "has_failed", visit.mentions.error != 0);
	node_view_flag(view, "is_complete", is_complete && visit.mentions.error == 0);
	catalog_buffer_close(&visit.files);
	catalog_value_free(visit.uses.listings);
	return node_mentions_close(&visit.mentions);
}

int editor_places_show(struct editor_request *request, const char *phrase)
{
	return show(request, phrase, "", false);
}

/* "" unless the draft is a removal.  Release 0.10.0 deleted it after publishing. */
static const char *phrase_of(const struct editor_draft *draft)
{
	return draft->kind == EDITOR_DRAFT_PERSONAL_DATA
		       ? catalog_value_get_text(draft->options, "phrase")
		       : "";
}

void editor_places_show_draft(struct editor_request *request, const struct editor_draft *draft)
{
	bool is_after = draft->state == EDITOR_DRAFT_PUBLISHED;

	if (phrase_of(draft)[0] != '\0' &&
	    show(request, phrase_of(draft), is_after ? "" : draft->id, is_after) != 0)
		request->error = (struct node_error){0};
}

void editor_places_remove(struct editor *editor, const struct editor_draft *draft)
{
	const char *phrase = phrase_of(draft);
	struct editor_plan *result = NULL;

	if (phrase[0] != '\0') /* without it, requests are treated as after any erasure */
		(void)editor_drafts_result(editor->drafts, draft->id, &result, NULL);
	for (const struct editor_place *place = editor_places;
	     phrase[0] != '\0' && place->name != NULL; place++) {
		struct editor_places_visit visit = {
			.editor = editor, .phrase = phrase, .draft = draft->id, .result = result};
		int r;

		node_mentions_init(&visit.mentions, phrase);
		if (place->visit != NULL && visit.mentions.error == 0)
			place->visit(&visit);
		if ((r = node_mentions_close(&visit.mentions)) != 0)
			node_log_line(editor->log, NODE_LOG_ERROR,
				      "draft %s cannot remove its text from the %s in %s: %s; "
				      "repeat the removal",
				      draft->id, place->name, editor->dir, node_error_words(r));
	}
	editor_plan_close(result);
}
