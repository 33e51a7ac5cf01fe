#include "node/http/page/site/follow.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>

#include "catalog/base/language_tag.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/address.h"
#include "catalog/search/text/readable.h"
#include "node/http/api/api.h"
#include "node/http/api/feed.h"
#include "node/http/api/feeds.h"
#include "node/http/page/words.h"
#include "node/http/scope.h"

#define PATH_BYTES                                                                                 \
	(sizeof "/listing//" + CATALOG_MEMBER_NAME_BYTES_MAX + CATALOG_ADDRESS_SEGMENT_BYTES)

/* Set a field to "TEXT (REMARK)". */
static void set_remarked(struct catalog_value **item, const char *key, const char *text,
			 const char *remark)
{
	struct catalog_buffer line = {0};

	if (catalog_buffer_print(&line, "%s (%s)", text, remark) == 0)
		catalog_map_text_n(item, key, (const char *)line.bytes, line.len);
	else
		catalog_map_drop(item);
	catalog_buffer_close(&line);
}

static void set_text(struct catalog_value **item, const char *key, const char *lang_key,
		     struct catalog_readable shown, const struct node_words *words)
{
	catalog_map_text(item, lang_key, shown.machine.text != NULL ? shown.machine.to : shown.tag);
	if (shown.machine.text != NULL)
		set_remarked(item, key, shown.machine.text,
			     node_words_text(words, NODE_WORDS("Machine translation")));
	else
		catalog_map_text(item, key, shown.text);
}

/* An item as in the response to "changes"; NULL when out of memory. */
static struct catalog_value *make_item(const struct node_http_request *request,
				       const struct catalog_value *show,
				       const struct node_words *words, const char *lang)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	const struct catalog_value *entry = catalog_value_get(show, "entry");
	struct catalog_value *item = catalog_map_new();
	char version[64];

	/* A log reuses the indexes of revoked entries, so the time belongs to the id.  All three
	 * fit. */
	(void)snprintf(version, sizeof version, "%" PRIu64 "-%s",
		       catalog_value_get_count(entry, "index"),
		       catalog_value_get_text(entry, "time"));
	catalog_map_text(&item, "member", request->member);
	catalog_map_text(&item, "id", request->id);
	catalog_map_text(&item, "version", version);
	catalog_map_text(&item, "updated", catalog_value_get_text(entry, "time"));
	catalog_map_text(&item, "receipt", catalog_value_get_text(show, "receipt"));
	if (catalog_value_type(listing) == CATALOG_VALUE_MAP) {
		set_text(&item, "title", "title_lang",
			 catalog_readable_choose(listing, "title", lang), words);
		set_text(&item, "summary", "summary_lang",
			 catalog_readable_choose(listing, "description", lang), words);
	} else {
		set_remarked(&item, "title",
			     node_words_text(words, NODE_WORDS("This dataset has been withdrawn")),
			     request->id);
		catalog_map_text(&item, "summary", catalog_value_get_text(show, "reason"));
	}
	return item;
}

static int write_feed(const struct node_http_context *context, const struct catalog_value *changes,
		      const char *lang, struct catalog_buffer *body)
{
	const struct node_http_request *request = context->request;
	char id[CATALOG_ADDRESS_SEGMENT_BYTES], path[PATH_BYTES], page[PATH_BYTES];
	char self[PATH_BYTES + sizeof "?lang=" + CATALOG_LANGUAGE_TAG_BYTES];
	const struct node_feed feed = {
		.charter = context->charter,
		.base = context->scope != NULL ? context->scope->url : context->base,
		.node_base = context->base,
		.member = context->scope != NULL ? context->scope->member : NULL,
		.query = catalog_value_get_text(
			catalog_value_first(catalog_value_get(changes, "items")), "title"),
		.identity = path,
		.self = self,
		.first = self,
		.page = page};

	/* Both fit. */
	(void)snprintf(path, sizeof path, "/feed/%.*s/%s", CATALOG_MEMBER_NAME_BYTES_MAX,
		       request->member,
		       catalog_address_segment(CATALOG_ADDRESS_API, request->id, id));
	(void)snprintf(page, sizeof page, "/listing/%.*s/%s", CATALOG_MEMBER_NAME_BYTES_MAX,
		       request->member,
		       catalog_address_segment(CATALOG_ADDRESS_PAGE, request->id, id));
	(void)snprintf(self, sizeof self, catalog_language_tag_is_valid(lang) ? "%s?lang=%s" : "%s",
		       path, lang);
	return node_feed_atom(&feed, changes, body);
}

static const char *language_of(const struct node_http_context *context)
{
	const char *named = node_http_request_parameter(context->request, "lang");

	return named != NULL ? named : context->lang;
}

int node_page_follow_search(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error)
{
	const char *lang = language_of(context);
	char tag[NODE_WORDS_TAG_BYTES];
	const char *mark = node_words_text(node_words_choose(lang, NULL, tag),
					   NODE_WORDS("Machine translation"));

	return node_http_feeds_answer(context, lang[0] != '\0' ? mark : NULL, reply, ret_error);
}

int node_page_follow_answer(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error)
{
	const char *lang = language_of(context);
	char tag[NODE_WORDS_TAG_BYTES];
	const struct node_words *words = node_words_choose(lang, NULL, tag);
	struct catalog_value *show = NULL, *items, *changes;
	int r = node_http_api_ask_show(context->session, context->request, lang, &show, ret_error);

	if (r != 0)
		return r;
	items = catalog_value_new_list();
	catalog_map_push(&r, items, make_item(context->request, show, words, lang));
	changes = catalog_map_of("items", items);
	catalog_map_text(&changes, "updated",
			 catalog_value_get_text(catalog_value_get(show, "entry"), "time"));
	if (r == 0)
		r = changes != NULL ? write_feed(context, changes, lang, &reply->body) : -ENOMEM;
	catalog_value_free(changes);
	catalog_value_free(show);
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
