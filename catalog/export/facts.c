#include "catalog/export/facts.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/export/authority.h"
#include "catalog/export/file_type.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/model/listing.h"
#include "catalog/format/build/person.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/base/url.h"
#include "catalog/vocabulary/storage.h"

static const char *lang_of(const struct catalog_value *map, const char *key)
{
	return catalog_listing_text(catalog_value_get(map, key), "en", NULL);
}

const char *catalog_export_facts_title(const struct catalog_export_item *item)
{
	const char *title = lang_of(item->listing, "title");

	return title != NULL ? title : item->id;
}

const char *catalog_export_facts_description(const struct catalog_export_item *item)
{
	const char *text = lang_of(item->listing, "description");

	return text != NULL ? text : catalog_export_facts_title(item);
}

const char *catalog_export_facts_name(const struct catalog_value *agent)
{
	static const char *const others[] = {"name", "id", "email",
					     "url"}; /* a contact's is text */
	const char *name = lang_of(agent, "name");

	for (size_t i = 0; i < COUNT(others) && name == NULL; i++)
		name = catalog_value_find_text(agent, others[i]);
	return name;
}

const char *catalog_export_facts_label(const struct catalog_value *agent, const char *lang,
				       const char **ret_tag,
				       char room[CATALOG_EXPORT_FACTS_LABEL_BYTES])
{
	const char *const urls[] = {catalog_value_find_text(agent, "url"),
				    catalog_value_find_text(agent, "id")};
	const char *name = catalog_listing_text(catalog_value_get(agent, "name"), lang, ret_tag);

	for (size_t i = 0; i < COUNT(urls) && name == NULL; i++) {
		struct catalog_span core = catalog_url_core(urls[i] != NULL ? urls[i] : "");

		if (core.len == 0 || core.len >= CATALOG_EXPORT_FACTS_LABEL_BYTES ||
		    (const char *)core.bytes == urls[i]) /* it has no web scheme */
			continue;
		room[core.len] = '\0';
		name = memcpy(room, core.bytes, core.len);
	}
	return name;
}

const char *catalog_export_facts_place(const struct catalog_value *place)
{
	const char *country = catalog_value_find_text(place, "country"),
		   *name = lang_of(place, "name");

	if (name == NULL && country != NULL)
		name = catalog_reader_country_name(country);
	return name != NULL ? name : catalog_value_find_text(place, "id");
}

bool catalog_export_facts_box(const struct catalog_value *box,
			      char ret_polygon[CATALOG_EXPORT_FACTS_BOX_BYTES])
{
	return catalog_export_box_write(box, CATALOG_EXPORT_BOX_GEOJSON, ret_polygon);
}

const char *catalog_export_facts_publisher(const struct catalog_export_item *item)
{
	const char *name = catalog_export_facts_name(catalog_value_get(item->listing, "publisher"));

	if (name == NULL)
		name = item->member_title;
	return name != NULL ? name : item->member;
}

const char *catalog_export_facts_date(const struct catalog_export_item *item)
{
	const char *date = catalog_value_find_text(item->listing, "issued");

	if (date == NULL)
		date = catalog_value_find_text(item->listing, "modified");
	return date != NULL ? date : "";
}

const char *catalog_export_facts_some_date(const struct catalog_export_item *item)
{
	const char *date = catalog_export_facts_date(item);

	return date[0] == '\0' && item->taken != NULL ? item->taken : date;
}

const char *catalog_export_facts_address(const struct catalog_export_item *item)
{
	const char *url = catalog_value_find_text(item->listing, "landingPage");

	if (url == NULL)
		url = catalog_value_text(
			catalog_value_first(catalog_value_get(item->listing, "page")));
	if (url == NULL)
		url = item->page;
	return url != NULL ? url : item->uri;
}

/* --- DOI ---------------------------------------------------------------------------------- */

/* "10.5072/x", "doi:10.5072/x", "https://doi.org/10.5072/x": the DOI (ISO 26324) and nothing else.
 */
static bool read_doi(const char *text, char ret_doi[CATALOG_EXPORT_FACTS_DOI_BYTES])
{
	static const char *const before[] = {"https://", "http://",  "dx.",
					     "www.",     "doi.org/", "doi:"};
	size_t digits;

	if (text == NULL)
		return false;
	for (size_t i = 0; i < COUNT(before); i++)
		if (strncasecmp(text, before[i], strlen(before[i])) == 0)
			text += strlen(before[i]);
	if (strncmp(text, "10.", 3) != 0 || strlen(text) >= CATALOG_EXPORT_FACTS_DOI_BYTES)
		return false;
	digits = strspn(text + 3, "0123456789.");
	if (digits < 4 || text[3 + digits] != '/' || text[4 + digits] == '\0' ||
	    strpbrk(text, " \t\r\n<>\"") != NULL)
		return false;
	memcpy(ret_doi, text, strlen(text) + 1);
	return true;
}

bool catalog_export_facts_doi(const struct catalog_export_item *item,
			      char ret_doi[CATALOG_EXPORT_FACTS_DOI_BYTES])
{
	const struct catalog_value *identifiers = catalog_value_get(item->listing, "identifier");

	for (size_t i = 0; i < catalog_value_count(identifiers); i++)
		if (read_doi(catalog_value_text(catalog_value_at(identifiers, i, NULL)), ret_doi))
			return true;
	return read_doi(catalog_value_find_text(item->listing, "landingPage"), ret_doi) ||
	       read_doi(catalog_value_find_text(catalog_value_get(item->listing, "extra"), "@id"),
			ret_doi) ||
	       read_doi(item->id, ret_doi);
}

/* Percent-encode what a path or TeX's \url cannot contain.  "%" stays in a DOI that is encoded. */
static void write_doi_url(const char *doi, char ret_url[CATALOG_EXPORT_FACTS_LINK_BYTES])
{
	(void)catalog_url_encode(doi, strlen(doi), "!\"$%&'()*+,/:;<=>@",
				 stpcpy(ret_url, "https://doi.org/")); /* it fits */
}

bool catalog_export_facts_doi_url(const char *text, char ret_url[CATALOG_EXPORT_FACTS_LINK_BYTES])
{
	char doi[CATALOG_EXPORT_FACTS_DOI_BYTES];

	if (!read_doi(text, doi))
		return false;
	write_doi_url(doi, ret_url);
	return true;
}

const char *catalog_export_facts_link(const struct catalog_export_item *item,
				      char room[CATALOG_EXPORT_FACTS_LINK_BYTES])
{
	const char *const addresses[] = {item->shares_landing_page ? item->page : NULL,
					 catalog_export_facts_address(item), item->page, item->uri};
	char doi[CATALOG_EXPORT_FACTS_DOI_BYTES];

	if (catalog_export_facts_doi(item, doi)) {
		write_doi_url(doi, room);
		return room;
	}
	for (size_t i = 0; i < COUNT(addresses); i++)
		if (catalog_storage_is_web(addresses[i]))
			return addresses[i];
	return NULL;
}

/* --- e-mail, licence, media type ---------------------------------------------------------- */

/* Only what every schema takes for an address: no quotes, no comments, a domain with a point. */
static bool read_email(const char *text, char ret_email[CATALOG_EXPORT_FACTS_EMAIL_BYTES])
{
	static const char letters[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-";
	size_t name, domain;

	if (text == NULL || strlen(text) >= CATALOG_EXPORT_FACTS_EMAIL_BYTES)
		return false;
	name = strcspn(text, "@");
	if (name == 0 || text[name] == '\0')
		return false;
	for (size_t i = 0; i < name; i++)
		if (strchr(letters, text[i]) == NULL && strchr("~!$&'()*+,;=", text[i]) == NULL)
			return false;
	domain = strspn(text + name + 1, letters);
	if (domain == 0 || text[name + 1 + domain] != '\0' || text[name + domain] == '.' ||
	    strchr(text + name + 2, '.') == NULL)
		return false;
	memcpy(ret_email, text, strlen(text) + 1);
	return true;
}

static bool find_email(const struct catalog_value *list,
		       char ret_email[CATALOG_EXPORT_FACTS_EMAIL_BYTES])
{
	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (read_email(catalog_value_find_text(catalog_value_at(list, i, NULL), "email"),
			       ret_email))
			return true;
	return false;
}

bool catalog_export_facts_email(const struct catalog_export_item *item,
				char ret_email[CATALOG_EXPORT_FACTS_EMAIL_BYTES])
{
	return find_email(catalog_value_get(item->listing, "contact"), ret_email) ||
	       read_email(catalog_value_find_text(catalog_value_get(item->listing, "publisher"),
						  "email"),
			  ret_email) ||
	       find_email(catalog_value_get(item->listing, "creator"), ret_email);
}

bool catalog_export_facts_licence(const char *text,
				  char ret_url[CATALOG_EXPORT_FACTS_LICENCE_BYTES])
{
	struct catalog_licence licence;

	if (text == NULL)
		return false;
	if (catalog_url_check(text) == 0 && strlen(text) < CATALOG_EXPORT_FACTS_LICENCE_BYTES) {
		memcpy(ret_url, text, strlen(text) + 1);
		return true;
	}
	if (catalog_licence_text_name(text, strlen(text), &licence) != 0 || licence.url[0] == '\0')
		return false;
	memcpy(ret_url, licence.url, strlen(licence.url) + 1);
	return true;
}

const char *catalog_export_facts_shared_licence(const struct catalog_value *listing,
						char room[CATALOG_EXPORT_FACTS_LICENCE_BYTES])
{
	const struct catalog_value *list = catalog_value_get(listing, "distribution");
	const char *first = catalog_value_find_text(catalog_value_first(list), "license");

	if (first == NULL || catalog_value_find_text(listing, "license") != NULL)
		return NULL;
	for (size_t i = 1; i < catalog_value_count(list); i++) {
		const char *other =
			catalog_value_find_text(catalog_value_at(list, i, NULL), "license");

		if (other == NULL || strcmp(other, first) != 0)
			return NULL;
	}
	return catalog_export_facts_licence(first, room) ? room : NULL;
}

enum catalog_export_facts_access catalog_export_facts_access(const struct catalog_export_item *item)
{
	const char *said = catalog_value_find_text(item->listing, "accessRights"), *code;
	char iri[CATALOG_EXPORT_AUTHORITY_IRI_BYTES], access;

	if (said == NULL)
		return CATALOG_EXPORT_FACTS_UNSAID;
	if (catalog_export_authority_find(CATALOG_EXPORT_AUTHORITY_ACCESS_RIGHT, said, iri) != 0) {
		access = catalog_access_read(said);
		return access == '\0' || access == 'u' ? CATALOG_EXPORT_FACTS_UNSAID
		       : access == 'c'                 ? CATALOG_EXPORT_FACTS_CLOSED
						       : CATALOG_EXPORT_FACTS_RESTRICTED;
	}
	code = strrchr(iri, '/');
	return strcmp(code, "/PUBLIC") == 0       ? CATALOG_EXPORT_FACTS_OPEN
	       : strcmp(code, "/RESTRICTED") == 0 ? CATALOG_EXPORT_FACTS_RESTRICTED
						  : CATALOG_EXPORT_FACTS_CLOSED;
}

bool catalog_export_facts_is_person(const struct catalog_value *agent)
{
	struct catalog_reader_person person;

	return catalog_reader_person_read(catalog_value_get(agent, "extra"), &person);
}

const char *catalog_export_facts_media_type(const struct catalog_value *distribution)
{
	const char *said = catalog_value_find_text(distribution, "mediaType"), *format;
	const struct catalog_export_file_type *type;

	if (said != NULL && strchr(said, '/') != NULL && strstr(said, "://") == NULL)
		return said;
	format = catalog_value_find_text(distribution, "format");
	type = said != NULL ? catalog_export_file_type_find(said) : NULL;
	if (type == NULL && format != NULL)
		type = catalog_export_file_type_find(format);
	return type != NULL ? type->media_type : NULL;
}
