/* node/http/api/schema.h - the JSON Schemas of the OpenAPI document.
 *
 * A response is described in a short notation, such as "{id:text,tags?:[text],size:int|null}":
 *
 *   shape = "int" | "number" | "text" | "bool" | "bytes" | "map" (of anything) | "listing"
 *         | "[" shape "]" | "{" name ["?"] ":" shape { "," name ["?"] ":" shape } "}"
 *
 * "|null" or "|map" after a shape allows that type too, and "?" marks a field that may be absent.
 * The schema of a listing comes from catalog/data/properties.txt.
 *
 * Objects stay open, because a later release may add fields.
 */
#ifndef NODE_HTTP_API_SCHEMA_H
#define NODE_HTTP_API_SCHEMA_H

#include "catalog/base/value.h"

/* The schema of a well-formed shape.  The caller owns it; NULL when out of memory. */
struct catalog_value *node_schema_of_shape(const char *shape);

/* A map with the named schemas to which "listing" refers, for the document's components.  The
 * caller owns it; NULL when out of memory. */
struct catalog_value *node_schema_components(void);

#endif
