/* Datasets of Pure, the register of research at universities: what its API answers under
 * /data-sets, and what its older web services do, "524" and before, which write each text as
 * [{"locale", "value"}].  Papers, people and projects beside them are passed over.
 */
#include "catalog/reader/json/terms.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/among.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* --- values ------------------------------------------------------------------------------ */

/* {"en_GB": "Wells"}, which data.json's table reads, of {"text": [{"locale", "value"}]}. */
static struct catalog_value *make_text(struct catalog_reader_terms *terms,
				       const struct catalog_value *value)
{
	const struct catalog_value *texts = catalog_value_get(value, "text");
	const struct catalog_value *alone = catalog_value_get(value, "value");
	struct catalog_value *made;
	int r = 0;

	(void)terms;
	if (texts == NULL)
		return catalog_value_clone(catalog_value_text(alone) != NULL ? alone : value);
	made = catalog_value_new_map();
	for (size_t i = 0; made != NULL && r == 0 && i < catalog_value_count(texts); i++) {
		const struct catalog_value *one = catalog_value_at(texts, i, NULL);
		const char *locale = catalog_value_text(catalog_value_get(one, "locale"));
		const struct catalog_value *text = catalog_value_get(one, "value");

		if (text != NULL)
			r = catalog_value_set(made, locale != NULL ? locale : "und",
					      catalog_value_clone(text));
	}
	if (r == 0)
		return made;
	catalog_value_free(made);
	return NULL;
}

/* The word for something that Pure has a list of, in English if it is there. */
static struct catalog_value *make_word(struct catalog_reader_terms *terms,
				       const struct catalog_value *value)
{
	struct catalog_value *texts = make_text(terms, value), *word = NULL;

	if (catalog_value_type(texts) != CATALOG_VALUE_MAP)
		return texts;
	for (size_t i = 0; i < catalog_value_count(texts); i++) {
		const char *locale = "";
		const struct catalog_value *one = catalog_value_at(texts, i, &locale);

		if (i > 0 && strncmp(locale, "en", 2) != 0)
			continue;
		catalog_value_free(word);
		word = catalog_value_clone(one);
		if (word == NULL || strncmp(locale, "en", 2) == 0)
			break;
	}
	if (word == NULL)
		return texts;
	catalog_value_free(texts);
	return word;
}

/* {"year": 2010, "month": 3}. */
static struct catalog_value *make_date(struct catalog_reader_terms *terms,
				       const struct catalog_value *value)
{
	static const char *const parts[] = {"year", "month", "day"};
	char text[40] = "";
	size_t len = 0;

	(void)terms;
	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return catalog_value_clone(value);
	for (size_t i = 0; i < COUNT(parts); i++) {
		const struct catalog_value *part = catalog_value_get(value, parts[i]);

		if (catalog_value_type(part) != CATALOG_VALUE_INT || catalog_value_int(part) < 0 ||
		    catalog_value_int(part) > 9999)
			break;
		len += (size_t)snprintf(text + len, sizeof text - len, i == 0 ? "%04d" : "-%02d",
					(int)catalog_value_int(part));
	}
	return len == 0 ? catalog_value_new_null() : catalog_value_new_string(text);
}

static const struct catalog_reader_terms_row period_rows[] = {
	{"startDate", "startDate", make_date},
	{"endDate", "endDate", make_date},
};
CATALOG_READER_TERMS_NODE(make_period, period_rows)

static const struct catalog_reader_terms_row file_rows[] = {
	{"title", "title", NULL},
	{"fileName", "title", NULL},
	{"url", "downloadURL", NULL},
	{"mimeType", "mediaType", NULL},
	{"size", "byteSize", NULL},
	{"license.term", "license", make_word},
	{"documentLicense.term", "license", make_word},
	{"title", NULL, NULL},
	{"fileName", NULL, NULL},
	/* Of the server. */
	{"type", NULL, NULL},
	{"pureId", NULL, NULL},
	{"fileId", NULL, NULL},
	{"license", NULL, NULL},
	{"documentLicense", NULL, NULL},
	{"created", NULL, NULL},
	{"creator", NULL, NULL},
	{"visibility", NULL, NULL},
	{"visibleOnPortalDate", NULL, NULL},
	{"fileStoreLocations", NULL, NULL},
	{"uploadedFile", NULL, NULL},
	{"remoteFile", NULL, NULL},
};
CATALOG_READER_TERMS_NODE(make_file, file_rows)

/* --- the dataset ------------------------------------------------------------------------- */

static const struct catalog_reader_terms_row rows[] = {
	{"identifiers_here", "identifier", NULL},
	{"title", "title", make_text},
	{"descriptions.value", "description", make_text},
	{"words", "keyword", NULL},
	{"license.term", "license", make_word},
	{"openAccess.openAccessPermission.term", "accessRights", make_word},
	{"openAccessPermission.term", "accessRights", make_word},
	{"creators", "creator", NULL},
	{"publisher.name", "publisher.name", make_text},
	{"managingOrganisationalUnit.name", "publisher.name", make_text},
	{"managingOrganization.name", "publisher.name", make_text},
	{"publicationAvailableDate", "issued", make_date},
	{"publicationDate", "issued", make_date},
	{"modifiedDate", "modified", NULL},
	{"info.modifiedDate", "modified", NULL},
	{"temporalCoveragePeriod", "temporal", make_period},
	{"geoLocation.geographicalCoverage", "spatial.name", make_text},
	{"geographicalCoverage", "spatial.name", make_text},
	{"portalUrl", "landingPage", NULL},
	{"info.portalUrl", "landingPage", NULL},
	{"link_of_doi", "landingPage", NULL},
	{"documents", "distribution", make_file},
	{"visibility", "visibility", NULL},
	{"workflow", "workflow", NULL},
	{"confidential", "confidential", NULL},
	/* Of the register, or said above. */
	{"doi", NULL, NULL},
	{"uuid", NULL, NULL},
	{"info", NULL, NULL},
	{"type", NULL, NULL},
	{"pureId", NULL, NULL},
	{"version", NULL, NULL},
	{"license", NULL, NULL},
	{"publisher", NULL, NULL},
	{"createdBy", NULL, NULL},
	{"createdDate", NULL, NULL},
	{"modifiedBy", NULL, NULL},
	{"modifiedDate", NULL, NULL},
	{"systemName", NULL, NULL},
	{"openAccess", NULL, NULL},
	{"portalUrl", NULL, NULL},
	{"link_of_doi", NULL, NULL},
	{"descriptions", NULL, NULL},
	{"keywordGroups", NULL, NULL},
	{"persons", NULL, NULL},
	{"contributors", NULL, NULL},
	{"personAssociations", NULL, NULL},
	{"organizations", NULL, NULL},
	{"organisationalUnits", NULL, NULL},
	{"managingOrganization", NULL, NULL},
	{"managingOrganisationalUnit", NULL, NULL},
	{"openAccessPermission", NULL, NULL},
	{"openAireCompliant", NULL, NULL},
	{"prettyUrlIdentifiers", NULL, NULL},
	{"previousUuids", NULL, NULL},
	{"totalNumberOfAuthors", NULL, NULL},
	{"externallyManaged", NULL, NULL},
};

/* Put what is gathered under name, if it is anything.  Takes list. */
static int put_list(struct catalog_value *record, const char *name, struct catalog_value *list)
{
	if (catalog_value_count(list) > 0)
		return catalog_value_set(record, name, list);
	catalog_value_free(list);
	return 0;
}

/* Who made the data: those whom Pure calls creators, or all, if it calls nobody so. */
static int put_creators(struct catalog_value *record)
{
	static const char *const members[] = {"contributors", "persons", "personAssociations"};
	static const char creator[] = "/creator";
	struct catalog_value *list = catalog_value_new_list();
	const struct catalog_value *people = NULL;
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; people == NULL && i < COUNT(members); i++)
		people = catalog_value_get(record, members[i]);
	for (int all = 0; r == 0 && all < 2 && catalog_value_count(list) == 0; all++)
		for (size_t i = 0; r == 0 && i < catalog_value_count(people); i++) {
			const struct catalog_value *one = catalog_value_at(people, i, NULL);
			const char *role = catalog_reader_terms_text(one, "role.uri");
			const char *first = catalog_reader_terms_text(one, "name.firstName");
			const char *last = catalog_reader_terms_text(one, "name.lastName");
			char name[300];
			size_t len;

			if (role[0] == '\0')
				role = catalog_reader_terms_text(one, "personRole.uri");
			len = strlen(role);
			if (last[0] == '\0' ||
			    (!all && (len < strlen(creator) ||
				      strcmp(role + len - strlen(creator), creator) != 0)))
				continue;
			(void)snprintf(name, sizeof name, "%.140s%s%.140s", first,
				       first[0] != '\0' ? " " : "", last);
			r = catalog_value_append(list, catalog_value_new_string(name));
		}
	if (r == 0)
		return put_list(record, "creators", list);
	catalog_value_free(list);
	return r;
}

/* Add the texts in lists below value to list: "freeKeywords" lie deep, and deeper in the older
 * services. */
static int gather_words(const struct catalog_value *value, bool is_words, unsigned levels,
			struct catalog_value *list)
{
	int r = 0;

	for (size_t i = 0; levels > 0 && r == 0 && i < catalog_value_count(value); i++) {
		const char *key = NULL;
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		if (catalog_value_text(child) == NULL)
			r = gather_words(child,
					 is_words ||
						 (key != NULL && strcmp(key, "freeKeywords") == 0),
					 levels - 1, list);
		else if (is_words && key == NULL)
			r = catalog_value_append(list, catalog_value_clone(child));
	}
	return r;
}

static int put_words(struct catalog_value *record)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL
			? -ENOMEM
			: gather_words(catalog_value_get(record, "keywordGroups"), false, 8, list);

	if (r == 0)
		return put_list(record, "words", list);
	catalog_value_free(list);
	return r;
}

/* The UUID, and the DOI as an address: "10.5072/x" alone, or {"doi": "10.5072/x"}. */
static int put_identifiers(struct catalog_reader_terms *terms, struct catalog_value *record)
{
	const struct catalog_value *uuid = catalog_value_get(record, "uuid");
	const struct catalog_value *doi = catalog_value_get(record, "doi");
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	if (r == 0 && uuid != NULL)
		r = catalog_value_append(list, catalog_value_clone(uuid));
	if (catalog_value_type(doi) == CATALOG_VALUE_MAP)
		doi = catalog_value_get(doi, "doi");
	if (r == 0 && doi != NULL)
		r = catalog_value_set(record, "link_of_doi", catalog_reader_terms_doi(terms, doi));
	doi = catalog_value_get(record, "link_of_doi");
	if (r == 0 && catalog_value_text(doi) != NULL)
		r = catalog_value_append(list, catalog_value_clone(doi));
	if (r == 0)
		return put_list(record, "identifiers_here", list);
	catalog_value_free(list);
	return r;
}

static bool is_yes(const struct catalog_value *value)
{
	return catalog_value_type(value) == CATALOG_VALUE_BOOL && catalog_value_bool(value);
}

/* Forget what says that a record is for everybody: the rest is heeded by
 * catalog/format/build/hidden.h. */
static void drop_public(struct catalog_value *record)
{
	static const char *const steps[] = {"validated", "approved"};
	const char *step = catalog_reader_terms_text(record, "workflow.step");

	if (step[0] == '\0')
		step = catalog_reader_terms_text(record, "workflow.workflowStep");
	if (catalog_among_texts(step, steps, COUNT(steps)))
		catalog_value_free(catalog_value_take(record, "workflow"));
	if (strcmp(catalog_reader_terms_text(record, "visibility.key"), "FREE") == 0)
		catalog_value_free(catalog_value_take(record, "visibility"));
	if (!is_yes(catalog_value_get(record, "confidential")))
		catalog_value_free(catalog_value_take(record, "confidential"));
}

/* Pure's name for the class of a record, "/dk/atira/pure/dataset/datasettypes/...". */
static bool is_dataset(const struct catalog_value *record)
{
	const char *type = catalog_reader_terms_text(record, "type.uri");
	const char *name = catalog_reader_terms_text(record, "systemName");

	return (type[0] == '\0' || strstr(type, "/dataset/") != NULL) &&
	       (name[0] == '\0' || strcmp(name, "DataSet") == 0);
}

static int prepare(struct catalog_reader_terms *terms, struct catalog_value **record)
{
	int r;

	if (!is_dataset(*record))
		return 1;
	drop_public(*record);
	r = put_creators(*record);
	if (r == 0)
		r = put_words(*record);
	return r == 0 ? put_identifiers(terms, *record) : r;
}

int catalog_reader_pure_read(struct catalog_reader_source *source,
			     const struct catalog_reader_options *options,
			     struct catalog_reader_sink *sink,
			     struct catalog_reader_error *ret_error)
{
	static const struct catalog_reader_terms_format format = {rows, COUNT(rows), prepare};

	return catalog_reader_terms_read(source, options, &format, sink, ret_error);
}
