/* catalog/export/item.h - the context that an exporter needs besides the listing: its identifiers,
 * its member and the URL of its receipt.
 */
#ifndef CATALOG_EXPORT_ITEM_H
#define CATALOG_EXPORT_ITEM_H

#include <stdint.h>

#include "catalog/base/value.h"

/* All strings are borrowed.  NULL, where allowed, means unknown. */
struct catalog_export_item {
	const char *member;       /* short name */
	const char *member_title; /* display name; may be NULL */
	const char *id;           /* the member's own id for the listing */
	const char *uri;          /* the dataset's public IRI */
	const char *urn;          /* the same on every node; may equal uri */
	const char *slug;         /* a short name of a-z, 0-9, _ and - */
	const char *page;         /* URL of the listing's web page; may be NULL */
	const char *taken;        /* arrival time in UTC ("2026-12-20T10:00:00Z"); may be NULL */
	const char *receipt;      /* URL, see catalog/ledger/publish/receipt.h; may be NULL */
	const char *log; /* base URL of the member's log (catalog/ledger/log/tile.h), to which
			    "/checkpoint" etc. are appended; may be NULL */
	const char *member_email; /* from the member's details; may be NULL */
	const char *landing_page; /* for DCAT, if the listing has none of its own; may be NULL */
	const struct catalog_value *listing;
	const char *pin;          /* of its entry (catalog/ledger/proof/entry_pin.h); may be NULL */
	bool shares_landing_page; /* with other listings of the member, so it identifies none */
	bool is_for_xml; /* its RDF is written as RDF/XML, which cannot express all of it */
};

/* Hydra pagination of an RDF catalogue. */
struct catalog_export_page {
	const char *self, *first; /* URLs */
	const char *next;         /* NULL on the last page; read when the export ends */
	uint64_t total;           /* listings on all pages */
};

/* The catalogue that listings are written into. */
struct catalog_export_catalogue {
	const char *uri;     /* IRI; NULL: RDF listings have no enclosing catalogue */
	const char *title;   /* of the federation */
	const char *contact; /* email address of the node's operator; may be NULL */
	const struct catalog_export_page *page; /* NULL: not paginated */
};

#endif
