/* tools/editor/form/list.h - /listings: the member's listings, filtered and sorted by the node. */
#ifndef TOOLS_EDITOR_FORM_LIST_H
#define TOOLS_EDITOR_FORM_LIST_H

#include "tools/editor/http/request.h"

/* A handler, as in tools/editor/http/routes.h. */
int editor_form_list_show(struct editor_request *request);

/* An "overview" request (node/answer/overview.h) with the filters of the page's query.  The caller
 * owns it; NULL when out of memory. */
struct catalog_value *editor_form_list_request(const struct editor_request *request);

/* Add these filters to the page as "filter": {q, show, source, terms, sort}. */
void editor_form_list_add_filter(struct editor_request *request);

/* The settings of the member's sources, as a list that the caller owns. */
int editor_form_list_sources(struct editor_request *request, struct catalog_value **ret_sources);

/* Add the sources to the page as "options".  With only_targets, they are those that a listing can
 * be moved to. */
void editor_form_list_add_sources(struct editor_request *request,
				  const struct catalog_value *sources, bool only_targets);

#endif
