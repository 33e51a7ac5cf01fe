/* node/ingest/planning.c - settles how a source is read.
 *
 * A table does not say which of its columns may be public, or what a value such as "Internal"
 * means, and publishing cannot be undone.  The source's layout (node/source/layout/layout.h)
 * records these decisions.  The planner (node/source/plan/plan.h) makes it, but does no I/O.  This
 * file gives the planner its inputs: the stored layout, the answers from options and from the
 * terminal, and a description of the file from a survey, which is a pass that publishes nothing
 * (survey.h).
 *
 * The description depends on the layout, for example on its sheet and heading row, and the layout
 * depends on the description.  decide_layout() therefore plans, surveys, and plans again.
 *
 * A first upload, for which no complete layout is stored (survey_first() and the hook `confirm`):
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
 * become questions in the run's report.
 *
 * For example, `fedcat publish --source stock stock.csv` in a script prints the proposed columns,
 * publishes nothing, and fails.  With --accept-layout it publishes, but rows whose column "Class"
 * has the unexplained value "Paid" wait.  A later run with --answer value:Class=Paid=request
 * publishes them, and the layout remembers the answer.
 *
 * Automatic sources and [harvest] sections have nobody to confirm their first layout; see
 * automatic.c.  Their later runs are updates like any other.
 *
 * Invariants:
 *   - Nothing is stored or signed here.  The settings collect in run->changes, which the node
 *     only validates; publish-begin stores them.  So a refusal changes no setting.
 *   - An option that omits a column must match one, because a typing error would publish it.
 */
#include "node/ingest/planning.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/source/plan/renamed.h"
#include "node/source/plan/shape.h"
#include "node/ingest/automatic.h"
#include "node/ingest/proposal.h"
#include "node/ingest/read.h"
#include "node/ingest/waiting.h"
#include "node/source/source.h"

/* Let the node validate the changes, and complete the settings. */
static int complete(struct node_ingest *run)
{
	struct catalog_value *request = node_ingest_state_request("source-set"), *answer = NULL;
	int r;

	catalog_map_value(&request, "source",
			  run->changes != NULL ? catalog_value_clone(run->changes) : NULL);
	catalog_map_bool(&request, "dry", true);
	r = node_ingest_state_ask(run, request, &answer);
	catalog_map_drop(&run->settings);
	if (r == 0)
		run->settings = catalog_value_take(answer, "source");
	catalog_value_free(answer);
	return r;
}

int node_ingest_planning_plan(struct node_ingest_planning *p)
{
	struct node_ingest_survey *survey = &p->survey;
	int r;

	p->input.answers = p->answers;
	p->input.read = survey->layout;
	p->input.description = survey->description;
	catalog_map_drop(&p->plan);
	r = p->answers != NULL ? node_layout_plan(&p->input, &p->plan, &survey->run->error)
			       : node_ingest_state_no_memory(survey->run);
	catalog_value_free(survey->layout);
	survey->layout = node_ingest_given_copy(p->plan, "layout");
	return r != 0 || survey->layout != NULL ? r : node_ingest_state_no_memory(survey->run);
}

int node_ingest_planning_accept(struct node_ingest_planning *p)
{
	if (p->input.stored == NULL || !catalog_value_equal(p->input.stored, p->survey.layout))
		catalog_map_value(&p->survey.run->changes, "layout",
				  catalog_value_clone(p->survey.layout));
	return complete(p->survey.run);
}

/* Add the suggested sheets and grouping to the layout, unless as many listings are adopted without
 * them: a source that was removed must keep its ids.  Returns 0 or an exit status. */
static int suggest(struct node_ingest_survey *survey, bool is_new)
{
	struct catalog_value *before = catalog_value_clone(survey->layout);
	size_t adopts = survey->adopts;
	int r = before != NULL ? 0 : -ENOMEM, status = 0;

	while (r == 0 && (r = node_shape_suggest(survey->layout, survey->description)) == 1) {
		catalog_map_drop(&survey->pass.samples);
		survey->pass.samples = is_new ? catalog_value_new_map() : NULL;
		r = is_new && survey->pass.samples == NULL
			    ? -ENOMEM
			    : node_ingest_survey_describe(survey, false);
	}
	if (r == 0 && survey->pass.samples != NULL)
		status = node_ingest_survey_adopt(survey);
	if (r == 0 && survey->pass.samples != NULL && adopts > 0 && survey->adopts == adopts) {
		catalog_value_free(survey->layout);
		survey->layout = before;
		before = NULL;
		r = node_ingest_survey_describe(survey, false);
	}
	catalog_map_drop(&survey->pass.samples);
	catalog_value_free(before);
	return r == -ENOMEM ? node_ingest_state_no_memory(survey->run)
	       : r != 0     ? node_ingest_survey_fail(survey, r)
			    : status;
}

/* Answer for the columns with one heading that have changed places.  Returns as a survey. */
static int follow_twins(struct node_ingest_planning *p)
{
	struct node_ingest_survey *survey = &p->survey;

	p->input.read = survey->layout;
	return node_renamed_find_twins(&survey->pass, survey->run->settings, &survey->run->reading,
				       &p->input, &p->answers);
}

/* Plan an update.  If a column is missing, look for it under a new heading, and then try to read
 * the file without it. */
static int plan_update(struct node_ingest_planning *p)
{
	struct node_ingest_survey *survey = &p->survey;
	struct catalog_value *given = catalog_value_clone(survey->layout);
	int r = given != NULL ? node_ingest_survey_describe(survey, false) : -ENOMEM, status = 0;

	p->input.is_stopped = r == -EBADMSG;
	if (r == -EBADMSG && (status = node_ingest_planning_plan(p)) == 0) {
		p->input.read = given;
		r = node_renamed_find(&survey->pass, survey->run->settings, &survey->run->reading,
				      &p->input, p->plan, &p->answers);
		if (r == 0 && (status = node_ingest_planning_plan(p)) == 0)
			r = node_ingest_survey_describe(survey, false);
		p->input.is_stopped = catalog_value_get(survey->layout, "missing") != NULL;
	}
	if (status == 0 && r == 0 && node_renamed_has_twins(p->input.stored))
		r = follow_twins(p);
	if (status == 0 && r == 0) {
		status = node_ingest_planning_plan(p);
	} else if (status == 0 &&
		   (r == -EINTR || r == -ENOMEM || !catalog_value_equal(given, p->input.stored))) {
		status = node_ingest_survey_fail(survey,
						 r); /* options that do not fit are not saved */
	} else if (status == 0) {                    /* the run reports the problem */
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

/* Describe the file of a new source, and look for its rows among the listings.  The saved mappings
 * of plain runs apply only if it adopts the listings that were made with them. */
static int survey_new(struct node_ingest_planning *p)
{
	struct node_ingest_survey *survey = &p->survey;
	struct node_ingest *run = survey->run;
	int r = node_source_evidence_new(p->input.salt, &survey->pass.evidence);

	if (r != 0 || (survey->pass.samples = catalog_value_new_map()) == NULL ||
	    (survey->pass.unpublished = catalog_value_new_map()) == NULL ||
	    (survey->pass.cells = catalog_value_new_map()) == NULL ||
	    (survey->pass.fees = catalog_value_new_map()) == NULL)
		return node_ingest_state_no_memory(run);
	r = node_ingest_survey_describe(survey, true);
	if (r == -EBADMSG && !p->input.is_migrated &&
	    node_shape_suggest_title(survey->layout, survey->description) == 1)
		r = node_ingest_survey_describe(survey, false);
	if (r == 0 && (r = node_ingest_survey_adopt(survey)) != 0)
		return r;
	if ((r == 0 || r == -EBADMSG) && survey->adopts == 0) {
		int status = node_ingest_survey_adopt_chosen(survey, r == 0);

		if (status != 0)
			return status;
		r = survey->automatic != NULL ? 0 : r;
	}
	catalog_map_drop(&survey->pass.samples);
	node_source_evidence_free(survey->pass.evidence);
	survey->pass.evidence = NULL;
	p->input.is_migrated |= survey->adopts && !survey->pass.had_source &&
				survey->automatic == NULL &&
				catalog_value_get(run->settings, "rebuilt") == NULL;
	if (!p->input.is_migrated && survey->automatic == NULL && run->reading.map_count > 0 &&
	    r != -EINTR)
		r = node_ingest_survey_describe(survey, false);
	return r == 0 ? 0 : node_ingest_survey_fail(survey, r);
}

/* A named source takes over the choices of the automatic one whose listings it adopts. */
static int adopt_automatic(struct node_ingest_planning *p)
{
	const struct catalog_value *automatic = p->survey.automatic;
	struct node_ingest *run = p->survey.run;
	int r = 0;

	if (catalog_value_get(automatic, "defaults") != NULL &&
	    catalog_value_get(automatic, "input") != NULL &&
	    catalog_value_get(run->settings, "defaults") == NULL) {
		catalog_map_value(&run->changes, "defaults",
				  node_ingest_given_copy(automatic, "defaults"));
		r = node_ingest_given_defaults(run->given, automatic, &run->changes);
	}
	return r != 0 ? r : node_ingest_proposal_plan(p, catalog_value_get(automatic, "layout"));
}

/* Plan a source that has no confirmed layout. */
static int survey_first(struct node_ingest_planning *p)
{
	struct node_ingest_survey *survey = &p->survey;
	struct node_ingest *run = survey->run;
	bool is_new = !catalog_value_get_bool(run->settings, "has_run");
	struct catalog_value *similar = NULL;
	int r = is_new ? survey_new(p) : node_ingest_survey_describe(survey, false);

	if (r != 0)
		return is_new ? r : node_ingest_survey_fail(survey, r);
	if (survey->automatic != NULL)
		return adopt_automatic(p);
	if (is_new && !p->input.is_migrated && !survey->adopts && run->hooks->ask_rows != NULL)
		r = run->hooks->ask_rows(p);
	if (r == 0 && !p->input.is_migrated)
		r = suggest(survey, is_new);
	p->input.adopts = survey->adopts || !is_new;
	p->input.is_rebuilt = survey->adopts && is_new;
	if (r == 0 && survey->adopts &&
	    node_recognise_omit(&survey->pass, survey->description, survey->layout) != 0)
		r = node_ingest_state_no_memory(run);
	if (r == 0 && (r = node_ingest_survey_similar(survey, &similar)) == 0) {
		p->input.similar = similar;
		r = node_ingest_planning_plan(p);
		p->input.similar = NULL;
	}
	catalog_value_free(similar);
	return r;
}

static int confirm(struct node_ingest_planning *p)
{
	struct node_ingest *run = p->survey.run;

	if (run->hooks->confirm != NULL)
		return run->hooks->confirm(p);
	return node_error_set(
		&run->error, -EPERM,
		"source %s has no confirmed layout, so nothing was published; publish this table "
		"once in the editor or with 'fedcat publish FILE --source %s'",
		run->options.source, run->options.source);
}

/* Plan with the stored layout, which a person has confirmed or is about to. */
static int plan_stored(struct node_ingest_planning *p)
{
	const struct catalog_value *stored = p->input.stored;
	bool is_first = !node_layout_is_closed(stored);
	struct node_ingest *run = p->survey.run;
	int r;

	p->input.is_migrated = catalog_value_get_bool(stored, "open");
	catalog_value_free(p->survey.layout);
	p->survey.layout = stored != NULL ? catalog_value_clone(stored) : catalog_map_new();
	if (is_first)
		catalog_map_bool(&p->survey.layout, "open", true);
	r = p->survey.layout != NULL ? node_ingest_planning_plan(p)
				     : node_ingest_state_no_memory(run);
	if (r == 0)
		r = is_first ? survey_first(p) : plan_update(p);
	/* A layout of version 0.4.0 has no accepted values.  Report those that it gains. */
	if (!is_first && catalog_value_get(stored, "holds") != NULL &&
	    count_accepted(stored) == 0 &&
	    !catalog_value_get_bool(catalog_value_get(stored, "accepted"), "complete"))
		run->accepted = count_accepted(p->survey.layout);
	return r != 0 || p->survey.description == NULL
		       ? r
		       : node_ingest_survey_check_omissions(&p->survey, stored);
}

/* Plan with the options' answers, whose headings are those of a layout. */
static int plan_answered(struct node_ingest_planning *p, const struct catalog_value *named,
			 bool is_automatic)
{
	struct node_ingest *run = p->survey.run;
	const struct catalog_value *earlier =
		p->survey.automatic != NULL ? catalog_value_get(p->survey.automatic, "layout")
					    : p->input.stored;
	int r = is_automatic ? 0 : node_ingest_given_answers(run->given, named, &p->answers);

	if (r == 0)
		r = node_ingest_waiting_remarks(run->given, run->client, run->settings,
						&p->answers);
	if (r != 0 || !is_automatic)
		return r != 0 ? r : plan_stored(p);
	r = node_ingest_survey_check_omissions(&p->survey, earlier);
	return r != 0 ? r : node_ingest_proposal_plan(p, earlier);
}

/* Only the file shows that "Price*" is not the column "Price".  If an option was therefore taken
 * for another column, plan again. */
static int follow_headings(struct node_ingest_planning *p)
{
	struct node_ingest *run = p->survey.run;
	struct catalog_value *named = node_ingest_proposal_headings(p, p->input.stored);
	struct catalog_value *before = catalog_map_new(), *after = catalog_map_new();
	int r = named != NULL ? node_ingest_given_answers(run->given, p->input.stored, &before)
			      : node_ingest_state_no_memory(run);

	if (r == 0 && (r = node_ingest_given_answers(run->given, named, &after)) == 0 &&
	    !catalog_value_equal(before, after)) {
		node_ingest_survey_close(&p->survey);
		p->survey = (struct node_ingest_survey){.run = run};
		p->input =
			(struct node_plan_input){.stored = p->input.stored, .salt = p->input.salt};
		catalog_value_free(p->answers);
		p->answers = catalog_map_new();
		r = plan_answered(p, named, false);
	}
	catalog_value_free(named);
	catalog_value_free(before);
	catalog_value_free(after);
	return r;
}

static int decide_layout(struct node_ingest_planning *p)
{
	struct node_ingest *run = p->survey.run;
	struct catalog_value *stored = catalog_value_take(run->settings, "layout");
	bool is_automatic = run->is_unattended && (node_ingest_automatic_needs_proposal(stored) ||
						   p->survey.automatic != NULL);
	char salt[2 * NODE_SOURCE_SALT_BYTES + 1];
	int r;

	(void)snprintf(salt, sizeof salt, "%s", catalog_value_get_text(run->settings, "salt"));
	p->input = (struct node_plan_input){.stored = stored, .salt = salt};
	/* The description of an unattended run has the keys of twins by position. */
	if (!is_automatic)
		catalog_map_drop(&p->survey.description);
	r = plan_answered(p, stored, is_automatic);
	if (r == 0 && !is_automatic)
		r = follow_headings(p);
	if (r == 0)
		r = node_ingest_planning_accept(p);
	if (r == 0 && !run->is_unattended && !node_layout_is_closed(stored) &&
	    !catalog_value_get_bool(stored, "open") &&
	    catalog_value_count(catalog_value_get(p->survey.description, "columns")) > 0)
		r = confirm(p);
	catalog_value_free(stored);
	p->input = (struct node_plan_input){0};
	return r;
}

/* Refuse a source that the store lacks.  Every [harvest] section is listed, but only a stored
 * source has a salt, which it keeps when it is removed. */
static int check_saved(struct node_ingest *run)
{
	struct catalog_value *answer = NULL;
	int r = node_ingest_state_sources(run, run->options.source, &answer);
	const struct catalog_value *source =
		catalog_value_first(catalog_value_get(answer, "sources"));

	if (r == 0 && catalog_value_get(source, "salt") == NULL)
		r = node_error_set(
			&run->error, -EPERM,
			"source %s is missing from the store, so nothing was published; without "
			"its saved settings, private columns or rows could become public; restore "
			"a backup, or follow \"Lost store\" in 'man fedcat-harvest'",
			run->options.source);
	catalog_value_free(answer);
	return r;
}

static int open_named(struct node_ingest *run)
{
	int r = run->options.expects_source ? check_saved(run) : 0;

	if (r == 0 && !run->is_dry)
		r = node_ingest_waiting_move(run->given, run->client, run->options.source);
	if (r != 0)
		return r;
	run->changes = catalog_map_of("name", catalog_value_new_string(run->options.source));
	catalog_map_optional(&run->changes, "prefix",
			     node_ingest_given_value(run->given, "prefix"));
	r = complete(run);
	run->is_unattended = node_source_is_kind(run->settings, "config") ||
			     node_source_is_automatic(run->settings);
	if (catalog_value_get(run->settings, "rebuilt") != NULL)
		catalog_map_optional(&run->changes, "reviewed",
				     node_ingest_given_value(run->given, "reviewed"));
	if (r == 0 && node_source_is_kind(run->settings, "config") &&
	    node_ingest_given_find(run->given, "public private") != NULL)
		r = node_error_set(&run->error, -EPERM, NODE_SOURCE_IS_SECTION,
				   run->options.source);
	return r;
}

/* Make run->settings, unless the input has whole listings or its first file cannot be read. */
static int open_source(struct node_ingest_planning *p)
{
	struct node_ingest *run = p->survey.run;
	int r = run->options.source != NULL ? open_named(run) : 0;

	run->is_unattended |= run->options.source == NULL;
	if (r == 0 && run->is_unattended)
		r = node_ingest_automatic_select(p);
	return r != 0 || run->settings != NULL || run->changes == NULL ? r : complete(run);
}

int node_ingest_planning_decide(struct node_ingest *run)
{
	struct node_ingest_planning p = {.survey.run = run, .answers = catalog_map_new()};
	int r;

	run->reading.has_several_tables = run->input->word_count > 1;
	r = open_source(&p);
	if (r == 0 && run->settings != NULL)
		r = node_ingest_given_defaults(run->given, run->settings, &run->changes);
	if (r == 0 && run->settings != NULL)
		r = decide_layout(&p);
	catalog_value_free(p.answers);
	catalog_value_free(p.plan);
	node_ingest_survey_close(&p.survey);
	catalog_map_drop(&run->omitted);
	if (r != 0 || run->settings == NULL)
		return r;
	run->options.prefix = catalog_value_get_text(run->settings, "prefix");
	catalog_map_text(&run->changes, "prefix", run->options.prefix);
	catalog_map_text(&run->changes, "salt", catalog_value_get_text(run->settings, "salt"));
	catalog_map_text(&run->changes, "kind", catalog_value_get_text(run->settings, "kind"));
	if (run->has_opaque_ids)
		catalog_map_bool(&run->changes, "has_opaque_ids", true);
	run->reading.map_count = 0;
	if (run->changes == NULL || node_layout_apply(catalog_value_get(run->settings, "layout"),
						      &run->storage, &run->reading) != 0)
		return node_ingest_state_no_memory(run);
	return 0;
}
