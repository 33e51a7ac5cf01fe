/* node/http/page/federation/operator.h - the status page for the operator. */
#ifndef NODE_HTTP_PAGE_FEDERATION_OPERATOR_H
#define NODE_HTTP_PAGE_FEDERATION_OPERATOR_H

#include "node/health/health.h"
#include "node/answer/control.h"
#include "node/http/page/page.h"
#include "node/log.h"

/* Render the page from the "status" response and the list in the "harvests" response. */
void node_operator_write(struct node_page *page, const struct node_health *health,
			 const struct catalog_value *status, const struct catalog_value *harvests,
			 struct node_log *log);

#endif
