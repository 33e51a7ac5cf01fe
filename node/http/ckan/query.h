/* node/http/ckan/query.h - parses the q and fq parameters of package_search, a subset of Lucene's
 * syntax (docs/reference/ckan.md). A space means AND, and OR binds more tightly.
 *
 * Pure functions. The tree has internal pointers and must not be copied.
 */
#ifndef NODE_HTTP_CKAN_QUERY_H
#define NODE_HTTP_CKAN_QUERY_H

#include <stdint.h>

#include "node/error.h"

#define NODE_CKAN_QUERY_BYTES_MAX 8000
#define NODE_CKAN_QUERY_NODES_MAX 512
#define NODE_CKAN_QUERY_DEPTH_MAX 16
#define NODE_CKAN_QUERY_NO_NODE   UINT16_MAX

enum node_ckan_query_kind {
	NODE_CKAN_QUERY_ALL, /* *:* or nothing */
	NODE_CKAN_QUERY_ANY, /* a field with any value */
	NODE_CKAN_QUERY_WORD,
	NODE_CKAN_QUERY_PHRASE, /* in quotes */
	NODE_CKAN_QUERY_PREFIX, /* a word with "*" or "?"; text is its first literal part */
	NODE_CKAN_QUERY_RANGE,
	NODE_CKAN_QUERY_AND,
	NODE_CKAN_QUERY_OR,
	NODE_CKAN_QUERY_NOT, /* has one child */
};

struct node_ckan_query_node {
	enum node_ckan_query_kind kind;
	const char *field;             /* "": none */
	const char *text;              /* for a range: the lower bound; "*": unbounded */
	const char *to;                /* upper bound of a range */
	const char *like;              /* for a prefix: the whole wildcard pattern */
	bool without_from, without_to; /* the bound is exclusive */
	uint16_t child, next;          /* first child; next sibling */
};

struct node_ckan_query {
	struct node_ckan_query_node nodes[NODE_CKAN_QUERY_NODES_MAX];
	uint16_t count, root;
	char text[2 * NODE_CKAN_QUERY_BYTES_MAX + 5 * NODE_CKAN_QUERY_NODES_MAX];
	char *at; /* first free byte in text */
};

/* Parse a query.  Returns 0, -EINVAL with a message if it is malformed, too long or too deep. */
int node_ckan_query_read(const char *text, struct node_ckan_query *ret_query,
			 struct node_error *ret_error);

/* Return whether text has only words, without fields or operators. */
bool node_ckan_query_is_plain(const char *text);

/* Return whether text matches a pattern with "*" and "?", ignoring case. */
bool node_ckan_query_is_like(const char *like, const char *text);

/* Return whether text equals the node's value or is in its range. */
bool node_ckan_query_has_text(const struct node_ckan_query_node *node, const char *text);

/* Return whether number equals the node's value or is in its range. */
bool node_ckan_query_has_number(const struct node_ckan_query_node *node, int64_t number);

#endif
