/* node/ingest/automatic.c - selects the source of a run that names none.
 *
 * A run without --source uses an *automatic source*: the one whose rows its input has
 * (belonging.c), or else a new one.  A new source takes the proposed layout (proposal.h), and only
 * restrictions from similar sources.  Later runs treat it as a named one.  A [harvest] section has
 * its own name, but gets its first layout in the same way.
 *
 * For example, `fedcat publish may.csv --map Customer=extra` creates a source that publishes the
 * column "Customer".  june.csv has most of the same rows, and so gets that choice too.  sold.csv
 * has other rows, so its new source omits the column.
 *
 * The setting `input` says what is known about a source's files:
 *
 *   name         the digest of their last name
 *   headings     the digest of their headings, if they have different columns
 *   renumbered   rows have changed their identifiers, so records are matched by their content
 *   shared       it has several lists, and no choices.  The number of sources is limited, so a
 *                member that has many shares one among all new inputs with the same headings
 *   continues    the sources whose missing listings are its own. Files with different columns have
 *                the *union* of their layouts, in which no column can be missed.  So if their
 *                headings change, their rows pass to a new source that keeps the decisions.  So do
 *                those of a table that becomes a file without columns, and the reverse
 *
 * Sources of 0.11.0 and earlier lack that setting, and may have several lists too.
 *
 * Invariants
 * - A choice is never stored in a source that is known to have several lists.  The input leaves it
 *   for a new source with the same layout.
 * - A table that does not look like a list of datasets is refused, unless it was published before.
 */
#include "node/ingest/automatic.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/digest.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "node/ingest/belonging.h"
#include "node/ingest/encoding.h"
#include "node/ingest/read.h"
#include "node/source/plan/on_request.h"
#include "node/source/plan/shape.h"
#include "node/source/source.h"

constexpr size_t SOURCES_MANY = 50; /* automatic ones; further inputs share theirs if they can */

/* --- describing ------------------------------------------------------------------------------- */

/* Whether a source whose rows may pass to this run has listings without identifiers. */
static bool has_opaque_ids(const struct node_ingest *run, const struct catalog_value *sources)
{
	const char *prefix = run->settings != NULL ? catalog_value_get_text(run->settings, "prefix")
						   : run->options.prefix;

	for (size_t i = 0; i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);

		if (catalog_value_get_bool(source, "has_opaque_ids") &&
		    strcmp(catalog_value_get_text(source, "prefix"), prefix) == 0)
			return true;
	}
	return false;
}

static int check_other_sources(struct node_ingest *run, const struct catalog_value *answer)
{
	struct node_recognise_run input = {
		.names = run->input->words,
		.count = run->input->word_count,
		.options = &run->reading,
		.section = run->settings,
		.sources = catalog_value_get(answer, "sources"),
		.removed = run->options.yes ? NULL : catalog_value_get(answer, "removed"),
		.is_http = run->options.caller == NODE_INGEST_BY_HTTP,
		.checks_prefix = run->options.prefix[0] == '\0' && !run->options.yes};
	struct node_survey survey = {0};

	run->has_opaque_ids = has_opaque_ids(run, input.sources);
	node_ingest_read_surveyor(run, &survey);
	return node_recognise_check(survey, &input);
}

/* A catalog_reader_noted.  The run reads with a closed layout, and so has no guesses to report. */
static void keep_guess(void *arg, const struct catalog_reader_note *note)
{
	const char *code = note->code != NULL && note->code[0] != '\0' ? note->code : NULL;
	struct node_ingest *run = arg;
	struct catalog_value *guess;

	if (strcmp(note->kind, "column") != 0 || (code != NULL && strcmp(code, "guessed") != 0))
		return;
	guess = catalog_map_of("file", catalog_value_new_string(run->part->given));
	catalog_map_text(&guess, "name", note->name);
	catalog_map_text(&guess, "text", note->text);
	catalog_map_optional(&guess, "code", code);
	(void)catalog_map_append(&guess, run->guesses); /* it is only a note */
}

/* The state of node_ingest_automatic_select(). */
struct selection {
	struct node_ingest_survey *survey;
	struct node_ingest_belonging belonging;
	bool *tables; /* for each file, whether it may be one */
	bool is_native, is_described;
	char headings[CATALOG_HASH_HEX_BYTES]; /* the digest of the described ones */
};

static int read_formats(struct selection *s)
{
	memset(s->tables, 0, s->survey->run->input->count * sizeof *s->tables);
	return node_ingest_read_formats(s->survey->run, s->tables, &s->is_native);
}

static bool has_table(const struct selection *s)
{
	for (size_t i = 0; i < s->survey->run->input->count; i++)
		if (s->tables[i])
			return true;
	return false;
}

/* If the headings suggest a title column, add its mapping.  Returns 1 then, 0, or -ENOMEM. */
static int map_title(struct node_ingest_survey *survey)
{
	struct node_ingest *run = survey->run;
	struct catalog_value *layout = catalog_map_new();
	int r = layout != NULL ? node_shape_suggest_title(layout, survey->description) : -ENOMEM;
	const char *key;

	if (r == 1) {
		const struct catalog_value *target =
			catalog_value_at(catalog_value_get(layout, "columns"), 0, &key);

		(void)snprintf(run->title_map, sizeof run->title_map, "%s=%s", key,
			       catalog_value_text(target)); /* it fits */
		run->columns.maps[run->reading.map_count++] = run->title_map;
	}
	catalog_value_free(layout);
	return r;
}

/* Describe the input with the options of a layout, which may be NULL.  Only the tables are read,
 * unless a section has never run: saving it would end the hold of a lost store, so all of its input
 * must be readable. */
static int describe(struct selection *s, const struct catalog_value *layout)
{
	struct node_ingest_survey *survey = s->survey;
	struct node_ingest *run = survey->run;
	int r;

	catalog_value_free(survey->layout);
	catalog_value_free(run->guesses);
	survey->layout = node_ingest_belonging_options(run, layout);
	run->guesses = catalog_value_new_list();
	if (survey->layout == NULL || run->guesses == NULL)
		return node_ingest_state_no_memory(run);
	if (run->settings == NULL || catalog_value_get_bool(run->settings, "has_run") ||
	    run->options.caller == NODE_INGEST_BY_HARVEST)
		run->tables = s->tables;
	run->reading.noted = keep_guess;
	run->reading.noted_arg = run;
	run->reading.map_count = run->columns.count;
	r = node_ingest_survey_describe(survey, true);
	if (r == -EBADMSG && map_title(survey) == 1)
		r = node_ingest_survey_describe(survey, true);
	run->reading.noted = NULL;
	run->tables = NULL;
	s->is_described = true;
	return r;
}

/* Whether the error of describe() concerns one file, and not the run. */
static bool is_bad_file(const struct node_ingest *run, int r)
{
	return r < 0 && r != -ENOMEM && run->ending == NODE_INGEST_BAD_FILE;
}

/* Keep the saved mappings that only restrict, or none. */
static void drop_saved(struct node_ingest *run, bool keeps_restrictions)
{
	struct node_columns *all = &run->columns;
	size_t count = 0;

	for (size_t i = 0; i < all->count; i++)
		if (i >= run->saved_count ||
		    (keeps_restrictions &&
		     catalog_one_of_words(strrchr(all->maps[i], '=') + 1,
					  "omit none visibility accessRights")))
			all->maps[count++] = all->maps[i];
	run->saved_count -= all->count - count;
	run->reading.map_count = all->count = count;
}

/* Releases up to 0.11.0 saved mappings for the whole node.  A new source imports them if it adopts
 * listings that have no source, which were made with them.  Any other takes only restrictions. */
static int import_saved(struct selection *s)
{
	struct node_survey *pass = &s->survey->pass;
	int r;

	if (s->survey->run->saved_count == 0)
		return 0;
	pass->samples = catalog_value_new_map();
	r = pass->samples != NULL ? describe(s, NULL) : node_ingest_state_no_memory(s->survey->run);
	if (r == 0)
		r = node_recognise_adoption(pass, s->survey->run->options.prefix);
	catalog_map_drop(&pass->samples);
	if (r <= 0)
		drop_saved(s->survey->run, true);
	return r >= 0 || is_bad_file(s->survey->run, r) ? 0 : r;
}

/* How many of several files' tables lack a column.  -1 when out of memory. */
static int64_t count_lacking(const struct node_ingest_survey *survey, const char *key)
{
	struct catalog_value *column;
	int64_t count;

	if (!survey->run->reading.has_several_tables)
		return 0;
	if ((column = node_source_description_column(survey->description, key)) == NULL)
		return -1;
	count = catalog_value_get_int(survey->description, "tables", 0) -
		catalog_value_get_int(column, "repeats", 0) - 1;
	catalog_value_free(column);
	return count > 0 ? count : 0;
}

/* Hash the prefix and the described headings, as earlier releases did to name a source.  A map has
 * its keys in order, and each only once. */
static int hash_headings(struct selection *s)
{
	const struct catalog_value *columns = catalog_value_get(s->survey->description, "columns");
	struct node_ingest *run = s->survey->run;
	struct catalog_value *keys = catalog_value_new_map();
	struct catalog_buffer bytes = {0};
	int r = catalog_buffer_append(&bytes, run->options.prefix, strlen(run->options.prefix) + 1);

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key = catalog_value_get_text(catalog_value_at(columns, i, NULL), "key");
		int64_t lacking = count_lacking(s->survey, key);

		catalog_map_put(&r, keys, key,
				lacking >= 0 ? catalog_value_new_int(lacking) : NULL);
		run->reading.is_union |= lacking > 0;
	}
	if (r == 0 && (r = keys != NULL ? catalog_value_encode(keys, &bytes) : -ENOMEM) == 0)
		catalog_digest(bytes.bytes, bytes.len, s->headings);
	s->headings[NODE_SOURCE_AUTOMATIC_DIGITS] = '\0';
	catalog_buffer_close(&bytes);
	catalog_value_free(keys);
	return r == 0 ? 0 : node_ingest_state_no_memory(run);
}

/* --- selecting -------------------------------------------------------------------------------- */

static const struct catalog_value *input_of(const struct catalog_value *source)
{
	return catalog_value_get(source, "input");
}

bool node_ingest_automatic_needs_proposal(const struct catalog_value *layout)
{
	return !node_layout_is_closed(layout) ||
	       catalog_value_count(catalog_value_get(layout, "columns")) >=
		       NODE_SOURCE_DESCRIPTION_SCHEMA_MAX;
}

/* Whether the run has an option that its source would remember for all rows. */
static bool has_choice(const struct node_ingest *run)
{
	struct node_question_answer answer;

	for (size_t i = 0; node_ingest_given_answer(run->given, &i, &answer);)
		if (answer.kind != NODE_QUESTION_CHANGE && answer.kind != NODE_QUESTION_ROW &&
		    answer.kind != NODE_QUESTION_MISSING)
			return true;
	return node_ingest_given_find(run->given, "map default sheet heading-row group-by encoding "
						  "date-order lang mapping public private") != NULL;
}

/* Returns 1 if a source of an earlier release has more listings than its last input had, 0, or an
 * error. */
static int has_other_lists(struct node_ingest *run, const struct catalog_value *source)
{
	static const char *const keys[] = {"new", "changed", "unchanged", "held", "rejected"};
	struct catalog_value *request = node_ingest_state_request("source-list"), *answer = NULL;
	uint64_t count = 0;
	int r;

	catalog_map_text(&request, "name", catalog_value_get_text(source, "name"));
	r = node_client_call(run->client, request, &answer, &run->error);
	source = catalog_value_first(catalog_value_get(answer, "sources"));
	for (size_t i = 0; i < COUNT(keys); i++)
		count += catalog_value_get_count(
			catalog_value_get(catalog_value_get(source, "result"), "counts"), keys[i]);
	if (r == 0)
		r = catalog_value_get_count(source, "listings") > count;
	catalog_value_free(answer);
	return r;
}

/* Name a new source after the headings and the input, or the shared one after the headings. */
static void make_name(const struct selection *s, bool is_shared,
		      char ret_name[NODE_SOURCE_NAME_BYTES_MAX + 1])
{
	char text[3 * CATALOG_HASH_HEX_BYTES], hex[CATALOG_HASH_HEX_BYTES];

	for (size_t i = 0;; i++) {
		const struct catalog_value *taken;

		(void)snprintf(text, sizeof text, "%s %s %zu", s->headings,
			       is_shared ? "" : s->belonging.name, i); /* it fits */
		catalog_digest(text, strlen(text), hex);
		(void)snprintf(ret_name, NODE_SOURCE_NAME_BYTES_MAX + 1,
			       NODE_SOURCE_AUTOMATIC "%.*s", NODE_SOURCE_AUTOMATIC_DIGITS, hex);
		taken = catalog_values_find(s->belonging.sources, "name", ret_name);
		if (taken == NULL ||
		    (is_shared && catalog_value_count(catalog_value_get(taken, "defaults")) == 0))
			return;
	}
}

/* Begin the changes of a source.  Takes input, its setting of that name. */
static int use(const struct selection *s, const char *name, struct catalog_value *input)
{
	struct node_ingest *run = s->survey->run;

	if (!catalog_value_get_bool(input, "shared"))
		catalog_map_text(&input, "name", s->belonging.name);
	if (run->reading.is_union)
		catalog_map_text(&input, "headings", s->headings);
	if (s->belonging.is_renumbered && !catalog_value_get_bool(input, "shared"))
		catalog_map_bool(&input, "renumbered", true);
	run->changes = catalog_map_of("input", input);
	catalog_map_text(&run->changes, "name", name);
	catalog_map_text(&run->changes, "prefix", run->options.prefix);
	return run->changes != NULL ? 0 : node_ingest_state_no_memory(run);
}

/* The default access of a similar list or of a file with the same name, if it restricts; or NULL.
 */
static const struct catalog_value *find_restriction(const struct selection *s)
{
	const struct node_ingest_input *input = s->survey->run->input;
	bool has_name = strcmp(input->list[0].path, "-") != 0;

	for (size_t i = 0; i < catalog_value_count(s->belonging.sources); i++) {
		const struct catalog_value *source =
			catalog_value_at(s->belonging.sources, i, NULL);

		if (node_on_request_is_default(source) &&
		    (node_layout_match(catalog_value_get(source, "layout"),
				       s->survey->description) >= NODE_LAYOUT_MATCH_MIN ||
		     (has_name && strcmp(catalog_value_get_text(input_of(source), "name"),
					 s->belonging.name) == 0)))
			return catalog_value_get(catalog_value_get(source, "defaults"),
						 "accessRights");
	}
	return NULL;
}

/* Select the source of an input that belongs to none. */
static int use_new(const struct selection *s)
{
	const struct catalog_value *sources = s->belonging.sources, *shared;
	const struct catalog_value *access = find_restriction(s);
	struct node_ingest *run = s->survey->run;
	char name[NODE_SOURCE_NAME_BYTES_MAX + 1];
	size_t count = 0;
	bool shares;
	int r;

	for (size_t i = 0; i < catalog_value_count(sources); i++)
		count += node_source_is_automatic(catalog_value_at(sources, i, NULL));
	shares = count >= SOURCES_MANY && access == NULL && !run->options.withdraws &&
		 !has_choice(run);
	make_name(s, shares, name);
	r = use(s, name,
		shares ? catalog_map_of("shared", catalog_value_new_bool(true))
		       : catalog_map_new());
	if (access != NULL)
		catalog_map_value(&run->changes, "defaults",
				  catalog_map_of("accessRights", catalog_value_clone(access)));
	shared = catalog_values_find(sources, "name", name);
	if (shared != NULL && (s->survey->automatic = catalog_value_clone(shared)) == NULL)
		return node_ingest_state_no_memory(run);
	return r;
}

/* The names of a source and of those that it continues; NULL when out of memory. */
static struct catalog_value *list_predecessors(const struct selection *s,
					       const struct catalog_value *source)
{
	struct catalog_value *names = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(s->belonging.sources); i++) {
		const struct catalog_value *other = catalog_value_at(s->belonging.sources, i, NULL);
		const char *name = catalog_value_get_text(other, "name");

		if (other == source || node_source_continues(source, name))
			catalog_map_push(&r, names, catalog_value_new_string(name));
	}
	if (r != 0)
		catalog_map_drop(&names);
	return names;
}

/* Give the input a source of its own, with the layout that it had in one of several lists.  The
 * options there may have been meant for another list, unless the input needs them. */
static int leave(const struct selection *s, const struct catalog_value *source)
{
	struct catalog_value *layout = node_ingest_given_copy(source, "layout"), *input;
	const struct catalog_value *sheets = catalog_value_get(s->survey->description, "sheets");
	static const char *const keys[] = {"language", "date_order", "mapping", "heading_row",
					   "group"};
	char name[NODE_SOURCE_NAME_BYTES_MAX + 1];
	int r;

	if (layout == NULL)
		return node_ingest_state_no_memory(s->survey->run);
	for (size_t i = 0; i < (s->belonging.needs_its_layout ? 2 : COUNT(keys)); i++)
		catalog_value_free(catalog_value_take(layout, keys[i]));
	if (catalog_value_get(layout, "sheets") == NULL &&
	    strcmp(catalog_value_get_text(layout, "sheet"), "all") != 0 &&
	    catalog_values_find(sheets, "name", catalog_value_get_text(layout, "sheet")) == NULL) {
		catalog_value_free(catalog_value_take(layout, "sheet"));
		catalog_value_free(catalog_value_take(layout, "known_sheets"));
	}
	/* An earlier release took an input that withdraws for all lists of its source. */
	input = catalog_map_new();
	if (input_of(source) == NULL && s->survey->run->options.withdraws)
		catalog_map_value(&input, "continues", list_predecessors(s, source));
	make_name(s, false, name);
	r = use(s, name, input);
	catalog_map_value(&s->survey->run->changes, "layout", layout);
	return r;
}

/* Give the input a new layout in a new source, which takes over from the one that it had. */
static int succeed(const struct selection *s, const struct catalog_value *source, bool is_mixed)
{
	struct node_ingest *run = s->survey->run;
	struct catalog_value *input = catalog_map_new();
	char name[NODE_SOURCE_NAME_BYTES_MAX + 1];
	int r;

	if (!is_mixed)
		catalog_map_value(&input, "continues", list_predecessors(s, source));
	make_name(s, false, name);
	r = use(s, name, input);
	if (!is_mixed && catalog_value_get(source, "defaults") != NULL)
		catalog_map_value(&run->changes, "defaults",
				  node_ingest_given_copy(source, "defaults"));
	s->survey->automatic = catalog_value_clone(source);
	return r != 0 || s->survey->automatic != NULL ? r : node_ingest_state_no_memory(run);
}

/* Whether the layout of a source cannot be that of the input. */
static bool needs_new_layout(const struct selection *s, const struct catalog_value *source)
{
	const struct catalog_value *layout = catalog_value_get(source, "layout");
	const char *headings = catalog_value_get_text(input_of(source), "headings");

	if (input_of(source) == NULL && catalog_value_get_bool(layout, "several"))
		headings = catalog_value_get_text(source, "name") + strlen(NODE_SOURCE_AUTOMATIC);
	if (!node_layout_is_closed(layout))
		return catalog_value_count(catalog_value_get(s->survey->description, "columns")) >
		       0;
	return !has_table(s) || ((s->survey->run->reading.is_union || headings[0] != '\0') &&
				 strcmp(headings, s->headings) != 0);
}

/* Whether a source of an earlier release has an option of its last run. */
static bool has_option(const struct catalog_value *source)
{
	static const char *const keys[] = {"language",    "date_order", "mapping",
					   "heading_row", "group",      "sheet"};

	for (size_t i = 0; i < COUNT(keys); i++)
		if (catalog_value_get_text(catalog_value_get(source, "layout"), keys[i])[0] != '\0')
			return true;
	return catalog_value_count(catalog_value_get(source, "defaults")) > 0;
}

/* Select the source of an input that has the rows of one. */
static int use_found(struct selection *s)
{
	const struct catalog_value *source = s->belonging.found;
	struct node_ingest *run = s->survey->run;
	bool is_shared = catalog_value_get_bool(input_of(source), "shared");
	int r = input_of(source) == NULL ? has_other_lists(run, source) : 0;
	bool is_mixed = r == 1;

	if (r < 0)
		return r;
	if (needs_new_layout(s, source))
		return succeed(s, source, is_mixed || is_shared);
	if (is_shared ? has_choice(run) || run->options.withdraws
		      : is_mixed && (has_choice(run) || has_option(source))) {
		r = s->is_described ? 0 : describe(s, NULL);
		return r == 0 || is_bad_file(run, r) ? leave(s, source) : r;
	}
	r = use(s, catalog_value_get_text(source, "name"), node_ingest_given_copy(source, "input"));
	if (is_mixed)
		catalog_map_null(&run->changes, "input");
	if (s->belonging.description != NULL) {
		s->survey->earlier = catalog_map_of("description", s->belonging.description);
		s->belonging.description = NULL;
		catalog_map_value(&s->survey->earlier, "layout",
				  node_ingest_given_copy(source, "layout"));
	}
	return r;
}

/* Find the source that has the input's rows, and describe the input if that is needed to plan it.
 * Returns 0, or an error, which may be that of one file. */
static int find(struct selection *s)
{
	struct node_ingest *run = s->survey->run;
	const struct catalog_value *layout;
	int r = run->settings == NULL ? node_ingest_belonging_glance(&s->belonging, has_table(s))
				      : 0;

	if (r == 0 && run->settings == NULL && s->belonging.found == NULL) {
		int described = (r = import_saved(s)) == 0 ? describe(s, NULL) : r;
		const struct node_ingest_part *part = run->part;
		struct node_error error = run->error;

		if (described != 0 && !is_bad_file(run, described))
			return described;
		r = node_ingest_belonging_search(&s->belonging, s->survey->description,
						 described == 0);
		if (r == 0 && s->belonging.found == NULL && described != 0) {
			run->part = part;
			run->ending = NODE_INGEST_BAD_FILE;
			return node_error_copy(&run->error, described, &error);
		}
		if (r != 0)
			run->ending = NODE_INGEST_NODE;
		if (r != 0 || s->belonging.found == NULL)
			return r;
	}
	layout = catalog_value_get(run->settings != NULL ? run->settings : s->belonging.found,
				   "layout");
	if (run->settings == NULL || catalog_value_get_bool(run->settings, "has_run"))
		drop_saved(run, false);
	else if (r == 0)
		r = import_saved(s);
	if (r != 0 ||
	    (!node_ingest_automatic_needs_proposal(layout) && has_table(s) &&
	     !run->reading.has_several_tables && !catalog_value_get_bool(layout, "several")))
		return r;
	if (node_ingest_given_value(run->given, "mapping") == NULL &&
	    catalog_value_get_text(layout, "mapping")[0] != '\0') {
		run->reading.mapping = catalog_value_get_text(layout, "mapping");
		r = read_formats(s);
		run->reading.mapping = NULL;
	}
	return r != 0 ? r : describe(s, layout);
}

static int add_omitted(struct node_ingest *run, const struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));

		if (target != NULL && catalog_one_of_words(target, "omit none visibility"))
			catalog_map_put(&r, run->omitted, key, catalog_value_new_string("omit"));
	}
	return r;
}

/* A script may give one omission for all its files.  It is no typing error if another has it. */
static int list_omitted(const struct selection *s)
{
	struct node_ingest *run = s->survey->run;
	struct catalog_value *saved = catalog_map_new();
	int r;

	run->omitted = catalog_value_new_map();
	for (size_t i = 0; i < run->saved_count; i++)
		node_ingest_given_map(NULL, run->columns.maps[i], &saved);
	r = saved != NULL && run->omitted != NULL ? add_omitted(run, saved) : -ENOMEM;
	for (size_t i = 0; r == 0 && i < catalog_value_count(s->belonging.sources); i++) {
		const struct catalog_value *source =
			catalog_value_at(s->belonging.sources, i, NULL);

		if (node_source_is_automatic(source))
			r = add_omitted(run, catalog_value_get(source, "layout"));
	}
	catalog_value_free(saved);
	return r == 0 ? 0 : node_ingest_state_no_memory(run);
}

static int select_source(struct selection *s)
{
	struct node_ingest *run = s->survey->run;
	const char *option = node_ingest_given_find(run->given, "default public private keep-edit");
	int r = run->settings == NULL && node_ingest_given_value(run->given, "map") != NULL
			? list_omitted(s)
			: 0;

	if (r == 0)
		r = read_formats(s);
	if (r == 0 && run->settings == NULL && s->is_native)
		return option == NULL
			       ? node_ingest_survey_check_omissions(s->survey, NULL)
			       : node_error_set(
					 &run->error, -EINVAL,
					 "--%s needs --source NAME for a file in the native format",
					 option);
	if (r == 0)
		r = find(s);
	if (is_bad_file(run, r) && run->settings == NULL) {
		/* The files before it are published, and the run then reports the error. */
		node_ingest_encoding_explain(run);
		run->unreadable = run->part->path;
		run->unreadable_code = node_error_copy(&run->unreadable_error, r, &run->error);
		if (run->part == run->input->list)
			return 0;
	} else if (r < 0) {
		return run->ending == NODE_INGEST_NODE ? r : node_ingest_survey_fail(s->survey, r);
	}
	r = s->is_described ? hash_headings(s) : 0;
	if (r != 0 || run->settings != NULL)
		return r;
	return s->belonging.found != NULL ? use_found(s) : use_new(s);
}

int node_ingest_automatic_select(struct node_ingest_planning *p)
{
	struct node_ingest *run = p->survey.run;
	struct selection s = {.survey = &p->survey,
			      .belonging.run = run,
			      .tables = calloc(run->input->count + 1, sizeof *s.tables)};
	struct catalog_value *answer = NULL;
	int r = s.tables != NULL ? node_ingest_state_sources(run, NULL, &answer)
				 : node_ingest_state_no_memory(run);

	s.belonging.sources = catalog_value_get(answer, "sources");
	if (r == 0 && (r = check_other_sources(run, answer)) == 0)
		r = select_source(&s);
	else if (r == -ENOKEY && run->settings == NULL) /* publish-begin explains a missing key */
		r = 0;
	node_ingest_belonging_close(&s.belonging);
	catalog_value_free(answer);
	free(s.tables);
	return r;
}
