/* The tables of a statistics office: what PxWeb lists, in both versions of its API, and Denmark's
 * StatBank. */
#include "catalog/reader/json/terms.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/date.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define DIGITS       "0123456789"

/* "2008Q1", and "2008K1" of the Nordic offices; "2022M05"; "2022U17" is a week, of which the year
 * is enough. */
static struct catalog_value *make_time(struct catalog_reader_terms *terms,
				       const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	char date[CATALOG_DATE_BYTES_MAX + 1];

	(void)terms;
	if (text == NULL || strspn(text, DIGITS) != 4 || strchr("MKU", text[4]) == NULL ||
	    text[4] == '\0')
		return catalog_value_clone(value);
	if (text[4] == 'M')
		(void)snprintf(date, sizeof date, "%.4s-%.2s", text, text + 5); /* it fits */
	else if (text[4] == 'K')
		(void)snprintf(date, sizeof date, "%.4sQ%.1s", text, text + 5); /* likewise */
	else
		(void)snprintf(date, sizeof date, "%.4s", text);
	return catalog_value_new_string(date);
}

static const struct catalog_reader_terms_row link_rows[] = {
	{"href", "accessURL", NULL},
	{"rel", NULL, NULL},
	{"hreflang", NULL, NULL},
};
CATALOG_READER_TERMS_NODE(make_link, link_rows)

static const struct catalog_reader_terms_row rows[] = {
	{"id", "identifier", NULL},
	{"label", "title", NULL},
	{"text", "title", NULL},
	{"description", "description", NULL},
	{"updated", "modified", NULL},
	{"source", "publisher.name", NULL},
	{"firstPeriod", "temporal.startDate", make_time},
	{"lastPeriod", "temporal.endDate", make_time},
	{"latestPeriod", "temporal.endDate", make_time},
	{"timeUnit", "accrualPeriodicity", NULL},
	{"paths.label", "theme", NULL},
	{"data", "distribution", make_link},
	{"type", NULL, NULL},
	{"links", NULL, NULL},
	{"paths", NULL, NULL},
	{"sortCode", NULL, NULL},
	{"category", NULL, NULL},
	{"active", NULL, NULL},
};

/* Pass over the menus, and keep the link to the data. */
static int prepare(struct catalog_reader_terms *terms, struct catalog_value **record)
{
	const struct catalog_value *links = catalog_value_get(*record, "links");
	const char *type = catalog_reader_terms_text(*record, "type");

	(void)terms;
	if (type[0] != '\0' && strcmp(type, "t") != 0 && strcasecmp(type, "table") != 0)
		return 1;
	for (size_t i = 0; i < catalog_value_count(links); i++) {
		const struct catalog_value *link = catalog_value_at(links, i, NULL);

		if (strcmp(catalog_reader_terms_text(link, "rel"), "data") == 0)
			return catalog_value_set(*record, "data", catalog_value_clone(link));
	}
	return 0;
}

int catalog_reader_pxweb_read(struct catalog_reader_source *source,
			      const struct catalog_reader_options *options,
			      struct catalog_reader_sink *sink,
			      struct catalog_reader_error *ret_error)
{
	static const struct catalog_reader_terms_format format = {rows, COUNT(rows), prepare};

	return catalog_reader_terms_read(source, options, &format, sink, ret_error);
}
