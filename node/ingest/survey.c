#include "node/ingest/survey.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/compare.h"
#include "node/ingest/belonging.h"
#include "node/ingest/read.h"
#include "node/source/source.h"

/* A node_reader_read_each. */
static int on_record(void *run, const struct catalog_reader_record *record,
		     const struct catalog_value *repairs)
{
	(void)record;
	(void)repairs;
	return node_ingest_state_is_interrupted(run) ? -EINTR : 0;
}

static bool reuse(struct node_ingest_survey *survey)
{
	bool is_same =
		survey->earlier != NULL &&
		catalog_value_equal(catalog_value_get(survey->earlier, "layout"), survey->layout);

	if (is_same) {
		catalog_value_free(survey->description);
		survey->description = catalog_value_take(survey->earlier, "description");
	}
	catalog_map_drop(&survey->earlier);
	return is_same && survey->description != NULL;
}

int node_ingest_survey_describe(struct node_ingest_survey *survey, bool uses_saved_maps)
{
	struct node_ingest *run = survey->run;
	struct catalog_reader_options options = run->reading;
	struct node_survey *pass = &survey->pass;
	int r;

	node_ingest_read_surveyor(run, pass);
	pass->file = SIZE_MAX;
	pass->keeps_maps = uses_saved_maps;
	pass->samples_max = NODE_COMPARE_ITEMS_MAX - 1; /* a record may add two */
	if (pass->samples != NULL)
		pass->salt = catalog_value_get_text(run->settings, "salt");
	if (!uses_saved_maps && pass->samples == NULL && pass->evidence == NULL && reuse(survey))
		return 0;
	if (!uses_saved_maps)
		options.map_count = 0;
	if (run->is_unattended) { /* nobody confirms that a table is a list of datasets */
		options.is_published = node_ingest_read_is_published;
		options.is_published_arg = run;
	}
	run->only_describes = pass->samples == NULL && pass->evidence == NULL;
	r = node_survey_run(pass, &options, survey->layout, on_record, run, &survey->description);
	run->only_describes = false;
	if (r == 0 && node_ingest_state_is_interrupted(run)) /* after the last record */
		return -EINTR;
	return r;
}

/* The rows of an automatic source may have opaque ids, so they are recognised by their content. */
static int count_adopted(struct node_ingest_survey *survey, const struct catalog_value *source)
{
	int r;

	if (!node_source_is_automatic(source))
		return source == NULL || node_source_is_kind(source, "prefix")
			       ? node_recognise_adoption(&survey->pass,
							 catalog_value_get_text(source, "prefix"))
			       : 0;
	r = node_recognise_score(&survey->pass, source, (struct node_source_evidence_target){0});
	return r <= 0 ? r : (int)node_source_evidence_matches(survey->pass.evidence);
}

int node_ingest_survey_adopt(struct node_ingest_survey *survey)
{
	struct node_ingest *run = survey->run;
	const char *given = node_ingest_given_value(run->given, "prefix");
	struct catalog_value *answer = NULL;
	int r = node_ingest_state_sources(run, NULL, &answer);
	const struct catalog_value *sources = catalog_value_get(answer, "sources");

	for (size_t i = 0; r >= 0 && i <= catalog_value_count(sources); i++) {
		const struct catalog_value *source =
			i > 0 ? catalog_value_at(sources, i - 1, NULL) : NULL;
		const char *prefix = catalog_value_get_text(source, "prefix");

		if ((given != NULL && strcmp(given, prefix) != 0) ||
		    (r = count_adopted(survey, source)) <= 0 || r < (int)survey->adopts ||
		    (r == (int)survey->adopts && !node_source_is_automatic(source)))
			continue;
		survey->adopts = (size_t)r;
		catalog_map_text(&run->changes, "prefix", prefix);
		catalog_map_drop(&survey->automatic);
		if (node_source_is_automatic(source))
			survey->automatic = catalog_value_clone(source);
	}
	if (r >= 0 && survey->adopts == 0 && given == NULL &&
	    (r = node_recognise_lost(&survey->pass)) > 0)
		catalog_map_text(&run->changes, "prefix", "");
	catalog_value_free(answer);
	return r < 0 ? r : 0;
}

int node_ingest_survey_adopt_chosen(struct node_ingest_survey *survey, bool is_readable)
{
	struct node_ingest *run = survey->run;
	struct node_ingest_belonging belonging = {.run = run};
	struct catalog_value *answer = NULL;
	struct node_error error = run->error;
	int r = node_ingest_state_sources(run, NULL, &answer);

	belonging.sources = catalog_value_get(answer, "sources");
	if (r == 0 && (r = node_ingest_belonging_glance(&belonging, false)) == 0 &&
	    belonging.found == NULL)
		r = node_ingest_belonging_search(&belonging, survey->description, is_readable);
	if (r == 0 && belonging.needs_its_layout) {
		survey->adopts = 1;
		catalog_map_text(&run->changes, "prefix", run->options.prefix);
		if ((survey->automatic = catalog_value_clone(belonging.found)) == NULL)
			r = node_ingest_state_no_memory(run);
	}
	if (r == 0 || r == -EPERM) { /* a person confirms the layout of a named source */
		run->error = error;
		run->remedy = NULL;
		r = 0;
	}
	node_ingest_belonging_close(&belonging);
	catalog_value_free(answer);
	return r;
}

int node_ingest_survey_fail(const struct node_ingest_survey *survey, int r)
{
	struct node_error cause = survey->run->error;

	return node_error_set(&survey->run->error, r, "%.400s; nothing was changed", cause.text);
}

int node_ingest_survey_check_omissions(const struct node_ingest_survey *survey,
				       const struct catalog_value *known)
{
	const struct catalog_value *columns = catalog_value_get(survey->description, "columns");
	/* The names in a data contract are its own. */
	const struct catalog_value *omitted =
		catalog_value_get(catalog_value_first(columns), "grant") == NULL
			? survey->run->omitted
			: NULL;
	struct catalog_value *all = known != NULL ? catalog_value_clone(known) : catalog_map_new();
	bool is_table = catalog_value_count(columns) > 0;
	const char *map, *key;

	for (size_t i = 0; i < catalog_value_count(omitted); i++) {
		const struct catalog_value *target = catalog_value_at(omitted, i, &key);

		node_plan_answers_put(&all, "columns", key, catalog_value_clone(target));
	}
	if (all == NULL)
		return node_ingest_state_no_memory(survey->run);
	map = node_ingest_given_unmatched(survey->run->given, all, survey->description);
	catalog_value_free(all);
	if (map == NULL)
		return 0;
	return node_error_set(&survey->run->error, -EPERM,
			      "--map \"%.100s\" matches no column, so nothing was published; %s",
			      map,
			      is_table ? "correct or remove it"
				       : "the input is not a table; for JSON, use --mapping");
}

/* Add the omissions and the restricting meanings of another layout.  Returns 0, -ENOMEM. */
static int add_restrictions(struct catalog_value *map, const struct catalog_value *from)
{
	struct node_layout layout, other;
	int r;

	node_layout_codec_decode(map, &layout);
	node_layout_codec_decode(from, &other);
	for (const struct node_layout_column *c = other.columns; c != NULL; c = c->next) {
		struct node_layout_column *column = node_layout_column(&layout, c->key);

		if (column->target[0] != '\0' &&
		    (strcmp(c->target, "omit") != 0 || c->is[NODE_LAYOUT_EMPTY]))
			continue;
		column->target = c->target;
		column->heading = c->heading;
		column->is[NODE_LAYOUT_EMPTY] = c->is[NODE_LAYOUT_EMPTY];
	}
	r = node_layout_codec_store(&layout, map);
	r = r != 0 ? r : other.error;
	node_layout_close(&other);
	return r != 0 ? r : node_layout_keep_meanings(map, from);
}

int node_ingest_survey_similar(const struct node_ingest_survey *survey,
			       struct catalog_value **ret_layout)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *sources, *best = NULL;
	unsigned least = NODE_LAYOUT_MATCH_MIN;
	int r = node_ingest_state_sources(survey->run, NULL, &answer), lack = 0;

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
	*ret_layout = catalog_map_check(&lack, node_ingest_given_copy(best, "layout"));
	for (size_t i = 0; lack == 0 && i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		const struct catalog_value *layout = catalog_value_get(source, "layout");

		if (source != best &&
		    node_layout_match(layout, survey->description) >= NODE_LAYOUT_MATCH_MIN)
			lack = add_restrictions(*ret_layout, layout);
	}
	catalog_value_free(answer);
	return r != 0 || lack == 0 ? r : node_ingest_state_no_memory(survey->run);
}

void node_ingest_survey_close(struct node_ingest_survey *survey)
{
	catalog_value_free(survey->layout);
	catalog_value_free(survey->description);
	catalog_value_free(survey->automatic);
	catalog_value_free(survey->earlier);
	catalog_value_free(survey->pass.samples);
	catalog_value_free(survey->pass.unpublished);
	catalog_value_free(survey->pass.cells);
	catalog_value_free(survey->pass.fees);
	node_source_evidence_free(survey->pass.evidence);
}
