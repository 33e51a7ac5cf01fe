/* catalog/export/measured.h - the rows and columns that a scan found (catalog/model/scanned.h), in
 * the terms of each format. Sizes and checksums are ordinary properties. Nothing is added for a
 * distribution without a scan. Errors are left in maker->error.
 */
#ifndef CATALOG_EXPORT_MEASURED_H
#define CATALOG_EXPORT_MEASURED_H

#include "catalog/export/make.h"

#define CATALOG_EXPORT_MEASURED_ROWS_BYTES    32
#define CATALOG_EXPORT_MEASURED_VARIABLES_MAX 200

/* Write "1234 rows". Returns false if the number is unknown. */
bool catalog_export_measured_rows(const struct catalog_value *distribution,
				  char ret_text[CATALOG_EXPORT_MEASURED_ROWS_BYTES]);

/* Add a Frictionless table schema as "schema", and the number of rows under rows_key. */
void catalog_export_measured_json(struct catalog_export_make *maker,
				  const struct catalog_value *distribution, const char *rows_key,
				  struct catalog_value *node);

/* Add dct:extent and csvw:tableSchema to a dcat:Distribution. */
void catalog_export_measured_dcat(struct catalog_export_make *maker,
				  const struct catalog_value *distribution,
				  struct catalog_value *node);

/* Add csvw:dialect, and csvw:format for a decimal comma, to a file in JSON-LD. */
void catalog_export_measured_dialect(struct catalog_export_make *maker,
				     const struct catalog_value *distribution,
				     struct catalog_value *node);

/* Add "sha256", also from the source, and the rows as "size" to a DataDownload of schema.org. */
void catalog_export_measured_download(struct catalog_export_make *maker,
				      const struct catalog_value *distribution,
				      struct catalog_value *node);

/* Add the first distinct columns of a listing, from any source, to a Dataset, as
 * "variableMeasured". */
void catalog_export_measured_variables(struct catalog_export_make *maker,
				       const struct catalog_value *listing,
				       struct catalog_value *node);

#endif
