#include "catalog/reader/core/oversize.h"

#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/map.h"
#include "catalog/model/listing.h"
#include "catalog/base/utf8.h"

#define LISTING_BYTES_MAX ((size_t)CATALOG_LISTING_BYTES_MAX)
#define TERMS_BYTES_MAX   4096 /* of one property of the entry for omitted files */
#define FILES_BYTES_MAX   (LISTING_BYTES_MAX - (size_t)5 * TERMS_BYTES_MAX) /* leaves room for it */

/* A member that may go; borrowed. */
struct part {
	const struct catalog_value *map;
	const char *key;
	size_t bytes;
};

struct parts {
	struct part *parts;
	size_t count, room, bytes;
};

static int add(struct parts *parts, const struct catalog_value *map)
{
	for (size_t i = 0; i < catalog_value_count(map); i++) {
		struct part part = {.map = map};

		if (catalog_value_measure(catalog_value_at(map, i, &part.key),
					  CATALOG_VALUE_DEPTH_MAX, &part.bytes) != 0)
			continue; /* nested too deep: the check says so */
		if (CATALOG_ARRAY_RESERVE(&parts->parts, &parts->room, parts->count + 1) != 0)
			return -ENOMEM;
		parts->parts[parts->count++] = part;
		parts->bytes += part.bytes;
	}
	return 0;
}

static int longest_first(const void *a, const void *b)
{
	size_t one = ((const struct part *)a)->bytes, other = ((const struct part *)b)->bytes;

	return one > other ? -1 : one < other;
}

static void drop_empty(struct catalog_value *listing, const char *key)
{
	const struct catalog_value *map = catalog_value_get(listing, key);

	if (catalog_value_type(map) == CATALOG_VALUE_MAP && catalog_value_count(map) == 0)
		catalog_value_free(catalog_value_take(listing, key));
}

/* Give rest the terms of an omitted file, or a warning if they differ from those that it has. */
static void keep_terms(struct catalog_value **rest, const struct catalog_value *file)
{
	static const char *const keys[] = {"license", "policy", "rights"};
	static const char warning[] =
		"Some of these files may be restricted; see their terms on the dataset's page.";

	for (size_t i = 0, len; i < sizeof keys / sizeof *keys; i++) {
		const struct catalog_value *terms = catalog_value_get(file, keys[i]);
		const struct catalog_value *old = catalog_value_get(*rest, keys[i]);

		if (terms == NULL || (old != NULL && catalog_value_equal(old, terms)))
			continue;
		if (old == NULL &&
		    catalog_value_measure(terms, CATALOG_VALUE_DEPTH_MAX, &len) == 0 &&
		    len <= TERMS_BYTES_MAX)
			catalog_map_value(rest, keys[i], catalog_value_clone(terms));
		else
			catalog_map_value(rest, "rights",
					  catalog_map_of("und", catalog_value_new_string(warning)));
	}
}

/* Replace the last files with one entry, so that the listing loses excess bytes that are not in
 * "extra".  The listing is unchanged if even its first file does not fit. */
static int shorten(struct catalog_value *listing, size_t excess, size_t *ret_omitted)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_value *rest = catalog_map_new(), *kept = catalog_value_new_list();
	size_t count = catalog_value_count(files), freed = 0, len = 0;
	const struct catalog_value *original = catalog_value_get(listing, "original");
	const char *path = "";
	char title[40];
	int r = kept == NULL ? -ENOMEM : 0;

	/* The original values of files are kept by position, and their paths alone can be too long.
	 */
	for (size_t i = catalog_value_count(original); i > 0; i--) {
		(void)catalog_value_at(original, i - 1, &path);
		if (strncmp(path, "/distribution/", strlen("/distribution/")) != 0)
			continue;
		freed += strlen(path);
		catalog_value_free(
			catalog_value_take((struct catalog_value *)(uintptr_t)original, path));
	}
	while (r == 0 && count > 1 &&
	       (freed < excess || count >= CATALOG_LISTING_DISTRIBUTIONS_MAX)) {
		const struct catalog_value *file = catalog_value_at(files, --count, NULL);
		struct parts parts = {0};

		(void)catalog_value_measure(file, CATALOG_VALUE_DEPTH_MAX,
					    &len); /* as its listing */
		r = add(&parts, catalog_value_get(file, "extra"));
		freed += len - parts.bytes;
		free(parts.parts);
		keep_terms(&rest, file);
	}
	*ret_omitted = freed < excess ? 0 : catalog_value_count(files) - count;
	(void)snprintf(title, sizeof title, "%zu more files", *ret_omitted); /* it fits */
	catalog_map_value(&rest, "title", catalog_map_of("und", catalog_value_new_string(title)));
	catalog_map_optional(&rest, "accessURL",
			     catalog_value_text(catalog_value_get(listing, "landingPage")));
	for (size_t i = 0; i < count; i++)
		catalog_map_push(&r, kept, catalog_value_clone(catalog_value_at(files, i, NULL)));
	catalog_map_push(&r, kept, rest);
	if (r == 0 && *ret_omitted > 0)
		return catalog_value_set(listing, "distribution", kept);
	catalog_value_free(kept);
	return r;
}

int catalog_reader_oversize_listing(struct catalog_value *listing, size_t *omitted,
				    char ret_name[CATALOG_READER_OVERSIZE_NAME_BYTES])
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	bool has_too_many = catalog_value_count(files) > CATALOG_LISTING_DISTRIBUTIONS_MAX;
	struct parts parts = {0};
	size_t len;
	int r;

	ret_name[0] = '\0';
	if (catalog_value_measure(listing, CATALOG_VALUE_DEPTH_MAX, &len) != 0 ||
	    (len <= LISTING_BYTES_MAX && !has_too_many))
		return 0;
	r = add(&parts, catalog_value_get(listing, "extra"));
	if (r == 0 &&
	    catalog_value_type(catalog_value_get(listing, "original")) == CATALOG_VALUE_MAP)
		r = add(&parts, catalog_value_get(listing, "original"));
	for (size_t i = 0; i < catalog_value_count(files) && r == 0; i++)
		r = add(&parts, catalog_value_get(catalog_value_at(files, i, NULL), "extra"));
	if (r == 0 && omitted != NULL && (has_too_many || len - parts.bytes > LISTING_BYTES_MAX)) {
		len -= parts.bytes;
		r = shorten(listing, len > FILES_BYTES_MAX ? len - FILES_BYTES_MAX : 0, omitted);
		if (r == 0)
			r = catalog_reader_oversize_listing(listing, NULL, ret_name);
	} else if (r == 0 && len > LISTING_BYTES_MAX && len - parts.bytes <= LISTING_BYTES_MAX) {
		qsort(parts.parts, parts.count, sizeof *parts.parts, longest_first);
		(void)snprintf(ret_name, CATALOG_READER_OVERSIZE_NAME_BYTES, "%s%s",
			       parts.parts[0].key[0] == '/' ? "original" : "",
			       parts.parts[0].key); /* "original/description" */
		for (size_t i = 0; i < parts.count && len > LISTING_BYTES_MAX; i++) {
			/* The listing is the caller's, and so are its maps. */
			struct catalog_value *map =
				(struct catalog_value *)(uintptr_t)parts.parts[i].map;

			len -= parts.parts[i].bytes;
			catalog_value_free(catalog_value_take(map, parts.parts[i].key));
		}
	}
	free(parts.parts);
	drop_empty(listing, "extra");
	drop_empty(listing, "original");
	return r;
}

/* --- characters -------------------------------------------------------------------------- */

static bool is_whole(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	bool is = text == NULL || catalog_utf8_check(text, catalog_value_text_len(value)) == 0;

	for (size_t i = 0; is && i < catalog_value_count(value); i++)
		is = is_whole(catalog_value_at(value, i, NULL));
	return is;
}

/* A copy of a text without what is no character; NULL if there is no memory. */
static struct catalog_value *whole_text(const char *text, size_t len)
{
	struct catalog_buffer kept = {0};
	struct catalog_value *copy;
	int r = 0;

	for (size_t i = 0; r == 0 && i < len;) {
		uint32_t character;
		int used = catalog_utf8_next(text + i, len - i, &character);

		if (used > 0)
			r = catalog_buffer_append(&kept, text + i, (size_t)used);
		i += used > 0 ? (size_t)used : 1;
	}
	while (kept.len > 0 && kept.bytes[kept.len - 1] == ' ')
		kept.len--;
	copy = r == 0 ? catalog_value_new_string_n((const char *)kept.bytes, kept.len) : NULL;
	catalog_buffer_close(&kept);
	return copy;
}

/* The same of any value. */
static struct catalog_value *whole_copy(const struct catalog_value *value)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	struct catalog_value *copy;
	int r = 0;

	if (is_whole(value))
		return catalog_value_clone(value);
	if (catalog_value_text(value) != NULL)
		return whole_text(catalog_value_text(value), catalog_value_text_len(value));
	copy = is_map ? catalog_value_new_map() : catalog_value_new_list();
	for (size_t i = 0; copy != NULL && r == 0 && i < catalog_value_count(value); i++) {
		const char *key;
		struct catalog_value *child = whole_copy(catalog_value_at(value, i, &key));

		r = is_map ? catalog_value_set(copy, key, child)
			   : catalog_value_append(copy, child);
	}
	if (r == 0)
		return copy;
	catalog_value_free(copy);
	return NULL;
}

int catalog_reader_oversize_characters(struct catalog_value *listing)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(listing); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(listing, i, &key);

		if (!is_whole(value))
			r = catalog_value_set(listing, key, whole_copy(value));
	}
	return r;
}
