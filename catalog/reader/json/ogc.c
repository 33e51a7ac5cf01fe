/* Records of OGC API Records, as GeoNetwork 4, pycsw, pygeoapi and the WMO's information system
 * answer with: GeoJSON whose features describe datasets.
 */
#include "catalog/reader/json/terms.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/among.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static const struct catalog_reader_terms_row party_rows[] = {
	{"organization", "name", NULL},  {"name", "name", NULL},
	{"emails.value", "email", NULL}, {"phones.value", "phone", NULL},
	{"links.href", "url", NULL},     {"roles", NULL, NULL},
	{"identifier", "id", NULL},      {"addresses", NULL, NULL},
	{"position", NULL, NULL},        {"contactInstructions", NULL, NULL},
};
CATALOG_READER_TERMS_NODE(make_party, party_rows)

static const struct catalog_reader_terms_row file_rows[] = {
	{"title", "title", NULL},
	{"name", "title", NULL},
	{"description", "description", NULL},
	{"href", "accessURL", NULL},
	{"type", "mediaType", NULL},
	{"rel", NULL, NULL},
	{"hreflang", NULL, NULL},
	{"length", "byteSize", NULL},
	{"channel", NULL, NULL},
};
CATALOG_READER_TERMS_NODE(make_file, file_rows)

/* ["2010-01-01", ".."], or the text of a date. */
static struct catalog_value *make_period(struct catalog_reader_terms *terms,
					 const struct catalog_value *value)
{
	static const char *const names[] = {"startDate", "endDate"};
	struct catalog_value *period = catalog_value_new_map();
	int r = period == NULL ? -ENOMEM : 0;

	(void)terms;
	for (size_t i = 0; r == 0 && i < 2 && i < catalog_value_count(value); i++) {
		const char *text = catalog_value_text(catalog_value_at(value, i, NULL));

		if (text != NULL && strcmp(text, "..") != 0)
			r = catalog_value_set(period, names[i], catalog_value_new_string(text));
	}
	if (r == 0)
		return period;
	catalog_value_free(period);
	return NULL;
}

/* "dataset" says nothing of what is one. */
static struct catalog_value *make_type(struct catalog_reader_terms *terms,
				       const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	(void)terms;
	return text != NULL && strcmp(text, "dataset") == 0 ? catalog_value_new_null()
							    : catalog_value_clone(value);
}

static const struct catalog_reader_terms_row rows[] = {
	{"id", "identifier", NULL},
	{"properties.externalIds.value", "extra.externalIds", NULL},
	{"properties.title", "title", NULL},
	{"properties.description", "description", NULL},
	{"properties.keywords", "keyword", NULL},
	{"properties.themes.concepts.url", "theme", NULL},
	{"properties.themes.concepts.title", "theme", NULL},
	{"properties.themes.concepts.id", "theme", NULL},
	{"properties.themes", NULL, NULL}, /* which lists they are of */
	{"properties.language.code", "language", NULL},
	{"properties.language", "language", NULL},
	{"properties.license", "license", NULL},
	{"license_link", "license", NULL},
	{"properties.rights", "rights", NULL},
	{"properties.created", "issued", NULL},
	{"properties.updated", "modified", NULL},
	{"publisher", "publisher", make_party},
	{"creator", "creator", make_party},
	{"contact", "contactPoint", make_party},
	{"properties.contacts", NULL, NULL},
	{"period", "temporal", make_period},
	{"time", NULL, NULL},
	{"geometry", "spatial", NULL},
	{"page", "landingPage", NULL},
	{"files", "distribution", make_file},
	{"links", NULL, NULL}, /* between answers */
	{"type", NULL, NULL},
	{"properties.type", "type", make_type},
	{"conformsTo", NULL, NULL},
	{"bbox", NULL, NULL},
};

static int put(struct catalog_value *record, const char *name, const struct catalog_value *child)
{
	if (child == NULL || catalog_value_get(record, name) != NULL)
		return 0;
	return catalog_value_set(record, name, catalog_value_clone(child));
}

/* Whether one of the roles of a contact is among names, which stand between spaces. */
static bool has_role(const struct catalog_value *contact, const char *names)
{
	const struct catalog_value *roles = catalog_value_get(contact, "roles");

	for (size_t i = 0; i < catalog_value_count(roles); i++) {
		const struct catalog_value *one = catalog_value_at(roles, i, NULL);
		const char *role = catalog_value_text(one);

		if (role == NULL)
			role = catalog_reader_terms_text(one, "name");
		if (catalog_among_words(role, names))
			return true;
	}
	return false;
}

/* Who publishes: without a publisher, the owner, or whoever is named first. */
static int put_contacts(struct catalog_value *record)
{
	static const struct {
		const char *name, *roles;
	} parts[] = {{"publisher", " publisher "},
		     {"publisher", " owner custodian host distributor provider "},
		     {"creator", " author creator originator producer principalInvestigator "},
		     {"contact", " pointOfContact contact "}};
	const struct catalog_value *contacts =
		catalog_reader_terms_get(record, "properties.contacts");
	int r = 0;

	for (size_t k = 0; k < COUNT(parts); k++)
		for (size_t i = 0; i < catalog_value_count(contacts) && r == 0; i++) {
			const struct catalog_value *one = catalog_value_at(contacts, i, NULL);

			if (has_role(one, parts[k].roles))
				r = put(record, parts[k].name, one);
		}
	if (r == 0 && catalog_value_count(contacts) > 0)
		r = put(record, "publisher", catalog_value_first(contacts));
	return r;
}

/* What a link is for: "license_link", "page", "files"; NULL if it leads to another answer. */
static const char *use_of(const struct catalog_value *link)
{
	static const char *const between[] = {"self",        "root", "parent", "collection",
					      "next",        "prev", "search", "items",
					      "describedby", "icon", "preview"};
	const char *relation = catalog_reader_terms_text(link, "rel");
	bool is_page = strncmp(catalog_reader_terms_text(link, "type"), "text/html", 9) == 0;

	if (strcmp(relation, "license") == 0)
		return "license_link";
	if (strcmp(relation, "about") == 0 || (strcmp(relation, "canonical") == 0 && is_page) ||
	    (strcmp(relation, "alternate") == 0 && is_page))
		return "page";
	if (strcmp(relation, "alternate") == 0 || strcmp(relation, "canonical") == 0)
		return NULL;
	for (size_t i = 0; i < COUNT(between); i++)
		if (strcmp(relation, between[i]) == 0)
			return NULL;
	return "files";
}

static int put_links(struct catalog_value *record)
{
	const struct catalog_value *links = catalog_value_get(record, "links");
	struct catalog_value *files = catalog_value_new_list();
	int r = files == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(links) && r == 0; i++) {
		const struct catalog_value *link = catalog_value_at(links, i, NULL);
		const char *use = use_of(link);

		if (use != NULL && strcmp(use, "files") == 0)
			r = catalog_value_append(files, catalog_value_clone(link));
		else if (use != NULL)
			r = put(record, use, catalog_value_get(link, "href"));
	}
	if (r == 0 && catalog_value_count(files) > 0)
		return catalog_value_set(record, "files", files);
	catalog_value_free(files);
	return r;
}

/* Both ends as one value: a row takes each element of a list by itself. */
static int put_period(struct catalog_value *record)
{
	const struct catalog_value *interval = catalog_reader_terms_get(record, "time.interval");
	struct catalog_value *list;

	if (interval == NULL)
		return 0;
	list = catalog_value_new_list();
	if (list == NULL || catalog_value_append(list, catalog_value_clone(interval)) != 0) {
		catalog_value_free(list);
		return -ENOMEM;
	}
	return catalog_value_set(record, "period", list);
}

static int prepare(struct catalog_reader_terms *terms, struct catalog_value **record)
{
	int r = put_period(*record);

	(void)terms;
	if (r == 0)
		r = put_contacts(*record);
	return r == 0 ? put_links(*record) : r;
}

int catalog_reader_ogc_read(struct catalog_reader_source *source,
			    const struct catalog_reader_options *options,
			    struct catalog_reader_sink *sink,
			    struct catalog_reader_error *ret_error)
{
	static const struct catalog_reader_terms_format format = {rows, COUNT(rows), prepare};

	return catalog_reader_terms_read(source, options, &format, sink, ret_error);
}
