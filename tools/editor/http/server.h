/* tools/editor/http/server.h - the editor's HTTP server: connections, time limits and response
 * headers.  Each connection has a thread.
 */
#ifndef TOOLS_EDITOR_HTTP_SERVER_H
#define TOOLS_EDITOR_HTTP_SERVER_H

#include "tools/editor/http/exchange.h"

#define EDITOR_SERVER_CONNECTIONS_MAX 256
#define EDITOR_SERVER_HEADERS_MS      20000 /* to wait for a request's headers */
#define EDITOR_SERVER_SILENCE_S       120
#define EDITOR_SERVER_BYTES_PER_S_MIN 500   /* of a body or response, after the silence */
#define EDITOR_SERVER_LINGER_MS       10000 /* to discard a body that was refused */

/* The public listener has lower limits, so that a flood leaves the editor its share of the
 * descriptors, the processors and the node's socket. */
#define EDITOR_SERVER_PUBLIC_CONNECTIONS_MAX 128
#define EDITOR_SERVER_PUBLIC_WORKERS_MAX     2 /* threads that process a request at once */
#define EDITOR_SERVER_PUBLIC_SILENCE_S       20
#define EDITOR_SERVER_DOWNLOAD_SILENCE_S     60 /* a proxy reads for a slow client in bursts */

struct editor_server;

/* Serve site, which is borrowed, on a listening socket, which is taken.  The caller owns
 * *ret_server.  Returns 0, -ENOMEM, -EIO. */
int editor_server_open(const struct editor_site *site, int listen_fd,
		       struct editor_server **ret_server);

/* Close the connections that have exceeded their time.  Call it about once a second. */
void editor_server_tick(struct editor_server *server, uint64_t now_ms);

/* Wait for running handlers, and close all connections.  NULL is allowed. */
void editor_server_close(struct editor_server *server);

#endif
