/* Each listing is serialised with its sets sorted, and the bytes are compared.  The output is never
 * parsed, so a list is just its elements between markers.
 *
 * "original" maps paths to the source values that were repaired.  Paths contain list indexes
 * ("/distribution/2/issued"); these are removed, and the map is treated as a set of paths with
 * values.
 *
 * Texts are written in canonical form (catalog/ledger/publish/canonical.h).  Entries of "original"
 * that add nothing to the listing are omitted.  Its notations of dates and numbers are written
 * last, so that they can be compared separately.
 *
 * Volatile portal fields in "extra", such as the publisher's dataset count, are ignored.
 *
 * If a source gives several values for a single-valued property, the listing has the first and
 * "original" has them all.  Only the complete set is then compared, so their order does not
 * matter. */
#include "catalog/ledger/publish/equivalent.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/calendar.h"
#include "catalog/base/map.h"
#include "catalog/base/size.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/exact.h"
#include "catalog/ledger/publish/canonical.h"
#include "catalog/base/value.h"
#include "catalog/model/stored.h"
#include "catalog/model/translations.h"

#define ODRL       "http://www.w3.org/ns/odrl/2/"
#define PATH_BYTES 256 /* longer than any path in "original" */

struct writing {
	const struct catalog_value *original; /* by path; NULL: nothing was repaired */
	struct catalog_buffer out;
	char path[PATH_BYTES]; /* of the value that is written */
};

static int write_value(struct writing *w, const struct catalog_value *value, bool is_ordered);

/* Step into a child; *ret_len is for step_out(). */
static void step_into(struct writing *w, const char *name, size_t *ret_len)
{
	size_t len = *ret_len = strlen(w->path);

	if (len + 1 == sizeof w->path) /* a truncated path matches no key */
		return;
	memcpy(w->path + len, "/", 2);
	strncat(w->path + len, name, sizeof w->path - len - 2);
}

static void step_out(struct writing *w, size_t len)
{
	w->path[len] = '\0';
}

static int compare_spans(const void *a, const void *b)
{
	const struct catalog_span *x = a, *y = b;
	int r = memcmp(x->bytes, y->bytes, x->len < y->len ? x->len : y->len);

	return r != 0 ? r : (x->len > y->len) - (x->len < y->len);
}

/* Sort the count pieces in out from offset begin on.  Piece i ends at offset ends[i]. */
static int sort_pieces(struct catalog_buffer *out, size_t begin, const size_t *ends, size_t count)
{
	struct catalog_span *pieces = calloc(count, sizeof *pieces);
	struct catalog_buffer sorted = {0};
	int r = pieces == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		size_t from = i == 0 ? begin : ends[i - 1];

		pieces[i] = (struct catalog_span){out->bytes + from, ends[i] - from};
	}
	if (r == 0)
		qsort(pieces, count, sizeof *pieces, compare_spans);
	for (size_t i = 0; r == 0 && i < count; i++)
		r = catalog_buffer_append(&sorted, pieces[i].bytes, pieces[i].len);
	if (r == 0 && sorted.bytes != NULL && out->bytes != NULL) /* else all are empty */
		memcpy(out->bytes + begin, sorted.bytes, sorted.len);
	catalog_buffer_close(&sorted);
	free(pieces);
	return r;
}

/* Whether order is significant: true for coordinates and lists of them. */
static bool is_in_order(const struct catalog_value *list)
{
	enum catalog_value_type type = catalog_value_type(catalog_value_first(list));

	return type == CATALOG_VALUE_INT || type == CATALOG_VALUE_DOUBLE ||
	       type == CATALOG_VALUE_LIST;
}

static int write_list(struct writing *w, const struct catalog_value *list, bool is_ordered)
{
	size_t count = catalog_value_count(list), begin = w->out.len, len, *ends;
	char place[24];
	int r = 0;

	if (count == 0)
		return 0;
	ends = calloc(count, sizeof *ends);
	if (ends == NULL)
		return -ENOMEM;
	for (size_t i = 0; r == 0 && i < count; i++) {
		(void)snprintf(place, sizeof place, "%zu", i); /* it fits */
		step_into(w, place, &len);
		r = write_value(w, catalog_value_at(list, i, NULL), false);
		step_out(w, len);
		ends[i] = w->out.len;
	}
	if (r == 0 && !is_ordered && !is_in_order(list))
		r = sort_pieces(&w->out, begin, ends, count);
	free(ends);
	return r;
}

/* Write a path without its list indexes. */
static int write_path(const char *path, struct catalog_buffer *out)
{
	int r = 0;

	while (r == 0 && *path != '\0') {
		size_t len = strcspn(path + 1, "/") + 1,
		       digits = strspn(path + 1, "0123456789") + 1;

		if (len > 1 && digits == len)
			r = catalog_buffer_append(out, "/", 1);
		else
			r = catalog_buffer_append(out, path, len);
		path += len;
	}
	return r == 0 ? catalog_buffer_append(out, "", 1) : r;
}

/* Write a delimited text, such as the keywords "rice, maize", as the set of its parts. */
static int write_parts(struct writing *w, const char *text)
{
	struct catalog_value *parts = catalog_value_new_list();
	int r = parts == NULL ? -ENOMEM : 0;

	while (r == 0 && *text != '\0') {
		size_t len = strcspn(text, ",;|\n"), begin = 0, end = len;

		while (begin < end && isspace((unsigned char)text[begin]))
			begin++;
		while (end > begin && isspace((unsigned char)text[end - 1]))
			end--;
		r = catalog_value_append(parts,
					 catalog_value_new_string_n(text + begin, end - begin));
		text += len + (text[len] != '\0');
	}
	if (r == 0)
		r = write_list(w, parts, false);
	catalog_value_free(parts);
	return r;
}

static bool is_taken_apart(const char *path)
{
	static const char *const lists[] = {"/keyword", "/theme", "/language"};

	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
		if (strncmp(path, lists[i], strlen(lists[i])) == 0)
			return true;
	return false;
}

/* An empty buffer may have a NULL pointer. */
static bool are_equal(const struct catalog_buffer *a, const struct catalog_buffer *b)
{
	return a->len == b->len &&
	       (a->bytes == NULL || b->bytes == NULL || memcmp(a->bytes, b->bytes, a->len) == 0);
}

/* Determine whether an original value is redundant: empty, or another spelling of the listing's
 * value. */
static int is_idle(const struct catalog_value *listing, const char *path,
		   const struct catalog_value *was, bool *ret_idle)
{
	const char *text = catalog_value_text(was);
	const char *now = catalog_value_text(catalog_exact_find(listing, path));
	struct catalog_buffer a = {0}, b = {0};
	int r = 0;

	if (text != NULL && now != NULL)
		r = catalog_canonical_write(text, &a);
	if (r == 0 && text != NULL && now != NULL)
		r = catalog_canonical_write(now, &b);
	*ret_idle = text != NULL && (*text == '\0' || (now != NULL && are_equal(&a, &b)));
	catalog_buffer_close(&a);
	catalog_buffer_close(&b);
	return r;
}

/* The reader has chosen the order of day and month, so any order counts here. */
static bool is_date_notation(const char *text, const char *date)
{
	char read[CATALOG_DATE_BYTES_MAX + 1], converted[CATALOG_DATE_BYTES_MAX + 1];

	for (enum catalog_date_order order = CATALOG_DATE_ORDER_DAY;
	     order <= CATALOG_DATE_ORDER_YEAR; order++) {
		const char *iso = catalog_date_check(text) == 0                         ? text
				  : catalog_date_repair_ordered(text, order, read) == 0 ? read
											: NULL;

		if (iso != NULL &&
		    (strcmp(iso, date) == 0 || (catalog_calendar_published(iso, converted) == 0 &&
						strcmp(converted, date) == 0)))
			return true;
	}
	return false;
}

bool catalog_equivalent_is_notation(const struct catalog_value *listing, const char *path,
				    const struct catalog_value *was)
{
	const struct catalog_value *now = catalog_exact_find(listing, path);
	const char *text = catalog_value_text(was);
	int64_t number;
	bool is_changed;

	if (text == NULL || now == NULL)
		return false;
	if (catalog_value_type(now) == CATALOG_VALUE_INT)
		return catalog_size_read(text, &number, &is_changed) == 0 &&
		       number == catalog_value_int(now);
	if (catalog_value_type(now) == CATALOG_VALUE_LIST && catalog_value_count(now) == 1)
		now = catalog_value_first(now);
	if (catalog_value_text(now) != NULL)
		return is_date_notation(text, catalog_value_text(now));
	/* A single date has become a period. */
	return is_date_notation(text, catalog_value_get_text(now, "start")) &&
	       is_date_notation(text, catalog_value_get_text(now, "end"));
}

/* Write either the notations in "original", or the rest of it. */
static int write_original(struct writing *w, const struct catalog_value *original,
			  const struct catalog_value *listing, bool are_notations)
{
	size_t count = catalog_value_count(original), begin = w->out.len, *ends;
	const char *path = NULL;
	bool idle = false;
	int r = 0;

	if (original == NULL || (catalog_value_type(original) == CATALOG_VALUE_MAP && count == 0))
		return 0;
	if (catalog_value_type(original) != CATALOG_VALUE_MAP)
		return are_notations ? 0 : write_value(w, original, false);
	ends = calloc(count, sizeof *ends);
	if (ends == NULL)
		return -ENOMEM;
	for (size_t i = 0; r == 0 && i < count; i++) {
		const struct catalog_value *was = catalog_value_at(original, i, &path);

		r = is_idle(listing, path, was, &idle);
		idle = idle || catalog_equivalent_is_notation(listing, path, was) != are_notations;
		if (r == 0 && !idle)
			r = write_path(path, &w->out);
		if (r == 0 && !idle)
			r = is_taken_apart(path) && catalog_value_text(was) != NULL
				    ? write_parts(w, catalog_value_text(was))
				    : write_value(w, was, false);
		ends[i] = w->out.len;
	}
	if (r == 0)
		r = sort_pieces(&w->out, begin, ends, count);
	free(ends);
	return r;
}

/* Whether a property was chosen from several values in the source. */
static bool is_chosen(const struct writing *w, const struct catalog_value *value)
{
	const struct catalog_value *all = catalog_value_get(w->original, w->path);

	/* A list holds them all, and so does a map from languages to lists. */
	return catalog_value_type(all) == CATALOG_VALUE_LIST && catalog_value_count(all) > 1 &&
	       catalog_value_type(value) != CATALOG_VALUE_LIST &&
	       (catalog_value_count(value) == 0 ||
		catalog_value_type(catalog_value_first(value)) != CATALOG_VALUE_LIST);
}

/* Whether a member of "extra" is irrelevant to the dataset: it is empty or describes the portal,
 * like the counters and revisions of CKAN, its extensions (harvest, archiver, qa), udata and
 * OpenDataSoft. */
static bool says_nothing(const struct writing *w, const char *key,
			 const struct catalog_value *value)
{
	static const char *const names[] = {"revision_id", "revision_timestamp",
					    "cache_last_updated", "harvest_object_id"};
	/* Significant if they are strings: the position of a contact, the quality of the data. */
	static const char *const counters[] = {
		"position",     "package_count", "num_followers", "tracking_summary", "metrics",
		"quality",      "internal",      "harvest",       "archiver",         "qa",
		"records_count"};

	if (strstr(w->path, "/extra") == NULL)
		return false;
	/* The original is compared, and its hash changes even with trivial differences. */
	if (strcmp(key, CATALOG_TRANSLATIONS_HASH_KEY) == 0)
		return strstr(w->path, CATALOG_TRANSLATIONS_KEY) != NULL;
	if (catalog_value_count(value) == 0 && (catalog_value_type(value) == CATALOG_VALUE_LIST ||
						catalog_value_type(value) == CATALOG_VALUE_MAP))
		return true;
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strcmp(key, names[i]) == 0)
			return true;
	for (size_t i = 0; i < sizeof counters / sizeof *counters; i++)
		if (strcmp(key, counters[i]) == 0)
			return catalog_value_type(value) != CATALOG_VALUE_STRING;
	return strncmp(key, "check:", 6) == 0 || strncmp(key, "analysis:", 9) == 0;
}

static int write_map(struct writing *w, const struct catalog_value *map)
{
	const char *key = NULL;
	size_t len;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(map); i++) {
		const struct catalog_value *child = catalog_value_at(map, i, &key);

		if (says_nothing(w, key, child))
			continue;
		step_into(w, key, &len);
		r = catalog_buffer_append(&w->out, key, strlen(key) + 1);
		if (r == 0 && !is_chosen(w, child))
			r = write_value(w, child, strcmp(key, "@list") == 0);
		step_out(w, len);
	}
	return r;
}

static int write_value(struct writing *w, const struct catalog_value *value, bool is_ordered)
{
	bool is_list = catalog_value_type(value) == CATALOG_VALUE_LIST;
	int r;

	if (catalog_value_type(value) == CATALOG_VALUE_STRING) {
		/* 0xc1 occurs in neither MessagePack headers nor UTF-8. */
		r = catalog_buffer_append(&w->out, "\xc1\"", 2);
		if (r == 0)
			r = catalog_canonical_write(catalog_value_text(value), &w->out);
		return r == 0 ? catalog_buffer_append(&w->out, "", 1) : r;
	}
	if (!is_list && catalog_value_type(value) != CATALOG_VALUE_MAP)
		return catalog_value_encode(value, &w->out);
	r = catalog_buffer_append(&w->out, is_list ? "\xc1[" : "\xc1{", 2);
	if (r == 0)
		r = is_list ? write_list(w, value, is_ordered) : write_map(w, value);
	return r == 0 ? catalog_buffer_append(&w->out, "\xc1]", 2) : r;
}

int catalog_equivalent_member(const char *path, const char *key, const struct catalog_value *value,
			      struct catalog_buffer *out)
{
	struct writing w = {.out = *out};
	int r;

	memcpy(w.path, path, strnlen(path, sizeof w.path - 1));
	if (says_nothing(&w, key, value))
		return 0;
	r = write_value(&w, value, strcmp(key, "@list") == 0);
	*out = w.out;
	return r;
}

/* The purposes that a rule bans with an operator; NULL if it is any other rule. */
static const struct catalog_value *purposes_of(const struct catalog_value *rule,
					       const char *comparison)
{
	const struct catalog_value *limit = catalog_value_get(rule, ODRL "constraint");
	const char *const expected[][2] = {
		{catalog_value_get_text(catalog_value_get(rule, ODRL "action"), "@id"), ODRL "use"},
		{catalog_value_get_text(catalog_value_get(limit, ODRL "leftOperand"), "@id"),
		 ODRL "purpose"},
		{catalog_value_get_text(catalog_value_get(limit, ODRL "operator"), "@id"),
		 comparison}};

	for (size_t i = 0; i < sizeof expected / sizeof *expected; i++)
		if (strcmp(expected[i][0], expected[i][1]) != 0)
			return NULL;
	return catalog_value_count(rule) == 2 && catalog_value_count(limit) == 3
		       ? catalog_value_get(limit, ODRL "rightOperand")
		       : NULL;
}

/* The position of the guard among a policy's prohibitions, or 0. */
static size_t find_guard(const struct catalog_value *policy)
{
	const struct catalog_value *rules = catalog_value_get(policy, ODRL "prohibition");

	for (size_t i = 1;
	     catalog_value_type(rules) == CATALOG_VALUE_LIST && i < catalog_value_count(rules);
	     i++) {
		const struct catalog_value *repeated =
			purposes_of(catalog_value_at(rules, i, NULL), ODRL "hasPart");

		if (catalog_value_count(repeated) == 1 &&
		    catalog_values_contain(
			    purposes_of(catalog_value_at(rules, i - 1, NULL), ODRL "isAnyOf"),
			    catalog_value_first(repeated)))
			return i;
	}
	return 0;
}

/* A single rule is stored without its list. */
static void remove_rule(int *error, struct catalog_value *policy, size_t position)
{
	const struct catalog_value *rules = catalog_value_get(policy, ODRL "prohibition");
	struct catalog_value *rest = catalog_value_new_list();

	for (size_t i = 0; i < catalog_value_count(rules); i++)
		if (i != position)
			catalog_map_push(error, rest,
					 catalog_value_clone(catalog_value_at(rules, i, NULL)));
	catalog_map_put(error, policy, ODRL "prohibition",
			catalog_value_clone(
				catalog_value_count(rest) == 1 ? catalog_value_first(rest) : rest));
	catalog_value_free(rest);
}

struct catalog_value *catalog_equivalent_without_guard(int *error,
						       const struct catalog_value *policies)
{
	struct catalog_value *result;
	bool has_guard = false;

	for (size_t i = 0; i < catalog_value_count(policies); i++)
		has_guard |= find_guard(catalog_value_at(policies, i, NULL)) != 0;
	if (!has_guard)
		return NULL;
	result = catalog_value_new_list();
	for (size_t i = 0; i < catalog_value_count(policies); i++) {
		struct catalog_value *policy =
			catalog_value_clone(catalog_value_at(policies, i, NULL));

		if (find_guard(policy) != 0)
			remove_rule(error, policy, find_guard(policy));
		catalog_map_push(error, result, policy);
	}
	return result;
}

/* Serialise a listing with its sets sorted; the caller closes ret_out.  The notations begin at
 * *ret_len.  Returns 0, -EBADMSG if it is not a listing, -ENOMEM. */
static int write_sorted(struct catalog_span bytes, struct catalog_buffer *ret_out, size_t *ret_len)
{
	struct catalog_value *listing = NULL, *original = NULL, *policies;
	struct writing w = {0};
	int r = catalog_value_decode(bytes, &listing);

	if (r == 0 && catalog_value_type(listing) != CATALOG_VALUE_MAP)
		r = -EBADMSG;
	if (r == 0 && (policies = catalog_equivalent_without_guard(
			       &r, catalog_value_get(listing, "policy"))) != NULL)
		catalog_map_put(&r, listing, "policy", policies);
	if (r == 0) {
		original = catalog_value_take(listing, "original");
		w.original = original;
		r = write_map(&w, listing);
		w.original = NULL;
	}
	if (r == 0)
		r = write_original(&w, original, listing, false);
	*ret_len = w.out.len;
	if (r == 0)
		r = write_original(&w, original, listing, true);
	catalog_value_free(original);
	catalog_value_free(listing);
	*ret_out = w.out;
	return r == 0 || r == -ENOMEM ? r : -EBADMSG;
}

/* Returns 1, 0 or -ENOMEM. */
static int is_valid(struct catalog_span bytes, struct catalog_buffer *room)
{
	const struct catalog_value *listing;
	int r = catalog_stored_read(bytes, CATALOG_LISTING_KNOWN_KEYS, NULL, room, &listing);

	return r == -ENOMEM ? r : r == 0;
}

int catalog_equivalent_compare(struct catalog_span a, struct catalog_span b,
			       enum catalog_equivalence *ret_equivalence)
{
	struct catalog_buffer x = {0}, y = {0};
	size_t x_len = 0, y_len = 0;
	int r;

	*ret_equivalence = CATALOG_EQUIVALENT_FULLY;
	if (a.len == b.len && (a.len == 0 || memcmp(a.bytes, b.bytes, a.len) == 0))
		return 0;
	r = write_sorted(a, &x, &x_len);
	if (r == 0)
		r = write_sorted(b, &y, &y_len);
	if (!are_equal(&x, &y))
		*ret_equivalence = CATALOG_EQUIVALENT_RENOTATED;
	x.len = x_len;
	y.len = y_len;
	if (r != 0 || !are_equal(&x, &y)) {
		*ret_equivalence = CATALOG_EQUIVALENT_NOT;
	} else { /* an ignored value can be invalid, and its correction must be signed */
		int first = is_valid(a, &x), second = is_valid(b, &y);

		r = first < 0 || second < 0 ? -ENOMEM : 0;
		if (first != second)
			*ret_equivalence = CATALOG_EQUIVALENT_NOT;
	}
	catalog_buffer_close(&x);
	catalog_buffer_close(&y);
	return r == -EBADMSG ? 0 : r;
}

int catalog_equivalent_listing(struct catalog_span a, struct catalog_span b, bool *ret_same)
{
	enum catalog_equivalence equivalence;
	int r = catalog_equivalent_compare(a, b, &equivalence);

	*ret_same = equivalence != CATALOG_EQUIVALENT_NOT;
	return r;
}
