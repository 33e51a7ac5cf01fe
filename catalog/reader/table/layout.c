#include "catalog/reader/table/layout.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/digest.h"
#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/model/shown.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/core/meaning.h"
#include "catalog/reader/core/sink.h"
#include "catalog/reader/core/target.h"
#include "catalog/reader/table/guess.h"
#include "catalog/reader/header/unit.h"
#include "catalog/reader/table/meanings.h"
#include "catalog/reader/table/reading.h"

#define OWN_NUMBER_MIN 100000 /* in a key; smaller numbers are positions */

static bool list_has(const char *list, const char *item)
{
	size_t len = strlen(item);

	for (const char *end; list != NULL && (end = strchr(list, '\n')) != NULL; list = end + 1)
		if ((size_t)(end - list) == len && strncasecmp(list, item, len) == 0)
			return true;
	return false;
}

/* Whether hold_columns has a key after a sign. */
static bool has_state(const struct catalog_reader_options *options, char sign, const char *key)
{
	char line[CATALOG_READER_COLUMNS_NAME_BYTES + 14];

	(void)snprintf(line, sizeof line, "%c%s", sign, key); /* a longer key is no column's */
	return list_has(options->hold_columns, line);
}

static bool have_same_heading(const char *key, const char *other)
{
	size_t len = strcspn(key, "#");

	return strncmp(key, other, len) == 0 && strchr("#=", other[len]) != NULL;
}

void catalog_reader_layout_key(struct catalog_reader_columns *columns, size_t i)
{
	struct catalog_reader_column *column = &columns->columns[i];
	unsigned number = 1;
	size_t len;

	catalog_heading_normalise(column->name, strlen(column->name), column->key);
	len = strlen(column->key);
	for (size_t k = 0; k < i; k++)
		number += have_same_heading(column->key, columns->columns[k].key);
	if (number > 1 || len == 0)
		(void)snprintf(column->key + len, sizeof column->key - len, "#%u", number);
}

static const char *target_of(const struct catalog_reader_options *options, const char *key)
{
	size_t len = strlen(key);

	for (size_t i = options->map_count; i-- > 0;)
		if (strncmp(options->maps[i], key, len) == 0 && options->maps[i][len] == '=')
			return options->maps[i] + len + 1;
	return NULL;
}

bool catalog_reader_layout_withholds(const struct catalog_reader_options *options)
{
	for (size_t i = 0; options->is_closed && i < options->map_count; i++)
		if (strcmp(options->maps[i] + strcspn(options->maps[i], "="), "=omit") == 0)
			return true;
	return options->visibility_column != NULL ||
	       (options->meanings != NULL && options->meanings[0] != '\0') ||
	       (options->hold_columns != NULL && strchr("=", options->hold_columns[0]) == NULL);
}

bool catalog_reader_layout_is_for_twin(const struct catalog_reader_columns *columns,
				       const struct catalog_reader_column *column, const char *map,
				       size_t len)
{
	bool is_key = strncmp(column->key, map, len) == 0 && column->key[len] == '\0';

	for (const struct catalog_reader_column *other = columns->columns;
	     other < columns->columns + columns->count; other++)
		if (have_same_heading(column->key, other->key) &&
		    strcmp(column->name, other->name) != 0 &&
		    (!is_key || (strncmp(other->name, map, len) == 0 && other->name[len] == '\0')))
			return true;
	return false;
}

/* The digest of the stored heading for an entry of `maps`, or NULL. */
static const char *stored_heading(const char *states, const char *map)
{
	char start[CATALOG_READER_COLUMNS_NAME_BYTES + 16];
	const char *line;

	(void)snprintf(start, sizeof start, "=%.*s=", (int)strcspn(map, "="), map); /* it fits */
	line = strstr(states, start);
	return line != NULL ? line + strlen(start) : NULL;
}

/* A column and its twins (layout.h) in the file. */
struct twins {
	size_t count;
	size_t same, rank; /* those with its exact heading, and how many of them precede it */
	bool has_new;      /* one of the others has a heading that is not stored */
};

static struct twins find_twins(const struct catalog_reader_columns *columns, size_t i,
			       const char *states)
{
	struct twins twins = {0};
	char digest[CATALOG_HASH_HEX_BYTES];

	for (size_t k = 0; k < columns->count; k++) {
		const char *name = columns->columns[k].name;

		if (!have_same_heading(columns->columns[i].key, columns->columns[k].key))
			continue;
		twins.count++;
		if (strcmp(name, columns->columns[i].name) == 0) {
			twins.same++;
			twins.rank += k < i;
		} else if (!twins.has_new) {
			catalog_digest(name, strlen(name), digest);
			twins.has_new = strstr(states, digest) == NULL;
		}
	}
	return twins;
}

static void set_number(struct catalog_reader_column *column, unsigned long number)
{
	size_t len = strcspn(column->key, "#");

	column->key[len] = '\0';
	if (number > 1 || len == 0)
		(void)snprintf(column->key + len, sizeof column->key - len, "#%lu", number);
}

/* Give column i the key under which a closed layout has its exact heading, or else its own. */
static void follow_heading(struct catalog_reader_columns *columns, size_t i,
			   const struct catalog_reader_options *options)
{
	struct catalog_reader_column *column = &columns->columns[i];
	const char *states = options->hold_columns != NULL ? options->hold_columns : "";
	struct twins twins = find_twins(columns, i, states);
	enum { OTHER, NAMED, UNKNOWN } kinds[CATALOG_READER_ROWS_CELLS_MAX + 1] = {OTHER};
	size_t len = strcspn(column->key, "#"), listed = 0, counts[3] = {0};
	char digest[CATALOG_HASH_HEX_BYTES];
	bool is_complete;

	for (size_t m = 0; m < options->map_count; m++)
		listed += have_same_heading(column->key, options->maps[m]);
	if (twins.count == 1 && listed == (target_of(options, column->key) != NULL))
		return;
	catalog_digest(column->name, strlen(column->name), digest);
	for (size_t m = 0; m < options->map_count; m++) {
		const char *map = options->maps[m], *stored;
		unsigned long number;

		if (!have_same_heading(column->key, map))
			continue;
		number = map[len] == '#' ? strtoul(map + len + 1, NULL, 10) : 1;
		stored = stored_heading(states, map);
		if (number <= CATALOG_READER_ROWS_CELLS_MAX &&
		    (stored == NULL || strncmp(stored, digest, strlen(digest)) == 0))
			counts[kinds[number] = stored != NULL ? NAMED : UNKNOWN]++;
	}
	digest[5] = '\0';
	set_number(column, OWN_NUMBER_MIN + strtoul(digest, NULL, 16) + twins.same * twins.same +
				   twins.rank);
	/* A key without a stored heading goes to the only heading that is left for it. */
	is_complete = twins.count == listed;
	if (counts[NAMED] == twins.same && is_complete)
		counts[UNKNOWN] = 0;
	if (target_of(options, column->key) != NULL ||
	    counts[NAMED] + counts[UNKNOWN] != twins.same ||
	    (counts[UNKNOWN] > 0 && (!is_complete || twins.has_new)))
		return;
	for (size_t number = 1; number <= CATALOG_READER_ROWS_CELLS_MAX; number++)
		if (kinds[number] != OTHER && counts[kinds[number]] > 0 && twins.rank-- == 0)
			set_number(column, number);
}

/* target is NULL for an unlisted column. */
static void assign(struct catalog_reader_column *column, const char *target)
{
	struct catalog_reader_header header;

	catalog_reader_property_read_mapped(target != NULL ? target : "", &header);
	if (header.property != NULL && column->header.property != NULL &&
	    header.property->part == column->header.property->part)
		header.number = column->header.number;
	/* Such columns are read like those that plain `publish` recognises by their links. */
	column->is_guessed = header.property != NULL &&
			     header.property != column->header.property &&
			     header.property->kind == CATALOG_READER_PROPERTY_LINK;
	if (header.property != NULL && header.property->kind == CATALOG_READER_PROPERTY_SIZE)
		column->unit = catalog_reader_unit_in(column->name);
	column->is_new_access =
		target == NULL &&
		column->header.property == catalog_reader_property_named("accessRights");
	column->header = header;
	column->is_mapped = true;
	column->is_unlisted = target == NULL;
	column->is_left_out =
		header.property == NULL && (target == NULL || strcmp(target, "extra") != 0);
	column->may_have_units &= target != NULL && header.property == NULL;
	column->gate = target == NULL ? CATALOG_READER_GATE_UNDECIDED : CATALOG_READER_GATE_NONE;
	if (target == NULL && column->release == CATALOG_READER_RELEASE_OPEN)
		column->release = CATALOG_READER_RELEASE_NONE;
}

/* The grouping column as it was given; "" if there is none. */
static const char *group_of(const struct catalog_reader_options *options)
{
	return options->group_column == NULL || strcmp(options->group_column, "none") == 0
		       ? ""
		       : options->group_column;
}

void catalog_reader_layout_apply(struct catalog_reader_columns *columns,
				 const struct catalog_reader_options *options)
{
	const struct catalog_reader_property *title = catalog_reader_property_named("title");
	const char *group = group_of(options);
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	size_t listed = 0;
	bool has_title = false;

	catalog_heading_normalise(group, strlen(group), normal);
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (options->is_closed) {
			follow_heading(columns, i, options);
			assign(column, target_of(options, column->key));
		}
		column->meanings = catalog_reader_meanings_of(options, column->key);
		column->is_asked = options->is_closed && has_state(options, '*', column->key);
		column->is_as_written = has_state(options, '+', column->key);
		if (options->visibility_column != NULL &&
		    strcmp(options->visibility_column, column->key) == 0)
			column->gate = CATALOG_READER_GATE_VALUES;
		else if (list_has(options->hold_columns, column->key))
			column->gate = CATALOG_READER_GATE_HOLDS;
		else if (has_state(options, '?', column->key))
			column->gate = CATALOG_READER_GATE_UNDECIDED;
		if (strcmp(column->key, group) == 0 ||
		    (columns->group == 0 && strcmp(column->key, normal) == 0))
			columns->group = i + 1;
		listed += column->has_name && !column->is_unlisted;
		has_title = has_title || column->header.property == title;
	}
	if (!options->is_closed)
		return;
	catalog_reader_guess_file_numbers(columns);
	columns->has_title = has_title;
	if ((has_title || listed > 1) && listed > columns->known)
		columns->known = listed;
}

bool catalog_reader_layout_is_selected(const struct table *table)
{
	const char *sheet = table->options->sheet;

	return !table->is_below && !table->is_beside &&
	       (table->sink->sheet == NULL || (sheet != NULL && strcmp(sheet, "all") != 0));
}

/* Whether several sheets are named. */
static bool has_sheets(const struct table *table)
{
	return table->options->sheet != NULL && strchr(table->options->sheet, '\n') != NULL;
}

/* Whether a table must have the columns of the layout: it is the first, or the sheets are alike. */
static bool is_like_first(const struct table *table)
{
	return table->sink->count == 0 ||
	       (has_sheets(table) && !table->options->has_several_tables && !table->is_below);
}

/* Whether a table is the only one in its file.  Otherwise the layout has the columns of all. */
static bool is_alone(const struct table *table)
{
	const char *sheet = table->options->sheet;

	return !table->is_beside && table->next_line == 0 && table->rows->join == NULL &&
	       (sheet == NULL || strcmp(sheet, "all") != 0) &&
	       !(has_sheets(table) && table->options->has_several_tables);
}

/* The column for an entry of `maps`, or NULL. */
static const struct catalog_reader_column *column_of(const struct table *table, const char *map)
{
	size_t len = strcspn(map, "=\n");

	for (size_t i = 0; i < table->columns->count; i++) {
		const struct catalog_reader_column *column = &table->columns->columns[i];

		if (strncmp(column->key, map, len) == 0 && column->key[len] == '\0')
			return column;
	}
	return NULL;
}

int catalog_reader_layout_show(const struct table *table, struct catalog_value *listing)
{
	const char *keys = table->options->shown_columns;
	struct catalog_value *headings;
	int r = 0;

	if (keys == NULL || keys[0] == '\0')
		return 0;
	headings = catalog_map_check(&r, catalog_value_new_list());
	for (const char *end; (end = strchr(keys, '\n')) != NULL; keys = end + 1) {
		const struct catalog_reader_column *column = column_of(table, keys);

		if (column != NULL && !column->is_left_out)
			catalog_map_push(&r, headings, catalog_value_new_string(column->name));
	}
	if (r == 0)
		r = catalog_shown_set(listing, headings);
	catalog_value_free(headings);
	return r;
}

/* The entry of `maps` for an identifier column that a table lacks, or NULL.  One is enough in a
 * file with several tables. */
static const char *missing_identifier(const struct table *table)
{
	const char *missing = NULL;

	for (size_t i = 0; i < table->options->map_count; i++) {
		const char *map = table->options->maps[i];
		const struct catalog_reader_column *column;

		if (strcmp(map + strcspn(map, "="), "=identifier") != 0)
			continue;
		column = column_of(table, map);
		if (column == NULL || column->is_unlisted)
			missing = map;
		else if (!is_alone(table))
			return NULL;
	}
	return missing;
}

static int refuse(const char *role, const char *key, struct catalog_reader_error *ret_error)
{
	(void)snprintf(
		ret_error->text, sizeof ret_error->text,
		"the source's %s column \"%.*s\" is missing; restore it or change the layout", role,
		(int)strcspn(key, "="), key);
	(void)snprintf(ret_error->subject, sizeof ret_error->subject, "%s=%.*s", role,
		       (int)strcspn(key, "="), key);
	ret_error->kind = CATALOG_READER_ERROR_MISSING_COLUMN;
	return -EBADMSG;
}

static bool decides(const struct catalog_reader_options *options, const char *key)
{
	return list_has(options->hold_columns, key) ||
	       catalog_reader_meanings_of(options, key) != NULL;
}

/* Whether a column has meanings, but none that publishes a row with an empty cell. */
static bool needs_value(const struct table *table, const char *key)
{
	struct catalog_reader_column column = {
		.meanings = catalog_reader_meanings_of(table->options, key)};
	const char *empty;

	(void)snprintf(column.key, sizeof column.key, "%s", key); /* it fits */
	empty = catalog_reader_meanings_find(table->columns, &column, NULL);
	return list_has(table->options->hold_columns, key) && column.meanings != NULL &&
	       (empty == NULL || empty[0] == CATALOG_READER_MEANING_PRIVATE[0]);
}

/* Refuse a new heading while a retired column is missing: it may have that column's restrictions.
 */
static int check_retired(const struct table *table, const char *heading,
			 struct catalog_reader_error *ret_error)
{
	const char *list = table->options->hold_columns;
	char name[80];

	for (const char *end; list != NULL && (end = strchr(list, '\n')) != NULL; list = end + 1) {
		if (list[0] != '!' || column_of(table, list + 1) != NULL)
			continue;
		catalog_reader_excerpt(heading, name, sizeof name);
		(void)snprintf(
			ret_error->text, sizeof ret_error->text,
			"the new column \"%s\" may replace a column with restrictions; decide "
			"it with --map 'COLUMN=PROPERTY' (or =visibility, or =omit)",
			name);
		return -EBADMSG;
	}
	return 0;
}

/* Refuse a table that lacks a column with restrictions, or in which a published column may have
 * been renamed.  If the table need not have every column, both signs are required. */
static int check_columns(const struct table *table, struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_options *options = table->options;
	bool is_whole = is_alone(table) && !table->is_below && is_like_first(table) &&
			!table->rows->is_of_records && !options->has_several_tables;
	bool has_new = false;

	for (size_t i = 0; i < table->columns->count; i++) {
		const struct catalog_reader_column *column = &table->columns->columns[i];

		has_new |= column->has_name && column->is_unlisted;
		if (has_new && check_retired(table, column->name, ret_error) != 0)
			return -EBADMSG;
	}
	for (size_t i = 0; i < options->map_count; i++) {
		const char *map = options->maps[i];
		const struct catalog_reader_column *column = column_of(table, map);
		size_t len = strcspn(map, "=");
		const char *target = map + len + (map[len] == '=');
		char key[sizeof column->key];

		(void)snprintf(key, sizeof key, "%.*s", (int)len, map);
		if (column != NULL ? !column->is_unlisted : has_state(options, '-', key))
			continue;
		if (!is_whole && !has_new &&
		    !(table->rows->is_of_records && needs_value(table, key)))
			continue;
		if (catalog_reader_target_gives_terms(target) ||
		    (column == NULL && is_whole && has_new &&
		     !catalog_one_of_words(target, "omit none title")))
			return refuse(target, map, ret_error);
		if (column == NULL && decides(options, key))
			return refuse("hold", map, ret_error);
	}
	return 0;
}

/* Rows wait while a deciding column is missing.  A sheet that never had it has an empty cell
 * there, which needs a meaning. */
static void find_lacked_hold(struct table *table)
{
	const struct catalog_reader_options *options = table->options;
	char key[sizeof table->columns->lacked_hold];

	for (size_t i = 0; i < options->map_count; i++) {
		const char *map = options->maps[i];

		(void)snprintf(key, sizeof key, "%.*s", (int)strcspn(map, "="), map);
		if (column_of(table, map) == NULL && decides(options, key) &&
		    (has_state(options, '-', key) ||
		     (table->sink->sheet != NULL && needs_value(table, key))))
			memcpy(table->columns->lacked_hold, key, sizeof key);
	}
}

/* Check the grouping column, and the positions in a table without headings. */
static int check_choices(const struct table *table, struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_columns *columns = table->columns;
	const char *group = group_of(table->options);
	char name[80];

	if (group[0] != '\0' && columns->group == 0 && is_like_first(table)) {
		catalog_reader_excerpt(group, name, sizeof name);
		(void)snprintf(
			ret_error->text, sizeof ret_error->text,
			"the grouping column \"%s\" is missing; restore it or select another "
			"with --group-by",
			name);
		return -EBADMSG;
	}
	for (size_t i = 0; table->header.line == 0 && i < columns->count; i++) {
		if (!columns->columns[i].is_unlisted)
			continue;
		(void)snprintf(
			ret_error->text, sizeof ret_error->text,
			"the table has more columns than before and no heading row, so they "
			"may have moved; check them, and decide with --map 'Column %zu=PROPERTY' "
			"(or =omit)",
			i + 1);
		return -EBADMSG;
	}
	return 0;
}

int catalog_reader_layout_check(struct table *table, struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_options *options = table->options;
	struct catalog_reader_columns *columns = table->columns;
	const char *identifier = options->is_closed ? missing_identifier(table) : NULL;
	size_t listed = 0, unlisted = 0;

	columns->lacks_visibility = options->visibility_column != NULL;
	for (size_t i = 0; i < columns->count; i++) {
		listed += !columns->columns[i].is_unlisted;
		unlisted += columns->columns[i].is_unlisted && columns->columns[i].has_name;
		if (columns->columns[i].gate == CATALOG_READER_GATE_VALUES)
			columns->lacks_visibility = false;
	}
	if (options->is_closed && !columns->has_title) {
		*ret_error = (struct catalog_reader_error){
			.text = "the source's title column is missing; restore it or select "
				"another with --map 'COLUMN=title'",
			.kind = CATALOG_READER_ERROR_MISSING_COLUMN};
		return catalog_reader_layout_is_selected(table) || 2 * listed >= columns->count
			       ? -EBADMSG
			       : -ENOMSG;
	}
	if (options->is_union && is_alone(table) && !table->is_below) {
		columns->lacks_visibility = false;
		return check_choices(table, ret_error);
	}
	/* In a further table without the visibility column, the rows are held. */
	if (is_like_first(table) && identifier != NULL &&
	    (table->next_line == 0 || unlisted > 0)) /* else a table below may have it */
		return refuse("identifier", identifier, ret_error);
	if (table->sink->count == 0 && columns->lacks_visibility &&
	    !has_state(options, '-', options->visibility_column))
		return refuse("visibility", options->visibility_column, ret_error);
	if (options->is_closed && !columns->lacks_visibility &&
	    check_columns(table, ret_error) != 0)
		return -EBADMSG;
	find_lacked_hold(table);
	return check_choices(table, ret_error);
}

bool catalog_reader_layout_is_added(const struct catalog_reader_options *options, const char *key)
{
	return has_state(options, '?', key);
}
