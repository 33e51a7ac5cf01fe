#include "node/source/closed_links.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/export/facts.h"
#include "catalog/model/scanned.h"
#include "catalog/model/shown.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/delivery.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/layout/layout.h"

#define FILES "/distribution/"

static const char *const keys[] = {"downloadURL", "accessURL"};

const char *node_closed_links_answer(const struct catalog_value *settings)
{
	return catalog_value_get_text(catalog_value_get(settings, "layout"), "links");
}

/* Whether a file (may be NULL) of a dataset is closed.  settings may be NULL. */
static bool is_closed(const struct catalog_value *settings, const struct catalog_value *dataset,
		      const struct catalog_value *file)
{
	const struct catalog_value *defaults = catalog_value_get(settings, "defaults");
	const struct catalog_value *access = catalog_value_get(dataset, "accessRights");

	if (access == NULL)
		access = catalog_value_get(defaults, "accessRights");
	if (access == NULL && catalog_value_get(dataset, "license") == NULL &&
	    catalog_value_get(defaults, "license") == NULL &&
	    catalog_value_get_bool(catalog_value_get(settings, "layout"), "omits_price"))
		return true;
	return catalog_value_get(catalog_value_get(dataset, "extra"), CATALOG_TERMS_FEE) != NULL ||
	       catalog_access_read(catalog_value_text(access)) != 0 ||
	       catalog_access_restricts_file(file);
}

/* The landing page of a closed dataset, if it may deliver the data; otherwise NULL. */
static const char *page_of(const struct catalog_value *settings,
			   const struct catalog_value *dataset)
{
	const char *page = catalog_value_text(catalog_value_get(dataset, "landingPage"));

	return page != NULL && is_closed(settings, dataset, NULL) &&
			       (catalog_value_get_bool(catalog_value_get(settings, "layout"),
						       "guesses_page") ||
				catalog_delivery_is_link(page))
		       ? page
		       : NULL;
}

/* A link of a closed file, unless it is a true landing page; otherwise NULL. */
static const char *link_of(const struct catalog_value *settings,
			   const struct catalog_value *dataset, const struct catalog_value *file,
			   const char *key)
{
	const char *link = catalog_value_text(catalog_value_get(file, key));

	if (link != NULL && strcmp(link, catalog_value_get_text(dataset, "landingPage")) == 0)
		return page_of(settings, dataset);
	return link != NULL && is_closed(settings, dataset, file) ? link : NULL;
}

/* The first closed link that is not a key of public, which may be NULL. */
static const char *first_of(const struct catalog_value *settings,
			    const struct catalog_value *record, const struct catalog_value *public)
{
	const struct catalog_value *files = catalog_value_get(record, "distribution");
	const char *link = page_of(settings, record);

	for (size_t i = 0; link == NULL || catalog_value_get(public, link) != NULL; i++) {
		if (i == catalog_value_count(files) * COUNT(keys))
			return NULL;
		link = link_of(settings, record, catalog_value_at(files, i / COUNT(keys), NULL),
			       keys[i % COUNT(keys)]);
	}
	return link;
}

const char *node_closed_links_first(const struct catalog_value *settings,
				    const struct catalog_value *record)
{
	const struct catalog_value *layout = catalog_value_get(settings, "layout");
	const char *link = node_layout_is_closed(layout) ? first_of(settings, record, NULL) : NULL;

	return link != NULL && node_layout_gives(layout, "title") ? link : NULL;
}

/* The closed links of a listing, as the keys of a map. */
static struct catalog_value *find_public(int *error, const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_value *links = catalog_map_check(error, catalog_value_new_map());
	const char *page = catalog_value_text(catalog_value_get(listing, "landingPage"));

	if (page != NULL && is_closed(NULL, listing, NULL))
		catalog_map_put(error, links, page, catalog_value_new_bool(true));
	for (size_t i = 0; i < catalog_value_count(files) * COUNT(keys); i++) {
		const char *link =
			link_of(NULL, listing, catalog_value_at(files, i / COUNT(keys), NULL),
				keys[i % COUNT(keys)]);

		if (link != NULL)
			catalog_map_put(error, links, link, catalog_value_new_bool(true));
	}
	return links;
}

/* Those that an edit may keep.  The inbox checks the terms before it serves an attached file. */
static struct catalog_value *find_allowed(int *error, const char *id,
					  const struct catalog_value *edited,
					  const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(edited, "distribution");
	struct catalog_value *links = find_public(error, listing);

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		if (catalog_attached_read(id, file, NULL) ||
		    catalog_attached_is_sample(edited, file))
			catalog_map_put(error, links, catalog_value_get_text(file, "downloadURL"),
					catalog_value_new_bool(true));
	}
	return links;
}

/* Whether a value is a text that spells a withheld link, as that of a hyperlink may. */
static bool repeats(const struct catalog_value *value, const struct catalog_value *withheld)
{
	const char *text = catalog_value_text(value);
	struct catalog_buffer url = {0};
	bool is_link = text != NULL && catalog_url_repair(text, &url) == 0 &&
		       catalog_value_get(withheld, (const char *)url.bytes) != NULL;

	catalog_buffer_close(&url);
	for (size_t i = 0; !is_link && i < catalog_value_count(value); i++)
		is_link = repeats(catalog_value_at(value, i, NULL), withheld);
	return is_link;
}

/* Remove the members of the map record[name] that repeat a withheld link, or that are the original
 * values of files from number `moved`. */
static void remove_copies(int *error, struct catalog_value *record, const char *name,
			  const struct catalog_value *withheld, size_t moved)
{
	struct catalog_value *map = catalog_value_take(record, name);

	for (size_t i = catalog_value_count(map); i-- > 0;) {
		const char *key = NULL;
		const struct catalog_value *value = catalog_value_at(map, i, &key);
		bool is_of_file = key != NULL && strncmp(key, FILES, strlen(FILES)) == 0;

		if (key != NULL && strcmp(key, CATALOG_TERMS_SAMPLE) != 0 &&
		    (repeats(value, withheld) ||
		     (is_of_file && (strstr(key, "URL") != NULL ||
				     strtoul(key + strlen(FILES), NULL, 10) >= moved))))
			catalog_value_free(catalog_value_take(map, key));
	}
	if (catalog_value_count(map) > 0)
		catalog_map_put(error, record, name, map);
	else
		catalog_value_free(map);
}

/* Give a record the page of its DOI, as the reader does for a row without links. */
static void add_page(int *error, struct catalog_value *record)
{
	const struct catalog_value *identifiers = catalog_value_get(record, "identifier");
	char url[CATALOG_EXPORT_FACTS_LINK_BYTES];

	for (size_t i = 0; i < catalog_value_count(identifiers); i++)
		if (catalog_value_get(record, "landingPage") == NULL &&
		    catalog_export_facts_doi_url(
			    catalog_value_text(catalog_value_at(identifiers, i, NULL)), url))
			catalog_map_put(error, record, "landingPage",
					catalog_value_new_string(url));
}

/* Whether a file says anything without its link.  A title and scan results only describe that. */
static bool has_more(int *error, const struct catalog_value *file)
{
	struct catalog_value *files = catalog_value_new_list(), *listing;
	bool has;

	catalog_map_push(error, files, catalog_value_clone(file));
	listing = catalog_map_check(error, catalog_map_of("distribution", files));
	if (*error == 0)
		*error = catalog_scanned_strip(listing);
	file = catalog_value_first(catalog_value_get(listing, "distribution"));
	has = catalog_value_count(file) > (catalog_value_get(file, "title") != NULL);
	catalog_value_free(listing);
	return has;
}

/* Takes public, whose keys are the links that stay. */
static struct catalog_value *withhold(int *error, const struct catalog_value *settings,
				      const struct catalog_value *record,
				      struct catalog_value *public)
{
	const struct catalog_value *files = catalog_value_get(record, "distribution");
	struct catalog_value *withheld, *kept, *copy = NULL;
	size_t moved = SIZE_MAX;
	const char *page;

	withheld = catalog_map_check(error, catalog_value_new_map());
	kept = catalog_map_check(error, catalog_value_new_list());
	if ((page = page_of(settings, record)) != NULL && catalog_value_get(public, page) == NULL)
		catalog_map_put(error, withheld, page, catalog_value_new_bool(true));
	for (size_t i = 0; *error == 0 && i < catalog_value_count(files); i++) {
		const struct catalog_value *given = catalog_value_at(files, i, NULL);
		struct catalog_value *file = catalog_map_check(error, catalog_value_clone(given));

		for (size_t k = 0; *error == 0 && k < COUNT(keys); k++) {
			const char *link = link_of(settings, record, given, keys[k]);

			if (link != NULL && catalog_value_get(public, link) == NULL)
				catalog_map_put(error, withheld, link,
						catalog_value_take(file, keys[k]));
		}
		if (catalog_value_count(file) == catalog_value_count(given) ||
		    has_more(error, file)) {
			catalog_map_push(error, kept, file);
		} else {
			catalog_value_free(file);
			moved = i < moved ? i : moved;
		}
	}
	if (catalog_value_count(withheld) > 0)
		copy = catalog_map_check(error, catalog_value_clone(record));
	if (copy != NULL) {
		catalog_value_free(catalog_value_take(copy, "distribution"));
		if (page != NULL && catalog_value_get(withheld, page) != NULL)
			catalog_value_free(catalog_value_take(copy, "landingPage"));
		if (catalog_value_count(kept) > 0)
			catalog_map_put(error, copy, "distribution", catalog_value_clone(kept));
		remove_copies(error, copy, "original", withheld, moved);
		remove_copies(error, copy, "extra", withheld, SIZE_MAX);
		if (*error == 0)
			*error = catalog_shown_set(copy, catalog_shown_headings(record));
		add_page(error, copy);
	}
	catalog_value_free(kept);
	catalog_value_free(withheld);
	catalog_value_free(public);
	return copy;
}

struct catalog_value *node_closed_links_withhold(int *error, const struct catalog_value *settings,
						 const struct catalog_value *record,
						 const struct catalog_value *listing)
{
	const char *answer = node_closed_links_answer(settings);

	if (strcmp(answer, "yes") == 0 || node_closed_links_first(settings, record) == NULL)
		return NULL;
	return withhold(error, settings, record,
			find_public(error, answer[0] == '\0' ? listing : NULL));
}

const char *node_closed_links_first_edited(int *error, const char *id,
					   const struct catalog_value *edited,
					   const struct catalog_value *listing)
{
	struct catalog_value *allowed = find_allowed(error, id, edited, listing);
	const char *link = first_of(NULL, edited, allowed);

	catalog_value_free(allowed);
	return link;
}

struct catalog_value *node_closed_links_withhold_edited(int *error, const char *id,
							const struct catalog_value *edited,
							const struct catalog_value *listing)
{
	return withhold(error, NULL, edited, find_allowed(error, id, edited, listing));
}
