#include "tools/editor/form/terms.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/trim.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/tables.h"
#include "catalog/vocabulary/terms.h"
#include "node/http/page/terms.h"
#include "tools/editor/form/rows.h"
#include "tools/editor/form/text.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/review/changes.h"

#define FEE_BYTES_MAX 1000
#define BLANK         " \t\r\n"

static const char *const flags[] = {"contract", "personal_data"};
static const struct {
	const char *key, *path, *label, *message;
} texts[] = {
	{"fee", "/terms/fee", NODE_WORDS("Fee"), NODE_WORDS("Enter a short, plain text.")},
	{"sample", "/terms/sample", NODE_WORDS("Link to a sample"),
	 NODE_WORDS("Enter a web address, such as https://example.org/data.")},
};

static bool differ(const struct catalog_value *a, const struct catalog_value *b, const char *key)
{
	return !catalog_values_match(catalog_value_get(a, key), catalog_value_get(b, key));
}

/* A source's "non-public" is no answer to the form's question, because readers can still ask. */
static struct catalog_value *read_answers(const struct catalog_value *work)
{
	struct catalog_value *terms = catalog_terms_read(work);

	if (catalog_value_has(terms, "access", "none") &&
	    catalog_value_get_bool(terms, "requestable"))
		editor_form_tree_unset(terms, "access");
	return terms;
}

int editor_form_terms_write(struct catalog_value *work, const struct catalog_value *terms)
{
	static const char *const names[] = {"accessRights", "license", "rights", "policy"};
	struct catalog_value *copy = catalog_value_clone(work);
	int r = copy != NULL ? catalog_terms_write(copy, terms) : -ENOMEM;

	for (size_t i = 0; r == 0 && i < COUNT(names); i++)
		r = editor_form_model_replace(work, names[i], catalog_value_get(copy, names[i]));
	if (r == 0 && catalog_value_get(copy, "extra") == NULL)
		editor_form_tree_unset(work, "extra");
	else if (r == 0)
		r = catalog_value_set(work, "extra", catalog_value_take(copy, "extra"));
	catalog_value_free(copy);
	return r;
}

/* --- submitted fields ------------------------------------------------------------------- */

static const char *submitted(const struct catalog_value *fields, const char *prefix,
			     const char *key)
{
	char name[EDITOR_FORM_PATH_BYTES];

	snprintf(name, sizeof name, "%s%s", prefix, key);
	return catalog_value_text(catalog_value_get(fields, name));
}

/* Takes value, and removes the key instead if is_set is false. */
static void set(int *error, struct catalog_value *map, const char *key, bool is_set,
		struct catalog_value *value)
{
	editor_form_tree_unset(map, key);
	if (is_set)
		catalog_map_put(error, map, key, value);
	else
		catalog_value_free(value);
}

static void read_purposes(int *error, struct catalog_value *terms,
			  const struct catalog_value *fields)
{
	struct catalog_value *purposes = catalog_map_check(error, catalog_value_new_map());
	const char *key;

	for (size_t i = 0; *error == 0 && (key = catalog_terms_purpose(i)) != NULL; i++) {
		const char *text = submitted(fields, "/policy/purposes/", key);

		text = text == NULL ? "" : strcmp(text, key) == 0 ? "permitted" : text;
		set(error, purposes, key,
		    text[0] != '\0' && catalog_one_of_words(text, "permitted prohibited"),
		    catalog_value_new_string(text));
	}
	set(error, terms, "purposes", catalog_value_count(purposes) > 0, purposes);
}

/* Add a country, or the members of a group, to a set. */
static void add_place(int *error, struct catalog_value *places, const char *code)
{
	const char *members = code;

	for (size_t i = 0; i < catalog_country_groups_count; i++)
		if (strcmp(code, catalog_country_groups_table[i].id) == 0)
			members = catalog_country_groups_table[i].countries;
	for (size_t i = 0; i < catalog_countries_count; i++)
		if (catalog_one_of_words(catalog_countries_table[i].alpha2, members))
			catalog_map_put(error, places, catalog_countries_table[i].alpha2,
					catalog_value_new_null());
}

static void read_countries(int *error, struct catalog_value *terms,
			   const struct catalog_value *fields)
{
	struct catalog_value *chosen = catalog_value_new_map();
	struct catalog_value *codes = catalog_value_new_list(), *countries;
	const char *name;

	for (size_t i = 0; i < catalog_value_count(fields); i++) {
		const char *code = catalog_value_text(catalog_value_at(fields, i, &name));

		if (editor_form_model_is_within(name, "/policy/countries"))
			add_place(error, chosen, code);
	}
	for (size_t i = 0; i < catalog_value_count(chosen); i++) {
		(void)catalog_value_at(chosen, i, &name); /* the key */
		catalog_map_push(error, codes, catalog_value_new_string(name));
	}
	countries = catalog_map_of("codes", codes);
	catalog_map_text(&countries, "rule",
			 catalog_value_has(fields, "/policy/rule", "except") ? "except" : "only");
	set(error, terms, "countries", catalog_value_count(chosen) > 0, countries);
	catalog_value_free(chosen);
}

/* Store a typed fee or link in the terms.  Returns an enum editor_form_error, or -ENOMEM. */
static int read_text(struct catalog_value *terms, const char *key, const char *typed)
{
	char *text = strdup(typed + strspn(typed, BLANK));
	size_t len = 0;
	int r = 0;

	if (text == NULL)
		return -ENOMEM;
	for (const char *at = text; *at != '\0'; at++)
		if (at[0] != '\r' || at[1] != '\n')
			text[len++] = *at;
	len = catalog_trim_end(text, len, BLANK);
	text[len] = '\0';
	if (strcmp(key, "fee") != 0)
		r = len == 0 || catalog_url_check(text) == 0 ? 0 : EDITOR_FORM_INVALID;
	else if (len > FEE_BYTES_MAX)
		r = EDITOR_FORM_TOO_LONG;
	else if (len > 0 && !catalog_utf8_is_text(text, len, true))
		r = EDITOR_FORM_INVALID;
	if (r == 0)
		set(&r, terms, key, len > 0, catalog_value_new_string(text));
	free(text);
	return r;
}

const char *editor_form_terms_fee(const struct catalog_value *work)
{
	return catalog_value_get_text(catalog_value_get(work, "extra"), CATALOG_TERMS_FEE);
}

int editor_form_terms_set_fee(struct catalog_value *work, const char *text)
{
	struct catalog_value *terms = catalog_terms_read(work);
	int r = terms != NULL ? read_text(terms, "fee", text) : -ENOMEM;

	if (r == 0) {
		editor_form_tree_unset(terms, "access"); /* it stays as it is */
		r = editor_form_terms_write(work, terms);
	}
	catalog_value_free(terms);
	return r;
}

static void read_values(int *error, struct catalog_value *terms, struct catalog_value *work,
			const struct catalog_value *fields)
{
	const char *text = submitted(fields, "/terms/", "access");

	if (text != NULL && text[0] != '\0' && catalog_one_of_words(text, "open request none"))
		set(error, terms, "access", true, catalog_value_new_string(text));
	for (size_t i = 0; i < COUNT(flags); i++)
		if ((text = submitted(fields, "/terms/", flags[i])) != NULL)
			set(error, terms, flags[i], text[0] != '\0',
			    catalog_value_new_bool(strcmp(text, "no") != 0));
	for (size_t i = 0; *error == 0 && i < COUNT(texts); i++) {
		const char *key = texts[i].key;

		if ((text = submitted(fields, "/terms/", key)) == NULL)
			continue;
		editor_form_tree_remove(work, "@typed", texts[i].path + 1);
		if (editor_form_text_is_same(catalog_value_get_text(terms, key), text))
			continue;
		*error = read_text(terms, key, text);
		if (*error > 0)
			*error = editor_form_tree_keep_invalid(work, texts[i].path + 1, text,
							       EDITOR_FORM_INVALID);
	}
}

int editor_form_terms_apply(struct catalog_value *work, const struct catalog_value *shown,
			    const struct catalog_value *fields)
{
	static const char *const keys[] = {"access",   "fee",       "sample",       "contract",
					   "purposes", "countries", "personal_data"};
	struct catalog_value *old = read_answers(shown), *chosen = catalog_value_clone(old),
			     *terms = read_answers(work);
	int r = chosen == NULL || terms == NULL ? -ENOMEM : 0;
	bool is_changed = false;

	if (r == 0)
		read_values(&r, chosen, work, fields);
	if (r == 0 && catalog_value_get(fields, "/policy/shown") != NULL) {
		read_purposes(&r, chosen, fields);
		read_countries(&r, chosen, fields);
	}
	/* A new licence or condition must not open data whose answer is still "on request". */
	if (r == 0 && catalog_value_has(old, "access", "request") && differ(old, terms, "access") &&
	    catalog_value_has(fields, "/terms/access", "request") &&
	    !differ(shown, work, "accessRights") && !differ(shown, work, "policy"))
		editor_form_tree_unset(old, "access");
	for (size_t i = 0; r == 0 && i < COUNT(keys); i++) {
		if (!differ(old, chosen, keys[i]))
			continue;
		is_changed = true;
		editor_form_tree_unset(terms, keys[i]);
		if (catalog_value_get(chosen, keys[i]) != NULL)
			r = catalog_value_set(terms, keys[i], catalog_value_take(chosen, keys[i]));
	}
	editor_form_tree_unset(terms, "requestable");
	if (r == 0 && is_changed)
		r = editor_form_terms_write(work, terms);
	catalog_value_free(old);
	catalog_value_free(chosen);
	catalog_value_free(terms);
	return r;
}

/* --- the view --------------------------------------------------------------------------- */

static void add_countries(struct node_page *page, struct node_view *view,
			  const struct catalog_value *countries)
{
	struct catalog_value *folded = catalog_terms_fold(catalog_value_get(countries, "codes"));
	struct node_view *groups = node_view_list(view, "groups");
	struct catalog_value *codes = catalog_value_new_list();
	int r = folded != NULL && codes != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; i < catalog_country_groups_count; i++) {
		const char *id = catalog_country_groups_table[i].id;
		struct node_view *item = node_view_map(groups, NULL);

		node_view_text(item, "value", id);
		node_page_label(page, item, "label", node_terms_english(id));
		node_view_flag(item, "selected", catalog_values_contain_text(folded, id));
	}
	for (size_t i = 0; i < catalog_value_count(folded); i++) {
		const struct catalog_value *code = catalog_value_at(folded, i, NULL);

		if (catalog_values_contain(catalog_value_get(countries, "codes"), code))
			catalog_map_push(&r, codes, catalog_value_clone(code));
	}
	node_view_text(view, "rule", catalog_value_get_text(countries, "rule"));
	editor_form_choices_add(page, view, CATALOG_PROPERTY_COUNTRY, codes);
	if (r != 0)
		node_view_fail(view);
	catalog_value_free(folded);
	catalog_value_free(codes);
}

static void add_texts(struct node_page *page, struct node_view *view, struct node_view *errors,
		      const struct catalog_value *work, const struct catalog_value *terms)
{
	struct node_view *list = node_view_list(view, "texts");
	bool is_used = catalog_value_get(work, "@typed") != NULL;

	for (size_t i = 0; i < COUNT(texts); i++) {
		const struct catalog_value *typed =
			catalog_value_get(catalog_value_get(work, "@typed"), texts[i].path + 1);
		const char *text = typed != NULL ? catalog_value_get_text(typed, "text")
						 : catalog_value_get_text(terms, texts[i].key);
		struct node_view *item = node_view_map(list, NULL);

		is_used |= !catalog_value_has(terms, texts[i].key, "");
		node_view_text(item, "key", texts[i].key);
		node_page_label(page, item, "label", texts[i].label);
		node_view_text(item, "value", text);
		/* Browsers remove the line breaks from a field of one line. */
		node_view_flag(item, "has_lines", strchr(text, '\n') != NULL);
		if (typed != NULL)
			editor_form_rows_add_error(page, item, errors, texts[i].path,
						   texts[i].label, texts[i].message);
	}
	for (size_t i = 0; i < COUNT(flags); i++) {
		is_used |= catalog_value_get(terms, flags[i]) != NULL;
		node_view_text(view, flags[i],
			       catalog_value_get(terms, flags[i]) == NULL ? ""
			       : catalog_value_get_bool(terms, flags[i])  ? "yes"
									  : "no");
	}
	node_view_flag(view, "has_values", is_used);
}

void editor_form_terms_add(struct node_page *page, struct node_view *view, struct node_view *errors,
			   const struct catalog_value *work)
{
	struct catalog_value *terms = read_answers(work);
	struct node_view *purposes = node_view_list(view, "purposes");
	int contradictions = terms != NULL ? catalog_terms_contradictions(terms) : -ENOMEM;
	const char *key;

	if (contradictions < 0)
		node_view_fail(view);
	node_view_copy(view, terms, "access licence custom");
	node_view_flag(view, "contradicts", contradictions > 0);
	node_view_flag(view, "has_rules",
		       differ(terms, NULL, "purposes") || differ(terms, NULL, "countries"));
	for (size_t i = 0; (key = catalog_terms_purpose(i)) != NULL; i++) {
		struct node_view *item = node_view_map(purposes, NULL);

		node_view_text(item, "purpose", key);
		node_page_label(page, item, "label", node_terms_english(key));
		node_view_text(item, "choice",
			       catalog_value_get_text(catalog_value_get(terms, "purposes"), key));
	}
	add_countries(page, node_view_map(view, "countries"),
		      catalog_value_get(terms, "countries"));
	add_texts(page, view, errors, work, terms);
	editor_changes_add_terms(page, node_view_map(view, "outcome"), work);
	catalog_value_free(terms);
}
