#include "catalog/reader/profile/inference.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"

#define KIND(name)       CATALOG_READER_INFERENCE_##name
#define EXACT_MAX        CATALOG_READER_INFERENCE_EXACT_MAX
#define MARKER_BYTES_MAX 8
/* pandas infers types separately for each block of rows, which has at least so many cells. */
#define BLOCK_CELLS ((uint64_t)1 << 19)

/* The default na_values of pandas. */
static bool is_marker(const char *text, size_t len)
{
	static const char markers[][MARKER_BYTES_MAX + 1] = {
		"#N/A", "#N/A N/A", "#NA",     "-1.#IND", "-1.#QNAN", "-NaN",
		"-nan", "1.#IND",   "1.#QNAN", "<NA>",    "N/A",      "NA",
		"NULL", "NaN",      "None",    "n/a",     "nan",      "null"};

	if (len > MARKER_BYTES_MAX || ((*text | 0x20) != 'n' && *text > '<'))
		return false;
	for (size_t i = 0; i < COUNT(markers); i++)
		if (markers[i][0] == *text && strlen(markers[i]) == len &&
		    memcmp(markers[i], text, len) == 0)
			return true;
	return false;
}

static size_t skip_digits(const char **at, const char *end)
{
	const char *start = *at;

	while (*at < end && **at >= '0' && **at <= '9')
		++*at;
	return (size_t)(*at - start);
}

/* The kind of a text without surrounding spaces, or 0 if it is not a number. */
static unsigned number_kind(const char *start, const char *end)
{
	const char *whole = start + (*start == '-' || *start == '+'), *at = whole;
	size_t len = (size_t)(end - whole), digits = skip_digits(&at, end);
	bool is_padded = digits > 1 && *whole == '0';

	if (digits == 0 && (len == strlen("inf") || len == strlen("infinity")) &&
	    (*whole | 0x20) == 'i')
		return strncasecmp(whole, "infinity", len) == 0 ? KIND(FRACTION) : 0;
	if (at == end && digits > 0) {
		if (is_padded || *start == '+')
			return KIND(CODE);
		return len > strlen(EXACT_MAX) || (len == strlen(EXACT_MAX) &&
						   memcmp(whole, EXACT_MAX, len) > 0)
			       ? KIND(LONG)
			       : KIND(INTEGER);
	}
	if (at < end && *at == '.') {
		at++;
		digits += skip_digits(&at, end);
	}
	if (digits > 0 && end - at > 1 && (*at | 0x20) == 'e') {
		at += 1 + (at[1] == '-' || at[1] == '+');
		digits = skip_digits(&at, end);
	}
	return digits == 0 || at != end ? 0 : is_padded ? KIND(CODE) : KIND(FRACTION);
}

unsigned catalog_reader_inference_kind(const char *text, size_t len)
{
	const char *start = text, *end;
	unsigned kind;

	if (len > CATALOG_READER_RESULT_NAME_BYTES_MAX)
		return KIND(TEXT);
	end = text + len;
	while (start < end && (*start == ' ' || *start == '\t'))
		start++;
	if (start == end)
		return KIND(SPACES);
	while (end[-1] == ' ' || end[-1] == '\t')
		end--;
	kind = number_kind(start, end);
	return kind != 0 ? kind : is_marker(text, len) ? KIND(MARKER) : KIND(TEXT);
}

enum catalog_reader_result_hint catalog_reader_inference_hint(enum catalog_reader_result_type type,
							      unsigned kinds, bool has_gaps,
							      uint64_t table_cells)
{
	bool is_changed;

	if ((kinds & KIND(TEXT)) != 0)
		is_changed = (kinds & KIND(MARKER)) != 0 ||
			     ((kinds & KIND(CODE)) != 0 && table_cells > BLOCK_CELLS);
	else /* Without any number, "NA" is a code too. */
		is_changed = kinds == KIND(MARKER) || (kinds & KIND(CODE)) != 0 ||
			     ((kinds & KIND(LONG)) != 0 && type != CATALOG_READER_RESULT_NUMBER &&
			      (has_gaps || (kinds & (KIND(MARKER) | KIND(FRACTION))) != 0));
	if (is_changed)
		return CATALOG_READER_RESULT_FRAGILE;
	if (type != CATALOG_READER_RESULT_STRING ||
	    (kinds & (KIND(TEXT) | KIND(SPACES) | KIND(LONG))) != 0)
		return CATALOG_READER_RESULT_NO_HINT;
	if ((kinds & KIND(FRACTION)) != 0)
		return CATALOG_READER_RESULT_NUMBERS;
	return (kinds & KIND(INTEGER)) != 0 ? CATALOG_READER_RESULT_INTEGERS
					    : CATALOG_READER_RESULT_NO_HINT;
}
