/* catalog/export/cite.h - formats a listing as a citation, in plain text and for reference
 * managers.
 *
 * A citation names one version, by the address of the listing's page with the pin of its entry:
 * /listing/health/wells?entry=134-HASH.  A DOI or landing page comes first, if there is one.  A
 * fixed version needs no day of retrieval.  Machine-readable formats also get the URN and the URL
 * of the receipt, which would clutter a printed bibliography.
 */
#ifndef CATALOG_EXPORT_CITE_H
#define CATALOG_EXPORT_CITE_H

#include "catalog/base/buffer.h"
#include "catalog/export/item.h"

enum catalog_export_cite_style {
	CATALOG_EXPORT_CITE_TEXT, /* one line, as DataCite recommends */
	CATALOG_EXPORT_CITE_BIBTEX,
	CATALOG_EXPORT_CITE_RIS,
	CATALOG_EXPORT_CITE_CSL,      /* CSL-JSON, a list of one */
	CATALOG_EXPORT_CITE_DATACITE, /* XML, see catalog/export/datacite.h */
};

/* Append the citation and a newline.  Returns 0, -ENOMEM. */
int catalog_export_cite_write(enum catalog_export_cite_style style,
			      const struct catalog_export_item *item,
			      struct catalog_buffer *buffer);

#endif
