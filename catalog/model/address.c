#include "catalog/model/address.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"
#include "catalog/model/name.h"

/* The suffixes that routes append to an id.  tests/cli/addresses.py tries those of every route. */
static const struct {
	enum catalog_address_kind kind;
	const char *text;
} suffixes[] = {
	{CATALOG_ADDRESS_PAGE, ".bib"},
	{CATALOG_ADDRESS_PAGE, ".ris"},
	{CATALOG_ADDRESS_PAGE, ".csl.json"},
	{CATALOG_ADDRESS_PAGE, ".datacite.xml"},
	{CATALOG_ADDRESS_PAGE, ".croissant.json"},
	{CATALOG_ADDRESS_IRI, ".ttl"},
	{CATALOG_ADDRESS_IRI, ".rdf"},
	{CATALOG_ADDRESS_IRI, ".xml"},
	{CATALOG_ADDRESS_IRI, ".jsonld"},
	{CATALOG_ADDRESS_IRI, ".json"},
	{CATALOG_ADDRESS_IRI, ".nt"},
};

bool catalog_address_is_ambiguous(enum catalog_address_kind kind, const char *id)
{
	size_t len = strlen(id);

	for (size_t i = 0; i < COUNT(suffixes); i++) {
		size_t suffix_len = strlen(suffixes[i].text);

		if (suffixes[i].kind == kind && len > suffix_len &&
		    strcmp(id + len - suffix_len, suffixes[i].text) == 0)
			return true;
	}
	return strcmp(id, ".") == 0 || strcmp(id, "..") == 0;
}

const char *catalog_address_segment(enum catalog_address_kind kind, const char *id,
				    char ret_segment[CATALOG_ADDRESS_SEGMENT_BYTES])
{
	size_t len;

	assert(strlen(id) <= CATALOG_ID_BYTES_MAX);
	len = catalog_url_segment(id, ret_segment);
	/* There is room, because the characters of a suffix are not encoded. */
	if (catalog_address_is_ambiguous(kind, id))
		memcpy(ret_segment + len, CATALOG_ADDRESS_TERMINATOR,
		       sizeof CATALOG_ADDRESS_TERMINATOR);
	return ret_segment;
}

void catalog_address_trim(char *segment)
{
	size_t len = strlen(segment);

	if (len == 0 || segment[len - 1] != ' ')
		return;
	segment[len - 1] = '\0';
	if (!catalog_address_is_ambiguous(CATALOG_ADDRESS_PAGE, segment) &&
	    !catalog_address_is_ambiguous(CATALOG_ADDRESS_IRI, segment))
		segment[len - 1] = ' ';
}

int catalog_address_read(const struct catalog_hash *federation, const char *text, char *ret_member,
			 char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	static const char *const paths[] = {"/listing/", "/dataset/", "/api/v1/listings/"};
	size_t len = strlen(CATALOG_ADDRESS_TERMINATOR);
	const char *end = text + strcspn(text, "?#");
	char front[CATALOG_NAME_URN_BYTES], urn[2 * CATALOG_NAME_URN_BYTES];
	int r = catalog_name_read_urn(federation, text, ret_member, ret_id);

	if (end > text + len && strncmp(end - len, CATALOG_ADDRESS_TERMINATOR, len) == 0)
		end -= len;
	catalog_name_member(federation, "", front);
	for (size_t i = 0; r != 0 && i < COUNT(paths); i++) {
		const char *member = strstr(text, paths[i]), *id;

		if (member == NULL || (id = strchr(member += strlen(paths[i]), '/')) == NULL ||
		    id >= end)
			continue;
		/* A URN encodes the id in the same way.  A truncated one is too long to be valid.
		 */
		(void)snprintf(urn, sizeof urn, "%s%.*s:%.*s", front, (int)(id - member), member,
			       (int)(end - id - 1), id + 1);
		r = catalog_name_read_urn(federation, urn, ret_member, ret_id);
	}
	return r;
}
