/* node/http/ckan/query.h - parses the q and fq parameters of package_search, a subset of Lucene's
 * syntax (docs/reference/ckan.md). A space means AND, and OR binds more tightly.
 *
 * Pure functions. The tree has internal pointers and must not be copied.
 */
#ifndef NODE_HTTP_CKAN_QUERY_H
#define NODE_HTTP_CKAN_QUERY_H

#include <stdbool.h>
#include <stdint.h>

#include "node/error.h"

#define NODE_CKAN_QUERY_BYTES_MAX 8000
#define NODE_CKAN_QUERY_NODES_MAX 512
#define NODE_CKAN_QUERY_DEPTH_MAX 16
#define NODE_CKAN_QUERY_NO_NODE   UINT16_MAX

enum node_ckan_query_kind {
	NODE_CKAN_QUERY_ALL, /* *:* or nothing */
	NODE_CKAN_QUERY_ANY, /* a field that says something */
	NODE_CKAN_QUERY_WORD,
	NODE_CKAN_QUERY_PHRASE, /* in quotes */
	NODE_CKAN_QUERY_PREFIX, /* a word with "*" or "?" in it; text is its first part without */
	NODE_CKAN_QUERY_RANGE,
	NODE_CKAN_QUERY_AND,
	NODE_CKAN_QUERY_OR,
	NODE_CKAN_QUERY_NOT, /* has one child */
};

struct node_ckan_query_node {
	enum node_ckan_query_kind kind;
	const char *field;             /* "": none */
	const char *text;              /* of a range: where it begins; "*": anywhere */
	const char *to;                /* of a range */
	const char *like;              /* of a prefix: the word with all its "*" and "?" */
	bool without_from, without_to; /* the ends of a range are none of it */
	uint16_t child, next;          /* first child; next of the same parent */
};

struct node_ckan_query {
	struct node_ckan_query_node nodes[NODE_CKAN_QUERY_NODES_MAX];
	uint16_t count, root;
	char text[2 * NODE_CKAN_QUERY_BYTES_MAX + 5 * NODE_CKAN_QUERY_NODES_MAX];
	char *at; /* free, in text */
};

/* Read a query.  Returns 0, -EINVAL with a sentence if it cannot be read, or is too long or too
 * deep. */
int node_ckan_query_read(const char *text, struct node_ckan_query *ret_query,
			 struct node_error *ret_error);

/* Whether people typed it: words, without fields and operators. */
bool node_ckan_query_is_plain(const char *text);

/* Whether a text is what a word with "*" and "?" in it stands for, whatever the case. */
bool node_ckan_query_is_like(const char *like, const char *text);

/* Whether a text is the one that a node says, or in its range. */
bool node_ckan_query_has_text(const struct node_ckan_query_node *node, const char *text);

/* Whether a number is the one that a word says, or in a range. */
bool node_ckan_query_has_number(const struct node_ckan_query_node *node, int64_t number);

#endif
