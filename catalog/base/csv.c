#include "catalog/base/csv.h"

#include <string.h>

#define WORD_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-"

/* Spreadsheets in East Asian locales also accept the full-width signs. */
static bool starts_formula(const char *text)
{
	static const char *const signs[] = {"=", "+", "-", "@", "＝", "＋", "－", "＠"};

	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (strncmp(text, signs[i], strlen(signs[i])) == 0)
			return true;
	return false;
}

static int append_quoted(const char *text, struct catalog_buffer *buffer)
{
	bool is_start = true;
	int r = catalog_buffer_append(buffer, "\"", 1);

	for (; r == 0 && *text != '\0'; text++) {
		char c = *text;

		if ((unsigned char)c < 0x20 || c == 0x7f)
			c = ' ';
		if (is_start && starts_formula(text))
			r = catalog_buffer_append(buffer, "'", 1);
		if (r == 0 && c == '"')
			r = catalog_buffer_append(buffer, "\"", 1);
		if (r == 0)
			r = catalog_buffer_append(buffer, &c, 1);
		/* In locales with a decimal comma, spreadsheets start a new cell after a semicolon,
		 * even inside quotes that did not open at the start of such a cell. */
		is_start = c == ';' || (is_start && c == ' ');
	}
	return r == 0 ? catalog_buffer_append(buffer, "\"", 1) : r;
}

int catalog_csv_row(const char *const *cells, size_t count, enum catalog_csv_quoting quoting,
		    struct catalog_buffer *buffer)
{
	size_t len = buffer->len;
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		const char *text = cells[i] != NULL ? cells[i] : "";
		bool is_bare = quoting == CATALOG_CSV_QUOTE_TEXT && !starts_formula(text) &&
			       text[strspn(text, WORD_CHARACTERS)] == '\0';

		if (i > 0)
			r = catalog_buffer_append(buffer, ",", 1);
		if (r == 0)
			r = is_bare ? catalog_buffer_append(buffer, text, strlen(text))
				    : append_quoted(text, buffer);
	}
	if (r == 0)
		r = catalog_buffer_append(buffer, "\r\n", 2);
	if (r != 0)
		buffer->len = len;
	return r;
}
