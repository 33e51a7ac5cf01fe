#include "tools/reader/home.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/json/repair.h"
#include "tools/reader/page.h"

#define BYTES_MAX ((size_t)4 * 1024 * 1024)

/* Members that only the description of a dataset has. */
#define DATASET_KEYS "identifier distribution landingPage accessLevel @type resources"

static bool has_link(const struct catalog_value *page, const char *rel)
{
	return catalog_values_find(catalog_value_get(page, "links"), "rel", rel) != NULL;
}

static bool holds_records(const struct catalog_value *collection)
{
	return strcmp(catalog_value_get_text(collection, "itemType"), "record") == 0;
}

/* OGC API fixes these paths, so the way does not depend on links, which may name another host. */
static void follow_collections(const struct catalog_value *list, struct tools_inspect_class *class)
{
	char segment[TOOLS_INSPECT_LEAD_BYTES - sizeof "/items"];
	size_t count = 0;
	const char *id = "";

	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (holds_records(catalog_value_at(list, i, NULL))) {
			id = catalog_value_get_text(catalog_value_at(list, i, NULL), "id");
			count++;
		}
	class->has_datasets = count == 0 || count < catalog_value_count(list);
	class->is_directory = true;
	if (count != 1 || 3 * strlen(id) >= sizeof segment)
		return;
	(void)catalog_url_segment(id, segment); /* its length is not needed */
	(void)snprintf(class->lead, sizeof class->lead, "%s/items", segment); /* it fits */
}

/* Whether an object has a title, as one dataset would, but only describes the server. */
static bool is_greeting(const struct catalog_value *page, struct catalog_span text, const char *url)
{
	size_t len = strcspn(url, "?#");
	bool is_folder = strstr(url, "://") != NULL &&
			 (url[len - 1] == '/' || catalog_url_split(url).path == url + len);
	enum catalog_reader_format format;

	if (!is_folder && catalog_value_get(page, "links") == NULL &&
	    catalog_value_get(page, "_links") == NULL)
		return false;
	for (size_t i = 0; i < catalog_value_count(page); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(page, i, &key);

		if (catalog_one_of_words(key, DATASET_KEYS) ||
		    (catalog_value_type(value) == CATALOG_VALUE_LIST &&
		     catalog_value_type(catalog_value_first(value)) == CATALOG_VALUE_MAP &&
		     strstr(key, "links") == NULL))
			return false;
	}
	format = tools_page_detect(text);
	return (catalog_value_get_text(page, "title")[0] != '\0' ||
		catalog_value_get_text(page, "name")[0] != '\0') &&
	       (format == CATALOG_READER_DATAJSON || format == CATALOG_READER_OBJECTS);
}

int tools_home_classify(struct catalog_span text, const char *url,
			struct tools_inspect_class *class)
{
	struct catalog_value *page = NULL;
	int r = text.len > BYTES_MAX ? -E2BIG : catalog_reader_repair_read(text, &page, NULL);
	const struct catalog_value *collections = catalog_value_get(page, "collections");

	if (r != 0 || catalog_value_type(page) != CATALOG_VALUE_MAP) {
		/* It is a list, or not JSON. */
	} else if (catalog_value_type(collections) == CATALOG_VALUE_LIST) {
		follow_collections(collections, class);
	} else if (holds_records(page) || has_link(page, "conformance")) {
		class->is_directory = true;
		(void)snprintf(class->lead, sizeof class->lead, "%s",
			       holds_records(page) ? "items" : "collections"); /* it fits */
	} else if (is_greeting(page, text, url)) {
		class->kind = TOOLS_PAGE_HTML;
	}
	catalog_value_free(page);
	return r == -ENOMEM ? r : 0;
}
