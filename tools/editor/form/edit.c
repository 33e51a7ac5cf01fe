#include "tools/editor/form/edit.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/model/translations.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/reader_language.h"
#include "node/hosting/daily.h"
#include "node/source/derived.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/attachment/store.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/form/cut.h"
#include "tools/editor/form/files.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/history.h"
#include "tools/editor/form/origin.h"
#include "tools/editor/form/recover.h"
#include "tools/editor/form/rows.h"
#include "tools/editor/form/saved.h"
#include "tools/editor/form/state.h"
#include "tools/editor/form/terms.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/changes.h"
#include "tools/editor/review/files.h"

/* Makes reading the newest revision of a draft and adding the next one atomic. */
static pthread_mutex_t saving = PTHREAD_MUTEX_INITIALIZER;

struct edit {
	struct editor_request *request;
	struct editor_drafts *drafts;
	struct editor_listings *listings;
	struct editor_form_state state;
	char draft[EDITOR_DRAFT_ID_BYTES]; /* "": none yet */
	char at[EDITOR_FORM_PATH_BYTES];   /* the place that the next page shows */
	const char *refusal; /* "language", "full", "terms" or a question of files.h */
	bool is_recovered;   /* the form's draft was discarded, so a new one is made */
	bool is_planned;     /* the draft has a plan for its newest revision */
	struct editor_form_cut cut;
};

/* The result of check(). */
struct verdict {
	struct catalog_value *listing; /* owned */
	const char *id_error;          /* English; NULL: none */
	struct catalog_problem problem;
	bool has_problem, is_valid;
	bool has_corrections; /* of machine translations */
	const char *question; /* of files.h; NULL: none */
};

/* --- ids -------------------------------------------------------------------------------------- */

/* The id of a new listing.  Errors are as in draft/listings.h. */

#define ID_RANDOM_BYTES 8

/* Returns 1 if the member has ever used the id, 0, or an error. */
static int naming_is_used(struct editor_request *request, struct editor_listings *listings,
			  const char *id)
{
	struct catalog_value *history = NULL;
	int r = editor_form_history_ask(request, listings, id, &history);

	catalog_value_free(history);
	if (r == -ENOENT)
		request->error = (struct node_error){0};
	return r == 0 ? 1 : r == -ENOENT ? 0 : r;
}

/* --- the form --------------------------------------------------------------------------------- */

static const char *id_of(const struct edit *edit)
{
	return catalog_value_text(edit->state.id);
}

/* Whether the listing is a hole, rather than invalid. */
static bool is_lost(const struct edit *edit)
{
	struct catalog_value *history = NULL;
	bool is_hole = editor_form_history_ask(edit->request, edit->listings, id_of(edit),
					       &history) == 0 &&
		       catalog_value_get(history, "hole") != NULL;

	catalog_value_free(history);
	return is_hole;
}

static const char *field(const struct edit *edit, const char *name)
{
	return editor_request_field(edit->request, name);
}

static int set_id(struct edit *edit, const char *id)
{
	catalog_value_free(edit->state.id);
	edit->state.id = catalog_value_new_string(id);
	return edit->state.id == NULL ? -ENOMEM : 0;
}

static int open_edit(struct editor_request *request, struct edit *ret_edit)
{
	*ret_edit = (struct edit){.request = request, .drafts = request->editor->drafts};
	if (strlen(request->segment) >= sizeof ret_edit->draft)
		return -ENOENT;
	memcpy(ret_edit->draft, request->segment, strlen(request->segment) + 1);
	return editor_listings_open(request->editor->drafts, &ret_edit->listings, &request->error);
}

static void close_edit(struct edit *edit)
{
	editor_form_state_close(&edit->state);
	editor_form_cut_close(&edit->cut);
	editor_listings_close(edit->listings);
}

/* The listing that the address names; NULL for a new one. */
static const char *requested_id(const struct editor_request *request)
{
	return strcmp(request->route->path, "/listing/new") == 0
		       ? NULL
		       : editor_request_query(request, "id");
}

/* Begin with the version of a listing at entry, or with a new listing if id is NULL. */
static int start(struct edit *edit, const char *id, int64_t entry)
{
	struct editor_request *request = edit->request;
	struct editor_form_state *state = &edit->state;
	const char *language = field(edit, "main-language");
	char tag[CATALOG_READER_LANGUAGE_BYTES];
	int r;

	state->is_new = id == NULL;
	state->entry = EDITOR_ENTRY_NONE;
	r = set_id(edit, id != NULL ? id : "");
	if (r == 0 && !state->is_new)
		r = catalog_id_check(id_of(edit)) != 0
			    ? -ENOENT
			    : editor_listings_version(edit->listings, id_of(edit), entry,
						      &state->base, &state->entry, &request->error);
	if (r == -ENOENT && state->entry != EDITOR_ENTRY_NONE) { /* an empty form replaces it */
		node_view_text(request->view, "why_invalid", request->error.text);
		request->error = (struct node_error){0};
	} else if (r != 0) {
		return r;
	}
	state->work = editor_form_model_new(
		state->base,
		catalog_reader_language_find(language, tag) == 0 ? tag : request->page.words->tag);
	return state->work == NULL ? -ENOMEM : 0;
}

/* Read the newest revision of the draft.  *ret_is_closed: it is being or has been published. */
static int load_newest(struct edit *edit, struct editor_form_state *ret_state, bool *ret_is_closed)
{
	struct node_error *error = &edit->request->error;
	struct editor_draft draft = {0};
	int r = editor_drafts_get(edit->drafts, edit->draft, &draft, error);

	if (r == 0 && draft.kind != EDITOR_DRAFT_FORM)
		r = -ENOENT;
	if (r == 0) {
		*ret_is_closed = draft.state == EDITOR_DRAFT_PUBLISHING ||
				 draft.state == EDITOR_DRAFT_PUBLISHED;
		edit->is_planned = draft.state != EDITOR_DRAFT_PREPARING &&
				   draft.counts[EDITOR_OUTCOME_CONFLICT] == 0;
		r = editor_form_state_load(edit->drafts, edit->draft,
					   catalog_value_get_count(draft.options, "revision"),
					   ret_state, error);
	}
	editor_draft_close(&draft);
	return r;
}

/* --- checks ----------------------------------------------------------------------------- */

/* An id cannot be erased, so one that the user has not typed says nothing about the dataset. */
static int propose_id(struct edit *edit)
{
	uint8_t bytes[ID_RANDOM_BYTES];
	char id[2 * sizeof bytes + 1];

	if (id_of(edit)[0] != '\0')
		return 0;
	randombytes_buf(bytes, sizeof bytes);
	return set_id(edit, sodium_bin2hex(id, sizeof id, bytes, sizeof bytes));
}

static int check_id(struct edit *edit, const char **ret_error)
{
	int r = 0;

	if (catalog_id_check(id_of(edit)) != 0)
		*ret_error = NODE_WORDS("Enter a short ID without spaces.");
	else if (edit->state.is_new &&
		 (r = naming_is_used(edit->request, edit->listings, id_of(edit))) == 1)
		*ret_error = NODE_WORDS(
			"Another dataset has this ID, or had it before. Enter a different one.");
	return r < 0 ? r : 0;
}

/* Carry the derived values here: the node takes those of a listing with corrections as they are,
 * and translations must not make a listing too large. */
static int carry_derived(const struct editor_form_state *state, struct verdict *verdict)
{
	int r = 0;

	verdict->has_corrections = !catalog_translations_equal(state->work, state->base);
	if (verdict->has_corrections || catalog_translations_any(state->base))
		r = node_derived_carry(verdict->listing, state->base, CATALOG_LISTING_BYTES_MAX);
	if (r == 0 && verdict->has_corrections)
		r = node_derived_carry_translations(verdict->listing, state->work,
						    CATALOG_LISTING_BYTES_MAX);
	return r;
}

static int check(struct edit *edit, struct verdict *ret_verdict)
{
	int r = check_id(edit, &ret_verdict->id_error);
	bool is_complete =
		catalog_value_get(edit->state.work, "title") != NULL &&
		!editor_form_model_has_errors(CATALOG_PROPERTY_DATASET, edit->state.work);

	ret_verdict->listing = editor_form_model_finish(edit->state.work);
	if (r == 0 && ret_verdict->listing != NULL)
		r = editor_form_files_fill_columns(&edit->state, ret_verdict->listing);
	if (r != 0 || ret_verdict->listing == NULL || carry_derived(&edit->state, ret_verdict) != 0)
		return r != 0 ? r : -ENOMEM;
	ret_verdict->has_problem = is_complete && catalog_listing_check(ret_verdict->listing,
									&ret_verdict->problem) != 0;
	ret_verdict->is_valid =
		is_complete && !ret_verdict->has_problem && ret_verdict->id_error == NULL;
	ret_verdict->question = editor_form_files_question(&edit->state);
	return 0;
}

/* --- the page --------------------------------------------------------------------------- */

static void add_conflict(struct editor_request *request, const struct catalog_value *conflict)
{
	const struct catalog_value *clashes = catalog_value_get(conflict, "clashes");
	struct node_view *view = node_view_map(request->view, "conflict");
	struct node_view *labels = node_view_list(view, "clashes");

	node_view_text(view, "kind", catalog_value_get_text(conflict, "kind"));
	editor_changes_add(&request->page, view, catalog_value_get(conflict, "before"),
			   catalog_value_get(conflict, "after"), EDITOR_CHANGES_FULL);
	if (catalog_values_contain_text(clashes, "fee"))
		node_page_label(&request->page, labels, NULL, NODE_WORDS("Fee"));
	for (size_t i = 0; i < catalog_value_count(clashes); i++) {
		const struct catalog_property *property = catalog_property_find(
			CATALOG_PROPERTY_DATASET,
			catalog_value_text(catalog_value_at(clashes, i, NULL)));

		if (property != NULL)
			node_view_text(labels, NULL,
				       editor_changes_label(&request->page, property));
	}
}

/* Offer to attach files if they can be stored.  If explains, say why they cannot. */
static void add_obstacle(struct editor_request *request, bool explains)
{
	const char *obstacle = editor_attachment_explain(editor_attachment_obstacle(request));

	node_view_flag(request->view, "may_attach", obstacle == NULL);
	if (obstacle != NULL && explains)
		node_page_label(&request->page, request->view, "obstacle", obstacle);
}

static int render(struct edit *edit)
{
	struct editor_request *request = edit->request;
	const struct editor_form_state *state = &edit->state;
	struct node_view *view = request->view, *errors = node_view_list(view, "errors");
	const char *refusal = editor_request_query(request, "refused");
	struct verdict verdict = {0};
	int r;

	node_view_text(view, "id", id_of(edit)); /* an empty one is proposed only for the check */
	r = state->revision > 0 ? propose_id(edit) : 0;
	if (r == 0 && state->revision > 0)
		r = check(edit, &verdict);
	catalog_value_free(verdict.listing);
	if (r == 0 && !state->is_new)
		r = editor_form_origin_add(request, id_of(edit), state->work);
	if (r != 0)
		return r;
	node_view_text(view, "draft", edit->draft);
	node_view_flag(view, "new", state->is_new);
	if (state->base == NULL && state->entry != EDITOR_ENTRY_NONE)
		node_view_flag(view, is_lost(edit) ? "is_lost" : "replaces_invalid", true);
	node_view_flag(view, "has_downloads", /* the review asks about all others */
		       editor_files_has_downloads(state->base) &&
			       editor_form_files_is_closed(state->base, NULL));
	node_view_flag(view, "shifted", state->is_shifted);
	node_view_print(view, "entry", "%" PRId64, state->entry);
	node_view_print(view, "revision", "%" PRIu64, state->revision);
	node_view_text(view, "main_language", catalog_value_get_text(state->work, "@language"));
	node_view_flag(view, "pastes_columns",
		       strcmp(editor_request_query(request, "at"), "/columns") == 0);
	node_view_text(view, "at", editor_request_query(request, "at"));
	node_view_text(
		view, "heading",
		catalog_readable_own(catalog_value_get(state->work, "title"), request->page.texts));
	if (verdict.id_error != NULL)
		node_page_label(&request->page, view, "id_error", verdict.id_error);
	if (verdict.has_problem)
		node_view_print(view, "problem", "%s: found %s, expected %s", verdict.problem.path,
				verdict.problem.found, verdict.problem.expected);
	node_view_text(view, "refused", refusal);
	editor_form_cut_add(request, state);
	node_view_flag(
		view, "invalid",
		(state->revision > 0 && !verdict.is_valid) ||
			(refusal[0] != '\0' &&
			 catalog_one_of_words(
				 refusal,
				 "language full terms headings sample access licence link cut")));
	add_obstacle(request, strcmp(refusal, "file") == 0 || strcmp(refusal, "link") == 0);
	editor_form_saved_add(request);
	if (state->conflict != NULL)
		add_conflict(request, state->conflict);
	editor_form_choices_add(&request->page, node_view_map(view, "more_languages"),
				CATALOG_PROPERTY_LANGUAGE, NULL);
	editor_form_files_add(view, state, edit->drafts, edit->draft);
	editor_form_rows_add(&request->page, view, errors, state->work,
			     state->is_new ? "" : id_of(edit), editor_request_query(request, "at"),
			     state->revision > 0);
	return editor_response_form(request, "form",
				    state->is_new ? NODE_WORDS("Add a dataset")
						  : NODE_WORDS("Edit dataset"));
}

int editor_form_edit_show(struct editor_request *request)
{
	bool is_closed = false, is_read_only = false;
	struct edit edit;
	int r = open_edit(request, &edit);

	if (r == 0 && edit.draft[0] == '\0' && requested_id(request) != NULL)
		r = editor_form_state_find(edit.drafts, request->user.name, requested_id(request),
					   edit.draft, &request->error);
	if (r == 0 && edit.draft[0] != '\0') {
		r = load_newest(&edit, &edit.state, &is_closed);
	} else if (r == 0) {
		r = start(&edit, requested_id(request), EDITOR_ENTRY_ANY);
		is_read_only = r == -ENOENT;
	}
	if (r == 0 && is_closed)
		r = editor_response_redirect(request, NULL, "/drafts/%s", edit.draft);
	else if (r == 0 && !is_read_only)
		r = render(&edit);
	close_edit(&edit);
	return is_read_only ? editor_form_history_show(request) : r;
}

int editor_form_edit_visit(struct editor_request *request, const char *draft, const char *id,
			   editor_form_edit_visitor *visit, void *arg)
{
	struct edit edit;
	bool is_closed = false;
	int r = open_edit(request, &edit);

	snprintf(edit.draft, sizeof edit.draft, "%s", draft);
	pthread_mutex_lock(&saving);
	if (r == 0)
		r = draft[0] != '\0' ? load_newest(&edit, &edit.state, &is_closed)
				     : start(&edit, id, EDITOR_ENTRY_ANY);
	if (r == 0)
		r = is_closed ? node_error_set(&request->error, -ESTALE, "the draft is closed")
			      : visit(arg, &edit.state);
	pthread_mutex_unlock(&saving);
	close_edit(&edit);
	return r;
}

/* --- submitting ------------------------------------------------------------------------- */

static int apply_fields(struct edit *edit)
{
	struct catalog_value *fields = editor_form_recover_fields(&edit->request->form);
	int r;

	if (strcmp(field(edit, "action"), "on-request") == 0)
		catalog_map_text(&fields, "/terms/access", "request");
	r = fields == NULL ? -ENOMEM : 0;
	if (r == 0)
		r = edit->is_recovered ? editor_form_recover(edit->state.work, fields,
							     field(edit, "shifted")[0] != '\0')
				       : editor_form_model_apply(edit->state.work, fields);
	catalog_value_free(fields);
	return r == 0 && edit->state.is_new ? set_id(edit, field(edit, "id")) : r;
}

/* A language that was chosen is added whichever button was pressed, so that Enter adds it too. */
static int add_language(struct edit *edit)
{
	const char *other = field(edit, "language-other");
	const char *language = other[0] != '\0' ? other : field(edit, "language");
	int r = language[0] != '\0' ? editor_form_model_add_language(edit->state.work, language)
				    : 0;

	if (r == -EINVAL)
		edit->refusal = "language";
	else if (r == -E2BIG)
		edit->refusal = "full";
	else if (r == 0 && language[0] != '\0')
		snprintf(edit->at, sizeof edit->at, "/title");
	return r == -ENOMEM ? r : 0;
}

/* The button: "save", "review", "on-request", "sample", "add:PATH", "remove:PATH",
 * "delete:PATH PLACE", "source:PATH", "show:PATH", "terms:NAME", "table:NAME", "file:NAME",
 * "omit:COLUMN" or "keep:COLUMN". */
static int apply_button(struct edit *edit, const char *action)
{
	const char *colon = strchr(action, ':');
	char path[EDITOR_FORM_PATH_BYTES], *place;
	int r = 0;

	if (colon == NULL || strncmp(action, "file:", 5) == 0 || strncmp(action, "table:", 6) == 0)
		return 0;
	if (strncmp(action, "omit:", 5) == 0 || strncmp(action, "keep:", 5) == 0) {
		snprintf(edit->at, sizeof edit->at, "/files");
		edit->state.is_shifted = true;
		return editor_form_grid_omit(edit->state.work,
					     editor_form_files_sample(&edit->state), colon + 1,
					     action[0] == 'k');
	}
	if (strncmp(action, "terms:", 6) == 0) {
		snprintf(edit->at, sizeof edit->at, "/terms");
		return editor_form_saved_use(edit->request, colon + 1, edit->state.work);
	}
	snprintf(path, sizeof path, "%s", colon + 1);
	place = strchr(path, ' ');
	if (place != NULL)
		*place++ = '\0';
	snprintf(edit->at, sizeof edit->at, "%s", place != NULL ? place : path);
	if (strncmp(action, "source:", 7) == 0) {
		edit->state.is_shifted = true;
		return editor_form_origin_use(edit->request, id_of(edit), edit->state.work, path);
	}
	if (strncmp(action, "add:", 4) == 0) {
		r = editor_form_model_add(edit->state.work, path);
		if (r >= 0)
			snprintf(edit->at, sizeof edit->at, "%.200s/%d", path, r);
		if (r == -E2BIG)
			edit->refusal = "full";
	} else if (strncmp(action, "show:", 5) != 0) {
		r = editor_form_model_remove(edit->state.work, path);
		edit->state.is_shifted |= strncmp(action, "remove:", 7) == 0;
	}
	return r == -ENOMEM ? r
			    : 0; /* -ENOENT: editing a field has dropped this original already */
}

/* Continue from the newest revision of the draft, which another tab may have saved.  If the draft
 * is closed, the edit continues in a new one.  shown is the working copy that the form showed. */
static int join_newest(struct edit *edit, const struct catalog_value *shown)
{
	struct editor_form_state *state = &edit->state, newest = {0};
	bool is_closed = false;
	int r = load_newest(edit, &newest, &is_closed);

	if (r == 0 && newest.revision == strtoull(field(edit, "autosaved"), NULL, 10))
		state->revision = newest.revision;
	if (r == 0 && newest.revision != state->revision) {
		state->conflict = newest.conflict; /* this tab has not shown it */
		newest.conflict = NULL;
		r = editor_form_state_merge(state, "draft", shown, newest.work);
	}
	if (r == 0) {
		edit->is_planned = edit->is_planned && !is_closed &&
				   catalog_value_equal(state->work, newest.work) &&
				   catalog_value_equal(state->id, newest.id);
		catalog_value_free(state->base);
		state->base = is_closed ? editor_form_model_finish(newest.work) : newest.base;
		newest.base = is_closed ? newest.base : NULL;
		state->entry = newest.entry;
		state->is_shifted |= newest.is_shifted;
		state->revision = is_closed ? 0 : newest.revision;
	}
	if (r == 0 && is_closed) {
		edit->draft[0] = '\0';
		state->is_new = false;
		r = state->base == NULL ? -ENOMEM : set_id(edit, catalog_value_text(newest.id));
	}
	editor_form_state_close(&newest);
	return r;
}

static int join_published(struct edit *edit)
{
	struct catalog_value *current = NULL;
	int64_t entry = EDITOR_ENTRY_NONE;
	int r = editor_listings_version(edit->listings, id_of(edit), EDITOR_ENTRY_ANY, &current,
					&entry, &edit->request->error);

	if (r == -ENOENT) {
		edit->request->error = (struct node_error){0};
		r = 0;
	}
	if (r == 0 && entry != edit->state.entry) {
		edit->is_planned = false;
		r = editor_form_state_rebase(&edit->state, current, entry);
	}
	catalog_value_free(current);
	return r;
}

/* Continue a form whose draft was discarded, or was made after the form was shown, from the
 * version that it was based on. */
static int start_again(struct edit *edit, int64_t entry)
{
	const char *id = field(edit, "listing");
	struct editor_draft draft = {0};
	int r = editor_drafts_get(edit->drafts, edit->draft, &draft, &edit->request->error);

	editor_draft_close(&draft);
	if (r != -ENOENT && (r != 0 || strcmp(field(edit, "revision"), "0") != 0))
		return r != 0 ? r : -ENOENT;
	editor_form_state_close(&edit->state);
	edit->request->error = (struct node_error){0};
	edit->is_recovered = r != 0;
	if (edit->is_recovered)
		edit->draft[0] = '\0';
	return start(edit, id[0] != '\0' ? id : NULL, entry);
}

/* Recreate the state that the submitted form showed. */
static int load_shown(struct edit *edit)
{
	int64_t entry = strtoll(field(edit, "entry"), NULL, 10);
	int r;

	if (edit->draft[0] != '\0') {
		r = editor_form_state_load(edit->drafts, edit->draft,
					   strtoull(field(edit, "revision"), NULL, 10),
					   &edit->state, &edit->request->error);
		if (r != -ENOENT || field(edit, "entry")[0] == '\0')
			return r;
		r = start_again(edit, entry);
	} else {
		r = start(edit, requested_id(edit->request), entry);
	}
	if (r == -ENOENT)
		return node_error_set(&edit->request->error, -ESTALE,
				      "the edited version is no longer stored; go back, copy your "
				      "changes and open the listing again");
	return r;
}

/* Returns 1 if the form changed the working copy, 0, or an error. */
static int take_form(struct edit *edit)
{
	const struct editor *inbox = edit->request->editor->public_side;
	struct catalog_value *shown;
	int r = load_shown(edit), is_changed;

	if (r != 0)
		return r;
	edit->state.is_automatic = strcmp(field(edit, "action"), "autosave") == 0;
	catalog_value_free(edit->state.conflict); /* the form showed it */
	edit->state.conflict = NULL;
	shown = catalog_value_clone(edit->state.work);
	r = shown == NULL ? -ENOMEM : apply_fields(edit);
	if (r == 0 && !edit->state.is_automatic)
		r = add_language(edit);
	if (r == 0 && !edit->state.is_automatic &&
	    (r = editor_form_saved_keep(edit->request, edit->state.work)) == 1) {
		edit->refusal = "terms";
		r = 0;
	}
	if (r == 0 && !edit->is_recovered) /* its path may name another part now */
		r = apply_button(edit, field(edit, "action"));
	if (r == 0 && !edit->state.is_automatic && strncmp(field(edit, "action"), "table:", 6) != 0)
		r = editor_form_files_close(&edit->state);
	if (r == 0)
		editor_form_files_unlink_sample(edit->state.work, shown);
	is_changed = r == 0 && !catalog_value_equal(shown, edit->state.work);
	if (r == 0 && edit->draft[0] != '\0')
		r = join_newest(edit, shown);
	if (r == 0 && !edit->state.is_automatic) /* an automatic save cannot show a conflict */
		r = edit->state.is_new ? propose_id(edit) : join_published(edit);
	if (r == 0 && inbox != NULL)
		r = editor_form_files_link(&edit->state, inbox->url);
	catalog_value_free(shown);
	return r != 0 ? r : is_changed;
}

static int redirect(struct edit *edit, bool is_ready)
{
	struct editor_request *request = edit->request;
	const char *at = edit->at[0] != '\0' ? edit->at : field(edit, "at");
	const char *notice = NULL, *action = field(edit, "action");
	bool jumps = edit->at[0] != '\0' && edit->state.conflict == NULL;
	char anchor[EDITOR_FORM_PATH_BYTES];

	if (edit->is_recovered && edit->draft[0] != '\0')
		return editor_response_redirect(
			request,
			NODE_WORDS("The draft was discarded. Your entries on this page are saved "
				   "in a new draft."),
			"/drafts/%s/form", edit->draft);
	if (edit->cut.refusal != NULL)
		return editor_form_cut_redirect(request, edit->draft, &edit->cut);
	if (edit->refusal == NULL && edit->draft[0] != '\0' && strncmp(action, "table:", 6) == 0)
		return editor_response_redirect(request, NULL, "/drafts/%s/table?file=%s",
						edit->draft, action + 6);
	if (edit->refusal == NULL && strcmp(action, "sample") == 0)
		return edit->draft[0] != '\0'
			       ? editor_response_redirect(request, NULL,
							  "/drafts/%s/file?as=sample", edit->draft)
			       : editor_response_redirect(request, NULL,
							  "/listing/file?id=%s&as=sample",
							  id_of(edit));
	if (edit->refusal == NULL && strncmp(action, "file:", 5) == 0)
		return edit->draft[0] != '\0'
			       ? editor_response_redirect(request, NULL,
							  "/drafts/%s/file?replace=%s", edit->draft,
							  action + 5)
			       : editor_response_redirect(request, NULL,
							  "/listing/file?id=%s&replace=%s",
							  id_of(edit), action + 5);
	if (edit->refusal != NULL && edit->draft[0] == '\0')
		return editor_response_redirect(request, NULL, "/listing?id=%s&at=%s&refused=%s",
						id_of(edit), at, edit->refusal);
	if (edit->refusal != NULL)
		return editor_response_redirect(request, NULL, "/drafts/%s/form?at=%s&refused=%s",
						edit->draft, at, edit->refusal);
	editor_form_rows_anchor(at, anchor);
	if (edit->draft[0] == '\0' && jumps)
		return editor_response_redirect(request, NULL, "/listing?id=%s&at=%s#%s",
						id_of(edit), at, anchor);
	if (edit->draft[0] == '\0')
		return editor_response_redirect(request,
						NODE_WORDS("There are no changes to save."),
						"/listing?id=%s", id_of(edit));
	if (is_ready && strcmp(action, "review") == 0)
		return editor_response_redirect(request, NULL, "/drafts/%s", edit->draft);
	if (jumps)
		return editor_response_redirect(request, NULL, "/drafts/%s/form?at=%s#%s",
						edit->draft, at, anchor);
	if (is_ready)
		notice = NODE_WORDS("Your draft is saved. It is not published yet.");
	return editor_response_redirect(request, notice, "/drafts/%s/form?at=%s", edit->draft, at);
}

static int autosave(struct edit *edit, bool is_changed)
{
	struct editor_request *request = edit->request;
	char json[128];
	int r = 0;

	/* The page's revision would be wrong for another draft. */
	if (request->segment[0] != '\0' && edit->draft[0] == '\0')
		return node_error_set(&request->error, -ESTALE, "the draft is closed");
	if (edit->draft[0] != '\0' ? !edit->is_planned : is_changed) {
		r = editor_form_state_save(edit->drafts, edit->draft, request->user.name,
					   &edit->state, &request->error);
		if (r == 0 && field(edit, "autosaved")[0] == '\0')
			editor_form_history_record(request, EDITOR_DRAFT_FORM, edit->draft,
						   id_of(edit));
	}
	/* A revision with a change that the page lacks must be merged, not replaced. */
	snprintf(json, sizeof json, "{\"draft\":\"%s\",\"revision\":%" PRIu64 "}", edit->draft,
		 edit->state.conflict == NULL ? edit->state.revision : 0);
	return r != 0 ? r
		      : editor_response_bytes(request, "application/json", NULL,
					      (struct catalog_span){(uint8_t *)json, strlen(json)});
}

/* Take the left-out columns out of the saved revision's files, and check the listing again.  That
 * is slow, so other forms may be saved meanwhile.  Returns 1 if it may get a plan, 0, or an error.
 */
static int cut_files(struct edit *edit, struct verdict *verdict)
{
	struct editor_form_state newest = {0};
	bool is_closed = false, is_newest;
	int r;

	pthread_mutex_unlock(&saving);
	r = editor_form_cut_make(edit->request, edit->draft, &edit->state, &edit->cut);
	pthread_mutex_lock(&saving);
	if (r == 0)
		r = load_newest(edit, &newest, &is_closed);
	is_newest = !is_closed && newest.revision == edit->state.revision;
	editor_form_state_close(&newest);
	if (r != 0 || !is_newest || edit->cut.refusal != NULL)
		return r;
	catalog_value_free(verdict->listing);
	*verdict = (struct verdict){0};
	r = editor_form_cut_keep(edit->request, edit->draft, &edit->cut);
	if (r == 0)
		r = check(edit, verdict);
	return r != 0 ? r : verdict->is_valid;
}

/* Give the saved revision a plan.  has_work says that files must lose columns first. */
static int plan(struct edit *edit, struct verdict *verdict, bool has_work)
{
	int r = has_work ? cut_files(edit, verdict) : 1;

	return r != 1 ? r
		      : editor_form_history_plan(edit->request, edit->draft, id_of(edit),
						 verdict->listing, edit->state.entry,
						 catalog_value_get(edit->state.work, "@reset"),
						 verdict->has_corrections);
}

static bool restricts(const struct catalog_value *base, const struct catalog_value *listing)
{
	struct catalog_buffer old = {0}, new = {0};
	bool is =
		base != NULL && catalog_value_encode(base, &old) == 0 &&
		catalog_value_encode(listing, &new) == 0 &&
		node_hosting_daily_restricts(catalog_buffer_span(&old), catalog_buffer_span(&new));

	catalog_buffer_close(&old);
	catalog_buffer_close(&new);
	return is;
}

static int submit(struct edit *edit)
{
	struct editor_request *request = edit->request;
	struct verdict verdict = {0};
	int r = take_form(edit);
	bool is_ready, has_work;

	if (r < 0)
		return r;
	if (edit->state.is_automatic)
		return autosave(edit, r == 1);
	has_work = editor_form_cut_is_needed(request, edit->draft, &edit->state);
	if (has_work && !editor_pending_is_cut(edit->drafts, edit->draft))
		edit->is_planned = false;
	if (r == 0 && edit->draft[0] == '\0' && !edit->state.is_new &&
	    !(has_work && strcmp(field(edit, "action"), "review") == 0))
		return redirect(edit, false);
	r = check(edit, &verdict);
	is_ready = verdict.is_valid && edit->state.conflict == NULL;
	edit->state.restricts = is_ready && restricts(edit->state.base, verdict.listing);
	if (verdict.question != NULL && edit->refusal == NULL &&
	    strcmp(field(edit, "action"), "review") == 0)
		edit->refusal = verdict.question;
	/* A form without changes leaves the draft, and so its approval and authors, as they are. */
	if (r == 0 && !(is_ready && edit->is_planned)) {
		r = editor_form_state_save(edit->drafts, edit->draft, request->user.name,
					   &edit->state, &request->error);
		if (r == 0)
			editor_form_history_record(request, EDITOR_DRAFT_FORM, edit->draft,
						   id_of(edit));
		/* Only a review waits for files that must lose columns. */
		if (r == 0 && is_ready && verdict.question == NULL &&
		    (!has_work || strcmp(field(edit, "action"), "review") == 0))
			r = plan(edit, &verdict, has_work);
	}
	catalog_value_free(verdict.listing);
	return r != 0 ? r : redirect(edit, is_ready);
}

int editor_form_edit_plan(struct editor_request *request, const char *draft,
			  struct editor_form_obstacle *ret_obstacle)
{
	struct verdict verdict = {0};
	bool is_closed = false;
	struct edit edit;
	int r = open_edit(request, &edit);

	snprintf(edit.draft, sizeof edit.draft, "%s", draft);
	pthread_mutex_lock(&saving);
	if (r == 0)
		r = load_newest(&edit, &edit.state, &is_closed);
	if (r == 0)
		r = editor_form_files_link(&edit.state, request->editor->public_side->url);
	if (r == 0)
		r = editor_form_state_save(edit.drafts, edit.draft, request->user.name, &edit.state,
					   &request->error);
	if (r == 0)
		r = check(&edit, &verdict);
	if (r == 0 && verdict.is_valid && verdict.question == NULL)
		r = plan(&edit, &verdict, editor_form_cut_is_needed(request, draft, &edit.state));
	pthread_mutex_unlock(&saving);
	*ret_obstacle = (struct editor_form_obstacle){!verdict.is_valid          ? "invalid"
						      : edit.cut.refusal != NULL ? edit.cut.refusal
										 : verdict.question,
						      edit.cut.row};
	catalog_value_free(verdict.listing);
	close_edit(&edit);
	return r;
}

/* Show the terms that the form would give, without saving it. */
static int preview(struct edit *edit)
{
	struct editor_request *request = edit->request;
	int r = load_shown(edit);

	if (r != 0 || (r = apply_fields(edit)) != 0)
		return r;
	editor_form_terms_add(&request->page, request->view,
			      node_view_list(request->view, "errors"), edit->state.work);
	return editor_response_page(request, "form-outcome", "");
}

int editor_form_edit_submit(struct editor_request *request)
{
	struct edit edit;
	int r = open_edit(request, &edit);

	if (r == 0 && strcmp(field(&edit, "action"), "preview") == 0) {
		r = preview(&edit);
	} else if (r == 0) {
		pthread_mutex_lock(&saving);
		r = submit(&edit);
		pthread_mutex_unlock(&saving);
	}
	close_edit(&edit);
	return r;
}
