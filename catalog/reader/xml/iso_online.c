#include "catalog/reader/xml/iso_online.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/format/build/link_format.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/tree.h"
#include "catalog/base/size.h"
#include "catalog/vocabulary/placeholder.h"

/* Fields of CI_OnlineResource.  Others go to "extra": protocol, function, applicationProfile. */
static const struct catalog_reader_build_row online_rows[] = {
	{"linkage", "accessURL", catalog_reader_field_url},
	{"downloadURL", "downloadURL", catalog_reader_field_url},
	{"name", "title", catalog_reader_field_title},
	{"description", "description", catalog_reader_field_text},
	{"mediaType", "mediaType", catalog_reader_field_line},
	{"format", "format", catalog_reader_field_line},
	{"byteSize", "byteSize", catalog_reader_field_bytes},
};

/* State shared by the links of a distribution. */
struct shared {
	const struct catalog_value *format; /* NULL if there is none, or several */
	struct catalog_value *size;         /* set only if the transfer options have one link */
	bool is_alone;                      /* the distribution has one link */
	bool is_format_used;
};

static const char *text_at(const struct catalog_value *map, const char *key, char room[32])
{
	const char *text = catalog_reader_build_first_text(catalog_value_get(map, key), room);

	return text == NULL ? "" : text;
}

const char *catalog_reader_iso_online_service(const char *protocol)
{
	static const struct {
		const char *part, *name;
	} services[] = {
		{"WMTS", "WMTS"},
		{"WMS", "WMS"},
		{"WFS", "WFS"},
		{"WCS", "WCS"},
		{"WPS", "WPS"},
		{"SOS", "SOS"},
		{"CSW", "CSW"},
		{"ESRI:REST", "ESRI REST"},
		{"arcgis", "ESRI REST"},
		{"OGC API", "OGC API"},
		{"OGC:OGC-API", "OGC API"},
		{"WebMapService", "WMS"},
		{"atom", "Atom"},
	};

	for (size_t i = 0; i < COUNT(services); i++)
		if (strcasestr(protocol, services[i].part) != NULL)
			return services[i].name;
	return NULL;
}

/* The type of service behind a link, from its protocol or its "service" parameter. */
static const char *find_service(const char *protocol, const char *url)
{
	const char *asked = strcasestr(url, "service=");
	const char *service = catalog_reader_iso_online_service(protocol);

	if (service != NULL || asked == NULL || asked == url || strchr("?&", asked[-1]) == NULL)
		return service;
	/* Under a protocol such as WWW:DOWNLOAD, any other request returns a file. */
	if (protocol[0] != '\0' && strcasestr(url, "request=GetCapabilities") == NULL)
		return NULL;
	return catalog_reader_iso_online_service(asked);
}

/* Whether a link leads to information about the data rather than to the data. */
static bool is_information(const char *function, const char *url)
{
	return strcasestr(url, "request=GetRecordById") != NULL ||
	       strstr(url, "#/metadata/") != NULL || /* a record's page in GeoNetwork */
	       strcasecmp(function, "information") == 0 ||
	       strcasecmp(function, "completeMetadata") == 0 ||
	       strcasecmp(function, "browseGraphic") == 0;
}

static void put_page(struct catalog_reader_build *build, struct catalog_value *link)
{
	const struct catalog_reader_build_target page = {build->listing, "", "page", "onLine"};
	struct catalog_value *url = catalog_reader_tree_take(build, link, "linkage");
	const struct catalog_value *pages;

	if (url != NULL)
		catalog_reader_field_urls(build, &page, url);
	/* Keep a named page's URL with its name. */
	pages = catalog_value_get(build->listing, "page");
	if (url != NULL && catalog_value_get(link, "name") != NULL &&
	    catalog_value_count(pages) > 0)
		catalog_reader_tree_set(build, link, "linkage",
					catalog_value_clone(catalog_value_at(
						pages, catalog_value_count(pages) - 1, NULL)));
	if (catalog_value_get(link, "name") != NULL ||
	    catalog_value_get(link, "description") != NULL)
		catalog_reader_tree_keep(build, build->listing, "onLine", link);
	catalog_value_free(url);
}

/* Whether the format of a distribution is that of one of its links. */
static bool has_format(const struct shared *shared, const char *url, bool is_download)
{
	char room[32];
	const char *name = catalog_reader_build_text(shared->format, room);

	if (name == NULL || catalog_placeholder_is(name, strlen(name)))
		return false;
	switch (catalog_reader_link_format_compare(url, name)) {
	case CATALOG_READER_LINK_FORMAT_SAME: return true;
	case CATALOG_READER_LINK_FORMAT_OTHER: return false;
	case CATALOG_READER_LINK_FORMAT_UNKNOWN: break;
	}
	return is_download || shared->is_alone;
}

/* Put one link.  Modifies link. */
static void put_link(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target, struct catalog_value *link,
		     struct shared *shared)
{
	char protocol_room[32], function_room[32];
	const char *protocol = text_at(link, "protocol", protocol_room);
	const char *function = text_at(link, "function", function_room);
	char url_room[32];
	const char *url = text_at(link, "linkage", url_room);
	const char *service = find_service(protocol, url);
	bool is_download = service == NULL && (strcmp(function, "download") == 0 ||
					       strcasestr(protocol, "download") != NULL);
	struct catalog_value *type;

	if (is_information(function, url)) {
		put_page(build, link);
		return;
	}
	type = catalog_reader_tree_take(build, link, "name/type"); /* of a MimeFileType */
	catalog_reader_tree_set(build, link, "mediaType", type);
	if (service != NULL) {
		catalog_reader_tree_set(build, link, "format", catalog_value_new_string(service));
	} else if (has_format(shared, url, is_download)) {
		catalog_reader_tree_set(build, link, "format", catalog_value_clone(shared->format));
		shared->is_format_used = true;
	}
	if (is_download && catalog_value_get(link, "linkage") != NULL)
		catalog_reader_tree_set(build, link, "downloadURL",
					catalog_value_clone(catalog_value_get(link, "linkage")));
	catalog_reader_tree_set(build, link, "byteSize", shared->size);
	shared->size = NULL;
	if (build->error == 0)
		catalog_reader_part_each(build, target, link, online_rows, COUNT(online_rows));
}

/* The size in bytes, or NULL if invalid.  transferSize is in megabytes unless a unit is given. */
static struct catalog_value *size_of(struct catalog_reader_build *build,
				     struct catalog_value *options)
{
	char size_room[32], unit_room[32], text[80];
	const char *size = text_at(options, "transferSize", size_room);
	const char *unit = text_at(options, "unitsOfDistribution", unit_room);
	int64_t bytes;
	bool changed;

	snprintf(text, sizeof text, "%.30s %.20s", size, unit[0] == '\0' ? "MB" : unit);
	if (size[0] == '\0' || catalog_size_read(text, &bytes, &changed) != 0)
		return NULL;
	catalog_value_free(catalog_reader_tree_take(build, options, "transferSize"));
	catalog_value_free(catalog_reader_tree_take(build, options, "unitsOfDistribution"));
	return catalog_map_check(&build->error, catalog_value_new_int(bytes));
}

/* Put the links of one MD_DigitalTransferOptions.  Takes ownership of options. */
static void put_options(struct catalog_reader_build *build,
			const struct catalog_reader_build_target *target,
			struct catalog_value *options, struct shared *shared)
{
	struct catalog_value *links = catalog_reader_tree_take(build, options, "onLine");
	size_t count = catalog_reader_build_count(links);

	shared->size = count == 1 ? size_of(build, options) : NULL;
	for (size_t i = 0; i < count && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(links, i);
		struct catalog_value *link = catalog_value_clone(one);

		if (link == NULL)
			build->error = -ENOMEM;
		else if (catalog_value_type(link) == CATALOG_VALUE_MAP)
			put_link(build, target, link, shared);
		else
			catalog_reader_tree_keep(build, build->listing, "onLine", link);
		catalog_value_free(link);
	}
	catalog_value_free(shared->size);
	catalog_value_free(links);
	catalog_reader_tree_keep(build, build->listing, "transferOptions", options);
	catalog_value_free(options);
}

/* Remove and return a distribution's only format.  Returns NULL if there are none or several. */
static struct catalog_value *take_format(struct catalog_reader_build *build,
					 struct catalog_value *distribution)
{
	static const char *const paths[] = {"distributionFormat/name",
					    "distributionFormat/formatSpecificationCitation/title"};
	struct catalog_value *format = NULL;

	for (size_t i = 0; i < COUNT(paths) && format == NULL && build->error == 0; i++) {
		format = catalog_reader_tree_take(build, distribution, paths[i]);
		if (catalog_reader_build_count(format) > 1) {
			/* The formats cannot be matched to links. */
			catalog_reader_tree_keep(build, build->listing, "distributionFormat",
						 format);
			catalog_value_free(format);
			return NULL;
		}
	}
	return format;
}

/* Put the links of one MD_Distribution.  Modifies distribution. */
static void put_distribution(struct catalog_reader_build *build,
			     const struct catalog_reader_build_target *target,
			     struct catalog_value *distribution)
{
	static const char *const paths[] = {"transferOptions",
					    "distributor/distributorTransferOptions"};
	struct catalog_value *format = take_format(build, distribution);
	struct catalog_value *all = catalog_value_new_list();
	struct shared shared = {.format = format};
	size_t links = 0;

	for (size_t i = 0; i < COUNT(paths); i++)
		if (all == NULL ||
		    catalog_reader_tree_gather(distribution, paths[i], '/', all) != 0)
			build->error = -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(all); i++)
		links += catalog_reader_build_count(
			catalog_value_get(catalog_value_at(all, i, NULL), "onLine"));
	shared.is_alone = links == 1;
	for (size_t i = 0; i < catalog_value_count(all) && build->error == 0; i++)
		put_options(build, target, catalog_value_clone(catalog_value_at(all, i, NULL)),
			    &shared);
	if (!shared.is_format_used)
		catalog_reader_tree_keep(build, build->listing, "distributionFormat", format);
	catalog_value_free(all);
	catalog_value_free(format);
}

void catalog_reader_iso_online_field(struct catalog_reader_build *build,
				     const struct catalog_reader_build_target *target,
				     const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *distribution =
			catalog_value_clone(catalog_reader_build_at(value, i));

		put_distribution(build, target, distribution);
		catalog_reader_tree_keep(build, target->into, target->from, distribution);
		catalog_value_free(distribution);
	}
}
