#include "catalog/reader/xml/fgdc.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/tree.h"

/* The text of the first member of this name; NULL if there is none. */
static const char *text_at(const struct catalog_value *value, const char *key, char room[32])
{
	const struct catalog_value *one = catalog_value_get(value, key);

	return catalog_reader_build_count(one) == 0
		       ? NULL
		       : catalog_reader_build_text(catalog_reader_build_at(one, 0), room);
}

/* Whether a text stands for nothing: "None", "Unknown", "Unpublished material". */
static bool is_nothing(const char *text)
{
	return text == NULL || strcasecmp(text, "none") == 0 || strcasecmp(text, "unknown") == 0 ||
	       strncasecmp(text, "unpublished", 11) == 0;
}

/* The standard writes days as 20230415: that is no repair.  NULL for "Present" and the like. */
static struct catalog_value *date_of(const char *text)
{
	char date[CATALOG_DATE_BYTES_MAX + 1];

	if (text == NULL || (catalog_date_check(text) != 0 && catalog_date_repair(text, date) != 0))
		return NULL;
	return catalog_value_new_string(catalog_date_check(text) == 0 ? text : date);
}

static void dates(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	char room[32];
	const char *text =
		catalog_reader_build_count(value) == 0
			? NULL
			: catalog_reader_build_text(catalog_reader_build_at(value, 0), room);
	struct catalog_value *date = date_of(text);

	if (date != NULL)
		catalog_reader_field_date(build, target, date);
	else if (!is_nothing(text))
		catalog_reader_tree_keep(build, target->into, target->from, value);
	catalog_value_free(date);
}

static void periods(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *range = catalog_value_get(one, "rngdates");
		const struct catalog_value *single = catalog_value_get(one, "sngdate");
		struct catalog_value *node = catalog_value_new_map();
		char room[32];

		if (node == NULL)
			build->error = -ENOMEM;
		if (range == NULL)
			range = single;
		catalog_reader_tree_set(
			build, node, "start",
			date_of(text_at(range, range == single ? "caldate" : "begdate", room)));
		catalog_reader_tree_set(
			build, node, "end",
			date_of(text_at(range, range == single ? "caldate" : "enddate", room)));
		if (build->error == 0 && catalog_value_count(node) > 0)
			catalog_reader_part_periods(build, target, node);
		catalog_value_free(node);
	}
}

static void boxes(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	static const char *const sides[] = {"westbc", "southbc", "eastbc", "northbc"};
	const struct catalog_value *one =
		catalog_reader_build_count(value) == 0 ? NULL : catalog_reader_build_at(value, 0);
	struct catalog_value *node = catalog_value_new_map();
	char room[32], text[4 * 32] = "";
	size_t len = 0, found = 0;

	if (node == NULL)
		build->error = -ENOMEM;
	for (size_t i = 0; i < COUNT(sides); i++) {
		const char *side = text_at(one, sides[i], room);

		if (side != NULL)
			len += (size_t)snprintf(text + len, sizeof text - len, "%s%.30s",
						i > 0 ? "," : "", side);
		found += side != NULL;
	}
	if (found == COUNT(sides)) {
		catalog_reader_tree_set(build, node, "bbox", catalog_value_new_string(text));
		if (build->error == 0)
			catalog_reader_part_places(build, target, node);
	}
	catalog_value_free(node);
}

static void contacts(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	static const struct catalog_reader_tree_move moves[] = {
		{"cntperp/cntper", "name"}, {"cntorgp/cntper", "name"}, {"cntorgp/cntorg", "name"},
		{"cntperp/cntorg", "name"}, {"cntemail", "email"},      {"cntvoice", "phone"}};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *one = catalog_value_clone(catalog_reader_build_at(value, i));
		struct catalog_value *node =
			one == NULL ? NULL
				    : catalog_reader_tree_node(build, moves, COUNT(moves), one);

		if (node == NULL)
			build->error = -ENOMEM;
		else
			catalog_reader_part_contacts(build, target, node);
		catalog_value_free(node);
		catalog_value_free(one);
	}
}

/* A link leads to the data, unless it is that of a whole portal, which many datasets share. */
static void links(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	static const struct catalog_reader_build_row file_rows[] = {
		{"url", "accessURL", catalog_reader_field_url},
	};
	const struct catalog_reader_build_target page = {target->into, "", "page", target->from};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *text = catalog_value_text(one);
		const char *host = text == NULL ? NULL : strstr(text, "://");
		const char *path = host == NULL ? NULL : strchr(host + 3, '/');
		struct catalog_value *node;

		if (host == NULL) { /* "\\\\server\\share\\parcels.shp" */
			catalog_reader_tree_keep(build, target->into, target->from, one);
			continue;
		}
		if (path == NULL || path[1] == '\0') {
			catalog_reader_field_urls(build, &page, one);
			continue;
		}
		node = catalog_value_new_map();
		if (node == NULL)
			build->error = -ENOMEM;
		catalog_reader_tree_set(build, node, "url", catalog_value_new_string(text));
		if (build->error == 0)
			catalog_reader_part_each(build, target, node, file_rows, COUNT(file_rows));
		catalog_value_free(node);
	}
}

/* "None" is no constraint. */
static void rights(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	char room[32];

	if (catalog_reader_build_count(value) > 0 &&
	    !is_nothing(catalog_reader_build_text(catalog_reader_build_at(value, 0), room)))
		catalog_reader_rights_field(build, target, value);
}

#define CITE "citation/citeinfo/"

static const struct catalog_reader_build_row rows[] = {
	{CITE "title", "title", catalog_reader_field_title},
	{CITE "pubinfo/publish", "publisher", catalog_reader_part_agent},
	{CITE "origin", "creator", catalog_reader_part_agents},
	{CITE "pubdate", "issued", dates},
	{CITE "edition", "version", catalog_reader_field_line},
	{CITE "onlink", "distribution", links},
	{"descript/abstract", "description", catalog_reader_tree_paragraphs},
	{"timeperd/timeinfo", "temporal", periods},
	{"status/update", "frequency", catalog_reader_field_line},
	{"spdom/bounding", "spatial", boxes},
	{"keywords/theme/themekey", "keyword", catalog_reader_field_keywords},
	{"keywords/place/placekey", "spatial", catalog_reader_part_places},
	{"keywords", NULL, NULL}, /* which thesaurus */
	{"useconst", "rights", rights},
	{"accconst", "rights", rights},
	{"ptcontac/cntinfo", "contact", contacts},
	{"descript", "extra", catalog_reader_tree_rest},
	{"citation/citeinfo", "extra", catalog_reader_tree_rest},
};

void catalog_reader_fgdc_build(const char *language, struct catalog_value *record,
			       struct catalog_reader_build *build)
{
	const struct catalog_value *citation = catalog_value_get(record, "citation");
	const struct catalog_value *origin =
		catalog_value_get(catalog_value_get(citation, "citeinfo"), "origin");
	struct catalog_value *first =
		catalog_reader_build_count(origin) == 0
			? NULL
			: catalog_value_clone(catalog_reader_build_at(origin, 0));

	catalog_reader_build_init(build, language);
	catalog_reader_tree_build(build, rows, COUNT(rows), record);
	/* Without a publisher, who made it stands in. */
	if (first != NULL && build->error == 0 &&
	    catalog_value_get(build->listing, "publisher") == NULL)
		catalog_reader_part_agent(build,
					  &(struct catalog_reader_build_target){
						  build->listing, "", "publisher", "origin"},
					  first);
	catalog_value_free(first);
	catalog_reader_tree_keep_all(build, build->listing, record);
}
