/* tools/editor/http/portal_url.h - links from the editor and the inbox to the node's public pages.
 */
#ifndef TOOLS_EDITOR_HTTP_PORTAL_URL_H
#define TOOLS_EDITOR_HTTP_PORTAL_URL_H

#include "tools/editor/http/request.h"

/* The base URL of the public pages; "" if it is unknown.
 * Returns whether it is the configured public-url. */
bool editor_portal_url(struct editor_request *request, char ret_url[NODE_CONFIG_URL_BYTES]);

/* Whether the node's setting member-logos is known to be on. */
bool editor_portal_url_shows_logos(struct editor_request *request);

/* Whether the node's setting member-sites gives the host of this URL to the request's member. */
bool editor_portal_url_serves_domain(struct editor_request *request, const char *url);

/* Add "public_url", the page of a listing, unless site, the base URL, is "".  lang may be
 * NULL. */
void editor_portal_url_add_listing(struct node_view *view, const char *site, const char *member,
				   const char *id, const char *lang);

#endif
