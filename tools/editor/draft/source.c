#include "tools/editor/draft/source.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/hash.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/draft/comparer.h"
#include "tools/editor/draft/storage.h"

#define NOTE_KEY_DIGITS 8
#define NOTE_KEYS_MAX   200
#define OPEN_IDS_MAX    20

static const char *const parts[] = {"name",   "prefix",   "salt",  "title",
				    "layout", "defaults", "portal"};

static bool has_items(const struct editor_plan_summary *summary)
{
	for (size_t i = 0; i < EDITOR_OUTCOME_COUNT; i++)
		if (summary->counts[i] > 0)
			return true;
	return false;
}

bool editor_draft_source_differs(const struct editor_plan_summary *summary)
{
	return !catalog_values_match(summary->removes_source ? NULL : summary->source,
				     summary->old_source);
}

bool editor_draft_source_saves(const struct editor_plan_summary *summary)
{
	return summary->rows > 0 || editor_draft_source_differs(summary);
}

static int copy_parts(const struct catalog_value *source, struct catalog_value **ret_copy,
		      struct node_error *error)
{
	struct catalog_value *copy = catalog_map_new();

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		const struct catalog_value *part = catalog_value_get(source, parts[i]);

		catalog_map_value(&copy, parts[i],
				  part != NULL ? catalog_value_clone(part)
					       : catalog_value_new_null());
	}
	return editor_storage_fail(catalog_map_close(&copy, ret_copy), error);
}

static int load(struct editor_listings *listings, const struct catalog_value *source,
		struct catalog_value **ret_stored, struct node_error *error)
{
	struct catalog_value *stored = NULL;
	int r = editor_listings_source(listings, catalog_value_get_text(source, "name"), &stored,
				       error);

	*ret_stored = NULL;
	if (stored != NULL)
		r = copy_parts(stored, ret_stored, error);
	catalog_value_free(stored);
	return r;
}

void editor_draft_source_prefix(const char *salt, const char *name,
				char ret_prefix[EDITOR_DRAFT_SOURCE_PREFIX_BYTES])
{
	static const char letters[] = "bcdfghjkmnpqrstvwxz";
	const struct catalog_span texts[] = {{(const uint8_t *)salt, strlen(salt)},
					     {(const uint8_t *)name, strlen(name)}};
	const size_t len = EDITOR_DRAFT_SOURCE_PREFIX_BYTES - sizeof "-";
	struct catalog_hash hash;

	catalog_hash_of_parts(texts, 2, &hash);
	for (size_t i = 0; i < len; i++) /* with digits between them, letters spell no word */
		ret_prefix[i] = (char)(i % 2 == 0 ? letters[hash.bytes[i] % (sizeof letters - 1)]
						  : '2' + hash.bytes[i] % 8);
	memcpy(ret_prefix + len, "-", sizeof "-");
}

static void neutralise(const struct catalog_value *given, struct catalog_value **settings)
{
	char prefix[EDITOR_DRAFT_SOURCE_PREFIX_BYTES];

	if (catalog_value_get(given, "prefix") != NULL ||
	    catalog_value_get_count(*settings, "revision") > 0 ||
	    catalog_value_get_text(*settings, "prefix")[0] == '\0' ||
	    strcmp(catalog_value_get_text(*settings, "kind"), "file") != 0)
		return;
	editor_draft_source_prefix(catalog_value_get_text(*settings, "salt"),
				   catalog_value_get_text(*settings, "name"), prefix);
	catalog_map_text(settings, "prefix", prefix);
}

int editor_draft_source_complete(struct editor_listings *listings,
				 const struct catalog_value *given, bool adopts,
				 struct catalog_value **ret_settings, struct node_error *ret_error)
{
	struct catalog_value *request = catalog_map_of("source", catalog_value_clone(given)),
			     *answer = NULL;
	int r;

	catalog_map_text(&request, "op", "source-set");
	catalog_map_bool(&request, "dry", true);
	if (adopts)
		catalog_map_bool(&request, "adopt", true);
	r = editor_listings_call(listings, request, &answer, ret_error);
	*ret_settings = r == 0 ? catalog_value_take(answer, "source") : NULL;
	neutralise(given, ret_settings);
	catalog_value_free(answer);
	return r != 0 || *ret_settings != NULL ? r : editor_storage_fail(-ENOMEM, ret_error);
}

static int complete(struct editor_listings *listings, const struct catalog_value *given,
		    struct catalog_value **ret_source, struct node_error *error)
{
	struct catalog_value *source;
	int r = editor_draft_source_complete(listings, given, false, &source, error);

	if (r == 0)
		r = copy_parts(source, ret_source, error);
	catalog_value_free(source);
	return r;
}

int editor_draft_source_prepare(struct editor_listings *listings, const struct catalog_value *given,
				struct catalog_value **ret_source,
				struct catalog_value **ret_stored, struct node_error *ret_error)
{
	int r = load(listings, given, ret_stored, ret_error);

	return r != 0 ? r : complete(listings, given, ret_source, ret_error);
}

int editor_draft_source_refresh(struct editor_listings *listings,
				const struct editor_plan_summary *summary,
				struct catalog_value **ret_source,
				struct catalog_value **ret_stored, struct node_error *ret_error)
{
	struct catalog_value *changes = catalog_value_clone(summary->source);
	int r = changes == NULL ? editor_storage_fail(-ENOMEM, ret_error)
				: load(listings, changes, ret_stored, ret_error);

	for (size_t i = 1; r == 0 && *ret_stored != NULL && i < sizeof parts / sizeof *parts; i++) {
		const struct catalog_value *part = catalog_value_get(changes, parts[i]);
		bool is_untouched =
			summary->old_source != NULL
				? catalog_values_match(
					  part, catalog_value_get(summary->old_source, parts[i]))
				: catalog_value_type(part) == CATALOG_VALUE_NULL;

		if (strcmp(parts[i], "salt") == 0 ||
		    (is_untouched && !(strcmp(parts[i], "layout") == 0 && has_items(summary))))
			catalog_value_free(catalog_value_take(changes, parts[i]));
	}
	/* A source that was to be the first, with nothing to adopt, may need a prefix by now. */
	if (r == 0 && summary->old_source == NULL && summary->live == 0 &&
	    summary->prefix[0] == '\0' && editor_listings_count(listings) > 0)
		catalog_value_free(catalog_value_take(changes, "prefix"));
	if (r == 0)
		r = complete(listings, changes, ret_source, ret_error);
	if (r == -EPERM) { /* another source may have taken the prefix */
		catalog_value_free(catalog_value_take(changes, "prefix"));
		r = complete(listings, changes, ret_source, ret_error);
	}
	catalog_value_free(changes);
	return r;
}

int editor_draft_source_check(struct editor_listings *listings,
			      const struct editor_plan_summary *summary, bool *ret_is_stale,
			      struct node_error *ret_error)
{
	struct catalog_value *source = NULL, *stored = NULL;
	int r = summary->source != NULL ? editor_draft_source_refresh(listings, summary, &source,
								      &stored, ret_error)
					: 0;
	struct catalog_value *interim = editor_draft_source_interim(summary);
	bool is_saved = summary->removes_source
				? stored == NULL
				: catalog_values_match(stored, summary->source) ||
					  (stored != NULL && catalog_values_match(stored, interim));

	*ret_is_stale = !is_saved && !(catalog_values_match(stored, summary->old_source) &&
				       catalog_values_match(source, summary->source));
	catalog_value_free(interim);
	catalog_value_free(source);
	catalog_value_free(stored);
	return r;
}

struct catalog_value *editor_draft_source_name(const struct editor_plan_summary *summary)
{
	return catalog_map_of(
		"name", catalog_value_new_string(catalog_value_get_text(summary->source, "name")));
}

static bool has_portal(const struct catalog_value *source)
{
	return catalog_value_get(catalog_value_get(source, "portal"), "url") != NULL;
}

struct catalog_value *editor_draft_source_interim(const struct editor_plan_summary *summary)
{
	struct catalog_value *settings;

	if (summary->source == NULL)
		return NULL;
	if (has_portal(summary->old_source) &&
	    catalog_values_match(catalog_value_get(summary->old_source, "prefix"),
				 catalog_value_get(summary->source, "prefix")))
		return editor_draft_source_name(summary);
	settings = catalog_value_clone(summary->source);
	catalog_map_null(&settings, "portal");
	return settings;
}

int editor_draft_source_add_row(const struct editor_plan_summary *summary,
				const struct editor_item *item, struct catalog_value *rows,
				size_t *len)
{
	struct catalog_value *decoded;
	struct node_item ask;
	int r = editor_plan_item_ask(summary, item, EDITOR_TO_STORE, &ask, &decoded);

	catalog_map_push(&r, rows, node_item_encode(&ask));
	*len += editor_comparer_measure(item, &ask);
	catalog_value_free(decoded);
	return r;
}

/* Takes request. */
static int call(struct editor_listings *listings, const char *op, struct catalog_value *request,
		struct node_error *error)
{

	catalog_map_text(&request, "op", op);
	return editor_listings_call(listings, request, NULL, error);
}

void editor_draft_source_note_key(const struct editor_plan_summary *summary,
				  const struct catalog_value *note,
				  char ret_key[CATALOG_HASH_HEX_BYTES])
{
	char words[NODE_ERROR_BYTES];
	struct catalog_hash hash;

	(void)snprintf(words, sizeof words, "%s %s %s %s", /* a cut changes nothing */
		       catalog_value_get_text(summary->source, "salt"),
		       catalog_value_get_text(note, "kind"), catalog_value_get_text(note, "code"),
		       catalog_value_get_text(note, "name"));
	catalog_hash_of(words, strlen(words), &hash);
	catalog_hash_to_hex(&hash, ret_key);
	ret_key[NOTE_KEY_DIGITS] = '\0';
}

/* Add the open questions of the missing or left-out items, which no stored row records. */
static void add_open(struct catalog_value **result, const char *key, const struct editor_plan *plan,
		     enum editor_outcome outcome)
{
	struct catalog_value *ids = catalog_value_new_list(), *open;
	bool is_missing = outcome == EDITOR_OUTCOME_MISSING;
	struct editor_item item;
	uint64_t count = 0;

	for (uint64_t i = 0; editor_plan_at(plan, outcome, i, &item) == 0; i++) {
		const char *id = is_missing ? item.id : item.former_id;
		bool is_open = is_missing ? (item.flags & EDITOR_ITEM_KEPT) == 0
					  : editor_item_may_be_renamed(&item);

		if (is_open && count++ < OPEN_IDS_MAX) /* after a failure, it is only counted */
			catalog_map_push(&(int){0}, ids, catalog_value_new_string(id));
	}
	open = catalog_map_of("ids", ids);
	catalog_map_count(&open, "count", count);
	if (count > 0)
		catalog_map_value(result, key, open);
	else
		catalog_value_free(open);
}

/* The {id, path} of an item's first unanswered conflict with an edit, or NULL.  An item that waits
 * for another reason is reported by its stored row. */
static struct catalog_value *find_open_edit(const struct editor_item *item)
{
	struct catalog_value *conflicts = NULL, *taken, *kept, *found = NULL;

	if (item->conflicts.len == 0 || item->outcome > EDITOR_OUTCOME_UNCHANGED ||
	    editor_item_waiting(item) != NODE_REASON_NONE ||
	    catalog_value_decode(item->conflicts, &conflicts) != 0)
		return NULL;
	taken = editor_item_paths(item, "take");
	kept = editor_item_paths(item, "keep");
	for (size_t i = 0; found == NULL && i < catalog_value_count(conflicts); i++) {
		const struct catalog_value *conflict = catalog_value_at(conflicts, i, NULL);
		const char *path = catalog_value_get_text(conflict, "path");

		if (catalog_value_get(conflict, "reason") != NULL ||
		    catalog_values_contain_text(taken, path) ||
		    catalog_values_contain_text(kept, path))
			continue;
		found = catalog_map_of("id", catalog_value_new_string(item->id));
		catalog_map_text(&found, "path", path);
	}
	catalog_value_free(taken);
	catalog_value_free(kept);
	catalog_value_free(conflicts);
	return found;
}

static void add_open_edits(struct catalog_value **result, const struct editor_plan *plan)
{
	struct catalog_value *ids = catalog_value_new_list(), *open;
	struct editor_item item;
	uint64_t count = 0;

	for (size_t cursor = 0; editor_plan_next(plan, &cursor, &item) == 0;) {
		struct catalog_value *found = find_open_edit(&item);

		if (found != NULL && count++ < OPEN_IDS_MAX) /* as in add_open() */
			catalog_map_push(&(int){0}, ids, found);
		else
			catalog_value_free(found);
	}
	open = catalog_map_of("ids", ids);
	catalog_map_count(&open, "count", count);
	if (count > 0)
		catalog_map_value(result, "edited", open);
	else
		catalog_value_free(open);
}

int editor_draft_source_report(struct editor_listings *listings, const struct editor_draft *draft,
			       const struct editor_plan *plan, bool withdraws_missing,
			       struct node_error *ret_error)
{
	const struct editor_plan_summary *summary = editor_plan_summary(plan);
	const struct catalog_value *more =
		catalog_value_get(draft->options, EDITOR_DRAFT_SOURCE_RESULT);
	struct catalog_value *request, *counts, *notes, *result;
	char key[CATALOG_HASH_HEX_BYTES];

	if (summary->source == NULL || !has_items(summary))
		return 0;
	counts = catalog_map_new();
	for (enum editor_outcome i = 0; i <= EDITOR_OUTCOME_REJECTED; i++)
		catalog_map_count(&counts, editor_outcome_name(i), summary->counts[i]);
	catalog_map_count(&counts, "held", summary->counts[EDITOR_OUTCOME_LEFT_OUT]);
	catalog_map_count(&counts, "withdrawn",
			  editor_plan_withdrawals(summary, withdraws_missing));
	request = editor_draft_source_name(summary);
	notes = catalog_value_new_list();
	for (size_t i = 0; i < catalog_value_count(summary->notes) && i < NOTE_KEYS_MAX; i++) {
		editor_draft_source_note_key(summary, catalog_value_at(summary->notes, i, NULL),
					     key);
		catalog_map_push(&(int){0}, notes, catalog_value_new_string(key)); /* a hint */
	}
	result = catalog_value_has(more, "digest", summary->digest) ? catalog_value_clone(more)
								    : catalog_map_new();
	catalog_map_value(&result, "counts", counts);
	catalog_map_value(&result, "note_keys", notes);
	catalog_map_text(&result, "draft", draft->id);
	if (!withdraws_missing)
		add_open(&result, "pending", plan, EDITOR_OUTCOME_MISSING);
	add_open(&result, "renamed", plan, EDITOR_OUTCOME_LEFT_OUT);
	add_open_edits(&result, plan);
	catalog_map_value(&request, "result", result);
	return call(listings, "source-result", request, ret_error);
}

/* Append the rows of one request.  Returns 0 if there may be more, -ENOENT at the end. */
static int collect_rows(const struct editor_plan *plan, const struct tools_idset *skipped,
			size_t *cursor, struct catalog_value *rows)
{
	struct editor_item item;
	size_t len = 0;
	int r = 0;

	while (r == 0 && len < EDITOR_COMPARER_REQUEST_BYTES / 2 &&
	       (r = editor_plan_next(plan, cursor, &item)) == 0) {
		/* A published row that is left out may have a new number, which identifies it next
		 * time. */
		bool is_tracked = item.action == EDITOR_ACTION_STAY && item.entry >= 0 &&
				  editor_plan_summary(plan)->source != NULL;

		if (((item.flags & EDITOR_ITEM_SAVES_ROW) == 0 && !is_tracked) ||
		    item.outcome == EDITOR_OUTCOME_NEW || item.outcome == EDITOR_OUTCOME_CHANGED ||
		    (editor_item_is_missing(&item) && item.outcome != EDITOR_OUTCOME_MISSING) ||
		    tools_idset_has(skipped, item.id))
			continue;
		r = editor_draft_source_add_row(editor_plan_summary(plan), &item, rows, &len);
	}
	return r;
}

int editor_draft_source_commit(struct editor_listings *listings, const struct editor_plan *plan,
			       const struct tools_idset *skipped, bool saves_settings,
			       struct node_error *ret_error)
{
	const struct editor_plan_summary *summary = editor_plan_summary(plan);
	size_t cursor = 0;
	int r = 0, read = 0;

	if (!editor_draft_source_saves(summary))
		return 0;
	if (summary->removes_source) {
		r = call(listings, "source-remove", editor_draft_source_name(summary), ret_error);
		return r == -ENOENT ? 0 : r;
	}
	if (!has_items(summary))
		return call(listings, "source-set",
			    catalog_map_of("source", catalog_value_clone(summary->source)),
			    ret_error);
	while (r == 0 && read == 0) {
		struct catalog_value *rows = catalog_value_new_list(), *request;

		read = collect_rows(plan, skipped, &cursor, rows);
		request = catalog_map_of("rows", rows);
		if (summary->source != NULL)
			catalog_map_value(&request, "source",
					  !saves_settings   ? editor_draft_source_name(summary)
					  : read == -ENOENT ? catalog_value_clone(summary->source)
							    : editor_draft_source_interim(summary));
		r = call(listings, "source-commit", request, ret_error);
	}
	return r != 0 || read == -ENOENT ? r : editor_storage_fail(read, ret_error);
}
