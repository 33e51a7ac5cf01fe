#include "tools/command/publish/source_print.h"

#include <inttypes.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/item/reason.h"
#include "tools/command/table.h"
#include "node/source/layout/layout.h"

static void print_text(const struct tools_terminal *t, const char *before, const char *text,
		       const char *after)
{
	tools_terminal_print(t, "%s", before);
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, text != NULL ? text : "");
	tools_terminal_print(t, "%s", after);
}

void tools_source_print_field(const struct tools_terminal *t, const char *label, const char *text)
{
	if (text[0] == '\0')
		return;
	tools_terminal_print(t, "%-14s", label);
	tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN, text, 14);
}

static const char *name_target(const struct catalog_value *layout, const char *key, char room[100])
{
	const char *target = node_layout_target(layout, key);
	bool decides =
		catalog_values_contain_text(catalog_value_get(layout, "holds"), key) ||
		strcmp(catalog_value_get_text(catalog_value_get(layout, "visibility"), "column"),
		       key) == 0;

	if (target == NULL || strcmp(target, "omit") == 0)
		target = "not published";
	(void)snprintf(room, 100, "%.80s%s", target, decides ? "; decides" : ""); /* it fits */
	return room;
}

/* The tables and columns of data contracts, with their whole descriptions. */
static void print_schema(const struct tools_terminal *t, const struct catalog_value *columns)
{
	const char *contract = "";

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const struct catalog_value *samples = catalog_value_get(column, "samples");
		const char *title = catalog_value_get_text(column, "sheet");
		bool is_omitted = catalog_value_get_bool(column, "hidden") ||
				  strcmp(catalog_value_get_text(column, "target"), "omit") == 0;

		if (catalog_value_get(column, "grant") == NULL)
			continue;
		if (strcmp(title, contract) != 0)
			print_text(t, "\nContract      ", title, "\n");
		contract = title;
		tools_terminal_print(t, "%-14s", is_omitted ? "  omitted" : "  published");
		print_text(t, "", catalog_value_get_text(column, "name"), " (");
		for (size_t k = 0; k < catalog_value_count(samples); k++)
			print_text(t, k > 0 ? ", classification " : "",
				   catalog_value_text(catalog_value_at(samples, k, NULL)), "");
		tools_terminal_print(t, ")\n");
		tools_source_print_field(t, "", catalog_value_get_text(column, "about"));
	}
	if (contract[0] != '\0')
		tools_terminal_print(t,
				     "\nUse --map NAME=omit to omit a table or column, and --map "
				     "NAME=extra@CLASSIFICATION\nto publish a classified one.\n");
}

/* Offer the target that a vague heading may mean. */
static void print_vague(const struct tools_terminal *t, const struct catalog_value *layout,
			const struct catalog_value *columns)
{
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *name = catalog_value_get_text(column, "name"),
			   *chosen = node_layout_target(layout, name);
		const char *target = catalog_value_get_text(column, "target");

		if (strcmp(catalog_value_get_text(column, "proposed"), "extra") != 0 ||
		    chosen == NULL || strcmp(chosen, "extra") != 0)
			continue;
		print_text(t, "\nIf \"", name, "\" is the ");
		tools_terminal_print(t, "%s that the data covers, add --map ",
				     strcmp(target, "temporal") == 0 ? "period" : "place");
		print_text(t, "", name, "=");
		tools_terminal_print(t, "%s.\n", target);
	}
}

static int print_columns(const struct tools_terminal *t, const struct catalog_value *layout,
			 const struct catalog_value *description)
{
	static const struct tools_table_column titles[] = {{"Column", TOOLS_TABLE_LEFT, 28},
							   {"Read as", TOOLS_TABLE_LEFT, 0},
							   {"Example", TOOLS_TABLE_LEFT, 12}};
	const struct catalog_value *columns =
		catalog_value_get(description != NULL ? description : layout, "columns");
	struct tools_table *table = NULL;
	bool has_rows = false;
	int r = tools_table_new(titles, description != NULL ? 3 : 2, &table);

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const char *key = "";
		const struct catalog_value *column = catalog_value_at(columns, i, &key);
		const char *sample = catalog_value_text(
			catalog_value_first(catalog_value_get(column, "samples")));
		const char *name = catalog_value_get_text(column, "name");
		char room[100];

		if (description != NULL)
			key = catalog_value_get_text(column, "key");
		if (description != NULL && catalog_values_find(columns, "key", key) != column)
			continue; /* the same column in another sheet */
		if (catalog_value_get(column, "grant") != NULL)
			continue;
		has_rows = true;
		/* Only its key identifies an empty or repeated heading in --map. */
		r = tools_table_add(table, TOOLS_TERMINAL_PLAIN,
				    strchr(key, '#') != NULL ? key
				    : name[0] != '\0'        ? name
							     : node_layout_heading(layout, key));
		if (r == 0)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN,
					    name_target(layout, key, room));
		if (r == 0 && description != NULL)
			r = tools_table_add(table, TOOLS_TERMINAL_DIM,
					    sample != NULL ? sample : "");
	}
	if (r == 0 && has_rows) {
		tools_terminal_print(t, "\n");
		tools_table_print(table, t);
	}
	tools_table_free(table);
	print_schema(t, columns);
	print_vague(t, layout, columns);
	if (catalog_value_get_count(description, "more") > 0)
		tools_terminal_print(
			t,
			"\nThe layout is limited to %zu columns. The other %" PRIu64
			" are not shown or published.\nDivide the file to publish them.\n",
			catalog_value_count(columns), catalog_value_get_count(description, "more"));
	return r;
}

static void print_values(const struct tools_terminal *t, const char *label,
			 const struct catalog_value *values)
{
	tools_terminal_print(t, "%-14s", label);
	for (size_t i = 0; i < catalog_value_count(values); i++)
		print_text(t, i > 0 ? ", \"" : "\"",
			   catalog_value_text(catalog_value_at(values, i, NULL)), "\"");
	tools_terminal_print(t, "%s\n", catalog_value_count(values) == 0 ? "(none)" : "");
}

static void print_shape(const struct tools_terminal *t, const struct catalog_value *layout,
			const struct catalog_value *description)
{
	const char *row = catalog_value_get_text(layout, "heading_row");
	const char *group = catalog_value_get_text(layout, "group");
	uint64_t detected = catalog_value_get_count(description, "heading_row");

	if (catalog_value_get(layout, "sheets") != NULL)
		print_values(t, "Sheets", catalog_value_get(layout, "sheets"));
	else
		tools_source_print_field(
			t, "Sheet",
			catalog_value_get_text(
				catalog_value_get(layout, "sheet") != NULL ? layout : description,
				"sheet"));
	tools_source_print_field(t, "Heading row", row);
	if (row[0] == '\0' && detected > 0)
		tools_terminal_print(t, "%-14s%" PRIu64 " (detected)\n", "Heading row", detected);
	if (strcmp(group, "none") == 0) {
		tools_source_print_field(t, "Grouping", group);
	} else if (group[0] != '\0') {
		tools_terminal_print(t, "%-14s", "Grouping");
		print_text(t, "rows with the same \"", node_layout_heading(layout, group),
			   "\" are one dataset\n");
	}
}

int tools_source_print_layout(const struct tools_terminal *t, const struct catalog_value *layout,
			      const struct catalog_value *description)
{
	print_shape(t, layout, description);
	tools_source_print_field(
		t, "Encoding",
		catalog_value_get_text(catalog_value_get(description, "encoding_example") != NULL
					       ? description
					       : layout,
				       "encoding"));
	tools_source_print_field(t, "Decoded text",
				 catalog_value_get_text(description, "encoding_example"));
	tools_source_print_field(t, "Date order", catalog_value_get_text(layout, "date_order"));
	tools_source_print_field(t, "Language", catalog_value_get_text(layout, "language"));
	if (catalog_value_get_text(layout, "mapping")[0] != '\0')
		tools_source_print_field(t, "Mapping", "stored; --json shows its text");
	return print_columns(t, layout, description);
}

void tools_source_print_meanings(const struct tools_terminal *t, const struct catalog_value *map)
{
	static const char *const words[][2] = {
		{"open", "open"},         {"request", "on request"},    {"listed", "listed only"},
		{"terms", "saved terms"}, {"private", "not published"}, {"none", "no effect"}};
	struct node_layout layout;

	node_layout_codec_decode(map, &layout);
	for (const struct node_layout_column *c = layout.columns; c != NULL; c = c->next) {
		if (c->role != NODE_LAYOUT_PLAIN || c->values != NULL)
			print_text(t, "\nMeanings of \"", node_layout_heading(map, c->key), "\"\n");
		for (size_t i = 0; i < sizeof words / sizeof *words; i++)
			for (const struct node_layout_value *v = c->values; v != NULL;
			     v = v->next) {
				if (strcmp(node_layout_meaning_word(v), words[i][0]) != 0)
					continue;
				tools_terminal_print(t, "  %-15s", words[i][1]);
				print_text(t, "",
					   v->is_hash           ? "(a value that is not stored)"
					   : v->text[0] == '\0' ? "(empty)"
								: v->text,
					   "\n");
			}
		if (c->role != NODE_LAYOUT_PLAIN)
			tools_terminal_print(t, "  %-15sany other value\n", "waiting");
	}
	node_layout_close(&layout);
}

static void print_column(const struct tools_terminal *t, const struct catalog_value *heading)
{
	print_text(t, "  \"", catalog_value_text(heading), "\"\n");
}

static void print_held(const struct tools_terminal *t, const struct catalog_value *row)
{
	const struct catalog_value *hold = catalog_value_get(row, "hold");
	const char *reason = catalog_value_get_text(hold, "reason");

	print_text(t, "  ", catalog_value_get_text(row, "id"), ": ");
	if (catalog_value_get_text(hold, "column")[0] != '\0') {
		print_text(t, "\"", catalog_value_get_text(hold, "column"), "\" is ");
		print_text(t, "\"", catalog_value_get_text(hold, "value"), "\"");
	} else {
		const char *text = node_reason_named(reason)->text;

		print_text(t, "", text != NULL ? text : reason, "");
	}
	tools_terminal_print(t, "\n");
}

static void print_conflict(const struct tools_terminal *t, const struct catalog_value *row)
{
	const struct catalog_value *paths = catalog_value_get(row, "paths");

	print_text(t, "  ", catalog_value_get_text(row, "id"), ": ");
	for (size_t i = 0; i < catalog_value_count(paths); i++)
		print_text(t, i > 0 ? ", " : "",
			   catalog_value_text(catalog_value_at(paths, i, NULL)), "");
	print_text(t, "", catalog_value_get_text(row, "path"), "\n");
}

/* The items of a report's list that have one reason.  The next step is `before`, followed by the
 * source's name and `after` unless that is NULL. */
static const struct section {
	const char *key, *reason, *heading, *before, *after;
	void (*print)(const struct tools_terminal *t, const struct catalog_value *item);
} sections[] = {
	{"unmatched_columns", "", "Omitted columns that the input does not have",
	 "Check the spelling. Remove one with: fedcat source set ", " --map COLUMN=", print_column},
	{"held_ids", "", "Rows not published",
	 "Unless a column decides, include one with: fedcat source set ", " --answer row:ID=accept",
	 print_held},
	{"conflict_ids", "", "Edits that the source has replaced",
	 "Edit the listing again if you still need them.", NULL, print_conflict},
	{"loosened_ids", "", "Restrictions lifted by the input or by changed settings",
	 "If this is a mistake, correct it and publish again.", NULL, print_conflict},
};

size_t tools_source_print_question(const struct tools_terminal *t,
				   const struct catalog_value *questions, size_t position)
{
	const struct catalog_value *first = catalog_value_at(questions, position, NULL);
	const struct catalog_value *answers = catalog_value_get(first, "answers");
	const char *name = catalog_value_get_text(first, "name");
	const char *title = catalog_value_get_text(first, "title");

	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, name);
	print_text(t, title[0] != '\0' ? "  " : "", title, "\n");
	for (; position < catalog_value_count(questions); position++) {
		const struct catalog_value *question = catalog_value_at(questions, position, NULL);

		if (strcmp(catalog_value_get_text(question, "name"), name) != 0)
			break;
		print_text(t, "  ", catalog_value_get_text(question, "text"), "\n");
	}
	for (size_t i = 0; i < catalog_value_count(answers); i++)
		print_text(t, i == 0 ? "  Answers: " : ", ",
			   catalog_value_text(catalog_value_at(answers, i, NULL)), "");
	tools_terminal_print(t, "\n");
	return position;
}

void tools_source_print_decisions(const struct tools_terminal *t, const char *name,
				  const struct catalog_value *report, size_t most)
{
	const struct catalog_value *questions = catalog_value_get(report, "questions");
	size_t total = catalog_value_count(questions), position = 0;

	if (total > 0)
		tools_terminal_print(t, "\n");
	while (position < total && position < most)
		position = tools_source_print_question(t, questions, position);
	if (position < total)
		tools_terminal_print(t, "... and %zu more; --json lists them.\n", total - position);
	for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
		const struct section *section = &sections[i];
		const struct catalog_value *items = catalog_value_get(report, section->key);
		size_t count = 0;

		for (size_t k = 0; k < catalog_value_count(items); k++) {
			const struct catalog_value *item = catalog_value_at(items, k, NULL);

			if (strcmp(catalog_value_get_text(item, "reason"), section->reason) != 0 ||
			    (strncmp(section->key, "loosened", 8) != 0 &&
			     catalog_value_get(item, "id") != NULL &&
			     catalog_values_find(questions, "subject",
						 catalog_value_get_text(item, "id")) != NULL))
				continue;
			if (count++ == 0) {
				tools_terminal_print(t, "\n");
				tools_terminal_text(t, TOOLS_TERMINAL_BOLD, section->heading);
				tools_terminal_print(t, "\n");
			}
			if (count <= most)
				section->print(t, item);
		}
		if (count == 0)
			continue;
		if (count > most)
			tools_terminal_print(
				t, "  ... and more; use --report FILE.csv to list them\n");
		tools_terminal_print(t, "  %s", section->before);
		if (section->after != NULL)
			print_text(t, "", name, section->after);
		tools_terminal_print(t, "\n");
	}
}
