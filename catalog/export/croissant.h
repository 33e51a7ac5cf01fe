/* catalog/export/croissant.h - exports a listing as Croissant 1.1, with file digests and table
 * columns, so that programs can load the data.
 */
#ifndef CATALOG_EXPORT_CROISSANT_H
#define CATALOG_EXPORT_CROISSANT_H

#include "catalog/export/item.h"

/* Make the JSON-LD.  The caller owns *ret_node.  Returns 0, -ENOMEM, -ENOENT if the listing says
 * too little: Croissant wants a licence, and of each file its address, media type and digest. */
int catalog_export_croissant_make(const struct catalog_export_item *item,
				  struct catalog_value **ret_node);

#endif
