#include "tools/command/search/understood.h"

#include <inttypes.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value_get.h"
#include "tools/command/output.h"

static int describe(const struct catalog_value *item, struct catalog_buffer *line)
{
	const char *name = catalog_value_get_text(item, "name");
	int64_t from = catalog_value_get_int(item, "from", 0);
	int64_t to = catalog_value_get_int(item, "to", 0);

	if (from == 0 && to == 0)
		return catalog_buffer_print(line, "in %s",
					    name[0] != '\0' ? name
							    : catalog_value_get_text(item, "text"));
	if (from == 0)
		return catalog_buffer_print(line, "until %" PRId64, to);
	if (to == 0)
		return catalog_buffer_print(line, "since %" PRId64, from);
	if (from == to)
		return catalog_buffer_print(line, "%" PRId64, from);
	return catalog_buffer_print(line, "%" PRId64 " to %" PRId64, from, to);
}

/* Print and close a line, unless it is empty or r is an error. */
static void print_line(const struct tools_terminal *t, struct catalog_buffer *line, int r)
{
	if (r == 0 && line->len > 0 && catalog_buffer_append(line, "", 1) == 0)
		tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN, (const char *)line->bytes, 0);
	catalog_buffer_close(line);
}

static void print_understood(const struct tools_terminal *t, const struct catalog_value *items)
{
	struct catalog_buffer line = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
		r = catalog_buffer_print(&line, "%s", i > 0 ? "; " : "Understood: ");
		if (r == 0)
			r = describe(catalog_value_at(items, i, NULL), &line);
	}
	if (r == 0 && line.len > 0)
		r = catalog_buffer_print(&line, ". Add --literal to search for the words only.");
	print_line(t, &line, r);
}

static void print_left_out(const struct tools_terminal *t, const struct catalog_value *filters)
{
	for (size_t i = 0; i < catalog_value_count(filters); i++) {
		char text[TOOLS_OUTPUT_TEXT_BYTES];
		struct catalog_buffer line = {0};
		const char *name;
		uint64_t count;

		(void)catalog_value_at(filters, i, &name); /* only the key is needed */
		count = catalog_value_get_count(filters, name);
		if (count == 0)
			continue;
		tools_output_count(count, text);
		print_line(t, &line,
			   catalog_buffer_print(
				   &line, "The %s filter left out %s %s no value for it.", name,
				   text,
				   count == 1 ? "dataset that states" : "datasets that state"));
	}
}

void tools_understood_print(const struct tools_terminal *t, const struct catalog_value *answer)
{
	print_understood(t, catalog_value_get(answer, "understood"));
	print_left_out(t, catalog_value_get(answer, "left_out"));
}
