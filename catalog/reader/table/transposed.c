/* The table is held in memory and transposed, so that all rules for ordinary tables apply. */
#include "catalog/reader/table/transposed.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/wordlist.h"
#include "catalog/reader/core/format.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/header/names.h"

extern const struct catalog_wordlist catalog_list_cells_dictionary_types,
	catalog_list_cells_dictionary_names, catalog_list_cells_form_names,
	catalog_list_cells_form_help;

#define NAME_BYTES_MAX 100 /* longer text is not a property name */

struct catalog_reader_transposed {
	struct catalog_reader_rows rows;
	struct catalog_value *held[CATALOG_READER_ROWS_CELLS_MAX]; /* the cells of the rows */
	size_t count, width;
	size_t column;                                 /* of the names */
	bool is_help[CATALOG_READER_ROWS_CELLS_MAX];   /* columns of help text */
	bool is_hidden[CATALOG_READER_ROWS_CELLS_MAX]; /* by row */
	const struct catalog_reader_rows *source;      /* reports hidden columns */
	uint64_t end_line;                             /* where a data dictionary begins; 0: none */
	size_t next;                                   /* column to be read */
	struct catalog_value *line;                    /* the row returned last */
};

/* --- signs ------------------------------------------------------------------------------- */

static bool has_name(const struct catalog_reader_transposed_signs *signs, size_t column,
		     const struct catalog_reader_property *property)
{
	for (size_t i = 0; i < signs->counts[column]; i++)
		if (signs->names[column][i] == property)
			return true;
	return false;
}

static bool has_cell_behind(const struct catalog_value *cells, size_t i)
{
	char room[32];

	while (++i < catalog_value_count(cells))
		if (catalog_reader_columns_cell(cells, i, room) != NULL)
			return true;
	return false;
}

/* Whether a row is the header of a data dictionary: "Variable", "Type", "Description", "Unit". */
static bool is_dictionary(const struct catalog_value *cells)
{
	bool has_name = false;
	char room[32];

	for (size_t i = 0; i < catalog_value_count(cells); i++) {
		const char *text = catalog_reader_columns_cell(cells, i, room);

		if (text == NULL)
			continue;
		if (has_name && catalog_reader_names_is_among(text, strlen(text),
							      &catalog_list_cells_dictionary_types))
			return true;
		has_name = has_name ||
			   catalog_reader_names_is_among(text, strlen(text),
							 &catalog_list_cells_dictionary_names);
	}
	return false;
}

void catalog_reader_transposed_look(struct catalog_reader_transposed_signs *signs,
				    const struct catalog_value *cells)
{
	size_t column;

	signs->has_ended =
		signs->has_ended ||
		(is_dictionary(cells) && catalog_reader_transposed_names(signs, &column) > 0);
	if (signs->has_ended)
		return;
	for (size_t i = 0; i < CATALOG_READER_TRANSPOSED_COLUMNS && has_cell_behind(cells, i);
	     i++) {
		struct catalog_reader_header header = {.property = NULL};
		char room[32];
		const char *text = catalog_reader_columns_cell(cells, i, room);

		if (text == NULL)
			continue;
		if (strlen(text) <= NAME_BYTES_MAX)
			catalog_reader_property_read(text, &header);
		if (header.property == NULL) {
			signs->others[i]++;
		} else if (!has_name(signs, i, header.property) &&
			   signs->counts[i] < CATALOG_READER_TRANSPOSED_NAMES_MAX) {
			signs->names[i][signs->counts[i]++] = header.property;
			signs->has_title[i] =
				signs->has_title[i] || strcmp(header.property->name, "title") == 0;
		}
	}
}

size_t catalog_reader_transposed_names(const struct catalog_reader_transposed_signs *signs,
				       size_t *ret_column)
{
	size_t best = 0;

	for (size_t i = 0; i < CATALOG_READER_TRANSPOSED_COLUMNS; i++)
		if (signs->has_title[i] && signs->counts[i] > best &&
		    signs->counts[i] >= CATALOG_READER_TRANSPOSED_NAMES_MIN &&
		    signs->counts[i] >= signs->others[i]) {
			best = signs->counts[i];
			*ret_column = i;
		}
	return best;
}

/* --- the row above the names ----------------------------------------------------------------- */

/* Whether text heads the column of the names ("Field"), or one that explains them ("Example"). */
static bool heads_names(const char *text)
{
	return catalog_reader_names_is_among(text, strlen(text), &catalog_list_cells_form_names);
}

static bool heads_help(const char *text)
{
	return catalog_reader_names_is_among(text, strlen(text), &catalog_list_cells_form_help);
}

/* Apply a heading row above the names, which marks help columns.  Returns whether it is one. */
static bool take_head(struct catalog_reader_transposed *turned, const struct catalog_value *cells)
{
	char room[32];
	const char *text = catalog_reader_columns_cell(cells, turned->column, room);
	size_t others = 0;

	if (text == NULL || !heads_names(text))
		return false;
	for (size_t i = turned->column + 1; i < catalog_value_count(cells); i++) {
		text = catalog_reader_columns_cell(cells, i, room);
		turned->is_help[i] = text != NULL && heads_help(text);
		others += text != NULL && !turned->is_help[i];
	}
	if (others == 0)
		memset(turned->is_help, 0, sizeof turned->is_help);
	return true;
}

/* --- transposing ------------------------------------------------------------------------- */

/* A row holds a property of every dataset, such as its access, so no row may be skipped. */
static int refuse_row(const struct catalog_reader_row *row, struct catalog_reader_error *ret_error)
{
	snprintf(ret_error->text, sizeof ret_error->text,
		 "the table has its property names in a column, and row %" PRIu64
		 " has %s; expected %s",
		 row->line, row->found, row->expected);
	ret_error->kind = CATALOG_READER_ERROR_DAMAGED;
	return -EBADMSG;
}

static int read_all(struct catalog_reader_transposed *turned,
		    const struct catalog_reader_rows *rows, struct catalog_reader_error *ret_error)
{
	struct catalog_reader_row row;
	size_t bytes = 0, len;
	int r = rows->rewind(rows->arg);

	while (r == 0) {
		r = rows->next(rows->arg, &row);
		if (r != 0)
			break;
		if (row.is_too_wide ||
		    catalog_value_count(row.cells) > CATALOG_READER_ROWS_CELLS_MAX)
			return -E2BIG;
		if (row.cells == NULL)
			return refuse_row(&row, ret_error);
		if (turned->count == 0 &&
		    (!has_cell_behind(row.cells, turned->column) || take_head(turned, row.cells)))
			continue; /* a heading */
		if (turned->count >= CATALOG_READER_TRANSPOSED_NAMES_MIN &&
		    is_dictionary(row.cells)) {
			turned->end_line = row.line;
			break;
		}
		r = catalog_value_measure(row.cells, CATALOG_VALUE_DEPTH_MAX, &len);
		bytes += r == 0 ? len : 0;
		if (r == 0 && (turned->count == CATALOG_READER_ROWS_CELLS_MAX ||
			       bytes > CATALOG_READER_RECORD_BYTES_MAX))
			r = -E2BIG;
		if (r != 0)
			break;
		turned->is_hidden[turned->count] = row.is_hidden;
		turned->held[turned->count] = catalog_value_clone(row.cells);
		if (turned->held[turned->count++] == NULL)
			return -ENOMEM;
		if (catalog_value_count(row.cells) > turned->width)
			turned->width = catalog_value_count(row.cells);
	}
	return r == -ENODATA ? 0 : r;
}

/* --- stacked forms --------------------------------------------------------------------------- */

#define FORM_ROWS_MIN 3 /* with fewer rows, a repeated name is just a duplicate */

/* The name in row i; "" if it has none. */
static const char *name_of(const struct catalog_reader_transposed *turned, size_t i, char room[32])
{
	const char *text = catalog_reader_columns_cell(turned->held[i], turned->column, room);

	return text == NULL ? "" : text;
}

/* Whether row i begins another form, by repeating the first row's name. */
static bool begins_form(const struct catalog_reader_transposed *turned, size_t i)
{
	char room[32], first[32];

	return i > 0 && strcmp(name_of(turned, i, room), name_of(turned, 0, first)) == 0;
}

static size_t count_forms(const struct catalog_reader_transposed *turned)
{
	size_t forms = 1, begin = 0;

	for (size_t i = 1; i < turned->count; i++) {
		if (!begins_form(turned, i))
			continue;
		if (i - begin < FORM_ROWS_MIN)
			return 1;
		begin = i;
		forms++;
	}
	return forms;
}

/* Append the cells of row i to line, after the `before` cells of the earlier forms. */
static int append_form(const struct catalog_reader_transposed *turned, size_t i, size_t before,
		       struct catalog_value *line)
{
	int r = 0;

	while (r == 0 && catalog_value_count(line) < before)
		r = catalog_value_append(line, catalog_value_new_null());
	for (size_t k = turned->column + 1; r == 0 && k < turned->width; k++)
		r = catalog_value_append(line, k < catalog_value_count(turned->held[i])
						       ? catalog_value_clone(catalog_value_at(
								 turned->held[i], k, NULL))
						       : catalog_value_new_null());
	return r;
}

/* Create a row that contains only the name of row i. */
static struct catalog_value *begin_line(const struct catalog_reader_transposed *turned, size_t i)
{
	struct catalog_value *line = catalog_value_new_list();
	char room[32];
	int r = line == NULL ? -ENOMEM : 0;

	for (size_t k = 0; r == 0 && k < turned->column; k++)
		r = catalog_value_append(line, catalog_value_new_null());
	if (r == 0)
		r = catalog_value_append(line, catalog_value_new_string(name_of(turned, i, room)));
	if (r == 0)
		return line;
	catalog_value_free(line);
	return NULL;
}

/* Place vertically stacked forms side by side, so that each dataset has its own column. */
static int unstack(struct catalog_reader_transposed *turned)
{
	size_t step = turned->width - turned->column - 1, forms = count_forms(turned);
	size_t before = turned->column + 1, count = 0;
	struct catalog_value *lines[CATALOG_READER_ROWS_CELLS_MAX] = {NULL};
	int r = 0;

	if (forms < 2)
		return 0;
	if (before + forms * step > CATALOG_READER_ROWS_CELLS_MAX)
		return -E2BIG;
	for (size_t i = 0; r == 0 && i < turned->count; i++) {
		char room[32], other[32];
		size_t k = 0;

		before += begins_form(turned, i) ? step : 0;
		/* A name that occurs twice in a form gets two rows. */
		while (k < count &&
		       (strcmp(name_of(turned, i, room),
			       catalog_reader_columns_cell(lines[k], turned->column, other) == NULL
				       ? ""
				       : catalog_reader_columns_cell(lines[k], turned->column,
								     other)) != 0 ||
			catalog_value_count(lines[k]) > before))
			k++;
		if (k == count)
			lines[count++] = begin_line(turned, i);
		r = lines[k] == NULL ? -ENOMEM : append_form(turned, i, before, lines[k]);
	}
	for (size_t i = 0; i < turned->count; i++)
		catalog_value_free(turned->held[i]);
	memcpy(turned->held, lines, sizeof lines);
	turned->count = count;
	turned->width = turned->column + 1 + forms * step;
	for (size_t i = turned->column + 1 + step; i < turned->width; i++)
		turned->is_help[i] = turned->is_help[i - step];
	return r;
}

/* The cell of row i in a column.  An empty name cell inherits the name above it. */
static const struct catalog_value *cell_of(const struct catalog_reader_transposed *turned, size_t i,
					   size_t column)
{
	char room[32];

	while (column == turned->column && i > 0 &&
	       catalog_reader_columns_cell(turned->held[i], column, room) == NULL)
		i--;
	return column < catalog_value_count(turned->held[i])
		       ? catalog_value_at(turned->held[i], column, NULL)
		       : NULL;
}

/* A catalog_reader_rows.next. */
static int next(void *arg, struct catalog_reader_row *ret_row)
{
	struct catalog_reader_transposed *turned = arg;
	int r = 0;

	while (turned->next < turned->width && turned->is_help[turned->next])
		turned->next++;
	if (turned->next >= turned->width)
		return -ENODATA;
	catalog_value_free(turned->line);
	turned->line = catalog_value_new_list();
	if (turned->line == NULL)
		return -ENOMEM;
	for (size_t i = 0; r == 0 && i < turned->count; i++) {
		const struct catalog_value *cell = cell_of(turned, i, turned->next);

		r = catalog_value_append(turned->line, cell == NULL ? catalog_value_new_null()
								    : catalog_value_clone(cell));
	}
	*ret_row = (struct catalog_reader_row){
		.cells = turned->line,
		.line = turned->next + 1,
		.is_hidden = turned->source->hides != NULL &&
			     turned->source->hides(turned->source->arg, turned->next)};
	turned->next++;
	return r;
}

/* A catalog_reader_rows.hides. */
static bool hides(void *arg, size_t column)
{
	const struct catalog_reader_transposed *turned = arg;

	return column < turned->count && turned->is_hidden[column];
}

/* A catalog_reader_rows.rewind. */
static int begin_again(void *arg)
{
	struct catalog_reader_transposed *turned = arg;

	turned->next = turned->column;
	return 0;
}

int catalog_reader_transposed_new(const struct catalog_reader_rows *rows, size_t column,
				  struct catalog_reader_transposed **ret_turned,
				  struct catalog_reader_error *ret_error)
{
	struct catalog_reader_transposed *turned = calloc(1, sizeof *turned);
	int r;

	if (turned == NULL)
		return -ENOMEM;
	turned->rows = (struct catalog_reader_rows){
		.next = next, .rewind = begin_again, .hides = hides, .arg = turned};
	turned->source = rows;
	turned->column = column;
	r = read_all(turned, rows, ret_error);
	if (r == 0 && turned->count > 0)
		r = unstack(turned);
	if (r != 0) {
		catalog_reader_transposed_free(turned);
		return r;
	}
	*ret_turned = turned;
	return 0;
}

uint64_t catalog_reader_transposed_end(const struct catalog_reader_transposed *turned)
{
	return turned->end_line;
}

const struct catalog_reader_rows *
catalog_reader_transposed_rows(const struct catalog_reader_transposed *turned)
{
	return &turned->rows;
}

void catalog_reader_transposed_free(struct catalog_reader_transposed *turned)
{
	if (turned == NULL)
		return;
	for (size_t i = 0; i < turned->count; i++)
		catalog_value_free(turned->held[i]);
	catalog_value_free(turned->line);
	free(turned);
}
