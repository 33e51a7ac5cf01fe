/* node/http/api/api.h - the handlers of /api, which pass on the responses of the control protocol.
 */
#ifndef NODE_HTTP_API_API_H
#define NODE_HTTP_API_API_H

#include "node/http/route.h"

/* One for each path (node/daemon/routes.c). */
node_http_route_answer node_http_api_status, node_http_api_members, node_http_api_nodes,
	node_http_api_search, node_http_api_suggest, node_http_api_listing, node_http_api_receipt,
	node_http_api_fork, node_http_api_conflict, node_http_api_export, node_http_api_description,
	node_http_api_history, node_http_api_coverage, node_http_api_hidden;

/* --- for pages and feeds ------------------------------------------------------------------- */

enum node_http_api_question {
	NODE_HTTP_API_SEARCH,
	NODE_HTTP_API_EACH,    /* a search in which each listing is a hit, whatever its title */
	NODE_HTTP_API_PAGE,    /* a search with what the page shows beside it */
	NODE_HTTP_API_CHANGES, /* what is new in a search */
};

/* Ask what request asks for, as the control protocol has it; lang ("": none) is for those who did
 * not name a language.  The caller owns *ret_answer.
 * Returns as node_control_handle(), -EINVAL if a parameter is no number. */
int node_http_api_ask_search(struct node_session *session, const struct node_http_request *request,
			     enum node_http_api_question question, const char *lang,
			     struct catalog_value **ret_answer, struct node_error *ret_error);
int node_http_api_ask_show(struct node_session *session, const struct node_http_request *request,
			   const char *lang, struct catalog_value **ret_answer,
			   struct node_error *ret_error);
int node_http_api_ask_suggest(struct node_session *session, const struct node_http_request *request,
			      struct catalog_value **ret_answer, struct node_error *ret_error);

/* Ask op without parameters. */
int node_http_api_ask_op(struct node_session *session, const char *op,
			 struct catalog_value **ret_answer, struct node_error *ret_error);

/* Who withdrew a listing, when and why, in a sentence, for a "show" whose state is withdrawn.
 * Appended.  Returns 0, -ENOMEM. */
int node_http_api_withdrawal(const struct catalog_value *show, struct catalog_buffer *sentence);

#endif
