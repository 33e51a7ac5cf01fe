/* node/http/export/dump.h - streams the whole catalogue, or one member's, as a JSON document. No
 * snapshot is held between pieces, so a listing that changes meanwhile can appear twice, the newer
 * version last.
 */
#ifndef NODE_HTTP_EXPORT_DUMP_H
#define NODE_HTTP_EXPORT_DUMP_H

#include "node/http/route.h"

node_http_route_answer node_http_dump_data_json, node_http_dump_dcat_us_3;

#endif
