#include "tools/editor/upload/access.h"

#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/layout.h"
#include "tools/editor/form/saved.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/upload/description.h"

#define NAMED_MAX 4 /* datasets in each group of the result */

struct meanings {
	const struct catalog_value *description;
	struct catalog_value *saved; /* {name: terms} */
	const char *with_terms;      /* the key of the column that offers saved terms */
	size_t count;                /* of the values so far */
	bool is_all;
};

/* The answer that the form has for a map of terms.  purpose is that of the column, or "". */
static const char *word_of(const struct catalog_value *terms, const char *purpose)
{
	const char *rule = catalog_value_text(
		catalog_value_get(catalog_value_get(terms, "purposes"), purpose));

	if (catalog_value_count(terms) == 1 && rule != NULL)
		return rule[0] != '\0' ? rule : "unspecified";
	if (catalog_value_count(terms) == 1 && catalog_value_get(terms, "personal_data") != NULL)
		return catalog_value_get_bool(terms, "personal_data") ? "personal" : "impersonal";
	return catalog_value_count(terms) == 2 && catalog_value_get(terms, "licence") != NULL &&
			       strcmp(catalog_value_get_text(terms, "access"), "open") == 0
		       ? "open"
		       : "terms";
}

static void add_value(struct meanings *all, struct node_view *view,
		      const struct catalog_value *value, const char *purpose)
{
	const struct catalog_value *terms = catalog_value_get(value, "terms");
	struct node_view *options = node_view_list(view, "options");
	const char *name, *selected = "";

	for (size_t i = 0; i < catalog_value_count(all->saved); i++) {
		struct node_view *option = node_view_map(options, NULL);

		if (catalog_values_match(catalog_value_at(all->saved, i, &name), terms) &&
		    selected[0] == '\0')
			selected = name;
		node_view_text(option, "value", name);
		node_view_text(option, "label", name);
		node_view_flag(option, "selected", selected == name);
	}
	node_view_copy(view, value, "value");
	node_view_print(view, "index", "%zu", all->count++);
	node_view_count(view, "rows", catalog_value_get_int(value, "rows", 0));
	node_view_text(view, "saved", selected);
	node_view_text(view, "meaning",
		       terms != NULL && selected[0] == '\0'
			       ? word_of(terms, purpose)
			       : catalog_value_get_text(value, "meaning"));
}

static void add_column(struct meanings *all, struct node_view *list,
		       const struct catalog_value *column)
{
	const struct catalog_value *values = catalog_value_get(column, "values");
	const char *key = catalog_value_get_text(column, "key");
	const struct catalog_value *described = editor_description_column(all->description, key);
	const char *target = catalog_value_get_text(described, "target");
	const char *purpose = strncmp(target, "purpose.", 8) == 0 ? target + 8 : "";
	bool is_yes_no = purpose[0] != '\0' || strcmp(target, "personal_data") == 0;
	struct node_view *view = node_view_map(list, NULL);

	if (catalog_value_get(catalog_value_get(all->description, "replacements"), key) != NULL)
		return; /* its preselected target gives its values other meanings */
	if (all->with_terms == NULL && !is_yes_no)
		all->with_terms = key;
	node_view_copy(view, column, "key name");
	node_view_copy(view, described, "more_values");
	node_view_text(view, "purpose", purpose);
	node_view_flag(view, "is_yes_no", is_yes_no);
	node_view_flag(view, "offers_terms",
		       all->with_terms == key && (catalog_value_count(all->saved) > 0 ||
						  catalog_values_find(values, "meaning", "terms")));
	list = node_view_list(view, "values");
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);

		if (all->is_all || catalog_value_get_text(value, "meaning")[0] == '\0')
			add_value(all, node_view_map(list, NULL), value, purpose);
	}
}

void editor_access_add(struct editor_request *request, const struct catalog_value *description,
		       bool is_all)
{
	const struct catalog_value *deciding = catalog_value_get(description, "deciding");
	const struct catalog_value *licence = NULL; /* of open rows */
	struct meanings all = {description, editor_form_saved_terms(request), .is_all = is_all};
	struct node_view *view = node_view_list(request->view, "deciding");

	for (size_t i = 0; i < catalog_value_count(deciding); i++) {
		const struct catalog_value *column = catalog_value_at(deciding, i, NULL);
		const struct catalog_value *values = catalog_value_get(column, "values");

		for (size_t k = 0; k < catalog_value_count(values); k++) {
			const struct catalog_value *terms =
				catalog_value_get(catalog_value_at(values, k, NULL), "terms");

			if (node_layout_is_saved_terms(terms))
				all.with_terms = catalog_value_get_text(column, "key");
			else if (strcmp(word_of(terms, ""), "open") == 0 &&
				 !catalog_values_contain(all.saved, terms))
				licence = catalog_value_get(terms, "licence");
		}
	}
	for (size_t i = 0; i < catalog_value_count(deciding); i++)
		add_column(&all, view, catalog_value_at(deciding, i, NULL));
	node_view_flag(request->view, "has_values", all.count > 0);
	view = node_view_map(request->view, "open_licence");
	node_view_text(view, "current", catalog_value_text(licence));
	editor_form_choices_add(&request->page, view, CATALOG_PROPERTY_LICENCE, licence);
	catalog_value_free(all.saved);
}

static bool has_link(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	bool has = catalog_value_get(listing, "landingPage") != NULL;

	for (size_t i = 0; i < catalog_value_count(files); i++)
		has |= catalog_value_get(catalog_value_at(files, i, NULL), "downloadURL") != NULL ||
		       catalog_value_get(catalog_value_at(files, i, NULL), "accessURL") != NULL;
	return has;
}

/* The names of the groups are those of the levels of access, and these. */
static const char *group_of(const struct editor_item *item, const struct catalog_value *listing,
			    const struct catalog_value *terms)
{
	const char *stated = catalog_value_get_text(listing, "accessRights");

	if ((item->flags & EDITOR_ITEM_UNDECIDED) != 0 ||
	    (editor_item_is_left_out(item) && editor_item_waiting(item) != NULL))
		return "waiting";
	if (item->outcome > EDITOR_OUTCOME_UNCHANGED || editor_item_is_left_out(item))
		return "unpublished";
	if (catalog_value_get(terms, "access") != NULL)
		return catalog_value_get_text(terms, "access");
	/* The terms know only the code for open access, not the words in a publisher's language. */
	return stated[0] != '\0' && catalog_access_read(stated) == 0 ? "open" : "unstated";
}

bool editor_access_add_result(struct editor_drafts *drafts, const char *id, struct node_view *view)
{
	enum { GROUPS = 7 };
	static const char *const names[GROUPS] = {"links",    "open",    "request",    "none",
						  "unstated", "waiting", "unpublished"};
	struct node_view *list = node_view_list(view, "result"), *groups[GROUPS], *titles[GROUPS];
	struct editor_plan *plan = NULL;
	struct editor_item item;
	int64_t counts[GROUPS] = {0};

	if (editor_drafts_plan(drafts, id, &plan, &(struct node_error){0}) != 0)
		return false;
	for (size_t i = 0; i < GROUPS; i++)
		titles[i] = node_view_list(groups[i] = node_view_map(list, NULL), "titles");
	for (size_t cursor = 0; editor_plan_next(plan, &cursor, &item) == 0;) {
		struct catalog_value *listing = NULL, *terms;
		const char *group;
		bool warns;

		if (editor_item_is_missing(&item) ||
		    editor_item_decode(item.listing, &listing) != 0)
			continue;
		terms = catalog_terms_read(listing);
		group = group_of(&item, listing, terms);
		warns = item.outcome != EDITOR_OUTCOME_UNCHANGED && has_link(listing) &&
			catalog_one_of_words(group, "request none");
		for (size_t i = 0; i < GROUPS; i++)
			if ((i == 0 ? warns : strcmp(group, names[i]) == 0) &&
			    counts[i]++ < NAMED_MAX)
				node_view_text(titles[i], NULL,
					       item.title[0] != '\0' ? item.title : item.id);
		catalog_value_free(terms);
		catalog_value_free(listing);
	}
	for (size_t i = 0; i < GROUPS; i++) {
		node_view_text(groups[i], "group", names[i]);
		node_view_count(groups[i], "total", counts[i]);
		node_view_count(groups[i], "others", counts[i] - NAMED_MAX);
	}
	editor_plan_close(plan);
	return counts[0] > 0;
}
