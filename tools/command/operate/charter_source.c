#include "tools/command/operate/charter_source.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/json.h"
#include "catalog/base/url.h"
#include "catalog/ledger/charter/pin.h"
#include "catalog/ledger/log/node.h"
#include "node/home/datadir.h"
#include "tools/command/operate/seeds.h"
#include "tools/harvest/fetch.h"

#define NODES_BYTES_MAX ((size_t)8 << 20) /* of a list of nodes */
#define ID_DIGITS_MIN   16
#define PATH_DEPTH_MAX  8 /* of a node's URL, with its host */

/* A node's URL stands for its /charter. */
static int complete_url(const char *given, char ret_url[TOOLS_CHARTER_SOURCE_URL_BYTES],
			struct node_error *error)
{
	const char *host = strstr(given, "://") + 3;
	const char *add = strpbrk(host, "?#") != NULL       ? ""
			  : strchr(host, '/') == NULL       ? "/charter"
			  : given[strlen(given) - 1] == '/' ? "charter"
							    : "";

	if ((size_t)snprintf(ret_url, TOOLS_CHARTER_SOURCE_URL_BYTES, "%s%s", given, add) >=
	    TOOLS_CHARTER_SOURCE_URL_BYTES)
		return node_error_set(error, -EINVAL, "the URL is too long (limit %d bytes)",
				      TOOLS_CHARTER_SOURCE_URL_BYTES - 1);
	return 0;
}

/* Try the node whose URL is the first len bytes of the given one.  A failure changes nothing. */
static bool get_below(struct tools_charter_source *source, size_t len)
{
	struct catalog_buffer bytes = {0};
	char url[TOOLS_CHARTER_SOURCE_URL_BYTES];

	if ((size_t)snprintf(url, sizeof url, "%.*s/charter", (int)len, source->name) >=
		    sizeof url ||
	    strcmp(url, source->url) == 0)
		return false;
	if (tools_fetch_get(url, source->ca_file, NODE_DATADIR_CHARTER_MAX, &bytes, NULL) != 0 ||
	    catalog_charter_new(catalog_buffer_span(&bytes), &source->charter) != 0) {
		catalog_buffer_close(&bytes);
		return false;
	}
	catalog_buffer_close(&source->bytes);
	source->bytes = bytes;
	memcpy(source->url, url, sizeof url);
	return true;
}

/* A URL that is no charter file can be that of a node under a path.  A check also accepts one of
 * its pages; the longest path comes first, because another node may be at the root of the host. */
static bool find_node(struct tools_charter_source *source)
{
	const char *name = source->name;
	size_t ends[PATH_DEPTH_MAX], count = 0;

	if (source->url[0] == '\0')
		return false;
	if (!source->is_check || strcmp(strrchr(name, '/'), "/charter") == 0)
		return strcmp(source->url, name) == 0 && strpbrk(name, "?#") == NULL &&
		       get_below(source, strlen(name));
	for (const char *at = strstr(name, "://") + 2; *at == '/' && count < PATH_DEPTH_MAX;) {
		at += 1 + strcspn(at + 1, "/?#");
		if (at[-1] != '/')
			ends[count++] = (size_t)(at - name);
	}
	while (count > 0)
		if (get_below(source, ends[--count]))
			return true;
	return false;
}

int tools_charter_source_read(struct tools_charter_source *source, struct node_error *error)
{
	int r;

	if (catalog_url_is_http(source->name)) {
		r = complete_url(source->name, source->url, error);
		if (r == 0)
			r = tools_fetch_get(source->url, source->ca_file, NODE_DATADIR_CHARTER_MAX,
					    &source->bytes, error);
	} else {
		r = node_datadir_read(source->name, NODE_DATADIR_CHARTER_MAX, &source->bytes,
				      error);
	}
	if (r != 0)
		return (r == -ENOENT || r == -EIO) && find_node(source) ? 0 : r;
	r = catalog_charter_new(catalog_buffer_span(&source->bytes), &source->charter);
	if (r == 0 || (r != -EKEYREJECTED && find_node(source)))
		return 0;
	return node_error_set(error, r, "%s: %s",
			      source->url[0] != '\0' ? source->url : source->name,
			      r == -ENOMEM         ? "out of memory"
			      : r == -EKEYREJECTED ? "the charter is not signed by its council"
						   : "not a valid charter");
}

int tools_charter_source_check(const struct tools_call *call, struct tools_charter_source *source)
{
	const char *wanted = tools_call_option(call, "federation");
	char id[CATALOG_HASH_HEX_BYTES];

	if (wanted == NULL)
		return 0;
	catalog_hash_to_hex(catalog_charter_federation(source->charter), id);
	if (strlen(wanted) < ID_DIGITS_MIN || strlen(wanted) > strlen(id) ||
	    strspn(wanted, "0123456789abcdef") != strlen(wanted))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--federation \"%.70s\": expected a federation id or "
				       "amendment hash of 64 "
				       "hexadecimal digits, or at least its first %d digits",
				       wanted, ID_DIGITS_MIN);
	if (!catalog_pin_matches(source->charter, wanted))
		return tools_call_fail(
			call, TOOLS_EXIT_UNVERIFIED,
			"%s is the charter of another federation, or lacks the "
			"amendment given with --federation; its id is %s (%s); check "
			"the value with the person who sent it, or use another node",
			source->name, id, catalog_charter_name(source->charter));
	source->is_known = true;
	return 0;
}

/* Record the addresses that the server knows, from a random start, to spread new nodes. */
static void note_seeds(struct tools_charter_source *source, const struct catalog_value *nodes,
		       struct node_seen *seen, int64_t now_s)
{
	size_t count = catalog_value_count(nodes);
	size_t first = count > 0 ? randombytes_uniform((uint32_t)count) : 0;

	for (size_t i = 0; i < count && source->seeds < NODE_SEEN_MAX; i++) {
		const struct catalog_value *node =
			catalog_value_at(nodes, (first + i) % count, NULL);
		const struct catalog_value *addresses = catalog_value_get(node, "addresses");
		const char *name = catalog_value_text(catalog_value_get(node, "member"));
		const char *state = catalog_value_text(catalog_value_get(node, "state"));

		if (name == NULL || state == NULL || strcmp(state, "good") != 0 ||
		    catalog_charter_member_named(source->charter, name) == NULL)
			continue;
		if (source->server != NULL && strcmp(source->server->name, name) == 0)
			continue; /* its URL is known to work, and is tried first */
		for (size_t k = 0; k < catalog_value_count(addresses); k++) {
			const char *text = catalog_value_text(catalog_value_at(addresses, k, NULL));

			if (text == NULL || !catalog_node_is_address(text) ||
			    source->seeds == NODE_SEEN_MAX)
				continue;
			node_seen_note(seen, name, text, now_s);
			source->seeds++;
		}
	}
}

void tools_charter_source_seeds(const char *dir, struct tools_charter_source *source)
{
	static const char charter[] = "/charter", path[] = "/api/v1/nodes";
	size_t len = strlen(source->url);
	struct catalog_buffer text = {0};
	struct catalog_value *answer = NULL;
	struct node_seen *seen = NULL;
	char url[TOOLS_CHARTER_SOURCE_URL_BYTES + sizeof path];
	int64_t now_s = (int64_t)time(NULL);

	if (len < sizeof charter || strcmp(source->url + len - strlen(charter), charter) != 0)
		return;
	(void)snprintf(url, sizeof url, "%.*s%s", (int)(len - strlen(charter)), source->url,
		       path); /* it fits */
	if (tools_fetch_get(url, source->ca_file, NODES_BYTES_MAX, &text, NULL) == 0 &&
	    catalog_json_read(catalog_buffer_span(&text), &answer, NULL) == 0 &&
	    node_seen_open(dir, now_s, &seen, NULL) == 0) {
		url[len - strlen(charter)] = '\0';
		source->seeds = tools_seeds_note_urls(url, source->ca_file, source->charter, seen,
						      &source->server);
		note_seeds(source, catalog_value_get(answer, "nodes"), seen, now_s);
		if (node_seen_keep(seen, NULL) != 0)
			source->seeds = 0;
	}
	node_seen_free(seen);
	catalog_value_free(answer);
	catalog_buffer_close(&text);
}
