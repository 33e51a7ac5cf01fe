#include "tools/editor/draft/listings.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/id.h"
#include "node/answer/control.h"
#include "node/ask/channel.h"
#include "node/ask/reply.h"
#include "node/source/plan/published.h"
#include "tools/command/call.h"
#include "tools/editor/signing/token.h"

#define SILENCE_MS (120 * 1000)

struct editor_listings {
	/* Not a node_client, which would start a signer with the key if fedcatd is not running. */
	struct node_channel *channel;
	struct catalog_value *greeting; /* the response to an empty compare */
	bool is_applicant;
};

static int act_as(struct editor_listings *listings, const struct editor_drafts *drafts, bool signs,
		  struct node_error *error)
{
	const char *member = editor_drafts_hosted(drafts);
	struct catalog_value *answer = NULL,
			     *request = editor_token_act_as(editor_drafts_node_dir(drafts), member);
	int r;

	if (!signs && request != NULL)
		catalog_value_free(catalog_value_take(request, "token"));
	r = editor_listings_call(listings, request, &answer, error);
	listings->is_applicant = !catalog_value_get_bool(answer, "admitted");
	catalog_value_free(answer);
	return r;
}

static int open_listings(const struct editor_drafts *drafts, bool signs,
			 struct editor_listings **ret_listings, struct node_error *ret_error)
{
	const char *node_dir = editor_drafts_node_dir(drafts);
	const char *hosted = editor_drafts_hosted(drafts);
	struct editor_listings *listings = calloc(1, sizeof *listings);
	struct catalog_value *version = NULL;
	int r;

	if (listings == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	r = node_channel_open_restricted(node_dir, &listings->channel);
	if (r != 0)
		r = node_error_set(ret_error, -ENOTCONN,
				   "cannot connect to fedcatd (%s); start it and try again",
				   node_error_words(r));
	if (r == 0) {
		node_channel_limit(listings->channel, SILENCE_MS);
		r = editor_listings_call(listings, tools_call_request("hello"), &version,
					 ret_error);
		r = node_reply_check_version(r, version, ret_error);
		catalog_value_free(version);
	}
	if (r == 0 && hosted[0] != '\0')
		r = act_as(listings, drafts, signs, ret_error);
	if (r == 0)
		r = editor_listings_call(listings, tools_call_request("compare"),
					 &listings->greeting, ret_error);
	if (r != 0) {
		editor_listings_close(listings);
		return r;
	}
	*ret_listings = listings;
	return 0;
}

int editor_listings_open(const struct editor_drafts *drafts, struct editor_listings **ret_listings,
			 struct node_error *ret_error)
{
	return open_listings(drafts, false, ret_listings, ret_error);
}

int editor_listings_open_signing(const struct editor_drafts *drafts,
				 struct editor_listings **ret_listings,
				 struct node_error *ret_error)
{
	return open_listings(drafts, true, ret_listings, ret_error);
}

void editor_listings_close(struct editor_listings *listings)
{
	if (listings == NULL)
		return;
	node_channel_free(listings->channel);
	catalog_value_free(listings->greeting);
	free(listings);
}

const char *editor_listings_member(const struct editor_listings *listings)
{
	return catalog_value_get_text(listings->greeting, "member");
}

uint64_t editor_listings_count(const struct editor_listings *listings)
{
	return catalog_value_get_count(listings->greeting, "live");
}

struct editor_listings_usage editor_listings_usage(const struct editor_listings *listings)
{
	return (struct editor_listings_usage){
		.live = editor_listings_count(listings),
		.withdrawn = catalog_value_get_count(listings->greeting, "withdrawn"),
		.batches_today = catalog_value_get_count(listings->greeting, "batches_today")};
}

int editor_listings_call(struct editor_listings *listings, struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *reply = NULL, *unwanted = NULL;
	struct catalog_buffer frame = {0};
	int r = request == NULL ? -ENOMEM
		: listings->channel == NULL
			? -EPIPE
			: node_reply_frame(request, NODE_CONTROL_REQUEST_MAX, &frame);

	catalog_value_free(request);
	if (r == 0) {
		r = node_channel_send(listings->channel, catalog_buffer_span(&frame));
		if (r == 0)
			r = node_channel_receive(listings->channel, &reply);
		if (r != 0) { /* a late response must not be taken for that of the next request */
			node_channel_free(listings->channel);
			listings->channel = NULL;
		}
	}
	catalog_buffer_close(&frame);
	if (r != 0)
		return node_error_set(ret_error, r,
				      "request to fedcatd failed (%s); check that it is running, "
				      "and try again",
				      node_error_words(r));
	r = node_reply_outcome(reply, ret_answer != NULL ? ret_answer : &unwanted, ret_error);
	catalog_value_free(unwanted);
	catalog_value_free(reply);
	return r;
}

int editor_listings_each(struct editor_listings *listings, editor_listings_visit each, void *arg,
			 struct node_error *ret_error)
{
	struct catalog_value *page = NULL;
	const char *after = NULL;
	int r;

	if (listings->is_applicant)
		return 0;
	do {
		struct catalog_value *request = tools_call_request("export");
		const struct catalog_value *items;

		catalog_map_text(&request, "member", editor_listings_member(listings));
		catalog_map_bool(&request, "own", true);
		catalog_map_optional(&request, "after", after);
		catalog_value_free(page);
		page = NULL;
		r = editor_listings_call(listings, request, &page, ret_error);
		items = catalog_value_get(page, "items");
		for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
			const struct catalog_value *item = catalog_value_at(items, i, NULL);

			r = each(arg, catalog_value_get_text(item, "id"),
				 catalog_value_get_int(item, "entry", EDITOR_ENTRY_NONE),
				 catalog_value_get(item, "listing"));
			if (r < 0)
				r = node_error_set(ret_error, r, "cannot process the listings: %s",
						   node_error_words(r));
		}
		after = catalog_value_text(catalog_value_get(page, "after"));
	} while (r == 0 && after != NULL);
	catalog_value_free(page);
	return r;
}

int editor_listings_version(struct editor_listings *listings, const char *id, int64_t entry,
			    struct catalog_value **ret_listing, int64_t *ret_entry,
			    struct node_error *ret_error)
{
	struct catalog_value *request, *answer = NULL;
	int r;

	if (catalog_id_check(id) != 0 || (entry < 0 && entry != EDITOR_ENTRY_ANY))
		return node_error_set(ret_error, -ENOENT, "there is no such listing or version");
	request = tools_call_request("version");
	catalog_map_text(&request, "id", id);
	if (entry >= 0)
		catalog_map_count(&request, "entry", (uint64_t)entry);
	r = editor_listings_call(listings, request, &answer, ret_error);
	if (r == 0 && ret_entry != NULL)
		*ret_entry = catalog_value_get_int(answer, "entry", EDITOR_ENTRY_NONE);
	if (r == 0 && (*ret_listing = catalog_value_take(answer, "listing")) == NULL)
		r = node_error_set(ret_error, -ENOENT, "invalid listing; %s",
				   catalog_value_get_text(answer, "invalid"));
	catalog_value_free(answer);
	return r;
}

int editor_listings_source(struct editor_listings *listings, const char *name,
			   struct catalog_value **ret_source, struct node_error *ret_error)
{
	struct catalog_value *request = tools_call_request("source-list"), *answer = NULL;
	const struct catalog_value *source;
	int r;

	*ret_source = NULL;
	catalog_map_text(&request, "name", name);
	catalog_map_bool(&request, "counts", false);
	r = editor_listings_call(listings, request, &answer, ret_error);
	source = catalog_value_first(catalog_value_get(answer, "sources"));
	if (source != NULL && (*ret_source = catalog_value_clone(source)) == NULL)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	catalog_value_free(answer);
	return r == -ENOENT ? 0 : r;
}

static int ask(void *listings, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	return editor_listings_call(listings, request, ret_answer, ret_error);
}

int editor_listings_rows(struct editor_listings *listings, const struct catalog_value *source,
			 int (*each)(void *arg, const struct catalog_value *rows), void *arg,
			 struct node_error *ret_error)
{
	return node_published_rows(ask, listings, source, each, arg, ret_error);
}
