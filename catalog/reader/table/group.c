#include "catalog/reader/table/group.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/compose.h"
#include "catalog/base/count.h"
#include "catalog/base/digest.h"
#include "catalog/base/hash.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "catalog/format/spool/duplicates.h"
#include "catalog/format/spool/spool.h"
#include "catalog/reader/core/sink.h"
#include "catalog/reader/table/cell/placeholder.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/fields.h"
#include "catalog/reader/table/put.h"
#include "catalog/reader/table/values.h"
#include "catalog/vocabulary/access.h"

#define SPACE           " \t\r\n"
#define KEY_BYTES       24 /* of a hash in hexadecimal */
#define GROUP_BYTES_MAX ((size_t)8 * 1024 * 1024)

struct catalog_reader_groups {
	struct catalog_reader_spool *spool;
	struct catalog_buffer order; /* the keys, by their first row */
	struct catalog_reader_duplicates seen;
	struct catalog_buffer scratch;
	/* In a table of fields: the key of the last row, or "", and the latest key of each title.
	 */
	char last[CATALOG_HASH_HEX_BYTES];
	struct catalog_value *titled;
	char schema[CATALOG_HASH_HEX_BYTES]; /* the key of the latest schema, or "" */
};

/* In the spool, a row is followed by its name with a NUL, and its encoded record. */
struct row {
	uint64_t line;
	struct catalog_reader_withheld withheld;
	struct catalog_value *record; /* NULL in the spool */
};

struct group {
	struct row *rows;
	size_t count, room, bytes;
	struct catalog_buffer titles;
};

/* --- combining rows --------------------------------------------------------------------------- */

/* Combines the data.json records of several rows into one.
 *
 * A value on which the rows agree belongs to the dataset.  Where they differ:
 *
 *   title, description, extra   the files have their row's value; the dataset has the first text
 *   issued, modified            likewise; the dataset has the earliest and the latest
 *   license                     the files have their row's value, and the dataset has none
 *   rights, accessLevel         likewise; the dataset has all, of which the strictest count
 *   landingPage                 the further pages become references
 *   any other                   the dataset has all
 *
 * The dataset also keeps the values of a row without files, and of the row of a field
 * (fields.h). */

struct combined {
	struct catalog_value *record;
	size_t repeated, excess; /* files that are equal to another, or past the limit */
};

#define OF_FILES "title description issued modified license rights accessLevel temporal"

/* The keys of a record and those of its "extra" are treated alike. */
enum level { RECORD, EXTRA, LEVELS };

struct combining {
	const struct catalog_reader_columns *columns;
	struct catalog_value *maps[LEVELS]; /* of the result */
	/* The values that the rows have, and those that the result has. */
	struct catalog_reader_duplicates given[LEVELS], taken[LEVELS];
	struct catalog_reader_duplicates keys[LEVELS]; /* once for each distinct value */
	struct catalog_buffer scratch;
	int error;
};

static const struct catalog_value *map_of(const struct catalog_value *record, enum level level)
{
	return level == RECORD ? record : catalog_value_get(record, "extra");
}

/* Add a value with its key to a set.  Returns whether it is new there. */
static bool is_new(struct combining *c, struct catalog_reader_duplicates *set, const char *key,
		   const struct catalog_value *value)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	c->scratch.len = 0;
	if (c->error == 0)
		c->error = catalog_buffer_append(&c->scratch, key, strlen(key) + 1);
	if (c->error == 0)
		c->error = catalog_value_encode(value, &c->scratch);
	if (c->error != 0)
		return false;
	catalog_digest(c->scratch.bytes, c->scratch.len, hex);
	if (catalog_reader_duplicates_has_any(set, hex))
		return false;
	c->error = catalog_reader_duplicates_add(set, hex);
	return true;
}

static void look(struct combining *c, const struct catalog_value *map, enum level level)
{
	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(map, i, &key);

		if (is_new(c, &c->given[level], key, value) && c->error == 0)
			c->error = catalog_reader_duplicates_add(&c->keys[level], key);
	}
}

/* A file whose row has no licence must not get that of another row. */
static void look_for_no_licence(struct combining *c, const struct catalog_value *records)
{
	for (size_t i = 0; c->error == 0 && i < catalog_value_count(records); i++) {
		const struct catalog_value *record = catalog_value_at(records, i, NULL);

		/* A row without a title only adds a file to the dataset of the others. */
		if (catalog_value_get(record, "license") == NULL &&
		    catalog_value_get(record, "title") != NULL &&
		    catalog_value_get(record, "distribution") != NULL)
			c->error = catalog_reader_duplicates_add(&c->keys[RECORD], "license");
	}
}

/* Add the members of a value that the result lacks. */
static void unite(struct combining *c, enum level level, const char *key,
		  const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);

		if (is_new(c, &c->taken[level], key, one) && c->error == 0)
			c->error = catalog_reader_build_add(c->maps[level], key,
							    catalog_value_clone(one));
	}
}

/* Whether a date is before `old` for "issued", or after it for "modified". */
static bool extends(const struct combining *c, const char *key, const struct catalog_value *date,
		    const struct catalog_value *old)
{
	char rooms[2][32];
	const char *a = catalog_reader_build_first_text(date, rooms[0]);
	const char *b = catalog_reader_build_first_text(old, rooms[1]);

	for (size_t i = 0; a != NULL && b != NULL && i < c->columns->count; i++) {
		const struct catalog_reader_column *column = &c->columns->columns[i];
		int order;

		if (column->header.property != catalog_reader_property_named(key))
			continue;
		order = catalog_reader_values_compare_days(column, a, b);
		return strcmp(key, "issued") == 0 ? order < 0 : order > 0;
	}
	return false;
}

/* Give the dataset its share of a value in which the rows differ. */
static void take_different(struct combining *c, const char *key, const struct catalog_value *value,
			   bool has_files)
{
	const struct catalog_value *old = catalog_value_get(c->maps[RECORD], key);

	if (catalog_one_of_words(key, "issued modified")) {
		if (old == NULL || extends(c, key, value, old))
			catalog_map_put(&c->error, c->maps[RECORD], key,
					catalog_value_clone(value));
	} else if (strcmp(key, "license") == 0) {
		if (!has_files)
			unite(c, RECORD, "rights", value);
	} else if (strcmp(key, "landingPage") == 0 && old != NULL) {
		if (!catalog_value_equal(old, value))
			unite(c, RECORD, "references", value);
	} else if (old == NULL || !has_files || !catalog_one_of_words(key, "title description")) {
		unite(c, RECORD, key, value);
	}
}

static void take(struct combining *c, const struct catalog_value *record, enum level level)
{
	const struct catalog_value *map = map_of(record, level);
	bool has_files =
		!c->columns->has_fields && catalog_value_get(record, "distribution") != NULL;

	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(map, i, &key);
		bool differs = catalog_reader_duplicates_has(&c->keys[level], key);

		if (level == RECORD && catalog_one_of_words(key, "distribution extra"))
			continue;
		if (level == RECORD && differs)
			take_different(c, key, value, has_files);
		else if (differs ? !has_files : strcmp(key, "rights") == 0)
			unite(c, level, key, value);
		else if (!differs && catalog_value_get(c->maps[level], key) == NULL)
			catalog_map_put(&c->error, c->maps[level], key, catalog_value_clone(value));
	}
}

/* Copy a file, with the values in which its row differs from others. */
static struct catalog_value *make_file(struct combining *c, const struct catalog_value *record,
				       const struct catalog_value *given)
{
	struct catalog_value *file = catalog_map_check(&c->error, catalog_value_clone(given));

	for (enum level level = RECORD; level < LEVELS && !c->columns->has_fields; level++)
		for (size_t i = 0; c->error == 0 && i < catalog_value_count(map_of(record, level));
		     i++) {
			const char *key;
			const struct catalog_value *value =
				catalog_value_at(map_of(record, level), i, &key);
			struct catalog_value *extra;

			if (!catalog_reader_duplicates_has(&c->keys[level], key) ||
			    (level == RECORD && !catalog_one_of_words(key, OF_FILES)))
				continue;
			if (level == RECORD && catalog_value_get(file, key) == NULL) {
				catalog_map_put(&c->error, file, key, catalog_value_clone(value));
				continue;
			}
			extra = catalog_value_take(file, "extra");
			if (catalog_value_type(extra) != CATALOG_VALUE_MAP) {
				catalog_value_free(extra);
				extra = catalog_value_new_map();
			}
			catalog_map_put(&c->error, extra, key, catalog_value_clone(value));
			catalog_map_put(&c->error, file, "extra", extra);
		}
	return file;
}

static void take_files(struct combining *c, const struct catalog_value *record,
		       struct catalog_value *files, struct combined *combined)
{
	const struct catalog_value *given = catalog_value_get(record, "distribution");

	for (size_t i = 0; i < catalog_reader_build_count(given); i++) {
		struct catalog_value *file =
			make_file(c, record, catalog_reader_build_at(given, i));
		bool has_link = catalog_value_get(file, "downloadURL") != NULL ||
				catalog_value_get(file, "accessURL") != NULL;

		if (!is_new(c, &c->taken[RECORD], "distribution", file)) {
			combined->repeated += has_link;
			catalog_value_free(file);
		} else if (catalog_value_count(files) == CATALOG_LISTING_DISTRIBUTIONS_MAX) {
			combined->excess++;
			catalog_value_free(file);
		} else {
			catalog_map_push(&c->error, files, file);
		}
	}
}

/* An empty cell may have been a restriction, so the "Public" of another row must not replace it.
 * The source then asks about the missing value.  Rows of fields rely on their first row. */
static void drop_partial_access(struct combining *c, const struct catalog_value *records)
{
	const struct catalog_value *levels = catalog_value_get(c->maps[RECORD], "accessLevel");
	bool has_gap = false;

	for (size_t i = 0; i < (c->columns->has_fields ? 1 : catalog_value_count(records)); i++)
		has_gap |= catalog_value_get(catalog_value_at(records, i, NULL), "title") != NULL &&
			   catalog_value_get(catalog_value_at(records, i, NULL), "accessLevel") ==
				   NULL;
	for (size_t i = 0; i < catalog_reader_build_count(levels); i++)
		has_gap &= catalog_access_read(
				   catalog_value_text(catalog_reader_build_at(levels, i))) == '\0';
	if (has_gap)
		catalog_value_free(catalog_value_take(c->maps[RECORD], "accessLevel"));
}

static void put_unless_empty(struct combining *c, const char *key, struct catalog_value *value)
{
	if (catalog_value_count(value) > 0)
		catalog_map_put(&c->error, c->maps[RECORD], key, value);
	else
		catalog_value_free(value);
}

/* Combine a list of records.  The caller frees ret_combined->record in any case.  Returns 0,
 * -ENOMEM. */
static int combine_rows(const struct catalog_reader_columns *columns,
			const struct catalog_value *records, struct combined *ret_combined)
{
	struct combining c = {.columns = columns};
	struct catalog_value *files = catalog_map_check(&c.error, catalog_value_new_list());

	for (enum level level = RECORD; level < LEVELS; level++) {
		c.maps[level] = catalog_map_check(&c.error, catalog_value_new_map());
		for (size_t i = 0; i < catalog_value_count(records); i++)
			look(&c, map_of(catalog_value_at(records, i, NULL), level), level);
	}
	if (!columns->has_fields)
		look_for_no_licence(&c, records);
	*ret_combined = (struct combined){.record = c.maps[RECORD]};
	for (size_t i = 0; c.error == 0 && i < catalog_value_count(records); i++) {
		const struct catalog_value *record = catalog_value_at(records, i, NULL);

		take(&c, record, RECORD);
		take(&c, record, EXTRA);
		take_files(&c, record, files, ret_combined);
	}
	if (c.error == 0 && columns->options->is_source)
		drop_partial_access(&c, records);
	put_unless_empty(&c, "distribution", files);
	put_unless_empty(&c, "extra", c.maps[EXTRA]);
	for (enum level level = RECORD; level < LEVELS; level++) {
		catalog_reader_duplicates_close(&c.given[level]);
		catalog_reader_duplicates_close(&c.taken[level]);
		catalog_reader_duplicates_close(&c.keys[level]);
	}
	catalog_buffer_close(&c.scratch);
	return c.error;
}

/* --- groups ----------------------------------------------------------------------------------- */

/* Hash up to three texts, which may be NULL, in form C and without the white space around them. */
static void make_key(const char *const texts[3], char ret_key[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_span parts[6];
	struct catalog_hash hash;
	char *composed[3];

	for (size_t i = 0; i < 3; i++) {
		const char *text = texts[i] != NULL ? texts[i] + strspn(texts[i], SPACE) : "";

		if (catalog_compose_text(text, &composed[i]) == 0 && composed[i] != NULL)
			text = composed[i];
		parts[2 * i] = (struct catalog_span){(const uint8_t *)text,
						     catalog_trim_end(text, strlen(text), SPACE)};
		parts[2 * i + 1] = (struct catalog_span){(const uint8_t *)"", 1};
	}
	catalog_hash_of_parts(parts, COUNT(parts), &hash);
	catalog_hash_to_hex(&hash, ret_key);
	for (size_t i = 0; i < 3; i++)
		free(composed[i]);
}

/* Add texts to a set.  Returns 1 if it had them already, 0, -ENOMEM. */
static int remember(struct catalog_reader_duplicates *set, const char *const texts[3])
{
	char key[CATALOG_HASH_HEX_BYTES];
	size_t count = set->count;
	int r;

	make_key(texts, key);
	r = catalog_reader_duplicates_add(set, key);
	return r != 0 ? r : set->count == count;
}

static int open_groups(struct table *table)
{
	if (table->groups == NULL)
		table->groups = calloc(1, sizeof *table->groups);
	return table->groups == NULL ? -ENOMEM : 0;
}

void catalog_reader_group_close(struct table *table)
{
	if (table->groups == NULL)
		return;
	catalog_reader_spool_free(table->groups->spool);
	catalog_buffer_close(&table->groups->order);
	catalog_buffer_close(&table->groups->scratch);
	catalog_reader_duplicates_close(&table->groups->seen);
	catalog_value_free(table->groups->titled);
	free(table->groups);
	table->groups = NULL;
}

const char *catalog_reader_group_value(const struct table *table, const struct catalog_value *cells,
				       char room[32])
{
	size_t column = table->columns->group;
	const char *text =
		column > 0 ? catalog_reader_columns_value(table->columns, cells, column - 1, room)
			   : NULL;

	/* Only the columns of a property have had their placeholders removed. */
	return text != NULL && table->columns->columns[column - 1].header.property == NULL &&
			       catalog_reader_placeholder_is(text)
		       ? NULL
		       : text;
}

int catalog_reader_group_repeats(struct table *table, const struct catalog_value *cells,
				 const char *link)
{
	char room[32];
	const char *value = catalog_reader_group_value(table, cells, room);

	if (value == NULL && table->columns->has_fields)
		value = catalog_reader_columns_text(table->columns, cells, table->title, room);
	return value == NULL ? 0 : remember(&table->shared, (const char *[3]){value, link});
}

/* --- proposals ------------------------------------------------------------------------------- */

/* Hash the cells that tell datasets apart, and find a link to a file.  Beside a page of the
 * dataset's own, a description may be that of the file. */
static int identify(struct table *table, const struct catalog_value *cells,
		    char ret_key[CATALOG_HASH_HEX_BYTES], size_t *ret_link)
{
	const struct catalog_reader_columns *columns = table->columns;
	char room[32];
	const char *page = catalog_reader_columns_text(columns, cells, table->links[0], room);
	bool has_page = page != NULL && !catalog_reader_duplicates_has(&table->shared, page);
	struct catalog_buffer *text = &table->groups->scratch;
	int r = 0;

	text->len = 0;
	for (size_t i = 0; r == 0 && i < columns->count; i++) {
		const struct catalog_reader_property *property =
			columns->columns[i].header.property;
		const char *cell;

		if (property == NULL)
			continue;
		if (property->kind == CATALOG_READER_PROPERTY_LINK &&
		    catalog_reader_put_is_of_file(&columns->columns[i]) &&
		    catalog_reader_columns_value(columns, cells, i, room) != NULL)
			*ret_link = i;
		if ((catalog_one_of_words(property->name,
					  "identifier title landingPage publisher.name spatial") ||
		     (!has_page && strcmp(property->name, "description") == 0)) &&
		    (cell = catalog_reader_columns_value(columns, cells, i, room)) != NULL)
			r = catalog_buffer_print(text, "%zu=%s\n", i, cell);
	}
	if (r == 0 && (r = catalog_buffer_append(text, "", 1)) == 0)
		make_key((const char *[3]){(const char *)text->bytes}, ret_key);
	return r;
}

int catalog_reader_group_look(struct table *table, const struct catalog_value *cells)
{
	const struct catalog_reader_options *options = table->options;
	struct catalog_reader_columns *columns = table->columns;
	char identity[CATALOG_HASH_HEX_BYTES];
	size_t link = CATALOG_READER_COLUMNS_NONE;
	int r;

	if (options->described == NULL || !options->is_source || options->is_closed ||
	    options->group_column != NULL || columns->has_fields)
		return 0;
	r = open_groups(table);
	if (r == 0)
		r = identify(table, cells, identity, &link);
	for (size_t i = 0; r >= 0 && i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];
		struct catalog_reader_duplicates *seen = &table->groups->seen;
		char room[32];
		const char *value;
		int is_repeated;

		if (!catalog_reader_columns_is(column, "identifier title landingPage") ||
		    (value = catalog_reader_columns_value(columns, cells, i, room)) == NULL)
			continue;
		r = is_repeated = remember(seen, (const char *[3]){column->key, value});
		if (r >= 0)
			r = remember(seen, (const char *[3]){column->key, value, identity});
		if (is_repeated == 1 && r == 1 && link != CATALOG_READER_COLUMNS_NONE)
			column->groups_files = true;
		else if (is_repeated == 1)
			column->groups_datasets = true;
	}
	return r < 0 ? r : 0;
}

/* --- groups ---------------------------------------------------------------------------------- */

/* The name of the open dataset.  A download link would depend on the order of the rows. */
static const char *name_of(const struct table *table, const struct catalog_value *cells,
			   const char *value)
{
	const struct catalog_reader_columns *columns = table->columns;
	char room[32];
	const char *page = catalog_reader_columns_text(columns, cells, table->links[0], room);

	if (value != NULL && !columns->columns[columns->group - 1].is_left_out &&
	    (page == NULL || table->name.len > 0) &&
	    catalog_reader_columns_text(columns, cells, table->identifier, room) == NULL)
		return value;
	return table->name.len > 0 ? (const char *)table->name.bytes : "";
}

void catalog_reader_group_interrupt(struct table *table)
{
	if (table->groups != NULL)
		table->groups->last[0] = '\0';
}

/* Note the schema of a field's row.  Empty cells continue the schema above them. */
static void read_schema(struct table *table, const struct catalog_value *cells)
{
	char room[32], key[CATALOG_HASH_HEX_BYTES] = "";

	for (size_t i = 0; i < table->columns->count; i++) {
		const char *text = catalog_reader_columns_cell(cells, i, room);

		if (text == NULL ||
		    !catalog_reader_fields_is_schema(table->columns, &table->columns->columns[i]))
			continue;
		make_key((const char *[3]){key, text}, table->groups->schema);
		memcpy(key, table->groups->schema, sizeof key);
	}
}

/* Find the dataset of a field's row by the grouping value, the identifier or the title, or else
 * take that of the row above.  key stays if there is none.  Returns 0, -ENOMEM. */
static int find_dataset(struct table *table, const struct catalog_value *cells, const char *value,
			char key[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_reader_groups *groups = table->groups;
	char rooms[3][32], title_key[CATALOG_HASH_HEX_BYTES];
	const char *id =
		catalog_reader_columns_text(table->columns, cells, table->identifier, rooms[0]);
	const char *title =
		catalog_reader_columns_text(table->columns, cells, table->title, rooms[1]);
	const char *page =
		catalog_reader_columns_text(table->columns, cells, table->links[0], rooms[2]);
	const char *known;
	int r = 0;

	if (groups->titled == NULL)
		groups->titled = catalog_map_check(&r, catalog_value_new_map());
	/* Older sources keep their datasets, and so their ids. */
	if (table->options->rows != CATALOG_READER_ROWS_UNSTATED) {
		read_schema(table, cells);
		if (page == NULL)
			page = catalog_reader_columns_text(
				table->columns, cells,
				catalog_reader_property_named("publisher.name"), rooms[2]);
	}
	make_key((const char *[3]){groups->schema, title}, title_key);
	known = title != NULL ? catalog_value_get_text(groups->titled, title_key) : groups->last;
	if (value != NULL || id != NULL)
		make_key((const char *[3]){value != NULL ? value : id}, key);
	else if (title != NULL && (page != NULL || known[0] == '\0'))
		make_key((const char *[3]){groups->schema, title, page}, key);
	else if (known[0] != '\0')
		memcpy(key, known, CATALOG_HASH_HEX_BYTES);
	if (title != NULL && strcmp(key, known) != 0 && strcmp(key, title_key) != 0)
		catalog_map_put(&r, groups->titled, title_key, catalog_value_new_string(key));
	memcpy(groups->last, key, sizeof groups->last);
	return r;
}

int catalog_reader_group_add(struct table *table, const struct catalog_value *cells,
			     const struct catalog_value *record)
{
	struct row row = {.line = table->open_line, .withheld = table->open_withheld};
	char room[32], line[24], key[CATALOG_HASH_HEX_BYTES];
	const char *value = catalog_reader_group_value(table, cells, room);
	const char *name = name_of(table, cells, value);
	struct catalog_reader_groups *groups;
	int r = open_groups(table);

	if (r != 0)
		return r;
	groups = table->groups;
	/* Without a layout, a flag such as "is_draft" is found only in the record. */
	if (row.withheld.flags.reasons == 0 && !table->options->is_closed)
		row.withheld.flags = catalog_reader_hidden_of(record);
	(void)snprintf(line, sizeof line, "%" PRIu64, row.line); /* it fits */
	make_key((const char *[3]){value, value == NULL ? line : NULL}, key);
	if (table->columns->has_fields)
		r = find_dataset(table, cells, value, key);
	if (r == 0 && groups->spool == NULL)
		r = catalog_reader_spool_new(table->options->temporary_dir, &groups->spool);
	if (r == 0 && (r = remember(&groups->seen, (const char *[3]){key})) == 0)
		r = catalog_buffer_append(&groups->order, key, KEY_BYTES);
	groups->scratch.len = 0;
	if (r < 0 || (r = catalog_buffer_append(&groups->scratch, &row, sizeof row)) != 0 ||
	    (r = catalog_buffer_append(&groups->scratch, name, strlen(name) + 1)) != 0 ||
	    (r = catalog_value_encode(record, &groups->scratch)) != 0)
		return r;
	return catalog_reader_spool_add(groups->spool,
					(struct catalog_span){(const uint8_t *)key, KEY_BYTES},
					catalog_buffer_span(&groups->scratch));
}

/* Read the rows of a group, and set table->name.  Past the limit, their records stay NULL. */
static int load(struct table *table, struct catalog_span key, struct group *group)
{
	struct catalog_span value;
	int r = catalog_reader_spool_seek(table->groups->spool, key);

	table->name.len = 0;
	while (r == 0 && (r = catalog_reader_spool_next(table->groups->spool, &value)) == 0) {
		const char *name = (const char *)value.bytes + sizeof(struct row);
		size_t len = sizeof(struct row) + strlen(name) + 1;
		struct row *row;

		group->bytes += value.len;
		if (group->count > 0 && group->bytes > GROUP_BYTES_MAX) {
			table->sink->rest.outcomes[CATALOG_INPUT_ROWS][CATALOG_INPUT_REJECTED]++;
			continue;
		}
		if (CATALOG_ARRAY_RESERVE(&group->rows, &group->room, group->count + 1) != 0)
			return -ENOMEM;
		row = &group->rows[group->count++];
		memcpy(row, value.bytes, sizeof *row);
		r = catalog_value_decode((struct catalog_span){value.bytes + len, value.len - len},
					 &row->record);
		if (r == 0 && group->count == 1 && name[0] != '\0')
			r = catalog_buffer_append(&table->name, name, strlen(name) + 1);
	}
	return r == -ENOENT && group->count > 0 ? 0 : r;
}

static enum catalog_reader_hidden why(const struct table *table, const struct row *row)
{
	return catalog_reader_hidden_why(&row->withheld.flags, table->options->leave_out,
					 table->options->today);
}

/* As with adjacent rows, a mark in the first one covers those that have no answer of their own. */
static bool is_public(const struct table *table, const struct group *group, const struct row *row)
{
	enum catalog_reader_hidden first = why(table, &group->rows[0]);

	return why(table, row) == CATALOG_READER_SHOWN &&
	       (first == CATALOG_READER_SHOWN || first == CATALOG_READER_ROW_HIDDEN ||
		row->withheld.is_answered || group->rows[0].withheld.is_of_field);
}

/* The row whose status the dataset gets.  An undecided row decides for all its files until the
 * answer.  Without a public row, one that is clearly private withdraws it. */
static const struct row *find_decisive(const struct table *table, const struct group *group)
{
	const struct row *public = NULL, *private = NULL, *undecided = NULL;

	for (const struct row *row = group->rows + group->count; row-- > group->rows;) {
		bool is_withheld = why(table, row) != CATALOG_READER_SHOWN;

		if (is_public(table, group, row))
			public = row;
		else if (is_withheld && row->withheld.is_undecided && table->options->is_closed)
			undecided = undecided != NULL && undecided->withheld.flags.plain != 0
					    ? undecided
					    : row;
		else if (!catalog_reader_hidden_is_doubtful(&row->withheld.flags,
							    table->options->leave_out,
							    table->options->today))
			private = row;
	}
	return undecided != NULL ? undecided
	       : public != NULL  ? public
	       : private != NULL ? private
				 : group->rows;
}

static int add_title(struct catalog_buffer *titles, const struct catalog_value *record)
{
	char room[32];
	const char *title =
		catalog_reader_build_first_text(catalog_value_get(record, "title"), room);
	size_t start = titles->len;
	int r = title != NULL ? catalog_buffer_print(titles, "%s\n", title) : 0;

	for (size_t i = start; i + 1 < titles->len; i++)
		if (titles->bytes[i] == '\n')
			titles->bytes[i] = ' ';
	return r;
}

static void omit(struct table *table, const struct row *row)
{
	const struct catalog_value *files = catalog_value_get(row->record, "distribution");
	size_t count = 0;

	for (size_t i = 0; i < catalog_reader_build_count(files); i++)
		count += catalog_value_get(catalog_reader_build_at(files, i), "downloadURL") !=
				 NULL ||
			 catalog_value_get(catalog_reader_build_at(files, i), "accessURL") != NULL;
	table->sink->rest.outcomes[CATALOG_INPUT_ROWS][CATALOG_INPUT_HELD]++;
	catalog_input_counts_add(&table->sink->rest, CATALOG_INPUT_FILES, CATALOG_INPUT_HELD,
				 count);
	if (why(table, row) != CATALOG_READER_ROW_HIDDEN)
		catalog_reader_rules_record(
			table,
			table->columns->has_fields ? CATALOG_READER_RULE_PRIVATE_FIELD
						   : CATALOG_READER_RULE_PRIVATE_FILE,
			&(struct catalog_reader_row){.line = row->line}, row->withheld.value);
}

/* Move the records of the rows that make the dataset to a list, and count the rows. */
static int select_rows(struct table *table, struct group *group, struct catalog_value *records)
{
	const struct row *decisive = find_decisive(table, group);
	bool is_shown = is_public(table, group, decisive);
	int r = 0;

	table->open_line = decisive->line;
	table->open_withheld = decisive->withheld;
	assert(is_shown == (why(table, decisive) == CATALOG_READER_SHOWN));
	for (struct row *row = group->rows; r == 0 && row < group->rows + group->count; row++) {
		if (is_shown && !is_public(table, group, row)) {
			omit(table, row);
			continue;
		}
		if (row != decisive) {
			table->sink->rest
				.outcomes[CATALOG_INPUT_ROWS]
					 [is_shown ? CATALOG_INPUT_MERGED : CATALOG_INPUT_HELD]++;
			catalog_reader_rules_record(table, CATALOG_READER_RULE_GROUPED,
						    &(struct catalog_reader_row){.line = row->line},
						    "");
		}
		if (!table->columns->has_fields && catalog_value_get(row->record, "title") != NULL)
			table->open_withheld.is_open &= row->withheld.is_open;
		catalog_reader_meanings_join(&table->open_withheld.meanings,
					     &row->withheld.meanings);
		catalog_reader_bans_join(&table->open_withheld.bans, &row->withheld.bans);
		r = add_title(&group->titles, row->record);
		catalog_map_push(&r, records, row->record);
		row->record = NULL;
	}
	if (r == 0 && table->columns->has_fields && group->rows[0].record != NULL)
		r = catalog_reader_fields_inherit(group->rows[0].record, records);
	return r != 0 ? r : catalog_buffer_append(&group->titles, "", 1);
}

static int put_group(struct table *table, struct group *group, catalog_reader_group_put put)
{
	struct catalog_value *records = catalog_value_new_list();
	struct combined combined = {0};
	int r = records == NULL ? -ENOMEM : select_rows(table, group, records);
	bool is_several = catalog_value_count(records) > 1;
	char name[32];

	if (r == 0 && is_several)
		r = combine_rows(table->columns, records, &combined);
	else if (r == 0)
		combined.record =
			catalog_map_check(&r, catalog_value_clone(catalog_value_first(records)));
	catalog_input_counts_add(&table->sink->rest, CATALOG_INPUT_FILES, CATALOG_INPUT_MERGED,
				 combined.repeated);
	(void)snprintf(name, sizeof name, "line %" PRIu64, table->open_line); /* it fits */
	if (combined.excess > 0)
		catalog_reader_sink_omit_files(table->sink, name, combined.excess);
	if (r == 0)
		r = put(table, combined.record,
			is_several ? (const char *)group->titles.bytes : NULL);
	catalog_value_free(combined.record);
	catalog_value_free(records);
	return r;
}

static int reject_group(struct table *table, const struct group *group)
{
	table->sink->rest.outcomes[CATALOG_INPUT_ROWS][CATALOG_INPUT_REJECTED] += group->count - 1;
	return catalog_reader_sink_reject(
		table->sink,
		&(struct catalog_reader_place){.line = group->rows[0].line, .is_row = true},
		"too many rows with the same value in the grouping column",
		"at most 8 MiB of rows for one dataset");
}

int catalog_reader_group_finish(struct table *table, catalog_reader_group_put put)
{
	const struct catalog_reader_groups *groups = table->groups;
	int r;

	if (groups == NULL || groups->spool == NULL)
		return 0;
	r = catalog_reader_spool_sort(groups->spool);
	for (size_t at = 0; r == 0 && at < groups->order.len; at += KEY_BYTES) {
		struct group group = {0};

		r = load(table, (struct catalog_span){groups->order.bytes + at, KEY_BYTES}, &group);
		if (r == 0)
			r = group.bytes > GROUP_BYTES_MAX ? reject_group(table, &group)
							  : put_group(table, &group, put);
		for (size_t i = 0; i < group.count; i++)
			catalog_value_free(group.rows[i].record);
		free(group.rows);
		catalog_buffer_close(&group.titles);
	}
	return r;
}
