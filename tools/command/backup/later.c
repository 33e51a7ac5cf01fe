/* tools/command/backup/later.c - merges the replaced node's later decisions into a restored node.
 *
 * A decision is a choice by a person that restricts something, such as a hiding rule, an omitted
 * column or a removed account.  A restore must not undo one silently.  But the replaced node may be
 * the reason for the restore: its files may be damaged, or an intruder may have added accounts.  So
 * the merge follows one rule: keep later restrictions, but add no account, token or approval.
 *
 * For example, the backup has the tokens A and B.  Later, B was revoked and C was made.  The
 * restored node has only A: B stays revoked, and C must be made again.
 *
 * node/home/state.h gives each path a format, which selects the merge:
 *
 *   STORE      hiding rules, sources and other rows, by node/decision/merge.h; then the later
 *              amendments and log entries, verified like a bundle from a stranger, and the
 *              erasures that a cut-off has revoked (node/decision/revoked.h)
 *   TOKENS     only those that both nodes have
 *   GRANTS     likewise, and HEADERS too: only the entries on which both agree
 *   ACCOUNTS   only those that both have, with the later credentials and the lower role
 *   COLUMNS    the later mappings, unless they would publish a column that the backup withholds
 *   CONFIG     the backup's general settings, and the later sections with the omissions of both;
 *              the two-people rule stays on
 *   REGISTER   the later version of each entry; removed entries stay removed
 *   MARKER     present if either node has it
 *   LATEST     the replaced node's copy
 *   ENROLMENT  the same, and a deletion too, if the replaced node has that member's accounts
 *
 * Absence is ambiguous: an item may have been removed on purpose, or lost.  If a whole file is
 * missing from the replaced node, the backup's version stays, and its path is listed in
 * later->unknown so that the operator can repeat the decisions.  The same holds for most damaged
 * files.  A damaged file of tokens or grants, or of one account, instead grants nothing.  A missing
 * row of the store or section of a configuration file counts as removed only if both stores have
 * the same history (later->is_related).
 *
 * Invariants:
 *   - The replaced node's decisions are not changed, so the merge can be repeated.
 *   - Only a child process opens the replaced store, because damage can crash or hang its reader.
 *     If that fails, the file "decisions" (node/decision/file.h) supplies the rows.
 *   - A log is only extended: entries from a forked or different history are not imported.
 */
#include "tools/command/backup/later.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/via.h"
#include "node/ask/standalone.h"
#include "node/decision/file.h"
#include "node/decision/merge.h"
#include "node/decision/snapshot.h"
#include "node/file.h"
#include "node/home/columns.h"
#include "node/home/config_file.h"
#include "node/home/config_value.h"
#include "node/home/datadir.h"
#include "node/home/jsonfile.h"
#include "node/home/state.h"
#include "node/home/tokens.h"
#include "tools/command/backup/later_logs.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/tree.h"

/* --- files ------------------------------------------------------------------------------------ */

/* Sandboxed services write some of these files, so they are accessed through tree.h. */

static int merge_tokens(struct tools_later *later)
{
	struct node_token *other = NULL, *own = NULL;
	size_t other_count = 0, count = 0;
	const char *outcome = "stays revoked";
	int r = 0;

	if (node_tokens_read(later->replaced, &other, &other_count, NULL) != 0)
		outcome = "is revoked, because the replaced file is damaged; replace it with "
			  "'fedcat token make'";
	(void)node_tokens_read(later->dir, &own, &count, NULL); /* else none is valid */
	for (size_t i = 0; r == 0 && i < count; i++) {
		size_t k = 0;

		while (k < other_count &&
		       memcmp(&other[k].hash, &own[i].hash, sizeof own->hash) != 0)
			k++;
		if (k == other_count &&
		    (r = node_tokens_remove(later->dir, own[i].name, NULL)) == 0)
			r = catalog_buffer_print(&later->kept, "Token \"%s\" %s.\n", own[i].name,
						 outcome);
	}
	free(other);
	free(own);
	return r;
}

/* --- JSON files ------------------------------------------------------------------------------ */

/* Returns NULL unless the file has an object. */
static struct catalog_value *read_object(const char *dir, const char *name)
{
	struct catalog_value *value = NULL;
	struct catalog_buffer text = {0};

	if (tools_tree_read(dir, name, &text) == 0)
		(void)node_jsonfile_parse(catalog_buffer_span(&text), &value); /* or NULL */
	catalog_buffer_close(&text);
	return value;
}

static int write_object(const char *dir, const char *name, const struct catalog_value *value)
{
	struct catalog_buffer text = {0};
	int r = value != NULL ? catalog_json_write(value, CATALOG_JSON_COMPACT, &text) : -ENOMEM;

	if (r == 0)
		r = tools_tree_write(dir, name, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	return r;
}

static bool agree(const struct catalog_value *a, const struct catalog_value *b, const char *key)
{
	return catalog_values_match(catalog_value_get(a, key), catalog_value_get(b, key));
}

/* Keep only the entries that both files have.  A damaged file has none. */
static int merge_grants(struct tools_later *later, const char *name)
{
	struct catalog_value *own = read_object(later->dir, name);
	struct catalog_value *other = read_object(later->replaced, name);
	size_t count = catalog_value_count(own);
	int r = 0;

	for (size_t i = count; i-- > 0;) {
		const char *key;

		(void)catalog_value_at(own, i, &key);
		if (!agree(own, other, key))
			catalog_value_free(catalog_value_take(own, key));
	}
	if (catalog_value_count(own) < count && (r = write_object(later->dir, name, own)) == 0)
		r = catalog_buffer_print(&later->kept,
					 "Approvals in %s that stay cancelled: %zu.\n", name,
					 count - catalog_value_count(own));
	catalog_value_free(own);
	catalog_value_free(other);
	return r;
}

/* Removed entries stay removed, and the others have their later version. */
static int merge_register(struct tools_later *later, const char *name)
{
	struct catalog_value *own = read_object(later->dir, name);
	struct catalog_value *other = read_object(later->replaced, name);
	int r = other != NULL ? 0 : -EBADMSG;

	for (size_t i = 0; r == 0 && i < catalog_value_count(own); i++) {
		const char *key;
		const struct catalog_value *entry = catalog_value_at(own, i, &key),
					   *same = catalog_value_get(other, key);

		if (same != NULL && catalog_value_get_count(entry, "changed") >
					    catalog_value_get_count(same, "changed"))
			catalog_map_put(&r, other, key, catalog_value_clone(entry));
	}
	if (r == 0 && (own == NULL || !catalog_value_equal(own, other)) &&
	    (r = write_object(later->dir, name, other)) == 0)
		r = catalog_buffer_print(&later->kept,
					 "The register of members keeps its later changes.\n");
	catalog_value_free(own);
	catalog_value_free(other);
	return r;
}

static int rank(const struct catalog_value *account)
{
	const char *role = catalog_value_get_text(account, "role");

	return strcmp(role, "admin") == 0 ? 2 : strcmp(role, "approver") == 0;
}

static bool lacks_requests(const struct catalog_value *account)
{
	return catalog_value_get(account, "requests") != NULL &&
	       !catalog_value_get_bool(account, "requests");
}

/* As editor_store_decides_requests(), for an account's file. */
static bool decides_requests(const struct catalog_value *account)
{
	return !lacks_requests(account) &&
	       (rank(account) > 0 || catalog_value_get_bool(account, "decides_requests"));
}

/* The replaced node may itself come from an older backup. */
static bool is_older(const struct catalog_value *a, const struct catalog_value *b)
{
	const char *key = !agree(a, b, "handle")     ? "created"
			  : !agree(a, b, "revision") ? "revision"
						     : "signed_in";

	return catalog_value_get_count(a, key) < catalog_value_get_count(b, key);
}

/* An account has the later credentials and sessions, and the lesser rights. */
static int merge_account(struct tools_later *later, const char *folder, const char *name)
{
	struct catalog_value *own = read_object(later->dir, name), *merged = NULL;
	struct catalog_value *other = read_object(later->replaced, name);
	const char *outcome = NULL;
	int r = 0;

	if (tools_tree_check_absent(later->replaced, NULL, name, NULL) == 0) {
		outcome = "stays removed";
		r = tools_tree_unlink(later->dir, name);
	} else if (catalog_value_get(other, "name") == NULL) {
		outcome = "is removed, because the replaced file is damaged; add it again with "
			  "'fedcat editor invite'";
		r = tools_tree_unlink(later->dir, name);
	} else if (own != NULL && !catalog_value_equal(own, other)) {
		merged = catalog_value_clone(is_older(other, own) ? own : other);
		catalog_map_text(
			&merged, "role",
			catalog_value_get_text(rank(other) < rank(own) ? other : own, "role"));
		if (lacks_requests(own) || lacks_requests(other))
			catalog_map_bool(&merged, "requests", false);
		if (rank(merged) == 0 && decides_requests(own) && decides_requests(other))
			catalog_map_bool(&merged, "decides_requests", true);
		else if (merged != NULL)
			catalog_value_free(catalog_value_take(merged, "decides_requests"));
		if (!agree(own, merged, "role"))
			outcome = "keeps its lower role and later credentials";
		else if (lacks_requests(own) != lacks_requests(other))
			outcome = "cannot read requests, and keeps its later credentials";
		else if (agree(own, other, "role") &&
			 decides_requests(own) != decides_requests(other))
			outcome = "cannot decide requests, and keeps its later credentials";
		else if (!agree(own, merged, "password") || !agree(own, merged, "passkeys") ||
			 !agree(own, merged, "invitation"))
			outcome = "keeps its later credentials";
		r = write_object(later->dir, name, merged);
	}
	if (r == 0 && outcome != NULL)
		r = catalog_buffer_print(&later->kept, "Account \"%s\" in %s %s.\n",
					 catalog_value_get_text(own, "name"), folder, outcome);
	catalog_value_free(merged);
	catalog_value_free(own);
	catalog_value_free(other);
	return r;
}

/* The caller frees *ret_found in any case. */
static int find_accounts(const char *dir, const char *folder, glob_t *ret_found)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(dir, folder, path, NULL);

	return r == 0 && tools_tree_find(path, "/*", ret_found) == GLOB_NOSPACE ? -ENOMEM : r;
}

/* An empty folder counts as lost, unless its last account was removed. */
static int merge_accounts(struct tools_later *later, const char *folder)
{
	char mark[NODE_DATADIR_PATH_BYTES];
	glob_t own = {0}, other = {0};
	int r = find_accounts(later->dir, folder, &own);

	if (r == 0)
		r = find_accounts(later->replaced, folder, &other);
	if (r == 0)
		r = node_datadir_path(folder, NODE_STATE_EMPTIED, mark, NULL);
	if (r == 0 && own.gl_pathc > 0 && other.gl_pathc == 0 &&
	    tools_tree_check_absent(later->replaced, NULL, mark, NULL) == 0)
		r = -EBADMSG;
	for (size_t i = 0; r == 0 && i < own.gl_pathc; i++)
		r = merge_account(later, folder, own.gl_pathv[i] + strlen(later->dir) + 1);
	globfree(&other);
	other = (glob_t){0};
	if (r == 0 && own.gl_pathc > 0 && (r = find_accounts(later->dir, folder, &other)) == 0 &&
	    other.gl_pathc == 0)
		r = tools_tree_write(later->dir, mark, (struct catalog_span){0});
	globfree(&other);
	globfree(&own);
	return r;
}

/* --- columns --------------------------------------------------------------------------------- */

static bool withholds(const char *map)
{
	const char *target = strrchr(map, '=');

	return target != NULL && (strcmp(target, "=omit") == 0 || strcmp(target, "=none") == 0 ||
				  strcmp(target, "=visibility") == 0);
}

/* The mapping that applies to the same column, which is the last one; "" if there is none. */
static const char *find_map(const struct node_columns *columns, const char *map)
{
	for (size_t i = columns->count; i-- > 0;)
		if (strncmp(columns->maps[i], map, (size_t)(strrchr(map, '=') + 1 - map)) == 0)
			return columns->maps[i];
	return "";
}

/* Any later mapping may restrict, for example by supplying the access rights. */
static int merge_columns(struct tools_later *later, const char *name)
{
	struct node_columns own = {0}, other = {0};
	struct catalog_buffer text = {0};
	size_t before = later->kept.len;
	int r = node_columns_open(later->replaced, 0, &other, NULL) == 0
			? node_columns_open(later->dir, 0, &own, NULL)
			: -EBADMSG;

	for (size_t i = 0; r == 0 && i < own.count; i++)
		r = catalog_buffer_print(&text, "%s\n", own.maps[i]);
	for (size_t i = 0; r == 0 && i < other.count; i++) {
		const char *map = other.maps[i], *old = find_map(&own, map);

		if (find_map(&other, map) != map || strcmp(old, map) == 0 ||
		    (withholds(old) && !withholds(map)))
			continue;
		r = catalog_buffer_print(&text, "%s\n", map);
		if (r == 0)
			r = catalog_buffer_print(&later->kept, "The mapping \"%s\" stays.\n", map);
	}
	if (r == 0 && later->kept.len > before)
		r = tools_tree_write(later->dir, name, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	node_columns_close(&own);
	node_columns_close(&other);
	return r;
}

/* --- configuration files --------------------------------------------------------------------- */

struct config {
	struct catalog_buffer text;
	size_t head_len; /* of the text before the first section */
	/* A map from headers to lists of {[key], [value], text}, one for each header or setting.
	 * The text is its line and the comments that follow. */
	struct catalog_value *sections;
	bool needs_two_people;
};

/* The length of a line together with the comments and empty lines after it. */
static size_t commented_len(const char *line)
{
	size_t len = 0;

	do {
		len += strcspn(line + len, "\n");
		len += line[len] != '\0';
	} while (line[len] != '\0' &&
		 strchr("#\n", line[len + strspn(line + len, " \t\r")]) != NULL);
	return len;
}

static int parse_config(struct node_config_file *file, struct config *config)
{
	const char *text = (const char *)config->text.bytes;
	int r;

	while ((r = node_config_file_next(file, NULL)) == 1) {
		struct catalog_value *lines, *line;
		size_t at;

		r = 0;
		if (file->section == NULL) {
			if (strcmp(file->key, "two-people") == 0 &&
			    node_config_value_yes(file->value, &config->needs_two_people, NULL) !=
				    0)
				return -EBADMSG;
			continue;
		}
		at = (size_t)((file->key != NULL ? file->key : file->section) -
			      (const char *)file->text.bytes);
		while (at > 0 && text[at - 1] != '\n')
			at--;
		if (at < config->head_len)
			config->head_len = at;
		lines = catalog_value_take(config->sections, file->section);
		if (lines == NULL)
			lines = catalog_value_new_list();
		line = catalog_map_of(
			"text", catalog_value_new_string_n(text + at, commented_len(text + at)));
		catalog_map_optional(&line, "key", file->key);
		catalog_map_optional(&line, "value", file->value);
		catalog_map_push(&r, lines, line);
		catalog_map_put(&r, config->sections, file->section, lines);
		if (r != 0)
			return r;
	}
	return r == 0 ? 0 : -EBADMSG;
}

/* A missing file is empty.  The caller closes *ret_config in any case. */
static int open_config(const char *dir, const char *name, struct config *ret_config)
{
	struct node_config_file file = {0};
	struct catalog_buffer *text = &ret_config->text;
	int r = node_datadir_path(dir, name, file.path, NULL);

	if (r == 0) /* the node's own file may be the operator's symbolic link */
		r = strchr(name, '/') == NULL
			    ? node_datadir_read(file.path, TOOLS_TREE_READ_MAX, text, NULL)
			    : tools_tree_read(dir, name, text);
	if (r != 0 && r != -ENOENT)
		return -EBADMSG;
	ret_config->head_len = text->len;
	ret_config->sections = catalog_value_new_map();
	if (ret_config->sections == NULL || catalog_buffer_append(text, "", 1) != 0)
		return -ENOMEM;
	if (strlen((const char *)text->bytes) != ret_config->head_len)
		return -EBADMSG;
	r = catalog_buffer_append(&file.text, text->bytes, text->len);
	file.rest = (char *)file.text.bytes;
	if (r == 0)
		r = parse_config(&file, ret_config);
	catalog_buffer_close(&file.text);
	return r;
}

static const char *text_at(const struct catalog_value *list, size_t i, const char *part)
{
	return catalog_value_get_text(catalog_value_at(list, i, NULL), part);
}

/* Keep the later version of a mapping file that the restore has replaced. */
static int keep_mapping(struct tools_later *later, const char *name)
{
	struct catalog_buffer own = {0}, other = {0};
	char *dir = realpath(later->dir, NULL);
	int r = 0;

	if (dir != NULL && strncmp(name, dir, strlen(dir)) == 0 && name[strlen(dir)] == '/')
		name += strlen(dir) + 1;
	while (strncmp(name, "./", 2) == 0)
		name += 2;
	if (tools_tree_read(later->replaced, name, &other) == 0 && other.len > 0 &&
	    tools_tree_read(later->dir, name, &own) == 0 &&
	    (own.len != other.len || memcmp(own.bytes, other.bytes, own.len) != 0) &&
	    (r = tools_tree_write(later->dir, name, catalog_buffer_span(&other))) == 0)
		r = catalog_buffer_print(&later->kept,
					 "The mapping file %s keeps its later version.\n", name);
	catalog_buffer_close(&own);
	catalog_buffer_close(&other);
	free(dir);
	return r;
}

static int append_lines(struct catalog_buffer *text, const char *lines)
{
	bool is_open = text->len > 0 && text->bytes[text->len - 1] != '\n';

	return catalog_buffer_print(text, "%s%s", is_open ? "\n" : "", lines);
}

/* Append as comments the lines of a file that the merged text lacks. */
static int append_unused(struct catalog_buffer *text, const struct config *config,
			 const char *title)
{
	const char *line = (const char *)config->text.bytes;
	int r = 0;

	for (size_t len = 0; r == 0 && *line != '\0'; line += len) {
		len = strcspn(line, "\n");
		len += line[len] != '\0';
		if (text->len > 0 && memmem(text->bytes, text->len, line, len) != NULL)
			continue;
		r = append_lines(text, title);
		if (r == 0)
			r = catalog_buffer_print(text, "%s%.*s", line[0] == '#' ? "" : "# ",
						 (int)len, line);
		title = "";
	}
	return r;
}

/* Append the later form of a section, with the columns that the backup's omits. */
static int merge_section(struct tools_later *later, const char *header,
			 const struct catalog_value *own, const struct catalog_value *other,
			 struct catalog_buffer *text)
{
	int r = 0;

	if (other == NULL && later->is_related)
		return catalog_buffer_print(&later->kept, "Section [%s] stays removed.\n", header);
	if (other == NULL)
		other = own;
	for (size_t i = 0; r == 0 && i < catalog_value_count(other); i++) {
		r = append_lines(text, text_at(other, i, "text"));
		if (r == 0 && strcmp(text_at(other, i, "key"), "mapping") == 0)
			r = keep_mapping(later, text_at(other, i, "value"));
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(own); i++) {
		const char *key = text_at(own, i, "key"), *value = text_at(own, i, "value");

		if ((strcmp(key, "map") == 0 && withholds(value) &&
		     catalog_values_find(other, "value", value) == NULL) ||
		    (strcmp(key, "mapping") == 0 && catalog_values_find(other, "key", key) == NULL))
			r = append_lines(text, text_at(own, i, "text"));
	}
	if (r == 0 && (own == NULL || !catalog_value_equal(own, other)))
		r = catalog_buffer_print(&later->kept, "Section [%s] keeps its later settings.\n",
					 header);
	return r;
}

static int merge_config(struct tools_later *later, const char *name)
{
	struct config own = {0}, other = {0};
	struct catalog_buffer text = {0};
	size_t before = later->kept.len;
	int r = open_config(later->replaced, name, &other);

	if (r == 0)
		r = open_config(later->dir, name, &own);
	if (r == 0)
		r = catalog_buffer_append(&text, own.text.bytes, own.head_len);
	if (r == 0 && other.needs_two_people && !own.needs_two_people &&
	    (r = catalog_buffer_print(&text, "\ntwo-people = yes\n")) == 0)
		r = catalog_buffer_print(&later->kept, "The two-people rule in %s stays on.\n",
					 name);
	for (size_t i = 0; r == 0 && i < catalog_value_count(own.sections); i++) {
		const char *header;
		const struct catalog_value *lines = catalog_value_at(own.sections, i, &header);

		r = merge_section(later, header, lines, catalog_value_get(other.sections, header),
				  &text);
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(other.sections); i++) {
		const char *header;
		const struct catalog_value *lines = catalog_value_at(other.sections, i, &header);

		if (catalog_value_get(own.sections, header) == NULL) /* it was added later */
			r = merge_section(later, header, NULL, lines, &text);
	}
	if (r == 0)
		r = append_unused(&text, &own, "\n# Unused lines of the backup:\n");
	if (r == 0)
		r = append_unused(&text, &other, "\n# Unused lines of the replaced file:\n");
	if (r == 0 && later->kept.len > before)
		r = tools_tree_write(later->dir, name, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	catalog_buffer_close(&own.text);
	catalog_buffer_close(&other.text);
	catalog_value_free(own.sections);
	catalog_value_free(other.sections);
	return r;
}

/* The file only has times, notes or a request, so the backup's copy will do after a failure. */
static int keep_latest(const struct tools_later *later, const char *name)
{
	struct catalog_buffer text = {0};

	if (tools_tree_read(later->replaced, name, &text) == 0)
		(void)tools_tree_write(later->dir, name, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	return 0;
}

/* Merge the replaced node's path `name` into the restored node.  Returns 0, -EBADMSG if it is
 * damaged or unreadable, -ENOMEM, or an error of writing. */
static int merge_path(struct tools_later *later, enum node_state_format format, const char *name)
{
	switch (format) {
	case NODE_STATE_CONFIG: return merge_config(later, name);
	case NODE_STATE_COLUMNS: return merge_columns(later, name);
	case NODE_STATE_TOKENS: return merge_tokens(later);
	case NODE_STATE_ACCOUNTS: return merge_accounts(later, name);
	case NODE_STATE_REGISTER: return merge_register(later, name);
	case NODE_STATE_MARKER: return tools_tree_write(later->dir, name, (struct catalog_span){0});
	case NODE_STATE_ENROLMENT:
	case NODE_STATE_LATEST: return keep_latest(later, name);
	default:
		assert(format == NODE_STATE_GRANTS || format == NODE_STATE_HEADERS);
		return merge_grants(later, name);
	}
}

/* --- all decisions ---------------------------------------------------------------------------- */

bool tools_later_is_same(const char *replaced, const struct tools_keys *keys)
{
	char path[NODE_DATADIR_PATH_BYTES];
	const struct catalog_member *member = NULL;
	struct catalog_charter *charter = NULL;
	struct node_error ignored;
	bool is_same = node_datadir_charter(replaced, &charter, &ignored) != 0 ||
		       catalog_hash_equal(catalog_charter_federation(charter),
					  catalog_charter_federation(keys->charter));

	if (is_same && keys->member != NULL &&
	    node_datadir_path(replaced, NODE_DATADIR_KEY, path, NULL) == 0 &&
	    node_datadir_whose_at(path, charter != NULL ? charter : keys->charter, &member,
				  &ignored) == 0)
		is_same = strcmp(member->name, keys->member->name) == 0;
	catalog_charter_free(charter);
	return is_same;
}

static bool send_snapshot(const char *dir, const struct catalog_charter *charter, FILE *out)
{
	struct catalog_buffer bytes = {0};
	struct node_snapshot snapshot;
	struct catalog_store *store;
	struct node_error ignored;

	return node_datadir_store_shared(dir, &store, &ignored) == 0 &&
	       node_snapshot_take(store, charter, true, &snapshot) == 0 &&
	       node_snapshot_encode(&snapshot, &bytes) == 0 &&
	       fwrite(bytes.bytes, bytes.len, 1, out) == 1 && fflush(out) == 0;
}

/* A damaged store can crash its reader, so a child process reads it: first its snapshot, and then,
 * given that, its logs.  Appends the child's output, and returns -EBADMSG if the child failed. */
static int read_store(const struct tools_later *later, struct catalog_charter *charter,
		      const struct node_snapshot *full, struct catalog_buffer *output)
{
	int ends[2], status = 1, r;
	pid_t child;

	if (pipe(ends) != 0)
		return -errno;
	child = fork();
	r = child < 0 ? -errno : 0;
	(void)close(ends[child == 0 ? 0 : 1]); /* unused */
	if (child == 0) {
		FILE *out = fdopen(ends[1], "w");

		/* The parent reports the damage.  No store may get this descriptor. */
		if (out == NULL || freopen("/dev/null", "w", stderr) == NULL)
			_exit(1);
		alarm(TOOLS_LATER_LOGS_SECONDS_MAX);
		_exit(full == NULL ? !send_snapshot(later->replaced, charter, out)
				   : !tools_later_logs_import(later, charter, full, out));
	}
	if (r == 0)
		r = node_file_read_all(ends[0], SIZE_MAX, output);
	(void)close(ends[0]); /* only read */
	if (child > 0)
		(void)waitpid(child, &status, 0); /* or status stays 1 */
	return r == 0 && status != 0 ? -EBADMSG : r;
}

static int apply(struct tools_later *later, struct catalog_store *store,
		 struct node_decision_merge merge)
{
	int r = catalog_store_write(store, node_decision_merge, &merge);

	if (r == 0 && (merge.is_related || merge.is_rebuild))
		later->is_related = true;
	if (r == 0 && merge.kept.len > 0)
		r = catalog_buffer_append(&later->kept, merge.kept.bytes, merge.kept.len);
	catalog_buffer_close(&merge.kept);
	return r;
}

static int keep_store(struct tools_later *later, struct catalog_charter *charter,
		      struct node_error *error)
{
	struct node_snapshot full = {0}, file;
	struct node_decision_merge merge = {.charter = charter, .other = &full, .is_full = true};
	struct catalog_store *store = NULL;
	bool has_file = node_decision_file_read(later->replaced, charter, &file) == 0;
	struct catalog_buffer bytes = {0};
	int r = read_store(later, charter, NULL, &bytes);

	if (r == 0)
		r = node_snapshot_decode(catalog_buffer_span(&bytes), &full);
	catalog_buffer_close(&bytes);
	later->has_store = r == 0;
	if (r == -EBADMSG)
		r = 0;
	if (r != 0 || !(later->has_store || has_file))
		goto out;
	/* A key backup has no decisions. */
	merge.is_rebuild = tools_tree_check_absent(later->dir, NULL, NODE_DATADIR_STORE, NULL) == 0;
	r = node_datadir_store(later->dir, &store, error);
	if (r == 0)
		r = node_decision_file_rebuild(later->dir, store, charter, error);
	if (r == 0 && later->has_store && (r = apply(later, store, merge)) == -EIO) {
		later->has_store = false; /* one of its rows is damaged */
		r = 0;
	}
	merge.other = &file;
	merge.is_full = false;
	if (r == 0 && has_file &&
	    (!later->has_store || file.version.serial > full.version.serial ||
	     file.version.history != full.version.history))
		r = apply(later, store, merge);
	if (r == 0)
		r = node_datadir_amended(later->dir, store, charter, error);
	if (r == 0)
		r = node_decision_file_save(later->dir, store, charter);
	/* An earlier release's index accepts no entries.  The import reports missing ones. */
	if (r == 0)
		(void)node_standalone_renew_index(later->dir, store, charter, NULL);
out:
	if (r == 0 && !later->is_related)
		r = catalog_buffer_print(&later->unknown, NODE_DATADIR_STORE "\n");
	catalog_store_close(store);
	/* After the decisions, which say what a key rotation keeps.  A hosted member's store may
	 * have unsent batches, so only its host supplies entries. */
	if (r == 0 && !node_via_is_hosted(later->dir) && !node_via_is_hosted(later->replaced)) {
		r = read_store(later, charter, &full, &later->kept);
		later->has_entries = r == 0;
		if (r == -EBADMSG)
			r = 0;
	}
	catalog_buffer_close(&full.rows);
	catalog_buffer_close(&file.rows);
	return r;
}

/* Whether dir has the parent directory of name, followed by suffix. */
static bool has_parent(const char *dir, const char *name, const char *suffix)
{
	char path[NODE_DATADIR_PATH_BYTES];

	(void)snprintf(path, sizeof path, "%.*s%s", (int)(strrchr(name, '/') - name), name, suffix);
	return tools_tree_check_absent(dir, NULL, path, NULL) != 0;
}

/* The charter has the later admissions, so a hosted member needs its later requests too.  They
 * apply only with the later accounts: the backup's may be those of another institution. */
static bool is_followed(const struct tools_later *later, const char *name)
{
	return has_parent(later->dir, name, "") && has_parent(later->replaced, name, "/accounts");
}

static int keep_files(struct tools_later *later, const struct node_state *state)
{
	bool is_optional = state->format == NODE_STATE_MARKER || state->format == NODE_STATE_LATEST;
	bool is_enrolment = state->format == NODE_STATE_ENROLMENT;
	glob_t restored = {0}, replaced = {0};
	int r = tools_copy_find(later->dir, state, &restored);

	if (r == 0)
		r = tools_copy_find(later->replaced, state, &replaced);
	for (size_t i = 0; r == 0 && !is_optional && i < restored.gl_pathc; i++) {
		const char *name = restored.gl_pathv[i] + strlen(later->dir) + 1;

		if (tools_tree_check_absent(later->replaced, NULL, name, NULL) != 0)
			continue;
		/* Ending an offer of hosting deletes the folder of accounts, but not its parent. */
		if (is_enrolment)
			r = is_followed(later, name) ? tools_tree_unlink(later->dir, name) : 0;
		else if (state->format != NODE_STATE_ACCOUNTS ||
			 (state->flags & NODE_STATE_HOSTED) == 0 ||
			 !has_parent(later->replaced, name, ""))
			r = catalog_buffer_print(&later->unknown, "%s\n", name);
		else if ((r = tools_tree_remove(later->dir, name, &(struct node_error){0})) == 0)
			r = catalog_buffer_print(&later->kept, "The accounts in %s stay removed.\n",
						 name);
	}
	for (size_t i = 0; r == 0 && i < replaced.gl_pathc; i++) {
		const char *name = replaced.gl_pathv[i] + strlen(later->replaced) + 1;

		if (!is_enrolment || is_followed(later, name))
			r = merge_path(later, state->format, name);
		if (r == -EBADMSG)
			r = catalog_buffer_print(&later->unknown, "%s\n", name);
	}
	globfree(&restored);
	globfree(&replaced);
	return r;
}

int tools_later_keep(struct tools_later *later, struct catalog_charter *charter,
		     struct node_error *ret_error)
{
	const char *name = NODE_DATADIR_STORE;
	int r = keep_store(later, charter, ret_error);

	for (const struct node_state *state = node_state_table; r == 0 && state->pattern != NULL;
	     state++) {
		name = state->pattern;
		if (state->class == NODE_STATE_DECISION && state->format != NODE_STATE_STORE &&
		    state->format != NODE_STATE_STORE_COPY)
			r = keep_files(later, state);
	}
	return r == 0 ? 0
		      : node_error_set(ret_error, r,
				       "cannot keep the later restrictions in %s: %s; repeat the "
				       "restore, or add --exact to discard them",
				       name, node_error_words(r));
}

void tools_later_keep_mailed(const char *dir, const char *replaced)
{
	(void)keep_files(&(struct tools_later){.dir = dir, .replaced = replaced},
			 &(struct node_state){.pattern = "editor/mailed-*",
					      .format = NODE_STATE_LATEST}); /* or it is */
}

static bool lacks_last_line(const char *backup, const char *dir, const char *name)
{
	struct catalog_buffer saved = {0}, own = {0};
	int r = tools_tree_read(dir, name, &own);
	bool lacks = false;

	if ((r == 0 || r == -ENOENT) && tools_tree_read(backup, name, &saved) == 0 &&
	    saved.len > 0) {
		const uint8_t *end = memrchr(saved.bytes, '\n', saved.len - 1);
		size_t start = end != NULL ? (size_t)(end - saved.bytes) + 1 : 0;

		lacks = own.len == 0 ||
			memmem(own.bytes, own.len, saved.bytes + start, saved.len - start) == NULL;
	}
	catalog_buffer_close(&saved);
	catalog_buffer_close(&own);
	return lacks;
}

bool tools_later_is_backup_newer(const char *backup, const char *dir)
{
	glob_t logs = {0};
	bool is_newer = false;

	if (tools_tree_check_absent(dir, NULL, "editor", NULL) == 0)
		return false;                                        /* it is lost, not older */
	(void)tools_tree_find(backup, "/editor/audit.jsonl", &logs); /* or there is none */
	(void)tools_tree_find(backup, "/editor/hosted/*/audit.jsonl", &logs);
	for (size_t i = 0; !is_newer && i < logs.gl_pathc; i++)
		is_newer = lacks_last_line(backup, dir, logs.gl_pathv[i] + strlen(backup) + 1);
	globfree(&logs);
	return is_newer;
}
