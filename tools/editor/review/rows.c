#include "tools/editor/review/rows.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/columns.h"
#include "catalog/model/translations.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/terms.h"
#include "node/item/reason.h"
#include "node/source/layout/layout.h"
#include "node/source/merge.h"
#include "node/publish/question_record.h"
#include "node/http/page/fee.h"
#include "tools/editor/draft/proposal.h"
#include "tools/editor/review/changes.h"
#include "tools/editor/review/files.h"

#define FIELD_BYTES  (CATALOG_ID_BYTES_MAX + 32)
#define FILES        "/distribution/"
#define TITLES       "/title/"
#define DESCRIPTIONS "/description/"
#define LINKS_SHOWN  8 /* of a new dataset; the others are counted */

struct names {
	const struct catalog_value *sample; /* a distribution, or NULL */
	struct catalog_value *list;
};

/* A sample usually repeats the dataset's columns. */
static int add_name(void *arg, const struct catalog_columns_table *table,
		    const struct catalog_column *column)
{
	const struct names *names = arg;

	if (table->file != NULL && table->file == names->sample &&
	    catalog_values_contain_text(names->list, column->name))
		return 0;
	return catalog_value_append(names->list, catalog_value_new_string(column->name));
}

static int list_names(const struct catalog_value *listing, struct catalog_value *list)
{
	return catalog_columns_walk(
		listing, add_name,
		&(struct names){catalog_attached_sample_in(listing, listing), list});
}

/* Column names can be confidential, so all are shown unless they are public already. */
static int add_columns(struct node_view *view, const struct catalog_value *old,
		       const struct catalog_value *new)
{
	struct catalog_value *before = catalog_value_new_list(), *after = catalog_value_new_list();
	struct node_view *list = node_view_list(view, "column_names");
	int r = before != NULL && after != NULL ? list_names(new, after) : -ENOMEM;
	bool is_same;

	if (r == 0 && old != NULL)
		r = list_names(old, before);
	is_same = catalog_values_match(before, after);
	for (size_t i = 0; r == 0 && !is_same && i < catalog_value_count(after); i++)
		node_view_text(list, NULL, catalog_value_text(catalog_value_at(after, i, NULL)));
	catalog_value_free(before);
	catalog_value_free(after);
	return r;
}

static bool is_list_of(const struct editor_index_list *list, const char *names)
{
	return list->kind == EDITOR_LIST_CHANGED ||
	       (list->property != NULL && catalog_one_of_words(list->property->name, names));
}

/* Whether a list shows the terms before and after.  The sample, fee and others are in "extra". */
static bool shows_terms(const struct editor_index_list *list, const struct catalog_value *old,
			const struct catalog_value *new)
{
	struct catalog_value *before, *after;
	bool differ;

	if (!is_list_of(list, "accessRights license rights policy extra"))
		return false;
	before = catalog_terms_read(old);
	after = catalog_terms_read(new);
	differ = !catalog_values_match(before, after);
	/* Once is enough: the list of policies shows them if it has this dataset. */
	if (list->kind != EDITOR_LIST_CHANGED)
		differ &= catalog_values_match(catalog_value_get(old, "policy"),
					       catalog_value_get(new, "policy"));
	catalog_value_free(before);
	catalog_value_free(after);
	return differ;
}

/* The conflict whose question covers the one at a position. */
static const struct catalog_value *question_of(const struct catalog_value *conflicts, size_t part)
{
	const struct catalog_value *conflict = catalog_value_at(conflicts, part, NULL);
	const char *with = catalog_value_get_text(conflict, "with"), *reason;
	const struct catalog_value *leader =
		with[0] != '\0' ? catalog_values_find(conflicts, "path", with) : NULL;

	if (leader != NULL)
		conflict = leader;
	reason = catalog_value_get_text(conflict, "reason");
	return catalog_one_of_words(reason, "loosened absent rules")
		       ? catalog_values_find(conflicts, "reason", reason)
		       : conflict;
}

bool editor_review_is_question(const struct catalog_value *conflicts, size_t part)
{
	return question_of(conflicts, part) == catalog_value_at(conflicts, part, NULL);
}

bool editor_review_asks_together(const struct catalog_value *conflicts, size_t part, size_t other)
{
	return part < catalog_value_count(conflicts) &&
	       question_of(conflicts, part) == question_of(conflicts, other);
}

/* Tables can have hundreds of columns, so only their differences are shown. */
static void add_tables(struct node_page *page, struct node_view *view,
		       const struct catalog_value *conflict)
{
	static const char *const keys[] = {"listing", "source"};
	struct catalog_value *sides[2];

	for (size_t i = 0; i < 2; i++) {
		const struct catalog_value *tables = catalog_value_get(conflict, keys[i]);

		sides[i] = catalog_map_new();
		if (tables != NULL)
			catalog_map_value(
				&sides[i], "extra",
				catalog_map_of(CATALOG_COLUMNS_KEY, catalog_value_clone(tables)));
		if (sides[i] == NULL)
			node_view_fail(view);
	}
	editor_changes_add(page, view, sides[0], sides[1], EDITOR_CHANGES_FULL);
	catalog_value_free(sides[0]);
	catalog_value_free(sides[1]);
}

static void add_conflict(struct editor_review *review, struct node_view *view,
			 const struct catalog_value *conflict)
{
	const char *path = catalog_value_get_text(conflict, "path");
	const struct catalog_property *property;
	char room[FIELD_BYTES];

	node_view_copy(view, conflict, "file applied");
	if (strcmp(path, "/extra/" CATALOG_COLUMNS_KEY) == 0) {
		add_tables(&review->request->page, node_view_map(view, "tables"), conflict);
		return;
	}
	if (strncmp(path, FILES, strlen(FILES)) == 0) { /* omit the hash of the file */
		(void)snprintf(room, sizeof room, FILES "%s", strchrnul(path + strlen(FILES), '/'));
		path = room;
	}
	property = editor_review_add_field(review, view, path);
	node_view_flag(view, "is_policy", strstr(path, "/policy") != NULL);
	editor_changes_add_value(&review->request->page, node_view_map(view, "edited"), property,
				 catalog_value_get(conflict, "listing"));
	editor_changes_add_value(&review->request->page, node_view_map(view, "offered"), property,
				 catalog_value_get(conflict, "source"));
}

/* Flag a question about an English text that the source lacks (node/source/merge_title.h). */
static int add_stale_title(struct node_view *view, const struct editor_item *item,
			   const struct catalog_value *conflict)
{
	const char *path = catalog_value_get_text(conflict, "path");
	bool is_description = strncmp(path, DESCRIPTIONS, strlen(DESCRIPTIONS)) == 0;
	struct catalog_value *record = NULL;
	const struct catalog_value *texts;
	const char *tag;
	int r;

	if (!is_description && strncmp(path, TITLES, strlen(TITLES)) != 0)
		return 0;
	r = editor_item_decode(item->record, &record);
	tag = strrchr(path, '/') + 1;
	texts = catalog_value_get(record, is_description ? "description" : "title");
	if (record != NULL && catalog_value_get(texts, tag) == NULL &&
	    (catalog_value_get(conflict, "source") != NULL ||
	     (is_description && texts == NULL && catalog_translations_is_same_language(tag, "en"))))
		node_view_text(view, "stale", is_description ? "description" : "title");
	catalog_value_free(record);
	return r;
}

static int add_conflicts(struct editor_review *review, struct node_view *view,
			 const struct editor_item *item, size_t part, bool *ret_takes)
{
	struct catalog_value *conflicts = NULL, *take = editor_item_paths(item, "take");
	struct node_view *values = node_view_list(view, "values");
	int r = item->conflicts.len > 0 ? catalog_value_decode(item->conflicts, &conflicts) : 0;

	*ret_takes = false;
	for (size_t i = 0; i < catalog_value_count(conflicts); i++) {
		const struct catalog_value *conflict = catalog_value_at(conflicts, i, NULL);

		if (!editor_review_asks_together(conflicts, part, i))
			continue;
		*ret_takes |= catalog_values_contain(take, catalog_value_get(conflict, "path"));
		if (i == part)
			node_view_flag(view, "only_grants",
				       catalog_value_get(conflict, "with") != NULL);
		add_conflict(review, node_view_map(values, NULL), conflict);
	}
	if (r == 0 && part < catalog_value_count(conflicts))
		r = add_stale_title(view, item, catalog_value_at(conflicts, part, NULL));
	catalog_value_free(conflicts);
	catalog_value_free(take);
	return r;
}

/* A steward must see the download links of closed data, which rarely come first. */
static void add_links(struct node_view *view, const char *id, const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const char *page = catalog_value_get_text(listing, "landingPage");
	const char *sample =
		catalog_value_get_text(catalog_value_get(listing, "extra"), CATALOG_TERMS_SAMPLE);
	struct node_view *list = node_view_list(view, "row_links");
	int64_t count = page[0] != '\0';

	if (count > 0)
		editor_review_add_excerpt(node_view_map(list, NULL), "address", page);
	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		const char *link = catalog_value_get_text(file, "downloadURL");
		struct catalog_attached attached;

		if (strcmp(link, sample) == 0)
			sample = "";
		if (catalog_attached_read(id, file, &attached))
			link = attached.label;
		else if (link[0] == '\0')
			link = catalog_value_get_text(file, "accessURL");
		if (link[0] != '\0' && strcmp(link, page) != 0 && count++ < LINKS_SHOWN)
			editor_review_add_excerpt(node_view_map(list, NULL), "address", link);
	}
	if (sample[0] != '\0' && strcmp(sample, page) != 0)
		editor_review_add_excerpt(node_view_map(list, NULL), "address", sample);
	node_view_count(view, "more_links", count - LINKS_SHOWN);
}

static void add_summary(struct editor_review *review, struct node_view *view, const char *id,
			const struct catalog_value *listing)
{
	const struct catalog_value *contact =
		catalog_value_first(catalog_value_get(listing, "contact"));
	const char *email = catalog_value_text(catalog_value_get(contact, "email"));
	const char *text = catalog_listing_text(catalog_value_get(listing, "description"),
						review->request->page.texts, NULL);

	editor_review_add_excerpt(view, "abstract", text != NULL ? text : "");
	add_links(view, id, listing);
	editor_review_add_excerpt(view, "contact",
				  email != NULL ? email : catalog_value_get_text(contact, "name"));
	editor_changes_add_terms(&review->request->page, view, listing);
	node_fee_add(&review->request->page, view,
		     catalog_value_get_text(catalog_value_get(listing, "extra"), CATALOG_TERMS_FEE),
		     review->request->member);
}

/* Add the changes to one property.  "extra" has translations, which need their originals. */
static void add_property(struct editor_review *review, struct node_view *view, const char *key,
			 const struct catalog_value *old, const struct catalog_value *new)
{
	const struct catalog_value *sides[] = {old, new};
	struct catalog_value *parts[] = {catalog_map_new(), catalog_map_new()};
	const char *keys[] = {key, "title", "description"};
	bool has_originals = strcmp(key, "extra") == 0 &&
			     (catalog_translations_any(old) || catalog_translations_any(new));

	if (catalog_values_match(catalog_value_get(old, key), catalog_value_get(new, key)))
		keys[0] = "distribution";
	for (size_t i = 0; i < 2; i++)
		for (size_t k = 0; k < (has_originals ? COUNT(keys) : 1); k++)
			if (catalog_value_get(sides[i], keys[k]) != NULL)
				catalog_map_value(
					&parts[i], keys[k],
					catalog_value_clone(catalog_value_get(sides[i], keys[k])));
	if (parts[0] == NULL || parts[1] == NULL)
		node_view_fail(view);
	editor_changes_add(&review->request->page, view, parts[0], parts[1], EDITOR_CHANGES_BRIEF);
	catalog_value_free(parts[0]);
	catalog_value_free(parts[1]);
}

/* The list of prices shows only the fee, and those of other properties show everything else. */
static void split_fee(int *error, const struct editor_index_list *list,
		      struct catalog_value **listing)
{
	struct catalog_value *fee = editor_index_take_fee(error, *listing);

	catalog_value_free(list->kind == EDITOR_LIST_PRICES ? *listing : fee);
	if (list->kind == EDITOR_LIST_PRICES)
		*listing = fee;
}

/* Add what a list shows of the published listing and the new one. */
static int add_versions(struct editor_review *review, struct node_view *view,
			const struct editor_index_list *list, const struct editor_item *item)
{
	bool is_offer = list->kind <= EDITOR_LIST_EDITED && item->record.len > 0;
	bool is_policy = list->property != NULL && list->property->type == CATALOG_PROPERTY_POLICY;
	struct catalog_value *old = NULL, *new = NULL;
	int r = editor_item_decode(item->old.len > 0 ? item->old : item->listing, &old);

	if (r == 0)
		r = editor_item_decode(is_offer ? item->record : item->listing, &new);
	if (r == 0 && new != NULL && (is_offer || list->kind == EDITOR_LIST_WAITING))
		r = node_merge_defaults(new,
					catalog_value_get(review->summary->source, "defaults"));
	if (r == 0 && new != NULL &&
	    (is_policy || list->kind <= EDITOR_LIST_EDITED || shows_terms(list, old, new))) {
		editor_changes_add_terms(&review->request->page, node_view_map(view, "old_terms"),
					 old);
		editor_changes_add_terms(&review->request->page, node_view_map(view, "new_terms"),
					 new);
	}
	if (r == 0 && list->property != NULL) {
		split_fee(&r, list, &old);
		split_fee(&r, list, &new);
	}
	if (r == 0 && new != NULL &&
	    (list->kind == EDITOR_LIST_NEW || is_list_of(list, "extra distribution")))
		r = add_columns(view, item->old.len > 0 ? old : NULL, new);
	node_view_flag(view, "is_policy", is_policy);
	node_view_flag(view, "has_downloads", editor_files_has_downloads(new));
	if (r == 0 && list->property != NULL)
		add_property(review, view, list->property->name, old, new);
	else if (r == 0 && list->kind == EDITOR_LIST_NEW)
		add_summary(review, view, item->id, new);
	else if (r == 0 && list->kind == EDITOR_LIST_RENAMED)
		node_view_text(view, "former",
			       catalog_listing_text(catalog_value_get(old, "title"), NULL, NULL));
	else if (r == 0 && new != NULL &&
		 (list->kind == EDITOR_LIST_CHANGED || list->kind == EDITOR_LIST_SUPERSEDED ||
		  list->kind == EDITOR_LIST_CONFLICT))
		r = editor_review_add_changes(review, view, item, true);
	else if (r == 0 && new != NULL && list->kind == EDITOR_LIST_WAITING)
		editor_changes_add(&review->request->page, view, old, new, EDITOR_CHANGES_FULL);
	catalog_value_free(old);
	catalog_value_free(new);
	return r;
}

bool editor_review_may_leave_out(const struct editor_review *review, const struct editor_item *item)
{
	return editor_item_is_optional(item) &&
	       (editor_draft_is_file(&review->draft) || item->hold[0] != '\0');
}

void editor_review_add_cause(struct editor_review *review, struct node_view *view,
			     const struct editor_item *item)
{
	editor_review_add_item(review, view, item);
	node_view_text(view, "hold",
		       (item->flags & EDITOR_ITEM_UNTICKED) != 0 ? "unticked" : item->hold);
	node_view_text(view, "cause", node_reason_named(item->hold)->waits_whole ? item->hold : "");
	node_view_flag(view, "is_text", item->expected[0] == '\0');
	node_view_flag(view, "is_waiting",
		       (item->flags & EDITOR_ITEM_UNDECIDED) != 0 ||
			       editor_item_may_be_renamed(item));
	editor_review_add_excerpt(view, "column", item->hidden != 0 ? item->path : "");
}

int editor_review_add_row(struct editor_review *review, struct node_view *view,
			  const struct editor_index_list *list, size_t position,
			  const struct editor_item *item)
{
	const struct editor_index_row *row = &list->rows[position];
	struct editor_item shown = *item, former;
	bool takes = !editor_item_is_left_out(item) || editor_item_may_be_renamed(item);
	struct catalog_value *target =
		list->kind == EDITOR_LIST_MOVED ? editor_item_paths(item, "move") : NULL;

	editor_review_add_cause(review, view, item);
	node_view_text(view, "moves_to", target != NULL ? catalog_value_text(target) : "");
	catalog_value_free(target);
	node_view_print(view, "position", "%zu", position);
	node_view_print(view, "part", "%u", (unsigned)row->part);
	node_view_flag(view, "has_preview", item->listing.len > 0 || item->old.len > 0);
	node_view_flag(view, "undoes_new",
		       list->kind == EDITOR_LIST_SUPERSEDED && item->listing.len == 0);
	node_view_flag(view, "decided", !row->is_open);
	node_view_text(view, "remark", editor_item_has_remark(item) ? item->found : "");
	node_view_flag(view, "is_sum",
		       editor_item_has_remark(item) && item->path[0] == '\0' &&
			       strcmp(item->found, item->title) == 0);
	node_view_flag(view, "is_ban",
		       editor_item_has_remark(item) && item->outcome != EDITOR_OUTCOME_WITHDRAW &&
			       node_question_record_is_ban(item->path, item->found));
	node_view_flag(view, "refusal_withdraws",
		       item->entry >= 0 && (item->flags & EDITOR_ITEM_UNLISTED) == 0);
	node_view_text(view, "match", list->kind == EDITOR_LIST_HELD ? item->expected : "");
	node_view_flag(view, "undecided",
		       !editor_item_has_remark(item) && item->hidden != CATALOG_READER_ROW_HIDDEN &&
			       ((item->flags & EDITOR_ITEM_UNDECIDED) != 0 ||
				(item->outcome == EDITOR_OUTCOME_WITHDRAW &&
				 item->hidden == CATALOG_READER_PRIVATE) ||
				review->summary->old_source == NULL));
	node_view_flag(view, "optional",
		       !review->draft.is_partial && editor_review_may_leave_out(review, item));
	node_view_flag(view, "is_left_out", editor_item_is_left_out(item));
	node_view_flag(view, "loses_edit", editor_item_is_kept_back(item, NODE_REASON_OMITTED));
	if (list->kind <= EDITOR_LIST_EDITED &&
	    add_conflicts(review, view, item, row->part, &takes) != 0)
		return -EBADMSG;
	if (list->kind == EDITOR_LIST_RENAMED)
		takes = (item->flags & EDITOR_ITEM_RENAMED) != 0;
	if (item->outcome == EDITOR_OUTCOME_MISSING)
		takes = editor_proposal_get(&review->draft).withdraws_missing;
	node_view_flag(view, "takes", takes);
	node_view_flag(view, "kept", !takes && !row->is_open);
	node_view_flag(view, "may_take",
		       !editor_item_is_missing(item) || review->summary->doubt[0] == '\0');
	if (list->kind == EDITOR_LIST_RENAMED &&
	    editor_plan_find(review->plan, item->former_id, &former) == 0)
		shown.old = former.old;
	if (list->kind == EDITOR_LIST_WAITING) { /* show the changes that do not apply */
		shown.old = item->listing.len > 0 ? item->listing : item->old;
		shown.listing = item->record;
	}
	return add_versions(review, view, list, &shown);
}
