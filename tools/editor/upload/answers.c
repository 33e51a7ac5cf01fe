#include "tools/editor/upload/answers.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/base/values.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/model/id.h"
#include "catalog/reader/core/target.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/layout/description.h"
#include "node/source/plan/plan.h"
#include "node/source/plan/shape.h"
#include "tools/editor/review/menus.h"

#define NAME_BYTES_MAX 255 /* of a sheet, a column's key or a source */

static bool is_name(const char *text)
{
	return strlen(text) <= NAME_BYTES_MAX;
}

static bool is_heading_row(const char *text)
{
	unsigned row;

	return node_shape_heading_row(text, &row) == 0;
}

static bool is_date_order(const char *text)
{
	return strcmp(text, "day-first") == 0 || strcmp(text, "month-first") == 0;
}

static bool is_row_kind(const char *text)
{
	return catalog_reader_row_kind_named(text) != CATALOG_READER_ROWS_UNSTATED;
}

static bool is_language(const char *text)
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	return strlen(text) < sizeof tag && catalog_reader_language_find(text, tag) == 0;
}

static bool is_currency(const char *text)
{
	return strlen(text) <= NODE_LAYOUT_CURRENCY_BYTES_MAX &&
	       text[strspn(text, "0123456789., ")] != '\0' &&
	       catalog_utf8_is_text(text, strlen(text), false);
}

static bool is_prefix(const char *text)
{
	return strlen(text) <= CATALOG_PREFIX_BYTES_MAX && catalog_id_check(text) == 0;
}

static int refuse(const char *field, struct node_error *error)
{
	return node_error_set(error, -EINVAL,
			      "invalid value in the field \"%s\"; go back and correct it", field);
}

/* A row that was selected in the menu has priority over a typed number; a proposal has not. */
static const char *heading_row_of(const struct editor_fields *form)
{
	const char *selected = editor_fields_text(form, "headings");
	const char *was = editor_fields_text(form, "was-headings");
	const char *typed = editor_fields_text(form, "heading_row");

	if (editor_fields_at(form, "no_heading_row", 0) != NULL)
		return "none";
	if (was[0] == '\0' && typed[0] != '\0')
		was = "none";
	return selected[0] != '\0' && strcmp(selected, was) != 0 ? selected : typed;
}

static bool is_yes_or_no(const char *text)
{
	return strcmp(text, "yes") == 0 || strcmp(text, "no") == 0;
}

static int read_settings(const struct editor_fields *form, struct catalog_value **changes,
			 struct node_error *error)
{
	static const struct {
		const char *name, *was;
		bool (*is_valid)(const char *text);
	} settings[] = {{"group", "was-group", is_name},
			{"heading_row", "was-heading_row", is_heading_row},
			{"encoding", "was-encoding", editor_menus_is_encoding},
			{"date_order", "was-date_order", is_date_order},
			{"language", "was-language", is_language},
			{"currency", "was-currency", is_currency},
			{"links", "was-links", is_yes_or_no},
			{"shows_kept", "was-shows_kept", is_yes_or_no},
			{"rows", "was-rows", is_row_kind},
			{"source", "was-source", is_name},
			{"title", "was-title", is_name},
			{"visibility", "was-visibility", is_name},
			{"prefix", "was-prefix", is_prefix}};

	for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
		const char *value = editor_fields_text(form, settings[i].name);

		if (strcmp(settings[i].name, "heading_row") == 0)
			value = heading_row_of(form);
		if (strcmp(value, editor_fields_text(form, settings[i].was)) == 0)
			continue;
		if (value[0] != '\0' && !settings[i].is_valid(value))
			return refuse(settings[i].name, error);
		catalog_map_text(changes, settings[i].name, value);
	}
	return 0;
}

static struct catalog_value *list_of(const struct editor_fields *form, const char *name, int *error)
{
	struct catalog_value *list = catalog_value_new_list();
	const char *text;

	for (size_t i = 0; i < NODE_SOURCE_DESCRIPTION_SHEETS_MAX &&
			   (text = editor_fields_at(form, name, i)) != NULL;
	     i++) {
		if (!is_name(text))
			*error = -EINVAL;
		catalog_map_push(error, list, catalog_value_new_string(text));
	}
	return list;
}

/* If no sheet is ticked, the earlier choice stays. */
static int read_sheets(const struct editor_fields *form, struct catalog_value **changes,
		       struct node_error *error)
{
	int r = 0;
	struct catalog_value *sheets = list_of(form, "sheet", &r),
			     *was = list_of(form, "was-sheet", &r);

	if (r == 0 && catalog_value_count(sheets) > 0 && !catalog_values_match(sheets, was))
		catalog_map_value(changes, "sheets", sheets);
	else
		catalog_value_free(sheets);
	catalog_value_free(was);
	return r == -EINVAL ? refuse("sheet", error) : r;
}

/* A field of column i, or `absent`. */
static const char *field(const struct editor_fields *form, const char *name, size_t i,
			 const char *absent)
{
	char full[40];
	const char *value;

	(void)snprintf(full, sizeof full, "%s-%zu", name, i); /* it fits */
	value = editor_fields_at(form, full, 0);
	return value != NULL ? value : absent;
}

static int read_column(const struct editor_fields *form, size_t i, struct catalog_value **columns,
		       struct node_error *error)
{
	const char *was = field(form, "was", i, ""), *use = field(form, "use", i, was);
	const char *language = field(form, "language", i, "");
	const char *key = field(form, "key", i, "");
	char target[80];

	if (strcmp(use, "more") == 0)
		use = field(form, "more", i, "")[0] != '\0' ? field(form, "more", i, "") : was;
	if (strcmp(use, "decides") == 0) /* read_hold() does the rest */
		use = "omit";
	if (strcmp(use, was) == 0 && strcmp(language, field(form, "was-language", i, "")) == 0)
		return 0;
	if (!editor_menus_is_property(use) && strcmp(use, "auto") != 0 &&
	    strcmp(use, "extra") != 0 && strcmp(use, "omit") != 0 && strcmp(use, "none") != 0 &&
	    !(catalog_reader_target_is_classified(use) && strlen(use) < sizeof target))
		return refuse("use", error);
	if (!editor_menus_is_text(use))
		language = "";
	if (language[0] != '\0' && !is_language(language))
		return refuse("language", error);
	(void)snprintf(target, sizeof target, "%s%s%s", strcmp(use, "auto") == 0 ? "" : use,
		       language[0] != '\0' ? "@" : "", language); /* it fits */
	if (!is_name(key))
		return refuse("key", error);
	catalog_map_named(columns, key, catalog_value_new_string(target));
	return 0;
}

/* Drop a missing column, unless another one takes over its target and with it its other roles. */
static void drop_missing(const struct editor_fields *form, const char *key,
			 struct catalog_value **columns)
{
	char name[sizeof "target:" + NAME_BYTES_MAX];
	const char *target;

	(void)snprintf(name, sizeof name, "target:%s", key); /* a cut name matches no field */
	target = editor_fields_text(form, name);
	if (key[0] != '\0' && (target[0] == '\0' || catalog_one_of_words(target, "omit extra") ||
			       !catalog_values_contain_text(*columns, target)))
		catalog_map_named(columns, key, catalog_value_new_string("none"));
}

/* Set changes[name][key][text].  Takes answer. */
static void answer_value(struct catalog_value **changes, const char *name, const char *key,
			 const char *text, struct catalog_value *answer)
{
	struct catalog_value *all = *changes != NULL ? catalog_value_take(*changes, name) : NULL;

	if (all == NULL)
		all = catalog_map_new();
	node_plan_answers_put(&all, key, text, answer);
	catalog_map_value(changes, name, all);
}

/* Read the checkbox that lets column i hold rows, if it differs from its earlier state. */
static void read_hold(const struct editor_fields *form, size_t i, struct catalog_value **changes)
{
	const char *key = field(form, "key", i, NULL);
	bool is_set = field(form, "hold", i, "")[0] != '\0';

	if (key != NULL && is_set != (field(form, "was-hold", i, "")[0] != '\0'))
		node_plan_answers_put(changes, "holds", key, catalog_value_new_bool(is_set));
	if (key != NULL && strcmp(field(form, "use", i, ""), "decides") == 0) {
		node_plan_answers_put(changes, "holds", key, catalog_value_new_bool(true));
		answer_value(changes, "meanings", key, "", catalog_value_new_string("none"));
	}
}

/* Read the answer about all unknown texts of deciding column i, which gives access rights. */
static void read_access(const struct editor_fields *form, size_t i, struct catalog_value **changes,
			struct catalog_value **columns)
{
	const char *key = field(form, "access-key", i, ""), *answer = field(form, "access", i, "");

	if (key[0] == '\0' || !is_name(key))
		return;
	if (strcmp(answer, "written") == 0)
		node_plan_answers_put(changes, "written", key, catalog_value_new_bool(true));
	else if (strcmp(answer, "none") == 0)
		catalog_map_named(columns, key, catalog_value_new_string("none"));
}

/* The answer of node/source/plan/plan.h for value i; NULL if it is invalid. */
static struct catalog_value *meaning_of(const struct editor_fields *form, size_t i,
					const struct catalog_value *saved)
{
	const char *word = field(form, "meaning", i, "");
	const char *licence = editor_fields_text(form, "open-licence");
	const struct catalog_value *named = catalog_value_get(saved, field(form, "terms", i, ""));
	struct catalog_value *terms, *trial;

	if (catalog_one_of_words(word, "request listed private none") ||
	    (catalog_one_of_words(word, "permitted prohibited unspecified") &&
	     field(form, "purpose", i, "")[0] != '\0') ||
	    (strcmp(word, "open") == 0 && licence[0] == '\0'))
		return catalog_value_new_string(word);
	if (strcmp(word, "terms") == 0)
		return named != NULL ? catalog_value_clone(named) : NULL;
	terms = catalog_map_new();
	if (strcmp(word, "open") == 0) {
		catalog_map_text(&terms, "access", word);
		catalog_map_text(&terms, "licence", licence);
	} else if (catalog_one_of_words(word, "personal impersonal")) {
		catalog_map_bool(&terms, "personal_data", strcmp(word, "personal") == 0);
	}
	trial = catalog_map_new();
	if (terms == NULL || trial == NULL || catalog_terms_write(trial, terms) != 0 ||
	    catalog_value_count(trial) == 0)
		catalog_map_drop(&terms);
	catalog_value_free(trial);
	return terms;
}

static int read_meaning(const struct editor_fields *form, size_t i,
			const struct catalog_value *saved, struct catalog_value **changes,
			struct node_error *error)
{
	const char *was = field(form, "was-meaning", i, ""), *word = field(form, "meaning", i, was);
	const char *key = field(form, "column", i, "");
	const char *was_wording = field(form, "was-wording", i, ""),
		   *wording = field(form, "wording", i, was_wording);
	bool is_changed = strcmp(word, was) != 0;
	struct catalog_value *meaning;

	if (strcmp(word, "terms") == 0)
		is_changed |=
			strcmp(field(form, "terms", i, ""), field(form, "was-terms", i, "")) != 0;
	if (strcmp(word, "open") == 0)
		is_changed |= strcmp(editor_fields_text(form, "open-licence"),
				     editor_fields_text(form, "was-open-licence")) != 0;
	if (strcmp(wording, was_wording) != 0 && is_name(key)) {
		answer_value(changes, "wording", key, field(form, "text", i, ""),
			     catalog_value_new_bool(strcmp(wording, "label") != 0));
		is_changed |=
			strcmp(word, "request") == 0; /* it may have come from the text alone */
	}
	if (!is_changed)
		return 0;
	if (key[0] == '\0' || !is_name(key) || (meaning = meaning_of(form, i, saved)) == NULL)
		return refuse("meaning", error);
	answer_value(changes, "meanings", key, field(form, "text", i, ""), meaning);
	return 0;
}

/* Read an answer of the review, whose value is "ID REMARK". */
static void read_remark(const struct editor_fields *form, const char *name,
			struct catalog_value **changes)
{
	const char *text = editor_fields_text(form, name);
	size_t len = strcspn(text, " ");
	char id[CATALOG_ID_BYTES_MAX + 1];

	(void)snprintf(id, sizeof id, "%.*s", (int)len, text); /* a longer one matches no row */
	if (text[len] != '\0' && catalog_id_check(id) == 0)
		node_plan_answers_put(changes, name, id, catalog_value_new_string(text + len + 1));
}

int editor_answers_read(const struct editor_fields *form, const struct catalog_value *saved,
			struct catalog_value **ret_changes, struct node_error *ret_error)
{
	struct catalog_value *changes = catalog_map_new(), *columns = catalog_map_new();
	int r = read_settings(form, &changes, ret_error);
	const char *key;

	read_remark(form, "remarks", &changes);
	read_remark(form, "refusals", &changes);
	if (r == 0)
		r = read_sheets(form, &changes, ret_error);
	for (size_t i = 0; r == 0 && i < NODE_SOURCE_DESCRIPTION_COLUMNS_MAX; i++)
		read_hold(form, i, &changes);
	for (size_t i = 0; r == 0 && field(form, "column", i, NULL) != NULL; i++)
		r = read_meaning(form, i, saved, &changes, ret_error);
	for (size_t i = 0; r == 0 && i < NODE_SOURCE_DESCRIPTION_SCHEMA_MAX; i++)
		if (field(form, "key", i, NULL) != NULL)
			r = read_column(form, i, &columns, ret_error);
	for (size_t i = 0; i < NODE_SOURCE_DESCRIPTION_COLUMNS_MAX; i++) {
		read_access(form, i, &changes, &columns);
		if ((key = editor_fields_at(form, "without", i)) != NULL)
			drop_missing(form, key, &columns);
		if (strcmp(field(form, "use", i, ""), "omit") == 0) /* it was not renamed */
			drop_missing(form, field(form, "old", i, ""), &columns);
	}
	if (columns == NULL || catalog_value_count(columns) > 0)
		catalog_map_value(&changes, "columns", columns);
	else
		catalog_map_drop(&columns);
	if (r != 0)
		catalog_map_drop(&changes);
	return r != 0 ? r : catalog_map_close(&changes, ret_changes);
}
