#include "catalog/vocabulary/attached.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <unicode/uchar.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/wordlist.h"
#include "catalog/model/entry.h"
#include "catalog/model/file.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/terms.h"

#define KEY_LEN  (CATALOG_HASH_HEX_BYTES - 1)
#define PATH_LEN (sizeof CATALOG_ATTACHED_PATH - 1)

extern const struct catalog_wordlist catalog_list_refused_files;

void catalog_attached_key(const char *id, char ret_key[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_hash key;

	catalog_entry_thing(CATALOG_ENTRY_PUT, id, &key);
	catalog_hash_to_hex(&key, ret_key);
}

/* Format characters include those that reverse the text, and so disguise an extension. */
static bool is_kept(uint32_t c)
{
	return c < 0x80 ? isalnum((int)c) || c == '_' || c == '.'
			: (U_GET_GC_MASK((UChar32)c) &
			   (U_GC_CC_MASK | U_GC_CF_MASK | U_GC_Z_MASK)) == 0;
}

/* Write at most len_max bytes, with one hyphen for each run of other characters.  Neither end gets
 * a hyphen or dot.  Returns the length. */
static size_t write_stem(const char *text, size_t len, size_t len_max, char *ret_stem)
{
	size_t used = 0;

	for (size_t at = 0; at < len;) {
		uint32_t c = 0;
		int size = catalog_utf8_next(text + at, len - at, &c);
		char bytes[4];
		size_t count;

		at += size > 0 ? (size_t)size : 1;
		c = size > 0 && is_kept(c) ? c : '-';
		if ((used == 0 && (c == '-' || c == '.')) ||
		    (c == '-' && ret_stem[used - 1] == '-'))
			continue;
		count = catalog_utf8_write(c, bytes);
		if (used + count > len_max)
			break;
		memcpy(ret_stem + used, bytes, count);
		used += count;
	}
	while (used > 0 && (ret_stem[used - 1] == '-' || ret_stem[used - 1] == '.'))
		used--;
	return used;
}

static void sanitise(const char *text, size_t len, char ret_name[CATALOG_ATTACHED_NAME_BYTES])
{
	size_t tail = catalog_file_extension_len(text, len);
	size_t used =
		write_stem(text, len - tail, CATALOG_ATTACHED_NAME_BYTES - 1 - tail, ret_name);

	if (used == 0)
		used = (size_t)snprintf(ret_name, CATALOG_ATTACHED_NAME_BYTES, "data");
	memcpy(ret_name + used, text + len - tail, tail);
	ret_name[used + tail] = '\0';
}

static bool is_refused(const char *name)
{
	const char *dot = strrchr(name, '.');

	return dot != NULL && catalog_wordlist_find_ascii(&catalog_list_refused_files, dot + 1,
							  strlen(dot + 1)) != NULL;
}

int catalog_attached_name(const char *given, char ret_name[CATALOG_ATTACHED_NAME_BYTES])
{
	char first[CATALOG_ATTACHED_NAME_BYTES];

	for (const char *slash; (slash = strpbrk(given, "/\\")) != NULL;)
		given = slash + 1;
	/* The first pass can uncover an extension, as in "a (1).csv ". */
	sanitise(given, strlen(given), first);
	sanitise(first, strlen(first), ret_name);
	assert(ret_name[0] != '\0' && ret_name[0] != '.' && strchr(ret_name, '/') == NULL);
	return is_refused(ret_name) ? -EPERM : 0;
}

int catalog_attached_url(const char *inbox, const char *id, const char *name,
			 char ret_url[CATALOG_URL_BYTES_MAX])
{
	char key[CATALOG_HASH_HEX_BYTES], segment[3 * CATALOG_ATTACHED_NAME_BYTES];
	size_t len = strnlen(inbox, CATALOG_URL_BYTES_MAX);

	assert(strlen(name) < CATALOG_ATTACHED_NAME_BYTES);
	while (len > 0 && inbox[len - 1] == '/')
		len--;
	catalog_attached_key(id, key);
	(void)catalog_url_segment(name, segment); /* it ends in a NUL */
	return snprintf(ret_url, CATALOG_URL_BYTES_MAX, "%.*s" CATALOG_ATTACHED_PATH "%s/%s",
			(int)len, inbox, key, segment) < CATALOG_URL_BYTES_MAX
		       ? 0
		       : -ENAMETOOLONG;
}

bool catalog_attached_parse(const char *url, struct catalog_attached *ret_file)
{
	const char *slash = url != NULL ? strrchr(url, '/') : NULL, *key;
	char name[CATALOG_URL_BYTES_MAX];
	size_t len;

	if (slash == NULL || (size_t)(slash - url) < PATH_LEN + KEY_LEN ||
	    strpbrk(url, "?#") != NULL)
		return false;
	key = slash - KEY_LEN;
	if (strncmp(key - PATH_LEN, CATALOG_ATTACHED_PATH, PATH_LEN) != 0 ||
	    strspn(key, "0123456789abcdef") != KEY_LEN)
		return false;
	/* catalog_file_segment() would drop a part of such a name. */
	if (strpbrk(slash, ";\\") != NULL || strcasestr(slash, "%2f") != NULL ||
	    strcasestr(slash, "%5c") != NULL)
		return false;
	len = catalog_file_segment(slash, name);
	*ret_file = (struct catalog_attached){.size = -1};
	memcpy(ret_file->key, key, KEY_LEN);
	sanitise(name, len, ret_file->name);
	return strlen(ret_file->name) == len && memcmp(ret_file->name, name, len) == 0;
}

const char *catalog_attached_label(const struct catalog_value *distribution, const char *name)
{
	const char *title = catalog_value_get_text(catalog_value_get(distribution, "title"), "und");
	const char *own = strrchr(title, '.'), *other = strrchr(name, '.');
	size_t len = strlen(title);

	return len > 0 && len < CATALOG_ATTACHED_LABEL_BYTES && title[0] != '.' &&
			       strpbrk(title, "/\\") == NULL &&
			       catalog_utf8_is_text(title, len, false) &&
			       strcasecmp(own != NULL ? own : "", other != NULL ? other : "") == 0
		       ? title
		       : name;
}

bool catalog_attached_read(const char *id, const struct catalog_value *distribution,
			   struct catalog_attached *ret_file)
{
	const char *url = catalog_value_get_text(distribution, "downloadURL");
	char key[CATALOG_HASH_HEX_BYTES];
	struct catalog_scanned_digest digest;
	struct catalog_attached file;

	if (!catalog_url_is_http(url) || !catalog_attached_parse(url, &file) ||
	    !catalog_scanned_digest(distribution, &digest) ||
	    digest.algorithm != CATALOG_SCANNED_SHA256)
		return false;
	catalog_attached_key(id, key);
	if (strcmp(key, file.key) != 0)
		return false;
	memcpy(file.sha256, digest.hex, sizeof file.sha256);
	(void)snprintf(file.label, sizeof file.label, "%s",
		       catalog_attached_label(distribution, file.name)); /* it fits */
	file.size = catalog_value_get_int(distribution, "byteSize", -1);
	if (ret_file != NULL)
		*ret_file = file;
	return true;
}

static bool is_same_file(const char *url, const struct catalog_value *distribution)
{
	struct catalog_attached named, file;

	return catalog_attached_parse(url, &named) &&
	       catalog_attached_parse(catalog_value_get_text(distribution, "downloadURL"), &file) &&
	       strcmp(named.key, file.key) == 0 && strcmp(named.name, file.name) == 0;
}

const char *catalog_attached_sample_url(const struct catalog_value *listing)
{
	return catalog_value_get_text(catalog_value_get(listing, "extra"), CATALOG_TERMS_SAMPLE);
}

bool catalog_attached_is_sample(const struct catalog_value *listing,
				const struct catalog_value *distribution)
{
	const char *url = catalog_attached_sample_url(listing);

	return url[0] != '\0' &&
	       (strcmp(url, catalog_value_get_text(distribution, "downloadURL")) == 0 ||
		is_same_file(url, distribution));
}

const struct catalog_value *catalog_attached_sample_in(const struct catalog_value *listing,
						       const struct catalog_value *version)
{
	const struct catalog_value *files = catalog_value_get(version, "distribution");

	if (catalog_attached_sample_url(listing)[0] == '\0')
		return NULL;
	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (catalog_attached_is_sample(listing, catalog_value_at(files, i, NULL)))
			return catalog_value_at(files, i, NULL);
	return NULL;
}

int catalog_attached_remove_sample(const struct catalog_value *listing,
				   struct catalog_value *version)
{
	struct catalog_value *files = catalog_value_take(version, "distribution");
	struct catalog_value *kept = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (!catalog_attached_is_sample(listing, catalog_value_at(files, i, NULL)))
			catalog_map_push(&r, kept,
					 catalog_value_clone(catalog_value_at(files, i, NULL)));
	if (catalog_value_count(kept) > 0)
		catalog_map_put(&r, version, "distribution", kept);
	else
		catalog_value_free(kept);
	catalog_value_free(files);
	return r;
}

const struct catalog_value *catalog_attached_omit_sample(int *error,
							 const struct catalog_value *listing,
							 struct catalog_value **ret_copy)
{
	struct catalog_value *terms;

	*ret_copy = NULL;
	if (catalog_attached_sample_in(listing, listing) == NULL)
		return listing;
	terms = catalog_map_check(error, catalog_terms_read(listing));
	if (strcmp(catalog_value_get_text(terms, "access"), "open") != 0) {
		*ret_copy = catalog_value_clone(listing);
		if (*ret_copy == NULL || catalog_attached_remove_sample(listing, *ret_copy) != 0)
			*error = -ENOMEM;
	}
	catalog_value_free(terms);
	return *ret_copy != NULL ? *ret_copy : listing;
}

bool catalog_attached_is_open(const struct catalog_value *terms,
			      const struct catalog_value *distribution)
{
	const char *access = catalog_value_get_text(terms, "access");
	bool is_open = strcmp(access, "open") == 0 ||
		       (strcmp(access, "none") != 0 &&
			is_same_file(catalog_value_get_text(terms, "sample"), distribution));

	return is_open && !catalog_access_restricts_file(distribution);
}

struct catalog_value *catalog_attached_served(const char *id, const struct catalog_value *listing,
					      const struct catalog_value *terms)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_value *served = catalog_map_new();

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *one = catalog_value_at(files, i, NULL);
		struct catalog_attached file;

		if (!catalog_attached_read(id, one, &file) || is_refused(file.name))
			continue;
		if (!catalog_attached_is_open(terms, one))
			catalog_map_named(&served, file.name, catalog_value_new_int(-EACCES));
		else if (catalog_value_get(served, file.name) == NULL)
			catalog_map_named(&served, file.name, catalog_value_new_int((int64_t)i));
	}
	return served;
}

int catalog_attached_find(const char *id, const struct catalog_value *listing, const char *name,
			  struct catalog_attached *ret_file)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_value *terms = catalog_terms_read(listing);
	struct catalog_value *served = catalog_attached_served(id, listing, terms);
	int64_t position = catalog_value_get_int(served, name, -ENOENT);

	catalog_value_free(served);
	catalog_value_free(terms);
	if (position < 0)
		return (int)position;
	return catalog_attached_read(id, catalog_value_at(files, (size_t)position, NULL), ret_file)
		       ? 0
		       : -ENOENT;
}
