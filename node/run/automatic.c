/* node/run/automatic.c - the source and layout of a run that nobody confirms.
 *
 * A run without --source uses an *automatic source*, which is named after a hash of the prefix and
 * of the set of headings.  Inputs without columns share one for each prefix.  A [harvest] section
 * has its own name, but gets its layout in the same way.  If a run's files have different headings,
 * the layout is their *union*, and the name changes whenever one file gains or loses a column.
 *
 * Nobody has examined such a layout, and different files may share it.  Every run therefore makes
 * the proposals of a first upload, and then restores the earlier decisions.  For example, a column
 * "Status" that only said "Active" is omitted.  When a row first says "Confidential", the column
 * begins to decide, and it still decides after that row has gone.
 *
 * Invariants
 * - A column keeps its target and its role, and a value its meaning, until an option changes them.
 * - The options that say how to read one file, such as --sheet, --lang and --mapping, apply to one
 * run.  So does --default.
 * - A table that does not look like a list of datasets is refused, unless it was published before.
 */
#include "node/run/automatic.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/digest.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "catalog/vocabulary/access.h"
#include "node/run/read.h"
#include "node/source/source.h"

/* --- selecting -------------------------------------------------------------------------------- */

/* Whether a source whose rows may pass to this run has listings without identifiers. */
static bool has_opaque_ids(const struct node_run *run, const struct catalog_value *sources)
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

static int check_other_sources(struct node_run *run)
{
	struct node_recognise_run input = {.names = run->input->words,
					   .count = run->input->word_count,
					   .options = &run->reading,
					   .section = run->settings,
					   .is_http = run->options.is_http,
					   .checks_prefix = run->options.prefix[0] == '\0' &&
							    !run->options.yes};
	struct catalog_value *answer = NULL;
	struct node_survey survey = {0};
	int r = node_run_state_sources(run, NULL, &answer);

	if (r == -ENOKEY && run->settings == NULL) /* publish-begin explains a missing key */
		return 1;
	input.sources = catalog_value_get(answer, "sources");
	run->has_opaque_ids = has_opaque_ids(run, input.sources);
	input.removed = run->options.yes ? NULL : catalog_value_get(answer, "removed");
	node_run_read_surveyor(run, &survey);
	if (r == 0)
		r = node_recognise_check(survey, &input);
	catalog_value_free(answer);
	return r;
}

/* A catalog_reader_noted.  The run reads with a closed layout, and so has no guesses to report. */
static void keep_guess(void *arg, const struct catalog_reader_note *note)
{
	const char *code = note->code != NULL && note->code[0] != '\0' ? note->code : NULL;
	struct node_run *run = arg;
	struct catalog_value *guess;

	if (strcmp(note->kind, "column") != 0 || (code != NULL && strcmp(code, "guessed") != 0))
		return;
	guess = catalog_map_of("file", catalog_value_new_string(run->part->given));
	catalog_map_text(&guess, "name", note->name);
	catalog_map_text(&guess, "text", note->text);
	catalog_map_optional(&guess, "code", code);
	(void)catalog_map_append(&guess, run->guesses); /* it is only a note */
}

/* Only the tables are read, unless a section has never run: saving it would end the hold of a lost
 * store, so all of its input must be readable. */
static int describe(struct node_run_survey *survey, bool *ret_is_native)
{
	struct node_run *run = survey->run;
	bool *tables = calloc(run->input->count + 1, sizeof *tables);
	int r;

	catalog_value_free(survey->layout);
	catalog_value_free(run->guesses);
	survey->layout = catalog_map_of("grouped", catalog_value_new_bool(true));
	run->guesses = catalog_value_new_list();
	r = tables == NULL || survey->layout == NULL || run->guesses == NULL
		    ? node_run_state_no_memory(run)
		    : node_run_read_formats(run, tables, ret_is_native);
	if (run->settings == NULL || catalog_value_get_bool(run->settings, "has_run") ||
	    run->options.is_harvest)
		run->tables = tables;
	run->reading.noted = keep_guess;
	run->reading.noted_arg = run;
	if (r == 0)
		r = node_run_survey_describe(survey, true);
	run->reading.noted = NULL;
	run->tables = NULL;
	free(tables);
	return r;
}

/* A saved omission may be repeated for a file that lacks its column, except for a data contract. */
static int check_omissions(const struct node_run_survey *survey)
{
	const struct node_run *run = survey->run;
	const struct catalog_value *first =
		catalog_value_first(catalog_value_get(survey->description, "columns"));
	struct catalog_value *saved = catalog_map_new();
	int r;

	for (size_t i = 0; run->settings == NULL && catalog_value_get(first, "grant") == NULL &&
			   i < run->saved_count;
	     i++)
		if (catalog_one_of_words(strrchr(run->columns.maps[i], '=') + 1,
					 "omit none visibility"))
			node_run_given_map(NULL, run->columns.maps[i], &saved);
	r = saved != NULL ? node_run_survey_check_omissions(survey, saved)
			  : node_run_state_no_memory(survey->run);
	catalog_value_free(saved);
	return r;
}

/* How many of several files' tables lack a column.  -1 when out of memory. */
static int64_t count_lacking(const struct node_run_survey *survey, const char *key)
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

/* Name the source of the described input.  A map has its keys in order, and each only once. */
static int name_source(const struct node_run_survey *survey)
{
	const struct catalog_value *columns = catalog_value_get(survey->description, "columns");
	struct node_run *run = survey->run;
	struct catalog_value *keys = catalog_value_new_map();
	char hex[CATALOG_HASH_HEX_BYTES], name[NODE_SOURCE_NAME_BYTES_MAX + 1];
	struct catalog_buffer bytes = {0};
	int r = catalog_buffer_append(&bytes, run->options.prefix, strlen(run->options.prefix) + 1);

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key = catalog_value_get_text(catalog_value_at(columns, i, NULL), "key");
		int64_t lacking = count_lacking(survey, key);

		catalog_map_put(&r, keys, key,
				lacking >= 0 ? catalog_value_new_int(lacking) : NULL);
		run->reading.is_union |= lacking > 0;
	}
	if (r == 0 && keys != NULL && (r = catalog_value_encode(keys, &bytes)) == 0) {
		catalog_digest(bytes.bytes, bytes.len, hex);
		(void)snprintf(name, sizeof name, NODE_SOURCE_AUTOMATIC "%.*s",
			       NODE_SOURCE_AUTOMATIC_DIGITS, hex);
		run->changes = catalog_map_of("name", catalog_value_new_string(name));
		catalog_map_text(&run->changes, "prefix", run->options.prefix);
	}
	catalog_buffer_close(&bytes);
	catalog_value_free(keys);
	return run->changes != NULL ? 0 : node_run_state_no_memory(run);
}

int node_run_automatic_select(struct node_run_planning *p)
{
	struct node_run_survey *survey = &p->survey;
	struct node_run *run = survey->run;
	const char *mapping =
		catalog_value_get_text(catalog_value_get(run->settings, "layout"), "mapping");
	bool is_native = false;
	int r;

	if (node_run_given_value(run->given, "mapping") == NULL && mapping[0] != '\0')
		run->reading.mapping = mapping;
	r = check_other_sources(run);
	if (r == 0 && (r = describe(survey, &is_native)) != 0 && run->ending == NODE_RUN_BAD_FILE &&
	    run->settings == NULL && r != -ENOMEM) {
		/* The files before it are published, and the run then reports the error. */
		run->unreadable = run->part->path;
		run->unreadable_code = node_error_copy(&run->unreadable_error, r, &run->error);
		if (run->part == run->input->list)
			return 0;
		r = 0;
	} else if (r < 0 && survey->layout != NULL) {
		r = node_run_survey_fail(survey, r);
	}
	if (run->reading.mapping == mapping) /* the settings are about to be replaced */
		run->reading.mapping = NULL;
	if (r != 0 || (r = check_omissions(survey)) != 0)
		return r < 0 ? r : 0;
	if (run->settings != NULL)
		return 0;
	if (!is_native)
		return name_source(survey);
	if (node_run_given_find(run->given, "default public private keep-edit") != NULL)
		return node_error_set(
			&run->error, -EINVAL,
			"--%s needs --source NAME for a file in the native format",
			node_run_given_find(run->given, "default public private keep-edit"));
	return 0;
}

/* --- planning --------------------------------------------------------------------------------- */

struct catalog_value *node_run_automatic_headings(const struct node_run_planning *p,
						  const struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(p->survey.description, "columns");
	struct catalog_value *copy =
		layout != NULL ? catalog_value_clone(layout) : catalog_map_new();

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		node_plan_answers_put(
			&copy, "headings", catalog_value_get_text(column, "key"),
			catalog_value_new_string(catalog_value_get_text(column, "name")));
	}
	return copy;
}

/* Whether a listed column has twins (catalog/reader/table/layout.h), and the description's keys,
 * which are positions, may stand for other columns than those of the layout. */
static bool has_moved_twin(const struct catalog_value *layout, const struct catalog_value *columns,
			   const char *key)
{
	const struct catalog_value *listed = catalog_value_get(layout, "columns");
	size_t len = strcspn(key, "#"), count = 0;
	const char *other;
	char next[NODE_LAYOUT_KEY_BYTES];

	for (size_t i = 0; i < catalog_value_count(listed); i++) {
		(void)catalog_value_at(listed, i, &other); /* only for the key */
		count += strcspn(other, "#") == len && strncmp(other, key, len) == 0;
	}
	(void)snprintf(next, sizeof next, "%.*s#%zu", (int)len, key, count + 1); /* it fits */
	return (count > 0 && catalog_values_find(columns, "key", next) != NULL) ||
	       (count > 1 &&
		strcmp(catalog_value_get_text(catalog_values_find(columns, "key", key), "name"),
		       node_layout_heading(layout, key)) != 0);
}

bool node_run_automatic_lacks_column(const struct node_run_planning *p,
				     const struct catalog_value *layout)
{
	struct node_layout decoded;
	bool lacks = false;

	node_layout_codec_decode(layout, &decoded);
	for (const struct node_layout_column *c = decoded.columns; c != NULL; c = c->next)
		lacks |= has_moved_twin(layout, catalog_value_get(p->survey.description, "columns"),
					c->key) ||
			 ((c->role != NODE_LAYOUT_PLAIN || strcmp(c->target, "identifier") == 0 ||
			   catalog_reader_target_gives_terms(c->target)) &&
			  !node_layout_describes(p->survey.description, c->key));
	node_layout_close(&decoded);
	return lacks;
}

/* Remove the columns that the input lacks from a member of a map. */
static void keep_described(struct catalog_value **map, const char *name,
			   const struct catalog_value *description)
{
	struct catalog_value *columns = *map != NULL ? catalog_value_take(*map, name) : NULL;

	for (size_t i = catalog_value_count(columns); i-- > 0;) {
		const char *key;

		(void)catalog_value_at(columns, i, &key); /* only for the key */
		if (!node_layout_describes(description, key))
			catalog_value_free(catalog_value_take(columns, key));
	}
	if (catalog_value_count(columns) > 0)
		catalog_map_value(map, name, columns);
	else
		catalog_value_free(columns);
}

static bool is_mapped_again(const struct node_run *run, const char *saved)
{
	size_t len = (size_t)(strrchr(saved, '=') - saved) + 1;

	for (size_t i = run->saved_count; i < run->columns.count; i++)
		if (strncmp(saved, run->columns.maps[i], len) == 0)
			return true;
	return false;
}

/* Whether map i omits a column by its exact heading, and no later map has that heading. */
static bool omits_exactly(const struct node_run_planning *p, size_t i)
{
	const struct node_columns *all = &p->survey.run->columns;
	const char *target = strrchr(all->maps[i], '=') + 1;
	int len = (int)(target - all->maps[i]);
	char heading[NODE_LAYOUT_KEY_BYTES];

	for (size_t k = i + 1; k < all->count; k++)
		if (strncasecmp(all->maps[i], all->maps[k], (size_t)len) == 0)
			return false;
	(void)snprintf(heading, sizeof heading, "%.*s", len - 1, all->maps[i]); /* or it is none */
	return catalog_one_of_words(target, "omit none") &&
	       catalog_values_find(catalog_value_get(p->survey.description, "columns"), "name",
				   heading) != NULL;
}

/* The saved and the given choices, as far as they concern this input. */
static int gather_answers(struct node_run_planning *p)
{
	const struct catalog_value *description = p->survey.description;
	struct node_run *run = p->survey.run;
	struct catalog_value *named = node_run_automatic_headings(p, NULL);
	int r;

	for (size_t i = 0; run->is_unattended && i < run->saved_count; i++)
		if (!is_mapped_again(run, run->columns.maps[i]))
			node_run_given_map(named, run->columns.maps[i], &p->answers);
	if (node_source_is_automatic(run->settings)) /* the node would keep the last one */
		catalog_map_text(&p->answers, "mapping", "");
	r = named != NULL ? node_run_given_answers(run->given, named, &p->answers)
			  : node_run_state_no_memory(run);
	/* "Price=fee" also matches "Price*" in a file that has lost the other column. */
	for (size_t i = 0; run->is_unattended && i < run->columns.count; i++)
		if (omits_exactly(p, i))
			node_run_given_map(named, run->columns.maps[i], &p->answers);
	catalog_value_free(named);
	keep_described(&p->answers, "columns", description);
	keep_described(&p->answers, "holds", description);
	if (r == 0 && p->answers != NULL &&
	    !node_layout_describes(description, catalog_value_get_text(p->answers, "visibility")))
		catalog_value_free(catalog_value_take(p->answers, "visibility"));
	return r;
}

/* The open layout from which the proposals start.  The caller owns it; NULL when out of memory. */
static struct catalog_value *start_layout(const struct catalog_value *earlier,
					  const struct catalog_value *description)
{
	static const char *const dropped[] = {
		"sheet",      "sheets",   "known_sheets", "heading_row", "group",
		"date_order", "language", "several",      "visibility",  "holds",
		"accepted",   "meanings", "added",        "retired",     "empty",
		"lost",       "missing",  "gone",         "waiting"};
	struct catalog_value *layout =
		earlier != NULL ? catalog_value_clone(earlier) : catalog_map_new();

	for (size_t i = 0; layout != NULL && i < COUNT(dropped); i++)
		catalog_value_free(catalog_value_take(layout, dropped[i]));
	keep_described(&layout, "columns", description);
	keep_described(&layout, "headings", description);
	keep_described(&layout, "positions", description);
	catalog_map_bool(&layout, "open", true);
	catalog_map_bool(&layout, "grouped", true);
	return layout;
}

/* A heading may only resemble one that decides, as "Used in a publication?" does.  Its "No" then
 * gets no meaning, so that the rows wait and their listings stay.  Returns 0, -ENOMEM. */
static int doubt_guesses(struct node_run_planning *p)
{
	const struct catalog_value *columns = catalog_value_get(p->survey.description, "columns");
	const struct catalog_value *meanings = catalog_value_get(p->answers, "meanings");
	struct node_layout layout;

	node_layout_codec_decode(p->survey.layout, &layout);
	for (struct node_layout_column *c = layout.columns; c != NULL; c = c->next) {
		const struct catalog_value *described = catalog_values_find(columns, "key", c->key);

		if (c->role != NODE_LAYOUT_HOLDS || !catalog_value_get_bool(described, "guessed") ||
		    !catalog_value_get_bool(described, "withholds") ||
		    catalog_value_get(catalog_value_get(p->answers, "holds"), c->key) != NULL ||
		    catalog_value_get(p->answers, "cells") != NULL)
			continue;
		c->is[NODE_LAYOUT_ADDED] = true;
		for (struct node_layout_value **at = &c->values; *at != NULL;) {
			const struct node_layout_value *value = *at;

			if (value->meaning == NODE_LAYOUT_PRIVATE &&
			    catalog_access_is_yes_or_no(value->text) &&
			    catalog_value_get(catalog_value_get(meanings, c->key), value->text) ==
				    NULL)
				*at = value->next;
			else
				at = &(*at)->next;
		}
	}
	return node_layout_codec_store(&layout, p->survey.layout);
}

/* The reader takes "COLUMN=" for a choice, and would keep an unknown column.  Returns 0, -ENOMEM.
 */
static int omit_forgotten(struct node_run_planning *p)
{
	const struct catalog_value *answers = catalog_value_get(p->answers, "columns");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(answers); i++) {
		const char *key, *answer = catalog_value_text(catalog_value_at(answers, i, &key));
		const char *target = node_layout_target(p->survey.layout, key);

		if (strcmp(answer, "unlisted") == 0 && target != NULL &&
		    strcmp(target, "extra") == 0)
			r = node_layout_set_column(p->survey.layout, key, "omit");
	}
	return r;
}

/* Put the earlier roles and meanings over the proposed ones.  Returns 0, -ENOMEM. */
static int restore_decisions(struct node_run_planning *p, const struct catalog_value *earlier)
{
	const struct catalog_value *holds = catalog_value_get(p->answers, "holds");
	struct node_layout old, now;
	int r;

	node_layout_codec_decode(earlier, &old);
	node_layout_codec_decode(p->survey.layout, &now);
	for (const struct node_layout_column *c = old.columns; c != NULL; c = c->next) {
		struct node_layout_column *column;

		if (node_layout_target(p->survey.layout, c->key) == NULL ||
		    (catalog_value_get(holds, c->key) != NULL &&
		     !catalog_value_get_bool(holds, c->key)) ||
		    strcmp(catalog_value_get_text(catalog_value_get(p->answers, "columns"), c->key),
			   "unlisted") == 0)
			continue;
		column = node_layout_column(&now, c->key);
		for (struct node_layout_column *other = now.columns;
		     c->role == NODE_LAYOUT_VISIBILITY && other != NULL; other = other->next)
			if (other->role == NODE_LAYOUT_VISIBILITY)
				other->role = NODE_LAYOUT_HOLDS;
		if (c->role != NODE_LAYOUT_PLAIN)
			column->role = c->role;
		for (const struct node_layout_value *v = c->values; v != NULL; v = v->next)
			node_layout_set_value(&now, column, *v);
	}
	r = node_layout_codec_store(&now, p->survey.layout);
	r = r != 0 ? r : old.error;
	node_layout_close(&old);
	return r;
}

int node_run_automatic_plan(struct node_run_planning *p, const struct catalog_value *earlier)
{
	struct node_run_survey *survey = &p->survey;
	struct node_run *run = survey->run;
	const struct node_plan_input input = p->input;
	struct catalog_value *similar = NULL, *proposed = NULL;
	int r = gather_answers(p);

	catalog_value_free(survey->layout);
	survey->layout = start_layout(earlier, survey->description);
	if (run->reading.is_union)
		catalog_map_bool(&survey->layout, "several", true);
	/* The planner takes every run for the first one of a new source. */
	if (catalog_value_count(catalog_value_get(survey->description, "columns")) > 0 &&
	    (node_layout_is_closed(earlier) || catalog_value_get_bool(run->settings, "has_run")))
		catalog_map_bool(&survey->layout, "shows_kept",
				 catalog_value_get_bool(earlier, "shows_kept"));
	if (r == 0 && survey->layout == NULL)
		r = node_run_state_no_memory(run);
	if (r == 0 && !node_layout_is_closed(earlier))
		r = node_run_survey_similar(survey, &similar);
	p->input = (struct node_plan_input){.salt = input.salt, .similar = similar};
	if (r == 0 &&
	    !run->is_unattended) { /* a named source takes no saved mapping for a new column */
		catalog_map_drop(&survey->description);
		if ((r = node_run_planning_plan(p)) == 0 &&
		    (r = node_run_survey_describe(survey, false)) != 0)
			r = node_run_survey_fail(survey, r);
	}
	if (r == 0)
		r = node_run_planning_plan(p);
	if (r == 0 && run->is_unattended && (doubt_guesses(p) != 0 || omit_forgotten(p) != 0))
		r = node_run_state_no_memory(run);
	if (r == 0 && node_layout_is_closed(earlier) && node_layout_is_closed(survey->layout)) {
		if (restore_decisions(p, earlier) != 0 ||
		    (proposed = catalog_value_clone(survey->layout)) == NULL)
			r = node_run_state_no_memory(run);
		/* The answers about roles and values overrule the earlier decisions. */
		catalog_value_free(catalog_value_take(p->answers, "columns"));
		p->input = (struct node_plan_input){.salt = input.salt, .stored = proposed};
		if (r == 0)
			r = node_run_planning_plan(p);
	}
	p->input = input;
	p->input.adopts = true;
	run->reading.is_proposed = true;
	catalog_value_free(proposed);
	catalog_value_free(similar);
	return r;
}
