/* The file is a cache in the processor's byte order: a header, then the sorted rows. */
#include "tools/editor/review/index.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/build/hidden.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/gate.h"
#include "node/item/reason.h"
#include "node/source/plan/on_request.h"
#include "node/ingest/findings.h"
#include "tools/editor/review/diff.h"
#include "tools/editor/review/files.h"
#include "tools/editor/review/rows.h"
#include "tools/quality/english.h"
#include "tools/translate/language.h"

#define FILE_NAME    "review-index"
#define HEADER       "F %-12.12s %.64s " /* layout, program version, digest */
#define HEADER_BYTES 80
#define EXAMPLES_MAX 5 /* new and known repairs of each property */
#define PROPERTIES   (catalog_property_table[CATALOG_PROPERTY_DATASET].properties)

static const char *const names[] = {
	"loosened", "absent",   "erased",   "wording",    "unchecked",  "rules",
	"differs",  "edited",   "held",     "no-terms",   "superseded", "waiting",
	"renamed",  "missing",  "erase",    "withdraw",   "moved",      "removed",
	"terms",    "prices",   "new",      "field",      "added",      "again",
	"changed",  "rejected", "conflict", "left-out",   "unchanged",  "repairs",
	"files",    "licensed", "linked",   "no-english", "no-link",    "on-request"};

struct indexer {
	struct catalog_buffer *out;
	uint32_t cursor;
	size_t item_at; /* in out: the first row of the current item */
	bool is_included, has_request;
	struct catalog_value *old, *new; /* of a changed item */
	struct catalog_value *examples;  /* the repaired values of each property */
	struct tools_translate_tally *languages;
	struct catalog_buffer short_titles; /* cursors of the items that need that tally */
	int error;
};

static void add(struct indexer *indexer, enum editor_list list,
		const struct catalog_property *property, size_t part, bool is_open)
{
	const struct editor_index_row row = {
		indexer->cursor, (uint32_t)part, (uint16_t)list,
		property != NULL ? (uint8_t)(property - PROPERTIES + 1) : 0, is_open};

	for (size_t at = indexer->item_at; at < indexer->out->len; at += sizeof row)
		if (memcmp(indexer->out->bytes + at, &row, sizeof row) == 0)
			return;
	if (catalog_buffer_append(indexer->out, &row, sizeof row) != 0)
		indexer->error = -ENOMEM;
}

static struct catalog_value *decode(struct indexer *indexer, struct catalog_span bytes)
{
	struct catalog_value *value = NULL;

	if (indexer->error == 0 && bytes.len > 0)
		indexer->error = catalog_value_decode(bytes, &value);
	return value;
}

static struct catalog_value *decode_listing(struct indexer *indexer, struct catalog_span bytes)
{
	struct catalog_value *listing = NULL;

	if (indexer->error == 0)
		indexer->error = editor_item_decode(bytes, &listing);
	return listing;
}

static bool is_term(const char *key)
{
	return key != NULL && catalog_one_of_words(key, "accessRights " NODE_GATE_TERMS);
}

/* The terms of a file count as those of its dataset. */
static int add_change(void *arg, const struct editor_diff_change *change)
{
	struct indexer *indexer = arg;
	size_t level = change->depth > 2 && strcmp(change->steps[0].key, "distribution") == 0 &&
				       is_term(change->steps[2].key)
			       ? 2
			       : 0;
	const char *key = change->depth > 0 ? change->steps[level].key : "extra";
	const struct catalog_property *property =
		catalog_property_find(CATALOG_PROPERTY_DATASET, key);
	bool is_whole = change->depth == level + 1;
	enum editor_list list = is_term(key) ? EDITOR_LIST_TERMS : EDITOR_LIST_FIELD;

	if (change->added.count == 0 &&
	    (is_whole || (level == 0 && catalog_value_get(indexer->new, key) == NULL)))
		list = EDITOR_LIST_REMOVED;
	else if (level == 0 && !is_term(key) && catalog_value_get(indexer->old, key) == NULL)
		list = EDITOR_LIST_ADDED;
	if (property != NULL && strcmp(key, "original") != 0) /* the notes show those */
		add(indexer, list, property, 0, indexer->is_included);
	return indexer->error;
}

struct catalog_value *editor_index_take_fee(int *error, struct catalog_value *listing)
{
	struct catalog_value *extra, *fee;

	if (catalog_value_get(catalog_value_get(listing, "extra"), CATALOG_TERMS_FEE) == NULL)
		return catalog_map_check(error, catalog_map_new());
	extra = catalog_value_take(listing, "extra");
	fee = catalog_value_take(extra, CATALOG_TERMS_FEE);
	if (catalog_value_count(extra) > 0)
		catalog_map_put(error, listing, "extra", extra);
	else
		catalog_value_free(extra);
	return catalog_map_check(error,
				 catalog_map_of("extra", catalog_map_of(CATALOG_TERMS_FEE, fee)));
}

/* The fee is stored in "extra", but has a list of its own. */
static void add_price(struct indexer *indexer)
{
	struct catalog_value *old = editor_index_take_fee(&indexer->error, indexer->old);
	struct catalog_value *new = editor_index_take_fee(&indexer->error, indexer->new);

	if (!catalog_values_match(old, new))
		add(indexer, EDITOR_LIST_PRICES,
		    catalog_property_find(CATALOG_PROPERTY_DATASET, "extra"), 0,
		    indexer->is_included);
	catalog_value_free(old);
	catalog_value_free(new);
}

static enum editor_list list_of_change(const struct indexer *indexer)
{
	return indexer->old != NULL && catalog_values_match(indexer->old, indexer->new)
		       ? EDITOR_LIST_AGAIN
		       : EDITOR_LIST_CHANGED;
}

static void add_changes(struct indexer *indexer, const struct editor_item *item)
{
	size_t len;

	indexer->old = decode_listing(indexer, item->old);
	indexer->new = decode_listing(indexer, item->listing);
	add(indexer, list_of_change(indexer), NULL, 0, indexer->is_included);
	len = indexer->out->len;
	add_price(indexer);
	if (indexer->error == 0)
		indexer->error = editor_diff_known(indexer->old, indexer->new, add_change, indexer);
	/* A listing of which nothing else changes must still be in the list of some property. */
	if (indexer->out->len == len &&
	    !catalog_values_match(catalog_value_get(indexer->old, "original"),
				  catalog_value_get(indexer->new, "original")))
		add(indexer, EDITOR_LIST_FIELD,
		    catalog_property_find(CATALOG_PROPERTY_DATASET, "original"), 0,
		    indexer->is_included);
}

static void add_questions(struct indexer *indexer, const struct editor_item *item)
{
	struct catalog_value *conflicts = decode(indexer, item->conflicts);
	struct catalog_value *paths = decode(indexer, item->paths);

	for (size_t i = 0; i < catalog_value_count(conflicts); i++) {
		const struct catalog_value *conflict = catalog_value_at(conflicts, i, NULL);
		const char *reason = catalog_value_get_text(conflict, "reason");
		const char *path = catalog_value_get_text(conflict, "path");
		enum editor_list list = EDITOR_LIST_LOOSENED;

		while (list < EDITOR_LIST_EDITED && strcmp(reason, names[list]) != 0)
			list++;
		if (!editor_review_is_question(conflicts, i))
			continue;
		if (strcmp(reason, "omitted") != 0) /* there is nothing to choose */
			add(indexer, list, NULL, i,
			    list != EDITOR_LIST_DIFFERS &&
				    !catalog_values_contain_text(catalog_value_get(paths, "take"),
								 path) &&
				    !catalog_values_contain_text(catalog_value_get(paths, "keep"),
								 path));
	}
	if (item->former_id[0] != '\0')
		add(indexer, EDITOR_LIST_RENAMED, NULL, 0,
		    (item->flags & (EDITOR_ITEM_RENAMED | EDITOR_ITEM_KEPT)) == 0);
	catalog_value_free(conflicts);
	catalog_value_free(paths);
}

/* Add the first distinct values.  One is new unless the published listing has the same original. */
static void add_repairs(struct indexer *indexer, const struct editor_item *item)
{
	struct catalog_value *repairs = decode(indexer, item->repairs);

	for (size_t i = 0;
	     catalog_value_type(repairs) == CATALOG_VALUE_MAP && i < catalog_value_count(repairs);
	     i++) {
		const char *path;
		const struct catalog_value *pair = catalog_value_at(repairs, i, &path), *was, *seen;
		char name[NODE_INGEST_FINDINGS_KIND_BYTES + 1];
		struct catalog_value *list;
		bool is_new;

		if (catalog_value_count(pair) != 2 ||
		    catalog_value_type(catalog_value_first(pair)) != CATALOG_VALUE_BOOL)
			continue;
		was = catalog_value_at(pair, 1, NULL);
		is_new = item->outcome != EDITOR_OUTCOME_UNCHANGED &&
			 !catalog_values_match(
				 catalog_value_get(catalog_value_get(indexer->old, "original"),
						   path),
				 was);
		name[0] = is_new ? '+' : '=';
		node_ingest_findings_property(path, name + 1);
		seen = catalog_value_get(indexer->examples, name);
		if (catalog_value_count(seen) == EXAMPLES_MAX || catalog_values_contain(seen, was))
			continue;
		list = seen != NULL ? catalog_value_take(indexer->examples, name)
				    : catalog_value_new_list();
		catalog_map_push(&indexer->error, list, catalog_value_clone(was));
		catalog_map_put(&indexer->error, indexer->examples, name, list);
		add(indexer, EDITOR_LIST_REPAIRS, NULL, i, is_new);
	}
	catalog_value_free(repairs);
}

static void add_title(struct indexer *indexer, const struct catalog_value *listing)
{
	struct tools_quality_english english = tools_quality_english_assess(listing);
	const char *title = catalog_value_get_text(catalog_value_get(listing, "title"), "und");

	if (english.is_missing)
		add(indexer, EDITOR_LIST_NO_ENGLISH, NULL, 0, true);
	if (indexer->error == 0)
		indexer->error = tools_translate_language_count_text(&indexer->languages, "", title,
								     english.detected);
	if (indexer->error == 0 && english.needs_majority)
		indexer->error = catalog_buffer_append(&indexer->short_titles, &indexer->cursor,
						       sizeof indexer->cursor);
}

/* Titles that are too short for detection have the language of most others in their source. */
static void add_short_titles(struct indexer *indexer, const struct editor_plan *plan)
{
	const char *majority = tools_translate_language_majority(indexer->languages, "");
	struct editor_item item;

	for (size_t at = 0; at < indexer->short_titles.len; at += sizeof indexer->cursor) {
		memcpy(&indexer->cursor, indexer->short_titles.bytes + at, sizeof indexer->cursor);
		indexer->item_at = indexer->out->len;
		if (editor_plan_next(plan, &(size_t){indexer->cursor}, &item) == 0 &&
		    tools_quality_english_is_foreign(item.title, majority))
			add(indexer, EDITOR_LIST_NO_ENGLISH, NULL, 0, true);
	}
}

/* Nobody is asked about a landing page, although it may give closed data away. */
static bool has_closed_page(const struct catalog_value *listing)
{
	return catalog_value_get(listing, "landingPage") != NULL &&
	       catalog_access_is_limited(catalog_value_get_text(listing, "accessRights"));
}

static void add_closed(struct indexer *indexer, const struct editor_item *item,
		       const struct catalog_value *listing)
{
	struct catalog_value *terms =
		listing != NULL && !indexer->has_request ? catalog_terms_read(listing) : NULL;
	const char *access = catalog_value_get_text(terms, "access");
	bool has_licence = node_on_request_has_licence(listing);

	if (has_licence || has_closed_page(listing)) {
		struct catalog_value *old = decode_listing(indexer, item->old);

		if (has_licence && !node_on_request_has_licence(old))
			add(indexer, EDITOR_LIST_LICENSED, NULL, 0, true);
		if (has_closed_page(listing) && !has_closed_page(old))
			add(indexer, EDITOR_LIST_LINKED, NULL, 0, true);
		catalog_value_free(old);
	}
	indexer->has_request |=
		strcmp(access, "request") == 0 ||
		(access[0] == '\0' && catalog_value_get(listing, "policy") != NULL &&
		 catalog_value_get_bool(terms, "requestable"));
	if (indexer->has_request && terms != NULL)
		add(indexer, EDITOR_LIST_ON_REQUEST, NULL, 0, true);
	catalog_value_free(terms);
}

static bool has_link(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	bool has = catalog_value_get(listing, "landingPage") != NULL ||
		   catalog_value_get(listing, "page") != NULL;

	for (size_t i = 0; !has && i < catalog_value_count(files); i++)
		has = catalog_scanned_url(catalog_value_at(files, i, NULL)) != NULL ||
		      catalog_value_get(catalog_value_at(files, i, NULL), "service") != NULL;
	return has;
}

/* Closed or sold data takes requests instead, and a link of the record may wait for an answer. */
static void add_unlinked(struct indexer *indexer, const struct editor_item *item,
			 const struct catalog_value *listing)
{
	struct catalog_value *record;

	if (listing == NULL || has_link(listing) ||
	    catalog_access_is_limited(catalog_value_get_text(listing, "accessRights")) ||
	    catalog_value_get(catalog_value_get(listing, "extra"), CATALOG_TERMS_FEE) != NULL)
		return;
	record = decode_listing(indexer, item->record);
	if (!has_link(record))
		add(indexer, EDITOR_LIST_NO_LINK, NULL, 0, true);
	catalog_value_free(record);
}

/* A row that a person has left out also stays in the lists that it would be in. */
static void add_item(struct indexer *indexer, const struct editor_item *item)
{
	static const enum editor_list lists[] = {
		EDITOR_LIST_NEW,      EDITOR_LIST_CHANGED,  EDITOR_LIST_UNCHANGED,
		EDITOR_LIST_REJECTED, EDITOR_LIST_LEFT_OUT, EDITOR_LIST_MISSING,
		EDITOR_LIST_WITHDRAW, EDITOR_LIST_ERASE,    EDITOR_LIST_CONFLICT};
	bool is_unticked = (item->flags & EDITOR_ITEM_UNTICKED) != 0;
	bool is_superseded = node_reason_parse(item->hold) == NODE_REASON_CHANGED;
	bool is_held = editor_item_is_optional(item) &&
		       (is_superseded || node_reason_named(item->hold)->waits_whole);
	/* For a published row, the question is whether it may stay public. */
	bool has_remark =
		editor_item_has_remark(item) && item->hold[0] == '\0' && item->old.len == 0;
	struct catalog_value *target =
		item->outcome == EDITOR_OUTCOME_UNCHANGED ? editor_item_paths(item, "move") : NULL;

	indexer->is_included = item->outcome != EDITOR_OUTCOME_LEFT_OUT;
	if (item->outcome <= EDITOR_OUTCOME_CHANGED) {
		struct catalog_value *listing = decode_listing(indexer, item->listing);

		add_closed(indexer, item, listing);
		add_title(indexer, listing);
		add_unlinked(indexer, item, listing);
		catalog_value_free(listing);
	}
	if (editor_files_may_be_in(item))
		add(indexer, EDITOR_LIST_FILES, NULL, 0, true);
	if (is_held)
		add(indexer,
		    is_superseded                                           ? EDITOR_LIST_SUPERSEDED
		    : node_reason_parse(item->hold) == NODE_REASON_NO_TERMS ? EDITOR_LIST_NO_TERMS
									    : EDITOR_LIST_HELD,
		    NULL, 0, (item->flags & (EDITOR_ITEM_RELEASED | EDITOR_ITEM_REFUSED)) == 0);
	if (has_remark)
		add(indexer, EDITOR_LIST_HELD, NULL, 0, true);
	else if (item->outcome != EDITOR_OUTCOME_WITHDRAW && item->hidden != 0 &&
		 !editor_item_is_only_filtered(item) && item->old.len > 0)
		add(indexer, EDITOR_LIST_WAITING, NULL, 0, true);
	if (editor_item_is_missing(item))
		add(indexer, EDITOR_LIST_MISSING, NULL, 0,
		    item->outcome == EDITOR_OUTCOME_MISSING && !(item->flags & EDITOR_ITEM_KEPT));
	if (editor_item_has_question(item))
		add_questions(indexer, item);
	if (is_unticked && item->listing.len == 0)
		add(indexer, EDITOR_LIST_WITHDRAW, NULL, 0, false);
	else if (item->outcome == EDITOR_OUTCOME_CHANGED || (is_unticked && item->old.len > 0))
		add_changes(indexer, item);
	else if (is_unticked)
		add(indexer, EDITOR_LIST_NEW, NULL, 0, false);
	if (item->outcome != EDITOR_OUTCOME_MISSING &&
	    (item->outcome != EDITOR_OUTCOME_CHANGED ||
	     list_of_change(indexer) == EDITOR_LIST_CHANGED) &&
	    (indexer->is_included || !(is_held || has_remark || editor_item_may_be_renamed(item))))
		add(indexer, target != NULL ? EDITOR_LIST_MOVED : lists[item->outcome], NULL, 0,
		    true);
	catalog_value_free(target);
	if (indexer->is_included && item->listing.len > 0)
		add_repairs(indexer, item);
	catalog_value_free(indexer->old);
	catalog_value_free(indexer->new);
	indexer->old = indexer->new = NULL;
}

static int compare_rows(const void *a, const void *b)
{
	const struct editor_index_row *one = a, *other = b;

	if (one->list != other->list || one->property != other->property)
		return (one->list - other->list) * 256 + one->property - other->property;
	if (one->cursor != other->cursor)
		return one->cursor < other->cursor ? -1 : 1;
	return (one->part > other->part) - (one->part < other->part);
}

int editor_index_open(const struct editor_review *review, struct catalog_buffer *index)
{
	struct editor_drafts *drafts = review->request->editor->drafts;
	struct indexer indexer = {.out = index};
	char header[HEADER_BYTES + 1];
	struct editor_item item;
	int r = 0;

	(void)snprintf(header, sizeof header, HEADER, PACKAGE_VERSION, review->summary->digest);
	if (editor_drafts_read_file(drafts, review->draft.id, FILE_NAME, index, NULL) == 0 &&
	    index->len >= HEADER_BYTES && memcmp(index->bytes, header, HEADER_BYTES) == 0 &&
	    (index->len - HEADER_BYTES) % sizeof(struct editor_index_row) == 0)
		return 0;
	index->len = 0;
	indexer.examples = catalog_value_new_map();
	indexer.error = indexer.examples == NULL
				? -ENOMEM
				: catalog_buffer_append(index, header, HEADER_BYTES);
	for (size_t cursor = 0;
	     indexer.error == 0 && (r = editor_plan_next(review->plan, &cursor, &item)) == 0;
	     indexer.cursor = (uint32_t)cursor) {
		indexer.item_at = index->len;
		add_item(&indexer, &item);
	}
	if (review->summary->source != NULL)
		add_short_titles(&indexer, review->plan);
	tools_translate_language_free(indexer.languages);
	catalog_buffer_close(&indexer.short_titles);
	catalog_value_free(indexer.examples);
	if (indexer.error != 0 || r != -ENOENT)
		return indexer.error != 0 ? indexer.error : r;
	qsort(index->bytes + HEADER_BYTES,
	      (index->len - HEADER_BYTES) / sizeof(struct editor_index_row),
	      sizeof(struct editor_index_row), compare_rows);
	/* After a failure, the next request builds it again. */
	(void)editor_drafts_attach(drafts, review->draft.id, NULL, FILE_NAME,
				   catalog_buffer_span(index), NULL);
	return 0;
}

bool editor_index_next(const struct catalog_buffer *index, struct editor_index_list *list)
{
	const struct editor_index_row *end = (const void *)(index->bytes + index->len);
	const struct editor_index_row *first =
		list->rows != NULL ? list->rows + list->count
				   : (const void *)(index->bytes + HEADER_BYTES);

	*list = (struct editor_index_list){0};
	if (first == end || first->list > EDITOR_LIST_ON_REQUEST)
		return false;
	list->rows = first;
	list->kind = first->list;
	list->kind_name = names[first->list];
	for (size_t i = 0; i < first->property && PROPERTIES[i].name != NULL; i++)
		list->property = &PROPERTIES[i];
	(void)snprintf(list->name, sizeof list->name, list->property != NULL ? "%s-%s" : "%s%s",
		       list->kind_name, list->property != NULL ? list->property->name : "");
	for (const struct editor_index_row *row = first;
	     row < end && row->list == first->list && row->property == first->property; row++) {
		list->count++;
		list->open_count += row->is_open;
	}
	return true;
}

bool editor_index_find(const struct catalog_buffer *index, const char *name,
		       struct editor_index_list *ret_list)
{
	*ret_list = (struct editor_index_list){0};
	while (editor_index_next(index, ret_list) && strcmp(ret_list->name, name) != 0)
		continue;
	return ret_list->count > 0;
}

int editor_index_item(const struct editor_review *review, const struct editor_index_row *row,
		      struct editor_item *ret_item)
{
	return editor_plan_next(review->plan, &(size_t){row->cursor}, ret_item);
}
