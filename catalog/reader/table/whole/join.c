#include "catalog/reader/table/whole/join.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/one_of.h"
#include "catalog/base/trim.h"
#include "catalog/reader/table/annotation.h"
#include "catalog/reader/table/dataset.h"
#include "catalog/reader/table/whole/describe.h"
#include "catalog/reader/table/whole/fault.h"
#include "catalog/reader/table/put.h"
#include "catalog/reader/table/resources.h"
#include "catalog/reader/table/withheld.h"

#define SPACE  " \t\r\n"
#define PREFIX "distribution_"

struct entry {
	char *key; /* 'i' and the dataset's identifier, or 't' and its title */
	uint64_t line;
	struct catalog_value *files; /* NULL once they are joined */
};

struct catalog_reader_join {
	struct catalog_buffer entries; /* sorted by key and line */
	size_t count, rows, joined;
	struct catalog_reader_columns *columns;
	struct catalog_reader_describe *samples;
};

static struct entry *entry_at(const struct catalog_reader_join *join, size_t i)
{
	return (struct entry *)(void *)join->entries.bytes + i;
}

/* Skip the white space before *text, and return its length without that after it. */
static size_t trim(const char **text)
{
	*text += strspn(*text, SPACE);
	return catalog_trim_end(*text, strlen(*text), SPACE);
}

/* The caller frees the key; NULL when out of memory. */
static char *make_key(char kind, const char *text)
{
	size_t len = trim(&text);
	char *key = calloc(len + 2, 1);

	if (key != NULL) {
		key[0] = kind;
		memcpy(key + 1, text, len);
	}
	return key;
}

static bool is_key(const struct catalog_reader_column *column)
{
	return column->header.property != NULL && catalog_reader_resources_is_of_dataset(column) &&
	       catalog_one_of_words(column->header.property->name, "identifier title");
}

/* Whether these are the columns of a sheet of distributions. */
static bool lists_files(const struct catalog_reader_columns *columns)
{
	bool has_key = false, has_link = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (is_key(column))
			has_key = true;
		else if (catalog_reader_put_is_of_file(column))
			has_link |= column->header.property->kind == CATALOG_READER_PROPERTY_LINK;
		else if (column->header.property != NULL &&
			 catalog_reader_resources_is_of_dataset(column))
			return false;
	}
	return has_key && has_link;
}

/* Copy the cells that are no property of a distribution in a table.  Those with the names of
 * data.json, such as "distribution_license", are understood there; the rest end in "extra". */
static int add_others(const struct catalog_reader_columns *columns,
		      const struct catalog_value *cells, struct catalog_value *file)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		const char *key = column->name;
		char room[32];
		const char *text = catalog_reader_columns_value(columns, cells, i, room);

		if (strncasecmp(key, PREFIX, strlen(PREFIX)) == 0 && key[strlen(PREFIX)] != '\0')
			key += strlen(PREFIX);
		if (text != NULL && !catalog_reader_put_is_of_file(column) && !is_key(column) &&
		    !column->is_left_out && catalog_value_get(file, key) == NULL) {
			size_t len = trim(&text);

			r = catalog_value_set(file, key, catalog_value_new_string_n(text, len));
		}
	}
	return r;
}

/* The key of a row; an identifier is preferred.  Returns 0, -ENOENT, -ENOMEM. */
static int read_key(const struct catalog_reader_columns *columns, const struct catalog_value *cells,
		    char **ret_key)
{
	for (const char *kind = "it"; *kind != '\0'; kind++)
		for (size_t i = 0; i < columns->count; i++) {
			char room[32];
			const char *text = catalog_reader_columns_value(columns, cells, i, room);

			if (text == NULL || !is_key(&columns->columns[i]) ||
			    columns->columns[i].header.property->name[0] != *kind)
				continue;
			*ret_key = make_key(*kind, text);
			return *ret_key == NULL ? -ENOMEM : 0;
		}
	return -ENOENT;
}

static int add_row(struct catalog_reader_join *join, const struct catalog_reader_columns *columns,
		   const struct catalog_reader_row *row)
{
	struct entry entry = {.line = row->line};
	struct catalog_reader_dataset *dataset = NULL;
	struct catalog_value *record = NULL;
	int r = read_key(columns, row->cells, &entry.key);

	if (r == 0)
		r = catalog_reader_dataset_new(columns, row->cells, &dataset);
	if (r == 0)
		r = catalog_reader_dataset_take(dataset, &record);
	if (r == 0)
		entry.files = catalog_value_take(record, "distribution");
	if (r == 0 && entry.files == NULL)
		r = -ENOENT;
	if (r == 0) {
		const struct catalog_value *first =
			catalog_value_type(entry.files) == CATALOG_VALUE_LIST
				? catalog_value_first(entry.files)
				: entry.files;

		r = add_others(columns, row->cells,
			       (struct catalog_value *)(uintptr_t)first); /* ours */
	}
	if (r == 0)
		r = catalog_buffer_append(&join->entries, &entry, sizeof entry);
	if (r == 0) {
		join->count++;
	} else {
		free(entry.key);
		catalog_value_free(entry.files);
	}
	catalog_value_free(record);
	catalog_reader_dataset_free(dataset);
	return r == -ENOENT ? 0 : r;
}

static bool is_usable(const struct catalog_reader_columns *columns,
		      const struct catalog_reader_row *row,
		      const struct catalog_reader_options *options)
{
	struct catalog_reader_withheld withheld;
	const char *expected;

	if (catalog_reader_fault_find(row, SIZE_MAX, &expected) != NULL)
		return false;
	withheld = catalog_reader_withheld_row(columns, row->cells);
	if (row->is_hidden)
		catalog_reader_hidden_add(&withheld.flags, CATALOG_READER_ROW_HIDDEN, false);
	return catalog_reader_hidden_why(&withheld.flags, options->leave_out, options->today) ==
	       CATALOG_READER_SHOWN;
}

/* Go to the next row that is not empty.  Returns as rows->next. */
static int next_row(const struct catalog_reader_rows *rows, struct catalog_reader_row *row)
{
	int r;

	do
		r = rows->next(rows->arg, row);
	while (r == 0 && row->cells != NULL && catalog_reader_annotation_is_empty(row->cells));
	return r;
}

static int read_rows(struct catalog_reader_join *join, const struct catalog_reader_rows *rows,
		     struct catalog_reader_columns *columns,
		     const struct catalog_reader_options *options)
{
	struct catalog_reader_row row;
	int r;

	if (rows->hides != NULL && (options->leave_out & 1U << CATALOG_READER_ROW_HIDDEN) != 0)
		catalog_reader_columns_hide(columns, rows->hides, rows->arg);
	/* The first pass shows which columns say whether a row is public. */
	while ((r = next_row(rows, &row)) == 0) {
		if (++join->rows > CATALOG_READER_JOIN_ROWS_MAX)
			return -E2BIG;
		if (row.cells != NULL)
			catalog_reader_columns_look(columns, row.cells);
		catalog_reader_describe_row(join->samples, row.cells);
		if (row.cells != NULL)
			catalog_reader_describe_values(join->samples, row.cells, true);
	}
	catalog_reader_withheld_omit_internal(columns);
	if (r == -ENODATA)
		r = rows->rewind(rows->arg);
	if (r == 0)
		r = next_row(rows, &row); /* the header */
	while (r == 0 && (r = next_row(rows, &row)) == 0)
		if (is_usable(columns, &row, options))
			r = add_row(join, columns, &row);
	return r == -ENODATA ? 0 : r;
}

static int compare(const void *a, const void *b)
{
	const struct entry *x = a, *y = b;
	int order = strcmp(x->key, y->key);

	return order != 0 ? order : (x->line > y->line) - (x->line < y->line);
}

int catalog_reader_join_new(const struct catalog_reader_rows *rows,
			    const struct catalog_reader_options *options,
			    struct catalog_reader_join **ret_join)
{
	struct catalog_reader_columns *columns = NULL;
	struct catalog_reader_join *join = NULL;
	struct catalog_reader_row row;
	int r = rows->rewind(rows->arg);

	if (r == 0)
		r = next_row(rows, &row);
	if (r == -ENODATA || (r == 0 && row.cells == NULL))
		return -ENOENT;
	if (r == 0)
		r = catalog_reader_columns_new(row.cells, NULL, options, &columns);
	if (r == 0 && !lists_files(columns))
		r = -ENOENT;
	if (r == 0) {
		join = calloc(1, sizeof *join);
		r = join == NULL
			    ? -ENOMEM
			    : catalog_reader_describe_new(options, columns->count, &join->samples);
	}
	if (r == 0)
		r = read_rows(join, rows, columns, options);
	if (r != 0) {
		catalog_reader_columns_free(columns);
		catalog_reader_join_free(join);
		return r;
	}
	if (join->count > 0)
		qsort(join->entries.bytes, join->count, sizeof(struct entry), compare);
	join->columns = columns;
	*ret_join = join;
	return 0;
}

void catalog_reader_join_free(struct catalog_reader_join *join)
{
	if (join == NULL)
		return;
	for (size_t i = 0; i < join->count; i++) {
		free(entry_at(join, i)->key);
		catalog_value_free(entry_at(join, i)->files);
	}
	catalog_buffer_close(&join->entries);
	catalog_reader_columns_free(join->columns);
	free(join->samples);
	free(join);
}

/* Append copies of files, which is a distribution or a list of them. */
static int append(struct catalog_value *list, const struct catalog_value *files)
{
	int r = 0;

	if (catalog_value_type(files) != CATALOG_VALUE_LIST)
		return catalog_value_append(list, catalog_value_clone(files));
	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++)
		r = catalog_value_append(list,
					 catalog_value_clone(catalog_value_at(files, i, NULL)));
	return r;
}

/* Move the distributions with a key to list. */
static int collect(struct catalog_reader_join *join, char kind, const char *text,
		   struct catalog_value *list)
{
	size_t low = 0, high = join->count;
	char *key = make_key(kind, text);
	int r = 0;

	if (key == NULL)
		return -ENOMEM;
	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (strcmp(entry_at(join, middle)->key, key) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	for (; r == 0 && low < join->count; low++) {
		struct entry *entry = entry_at(join, low);

		if (entry->files == NULL || strcmp(entry->key, key) != 0)
			break;
		r = append(list, entry->files);
		catalog_value_free(entry->files);
		entry->files = NULL;
		join->joined++;
	}
	free(key);
	return r;
}

int catalog_reader_join_apply(struct catalog_reader_join *join, const char *identifier,
			      const char *title, struct catalog_value *record)
{
	const struct catalog_value *own = catalog_value_get(record, "distribution");
	struct catalog_value *list = catalog_value_new_list();
	size_t before = join->joined;
	int r = list == NULL ? -ENOMEM : own != NULL ? append(list, own) : 0;

	if (r == 0 && identifier != NULL)
		r = collect(join, 'i', identifier, list);
	if (r == 0 && title != NULL)
		r = collect(join, 't', title, list);
	if (r != 0 || join->joined == before) {
		catalog_value_free(list);
		return r;
	}
	catalog_value_free(catalog_value_take(record, "distribution"));
	return catalog_value_set(record, "distribution", list);
}

struct catalog_reader_join_counts catalog_reader_join_count(const struct catalog_reader_join *join)
{
	return (struct catalog_reader_join_counts){join->joined, join->rows - join->joined};
}

void catalog_reader_join_describe(const struct catalog_reader_join *join)
{
	catalog_reader_describe_table(join->samples, join->columns, NULL, join->columns->options);
}
