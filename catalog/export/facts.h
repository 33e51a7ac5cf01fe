/* catalog/export/facts.h - derives the basic facts of a dataset (publisher, date, location,
 * citation) from its listing, with the member's details as a fallback.
 *
 * Strings are borrowed from the item or are constants.
 */
#ifndef CATALOG_EXPORT_FACTS_H
#define CATALOG_EXPORT_FACTS_H

#include "catalog/export/box.h"
#include "catalog/export/item.h"

#define CATALOG_EXPORT_FACTS_BOX_BYTES     CATALOG_EXPORT_BOX_BYTES
#define CATALOG_EXPORT_FACTS_DOI_BYTES     256
#define CATALOG_EXPORT_FACTS_EMAIL_BYTES   256
#define CATALOG_EXPORT_FACTS_LICENCE_BYTES 200
#define CATALOG_EXPORT_FACTS_LINK_BYTES    (20 + 3 * CATALOG_EXPORT_FACTS_DOI_BYTES)

/* Return the title, or the description (falling back to the title); English is preferred. */
const char *catalog_export_facts_title(const struct catalog_export_item *item);
const char *catalog_export_facts_description(const struct catalog_export_item *item);

/* Return the name of an agent or contact, else its id, email address or page, else NULL. */
const char *catalog_export_facts_name(const struct catalog_value *agent);

#define CATALOG_EXPORT_FACTS_LABEL_BYTES 256
/* Return an agent's name, as catalog_listing_text() does, else its web address in the short form
 * "example.org", which is written to room, else NULL. */
const char *catalog_export_facts_label(const struct catalog_value *agent, const char *lang,
				       const char **ret_tag,
				       char room[CATALOG_EXPORT_FACTS_LABEL_BYTES]);

/* Return the name of a place, else its country's name, else its id, else NULL. */
const char *catalog_export_facts_place(const struct catalog_value *place);

/* Write a bounding box as GeoJSON, split at the antimeridian.  Returns whether there is one. */
bool catalog_export_facts_box(const struct catalog_value *box,
			      char ret_polygon[CATALOG_EXPORT_FACTS_BOX_BYTES]);

/* Return the publisher's name, falling back to the member. */
const char *catalog_export_facts_publisher(const struct catalog_export_item *item);

/* Return the issue date, else the modification date, else "". */
const char *catalog_export_facts_date(const struct catalog_export_item *item);

/* Return that date, falling back to the arrival time, for formats that require a date. */
const char *catalog_export_facts_some_date(const struct catalog_export_item *item);

/* Return the landing page, else another page, else the node's page, else the dataset's IRI. */
const char *catalog_export_facts_address(const struct catalog_export_item *item);

/* Write the dataset's DOI ("10.5072/rice-2024").  Returns whether it has one. */
bool catalog_export_facts_doi(const struct catalog_export_item *item,
			      char ret_doi[CATALOG_EXPORT_FACTS_DOI_BYTES]);

/* Write the URL that resolves text, which may be NULL.  Returns whether text is a DOI. */
bool catalog_export_facts_doi_url(const char *text, char ret_url[CATALOG_EXPORT_FACTS_LINK_BYTES]);

/* Return the URL to cite: the DOI's (written to room), else a page, else NULL. */
const char *catalog_export_facts_link(const struct catalog_export_item *item,
				      char room[CATALOG_EXPORT_FACTS_LINK_BYTES]);

/* Write the email address of a contact, the publisher or a creator.  Returns whether there is
 * one. */
bool catalog_export_facts_email(const struct catalog_export_item *item,
				char ret_email[CATALOG_EXPORT_FACTS_EMAIL_BYTES]);

/* Write the URL of the licence that text names.  Returns whether it is known to have one. */
bool catalog_export_facts_licence(const char *text,
				  char ret_url[CATALOG_EXPORT_FACTS_LICENCE_BYTES]);

/* Return the licence URL common to all distributions if the dataset has none; else NULL. */
const char *catalog_export_facts_shared_licence(const struct catalog_value *listing,
						char room[CATALOG_EXPORT_FACTS_LICENCE_BYTES]);

enum catalog_export_facts_access {
	CATALOG_EXPORT_FACTS_UNSAID,
	CATALOG_EXPORT_FACTS_OPEN,
	CATALOG_EXPORT_FACTS_RESTRICTED,
	CATALOG_EXPORT_FACTS_CLOSED,
};

/* Return the access level of the data. */
enum catalog_export_facts_access
catalog_export_facts_access(const struct catalog_export_item *item);

/* Test whether an agent is known to be a person. */
bool catalog_export_facts_is_person(const struct catalog_value *agent);

/* Return a distribution's media type, stated or derived from its format, or NULL. */
const char *catalog_export_facts_media_type(const struct catalog_value *distribution);

#endif
