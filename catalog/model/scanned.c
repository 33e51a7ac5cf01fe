#include "catalog/model/scanned.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/listing.h"
#include "catalog/model/translations.h"

#define ALGORITHM_BYTES 80 /* enough for the IRIs of SPDX */

static const struct {
	const char *name;
	size_t digits;
} algorithms[] = {
	[CATALOG_SCANNED_MD5] = {"md5", 32},
	[CATALOG_SCANNED_SHA1] = {"sha1", 40},
	[CATALOG_SCANNED_SHA256] = {"sha256", 64},
	[CATALOG_SCANNED_SHA512] = {"sha512", 128},
};

/* --- reading ---------------------------------------------------------------------------------- */

static const struct catalog_value *extra_of(const struct catalog_value *file, const char *key)
{
	return catalog_value_get(catalog_value_get(file, "extra"), key);
}

static bool is_date(const char *text)
{
	return strnlen(text, CATALOG_SCANNED_DATE_BYTES) == CATALOG_SCANNED_DATE_BYTES - 1 &&
	       catalog_date_check(text) == 0;
}

static bool is_sha256(const char *text)
{
	return strnlen(text, CATALOG_SCANNED_SHA256_BYTES) == CATALOG_SCANNED_SHA256_BYTES - 1 &&
	       text[strspn(text, "0123456789abcdef")] == '\0';
}

static bool is_measurement(const char *sha256, int64_t size)
{
	return size < 0 ? sha256[0] == '\0' : is_sha256(sha256);
}

/* Copy a text if it fits and has only allowed characters; it may become part of a code snippet. */
static void read_text(const struct catalog_value *map, const char *key, const char *allowed,
		      char *ret_text, size_t room)
{
	const char *text = catalog_value_get_text(map, key);
	size_t len = strspn(text, allowed);

	if (len < room && text[len] == '\0')
		memcpy(ret_text, text, len + 1);
}

static struct catalog_dialect read_dialect(const struct catalog_value *map)
{
	int64_t row = catalog_value_get_int(map, "header_row", 0);
	struct catalog_dialect dialect = {.header_row =
						  row > 0 && row <= INT32_MAX ? (uint32_t)row : 0};

	read_text(map, "delimiter", CATALOG_DIALECT_DELIMITERS, dialect.delimiter,
		  sizeof dialect.delimiter);
	read_text(map, "decimal", CATALOG_DIALECT_DECIMALS, dialect.decimal,
		  sizeof dialect.decimal);
	read_text(map, "encoding", CATALOG_DIALECT_ENCODING_CHARS, dialect.encoding,
		  sizeof dialect.encoding);
	return dialect;
}

static bool are_columns(const struct catalog_value *columns)
{
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		if (catalog_value_count(column) != 2 ||
		    catalog_value_text(catalog_value_get(column, "name")) == NULL ||
		    catalog_value_text(catalog_value_get(column, "type")) == NULL)
			return false;
	}
	return catalog_value_type(columns) == CATALOG_VALUE_LIST;
}

static bool names_as_added(const struct catalog_value *file, const char *name)
{
	return catalog_values_contain_text(
		catalog_value_get(extra_of(file, CATALOG_SCANNED_KEY), "added"), name);
}

const char *catalog_scanned_url(const struct catalog_value *distribution)
{
	const char *url = catalog_value_text(catalog_value_get(distribution, "downloadURL"));

	return url != NULL ? url : catalog_value_text(catalog_value_get(distribution, "accessURL"));
}

bool catalog_scanned_read(const struct catalog_value *distribution,
			  struct catalog_scanned *ret_scan)
{
	const struct catalog_value *record = extra_of(distribution, CATALOG_SCANNED_KEY);
	const struct catalog_value *schema = extra_of(distribution, "schema");
	const struct catalog_value *columns = catalog_value_get(schema, "fields");
	const char *date = catalog_value_get_text(record, "date");
	const char *sha256 = catalog_value_get_text(record, "sha256");
	int64_t size = catalog_value_get_int(record, "size", -1);
	int64_t rows = catalog_value_get_int(record, "rows", -1);

	if (!is_date(date) || !is_measurement(sha256, size))
		return false;
	*ret_scan = (struct catalog_scanned){.size = size < 0 ? -1 : size,
					     .rows = rows < 0 ? -1 : rows};
	memcpy(ret_scan->date, date, sizeof ret_scan->date);
	memcpy(ret_scan->sha256, sha256, strlen(sha256));
	ret_scan->dialect = read_dialect(catalog_value_get(record, "dialect"));
	if (names_as_added(distribution, "schema") && catalog_value_count(schema) == 1 &&
	    are_columns(columns))
		ret_scan->columns = columns;
	if (catalog_value_type(catalog_value_get(record, "table")) == CATALOG_VALUE_MAP)
		ret_scan->table = catalog_value_get(record, "table");
	return true;
}

const struct catalog_value *catalog_scanned_columns(const struct catalog_scanned *scan)
{
	const struct catalog_value *kept = catalog_value_get(scan->table, "fields");

	return scan->columns == NULL && are_columns(kept) ? kept : scan->columns;
}

/* A value that was edited after the scan belongs to the source, whatever the record says. */
static bool has_added_size(const struct catalog_value *file)
{
	struct catalog_scanned scan;

	return names_as_added(file, "byteSize") && catalog_scanned_read(file, &scan) &&
	       scan.size >= 0 && catalog_value_get_int(file, "byteSize", -1) == scan.size;
}

static bool has_added_checksum(const struct catalog_value *file)
{
	const struct catalog_value *checksum = catalog_value_get(file, "checksum");
	struct catalog_scanned scan;

	return names_as_added(file, "checksum") && catalog_scanned_read(file, &scan) &&
	       scan.size >= 0 &&
	       strcmp(catalog_value_get_text(checksum, "value"), scan.sha256) == 0;
}

int64_t catalog_scanned_source_size(const struct catalog_value *distribution)
{
	return has_added_size(distribution) ? -1
					    : catalog_value_get_int(distribution, "byteSize", -1);
}

bool catalog_scanned_any(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");

	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (extra_of(catalog_value_at(files, i, NULL), CATALOG_SCANNED_KEY) != NULL)
			return true;
	return false;
}

/* --- digests ---------------------------------------------------------------------------------- */

/* Whether the first len bytes of text name an algorithm, as "SHA-256" and SPDX's
 * "...#checksumAlgorithm_sha256" do. */
static bool names_algorithm(const char *text, size_t len, const char *name)
{
	char plain[ALGORITHM_BYTES];
	size_t count = 0, name_len = strlen(name);

	if (len >= sizeof plain)
		return false;
	for (size_t i = 0; i < len; i++)
		if (isalnum((unsigned char)text[i]))
			plain[count++] = (char)tolower((unsigned char)text[i]);
	return count >= name_len && memcmp(plain + count - name_len, name, name_len) == 0;
}

bool catalog_scanned_source_digest(const struct catalog_value *distribution,
				   struct catalog_scanned_digest *ret_digest)
{
	const struct catalog_value *checksum = catalog_value_get(distribution, "checksum");
	const char *name = catalog_value_get_text(checksum, "algorithm");
	const char *hex = catalog_value_get_text(checksum, "value"), *colon = strchr(hex, ':');
	size_t name_len = strlen(name), digits;
	struct catalog_scanned scan;

	if (colon != NULL) { /* CKAN's "md5:9e107d..." */
		name = hex;
		name_len = (size_t)(colon - hex);
		hex = colon + 1;
	}
	digits = strspn(hex, "0123456789abcdefABCDEF");
	if (hex[digits] != '\0' || has_added_checksum(distribution))
		return false;
	for (size_t i = 0; i < COUNT(algorithms); i++) {
		/* Shorter digests without a name are often ETags or revisions. */
		if (digits != algorithms[i].digits ||
		    (name_len == 0 ? i != CATALOG_SCANNED_SHA256
				   : !names_algorithm(name, name_len, algorithms[i].name)))
			continue;
		*ret_digest = (struct catalog_scanned_digest){
			.algorithm = (enum catalog_scanned_algorithm)i, .is_from_source = true};
		for (size_t k = 0; k < digits; k++)
			ret_digest->hex[k] = (char)tolower((unsigned char)hex[k]);
		if (catalog_scanned_read(distribution, &scan) &&
		    strcmp(scan.sha256, ret_digest->hex) == 0)
			memcpy(ret_digest->date, scan.date, sizeof scan.date);
		return true;
	}
	return false;
}

bool catalog_scanned_digest(const struct catalog_value *distribution,
			    struct catalog_scanned_digest *ret_digest)
{
	bool has_own = catalog_scanned_source_digest(distribution, ret_digest);
	struct catalog_scanned scan;

	if ((has_own && ret_digest->algorithm >= CATALOG_SCANNED_SHA256) ||
	    !catalog_scanned_read(distribution, &scan) || scan.size < 0)
		return has_own;
	*ret_digest = (struct catalog_scanned_digest){.algorithm = CATALOG_SCANNED_SHA256};
	memcpy(ret_digest->hex, scan.sha256, sizeof scan.sha256);
	memcpy(ret_digest->date, scan.date, sizeof scan.date);
	return true;
}

/* --- writing ---------------------------------------------------------------------------------- */

/* A child of a tree that the caller owns, without the const of the accessors. */
static struct catalog_value *own(const struct catalog_value *value)
{
	return (struct catalog_value *)(uintptr_t)value;
}

static int unset(struct catalog_value *map, const char *key)
{
	catalog_value_free(catalog_value_take(map, key));
	return catalog_value_get(map, key) == NULL ? 0 : -ENOMEM;
}

static int strip_file(struct catalog_value *file)
{
	struct catalog_value *extra = own(catalog_value_get(file, "extra"));
	struct catalog_scanned scan;
	int r = 0;

	if (catalog_value_get(extra, CATALOG_SCANNED_KEY) == NULL)
		return 0;
	if (has_added_size(file))
		r = unset(file, "byteSize");
	if (r == 0 && has_added_checksum(file))
		r = unset(file, "checksum");
	if (r == 0 && catalog_scanned_read(file, &scan) && scan.columns != NULL)
		r = unset(extra, "schema");
	if (r == 0)
		r = unset(extra, CATALOG_SCANNED_KEY);
	return r == 0 && catalog_value_count(extra) == 0 ? unset(file, "extra") : r;
}

int catalog_scanned_strip(struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++)
		r = strip_file(own(catalog_value_at(files, i, NULL)));
	return r;
}

/* Set a value that the source has not given, and name it in added. Takes value. */
static void add_value(int *error, struct catalog_value *map, const char *key,
		      struct catalog_value *value, struct catalog_value *added)
{
	if (catalog_value_get(map, key) != NULL) {
		catalog_value_free(value);
		return;
	}
	catalog_map_put(error, map, key, value);
	catalog_map_push(error, added, catalog_value_new_string(key));
}

static void add_dialect(struct catalog_value **record, const struct catalog_dialect *dialect)
{
	struct catalog_value *map = catalog_map_new();

	if (dialect->delimiter[0] != '\0')
		catalog_map_text(&map, "delimiter", dialect->delimiter);
	if (dialect->encoding[0] != '\0')
		catalog_map_text(&map, "encoding", dialect->encoding);
	if (dialect->decimal[0] != '\0')
		catalog_map_text(&map, "decimal", dialect->decimal);
	if (dialect->header_row > 0)
		catalog_map_count(&map, "header_row", dialect->header_row);
	if (map != NULL && catalog_value_count(map) == 0)
		catalog_map_drop(&map);
	else
		catalog_map_value(record, "dialect", map);
}

/* Copy the table of a scan. Its lists describe the columns, and are left out with them. */
static void add_table(struct catalog_value **record, const struct catalog_scanned *scan,
		      bool with_columns, bool has_schema)
{
	struct catalog_value *table = catalog_map_new();

	for (size_t i = 0; i < catalog_value_count(scan->table); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(scan->table, i, &key);

		if (catalog_value_type(value) != CATALOG_VALUE_LIST ||
		    (with_columns && strcmp(key, "fields") != 0))
			catalog_map_named(&table, key, catalog_value_clone(value));
	}
	if (with_columns && has_schema)
		catalog_map_value(&table, "fields",
				  catalog_value_clone(catalog_scanned_columns(scan)));
	catalog_map_value(record, "table", table);
}

static int add_file(struct catalog_value *file, const struct catalog_scanned *scan,
		    bool with_columns)
{
	struct catalog_value *record = catalog_map_new();
	struct catalog_value *added = catalog_value_new_list(), *extra;
	/* "field" has the columns in Argentina's data.json. */
	bool has_schema = extra_of(file, "schema") != NULL || extra_of(file, "field") != NULL;
	int r = 0;

	if (catalog_value_get(file, "extra") == NULL)
		catalog_map_put(&r, file, "extra", catalog_value_new_map());
	extra = own(catalog_value_get(file, "extra"));
	catalog_map_text(&record, "date", scan->date);
	if (scan->size >= 0) {
		struct catalog_value *checksum = catalog_map_new();

		catalog_map_text(&checksum, "algorithm", algorithms[CATALOG_SCANNED_SHA256].name);
		catalog_map_text(&checksum, "value", scan->sha256);
		add_value(&r, file, "byteSize", catalog_value_new_int(scan->size), added);
		add_value(&r, file, "checksum", checksum, added);
		catalog_map_text(&record, "sha256", scan->sha256);
		catalog_map_count(&record, "size", (uint64_t)scan->size);
	}
	if (with_columns && !has_schema)
		add_value(&r, extra, "schema",
			  catalog_map_of("fields",
					 catalog_value_clone(catalog_scanned_columns(scan))),
			  added);
	add_dialect(&record, &scan->dialect);
	if (scan->table != NULL)
		add_table(&record, scan, with_columns, has_schema);
	if (scan->rows >= 0)
		catalog_map_count(&record, "rows", (uint64_t)scan->rows);
	catalog_map_value(&record, "added", added);
	catalog_map_put(&r, extra, CATALOG_SCANNED_KEY, record);
	return r;
}

/* The encoded length of a part of a listing whose depth has been checked. */
static size_t length_of(const struct catalog_value *part)
{
	size_t len = 0;

	(void)catalog_value_measure(part, CATALOG_VALUE_DEPTH_MAX, &len); /* it is not too deep */
	return len;
}

/* Replace the results of a file, and take their length from *room. Returns 0, -ENOMEM, or -E2BIG
 * if they do not fit; the file then has none. */
static int fit_file(struct catalog_value *file, const struct catalog_scanned *scan,
		    bool with_columns, size_t *room)
{
	size_t available = *room + length_of(file);
	int r = strip_file(file);
	bool fits;

	if (r == 0)
		r = add_file(file, scan, with_columns);
	fits = length_of(file) <= available;
	if (r == 0 && !fits)
		r = strip_file(file);
	if (r != 0)
		return r;
	*room = available - length_of(file);
	return fits ? 0 : -E2BIG;
}

static bool takes_record(const struct catalog_value *file)
{
	const struct catalog_value *extra = catalog_value_get(file, "extra");

	return catalog_value_type(file) == CATALOG_VALUE_MAP &&
	       (extra == NULL || catalog_value_type(extra) == CATALOG_VALUE_MAP);
}

int catalog_scanned_add_all(struct catalog_value *listing, const struct catalog_scanned *scans,
			    size_t bytes_max, size_t *ret_omitted)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	size_t count = catalog_value_count(files), len = 0, room = 0;
	int r = 0;

	*ret_omitted = 0;
	if (catalog_value_measure(listing, CATALOG_LISTING_DEPTH_MAX, &len) == 0 && len < bytes_max)
		room = bytes_max - len;
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_value *file = own(catalog_value_at(files, i, NULL));

		if (scans[i].date[0] == '\0')
			continue;
		r = room > 0 && takes_record(file) ? fit_file(file, &scans[i], false, &room)
						   : -E2BIG;
		*ret_omitted += r == -E2BIG;
		r = r == -E2BIG ? 0 : r;
	}
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_value *file = own(catalog_value_at(files, i, NULL));

		if (catalog_value_count(catalog_scanned_columns(&scans[i])) == 0 ||
		    extra_of(file, CATALOG_SCANNED_KEY) == NULL)
			continue;
		r = fit_file(file, &scans[i], true, &room);
		if (r == -E2BIG)
			r = fit_file(file, &scans[i], false, &room);
	}
	return r;
}

static bool has_url(const struct catalog_value *file, const char *url)
{
	const char *own_url = catalog_scanned_url(file);

	return own_url != NULL && strcmp(own_url, url) == 0;
}

/* A copy of listing in which the files with url have scan, or no results if that is NULL. The
 * caller owns *ret_copy, also on failure. */
static int copy_with(const struct catalog_value *listing, const char *url,
		     const struct catalog_scanned *scan, bool keeps_dates,
		     struct catalog_value **ret_copy)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_scanned *scans = calloc(catalog_value_count(files) + 1, sizeof *scans);
	size_t omitted = 0;
	int r;

	*ret_copy = catalog_value_clone(listing);
	r = scans == NULL || *ret_copy == NULL ? -ENOMEM : -ENOENT;
	for (size_t i = 0; r != -ENOMEM && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		struct catalog_scanned old = {0};
		bool has_old = catalog_scanned_read(file, &old);

		if (!has_url(file, url)) {
			scans[i] = old;
			continue;
		}
		r = 0;
		if (scan != NULL)
			scans[i] = *scan;
		if (scan != NULL && has_old && keeps_dates)
			memcpy(scans[i].date, old.date, sizeof old.date);
	}
	if (r == 0)
		r = catalog_scanned_strip(*ret_copy);
	if (r == 0) /* translations give way when the listing is published */
		r = catalog_translations_strip(*ret_copy);
	if (r == 0)
		r = catalog_scanned_add_all(*ret_copy, scans, CATALOG_LISTING_BYTES_MAX, &omitted);
	free(scans);
	return r == 0 && omitted > 0 ? -E2BIG : r;
}

int catalog_scanned_apply(struct catalog_value *listing, const char *url,
			  const struct catalog_scanned *scan, bool *ret_changed)
{
	struct catalog_value *copy = NULL;
	int r;

	*ret_changed = false;
	if (scan != NULL && (!is_date(scan->date) || !is_measurement(scan->sha256, scan->size) ||
			     (scan->columns != NULL && !are_columns(scan->columns))))
		return -EINVAL;
	r = copy_with(listing, url, scan, true, &copy);
	if (r == 0 && !catalog_value_equal(catalog_value_get(copy, "distribution"),
					   catalog_value_get(listing, "distribution"))) {
		catalog_value_free(copy);
		r = copy_with(listing, url, scan, false, &copy);
		if (r == 0)
			r = catalog_value_set(listing, "distribution",
					      catalog_value_take(copy, "distribution"));
		*ret_changed = r == 0;
	}
	catalog_value_free(copy);
	return r;
}
