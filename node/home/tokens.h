/* node/home/tokens.h - the file `tokens` in the node directory, which authorises writes over HTTP
 * (docs/reference/write-api.md). `fedcat token` writes it, and fedcatd reads it for every write
 * request.
 *
 * A token has 256 random bits. The file stores only its hash, so reading the file does not allow
 * writing.
 *
 * Threads  any.
 * Limits   NODE_TOKENS_MAX tokens.
 */
#ifndef NODE_HOME_TOKENS_H
#define NODE_HOME_TOKENS_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/error.h"

#define NODE_TOKENS_MAX            256
#define NODE_TOKENS_NAME_BYTES_MAX 40
#define NODE_TOKENS_TEXT_BYTES     51 /* "fedcat_", 43 letters, digits, - and _, and the NUL */

/* Permission bits of a token. */
enum node_tokens_may {
	NODE_TOKENS_PUT = 1,
	NODE_TOKENS_WITHDRAW = 2,
	NODE_TOKENS_PREVIEW = 4, /* only dry runs */
};

struct node_token {
	char name[NODE_TOKENS_NAME_BYTES_MAX + 1]; /* label: letters, digits, -, _ and . */
	char prefix[CATALOG_PREFIX_BYTES_MAX + 1]; /* required id prefix; "": any */
	unsigned may;
	int64_t made_s, expires_s; /* seconds since 1970 */
	struct catalog_hash hash;
};

/* Generate a token and its hash. */
void node_tokens_make(char ret_text[NODE_TOKENS_TEXT_BYTES], struct catalog_hash *ret_hash);

/* Read all tokens of the node in dir; the caller frees *ret_list with free().  A missing file gives
 * an empty list.
 * Returns 0, -EBADMSG if the file is damaged, -ENOMEM, or as node_datadir_read(). */
int node_tokens_read(const char *dir, struct node_token **ret_list, size_t *ret_count,
		     struct node_error *ret_error);

/* Add a token.  Returns 0, -EEXIST if the name is in use, -EINVAL if it is invalid, -ENOSPC if
 * there are too many, or as node_tokens_read() and node_datadir_write(). */
int node_tokens_add(const char *dir, const struct node_token *token, struct node_error *ret_error);

/* Remove a token.  Returns 0, -ENOENT, or a read or write error as above. */
int node_tokens_remove(const char *dir, const char *name, struct node_error *ret_error);

/* Find the token in the list that has this text; NULL if there is none. */
const struct node_token *node_tokens_find(const struct node_token *list, size_t count,
					  const char *text);

#endif
