/* node/http/scope.h - recognises a request for a member's site.
 *
 * /members/ferries/feed.atom, and /feed.atom at that member's own domain, both become /feed.atom
 * with the scope "ferries".  The usual handlers then answer, and their searches find only that
 * member's listings.
 *
 * Invariants:
 * - A request with a scope is matched against a table that has only the routes marked for sites.  A
 *   new route, and every write, is therefore closed.
 * - A host name in member-sites never reaches the whole catalogue.
 */
#ifndef NODE_HTTP_SCOPE_H
#define NODE_HTTP_SCOPE_H

#include <string.h>

#include "node/home/config.h"
#include "node/http/route.h"

#define NODE_HTTP_SCOPE_URL_BYTES                                                                  \
	(NODE_CONFIG_URL_BYTES + sizeof "/members/" + CATALOG_MEMBER_NAME_BYTES_MAX)

struct node_http_exchange;

struct node_http_scope {
	const struct catalog_member *member; /* NULL: a domain that serves nothing */
	const struct node_http_routes *routes;
	bool is_domain;
	const char *outside;                    /* starts a link to any other route */
	char prefix[NODE_HTTP_SCOPE_URL_BYTES]; /* starts a link to one of these routes */
	char url[NODE_HTTP_SCOPE_URL_BYTES];    /* of the site */
	char catalogue[NODE_CONFIG_URL_BYTES];  /* the node's URL; "": not known */
};

/* The routes below /members/NAME, and those at an own domain. */
struct node_http_scope_tables {
	struct node_http_routes path, domain;
	struct node_http_route *rows; /* the owner frees them */
};

/* Returns 0, -ENOMEM. */
int node_http_scope_tables(const struct node_http_routes *routes,
			   struct node_http_scope_tables *ret_tables);

/* If the Host header is in member-sites, give the exchange a scope and return true.  The scope has
 * a member only if that member names the domain too, and is neither hidden nor expelled. */
bool node_http_scope_enter_domain(struct node_http_exchange *exchange);

/* If the target is below /members/NAME, remove that, and give the exchange a scope. */
void node_http_scope_enter_path(struct node_http_exchange *exchange);

/* Drop a request's filter by member.  Returns 0, or -ENOENT if its path names another member. */
int node_http_scope_narrow(const struct node_http_scope *scope, struct node_http_request *request,
			   struct node_error *ret_error);

/* The text that precedes a local link.  path may end early, where a placeholder's value starts, or
 * continue after a quotation mark.  It is inline, so that templates need no HTTP server. */
static inline const char *node_http_scope_prefix(const struct node_http_scope *scope,
						 const char *path)
{
	size_t len = strcspn(path, "\"?#");

	for (size_t i = 0; i < scope->routes->read_count; i++) {
		const char *template = scope->routes->reads[i].path;
		size_t fixed = strcspn(template, "{");

		if (strncmp(path, template, fixed) == 0 && (len == fixed || template[fixed] == '{'))
			return scope->prefix;
	}
	return scope->outside;
}

#endif
