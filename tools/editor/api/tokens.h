/* tools/editor/api/tokens.h - the page "Access for programs", and a token's view of itself. */
#ifndef TOOLS_EDITOR_API_TOKENS_H
#define TOOLS_EDITOR_API_TOKENS_H

#include "tools/editor/http/request.h"

/* The handlers of the page and its two forms. */
int editor_api_tokens_show(struct editor_request *request);
int editor_api_tokens_create(struct editor_request *request);
int editor_api_tokens_revoke(struct editor_request *request);

/* Add the data of the partial "tokens-home". */
void editor_api_tokens_add_home(struct editor_request *request);

/* The handler of GET /api/v1/token. */
int editor_api_tokens_describe(struct editor_request *request);

#endif
