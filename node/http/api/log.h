/* node/http/api/log.h - each member's log as C2SP tlog-tiles, for auditors: the signed checkpoint,
 * tiles of hashes, bundles of entries (catalog/ledger/log/tile.h).
 *
 * What is shown is the log under the largest checkpoint that covers nothing but what is held: all
 * that a tile says can be proved under it.  Every answer is from one snapshot of the store; a
 * bundle of entries, which may have megabytes, is read little by little, each time from a new one.
 *
 * Threads  any, several at once; a bundle has one caller at a time.
 */
#ifndef NODE_HTTP_API_LOG_H
#define NODE_HTTP_API_LOG_H

#include "node/http/route.h"

#define NODE_HTTP_LOG_STEP_BYTES (64u * 1024) /* of entries that are read from one snapshot */

/* One for each path (node/daemon/routes.c): a member's signed checkpoint; a tile, or a bundle of
 * entries. */
node_http_route_answer node_http_log_checkpoint, node_http_log_tile;

#endif
