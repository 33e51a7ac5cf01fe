#include "catalog/format/dcat_forms.h"

#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/format/build/build.h"

#define TIME "http://www.w3.org/2006/time#"

/* Properties that are read as another one if the dataset lacks that. */
static const struct {
	const char *name, *as, *synonym; /* of `as` */
} substitutes[] = {
	{"dct:abstract", "dct:description", "schema:description"},
	{"schema:abstract", "dct:description", "schema:description"},
	{"dct:updated", "dct:modified", "schema:dateModified"}, /* GeoNetwork */
};

/* --- collections ----------------------------------------------------------------------------- */

static bool is_empty_collection(const struct catalog_value *value)
{
	const char *iri = catalog_value_text(catalog_value_get(value, "@id"));

	return iri != NULL && strcmp(iri, "http://www.w3.org/1999/02/22-rdf-syntax-ns#nil") == 0;
}

/* Replace the collections among the values of a property by their members, in order. */
static int flatten(struct catalog_value *node, const char *name)
{
	const struct catalog_value *value = catalog_value_get(node, name);
	size_t count = catalog_reader_build_count(value), first = 0;
	struct catalog_value *all;
	int r = 0;

	while (first < count && !is_empty_collection(catalog_reader_build_at(value, first)) &&
	       catalog_value_get(catalog_reader_build_at(value, first), "@list") == NULL)
		first++;
	if (first == count)
		return 0;
	all = catalog_value_take(node, name);
	for (size_t i = 0; r == 0 && i < count; i++) {
		const struct catalog_value *one = catalog_reader_build_at(all, i);
		const struct catalog_value *members = catalog_value_get(one, "@list");

		if (members == NULL && !is_empty_collection(one))
			members = one;
		for (size_t k = 0; r == 0 && k < catalog_reader_build_count(members); k++)
			r = catalog_reader_build_add(
				node, name,
				catalog_value_clone(catalog_reader_build_at(members, k)));
	}
	catalog_value_free(all);
	return r;
}

/* Collections stay as they are in the properties that go to "extra". */
static int flatten_mapped(struct catalog_value *node, enum catalog_property_type class)
{
	const struct catalog_property_mapping *mapping =
		catalog_property_table[class].imports[CATALOG_PROPERTY_DCAT];
	int r = 0;

	for (; r == 0 && mapping->name != NULL; mapping++)
		r = flatten(node, mapping->name);
	return r;
}

static int flatten_dataset(struct catalog_value *node)
{
	static const char *const others[] = {"schema:author", "schema:hasPart", "schema:contentUrl",
					     "http://mlcommons.org/croissant/recordSet"};
	static const char *const files[] = {"dcat:distribution", "schema:distribution"};
	int r = flatten_mapped(node, CATALOG_PROPERTY_DATASET);

	for (size_t i = 0; r == 0 && i < COUNT(others); i++)
		r = flatten(node, others[i]);
	for (size_t i = 0; i < COUNT(files); i++) {
		const struct catalog_value *list = catalog_value_get(node, files[i]);

		for (size_t k = 0; r == 0 && k < catalog_reader_build_count(list); k++)
			/* The node is the caller's, and so are its parts. */
			r = flatten_mapped(
				(struct catalog_value *)(uintptr_t)catalog_reader_build_at(list, k),
				CATALOG_PROPERTY_DISTRIBUTION);
	}
	return r;
}

/* --- properties ------------------------------------------------------------------------------ */

static bool has_value(const struct catalog_value *node, const char *name)
{
	const struct catalog_value *value = catalog_value_get(node, name);
	const struct catalog_value *literal = catalog_value_get(value, "@value");
	const char *text = catalog_value_text(literal != NULL ? literal : value);

	return value != NULL && (text == NULL || text[0] != '\0');
}

static int substitute(struct catalog_value *node)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < COUNT(substitutes); i++)
		if (has_value(node, substitutes[i].name) && !has_value(node, substitutes[i].as) &&
		    !has_value(node, substitutes[i].synonym))
			r = catalog_value_set(node, substitutes[i].as,
					      catalog_value_take(node, substitutes[i].name));
	return r;
}

/* Make a distribution of each schema:contentUrl of a dataset that has no others.  The dataset's
 * format and size are those of its file only if there is just one. */
static int add_files(struct catalog_value *node)
{
	static const char *const details[] = {"schema:encodingFormat", "schema:contentSize"};
	struct catalog_value *urls;
	size_t count;
	int r = 0;

	if (!has_value(node, "schema:contentUrl") || has_value(node, "schema:distribution") ||
	    has_value(node, "dcat:distribution"))
		return 0;
	urls = catalog_value_take(node, "schema:contentUrl");
	count = catalog_reader_build_count(urls);
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_value *file = catalog_value_new_map();

		r = file == NULL ? -ENOMEM
				 : catalog_value_set(
					   file, "schema:contentUrl",
					   catalog_value_clone(catalog_reader_build_at(urls, i)));
		for (size_t k = 0; r == 0 && count == 1 && k < COUNT(details); k++)
			if (has_value(node, details[k]))
				r = catalog_value_set(file, details[k],
						      catalog_value_take(node, details[k]));
		if (r == 0)
			r = catalog_reader_build_add(node, "schema:distribution", file);
		else
			catalog_value_free(file);
	}
	catalog_value_free(urls);
	return r;
}

/* The Spanish profile (NTI-RISP) gives a frequency as a node whose rdf:value is a duration of
 * OWL-Time, with one unit. */
static int read_frequency(struct catalog_value *node)
{
	static const char *const units[][3] = {
		{TIME "years", "", "Y"}, {TIME "months", "", "M"}, {TIME "weeks", "", "W"},
		{TIME "days", "", "D"},  {TIME "hours", "T", "H"}, {TIME "minutes", "T", "M"}};
	const struct catalog_value *duration =
		catalog_value_get(catalog_value_get(node, "dct:accrualPeriodicity"), "rdf:value");
	size_t members = catalog_value_count(duration) -
			 (catalog_value_get(duration, "@id") != NULL) -
			 (catalog_value_get(duration, "@type") != NULL);

	for (size_t i = 0; members == 1 && i < COUNT(units); i++) {
		char room[32], text[32];
		const char *number =
			catalog_reader_build_text(catalog_value_get(duration, units[i][0]), room);
		size_t len = number != NULL ? strspn(number, "0123456789") : 0;

		if (len == 0 || len > 9 || (number[len] != '\0' && strcmp(number + len, ".0") != 0))
			continue;
		(void)snprintf(text, sizeof text, "R/P%s%.*s%s", units[i][1], (int)len, number,
			       units[i][2]); /* it fits */
		return catalog_value_set(node, "dct:accrualPeriodicity",
					 catalog_value_new_string(text));
	}
	return 0;
}

int catalog_reader_dcat_forms_rewrite(struct catalog_value *node)
{
	int r = substitute(node);

	if (r == 0)
		r = flatten_dataset(node);
	if (r == 0)
		r = add_files(node);
	return r == 0 ? read_frequency(node) : r;
}
