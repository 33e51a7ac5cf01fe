/* catalog/reader/json/repair.h - repairs common syntax errors in JSON. */
#ifndef CATALOG_READER_JSON_REPAIR_H
#define CATALOG_READER_JSON_REPAIR_H

#include "catalog/base/json.h"

/* Read a JSON value as catalog_json_read() does.  If it is none, read it once more without those
 * mistakes that have one plain meaning: NaN and Infinity for nothing (Python writes them), \u0000
 * in a text, a line end within quotes, a comma behind the last element. */
int catalog_reader_repair_read(struct catalog_span text, struct catalog_value **ret_value,
			       struct catalog_json_error *ret_error);

#endif
