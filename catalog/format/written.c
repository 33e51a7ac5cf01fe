#include "catalog/format/written.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/format/build/build.h"
#include "catalog/format/text/interval.h"
#include "catalog/format/text/relative.h"
#include "catalog/format/text/text.h"
#include "catalog/model/exact.h"
#include "catalog/vocabulary/placeholder.h"

bool catalog_written_applies(const char *path)
{
	const char *last = strrchr(path, '/');

	if (last == NULL || last == path)
		return catalog_one_of_words(path, "/language /issued /modified");
	if (strncmp(path, "/temporal/", strlen("/temporal/")) == 0)
		return catalog_one_of_words(last, "/start /end");
	return strncmp(path, "/distribution/", strlen("/distribution/")) == 0 &&
	       strcmp(last, "/byteSize") == 0;
}

/* The text of a whole period is kept under its start, even if it was converted to only an end. */
static bool is_open_period(const char *path, const char *text)
{
	char start[CATALOG_DATE_BYTES_MAX + 1], end[CATALOG_DATE_BYTES_MAX + 1];
	bool changed = false;

	return strcmp(strrchr(path, '/'), "/start") == 0 &&
	       catalog_reader_interval_read(text, start, end, &changed) == 0 && start[0] == '\0';
}

const char *catalog_written_text(const struct catalog_value *listing, const char *path,
				 char room[CATALOG_WRITTEN_BYTES])
{
	const struct catalog_value *was =
		catalog_value_get(catalog_value_get(listing, "original"), path);
	size_t len = 0;

	room[0] = '\0';
	if (was == NULL || !catalog_written_applies(path) ||
	    catalog_exact_find(listing, path) != NULL)
		return room;
	for (size_t i = 0; i < catalog_reader_build_count(was); i++) {
		char number[32];
		const char *text =
			catalog_reader_build_text(catalog_reader_build_at(was, i), number);
		size_t fits;

		if (text == NULL || text[strspn(text, " \t\r\n")] == '\0' ||
		    catalog_placeholder_is(text, strlen(text)) ||
		    catalog_reader_relative_is_local(text) || is_open_period(path, text))
			continue;
		fits = catalog_reader_text_cut(text, strlen(text),
					       CATALOG_WRITTEN_BYTES - sizeof "; …" - len);
		len += (size_t)snprintf(room + len, CATALOG_WRITTEN_BYTES - len, "%s%.*s%s",
					len > 0 ? "; " : "", (int)fits, text,
					text[fits] != '\0' ? "…" : "");
		if (text[fits] != '\0' || len + sizeof "; …" >= CATALOG_WRITTEN_BYTES)
			break;
	}
	return room;
}

const char *catalog_written_member(const struct catalog_value *listing, const char *list, size_t n,
				   const char *member, char room[CATALOG_WRITTEN_BYTES])
{
	char path[80];

	(void)snprintf(path, sizeof path, "/%s/%zu/%s", list, n, member); /* it fits */
	return catalog_written_text(listing, path, room);
}
