/* Collections of a STAC catalogue, and of any OGC API: answers of /collections, and single ones.
 * Their items are data and have no row.
 */
#include "catalog/reader/json/terms.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/among.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static const struct catalog_reader_terms_row provider_rows[] = {
	{"name", "name", NULL},
	{"url", "homepage", NULL},
	{"roles", NULL, NULL},
};
CATALOG_READER_TERMS_NODE(make_provider, provider_rows)

static const struct catalog_reader_terms_row asset_rows[] = {
	{"title", "title", NULL},
	{"description", "description", catalog_reader_terms_markdown},
	{"href", "downloadURL", catalog_reader_terms_link},
	{"type", "mediaType", NULL},
	{"roles", NULL, NULL},
	{"rel", NULL, NULL},
	{"hreflang", NULL, NULL},
};
CATALOG_READER_TERMS_NODE(make_asset, asset_rows)

/* "2015-06-27T00:00:00Z" and null, between which the first interval lies. */
static struct catalog_value *make_period(struct catalog_reader_terms *terms,
					 const struct catalog_value *value)
{
	const char *start = catalog_value_text(catalog_value_first(value));
	const char *end = catalog_value_count(value) > 1
				  ? catalog_value_text(catalog_value_at(value, 1, NULL))
				  : NULL;
	struct catalog_value *period = catalog_value_new_map();

	(void)terms;
	if (period == NULL ||
	    (start != NULL &&
	     catalog_value_set(period, "startDate", catalog_value_new_string(start)) != 0) ||
	    (end != NULL &&
	     catalog_value_set(period, "endDate", catalog_value_new_string(end)) != 0)) {
		catalog_value_free(period);
		return NULL;
	}
	return period;
}

static const struct catalog_reader_terms_row rows[] = {
	{"id", "identifier", NULL},
	{"title", "title", NULL},
	{"description", "description", catalog_reader_terms_markdown},
	{"keywords", "keyword", NULL},
	{"license_link", "license", NULL},
	{"license", "license", NULL},
	{"producer", "creator", make_provider},
	{"host", "publisher", make_provider},
	{"box", "spatial", NULL},
	{"period", "temporal", make_period},
	{"page", "landingPage", NULL},
	{"files", "distribution", make_asset},
	{"created", "issued", NULL},
	{"updated", "modified", NULL},
	{"version", "version", NULL},
	{"links", NULL, NULL}, /* between answers */
	{"type", NULL, NULL},
	{"stac_version", NULL, NULL},
	{"stac_extensions", NULL, NULL},
	{"itemType", NULL, NULL},
	{"crs", NULL, NULL},
	{"storageCrs", NULL, NULL},
};

/* Put a copy of child under name, if there is one and the record has none. */
static int put(struct catalog_value *record, const char *name, const struct catalog_value *child)
{
	if (child == NULL || catalog_value_get(record, name) != NULL)
		return 0;
	return catalog_value_set(record, name, catalog_value_clone(child));
}

/* The first, which holds the others; of six numbers those of the ground. */
static int put_box(struct catalog_value *record)
{
	const struct catalog_value *boxes = catalog_reader_terms_get(record, "extent.spatial.bbox");
	const struct catalog_value *box = boxes;
	struct catalog_value *flat = catalog_value_new_list();
	size_t count;
	int r = flat == NULL ? -ENOMEM : 0;

	if (catalog_value_type(catalog_value_first(boxes)) == CATALOG_VALUE_LIST)
		box = catalog_value_first(boxes);
	count = catalog_value_count(box);
	for (size_t i = 0; i < count && r == 0; i++)
		if (count != 6 || i % 3 != 2)
			r = catalog_value_append(
				flat, catalog_value_clone(catalog_value_at(box, i, NULL)));
	if (r == 0 && count > 0)
		return catalog_value_set(record, "box", flat);
	catalog_value_free(flat);
	return r;
}

static int put_links(struct catalog_value *record)
{
	static const struct {
		const char *relation, *name;
	} relations[] = {{"license", "license_link"}, {"about", "page"}, {"self", "page"}};
	const struct catalog_value *links = catalog_value_get(record, "links");
	int r = 0;

	for (size_t k = 0; k < COUNT(relations); k++)
		for (size_t i = 0; i < catalog_value_count(links) && r == 0; i++) {
			const struct catalog_value *link = catalog_value_at(links, i, NULL);

			if (strcmp(catalog_reader_terms_text(link, "rel"), relations[k].relation) ==
			    0)
				r = put(record, relations[k].name, catalog_value_get(link, "href"));
		}
	return r;
}

/* Who made the data, and who has them; without a host, the first of all has. */
static int put_providers(struct catalog_value *record)
{
	const struct catalog_value *providers = catalog_value_get(record, "providers");
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(providers) && r == 0; i++) {
		const struct catalog_value *one = catalog_value_at(providers, i, NULL);
		const struct catalog_value *roles = catalog_value_get(one, "roles");

		for (size_t k = 0; k < catalog_value_count(roles) && r == 0; k++) {
			const char *role = catalog_value_text(catalog_value_at(roles, k, NULL));

			if (role != NULL &&
			    (strcmp(role, "host") == 0 || strcmp(role, "producer") == 0))
				r = put(record, role, one);
		}
	}
	if (r == 0 && catalog_value_count(providers) > 0)
		r = put(record, "host", catalog_value_first(providers));
	return r;
}

/* Put the links to the data into files.  STAC has assets for that, and other OGC APIs have not. */
static int add_links(const struct catalog_value *record, struct catalog_value *files)
{
	static const char *const relations[] = {"items", "enclosure", "canonical", "data"};
	const struct catalog_value *links = catalog_value_get(record, "links");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(links); i++) {
		const struct catalog_value *link = catalog_value_at(links, i, NULL);
		const char *type = catalog_reader_terms_text(link, "type");

		if (strncmp(type, "text/html", 9) != 0 &&
		    catalog_among_texts(catalog_reader_terms_text(link, "rel"), relations,
					COUNT(relations)))
			r = catalog_value_append(files, catalog_value_clone(link));
	}
	return r;
}

/* Files have names as keys; small pictures of the data are none. */
static int put_files(struct catalog_value *record)
{
	const struct catalog_value *assets = catalog_value_get(record, "assets");
	struct catalog_value *files = catalog_value_new_list();
	int r = files == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(assets) && r == 0; i++) {
		const struct catalog_value *one = catalog_value_at(assets, i, NULL);
		const struct catalog_value *roles = catalog_value_get(one, "roles");
		const char *role = catalog_value_text(catalog_value_first(roles));

		if (role == NULL ||
		    (strcmp(role, "thumbnail") != 0 && strcmp(role, "overview") != 0))
			r = catalog_value_append(files, catalog_value_clone(one));
	}
	if (r == 0 && catalog_value_get(record, "stac_version") == NULL)
		r = add_links(record, files);
	if (r == 0 && catalog_value_count(files) > 0)
		return catalog_value_set(record, "files", files);
	catalog_value_free(files);
	return r;
}

static int prepare(struct catalog_reader_terms *terms, struct catalog_value **record)
{
	const struct catalog_value *intervals =
		catalog_reader_terms_get(*record, "extent.temporal.interval");
	int r = put(*record, "title", catalog_value_get(*record, "id"));

	(void)terms;
	if (r == 0 && catalog_value_count(intervals) > 0)
		r = put(*record, "period", intervals);
	if (r == 0)
		r = put_box(*record);
	if (r == 0)
		r = put_links(*record);
	if (r == 0)
		r = put_providers(*record);
	if (r == 0)
		r = put_files(*record);
	for (size_t i = 0; i < 3; i++) {
		static const char *const done[] = {"extent", "providers", "assets"};

		catalog_value_free(catalog_value_take(*record, done[i]));
	}
	return r;
}

int catalog_reader_stac_read(struct catalog_reader_source *source,
			     const struct catalog_reader_options *options,
			     struct catalog_reader_sink *sink,
			     struct catalog_reader_error *ret_error)
{
	static const struct catalog_reader_terms_format format = {rows, COUNT(rows), prepare};

	return catalog_reader_terms_read(source, options, &format, sink, ret_error);
}
