/* Rows become datasets in the terms of data.json, whose table then does for tables what it does
 * there: types, repairs, what is unknown.  So this file only knows how several values stand in one
 * cell, and where they go.
 */
#include "catalog/reader/table/dataset.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/iri.h"
#include "catalog/reader/table/box.h"
#include "catalog/reader/table/guess.h"
#include "catalog/reader/table/links.h"
#include "catalog/reader/table/literal.h"
#include "catalog/reader/table/order.h"
#include "catalog/reader/table/values.h"
#include "catalog/vocabulary/format.h"
#include "catalog/reader/table/withheld.h"
#include "catalog/reader/text/relative.h"

#define SPACE " \t\r\n"

struct catalog_reader_dataset {
	const struct catalog_reader_columns *columns;
	struct catalog_value *first; /* the cells of its first row */
	struct catalog_value *record;
	struct catalog_value *parts[CATALOG_READER_PROPERTY_PARTS]; /* maps, made when needed */
	struct catalog_value *files[CATALOG_LISTING_DISTRIBUTIONS_MAX];
	size_t file_count, row_files; /* in all; before the row that is being added */
	size_t first_files;           /* of the first row, once there is another */
	/* Of the row: how many links beyond the first "Link 1", "Link 2", ... have. */
	uint16_t more_links[CATALOG_LISTING_DISTRIBUTIONS_MAX];
	struct catalog_value *unknown; /* what no property is named for */
	const char *access;            /* "Open data: yes"; NULL: not told */
	int error;
};

static const char *const part_keys[CATALOG_READER_PROPERTY_PARTS] = {
	[CATALOG_READER_PROPERTY_CONTACT] = "contactPoint",
	[CATALOG_READER_PROPERTY_PUBLISHER] = "publisher",
	[CATALOG_READER_PROPERTY_TEMPORAL] = "temporal",
	[CATALOG_READER_PROPERTY_SPATIAL] = "spatial",
};

static void check(struct catalog_reader_dataset *dataset, int r)
{
	if (r != 0)
		dataset->error = r;
}

/* Add a value under key of map: the first as it is, more as a list. */
static void add(struct catalog_reader_dataset *dataset, struct catalog_value *map, const char *key,
		struct catalog_value *value)
{
	if (dataset->error != 0)
		catalog_value_free(value);
	else
		check(dataset, catalog_reader_build_add(map, key, value));
}

/* --- cells ------------------------------------------------------------------------------- */

/* The place among the files of value i of a cell: behind all links of columns with lower numbers.
 */
static size_t place_file(struct catalog_reader_dataset *dataset,
			 const struct catalog_reader_header *header, size_t i)
{
	size_t nth = header->number > 0 ? header->number - 1 : 0,
	       place = dataset->row_files + nth + i;

	if (place >= CATALOG_LISTING_DISTRIBUTIONS_MAX)
		return place;
	if (header->number > 0 && header->property->kind == CATALOG_READER_PROPERTY_LINK &&
	    i > dataset->more_links[nth])
		dataset->more_links[nth] = (uint16_t)i;
	for (size_t k = 0; k < nth; k++)
		place += dataset->more_links[k];
	return place;
}

/* The map that value i of a cell goes to. */
static struct catalog_value *map_for(struct catalog_reader_dataset *dataset,
				     const struct catalog_reader_header *header, size_t i)
{
	enum catalog_reader_property_part part = header->property->part;
	struct catalog_value **map = &dataset->parts[part];

	if (part == CATALOG_READER_PROPERTY_DATASET)
		return dataset->record;
	if (part == CATALOG_READER_PROPERTY_DISTRIBUTION) {
		i = place_file(dataset, header, i);
		if (i >= CATALOG_LISTING_DISTRIBUTIONS_MAX)
			return NULL;
		map = &dataset->files[i];
		if (i >= dataset->file_count)
			dataset->file_count = i + 1;
	}
	if (*map == NULL)
		*map = catalog_value_new_map();
	if (*map == NULL)
		dataset->error = -ENOMEM;
	return *map;
}

static void put_cell(struct catalog_reader_dataset *dataset,
		     const struct catalog_reader_column *column, const char *text)
{
	const struct catalog_reader_property *property = column->header.property;
	/* Keywords whose language is known stand between commas, too; others are cut later. */
	const char *signs =
		strchr(text, '|') != NULL ? "|\n"
		: column->header.language[0] != '\0' && strcmp(property->name, "keyword") == 0
			? "|\n;,"
		: strcmp(property->name, "contact") == 0 &&
				catalog_reader_values_are_one_contact(text)
			? ""
		: strcmp(property->name, "theme") == 0 && catalog_reader_values_are_close(text)
			? "|\n;,"
			: "|\n;";

	for (size_t i = 0; *text != '\0' && dataset->error == 0; i++) {
		struct catalog_value *map;
		size_t end = 0, len, front, sign = 0;

		text += strspn(text, " \t\r");
		while (text[end] != '\0' &&
		       (sign = catalog_reader_values_end(text, end, property, signs)) == 0)
			end++;
		front = catalog_reader_values_begin(text, property);
		len = catalog_reader_values_len(column, text, end);
		while (len > 0 && strchr(SPACE, text[len - 1]) != NULL)
			len--;
		map = len > front ? map_for(dataset, &column->header, i) : NULL;
		if (map != NULL)
			add(dataset, map, property->key,
			    catalog_reader_values_make(dataset->columns, column, text + front,
						       len - front));
		text += end + sign;
	}
}

/* A member of a list that a program wrote: text, or a map with a name or the properties of a part.
 */
static void put_member(struct catalog_reader_dataset *dataset,
		       const struct catalog_reader_column *column, size_t i,
		       const struct catalog_value *member)
{
	const struct catalog_reader_property *property = column->header.property;
	struct catalog_value *map = map_for(dataset, &column->header, i);
	char room[32];
	const char *text = catalog_reader_build_text(member, room);

	if (map == NULL)
		return;
	if (catalog_value_type(member) != CATALOG_VALUE_MAP && text != NULL)
		add(dataset, map, property->key,
		    catalog_reader_values_make(dataset->columns, column, text, strlen(text)));
	else if (property->part == CATALOG_READER_PROPERTY_DISTRIBUTION)
		check(dataset, catalog_reader_literal_take_file(member, map));
	else
		add(dataset, map, property->key,
		    catalog_reader_literal_named(member, property->name));
}

/* Put what stands between brackets as if it were the cell. */
static void put_bracketed(struct catalog_reader_dataset *dataset,
			  const struct catalog_reader_column *column, const char *text)
{
	struct catalog_buffer inner = {0};

	check(dataset, catalog_buffer_append(&inner, text + 1, strlen(text) - 2));
	check(dataset, catalog_buffer_append(&inner, "", 1));
	if (dataset->error == 0)
		put_cell(dataset, column, (const char *)inner.bytes);
	catalog_buffer_close(&inner);
}

/* Put a cell that holds a list or a map as programs write it.  False if it holds none. */
static bool put_literal(struct catalog_reader_dataset *dataset,
			const struct catalog_reader_column *column, const char *text)
{
	const struct catalog_reader_property *property = column->header.property;
	struct catalog_value *list = NULL;
	int r;

	/* "{'name': 'pwd', 'title': 'Road Office'}" is a publisher, "[Draft] Wells" a title. */
	if (property->split == CATALOG_READER_PROPERTY_ONE &&
	    (property->kind != CATALOG_READER_PROPERTY_TEXT || *text != '{'))
		return false;
	if (strcmp(property->name, "creator") == 0 &&
	    catalog_reader_literal_has_inverted_names(text)) {
		put_bracketed(dataset, column, text);
		return true;
	}
	r = catalog_reader_literal_read(text, &list);
	if (r == -ENOENT)
		return false;
	check(dataset, r);
	for (size_t i = 0; i < catalog_value_count(list) && dataset->error == 0; i++)
		put_member(dataset, column, i, catalog_value_at(list, i, NULL));
	catalog_value_free(list);
	return true;
}

static bool is_of_file(const struct catalog_reader_column *column)
{
	return column->header.property != NULL &&
	       column->header.property->part == CATALOG_READER_PROPERTY_DISTRIBUTION;
}

static void put_unknown(struct catalog_reader_dataset *dataset,
			const struct catalog_reader_column *column, const char *text)
{
	if (dataset->unknown == NULL)
		dataset->unknown = catalog_value_new_map();
	if (dataset->unknown == NULL)
		dataset->error = -ENOMEM;
	else
		add(dataset, dataset->unknown, column->name, catalog_value_new_string(text));
}

/* Put a cell of a column that no property is named for: its words and where they lead. */
static void put_linked(struct catalog_reader_dataset *dataset,
		       const struct catalog_reader_column *column, const char *text,
		       const char *link)
{
	struct catalog_buffer both = {0};

	if (link == NULL || strncmp(link, "http", 4) != 0 || strstr(text, link) != NULL) {
		put_unknown(dataset, column, text);
		return;
	}
	if (catalog_buffer_print(&both, "%s (%s)", text, link) != 0 ||
	    catalog_buffer_append(&both, "", 1) != 0)
		dataset->error = -ENOMEM;
	else
		put_unknown(dataset, column, (const char *)both.bytes);
	catalog_buffer_close(&both);
}

/* Put links that stand amid other text: what is said of a file's is its title and size. */
static void put_told_links(struct catalog_reader_dataset *dataset,
			   const struct catalog_reader_column *column, const char *text)
{
	const struct catalog_reader_property *property = column->header.property;
	struct catalog_reader_link link;

	if (!is_of_file(column))
		put_unknown(dataset, column, text);
	for (size_t i = 0; dataset->error == 0 && catalog_reader_links_next(&text, &link); i++) {
		struct catalog_value *map = map_for(dataset, &column->header, i);

		if (map == NULL)
			return;
		add(dataset, map, property->key,
		    catalog_value_new_string_n(link.url, link.url_len));
		if (is_of_file(column) && link.name_len > 0)
			add(dataset, map, "title",
			    catalog_value_new_string_n(link.name, link.name_len));
		if (is_of_file(column) && link.size_len > 0)
			add(dataset, map, "byteSize",
			    catalog_value_new_string_n(link.size, link.size_len));
	}
}

static bool has_several_links(const char *text, bool are_told)
{
	const struct catalog_reader_property *page = catalog_reader_property_named("page");
	struct catalog_reader_link link;

	if (are_told)
		return catalog_reader_links_next(&text, &link) &&
		       catalog_reader_links_next(&text, &link);
	for (size_t i = 0; text[i] != '\0'; i++)
		if (i > 0 && catalog_reader_values_end(text, i, page, "") > 0)
			return true;
	return false;
}

/* Put the links of a cell.  For a page one is enough: several, or one of which more is said, are
 * those of files; or further pages, where other columns have the files. */
static void put_links(struct catalog_reader_dataset *dataset,
		      const struct catalog_reader_column *column, const char *text)
{
	struct catalog_reader_column links = *column;
	bool are_told = catalog_reader_links_are_told(text), has_files = false;
	bool has_several = has_several_links(text, are_told);

	for (size_t i = 0; i < dataset->columns->count && !has_files; i++)
		has_files = is_of_file(&dataset->columns->columns[i]) &&
			    dataset->columns->columns[i].header.property->kind ==
				    CATALOG_READER_PROPERTY_LINK;
	if (strcmp(column->header.property->name, "landingPage") == 0) {
		if (has_several && has_files)
			links.header.property = catalog_reader_property_named("page");
		else if ((has_several || are_told) && !has_files)
			links.header.property =
				catalog_reader_property_named("distribution.accessURL");
	}
	if (are_told)
		put_told_links(dataset, &links, text);
	else
		put_cell(dataset, &links, text);
}

/* Whether a column may say something else of each file: a day, a period, what nobody knows; of a
 * dataset with an identifier (is_named) whatever it may have several of. */
static bool may_differ(const struct catalog_reader_column *column, bool is_named)
{
	const struct catalog_reader_property *property = column->header.property;

	if (property == NULL || catalog_reader_property_is_day(property))
		return true;
	return is_named ? property->split != CATALOG_READER_PROPERTY_ONE
			: strcmp(property->name, "temporal") == 0 ||
				  property->part == CATALOG_READER_PROPERTY_TEMPORAL;
}

static bool is_said_first(const struct catalog_reader_dataset *dataset, size_t i, const char *text)
{
	char room[32];
	const char *first = catalog_reader_columns_value(dataset->columns, dataset->first, i, room);

	return first != NULL && catalog_reader_values_are_same(first, text);
}

/* Whether a cell answers if the row, or its data, are for the public; then it says no more. */
static bool take_answer(struct catalog_reader_dataset *dataset,
			const struct catalog_reader_column *column, const char *text)
{
	struct catalog_reader_hidden_flags flags = {0}; /* see catalog/reader/table/withheld.h */
	enum catalog_reader_hidden hidden = CATALOG_READER_PRIVATE;

	if (column->release != CATALOG_READER_RELEASE_OPEN)
		return catalog_reader_withheld_cell(column, text, &flags);
	if (text == NULL || !catalog_reader_release_answers(column->release, text, &hidden))
		return false;
	/* Who is told "no" may still ask. */
	dataset->access = hidden == CATALOG_READER_SHOWN ? "public" : "restricted";
	return true;
}

/* Put what a cell says of its column's property. */
static void put_text(struct catalog_reader_dataset *dataset,
		     const struct catalog_reader_column *column, const char *text)
{
	const struct catalog_reader_property *property = column->header.property;
	struct catalog_buffer room = {0};

	if (property->kind != CATALOG_READER_PROPERTY_LINK &&
	    catalog_reader_values_are_looked_up(property, text)) {
		check(dataset, catalog_reader_values_looked_up(text, &room));
		text = dataset->error == 0 ? (const char *)room.bytes : "";
	}
	if (strcmp(property->name, "landingPage") == 0 ||
	    (property->kind == CATALOG_READER_PROPERTY_LINK && catalog_reader_links_are_told(text)))
		put_links(dataset, column, text);
	else if (!put_literal(dataset, column, text))
		put_cell(dataset, column, text);
	catalog_buffer_close(&room);
}

/* Of several columns with a file each, what a column is called tells the files apart: "CSV",
 * "2021".
 */
static void name_file(struct catalog_reader_dataset *dataset,
		      const struct catalog_reader_column *column)
{
	struct catalog_span format = catalog_format_find(column->name, strlen(column->name));
	bool is_format = format.len > 0 && format.bytes != (const uint8_t *)column->name;
	const char *key = is_format ? "format" : "title";
	struct catalog_value *file;

	for (size_t i = 0; (file = map_for(dataset, &column->header, i)) != NULL; i++) {
		if (catalog_value_get(file, key) == NULL)
			add(dataset, file, key, catalog_value_new_string(column->name));
		if (i == dataset->more_links[column->header.number - 1])
			break;
	}
}

/* Whether a cell cannot be what its column holds: a file of which nobody says where it lies, "12
 * boxes" as the extent. */
static bool is_misplaced(const struct catalog_reader_dataset *dataset,
			 const struct catalog_reader_column *column, const char *text)
{
	if (column->header.property->kind == CATALOG_READER_PROPERTY_BOX)
		return !catalog_reader_box_is(text);
	if (strcmp(column->header.property->name, "spatial") == 0 &&
	    catalog_reader_guess_content(text) == CATALOG_READER_COLUMNS_PATHS)
		return true; /* "Location: S:\\wells.xlsx" */
	return dataset->columns->base_url == NULL && is_of_file(column) &&
	       column->header.property->kind == CATALOG_READER_PROPERTY_LINK &&
	       catalog_reader_relative_is(text);
}

/* A further file has a day of its own: the first counts as that of issue, the last as that of
 * change.  Returns whether a cell is none of both. */
static bool skips_day(struct catalog_reader_dataset *dataset,
		      const struct catalog_reader_column *column, const char *text)
{
	const char *key = column->header.property->key;
	const struct catalog_value *old = catalog_value_get(dataset->record, key);
	const char *was = catalog_value_text(old);
	int order;

	if (was == NULL)
		was = catalog_value_text(catalog_value_get(old, "@value"));
	order = was == NULL ? 0 : catalog_reader_values_compare_days(column, text, was);
	if (was == NULL || (strcmp(key, "issued") == 0 ? order < 0 : order > 0)) {
		catalog_value_free(catalog_value_take(dataset->record, key));
		return false;
	}
	return true;
}

static void put_row(struct catalog_reader_dataset *dataset, const struct catalog_value *cells,
		    bool is_first)
{
	const struct catalog_reader_columns *columns = dataset->columns;

	dataset->row_files = dataset->file_count;
	memset(dataset->more_links, 0, sizeof dataset->more_links);
	for (size_t i = 0; i < columns->count && dataset->error == 0; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		char room[32];
		const char *text = catalog_reader_columns_value(columns, cells, i, room);
		bool is_answer = is_first && take_answer(dataset, column, text);

		if (text == NULL || column->is_left_out ||
		    (!is_first && !is_of_file(column) && is_said_first(dataset, i, text)))
			continue;
		if (!is_first && catalog_reader_property_is_day(column->header.property) &&
		    skips_day(dataset, column, text))
			continue;
		if (column->header.property == NULL)
			put_linked(dataset, column, text, catalog_reader_columns_linked(cells, i));
		else if (is_answer || !catalog_reader_columns_counts(columns, cells, i) ||
			 is_misplaced(dataset, column, text))
			put_unknown(dataset, column, text);
		else
			put_text(dataset, column, text);
		if (column->is_guessed && is_of_file(column) && column->header.number > 0)
			name_file(dataset, column);
		/* Of a column whose links told what it is the words count, too. */
		if (column->is_guessed && text != catalog_reader_columns_cell(cells, i, room) &&
		    dataset->error == 0)
			put_unknown(dataset, column, catalog_reader_columns_cell(cells, i, room));
	}
	if (is_first && catalog_reader_columns_page(columns, cells) != NULL &&
	    catalog_value_get(dataset->record, "landingPage") == NULL)
		add(dataset, dataset->record, "landingPage",
		    catalog_value_new_string(catalog_reader_columns_page(columns, cells)));
}

/* --- datasets ---------------------------------------------------------------------------- */

int catalog_reader_dataset_new(const struct catalog_reader_columns *columns,
			       const struct catalog_value *cells,
			       struct catalog_reader_dataset **ret_dataset)
{
	struct catalog_reader_dataset *dataset = calloc(1, sizeof *dataset);

	if (dataset == NULL)
		return -ENOMEM;
	dataset->columns = columns;
	dataset->first = catalog_value_clone(cells);
	dataset->record = catalog_value_new_map();
	if (dataset->first == NULL || dataset->record == NULL)
		dataset->error = -ENOMEM;
	put_row(dataset, cells, true);
	if (dataset->error != 0) {
		int r = dataset->error;

		catalog_reader_dataset_free(dataset);
		return r;
	}
	*ret_dataset = dataset;
	return 0;
}

void catalog_reader_dataset_free(struct catalog_reader_dataset *dataset)
{
	if (dataset == NULL)
		return;
	for (size_t i = 0; i < CATALOG_READER_PROPERTY_PARTS; i++)
		catalog_value_free(dataset->parts[i]);
	for (size_t i = 0; i < dataset->file_count; i++)
		catalog_value_free(dataset->files[i]);
	catalog_value_free(dataset->first);
	catalog_value_free(dataset->record);
	catalog_value_free(dataset->unknown);
	free(dataset);
}

/* Whether both rows have the same identifier. */
static bool is_named_again(const struct catalog_reader_dataset *dataset,
			   const struct catalog_value *cells)
{
	const struct catalog_reader_property *identifier =
		catalog_reader_property_named("identifier");
	char room[32], first_room[32];
	const char *id = catalog_reader_columns_text(dataset->columns, cells, identifier, room);
	const char *first = catalog_reader_columns_text(dataset->columns, dataset->first,
							identifier, first_room);

	return id != NULL && first != NULL && strcmp(id, first) == 0;
}

/* Whether both rows have the same title and no identifier, and each a link to a file of its own. */
static bool is_titled_again(const struct catalog_reader_dataset *dataset,
			    const struct catalog_value *cells)
{
	const struct catalog_reader_columns *columns = dataset->columns;
	bool has_title = false, has_file = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_property *property =
			columns->columns[i].header.property;
		char room[32];
		const char *text = catalog_reader_columns_value(columns, cells, i, room);

		if (text == NULL || property == NULL)
			continue;
		if (strcmp(property->name, "identifier") == 0)
			return false;
		has_title = has_title || (strcmp(property->name, "title") == 0 &&
					  is_said_first(dataset, i, text));
		has_file = has_file || (is_of_file(&columns->columns[i]) &&
					property->kind == CATALOG_READER_PROPERTY_LINK &&
					!is_said_first(dataset, i, text));
	}
	return has_title && has_file;
}

bool catalog_reader_dataset_goes_on(const struct catalog_reader_dataset *dataset,
				    const struct catalog_value *cells)
{
	const struct catalog_reader_columns *columns = dataset->columns;
	bool has_file = false, is_named = is_named_again(dataset, cells);
	bool is_titled = !is_named && is_titled_again(dataset, cells);

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		char room[32];
		const char *text = catalog_reader_columns_value(columns, cells, i, room);

		if (text == NULL)
			continue;
		if (is_of_file(column))
			has_file = true;
		else if (!is_said_first(dataset, i, text) &&
			 !((is_named || is_titled) && may_differ(column, is_named)))
			return false;
	}
	return has_file;
}

/* Give files the title that tells them apart from those of other rows, if they have none. */
static void name_files(struct catalog_reader_dataset *dataset, size_t first, size_t end,
		       const char *title)
{
	for (size_t i = first; i < end && title != NULL; i++)
		if (dataset->files[i] != NULL &&
		    catalog_value_get(dataset->files[i], "title") == NULL)
			add(dataset, dataset->files[i], "title", catalog_value_new_string(title));
}

/* Name the files of a row, and those of the first, by a column in which the rows differ: a period
 * before what nobody knows, and that before a day. */
static void tell_files_apart(struct catalog_reader_dataset *dataset,
			     const struct catalog_value *cells)
{
	const struct catalog_reader_columns *columns = dataset->columns;
	char room[32], first_room[32];
	size_t best = columns->count;
	int best_rank = 0;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		const char *text = catalog_reader_columns_value(columns, cells, i, room);
		int rank = catalog_reader_property_is_day(column->header.property) ? 1
			   : column->header.property == NULL                       ? 2
										   : 3;

		if (text == NULL || is_of_file(column) || is_said_first(dataset, i, text) ||
		    rank <= best_rank)
			continue;
		best = i;
		best_rank = rank;
	}
	if (best == columns->count)
		return;
	name_files(dataset, 0, dataset->first_files,
		   catalog_reader_columns_value(columns, dataset->first, best, first_room));
	name_files(dataset, dataset->row_files, dataset->file_count,
		   catalog_reader_columns_value(columns, cells, best, room));
}

int catalog_reader_dataset_add(struct catalog_reader_dataset *dataset,
			       const struct catalog_value *cells)
{
	bool is_titled = !is_named_again(dataset, cells) && is_titled_again(dataset, cells);

	if (dataset->first_files == 0)
		dataset->first_files = dataset->file_count;
	put_row(dataset, cells, false);
	/* The same file once more is no other one. */
	for (size_t i = dataset->row_files; i < dataset->file_count; i++)
		for (size_t k = 0; k < dataset->row_files; k++)
			if (dataset->files[i] != NULL && dataset->files[k] != NULL &&
			    catalog_value_equal(dataset->files[i], dataset->files[k])) {
				catalog_value_free(dataset->files[i]);
				dataset->files[i] = NULL;
			}
	if (is_titled)
		tell_files_apart(dataset, cells);
	while (dataset->file_count > 0 && dataset->files[dataset->file_count - 1] == NULL)
		dataset->file_count--;
	return dataset->error;
}

/* "Contact" beside "E-mail": whose address it is. */
static void join_contact(struct catalog_reader_dataset *dataset)
{
	struct catalog_value *part = dataset->parts[CATALOG_READER_PROPERTY_CONTACT];
	const char *text = catalog_value_text(catalog_value_get(dataset->record, "contactPoint"));

	if (part == NULL || text == NULL || catalog_value_get(part, "fn") != NULL ||
	    strchr(text, '@') != NULL || catalog_reader_links_is(text))
		return;
	add(dataset, part, "fn", catalog_value_take(dataset->record, "contactPoint"));
}

int catalog_reader_dataset_take(struct catalog_reader_dataset *dataset,
				struct catalog_value **ret_record)
{
	check(dataset, catalog_reader_box_join(dataset->parts[CATALOG_READER_PROPERTY_SPATIAL]));
	join_contact(dataset);
	if (dataset->error == 0)
		check(dataset, catalog_reader_links_find_file(dataset->record, dataset->files,
							      &dataset->file_count));
	if (dataset->error == 0 && dataset->file_count == 0)
		check(dataset, catalog_reader_links_find_page(dataset->record));
	for (size_t i = 0; i < CATALOG_READER_PROPERTY_PARTS; i++) {
		if (dataset->parts[i] != NULL)
			add(dataset, dataset->record, part_keys[i], dataset->parts[i]);
		dataset->parts[i] = NULL;
	}
	for (size_t i = 0; i < dataset->file_count; i++) {
		if (dataset->files[i] != NULL)
			add(dataset, dataset->record, "distribution", dataset->files[i]);
		dataset->files[i] = NULL;
	}
	if (dataset->access != NULL && catalog_value_get(dataset->record, "accessLevel") == NULL)
		add(dataset, dataset->record, "accessLevel",
		    catalog_value_new_string(dataset->access));
	if (dataset->unknown != NULL)
		add(dataset, dataset->record, "extra", dataset->unknown);
	dataset->unknown = NULL;
	if (dataset->error != 0)
		return dataset->error;
	*ret_record = dataset->record;
	dataset->record = NULL;
	return 0;
}
