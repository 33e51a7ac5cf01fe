#include "catalog/reader/json/records.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/text.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/json/json.h"
#include "catalog/reader/json/repair.h"

struct reading {
	const struct catalog_reader_records *records;
	struct catalog_reader_sink *sink;
	bool is_in_array;
	bool has_next, has_found; /* by the members of the outer object */
	uint64_t total;
};

static int reject(struct catalog_reader_sink *sink, const struct catalog_reader_place *place,
		  const struct catalog_json_error *error)
{
	char found[300];

	/* The line within the file: the record's own first line is its line 1. */
	snprintf(found, sizeof found, "an error at line %llu, column %zu (%s)",
		 (unsigned long long)place->line + error->line - 1, error->column, error->text);
	return catalog_reader_sink_reject(sink, place, found, "valid JSON (RFC 8259)");
}

static int each_record(void *arg, const struct catalog_reader_json_item *item)
{
	struct reading *reading = arg;
	struct catalog_reader_place place = {.line = item->line, .is_outer = !reading->is_in_array};
	struct catalog_value *record = NULL;
	struct catalog_json_error error;
	int r;

	if (item->is_too_big)
		return catalog_reader_sink_reject(reading->sink, &place,
						  "a record that is too large",
						  "a record of at most 8 MiB");
	r = catalog_reader_repair_read(item->text, &record, &error);
	if (r == -EBADMSG)
		return reject(reading->sink, &place, &error);
	if (r == -E2BIG)
		return catalog_reader_sink_reject(reading->sink, &place,
						  "JSON that is nested too deeply",
						  "at most 24 levels of nesting");
	if (r != 0)
		return r;
	if (catalog_value_type(record) != CATALOG_VALUE_MAP)
		r = catalog_reader_sink_reject(reading->sink, &place,
					       "a value that is not an object",
					       "one object, {...}, for each dataset");
	else if (reading->records->record != NULL)
		r = reading->records->record(reading->records->arg, record, &place);
	catalog_value_free(record);
	return r;
}

/* Members that name the next page, flags of a truncated list, totals, and objects that group them.
 */
#define NEXT_KEYS  "next next_page nextPage nextStart next_cursor nextPageToken @odata.nextLink"
#define FLAG_KEYS  "exceededTransferLimit has_more hasMore truncated"
#define TOTAL_KEYS "count total found totalItems @odata.count"
#define GROUP_KEYS "links _links properties meta pagination paging view"

bool catalog_reader_records_is_truncated(const char *key, const struct catalog_value *value)
{
	return value != NULL && catalog_value_type(value) == CATALOG_VALUE_BOOL &&
	       catalog_value_bool(value) && catalog_one_of_words(key, FLAG_KEYS);
}

/* Whether a key is one of the words, ignoring a prefix such as "hydra:". */
static bool is_one_of(const char *key, const char *words)
{
	const char *colon = strrchr(key, ':');

	return catalog_one_of_words(colon != NULL ? colon + 1 : key, words);
}

/* A positive whole number, which may be written as a string; else 0. */
static uint64_t number_of(const struct catalog_value *value)
{
	char room[32];

	return catalog_text_number(catalog_reader_build_text(value, room));
}

/* Whether a member beside the records names the next page, by a link, a number or a flag. */
static bool names_next(const char *key, const struct catalog_value *value)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	const char *text = catalog_value_text(is_map ? catalog_value_get(value, "href") : value);

	if (is_one_of(key, NEXT_KEYS))
		return (text != NULL && *text != '\0') || number_of(value) > 0;
	for (size_t i = 0; is_one_of(key, GROUP_KEYS) && i < catalog_value_count(value); i++) {
		const char *inner = "";
		const struct catalog_value *child = catalog_value_at(value, i, is_map ? &inner : NULL);

		if (names_next(inner, child) ||
		    strcmp(catalog_value_get_text(child, "rel"), "next") == 0)
			return true;
	}
	return catalog_reader_records_is_truncated(key, value);
}

/* Take a total that the scanner does not report.  What a search found is less than all there is. */
static void take_total(struct reading *reading, const char *key, const struct catalog_value *value)
{
	bool is_found = strcmp(key, "found") == 0;
	uint64_t total = is_one_of(key, TOTAL_KEYS)    ? number_of(value)
			 : strcmp(key, "pagination") == 0 ? number_of(catalog_value_get(value, "total"))
							  : 0;

	if (is_found || (!reading->has_found && total > reading->total))
		reading->total = total;
	reading->has_found |= is_found;
}

bool catalog_reader_records_has_more(const struct catalog_value *response)
{
	bool is_map = catalog_value_type(response) == CATALOG_VALUE_MAP;

	for (size_t i = 0; is_map && i < catalog_value_count(response); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(response, i, &key);

		if (names_next(key, value))
			return true;
	}
	return false;
}

static int each_member(void *arg, const char *key, const struct catalog_reader_json_item *item)
{
	struct reading *reading = arg;
	struct catalog_value *value = NULL;
	int r;

	if (item->is_too_big ||
	    (reading->records->member == NULL &&
	     !is_one_of(key, NEXT_KEYS " " FLAG_KEYS " " TOTAL_KEYS " " GROUP_KEYS)))
		return 0;
	r = catalog_reader_repair_read(item->text, &value, NULL);
	if (r == -EBADMSG || r == -E2BIG)
		return 0; /* it only helps with the records, and they speak for themselves */
	if (r != 0)
		return r;
	reading->has_next |= names_next(key, value);
	take_total(reading, key, value);
	if (reading->records->member != NULL)
		r = reading->records->member(reading->records->arg, key, value);
	catalog_value_free(value);
	return r;
}

static int each_array(void *arg, const char *path)
{
	struct reading *reading = arg;

	(void)path;
	reading->is_in_array = true;
	return 0;
}

static int found_total(void *arg, uint64_t total)
{
	struct reading *reading = arg;

	return catalog_reader_sink_total(reading->sink, total);
}

int catalog_reader_records_read(struct catalog_reader_source *source,
				struct catalog_reader_sink *sink,
				const struct catalog_reader_records *records,
				struct catalog_reader_error *ret_error)
{
	struct reading reading = {.records = records, .sink = sink};
	const struct catalog_reader_json_found found = {.record = each_record,
							.member = each_member,
							.array = each_array,
							.total = found_total,
							.arg = &reading,
							.has_parts = true};
	int r = catalog_reader_json_scan(source, &found, ret_error);

	/* Without a list, the outer object is a record, and its members are not about pages. */
	if (r == 0 && reading.is_in_array && reading.has_next)
		r = catalog_reader_sink_next(sink, "");
	if (r == 0 && reading.is_in_array && reading.total > 0)
		r = catalog_reader_sink_total(sink, reading.total);
	return r;
}
