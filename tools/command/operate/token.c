#include "tools/command/operate/token.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "node/answer/via.h"
#include "node/home/security_queue.h"
#include "node/home/tokens.h"
#include "tools/command/output.h"
#include "tools/command/table.h"

#define DAYS_STANDARD 365
#define DAYS_MAX      3650
#define DAY_SECONDS   (24 * 60 * 60)

/* The directory of a node, which must be one.  Returns 0 or an exit status. */
static int find_node(const struct tools_call *call, char ret_dir[NODE_DATADIR_PATH_BYTES])
{
	struct catalog_charter *charter = NULL;
	int status = tools_call_charter(call, &charter);

	catalog_charter_free(charter);
	return status == 0 ? tools_call_dir(call, ret_dir) : status;
}

static int fail(const struct tools_call *call, int r, const struct node_error *error)
{
	return r == -EEXIST || r == -ENOSPC
		       ? tools_call_fail(call, TOOLS_EXIT_REFUSED, "%s", error->text)
		       : tools_call_fail_code(call, r, error);
}

static const char *may_words(unsigned may)
{
	return may == NODE_TOKENS_PUT        ? "put"
	       : may == NODE_TOKENS_WITHDRAW ? "withdraw"
	       : may == NODE_TOKENS_PREVIEW  ? "preview"
					     : "put,withdraw";
}

/* What is known of a token, with its text if that is not NULL.  The caller owns it; NULL when out
 * of memory. */
static struct catalog_value *describe(const struct node_token *token, const char *text)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_text(&fields, "name", token->name);
	if (text != NULL)
		catalog_map_text(&fields, "token", text);
	catalog_map_text(&fields, "may", may_words(token->may));
	catalog_map_text(&fields, "prefix", token->prefix);
	catalog_map_time(&fields, "made", token->made_s);
	catalog_map_time(&fields, "expires", token->expires_s);
	catalog_map_bool(&fields, "expired", token->expires_s <= (int64_t)time(NULL));
	return fields;
}

/* token is NULL for a revocation. */
static void log_change(const char *dir, const char *name, const struct node_token *token)
{
	char expires[CATALOG_DATE_BYTES_MAX + 1];
	struct node_security_fields actor, event;

	node_security_self(&actor);
	node_security_init(&event, token != NULL ? "token-make" : "token-revoke", &actor);
	node_security_text(&event, "token", name);
	if (token != NULL) {
		catalog_date_from_seconds(token->expires_s, expires);
		node_security_text(&event, "may", may_words(token->may));
		node_security_text(&event, "prefix", token->prefix);
		node_security_text(&event, "expires", expires);
	}
	node_security_queue_add(dir, &event);
}

/* --- token ---------------------------------------------------------------------------------- */

static int list_json(const struct tools_call *call, const struct node_token *list, size_t count)
{
	struct catalog_value *tokens = catalog_value_new_list(), *answer;
	int status, r = tokens != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < count; i++)
		r = catalog_value_append(tokens, describe(&list[i], NULL));
	if (r != 0) {
		catalog_value_free(tokens);
		tokens = NULL;
	}
	answer = catalog_value_new_map();
	catalog_map_value(&answer, "tokens", tokens);
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

static int add_row(struct tools_table *table, const struct node_token *token)
{
	bool is_over = token->expires_s <= (int64_t)time(NULL);
	char date[CATALOG_DATE_BYTES_MAX + 1], day[TOOLS_OUTPUT_TEXT_BYTES], ids[128];
	const char *cells[4];
	int r = 0;

	catalog_date_from_seconds(token->expires_s, date);
	tools_output_day(date, day);
	(void)snprintf(ids, sizeof ids, "%s*", token->prefix); /* it fits */
	cells[0] = token->name;
	cells[1] = may_words(token->may);
	cells[2] = ids;
	cells[3] = is_over ? "expired" : day;
	for (size_t i = 0; r == 0 && i < sizeof cells / sizeof *cells; i++)
		r = tools_table_add(table,
				    i == 0              ? TOOLS_TERMINAL_BOLD
				    : i == 3 && is_over ? TOOLS_TERMINAL_WORSE
							: TOOLS_TERMINAL_PLAIN,
				    cells[i]);
	return r;
}

static int list_table(const struct tools_call *call, const struct node_token *list, size_t count)
{
	static const struct tools_table_column columns[] = {{"Token", TOOLS_TABLE_LEFT, 0},
							    {"Permissions", TOOLS_TABLE_LEFT, 0},
							    {"Ids", TOOLS_TABLE_LEFT, 12},
							    {"Expires", TOOLS_TABLE_LEFT, 0}};
	struct tools_table *table;
	int r = tools_table_new(columns, sizeof columns / sizeof *columns, &table);

	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	for (size_t i = 0; r == 0 && i < count; i++)
		r = add_row(table, &list[i]);
	if (r == 0)
		tools_table_print(table, &call->out);
	tools_table_free(table);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

int tools_command_token_list(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_token *list = NULL;
	struct node_error error;
	size_t count = 0;
	int r, status = find_node(call, dir);

	if (status != 0)
		return status;
	r = node_tokens_read(dir, &list, &count, &error);
	if (r != 0)
		return fail(call, r, &error);
	if (call->json)
		status = list_json(call, list, count);
	else if (count > 0)
		status = list_table(call, list, count);
	else
		tools_terminal_wrap(&call->out, TOOLS_TERMINAL_PLAIN,
				    "No tokens exist, so writing over HTTP is not possible. Create "
				    "a token with 'fedcat token make NAME'.",
				    0);
	free(list);
	return status;
}

/* --- token make ----------------------------------------------------------------------------- */

/* Returns 0 or an exit status. */
static int read_options(const struct tools_call *call, struct node_token *ret_token)
{
	const char *may = tools_call_option(call, "may"),
		   *prefix = tools_call_option(call, "prefix");
	struct node_token token = {.may = NODE_TOKENS_PUT | NODE_TOKENS_WITHDRAW,
				   .made_s = (int64_t)time(NULL)};
	unsigned long days;
	int status = tools_call_number(call, "days", 1, DAYS_MAX, DAYS_STANDARD, &days);

	if (status != 0)
		return status;
	if (may != NULL && strcmp(may, "put") == 0)
		token.may = NODE_TOKENS_PUT;
	else if (may != NULL && strcmp(may, "withdraw") == 0)
		token.may = NODE_TOKENS_WITHDRAW;
	else if (may != NULL && strcmp(may, "preview") == 0)
		token.may = NODE_TOKENS_PREVIEW;
	if (prefix != NULL && strlen(prefix) >= sizeof token.prefix)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--prefix is too long (limit %d bytes)",
				       CATALOG_PREFIX_BYTES_MAX);
	if (strlen(call->words[0]) > NODE_TOKENS_NAME_BYTES_MAX)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "the token name is too long (limit %d bytes)",
				       NODE_TOKENS_NAME_BYTES_MAX);
	(void)snprintf(token.prefix, sizeof token.prefix, "%s", prefix != NULL ? prefix : "");
	(void)snprintf(token.name, sizeof token.name, "%s", call->words[0]); /* both fit */
	token.expires_s = token.made_s + (int64_t)days * DAY_SECONDS;
	*ret_token = token;
	return 0;
}

/* The token alone is on standard output, so that TOKEN=$(fedcat token make NAME) has it. */
static int show_new(const struct tools_call *call, const struct node_token *token, const char *text)
{
	struct catalog_value *value;
	int status;

	if (call->json) {
		value = describe(token, text);
		status = tools_call_print_json(call, value);
		catalog_value_free(value);
		return status;
	}
	tools_terminal_print(&call->out, "%s\n", text);
	tools_terminal_print(&call->err,
			     "Save this token now: the node stores only its hash. Send it in the "
			     "header\n  Authorization: Bearer %.12s...\n",
			     text);
	return 0;
}

int tools_command_token_make(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES], text[NODE_TOKENS_TEXT_BYTES];
	struct node_token token;
	struct node_error error;
	int r, status = find_node(call, dir);

	if (status == 0 && node_via_is_hosted(dir))
		return tools_call_fail(call, TOOLS_EXIT_REFUSED,
				       "this member publishes through a host, which accepts no "
				       "tokens for it; use 'fedcat publish --via' and keep the "
				       "directory between runs, or start fedcatd");
	if (status == 0)
		status = read_options(call, &token);
	if (status != 0)
		return status;
	node_tokens_make(text, &token.hash);
	r = node_tokens_add(dir, &token, &error);
	if (r == 0)
		log_change(dir, token.name, &token);
	status = r == 0 ? show_new(call, &token, text) : fail(call, r, &error);
	sodium_memzero(text, sizeof text);
	return status;
}

/* --- token revoke --------------------------------------------------------------------------- */

int tools_command_token_revoke(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int r = 0, status = find_node(call, dir);

	if (status != 0)
		return status;
	/* A mistyped name must not leave the other tokens valid. */
	for (size_t i = 0; i < call->word_count; i++) {
		r = node_tokens_remove(dir, call->words[i], &error);
		if (r != 0)
			status = fail(call, r, &error);
		else
			log_change(dir, call->words[i], NULL);
	}
	if (status != 0)
		return status;
	if (call->json)
		return tools_command_token_list(call);
	tools_terminal_print(&call->out, "Revoked with immediate effect.\n");
	return 0;
}
