#include "node/answer/publishing/known_file.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/source/evidence.h"
#include "node/source/source.h"
#include "node/source/layout.h"

/* A plain prefix has no stored rows, so the first records are looked up by id. */
#define FIRST_MAX   20
#define MATCHES_MIN 3

struct check {
	const struct node_known_file_input *input;
	const char *salt; /* NULL: no source withholds anything */
	const struct catalog_value *removed;
	size_t file;
	struct node_source_evidence *first;
	char ids[FIRST_MAX][CATALOG_ID_BYTES_MAX + 1];
	size_t id_count;
	struct node_error *error;
};

/* One pass over a file. */
struct survey {
	struct check *check;
	const struct catalog_value *source; /* whose layout applies; NULL: the run's options */
	struct node_source_evidence *evidence;
	struct node_source_description facts;
	struct catalog_value *description;
	bool has_exports, has_others; /* valid records that fedcat wrote, or did not */
	bool is_readable;
};

/* --- sources ---------------------------------------------------------------------------------- */

static bool lacks_mapping(const struct check *check, const struct catalog_value *source)
{
	const char *stored = catalog_value_get_text(catalog_value_get(source, "layout"), "mapping");
	const char *given = check->input->options->mapping;

	return stored[0] != '\0' && (given == NULL || strcmp(given, stored) != 0);
}

static bool withholds_cells(const struct catalog_value *source)
{
	const struct catalog_value *result = catalog_value_get(source, "result");

	return node_layout_withholds(catalog_value_get(source, "layout")) ||
	       catalog_value_count(catalog_value_get(result, "new_columns")) > 0;
}

static bool is_rebuilt(const struct catalog_value *source)
{
	return catalog_value_get(source, "rebuilt") != NULL;
}

static bool withholds(const struct check *check, const struct catalog_value *source)
{
	const struct catalog_value *section = check->input->section;

	/* Sections may divide a portal among themselves, and one that has run is a source itself.
	 */
	if (section != NULL &&
	    (node_source_is_kind(source, "config") || catalog_value_get_bool(section, "has_run")))
		return false;
	return lacks_mapping(check, source) || withholds_cells(source) || is_rebuilt(source);
}

/* Whether a table has the source's headings, or at least one that the source omits. */
static bool has_columns(const struct catalog_value *source, const struct catalog_value *description)
{
	const struct catalog_value *layout = catalog_value_get(source, "layout");
	const struct catalog_value *columns = catalog_value_get(description, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *target = node_layout_target(
			layout, catalog_value_get_text(catalog_value_at(columns, i, NULL), "key"));

		if (target != NULL && strcmp(target, "omit") == 0)
			return true;
	}
	return node_layout_match(layout, description) >= NODE_LAYOUT_MATCH_MIN;
}

/* --- reading ---------------------------------------------------------------------------------- */

static bool may_be_table(const struct catalog_value *description)
{
	return catalog_one_of_words(catalog_value_get_text(description, "format"),
				    "csv workbook objects yaml html readme odcs");
}

/* A node_reader_read_each. */
static int sample(void *arg, const struct catalog_reader_record *record,
		  const struct catalog_value *repairs)
{
	struct survey *survey = arg;
	struct check *check = survey->check;
	int r = node_source_evidence_add(survey->evidence, record);

	(void)repairs;
	survey->has_exports |= record->is_export;
	survey->has_others |= !record->is_export && record->encoded.len > 0;
	if (r == 0 && survey->source == NULL && check->id_count < FIRST_MAX && record->id != NULL &&
	    record->encoded.len > 0 && catalog_id_check(record->id) == 0) {
		memcpy(check->ids[check->id_count++], record->id, strlen(record->id) + 1);
		r = node_source_evidence_add(check->first, record);
	}
	if (r != 0)
		return r;
	if (check->salt == NULL || record->is_stated)
		return check->id_count == FIRST_MAX ? -ECANCELED : 0;
	/* The columns of a table are described after its rows. */
	return node_source_evidence_count(survey->evidence) == NODE_SOURCE_EVIDENCE_RECORDS_MAX &&
			       (survey->source != NULL || !may_be_table(survey->facts.map))
		       ? -ECANCELED
		       : 0;
}

/* The reader's option is_published. */
static int accept_table(void *arg, const struct catalog_reader_record *record)
{
	(void)arg;
	(void)record;
	return 1;
}

static int survey_read(struct survey *survey, const char *salt)
{
	const struct check *check = survey->check;
	const struct node_known_file_input *input = check->input;
	struct catalog_reader_options options = *input->options;
	struct node_layout_options storage = {0};
	int r = node_source_evidence_new(salt, &survey->evidence);

	options.leave_out = 0;
	options.is_published = accept_table;
	options.described = node_source_description_add;
	options.described_arg = &survey->facts;
	if (r == 0 && survey->source != NULL) {
		options.mapping = NULL;
		r = node_layout_apply(catalog_value_get(survey->source, "layout"), &storage,
				      &options);
	}
	if (r == 0)
		r = input->read(input->arg, check->file, &options, sample, survey, check->error);
	node_layout_options_close(&storage);
	survey->is_readable = r == 0 || r == -ECANCELED;
	survey->description = node_source_description_take(&survey->facts);
	if (survey->description == NULL)
		return -ENOMEM;
	/* After these errors, the run might read further.  It reports the others itself. */
	return r == -ENOMEM || r == -EINTR || r == -ENOSPC || r == -EIO || r == -ETIMEDOUT ||
			       (r == -ECHILD && survey->source == NULL)
		       ? r
		       : 0;
}

static void survey_close(struct survey *survey)
{
	node_source_evidence_free(survey->evidence);
	catalog_value_free(survey->description);
}

/* --- a forgotten source ----------------------------------------------------------------------- */

/* Returns 1 if the records are the source's, 0, or an error.  If the file is known to have the
 * source's structure, one of its rows is enough. */
static int is_from(const struct survey *survey, const struct catalog_value *source, bool is_alike)
{
	const struct check *check = survey->check;
	struct node_source_evidence *evidence = survey->evidence;
	int r;

	if (node_source_evidence_count(evidence) == 0)
		return 0;
	/* A source that was rebuilt after the loss of the store has no rows. */
	node_source_evidence_begin(evidence, catalog_value_get_text(source, "prefix"),
				   is_rebuilt(source), false);
	r = node_published_rows(check->input->ask, check->input->arg, source,
				node_source_evidence_compare, evidence, check->error);
	if (r != 0)
		return r;
	return node_source_evidence_score(evidence) > 0 ||
	       (is_alike && node_source_evidence_matches(evidence) > 0);
}

static int check_source(const struct survey *plain, const struct catalog_value *source)
{
	const struct check *check = plain->check;
	const char *name = catalog_value_get_text(source, "name");
	struct survey own = {.check = plain->check, .source = source};
	bool is_alike = has_columns(source, plain->description);
	int r = 0;

	/* A mapping or layout may give the records other titles. */
	if (is_alike || lacks_mapping(check, source) || check->input->options->mapping != NULL) {
		r = survey_read(&own, catalog_value_get_text(source, "salt"));
		if (r == 0)
			r = is_from(&own, source, true);
	}
	if (r == 0 && (own.is_readable || withholds_cells(source) || is_rebuilt(source) ||
		       may_be_table(plain->description)))
		r = is_from(plain, source, is_alike);
	survey_close(&own);
	if (r <= 0)
		return r;
	return node_error_set(check->error, -EPERM,
			      "%.200s updates the source \"%s\"; nothing was published; %s%s",
			      check->input->names[check->file], name,
			      check->input->section != NULL
				      ? "replace the section with: fedcat source set --url URL "
			      : check->input->is_http ? "add the parameter source="
						      : "add --source ",
			      name);
}

static int check_removed(const struct survey *plain, const struct catalog_value *source)
{
	const struct check *check = plain->check;
	int r = is_from(plain, source, false);

	if (r <= 0)
		return r == -EPERM ? 0 : r; /* another source has taken over its prefix */
	return node_error_set(
		check->error, -EPERM,
		"%.200s belongs to the removed source \"%s\", which withheld columns or rows; "
		"nothing was published; create the source again%s",
		check->input->names[check->file], catalog_value_get_text(source, "name"),
		check->input->is_http ? "" : " with --source, or add --yes to publish them");
}

static int check_file(struct check *check, const struct catalog_value *sources)
{
	struct survey plain = {.check = check};
	int r = survey_read(&plain, check->salt != NULL ? check->salt : "");
	bool is_export = plain.has_exports && !plain.has_others;

	for (size_t i = 0; r == 0 && !is_export && i < catalog_value_count(sources); i++)
		if (withholds(check, catalog_value_at(sources, i, NULL)))
			r = check_source(&plain, catalog_value_at(sources, i, NULL));
	for (size_t i = 0; r == 0 && !is_export && i < catalog_value_count(check->removed); i++)
		r = check_removed(&plain, catalog_value_at(check->removed, i, NULL));
	survey_close(&plain);
	return r;
}

/* --- a forgotten prefix ----------------------------------------------------------------------- */

/* Compare the first records with the listings that have their ids under a prefix.  Returns the
 * number of these listings, or an error. */
static int compare_first(struct check *check, const char *prefix)
{
	struct catalog_value *request = catalog_map_of("op", catalog_value_new_string("compare"));
	struct catalog_value *items = catalog_value_new_list(), *answer = NULL;
	const struct catalog_value *results;
	char room[CATALOG_ID_BYTES_MAX + 1];
	int r = 0, listed = 0;

	for (size_t i = 0; i < check->id_count; i++) {
		const char *id = catalog_prefix_apply(prefix, check->ids[i], room);

		catalog_map_push(&r, items, catalog_map_of("id", catalog_value_new_string(id)));
	}
	catalog_map_value(&request, "items", items);
	if (r != 0)
		catalog_map_drop(&request);
	r = check->input->ask(check->input->arg, request, &answer, check->error);
	results = catalog_value_get(answer, "results");
	node_source_evidence_begin(check->first, prefix, false, true);
	for (size_t i = 0; r == 0 && i < catalog_value_count(results); i++) {
		const struct catalog_value *result = catalog_value_at(results, i, NULL);
		const struct catalog_value *old = catalog_value_get(result, "old");

		listed += old != NULL;
		if (old != NULL)
			r = node_source_evidence_compare_title(check->first, old);
	}
	catalog_value_free(answer);
	return r != 0 ? r : listed;
}

static int check_prefixes(struct check *check, const struct catalog_value *sources)
{
	int r = compare_first(check, "");

	if (r != 0) /* the input has been published without a prefix too */
		return r < 0 ? r : 0;
	for (size_t i = 0; i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		const char *prefix = catalog_value_get_text(source, "prefix");
		bool is_named =
			node_source_is_named(source) && !node_source_is_kind(source, "config");
		const char *option = is_named ? "--source " : "--prefix ";
		int matches;

		if ((r = compare_first(check, prefix)) < 0)
			return r;
		matches = node_source_evidence_matches(check->first);
		if (matches < MATCHES_MIN || 2 * matches <= r)
			continue;
		if (check->input->is_http)
			option = is_named ? "the parameter source=" : "to each id ";
		return node_error_set(
			check->error, -EPERM,
			"datasets with the same titles are already listed with the id prefix "
			"\"%.100s\"; add %s%.100s to update them%s",
			prefix, option, is_named ? catalog_value_get_text(source, "name") : prefix,
			check->input->is_http ? "" : ", or --yes to list them a second time");
	}
	return 0;
}

int node_known_file_check(const struct node_known_file_input *input,
			  const struct catalog_value *sources, struct node_error *ret_error)
{
	struct check check = {.input = input, .error = ret_error};
	bool checks_prefix = false;
	int r;

	if (input->removed != NULL && !catalog_value_get_bool(input->section, "has_run")) {
		check.removed = input->removed;
		check.salt = catalog_value_get_text(catalog_value_first(check.removed), "salt");
	}
	for (size_t i = 0; i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);

		if (withholds(&check, source))
			check.salt = catalog_value_get_text(source, "salt");
		if (catalog_value_get_text(source, "prefix")[0] != '\0')
			checks_prefix = input->checks_prefix;
	}
	if (check.salt == NULL && !checks_prefix)
		return 0;
	r = node_source_evidence_new("", &check.first);
	for (; r == 0 && check.file < input->count &&
	       (check.salt != NULL || check.id_count < FIRST_MAX);
	     check.file++)
		r = check_file(&check, sources);
	if (r == 0 && checks_prefix && check.id_count >= MATCHES_MIN)
		r = check_prefixes(&check, sources);
	node_source_evidence_free(check.first);
	return r == -ENOMEM ? node_error_set(ret_error, r, "out of memory") : r;
}
