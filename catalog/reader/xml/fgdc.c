#include "catalog/reader/xml/fgdc.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/tree.h"
#include "catalog/model/listing.h"
#include "catalog/reader/xml/download.h"

#define SPACES           " \t\r\n"
#define FORMAT_BYTES_MAX 200 /* of a format's name, which is copied to each of its links */

/* The text of the first member of this name; NULL if there is none. */
static const char *text_at(const struct catalog_value *value, const char *key, char room[32])
{
	return catalog_reader_build_first_text(catalog_value_get(value, key), room);
}

/* Whether a text stands for nothing: "None", "Unknown", "Unpublished material". */
static bool is_nothing(const char *text)
{
	return text == NULL || strcasecmp(text, "none") == 0 || strcasecmp(text, "unknown") == 0 ||
	       strncasecmp(text, "unpublished", 11) == 0;
}

/* The standard writes dates as 2023, 202304 or 20230415: that is no repair.  NULL for "Present" and
 * the like. */
static struct catalog_value *date_of(const char *text)
{
	char date[CATALOG_DATE_BYTES_MAX + 1];

	if (text != NULL && strlen(text) == 6 && strspn(text, "0123456789") == 6) {
		snprintf(date, sizeof date, "%.4s-%.2s", text, text + 4);
		return catalog_date_check(date) == 0 ? catalog_value_new_string(date) : NULL;
	}
	if (text == NULL || (catalog_date_check(text) != 0 && catalog_date_repair(text, date) != 0))
		return NULL;
	return catalog_value_new_string(catalog_date_check(text) == 0 ? text : date);
}

static void dates(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	char room[32];
	const char *text = catalog_reader_build_first_text(value, room);
	struct catalog_value *date = date_of(text);

	if (date != NULL)
		catalog_reader_field_date(build, target, date);
	else if (!is_nothing(text))
		catalog_reader_tree_keep(build, target->into, target->from, value);
	catalog_value_free(date);
}

static void put_periods(struct catalog_reader_build *build,
			const struct catalog_reader_build_target *target,
			const struct catalog_value *value, const char *start, const char *end)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		struct catalog_value *node =
			catalog_map_check(&build->error, catalog_value_new_map());
		char room[32];

		catalog_reader_tree_set(build, node, "start", date_of(text_at(one, start, room)));
		catalog_reader_tree_set(build, node, "end", date_of(text_at(one, end, room)));
		if (build->error == 0 && catalog_value_count(node) > 0)
			catalog_reader_part_periods(build, target, node);
		catalog_value_free(node);
	}
}

/* A range, a single date, or several single dates. */
static void periods(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *range = catalog_value_get(one, "rngdates");
		const struct catalog_value *several = catalog_value_get(one, "mdattim");

		put_periods(build, target, range, "begdate", "enddate");
		if (range == NULL)
			put_periods(build, target,
				    catalog_value_get(several != NULL ? several : one, "sngdate"),
				    "caldate", "caldate");
	}
}

static void boxes(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	static const char *const sides[] = {"westbc", "southbc", "eastbc", "northbc"};
	const struct catalog_value *one = catalog_reader_build_first(value);
	struct catalog_value *node = catalog_map_check(&build->error, catalog_value_new_map());

	catalog_reader_tree_set(build, node, "bbox", catalog_reader_tree_box(build, one, sides));
	if (build->error == 0 && catalog_value_count(node) > 0)
		catalog_reader_part_places(build, target, node);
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

		if (catalog_map_check(&build->error, node) != NULL)
			catalog_reader_part_contacts(build, target, node);
		catalog_value_free(node);
		catalog_value_free(one);
	}
}

/* A link leads to the data, unless it is that of a whole portal, which many datasets share. */
static void put_link(struct catalog_reader_build *build, const char *text, size_t len,
		     const struct catalog_value *format)
{
	const struct catalog_reader_build_target page = {build->listing, "", "page", "onlink"};
	struct catalog_value *url = catalog_value_new_string_n(text, len), *link;
	const char *path =
		url == NULL ? NULL : strchr(strstr(catalog_value_text(url), "://") + 3, '/');

	if (url != NULL && (path == NULL || path[1] == '\0')) {
		catalog_reader_field_urls(build, &page, url);
		catalog_value_free(url);
		return;
	}
	link = catalog_map_of("accessURL", url);
	if (format != NULL)
		catalog_map_value(&link, "format", catalog_value_clone(format));
	catalog_reader_download_put(build, link);
}

/* Put the links of <onlink> or <networkr>, with a format or NULL.  An element that has several
 * ("URL and URL") is split into words. */
static void put_links(struct catalog_reader_build *build, const char *from,
		      const struct catalog_value *value, const struct catalog_value *format)
{
	const struct catalog_reader_build_target first = {build->listing, "/distribution/0",
							  "accessURL", from};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		char room[32];
		const char *text = catalog_reader_build_text(one, room);
		const char *host = text == NULL ? NULL : strstr(text, "://");

		if (host == NULL) { /* "\\\\server\\share\\parcels.shp" */
			catalog_reader_tree_keep(build, build->listing, from, one);
			continue;
		}
		if (strstr(host + strcspn(host, SPACES), "://") == NULL) {
			put_link(build, text, strlen(text), format);
			continue;
		}
		/* Earlier releases made the id of the whole text. */
		if (catalog_value_get(build->listing, "distribution") == NULL)
			catalog_reader_build_repaired(build, &first, one);
		while (*text != '\0' && build->error == 0) {
			size_t len = strcspn(text, SPACES);

			if (memmem(text, len, "://", 3) != NULL)
				put_link(build, text, len - (strchr(",;", text[len - 1]) != NULL),
					 format);
			text += len + strspn(text + len, SPACES);
		}
	}
}

static void links(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	put_links(build, target->from, value, NULL);
}

/* The constraints on use and on access are paragraphs of one text.  "None" is no constraint. */
static void put_rights(struct catalog_reader_build *build, struct catalog_value *record)
{
	static const char *const keys[] = {"useconst", "accconst"};
	const struct catalog_reader_build_target target = {build->listing, "", "rights", keys[0]};
	struct catalog_value *texts = catalog_map_check(&build->error, catalog_value_new_list());
	char room[32];
	const char *class = text_at(catalog_value_get(record, "secinfo"), "secclass", room);

	if (class != NULL &&
	    (strcasestr(class, "secret") != NULL || strcasecmp(class, "confidential") == 0))
		catalog_reader_hidden_add(&build->hidden, CATALOG_READER_PRIVATE, false);
	if (class != NULL && strncasecmp(class, "no ", 3) != 0) /* "No Confidentiality" */
		catalog_reader_rights_restrict(build, class, texts);
	catalog_reader_rights_restrict(build, text_at(record, "accconst", room), texts);
	for (size_t i = 0; i < COUNT(keys) && build->error == 0; i++) {
		bool is_said = !is_nothing(text_at(record, keys[i], room));
		struct catalog_value *value = catalog_reader_tree_take(build, record, keys[i]);

		if (is_said && catalog_reader_build_gather(texts, value) != 0)
			build->error = -ENOMEM;
		catalog_value_free(value);
	}
	if (build->error == 0)
		catalog_reader_rights_field(build, &target, texts);
	catalog_value_free(texts);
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
	put_rights(build, record);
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

const char *catalog_reader_fgdc_add_distinfo(struct catalog_reader_build *build,
					     struct catalog_value *distinfos)
{
	bool had_links = catalog_value_get(build->listing, "distribution") != NULL;
	struct catalog_value *forms =
		catalog_reader_tree_take(build, distinfos, "stdorder/digform");

	for (size_t i = 0; i < catalog_reader_build_count(forms) && build->error == 0; i++) {
		struct catalog_value *form = catalog_map_check(
			&build->error, catalog_value_clone(catalog_reader_build_at(forms, i)));
		struct catalog_value *urls = catalog_reader_tree_take(
			build, form, "digtopt/onlinopt/computer/networka/networkr");
		char room[32];
		const char *name = text_at(catalog_value_get(form, "digtinfo"), "formname", room);
		struct catalog_value *format = is_nothing(name) || strlen(name) > FORMAT_BYTES_MAX
						       ? NULL
						       : catalog_value_new_string(name);

		put_links(build, "networkr", urls, format);
		catalog_value_free(format);
		catalog_value_free(urls);
		catalog_value_free(form);
	}
	catalog_value_free(forms);
	if (had_links || catalog_value_get(build->listing, "distribution") == NULL)
		return NULL;
	return catalog_listing_text(catalog_value_get(build->listing, "title"), NULL, NULL);
}
