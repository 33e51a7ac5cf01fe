#include "node/http/page/dataset/versions.h"

#include <inttypes.h>
#include <string.h>

#include "catalog/vocabulary/concept.h"
#include "catalog/base/value_get.h"
#include "catalog/model/property.h"
#include "node/answer/show.h"

#define CHANGES_MAX 12  /* of one version */
#define VALUE_MAX   120 /* bytes: a longer value is only said to have changed */

static const char *field_of(const char *key)
{
	const struct catalog_property *property =
		catalog_property_find(CATALOG_PROPERTY_DATASET, key);

	return property != NULL && property->label != NULL ? property->label : key;
}

/* What a value is called; dates and licences have names. */
static const char *name_of(struct node_page *page, const char *text,
			   char room[CATALOG_CONCEPT_NAME_BYTES])
{
	return catalog_concept_name(text, room) == 0 ? node_words_text(page->words, room) : text;
}

static void add_replaced(struct node_view *view, const struct catalog_value *replaced)
{
	struct node_view *list = node_view_list(view, "replaced_files");

	for (size_t i = 0; i < catalog_value_count(replaced) && i < CHANGES_MAX; i++)
		node_view_copy(node_view_map(list, NULL), catalog_value_at(replaced, i, NULL),
			       "name");
	node_view_count(view, "more_files", (int64_t)catalog_value_count(replaced) - CHANGES_MAX);
}

static void add_change(struct node_page *page, struct node_view *view,
		       const struct catalog_value *change)
{
	const char *from = catalog_value_get_text(change, "from"),
		   *to = catalog_value_get_text(change, "to"), *kind;
	char room[CATALOG_CONCEPT_NAME_BYTES];
	const struct catalog_value *replaced = catalog_value_get(change, "replaced");
	/* The counts include each replaced file. */
	int64_t files = (int64_t)catalog_value_count(replaced),
		added = catalog_value_get_int(change, "added", files) - files,
		removed = catalog_value_get_int(change, "removed", files) - files;

	if (strlen(from) > VALUE_MAX || strlen(to) > VALUE_MAX || strcmp(from, to) == 0)
		from = to = "";
	add_replaced(view, replaced);
	if (files > 0 && added <= 0 && removed <= 0)
		kind = "files";
	else if (catalog_value_get_bool(change, "scan"))
		kind = "scan";
	else if (to[0] != '\0')
		kind = from[0] != '\0' ? "replaced" : "set";
	else if (from[0] != '\0')
		kind = "unset";
	else
		kind = added > 0 || removed > 0 ? "counted" : "rewritten";
	node_view_text(view, "change", kind);
	node_page_label(page, view, "field", field_of(catalog_value_get_text(change, "field")));
	node_view_text(view, "old", name_of(page, from, room));
	node_view_text(view, "new", name_of(page, to, room));
	node_view_number(view, "added", added);
	node_view_number(view, "removed", removed);
}

void node_versions_add_reason(const struct node_page *page, struct node_view *view,
			      const char *reason)
{
	/* node/answer/withdrawing.c signs these reasons into logs, so the left column is fixed. */
	static const char *const labels[][2] = {
		{"no longer listed by its source",
		 NODE_WORDS("No longer listed in the source catalogue")},
		{"deleted at its source", NODE_WORDS("Deleted from the source catalogue")},
		{"a draft at its source", NODE_WORDS("Marked as a draft in the source catalogue")},
		{"no longer offered by its source", NODE_WORDS("No longer offered")},
		{"private at its source", NODE_WORDS("No longer offered")},
		{"under embargo at its source",
		 NODE_WORDS("Under embargo in the source catalogue")},
		{"hidden at its source", NODE_WORDS("Hidden in the source catalogue")},
	};

	for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
		if (strcmp(labels[i][0], reason) == 0) {
			node_page_label(page, view, "reason", labels[i][1]);
			return;
		}
	node_view_text(view, "reason", reason);
}

/* An entry number is a name, so it has no digit separators. */
static void add_number(struct node_view *view, const char *key, uint64_t number)
{
	if (number > 0)
		node_view_print(view, key, "%" PRIu64, number);
}

static void add_version(struct node_page *page, struct node_view *view,
			const struct catalog_value *version, bool is_first, uint64_t shown)
{
	const struct catalog_value *changes = catalog_value_get(version, "changes");
	struct node_view *list = node_view_list(view, "changes");
	const char *event = catalog_value_count(changes) == 0 ? "listed" : "changed";

	if (strcmp(catalog_value_get_text(version, "state"), "withdrawn") == 0)
		event = catalog_value_get_bool(version, "erases_older") ? "erased" : "withdrawn";
	else if (is_first)
		event = "first";
	node_view_text(view, "event", event);
	if (catalog_value_has(version, "state", "listed") &&
	    !catalog_value_get_bool(version, "invalid"))
		add_number(view, "version_number", catalog_value_get_count(version, "number"));
	node_view_copy(view, version, "pin");
	node_view_flag(view, "is_shown", catalog_value_get_count(version, "number") == shown);
	node_view_time(view, "date", NODE_VIEW_DATE, catalog_value_get_text(version, "time"));
	node_versions_add_reason(page, view, catalog_value_get_text(version, "reason"));
	node_view_count(view, "more_changes", (int64_t)catalog_value_count(changes) - CHANGES_MAX);
	for (size_t i = 0; i < catalog_value_count(changes) && i < CHANGES_MAX; i++)
		add_change(page, node_view_map(list, NULL), catalog_value_at(changes, i, NULL));
}

void node_versions_add(struct node_page *page, const struct catalog_value *history,
		       const struct catalog_value *show)
{
	uint64_t shown = catalog_value_get_count(catalog_value_get(show, "entry"), "number");
	const struct catalog_value *current = catalog_value_get(show, "current");
	uint64_t first = catalog_value_get_count(
		catalog_value_first(catalog_value_get(history, "versions")), "number");
	const struct catalog_value *versions = catalog_value_get(history, "versions");
	struct node_view *list = node_view_list(page->view, "versions");
	size_t count = catalog_value_count(versions);
	bool has_newer = current != NULL || (first > 0 && first != shown);
	bool is_older = catalog_value_get_bool(history, "older");

	node_view_text(page->view, "shown_pin", node_show_pin(show));
	node_view_flag(page->view, "older", is_older);
	add_number(page->view, "older_page", catalog_value_get_count(history, "next"));
	node_view_flag(page->view, "later_page", first > 0 && first != shown);
	node_view_flag(page->view, "has_newer", has_newer);
	node_view_flag(page->view, "is_paged",
		       has_newer || catalog_value_get(history, "next") != NULL);
	node_page_terminator(node_view_map(page->view, "own_page"), CATALOG_ADDRESS_PAGE,
			     catalog_value_get_text(show, "id"));
	if (current != NULL) {
		struct node_view *earlier = node_view_map(page->view, "earlier");
		bool has_links = catalog_value_get_bool(current, "allows_download");

		add_number(earlier, "number", shown);
		node_view_flag(page->view, "is_unlinked", !has_links);
		node_view_flag(earlier, "is_withdrawn",
			       catalog_value_get_bool(current, "withdrawn"));
		node_view_flag(earlier, "is_open", has_links);
		node_view_flag(earlier, "is_open_now", catalog_value_get_bool(current, "open"));
	}
	for (size_t i = 0; i < count; i++)
		add_version(page, node_view_map(list, NULL), catalog_value_at(versions, i, NULL),
			    i + 1 == count && !is_older, shown);
}
