#include "catalog/reader/profile/header.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/uchar.h>

#include "catalog/base/digest.h"
#include "catalog/base/utf8.h"
#include "catalog/reader/profile/type.h"
#include "catalog/reader/table/cell/placeholder.h"
#include "catalog/reader/header/names.h"

#define TEXT_BYTES       CATALOG_READER_SAMPLE_CELL_BYTES
#define TITLES_MAX       30
#define YEAR_MIN         1800
#define YEAR_MAX         2100
#define YEAR_STEP_MAX    10   /* between censuses */
#define PHRASE_BYTES_MAX 60   /* a longer text may contain a usual word by chance */
#define FIGURES_CLEAR    4    /* columns of figures that suffice without a usual name */
#define CATEGORY_VALUES  10   /* fewer values may recur by chance */
#define IDEOGRAPHS_BYTE  0xe3 /* the first byte of U+3000 in UTF-8 */

extern const struct catalog_wordlist catalog_list_data_headers_words,
	catalog_list_data_headers_names, catalog_list_data_headers_values,
	catalog_list_data_headers_groups;

/* A name, and counts of the sampled values below it. */
struct column {
	char name[TEXT_BYTES], shape[TEXT_BYTES];
	bool is_usual, is_data, starts_with_figure;
	unsigned values;                                    /* without missing ones */
	unsigned usual, figures, similar, compounds, years; /* of these */
};

/* Counts of the columns of a row. */
struct evidence {
	size_t named, repeated, identifiers, with_values;
	size_t usual, figures, years, consecutive, empty_years;
	size_t usual_figures,
		listed_figures; /* figures below a name that has, or is, a known word */
	size_t compounds, only_compounds;
	size_t pure_figures; /* values in longer columns that have only figures below a text */
	size_t categories;   /* columns whose values recur, unlike their name */
	size_t in_favour, against;
};

/* Copy text with single spaces between its words.  Returns false if it is not valid text. */
static bool tidy(const char *text, char ret_text[TEXT_BYTES])
{
	size_t len = strlen(text), used = 0;

	for (size_t i = 0; len < TEXT_BYTES && i < len; i++) {
		if (text[i] != ' ' && text[i] != '\t' && text[i] != '\r' && text[i] != '\n')
			ret_text[used++] = text[i];
		else if (used > 0 && ret_text[used - 1] != ' ')
			ret_text[used++] = ' ';
	}
	used -= used > 0 && ret_text[used - 1] == ' ';
	ret_text[used] = '\0';
	return len < TEXT_BYTES && catalog_utf8_is_text(ret_text, used, false);
}

/* Write 9 for each digit, A for a run of capitals, and a for a run of other letters: "Flat 12" has
 * the shape "Aa 99".  text is valid UTF-8. */
static void write_shape(const char *text, char ret_shape[TEXT_BYTES])
{
	size_t len = strlen(text), used = 0;

	for (size_t i = 0; i < len;) {
		uint32_t character = 0;
		char sign;

		i += (size_t)catalog_utf8_next(text + i, len - i, &character);
		if (u_isdigit((UChar32)character))
			sign = '9';
		else if (u_isUAlphabetic((UChar32)character))
			sign = u_isupper((UChar32)character) ? 'A' : 'a';
		else
			sign = (char)(character < 0x80 ? character : '?');
		if (used == 0 || sign != ret_shape[used - 1] || (sign != 'A' && sign != 'a'))
			ret_shape[used++] = sign;
	}
	ret_shape[used] = '\0';
}

static bool has_usual_word(const char *text)
{
	char spaced[2 * PHRASE_BYTES_MAX + 1], words[CATALOG_HEADING_WORDS_BYTES];
	size_t len = 0;

	for (size_t i = 0; text[i] != '\0'; i++) { /* "startDate" has two words */
		if (i > 0 && text[i] >= 'A' && text[i] <= 'Z' && text[i - 1] >= 'a' &&
		    text[i - 1] <= 'z')
			spaced[len++] = ' ';
		spaced[len++] = text[i];
	}
	spaced[len] = '\0';
	catalog_heading_split(spaced, words);
	for (const char *word = words; *word != '\0'; word += len + (word[len] == ' ')) {
		const struct catalog_wordlist_entry *last;

		len = strcspn(word, " ");
		last = catalog_wordlist_suffix(&catalog_list_data_headers_words, word, len);
		/* Chinese, Japanese and Korean join words without spaces. */
		if (last != NULL && (last->len == len || (uint8_t)last->word[0] >= IDEOGRAPHS_BYTE))
			return true;
	}
	return false;
}

static bool is_in(const struct catalog_wordlist *list, const char *text)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(text, strlen(text), normal);
	return catalog_wordlist_has(list, normal);
}

static bool is_usual(const char *text)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	size_t len = strlen(text);

	if (len > PHRASE_BYTES_MAX)
		return false;
	catalog_heading_normalise(text, len, normal);
	return catalog_wordlist_has(&catalog_list_data_headers_names, normal) ||
	       catalog_reader_names_find(normal) != NULL || has_usual_word(text);
}

static bool is_missing(const char *text)
{
	return text[0] == '\0' || catalog_reader_placeholder_is(text) ||
	       is_in(&catalog_list_data_headers_values, text);
}

/* A number, a date or a truth value, in any notation. */
static bool is_figure(const char *text, const char *shape)
{
	return (strchr(shape, '9') != NULL && strpbrk(shape, "Aa") == NULL) ||
	       catalog_reader_type_find(text, strlen(text)) != 0;
}

/* An identifier of several words: "arsenic_ppb", "wellDepth". */
static bool is_compound(const char *shape)
{
	return shape[strspn(shape, "Aa9_.")] == '\0' &&
	       (strchr(shape, '_') != NULL || strncmp(shape, "aA", 2) == 0);
}

/* The year of "2021" or "2021-Q1"; otherwise 0. */
static long year_of(const char *text)
{
	char *end;
	long year = strtol(text, &end, 10);

	return end == text + 4 && *end != '.' && *end != ',' && year >= YEAR_MIN && year <= YEAR_MAX
		       ? year
		       : 0;
}

static void add_value(struct column *column, const char *text)
{
	char value[TEXT_BYTES], shape[TEXT_BYTES];
	bool is_text = tidy(text, value), is_similar;

	column->is_data |=
		value[0] != '\0' && strcmp(value, column->name) == 0 && year_of(value) == 0;
	if (is_text && (is_missing(value) || is_in(&catalog_list_data_headers_groups, value)))
		return;
	column->values++;
	if (!is_text)
		return;
	write_shape(value, shape);
	is_similar = strcmp(shape, column->shape) == 0;
	column->similar += is_similar;
	column->figures += is_figure(value, shape);
	column->starts_with_figure |= column->figures == column->values;
	column->usual += column->is_usual && is_usual(value);
	column->compounds += is_compound(shape);
	column->years += year_of(value) != 0;
	/* The name is one of a series of codes. */
	column->is_data |= is_similar && strchr(shape, '9') != NULL && strcmp(shape, "9999") != 0;
}

static void read_column(const struct catalog_reader_sample *sample, size_t row, size_t at,
			struct column *column)
{
	const char *name = column->name;

	column->is_data = !tidy(catalog_reader_sample_cell(sample, row, at), column->name);
	if (column->is_data)
		return;
	if (strncmp(name, "Unnamed: ", strlen("Unnamed: ")) == 0) /* written by pandas */
		column->name[0] = '\0';
	write_shape(name, column->shape);
	column->is_usual = is_usual(name);
	column->is_data = strstr(column->shape, "99999") != NULL || strstr(name, "://") != NULL ||
			  strchr(name + 1, '@') != NULL;
	while (++row < sample->count)
		add_value(column, catalog_reader_sample_cell(sample, row, at));
}

/* Whether at most a tenth of a column's values occur only once.  The first row of data would
 * rarely have such a value, whatever its language. */
static bool has_categories(const struct catalog_reader_sample *sample, size_t row, size_t at)
{
	size_t values = 0, single = 0;

	for (size_t i = row + 1; i < sample->count; i++) {
		const char *text = catalog_reader_sample_cell(sample, i, at);
		size_t k = row + 1;

		while (text[0] != '\0' && k < sample->count &&
		       (k == i || strcmp(text, catalog_reader_sample_cell(sample, k, at)) != 0))
			k++;
		values += text[0] != '\0';
		single += k == sample->count;
	}
	return values >= CATEGORY_VALUES && single * 10 <= values;
}

/* This and add_name() return false if the name may be data. */
static bool add_year(struct evidence *evidence, const struct column *column, const char *left,
		     const char *right)
{
	long year = year_of(column->name);
	long before = labs(year - year_of(left)), after = labs(year - year_of(right));
	bool has_values = column->values > 0;

	evidence->years += has_values;
	evidence->empty_years += !has_values;
	evidence->in_favour += has_values;
	evidence->consecutive += has_values && (before == 1 || after == 1);
	return column->years * 4 <= column->values &&
	       (before <= YEAR_STEP_MAX || after <= YEAR_STEP_MAX || column->is_usual);
}

static bool add_name(struct evidence *evidence, const struct column *column)
{
	const char *name = column->name, *shape = column->shape;
	bool has_usual_name = column->is_usual && column->usual * 4 <= column->values;
	bool has_compound_name = is_compound(shape) && column->values > 0 && column->compounds == 0;
	/* "<5" or "12 kg" above numbers is a value.  A few later values may be notes, but text
	 * directly below suggests a block of properties such as "Source,Census". */
	bool has_figures = column->starts_with_figure &&
			   column->figures * 10 >= column->values * 9 &&
			   (shape[0] == 'A' || shape[0] == 'a' || has_compound_name);
	bool is_in_favour = has_usual_name || has_figures;

	evidence->usual += has_usual_name;
	evidence->figures += has_figures;
	if (has_figures && column->figures == column->values && column->values >= CATEGORY_VALUES)
		evidence->pure_figures += column->values;
	evidence->usual_figures += has_usual_name && has_figures;
	evidence->listed_figures += has_figures && (is_in(&catalog_list_data_headers_words, name) ||
						    is_in(&catalog_list_data_headers_names, name));
	evidence->identifiers += is_compound(shape) ||
				 (name[0] >= 'a' && name[0] <= 'z' && strchr(name, ' ') == NULL);
	evidence->compounds += has_compound_name;
	evidence->only_compounds += has_compound_name && !is_in_favour;
	evidence->in_favour += is_in_favour;
	evidence->against += !is_in_favour && column->similar * 2 > column->values;
	if (is_in(&catalog_list_data_headers_groups, name))
		return has_figures;
	return !is_figure(name, shape) &&
	       (!is_missing(name) || is_in(&catalog_list_data_headers_names, name));
}

static bool suffices(const struct evidence *e)
{
	bool has_identifiers = (e->identifiers == e->named && e->figures >= 2) ||
			       (e->compounds >= 2 && e->compounds + e->figures >= 3);
	size_t in_favour = e->in_favour + (has_identifiers ? e->only_compounds : 0);
	size_t figures = e->figures + e->years;
	/* Names often resemble text values, which matters less if several columns have figures. */
	size_t against = figures >= 2 && e->against > 2 ? 2 : e->against;

	if (e->repeated * 4 > e->named || (e->empty_years > 0 && e->consecutive < 3))
		return false;
	if (e->named == 1)
		return e->usual_figures == 1;
	if (e->usual == 0 && !has_identifiers && e->consecutive < 3 && e->figures < e->named &&
	    figures < FIGURES_CLEAR)
		return false;
	if (e->listed_figures == 0 &&
	    (in_favour < 2 || (in_favour * 3 < e->named && figures < FIGURES_CLEAR)))
		return false;
	return in_favour + e->usual_figures + 2 * e->listed_figures + (e->consecutive >= 3) >=
	       2 + 2 * against;
}

/* Whether the cells alone show a header, so that no word of its language is needed. */
static bool is_plain(const struct evidence *e)
{
	return e->repeated == 0 && e->years + e->empty_years == 0 &&
	       (e->pure_figures >= 2 * CATEGORY_VALUES ||
		e->categories >= (e->pure_figures >= CATEGORY_VALUES ? 1U : 3U));
}

static bool is_repeated(const struct catalog_reader_sample *sample, size_t row, size_t at)
{
	for (size_t i = 0; i < at; i++)
		if (strcmp(catalog_reader_sample_cell(sample, row, i),
			   catalog_reader_sample_cell(sample, row, at)) == 0)
			return true;
	return false;
}

bool catalog_reader_header_is_clear(const struct catalog_reader_sample *sample, size_t row,
				    size_t width)
{
	struct evidence evidence = {0};

	for (size_t i = 0; i < width; i++) {
		const char *left = i > 0 ? catalog_reader_sample_cell(sample, row, i - 1) : "";
		const char *right =
			i + 1 < width ? catalog_reader_sample_cell(sample, row, i + 1) : "";
		struct column column = {0};

		read_column(sample, row, i, &column);
		if (column.is_data)
			return false;
		evidence.with_values += column.values > 0;
		if (column.name[0] == '\0') {
			/* Only row labels, margins and occasional notes need no name. */
			if (evidence.with_values > 1 && column.values > (sample->count - row) / 4)
				return false;
			continue;
		}
		evidence.named++;
		evidence.categories +=
			row == 0 && column.figures == 0 && has_categories(sample, row, i);
		evidence.repeated += is_repeated(sample, row, i);
		if (year_of(column.name) != 0 ? !add_year(&evidence, &column, left, right)
					      : !add_name(&evidence, &column))
			return false;
	}
	if (evidence.with_values == 0)
		return row == 0 && width > 1 && evidence.usual == width && evidence.repeated == 0;
	return suffices(&evidence) || (row == 0 && is_plain(&evidence));
}

/* Whether a row lacks only the cell above the row labels, as in ",Population". */
static bool lacks_only_corner(const struct catalog_reader_sample *sample, size_t row, size_t most)
{
	return row + 1 < sample->count && sample->rows[row].filled + 1 == most &&
	       sample->rows[row].offsets[0] == 0 && sample->rows[row + 1].offsets[0] != 0;
}

size_t catalog_reader_header_skip_titles(const struct catalog_reader_sample *sample)
{
	size_t most = 0;

	for (size_t row = 0; row < sample->count; row++)
		if (most < sample->rows[row].filled)
			most = sample->rows[row].filled;
	for (size_t row = 0; row < sample->count && row <= TITLES_MAX; row++)
		if (sample->rows[row].filled * 2 > most || lacks_only_corner(sample, row, most))
			return row;
	return 0;
}

static bool is_taken(const struct catalog_reader_result *result, size_t at)
{
	for (size_t i = 0; i < at; i++)
		if (strcmp(result->columns[i].name, result->columns[at].name) == 0)
			return true;
	return false;
}

bool catalog_reader_header_names(const struct catalog_reader_sample *sample, size_t row,
				 size_t width, struct catalog_reader_result *result,
				 struct catalog_reader_result_candidate *ret_candidate)
{
	char hex[CATALOG_HASH_HEX_BYTES], names[CATALOG_READER_RESULT_NAMES_BYTES],
		*end = ret_candidate->text;
	size_t used = 0;

	for (size_t i = 0; i < width; i++) {
		char *name = result->columns[i].name;
		size_t len;

		if (!tidy(catalog_reader_sample_cell(sample, row, i), name) || name[0] == '\0')
			(void)snprintf(name, TEXT_BYTES, "field%zu", i + 1); /* it fits */
		for (len = strlen(name); len < TEXT_BYTES && is_taken(result, i);)
			len += (size_t)snprintf(name + len, TEXT_BYTES - len, "_%zu", i + 1);
		if (len >= TEXT_BYTES || len >= sizeof names - used)
			return false;
		memcpy(names + used, name, len + 1);
		used += len + 1;
		end = stpcpy(stpcpy(end, i > 0 ? " | " : ""), name);
	}
	catalog_digest(names, used, hex);
	ret_candidate->header =
		(struct catalog_reader_result_header){.row = sample->rows[row].number};
	memcpy(ret_candidate->header.digest, hex, sizeof ret_candidate->header.digest - 1);
	return true;
}
