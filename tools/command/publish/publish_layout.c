/* tools/command/publish/publish_layout.c - shows the layout of a named source's first table, and
 * asks about it on a terminal.  node/ingest/planning.c has the steps.
 *
 * The end of the terminal's input, or Ctrl-C, is a refusal and never a confirmation.
 */
#include "tools/command/publish/publish_layout.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/stored.h"
#include "node/source/layout/layout.h"
#include "node/source/merge.h"
#include "node/source/plan/on_request.h"
#include "node/ingest/report.h"
#include "node/ingest/ingest.h"
#include "tools/command/call.h"
#include "tools/command/interrupt.h"
#include "tools/command/publish/publish_options.h"
#include "tools/command/publish/publish_report.h"
#include "tools/command/publish/source_options.h"
#include "tools/command/publish/source_print.h"
#include "tools/command/question.h"

/* --- questions on a terminal ------------------------------------------------------------------ */

/* The questions of a first upload on a terminal.
 *
 * Each function adds to the planner's answers (node/source/plan/plan.h), a map of
 * catalog/base/map.h. It returns false if the user declines or the input ends.
 */

#define LINE_BYTES 256

static const struct tools_call *call_of(const struct node_ingest *run)
{
	return ((const struct tools_publish_run *)run->arg)->call;
}

static void print_quoted(const struct tools_call *call, const char *before, const char *text,
			 const char *after)
{
	tools_terminal_print(&call->out, "%s", before);
	tools_terminal_text(&call->out, TOOLS_TERMINAL_PLAIN, text);
	tools_terminal_print(&call->out, "%s", after);
}

/* Read one of some letters.  Returns it, '\n' for an empty line, or 0 if the input ends. */
static char choose(const struct tools_call *call, const char *prompt, const char *letters)
{
	char line[LINE_BYTES];

	while (tools_question_read(call, prompt, line, sizeof line)) {
		char letter = (char)(line[0] | ('a' ^ 'A')); /* ASCII lower case */

		if (line[0] == '\0' || strchr(letters, letter) != NULL)
			return (char)(line[0] == '\0' ? '\n' : letter);
	}
	return '\0';
}

/* Ask what one row is.  rows is that member of the file's description. */
static bool ask_about_rows(const struct tools_call *call, const struct catalog_value *rows,
			   struct catalog_value **answers)
{
	static const char letters[] = "dfct", *const kinds[] = {"dataset", "file", "column",
								"data"};
	const char *kind = catalog_value_get_text(rows, "headings");
	char letter = 'n';

	if (catalog_value_get(rows, "doubt") == NULL && strcmp(kind, "data") != 0) {
		tools_terminal_print(&call->out, "Each row is a %s", kind);
		print_quoted(call,
			     strcmp(kind, "dataset") == 0 ? ", such as \""
							  : " of a dataset, such as \"",
			     catalog_value_get_text(rows, "example"), "\". ");
		letter = choose(call, "Correct? [Y/n] ", "yn");
	} else {
		tools_terminal_print(
			&call->out, "The headings and the cells disagree about what one row is.\n");
	}
	if (letter != 'n')
		return letter != '\0';
	do
		letter = choose(
			call,
			"Is one row a (d)ataset, a (f)ile, a (c)olumn, or (t)he data itself? ",
			letters);
	while (letter == '\n');
	if (letter != '\0')
		catalog_map_text(answers, "rows", kinds[strchr(letters, letter) - letters]);
	return letter != '\0';
}

static bool ask_value(const struct node_ingest *run, const char *key,
		      const struct catalog_value *value, struct catalog_value **answers)
{
	static const char letters[] = "orldnt", *const words[] = {"open",    "request", "listed",
								  "private", "none",    "terms"};
	const struct tools_call *call = call_of(run);
	const char *text = catalog_value_get_text(value, "value");
	uint64_t rows = catalog_value_get_count(value, "rows");
	char prompt[64], word[LINE_BYTES + 6] = "terms:", preselected[8] = "", letter;

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strcmp(words[i], catalog_value_get_text(value, "meaning")) == 0)
			(void)snprintf(preselected, sizeof preselected, " [%c]", letters[i]);
	(void)snprintf(prompt, sizeof prompt, " (%" PRIu64 " row%s)%s: ", rows,
		       rows == 1 ? "" : "s", preselected); /* it fits */
	do {
		print_quoted(call, "  ", text[0] != '\0' ? text : "(empty)", "");
		letter = choose(call, prompt, letters);
		if (letter == 't' && !tools_question_read(call, "    Name of the saved terms: ",
							  word + strlen("terms:"), LINE_BYTES))
			return false;
	} while (letter != '\0' && letter != '\n' &&
		 tools_source_options_fail(
			 call,
			 node_ingest_given_meaning(
				 run->given, key, text,
				 letter == 't' ? word : words[strchr(letters, letter) - letters],
				 answers),
			 &run->error) != 0);
	if (letter == '\0' || strchr("orlt", letter) == NULL ||
	    catalog_value_get(value, "wording") == NULL)
		return letter != '\0';
	letter = choose(
		call, "    Publish this wording as a condition? Answer no for a mere label. [Y/n] ",
		"yn");
	if (letter == 'n') {
		struct catalog_value *all = node_ingest_given_copy(*answers, "wording");

		node_plan_answers_put(&all, key, text, catalog_value_new_bool(false));
		catalog_map_value(answers, "wording", all);
	}
	return letter != '\0';
}

/* Show the columns with few values, and ask which of them decide. */
static bool ask_about_candidates(const struct tools_call *call, const struct catalog_value *plan,
				 struct catalog_value **answers)
{
	const struct catalog_value *columns = catalog_value_get(plan, "candidates");
	const struct catalog_value *deciding = catalog_value_get(plan, "deciding");
	size_t count = catalog_value_count(columns);
	char line[LINE_BYTES], *at;

	if (count == 0)
		return true;
	tools_terminal_print(&call->out, "Which columns decide who can get the data?\n");
	for (size_t i = 0; i < catalog_value_count(deciding); i++)
		print_quoted(call, "     ",
			     catalog_value_get_text(catalog_value_at(deciding, i, NULL), "name"),
			     " (already selected)\n");
	for (size_t i = 0; i < count; i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const struct catalog_value *values = catalog_value_get(column, "values");

		tools_terminal_print(&call->out, "%3zu", i + 1);
		print_quoted(call, "  ", catalog_value_get_text(column, "name"), ":");
		for (size_t k = 0; k < catalog_value_count(values); k++)
			print_quoted(
				call, " \"",
				catalog_value_get_text(catalog_value_at(values, k, NULL), "value"),
				"\"");
		tools_terminal_print(&call->out, "\n");
	}
	do {
		if (!tools_question_read(call, "Their numbers, or Enter to add none: ", line,
					 sizeof line))
			return false;
		for (at = line; *at != '\0'; at += strspn(at, " ,")) {
			char *end;
			unsigned long number = strtoul(at, &end, 10);

			if (number == 0 || number > count)
				break;
			node_plan_answers_put(
				answers, "holds",
				catalog_value_get_text(catalog_value_at(columns, number - 1, NULL),
						       "key"),
				catalog_value_new_bool(true));
			at = end;
		}
	} while (*at != '\0');
	return true;
}

/* Ask what the values of a plan mean. */
static bool ask_about_plan(const struct node_ingest *run, const struct catalog_value *plan,
			   struct catalog_value **answers)
{
	const struct catalog_value *columns = catalog_value_get(plan, "deciding");
	const struct tools_call *call = call_of(run);
	bool goes_on = true;

	for (size_t i = 0; goes_on && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const struct catalog_value *values = catalog_value_get(column, "values");
		const char *key = catalog_value_get_text(column, "key");
		const char *target = node_layout_target(catalog_value_get(plan, "layout"), key);

		/* These cells are read as yes or no. */
		if (strcmp(target, "personal_data") == 0 || strncmp(target, "purpose.", 8) == 0 ||
		    catalog_value_count(values) == 0)
			continue;
		print_quoted(
			call, "What does each value of \"", catalog_value_get_text(column, "name"),
			"\" mean? Rows without an answer wait.\n"
			"Choose \"listed only\" if the title may be public, but not the data.\n"
			"(o)pen, on (r)equest, (l)isted only, (d)o not publish, saved (t)erms, "
			"(n)o effect\n");
		for (size_t k = 0; goes_on && k < catalog_value_count(values); k++)
			goes_on = ask_value(run, key, catalog_value_at(values, k, NULL), answers);
	}
	return goes_on;
}

/* --- deciding the settings -------------------------------------------------------------------- */

#define NOT_CONFIRMED                                                                              \
	"the layout was not confirmed; correct it with --map, --answer, --sheet, --heading-row "   \
	"or --group-by"

static int fail_memory(const struct node_ingest *run)
{
	return tools_call_fail(call_of(run), TOOLS_EXIT_FAILED, "out of memory");
}

/* Whether the command prompts for the layout. */
static bool converses(const struct tools_call *call)
{
	return tools_question_can_ask(call) && tools_call_option(call, "accept-layout") == NULL &&
	       tools_call_option(call, "dry-run") == NULL;
}

static int refuse(const struct node_ingest_planning *p, const char *reason)
{
	const struct tools_call *call = call_of(p->survey.run);
	int status = 0;

	if (tools_interrupt_came())
		return node_ingest_survey_fail(&p->survey, -EINTR);
	if (call->json) {
		struct catalog_value *proposal = catalog_map_new();

		node_ingest_report_identify(p->survey.run, &proposal);
		if (catalog_value_get(p->plan, "questions") != NULL)
			catalog_map_value(&proposal, "questions",
					  node_ingest_given_copy(p->plan, "questions"));
		status = tools_call_print_json(call, proposal);
		catalog_value_free(proposal);
	}
	return status != 0 ? status
			   : tools_call_fail(call, TOOLS_EXIT_REFUSED, "nothing was published: %s",
					     reason);
}

int tools_publish_layout_ask_rows(struct node_ingest_planning *p)
{
	struct node_ingest_survey *survey = &p->survey;
	const struct catalog_value *rows = catalog_value_get(survey->description, "rows");
	const char *kind;
	int r;

	if (rows == NULL || catalog_value_get(p->answers, "rows") != NULL ||
	    !converses(call_of(survey->run)))
		return 0;
	if (!ask_about_rows(call_of(survey->run), rows, &p->answers))
		return refuse(p, NOT_CONFIRMED);
	kind = catalog_value_get_text(p->answers, "rows");
	if (kind[0] == '\0' || strcmp(kind, "data") == 0)
		return kind[0] == '\0' ? 0 : refuse(p, NODE_INGEST_IS_DATA);
	catalog_map_text(&survey->layout, "rows", kind);
	r = node_ingest_survey_describe(survey, false);
	return r == 0 ? 0 : node_ingest_survey_fail(survey, r);
}

bool tools_publish_layout_confirms_text(struct node_ingest *run, const char *encoding,
					const char *example)
{
	const struct tools_call *call = call_of(run);

	if (!converses(call))
		return false;
	tools_terminal_say(&call->err, "The file is not UTF-8. In %s, it has this text: %s",
			   encoding, example);
	return tools_question_ask(call, "Is that correct?");
}

static int print_proposal(const struct node_ingest_survey *survey)
{
	const struct tools_terminal *t = &call_of(survey->run)->out;
	const struct catalog_value *settings = survey->run->settings;
	int r;

	tools_source_print_field(t, "New source", catalog_value_get_text(settings, "name"));
	tools_source_print_field(t, "Id prefix", catalog_value_get_text(settings, "prefix"));
	if (survey->adopts)
		tools_source_print_field(t, "Adopts", "the published listings that match its rows");
	r = tools_source_print_layout(t, survey->layout, survey->description);
	if (!converses(call_of(survey->run)))
		tools_source_print_meanings(t, survey->layout);
	tools_terminal_print(t, "\n");
	(void)fflush(t->file); /* errors are detected at exit */
	return r == 0 ? 0 : fail_memory(survey->run);
}

static bool has_default_access(const struct node_ingest_planning *p)
{
	return catalog_value_get(catalog_value_get(p->survey.run->settings, "defaults"),
				 "accessRights") != NULL;
}

/* Offer the default "on request".  Returns false if the input ends. */
static bool ask_about_default(const struct node_ingest_planning *p)
{
	const struct tools_call *call = call_of(p->survey.run);
	struct node_ingest *run = p->survey.run;
	bool is_proposed =
		!p->input.adopts && node_on_request_is_proposed(p->plan, p->survey.description);
	char letter;

	if (has_default_access(p) || !node_on_request_is_offered(p->plan))
		return true;
	tools_terminal_print(&call->out, "Are all of these datasets available on request%s? ",
			     node_on_request_yields(p->plan, p->survey.description)
				     ? ", unless a column decides"
				     : "");
	letter = choose(call, is_proposed ? "[Y/n] " : "[y/N] ", "yn");
	if (letter == 'y' || (letter == '\n' && is_proposed)) {
		struct catalog_value *defaults = node_ingest_given_copy(run->settings, "defaults");

		catalog_map_text(&defaults, "accessRights", NODE_ON_REQUEST);
		catalog_map_value(&run->changes, "defaults", defaults);
	}
	return letter != '\0';
}

/* A node_reader_read_each that names a restricted row with an open licence or a download link. */
static int name_open_row(void *arg, const struct catalog_reader_record *record,
			 const struct catalog_value *repairs)
{
	const struct node_ingest *run = arg;
	struct catalog_value *listing = NULL;
	int r = tools_interrupt_came() ? -EINTR : 0;

	(void)repairs;
	if (r != 0 || record->hidden != CATALOG_READER_SHOWN || record->encoded.len == 0 ||
	    !node_on_request_is_default(run->settings))
		return r;
	r = catalog_stored_decode(record->encoded, CATALOG_LISTING_KNOWN_KEYS, &listing);
	if (r == 0)
		r = node_merge_defaults(listing, catalog_value_get(run->settings, "defaults"));
	if (r == 0) {
		const char *title =
			catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);

		if (node_on_request_has_licence(listing))
			print_quoted(call_of(run), "Not open, but has a public licence: ", title,
				     "\n");
	}
	catalog_value_free(listing);
	return r;
}

/* Print a sentence around the heading of each described column that has a flag. */
static void name_columns(const struct tools_call *call, const struct catalog_value *description,
			 const char *flag, const char *before, const char *after)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		if (catalog_value_get_bool(column, flag))
			print_quoted(call, before, catalog_value_get_text(column, "name"), after);
	}
}

/* Name doubtful prices, and the rows that contradict the default "on request", or tell a script how
 * to set it. */
static int review_default(struct node_ingest_planning *p)
{
	struct node_ingest_survey *survey = &p->survey;
	struct node_ingest *run = survey->run;
	struct catalog_value *description = NULL;
	int r = 0;

	if (call_of(run)->json)
		return 0;
	if (node_on_request_is_default(run->settings) || node_layout_gives(survey->layout, "fee")) {
		survey->pass.keeps_maps = false;
		r = node_survey_run(&survey->pass, &run->reading,
				    catalog_value_get(run->settings, "layout"), name_open_row, run,
				    &description);
	}
	if (!p->input.adopts)
		name_columns(call_of(run), survey->description, "may_be_price", "Is \"",
			     "\" the price that buyers pay? It is not published unless you add "
			     "--map COLUMN=fee.\n");
	name_columns(call_of(run), description, "lacks_currency", "The prices in \"",
		     "\" have no currency. Add it to the heading, as in \"Price (EUR)\".\n");
	if (!converses(call_of(run)) && !has_default_access(p) &&
	    node_on_request_is_proposed(p->plan, survey->description)) {
		tools_terminal_print(&call_of(run)->out,
				     "To offer all of these datasets on request, "
				     "add --default accessRights=restricted.\n");
	}
	catalog_value_free(description);
	return r == 0 ? 0 : node_ingest_survey_fail(survey, r);
}

int tools_publish_layout_confirm(struct node_ingest_planning *p)
{
	const struct tools_call *call = call_of(p->survey.run);
	const struct catalog_value *rows =
		catalog_values_find(catalog_value_get(p->plan, "questions"), "kind", "rows");
	int status = call->json ? 0 : print_proposal(&p->survey);
	char reason[500], letter;

	if (status == 0 && rows != NULL &&
	    (tools_call_option(call, "dry-run") == NULL ||
	     tools_call_option(call, "accept-layout") != NULL)) {
		(void)snprintf(
			reason, sizeof reason,
			"%s; say what one row is with --answer rows=dataset, =file or =column",
			catalog_reader_row_doubt_text(catalog_value_get_text(rows, "reason")));
		node_ingest_state_remedy(p->survey.run, "answer", "rows=ANSWER");
		return refuse(p, reason);
	}
	if (status == 0 && !converses(call))
		status = review_default(p);
	if (status != 0 ||
	    node_ingest_given_find(p->survey.run->given, "accept-layout dry-run") != NULL)
		return status;
	if (!converses(call)) {
		node_ingest_state_remedy(p->survey.run, "accept-layout", "");
		return refuse(p, NOT_CONFIRMED ", or accept it with --accept-layout");
	}
	letter = choose(call, "Are these columns correct? [Y/n] ", "yn");
	if ((letter != 'y' && letter != '\n') || !ask_about_candidates(call, p->plan, &p->answers))
		return refuse(p, NOT_CONFIRMED);
	if ((status = node_ingest_planning_plan(p)) != 0)
		return status;
	if (!ask_about_plan(p->survey.run, p->plan, &p->answers))
		return refuse(p, NOT_CONFIRMED);
	if ((status = node_ingest_planning_plan(p)) != 0)
		return status;
	if (!ask_about_default(p))
		return refuse(p, NOT_CONFIRMED);
	((struct tools_publish_run *)p->survey.run->arg)->needs_consent = true;
	status = node_ingest_planning_accept(p);
	return status != 0 ? status : review_default(p);
}

int tools_publish_layout_ask_consent(const struct tools_call *call,
				     const struct catalog_value *report)
{
	tools_terminal_print(&call->out, "\nExpected result:\n");
	tools_publish_report_show_counts(&call->out, report);
	if (choose(call, "Publish now? This cannot be undone. [y/N] ", "yn") == 'y')
		return 0;
	return tools_interrupt_came()
		       ? tools_call_fail(call, TOOLS_EXIT_INTERRUPTED,
					 "interrupted: nothing was changed")
		       : tools_call_fail(call, TOOLS_EXIT_REFUSED,
					 "cancelled; nothing was published or saved");
}
