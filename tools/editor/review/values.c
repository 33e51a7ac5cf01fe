#include "tools/editor/review/values.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "node/http/page/terms.h"
#include "node/source/layout/layout.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/http/form_choices.h"

struct meanings {
	const struct catalog_value *description;
	const struct catalog_value *saved;
	const char *with_terms; /* the key of the column that offers saved terms */
	size_t count, asked;    /* the values so far, and the columns with a question */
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
	const char *name, *selected = "", *word = catalog_value_get_text(value, "meaning");

	for (size_t i = 0; i < catalog_value_count(all->saved); i++) {
		struct node_view *option = node_view_map(options, NULL);

		if (catalog_values_match(catalog_value_at(all->saved, i, &name), terms) &&
		    selected[0] == '\0')
			selected = name;
		node_view_text(option, "value", name);
		node_view_text(option, "label", name);
		node_view_flag(option, "selected", selected == name);
	}
	node_view_copy(view, value, "value wording withdraws");
	node_view_print(view, "index", "%zu", all->count++);
	node_view_count(view, "rows", catalog_value_get_int(value, "rows", 0));
	node_view_text(view, "saved", selected);
	if (strcmp(word, "none") == 0 &&
	    strcmp(catalog_value_get_text(value, "effect"), "request") == 0)
		word = "request"; /* the text of the cell already says so */
	node_view_text(view, "meaning",
		       terms != NULL && selected[0] == '\0' ? word_of(terms, purpose) : word);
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
	if (catalog_value_get(catalog_value_get(all->description, "asked"), key) != NULL)
		node_view_print(view, "asked", "%zu", all->asked++);
	node_view_text(view, "purpose", purpose);
	node_view_flag(view, "gives_terms", catalog_reader_target_gives_terms(target));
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

size_t editor_values_add(struct node_page *page, const struct catalog_value *description,
			 const struct catalog_value *saved, bool is_all)
{
	const struct catalog_value *deciding = catalog_value_get(description, "deciding");
	static const char *const levels[] = {"open", "request", "none"};
	const struct catalog_value *licence = NULL; /* of open rows */
	struct meanings all = {description, saved, .is_all = is_all};
	struct node_view *view = node_view_list(page->view, "deciding");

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
	node_view_flag(page->view, "has_values", all.count > 0);
	view = node_view_map(page->view, "words");
	for (size_t i = 0; i < sizeof levels / sizeof *levels; i++)
		node_page_label(page, view, levels[i], node_terms_english(levels[i]));
	view = node_view_map(page->view, "open_licence");
	node_view_text(view, "current", catalog_value_text(licence));
	editor_form_choices_add(page, view, CATALOG_PROPERTY_LICENCE, licence);
	return all.count;
}
