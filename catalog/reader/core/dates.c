#include "catalog/reader/core/dates.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/model/exact.h"
#include "catalog/base/scan.h"

enum catalog_date_order catalog_reader_dates_order(const char *name)
{
	return name == NULL                       ? CATALOG_DATE_ORDER_UNCLEAR
	       : strcmp(name, "day-first") == 0   ? CATALOG_DATE_ORDER_DAY
	       : strcmp(name, "month-first") == 0 ? CATALOG_DATE_ORDER_MONTH
						  : CATALOG_DATE_ORDER_NONE;
}

/* Whether text begins with a date that has a year of four digits behind two other numbers. */
static bool is_date(const char *text)
{
	for (int part = 0; part < 2; part++) {
		size_t len = !isdigit((unsigned char)text[0])  ? 0
			     : isdigit((unsigned char)text[1]) ? 2
							       : 1;

		if (len == 0 || (text[len] != '/' && text[len] != '-'))
			return false;
		text += len + 1;
	}
	return strspn(text, "0123456789") == 4;
}

/* A text of the file, as far as it may be a date. */
struct text {
	char bytes[CATALOG_READER_DATES_BYTES];
	size_t len;
	bool is_open;
};

/* Take the next byte.  Returns whether text is whole, and may be a date. */
static bool take(struct text *text, char byte)
{
	if (byte == '"' || byte == '\'' || byte == '<' || byte == '>') {
		bool is_whole = text->is_open && text->len > 0;

		text->bytes[text->len] = '\0';
		text->len = 0;
		text->is_open = byte != '<';
		return is_whole;
	}
	if (!text->is_open || byte == '\\') /* PHP writes "03\/04\/2019" */
		return false;
	text->is_open = (text->len > 0 || isdigit((unsigned char)byte)) &&
			text->len + 1 < sizeof text->bytes;
	if (text->is_open)
		text->bytes[text->len++] = byte;
	else
		text->len = 0;
	return false;
}

/* How many bytes take() has nothing to do with, at least: no text that begins with a digit, or with
 * an escape, opens in them. */
static size_t idle_bytes(const struct text *text, const char *bytes, size_t len)
{
	size_t i = 0, first = CATALOG_SCAN_BYTES;

	while (!text->is_open && first == CATALOG_SCAN_BYTES && len - i > CATALOG_SCAN_BYTES) {
		catalog_scan_sixteen held = catalog_scan_load(bytes + i);
		catalog_scan_sixteen next = catalog_scan_load(bytes + i + 1);

		first = catalog_scan_first(
			(catalog_scan_sixteen)(((held == '"') | (held == '\'') | (held == '>')) &
					       ((next - '0' < 10) | (next == '\\'))));
		i += first;
	}
	return i;
}

int catalog_reader_dates_look(struct catalog_reader_source *source,
			      struct catalog_reader_dates *ret_dates)
{
	char block[CATALOG_READER_SOURCE_BLOCK_BYTES];
	struct text text = {.len = 0};
	bool shows[CATALOG_DATE_ORDER_NONE + 1] = {false};
	size_t len = 1;
	int r = catalog_reader_source_rewind(source);

	while (r == 0 && len > 0) {
		r = catalog_reader_source_read(source, block, &len);
		for (size_t i = 0; r == 0 && i < len; i++) {
			i += idle_bytes(&text, block + i, len - i);
			if (i < len && take(&text, block[i]) && is_date(text.bytes))
				shows[catalog_date_order(text.bytes)] = true;
		}
	}
	*ret_dates = (struct catalog_reader_dates){.order = CATALOG_DATE_ORDER_UNCLEAR};
	if (shows[CATALOG_DATE_ORDER_DAY] != shows[CATALOG_DATE_ORDER_MONTH])
		ret_dates->order = shows[CATALOG_DATE_ORDER_DAY] ? CATALOG_DATE_ORDER_DAY
								 : CATALOG_DATE_ORDER_MONTH;
	return r;
}

int catalog_reader_dates_settle(struct catalog_reader_dates *dates,
				struct catalog_reader_build *build)
{
	int r = 0;

	if (dates->order == CATALOG_DATE_ORDER_NONE)
		return 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(build->original); i++) {
		const char *path;
		const char *text = catalog_value_text(catalog_value_at(build->original, i, &path));
		const char *name = strrchr(path, '/');
		char date[CATALOG_DATE_BYTES_MAX + 1];

		if (text == NULL || name == NULL ||
		    (strcmp(name, "/issued") != 0 && strcmp(name, "/modified") != 0) ||
		    !is_date(text) || catalog_date_order(text) != CATALOG_DATE_ORDER_UNCLEAR ||
		    catalog_exact_find(build->listing, path) != NULL)
			continue;
		if (catalog_date_repair_ordered(text, dates->order, date) == 0)
			r = catalog_exact_put(build->listing, path, date);
		else if (dates->unclear++ == 0)
			snprintf(dates->example, sizeof dates->example, "%s", text);
	}
	return r;
}
