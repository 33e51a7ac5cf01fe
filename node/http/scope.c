#include "node/http/scope.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/details.h"
#include "node/branding/domains.h"
#include "node/http/exchange.h"

#define MEMBERS "/members/"

int node_http_scope_tables(const struct node_http_routes *routes,
			   struct node_http_scope_tables *ret_tables)
{
	struct node_http_route *rows = calloc(routes->read_count + 1, sizeof *rows);
	struct node_http_routes table = *routes;

	if (rows == NULL)
		return -ENOMEM;
	table.reads = ret_tables->rows = rows;
	table.read_count = table.write_count = 0;
	for (size_t i = 0; i < routes->read_count; i++)
		if (routes->reads[i].reach == NODE_HTTP_ROUTE_SITES)
			rows[table.read_count++] = routes->reads[i];
	ret_tables->path = table;
	for (size_t i = 0; i < routes->read_count; i++)
		if (routes->reads[i].reach == NODE_HTTP_ROUTE_DOMAINS)
			rows[table.read_count++] = routes->reads[i];
	ret_tables->domain = table;
	return 0;
}

static void enter(struct node_http_exchange *exchange, const struct node_http_routes *routes)
{
	exchange->scoped_send = exchange->http->send;
	exchange->scoped_send.routes = exchange->scope.routes = routes;
	exchange->scoped_send.prefix = exchange->scope.prefix;
	exchange->scoped_send.scope = &exchange->scope;
	exchange->send = &exchange->scoped_send;
}

/* Copy the origin that a member has stated; "" if it has none or may have none. */
static void read_origin(struct catalog_store *store, const struct catalog_member *member,
			char ret_url[NODE_HTTP_SCOPE_URL_BYTES])
{
	struct catalog_value *details = NULL;
	struct catalog_txn *txn;

	if (member != NULL && member->standing != CATALOG_STANDING_EXPELLED &&
	    catalog_store_begin(store, &txn) == 0) {
		if (catalog_hidden_check(txn, member->index, NULL, NULL) == 0)
			(void)catalog_details_read(txn, member->index,
						   &details); /* or there is none */
		catalog_store_end(txn);
	}
	(void)snprintf(ret_url, NODE_HTTP_SCOPE_URL_BYTES, "%s",
		       catalog_value_get_text(details, "site")); /* it fits */
	catalog_value_free(details);
}

bool node_http_scope_enter_domain(struct node_http_exchange *exchange)
{
	const struct node_http_options *options = &exchange->http->options;
	const char *host = node_http_send_header(exchange->connection, "Host");
	struct node_http_scope *scope = &exchange->scope;
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1];

	if (host == NULL || options->branding == NULL ||
	    !node_branding_domains_find(options->branding->member_sites, host, name))
		return false;
	scope->member = catalog_charter_member_named(options->charter, name);
	read_origin(options->store, scope->member, scope->url);
	if (!node_branding_domains_is_in(host, scope->url))
		scope->member = NULL;
	scope->is_domain = true;
	scope->outside = scope->catalogue;
	node_http_send_base(exchange->connection, options->public_url, scope->catalogue,
			    sizeof scope->catalogue);
	enter(exchange, &exchange->http->sites.domain);
	return true;
}

void node_http_scope_enter_path(struct node_http_exchange *exchange)
{
	const struct node_http *http = exchange->http;
	struct node_http_scope *scope = &exchange->scope;
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1] = "", *target = exchange->target;
	const char *rest = target + strlen(MEMBERS);

	/* A target that is too long may have been truncated, and must still be refused. */
	if (strncmp(target, MEMBERS, strlen(MEMBERS)) != 0 || strcspn(rest, "/?") >= sizeof name ||
	    strlen(target) > NODE_HTTP_REQUEST_TARGET_MAX)
		return;
	memcpy(name, rest, strcspn(rest, "/?"));
	scope->member = catalog_charter_member_named(http->options.charter, name);
	if (scope->member == NULL)
		return;
	rest += strlen(name);
	memmove(target + (*rest != '/'), rest, strlen(rest) + 1);
	scope->outside = http->send.prefix;
	node_http_send_base(exchange->connection, http->options.public_url, scope->catalogue,
			    sizeof scope->catalogue);
	(void)snprintf(scope->prefix, sizeof scope->prefix, "%s" MEMBERS "%s", scope->outside,
		       name); /* both fit */
	(void)snprintf(scope->url, sizeof scope->url, "%s" MEMBERS "%s", scope->catalogue, name);
	enter(exchange, &http->sites.path);
}

int node_http_scope_narrow(const struct node_http_scope *scope, struct node_http_request *request,
			   struct node_error *ret_error)
{
	size_t kept = 0;

	if (strstr(request->route->path, "{member}") != NULL &&
	    strcmp(request->member, scope->member->name) != 0)
		return node_error_set(ret_error, -ENOENT, NODE_HTTP_REQUEST_NO_PATH);
	for (size_t i = 0; i < request->parameter_count; i++)
		if (strcmp(request->parameters[i].name, "member") != 0)
			request->parameters[kept++] = request->parameters[i];
	request->parameter_count = kept;
	return 0;
}
