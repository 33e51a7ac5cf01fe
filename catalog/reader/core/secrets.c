#include "catalog/reader/core/secrets.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/model/exact.h"
#include "catalog/model/password.h"

static void report(int *error, struct catalog_value **reported, const char *path,
		   struct catalog_value *value)
{
	if (*reported == NULL)
		*reported = catalog_map_check(error, catalog_value_new_map());
	catalog_map_put(error, *reported, path, value);
}

int catalog_reader_secrets_remove_passwords(struct catalog_reader_build *build,
					    struct catalog_value **reported)
{
	struct catalog_value *clean;
	int r = 0;

	if (!catalog_password_is_in(build->listing))
		return 0;
	for (size_t i = 0; i < catalog_value_count(build->listing); i++) {
		char path[CATALOG_READER_BUILD_PATH_BYTES];
		const char *key;

		if (!catalog_password_is_in(catalog_value_at(build->listing, i, &key)) ||
		    strcmp(key, "original") == 0)
			continue;
		(void)snprintf(path, sizeof path, "/%s", key); /* only for the report */
		report(&r, reported, path, catalog_value_new_string("a URL with a password"));
		build->repairs++;
	}
	if ((clean = catalog_password_remove(build->listing)) == NULL)
		return -ENOMEM;
	catalog_value_free(build->listing);
	build->listing = clean;
	return r;
}

/* Whether a path such as "/distribution/0/downloadURL" leads to a link or a list of links. */
static bool is_of_link(const char *path)
{
	enum catalog_property_type type = CATALOG_PROPERTY_DATASET;

	for (size_t len; *path == '/' && type < CATALOG_PROPERTY_CLASSES; path += len) {
		const struct catalog_property *property;
		char key[64];

		len = strcspn(++path, "/");
		if (strspn(path, "0123456789") == len)
			continue;
		(void)snprintf(key, sizeof key, "%.*s", (int)len, path); /* no name is longer */
		if ((property = catalog_property_find(type, key)) == NULL)
			return false;
		type = property->type;
	}
	return type == CATALOG_PROPERTY_URL;
}

static bool has_text(const struct catalog_value *links, const char *text)
{
	for (size_t i = 0; i < catalog_reader_build_count(links); i++) {
		const char *link = catalog_value_text(catalog_reader_build_at(links, i));

		if (link != NULL && strstr(link, text) != NULL)
			return true;
	}
	return false;
}

/* Whether an original value has a text that no link contains, apart from its spelling. */
static bool says_more(int *error, const struct catalog_value *was,
		      const struct catalog_value *links)
{
	const char *text = catalog_value_text(was);
	struct catalog_buffer url = {0};
	bool is_more;
	int r;

	for (size_t i = 0; i < catalog_value_count(was); i++) {
		const char *key = "";
		const struct catalog_value *child = catalog_value_at(was, i, &key);

		if ((key == NULL || (strcmp(key, "@type") != 0 && strcmp(key, "@language") != 0)) &&
		    says_more(error, child, links))
			return true;
	}
	if (text == NULL)
		return catalog_value_type(was) == CATALOG_VALUE_INT; /* such as an access code */
	if (text[strspn(text, " \t\r\n")] == '\0' || has_text(links, text))
		return false;
	if ((r = catalog_url_repair(text, &url)) == -ENOMEM)
		*error = r;
	is_more = r != 0 || !has_text(links, (const char *)url.bytes);
	catalog_buffer_close(&url);
	return is_more;
}

int catalog_reader_secrets_move_originals(struct catalog_reader_build *build,
					  struct catalog_value **reported)
{
	struct catalog_value *original;
	int r = 0;

	if (catalog_value_type(catalog_value_get(build->listing, "original")) != CATALOG_VALUE_MAP)
		return 0;
	original = catalog_map_check(&r, catalog_value_take(build->listing, "original"));
	for (size_t i = catalog_value_count(original); r == 0 && i-- > 0;) {
		const char *key;
		const struct catalog_value *was = catalog_value_at(original, i, &key);

		if (!is_of_link(key) ||
		    !says_more(&r, was, catalog_exact_find(build->listing, key)))
			continue;
		report(&r, reported, key, catalog_value_clone(was));
		catalog_value_free(catalog_value_take(original, key));
		build->repairs += build->repairs == 0;
	}
	if (catalog_value_count(original) > 0)
		catalog_map_put(&r, build->listing, "original", original);
	else
		catalog_value_free(original);
	return r;
}
