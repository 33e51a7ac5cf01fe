/* tools/editor/api/listings.h - POST /api/v1/listings, with which a program updates a source. */
#ifndef TOOLS_EDITOR_API_LISTINGS_H
#define TOOLS_EDITOR_API_LISTINGS_H

#include "tools/editor/http/request.h"

/* The handler, as in tools/editor/http/routes.h. */
int editor_api_listings_post(struct editor_request *request);

#endif
