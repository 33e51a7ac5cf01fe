#include "node/home/tokens.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/model/id.h"
#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "node/home/datadir.h"

#define MARK        "fedcat_" /* by which programs that look for lost secrets know one */
#define FILE_MAX    ((size_t)256 * 1024)
#define MAY_PUT     "put"
#define MAY_PREVIEW "preview"
#define MAY_REMOVE  "withdraw"

static_assert(sizeof MARK - 1 +
			      sodium_base64_ENCODED_LEN(32,
							sodium_base64_VARIANT_URLSAFE_NO_PADDING) ==
		      NODE_TOKENS_TEXT_BYTES,
	      "a token has room");

void node_tokens_make(char ret_text[NODE_TOKENS_TEXT_BYTES], struct catalog_hash *ret_hash)
{
	uint8_t secret[32];

	randombytes_buf(secret, sizeof secret);
	memcpy(ret_text, MARK, sizeof MARK);
	(void)sodium_bin2base64(ret_text + sizeof MARK - 1,
				NODE_TOKENS_TEXT_BYTES - sizeof MARK + 1, secret, sizeof secret,
				sodium_base64_VARIANT_URLSAFE_NO_PADDING); /* it fits */
	sodium_memzero(secret, sizeof secret);
	catalog_hash_of(ret_text, strlen(ret_text), ret_hash);
}

static bool is_name(const char *name)
{
	size_t len = strlen(name);

	return len > 0 && len <= NODE_TOKENS_NAME_BYTES_MAX && name[0] != '-' &&
	       strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.") ==
		       len;
}

/* --- the file --------------------------------------------------------------------------------- */

/* Returns whether it is a token as write_one() has it. */
static bool read_one(const struct catalog_value *from, struct node_token *ret_token)
{
	const struct catalog_value *may = catalog_value_get(from, "may");
	const char *name = catalog_value_get_text(from, "name"),
		   *prefix = catalog_value_get_text(from, "prefix");
	struct node_token token = {.made_s = catalog_value_get_int(from, "made", -1),
				   .expires_s = catalog_value_get_int(from, "expires", -1)};

	if (!is_name(name) || strlen(prefix) >= sizeof token.prefix || token.expires_s < 0 ||
	    catalog_hash_from_hex(catalog_value_get_text(from, "hash"), &token.hash) != 0)
		return false;
	memcpy(token.name, name, strlen(name) + 1);
	memcpy(token.prefix, prefix, strlen(prefix) + 1);
	for (size_t i = 0; i < catalog_value_count(may); i++) {
		const char *word = catalog_value_text(catalog_value_at(may, i, NULL));

		/* What a later version allows besides is nothing to this one. */
		if (word != NULL && strcmp(word, MAY_PUT) == 0)
			token.may |= NODE_TOKENS_PUT;
		else if (word != NULL && strcmp(word, MAY_REMOVE) == 0)
			token.may |= NODE_TOKENS_WITHDRAW;
		else if (word != NULL && strcmp(word, MAY_PREVIEW) == 0)
			token.may |= NODE_TOKENS_PREVIEW;
	}
	*ret_token = token;
	return true;
}

static int write_one(const struct node_token *token, struct catalog_value *list)
{
	struct catalog_value *may = catalog_value_new_list();
	struct catalog_value *fields;
	int r = may != NULL ? 0 : -ENOMEM;

	if (r == 0 && (token->may & NODE_TOKENS_PUT) != 0)
		r = catalog_value_append(may, catalog_value_new_string(MAY_PUT));
	if (r == 0 && (token->may & NODE_TOKENS_WITHDRAW) != 0)
		r = catalog_value_append(may, catalog_value_new_string(MAY_REMOVE));
	if (r == 0 && (token->may & NODE_TOKENS_PREVIEW) != 0)
		r = catalog_value_append(may, catalog_value_new_string(MAY_PREVIEW));
	if (r != 0) {
		catalog_value_free(may);
		return r;
	}
	fields = catalog_map_new();
	catalog_map_text(&fields, "name", token->name);
	catalog_map_text(&fields, "prefix", token->prefix);
	catalog_map_value(&fields, "may", may);
	catalog_map_count(&fields, "made", (uint64_t)token->made_s);
	catalog_map_count(&fields, "expires", (uint64_t)token->expires_s);
	catalog_map_hash(&fields, "hash", &token->hash);
	return catalog_map_append(&fields, list);
}

static int damaged(const char *path, struct node_error *error)
{
	return node_error_set(error, -EBADMSG,
			      "%s: the token file is damaged; delete it and create new tokens with "
			      "'fedcat token make'",
			      path);
}

static int take_apart(const char *path, struct catalog_span text, struct node_token **ret_list,
		      size_t *ret_count, struct node_error *error)
{
	struct catalog_value *value = NULL;
	struct node_token *list = NULL;
	size_t count;
	int r = catalog_json_read(text, &value, NULL);

	if (r == -ENOMEM)
		return node_error_set(error, r, "out of memory");
	count = catalog_value_count(value);
	if (r != 0 || catalog_value_type(value) != CATALOG_VALUE_LIST || count > NODE_TOKENS_MAX) {
		catalog_value_free(value);
		return damaged(path, error);
	}
	list = calloc(count + 1, sizeof *list); /* never of nothing */
	if (list == NULL) {
		catalog_value_free(value);
		return node_error_set(error, -ENOMEM, "out of memory");
	}
	for (size_t i = 0; r == 0 && i < count; i++)
		if (!read_one(catalog_value_at(value, i, NULL), &list[i]))
			r = damaged(path, error);
	catalog_value_free(value);
	if (r != 0) {
		free(list);
		return r;
	}
	*ret_list = list;
	*ret_count = count;
	return 0;
}

int node_tokens_read(const char *dir, struct node_token **ret_list, size_t *ret_count,
		     struct node_error *error)
{
	static const char none[] = "[]";
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	int r = node_datadir_path(dir, NODE_DATADIR_TOKENS, path, error);

	if (r != 0)
		return r;
	r = node_datadir_read(path, FILE_MAX, &bytes, error);
	if (r == -ENOENT)
		r = take_apart(path, (struct catalog_span){(const uint8_t *)none, sizeof none - 1},
			       ret_list, ret_count, error);
	else if (r == 0)
		r = take_apart(path, catalog_buffer_span(&bytes), ret_list, ret_count, error);
	catalog_buffer_close(&bytes);
	return r;
}

static int write_file(const char *dir, const struct node_token *list, size_t count,
		      struct node_error *error)
{
	struct catalog_value *value = catalog_value_new_list();
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	int r = value != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < count; i++)
		r = write_one(&list[i], value);
	if (r == 0)
		r = catalog_json_write(value, CATALOG_JSON_INDENTED, &text);
	if (r == 0)
		r = catalog_buffer_append(&text, "\n", 1);
	catalog_value_free(value);
	if (r != 0)
		(void)node_error_set(error, r, "out of memory");
	if (r == 0)
		r = node_datadir_path(dir, NODE_DATADIR_TOKENS, path, error);
	if (r == 0)
		r = node_datadir_write(path, catalog_buffer_span(&text), 0600, error);
	catalog_buffer_close(&text);
	return r;
}

/* --- changing it ------------------------------------------------------------------------------ */

/* Two commands at a time would undo each other's change, so they take turns: with the charter,
 * which every node has. */
static int open_turn(const char *dir, int *ret_fd, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int fd, r = node_datadir_path(dir, NODE_DATADIR_CHARTER, path, error);

	if (r != 0)
		return r;
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		r = -errno;
		return node_error_set(error, r, "%s: %s", path, node_error_words(r));
	}
	(void)flock(fd, LOCK_EX); /* a file system without locks has one user at a time */
	*ret_fd = fd;
	return 0;
}

static size_t place_of(const struct node_token *list, size_t count, const char *name)
{
	size_t i = 0;

	while (i < count && strcmp(list[i].name, name) != 0)
		i++;
	return i;
}

static int add(const char *dir, struct node_token *list, size_t count,
	       const struct node_token *token, struct node_error *error)
{
	if (place_of(list, count, token->name) < count)
		return node_error_set(
			error, -EEXIST,
			"token \"%s\" already exists; revoke it first, or choose another name",
			token->name);
	if (count == NODE_TOKENS_MAX)
		return node_error_set(error, -ENOSPC,
				      "too many tokens (limit %d); revoke unused tokens",
				      NODE_TOKENS_MAX);
	list[count] = *token; /* there is room for one more */
	return write_file(dir, list, count + 1, error);
}

int node_tokens_add(const char *dir, const struct node_token *token, struct node_error *error)
{
	struct node_token *list = NULL;
	size_t count = 0;
	int fd = -1, r;

	if (!is_name(token->name))
		return node_error_set(error, -EINVAL,
				      "\"%.60s\" is not a valid token name; use at most %d "
				      "letters, digits, dots, hyphens and underscores",
				      token->name, NODE_TOKENS_NAME_BYTES_MAX);
	if (token->prefix[0] != '\0' && catalog_id_check(token->prefix) != 0)
		return node_error_set(error, -EINVAL,
				      "\"%.100s\" is not a valid id prefix; it must not contain "
				      "white space or control characters",
				      token->prefix);
	r = open_turn(dir, &fd, error);
	if (r != 0)
		return r;
	r = node_tokens_read(dir, &list, &count, error);
	assert(r != 0 || list != NULL);
	if (r == 0)
		r = add(dir, list, count, token, error);
	free(list);
	(void)close(fd); /* which gives the turn back */
	return r;
}

int node_tokens_remove(const char *dir, const char *name, struct node_error *error)
{
	struct node_token *list = NULL;
	size_t count = 0, at;
	int fd = -1, r = open_turn(dir, &fd, error);

	if (r != 0)
		return r;
	r = node_tokens_read(dir, &list, &count, error);
	assert(r != 0 || list != NULL);
	at = r == 0 ? place_of(list, count, name) : 0;
	if (r == 0 && at == count)
		r = node_error_set(error, -ENOENT,
				   "token \"%.60s\" not found; list the tokens with 'fedcat token'",
				   name);
	if (r == 0) {
		memmove(&list[at], &list[at + 1], (count - at - 1) * sizeof *list);
		r = write_file(dir, list, count - 1, error);
	}
	free(list);
	(void)close(fd); /* as above */
	return r;
}

const struct node_token *node_tokens_find(const struct node_token *list, size_t count,
					  const char *text)
{
	const struct node_token *found = NULL;
	struct catalog_hash hash;

	catalog_hash_of(text, strlen(text), &hash);
	for (size_t i = 0; i < count; i++)
		if (sodium_memcmp(&hash, &list[i].hash, sizeof hash) == 0)
			found = &list[i];
	return found;
}
