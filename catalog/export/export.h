/* catalog/export/export.h - writes listings in the supported export formats. */
#ifndef CATALOG_EXPORT_EXPORT_H
#define CATALOG_EXPORT_EXPORT_H

#include <stdbool.h>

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
	CATALOG_EXPORT_CKAN,      /* a package of CKAN's a line, as ckanapi dumps and loads them */
	CATALOG_EXPORT_NATIVE,    /* JSON lines {"id", "member", "listing"}: loses nothing by
				     construction */
};

/* A file in the making.  The caller sets the first two members and leaves the rest zero. */
struct catalog_export {
	enum catalog_export_format format;
	struct catalog_export_catalogue catalogue;
	bool has_listing; /* one is written */
	struct catalog_export_described said;
};

/* Append what comes before the first, one listing, and what comes after the last; whoever stops
 * before ends it all the same, with a buffer that is thrown away.  An export read
 * back by catalog/reader gives the same id and an equal listing, in every format: what else
 * item says is none of it.  Return 0, -ENOMEM, and then buffer is as it was. */
int catalog_export_begin(struct catalog_export *export, struct catalog_buffer *buffer);
int catalog_export_listing(struct catalog_export *export, const struct catalog_export_item *item,
			   struct catalog_buffer *buffer);
int catalog_export_end(struct catalog_export *export, struct catalog_buffer *buffer);

#endif
