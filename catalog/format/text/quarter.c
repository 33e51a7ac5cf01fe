#include "catalog/format/text/quarter.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/lower.h"

#define DIGITS     "0123456789"
#define TEXT_BYTES 60

/* What the letters around the number of the part say: how many parts the year has; 0: nothing. */
static int parts_of(const char *letters)
{
	static const struct {
		const char *letters;
		int parts;
	} known[] = {
		{"q", 4},          {"qtr", 4},         {"quarter", 4},    {"stquarter", 4},
		{"ndquarter", 4},  {"rdquarter", 4},   {"thquarter", 4},  {"t", 4},
		{"trimestre", 4},  {"ertrimestre", 4}, {"etrimestre", 4}, {"otrimestre", 4},
		{"quartal", 4},    {"kv", 4},          {"кв", 4},         {"квартал", 4},
		{"triwulan", 4},   {"年第季度", 4},    {"年第四半期", 4}, {"h", 2},
		{"half", 2},       {"sthalf", 2},      {"ndhalf", 2},     {"s", 2},
		{"semestre", 2},   {"ersemestre", 2},  {"esemestre", 2},  {"osemestre", 2},
		{"halbjahr", 2},   {"hj", 2},          {"полугодие", 2},  {"negyedév", 4},
		{"kwartał", 4},    {"kvartál", 4},     {"kvartal", 4},    {"kwartaal", 4},
		{"čtvrtletí", 4},  {"štvrťrok", 4},    {"çeyrek", 4},     {"τρίμηνο", 4},
		{"quý", 4},        {"년분기", 4},      {"분기", 4},       {"ไตรมาส", 4},
		{"trimestrul", 4}, {"tromjesečje", 4},
	};

	for (size_t i = 0; i < sizeof known / sizeof *known; i++)
		if (strcmp(letters, known[i].letters) == 0)
			return known[i].parts;
	return 0;
}

int catalog_reader_quarter_read(const char *text, char ret_start[CATALOG_DATE_BYTES_MAX + 1],
				char ret_end[CATALOG_DATE_BYTES_MAX + 1])
{
	char lower[TEXT_BYTES], letters[TEXT_BYTES];
	size_t used = 0;
	int year = 0, part = 0, parts, months;

	if (catalog_lower_write(text, lower, sizeof lower) == 0)
		return -EBADMSG;
	for (const char *at = lower; *at != '\0';) {
		size_t digits = strspn(at, DIGITS);
		int number = digits > 0 && digits <= 4 ? (int)strtol(at, NULL, 10) : 0;

		if (digits == 4 && year == 0)
			year = number;
		else if (digits == 1 && part == 0 && number > 0)
			part = number;
		else if (digits > 0)
			return -EBADMSG;
		else if (strchr(" .-/_", *at) == NULL)
			letters[used++] = *at;
		at += digits > 0 ? digits : 1;
	}
	letters[used] = '\0';
	parts = parts_of(letters);
	if (parts == 0 || year == 0 || part == 0 || part > parts)
		return -EBADMSG;
	months = 12 / parts;
	snprintf(ret_start, CATALOG_DATE_BYTES_MAX + 1, "%04d-%02d", year, (part - 1) * months + 1);
	snprintf(ret_end, CATALOG_DATE_BYTES_MAX + 1, "%04d-%02d", year, part * months);
	return 0;
}
