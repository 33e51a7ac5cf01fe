#include "tools/command/publish/survey.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "node/answer/compare.h"
#include "node/source/source.h"
#include "tools/command/interrupt.h"
#include "tools/command/publish/source_options.h"

/* A node_reader_read_each.  An input without columns need not be described any further. */
static int on_record(void *arg, const struct catalog_reader_record *record,
		     const struct catalog_value *repairs)
{
	const struct tools_survey *survey = arg;
	const struct catalog_value *facts = survey->pass.facts.map;

	(void)record;
	(void)repairs;
	if (tools_interrupt_came())
		return -EINTR;
	return survey->pass.samples == NULL && survey->run->call->word_count == 1 &&
			       catalog_value_get_text(facts, "format")[0] != '\0' &&
			       !node_survey_may_be_table(facts)
		       ? -ECANCELED
		       : 0;
}

int tools_survey_describe(struct tools_survey *survey, bool uses_saved_maps)
{
	struct catalog_reader_options options = *survey->options;
	struct node_survey *pass = &survey->pass;
	int r;

	tools_publish_read_surveyor(survey->run, pass);
	pass->file = SIZE_MAX;
	pass->keeps_maps = uses_saved_maps;
	pass->samples_max = NODE_COMPARE_ITEMS_MAX - 1; /* a record may add two */
	if (pass->samples != NULL)
		pass->salt = catalog_value_get_text(survey->run->named->settings, "salt");
	if (!uses_saved_maps)
		options.map_count = 0;
	survey->run->only_describes = pass->samples == NULL && pass->evidence == NULL;
	r = node_survey_run(pass, &options, survey->layout, on_record, survey,
			    &survey->description);
	survey->run->only_describes = false;
	if (r == 0 && tools_interrupt_came()) /* after the last record */
		return -EINTR;
	return r == -ECANCELED ? 0 : r;
}

int tools_survey_adopt(struct tools_survey *survey)
{
	struct tools_publish_run *run = survey->run;
	const char *given = tools_call_option(run->call, "prefix");
	struct catalog_value *request = tools_call_request("source-list"), *answer = NULL;
	const struct catalog_value *sources;
	int r;

	catalog_map_bool(&request, "counts", false);
	r = node_client_call(run->client, request, &answer, &run->error);
	sources = catalog_value_get(answer, "sources");
	for (size_t i = 0; r >= 0 && i <= catalog_value_count(sources); i++) {
		const struct catalog_value *source =
			i > 0 ? catalog_value_at(sources, i - 1, NULL) : NULL;
		const char *prefix = catalog_value_get_text(source, "prefix");

		if ((given == NULL || strcmp(given, prefix) == 0) &&
		    (source == NULL || node_source_is_kind(source, "prefix")) &&
		    (r = node_recognise_adoption(&survey->pass, prefix)) > (int)survey->adopts) {
			survey->adopts = (size_t)r;
			catalog_map_text(&run->named->changes, "prefix", prefix);
		}
	}
	catalog_value_free(answer);
	return r >= 0 ? 0 : tools_call_fail_code(run->call, r, &run->error);
}

int tools_survey_fail(const struct tools_survey *survey, int r)
{
	struct node_error error;

	if (r == -EINTR)
		return tools_call_fail(survey->run->call, TOOLS_EXIT_INTERRUPTED,
				       "interrupted: nothing was changed");
	(void)node_error_set(&error, r, "%.400s; nothing was changed", survey->run->error.text);
	return tools_call_fail_code(survey->run->call, r, &error);
}

/* A mistyped omission would publish the column. */
int tools_survey_check_omissions(const struct tools_survey *survey,
				 const struct catalog_value *stored)
{
	const struct tools_call *call = survey->run->call;
	const char *map = tools_source_options_unmatched(call, stored, survey->description);

	return map == NULL
		       ? 0
		       : tools_call_fail(
				 call, TOOLS_EXIT_REFUSED,
				 "--map \"%.100s\" matches no column, so nothing was published; %s",
				 map,
				 catalog_value_count(
					 catalog_value_get(survey->description, "columns")) > 0
					 ? "correct or remove it"
					 : "the input is not a table; for JSON, use --mapping");
}

/* A run saves its source before it reads the input, which would end the hold of check_saved().
 * The first manual run of a [harvest] section therefore checks that the input is readable.  Every
 * run checks the omissions, because a section publishes all other columns. */
int tools_survey_check_readable(struct tools_publish_run *run,
				const struct catalog_reader_options *options)
{
	struct tools_survey survey = {
		.run = run, .options = options, .layout = catalog_value_new_map()};
	int r = tools_survey_describe(&survey, true);
	int status = r == 0 ? tools_survey_check_omissions(&survey, NULL)
			    : tools_survey_fail(&survey, r);

	catalog_value_free(survey.layout);
	catalog_value_free(survey.description);
	return status;
}

/* The saved omissions as a layout; NULL when out of memory. */
static struct catalog_value *saved_omissions(const struct catalog_reader_options *options,
					     size_t saved_count)
{
	struct catalog_value *layout = catalog_value_new_map();

	for (size_t i = 0; layout != NULL && i < saved_count; i++) {
		const char *equals = strrchr(options->maps[i], '=');
		char heading[1024];

		if (equals == NULL || !catalog_one_of_words(equals + 1, "omit none visibility"))
			continue;
		(void)snprintf(heading, sizeof heading, "%.*s", (int)(equals - options->maps[i]),
			       options->maps[i]);
		if (node_layout_set_column(layout, heading, "omit") != 0)
			catalog_map_drop(&layout);
	}
	return layout;
}

int tools_survey_check_plain(struct tools_publish_run *run,
			     const struct catalog_reader_options *options, size_t saved_count)
{
	struct tools_survey survey = {.run = run, .options = options};
	struct catalog_value *saved;
	const struct catalog_value *first;
	int status = 0, r;

	if (tools_source_options_unmatched(run->call, NULL, NULL) == NULL)
		return 0;
	survey.layout = catalog_value_new_map();
	saved = saved_omissions(options, saved_count);
	r = tools_survey_describe(&survey, true); /* the run reports an input that cannot be read */
	first = catalog_value_first(catalog_value_get(survey.description, "columns"));
	if (saved == NULL)
		status = tools_call_fail(run->call, TOOLS_EXIT_FAILED, "out of memory");
	else if (r == 0 || first != NULL)
		status = tools_survey_check_omissions(
			&survey, catalog_value_get(first, "grant") != NULL ? NULL : saved);
	catalog_value_free(saved);
	catalog_value_free(survey.layout);
	catalog_value_free(survey.description);
	return status;
}
