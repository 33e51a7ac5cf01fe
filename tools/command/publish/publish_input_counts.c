#include "tools/command/publish/publish_input_counts.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/format/input_counts.h"
#include "tools/command/output.h"

#define FIELDS_SHOWN_MAX 15
#define CELL_WIDTH       11

static const struct {
	const char *key, *title;
	bool is_loss;
} columns[] = {{"total", "total", false},      {"published", "published", false},
	       {"merged", "merged", false},    {"held", "held", false},
	       {"rejected", "rejected", true}, {"not_read", "not read", true}};

static void show_unit(const struct tools_terminal *t, const struct catalog_value *counts,
		      enum catalog_input_unit unit)
{
	char text[TOOLS_OUTPUT_TEXT_BYTES];

	tools_terminal_print(t, "  %-8s", catalog_input_counts_unit_name(unit));
	for (size_t i = 0; i < COUNT(columns); i++) {
		uint64_t count = catalog_input_counts_get(counts, unit, columns[i].key);

		tools_output_count(count, text);
		tools_terminal_print(
			t, " %*s",
			strlen(text) < CELL_WIDTH ? CELL_WIDTH - 1 - (int)strlen(text) : 0, "");
		tools_terminal_text(t,
				    columns[i].is_loss && count > 0 ? TOOLS_TERMINAL_BAD
								    : TOOLS_TERMINAL_PLAIN,
				    text);
	}
	tools_terminal_print(t, "\n");
}

static void show_fields(const struct tools_terminal *t, const struct catalog_value *counts)
{
	const struct catalog_value *fields = catalog_value_get(counts, "extra");
	size_t count = catalog_value_count(fields);
	char number[TOOLS_OUTPUT_TEXT_BYTES], line[400];

	if (count == 0)
		return;
	tools_terminal_print(t, "\n");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, "Fields published only in \"extra\"");
	tools_terminal_print(t, "\n");
	for (size_t i = 0; i < count && i < FIELDS_SHOWN_MAX; i++) {
		const struct catalog_value *field = catalog_value_at(fields, i, NULL);
		uint64_t records = catalog_value_get_count(field, "count");

		tools_output_count(records, number);
		(void)snprintf(line, sizeof line, "%s: %s record%s, for example \"%s\"",
			       catalog_value_get_text(field, "field"), number,
			       records == 1 ? "" : "s", catalog_value_get_text(field, "example"));
		for (char *at = line; (at = strpbrk(at, "\t\r\n")) != NULL;)
			*at = ' ';
		tools_terminal_print(t, "  ");
		tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN, line, 4);
	}
	if (count <= FIELDS_SHOWN_MAX)
		return;
	tools_terminal_print(t, "  ");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, "Also:");
	for (size_t i = FIELDS_SHOWN_MAX; i < count; i++) {
		tools_terminal_print(t, i > FIELDS_SHOWN_MAX ? ", " : " ");
		tools_terminal_text(
			t, TOOLS_TERMINAL_PLAIN,
			catalog_value_get_text(catalog_value_at(fields, i, NULL), "field"));
	}
	tools_terminal_print(t, "%s (--json has their counts and examples)\n",
			     catalog_value_get_bool(counts, "more_extra") ? ", ..." : "");
}

void tools_publish_input_counts_show(const struct tools_terminal *t,
				     const struct catalog_value *counts)
{
	const struct catalog_value *formats = catalog_value_get(counts, "formats");

	if (catalog_value_count(formats) == 0)
		return;
	tools_terminal_print(t, "\n");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, "Input");
	for (size_t i = 0; i < catalog_value_count(formats); i++) {
		tools_terminal_print(t, i == 0 ? " (format: " : ", ");
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN,
				    catalog_value_text(catalog_value_at(formats, i, NULL)));
	}
	tools_terminal_print(t, ")\n%10s", "");
	for (size_t i = 0; i < COUNT(columns); i++)
		tools_terminal_print(t, "%*s", CELL_WIDTH, columns[i].title);
	tools_terminal_print(t, "\n");
	for (enum catalog_input_unit unit = 0; unit < CATALOG_INPUT_UNITS; unit++)
		if (unit >= CATALOG_INPUT_RECORDS ||
		    catalog_input_counts_get(counts, unit, "total") > 0)
			show_unit(t, counts, unit);
	show_fields(t, counts);
}
