#include "tools/command/publish/publish_changes.h"

#include <inttypes.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/publish/change_list.h"

#define SHOWN_MAX     20 /* of each outcome */
#define VALUE_BYTES   100
#define CONTEXT_BYTES 20 /* before the first difference of two long values */

/* Write a value as one line with a NUL: a single text as it is, and anything else as JSON. */
static int write_value(const struct catalog_value *value, struct catalog_buffer *line)
{
	int r;

	while (catalog_value_count(value) == 1)
		value = catalog_value_first(value);
	if (value == NULL || catalog_value_text(value) != NULL)
		r = catalog_buffer_print(line, "%s",
					 value != NULL ? catalog_value_text(value) : "(none)");
	else
		r = catalog_json_write(value, CATALOG_JSON_COMPACT, line);
	for (size_t i = 0; i < line->len; i++)
		if (line->bytes[i] < ' ')
			line->bytes[i] = ' ';
	return r != 0 ? r : catalog_buffer_append(line, "", 1);
}

static void print_excerpt(const struct tools_terminal *t, struct catalog_buffer *line, size_t start)
{
	char *text = (char *)line->bytes + start;
	size_t len = strnlen(text, VALUE_BYTES);
	bool is_cut = text[len] != '\0';

	while (catalog_utf8_check(text, len) != 0)
		len--;
	text[len] = '\0';
	tools_terminal_print(t, "%s", start > 0 ? "..." : "");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, text);
	tools_terminal_print(t, "%s", is_cut ? "..." : "");
}

static void print_property(const struct tools_terminal *t, const struct catalog_value *property)
{
	const struct catalog_value *values[] = {catalog_value_get(property, "was"),
						catalog_value_get(property, "now")};
	struct catalog_buffer was = {0}, now = {0};
	size_t same = 0;

	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, catalog_value_get_text(property, "path"));
	if ((values[0] != NULL || values[1] != NULL) && write_value(values[0], &was) == 0 &&
	    write_value(values[1], &now) == 0) {
		while (was.bytes[same] != '\0' && was.bytes[same] == now.bytes[same])
			same++;
		same = same > VALUE_BYTES - CONTEXT_BYTES ? same - CONTEXT_BYTES : 0;
		while (catalog_utf8_check((const char *)was.bytes, same) != 0)
			same--;
		tools_terminal_print(t, ": ");
		print_excerpt(t, &was, same);
		tools_terminal_print(t, " -> ");
		print_excerpt(t, &now, same);
	}
	catalog_buffer_close(&was);
	catalog_buffer_close(&now);
}

static void print_change(const struct tools_terminal *t, const struct catalog_value *change)
{
	const struct catalog_value *properties = catalog_value_get(change, "properties");
	const char *detail = catalog_value_get_text(change, "question");

	if (detail[0] == '\0')
		detail = catalog_value_get_text(
			change, catalog_value_get(change, "reason") != NULL ? "reason" : "title");
	for (size_t i = 0; i == 0 || i < catalog_value_count(properties); i++) {
		tools_terminal_print(t, "  %-10s ", catalog_value_get_text(change, "outcome"));
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, catalog_value_get_text(change, "id"));
		tools_terminal_print(t, "%s", properties != NULL || detail[0] != '\0' ? "  " : "");
		if (i < catalog_value_count(properties))
			print_property(t, catalog_value_at(properties, i, NULL));
		else
			tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, detail);
		tools_terminal_print(t, "%s\n",
				     i + 1 == catalog_value_count(properties) &&
						     catalog_value_get_bool(change, "abridged")
					     ? " (abridged)"
					     : "");
	}
}

void tools_publish_changes_show(const struct tools_terminal *t, const struct catalog_value *report)
{
	static const char *const outcomes[] = {"new", "changed", "withdrawn", "waiting"};
	const struct catalog_value *changes = catalog_value_get(report, "changes");
	size_t most = catalog_value_get_bool(report, "dry_run") ? SIZE_MAX : SHOWN_MAX;

	if (catalog_value_count(changes) == 0)
		return;
	tools_terminal_print(t, "\n");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, "Listings");
	tools_terminal_print(t, "\n");
	for (size_t i = 0; i < COUNT(outcomes); i++) {
		uint64_t total = catalog_value_get_count(report, outcomes[i]), count = 0, shown = 0;

		for (size_t k = 0; k < catalog_value_count(changes); k++) {
			const struct catalog_value *change = catalog_value_at(changes, k, NULL);

			if (strcmp(catalog_value_get_text(change, "outcome"), outcomes[i]) != 0 ||
			    count++ >= most)
				continue;
			print_change(t, change);
			shown++;
		}
		total = total > count ? total : count;
		if (total > shown)
			tools_terminal_print(t, "  %-10s ... and %" PRIu64 " more%s\n", outcomes[i],
					     total - shown,
					     count == shown   ? ""
					     : count == total ? "; --json lists them"
							      : "; --json lists the first 1,000");
	}
}
