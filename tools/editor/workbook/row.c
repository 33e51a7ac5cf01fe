#include "tools/editor/workbook/row.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/model/translations.h"
#include "node/http/page/words.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/text.h"
#include "tools/editor/workbook/cell.h"

struct merge {
	const struct editor_workbook_row *row;
	const struct catalog_value *base, *current;
	struct catalog_value *edited; /* base with the changed cells; NULL until there is one */
	struct catalog_value *merged; /* current with them */
	bool has_conflict;
	struct catalog_buffer base_text, edited_text, current_text;
	struct catalog_problem *problem;
};

const char *editor_workbook_row_cell(const struct editor_workbook_row *row, size_t position)
{
	return position < catalog_value_count(row->cells)
		       ? catalog_value_text(catalog_value_at(row->cells, position, NULL))
		       : "";
}

void editor_workbook_row_problem(const struct editor_workbook_column *column, const char *text,
				 const char *advice, struct catalog_problem *ret_problem)
{
	size_t len = strnlen(text, sizeof ret_problem->found - 1);

	*ret_problem = (struct catalog_problem){0};
	if (column != NULL) {
		const struct editor_workbook_field *field = column->field;
		const char *key = field->shape == EDITOR_WORKBOOK_FEE ? field->name
				  : field->part == NULL               ? column->language
								      : "";

		(void)snprintf(ret_problem->path, sizeof ret_problem->path, "/%s%s%s", /* it fits */
			       field->part != NULL ? field->part : field->key,
			       key[0] != '\0' ? "/" : "", key);
	}
	len = catalog_utf8_start(text, len);
	for (size_t i = 0; i < len; i++)
		ret_problem->found[i] = (char)((unsigned char)text[i] < ' ' ? ' ' : text[i]);
	(void)snprintf(ret_problem->expected, sizeof ret_problem->expected, "%s", advice);
}

static const char *advice_for(const struct editor_workbook_column *column, int error)
{
	if (error == EDITOR_FORM_TOO_LONG)
		return NODE_WORDS("This text is too long. Shorten it.");
	switch (column->property->type) {
	case CATALOG_PROPERTY_DATE: return column->field->hint;
	case CATALOG_PROPERTY_URL:
		return NODE_WORDS("Enter a web address, such as https://example.org/data.");
	case CATALOG_PROPERTY_EMAIL:
		return NODE_WORDS("Enter one email address, such as data@example.org.");
	case CATALOG_PROPERTY_COUNTRY:
		return NODE_WORDS(
			"Use the countries in the list, and separate them with semicolons (;).");
	default: return NODE_WORDS("Enter plain text, without markup.");
	}
}

/* Spreadsheet programs change line ends, trim lines and turn tabs into spaces when they save. */
static bool is_untouched(const char *shown, const char *text)
{
	bool is_line_start = true;

	for (;;) {
		size_t a = strspn(shown, " \t\r"), b = strspn(text, " \t\r");

		if (is_line_start || memchr(shown, '\t', a) != NULL ||
		    (strchr("\n", shown[a]) != NULL && strchr("\n", text[b]) != NULL)) {
			shown += a;
			text += b;
			a = b = 0;
		}
		if (*shown == '\0' || *text == '\0')
			return shown[strspn(shown, " \t\r\n")] == text[strspn(text, " \t\r\n")];
		if (a != b || shown[a] != text[b])
			return false;
		is_line_start = shown[a] == '\n';
		shown += a + 1;
		text += b + 1;
	}
}

static bool is_equal(const struct catalog_buffer *a, const struct catalog_buffer *b)
{
	return a->len == b->len && memcmp(a->bytes, b->bytes, a->len) == 0;
}

/* Whether somebody else changed the field.  The first contact or period counts as one field,
 * because it may have been replaced with another one. */
static bool is_changed_by_others(const struct merge *merge,
				 const struct editor_workbook_column *column)
{
	const char *part =
		column->field->shape == EDITOR_WORKBOOK_VALUE ? column->field->part : NULL;
	const struct catalog_value *a = NULL, *b = NULL;

	if (part != NULL && catalog_property_find(CATALOG_PROPERTY_DATASET, part)->is_list) {
		a = catalog_value_first(catalog_value_get(merge->base, part));
		b = catalog_value_first(catalog_value_get(merge->current, part));
	}
	return !is_equal(&merge->base_text, &merge->current_text) ||
	       (a != b && (a == NULL || b == NULL || !catalog_value_equal(a, b)));
}

/* Returns as editor_workbook_cell_apply(), and copies `from` to *work first if that is NULL. */
static int apply_to(const struct merge *merge, const struct editor_workbook_column *column,
		    const char *text, const struct catalog_value *from, struct catalog_value **work)
{
	if (*work == NULL)
		*work = catalog_value_clone(from);
	return *work == NULL ? -ENOMEM
			     : editor_workbook_cell_apply(column, merge->row->choices, text, *work);
}

/* Returns 0, -EBADMSG and merge->problem, -ENOMEM. */
static int merge_cell(struct merge *merge, const struct editor_workbook_column *column,
		      const char *text)
{
	const struct catalog_value *choices = merge->row->choices;
	int r = editor_workbook_cell_show(column, choices, merge->base, &merge->base_text);
	bool is_excerpt = r == 0 && editor_workbook_cell_shorten(&merge->base_text);

	if (r != 0 || is_untouched((const char *)merge->base_text.bytes, text))
		return r;
	if (is_excerpt) {
		editor_workbook_row_problem(
			column, text,
			NODE_WORDS(
				"This value is too long for a cell. Edit it in the form instead."),
			merge->problem);
		return -EBADMSG;
	}
	r = apply_to(merge, column, text, merge->base, &merge->edited);
	if (r == 0)
		r = editor_workbook_cell_show(column, choices, merge->edited, &merge->edited_text);
	if (r == 0)
		r = editor_workbook_cell_show(column, choices, merge->current,
					      &merge->current_text);
	if (r == 0 && !is_equal(&merge->edited_text, &merge->base_text) &&
	    !is_equal(&merge->edited_text, &merge->current_text)) {
		merge->has_conflict = merge->has_conflict || is_changed_by_others(merge, column);
		r = apply_to(merge, column, text, merge->current, &merge->merged);
	}
	if (r > 0)
		editor_workbook_row_problem(column, text, advice_for(column, r), merge->problem);
	return r > 0 ? -EBADMSG : r;
}

static int finish(struct merge *merge, struct catalog_value **ret_listing)
{
	struct catalog_value *listing = editor_form_model_finish(merge->merged);
	struct editor_workbook_column title;
	int r = listing == NULL ? -ENOMEM : 0;

	if (r == 0 && catalog_value_get(listing, "title") == NULL) {
		(void)editor_workbook_columns_parse("[title@und]", &title); /* a valid key */
		title.language[0] = '\0';
		editor_workbook_row_problem(&title, "", NODE_WORDS("Enter a title."),
					    merge->problem);
		r = -EBADMSG;
	}
	if (r == 0) /* the node restores those that are still valid and fit */
		r = catalog_translations_strip(listing);
	if (r != 0) {
		catalog_value_free(listing);
		return r;
	}
	*ret_listing = listing;
	return merge->has_conflict ? EDITOR_WORKBOOK_CONFLICT : EDITOR_WORKBOOK_CHANGED;
}

int editor_workbook_row_apply(const struct editor_workbook_row *row,
			      const struct catalog_value *base, const struct catalog_value *current,
			      struct catalog_value **ret_listing,
			      struct catalog_problem *ret_problem)
{
	struct merge merge = {.row = row, .base = base, .current = current, .problem = ret_problem};
	int r = 0;

	for (size_t i = 0; r == 0 && i < row->columns->count; i++)
		if (row->columns->list[i].property != NULL)
			r = merge_cell(&merge, &row->columns->list[i],
				       editor_workbook_row_cell(row, i));
	if (r == 0 && (merge.merged != NULL || catalog_value_count(current) == 0)) {
		if (merge.merged == NULL)
			merge.merged = catalog_value_new_map();
		r = merge.merged == NULL ? -ENOMEM : finish(&merge, ret_listing);
	}
	catalog_value_free(merge.edited);
	catalog_value_free(merge.merged);
	catalog_buffer_close(&merge.base_text);
	catalog_buffer_close(&merge.edited_text);
	catalog_buffer_close(&merge.current_text);
	return r == -EBADMSG ? EDITOR_WORKBOOK_INVALID : r;
}
