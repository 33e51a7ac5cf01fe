#include "node/http/page/brand.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/logo.h"
#include "catalog/model/listing.h"
#include "node/answer/answer.h"
#include "node/answer/display.h"
#include "node/branding/branding.h"
#include "node/http/page/mailto.h"
#include "node/http/page/names.h"
#include "node/http/page/prose.h"
#include "node/http/page/trust.h"
#include "node/http/scope.h"
#include "node/memo.h"

#define VERSION_BYTES 17

/* Each page names the logo's hash, but need not read the logo. */
static struct node_memo versions = NODE_MEMO_OF(char[VERSION_BYTES], 256);

/* Returns 0 if the logo may be shown, -ENOENT, or as node_display_check(). */
static int check_logo(struct catalog_txn *txn, const struct catalog_member *member,
		      const struct node_branding *branding, struct node_error *ret_error)
{
	int r = node_display_check(txn, member->index, CATALOG_LOGO_ID, ret_error);

	return r == 0 && (member->standing == CATALOG_STANDING_EXPELLED ||
			  (branding != NULL && branding->hides_member_logos))
		       ? -ENOENT
		       : r;
}

/* Append the image to out, unless that is NULL.  Without an image, the version is "". */
static int read_logo(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *out,
		     char ret_version[VERSION_BYTES])
{
	struct catalog_buffer bytes = {0};
	struct catalog_span body;
	int r = catalog_logo_find(txn, log, &bytes, &body);
	struct catalog_span png = catalog_logo_decode(body);
	struct catalog_hash hash;

	memset(ret_version, 0, VERSION_BYTES);
	if (png.len > 0) {
		catalog_hash_of(png.bytes, png.len, &hash);
		sodium_bin2hex(ret_version, VERSION_BYTES, hash.bytes, VERSION_BYTES / 2);
		r = out != NULL ? catalog_buffer_append(out, png.bytes, png.len) : 0;
	}
	catalog_buffer_close(&bytes);
	return r;
}

int node_brand_logo(struct node_http_context *context, struct node_http_reply *reply,
		    struct node_error *ret_error)
{
	const char *wanted = node_http_request_parameter(context->request, "v");
	const struct catalog_member *member = context->scope->member;
	char version[VERSION_BYTES] = "";
	struct catalog_txn *txn;
	int r = catalog_store_begin(context->store, &txn);

	if (r == 0) {
		r = check_logo(txn, member, context->branding, ret_error);
		if (r == 0)
			r = read_logo(txn, member->index, &reply->body, version);
		catalog_store_end(txn);
	}
	if (r == CATALOG_HIDDEN_ERROR)
		return r;
	if (r != 0 && r != -ENOENT)
		return node_answer_failed(ret_error, r, "logo");
	if (version[0] == '\0')
		return node_error_set(ret_error, -ENOENT, "this member has no logo");
	reply->type = "image/png";
	reply->lasting = wanted != NULL && strcmp(wanted, version) == 0;
	return 0;
}

/* Returns whether the member has a logo to show.  After a failure, it has none. */
static bool find_version(const struct node_page *page, struct catalog_txn *txn,
			 const struct catalog_member *member, char ret_version[VERSION_BYTES])
{
	struct catalog_hash key;

	ret_version[0] = '\0';
	node_memo_key(txn, &member->index, sizeof member->index, &key);
	if (check_logo(txn, member, page->reader.branding, NULL) == 0 &&
	    !node_memo_get(&versions, &key, ret_version) &&
	    read_logo(txn, member->index, NULL, ret_version) == 0)
		node_memo_put(&versions, &key, ret_version);
	return ret_version[0] != '\0';
}

static void add_logo(const struct node_page *page, struct catalog_txn *txn, struct node_view *view)
{
	const struct node_http_scope *scope = page->reader.scope;
	char version[VERSION_BYTES];

	if (find_version(page, txn, scope->member, version))
		node_view_print(page->view, "link_image", "%s/logo?v=%s", scope->url, version);
	node_view_text(view, "logo", version);
}

void node_brand_add_image(const struct node_page *page, const char *name, const char *base)
{
	const struct catalog_member *member =
		catalog_charter_member_named(page->reader.charter, name);
	const struct node_branding *branding = page->reader.branding;
	char version[VERSION_BYTES];
	struct catalog_txn *txn;

	if (page->reader.scope != NULL || member == NULL || base[0] == '\0' ||
	    catalog_store_begin(page->reader.store, &txn) != 0)
		return;
	if (find_version(page, txn, member, version))
		node_view_print(page->view, "link_image", "%s/members/%s/logo?v=%s", base, name,
				version);
	else if (branding != NULL && branding->logo_type != NULL)
		node_view_print(page->view, "link_image", "%s/logo?v=%s", base,
				branding->logo_version);
	catalog_store_end(txn);
}

void node_brand_add_other_title(const struct node_page *page, struct node_view *view,
				const char *name)
{
	const struct catalog_member *member =
		catalog_charter_member_named(page->reader.charter, name);
	struct catalog_value *details = NULL;
	struct catalog_txn *txn;

	if (member != NULL && page->reader.store != NULL &&
	    strpbrk(member->title, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ") ==
		    NULL &&
	    catalog_store_begin(page->reader.store, &txn) == 0) {
		if (catalog_hidden_check(txn, member->index, NULL, NULL) == 0)
			(void)catalog_details_read(txn, member->index,
						   &details); /* else it has none */
		catalog_store_end(txn);
	}
	node_view_copy(view, details, "other_title");
	catalog_value_free(details);
}

static void add_details(struct node_page *page, const struct catalog_value *details,
			struct node_view *view)
{
	const char *tag = NULL, *colour = catalog_value_get_text(details, "colour");
	const char *text =
		catalog_listing_text(catalog_value_get(details, "description"), page->texts, &tag);
	const char *host = strstr(catalog_value_get_text(details, "homepage"), "://");

	node_view_copy(view, details, "contact homepage other_title");
	node_mailto_add(view, catalog_value_get_text(details, "contact"));
	if (host != NULL)
		node_view_text_n(view, "host", host + 3, strcspn(host + 3, "/?#"));
	if (page->reader.scope->member->standing == CATALOG_STANDING_EXPELLED)
		return;
	if (colour[0] != '\0') {
		node_branding_colour_style((uint32_t)strtoul(colour + 1, NULL, 16),
					   page->own_accent);
		page->accent = page->own_accent;
	}
	if (text != NULL) {
		struct catalog_buffer line = {0};
		const struct node_view *shown;

		text += strspn(text, "\n");
		view = node_view_map(view, "introduction");
		node_view_text_n(view, "text", text, strcspn(text, "\n"));
		node_page_lang(view, tag);
		if (view != NULL && (shown = node_view_get(view, "text", strlen("text"))) != NULL)
			node_page_take(view, "abstract", &line,
				       node_prose_summarise(shown->text, &line));
	}
}

static int add_stored(struct node_page *page, struct catalog_txn *txn, struct node_view *view)
{
	const struct catalog_member *member = page->reader.scope->member;
	struct catalog_hidden_counts counts = {0};
	struct catalog_value *details = NULL;
	struct catalog_log_status status;
	struct catalog_hidden hidden = {0};
	bool has_rules = false;
	int r = catalog_hole_status(txn, member->index, &status);

	if (r == 0)
		r = node_trust_add_problem(page, view, txn, member, &status);
	if (r == 0)
		r = catalog_hidden_check(txn, member->index, NULL, &hidden);
	if (r == CATALOG_HIDDEN_ERROR) {
		view = node_view_map(view, "hidden");
		node_view_text(view, "reason", catalog_hidden_reason_name(hidden.reason));
		node_view_text(view, "by", node_display_decider(&hidden));
		return 0;
	}
	if (r == 0)
		r = catalog_hidden_any(txn, member->index, &has_rules);
	if (r == 0 && has_rules)
		r = catalog_hidden_count(txn, member->index, &counts);
	if (r == 0)
		r = catalog_details_read(txn, member->index, &details);
	if (r != 0)
		return r;
	node_view_flag(page->view, "hiding", counts.total > 0);
	node_view_flag(view, "is_empty", status.live == 0);
	add_details(page, details, view);
	add_logo(page, txn, view);
	catalog_value_free(details);
	return 0;
}

void node_brand_add(struct node_page *page)
{
	const struct node_http_scope *scope = page->reader.scope;
	const char *contact = page->reader.branding != NULL ? page->reader.branding->contact : "";
	struct node_view *view =
		node_names_add_member(page, page->view, "brand", scope->member->name);
	struct catalog_txn *txn;
	int r;

	node_view_flag(view, "is_domain", scope->is_domain);
	node_view_flag(view, "framed", page->is_framed);
	node_view_text(view, "federation", catalog_charter_name(page->reader.charter));
	node_view_text(view, "site_url", scope->url);
	node_view_print(view, "catalogue_url", "%s/%s%s", scope->catalogue,
			page->lang != NULL ? "?lang=" : "",
			page->lang != NULL ? page->words->tag : "");
	if (contact[0] != '\0')
		node_mailto_add(node_view_map(view, "complaints"), contact);
	if (page->reader.store == NULL)
		return;
	r = catalog_store_begin(page->reader.store, &txn);
	if (r == 0) {
		r = add_stored(page, txn, view);
		catalog_store_end(txn);
	}
	if (r != 0)
		page->html.failed = r;
}
