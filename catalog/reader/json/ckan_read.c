/* Reads the packages of a CKAN response or dump; catalog/format/ckan.h converts each. */
#include <errno.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/reader/core/format.h"
#include "catalog/format/ckan.h"
#include "catalog/reader/core/portal_link.h"
#include "catalog/reader/json/records.h"

struct reading {
	struct catalog_reader_sink *sink;
	const struct catalog_reader_options *options;
	bool is_noted;
};

/* The portal's page is the landing page, or documentation if the package names another. */
static int add_page(struct catalog_reader_build *build, const char *url)
{
	const struct catalog_reader_build_target target = {build->listing, "", "page", "name"};
	const char *landing = catalog_value_get_text(build->listing, "landingPage");

	/* A relative link in "original" is resolved later. */
	if (landing[0] == '\0' && catalog_value_get(build->original, "/landingPage") == NULL)
		return catalog_value_set(build->listing, "landingPage",
					 catalog_value_new_string(url));
	if (strcmp(landing, url) != 0)
		catalog_reader_build_append_text(build, &target, url);
	return build->error;
}

/* Whether the fields of udata, ckanext-datajson or the Humanitarian Data Exchange state that there
 * is no restriction. */
static bool is_open(const struct catalog_value *package)
{
	const struct catalog_value *request = catalog_value_get(package, "is_requestdata_type");

	return strcmp(catalog_value_get_text(package, "accessLevel"), "public") == 0 ||
	       strcmp(catalog_value_get_text(package, "access_type"), "open") == 0 ||
	       catalog_value_type(request) == CATALOG_VALUE_BOOL;
}

static void note_dkan(struct reading *reading, const struct catalog_value *package)
{
	static const struct catalog_reader_note note = {
		.kind = "rows",
		.name = "DKAN",
		.text = "DKAN also marks published datasets as private; if they are all public, "
			"use --include private, or publish the portal's data.json"};
	const struct catalog_reader_sink *sink = reading->sink;

	if (reading->is_noted || sink->noted == NULL ||
	    (sink->leave_out & 1u << CATALOG_READER_PRIVATE) == 0 ||
	    !catalog_value_get_bool(package, "private") ||
	    strcmp(catalog_value_get_text(package, "state"), "Active") != 0)
		return;
	reading->is_noted = true;
	sink->noted(sink->noted_arg, &note);
}

static int put(const struct reading *reading, const struct catalog_reader_place *place,
	       struct catalog_value *package)
{
	const char *base = reading->options->base_url, *name = reading->options->name;
	bool is_fetched = base != NULL && name != NULL && strcmp(base, name) == 0;
	char page[CATALOG_URL_BYTES_MAX];
	struct catalog_reader_build build;
	struct catalog_reader_place marked = *place;
	struct catalog_reader_own own;
	int r;

	marked.is_open = is_open(package);
	catalog_reader_own_take(package, &own);
	r = catalog_reader_ckan_build(reading->options->default_language, package, &own, &build);
	if (r == 0 && !own.is_ours &&
	    catalog_reader_portal_link_ckan(base, is_fetched, package, page))
		r = add_page(&build, page);
	marked.is_open &= catalog_value_get(build.listing, "accessRights") == NULL;
	if (r == -ENOMEM)
		catalog_reader_build_close(&build);
	else
		r = catalog_reader_sink_put(reading->sink, &marked, own.is_ours ? own.id : NULL,
					    &build);
	catalog_reader_own_close(&own);
	return r;
}

static int each_record(void *arg, struct catalog_value *record,
		       const struct catalog_reader_place *place)
{
	const struct catalog_value *result = catalog_value_get(record, "result");
	struct catalog_value *package;
	int r;

	/* The answer to package_show wraps it. */
	if (catalog_value_type(result) != CATALOG_VALUE_MAP)
		result = record;
	package = catalog_reader_build_without_nothing(result);
	if (package == NULL)
		return -ENOMEM;
	note_dkan(arg, package);
	r = put(arg, place, package);
	catalog_value_free(package);
	return r;
}

int catalog_reader_ckan_read(struct catalog_reader_source *source,
			     const struct catalog_reader_options *options,
			     struct catalog_reader_sink *sink,
			     struct catalog_reader_error *ret_error)
{
	struct reading reading = {sink, options, false};
	const struct catalog_reader_records records = {each_record, NULL, &reading};

	return catalog_reader_records_read(source, sink, &records, ret_error);
}
