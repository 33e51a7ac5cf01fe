/* catalog/export/facts.h - derives the basic facts of a dataset (publisher, date, location,
 * citation) from its listing, with the member's details as a fallback.
 *
 * Strings are borrowed from the item or are constants.
 */
#ifndef CATALOG_EXPORT_FACTS_H
#define CATALOG_EXPORT_FACTS_H

#include <stdbool.h>

#include "catalog/export/box.h"
#include "catalog/export/item.h"

#define CATALOG_EXPORT_FACTS_BOX_BYTES     CATALOG_EXPORT_BOX_BYTES
#define CATALOG_EXPORT_FACTS_DOI_BYTES     256
#define CATALOG_EXPORT_FACTS_EMAIL_BYTES   256
#define CATALOG_EXPORT_FACTS_LICENCE_BYTES 200
#define CATALOG_EXPORT_FACTS_LINK_BYTES    (20 + 3 * CATALOG_EXPORT_FACTS_DOI_BYTES)

/* The title, and the description or, without one, the title; in English if there is that. */
const char *catalog_export_facts_title(const struct catalog_export_item *item);
const char *catalog_export_facts_description(const struct catalog_export_item *item);

/* The name of an agent or a contact: else its id, e-mail address or page; NULL if it has none. */
const char *catalog_export_facts_name(const struct catalog_value *agent);

/* The name of a place: else its country's, else its id; NULL if it has none. */
const char *catalog_export_facts_place(const struct catalog_value *place);

/* Write a place's four corners as GeoJSON, split at the date line.  Returns whether it has them. */
bool catalog_export_facts_box(const struct catalog_value *box,
			      char ret_polygon[CATALOG_EXPORT_FACTS_BOX_BYTES]);

/* Who publishes it: the publisher, else the member. */
const char *catalog_export_facts_publisher(const struct catalog_export_item *item);

/* When it was issued, else changed; "" if the listing does not say. */
const char *catalog_export_facts_date(const struct catalog_export_item *item);

/* The same, else when it came here: for formats in which a date must be. */
const char *catalog_export_facts_some_date(const struct catalog_export_item *item);

/* Where people read of it: its landing page, else another, else the node's, else its name. */
const char *catalog_export_facts_address(const struct catalog_export_item *item);

/* Write its DOI ("10.5072/rice-2024").  Returns whether it has one. */
bool catalog_export_facts_doi(const struct catalog_export_item *item,
			      char ret_doi[CATALOG_EXPORT_FACTS_DOI_BYTES]);

/* Write the URL that resolves text, which may be NULL.  Returns whether text is a DOI. */
bool catalog_export_facts_doi_url(const char *text, char ret_url[CATALOG_EXPORT_FACTS_LINK_BYTES]);

/* The web address to cite: that of its DOI, written to room, or else a page, or NULL. */
const char *catalog_export_facts_link(const struct catalog_export_item *item,
				      char room[CATALOG_EXPORT_FACTS_LINK_BYTES]);

/* Write the address for questions: of a contact, the publisher or a creator.  Returns whether there
 * is one. */
bool catalog_export_facts_email(const struct catalog_export_item *item,
				char ret_email[CATALOG_EXPORT_FACTS_EMAIL_BYTES]);

/* Write the URL of the licence that text names.  Returns whether it is known to have one. */
bool catalog_export_facts_licence(const char *text,
				  char ret_url[CATALOG_EXPORT_FACTS_LICENCE_BYTES]);

/* The URL of the licence that all distributions have, if the dataset has none; else NULL. */
const char *catalog_export_facts_shared_licence(const struct catalog_value *listing,
						char room[CATALOG_EXPORT_FACTS_LICENCE_BYTES]);

enum catalog_export_facts_access {
	CATALOG_EXPORT_FACTS_UNSAID,
	CATALOG_EXPORT_FACTS_OPEN,
	CATALOG_EXPORT_FACTS_RESTRICTED,
	CATALOG_EXPORT_FACTS_CLOSED,
};

/* Who may have the data. */
enum catalog_export_facts_access
catalog_export_facts_access(const struct catalog_export_item *item);

/* Whether an agent is known to be a person. */
bool catalog_export_facts_is_person(const struct catalog_value *agent);

/* The media type of a distribution, said or known by its format; NULL if it is neither. */
const char *catalog_export_facts_media_type(const struct catalog_value *distribution);

#endif
