#include "tools/editor/member/site.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/trim.h"
#include "tools/editor/http/portal_url.h"

/* The federation's base URL is preferred, because it outlasts the member's host. */
void editor_member_site_add(struct editor_request *request)
{
	const char *base = catalog_charter_base(request->charter);
	const char *title = editor_request_words(request, NODE_WORDS("Our data"));
	char portal[NODE_CONFIG_URL_BYTES];
	struct catalog_buffer text = {0};
	struct node_html snippet = {.buffer = &text};
	struct node_view *view;

	if (base[0] == '\0') {
		(void)editor_portal_url(request, portal); /* any URL */
		base = portal;
	}
	if (base[0] == '\0')
		return;
	view = node_view_map(request->view, "site_address");
	node_view_print(view, "url", "%s/members/%s", base, request->member);
	node_html_raw(&snippet, "<iframe src=\"");
	node_html_print(&snippet, "%s/members/%s?embed=1", base, request->member);
	node_html_raw(&snippet, "\" title=\"");
	node_html_text(&snippet, title);
	node_html_raw(&snippet, "\" width=\"100%\" height=\"720\"></iframe>\n<a href=\"");
	node_html_print(&snippet, "%s/members/%s", base, request->member);
	node_html_raw(&snippet, "\">");
	node_html_text(&snippet, title);
	node_html_raw(&snippet, "</a>");
	node_page_take(view, "snippet", &text, snippet.failed);
}

/* Copy start and a trimmed text, in lower case. */
static const char *complete(const char *start, const char *text,
			    char room[EDITOR_MEMBER_SITE_BYTES])
{
	size_t len;

	text += strspn(text, " ");
	len = catalog_trim_end(text, strlen(text), " /");
	if (len == 0 || strlen(start) + len >= EDITOR_MEMBER_SITE_BYTES)
		return text;
	(void)snprintf(room, EDITOR_MEMBER_SITE_BYTES, "%s%.*s", start, (int)len,
		       text); /* it fits */
	for (char *c = room; *c != '\0'; c++)
		*c = (char)tolower((unsigned char)*c);
	return room;
}

const char *editor_member_site_colour(const char *text, char room[EDITOR_MEMBER_SITE_BYTES])
{
	return complete(strchr(text, '#') != NULL ? "" : "#", text, room);
}

const char *editor_member_site_origin(const char *text, char room[EDITOR_MEMBER_SITE_BYTES])
{
	return complete(strstr(text, "://") != NULL ? "" : "https://", text, room);
}
