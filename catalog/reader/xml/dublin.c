#include "catalog/reader/xml/dublin.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/format/build/formats.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/tree.h"
#include "catalog/format/text/interval.h"
#include "catalog/reader/xml/download.h"
#include "catalog/reader/xml/iso_online.h"
#include "catalog/base/url.h"

/* --- names and people ------------------------------------------------------------------------ */

/* The first that is an address is where the dataset is shown. */
static void identifiers(struct catalog_reader_build *build,
			const struct catalog_reader_build_target *target,
			const struct catalog_value *value)
{
	const struct catalog_reader_build_target page = {target->into, "", "landingPage",
							 target->from};

	catalog_reader_field_lines(build, target, value);
	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		char room[32];
		const char *text = catalog_reader_build_text(one, room);

		if (text != NULL && strncasecmp(text, "http", 4) == 0 &&
		    catalog_url_check(text) == 0 &&
		    catalog_value_get(target->into, "landingPage") == NULL)
			catalog_reader_field_url(build, &page, one);
	}
}

static void agents(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *node = catalog_reader_tree_named(
			build, catalog_reader_build_at(value, i), NULL, 0);

		if (node == NULL)
			return;
		if (strcmp(target->key, "creator") == 0)
			catalog_reader_part_agents(build, target, node);
		else if (catalog_value_get(target->into, target->key) == NULL)
			catalog_reader_part_agent(build, target, node);
		else
			catalog_reader_tree_keep(build, target->into, target->from, node);
		catalog_value_free(node);
	}
}

/* --- dates and kinds ------------------------------------------------------------------------- */

/* Of several dates, whose kinds nobody says, the first day is that of the publication: a repository
 * adds when it received and opened the record. */
static void dates(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	size_t count = catalog_reader_build_count(value), first = 0;
	char room[32], first_room[32];

	for (size_t i = 1; i < count; i++) {
		const char *text =
			catalog_reader_build_text(catalog_reader_build_at(value, i), room);
		const char *best = catalog_reader_build_text(catalog_reader_build_at(value, first),
							     first_room);

		if (text != NULL && (best == NULL || strcmp(text, best) < 0))
			first = i;
	}
	for (size_t i = 0; i < count && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);

		if (i == first && catalog_value_get(target->into, target->key) == NULL)
			catalog_reader_field_date(build, target, one);
		else
			catalog_reader_tree_keep(build, target->into, target->from, one);
	}
}

static void types(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		char room[32];
		const char *text = catalog_reader_build_text(one, room);

		if (text == NULL || strcasecmp(text, "dataset") == 0)
			continue;
		if (catalog_value_get(target->into, target->key) == NULL &&
		    !catalog_one_of_words(text, "PeerReviewed NonPeerReviewed"))
			catalog_reader_field_line(build, target, one);
		else
			catalog_reader_tree_keep(build, target->into, target->from, one);
	}
}

/* --- where and when -------------------------------------------------------------------------- */

/* A coverage is a time if it reads as one, else a place. */
static void coverage(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	const struct catalog_reader_build_target temporal = {target->into, "", "temporal",
							     target->from};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		char room[32], start[CATALOG_DATE_BYTES_MAX + 1], end[CATALOG_DATE_BYTES_MAX + 1];
		const char *text = catalog_reader_build_text(one, room);
		struct catalog_value *plain = text == NULL ? NULL : catalog_value_new_string(text);
		bool changed;

		if (plain == NULL)
			continue;
		if (catalog_date_check(text) == 0 ||
		    catalog_reader_interval_read(text, start, end, &changed) == 0)
			catalog_reader_part_periods(build, &temporal, plain);
		else
			catalog_reader_part_places(build, target, plain);
		catalog_value_free(plain);
	}
}

/* Order two numbers in text. */
static void order(char low[32], char high[32])
{
	char room[32];

	if (strtod(low, NULL) <= strtod(high, NULL))
		return;
	memcpy(room, low, sizeof room);
	memcpy(low, high, sizeof room);
	memcpy(high, room, sizeof room);
}

/* <ows:BoundingBox crs="..."> with two corners.  Latitude comes first where the system is named as
 * EPSG's 4326.  Some servers take the east for the lower corner. */
static void boxes(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *lower = catalog_value_text(catalog_value_get(one, "LowerCorner"));
		const char *upper = catalog_value_text(catalog_value_get(one, "UpperCorner"));
		const char *crs = catalog_value_text(catalog_value_get(one, "crs"));
		bool is_latitude_first =
			crs != NULL && strstr(crs, "EPSG") != NULL && strstr(crs, "4326") != NULL;
		char a[2][32], b[2][32], text[160];
		size_t x = is_latitude_first ? 1 : 0, y = 1 - x;
		struct catalog_value *box;

		if (lower == NULL || upper == NULL || sscanf(lower, "%31s %31s", a[0], a[1]) != 2 ||
		    sscanf(upper, "%31s %31s", b[0], b[1]) != 2) {
			catalog_reader_tree_keep(build, target->into, target->from, one);
			continue;
		}
		order(a[0], b[0]);
		order(a[1], b[1]);
		snprintf(text, sizeof text, "%s,%s,%s,%s", a[x], a[y], b[x], b[y]);
		box = catalog_value_new_string(text);
		if (catalog_map_check(&build->error, box) != NULL)
			catalog_reader_part_places(build, target, box);
		catalog_value_free(box);
	}
}

/* --- links ----------------------------------------------------------------------------------- */

static const struct catalog_reader_build_row link_rows[] = {
	{"@value", "accessURL", catalog_reader_field_url},
	{"name", "title", catalog_reader_field_title},
	{"description", "description", catalog_reader_field_text},
	{"format", "format", catalog_reader_field_line},
};

/* <dct:references scheme="OGC:WMS">URL</...>, <dc:URI protocol="..." name="...">URL</...> */
static void links(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *protocol = catalog_value_text(catalog_value_get(one, "protocol"));
		const char *service;
		struct catalog_value *node;

		if (protocol == NULL)
			protocol = catalog_value_text(catalog_value_get(one, "scheme"));
		service = protocol == NULL ? NULL : catalog_reader_iso_online_service(protocol);
		node = catalog_value_clone(one);
		if (catalog_value_type(one) != CATALOG_VALUE_MAP)
			node = catalog_map_of("@value", node);
		node = catalog_map_check(&build->error, node);
		if (service != NULL)
			catalog_reader_tree_set(build, node, "format",
						catalog_value_new_string(service));
		if (build->error == 0)
			catalog_reader_part_each(build, target, node, link_rows, COUNT(link_rows));
		catalog_value_free(node);
	}
}

/* The relation that is a record's page, such as https://example.org/id/eprint/7/ or
 * https://example.org/7/.  The others are DOIs and similar links, in any order. */
static const char *find_eprint_page(const struct catalog_value *relations)
{
	for (size_t i = 0; i < catalog_reader_build_count(relations); i++) {
		const char *url = catalog_value_text(catalog_reader_build_at(relations, i));
		int end = 0;

		if (url == NULL || catalog_url_check(url) != 0)
			continue;
		(void)sscanf(url, "%*[^/]//%*[^/]/%*[0-9]/%n", &end); /* end stays 0 otherwise */
		if (strstr(url, "/id/eprint/") != NULL || url[end] == '\0')
			return url;
	}
	return NULL;
}

/* EPrints marks each record as reviewed or not.  Its identifiers begin with one URL for each
 * format, such as https://example.org/id/eprint/7/1/wells.csv. */
static void put_eprint(struct catalog_reader_build *build, struct catalog_value *record)
{
	const struct catalog_value *names = catalog_value_get(record, "identifier");
	const struct catalog_value *formats = catalog_value_get(record, "format");
	const char *url = find_eprint_page(catalog_value_get(record, "relation"));

	if (url == NULL || (!catalog_reader_tree_has(record, "type", "NonPeerReviewed") &&
			    !catalog_reader_tree_has(record, "type", "PeerReviewed")))
		return;
	catalog_reader_tree_set(build, build->listing, "landingPage",
				catalog_value_new_string(url));
	for (size_t i = 0; i < catalog_reader_build_count(formats); i++) {
		const char *name = i < catalog_reader_build_count(names)
					   ? catalog_value_text(catalog_reader_build_at(names, i))
					   : NULL;
		struct catalog_value *file;

		if (name == NULL || catalog_url_check(name) != 0 || strcmp(name, url) == 0)
			return;
		file = catalog_map_of("downloadURL", catalog_value_new_string(name));
		catalog_map_value(&file, "format",
				  catalog_value_clone(catalog_reader_build_at(formats, i)));
		catalog_reader_download_put(build, file);
	}
	catalog_value_free(catalog_value_take(record, "format"));
}

static const struct catalog_reader_build_row rows[] = {
	{"identifier", "identifier", identifiers},
	{"title", "title", catalog_reader_field_title},
	{"abstract", "description", catalog_reader_tree_paragraphs},
	{"description", "description", catalog_reader_tree_paragraphs},
	{"subject", "keyword", catalog_reader_field_keywords},
	{"creator", "creator", agents},
	{"publisher", "publisher", agents},
	{"issued", "issued", dates},
	{"date", "issued", dates},
	{"modified", "modified", dates},
	{"type", "type", types},
	{"language", "language", catalog_reader_tree_languages},
	{"license", "license", catalog_reader_field_line},
	{"accessRights", "accessRights", catalog_reader_rights_access},
	{"rights", "rights", catalog_reader_rights_field},
	{"provenance", "provenance", catalog_reader_tree_paragraphs},
	{"source", "source", catalog_reader_field_lines},
	{"relation", "relation", catalog_reader_field_lines},
	{"isPartOf", "relation", catalog_reader_field_lines},
	{"isVersionOf", "isVersionOf", catalog_reader_field_lines},
	{"hasVersion", "hasVersion", catalog_reader_field_lines},
	{"isReferencedBy", "isReferencedBy", catalog_reader_field_lines},
	{"conformsTo", "conformsTo", catalog_reader_field_lines},
	{"coverage", "spatial", coverage},
	{"spatial", "spatial", coverage},
	{"temporal", "temporal", coverage},
	{"WGS84BoundingBox", "spatial", boxes},
	{"BoundingBox", "spatial", boxes},
	{"references", "distribution", links},
	{"URI", "distribution", links},
};

void catalog_reader_dublin_build(const char *language, struct catalog_value *record,
				 struct catalog_reader_build *build)
{
	struct catalog_value *formats;
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	if (catalog_reader_build_language(catalog_value_get(record, "language"), tag) == 0)
		language = tag;
	catalog_reader_build_init(build, language);
	put_eprint(build, record);
	catalog_reader_tree_build(build, rows, COUNT(rows), record);
	formats = catalog_reader_tree_take(build, record, "format");
	catalog_reader_formats_put(build, formats, NULL);
	catalog_value_free(formats);
	catalog_reader_tree_keep_all(build, build->listing, record);
}
