/* tools/editor/upload/schema.h - the tables and columns of data contracts on the Columns page. */
#ifndef TOOLS_EDITOR_UPLOAD_SCHEMA_H
#define TOOLS_EDITOR_UPLOAD_SCHEMA_H

#include "tools/editor/upload/columns.h"

/* Add the data of upload-schema.html.  Returns false if the description has no contract. */
bool editor_schema_add(struct node_view *parent, const struct catalog_value *description);

#endif
