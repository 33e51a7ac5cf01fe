/* Both formats are first stripped of their type elements (catalog/reader/xml/iso_plain.h), so that
 * one table of paths serves both.  Information that ISO spreads over several elements (parties,
 * extents, licences) has its own field handlers. */
#include "catalog/reader/xml/iso.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/format/build/hidden.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/tree.h"
#include "catalog/reader/xml/iso_extent.h"
#include "catalog/reader/xml/iso_online.h"
#include "catalog/reader/xml/iso_party.h"
#include "catalog/reader/xml/iso_plain.h"

/* --- keywords and themes --------------------------------------------------------------------- */

/* Keywords that have an IRI or come from the INSPIRE themes are also themes. */
static void put_themes(struct catalog_reader_build *build, const struct catalog_value *keywords,
		       const struct catalog_value *thesaurus)
{
	const struct catalog_reader_build_target target = {build->listing, "", "theme", "keyword"};
	const struct catalog_value *title = catalog_value_get(thesaurus, "title");
	char room[32];
	const char *name = catalog_reader_build_first_text(title, room);
	bool has_themes = name != NULL && strcasestr(name, "INSPIRE theme") != NULL;

	for (size_t i = 0; i < catalog_reader_build_count(keywords); i++) {
		const struct catalog_value *one = catalog_reader_build_at(keywords, i);
		const char *said = catalog_value_text(catalog_value_get(one, "@language"));

		if (catalog_value_get(one, "@id") != NULL ||
		    (has_themes && (said == NULL || strcmp(said, build->language) == 0)))
			catalog_reader_field_lines(build, &target, one);
	}
}

static void keywords(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *group =
			catalog_value_clone(catalog_reader_build_at(value, i));
		struct catalog_value *words = catalog_reader_tree_take(build, group, "keyword");
		struct catalog_value *title;

		if (words != NULL) {
			catalog_reader_field_keywords(build, target, words);
			put_themes(build, words, catalog_value_get(group, "thesaurusName"));
		}
		/* Keep only the thesaurus name, once. */
		title = catalog_reader_tree_take(build, group, "thesaurusName/title");
		if (title != NULL)
			catalog_reader_tree_keep(build, build->listing, "thesaurusName",
						 catalog_reader_build_at(title, 0));
		catalog_value_free(title);
		catalog_value_free(words);
		catalog_value_free(group);
	}
}

/* --- dates ----------------------------------------------------------------------------------- */

static const struct {
	const char *type;
	const char *key; /* other types go to "extra" under their own name */
} date_types[] = {
	{"publication", "issued"},  {"released", "issued"},       {"revision", "modified"},
	{"lastUpdate", "modified"}, {"lastRevision", "modified"},
};

/* Set a date, keeping the latest revision and the earliest publication. */
static void put_date(struct catalog_reader_build *build, const char *key,
		     const struct catalog_value *date)
{
	const struct catalog_reader_build_target target = {build->listing, "", key, key};
	const char *old = catalog_value_text(catalog_value_get(build->listing, key));
	const char *text = catalog_value_text(date);
	bool is_later;

	if (old != NULL && text != NULL) {
		is_later = strcmp(text, old) > 0;
		if (is_later != (strcmp(key, "modified") == 0))
			return;
		catalog_value_free(catalog_value_take(build->listing, key));
	}
	catalog_reader_field_date(build, &target, date);
}

static void dates(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	const struct catalog_value *creation = NULL;

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *date = catalog_value_get(one, "date");
		const char *type = catalog_value_text(catalog_value_get(one, "dateType"));
		const char *key = NULL;

		if (date == NULL)
			continue;
		for (size_t k = 0; type != NULL && k < COUNT(date_types); k++)
			if (strcmp(type, date_types[k].type) == 0)
				key = date_types[k].key;
		if (key != NULL)
			put_date(build, key, date);
		else if (type != NULL && strcmp(type, "creation") == 0 && creation == NULL)
			creation = date;
		else
			catalog_reader_tree_keep(build, build->listing,
						 type == NULL ? target->from : type, date);
	}
	if (creation == NULL)
		return;
	/* As in CKAN, the creation date is the fallback for the publication date. */
	if (catalog_value_get(build->listing, "issued") == NULL)
		put_date(build, "issued", creation);
	else
		catalog_reader_tree_keep(build, build->listing, "creation", creation);
}

/* --- constraints ----------------------------------------------------------------------------- */

/* Flag a classified resource as private.  Many public geoportal records are "restricted", so that
 * value is ignored. */
static void heed_class(struct catalog_reader_build *build, const struct catalog_value *class)
{
	static const char *const secrets[] = {"secret", "topSecret", "confidential"};

	for (size_t i = 0; i < catalog_reader_build_count(class); i++) {
		const char *text = catalog_value_text(catalog_reader_build_at(class, i));

		if (text != NULL && catalog_one_of_texts(text, secrets, 3))
			catalog_reader_hidden_add(&build->hidden, CATALOG_READER_PRIVATE, false);
	}
}

/* Read one MD_LegalConstraints or MD_SecurityConstraints, removing the texts that are used. */
static void put_constraints(struct catalog_reader_build *build, struct catalog_value *constraints,
			    struct catalog_value *words)
{
	struct catalog_value *access =
		catalog_reader_tree_take(build, constraints, "accessConstraints");
	struct catalog_value *use = catalog_reader_tree_take(build, constraints, "useConstraints");
	struct catalog_value *other =
		catalog_reader_tree_take(build, constraints, "otherConstraints");
	struct catalog_value *limits =
		catalog_reader_tree_take(build, constraints, "useLimitation");
	struct catalog_value *reference =
		catalog_reader_tree_take(build, constraints, "reference/title");
	struct catalog_value *class =
		catalog_reader_tree_take(build, constraints, "classification");

	heed_class(build, class);
	/* The codes determine whether the texts concern access or use; with both kinds, either. */
	catalog_reader_rights_put(build, other,
				  access != NULL && use == NULL   ? CATALOG_READER_RIGHTS_ACCESS
				  : use != NULL && access == NULL ? CATALOG_READER_RIGHTS_LICENSE
								  : CATALOG_READER_RIGHTS_WORDS,
				  words);
	catalog_reader_rights_put(build, reference, CATALOG_READER_RIGHTS_LICENSE, words);
	catalog_reader_rights_put(build, limits, CATALOG_READER_RIGHTS_WORDS, words);
	catalog_reader_rights_put(build, class, CATALOG_READER_RIGHTS_ACCESS, words);
	/* A bare code ("copyright", "license") names no terms, so put it back for keep_codes(). */
	catalog_reader_tree_set(build, constraints, "accessConstraints", access);
	catalog_reader_tree_set(build, constraints, "useConstraints", use);
	catalog_value_free(other);
	catalog_value_free(limits);
	catalog_value_free(reference);
	catalog_value_free(class);
}

/* Keep the codes, except "otherRestrictions", which only refers to the accompanying text. */
static void keep_codes(struct catalog_reader_build *build, struct catalog_value *constraints,
		       const char *key, struct catalog_value *words)
{
	const struct catalog_reader_build_target target = {build->listing, "", "accessRights", key};
	struct catalog_value *codes = catalog_value_take(constraints, key);

	for (size_t i = 0; i < catalog_reader_build_count(codes) && build->error == 0; i++) {
		const struct catalog_value *code = catalog_reader_build_at(codes, i);
		const char *text = catalog_value_text(code);

		if (text != NULL && strcmp(text, "otherRestrictions") == 0)
			continue;
		if (strcmp(key, "accessConstraints") == 0 &&
		    catalog_value_get(build->listing, "accessRights") == NULL)
			catalog_reader_field_line(build, &target, code);
		else
			catalog_reader_tree_keep(build, build->listing, key, code);
		if (strcmp(key, "accessConstraints") == 0)
			catalog_reader_rights_restrict(build, text, words);
	}
	catalog_value_free(codes);
}

static void constraints(struct catalog_reader_build *build,
			const struct catalog_reader_build_target *target,
			const struct catalog_value *value)
{
	struct catalog_value *words = catalog_value_new_list(), *all = catalog_value_new_list();

	if (words == NULL || all == NULL || catalog_reader_build_gather(all, value) != 0)
		build->error = -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(all) && build->error == 0; i++)
		put_constraints(build,
				(struct catalog_value *)(uintptr_t)catalog_value_at(all, i, NULL),
				words); /* we own the list */
	/* Handle codes last, because a text takes precedence unless the code is stricter. */
	for (size_t i = 0; i < catalog_value_count(all) && build->error == 0; i++) {
		struct catalog_value *one =
			(struct catalog_value *)(uintptr_t)catalog_value_at(all, i, NULL);

		keep_codes(build, one, "accessConstraints", words);
		keep_codes(build, one, "useConstraints", words);
	}
	if (catalog_value_count(words) > 0 && build->error == 0)
		catalog_reader_tree_paragraphs(build, target, words);
	catalog_reader_tree_keep(build, build->listing, "resourceConstraints", all);
	catalog_value_free(all);
	catalog_value_free(words);
}

/* --- the rest -------------------------------------------------------------------------------- */

/* Passed conformance reports become conformsTo; failed and untested ones are kept in "extra". */
static void reports(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *report = catalog_reader_build_at(value, i);
		const struct catalog_value *result = catalog_value_get(report, "result");
		const char *pass = catalog_value_text(catalog_value_get(result, "pass"));
		const struct catalog_value *title =
			catalog_value_get(catalog_value_get(result, "specification"), "title");

		if (pass != NULL && title != NULL &&
		    (strcmp(pass, "true") == 0 || strcmp(pass, "1") == 0))
			catalog_reader_field_lines(build, target,
						   catalog_reader_build_at(title, 0));
		else
			catalog_reader_tree_keep(build, build->listing, "report", report);
	}
}

/* Set the resource type, unless it is "dataset", which is the default. */
static void type(struct catalog_reader_build *build,
		 const struct catalog_reader_build_target *target,
		 const struct catalog_value *value)
{
	char room[32];
	const char *text = catalog_reader_build_first_text(value, room);

	if (text != NULL && strcasecmp(text, "dataset") != 0)
		catalog_reader_field_line(build, target, value);
}

static const struct catalog_reader_build_row rows[] = {
	{"fileIdentifier", "identifier", catalog_reader_field_lines},
	{"metadataIdentifier/code", "identifier", catalog_reader_field_lines},
	{"identificationInfo/citation/identifier/code", "identifier", catalog_reader_field_lines},
	{"dataSetURI", "identifier", catalog_reader_field_lines},
	{"identificationInfo/citation/title", "title", catalog_reader_field_title},
	{"identificationInfo/abstract", "description", catalog_reader_tree_paragraphs},
	{"identificationInfo/descriptiveKeywords", "keyword", keywords},
	{"identificationInfo/topicCategory", "theme", catalog_reader_field_lines},
	{"identificationInfo/resourceConstraints", "rights", constraints},
	{"identificationInfo/citation/date", "issued", dates},
	{"identificationInfo/citation/edition", "version", catalog_reader_field_line},
	{"identificationInfo/resourceMaintenance/maintenanceAndUpdateFrequency", "frequency",
	 catalog_reader_field_line},
	{"identificationInfo/language", "language", catalog_reader_tree_languages},
	{"identificationInfo/defaultLocale/language", "language", catalog_reader_tree_languages},
	{"identificationInfo/otherLocale/language", "language", catalog_reader_tree_languages},
	{"identificationInfo/extent", "spatial", catalog_reader_iso_extent_field},
	{"distributionInfo", "distribution", catalog_reader_iso_online_field},
	{"metadataLinkage/linkage", "landingPage", catalog_reader_field_url},
	{"dataQualityInfo/lineage/statement", "provenance", catalog_reader_tree_paragraphs},
	{"resourceLineage/statement", "provenance", catalog_reader_tree_paragraphs},
	{"dataQualityInfo/report", "conformsTo", reports},
	{"hierarchyLevel", "type", type},
	{"metadataScope/resourceScope", "type", type},
	{"parentIdentifier", "relation", catalog_reader_field_lines},
	/* Properties of the record itself, not of the dataset. */
	{"characterSet", NULL, NULL},
	{"locale", NULL, NULL},
	{"otherLocale", NULL, NULL},
	{"defaultLocale", NULL, NULL},
	{"metadataStandardName", NULL, NULL},
	{"metadataStandardVersion", NULL, NULL},
	{"metadataStandard", NULL, NULL},
	{"identificationInfo/characterSet", NULL, NULL},
	{"identificationInfo/defaultLocale", NULL, NULL},
	{"identificationInfo/otherLocale", NULL, NULL},
	/* The dataset's remaining properties: scale, purpose, status, ... */
	{"identificationInfo", "extra", catalog_reader_tree_rest},
};

/* Find the default language of the record's text. */
static void find_language(struct catalog_value *record, const char *language,
			  char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	struct catalog_value *said = catalog_value_take(record, "language");
	const struct catalog_value *locale = catalog_value_get(record, "defaultLocale");

	if (catalog_reader_build_language(said, ret_tag) != 0 &&
	    catalog_reader_build_language(catalog_value_get(locale, "language"), ret_tag) != 0)
		snprintf(ret_tag, CATALOG_READER_LANGUAGE_BYTES, "%s", language);
	catalog_value_free(said);
}

void catalog_reader_iso_build(const char *language, struct catalog_value *record,
			      struct catalog_reader_build *build)
{
	char tag[CATALOG_READER_LANGUAGE_BYTES] = "";
	struct catalog_value *plain = NULL;
	const struct catalog_value *own; /* the constraints of the record itself */
	int r = catalog_reader_iso_plain_copy(record, &plain);

	if (r == 0)
		find_language(plain, language, tag);
	catalog_reader_build_init(build, tag);
	if (r != 0) {
		build->error = r;
		return;
	}
	own = catalog_value_get(plain, "metadataConstraints");
	for (size_t i = 0; i < catalog_reader_build_count(own); i++)
		heed_class(build,
			   catalog_value_get(catalog_reader_build_at(own, i), "classification"));
	catalog_reader_iso_party_put(build, plain);
	catalog_reader_tree_build(build, rows, COUNT(rows), plain);
	catalog_reader_tree_keep_all(build, build->listing, plain);
	catalog_value_free(plain);
}
