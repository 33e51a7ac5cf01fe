#include "node/http/export/canonical.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "node/answer/trust.h"
#include "node/http/scope.h"
#include "node/memo.h"
#include "node/transport/url.h"

/* An export asks for each listing, and a base URL is compared with those of all members. */
static struct node_memo homes = NODE_MEMO_OF(struct node_http_canonical_home, 256);

/* The base URL may only redirect to listings.  It has sites if a member announces it for its node.
 */
static int use_base(struct catalog_txn *txn, const struct catalog_charter *charter,
		    struct node_http_canonical_home *home)
{
	int r = 0;

	(void)snprintf(home->url, sizeof home->url, "%s",
		       catalog_charter_base(charter)); /* it fits */
	home->has_sites = false;
	for (size_t i = 0; r == 0 && !home->has_sites && i < catalog_charter_member_count(charter);
	     i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		char url[CATALOG_DETAILS_URL_BYTES_MAX + 1] = "";

		if (member->standing == CATALOG_STANDING_MEMBER)
			r = catalog_details_url(txn, member->index, url);
		url[catalog_trim_end(url, strlen(url), "/")] = '\0';
		home->has_sites = strcmp(url, home->url) == 0;
	}
	return r;
}

/* Make a member's node the home, if it qualifies.  owner may be NULL. */
static int use_node(struct catalog_txn *txn, const struct catalog_member *owner, int64_t now_s,
		    struct node_http_canonical_home *home)
{
	char text[CATALOG_DETAILS_URL_BYTES_MAX + 1];
	struct catalog_details_hosting hosting;
	struct catalog_log_status status;
	struct node_url url;
	int r;

	if (owner == NULL || owner->standing != CATALOG_STANDING_MEMBER)
		return 0;
	if ((r = catalog_hidden_check(txn, owner->index, NULL, NULL)) != 0 ||
	    (r = catalog_details_hosting(txn, owner->index, &hosting)) != 0 ||
	    (r = catalog_details_url(txn, owner->index, text)) != 0 ||
	    (r = catalog_log_status(txn, owner->index, &status)) != 0)
		return r == CATALOG_HIDDEN_ERROR ? 0 : r;
	if (hosting.host[0] != '\0' || node_trust_judge(owner, &status, &hosting, now_s).is_old ||
	    node_url_parse(text, &url, NULL) != 0 || !url.is_tls ||
	    node_url_is_private_host(url.place.host))
		return 0;
	(void)snprintf(home->url, sizeof home->url, "%s", url.text); /* it fits */
	return 0;
}

static int read_home(struct catalog_txn *txn, const struct catalog_charter *charter,
		     const struct catalog_member *member, int64_t now_s,
		     struct node_http_canonical_home *ret_home)
{
	struct catalog_value *details = NULL;
	int r = catalog_details_read(txn, member->index, &details);
	const char *host = catalog_value_get_text(details, "host");

	*ret_home = (struct node_http_canonical_home){.has_sites = true};
	(void)snprintf(ret_home->contact, sizeof ret_home->contact, "%s",
		       catalog_value_get_text(details, "contact")); /* it fits */
	if (r == 0 && catalog_charter_base(charter)[0] != '\0')
		r = use_base(txn, charter, ret_home);
	else if (r == 0)
		r = use_node(txn,
			     host[0] != '\0' ? catalog_charter_member_named(charter, host) : member,
			     now_s, ret_home);
	catalog_value_free(details);
	return r;
}

int node_http_canonical_find(struct catalog_txn *txn, const struct catalog_charter *charter,
			     const struct catalog_member *member, const char *local, int64_t now_s,
			     struct node_http_canonical_home *ret_home)
{
	const struct {
		int64_t member, minute;
		struct catalog_hash charter;
	} inputs = {member->index, now_s / 60, *catalog_charter_head(charter)};
	struct catalog_hash key;

	node_memo_key(txn, &inputs, sizeof inputs, &key);
	if (!node_memo_get(&homes, &key, ret_home)) {
		int r = read_home(txn, charter, member, now_s, ret_home);

		if (r != 0)
			return r;
		node_memo_put(&homes, &key, ret_home);
	}
	ret_home->has_sites |= strcmp(ret_home->url, local) == 0;
	assert(ret_home->has_sites || ret_home->url[0] != '\0');
	return 0;
}

int node_http_canonical_listing(const struct node_http_context *context, const char *name,
				const char *path, struct catalog_buffer *url)
{
	const struct node_http_scope *scope = context->scope;
	struct node_http_canonical_home home;
	struct catalog_txn *txn;
	int r;

	if (scope != NULL && scope->is_domain)
		return catalog_buffer_print(url, "%s/listing/%s%c", scope->url, path, '\0');
	r = catalog_store_begin(context->store, &txn);
	if (r != 0)
		return r;
	r = node_http_canonical_find(txn, context->charter,
				     catalog_charter_member_named(context->charter, name),
				     context->base, (int64_t)time(NULL), &home);
	catalog_store_end(txn);
	if (r != 0 || (home.url[0] == '\0' && context->site[0] == '\0'))
		return r;
	if (!home.has_sites)
		return catalog_buffer_print(url, "%s/listing/%s%c", home.url, path, '\0');
	return catalog_buffer_print(url, "%s/members/%s/listing/%s%c",
				    home.url[0] != '\0' ? home.url : context->site, name, path,
				    '\0');
}
