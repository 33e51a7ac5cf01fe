/* catalog/model/address.h - writes the id of a listing as a segment of a URL path, and reads it.
 *
 * Percent-encoding is not enough for two kinds of id.  Clients remove the segments "." and "..",
 * even if they are encoded, and "a.bib" is also the BibTeX of the listing "a".  Such an id is
 * followed by "%20".  No id contains a space, so the result is never the address of another
 * listing.
 *
 * Pure functions.
 */
#ifndef CATALOG_MODEL_ADDRESS_H
#define CATALOG_MODEL_ADDRESS_H

#include "catalog/base/hash.h"
#include "catalog/model/id.h"

#define CATALOG_ADDRESS_SEGMENT_BYTES (3 * CATALOG_ID_BYTES_MAX + 1)
#define CATALOG_ADDRESS_TERMINATOR    "%20"

enum catalog_address_kind {
	CATALOG_ADDRESS_API,  /* /api/v1/listings/MEMBER/ID */
	CATALOG_ADDRESS_PAGE, /* /listing/MEMBER/ID */
	CATALOG_ADDRESS_IRI,  /* /dataset/MEMBER/ID */
};

/* Whether the id needs the terminator in this kind of address. */
bool catalog_address_is_ambiguous(enum catalog_address_kind kind, const char *id);

/* Write the segment for an id of at most CATALOG_ID_BYTES_MAX bytes.  Returns ret_segment. */
const char *catalog_address_segment(enum catalog_address_kind kind, const char *id,
				    char ret_segment[CATALOG_ADDRESS_SEGMENT_BYTES]);

/* Remove the terminator from a decoded segment, if the id needs it in any kind of address. */
void catalog_address_trim(char *segment);

/* Parse a listing's URN, or its URL of any kind; a query and a fragment are ignored.  ret_member
 * and the result are as for catalog_name_read_urn(). */
int catalog_address_read(const struct catalog_hash *federation, const char *text, char *ret_member,
			 char ret_id[CATALOG_ID_BYTES_MAX + 1]);

#endif
