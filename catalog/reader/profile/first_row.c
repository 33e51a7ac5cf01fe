#include "catalog/reader/profile/first_row.h"

#include <string.h>

#include <unicode/uchar.h>

#include "catalog/base/utf8.h"
#include "catalog/reader/profile/type.h"
#include "catalog/reader/table/cell/placeholder.h"
#include "catalog/reader/table/header/names.h"

#define TEXT_BYTES       CATALOG_READER_FIRST_ROW_TEXT_BYTES
#define PHRASE_BYTES_MAX 60   /* a longer text may contain a usual word by chance */
#define FIGURES_CLEAR    4    /* columns of figures that suffice without a usual name */
#define IDEOGRAPHS_BYTE  0xe3 /* the first byte of U+3000 in UTF-8 */

extern const struct catalog_wordlist catalog_list_data_headers_words,
	catalog_list_data_headers_names, catalog_list_data_headers_values;

/* Copy text with single spaces between its words.  Returns false if it is not valid text. */
static bool tidy(const char *text, size_t len, char ret_text[TEXT_BYTES])
{
	size_t used = 0;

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
		/* Chinese and Japanese have no spaces between words. */
		if (last != NULL && (last->len == len || (uint8_t)last->word[0] >= IDEOGRAPHS_BYTE))
			return true;
	}
	return false;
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
	char normal[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(text, strlen(text), normal);
	return text[0] == '\0' || catalog_reader_placeholder_is(text) ||
	       catalog_wordlist_has(&catalog_list_data_headers_values, normal);
}

/* A number, a date or a truth value, in any notation. */
static bool is_figure(const char *text, const char *shape)
{
	return (strchr(shape, '9') != NULL && strpbrk(shape, "Aa") == NULL) ||
	       catalog_reader_type_find(text, strlen(text)) != 0;
}

void catalog_reader_first_row_name(struct catalog_reader_first_row_column *column, const char *text,
				   size_t len)
{
	const char *name = column->name, *shape = column->shape;

	column->is_data = !tidy(text, len, column->name) || is_missing(name);
	if (column->is_data)
		return;
	write_shape(name, column->shape);
	column->is_usual = is_usual(name);
	column->is_data = is_figure(name, shape) || strstr(shape, "99999") != NULL ||
			  strstr(name, "://") != NULL || strchr(name + 1, '@') != NULL;
}

void catalog_reader_first_row_sample(struct catalog_reader_first_row_column *column,
				     const char *text, size_t len)
{
	char value[TEXT_BYTES], shape[TEXT_BYTES];
	bool is_text = tidy(text, len, value), is_similar;

	if (is_text && is_missing(value))
		return;
	column->values++;
	if (!is_text)
		return;
	write_shape(value, shape);
	is_similar = strcmp(shape, column->shape) == 0;
	column->similar += is_similar;
	column->figures += is_figure(value, shape);
	column->usual += column->is_usual && is_usual(value);
	/* The name occurs again, or is one of a series of codes. */
	if (is_similar && (strchr(shape, '9') != NULL || strcmp(value, column->name) == 0))
		column->is_data = true;
}

static bool is_repeated(const struct catalog_reader_first_row_column *columns, size_t at)
{
	for (size_t i = 0; i < at; i++)
		if (strcmp(columns[i].name, columns[at].name) == 0)
			return true;
	return false;
}

bool catalog_reader_first_row_is_header(const struct catalog_reader_first_row_column *columns,
					size_t count)
{
	size_t usual = 0, figures = 0, in_favour = 0, against = 0, values = 0;

	for (size_t i = 0; i < count; i++) {
		const struct catalog_reader_first_row_column *column = &columns[i];
		bool has_usual_name = column->is_usual && column->usual * 4 <= column->values;
		/* "<5" or "12 kg" above numbers is a value. */
		bool has_figures = column->values > 0 && column->figures == column->values &&
				   (column->shape[0] == 'A' || column->shape[0] == 'a');

		if (column->name[0] == '\0' || column->is_data || is_repeated(columns, i))
			return false;
		usual += has_usual_name;
		figures += has_figures;
		in_favour += has_usual_name || has_figures;
		against += !has_usual_name && !has_figures && column->similar * 2 > column->values;
		values += column->values;
	}
	if (count == 1)
		return usual == 1 && figures == 1;
	if (values == 0)
		return usual == count;
	if (usual == 0 && figures < count && figures < FIGURES_CLEAR)
		return false;
	return in_favour >= 2 + 2 * against && in_favour * 3 >= count;
}
