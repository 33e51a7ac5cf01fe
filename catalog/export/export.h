/* catalog/export/export.h - writes listings in the supported export formats. */
#ifndef CATALOG_EXPORT_EXPORT_H
#define CATALOG_EXPORT_EXPORT_H

#include "catalog/base/buffer.h"
#include "catalog/export/item.h"
#include "catalog/export/described.h"

enum catalog_export_format {
	CATALOG_EXPORT_JSONLD,    /* one object with @context and @graph (DCAT-AP 3) */
	CATALOG_EXPORT_TURTLE,    /* DCAT-AP 3 */
	CATALOG_EXPORT_RDFXML,    /* DCAT-AP 3 */
	CATALOG_EXPORT_NTRIPLES,  /* DCAT-AP 3 */
	CATALOG_EXPORT_DATAJSON,  /* DCAT-US 1.1 data.json */
	CATALOG_EXPORT_DCAT_US_3, /* DCAT-US 3.0, JSON */
	CATALOG_EXPORT_CKAN,      /* one CKAN package per line, for ckanapi dump and load */
	CATALOG_EXPORT_NATIVE,    /* JSON lines {"id", "member", "listing"}; lossless */
};

/* An export in progress.  The caller sets the first two members and zeroes the rest. */
struct catalog_export {
	enum catalog_export_format format;
	struct catalog_export_catalogue catalogue;
	bool has_listing; /* at least one was written */
	struct catalog_export_described said;
};

/* Append the header, one listing, or the trailer.  To abort, still call catalog_export_end() and
 * discard the buffer.  In every format, catalog/reader reads back the same id and an equal listing,
 * without item's other fields.  Return 0, or -ENOMEM with buffer unchanged. */
int catalog_export_begin(struct catalog_export *export, struct catalog_buffer *buffer);
int catalog_export_listing(struct catalog_export *export, const struct catalog_export_item *item,
			   struct catalog_buffer *buffer);
int catalog_export_end(struct catalog_export *export, struct catalog_buffer *buffer);

/* Whether a writer that has just returned r failed because an allocation did.  The writers also
 * return -ENOMEM for a value that they could not build, which is the listing's fault. */
bool catalog_export_lacked_memory(int r);

#endif
