/* A CKAN package is put into order first and read by the property table then.
 *
 * Into order: the members of "extras" become members; what CKAN writes for "nothing" (null, "")
 * goes; members that speak of one thing ("publisher_name", "publisher_email") become one node; a
 * text that "..._translated" has too goes.  The names are those of CKAN itself, of ckanext-dcat
 * (both its extras and its scheming form), of ckanext-fluent, and of udata, whose API answers
 * alike.
 */
#include "catalog/format/ckan.h"

#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "catalog/format/build/geometry.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/format/build/part.h"

#define EXTRAS_MAX   1000 /* that become members; more stay extras */

/* --- into order ------------------------------------------------------------------------- */

/* An extra is text; lists and objects stand in it as JSON. */
static struct catalog_value *value_of_extra(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	struct catalog_value *json = NULL;
	struct catalog_span span = {(const uint8_t *)text, catalog_value_text_len(value)};
	int r;

	/* GeoJSON stays text, as "spatial" wants it. */
	if (text != NULL && (text[0] == '[' || text[0] == '{') &&
	    !catalog_reader_geometry_is(text)) {
		r = catalog_json_read(span, &json, NULL);
		if (r == 0)
			return json;
		if (r == -ENOMEM)
			return NULL;
	}
	return catalog_value_clone(value);
}

/* {"extras": [{"key", "value"}, ...]} become members; those that are there already stay extras. */
static int lift_extras(struct catalog_value *package)
{
	struct catalog_value *extras = catalog_value_take(package, "extras");
	struct catalog_value *left = catalog_value_new_list();
	int r = left == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(extras); i++) {
		const struct catalog_value *extra = catalog_reader_build_at(extras, i);
		const char *key = catalog_value_text(catalog_value_get(extra, "key"));
		const struct catalog_value *value = catalog_value_get(extra, "value");

		if (key != NULL && value == NULL)
			continue; /* it was empty */
		if (key != NULL && i < EXTRAS_MAX && catalog_value_get(package, key) == NULL)
			r = catalog_value_set(package, key, value_of_extra(value));
		else
			r = catalog_value_append(left, catalog_value_clone(extra));
	}
	if (r == 0 && catalog_value_count(left) > 0) {
		r = catalog_value_set(package, "extras", left);
		left = NULL;
	}
	catalog_value_free(extras);
	catalog_value_free(left);
	return r;
}

/* ckanext-dcat writes the lists of a resource so, too. */
static int lift_lists(struct catalog_value *resource)
{
	static const char *const names[] = {"language", "conforms_to", "documentation",
					    "access_services", "applicable_legislation"};
	int r = 0;

	for (size_t i = 0; i < COUNT(names) && r == 0; i++) {
		struct catalog_value *value = catalog_value_take(resource, names[i]);

		if (value != NULL)
			r = catalog_value_set(resource, names[i], value_of_extra(value));
		catalog_value_free(value);
	}
	return r;
}

/* ckanext-restricted writes an object, often as a string.  Its list of accounts is private. */
static int lift_restricted(struct catalog_value *resource)
{
	const struct catalog_value *given = catalog_value_get(resource, "restricted");
	struct catalog_value *field = given != NULL ? value_of_extra(given) : NULL;
	struct catalog_value *users = catalog_value_take(field, "allowed_users");
	const char *level = catalog_value_get_text(field, "level");
	bool is_needed = catalog_value_text_len(users) + catalog_value_count(users) > 0 ||
			 (level[0] != '\0' && strcmp(level, "public") != 0);

	catalog_value_free(users);
	if (is_needed || (given != NULL && field == NULL))
		return catalog_value_set(resource, "restricted", field);
	catalog_value_free(field);
	return 0;
}

/* --- our own ---------------------------------------------------------------------------- */

static void drop(struct catalog_value *map, const char *const *names, size_t count)
{
	for (size_t i = 0; i < count; i++)
		catalog_value_free(catalog_value_take(map, names[i]));
}

/* Drop what a package of ours (catalog/export/ckan.h) says of the node, or twice: it would only be
 * undone.  What was changed in it stays. */
static int drop_ours(struct catalog_value *package)
{
	static const char *const names[] = {"guid",
					    "uri",
					    "receipt",
					    "log",
					    "id",
					    "name",
					    "private",
					    "state",
					    "isopen",
					    "groups",
					    "organization",
					    "owner_org",
					    "type",
					    "creator_user_id",
					    "metadata_created",
					    "metadata_modified",
					    "relationships_as_subject",
					    "relationships_as_object"};
	static const char *const of_resources[] = {"id",
						   "position",
						   "state",
						   "created",
						   "last_modified",
						   "metadata_modified",
						   "resource_type",
						   "datastore_active"};
	static const char *const twice[][2] = {
		{"author", "creator_name"},        {"author", "publisher_name"},
		{"author_email", "creator_email"}, {"author_email", "publisher_email"},
		{"maintainer", "contact_name"},    {"maintainer_email", "contact_email"}};
	struct catalog_value *resources = catalog_value_take(package, "resources");
	const char *licence = catalog_value_text(catalog_value_get(package, "license_id"));
	bool has_url = catalog_value_get(package, "license_url") != NULL;

	drop(package, names, COUNT(names));
	for (size_t i = 0; i < COUNT(twice); i++) {
		const struct catalog_value *one = catalog_value_get(package, twice[i][0]);

		if (one != NULL &&
		    catalog_value_equal(one, catalog_value_get(package, twice[i][1])))
			drop(package, &twice[i][0], 1);
	}
	if (has_url || (licence != NULL && strcmp(licence, "notspecified") == 0))
		catalog_value_free(catalog_value_take(package, "license_title"));
	catalog_value_free(catalog_value_take(package, "license_id"));
	for (size_t i = 0; i < catalog_reader_build_count(resources); i++) {
		/* The list is ours. */
		struct catalog_value *one =
			(struct catalog_value *)(uintptr_t)catalog_reader_build_at(resources, i);

		if (catalog_value_type(one) != CATALOG_VALUE_MAP)
			continue;
		drop(one, of_resources, COUNT(of_resources));
		if (catalog_value_get(one, "access_url") != NULL ||
		    catalog_value_get(one, "download_url") != NULL)
			catalog_value_free(catalog_value_take(one, "url"));
	}
	return resources == NULL ? 0 : catalog_value_set(package, "resources", resources);
}

/* --- parts that are told in several members ----------------------------------------------- */

/* Move member from of package to member to of node. */
struct gathering {
	const char *from;
	const char *to;
};

/* Make one node of members of package, under key, unless there is something already. */
static int gather(struct catalog_value *package, const char *key, const struct gathering *members,
		  size_t count)
{
	struct catalog_value *node;
	int r = 0;

	if (catalog_value_get(package, key) != NULL)
		return 0;
	node = catalog_value_new_map();
	if (node == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < count && r == 0; i++) {
		struct catalog_value *child;

		if (catalog_value_get(node, members[i].to) != NULL)
			continue;
		child = catalog_value_take(package, members[i].from);
		if (child != NULL)
			r = catalog_value_set(node, members[i].to, child);
	}
	if (r == 0 && catalog_value_count(node) > 0)
		return catalog_value_set(package, key, node);
	catalog_value_free(node);
	return r;
}

static int gather_all(struct catalog_value *package)
{
	static const struct gathering publisher[] = {
		{"publisher_name", "name"},   {"dcat_publisher_name", "name"},
		{"publisher_email", "email"}, {"dcat_publisher_email", "email"},
		{"publisher_url", "url"},     {"publisher_uri", "uri"},
		{"publisher_type", "type"},   {"publisher_identifier", "identifier"},
	};
	static const struct gathering creator[] = {
		{"creator_name", "name"},   {"dcat_creator_name", "name"},
		{"creator_email", "email"}, {"dcat_creator_email", "email"},
		{"creator_url", "url"},     {"creator_uri", "uri"},
		{"creator_type", "type"},   {"creator_identifier", "identifier"},
		{"author", "name"},         {"author_email", "email"},
	};
	static const struct gathering contact[] = {
		{"contact_name", "name"}, {"contact_email", "email"}, {"contact_url", "url"},
		{"contact_uri", "uri"},   {"maintainer", "name"},     {"maintainer_email", "email"},
	};
	static const struct gathering period[] = {
		{"temporal_start", "start"},
		{"temporal_end", "end"},
	};
	static const struct gathering place[] = {
		{"spatial_uri", "uri"},   {"spatial_text", "text"},         {"spatial", "geom"},
		{"spatial_bbox", "bbox"}, {"spatial_centroid", "centroid"},
	};
	const char *spatial = catalog_value_text(catalog_value_get(package, "spatial"));
	const struct catalog_value *of_udata = catalog_value_get(package, "spatial");
	int r = 0;

	/* udata has zones where it has no geometry: "fr:commune:75056". */
	if (catalog_value_get(of_udata, "zones") != NULL &&
	    catalog_value_type(catalog_value_get(of_udata, "geom")) == CATALOG_VALUE_NULL)
		r = catalog_value_set(package, "zones", catalog_value_take(package, "spatial"));
	/* udata's API 2 links to the resources, and a person may own a dataset. */
	if (r == 0 && catalog_value_get(catalog_value_get(package, "resources"), "href") != NULL)
		r = catalog_value_set(package, "files", catalog_value_take(package, "resources"));
	if (r == 0 && catalog_value_get(catalog_value_get(package, "owner"), "last_name") != NULL)
		r = catalog_value_set(package, "publisher", catalog_value_take(package, "owner"));
	if (r == 0)
		r = gather(package, "publisher", publisher, COUNT(publisher));
	if (r == 0)
		r = gather(package, "creator", creator, COUNT(creator));
	if (r == 0)
		r = gather(package, "contact", contact, COUNT(contact));
	if (r == 0)
		r = gather(package, "temporal_coverage", period, COUNT(period));
	/* "spatial" may be the name of a place: then it is one of its own. */
	if (r == 0 && (spatial == NULL || catalog_reader_geometry_is(spatial)))
		r = gather(package, "spatial_coverage", place, COUNT(place));
	return r;
}

/* Drop the text under key if "key_translated" says it, in whatever language. */
static void drop_translated(struct catalog_value *package, const char *key)
{
	const struct catalog_value *translated;
	const char *text = catalog_value_text(catalog_value_get(package, key));
	char name[40];

	snprintf(name, sizeof name, "%s_translated", key);
	translated = catalog_value_get(package, name);
	for (size_t i = 0; i < catalog_value_count(translated); i++) {
		const char *other;

		if (catalog_value_type(translated) != CATALOG_VALUE_MAP)
			return;
		other = catalog_value_text(catalog_value_at(translated, i, NULL));
		if (other != NULL && text != NULL && strcmp(other, text) == 0) {
			catalog_value_free(catalog_value_take(package, key));
			return;
		}
	}
}

/* Take a value that member from says for member to, if to says none. */
static int fall_back(struct catalog_value *package, const char *to, const char *from)
{
	const struct catalog_value *value = catalog_value_get(package, from);

	if (catalog_value_get(package, to) != NULL || value == NULL)
		return 0;
	return catalog_value_set(package, to, catalog_value_clone(value));
}

/* --- tables ----------------------------------------------------------------------------- */

static void resources(struct catalog_reader_build *build,
		      const struct catalog_reader_build_target *target,
		      const struct catalog_value *value);

static const catalog_reader_build_field fields[CATALOG_PROPERTY_TYPES] = {
	[CATALOG_PROPERTY_DISTRIBUTION] = resources,
	[CATALOG_PROPERTY_LICENCE] = catalog_reader_field_phrase,
	[CATALOG_PROPERTY_DESCRIPTION] = catalog_reader_field_markdown,
};

static const struct catalog_reader_build_row resource_rows[] = {
	{"allowed_users", NULL, NULL},    /* private */
	{"package_id", NULL, NULL},       /* the package that it stands in */
	{"tracking_summary", NULL, NULL}, /* how often it was looked at: no change */
	{"metrics", NULL, NULL},          /* likewise, of udata */
};
static const struct catalog_reader_build_schema resource_schema = {
	CATALOG_PROPERTY_DISTRIBUTION, CATALOG_PROPERTY_CKAN, fields, resource_rows,
	COUNT(resource_rows),
};

static void resources(struct catalog_reader_build *build,
		      const struct catalog_reader_build_target *target,
		      const struct catalog_value *value)
{
	static const struct gathering checksum[] = {{"hash_algorithm", "algorithm"},
						    {"hash", "value"}};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		struct catalog_value *resource = catalog_value_clone(one);

		if (resource != NULL && catalog_value_type(resource) == CATALOG_VALUE_MAP) {
			drop_translated(resource, "name");
			drop_translated(resource, "description");
			if (lift_lists(resource) != 0 ||
			    (build->is_foreign && lift_restricted(resource) != 0) ||
			    gather(resource, "checksum", checksum, COUNT(checksum)) != 0)
				build->error = -ENOMEM;
		}
		if (resource == NULL)
			build->error = -ENOMEM;
		else
			catalog_reader_part_each_class(build, target, resource, &resource_schema);
		catalog_value_free(resource);
	}
}

/* CKAN's own organization, for publisher if nothing else says it. "name" is its name in URLs. */
static void organization(struct catalog_reader_build *build,
			 const struct catalog_reader_build_target *target,
			 const struct catalog_value *value)
{
	static const struct catalog_reader_build_row rows[] = {
		{"title_translated", "name", catalog_reader_field_title},
		{"title", "name", catalog_reader_field_title},
		{"display_name", "name", catalog_reader_field_title},
	};
	struct catalog_value *node;

	if (catalog_value_type(value) != CATALOG_VALUE_MAP) {
		catalog_reader_part_agent(build, target, value);
		return;
	}
	node = catalog_value_clone(value);
	if (node == NULL ||
	    (catalog_value_get(node, "title") == NULL && fall_back(node, "title", "name") != 0)) {
		build->error = -ENOMEM;
		catalog_value_free(node);
		return;
	}
	drop_translated(node, "title");
	catalog_reader_part_one(build, target, node, rows, COUNT(rows));
	catalog_value_free(node);
}

/* What a package is: "dataset", unless an extension says otherwise. */
static void kind(struct catalog_reader_build *build,
		 const struct catalog_reader_build_target *target,
		 const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (text == NULL || strcmp(text, "dataset") != 0)
		catalog_reader_build_keep(build, target, value);
}

static const struct catalog_reader_build_row package_rows[] = {
	{"organization", "publisher", organization},
	{"metadata_modified", "modified", catalog_reader_field_date},
	{"last_modified", "modified", catalog_reader_field_date},
	{"type", "extra", kind},
	{"allowed_users", NULL, NULL},    /* private */
	{"num_resources", NULL, NULL},    /* counted */
	{"num_tags", NULL, NULL},         /* counted */
	{"tracking_summary", NULL, NULL}, /* how often it was looked at: no change */
	{"metrics", NULL, NULL},          /* likewise, of udata */
};
static const struct catalog_reader_build_schema package_schema = {
	CATALOG_PROPERTY_DATASET, CATALOG_PROPERTY_CKAN, fields, package_rows, COUNT(package_rows),
};

/* --- records ---------------------------------------------------------------------------- */

/* JKAN describes a dataset by hand, with most of CKAN's names and without its "id" and "name". */
static int rename_jkan(struct catalog_value *package)
{
	static const struct gathering names[] = {{"date_issued", "issued"},
						 {"date_modified", "modified"},
						 {"department", "organization"},
						 {"category", "theme"}};
	int r = 0;

	if (catalog_value_get(package, "id") != NULL || catalog_value_get(package, "name") != NULL)
		return 0;
	for (size_t i = 0; r == 0 && i < COUNT(names); i++)
		if (catalog_value_get(package, names[i].from) != NULL &&
		    catalog_value_get(package, names[i].to) == NULL)
			r = catalog_value_set(package, names[i].to,
					      catalog_value_take(package, names[i].from));
	return r;
}

/* A CKAN that has harvested a node shows the nearest licence that it knows.  The exact one is in
 * the extra "license". */
static void prefer_exact_licence(struct catalog_value *package)
{
	static const char *const names[] = {"license_url", "license_title", "license_id"};

	if (catalog_value_get(package, "license") != NULL &&
	    strncmp(catalog_value_get_text(package, "guid"), "urn:fedcat:", 11) == 0)
		drop(package, names, COUNT(names));
}

/* Put a package into order.  Returns 0, -ENOMEM. */
static int prepare(struct catalog_value *package, bool is_ours)
{
	int r = lift_extras(package);

	if (r == 0)
		r = is_ours ? drop_ours(package) : rename_jkan(package);
	prefer_exact_licence(package);
	if (r == 0)
		r = gather_all(package);
	if (r == 0)
		r = fall_back(package, "identifier", "guid");
	if (r == 0 && catalog_value_get(package, "identifier") == NULL) {
		r = fall_back(package, "identifier", "id");
		catalog_value_free(catalog_value_take(package, "id"));
	}
	if (r == 0 && catalog_value_get(package, "identifier") == NULL)
		r = fall_back(package, "identifier", "name");
	/* CKAN itself shows the name where there is no title. */
	if (r == 0 && catalog_value_get(package, "title_translated") == NULL)
		r = fall_back(package, "title", "name");
	if (catalog_value_count(catalog_value_get(package, "tags_translated")) > 0)
		catalog_value_free(catalog_value_take(package, "tags"));
	drop_translated(package, "title");
	drop_translated(package, "notes");
	return r;
}

int catalog_reader_ckan_build(const char *language, struct catalog_value *package,
			      const struct catalog_reader_own *own,
			      struct catalog_reader_build *build)
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];
	/* Before the extras are members: theirs may be anything. */
	struct catalog_reader_hidden_flags hidden = catalog_reader_hidden_of(package);
	int r = prepare(package, own->is_ours);

	if (catalog_reader_build_language(catalog_value_get(package, "language"), tag) == 0)
		language = tag;
	catalog_reader_build_init(build, own->language[0] != '\0' ? own->language : language);
	build->is_foreign = !own->is_ours;
	if (!own->is_ours) /* what was published was meant to be */
		build->hidden = hidden;
	if (r == 0)
		catalog_reader_build_class(build, &package_schema, package, build->listing, "");
	catalog_reader_own_apply(own, build);
	return r == 0 ? build->error : r;
}
