#include "catalog/model/columns.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/utf8.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/model/listing.h"
#include "catalog/model/scanned.h"

#define SCHEMA    "http://schema.org/"
#define CROISSANT "http://mlcommons.org/croissant/"

enum form {
	RECORDS,  /* a list of maps */
	NODES,    /* JSON-LD: a node or a name, or a list of them */
	LABELS,   /* a map from name to label */
	PARALLEL, /* a list of names, beside a list for each other key */
};

/* The columns are at "extra"/parent/key.  The other members are the keys within a column. */
static const struct shape {
	bool is_in_file;
	enum form form;
	const char *parent, *key;
	const char *name, *title, *type, *description;
} shapes[] = {
	/* Each of CATALOG_COLUMNS_KEY. */
	{false, RECORDS, NULL, "columns", "name", NULL, "type", "description"},
	/* DDI. */
	{false, LABELS, NULL, "variables", NULL, NULL, NULL, NULL},
	/* schema.org. */
	{false, NODES, NULL, SCHEMA "variableMeasured", SCHEMA "name", SCHEMA "alternateName", NULL,
	 SCHEMA "description"},
	/* Socrata's catalogue and its views. */
	{false, PARALLEL, "resource", "columns_field_name", NULL, "columns_name",
	 "columns_datatype", "columns_description"},
	{false, RECORDS, NULL, "columns", "fieldName", "name", "dataTypeName", "description"},
	/* OpenDataSoft. */
	{false, RECORDS, NULL, "fields", "name", "label", "type", "description"},
	/* Data packages and scans. */
	{true, RECORDS, "schema", "fields", "name", "title", "type", "description"},
	/* Argentina's profile of data.json. */
	{true, RECORDS, NULL, "field", "name", "title", "type", "description"},
	/* Croissant's record sets. */
	{true, NODES, NULL, CROISSANT "field", SCHEMA "name", "@id", CROISSANT "dataType",
	 SCHEMA "description"},
};

/* The key of every shape contains one of these. */
static const char *const marks[] = {"field", "columns", "variables", SCHEMA "variableMeasured"};

static bool is_list(const struct catalog_value *value)
{
	return catalog_value_type(value) == CATALOG_VALUE_LIST;
}

/* A string, or the first literal or IRI of a JSON-LD property. */
static const char *text_of(const struct catalog_value *value)
{
	const char *text;

	if (is_list(value))
		value = catalog_value_first(value);
	text = catalog_value_text(value);
	if (text == NULL)
		text = catalog_value_text(catalog_value_get(value, "@value"));
	return text != NULL ? text : catalog_value_get_text(value, "@id");
}

static const char *member_of(const struct catalog_columns_table *table,
			     const struct catalog_value *item, size_t i, const char *key)
{
	const struct catalog_value *list;

	if (key == NULL)
		return "";
	if (shapes[table->shape].form != PARALLEL)
		return text_of(catalog_value_get(item, key));
	/* A list of another length cannot be aligned with the names. */
	list = catalog_value_get(table->parent, key);
	return catalog_value_count(list) == table->count ? text_of(catalog_value_at(list, i, NULL))
							 : "";
}

/* Croissant qualifies the name of a field with that of its record set: "persons/age". */
static const char *unqualified(const struct catalog_columns_table *table, const char *name)
{
	const char *const prefixes[] = {table->name, catalog_value_get_text(table->file, "id")};

	for (size_t i = 0; i < COUNT(prefixes); i++) {
		size_t len = strlen(prefixes[i]);

		if (len > 0 && strncmp(name, prefixes[i], len) == 0 && name[len] == '/')
			return name + len + 1;
	}
	return name;
}

struct catalog_column catalog_columns_at(const struct catalog_columns_table *table, size_t i)
{
	const struct shape *shape = &shapes[table->shape];
	const struct catalog_value *item = table->columns;
	struct catalog_column column;
	const char *key = "";

	assert(i < table->count);
	if (shape->form != NODES || is_list(item))
		item = catalog_value_at(item, i, &key);
	column = (struct catalog_column){member_of(table, item, i, shape->name),
					 member_of(table, item, i, shape->title),
					 member_of(table, item, i, shape->type),
					 member_of(table, item, i, shape->description)};
	if (shape->form == LABELS && catalog_value_text(item) != NULL) {
		column.name = key;
		column.title = catalog_value_text(item);
	}
	if (column.name[0] == '\0')
		column.name = column.title;
	if (column.name[0] == '\0' && shape->form != RECORDS)
		column.name = text_of(item);
	if (shape->form == PARALLEL)
		column.name = text_of(item);
	if (shape->form == NODES && shape->is_in_file) {
		const char *slash = strrchr(column.type, '/');

		column.name = unqualified(table, column.name);
		column.title = "";
		column.type = slash != NULL ? slash + 1 : column.type;
	}
	if (i < catalog_value_count(table->hints) && strcmp(column.type, "string") == 0) {
		const char *hint = text_of(catalog_value_at(table->hints, i, NULL));

		if (catalog_one_of_words(hint, "integer number"))
			column.type = hint;
	}
	if (strcmp(column.name, column.title) == 0)
		column.title = "";
	return column;
}

/* Find the columns of one shape in a map.  A value without any named column is something else. */
static bool find(const struct catalog_value *map, size_t index, struct catalog_columns_table *table)
{
	const struct shape *shape = &shapes[index];
	enum catalog_value_type type;

	table->shape = index;
	table->hints = NULL;
	table->parent = shape->parent != NULL ? catalog_value_get(map, shape->parent) : map;
	table->columns = catalog_value_get(table->parent, shape->key);
	type = catalog_value_type(table->columns);
	table->count = catalog_value_count(table->columns);
	if (shape->form == NODES && type != CATALOG_VALUE_LIST)
		table->count = table->columns != NULL;
	else if (type != (shape->form == LABELS ? CATALOG_VALUE_MAP : CATALOG_VALUE_LIST))
		return false;
	for (size_t i = 0; i < table->count; i++)
		if (catalog_columns_at(table, i).name[0] != '\0')
			return true;
	return false;
}

bool catalog_columns_of_file(const struct catalog_value *distribution,
			     struct catalog_columns_table *ret_table)
{
	const struct catalog_value *extra = catalog_value_get(distribution, "extra");
	struct catalog_scanned scan;
	const char *title;

	if (extra == NULL)
		return false;
	title = catalog_listing_text(catalog_value_get(distribution, "title"), NULL, NULL);
	ret_table->name = title != NULL ? title : "";
	ret_table->description = "";
	ret_table->file = distribution;
	for (size_t i = 0; i < COUNT(shapes); i++) {
		if (!shapes[i].is_in_file || !find(extra, i, ret_table))
			continue;
		if (catalog_scanned_read(distribution, &scan) && scan.columns == ret_table->columns)
			ret_table->hints = catalog_value_get(scan.table, "hints");
		return true;
	}
	return false;
}

bool catalog_columns_next(const struct catalog_value *listing, struct catalog_columns_table *table)
{
	const struct catalog_value *extra = catalog_value_get(listing, "extra");
	const struct catalog_value *stated = catalog_value_get(extra, CATALOG_COLUMNS_KEY);
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	size_t stated_end = is_list(stated) ? catalog_value_count(stated) : 0;
	size_t shapes_end = stated_end + COUNT(shapes);

	while (table->next < shapes_end + catalog_value_count(files)) {
		size_t at = table->next++;
		bool is_found;

		*table = (struct catalog_columns_table){
			.name = "", .description = "", .next = at + 1};
		if (at < stated_end) {
			const struct catalog_value *one = catalog_value_at(stated, at, NULL);

			table->name = catalog_value_get_text(one, "name");
			table->description = catalog_value_get_text(one, "description");
			is_found = find(one, 0, table);
		} else if (at < shapes_end) {
			at -= stated_end;
			is_found = at > 0 && !shapes[at].is_in_file && find(extra, at, table);
		} else {
			is_found = catalog_columns_of_file(
				catalog_value_at(files, at - shapes_end, NULL), table);
		}
		if (is_found)
			return true;
	}
	return false;
}

int catalog_columns_walk(const struct catalog_value *listing, catalog_columns_fn *each, void *arg)
{
	const struct catalog_value *before = NULL;
	struct catalog_columns_table table = {0};
	int r = 0;

	while (r == 0 && catalog_columns_next(listing, &table)) {
		if (before != NULL && catalog_value_equal(table.columns, before))
			continue;
		before = table.file != NULL ? table.columns : NULL;
		for (size_t i = 0; r == 0 && i < table.count; i++) {
			struct catalog_column column = catalog_columns_at(&table, i);

			if (column.name[0] != '\0')
				r = each(arg, &table, &column);
		}
	}
	return r;
}

bool catalog_columns_may_be_in(struct catalog_span encoded)
{
	for (size_t i = 0; i < COUNT(marks); i++)
		if (memmem(encoded.bytes, encoded.len, marks[i], strlen(marks[i])) != NULL)
			return true;
	return false;
}

bool catalog_columns_divide(const char *name, char ret_words[CATALOG_COLUMNS_WORDS_BYTES])
{
	size_t len = strlen(name), at = 0;
	UChar32 before = 0;

	if (len >= CATALOG_COLUMNS_WORDS_BYTES / 2)
		return false;
	for (size_t i = 0, start = 0; i < len; start = i) {
		UChar32 c, next[2] = {0, 0};

		U8_NEXT((const uint8_t *)name, i, len, c);
		for (size_t k = 0, ahead = i; u_isupper(c) && k < 2 && ahead < len; k++)
			U8_NEXT((const uint8_t *)name, ahead, len, next[k]);
		/* After capitals or digits, a word has two small letters: "GDPRate", not "NGOs". */
		if (u_isupper(c) &&
		    (u_islower(before) ||
		     (u_isalnum(before) && u_islower(next[0]) && u_islower(next[1]))))
			ret_words[at++] = ' ';
		memcpy(ret_words + at, name + start, i - start);
		at += i - start;
		before = c;
	}
	ret_words[at] = '\0';
	return at > len;
}

bool catalog_columns_is_left_out(const struct catalog_columns_table *table, size_t i)
{
	struct catalog_column column;
	char names[96];

	if (table->file == NULL || i >= table->count)
		return false;
	column = catalog_columns_at(table, i);
	if (column.name[0] == '\0' || column.type[0] != '\0' || column.description[0] != '\0')
		return false;
	(void)snprintf(names, sizeof names, "field%zu field%zu_%zu", i + 1, i + 1,
		       i + 1); /* they fit */
	return catalog_one_of_words(column.name, names);
}

size_t catalog_columns_count_left_out(const struct catalog_value *distribution)
{
	struct catalog_columns_table table = {0};
	size_t count = 0;

	if (distribution != NULL && catalog_columns_of_file(distribution, &table))
		for (size_t i = 0; i < table.count; i++)
			count += catalog_columns_is_left_out(&table, i);
	return count;
}

struct catalog_value *catalog_columns_new(const char *name, const char *type,
					  const char *description)
{
	struct catalog_value *column = catalog_map_of("name", catalog_value_new_string(name));

	if (type != NULL && type[0] != '\0')
		catalog_map_text(&column, "type", type);
	if (description != NULL && description[0] != '\0')
		catalog_map_text(&column, "description", description);
	return column;
}
