/* tools/command/search/feed_opensearch.c - keeps an index of OpenSearch or Elasticsearch up to date
 * with bulk requests.
 *
 * A document has the listing's version (version_type external_gte), so the engine responds with 409
 * to an older one.  A withdrawn or hidden listing remains as a document without text, because the
 * engine forgets the version of a deleted one.
 *
 * The place is a document too, so it disappears with the index.  It is written before the first
 * listing, with a random id, and read again before every write: writing to a deleted index would
 * create one with a guessed mapping.  If it is missing or has another id, the index is filled from
 * the beginning.  Nothing is ever deleted: the index may hold other people's documents. */
#include "catalog/base/map.h"
#include "tools/command/search/feed_engine.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "node/answer/follow.h"
#include "tools/command/search/feed_document.h"
#include "tools/command/search/feed_http.h"
#include "tools/web/outgoing.h"
#include "tools/web/web.h"

#define INDEX_STANDARD  "fedcat"
#define INDEX_BYTES_MAX 100
#define TRIES           5
#define REFUSALS_SHOWN  10
#define PLACE_ID_BYTES  17
#define BULK_BYTES_SAFE ((size_t)64 << 10) /* a broken connection is not blamed on this length */

/* The place document, as read from the index. */
struct place {
	bool exists;
	char id[PLACE_ID_BYTES];             /* "" if an earlier release wrote it */
	char after[NODE_FOLLOW_PLACE_BYTES]; /* "" before the first batch */
	int64_t seq_no, primary_term;        /* -1 if the response has none */
	int64_t version;                     /* TOOLS_FEED_DOCUMENT_VERSION of its writer, or 0 */
};

struct engine {
	const struct tools_call *call;
	struct tools_feed_http *http;
	char url[TOOLS_WEB_URL_BYTES]; /* of the index */
	char place_path[sizeof "/_doc/place-" + CATALOG_HASH_HEX_BYTES];
	struct place place;    /* what the index should have */
	size_t bulk_bytes_max; /* lowered after 413 */
	uint64_t refused;
	bool has_responded;
	bool is_lost;
};

/* Changes on their way into the index. */
struct batch {
	const struct catalog_value *items;
	enum progress { PENDING, REMOVING, DONE } * progress; /* of each change */
	size_t count, left;
	size_t rejected;
	bool is_stuck;    /* a withdrawal was rejected */
	char reason[200]; /* why the engine last postponed a document */
};

/* --- requests ------------------------------------------------------------------------------- */

static const char *error_text(const struct catalog_value *json, const char *key)
{
	return catalog_value_get_text(catalog_value_get(json, "error"), key);
}

/* Whether a request, or an item of a bulk request, may succeed later. */
static bool is_temporary(int status, const struct catalog_value *json)
{
	const char *type = error_text(json, "type");

	return tools_web_is_passing(status) || strcmp(type, "cluster_block_exception") == 0 ||
	       strcmp(type, "index_closed_exception") == 0;
}

static int send_request(struct engine *engine, const struct tools_feed_http_request *request,
			struct tools_feed_http_response *ret_response, struct node_error *error)
{
	int r = tools_feed_http_send(engine->http, request, ret_response, error);

	engine->has_responded |= r == 0;
	engine->is_lost = r != 0 || is_temporary(ret_response->status, ret_response->json);
	return r;
}

static int get(struct engine *engine, const char *path,
	       struct tools_feed_http_response *ret_response, struct node_error *error)
{
	const struct tools_feed_http_request request = {.method = "GET", .path = path};

	return send_request(engine, &request, ret_response, error);
}

static int put(struct engine *engine, const char *path, const char *json,
	       struct tools_feed_http_response *ret_response, struct node_error *error)
{
	const struct tools_feed_http_request request = {
		"PUT", path, "application/json", {(const uint8_t *)json, strlen(json)}};

	return send_request(engine, &request, ret_response, error);
}

static bool is_success(const struct tools_feed_http_response *response)
{
	return (response->status == 200 || response->status == 201) && response->json != NULL;
}

static int fail_with(const struct engine *engine, const struct tools_feed_http_response *response,
		     struct node_error *error)
{
	const char *reason = response->status < 300 ? "unexpected response; check the URL"
						    : error_text(response->json, "reason");

	return node_error_set(error, -EIO, "%s returned HTTP %d%s%.300s", engine->url,
			      response->status, reason[0] != '\0' ? ": " : "", reason);
}

/* Whether to repeat an attempt that failed with r.  A server that has never responded is more
 * likely misspelt than down. */
static bool is_worth_retrying(const struct engine *engine, int r, unsigned tries)
{
	return tries < TRIES && engine->is_lost && engine->has_responded &&
	       (r == -EIO || r == -EBUSY || r == -EPIPE || r == -ETIMEDOUT || r == -ECONNREFUSED);
}

/* --- the place ------------------------------------------------------------------------------ */

/* Copy a field of the place document; "" if it is not one that we can have written. */
static void copy_field(const struct catalog_value *source, const char *key, char *ret_text,
		       size_t room)
{
	const char *text = catalog_value_get_text(source, key);
	size_t len = strspn(text, "0123456789abcdef-");

	(void)snprintf(ret_text, room, "%s", text[len] == '\0' && len < room ? text : "");
}

static int read_place(struct engine *engine, struct place *ret_place, struct node_error *error)
{
	struct tools_feed_http_response response = {0};
	int r = get(engine, engine->place_path, &response, error);
	const struct catalog_value *source = catalog_value_get(response.json, "_source");

	if (r == 0 && response.status != 404 && !is_success(&response))
		r = fail_with(engine, &response, error);
	if (r == 0) {
		ret_place->exists = response.status != 404;
		copy_field(source, "id", ret_place->id, sizeof ret_place->id);
		copy_field(source, "after", ret_place->after, sizeof ret_place->after);
		ret_place->version = catalog_value_get_int(source, "version", 0);
		ret_place->seq_no = catalog_value_get_int(response.json, "_seq_no", -1);
		ret_place->primary_term = catalog_value_get_int(response.json, "_primary_term", -1);
	}
	catalog_value_free(response.json);
	return r;
}

static int fail_replaced(struct engine *engine, struct node_error *error)
{
	engine->is_lost = true;
	return node_error_set(error, -EAGAIN,
			      "%s was deleted, replaced or changed by another client", engine->url);
}

/* Check that the index is still the one that we have been filling, and not an older snapshot of it.
 * The feed of another node may share it; that node's places begin with another store id. */
static int verify(void *arg, struct node_error *error)
{
	struct engine *engine = arg;
	struct place *ours = &engine->place, found;
	int r = read_place(engine, &found, error);

	if (r != 0)
		return r;
	if (!found.exists || strcmp(found.id, ours->id) != 0)
		return fail_replaced(engine, error);
	if (ours->id[0] != '\0' && strcmp(found.after, ours->after) != 0 &&
	    strncmp(found.after, ours->after, strcspn(found.after, "-")) == 0)
		return fail_replaced(engine, error);
	ours->seq_no = found.seq_no;
	ours->primary_term = found.primary_term;
	return 0;
}

/* Write the place, unless the document has changed since it was read.  The id and version go into
 * fields that listings have too, so that a strict mapping accepts them. */
static int write_place(struct engine *engine, const char *after, struct node_error *error)
{
	struct tools_feed_http_response response = {0};
	struct place *place = &engine->place;
	char path[sizeof engine->place_path + 80], text[200];
	int r;

	/* All of these fit. */
	if (place->seq_no >= 0 && place->primary_term > 0)
		(void)snprintf(path, sizeof path,
			       "%s?if_seq_no=%" PRId64 "&if_primary_term=%" PRId64,
			       engine->place_path, place->seq_no, place->primary_term);
	else
		(void)snprintf(path, sizeof path, "%s", engine->place_path);
	(void)snprintf(text, sizeof text,
		       "{\"withdrawn\": true, \"version\": %d, \"id\": \"%s%s%s\"}",
		       TOOLS_FEED_DOCUMENT_VERSION, place->id,
		       after[0] != '\0' ? "\", \"after\": \"" : "", after);
	r = put(engine, path, text, &response, error);
	engine->is_lost |= response.status == 409 || response.status == 404; /* read it again */
	if (r == 0 && !is_success(&response))
		r = fail_with(engine, &response, error);
	if (r == 0)
		(void)snprintf(place->after, sizeof place->after, "%s", after);
	catalog_value_free(response.json);
	return r;
}

/* --- the index ------------------------------------------------------------------------------ */

/* Create the index, unless it exists. */
static int create_index(struct engine *engine, struct node_error *error)
{
	struct tools_feed_http_response response = {0};
	int r = put(engine, "",
		    "{\"mappings\": {\"dynamic\": false, "
		    "\"properties\": " TOOLS_FEED_DOCUMENT_PROPERTIES "}}",
		    &response, error);

	if (r == 0 && !is_success(&response) &&
	    strcmp(error_text(response.json, "type"), "resource_already_exists_exception") != 0 &&
	    strstr(error_text(response.json, "reason"), "already exists as alias") == NULL)
		r = fail_with(engine, &response, error);
	catalog_value_free(response.json);
	return r;
}

/* Map those of our fields that are not among the properties of the index. */
static int add_fields(struct engine *engine, const struct catalog_value *properties,
		      struct node_error *error)
{
	static const char all[] = TOOLS_FEED_DOCUMENT_PROPERTIES;
	struct tools_feed_http_response response = {0};
	struct catalog_value *missing = NULL, *body;
	struct catalog_buffer json = {0};
	int r = catalog_json_read((struct catalog_span){(const uint8_t *)all, sizeof all - 1},
				  &missing, NULL);

	for (size_t i = 0; r == 0 && i < catalog_value_count(properties); i++) {
		const char *name = NULL;

		(void)catalog_value_at(properties, i, &name); /* only the key matters */
		if (name != NULL)
			catalog_value_free(catalog_value_take(missing, name));
	}
	body = catalog_value_new_map();
	catalog_map_value(&body, "properties", missing);
	r = body == NULL ? -ENOMEM : catalog_json_write(body, CATALOG_JSON_COMPACT, &json);
	if (r == 0)
		r = catalog_buffer_append(&json, "", 1);
	r = r == 0 ? put(engine, "/_mapping", (const char *)json.bytes, &response, error)
		   : node_error_set(error, r, "out of memory");
	if (r == 0 && !is_success(&response) && response.status != 403)
		r = fail_with(engine, &response, error);
	catalog_value_free(response.json);
	catalog_value_free(body);
	catalog_buffer_close(&json);
	return r;
}

/* Keep the engine from guessing the types of our fields, or warn if it already has: it maps any
 * string as text with a keyword subfield.  Permission to read or change mappings is optional. */
static int check_mapping(struct engine *engine, struct node_error *error)
{
	struct tools_feed_http_response response = {0};
	int r = get(engine, "/_mapping", &response, error);
	const struct catalog_value *mapping =
		catalog_value_get(catalog_value_first(response.json), "mappings");
	const struct catalog_value *properties = catalog_value_get(mapping, "properties");
	const struct catalog_value *uri = catalog_value_get(properties, "uri");
	bool is_dynamic = r == 0 && is_success(&response) &&
			  catalog_value_get(mapping, "dynamic") == NULL &&
			  catalog_value_get(mapping, "dynamic_templates") == NULL;

	if (r == 0 && engine->is_lost)
		r = fail_with(engine, &response, error);
	else if (is_dynamic && uri == NULL)
		r = add_fields(engine, properties, error);
	else if (is_dynamic &&
		 catalog_value_get(catalog_value_get(uri, "fields"), "keyword") != NULL &&
		 catalog_value_get(catalog_value_get(properties, "area"), "type") == NULL)
		tools_terminal_print(
			&engine->call->err,
			"fedcat: %s has a dynamic mapping, so searches by area fail and "
			"listings may be rejected; delete the index to have it rebuilt, or "
			"choose another with --index\n",
			engine->url);
	catalog_value_free(response.json);
	return r;
}

/* Find the place, or start from the beginning.  A place without an id is not trusted: earlier
 * releases kept it when the index was deleted. */
static int prepare_index(struct engine *engine, struct node_error *error)
{
	struct place *place = &engine->place;
	int r = read_place(engine, place, error);

	if (r == 0 && !place->exists)
		r = create_index(engine, error);
	if (r == 0 && place->id[0] == '\0') {
		uint8_t id[PLACE_ID_BYTES / 2];

		randombytes_buf(id, sizeof id);
		sodium_bin2hex(place->id, sizeof place->id, id, sizeof id);
		r = write_place(engine, "", error);
		if (r == 0) /* a mapping without _source does not return the id */
			r = read_place(engine, place, error);
	} else if (r == 0 && place->version < TOOLS_FEED_DOCUMENT_VERSION) {
		r = write_place(engine, "", error); /* documents stay until they are replaced */
	}
	return r == 0 ? check_mapping(engine, error) : r;
}

static int open_engine(void *arg, struct catalog_value **ret_after, struct node_error *error)
{
	struct engine *engine = arg;
	int r = prepare_index(engine, error);

	for (unsigned tries = 1; is_worth_retrying(engine, r, tries); tries++) {
		r = tools_feed_http_pause(engine->http, tries, error);
		if (r == 0)
			r = prepare_index(engine, error);
	}
	if (r == 0)
		*ret_after = engine->place.after[0] != '\0'
				     ? catalog_value_new_string(engine->place.after)
				     : NULL;
	return r;
}

/* --- bulk requests -------------------------------------------------------------------------- */

/* Record the final status of a change.  A rejected one is reported and replaced by a withdrawal,
 * which is never skipped.  409 means that the index already has a newer version. */
static void finish(struct engine *engine, struct batch *batch, size_t i, int status,
		   const char *reason)
{
	const struct catalog_value *change = catalog_value_at(batch->items, i, NULL);

	if (status < 300 || status == 409) {
		batch->progress[i] = DONE;
		batch->left--;
		return;
	}
	(void)snprintf(batch->reason, sizeof batch->reason, "%s", reason); /* may be cut */
	if (batch->progress[i] == REMOVING) {
		batch->is_stuck = true;
		return;
	}
	batch->progress[i] = REMOVING;
	batch->rejected++;
	if (++engine->refused <= REFUSALS_SHOWN)
		tools_terminal_print(&engine->call->err,
				     "fedcat: %s/%s was rejected (HTTP %d): %.200s\n",
				     catalog_value_get_text(change, "member"),
				     catalog_value_get_text(change, "id"), status, reason);
}

/* Record the outcomes of the pending changes from first to before end.  403 and 404 concern the
 * index, not the document, which therefore stays pending. */
static void read_outcomes(struct engine *engine, struct batch *batch, size_t first, size_t end,
			  const struct catalog_value *outcomes)
{
	size_t sent = 0;

	for (size_t i = first; i < end && sent < catalog_value_count(outcomes); i++) {
		const struct catalog_value *outcome;
		int status;

		if (batch->progress[i] == DONE)
			continue;
		outcome = catalog_value_get(catalog_value_at(outcomes, sent++, NULL), "index");
		status = (int)catalog_value_get_int(outcome, "status", 429);
		if (status == 403 || status == 404 || is_temporary(status, outcome))
			(void)snprintf(batch->reason, sizeof batch->reason, "%s",
				       error_text(outcome, "reason")); /* may be cut */
		else
			finish(engine, batch, i, status, error_text(outcome, "reason"));
	}
}

static int append_change(const struct batch *batch, size_t i, struct catalog_buffer *bulk)
{
	const struct catalog_value *change = catalog_value_at(batch->items, i, NULL);
	struct catalog_value *removal = NULL;
	int r;

	if (batch->progress[i] == REMOVING)
		change = removal = tools_feed_document_removal(change);
	r = change != NULL ? tools_feed_document_append(change, bulk) : -ENOMEM;
	catalog_value_free(removal);
	return r;
}

/* Write pending changes from first on: at least one, and as many as fit in bytes_max. */
static int fill_bulk(const struct batch *batch, size_t first, size_t bytes_max,
		     struct catalog_buffer *bulk, size_t *ret_end, size_t *ret_count)
{
	size_t end = first, count = 0;

	for (; end < batch->count; end++) {
		size_t len = bulk->len;

		if (batch->progress[end] == DONE)
			continue;
		if (append_change(batch, end, bulk) != 0)
			return -ENOMEM;
		if (count > 0 && bulk->len > bytes_max) {
			bulk->len = len;
			break;
		}
		count++;
	}
	*ret_end = end;
	*ret_count = count;
	return 0;
}

/* Send one bulk request, starting at the pending change *next, and advance *next.  If the request
 * is too large, lower the limit instead.  Some proxies close the connection in that case. */
static int send_bulk(struct engine *engine, struct batch *batch, size_t *next,
		     struct node_error *error)
{
	struct tools_feed_http_request request = {
		.method = "POST", .path = "/_bulk", .type = "application/x-ndjson"};
	struct tools_feed_http_response response = {0};
	const struct catalog_value *outcomes;
	struct catalog_buffer bulk = {0};
	size_t end = 0, count = 0;
	int r = fill_bulk(batch, *next, engine->bulk_bytes_max, &bulk, &end, &count);

	r = r == 0 ? verify(engine, error) : node_error_set(error, r, "out of memory");
	if (r != 0)
		goto out;
	request.body = catalog_buffer_span(&bulk);
	r = send_request(engine, &request, &response, error);
	outcomes = catalog_value_get(response.json, "items");
	if (count > 1 && (response.status == 413 || (r == -EPIPE && bulk.len > BULK_BYTES_SAFE))) {
		engine->bulk_bytes_max = bulk.len / 2;
		r = 0;
	} else if (response.status == 413) {
		finish(engine, batch, (*next)++, 413,
		       "too large; raise the request size limit of the server or its proxy");
	} else if (response.status == 404) {
		r = fail_replaced(engine, error);
	} else if (response.status == 200 && outcomes != NULL) {
		read_outcomes(engine, batch, *next, end, outcomes);
		*next = end;
	} else if (r == 0) {
		r = fail_with(engine, &response, error);
	}
out:
	catalog_value_free(response.json);
	catalog_buffer_close(&bulk);
	return r;
}

/* Send every pending change once, and the place if none is left. */
static int send_batch(struct engine *engine, struct batch *batch, const char *after,
		      struct node_error *error)
{
	int r = 0;

	for (size_t next = 0; r == 0 && next < batch->count;) {
		size_t first = next, rejected = batch->rejected;

		if (batch->progress[next] == DONE)
			next++;
		else
			r = send_bulk(engine, batch, &next, error);
		if (batch->rejected > rejected) /* send their withdrawals */
			next = first;
	}
	if (r == 0)
		r = verify(engine, error);
	if (r != 0)
		return r;
	if (batch->left == 0)
		return write_place(engine, after, error);
	engine->is_lost = !batch->is_stuck;
	if (batch->is_stuck)
		return node_error_set(error, -EIO, "%s rejected a withdrawal: %s", engine->url,
				      batch->reason);
	return node_error_set(error, -EBUSY, "%s: %zu %s not indexed: %s", engine->url, batch->left,
			      batch->left == 1 ? "document was" : "documents were", batch->reason);
}

static int take(void *arg, const struct catalog_value *items, const char *after,
		struct node_error *error)
{
	struct batch batch = {.items = items, .reason = "the response is incomplete"};
	struct engine *engine = arg;
	int r;

	batch.count = batch.left = catalog_value_count(items);
	batch.progress = calloc(batch.count + 1, sizeof *batch.progress); /* never 0 bytes */
	if (batch.progress == NULL)
		return node_error_set(error, -ENOMEM, "out of memory");
	r = send_batch(engine, &batch, after, error);
	for (unsigned tries = 1; is_worth_retrying(engine, r, tries);) {
		size_t left = batch.left;

		r = tools_feed_http_pause(engine->http, tries, error);
		if (r == 0)
			r = send_batch(engine, &batch, after, error);
		tries = batch.left < left ? 1 : tries + 1;
	}
	free(batch.progress);
	return r;
}

/* --- from beginning to end ------------------------------------------------------------------ */

static bool is_lost(void *arg)
{
	const struct engine *engine = arg;

	return engine->is_lost;
}

static void close_engine(void *arg)
{
	struct engine *engine = arg;

	if (engine->refused > REFUSALS_SHOWN)
		tools_terminal_print(&engine->call->err, "fedcat: %" PRIu64 " %s rejected\n",
				     engine->refused,
				     engine->refused == 1 ? "listing was" : "listings were");
	tools_feed_http_free(engine->http);
	free(engine);
}

/* Whether a name is one of an index: its rules are those of OpenSearch. */
static bool is_index(const char *name)
{
	size_t len = strlen(name);

	return len > 0 && len <= INDEX_BYTES_MAX && strchr("-_+.", name[0]) == NULL &&
	       strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-_.") == len;
}

/* Returns 0 or an exit status after saying what is wrong. */
static int check(const struct tools_call *call, const char *url, const char *index)
{
	const char *host = strstr(url, "://");

	if ((strncmp(url, "http://", 7) != 0 && strncmp(url, "https://", 8) != 0) ||
	    strlen(url) >= TOOLS_WEB_URL_BYTES - INDEX_BYTES_MAX - 1)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "\"%.60s\" is not a valid OpenSearch URL; expected a URL "
				       "such as https://search.example.org:9200",
				       url);
	if (strcspn(host + 3, "@") < strcspn(host + 3, "/"))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "a password in the URL is visible to other users of this "
				       "machine; put the user name and password in ~/.netrc");
	if (!is_index(index))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--index: \"%.40s\" is not a valid index name; use "
				       "lower-case letters, digits, dots, - and _",
				       index);
	return 0;
}

int tools_feed_opensearch_new(const struct tools_call *call, const char *url,
			      const char *federation, struct tools_feed_engine *ret_engine)
{
	const char *index = tools_call_option(call, "index");
	size_t len = strlen(url);
	struct engine *engine;
	int status = check(call, url, index != NULL ? index : INDEX_STANDARD);

	if (status != 0)
		return status;
	engine = calloc(1, sizeof *engine);
	if (engine == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	engine->call = call;
	engine->bulk_bytes_max = SIZE_MAX;
	while (url[len - 1] == '/')
		len--;
	/* Both fit. */
	(void)snprintf(engine->url, sizeof engine->url, "%.*s/%s", (int)len, url,
		       index != NULL ? index : INDEX_STANDARD);
	(void)snprintf(engine->place_path, sizeof engine->place_path, "/_doc/place-%.64s",
		       federation);
	tools_outgoing_load(call);
	if (tools_feed_http_new(engine->url, tools_call_option(call, "ca"), &engine->http) != 0) {
		free(engine);
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	}
	*ret_engine = (struct tools_feed_engine){.open = open_engine,
						 .take = take,
						 .verify = verify,
						 .is_lost = is_lost,
						 .close = close_engine,
						 .name = "the index",
						 .arg = engine};
	return 0;
}
