/* catalog/export/cite.h - a listing as a reference: for a text, and for the programs that keep
 * references.
 *
 * With the DOI where there is one; else with its page, its URN, which is the same at every node,
 * and its version.  Programs are told where its receipt is, too; in a list of references that would
 * be one address more than a reader needs.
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

/* Append it, with a line break at its end.  Returns 0, -ENOMEM. */
int catalog_export_cite_write(enum catalog_export_cite_style style,
			      const struct catalog_export_item *item,
			      struct catalog_buffer *buffer);

#endif
