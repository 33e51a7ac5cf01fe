#include "catalog/reader/json/schema.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/quote.h"
#include "catalog/base/value_get.h"
#include "catalog/base/wordlist.h"
#include "catalog/model/columns.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/core/fact.h"
#include "catalog/reader/core/sink.h"
#include "catalog/reader/core/target.h"

extern const struct catalog_wordlist catalog_list_signs_personal;

#define KEY_BYTES   (CATALOG_HEADING_BYTES_MAX + 1)
#define LEVEL_BYTES 48 /* of a classification, including the NUL */

struct element {
	const struct catalog_value *value;
	char name[KEY_BYTES], key[KEY_BYTES]; /* as in options->maps */
	char level[LEVEL_BYTES], grant[sizeof CATALOG_READER_TARGET_CLASSIFIED + KEY_BYTES];
	char about[CATALOG_READER_FACT_ABOUT_BYTES];
	const char *target;                         /* NULL if nobody has decided */
	bool is_selected, is_in_omitted, is_shared; /* its target is also that of another name */
};

bool catalog_reader_schema_fits(const struct catalog_reader_options *options)
{
	for (size_t i = 0; i < options->map_count; i++) {
		const char *equals = strrchr(options->maps[i], '=');

		if (equals != NULL && strncmp(equals, "=title", strlen("=title")) == 0)
			return false;
	}
	return options->visibility_column == NULL;
}

int catalog_reader_schema_add(struct catalog_value *run, const struct catalog_value *outline)
{
	const struct catalog_value *names = catalog_value_get(outline, "names");
	const char *id = catalog_value_get_text(outline, "id"),
		   *rank = catalog_value_get_text(outline, "rank");
	char key[KEY_BYTES];
	int r = 0;

	if (strcmp(rank, catalog_value_get_text(run, id)) > 0)
		catalog_map_put(&r, run, id, catalog_value_new_string(rank));
	for (size_t i = 0; i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL)), *known;

		catalog_heading_normalise(name, strlen(name), key);
		known = catalog_value_text(catalog_value_get(run, key));
		name = known == NULL || strcasecmp(known, name) == 0 ? name : "";
		catalog_map_put(&r, run, key, catalog_value_new_string(name));
	}
	return r;
}

/* A map from key, and from exact name, to target.  The caller owns it; NULL when out of memory. */
static struct catalog_value *index_targets(const struct catalog_reader_options *options)
{
	struct catalog_value *targets = catalog_value_new_map();
	char key[KEY_BYTES];

	for (size_t i = 0; i < options->map_count; i++) {
		const char *map = options->maps[i], *equals = strrchr(map, '=');

		if (equals == NULL)
			continue;
		(void)snprintf(key, sizeof key, "%.*s", (int)(equals - map), map);
		catalog_map_named(&targets, key, catalog_value_new_string(equals + 1));
		catalog_heading_normalise(map, (size_t)(equals - map), key);
		catalog_map_named(&targets, key,
				  equals[1] != '\0' ? catalog_value_new_string(equals + 1)
						    : catalog_value_new_null());
	}
	return targets;
}

/* Returns 0, -ENOMEM. */
static int element_init(struct element *element, const char *table,
			const struct catalog_value *targets, const struct catalog_value *run,
			bool is_closed)
{
	const char *level = catalog_value_get_text(element->value, "classification");
	const char *name = catalog_value_get_text(element->value, "name"), *target, *owner;
	struct catalog_buffer path = {0};
	char wanted[KEY_BYTES], given[KEY_BYTES] = "";

	if (catalog_buffer_print(&path, "%s%s%s%c", table, table[0] != '\0' ? "." : "", name,
				 '\0') != 0)
		return -ENOMEM;
	catalog_reader_excerpt((const char *)path.bytes, element->name, sizeof element->name);
	catalog_buffer_close(&path);
	catalog_heading_normalise(element->name, strlen(element->name), element->key);
	if (element->key[0] == '\0') /* a layout calls such a column "#1" */
		memcpy(element->key, "1", sizeof "1");
	catalog_reader_excerpt(catalog_value_get_text(element->value, "description"),
			       element->about, sizeof element->about);
	catalog_reader_excerpt(level, element->level, sizeof element->level);
	catalog_heading_normalise(element->level, strlen(element->level), wanted);
	(void)snprintf(element->grant, sizeof element->grant, "%s%s", /* it fits */
		       level[0] != '\0' ? CATALOG_READER_TARGET_CLASSIFIED : "extra", wanted);
	target = catalog_value_text(catalog_value_get(targets, element->key));
	owner = catalog_value_text(catalog_value_get(run, element->key));
	element->is_shared = target != NULL && owner != NULL && owner[0] == '\0';
	if (element->is_shared && catalog_value_get_text(targets, element->name)[0] != '\0') {
		target = catalog_value_get_text(targets, element->name);
		element->is_shared = false;
	} else if (element->is_shared && !is_closed && strncmp(target, "extra", 5) == 0) {
		target = NULL; /* only a confirmed layout publishes both */
	}
	element->target = target;
	if (target != NULL && catalog_reader_target_is_classified(target)) {
		target += strlen(CATALOG_READER_TARGET_CLASSIFIED);
		catalog_heading_normalise(target, strlen(target), given);
		element->is_selected = level[0] == '\0' || strcmp(given, wanted) == 0;
	} else {
		element->is_selected =
			level[0] == '\0' &&
			(target != NULL ? !catalog_one_of_words(target, "omit none") : !is_closed);
	}
	return 0;
}

static bool is_personal(const struct element *element)
{
	char words[CATALOG_HEADING_WORDS_BYTES];

	catalog_heading_split(catalog_value_get_text(element->value, "name"), words);
	return catalog_wordlist_within(&catalog_list_signs_personal, words) != NULL;
}

static void describe(const struct element *element, const char *title,
		     const struct catalog_reader_options *options)
{
	const char *type = catalog_value_get_text(element->value, "type");
	bool is_table = catalog_value_get_count(element->value, "depth") == 0;
	const struct catalog_reader_fact fact = {.kind = CATALOG_READER_FACT_COLUMN,
						 .name = element->name,
						 .key = element->key,
						 .use = element->is_selected
								? CATALOG_READER_FACT_PROPERTY
								: CATALOG_READER_FACT_IGNORED,
						 .property = element->grant,
						 .is_mapped = true,
						 .is_hidden = element->is_in_omitted,
						 .is_internal = element->level[0] != '\0',
						 .order = CATALOG_DATE_ORDER_NONE,
						 .samples = {is_table          ? "table"
							     : type[0] != '\0' ? type
									       : "column",
							     element->level},
						 .contract = title,
						 .about = element->about,
						 .is_personal = !is_table && is_personal(element),
						 .is_table = is_table};

	if (options->described != NULL)
		options->described(options->described_arg, &fact);
}

/* Report an element whose result is not due to a decision about it. */
static void note_element(const struct element *element,
			 const struct catalog_reader_options *options)
{
	char word[CATALOG_QUOTE_WORD_BYTES];

	if (element->is_shared)
		catalog_reader_sink_note(options, "column", element->name, NULL,
					 "shares its choice with a name that differs only in "
					 "punctuation; rename one to decide separately");
	else if (!element->is_selected && element->level[0] != '\0' &&
		 (element->target == NULL || !catalog_one_of_words(element->target, "omit none")))
		catalog_reader_sink_note(
			options, "column", element->name, NULL,
			"omitted because of its classification; to publish it, use --map %s",
			catalog_quote_word(word, "%s=%s", element->name, element->grant));
}

/* Move a table and its columns to the list, unless it has none. */
static void end_table(int *error, struct catalog_value *tables, struct catalog_value **table,
		      struct catalog_value **columns)
{
	if (catalog_value_count(*columns) > 0) {
		catalog_map_value(table, "columns", *columns);
		catalog_map_push(error, tables, *table);
		*table = *columns = NULL;
	}
	catalog_map_drop(table);
	catalog_map_drop(columns);
}

int catalog_reader_schema_select(const struct catalog_value *elements,
				 const struct catalog_reader_options *options,
				 const struct catalog_value *run, struct catalog_value *dataset)
{
	struct catalog_value *targets = index_targets(options), *tables = catalog_value_new_list();
	struct catalog_value *table = NULL, *columns = NULL;
	const char *table_name = "";
	uint64_t omitted_depth = UINT64_MAX;
	int r = targets == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(elements); i++) {
		struct element element = {.value = catalog_value_at(elements, i, NULL)};
		uint64_t depth = catalog_value_get_count(element.value, "depth");
		const char *name = catalog_value_get_text(element.value, "name");
		const char *type = catalog_value_get_text(element.value, "type");

		r = element_init(&element, depth > 0 ? table_name : "", targets, run,
				 options->is_closed && !options->is_proposed);
		table_name = depth > 0 ? table_name : name;
		element.is_in_omitted = depth > omitted_depth;
		describe(&element, catalog_value_get_text(dataset, "title"), options);
		if (element.is_in_omitted)
			continue;
		omitted_depth = element.is_selected ? UINT64_MAX : depth;
		note_element(&element, options);
		if (element.is_selected && depth > 0) {
			catalog_map_push(&r, columns,
					 catalog_columns_new(name, type, element.about));
		} else if (element.is_selected) {
			end_table(&r, tables, &table, &columns);
			table = catalog_columns_new(name, NULL, element.about);
			columns = catalog_value_new_list();
		}
	}
	end_table(&r, tables, &table, &columns);
	if (catalog_value_count(tables) > 0)
		catalog_map_put(&r, dataset, CATALOG_COLUMNS_KEY, tables);
	else
		catalog_value_free(tables);
	catalog_value_free(targets);
	return r;
}
