#include "tools/command/publish/quality.h"

#include <string.h>
#include <time.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/text/readable.h"
#include "tools/command/output.h"
#include "tools/command/table.h"
#include "tools/quality/report.h"

#define LIMIT_DEFAULT 10
#define LIMIT_MAX     1000000000

static int out_of_memory(const struct tools_call *call)
{
	return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

static const char *title_of(const struct tools_call *call,
			    const struct tools_quality_listing *listing)
{
	const char *title = catalog_readable_text(listing->title, call->lang, NULL);

	return title != NULL ? title : "";
}

static struct catalog_value *improvement_json(const struct tools_quality_report *report,
					      size_t indicator)
{
	const struct tools_quality_rule *rule = &tools_quality_indicators_table[indicator];
	struct catalog_value *map = catalog_map_new();

	catalog_map_text(&map, "indicator", rule->name);
	catalog_map_text(&map, "property", rule->property);
	catalog_map_text(&map, "problem", rule->problem);
	catalog_map_text(&map, "advice", rule->advice);
	catalog_map_count(&map, "weight", rule->weight);
	catalog_map_count(&map, "listings", report->affected[indicator]);
	return map;
}

static struct catalog_value *listing_json(const struct tools_call *call,
					  const struct tools_quality_listing *listing)
{
	const struct tools_quality_assessment *assessment = &listing->assessment;
	struct catalog_value *map = catalog_map_new(), *names = catalog_value_new_list();
	int r = 0;

	for (size_t k = 0; k < TOOLS_QUALITY_INDICATORS; k++)
		if (tools_quality_assess_has(assessment, k))
			catalog_map_push(
				&r, names,
				catalog_value_new_string(tools_quality_indicators_table[k].name));
	catalog_map_text(&map, "id", listing->id);
	catalog_map_text(&map, "title", title_of(call, listing));
	catalog_map_count(&map, "points", assessment->points);
	catalog_map_value(&map, "indicators", names);
	catalog_map_optional(&map, "dead_url", assessment->dead_url);
	if (assessment->overdue_days > 0)
		catalog_map_count(&map, "overdue_days", (uint64_t)assessment->overdue_days);
	if (r != 0)
		catalog_map_drop(&map);
	return map;
}

static int print_json(const struct tools_call *call, const struct tools_quality_report *report,
		      size_t shown)
{
	struct catalog_value *answer = catalog_map_new();
	struct catalog_value *improvements = catalog_value_new_list();
	struct catalog_value *listings = catalog_value_new_list();
	int r = 0, status;

	for (size_t i = 0; i < report->ranking_count; i++)
		catalog_map_push(&r, improvements, improvement_json(report, report->ranking[i]));
	for (size_t i = 0; r == 0 && i < shown; i++)
		catalog_map_push(&r, listings, listing_json(call, &report->listings[i]));
	catalog_map_count(&answer, "assessed", report->count);
	catalog_map_count(&answer, "with_advice", report->advised_count);
	catalog_map_text(&answer, "links_checked",
			 catalog_value_text(catalog_value_get(report->link_check, "checked")));
	catalog_map_bool(&answer, "links_complete",
			 catalog_value_get_bool(report->link_check, "complete"));
	catalog_map_value(&answer, "improvements", improvements);
	catalog_map_value(&answer, "listings", listings);
	status = r == 0 && answer != NULL ? tools_call_print_json(call, answer)
					  : out_of_memory(call);
	catalog_value_free(answer);
	return status;
}

static void print_advice(const struct tools_terminal *out, const char *text, unsigned indent)
{
	tools_terminal_print(out, "%*s", (int)indent, "");
	tools_terminal_wrap(out, TOOLS_TERMINAL_PLAIN, text, indent);
}

static void print_one(const struct tools_call *call, const struct tools_quality_report *report)
{
	const struct tools_quality_assessment *assessment = &report->listings[0].assessment;
	const struct tools_terminal *out = &call->out;
	char days[TOOLS_OUTPUT_TEXT_BYTES];

	tools_terminal_wrap(out, TOOLS_TERMINAL_BOLD, title_of(call, &report->listings[0]), 0);
	tools_terminal_print(out, "\n%s",
			     report->ranking_count == 0 ? "No improvements to suggest.\n" : "");
	tools_output_count((uint64_t)assessment->overdue_days, days);
	for (size_t i = 0; i < report->ranking_count; i++) {
		size_t k = report->ranking[i];
		const struct tools_quality_rule *rule = &tools_quality_indicators_table[k];

		tools_terminal_text(out, TOOLS_TERMINAL_BOLD, rule->problem);
		if (k == TOOLS_QUALITY_OVERDUE)
			tools_terminal_print(out, " by %s day%s", days,
					     assessment->overdue_days == 1 ? "" : "s");
		tools_terminal_print(out, " (%s)\n", rule->property);
		if (k == TOOLS_QUALITY_DEAD_LINK)
			print_advice(out, assessment->dead_url, 2);
		print_advice(out, rule->advice, 2);
	}
}

/* Returns 0, -ENOMEM. */
static int print_listings(const struct tools_call *call, const struct tools_quality_report *report,
			  size_t shown)
{
	static const struct tools_table_column columns[] = {{"Id", TOOLS_TABLE_LEFT, 0},
							    {"Points", TOOLS_TABLE_RIGHT, 0},
							    {"Title", TOOLS_TABLE_LEFT, 16}};
	struct tools_table *table = NULL;
	int r = tools_table_new(columns, COUNT(columns), &table);

	for (size_t i = 0; r == 0 && i < shown; i++) {
		const struct tools_quality_listing *listing = &report->listings[i];
		char points[TOOLS_OUTPUT_TEXT_BYTES];
		const char *const cells[] = {listing->id, points, title_of(call, listing)};

		tools_output_count(listing->assessment.points, points);
		for (size_t k = 0; r == 0 && k < COUNT(cells); k++)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, cells[k]);
	}
	if (r == 0) {
		tools_terminal_print(&call->out, "\nListings that need the most work:\n\n");
		tools_table_print(table, &call->out);
		tools_terminal_print(&call->out,
				     "\nUse 'fedcat quality ID' for the advice on one listing.\n");
	}
	tools_table_free(table);
	return r;
}

/* Returns 0, -ENOMEM. */
static int print_all(const struct tools_call *call, const struct tools_quality_report *report,
		     size_t shown)
{
	const struct tools_terminal *out = &call->out;
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(report->count, count);
	tools_terminal_print(out, "%s listing%s assessed. %s\n", count,
			     report->count == 1 ? "" : "s",
			     report->ranking_count == 0 ? "No improvements to suggest."
							: "The most useful improvements are:\n");
	for (size_t i = 0; i < report->ranking_count; i++) {
		size_t k = report->ranking[i];

		tools_output_count(report->affected[k], count);
		tools_terminal_print(out, "%2zu. ", i + 1);
		tools_terminal_text(out, TOOLS_TERMINAL_BOLD,
				    tools_quality_indicators_table[k].problem);
		tools_terminal_print(out, ": %s listing%s\n", count,
				     report->affected[k] == 1 ? "" : "s");
		print_advice(out, tools_quality_indicators_table[k].advice, 4);
	}
	return shown > 0 ? print_listings(call, report, shown) : 0;
}

static int print_text(const struct tools_call *call, const struct tools_quality_report *report,
		      size_t shown)
{
	char day[TOOLS_OUTPUT_TEXT_BYTES];

	if (report->count == 0) {
		tools_terminal_say(&call->out,
				   "Your member has no listings to assess. Add some with "
				   "'fedcat publish'.");
		return 0;
	}
	if (call->word_count > 0)
		print_one(call, report);
	else if (print_all(call, report, shown) != 0)
		return out_of_memory(call);
	tools_output_day(catalog_value_get_text(report->link_check, "checked"), day);
	tools_terminal_print(&call->out, "\n");
	if (report->link_check == NULL)
		tools_terminal_say(&call->out, "Links have not been checked; run 'fedcat links'.");
	else if (!catalog_value_get_bool(report->link_check, "complete"))
		tools_terminal_say(&call->out,
				   "The link check of %s did not finish; run 'fedcat links' again.",
				   day);
	else
		tools_terminal_say(&call->out, "Links were last checked on %s.", day);
	return 0;
}

/* Returns 0 or an exit status. */
static int assess(const struct tools_call *call, struct node_client *client,
		  struct tools_quality_report **ret_report)
{
	struct catalog_value *about = NULL;
	int status = tools_call_ask(call, client, tools_call_request("status"), &about);
	const char *member = catalog_value_get_text(about, "member");
	const char *id = call->word_count > 0 ? call->words[0] : NULL;
	size_t len = strlen(member);
	struct node_error error;
	int r = 0;

	/* Accept MEMBER/ID, as `fedcat search` prints it. */
	if (id != NULL && strncmp(id, member, len) == 0 && id[len] == '/')
		id += len + 1;
	if (status == 0 && len == 0)
		status = tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"no listings to assess: this node awaits admission or has no member key");
	if (status == 0)
		r = tools_quality_report_new(client, member, id, time(NULL), ret_report, &error);
	catalog_value_free(about);
	return r == 0 ? status : tools_call_fail_code(call, r, &error);
}

int tools_command_quality_run(const struct tools_call *call)
{
	struct tools_quality_report *report = NULL;
	struct node_client *client = NULL;
	unsigned long limit = 0;
	size_t shown;
	int status = tools_call_number(call, "limit", 0, LIMIT_MAX,
				       call->json ? LIMIT_MAX : LIMIT_DEFAULT, &limit);

	if (status == 0)
		status = tools_call_open_restricted(call, &client);
	if (status == 0)
		status = assess(call, client, &report);
	node_client_close(client);
	if (report == NULL)
		return status;
	shown = call->word_count > 0 ? report->count : report->advised_count;
	if (shown > limit)
		shown = limit;
	status = call->json ? print_json(call, report, shown) : print_text(call, report, shown);
	tools_quality_report_free(report);
	return status;
}
