#include "catalog/model/address.h"

#include <assert.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"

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
