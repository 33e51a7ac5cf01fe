#include "tools/editor/inbox/brand.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/branding/colour.h"
#include "node/http/page/mailto.h"
#include "tools/command/call.h"
#include "tools/editor/http/portal_url.h"
#include "tools/editor/http/response.h"

#define SITE_BYTES (NODE_CONFIG_URL_BYTES + sizeof "/members/" + EDITOR_MEMBER_BYTES)

/* Naming the member makes the node apply its hiding rules.  The caller owns the response. */
static struct catalog_value *ask(struct editor_request *request, const char *op)
{
	struct catalog_value *message = tools_call_request(op), *answer = NULL;

	catalog_map_text(&message, "member", request->member);
	(void)editor_request_ask(request, message, &answer); /* or it stays NULL */
	return answer;
}

static void set_colour(struct editor_request *request, const char *colour)
{
	struct node_page *page = &request->page;
	struct catalog_buffer policy = {0};

	if (colour[0] == '\0')
		return;
	node_branding_colour_style((uint32_t)strtoul(colour + 1, NULL, 16), page->own_accent);
	page->accent = page->own_accent;
	node_view_flag(request->view, "has_colour", true);
	node_page_allow(page, "", &policy);
	if (policy.len > 0 && editor_response_header(request, "Content-Security-Policy",
						     (const char *)policy.bytes) != 0)
		node_view_fail(request->view);
	catalog_buffer_close(&policy);
}

/* Also replaces site with the member's own domain, if this node serves it. */
static void add_details(struct editor_request *request, struct node_view *view,
			char site[SITE_BYTES])
{
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, request->member);
	struct catalog_value *answer = ask(request, "member"), *logo = NULL;
	const struct catalog_value *details = catalog_value_get(answer, "details");
	const char *domain = catalog_value_get_text(details, "site");

	node_view_copy(view, details, "contact homepage other_title");
	node_mailto_add(view, catalog_value_get_text(details, "contact"));
	if (member != NULL && member->standing != CATALOG_STANDING_EXPELLED) {
		set_colour(request, catalog_value_get_text(details, "colour"));
		logo = ask(request, "member-logo");
		if (editor_portal_url_serves_domain(request, domain))
			(void)snprintf(site, SITE_BYTES, "%s", domain); /* it fits */
	}
	if (catalog_value_get(logo, "logo") != NULL && editor_portal_url_shows_logos(request))
		node_view_copy(view, logo, "logo");
	catalog_value_free(logo);
	catalog_value_free(answer);
}

void editor_inbox_brand_add(struct editor_request *request, enum editor_inbox_kind kind,
			    const char *id)
{
	char site[SITE_BYTES], other[EDITOR_MEMBER_BYTES];
	const char *member = kind == EDITOR_INBOX_COMPLAINT ? other : request->member;
	const char *lang = request->page.lang != NULL ? request->page.locale.tag : NULL;

	if (kind == EDITOR_INBOX_COMPLAINT)
		id = editor_inbox_split_target(id, other);
	if (kind == EDITOR_INBOX_APPLICATION || member[0] == '\0')
		return;
	(void)editor_portal_url(request, site); /* any URL */
	if (kind != EDITOR_INBOX_COMPLAINT) {
		struct node_view *view = node_view_map(request->view, "brand");
		size_t len = strlen(site);

		if (len > 0) /* it fits */
			(void)snprintf(site + len, sizeof site - len, "/members/%s", member);
		add_details(request, view, site);
		if (len > 0 && lang != NULL)
			node_view_print(view, "site_url", "%s?lang=%s", site, lang);
		else
			node_view_text(view, "site_url", site);
	}
	if (id[0] != '\0')
		editor_portal_url_add_listing(request->view, site, member, id, lang);
	request->error.text[0] = '\0'; /* the page is shown in any case */
}

int editor_inbox_brand_not_found(struct editor_request *request, enum editor_inbox_kind kind,
				 const char *title, const char *text)
{
	request->status = 404;
	editor_inbox_brand_add(request, kind, "");
	node_page_label(&request->page, request->view, "title", title);
	node_page_label(&request->page, request->view, "text", text);
	return editor_response_page(request, "inbox-error", title);
}
