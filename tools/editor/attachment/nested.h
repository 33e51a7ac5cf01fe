/* tools/editor/attachment/nested.h - estimates the rows of a table that is saved as JSON or XML.
 *
 * The rows are the children of the largest array, object or element, so {"data":[{},{},{}]} and
 * <t><r/><r/><r/></t> both have three.  A list of numbers or arrays inside a JSON record is one
 * cell, such as a geometry.  Only brackets and tags are counted: nothing is decoded or allocated,
 * and a cut file still has its rows.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_NESTED_H
#define TOOLS_EDITOR_ATTACHMENT_NESTED_H

#include "catalog/base/buffer.h"

/* Returns 0 unless the text starts like JSON or XML.  It is based on ASCII, or is UTF-16 with a
 * byte order mark. */
size_t editor_nested_rows(struct catalog_span text);

#endif
