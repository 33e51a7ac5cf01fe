/* node/http/oai/record.h - formats a current, withdrawn or hidden listing as an OAI-PMH record. */
#ifndef NODE_HTTP_OAI_RECORD_H
#define NODE_HTTP_OAI_RECORD_H

#include "catalog/export/xml.h"
#include "node/http/export/item.h"
#include "node/http/oai/token.h"

enum node_http_record_part { NODE_HTTP_RECORD_HEADER, NODE_HTTP_RECORD_WHOLE };

/* Format the set name, such as "theme:AGRI", for a number below CATALOG_THEME_CODES. */
#define NODE_HTTP_RECORD_THEME_BYTES 16
void node_http_record_theme(unsigned number, char ret_spec[NODE_HTTP_RECORD_THEME_BYTES]);

/* Return whether an arrival is a record of this set.  txn is the transaction of the scan. */
bool node_http_record_is_in(const struct node_http_item_place *place, struct catalog_txn *txn,
			    const struct catalog_arrival *arrival, enum node_http_token_set set,
			    uint32_t number);

/* Append the record, or its header alone.  Returns 0, -ENOMEM. */
int node_http_record_write(const struct node_http_item_place *place, struct catalog_txn *txn,
			   const struct catalog_arrival *arrival,
			   enum node_http_token_prefix prefix, enum node_http_record_part part,
			   const struct node_http_context *context, struct catalog_export_xml *xml);

/* Serve the schema for RDF records, which the protocol requires. */
node_http_route_answer node_http_record_schema;

#endif
