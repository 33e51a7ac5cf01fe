/* node/ingest/belonging.c - finds the automatic source to which an input belongs.
 *
 * Names and headings prove little: next month's export has another name, and departments share
 * templates.  So an input belongs to the source whose rows it has.  For example, june.csv has 40 of
 * the 50 datasets that may.csv has published, and so continues that source with its choices.
 * ports.csv has the same headings and ids, but other datasets, and belongs to none.
 *
 * The steps, until one finds a source:
 *
 *   1. Read the first records as the run's options say, and let the node look them up
 *      (node/source/plan/owners.h).  If the input is longer, try again with more.  To save a
 * reading, begin with the layout of the likely source, since its update needs that description
 * anyway.
 *   2. A choice such as --sheet or --map can give a file other titles.  Read the input once for
 *      each different way of reading that a source has and that may fit it.
 *   3. Take a source that last had an input with this name, these headings and these ids.
 *
 * Invariants
 * - Nothing is written.
 * - The number of readings depends on the different choices, and not on the number of sources.
 * - Neither the name nor the headings are enough to get the choices of a source, unless the input
 *   has no records.
 */
#include "node/ingest/belonging.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/digest.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/stored.h"
#include "node/ingest/read.h"
#include "node/source/source.h"

constexpr size_t GLANCE_RECORDS = 100;
constexpr size_t SEARCH_RECORDS = NODE_SOURCE_EVIDENCE_RECORDS_MAX;

/* A shared dataset outweighs this many other records, so a third of a list is enough. */
constexpr uint64_t MATCH_WEIGHT = 3;

static bool is_candidate(const struct node_ingest_belonging *b, const struct catalog_value *source)
{
	return node_source_is_automatic(source) &&
	       strcmp(catalog_value_get_text(source, "prefix"), b->run->options.prefix) == 0;
}

static const struct catalog_value *first_candidate(const struct node_ingest_belonging *b)
{
	for (size_t i = 0; i < catalog_value_count(b->sources); i++)
		if (is_candidate(b, catalog_value_at(b->sources, i, NULL)))
			return catalog_value_at(b->sources, i, NULL);
	return NULL;
}

static bool is_namesake(const struct node_ingest_belonging *b, const struct catalog_value *source)
{
	return strcmp(catalog_value_get_text(catalog_value_get(source, "input"), "name"),
		      b->name) == 0;
}

/* --- sampling --------------------------------------------------------------------------------- */

struct sample {
	struct node_ingest *run;
	struct node_base_source hashing;
	size_t most;
	struct catalog_value *records, *owners;
	bool is_cut;
	struct catalog_value **description; /* if not NULL, it is read as by a survey, to its end */
};

/* A node_reader_read_each. */
static int add_record(void *arg, const struct catalog_reader_record *record,
		      const struct catalog_value *)
{
	struct sample *sample = arg;
	const struct node_ingest_options *options = &sample->run->options;
	struct catalog_value *listing = NULL, *item;
	struct node_base_keys keys;
	const char *id = record->has_identifier ? record->id : NULL;
	int r;

	if (node_ingest_state_is_interrupted(sample->run))
		return -EINTR;
	if (record->is_repeat || record->encoded.len == 0)
		return 0;
	if (catalog_value_count(sample->records) == sample->most)
		return sample->description != NULL ? 0 : -ECANCELED;
	r = catalog_stored_decode(record->encoded, CATALOG_LISTING_KNOWN_KEYS, &listing);
	if (r == 0)
		r = node_base_keys_of(&sample->hashing, listing, &keys);
	catalog_value_free(listing);
	if (r != 0)
		return r == -ENOMEM ? r : 0; /* the run reports an invalid record */
	if (id != NULL && options->required_prefix != NULL &&
	    strncmp(id, options->prefix, strlen(options->prefix)) == 0)
		id += strlen(options->prefix);
	item = catalog_map_of("keys", node_base_keys_to_value(&keys));
	catalog_map_optional(&item, "id", id);
	return catalog_map_append(&item, sample->records);
}

/* The reader's option is_published. */
static int accept_table(void *, const struct catalog_reader_record *)
{
	return 1;
}

static int look_up(struct sample *sample)
{
	struct catalog_value *request = node_ingest_state_request("source-owners"), *answer = NULL;
	struct node_ingest *run = sample->run;
	int r;

	catalog_map_text(&request, "prefix", run->options.prefix);
	catalog_map_value(&request, "records", catalog_value_clone(sample->records));
	r = node_client_call(run->client, request, &answer, &run->error);
	sample->owners = r == 0 ? catalog_value_take(answer, "owners") : NULL;
	catalog_value_free(answer);
	return r;
}

/* Read the first records with a layout, and look them up.  A damaged input is judged by its
 * readable part.  The caller frees sample->records and sample->owners. */
static int take_sample(struct sample *sample, const char *salt, const struct catalog_value *layout)
{
	struct node_ingest *run = sample->run;
	struct catalog_reader_options options = run->reading;
	struct node_survey survey = {.file = SIZE_MAX,
				     .keeps_maps = catalog_value_get(layout, "columns") == NULL};
	struct catalog_value *description = NULL;
	int r;

	if (layout == NULL || (sample->records = catalog_value_new_list()) == NULL ||
	    node_base_source_init(salt, NULL, &sample->hashing) != 0)
		return node_ingest_state_no_memory(run);
	if (sample->description == NULL)
		options.leave_out = 0;
	options.is_published = accept_table;
	options.maps += run->saved_count; /* only the given ones */
	options.map_count -= run->saved_count;
	node_ingest_read_surveyor(run, &survey);
	run->only_describes = sample->description != NULL;
	r = node_survey_run(&survey, &options, layout, add_record, sample, &description);
	run->only_describes = false;
	if (r == 0 && sample->description != NULL)
		*sample->description = description;
	else
		catalog_value_free(description);
	sample->is_cut = r == -ECANCELED;
	/* After these errors, the run might read further.  It reports the others itself. */
	if (run->ending == NODE_INGEST_NODE || r == -ENOMEM || r == -EINTR || r == -ENOSPC ||
	    r == -EIO || r == -ETIMEDOUT)
		return r;
	run->error_code = 0;
	return catalog_value_count(sample->records) > 0 ? look_up(sample) : 0;
}

/* --- judging ---------------------------------------------------------------------------------- */

static uint64_t count_of(const struct catalog_value *owners, const struct catalog_value *source,
			 const char *key)
{
	return catalog_value_get_count(
		catalog_value_get(owners, catalog_value_get_text(source, "name")), key);
}

static uint64_t least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* The number of samples that are rows of a source, or 0 if they are too few. */
static uint64_t score(const struct node_ingest_belonging *b, const struct sample *sample,
		      const struct catalog_value *source)
{
	uint64_t matches = count_of(sample->owners, source, "matches");
	uint64_t others = least(catalog_value_count(sample->records),
				count_of(sample->owners, source, "rows")) +
			  count_of(sample->owners, source, "clashes");

	return MATCH_WEIGHT * matches > others || is_namesake(b, source) ? matches : 0;
}

/* Whether the rows of `other` would lose a restriction or get other defaults in `source`. */
static bool has_other_choices(const struct catalog_value *source, const struct catalog_value *other)
{
	const struct catalog_value *own = catalog_value_get(source, "defaults"),
				   *its = catalog_value_get(other, "defaults");
	struct node_layout layout, stricter;
	bool differs = catalog_value_count(own) + catalog_value_count(its) > 0 &&
		       !catalog_values_match(own, its);

	node_layout_codec_decode(catalog_value_get(source, "layout"), &layout);
	node_layout_codec_decode(catalog_value_get(other, "layout"), &stricter);
	for (const struct node_layout_column *c = stricter.columns; c != NULL; c = c->next) {
		const struct node_layout_column *column = node_layout_column(&layout, c->key);

		if (column->target[0] == '\0')
			continue;
		differs |= strcmp(c->target, "omit") == 0 && strcmp(column->target, "omit") != 0;
		for (const struct node_layout_value *v = c->values; v != NULL; v = v->next)
			differs |= node_layout_restricts(v) &&
				   (column->role == NODE_LAYOUT_PLAIN ||
				    (!v->is_hash &&
				     node_layout_value(&layout, column, v->text)->meaning ==
					     NODE_LAYOUT_ACCEPTED));
	}
	node_layout_close(&layout);
	node_layout_close(&stricter);
	return differs;
}

/* Choose the source with the most rows of a sample.  A run has only one source, so it refuses to
 * combine lists whose choices differ. */
static int judge(struct node_ingest_belonging *b, const struct sample *sample)
{
	uint64_t best = 0;

	for (size_t i = 0; i < catalog_value_count(b->sources); i++) {
		const struct catalog_value *source = catalog_value_at(b->sources, i, NULL);
		uint64_t points = score(b, sample, source);

		if (points > best || (points > 0 && points == best && is_namesake(b, source))) {
			best = points;
			b->found = source;
		}
	}
	b->is_renumbered = count_of(sample->owners, b->found, "renumbered") > 0;
	for (size_t i = 0; best > 0 && i < catalog_value_count(b->sources); i++) {
		const struct catalog_value *source = catalog_value_at(b->sources, i, NULL);
		bool is_other =
			source != b->found &&
			!node_source_continues(b->found, catalog_value_get_text(source, "name"));
		uint64_t points = is_other ? score(b, sample, source) : 0;

		/* A few rows may have moved from one list to another. */
		if (points > 0 &&
		    (b->run->input->word_count > 1 || MATCH_WEIGHT * points >= best) &&
		    has_other_choices(b->found, source))
			return node_error_set(
				&b->run->error, -EPERM,
				"the input has the rows of the sources %s and %s, whose choices "
				"differ; nothing was published; publish the lists separately%s",
				catalog_value_get_text(b->found, "name"),
				catalog_value_get_text(source, "name"),
				b->run->options.caller == NODE_INGEST_BY_HTTP
					? ""
					: ", or together with --source NAME");
	}
	return 0;
}

static int read_plainly(struct node_ingest_belonging *b, size_t most)
{
	struct catalog_value *layout = node_ingest_belonging_options(b->run, NULL);
	struct sample sample = {.run = b->run, .most = most};
	int r = take_sample(&sample, catalog_value_get_text(first_candidate(b), "salt"), layout);

	if (r == 0)
		r = judge(b, &sample);
	catalog_value_free(b->owners);
	b->owners = sample.owners;
	b->samples = catalog_value_count(sample.records);
	b->is_cut = sample.is_cut;
	catalog_value_free(sample.records);
	catalog_value_free(layout);
	return r;
}

/* The table source that a single file probably updates: its only namesake, or the only one of all.
 * NULL if there is none, or if the run says how to read the file. */
static const struct catalog_value *likely_source(const struct node_ingest_belonging *b)
{
	const struct catalog_value *last[2] = {NULL}, *source, *layout;
	size_t counts[2] = {0}; /* of the others, and of the namesakes */

	for (size_t i = 0; i < catalog_value_count(b->sources); i++) {
		source = catalog_value_at(b->sources, i, NULL);
		if (is_candidate(b, source)) {
			last[is_namesake(b, source)] = source;
			counts[is_namesake(b, source)]++;
		}
	}
	source = counts[counts[1] > 0] == 1 ? last[counts[1] > 0] : NULL;
	layout = catalog_value_get(source, "layout");
	return b->run->input->count == 1 && node_layout_is_closed(layout) &&
			       !catalog_value_get_bool(layout, "several") &&
			       catalog_value_get(catalog_value_get(source, "input"), "name") !=
				       NULL &&
			       node_ingest_given_find(
				       b->run->given,
				       "sheet heading-row group-by encoding mapping") == NULL
		       ? source
		       : NULL;
}

static int read_as_likely(struct node_ingest_belonging *b, const struct catalog_value *source)
{
	struct sample sample = {
		.run = b->run, .most = GLANCE_RECORDS, .description = &b->description};
	int r = take_sample(&sample, catalog_value_get_text(source, "salt"),
			    catalog_value_get(source, "layout"));

	if (r == 0)
		r = judge(b, &sample);
	if (b->found != source) {
		b->found = NULL;
		b->is_renumbered = false;
		catalog_map_drop(&b->description);
	}
	catalog_value_free(sample.records);
	catalog_value_free(sample.owners);
	return r;
}

/* --- reading as a source does ----------------------------------------------------------------- */

struct catalog_value *node_ingest_belonging_options(const struct node_ingest *run,
						    const struct catalog_value *layout)
{
	static const struct {
		const char *key, *option;
	} options[] = {{"sheet", "sheet"},       {"sheets", "sheet"},
		       {"group", "group-by"},    {"heading_row", "heading-row"},
		       {"encoding", "encoding"}, {"mapping", "mapping"}};
	struct catalog_value *copy = catalog_map_of("grouped", catalog_value_new_bool(true));

	for (size_t i = 0; i < COUNT(options); i++) {
		const struct catalog_value *value = catalog_value_get(layout, options[i].key);

		if ((catalog_value_count(value) > 0 || catalog_value_text_len(value) > 0) &&
		    node_ingest_given_value(run->given, options[i].option) == NULL)
			catalog_map_value(&copy, options[i].key, catalog_value_clone(value));
	}
	return copy;
}

/* Whether the values of a target identify a row (node/source/base.h). */
static bool identifies(const char *target)
{
	char room[NODE_LAYOUT_KEY_BYTES];

	return catalog_one_of_words(node_plan_columns_property(target, room),
				    "identifier title description landingPage distribution");
}

/* The open layout that gives a described input the keys which a source would give it.  Sources
 * that read it in the same way have equal ones.  The caller owns it; NULL when out of memory. */
static struct catalog_value *way_of_reading(const struct node_ingest_belonging *b,
					    const struct catalog_value *source,
					    const struct catalog_value *description)
{
	const struct catalog_value *layout = catalog_value_get(source, "layout");
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	struct catalog_value *way = node_ingest_belonging_options(b->run, layout);
	bool is_alike;

	if (way != NULL && strcmp(catalog_value_get_text(way, "sheet"),
				  catalog_value_get_text(description, "sheet")) == 0)
		catalog_value_free(catalog_value_take(way, "sheet"));
	is_alike = catalog_value_count(way) == 1;
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));
		const struct catalog_value *described =
			catalog_values_find(catalog_value_get(description, "columns"), "key", key);
		const char *plain = catalog_value_get_text(described, "target");

		if (!identifies(target) && !identifies(plain))
			continue;
		node_plan_answers_put(&way, "columns", key, catalog_value_new_string(target));
		is_alike &= described == NULL || strcmp(plain, target) == 0;
	}
	catalog_map_bool(&way, "open", true);
	if (!is_alike)
		return way;
	catalog_value_free(way);
	return node_ingest_belonging_options(b->run, NULL);
}

/* Whether it is worth reading the input as a source does. */
static bool may_fit(const struct node_ingest_belonging *b, const struct catalog_value *source,
		    const struct catalog_value *description, bool is_readable)
{
	const struct catalog_value *layout = catalog_value_get(source, "layout");
	const struct catalog_value *sheets = catalog_value_get(description, "sheets");
	const struct catalog_value *chosen = catalog_value_get(layout, "sheets");
	bool has_columns = catalog_value_count(catalog_value_get(description, "columns")) > 0;
	const char *sheet = chosen != NULL ? catalog_value_text(catalog_value_first(chosen))
					   : catalog_value_get_text(layout, "sheet");

	if (is_namesake(b, source) || !node_layout_is_closed(layout) ||
	    node_layout_match(layout, description) >= NODE_LAYOUT_MATCH_MIN)
		return true;
	if (is_readable && !has_columns)
		return false;
	return catalog_value_get_text(layout, "heading_row")[0] != '\0' ||
	       (!is_readable && catalog_value_get(layout, "encoding") != NULL) ||
	       (sheet != NULL && catalog_values_find(sheets, "name", sheet) != NULL) ||
	       (sheets != NULL && sheet != NULL && strcmp(sheet, "all") == 0);
}

/* Whether a similar source, named or not, has left out the sheet that the run would take. */
static bool doubts_sheet(const struct node_ingest_belonging *b,
			 const struct catalog_value *description, bool is_readable)
{
	const char *sheet = catalog_value_get_text(description, "sheet");

	if (node_ingest_given_value(b->run->given, "sheet") != NULL)
		return false;
	for (size_t i = 0; i < catalog_value_count(b->sources); i++) {
		const struct catalog_value *source = catalog_value_at(b->sources, i, NULL);
		const struct catalog_value *layout = catalog_value_get(source, "layout");
		const struct catalog_value *chosen = catalog_value_get(layout, "sheets");
		const char *name = catalog_value_get_text(layout, "sheet");

		if ((name[0] != '\0' || catalog_value_count(chosen) > 0) &&
		    strcmp(name, "all") != 0 && strcmp(name, sheet) != 0 &&
		    !catalog_values_contain_text(chosen, sheet) &&
		    catalog_values_contain_text(catalog_value_get(layout, "known_sheets"), sheet) &&
		    may_fit(b, source, description, is_readable))
			return true;
	}
	return false;
}

/* Add a way of reading and its salt to a list.  Returns 1 if it is new, 0, -ENOMEM. */
static int add_way(struct catalog_value *tried, const struct catalog_value *way,
		   const struct catalog_value *source)
{
	struct catalog_value *item = way != NULL ? catalog_value_clone(way) : NULL;

	catalog_map_text(&item, "salt", catalog_value_get_text(source, "salt"));
	if (item == NULL || !catalog_values_contain(tried, item))
		return catalog_map_append(&item, tried) == 0 ? 1 : -ENOMEM;
	catalog_value_free(item);
	return 0;
}

static int read_as_sources(struct node_ingest_belonging *b, const struct catalog_value *description,
			   bool is_readable)
{
	struct catalog_value *tried = catalog_value_new_list();
	struct catalog_value *way = node_ingest_belonging_options(b->run, NULL);
	int r = tried != NULL ? add_way(tried, way, first_candidate(b)) : -ENOMEM;

	for (size_t i = 0; r >= 0 && b->found == NULL && i < catalog_value_count(b->sources); i++) {
		const struct catalog_value *source = catalog_value_at(b->sources, i, NULL);
		struct sample sample = {.run = b->run, .most = SEARCH_RECORDS};

		if (!is_candidate(b, source) || !may_fit(b, source, description, is_readable))
			continue;
		catalog_value_free(way);
		way = way_of_reading(b, source, description);
		if ((r = add_way(tried, way, source)) == 1 &&
		    (r = take_sample(&sample, catalog_value_get_text(source, "salt"), way)) == 0)
			r = judge(b, &sample);
		catalog_value_free(sample.records);
		catalog_value_free(sample.owners);
	}
	b->needs_its_layout = b->found != NULL;
	catalog_value_free(way);
	catalog_value_free(tried);
	return r == -ENOMEM ? node_ingest_state_no_memory(b->run) : r < 0 ? r : 0;
}

/* --- the steps -------------------------------------------------------------------------------- */

static bool has_headings(const struct catalog_value *source,
			 const struct catalog_value *description)
{
	const struct catalog_value *layout = catalog_value_get(source, "layout");

	return catalog_value_count(catalog_value_get(description, "columns")) > 0
		       ? node_layout_match(layout, description) == 100
		       : !node_layout_is_closed(layout);
}

/* Sources of 0.11.0 and earlier have no record of their input, so any name counts as theirs. */
static bool has_name_and_ids(const struct node_ingest_belonging *b,
			     const struct catalog_value *source,
			     const struct catalog_value *description, bool is_readable)
{
	const struct catalog_value *layout = catalog_value_get(source, "layout");

	if (b->samples == 0) /* it is empty, or has lost its title column */
		return is_namesake(b, source) &&
		       (is_readable ||
			node_layout_match(layout, description) >= NODE_LAYOUT_MATCH_MIN);
	return (is_namesake(b, source) || catalog_value_get(source, "input") == NULL) &&
	       has_headings(source, description) &&
	       2 * count_of(b->owners, source, "ids") >
		       least(b->samples, count_of(b->owners, source, "rows"));
}

/* An empty export has no rows to recognise, but its run must not pass as a success.  Returns the
 * only source that it may be from, or NULL. */
static const struct catalog_value *only_source(const struct node_ingest_belonging *b,
					       const struct catalog_value *description)
{
	bool is_table = catalog_value_count(catalog_value_get(description, "columns")) > 0;
	const struct catalog_value *only = NULL;
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(b->sources); i++) {
		const struct catalog_value *source = catalog_value_at(b->sources, i, NULL);

		if (is_candidate(b, source) && (!is_table || has_headings(source, description))) {
			only = source;
			count++;
		}
	}
	return count == 1 ? only : NULL;
}

/* A file's directory is not part of its name, because jobs often work in temporary ones. */
static int make_name(struct node_ingest_belonging *b)
{
	const struct node_ingest_input *input = b->run->input;
	struct catalog_buffer names = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < input->word_count; i++) {
		const char *word = input->words[i], *slash = strrchr(word, '/');

		if (slash != NULL && strstr(word, "://") == NULL)
			word = slash + 1;
		r = catalog_buffer_append(&names, word, strlen(word) + 1);
	}
	catalog_digest(names.bytes, names.len, b->name);
	b->name[NODE_SOURCE_AUTOMATIC_DIGITS] = '\0';
	catalog_buffer_close(&names);
	return r == 0 ? 0 : node_ingest_state_no_memory(b->run);
}

int node_ingest_belonging_glance(struct node_ingest_belonging *b, bool has_table)
{
	int r = make_name(b);

	if (r == 0 && has_table && likely_source(b) != NULL)
		r = read_as_likely(b, likely_source(b));
	return r != 0 || b->found != NULL || first_candidate(b) == NULL
		       ? r
		       : read_plainly(b, b->run->input->word_count > 1 ? SEARCH_RECORDS
								       : GLANCE_RECORDS);
}

int node_ingest_belonging_search(struct node_ingest_belonging *b,
				 const struct catalog_value *description, bool is_readable)
{
	/* The description may have found a title column that the glance lacked. */
	bool has_more = b->samples == 0 ? is_readable && first_candidate(b) != NULL
					: b->is_cut && b->samples < SEARCH_RECORDS;
	int r = has_more ? read_plainly(b, SEARCH_RECORDS) : 0;

	if (r == 0 && b->found == NULL && first_candidate(b) != NULL)
		r = read_as_sources(b, description, is_readable);
	if (r == 0 && b->found == NULL && doubts_sheet(b, description, is_readable)) {
		node_ingest_state_remedy(b->run, "sheet", "SHEET");
		return node_error_set(&b->run->error, -EPERM,
				      "the sheet \"%.100s\" was left out of a similar workbook, so "
				      "nothing was published; choose a sheet with --sheet",
				      catalog_value_get_text(description, "sheet"));
	}
	for (size_t i = 0; r == 0 && b->found == NULL && i < catalog_value_count(b->sources); i++) {
		const struct catalog_value *source = catalog_value_at(b->sources, i, NULL);

		if (is_candidate(b, source) &&
		    has_name_and_ids(b, source, description, is_readable))
			b->found = source;
	}
	if (r == 0 && b->found == NULL && b->samples == 0 && is_readable &&
	    b->run->options.withdraws)
		b->found = only_source(b, description);
	return r;
}

void node_ingest_belonging_close(struct node_ingest_belonging *belonging)
{
	catalog_map_drop(&belonging->owners);
	catalog_map_drop(&belonging->description);
}
