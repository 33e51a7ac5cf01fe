#include "node/source/derived.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/span.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/publish/canonical.h"
#include "catalog/model/scanned.h"
#include "catalog/model/stored.h"
#include "catalog/model/translations.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/sign_in.h"

bool node_derived_is_public_listing(const struct catalog_value *listing)
{
	return !catalog_sign_in_is_for_all(listing);
}

bool node_derived_is_public_file(const struct catalog_value *distribution)
{
	return !catalog_access_restricts_file(distribution) &&
	       !catalog_sign_in_is_for_file(distribution);
}

bool node_derived_is_attached(const struct catalog_value *distribution)
{
	struct catalog_attached file;

	return catalog_attached_parse(catalog_value_get_text(distribution, "downloadURL"), &file);
}

/* Write the URL and dates of a file as a map key. A detailed key also distinguishes distributions
 * that share these but differ in what the source says of them. */
static int write_key(const struct catalog_value *listing, const struct catalog_value *file,
		     bool is_detailed, struct catalog_buffer *key)
{
	const struct catalog_value *extra = catalog_value_get(file, "extra");
	const char *url = catalog_scanned_url(file);
	bool has_date = catalog_value_get(file, "issued") != NULL ||
			catalog_value_get(file, "modified") != NULL;
	const struct catalog_value *dated = has_date ? file : listing;
	const char *const texts[] = {url != NULL ? url : "",
				     catalog_value_get_text(dated, "issued"),
				     catalog_value_get_text(dated, "modified")};
	struct catalog_scanned_digest digest = {0};
	struct catalog_scanned scan = {0};
	int r = 0;

	key->len = 0;
	for (size_t i = 0; r == 0 && i < COUNT(texts); i++)
		if ((r = catalog_canonical_write(texts[i], key)) == 0)
			r = catalog_buffer_append(key, "\n", 1);
	if (r == 0 && is_detailed) {
		(void)catalog_scanned_source_digest(file, &digest); /* else it stays empty */
		(void)catalog_scanned_read(file, &scan);            /* likewise */
		r = catalog_buffer_print(
			key, "%" PRId64 " %s %d", catalog_scanned_source_size(file), digest.hex,
			scan.columns == NULL && (catalog_value_get(extra, "schema") != NULL ||
						 catalog_value_get(extra, "field") != NULL));
	}
	return r != 0 ? r : catalog_buffer_append(key, "", 1);
}

/* Map both keys of each scanned file to the position of the first file that has them. */
static int index_files(const struct catalog_value *listing, struct catalog_value *positions,
		       struct catalog_buffer *key)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_scanned scan;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		if (!catalog_scanned_read(file, &scan))
			continue;
		for (int is_detailed = 0; r == 0 && is_detailed < 2; is_detailed++)
			if ((r = write_key(listing, file, is_detailed, key)) == 0 &&
			    catalog_value_get(positions, (const char *)key->bytes) == NULL)
				r = catalog_value_set(positions, (const char *)key->bytes,
						      catalog_value_new_int((int64_t)i));
	}
	return r;
}

/* A source that starts or stops giving the measured size has not changed the file. */
static bool has_same_size(const struct catalog_value *file, const struct catalog_value *old,
			  const struct catalog_scanned *scan)
{
	int64_t size = catalog_scanned_source_size(file);
	int64_t old_size = catalog_scanned_source_size(old);

	return size == old_size || size == scan->size || (size < 0 && old_size == scan->size);
}

static bool has_other_checksum(const struct catalog_value *file, const struct catalog_value *old,
			       const struct catalog_scanned *scan)
{
	struct catalog_scanned_digest digest, old_digest;

	if (!catalog_scanned_source_digest(file, &digest) || strcmp(digest.hex, scan->sha256) == 0)
		return false;
	if (catalog_scanned_source_digest(old, &old_digest) &&
	    old_digest.algorithm == digest.algorithm)
		return strcmp(digest.hex, old_digest.hex) != 0;
	return digest.algorithm == CATALOG_SCANNED_SHA256;
}

/* Set *ret_scan to the results that file keeps, if any. */
static int find_scan(const struct catalog_value *listing, const struct catalog_value *file,
		     const struct catalog_value *old_files, const struct catalog_value *positions,
		     struct catalog_buffer *key, struct catalog_scanned *ret_scan)
{
	const struct catalog_value *old;
	struct catalog_scanned scan;
	int64_t position = -1;

	for (int is_detailed = 1; position < 0 && is_detailed >= 0; is_detailed--) {
		int r = write_key(listing, file, is_detailed, key);

		if (r != 0)
			return r;
		position = catalog_value_get_int(positions, (const char *)key->bytes, -1);
	}
	if (position < 0)
		return 0;
	old = catalog_value_at(old_files, (size_t)position, NULL);
	if (catalog_scanned_read(old, &scan) && has_same_size(file, old, &scan) &&
	    !has_other_checksum(file, old, &scan) && node_derived_is_public_file(file))
		*ret_scan = scan;
	return 0;
}

static int carry_scans(struct catalog_value *listing, const struct catalog_value *previous,
		       size_t bytes_max)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const struct catalog_value *old_files = catalog_value_get(previous, "distribution");
	size_t count = catalog_value_count(files), omitted;
	struct catalog_buffer key = {0};
	struct catalog_value *positions;
	struct catalog_scanned *scans;
	int r;

	if (count == 0 || !catalog_scanned_any(previous) ||
	    !node_derived_is_public_listing(listing))
		return 0;
	positions = catalog_value_new_map();
	scans = calloc(count, sizeof *scans);
	r = positions == NULL || scans == NULL ? -ENOMEM : index_files(previous, positions, &key);
	for (size_t i = 0; r == 0 && i < count; i++)
		r = find_scan(listing, catalog_value_at(files, i, NULL), old_files, positions, &key,
			      &scans[i]);
	if (r == 0)
		r = catalog_scanned_add_all(listing, scans, bytes_max, &omitted);
	catalog_buffer_close(&key);
	catalog_value_free(positions);
	free(scans);
	return r;
}

static bool has_attached(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");

	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (node_derived_is_attached(catalog_value_at(files, i, NULL)))
			return true;
	return false;
}

int node_derived_carry_profiles(struct catalog_value *listing, const struct catalog_value *given,
				const struct catalog_value *from)
{
	const struct catalog_value *files = catalog_value_get(from, "distribution");
	int r = 0;

	for (size_t i = 0; r != -ENOMEM && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		const struct catalog_value *stated = catalog_value_get(given, "distribution");
		const char *url = catalog_value_get_text(file, "downloadURL");
		struct catalog_scanned_digest digest;
		struct catalog_scanned scan;
		bool is_changed;

		if (node_derived_is_attached(file) && catalog_scanned_read(file, &scan) &&
		    (!catalog_scanned_digest(catalog_values_find(stated, "downloadURL", url),
					     &digest) ||
		     strcmp(digest.hex, scan.sha256) == 0))
			r = catalog_scanned_apply(listing, url, &scan, &is_changed);
	}
	return r == -ENOMEM ? r : 0;
}

/* Copy a translation if its original is the same apart from trivial differences, and if it fits. */
static int carry_translation(struct catalog_value *listing, const struct catalog_value *previous,
			     const char *property, const struct catalog_translation *one,
			     size_t bytes_max)
{
	const char *text = catalog_translations_original(listing, property, one->from);
	const char *old_text = catalog_translations_original(previous, property, one->from);
	struct catalog_buffer now = {0}, old = {0};
	int r = text == NULL ? -ENOENT : catalog_canonical_write(text, &now);

	if (r == 0)
		r = catalog_canonical_write(old_text, &old);
	if (r == 0 && now.len > 0 && now.len == old.len &&
	    memcmp(now.bytes, old.bytes, now.len) == 0)
		r = catalog_translations_set(listing, property, one, bytes_max);
	catalog_buffer_close(&now);
	catalog_buffer_close(&old);
	return r == -ENOMEM ? r : 0;
}

/* If space is short, corrections have priority, and then titles. */
int node_derived_carry_translations(struct catalog_value *listing,
				    const struct catalog_value *previous, size_t bytes_max)
{
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];
	int r = catalog_translations_strip(listing);

	for (int is_corrected = 1; is_corrected >= 0; is_corrected--)
		for (size_t p = 0; p < COUNT(catalog_translations_properties); p++) {
			const char *property = catalog_translations_properties[p];
			size_t count = catalog_translations_read(previous, property, all);

			for (size_t i = 0; r == 0 && i < count; i++)
				if (all[i].is_corrected == is_corrected)
					r = carry_translation(listing, previous, property, &all[i],
							      bytes_max);
		}
	return r;
}

/* The kinds of derived values. Earlier ones have priority if space is short. */
static const struct {
	bool (*any)(const struct catalog_value *listing);
	int (*strip)(struct catalog_value *listing);
	int (*carry)(struct catalog_value *listing, const struct catalog_value *previous,
		     size_t bytes_max);
} kinds[] = {
	{catalog_scanned_any, catalog_scanned_strip, carry_scans},
	{catalog_translations_any, catalog_translations_strip, node_derived_carry_translations},
};

bool node_derived_any(const struct catalog_value *listing)
{
	for (size_t i = 0; i < COUNT(kinds); i++)
		if (kinds[i].any(listing))
			return true;
	return false;
}

int node_derived_strip(struct catalog_value *listing)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < COUNT(kinds); i++)
		r = kinds[i].strip(listing);
	return r;
}

int node_derived_carry(struct catalog_value *listing, const struct catalog_value *previous,
		       size_t bytes_max)
{
	bool has_files = has_attached(listing);
	struct catalog_value *given = has_files ? catalog_value_clone(listing) : NULL;
	int r = has_files && given == NULL ? -ENOMEM : node_derived_strip(listing);

	for (size_t i = 0; r == 0 && i < COUNT(kinds); i++)
		r = kinds[i].carry(listing, previous, bytes_max);
	if (r == 0 && has_files)
		r = node_derived_carry_profiles(listing, given, previous);
	if (r == 0 && has_files)
		r = node_derived_carry_profiles(listing, given, given);
	catalog_value_free(given);
	return r;
}

int node_derived_replace(const struct catalog_value *listing, const struct catalog_value *previous,
			 size_t bytes_max, struct catalog_value **ret_copy)
{
	struct catalog_value *copy;
	int r;

	*ret_copy = NULL;
	/* The size of the listing is not checked, because it may still shrink here. */
	if ((!node_derived_any(previous) && !node_derived_any(listing)) ||
	    catalog_listing_check_depth(listing) != 0 ||
	    catalog_listing_check_properties(listing, CATALOG_LISTING_ANY_KEYS) != 0)
		return 0;
	if (bytes_max == 0 || bytes_max > CATALOG_LISTING_BYTES_MAX)
		bytes_max = CATALOG_LISTING_BYTES_MAX;
	copy = catalog_value_clone(listing);
	r = copy == NULL ? -ENOMEM : node_derived_carry(copy, previous, bytes_max);
	if (r == 0 && !catalog_value_equal(copy, listing))
		*ret_copy = copy;
	else
		catalog_value_free(copy);
	return r;
}

int node_derived_keep(const struct catalog_value *listing, struct catalog_span current,
		      size_t bytes_max, struct catalog_value **ret_copy)
{
	struct catalog_value *previous = NULL;
	int r = 0;

	/* Most listings have no derived values, and are not decoded. */
	if (catalog_span_has(current, CATALOG_SCANNED_KEY) ||
	    catalog_span_has(current, CATALOG_TRANSLATIONS_KEY))
		r = catalog_stored_decode(current, CATALOG_LISTING_ANY_KEYS, &previous);
	if (r != -ENOMEM) /* an unreadable version has none */
		r = node_derived_replace(listing, previous, bytes_max, ret_copy);
	catalog_value_free(previous);
	return r;
}
