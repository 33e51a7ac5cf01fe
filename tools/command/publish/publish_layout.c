/* tools/command/publish/publish_layout.c - settles how a named source is read.
 *
 * A table does not say which of its columns may be public, or what a value such as "Internal"
 * means, and publishing cannot be undone.  The source's layout (node/source/layout.h) records these
 * decisions.  The planner (node/source/plan/plan.h) makes it, but does no I/O.  This file gives the
 * planner its inputs: the stored layout, the answers from options and from the terminal, and a
 * description of the file from a survey, which is a pass that publishes nothing (survey.h).
 *
 * The description depends on the layout, for example on its sheet and heading row, and the layout
 * depends on the description.  decide_layout() therefore plans, surveys, and plans again.
 *
 * A first upload, for which no complete layout is stored (survey_first() and confirm()):
 *
 *   1. Survey all columns, and look for sample rows among the published listings.  If some are
 *      there, the source adopts them and their prefix, instead of publishing duplicates.
 *   2. Otherwise ask, on a terminal, what one row is.  Another answer needs another survey.
 *   3. Plan, with the layout of a source that has similar headings, if there is one.
 *   4. Print the proposal.  On a terminal, ask whether the columns are correct, which of them
 *      decide, what their values mean and whether the other rows are on request.  A script must
 * give --accept-layout instead, which does not settle a doubt about what one row is.  This step is
 * skipped if the input has no columns, or the stored layout is marked `open`.
 *
 * An update (plan_update()) never prompts.  It surveys the file with the stored layout.  If a
 * required column is missing, it looks for that column under a new heading.  New columns and values
 * become questions in the run's report (source_answers.c).
 *
 * For example, `fedcat publish --source stock stock.csv` in a script prints the proposed columns,
 * publishes nothing, and fails.  With --accept-layout it publishes, but rows whose column "Class"
 * has the unexplained value "Paid" wait.  A later run with --answer value:Class=Paid=request
 * publishes them, and the layout remembers the answer.
 *
 * A [harvest] section of the configuration file has no layout, and is read like plain `publish`.
 *
 * Invariants:
 *   - Nothing is stored or signed here.  The settings collect in named->changes, which the node
 *     only validates; publish-begin stores them.  So a refusal changes no setting.
 *   - An option that omits a column must match one, because a typing error would publish it.
 *   - The end of the terminal's input, or Ctrl-C, is a refusal and never a confirmation.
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
#include "node/source/layout.h"
#include "node/source/merge.h"
#include "node/source/plan/on_request.h"
#include "node/source/plan/renamed.h"
#include "node/source/plan/shape.h"
#include "node/source/source.h"
#include "tools/command/call.h"
#include "tools/command/interrupt.h"
#include "tools/command/publish/source_answers.h"
#include "tools/command/publish/source_options.h"
#include "tools/command/publish/source_print.h"
#include "tools/command/publish/survey.h"
#include "tools/command/question.h"

/* --- questions on a terminal ------------------------------------------------------------------ */

/* The questions of a first upload on a terminal.
 *
 * Each function adds to the planner's answers (node/source/plan/plan.h), a map of
 * catalog/base/map.h. It returns false if the user declines or the input ends.
 */

#define LINE_BYTES 256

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

static bool ask_value(const struct tools_call *call, const char *key,
		      const struct catalog_value *value, struct catalog_value **answers)
{
	static const char letters[] = "orldnt", *const words[] = {"open",    "request", "listed",
								  "private", "none",    "terms"};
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
		 tools_source_options_meaning(
			 call, key, text,
			 letter == 't' ? word : words[strchr(letters, letter) - letters],
			 answers) != 0);
	if (letter == '\0' || strchr("orlt", letter) == NULL ||
	    catalog_value_get(value, "wording") == NULL)
		return letter != '\0';
	letter = choose(
		call, "    Publish this wording as a condition? Answer no for a mere label. [Y/n] ",
		"yn");
	if (letter == 'n') {
		struct catalog_value *all = tools_source_options_copy(*answers, "wording");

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
static bool ask_about_plan(const struct tools_call *call, const struct catalog_value *plan,
			   struct catalog_value **answers)
{
	const struct catalog_value *columns = catalog_value_get(plan, "deciding");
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
			goes_on = ask_value(call, key, catalog_value_at(values, k, NULL), answers);
	}
	return goes_on;
}

/* --- deciding the settings -------------------------------------------------------------------- */

#define NOT_CONFIRMED                                                                              \
	"the layout was not confirmed; correct it with --map, --answer, --sheet, --heading-row "   \
	"or --group-by"
#define IS_DATA                                                                                    \
	"the file has data, not a list of datasets; describe it as one dataset in the editor"

static int fail_memory(const struct tools_publish_run *run)
{
	return tools_call_fail(run->call, TOOLS_EXIT_FAILED, "out of memory");
}

/* Let the node validate the changes, and complete the settings. */
static int complete(struct tools_publish_run *run)
{
	struct tools_publish_named *named = run->named;
	struct catalog_value *request = tools_call_request("source-set"), *answer = NULL;
	int status;

	catalog_map_value(&request, "source",
			  named->changes != NULL ? catalog_value_clone(named->changes) : NULL);
	catalog_map_bool(&request, "dry", true);
	status = tools_call_ask(run->call, run->client, request, &answer);
	catalog_map_drop(&named->settings);
	if (status == 0)
		named->settings = catalog_value_take(answer, "source");
	catalog_value_free(answer);
	return status;
}

/* Add the suggested sheets and grouping to the layout, unless as many listings are adopted without
 * them: a source that was removed must keep its ids.  Returns 0 or an exit status. */
static int suggest(struct tools_survey *survey, bool is_new)
{
	struct catalog_value *before = catalog_value_clone(survey->layout);
	size_t adopts = survey->adopts;
	int r = before != NULL ? 0 : -ENOMEM, status = 0;

	while (r == 0 && (r = node_shape_suggest(survey->layout, survey->description)) == 1) {
		catalog_map_drop(&survey->pass.samples);
		survey->pass.samples = is_new ? catalog_value_new_map() : NULL;
		r = is_new && survey->pass.samples == NULL ? -ENOMEM
							   : tools_survey_describe(survey, false);
	}
	if (r == 0 && survey->pass.samples != NULL)
		status = tools_survey_adopt(survey);
	if (r == 0 && survey->pass.samples != NULL && adopts > 0 && survey->adopts == adopts) {
		catalog_value_free(survey->layout);
		survey->layout = before;
		before = NULL;
		r = tools_survey_describe(survey, false);
	}
	catalog_map_drop(&survey->pass.samples);
	catalog_value_free(before);
	return r == -ENOMEM ? fail_memory(survey->run)
	       : r != 0     ? tools_survey_fail(survey, r)
			    : status;
}

struct planning {
	struct tools_survey survey;
	struct node_plan_input input;
	struct catalog_value *answers, *plan;
};

/* Plan with the survey's layout and description, and give the survey the result. */
static int plan(struct planning *p)
{
	struct tools_survey *survey = &p->survey;
	int status;

	p->input.answers = p->answers;
	p->input.read = survey->layout;
	p->input.description = survey->description;
	status = tools_source_options_plan(survey->run->call, &p->input, &p->plan);
	catalog_value_free(survey->layout);
	survey->layout = tools_source_options_copy(p->plan, "layout");
	return status != 0 || survey->layout != NULL ? status : fail_memory(survey->run);
}

/* Whether the command prompts for the layout. */
static bool converses(const struct tools_call *call)
{
	return tools_question_can_ask(call) &&
	       tools_source_options_find(call, "accept-layout dry-run") == NULL;
}

static int refuse(const struct planning *p, const char *reason)
{
	const struct tools_call *call = p->survey.run->call;
	int status = 0;

	if (tools_interrupt_came())
		return tools_survey_fail(&p->survey, -EINTR);
	if (call->json) {
		struct catalog_value *proposal = catalog_map_new();

		tools_publish_named_identify(p->survey.run->named, &proposal);
		if (catalog_value_get(p->plan, "questions") != NULL)
			catalog_map_value(&proposal, "questions",
					  tools_source_options_copy(p->plan, "questions"));
		status = tools_call_print_json(call, proposal);
		catalog_value_free(proposal);
	}
	return status != 0 ? status
			   : tools_call_fail(call, TOOLS_EXIT_REFUSED, "nothing was published: %s",
					     reason);
}

/* Ask what one row is, and describe the file again if the answer is not the proposal. */
static int ask_rows(struct planning *p)
{
	struct tools_survey *survey = &p->survey;
	const struct catalog_value *rows = catalog_value_get(survey->description, "rows");
	const char *kind;
	int r;

	if (rows == NULL || catalog_value_get(p->answers, "rows") != NULL ||
	    !converses(survey->run->call))
		return 0;
	if (!ask_about_rows(survey->run->call, rows, &p->answers))
		return refuse(p, NOT_CONFIRMED);
	kind = catalog_value_get_text(p->answers, "rows");
	if (kind[0] == '\0' || strcmp(kind, "data") == 0)
		return kind[0] == '\0' ? 0 : refuse(p, IS_DATA);
	catalog_map_text(&survey->layout, "rows", kind);
	r = tools_survey_describe(survey, false);
	return r == 0 ? 0 : tools_survey_fail(survey, r);
}

/* Find the layout of the source whose headings are most like those of the file. */
static int find_similar(const struct tools_survey *survey, struct catalog_value **ret_layout)
{
	struct catalog_value *request = tools_call_request("source-list"), *answer = NULL;
	const struct catalog_value *sources, *best = NULL;
	unsigned least = NODE_LAYOUT_MATCH_MIN;
	int status;

	catalog_map_bool(&request, "counts", false);
	status = tools_call_ask(survey->run->call, survey->run->client, request, &answer);
	sources = catalog_value_get(answer, "sources");
	for (size_t i = 0; i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		unsigned score =
			node_layout_match(catalog_value_get(source, "layout"), survey->description);

		if (score >= least) {
			best = source;
			least = score + 1;
		}
	}
	*ret_layout = tools_source_options_copy(best, "layout");
	catalog_value_free(answer);
	return status != 0 || *ret_layout != NULL ? status : fail_memory(survey->run);
}

/* Describe the file of a source that has no confirmed layout.  The saved mappings of plain
 * `publish` apply only if it adopts the listings that were made with them. */
static int survey_first(struct planning *p)
{
	struct tools_survey *survey = &p->survey;
	bool is_new = !catalog_value_get_bool(survey->run->named->settings, "has_run");
	int r, status = 0;

	if (is_new && ((survey->pass.samples = catalog_value_new_map()) == NULL ||
		       (survey->pass.unpublished = catalog_value_new_map()) == NULL))
		return fail_memory(survey->run);
	r = tools_survey_describe(survey, is_new);
	if (r == -EBADMSG && is_new && !p->input.is_migrated &&
	    node_shape_suggest_title(survey->layout, survey->description) == 1)
		r = tools_survey_describe(survey, false);
	if (r == 0 && is_new)
		status = tools_survey_adopt(survey);
	catalog_map_drop(&survey->pass.samples);
	if (status != 0)
		return status;
	p->input.is_migrated |= survey->adopts && !survey->pass.had_source;
	if (is_new && !p->input.is_migrated && survey->options->map_count > 0 && r != -EINTR)
		r = tools_survey_describe(survey, false);
	if (r != 0)
		return tools_survey_fail(survey, r);
	if (is_new && !p->input.is_migrated && !survey->adopts)
		status = ask_rows(p);
	if (status == 0 && !p->input.is_migrated)
		status = suggest(survey, is_new);
	p->input.adopts = survey->adopts || !is_new;
	return status == 0 && survey->adopts &&
			       node_recognise_omit(&survey->pass, survey->description,
						   survey->layout) != 0
		       ? fail_memory(survey->run)
		       : status;
}

/* Add the planned layout to the run's changes, if it differs from the stored one. */
static int accept_layout(struct planning *p)
{
	if (p->input.stored == NULL || !catalog_value_equal(p->input.stored, p->survey.layout))
		catalog_map_value(&p->survey.run->named->changes, "layout",
				  catalog_value_clone(p->survey.layout));
	return complete(p->survey.run);
}

static int print_proposal(const struct tools_survey *survey)
{
	const struct tools_terminal *t = &survey->run->call->out;
	const struct catalog_value *settings = survey->run->named->settings;
	int r;

	tools_source_print_field(t, "New source", catalog_value_get_text(settings, "name"));
	tools_source_print_field(t, "Id prefix", catalog_value_get_text(settings, "prefix"));
	if (survey->adopts)
		tools_source_print_field(t, "Adopts", "the published listings that match its rows");
	r = tools_source_print_layout(t, survey->layout, survey->description);
	if (!converses(survey->run->call))
		tools_source_print_meanings(t, survey->layout);
	tools_terminal_print(t, "\n");
	(void)fflush(t->file); /* errors are detected at exit */
	return r == 0 ? 0 : fail_memory(survey->run);
}

static bool has_default_access(const struct planning *p)
{
	return catalog_value_get(catalog_value_get(p->survey.run->named->settings, "defaults"),
				 "accessRights") != NULL;
}

/* Offer the default "on request".  Returns false if the input ends. */
static bool ask_about_default(const struct planning *p)
{
	const struct tools_call *call = p->survey.run->call;
	struct tools_publish_named *named = p->survey.run->named;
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
		struct catalog_value *defaults =
			tools_source_options_copy(named->settings, "defaults");

		catalog_map_text(&defaults, "accessRights", NODE_ON_REQUEST);
		catalog_map_value(&named->changes, "defaults", defaults);
	}
	return letter != '\0';
}

/* A node_reader_read_each that names a restricted row with an open licence or a download link. */
static int name_open_row(void *arg, const struct catalog_reader_record *record,
			 const struct catalog_value *repairs)
{
	const struct tools_publish_run *run = arg;
	struct catalog_value *listing = NULL;
	int r = tools_interrupt_came() ? -EINTR : 0;

	(void)repairs;
	if (r != 0 || record->hidden != CATALOG_READER_SHOWN || record->encoded.len == 0 ||
	    !node_on_request_is_default(run->named->settings))
		return r;
	r = catalog_stored_decode(record->encoded, CATALOG_LISTING_KNOWN_KEYS, &listing);
	if (r == 0)
		r = node_merge_defaults(listing,
					catalog_value_get(run->named->settings, "defaults"));
	if (r == 0) {
		const char *title =
			catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);

		if (node_on_request_has_licence(listing))
			print_quoted(run->call, "Not open, but has a public licence: ", title,
				     "\n");
		if (node_on_request_has_download(listing))
			print_quoted(run->call, "Not open, but has a public download link: ", title,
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
static int review_default(struct planning *p)
{
	struct tools_survey *survey = &p->survey;
	struct tools_publish_run *run = survey->run;
	struct catalog_value *description = NULL;
	int r = 0;

	if (run->call->json)
		return 0;
	if (node_on_request_is_default(run->named->settings) ||
	    node_layout_gives(survey->layout, "fee")) {
		survey->pass.keeps_maps = false;
		r = node_survey_run(&survey->pass, survey->options,
				    catalog_value_get(run->named->settings, "layout"),
				    name_open_row, run, &description);
	}
	if (!p->input.adopts)
		name_columns(run->call, survey->description, "may_be_price", "Is \"",
			     "\" the price that buyers pay? It is not published unless you add "
			     "--map COLUMN=fee.\n");
	name_columns(run->call, description, "lacks_currency", "The prices in \"",
		     "\" have no currency. Add it to the heading, as in \"Price (EUR)\".\n");
	if (!converses(run->call) && !has_default_access(p) &&
	    node_on_request_is_proposed(p->plan, survey->description)) {
		tools_terminal_print(&run->call->out, "To offer all of these datasets on request, "
						      "add --default accessRights=restricted.\n");
	}
	catalog_value_free(description);
	return r == 0 ? 0 : tools_survey_fail(survey, r);
}

/* Show the layout of a first upload, and refuse the run unless it is accepted or a dry run. */
static int confirm(struct planning *p)
{
	const struct tools_call *call = p->survey.run->call;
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
		return refuse(p, reason);
	}
	if (status == 0 && !converses(call))
		status = review_default(p);
	if (status != 0 || tools_source_options_find(call, "accept-layout dry-run") != NULL)
		return status;
	if (!converses(call))
		return refuse(p, NOT_CONFIRMED ", or accept it with --accept-layout");
	letter = choose(call, "Are these columns correct? [Y/n] ", "yn");
	if ((letter != 'y' && letter != '\n') || !ask_about_candidates(call, p->plan, &p->answers))
		return refuse(p, NOT_CONFIRMED);
	if ((status = plan(p)) != 0)
		return status;
	if (!ask_about_plan(call, p->plan, &p->answers))
		return refuse(p, NOT_CONFIRMED);
	if ((status = plan(p)) != 0)
		return status;
	if (!ask_about_default(p))
		return refuse(p, NOT_CONFIRMED);
	if ((status = accept_layout(p)) != 0 || (status = review_default(p)) != 0)
		return status;
	return choose(call, "Publish now? This cannot be undone. [y/N] ", "yn") == 'y'
		       ? 0
		       : refuse(p, NOT_CONFIRMED);
}

/* Plan an update.  If a column is missing, look for it under a new heading, and then try to read
 * the file without it. */
static int plan_update(struct planning *p)
{
	struct tools_survey *survey = &p->survey;
	struct catalog_value *given = catalog_value_clone(survey->layout);
	int r = given != NULL ? tools_survey_describe(survey, false) : -ENOMEM, status = 0;

	p->input.is_stopped = r == -EBADMSG;
	if (r == -EBADMSG && (status = plan(p)) == 0) {
		p->input.read = given;
		r = node_renamed_find(&survey->pass, survey->run->named->settings, survey->options,
				      &p->input, p->plan, &p->answers);
		if (r == 0 && (status = plan(p)) == 0)
			r = tools_survey_describe(survey, false);
		p->input.is_stopped = catalog_value_get(survey->layout, "missing") != NULL;
	}
	if (status == 0 && r == 0) {
		status = plan(p);
	} else if (status == 0 &&
		   (r == -EINTR || r == -ENOMEM || !catalog_value_equal(given, p->input.stored))) {
		status = tools_survey_fail(survey, r); /* options that do not fit are not saved */
	} else if (status == 0) {                      /* the run reports the problem */
		catalog_map_drop(&survey->description);
		catalog_value_free(survey->layout);
		survey->layout = given;
		return 0;
	}
	catalog_value_free(given);
	return status;
}

static size_t count_accepted(const struct catalog_value *layout)
{
	return catalog_value_count(
		catalog_value_get(catalog_value_get(layout, "accepted"), "public"));
}

static int decide_layout(struct tools_publish_run *run,
			 const struct catalog_reader_options *options)
{
	struct tools_publish_named *named = run->named;
	struct catalog_value *stored = catalog_value_take(named->settings, "layout"),
			     *similar = NULL;
	bool is_open = catalog_value_get_bool(stored, "open"),
	     is_first = !node_layout_is_closed(stored);
	struct planning p = {.survey = {.run = run, .options = options},
			     .input = {.stored = stored, .is_migrated = is_open},
			     .answers = catalog_map_new()};
	char salt[2 * NODE_SOURCE_SALT_BYTES + 1];
	int status = tools_source_options_answers(run->call, stored, &p.answers);

	if (status == 0)
		status = tools_source_answers_remarks(run->call, run->client, named->settings,
						      &p.answers);
	(void)snprintf(salt, sizeof salt, "%s", catalog_value_get_text(named->settings, "salt"));
	p.input.salt = salt;
	p.survey.layout = stored != NULL ? catalog_value_clone(stored) : catalog_map_new();
	if (is_first)
		catalog_map_bool(&p.survey.layout, "open", true);
	if (status == 0 && strcmp(catalog_value_get_text(p.answers, "rows"), "data") == 0)
		status = refuse(&p, IS_DATA);
	if (status == 0)
		status = p.survey.layout != NULL ? plan(&p) : fail_memory(run);
	if (status == 0)
		status = is_first ? survey_first(&p) : plan_update(&p);
	if (status == 0 && is_first && (status = find_similar(&p.survey, &similar)) == 0) {
		p.input.similar = similar;
		status = plan(&p);
		p.input.similar = NULL;
	}
	if (status == 0 && p.survey.description != NULL)
		status = tools_survey_check_omissions(&p.survey, stored);
	if (status == 0)
		status = accept_layout(&p);
	if (status == 0 && is_first && !is_open &&
	    catalog_value_count(catalog_value_get(p.survey.description, "columns")) > 0)
		status = confirm(&p);
	/* A layout of version 0.4.0 has no accepted values.  Report those that it gains. */
	if (!is_first && catalog_value_get(stored, "holds") != NULL &&
	    count_accepted(stored) == 0 &&
	    !catalog_value_get_bool(catalog_value_get(stored, "accepted"), "complete"))
		named->accepted = count_accepted(p.survey.layout);
	catalog_value_free(stored);
	catalog_value_free(similar);
	catalog_value_free(p.answers);
	catalog_value_free(p.plan);
	catalog_value_free(p.survey.layout);
	catalog_value_free(p.survey.pass.unpublished);
	catalog_value_free(p.survey.description);
	return status;
}

/* Refuse a source that the store lacks.  Every [harvest] section is listed, but only a stored
 * source has a salt, which it keeps when it is removed. */
static int check_saved(const struct tools_publish_run *run)
{
	struct catalog_value *request = tools_call_request("source-list"), *answer = NULL;
	const char *name = run->options.source;
	const struct catalog_value *sources;
	int status;

	catalog_map_text(&request, "name", name);
	catalog_map_bool(&request, "counts", false);
	status = tools_call_ask(run->call, run->client, request, &answer);
	sources = catalog_value_get(answer, "sources");
	if (status == 0 && (catalog_value_count(sources) == 0 ||
			    catalog_value_get(catalog_value_at(sources, 0, NULL), "salt") == NULL))
		status = tools_call_fail(
			run->call, TOOLS_EXIT_REFUSED,
			"source %s is missing from the store, so nothing was published; without "
			"its saved settings, private columns or rows could become public; restore "
			"a backup, or follow \"Lost store\" in 'man fedcat-harvest'",
			name);
	catalog_value_free(answer);
	return status;
}

int tools_publish_layout_decide(struct tools_publish_run *run,
				struct catalog_reader_options *options)
{
	struct tools_publish_named *named = run->named;
	const char *is_saved = getenv(TOOLS_PUBLISH_SAVED_VARIABLE);
	int status = is_saved != NULL && strcmp(is_saved, "1") == 0 ? check_saved(run) : 0;

	if (status != 0)
		return status;
	options->has_several_tables = run->call->word_count > 1;
	named->changes = catalog_map_of("name", catalog_value_new_string(run->options.source));
	catalog_map_optional(&named->changes, "prefix", tools_call_option(run->call, "prefix"));
	status = complete(run);
	named->has_layout = strcmp(catalog_value_get_text(named->settings, "kind"), "config") != 0;
	if (catalog_value_get(named->settings, "rebuilt") != NULL) {
		catalog_map_optional(&named->changes, "reviewed",
				     tools_call_option(run->call, "reviewed"));
		if (tools_call_option(run->call, "dry-run") != NULL)
			tools_terminal_say(
				&run->call->err,
				"Source %s was rebuilt, so this run may replace edits. If its "
				"changes "
				"are correct, repeat it with --reviewed=%s instead of --dry-run.",
				run->options.source,
				catalog_value_get_text(named->settings, "rebuilt"));
	}
	if (status == 0)
		status = tools_source_options_settings(run->call, named->settings, &named->changes);
	if (status == 0 && named->has_layout)
		status = decide_layout(run, options);
	else if (status == 0 &&
		 ((is_saved == NULL && !catalog_value_get_bool(named->settings, "has_run")) ||
		  tools_source_options_unmatched(run->call, NULL, NULL) != NULL))
		status = tools_survey_check_readable(run, options);
	if (status != 0)
		return status;
	run->options.prefix = catalog_value_get_text(named->settings, "prefix");
	catalog_map_text(&named->changes, "prefix", run->options.prefix);
	catalog_map_text(&named->changes, "salt", catalog_value_get_text(named->settings, "salt"));
	catalog_map_text(&named->changes, "kind", catalog_value_get_text(named->settings, "kind"));
	if (named->has_layout)
		options->map_count = 0;
	if (named->changes == NULL ||
	    (named->has_layout && node_layout_apply(catalog_value_get(named->settings, "layout"),
						    &named->storage, options) != 0))
		return fail_memory(run);
	return 0;
}
