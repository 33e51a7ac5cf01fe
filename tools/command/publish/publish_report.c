#include "tools/command/publish/publish_report.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value.h"
#include "catalog/base/value_get.h"
#include "catalog/format/input_counts.h"
#include "tools/command/call.h"
#include "tools/command/output.h"
#include "tools/command/publish/notes.h"
#include "tools/command/publish/publish_changes.h"
#include "tools/command/publish/publish_findings.h"
#include "tools/command/publish/source_print.h"
#include "tools/command/signing.h"
#include "tools/command/terminal.h"

/* --- input counts ----------------------------------------------------------------------------- */

#define FIELDS_SHOWN_MAX 15
#define CELL_WIDTH       11

static const struct {
	const char *key, *title;
	bool is_loss;
} count_columns[] = {{"total", "total", false},      {"published", "published", false},
		     {"merged", "merged", false},    {"held", "held", false},
		     {"rejected", "rejected", true}, {"not_read", "not read", true}};

static void show_unit(const struct tools_terminal *t, const struct catalog_value *counts,
		      enum catalog_input_unit unit)
{
	char text[TOOLS_OUTPUT_TEXT_BYTES];

	tools_terminal_print(t, "  %-8s", catalog_input_counts_unit_name(unit));
	for (size_t i = 0; i < COUNT(count_columns); i++) {
		uint64_t count = catalog_input_counts_get(counts, unit, count_columns[i].key);

		tools_output_count(count, text);
		tools_terminal_print(
			t, " %*s",
			strlen(text) < CELL_WIDTH ? CELL_WIDTH - 1 - (int)strlen(text) : 0, "");
		tools_terminal_text(t,
				    count_columns[i].is_loss && count > 0 ? TOOLS_TERMINAL_BAD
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

/* counts is the result of node_input_counts_value().  Nothing is printed if no file was read. */
static void show_input_counts(const struct tools_terminal *t, const struct catalog_value *counts)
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
	for (size_t i = 0; i < COUNT(count_columns); i++)
		tools_terminal_print(t, "%*s", CELL_WIDTH, count_columns[i].title);
	tools_terminal_print(t, "\n");
	for (enum catalog_input_unit unit = 0; unit < CATALOG_INPUT_UNITS; unit++)
		if (unit >= CATALOG_INPUT_RECORDS ||
		    catalog_input_counts_get(counts, unit, "total") > 0)
			show_unit(t, counts, unit);
	show_fields(t, counts);
}

/* --- the report ------------------------------------------------------------------------------- */

/* --- for people ----------------------------------------------------------------------------- */

static void show_heading(const struct tools_terminal *t, const char *heading)
{
	tools_terminal_print(t, "\n");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, heading);
	tools_terminal_print(t, "\n");
}

static void show_rejection(const struct tools_terminal *t, const struct catalog_value *one)
{
	const char *place = catalog_value_text(catalog_value_get(one, "place"));
	const char *id = catalog_value_text(catalog_value_get(one, "id"));
	const char *found = catalog_value_get_text(one, "found");
	const char *path = catalog_value_get_text(one, "path");
	char line[1024];

	(void)snprintf(line, sizeof line, "%s, %s%s%s: %s%sfound %s, expected %s",
		       catalog_value_get_text(one, "file"), place != NULL ? place : "",
		       place != NULL && id != NULL ? ", " : "", id != NULL ? id : "", path,
		       path[0] != '\0' ? ": " : "", found[0] != '\0' ? found : "nothing",
		       catalog_value_get_text(one, "expected")); /* a longer one is cut */
	tools_terminal_print(t, "  ");
	tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN, line, 4);
}

static void show_rejections(const struct tools_terminal *t, const struct catalog_value *report)
{
	const struct catalog_value *list = catalog_value_get(report, "rejections");
	const struct catalog_value *kinds = catalog_value_get(report, "rejected_as");
	uint64_t left_out = catalog_value_get_count(report, "rejections_left_out");
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	if (catalog_value_get_count(report, "rejected") == 0)
		return;
	show_heading(t, "Rejected");
	for (size_t i = 0; i < catalog_value_count(list); i++)
		show_rejection(t, catalog_value_at(list, i, NULL));
	if (left_out > 0) {
		tools_output_count(left_out, count);
		tools_terminal_print(t,
				     "  ... and %s more; use --rejects %" PRIu64 " to show all\n",
				     count, catalog_value_get_count(report, "rejected"));
	}
	if (catalog_value_get_count(kinds, "id_of_another_file") > 0)
		tools_terminal_print(t, "  If several files use the same ids, publish each file "
					"separately with its own --prefix.\n");
}

/* Listings that were public, one by one. */
static void show_withdrawals(const struct tools_terminal *t, const struct catalog_value *report)
{
	const struct catalog_value *list = catalog_value_get(report, "withdrawals");

	if (catalog_value_count(list) == 0)
		return;
	show_heading(t, "Withdrawn (no longer public)");
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *one = catalog_value_at(list, i, NULL);

		tools_terminal_print(t, "  %s: %s at the source\n",
				     catalog_value_get_text(one, "id"),
				     catalog_value_get_text(one, "reason"));
	}
}

/* "  1 private, 2 deleted" behind the count that report has under key. */
static void show_kinds(const struct tools_terminal *t, const struct catalog_value *report,
		       const char *key)
{
	const struct catalog_value *kinds;
	const char *before = "   ", *kind = NULL;
	char count[TOOLS_OUTPUT_TEXT_BYTES], name[32];

	(void)snprintf(name, sizeof name, "%s_as", key); /* keys are short */
	kinds = catalog_value_get(report, name);
	for (size_t i = 0; i < catalog_value_count(kinds); i++) {
		(void)catalog_value_at(kinds, i, &kind); /* only for the key */
		if (catalog_value_get_count(kinds, kind) == 0 ||
		    strcmp(kind, "id_of_another_file") == 0)
			continue;
		tools_output_count(catalog_value_get_count(kinds, kind), count);
		tools_terminal_print(t, "%s%s %s", before, count, kind);
		before = ", ";
	}
}

void tools_publish_report_show_counts(const struct tools_terminal *t,
				      const struct catalog_value *report)
{
	static const struct {
		const char *key, *name;
	} rows[] = {
		{"read", "read"},           {"kept", "kept"},           {"new", "new"},
		{"changed", "changed"},     {"unchanged", "unchanged"}, {"repaired", "repaired"},
		{"dropped", "dropped"},     {"rejected", "rejected"},   {"left_out", "left out"},
		{"withdrawn", "withdrawn"}, {"held", "held"},           {"conflicts", "conflicts"}};
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
		uint64_t n = catalog_value_get_count(report, rows[i].key);
		bool is_bad = n > 0 && strcmp(rows[i].key, "rejected") == 0;

		if (catalog_value_get(report, rows[i].key) == NULL ||
		    (n == 0 && strcmp(rows[i].key, "held") == 0)) /* rows may still be left out */
			continue;
		tools_output_count(n, count);
		tools_terminal_print(t, "  %-10s ", rows[i].name);
		tools_terminal_print(t, "%*s", (int)(11 - strlen(count)), "");
		tools_terminal_text(t, is_bad ? TOOLS_TERMINAL_BAD : TOOLS_TERMINAL_PLAIN, count);
		show_kinds(t, report, rows[i].key);
		tools_terminal_print(t, "\n");
	}
}

/* The columns that a source's layout omits, which could have links or terms. */
static void show_omitted(const struct tools_terminal *t, const struct catalog_value *report)
{
	const struct catalog_value *columns = catalog_value_get(report, "omitted_columns");
	struct catalog_buffer line = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++)
		r = catalog_buffer_print(&line, "%s\"%s\"", i > 0 ? ", " : "",
					 catalog_value_text(catalog_value_at(columns, i, NULL)));
	if (r == 0 && line.len > 0 && catalog_buffer_append(&line, "", 1) == 0) {
		show_heading(t, "Columns not published");
		tools_terminal_print(t, "  ");
		tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN, (const char *)line.bytes, 2);
		tools_terminal_print(
			t, "  To publish one, add --map COLUMN=extra or name its property.\n");
	}
	catalog_buffer_close(&line);
}

static void show_without_link(const struct tools_terminal *t, const struct catalog_value *report)
{
	uint64_t n = catalog_value_get_count(report, "without_link");
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	if (n == 0)
		return;
	tools_output_count(n, count);
	tools_terminal_print(t,
			     "\n%s %s no link to a page or to data.\n"
			     "For a file saved from a portal, give the portal's URL with --base.\n"
			     "For a table, select the column of links with --map.\n",
			     count, n == 1 ? "record has" : "records have");
}

static void show_erased(const struct tools_terminal *t, const struct catalog_value *report)
{
	uint64_t erased = catalog_value_get_count(report, "erased_older");
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	if (catalog_value_get(report, "erased_older") == NULL)
		return;
	tools_output_count(erased, count);
	tools_terminal_print(t, "\nThe older versions of %s listing%s %s erased.\n", count,
			     erased == 1 ? "" : "s",
			     catalog_value_get_bool(report, "dry_run") ? "would be" : "were");
}

static void show_summary(const struct tools_terminal *t, const struct catalog_value *report)
{
	size_t questions = catalog_value_count(catalog_value_get(report, "questions"));
	uint64_t published = catalog_value_get_count(report, "new") +
			     catalog_value_get_count(report, "changed") +
			     catalog_value_get_count(report, "unchanged");
	uint64_t rest = catalog_value_get_count(report, "left_out") +
			catalog_value_get_count(report, "held") +
			catalog_value_get_count(report, "rejected");
	uint64_t waiting = catalog_value_get_count(report, "rows_waiting");

	if (questions == 0)
		return;
	tools_terminal_print(t, "\n%" PRIu64 " published, %" PRIu64 " not published, ", published,
			     rest - waiting);
	if (waiting > 0)
		tools_terminal_print(t, "%" PRIu64 " waiting, ", waiting);
	tools_terminal_print(t, "%zu question%s.", questions, questions == 1 ? "" : "s");
}

static void show_log(const struct tools_terminal *t, const struct catalog_value *report)
{
	const struct catalog_value *checkpoint = catalog_value_get(report, "checkpoint");
	const char *page = catalog_value_get_text(report, "page");
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(catalog_value_get_count(report, "live"), count);
	tools_terminal_print(t, "\n%s has %s published dataset%s.",
			     catalog_value_get_text(report, "member"), count,
			     catalog_value_get_count(report, "live") == 1 ? "" : "s");
	if (catalog_value_type(checkpoint) == CATALOG_VALUE_MAP &&
	    !catalog_value_get_bool(report, "dry_run")) {
		tools_output_count(catalog_value_get_count(checkpoint, "size"), count);
		tools_terminal_print(t, "%sSigned checkpoint: %s %s, root %.16s",
				     t->columns > 0 ? "\n" : " ", count,
				     catalog_value_get_count(checkpoint, "size") == 1 ? "entry"
										      : "entries",
				     catalog_value_get_text(checkpoint, "root"));
	}
	tools_terminal_print(t, "\n");
	tools_output_count(catalog_value_get_count(report, "delisted"), count);
	if (catalog_value_get(report, "delisted") != NULL)
		tools_terminal_say(t,
				   "Delisted by the council: %s. These datasets stay hidden, even "
				   "if you publish them again; see 'fedcat charter show'.",
				   count);
	if (page[0] != '\0') {
		tools_terminal_print(t, "Web page: ");
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, page);
		tools_terminal_print(t, "\n");
	}
}

void tools_publish_report_show(const struct tools_terminal *t, const struct catalog_value *report)
{
	const struct catalog_value *witnesses = catalog_value_get(report, "witnesses");
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	if (catalog_value_get_bool(report, "dry_run"))
		tools_terminal_print(t, "Dry run; nothing was changed. Expected result:\n");
	tools_publish_report_show_counts(t, report);
	tools_publish_changes_show(t, report);
	show_omitted(t, report);
	show_input_counts(t, catalog_value_get(report, "input"));
	show_without_link(t, report);
	show_erased(t, report);
	tools_publish_findings_show(t, catalog_value_get(report, "findings"));
	tools_notes_show(t, catalog_value_get(report, "notes"));
	show_withdrawals(t, report);
	show_rejections(t, report);
	show_summary(t, report);
	tools_source_print_decisions(t, catalog_value_get_text(report, "source"), report,
				     TOOLS_PUBLISH_REPORT_QUESTIONS_MAX);
	if (catalog_value_get(report, "live") == NULL)
		return;
	show_log(t, report);
	tools_signing_show_wait(t, report);
	if (witnesses != NULL) {
		tools_output_count(catalog_value_get_count(witnesses, "found"), count);
		tools_terminal_print(t, "Cosigned by %s other member%s.\n", count,
				     catalog_value_get_count(witnesses, "found") == 1 ? "" : "s");
	}
}
