/* catalog/reader/workbook/number_format.h - parses number format codes (ECMA-376, part 1, 18.8.31).
 *
 * The code "¥"#,##0;;"On request" has three sections.  The cell's value selects one: 8000 is shown
 * as a number after "¥", -1 as nothing, and 0 as "On request".
 *
 * Invariants: every text is a code, and every value has a section.  The texts of a section are
 * UTF-8.  node/http/page/assets/data/cell.mjs has the same rules.
 */
#ifndef CATALOG_READER_WORKBOOK_NUMBER_FORMAT_H
#define CATALOG_READER_WORKBOOK_NUMBER_FORMAT_H

#include <stdint.h>

#define CATALOG_READER_NUMBER_FORMAT_CODE_BYTES   1024 /* Excel allows 255 characters */
#define CATALOG_READER_NUMBER_FORMAT_TEXT_BYTES   120  /* a longer text is dropped */
#define CATALOG_READER_NUMBER_FORMAT_SECTIONS_MAX 3    /* a fourth is for text cells */

/* With all members zero, a section is "General". */
struct catalog_reader_number_section {
	enum {
		CATALOG_READER_NUMBER_DIGITS,
		CATALOG_READER_NUMBER_DATE,
		CATALOG_READER_NUMBER_ELAPSED,
		CATALOG_READER_NUMBER_TEXT, /* `before` is shown instead of the number */
	} kind;
	char relation[3]; /* such as ">="; empty if the section takes all remaining values */
	double limit;
	bool has_year, has_month, has_day, has_clock;
	bool is_percent;
	bool omits_zero;                 /* its digits are only "#" and "?" */
	bool ends_with_point;            /* 0.- */
	unsigned whole_digits, decimals; /* minimum digits shown: "00000", "0.0" */
	unsigned places;                 /* maximum decimals shown */
	unsigned scale;                  /* the number is shown divided by 10 to this power */
	unsigned shift;                  /* digits after a literal point, as in 0\.0 */
	char before[CATALOG_READER_NUMBER_FORMAT_TEXT_BYTES]; /* "£" */
	char after[CATALOG_READER_NUMBER_FORMAT_TEXT_BYTES];  /* " / month" */
	/* If text stands between the digits, as in 0000"年"00: that text, with \1 for a digit. */
	char picture[CATALOG_READER_NUMBER_FORMAT_TEXT_BYTES];
};

/* With all members zero, a format is "General". */
struct catalog_reader_number_format {
	struct catalog_reader_number_section sections[CATALOG_READER_NUMBER_FORMAT_SECTIONS_MAX];
	struct catalog_reader_number_section text; /* for text cells; "@" counts as its digits */
};

struct catalog_reader_number_format catalog_reader_number_format_read(const char *code);

/* Return a code with the meaning of a built-in id, or NULL if that is "General" or unknown.
 * charset is the Windows character set of the workbook's first font. */
const char *catalog_reader_number_format_built_in(uint64_t id, unsigned charset);

/* Return the section that shows value, borrowed from format. */
const struct catalog_reader_number_section *
catalog_reader_number_format_section(const struct catalog_reader_number_format *format,
				     double value);

#endif
