/* Member names are treated as column headings, and each object becomes a row of a sheet.  The
 * header needs the names from all objects, so the file is read twice. */
#include "catalog/reader/objects.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/model/property.h"
#include "catalog/reader/core/format.h"
#include "catalog/reader/json/records.h"
#include "catalog/reader/json/unfold.h"
#include "catalog/reader/header/property.h"
#include "catalog/reader/table/whole/describe.h"
#include "catalog/reader/table/whole/table.h"
#include "catalog/reader/workbook/sheet.h"

#define SHEET_BYTES_MAX ((uint64_t)1024 * 1024 * 1024)
#define LEVELS_MAX      4 /* depth of nested objects that are flattened into columns */
#define NAME_BYTES      256
#define TOLD_MIN        2    /* dataset-specific columns needed if the title is just "name" */
#define ID              "id" /* column for the keys of keyed rows */

struct reading {
	struct catalog_value *names; /* maps each column name to its index */
	struct catalog_reader_sheet *sheet;
};

static bool is_plain(const struct catalog_value *value)
{
	enum catalog_value_type type = catalog_value_type(value);

	return type != CATALOG_VALUE_MAP && type != CATALOG_VALUE_LIST;
}

/* Whether the members of a record are columns: maps from the same names to plain values. */
static bool has_columns(const struct catalog_value *record)
{
	const char *first = NULL, *name;

	for (size_t i = 0; i < catalog_value_count(record); i++) {
		const struct catalog_value *column = catalog_value_at(record, i, NULL);

		if (catalog_value_type(column) != CATALOG_VALUE_MAP ||
		    catalog_value_count(column) !=
			    catalog_value_count(catalog_value_first(record)) ||
		    catalog_value_count(column) == 0 ||
		    !is_plain(catalog_value_at(column, 0, &name)) ||
		    (first != NULL && strcmp(first, name) != 0))
			return false;
		first = name;
	}
	return catalog_value_count(record) >= 2;
}

/* --- cells ------------------------------------------------------------------------------- */

/* A callback for each cell of a row, with the name of its column. */
struct cells {
	int (*each)(void *arg, const char *name, const struct catalog_value *value);
	void *arg;
};

/* Remove MongoDB's type wrappers, {"$date": "2024-05-01T00:00:00Z"}, and Drupal's text wrappers,
 * {"value": "<p>Wells</p>", "format": "basic_html"}. */
static const struct catalog_value *unwrap(const struct catalog_value *value)
{
	if (catalog_value_text(catalog_value_get(value, "value")) != NULL &&
	    catalog_value_text(catalog_value_get(value, "format")) != NULL)
		return catalog_value_get(value, "value");
	while (catalog_value_type(value) == CATALOG_VALUE_MAP && catalog_value_count(value) == 1) {
		const char *name;
		const struct catalog_value *inner = catalog_value_at(value, 0, &name);

		if (name[0] != '$')
			break;
		value = inner;
	}
	return value;
}

/* Visit the cells of a record.  Nested objects are flattened into columns such as "owner.name"; the
 * row wrappers of Elasticsearch, GraphQL and Airtable add no prefix. */
static int walk(const struct catalog_value *record, const char *front, int levels,
		const struct cells *cells)
{
	static const char *const wrappers[] = {"_source", "node", "fields"};
	/* Internal database fields, which change automatically. */
	static const char *const own[] = {"_index", "_type", "_score", "_version", "__v"};
	int r = 0;

	if (catalog_value_type(record) != CATALOG_VALUE_MAP)
		return 0; /* it has no named members */
	for (size_t i = 0; r == 0 && i < catalog_value_count(record); i++) {
		char room[NAME_BYTES];
		const char *name;
		const struct catalog_value *value = unwrap(catalog_value_at(record, i, &name));
		bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP && levels > 0;

		if (catalog_one_of_texts(name, own, COUNT(own)))
			continue;
		if (is_map && catalog_one_of_texts(name, wrappers, COUNT(wrappers)))
			name = front;
		else if (front[0] != '\0' &&
			 snprintf(room, sizeof room, "%s.%s", front, name) < (int)sizeof room)
			name = room;
		r = is_map ? walk(value, name, levels - 1, cells)
			   : cells->each(cells->arg, name, value);
	}
	return r;
}

/* Evidence from the names of a record's cells. */
struct signs {
	bool has_title, has_others; /* names that only the table reader knows */
	bool has_name;              /* the title column is the generic "name" */
	bool has_objects;
	size_t told; /* number of dataset-specific columns */
};

/* Whether a property is specific to datasets, as opposed to products or people. */
static bool is_telling(const struct catalog_reader_property *property)
{
	static const char *const names[] = {"keyword",      "license",   "rights",
					    "accessRights", "frequency", "landingPage",
					    "page",         "temporal",  "publisher.name"};

	return catalog_one_of_texts(property->name, names, COUNT(names)) ||
	       property->part == CATALOG_READER_PROPERTY_DISTRIBUTION ||
	       property->part == CATALOG_READER_PROPERTY_TEMPORAL;
}

static int look_at_name(void *arg, const char *name, const struct catalog_value *value)
{
	struct signs *signs = arg;
	struct catalog_reader_header header;

	signs->has_objects = signs->has_objects || strchr(name, '.') != NULL ||
			     (catalog_value_type(value) == CATALOG_VALUE_LIST &&
			      catalog_value_type(catalog_value_first(value)) == CATALOG_VALUE_MAP);
	catalog_reader_property_read(name, &header);
	if (header.property == NULL)
		return 0;
	if (strcmp(header.property->name, "title") == 0) {
		signs->has_name =
			(!signs->has_title || signs->has_name) && strcasecmp(name, "name") == 0;
		signs->has_title = true;
	}
	signs->told += is_telling(header.property);
	signs->has_others =
		signs->has_others || (strcmp(name, header.property->key) != 0 &&
				      strcmp(name, "publisher") != 0 && strcmp(name, "name") != 0);
	return 0;
}

/* Whether a record has nested objects of data.json, which that format's reader handles better. */
static bool has_parts(const struct catalog_value *record)
{
	static const char *const names[] = {"title",        "description",  "publisher",
					    "contactPoint", "distribution", "temporal",
					    "spatial",      "creator"};

	if (catalog_value_get(record, "title") == NULL)
		return false;
	for (size_t i = 0; i < COUNT(names); i++) {
		const struct catalog_value *part = catalog_value_get(record, names[i]);

		if (catalog_value_type(part) == CATALOG_VALUE_LIST)
			part = catalog_value_first(part);
		if (part != NULL && !is_plain(part))
			return true;
	}
	return false;
}

static struct signs look_at_row(const struct catalog_value *record)
{
	struct signs signs = {.has_title = false};
	const struct cells cells = {look_at_name, &signs};

	(void)walk(record, "", LEVELS_MAX, &cells); /* never fails */
	return signs;
}

static bool is_row(const struct catalog_value *record)
{
	struct signs signs = look_at_row(record);

	return signs.has_title && signs.has_others && !has_parts(record) &&
	       (!signs.has_objects || !signs.has_name || signs.told >= TOLD_MIN);
}

static bool is_of_datajson(const char *key)
{
	const struct catalog_property_mapping *mapping =
		catalog_property_table[CATALOG_PROPERTY_DATASET].imports[CATALOG_PROPERTY_DCAT_US];

	while (mapping->name != NULL && strcmp(mapping->name, key) != 0)
		mapping++;
	return mapping->name != NULL || catalog_one_of_words(key, "@type extra original fedcat:id");
}

enum catalog_reader_objects_form catalog_reader_objects_form(const struct catalog_value *record)
{
	bool has_column = false;

	for (size_t i = 0; i < catalog_value_count(record); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(record, i, &key);

		if (catalog_value_type(value) == CATALOG_VALUE_LIST)
			value = catalog_value_first(value);
		if (!is_of_datajson(key))
			has_column |= !catalog_one_of_words(key, "id name notes"); /* CKAN's */
		else if (!is_plain(value) || strcmp(key, "fedcat:id") == 0)
			return CATALOG_READER_OBJECTS_DATASET;
	}
	return has_column && look_at_row(record).has_title ? CATALOG_READER_OBJECTS_ROW
							   : CATALOG_READER_OBJECTS_EITHER;
}

bool catalog_reader_objects_tells(const struct catalog_value *record)
{
	struct signs signs = look_at_row(record);
	const char *type = catalog_value_text(catalog_value_get(record, "type"));

	/* "node--dataset" of Drupal */
	return signs.told >= (signs.has_name ? TOLD_MIN : 1) ||
	       (type != NULL && strcasestr(type, "dataset") != NULL && signs.has_title);
}

/* Whether a member of a keyed collection is a row.  A title is sufficient here. */
static bool is_named_row(const struct catalog_value *value)
{
	return catalog_value_text(catalog_value_get(value, "title")) != NULL || is_row(value);
}

/* Whether the members of a record are keyed rows, as exported by Firebase and by pandas with
 * orient="index". */
static bool has_rows(const struct catalog_value *record)
{
	for (size_t i = 0; i < catalog_value_count(record); i++)
		if (catalog_value_type(catalog_value_at(record, i, NULL)) != CATALOG_VALUE_MAP)
			return false;
	return catalog_value_count(record) > 1 && is_named_row(catalog_value_first(record)) &&
	       is_named_row(catalog_value_at(record, 1, NULL));
}

/* Whether a record wraps rows that describe datasets. */
static bool is_wrapped(const struct catalog_value *record)
{
	struct catalog_value *rows = NULL;
	struct signs signs = {.has_title = false};

	if (catalog_reader_unfold(record, &rows) == 0 && rows != NULL)
		signs = look_at_row(catalog_value_first(rows));
	catalog_value_free(rows);
	return signs.has_title && (!signs.has_name || signs.told >= TOLD_MIN);
}

bool catalog_reader_objects_is(const struct catalog_value *record)
{
	struct signs signs = {.has_title = false};

	if (is_wrapped(record))
		return true;
	if (!has_columns(record))
		return is_row(record) || has_rows(record);
	for (size_t i = 0; i < catalog_value_count(record); i++) {
		const char *name;

		(void)catalog_value_at(record, i, &name); /* only for the name */
		(void)look_at_name(&signs, name, NULL);   /* never fails */
	}
	return signs.has_title || has_rows(record);
}

/* --- rows -------------------------------------------------------------------------------- */

static int take_name(void *arg, const char *name, const struct catalog_value *value)
{
	struct reading *reading = arg;
	size_t count = catalog_value_count(reading->names);

	(void)value;
	return count < CATALOG_READER_ROWS_CELLS_MAX &&
			       catalog_value_get(reading->names, name) == NULL
		       ? catalog_value_set(reading->names, name,
					   catalog_value_new_int((int64_t)count))
		       : 0;
}

/* The arrangement of rows in a record. */
enum layout { ROW, ROWS, COLUMNS };

static enum layout layout_of(const struct catalog_value *record)
{
	/* {"0": {"title": ...}, "1": {"title": ...}} looks like columns, too. */
	return has_rows(record) ? ROWS : has_columns(record) ? COLUMNS : ROW;
}

static int take_names_of(struct reading *reading, const struct catalog_value *record,
			 enum layout layout)
{
	const struct cells cells = {take_name, reading};
	int r = 0;

	if (layout == ROW)
		return walk(record, "", LEVELS_MAX, &cells);
	if (layout == ROWS)
		r = take_name(reading, ID, NULL);
	for (size_t i = 0; r == 0 && i < catalog_value_count(record); i++) {
		const char *name;
		const struct catalog_value *value = catalog_value_at(record, i, &name);

		r = layout == ROWS ? walk(value, "", LEVELS_MAX, &cells)
				   : take_name(reading, name, value);
	}
	return r;
}

/* The catalog_reader_records.record callback of the first pass. */
static int take_names(void *arg, struct catalog_value *record,
		      const struct catalog_reader_place *place)
{
	struct catalog_value *rows;
	int r = catalog_reader_unfold(record, &rows);

	(void)place;
	if (r == 0)
		r = rows != NULL ? take_names_of(arg, rows, ROWS)
				 : take_names_of(arg, record, layout_of(record));
	catalog_value_free(rows);
	return r;
}

static int put(struct reading *reading, int64_t column, const char *text)
{
	return catalog_reader_sheet_put(reading->sheet, (uint64_t)column,
					(struct catalog_span){(const uint8_t *)text, strlen(text)});
}

/* Put a list into a cell, separated by "|", or as JSON if it has nested values. */
static int put_list(struct reading *reading, int64_t column, const struct catalog_value *list)
{
	struct catalog_buffer text = {0};
	bool is_flat = catalog_value_type(list) == CATALOG_VALUE_LIST;
	int r = 0;

	for (size_t i = 0; is_flat && i < catalog_value_count(list); i++)
		is_flat = is_plain(catalog_value_at(list, i, NULL));
	if (!is_flat)
		r = catalog_json_write(list, CATALOG_JSON_COMPACT, &text);
	for (size_t i = 0; r == 0 && is_flat && i < catalog_value_count(list); i++) {
		char room[32];
		const char *one = catalog_reader_build_text(catalog_value_at(list, i, NULL), room);

		if (one != NULL)
			r = catalog_buffer_print(&text, "%s%s", text.len > 0 ? "|" : "", one);
	}
	if (r == 0)
		r = catalog_reader_sheet_put(reading->sheet, (uint64_t)column,
					     catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	return r;
}

static int put_value(void *arg, const char *name, const struct catalog_value *value)
{
	struct reading *reading = arg;
	const struct catalog_value *column = catalog_value_get(reading->names, name);
	char room[32];
	const char *text;

	if (column == NULL)
		return 0;
	if (!is_plain(value))
		return put_list(reading, catalog_value_int(column), value);
	text = catalog_reader_build_text(value, room);
	return text == NULL ? 0 : put(reading, catalog_value_int(column), text);
}

/* Put a keyed row.  The key is its identifier, unless it is a number or the row has one. */
static int put_named(struct reading *reading, const char *name, const struct catalog_value *row)
{
	const struct cells cells = {put_value, reading};
	int r = name[strspn(name, "0123456789")] == '\0' ? 0 : put(reading, 0, name);

	return r != 0 ? r : walk(row, "", LEVELS_MAX, &cells);
}

/* Put row `at` of a column-oriented record. */
static int put_across(struct reading *reading, const struct catalog_value *record, size_t at)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(record); i++) {
		const char *name;
		const struct catalog_value *column = catalog_value_at(record, i, &name);

		r = put_value(reading, name, catalog_value_at(column, at, NULL));
	}
	return r;
}

static int take_rows_of(struct reading *reading, const struct catalog_value *record,
			enum layout layout, uint64_t line)
{
	const struct cells cells = {put_value, reading};
	size_t count = layout == COLUMNS ? catalog_value_count(catalog_value_first(record))
		       : layout == ROWS  ? catalog_value_count(record)
					 : 1;
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		const char *name = "";
		const struct catalog_value *row =
			layout == ROWS ? catalog_value_at(record, i, &name) : record;

		r = layout == ROW    ? walk(row, "", LEVELS_MAX, &cells)
		    : layout == ROWS ? put_named(reading, name, row)
				     : put_across(reading, record, i);
		if (r == 0)
			r = catalog_reader_sheet_end_row(reading->sheet, line, 1);
	}
	return r;
}

/* The catalog_reader_records.record callback of the second pass. */
static int take_rows(void *arg, struct catalog_value *record,
		     const struct catalog_reader_place *place)
{
	struct catalog_value *rows;
	int r = catalog_reader_unfold(record, &rows);

	if (r == 0)
		r = rows != NULL ? take_rows_of(arg, rows, ROWS, place->line)
				 : take_rows_of(arg, record, layout_of(record), place->line);
	catalog_value_free(rows);
	return r;
}

/* --- the file ---------------------------------------------------------------------------- */

/* A catalog_reader_each that ignores records; the second pass reports them. */
static int pass_over(void *arg, const struct catalog_reader_record *record)
{
	(void)arg;
	(void)record;
	return 0;
}

static int read_names(struct catalog_reader_source *source, struct reading *reading,
		      struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_records records = {.record = take_names, .arg = reading};
	struct catalog_reader_sink sink;
	int r;

	catalog_reader_sink_init(&sink, pass_over, NULL);
	r = catalog_reader_records_read(source, &sink, &records, ret_error);
	catalog_reader_sink_close(&sink);
	for (size_t i = 0; r == 0 && i < catalog_value_count(reading->names); i++) {
		const char *name;
		const struct catalog_value *column = catalog_value_at(reading->names, i, &name);

		r = put(reading, catalog_value_int(column), name);
	}
	return r != 0 ? r : catalog_reader_sheet_end_row(reading->sheet, 1, 1);
}

int catalog_reader_objects_read(struct catalog_reader_source *source,
				const struct catalog_reader_options *options,
				struct catalog_reader_sink *sink,
				struct catalog_reader_error *ret_error)
{
	struct reading reading = {.names = catalog_value_new_map()};
	const struct catalog_reader_records records = {.record = take_rows, .arg = &reading};
	struct catalog_reader_rows rows;
	int r = reading.names == NULL ? -ENOMEM
				      : catalog_reader_sheet_new(options->temporary_dir,
								 SHEET_BYTES_MAX, &reading.sheet);

	if (r == 0)
		r = read_names(source, &reading, ret_error);
	if (catalog_value_count(reading.names) == CATALOG_READER_ROWS_CELLS_MAX &&
	    options->noted != NULL)
		options->noted(
			options->noted_arg,
			&(struct catalog_reader_note){
				.kind = "column",
				.name = "",
				.text = "the limit of 500 member names was reached; any further "
					"members were ignored"});
	if (r == 0)
		r = catalog_reader_records_read(source, sink, &records, ret_error);
	if (r == 0)
		r = catalog_reader_sheet_rows(reading.sheet, &rows);
	if (r == 0) {
		rows.is_of_records = true;
		r = catalog_reader_table_read(&rows, options, sink, ret_error);
	}
	if (r == -ENOMSG)
		(void)catalog_reader_describe_refused(&rows, NULL, options); /* optional */
	catalog_reader_sheet_free(reading.sheet);
	catalog_value_free(reading.names);
	return r;
}
