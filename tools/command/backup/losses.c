#include "tools/command/backup/losses.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/hiding/rule.h"
#include "node/decision/snapshot.h"
#include "node/decision/sources.h"
#include "node/home/jsonfile.h"
#include "node/home/tokens.h"
#include "node/source/store.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/tree.h"

#define HOSTED "editor/hosted/"

void tools_losses_add(struct tools_losses *losses, struct catalog_value *list, const char *format,
		      ...)
{
	va_list arguments;
	char *text;
	int len;

	va_start(arguments, format);
	len = vasprintf(&text, format, arguments);
	va_end(arguments);
	if (len < 0) {
		losses->error = -ENOMEM;
		return;
	}
	for (char *at = text; *at != '\0'; at++)
		if ((unsigned char)*at < ' ' || *at == 0x7f)
			*at = '?';
	for (size_t i = catalog_value_count(list); len > 0 && i-- > 0;)
		if (strcmp(catalog_value_text(catalog_value_at(list, i, NULL)), text) == 0)
			len = 0;
	if (len > 0)
		catalog_map_push(&losses->error, list, catalog_value_new_string(text));
	free(text);
}

/* --- files ------------------------------------------------------------------------------------ */

/* One relative path in both directories. */
struct pair {
	const char *name;
	const char *member; /* whose editor has it */
	bool was, is;       /* it exists in the backup, and in the node */
	bool is_same;
	struct catalog_buffer texts[2];   /* of the backup and the node, each with a NUL */
	struct catalog_value *then, *now; /* NULL unless the file has a JSON object */
};

typedef void comparison(struct tools_losses *losses, const struct pair *pair);

static void compare_path(struct tools_losses *losses, const char *name, comparison *compare)
{
	const char *dirs[] = {losses->backup, losses->dir};
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1] = "this node";
	struct pair pair = {.name = name, .member = member, .is_same = true};
	struct catalog_value **values[] = {&pair.then, &pair.now};
	bool *exists[] = {&pair.was, &pair.is};

	if (strncmp(name, HOSTED, strlen(HOSTED)) == 0)
		(void)snprintf(member, sizeof member, "%.*s",
			       (int)strcspn(name + strlen(HOSTED), "/"),
			       name + strlen(HOSTED)); /* a member's name fits */
	for (size_t i = 0; i < COUNT(dirs); i++) {
		*exists[i] = tools_tree_check_absent(dirs[i], NULL, name, NULL) != 0;
		if (tools_tree_read(dirs[i], name, &pair.texts[i]) == 0)
			(void)node_jsonfile_parse(catalog_buffer_span(&pair.texts[i]),
						  values[i]); /* or NULL */
		else
			pair.is_same = false;
		if (catalog_buffer_append(&pair.texts[i], "", 1) != 0)
			losses->error = -ENOMEM;
	}
	pair.is_same = pair.is_same && pair.texts[0].len == pair.texts[1].len &&
		       memcmp(pair.texts[0].bytes, pair.texts[1].bytes, pair.texts[0].len) == 0;
	if (losses->error == 0 && !pair.is_same)
		compare(losses, &pair);
	for (size_t i = 0; i < COUNT(dirs); i++) {
		catalog_buffer_close(&pair.texts[i]);
		catalog_value_free(*values[i]);
	}
}

/* Call compare for each path that matches in either directory, unless both have the same bytes. */
static void compare_matches(struct tools_losses *losses, const char *pattern, const char *suffix,
			    comparison *compare)
{
	const char *dirs[] = {losses->backup, losses->dir};
	char whole[NODE_DATADIR_PATH_BYTES];

	(void)snprintf(whole, sizeof whole, "/%s%s", pattern, suffix); /* it fits */
	for (size_t i = 0; i < COUNT(dirs); i++) {
		glob_t found = {0};

		if (tools_tree_find(dirs[i], whole, &found) == GLOB_NOSPACE)
			losses->error = -ENOMEM;
		for (size_t k = 0; k < found.gl_pathc; k++) {
			const char *name = found.gl_pathv[k] + strlen(dirs[i]) + 1;

			if (i == 0 || tools_tree_check_absent(dirs[0], NULL, name, NULL) == 0)
				compare_path(losses, name, compare);
		}
		globfree(&found);
	}
}

static const char *change_of(const struct pair *pair)
{
	return !pair->was ? "added" : !pair->is ? "removed" : "changed";
}

static bool agree(const struct catalog_value *a, const struct catalog_value *b, const char *key)
{
	return catalog_values_match(catalog_value_get(a, key), catalog_value_get(b, key));
}

static void compare_decision(struct tools_losses *losses, const struct pair *pair)
{
	if (pair->texts[0].len + pair->texts[1].len > 2 || pair->was != pair->is)
		tools_losses_add(losses, losses->harms, "The decisions in %s were %s.", pair->name,
				 change_of(pair));
}

/* The setup creates an empty file, which decides nothing. */
static void compare_columns(struct tools_losses *losses, const struct pair *pair)
{
	if (pair->texts[0].len + pair->texts[1].len > 2)
		compare_decision(losses, pair);
}

static void compare_enrolment(struct tools_losses *losses, const struct pair *pair)
{
	tools_losses_add(losses, losses->harms,
			 "An application, invitation or proposal of %s was %s.", pair->member,
			 change_of(pair));
}

static void compare_kept_key(struct tools_losses *losses, const struct pair *pair)
{
	const char *file = strchr(pair->name, '/') + 1;

	if (pair->was != pair->is) /* each signature changes the file */
		tools_losses_add(losses, losses->harms, "A kept key of %.*s was %s.",
				 (int)strcspn(file, "."), file, change_of(pair));
}

static void compare_request(struct tools_losses *losses, const struct pair *pair)
{
	tools_losses_add(losses, losses->harms, "The request %s to %s was %s.",
			 strrchr(pair->name, '/') + 1, pair->member, change_of(pair));
}

static void compare_draft(struct tools_losses *losses, const struct pair *pair)
{
	if (pair->is)
		tools_losses_add(losses, losses->notes, "The later drafts of %s.", pair->member);
}

static void compare_register(struct tools_losses *losses, const struct pair *)
{
	tools_losses_add(losses, losses->notes, "The changes to the register of members.");
}

/* A member that came after the backup has nothing else, so its folder is copied, as in newcomers.h.
 * Returns whether the account belongs to such a member. */
static bool copy_newcomer(struct tools_losses *losses, const struct pair *pair)
{
	char folder[sizeof HOSTED + CATALOG_MEMBER_NAME_BYTES_MAX];

	(void)snprintf(folder, sizeof folder, HOSTED "%s", pair->member); /* it fits */
	/* The editor can write any name, and this one goes into a command. */
	if (strncmp(pair->name, folder, strlen(folder)) != 0 ||
	    pair->member[strspn(pair->member, "abcdefghijklmnopqrstuvwxyz0123456789-")] != '\0' ||
	    (catalog_charter_member_named(losses->then->charter, pair->member) != NULL &&
	     tools_tree_check_absent(losses->backup, NULL, folder, NULL) != 0))
		return false;
	tools_losses_add(losses, losses->commands,
			 "rm -rf %s/accounts && tar -C \"$old\" -c --exclude drafts --exclude "
			 "tokens.json %s | tar -x",
			 folder, folder);
	return true;
}

/* Each sign-in changes the file, so only the credentials and rights count. */
static void compare_account(struct tools_losses *losses, const struct pair *pair)
{
	static const char *const keys[] = {"handle", "revision", "password",        "email",
					   "role",   "requests", "decides_requests"};
	const struct catalog_value *passkeys = catalog_value_get(pair->then, "passkeys"),
				   *later = catalog_value_get(pair->now, "passkeys");
	const char *name = catalog_value_get_text(pair->was ? pair->then : pair->now, "name");
	bool is_same = catalog_value_count(passkeys) == catalog_value_count(later);

	for (size_t i = 0; i < COUNT(keys); i++)
		is_same &= agree(pair->then, pair->now, keys[i]);
	for (size_t i = 0; is_same && i < catalog_value_count(passkeys); i++)
		is_same = agree(catalog_value_at(passkeys, i, NULL),
				catalog_value_at(later, i, NULL), "id");
	if (pair->was && is_same)
		return;
	if (pair->is && copy_newcomer(losses, pair))
		tools_losses_add(losses, losses->harms, "The new member %s has later accounts.",
				 pair->member);
	else if (!pair->was)
		tools_losses_add(losses, losses->notes, "The account \"%s\" of %s.", name,
				 pair->member);
	else
		tools_losses_add(losses, losses->harms, "The account \"%s\" of %s %s.", name,
				 pair->member,
				 pair->is ? "has other credentials or rights" : "was removed");
}

/* The backup would revive a revoked token or a used approval.  A later one merely ends. */
static void compare_grants(struct tools_losses *losses, const struct pair *pair)
{
	bool has_tokens = strcmp(strrchr(pair->name, '/'), "/tokens.json") == 0;
	const struct catalog_value *sides[] = {pair->then, pair->now};

	for (size_t side = 0; side < COUNT(sides); side++)
		for (size_t i = 0; i < catalog_value_count(sides[side]); i++) {
			const char *key, *name = catalog_value_get_text(
						 catalog_value_at(sides[side], i, &key), "name");

			if (agree(pair->then, pair->now, key) ||
			    (side == 1 && catalog_value_get(pair->then, key) != NULL))
				continue;
			if (has_tokens)
				tools_losses_add(losses, side == 0 ? losses->harms : losses->notes,
						 "The token \"%s\" of %s%s.", name, pair->member,
						 side == 0 ? " was revoked" : "");
			else if (side == 0)
				tools_losses_add(losses, losses->harms,
						 "An approval in %s has ended.", pair->name);
			else
				tools_losses_add(losses, losses->notes, "The approvals in %s.",
						 pair->name);
		}
}

/* Append the sections of a configuration file and its two-people rule, without comments. */
static int append_restrictions(const struct catalog_buffer *file, struct catalog_buffer *out)
{
	bool is_in_section = false;
	int r = catalog_buffer_append(out, "\n", 1);

	for (const char *line = (const char *)file->bytes; r == 0 && *line != '\0';
	     line += strcspn(line, "\n")) {
		line += strspn(line, " \t\r\n");
		is_in_section |= *line == '[';
		if (*line != '#' &&
		    (is_in_section || strncmp(line, "two-people", strlen("two-people")) == 0))
			r = catalog_buffer_append(out, line, strcspn(line, "\r\n"));
	}
	return r;
}

static void compare_config(struct tools_losses *losses, const struct pair *pair)
{
	struct catalog_buffer then = {0}, now = {0};

	if (append_restrictions(&pair->texts[0], &then) != 0 ||
	    append_restrictions(&pair->texts[1], &now) != 0)
		losses->error = -ENOMEM;
	else if (then.len != now.len || memcmp(then.bytes, now.bytes, now.len) != 0)
		tools_losses_add(losses, losses->harms,
				 "A section or the two-people rule in %s was changed.", pair->name);
	else
		tools_losses_add(losses, losses->notes, "The later settings in %s.", pair->name);
	catalog_buffer_close(&then);
	catalog_buffer_close(&now);
}

static bool has_token(const struct node_token *list, size_t count, const struct node_token *token)
{
	while (count > 0 && !catalog_hash_equal(&list[count - 1].hash, &token->hash))
		count--;
	return count > 0;
}

/* The tokens of the write API.  Unlike the editor's, they survive a reset of the accounts. */
static void compare_tokens(struct tools_losses *losses, const struct pair *)
{
	struct node_token *then = NULL, *now = NULL;
	size_t then_count = 0, now_count = 0;

	(void)node_tokens_read(losses->backup, &then, &then_count, NULL); /* else none is valid */
	(void)node_tokens_read(losses->dir, &now, &now_count, NULL);      /* likewise */
	for (size_t i = 0; i < then_count; i++)
		if (!has_token(now, now_count, &then[i])) {
			tools_losses_add(losses, losses->harms,
					 "The token \"%s\" of the write API was revoked.",
					 then[i].name);
			tools_losses_add(losses, losses->commands, "fedcat token revoke -- %s",
					 then[i].name);
		}
	for (size_t i = 0; i < now_count; i++)
		if (!has_token(then, then_count, &now[i]))
			tools_losses_add(losses, losses->notes,
					 "The token \"%s\" of the write API.", now[i].name);
	free(then);
	free(now);
}

static void add_own_key(struct tools_losses *losses, const char *name)
{
	if (tools_tree_check_absent(losses->dir, NULL, name, NULL) == 0)
		return; /* it is mounted from elsewhere */
	tools_losses_add(losses, losses->harms, "The key in %s is not in the backup.", name);
	tools_losses_add(losses, losses->commands, "cp -p \"$old/%s\" .", name);
}

static void compare_next_key(struct tools_losses *losses, const struct pair *pair)
{
	add_own_key(losses, pair->name);
}

void tools_losses_compare_keys(struct tools_losses *losses)
{
	const struct tools_keys *then = losses->then, *now = losses->now;

	if (now->has_member &&
	    memcmp(&then->member_key, &now->member_key, sizeof now->member_key) != 0)
		add_own_key(losses, NODE_DATADIR_KEY);
	if (now->has_node && memcmp(&then->node_key, &now->node_key, sizeof now->node_key) != 0)
		add_own_key(losses, NODE_DATADIR_NODE_KEY);
	compare_matches(losses, NODE_DATADIR_KEY, ".nex[t]", compare_next_key);
	compare_matches(losses, "custody", "/*", compare_kept_key);
}

void tools_losses_compare_files(struct tools_losses *losses)
{
	static const struct {
		const char *suffix;
		comparison *compare;
	} formats[NODE_STATE_FILES + 1] = {
		[NODE_STATE_CONFIG] = {"", compare_config},
		[NODE_STATE_COLUMNS] = {"", compare_columns},
		[NODE_STATE_TOKENS] = {"", compare_tokens},
		[NODE_STATE_ACCOUNTS] = {"/*", compare_account},
		[NODE_STATE_MARKER] = {"", compare_decision},
		[NODE_STATE_GRANTS] = {"", compare_grants},
		[NODE_STATE_REGISTER] = {"", compare_register},
		[NODE_STATE_ENROLMENT] = {"", compare_enrolment},
		[NODE_STATE_HEADERS] = {"", compare_decision},
		[NODE_STATE_DRAFTS] = {"/*/draft.json", compare_draft},
		[NODE_STATE_INBOX] = {"/*.json", compare_request},
	};

	compare_matches(losses, HOSTED "*", "/key-holders.json", compare_decision);
	for (const struct node_state *state = node_state_table; state->pattern != NULL; state++)
		if (formats[state->format].compare != NULL)
			compare_matches(losses, state->pattern, formats[state->format].suffix,
					formats[state->format].compare);
}

/* --- the store -------------------------------------------------------------------------------- */

static void name_source_row(struct tools_losses *losses, const struct node_snapshot_row *row,
			    struct catalog_span then, struct catalog_span now)
{
	constexpr size_t LOG_BYTES = 4; /* a key is the log, the part and a name */
	const struct catalog_member *member = catalog_charter_member(
		losses->now->charter, (uint32_t)catalog_number_get(row->key.bytes, LOG_BYTES));
	const char *name = (const char *)row->key.bytes + LOG_BYTES + 1,
		   *owner = member != NULL ? member->name : "?";
	int len = (int)(row->key.len - LOG_BYTES - 1);
	struct catalog_value *a = NULL, *b = NULL;

	switch (row->key.bytes[LOG_BYTES]) {
	case NODE_SOURCE_SALT:
	case NODE_SOURCE_CHOICES:
	case NODE_SOURCE_ROW_CHOICES: break; /* each follows from another row */
	case NODE_SOURCE_SETTINGS:
		if (then.len == 0 || now.len == 0 || catalog_value_decode(then, &a) != 0 ||
		    catalog_value_decode(now, &b) != 0 || node_decision_sources_differ(a, b))
			tools_losses_add(losses, losses->harms,
					 "The source \"%.*s\" of %s has later decisions.", len,
					 name, owner);
		break;
	default:
		tools_losses_add(losses, losses->harms,
				 "The held, omitted or erased data of %s has changed.", owner);
	}
	catalog_value_free(a);
	catalog_value_free(b);
}

/* then and now are the row's values, and are empty where it is absent. */
static void name_row(struct tools_losses *losses, const struct node_snapshot_row *row,
		     struct catalog_span then, struct catalog_span now)
{
	const char *change = then.len == 0 ? "added" : now.len == 0 ? "removed" : "changed";
	const char *name = (const char *)row->key.bytes + strlen("hosted/");
	struct catalog_hiding_rule rule = {0};

	switch (row->kind) {
	case NODE_SNAPSHOT_HIDING:
		(void)catalog_hiding_rule_decode_key(row->key, &rule); /* or it has no name */
		tools_losses_add(losses, losses->harms, "The hiding rule for %s%s%s was %s.",
				 rule.member, rule.id[0] != '\0' ? "/" : "", rule.id, change);
		break;
	case NODE_SNAPSHOT_OFFICERS:
		tools_losses_add(losses, losses->harms,
				 "The officers or their passkeys were changed.");
		break;
	case NODE_SNAPSHOT_HOSTED: {
		int len = (int)(row->key.len - strlen("hosted/"));

		if (then.len > 0 && now.len > 0)
			break; /* the row counts the member's batches */
		tools_losses_add(losses, losses->harms, "The hosted member %.*s was %s.", len, name,
				 change);
		tools_losses_add(losses, losses->commands, "fedcat host %s %.*s",
				 now.len > 0 ? "add" : "remove", len, name);
		break;
	}
	case NODE_SNAPSHOT_ROTATION:
		tools_losses_add(losses, losses->harms,
				 "A key rotation was prepared or cancelled.");
		break;
	case NODE_SNAPSHOT_SOURCE: name_source_row(losses, row, then, now); break;
	}
}

static int order(const struct node_snapshot_row *a, const struct node_snapshot_row *b)
{
	size_t len = a->key.len < b->key.len ? a->key.len : b->key.len;
	int sign = a->kind != b->kind ? (int)a->kind - (int)b->kind
				      : memcmp(a->key.bytes, b->key.bytes, len);

	return sign != 0 ? sign : (a->key.len > len) - (b->key.len > len);
}

static void compare_rows(struct tools_losses *losses, struct catalog_span then,
			 struct catalog_span now)
{
	const struct catalog_span none = {0};
	struct node_snapshot_row a, b;
	bool has_a = node_snapshot_next(&then, &a), has_b = node_snapshot_next(&now, &b);

	while (has_a || has_b) {
		int sign = !has_a ? 1 : !has_b ? -1 : order(&a, &b);

		if (sign != 0 || a.value.len != b.value.len ||
		    memcmp(a.value.bytes, b.value.bytes, a.value.len) != 0)
			name_row(losses, sign <= 0 ? &a : &b, sign <= 0 ? a.value : none,
				 sign >= 0 ? b.value : none);
		if (sign <= 0)
			has_a = node_snapshot_next(&then, &a);
		if (sign >= 0)
			has_b = node_snapshot_next(&now, &b);
	}
}

int tools_losses_compare_stores(struct tools_losses *losses, struct catalog_store *then,
				struct catalog_store *now)
{
	struct node_snapshot a = {0}, b = {0};
	int r = node_snapshot_take(then, losses->then->charter, false, &a);

	if (r == 0 && (r = node_snapshot_take(now, losses->now->charter, false, &b)) == 0)
		compare_rows(losses, catalog_buffer_span(&a.rows), catalog_buffer_span(&b.rows));
	catalog_buffer_close(&a.rows);
	catalog_buffer_close(&b.rows);
	return r;
}
