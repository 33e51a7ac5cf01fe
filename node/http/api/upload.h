/* node/http/api/upload.h - POST /api/v1/listings: publishes a file with a run
 * (node/ingest/ingest.h). */
#ifndef NODE_HTTP_API_UPLOAD_H
#define NODE_HTTP_API_UPLOAD_H

#include "node/http/route.h"

/* A route's handler.  The response is the run's report. */
int node_http_upload_answer(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error);

#endif
