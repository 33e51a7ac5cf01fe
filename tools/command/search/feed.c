/* tools/command/search/feed.c - continuously fetches changes from the node and writes them to a
 * search engine or database. */
#include "tools/command/search/feed.h"

#include <errno.h>
#include <string.h>

#include <uv.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/search/feed_engine.h"
#include "tools/command/interrupt.h"
#include "tools/command/output.h"

#define LOOK_MS          1000
#define NAP_MS           50   /* interval for checking Ctrl-C */
#define AGAIN_MS         1000 /* first retry delay; it doubles each time */
#define AGAIN_MAX        60000
#define ONCE_RETRIES_MAX 3 /* of a whole run with --once */

struct feed {
	const struct tools_call *call;
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_client *client; /* NULL after fedcatd has disconnected */
	struct tools_feed_engine engine;
	struct catalog_value *after; /* a string; NULL to start at the beginning */
	uint64_t changes;
	unsigned again_ms; /* before the next attempt */
	unsigned retries;
	bool is_level;
};

static bool is_once(const struct feed *feed)
{
	return tools_call_option(feed->call, "once") != NULL;
}

/* Open the node.  A continuous feed needs fedcatd: nothing changes without it, and it could not
 * start while we have the store open. */
static int open_node(struct feed *feed, struct node_error *error)
{
	if (!is_once(feed) && !node_client_is_there(feed->dir))
		return node_error_set(error, -ENOTCONN, "fedcatd is not running in %.300s",
				      feed->dir);
	return node_client_open_restricted(feed->dir, NODE_RESTRICTED_READ, &feed->client, error);
}

/* Connect to the engine and resume from its saved position. */
static int open_engine(struct feed *feed, struct node_error *error)
{
	catalog_value_free(feed->after);
	feed->after = NULL;
	return feed->engine.open(feed->engine.arg, &feed->after, error);
}

/* Request the next changes.  If the position belongs to an earlier store, restart from the
 * beginning; the versions identify the new changes. */
static int ask(struct feed *feed, struct catalog_value **ret_answer, struct node_error *error)
{
	struct catalog_value *request = tools_call_request("follow");
	int r;

	catalog_map_optional(&request, "after", catalog_value_text(feed->after));
	r = node_client_call(feed->client, request, ret_answer, error);
	if (r == -EPIPE || r == -ESHUTDOWN) {
		node_client_close(feed->client);
		feed->client = NULL;
	}
	if (r != -ESTALE || feed->after == NULL)
		return r;
	catalog_value_free(feed->after);
	feed->after = NULL;
	return ask(feed, ret_answer, error);
}

/* Transfer the next changes to the engine. */
static int step(struct feed *feed, struct node_error *error)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *items;
	int r = ask(feed, &answer, error);

	if (r != 0)
		return r;
	items = catalog_value_get(answer, "items");
	feed->is_level = catalog_value_get_bool(answer, "level");
	if (catalog_value_count(items) == 0 && feed->after != NULL &&
	    strcmp(catalog_value_get_text(answer, "after"), catalog_value_text(feed->after)) == 0) {
		catalog_value_free(answer);
		return feed->engine.verify != NULL ? feed->engine.verify(feed->engine.arg, error)
						   : 0;
	}
	r = feed->engine.take(feed->engine.arg, items, catalog_value_get_text(answer, "after"),
			      error);
	if (r == 0) {
		feed->changes += catalog_value_count(items);
		catalog_value_free(feed->after);
		feed->after = catalog_value_take(answer, "after");
	}
	catalog_value_free(answer);
	return r;
}

/* --- main loop ------------------------------------------------------------------------------ */

/* Sleep.  Returns false if interrupted. */
static bool wait_ms(unsigned ms)
{
	for (unsigned waited = 0; waited < ms && !tools_interrupt_came(); waited += NAP_MS)
		uv_sleep(NAP_MS);
	return !tools_interrupt_came();
}

static bool may_retry(const struct feed *feed, int r)
{
	if (is_once(feed))
		return r == -EAGAIN && feed->retries < ONCE_RETRIES_MAX;
	return feed->client == NULL || feed->engine.is_lost(feed->engine.arg);
}

/* Report the error, wait, and reconnect to the node and the engine.  The delay grows until a step
 * succeeds: a read-only database accepts connections. */
static int open_again(struct feed *feed, struct node_error *error)
{
	int r;

	tools_terminal_print(&feed->call->err, "fedcat: %s; trying again in %u s\n", error->text,
			     feed->again_ms / 1000);
	if (!wait_ms(feed->again_ms))
		return node_error_set(error, -EINTR, "interrupted");
	feed->again_ms = feed->again_ms * 2 < AGAIN_MAX ? feed->again_ms * 2 : AGAIN_MAX;
	feed->retries++;
	r = feed->client == NULL ? open_node(feed, error) : 0;
	return r == 0 ? open_engine(feed, error) : r;
}

static int feed_on(struct feed *feed)
{
	struct node_error error;
	int r = open_engine(feed, &error);

	while (!tools_interrupt_came()) {
		if (r == 0)
			r = step(feed, &error);
		if (r == 0) {
			feed->again_ms = AGAIN_MS;
			if (feed->is_level && (is_once(feed) || !wait_ms(LOOK_MS)))
				break;
			continue;
		}
		feed->is_level = false;
		if (tools_interrupt_came() && !is_once(feed))
			break;
		if (!may_retry(feed, r))
			return tools_call_fail_code(feed->call, r == -EAGAIN ? -EIO : r, &error);
		do /* a server that is starting up may fail in any way */
			r = open_again(feed, &error);
		while (r != 0 && !is_once(feed) && !tools_interrupt_came());
	}
	return 0;
}

static int report(const struct feed *feed)
{
	char count[TOOLS_OUTPUT_TEXT_BYTES];
	struct catalog_value *answer;
	int status;

	if (!feed->call->json) {
		tools_output_count(feed->changes, count);
		tools_terminal_print(&feed->call->out, "%s change%s written to %s%s.\n", count,
				     feed->changes == 1 ? "" : "s", feed->engine.name,
				     feed->is_level ? ", which is now up to date" : "");
		return 0;
	}
	answer = catalog_value_new_map();
	catalog_map_value(&answer, "changes", catalog_value_new_int((int64_t)feed->changes));
	catalog_map_bool(&answer, "level", feed->is_level);
	status = tools_call_print_json(feed->call, answer);
	catalog_value_free(answer);
	return status;
}

/* libpq accepts a URL, KEYWORD=VALUE pairs, or nothing, which selects its defaults. */
static bool is_connection_string(const char *text)
{
	return strncmp(text, "postgresql://", 13) == 0 || strncmp(text, "postgres://", 11) == 0 ||
	       text[strcspn(text, "=:/")] == '=' || text[strspn(text, " \t\r\n")] == '\0';
}

/* A connection string, or "opensearch URL".  Returns 0 or an exit status. */
static int choose_engine(const struct tools_call *call, const char *federation,
			 struct tools_feed_engine *ret_engine)
{
	const char *url = call->words[0];

	if (call->word_count == 2 && strcmp(url, "opensearch") == 0)
		return tools_feed_opensearch_new(call, call->words[1], federation, ret_engine);
	if (call->word_count == 1 && is_connection_string(url))
		return tools_feed_postgresql_new(call, url, federation, ret_engine);
	return tools_call_fail(
		call, TOOLS_EXIT_USAGE,
		"invalid target \"%.60s\"; expected a PostgreSQL connection string such as "
		"postgresql://user@host/catalogue or dbname=catalogue, or 'opensearch URL'; for "
		"other "
		"systems, use 'fedcat changes'",
		url);
}

int tools_command_feed_run(const struct tools_call *call)
{
	char federation[CATALOG_HASH_HEX_BYTES];
	struct catalog_charter *charter = NULL;
	struct feed feed = {.call = call, .again_ms = AGAIN_MS};
	struct node_error error;
	int status = tools_call_charter(call, &charter);

	if (status != 0)
		return status;
	catalog_hash_to_hex(catalog_charter_federation(charter), federation);
	catalog_charter_free(charter);
	status = tools_call_dir(call, feed.dir);
	if (status == 0)
		status = choose_engine(call, federation, &feed.engine);
	if (status != 0)
		return status;
	if (open_node(&feed, &error) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "%s%s", error.text,
					 is_once(&feed) ? "" : "; start fedcatd, or add --once");
	if (status == 0) {
		tools_interrupt_catch();
		status = feed_on(&feed);
		if (status == 0)
			status = report(&feed);
		node_client_close(feed.client);
	}
	feed.engine.close(feed.engine.arg);
	catalog_value_free(feed.after);
	return status;
}
