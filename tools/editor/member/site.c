#include "tools/editor/member/site.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/trim.h"
#include "catalog/base/url.h"
#include "tools/editor/http/portal_url.h"

/* Without a colour scheme, the frame would be dark on a light website for some visitors. */
static void add_snippet(struct editor_request *request, struct node_view *view, const char *key,
			const char *url)
{
	const char *title = editor_request_words(request, NODE_WORDS("Our data"));
	struct catalog_buffer text = {0};
	struct node_html snippet = {.buffer = &text};

	node_html_raw(&snippet, "<iframe src=\"");
	node_html_text(&snippet, url);
	node_html_raw(&snippet, "?embed=1\" title=\"");
	node_html_text(&snippet, title);
	node_html_raw(&snippet, "\" width=\"100%\" height=\"720\" "
				"style=\"border:0;color-scheme:light\"></iframe>\n<a href=\"");
	node_html_text(&snippet, url);
	node_html_raw(&snippet, "\">");
	node_html_text(&snippet, title);
	node_html_raw(&snippet, "</a>");
	node_page_take(view, key, &text, snippet.failed);
}

/* The federation's base URL is preferred, because it outlasts the member's host.  The editor cannot
 * know whether any node serves the own domain, so that gets a second snippet. */
void editor_member_site_add(struct editor_request *request, const char *domain)
{
	const char *base = catalog_charter_base(request->charter);
	char portal[NODE_CONFIG_URL_BYTES], url[NODE_HTTP_SCOPE_URL_BYTES];
	struct node_view *view;

	if (base[0] == '\0') {
		(void)editor_portal_url(request, portal); /* any URL */
		base = portal;
	}
	if (base[0] == '\0')
		return;
	view = node_view_map(request->view, "site_address");
	(void)snprintf(url, sizeof url, "%s/members/%s", base, request->member); /* it fits */
	node_view_text(view, "url", url);
	add_snippet(request, view, "snippet", url);
	if (domain[0] != '\0' && snprintf(url, sizeof url, "%s/", domain) < (int)sizeof url)
		add_snippet(request, view, "own_snippet", url);
}

/* Copy start and a text, without any final characters in ends.  All but a path is in lower case. */
static const char *complete(const char *start, const char *text, const char *ends,
			    char room[EDITOR_MEMBER_SITE_BYTES])
{
	size_t len;

	text += strspn(text, " ");
	len = catalog_trim_end(text, strlen(text), ends);
	if (len == 0 || snprintf(room, EDITOR_MEMBER_SITE_BYTES, "%s%.*s", start, (int)len, text) >=
				EDITOR_MEMBER_SITE_BYTES)
		return text;
	len = strstr(room, "://") != NULL ? (size_t)(catalog_url_split(room).path - room)
					  : strlen(room);
	for (size_t i = 0; i < len; i++)
		room[i] = (char)tolower((unsigned char)room[i]);
	return room;
}

const char *editor_member_site_colour(const char *text, char room[EDITOR_MEMBER_SITE_BYTES])
{
	return complete(strchr(text, '#') != NULL ? "" : "#", text, " ", room);
}

/* The scheme for a text that starts with a domain.  An email address or a word gets none. */
static const char *missing_scheme(const char *text)
{
	return text[strcspn(text, ".:/")] == '.' && text[strcspn(text, "@/")] != '@' ? "https://"
										     : "";
}

const char *editor_member_site_url(const char *text, char room[EDITOR_MEMBER_SITE_BYTES])
{
	return complete(missing_scheme(text), text, " ", room);
}

const char *editor_member_site_origin(const char *text, char room[EDITOR_MEMBER_SITE_BYTES])
{
	return complete(missing_scheme(text), text, " /", room);
}
