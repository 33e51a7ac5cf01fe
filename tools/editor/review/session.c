#include "tools/editor/review/session.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/home/config_file.h"
#include "node/http/page/dataset/versions.h"
#include "node/http/page/names.h"
#include "tools/editor/draft/browser.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/changes.h"
#include "tools/editor/review/explanation.h"

#define EXCERPT_BYTES 400

/* The harvester applies this setting without a restart, so it is read each time. */
static bool has_translator(const struct editor *editor)
{
	const char *variable = getenv("FEDCAT_TRANSLATOR");
	struct node_config_file file;
	struct node_error ignored;
	bool is_set = false;
	int r;

	if (variable != NULL)
		return variable[0] != '\0';
	r = node_config_file_open(editor->node_dir, &file, &ignored);
	while (r == 0 && node_config_file_next(&file, &ignored) > 0)
		if (file.key != NULL && strcmp(file.key, "translator") == 0)
			is_set = file.value[0] != '\0';
	catalog_buffer_close(&file.text);
	return is_set;
}

/* Add "translator" if publishing the draft may send text to a translation service. */
static void add_translator(const struct editor_review *review, struct node_view *view)
{
	const struct editor *editor = review->request->editor;
	const struct editor_draft *draft = &review->draft;

	if (draft->kind != EDITOR_DRAFT_TRANSLATION && draft->kind != EDITOR_DRAFT_SCAN &&
	    draft->counts[EDITOR_OUTCOME_NEW] + draft->counts[EDITOR_OUTCOME_CHANGED] > 0 &&
	    has_translator(editor))
		node_view_flag(node_view_map(view, "translator"), "needs_approval",
			       editor->hosted[0] != '\0' || editor->settings.needs_two_people);
}

static void add_draft(struct editor_review *review, struct node_view *view)
{
	const char *seen = editor_request_query(review->request, "seen");
	const char *digest = review->summary != NULL ? review->summary->digest : "";
	const struct editor_draft *draft = &review->draft;

	node_view_text(view, "key", draft->id);
	editor_review_add_excerpt(view, "name", draft->title);
	/* The pages of a portal are read like an uploaded file. */
	node_view_text(view, "source",
		       editor_draft_kind_name(draft->kind == EDITOR_DRAFT_HARVEST
						      ? EDITOR_DRAFT_UPLOAD
						      : draft->kind));
	node_view_text(view, "state", editor_draft_state_name(draft->state));
	node_view_text(view, "creator", draft->creator);
	node_view_text(view, "program", catalog_value_get_text(draft->options, "program"));
	node_view_text(view, "submitter", draft->submitter);
	node_view_text(view, "approver",
		       draft->state == EDITOR_DRAFT_PUBLISHED ? editor_browser_signer(draft)
							      : draft->approver);
	node_view_text(view, "comment", draft->comment);
	node_view_text(view, "commenter", draft->commenter);
	node_view_text(view, "problem", draft->problem);
	node_view_text(view, "problem_text", draft->problem_text);
	add_translator(review, view);
	node_view_flag(view, "partial", draft->is_partial);
	node_view_flag(view, "over_limit",
		       !draft->is_partial &&
			       catalog_one_of_words(
				       draft->problem,
				       "too-many-batches too-many-listings too-many-records"));
	editor_response_add_time(view, "created", NODE_VIEW_MOMENT, draft->created_s);
	editor_response_add_time(view, "submitted", NODE_VIEW_MOMENT, draft->submitted_s);
	editor_response_add_time(view, "published", NODE_VIEW_MOMENT, draft->published_s);
	node_view_text(view, "digest", digest);
	node_view_print(view, "seen", "%.*s", EDITOR_REVIEW_SEEN_LEN, digest);
	node_view_flag(view, "replaced", strncmp(seen, digest, strlen(seen)) != 0);
}

int editor_review_run(struct editor_request *request, int (*handle)(struct editor_review *review))
{
	struct editor_drafts *drafts = request->editor->drafts;
	struct editor_review review = {.request = request};
	int r = editor_drafts_get(drafts, request->segment, &review.draft, &request->error);

	if (r != 0)
		return r;
	if (review.draft.state == EDITOR_DRAFT_PUBLISHED) {
		r = editor_drafts_result(drafts, review.draft.id, &review.plan, &request->error);
		r = r == -ENOENT ? 0 : r;
	} else if (review.draft.state != EDITOR_DRAFT_PREPARING) {
		r = editor_drafts_plan(drafts, review.draft.id, &review.plan, &request->error);
	}
	if (r == 0) {
		review.summary = review.plan != NULL ? editor_plan_summary(review.plan) : NULL;
		add_draft(&review, node_view_map(request->view, "draft"));
		r = handle(&review);
	}
	editor_plan_close(review.plan);
	editor_draft_close(&review.draft);
	return r;
}

void editor_review_add_excerpt(struct node_view *view, const char *key, const char *text)
{
	size_t len = strnlen(text, EXCERPT_BYTES);

	len = catalog_utf8_start(text, len);
	node_view_print(view, key, "%.*s%s", (int)len, text, text[len] != '\0' ? "…" : "");
}

const struct catalog_property *editor_review_add_field(struct editor_review *review,
						       struct node_view *view, const char *path)
{
	enum catalog_property_type class = CATALOG_PROPERTY_DATASET;
	struct node_view *list = node_view_list(view, "field");
	const struct catalog_property *property = NULL;

	for (size_t len; *(path += strspn(path, "/.@")) != '\0'; path += len) {
		const struct catalog_property *parent = property;
		const char *label;
		char name[64], room[NODE_LOCALE_NAME_BYTES];

		len = strcspn(path, "/.@");
		(void)snprintf(name, sizeof name, "%.*s", (int)len, path); /* cut: not a property */
		if (strspn(path, "0123456789") == len && len < 9) {
			node_view_number(list, NULL, strtol(name, NULL, 10) + 1);
			continue;
		}
		property = class < CATALOG_PROPERTY_CLASSES ? catalog_property_find(class, name)
							    : NULL;
		if (property == NULL) {
			if (strcmp(path, "und") == 0) /* a text in no particular language */
				break;
			if (editor_changes_is_in_languages(parent))
				path = node_names_of(&review->request->page, "language", path,
						     room);
			editor_review_add_excerpt(list, NULL, path);
			break;
		}
		if (strcmp(name, "extra") == 0 && path[len] != '\0' &&
		    (label = editor_changes_extra_label(path + len + 1)) != NULL) {
			node_page_label(&review->request->page, list, NULL, label);
			return NULL;
		}
		node_view_text(list, NULL, editor_changes_label(&review->request->page, property));
		class = property->type;
	}
	node_view_flag(view, "is_link", class == CATALOG_PROPERTY_URL);
	return property;
}

void editor_review_add_place(struct node_view *view, const char *place)
{
	static const char *const units[] = {"row", "line", "record"};
	/* Of "record 3 (line 4)", the line is the one that an editor or spreadsheet shows. */
	const char *inner =
		strncmp(place, "record ", strlen("record ")) == 0 ? strchr(place, '(') : NULL;
	const char *comma = inner != NULL ? strrchr(inner, ',') : NULL; /* after a sheet's name */
	const char *unit = comma != NULL   ? comma + strspn(comma, ", ")
			   : inner != NULL ? inner + 1
					   : place;
	size_t len = strcspn(unit, " ");
	const char *number = unit + len + (unit[len] == ' ');
	size_t digits = strspn(number, "0123456789");

	view = node_view_map(view, "place");
	if (inner != NULL && strcmp(unit, "line 1)") == 0) { /* JSON on a single line */
		node_view_text(view, "unit", "record");
		node_view_print(view, "number", "%lu",
				strtoul(place + strlen("record "), NULL, 10));
		return;
	}
	for (size_t i = 0; i < sizeof units / sizeof *units; i++)
		if (len == strlen(units[i]) && memcmp(unit, units[i], len) == 0 && digits > 0 &&
		    strcmp(number + digits, inner != NULL ? ")" : "") == 0) {
			node_view_text(view, "unit", units[i]);
			node_view_text_n(view, "number", number, digits);
			if (comma != NULL)
				node_view_text_n(view, "sheet", inner + 1,
						 (size_t)(comma - inner - 1));
			return;
		}
	editor_review_add_excerpt(view, "other", place);
}

/* A plan has no title for a withdrawn listing, so read its last version.  The caller owns the
 * response to "version"; NULL if there is none. */
static struct catalog_value *ask_withdrawn(struct editor_request *request, const char *id)
{
	struct catalog_value *item = catalog_map_of("id", catalog_value_new_string(id)),
			     *items = catalog_value_new_list(), *message, *answer = NULL;
	int64_t entry;
	int r = 0;

	catalog_map_push(&r, items, item);
	message = catalog_map_of("items", items);
	catalog_map_text(&message, "op", "compare");
	catalog_map_bool(&message, "old", false);
	(void)editor_request_ask(request, message, &answer); /* the page works without it */
	entry = catalog_value_get_int(catalog_value_first(catalog_value_get(answer, "results")),
				      "prev", -1);
	catalog_map_drop(&answer);
	if (entry < 0)
		return NULL;
	message = catalog_map_of("op", catalog_value_new_string("version"));
	catalog_map_text(&message, "id", id);
	catalog_map_count(&message, "entry", (uint64_t)entry);
	(void)editor_request_ask(request, message, &answer); /* it may be pruned */
	return answer;
}

static void add_title(struct editor_review *review, struct node_view *view,
		      const struct editor_item *item)
{
	bool is_withdrawn = item->outcome == EDITOR_OUTCOME_ERASE && item->title[0] == '\0' &&
			    review->draft.state != EDITOR_DRAFT_PUBLISHED;
	struct catalog_value *last = is_withdrawn ? ask_withdrawn(review->request, item->id) : NULL;
	const char *title = catalog_listing_text(
		catalog_value_get(catalog_value_get(last, "listing"), "title"), NULL, NULL);

	if (title == NULL)
		title = item->title;
	editor_review_add_excerpt(view, "title", title[0] != '\0' ? title : item->id);
	catalog_value_free(last);
}

void editor_review_add_item(struct editor_review *review, struct node_view *view,
			    const struct editor_item *item)
{
	bool is_listed = item->entry >= 0 && (item->flags & EDITOR_ITEM_UNLISTED) == 0 &&
			 item->outcome != EDITOR_OUTCOME_NEW;

	node_view_text(view, "id", item->id);
	add_title(review, view, item);
	node_view_text(view, "outcome", editor_outcome_name(item->outcome));
	node_view_text(view, "kind", item->kind);
	editor_review_add_place(view, item->place);
	/* Of a location, a workbook has only the countries. */
	editor_review_add_field(review, view,
				review->draft.kind == EDITOR_DRAFT_WORKBOOK &&
						strcmp(item->path, "/spatial") == 0
					? "/spatial/country"
					: item->path);
	editor_review_add_excerpt(view, "found", item->found);
	if (strcmp(item->kind, "advice") == 0)
		node_view_text(view, "advice",
			       editor_request_words(review->request, item->expected));
	else if (item->outcome == EDITOR_OUTCOME_REJECTED)
		editor_explanation_add_rejection(review->request, view, item->found,
						 item->expected);
	node_versions_add_reason(&review->request->page, view, item->reason);
	node_view_flag(view, "listed", is_listed);
	/* A dataset that has lost its text is listed too, but has no old version. */
	node_view_flag(view, "stays_public", is_listed && (item->old.len > 0 || !review->has_lost));
	node_view_flag(view, "has_listing", item->listing.len > 0);
	node_view_flag(view, "has_old", item->old.len > 0);
}

int editor_review_add_changes(struct editor_review *review, struct node_view *view,
			      const struct editor_item *item, bool is_brief)
{
	struct catalog_value *old = NULL, *new = NULL;
	int r = editor_item_decode(item->old, &old);

	if (r == 0)
		r = editor_item_decode(item->listing, &new);
	if (r == 0)
		editor_changes_add(&review->request->page, view, old, new,
				   is_brief ? EDITOR_CHANGES_BRIEF : EDITOR_CHANGES_FULL);
	catalog_value_free(old);
	catalog_value_free(new);
	return r;
}
