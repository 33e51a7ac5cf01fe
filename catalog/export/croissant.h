/* catalog/export/croissant.h - exports a listing as Croissant 1.1, with file digests and table
 * columns, so that programs can load the data.
 */
#ifndef CATALOG_EXPORT_CROISSANT_H
#define CATALOG_EXPORT_CROISSANT_H

#include "catalog/export/item.h"

/* Make the JSON-LD.  A file is a FileObject if it has a URL, a media type and, unless the dataset
 * is live, a digest.  Other files are "associatedMedia".  The caller owns *ret_node.  Returns 0,
 * -ENOMEM. */
int catalog_export_croissant_make(const struct catalog_export_item *item,
				  struct catalog_value **ret_node);

#endif
