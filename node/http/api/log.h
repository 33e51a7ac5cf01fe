/* node/http/api/log.h - serves each member's log to auditors as C2SP tlog-tiles: the signed
 * checkpoint, hash tiles and entry bundles (catalog/ledger/log/tile.h).
 *
 * The log is served up to the largest checkpoint whose entries are all stored, so every tile can be
 * proved against it. Each response comes from one snapshot, except entry bundles, which can have
 * megabytes and are streamed with a new snapshot for each piece.
 *
 * Threads  any, concurrently; one caller at a time for each bundle.
 */
#ifndef NODE_HTTP_API_LOG_H
#define NODE_HTTP_API_LOG_H

#include "node/http/route.h"

#define NODE_HTTP_LOG_STEP_BYTES (64u * 1024) /* of entries that are read from one snapshot */

/* One for each path (node/daemon/routes.c): a member's signed checkpoint; a tile, or a bundle of
 * entries. */
node_http_route_answer node_http_log_checkpoint, node_http_log_tile;

#endif
