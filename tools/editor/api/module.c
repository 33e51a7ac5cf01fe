#include "tools/editor/api/module.h"

#include "tools/editor/api/files.h"
#include "tools/editor/api/listings.h"
#include "tools/editor/api/openapi.h"
#include "tools/editor/api/requests.h"
#include "tools/editor/api/tokens.h"

static const struct editor_route routes[] = {
	{"GET", "/settings/tokens", EDITOR_ROLE_APPROVER, 0, editor_api_tokens_show, NULL},
	{"POST", "/settings/tokens", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM,
	 editor_api_tokens_create, "token-create"},
	{"POST", "/settings/tokens/revoke", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM,
	 editor_api_tokens_revoke, "token-revoke"},

	{"GET", "/api/openapi.json", EDITOR_ROLE_NONE, 0, editor_api_openapi_send, NULL},
	{"GET", "/api/v1/requests", EDITOR_TOKEN_REQUESTS, 0, editor_api_requests_list, NULL},
	{"GET", "/api/v1/requests/{id}", EDITOR_TOKEN_REQUESTS, 0, editor_api_requests_get, NULL},
	{"POST", "/api/v1/requests/{id}", EDITOR_TOKEN_REQUESTS, EDITOR_BODY_FORM,
	 editor_api_requests_answer, "inbox-grant inbox-refuse inbox-end inbox-ask inbox-failed"},
	{"GET", "/api/v1/token", EDITOR_TOKEN_ANY, 0, editor_api_tokens_describe, NULL},
	{"POST", "/api/v1/listings", EDITOR_TOKEN_PREVIEW, EDITOR_BODY_UPLOAD,
	 editor_api_listings_post,
	 "upload discard submit approve" EDITOR_SECOND(
		 "an approver other than the token's creator")},
	{"PUT", "/api/v1/listings/{id}/files/{name}", EDITOR_TOKEN_PREVIEW, EDITOR_BODY_UPLOAD,
	 editor_api_files_put,
	 "edit discard submit approve" EDITOR_SECOND("an approver other than the token's creator")},
	{0},
};

const struct editor_module editor_api_module = {.routes = routes};
