/* catalog/export/item.h - the context that an exporter needs besides the listing: its identifiers,
 * its member and the URL of its receipt.
 */
#ifndef CATALOG_EXPORT_ITEM_H
#define CATALOG_EXPORT_ITEM_H

#include <stdint.h>

#include "catalog/base/value.h"

/* All texts are borrowed; those that may be NULL are not known then. */
struct catalog_export_item {
	const char *member;       /* its short name */
	const char *member_title; /* for people; may be NULL */
	const char *id;           /* of the listing, the member's own */
	const char *uri;          /* names the dataset for others: an IRI */
	const char *urn;          /* the same at every node; may be what uri is */
	const char *slug;         /* a short name of a-z, 0-9, _ and - */
	const char *page;         /* where people read the listing; may be NULL */
	const char *taken;        /* when the listing came, in UTC ("2026-12-20T10:00:00Z"); may be
				     NULL */
	const char *receipt;      /* URL, see catalog/ledger/publish/receipt.h; may be NULL */
	const char *log;          /* URL of the member's log, as catalog/ledger/log/tile.h has it;
				     "/checkpoint" and the rest come after; may be NULL */
	const struct catalog_value *listing;
};

/* Which page of a catalogue a file of RDF is, for who goes from one to the next (hydra). */
struct catalog_export_page {
	const char *self, *first; /* URLs */
	const char *next;         /* NULL: the last; read when the file ends */
	uint64_t total;           /* listings on all pages */
};

/* The catalogue that listings are written into. */
struct catalog_export_catalogue {
	const char *uri;     /* names it: an IRI.  NULL: listings of RDF stand alone */
	const char *title;   /* of the federation */
	const char *contact; /* e-mail address of whoever answers for the node; may be NULL */
	const struct catalog_export_page *page; /* NULL: the file is all of it */
};

#endif
