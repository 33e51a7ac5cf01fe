/* catalog/reader/xml/iso_party.h - imports the publisher, creators and contacts of an ISO 19139 or
 * 19115-3 record by their roles.
 */
#ifndef CATALOG_READER_XML_ISO_PARTY_H
#define CATALOG_READER_XML_ISO_PARTY_H

#include "catalog/format/build/build.h"

/* Take all parties out of a record without types (catalog/reader/xml/iso_plain.h) and put them into
 * build.  Where nobody is called the publisher, the organisation is that is nearest to it by its
 * role: owner, custodian, distributor, provider, point of contact.  Who is only the contact of the
 * metadata counts if the dataset has no contact. */
void catalog_reader_iso_party_put(struct catalog_reader_build *build, struct catalog_value *record);

#endif
