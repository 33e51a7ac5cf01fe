/* tools/command/search/feed_document.h - converts a listing to an OpenSearch or Elasticsearch
 * document.
 */
#ifndef TOOLS_COMMAND_SEARCH_FEED_DOCUMENT_H
#define TOOLS_COMMAND_SEARCH_FEED_DOCUMENT_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

/* The mapping of the documents' fields, as a JSON object.  The listing itself is stored but not
 * indexed: "extra" may have any keys, and an index is limited to 1,000 fields. */
#define TOOLS_FEED_DOCUMENT_PROPERTIES                                                             \
	"{\"uri\": {\"type\": \"keyword\"}, \"member\": {\"type\": \"keyword\"}, "                 \
	"\"id\": {\"type\": \"keyword\"}, \"version\": {\"type\": \"long\"}, "                     \
	"\"signed\": {\"type\": \"date\"}, \"withdrawn\": {\"type\": \"boolean\"}, "               \
	"\"title\": {\"type\": \"text\"}, \"words\": {\"type\": \"text\"}, "                       \
	"\"area\": {\"type\": \"geo_shape\", \"ignore_malformed\": true}, "                        \
	"\"listing\": {\"type\": \"object\", \"enabled\": false}}"

/* Raise this when the document of an unchanged listing changes: indexes are then refilled. */
#define TOOLS_FEED_DOCUMENT_VERSION 1

/* Add "area" to a change if any place of its listing has a box.  Fails as the functions of
 * catalog/base/map.h do. */
void tools_feed_document_add_area(struct catalog_value **change);

/* Append the two lines of a bulk request that index a change (node/answer/follow.h).  Returns 0,
 * -ENOMEM. */
int tools_feed_document_append(const struct catalog_value *change, struct catalog_buffer *bulk);

/* Make the withdrawal that replaces a change which the target has rejected, so that no older copy
 * of the listing stays there.  The caller owns it; NULL when out of memory. */
struct catalog_value *tools_feed_document_removal(const struct catalog_value *change);

#endif
