#include "node/http/page/site/site.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <strings.h>

#include "node/base64.h"
#include "node/branding/branding.h"
#include "node/http/page/assets/embedded.h"
#include "node/http/page/brand.h"
#include "node/http/page/dataset/preview.h"
#include "node/http/page/mailto.h"
#include "node/http/page/site/pages.h"

int node_site_asset(struct node_http_context *context, struct node_http_reply *reply,
		    struct node_error *ret_error)
{
	static struct node_asset *const all[] = {&node_asset_style, &node_asset_script,
						 &node_preview_script, NULL};
	const char *version = node_http_request_parameter(context->request, "v");
	const struct node_asset *asset = node_asset_find(all, context->request->member);

	if (asset == NULL)
		return node_error_set(ret_error, -ENOENT, "there is no such style sheet or script");
	if (catalog_buffer_append(&reply->body, asset->text, strlen(asset->text)) != 0)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	reply->type = asset->type;
	reply->lasting = version != NULL && strcmp(version, asset->version) == 0;
	return 0;
}

#define PNG_WIDTH_AT 16 /* four bytes, followed by the height */

/* Search engines accept only a square icon.  Nodes decode no image, so a member's logo of another
 * shape is centred in an SVG image. */
static int make_square(struct node_http_reply *reply, struct node_error *error)
{
	struct catalog_buffer *body = &reply->body;
	struct catalog_value *digits;
	int r = -ENOMEM;

	assert(body->len >= PNG_WIDTH_AT + 8); /* catalog_logo_decode() has checked the header */
	if (memcmp(body->bytes + PNG_WIDTH_AT, body->bytes + PNG_WIDTH_AT + 4, 4) == 0)
		return 0;
	digits = node_base64_value(catalog_buffer_span(body));
	if (digits != NULL) {
		body->len = 0;
		reply->type = "image/svg+xml";
		r = catalog_buffer_print(
			body,
			"<svg xmlns='http://www.w3.org/2000/svg' width='96' height='96' "
			"viewBox='0 0 96 96'><rect width='96' height='96' rx='12' fill='#fff'/>"
			"<image width='96' height='96' href='data:image/png;base64,%s'/></svg>",
			catalog_value_text(digits));
	}
	catalog_value_free(digits);
	return r == 0 ? 0 : node_error_set(error, r, "out of memory");
}

int node_site_logo(struct node_http_context *context, struct node_http_reply *reply,
		   struct node_error *ret_error)
{
	const char *version = node_http_request_parameter(context->request, "v");
	const struct node_branding *branding = context->branding;

	if (context->scope != NULL) {
		int r = node_brand_logo(context, reply, ret_error);

		return r == 0 && node_http_request_parameter(context->request, "icon") != NULL
			       ? make_square(reply, ret_error)
			       : r;
	}
	if (branding == NULL || branding->logo_type == NULL)
		return node_error_set(ret_error, -ENOENT, "this node has no logo");
	if (catalog_buffer_append(&reply->body, branding->logo.bytes, branding->logo.len) != 0)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	reply->type = branding->logo_type;
	reply->lasting = version != NULL && strcmp(version, branding->logo_version) == 0;
	return 0;
}

/* The version for the first len bytes of a language tag; NULL if there is none. */
static const struct node_branding_version *
find_version(const struct node_branding_document *document, const char *tag, size_t len)
{
	for (size_t i = 1; i < document->count; i++)
		if (strlen(document->versions[i].lang) == len &&
		    strncasecmp(document->versions[i].lang, tag, len) == 0)
			return &document->versions[i];
	return NULL;
}

/* Prefer the reader's first language, even if the pages are not translated into it. */
static const struct node_branding_version *
choose_version(const struct node_page *page, const struct node_branding_document *document)
{
	const char *wanted = page->texts, *shown = page->words->tag;
	const struct node_branding_version *version =
		find_version(document, wanted, strlen(wanted));
	size_t primary = strcspn(wanted, "-");

	if (version == NULL && strncasecmp(wanted, shown, primary) == 0) /* zh-TW is zh-Hant */
		version = find_version(document, shown, strlen(shown));
	if (version == NULL)
		version = find_version(document, wanted, primary);
	if (version == NULL)
		version = find_version(document, shown, strlen(shown));
	return version != NULL ? version : &document->versions[0];
}

static int answer(struct node_http_context *context, const struct node_branding_document *document,
		  const char *title, struct node_http_reply *reply, struct node_error *error)
{
	const struct node_branding_version *version;
	struct node_page page;
	const char *text;

	if (document == NULL || (document->url[0] == '\0' && document->count == 0))
		return node_error_set(error, -ENOENT, "this node has no such page");
	if (document->url[0] != '\0')
		return node_http_reply_redirect(reply, document->url);
	node_pages_open(context, reply, &page);
	version = choose_version(&page, document);
	text = (const char *)version->text.bytes;
	node_page_lang(page.view, version->lang);
	node_view_text(page.view, document->is_markdown ? "formatted" : "plain", text);
	node_view_flag(page.view, "has_heading",
		       document->is_markdown && strncmp(text + strspn(text, "\n"), "# ", 2) == 0);
	node_page_render(&page, "document", node_words_text(page.words, title));
	return node_page_close(&page);
}

int node_site_imprint(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	return answer(context, context->branding != NULL ? &context->branding->imprint : NULL,
		      NODE_WORDS("Imprint"), reply, ret_error);
}

int node_site_privacy(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	return answer(context, context->branding != NULL ? &context->branding->privacy : NULL,
		      NODE_WORDS("Privacy"), reply, ret_error);
}

int node_site_developers(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	struct node_page page;

	(void)ret_error;
	node_pages_open(context, reply, &page);
	node_view_text(page.view, "base",
		       context->base[0] != '\0' ? context->base : context->prefix);
	node_view_text(page.view, "contact", context->contact);
	if (context->contact != NULL && context->contact[0] != '\0')
		node_mailto_add(page.view, context->contact);
	node_view_flag(page.view, "has_index", catalog_store_later(context->store) != 0);
	node_page_render(&page, "developers",
			 node_words_text(page.words, NODE_WORDS("API for developers")));
	return node_page_close(&page);
}

int node_site_client(struct node_http_context *context, struct node_http_reply *reply,
		     struct node_error *ret_error)
{
	int r = catalog_buffer_append(&reply->body, node_embedded_client, node_embedded_client_len);

	(void)context;
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
