/* node/http/api/llms.h - /llms.txt: for programs that read a site to answer people's questions,
 * where they get what the pages say without the pages.  Made of the table of routes. */
#ifndef NODE_HTTP_API_LLMS_H
#define NODE_HTTP_API_LLMS_H

#include "node/http/route.h"

/* A function of the table of routes. */
node_http_route_answer node_http_llms_answer;

#endif
