#include "catalog/reader/profile/tally.h"

#include <string.h>

#include "catalog/reader/profile/header.h"

#define COLUMNS_MAX        CATALOG_READER_RESULT_COLUMNS_MAX
#define CELL_BYTES         CATALOG_READER_SAMPLE_CELL_BYTES
#define POINT              CATALOG_READER_TYPE_BIT(NUMBER)
#define COMMA              CATALOG_READER_TYPE_COMMA
#define DIGITS             "0123456789"
#define CURRENCY_BYTES_MAX 5 /* before an amount, with a space and a sign */
#define TITLES_OFFERED     2 /* as candidates */

static unsigned types_of(const struct catalog_reader_tally *tally, const char *text, size_t len)
{
	unsigned types = len > 0 ? catalog_reader_type_find(text, len) : CATALOG_READER_TYPE_ALL;

	if (tally->is_workbook && types == CATALOG_READER_TYPE_BIT(DATE))
		types |= CATALOG_READER_TYPE_BIT(DATETIME);
	return types;
}

static unsigned kind_of(const struct catalog_reader_tally *tally, const char *text, size_t len)
{
	if (len == 0 || (tally->is_workbook && len >= CELL_BYTES))
		return 0;
	if (!tally->is_workbook)
		return catalog_reader_inference_kind(text, len);
	/* Percentages, times and padded numbers have no type. */
	return *text == '-' || (*text >= '0' && *text <= '9') ||
			       catalog_reader_type_find(text, len) != 0
		       ? CATALOG_READER_INFERENCE_TYPED
		       : 0;
}

void catalog_reader_tally_examine(struct catalog_reader_tally *tally, size_t column,
				  const char *text, size_t len)
{
	struct catalog_reader_sample *sample = &tally->sample;

	if (sample->is_full) {
		tally->types[column] &= (uint8_t)types_of(tally, text, len);
		tally->kinds[column] |= (uint8_t)kind_of(tally, text, len);
		return;
	}
	if (len >= CELL_BYTES || memchr(text, '\0', len) != NULL) {
		text = "\x1a";
		len = 1;
	}
	sample->rows[sample->count].filled++;
	sample->rows[sample->count].offsets[column] = (uint32_t)++sample->text_len;
	memcpy(sample->text + sample->text_len, text, len);
	sample->text_len += len;
}

static void end_sampled_row(struct catalog_reader_tally *tally, uint8_t line_end)
{
	struct catalog_reader_sample *sample = &tally->sample;
	struct catalog_reader_sample_row *row = &sample->rows[sample->count];
	bool ends_crlf = tally->line_end == '\r' && line_end == '\n' && tally->cells == 1 &&
			 tally->width == 0;

	tally->line_end = line_end;
	tally->number += !ends_crlf;
	if (tally->width == 0)
		return;
	row->number = tally->number < INT32_MAX ? (uint32_t)tally->number : INT32_MAX;
	row->lines_above = tally->lines;
	row->cells = tally->cells;
	row->width = tally->width;
	sample->is_full =
		++sample->count == CATALOG_READER_SAMPLE_ROWS ||
		sizeof sample->text - sample->text_len <= (size_t)COLUMNS_MAX * CELL_BYTES;
	memset(tally->types, CATALOG_READER_TYPE_ALL, sizeof tally->types);
}

void catalog_reader_tally_end_row(struct catalog_reader_tally *tally, uint8_t line_end)
{
	if (!tally->sample.is_full)
		end_sampled_row(tally, line_end);
	else if (tally->width_max < tally->width)
		tally->width_max = tally->width;
	tally->rows += tally->width > 0;
	tally->lines += tally->width > 0 || tally->cells > 1;
	if (tally->cells_max < tally->cells)
		tally->cells_max = tally->cells;
	tally->cells = tally->width = 0;
}

/* The width of the table from a sampled row onwards; at most one more than the limit. */
static size_t width_from(const struct catalog_reader_tally *tally, size_t row)
{
	uint64_t width = tally->width_max;

	for (; row < tally->sample.count; row++)
		if (width < tally->sample.rows[row].width)
			width = tally->sample.rows[row].width;
	return width > COLUMNS_MAX ? COLUMNS_MAX + 1 : (size_t)width;
}

bool catalog_reader_tally_has_header(const struct catalog_reader_tally *tally)
{
	size_t row = catalog_reader_header_skip_titles(&tally->sample),
	       width = width_from(tally, row);

	/* In CSV, the names of a short header may belong to other columns. */
	return width <= COLUMNS_MAX &&
	       (tally->is_workbook || width <= tally->sample.rows[row].cells) &&
	       catalog_reader_header_is_clear(&tally->sample, row, width);
}

/* Whether the first number in a text has both marks in this order, as "1.234,50 EUR" has. */
static bool has_both_marks(const char *text, char thousands, char decimal)
{
	const char *start = text + strcspn(text, DIGITS), *at = start + strspn(start, DIGITS);

	if (start - text > CURRENCY_BYTES_MAX || at - start > 3 || *at != thousands)
		return false;
	while (*at == thousands && strspn(at + 1, DIGITS) == 3)
		at += 4;
	return *at == decimal && strspn(at + 1, DIGITS) > 0 && strpbrk(at + 1, ".,") == NULL;
}

/* The numbers with one of the two marks. */
struct marks {
	size_t sure;     /* "1.5" */
	size_t doubtful; /* "1.200" */
	size_t grouped;  /* "1,234.50" */
};

/* The more frequent decimal mark, or NUL.  In "1,234" and "1.234", the mark may be a thousands
 * separator.  Other numbers decide that, or else the delimiter: semicolons go with decimal commas.
 */
static char find_decimal(const struct catalog_reader_tally *tally, char delimiter)
{
	struct marks points = {0}, commas = {0};

	for (size_t i = 0, width = width_from(tally, 0); i < width; i++) {
		if (tally->types[i] == POINT)
			++*(tally->has_fraction ? &points.sure : &points.doubtful);
		commas.doubtful += tally->types[i] == COMMA;
		for (size_t row = 0; row < tally->sample.count; row++) {
			const char *text = catalog_reader_sample_cell(&tally->sample, row, i);
			size_t len = strlen(text);
			unsigned types = types_of(tally, text, len);

			if (types == POINT)
				++*(catalog_reader_tally_may_group(text, len) ? &points.doubtful
									      : &points.sure);
			if (types == COMMA)
				++*(len - strcspn(text, ",") == 4 && *text != '0' ? &commas.doubtful
										  : &commas.sure);
			points.grouped += has_both_marks(text, ',', '.');
			commas.grouped += has_both_marks(text, '.', ',');
		}
	}
	if (delimiter == ',' && commas.grouped == 0) /* a quoted "1,5" may be a list */
		points.sure += points.doubtful;
	if (commas.sure + commas.grouped > points.sure + points.grouped ||
	    (delimiter == ';' && points.sure + points.grouped == 0 &&
	     commas.doubtful + points.doubtful > 0))
		return ',';
	return points.sure + points.doubtful > 0 ? '.' : '\0';
}

static enum catalog_reader_result_type type_below(const struct catalog_reader_tally *tally,
						  size_t row, size_t column, char decimal)
{
	unsigned types = tally->types[column];

	while (++row < tally->sample.count) {
		const char *text = catalog_reader_sample_cell(&tally->sample, row, column);

		types &= types_of(tally, text, strlen(text));
	}
	if (types == CATALOG_READER_TYPE_ALL) /* it has no values */
		return CATALOG_READER_RESULT_STRING;
	if (decimal == ',')
		types = (types & COMMA) != 0 ? types | POINT : types & ~POINT;
	types &= ~COMMA;
	return types == 0 ? CATALOG_READER_RESULT_STRING
			  : (enum catalog_reader_result_type)__builtin_ctz(types);
}

static enum catalog_reader_result_hint hint_below(const struct catalog_reader_tally *tally,
						  size_t row, size_t column,
						  enum catalog_reader_result_type type)
{
	const struct catalog_reader_sample_row *header = &tally->sample.rows[row];
	uint64_t lines = tally->lines - header->lines_above - 1, filled = tally->filled[column];
	unsigned kinds = tally->kinds[column];

	while (++row < tally->sample.count) {
		const char *text = catalog_reader_sample_cell(&tally->sample, row, column);

		kinds |= kind_of(tally, text, strlen(text));
		filled += text[0] != '\0';
	}
	if (!tally->is_workbook)
		return catalog_reader_inference_hint(type, kinds, filled < lines,
						     lines * header->cells);
	return type == CATALOG_READER_RESULT_STRING && kinds != 0 ? CATALOG_READER_RESULT_MIXED
								  : CATALOG_READER_RESULT_NO_HINT;
}

/* Record the header row as it is written, and how the other rows differ from it. */
static void describe_layout(const struct catalog_reader_tally *tally, size_t row,
			    struct catalog_reader_result *result)
{
	const struct catalog_reader_sample *sample = &tally->sample;
	uint64_t cells = sample->rows[row].cells;
	uint64_t width = sample->rows[row + 1 < sample->count ? row + 1 : row].cells;

	if (tally->is_workbook) { /* all rows of a sheet have the same width */
		cells = result->column_count;
		width = width_from(tally, 0);
	} else {
		result->flaws[CATALOG_READER_RESULT_TITLE_ROWS] = sample->rows[row].lines_above;
		result->flaws[CATALOG_READER_RESULT_EXTRA_CELLS] = tally->cells_max - cells;
	}
	if (width > result->column_count)
		result->flaws[CATALOG_READER_RESULT_WIDTH] = width;
	result->heading_count = cells < COLUMNS_MAX ? (size_t)cells : COLUMNS_MAX;
	for (size_t i = 0; i < result->heading_count; i++) {
		const char *text = catalog_reader_sample_cell(sample, row, i);
		size_t len = strlen(text);

		if (catalog_reader_result_is_heading(text))
			memcpy(result->headings[i], text, len + 1);
	}
}

/* Write a row's names to result, and describe them in its next free candidate. */
static bool take_names(const struct catalog_reader_tally *tally, size_t row,
		       struct catalog_reader_result *result)
{
	return catalog_reader_header_names(&tally->sample, row, width_from(tally, row), result,
					   &result->candidates[result->candidate_count]);
}

static enum catalog_reader_result_outcome
find_header(const struct catalog_reader_tally *tally,
	    const struct catalog_reader_result_header *confirmed,
	    struct catalog_reader_result *result, size_t *ret_row)
{
	const struct catalog_reader_sample *sample = &tally->sample;
	const char *digest = confirmed != NULL ? confirmed->digest : "";
	bool is_clear = catalog_reader_tally_has_header(tally);
	bool is_chosen = strcmp(digest, CATALOG_READER_RESULT_CHOSEN) == 0;
	bool guesses =
		!is_clear && (is_chosen || strcmp(digest, CATALOG_READER_RESULT_LIKELIEST) == 0);

	for (*ret_row = 0; confirmed != NULL && *ret_row < sample->count; ++*ret_row)
		if (sample->rows[*ret_row].number == confirmed->row &&
		    take_names(tally, *ret_row, result) &&
		    (is_chosen || guesses ||
		     strcmp(result->candidates[0].header.digest, digest) == 0)) {
			result->candidate_count = guesses && !is_chosen;
			return CATALOG_READER_RESULT_COMPLETE;
		}
	*ret_row = catalog_reader_header_skip_titles(sample);
	if (is_clear || guesses) {
		if (!take_names(tally, *ret_row, result))
			return CATALOG_READER_RESULT_TOO_WIDE;
		result->candidate_count = guesses;
		return CATALOG_READER_RESULT_COMPLETE;
	}
	for (size_t row = *ret_row > TITLES_OFFERED ? *ret_row - TITLES_OFFERED : 0;
	     row < sample->count && result->candidate_count < CATALOG_READER_RESULT_CANDIDATES_MAX;
	     row++)
		if (take_names(tally, row, result))
			result->candidate_count++;
	return CATALOG_READER_RESULT_NO_HEADER;
}

void catalog_reader_tally_result(const struct catalog_reader_tally *tally, char delimiter,
				 const struct catalog_reader_result_header *confirmed,
				 struct catalog_reader_result *ret_result)
{
	struct catalog_dialect *dialect = &ret_result->dialect;
	size_t row, width = width_from(tally, 0);

	memset(ret_result, 0, sizeof *ret_result);
	ret_result->outcome = CATALOG_READER_RESULT_NO_TABLE;
	/* One line of text is more likely to be an error message. */
	if (tally->rows == 0 || (tally->rows == 1 && width == 1))
		return;
	dialect->delimiter[0] = delimiter;
	if (!tally->is_workbook)
		memcpy(ret_result->format, delimiter == '\t' ? "tsv" : "csv", sizeof "csv");
	ret_result->outcome = CATALOG_READER_RESULT_TOO_WIDE;
	if (width > COLUMNS_MAX)
		return;
	if (!tally->is_workbook)
		dialect->decimal[0] = find_decimal(tally, delimiter);
	ret_result->outcome = find_header(tally, confirmed, ret_result, &row);
	if (ret_result->outcome != CATALOG_READER_RESULT_COMPLETE)
		return;
	dialect->header_row = tally->sample.rows[row].number;
	ret_result->row_count = tally->rows - row - 1;
	ret_result->column_count = width_from(tally, row);
	for (size_t i = 0; i < ret_result->column_count; i++) {
		ret_result->columns[i].type = type_below(tally, row, i, dialect->decimal[0]);
		ret_result->columns[i].hint =
			hint_below(tally, row, i, ret_result->columns[i].type);
		if (dialect->decimal[0] == ',' &&
		    ret_result->columns[i].hint == CATALOG_READER_RESULT_NUMBERS)
			ret_result->columns[i].hint = CATALOG_READER_RESULT_FRAGILE; /* "1.200" */
	}
	describe_layout(tally, row, ret_result);
}
