/* node/snippet.h - a few words of a description, around the first that a query looks for.
 *
 * Threads  one struct per thread.
 */
#ifndef NODE_SNIPPET_H
#define NODE_SNIPPET_H

#include "catalog/base/buffer.h"
#include "catalog/store/store.h"
#include "catalog/base/value.h"

#define NODE_SNIPPET_CHARACTERS_MAX 200        /* without the marks of what was left out */
#define NODE_SNIPPET_SEARCHED_MAX   (8 * 1024) /* bytes of a description that are looked through */

struct node_snippet;

/* Begin with the words of a query, "" for none.  The store is borrowed until the end: what makes
 * words of text is lent by it; NULL: it is made, which is dear.  The caller owns *ret_snippet.  Returns 0, -ENOMEM. */
int node_snippet_new(struct catalog_store *store, const char *query, struct node_snippet **ret_snippet);
void node_snippet_free(struct node_snippet *snippet); /* NULL is allowed */

/* The licences that listings named before, borrowed. */
struct catalog_licence_memory *node_snippet_licences(struct node_snippet *snippet);

/* Append one line out of description (a LANG map) and say in *ret_tag, borrowed from it, in which
 * language: the best for a reader of lang (may be NULL), else another one that has a word of the
 * query.  Returns 0, -ENOENT if there is no description, -ENOMEM. */
int node_snippet_of(struct node_snippet *snippet, const struct catalog_value *description,
		    const char *lang, struct catalog_buffer *ret_text, const char **ret_tag);

/* The same, but around a word of the query that title lacks, or else from the start.  A
 * title of NULL gives the result of node_snippet_of(). */
int node_snippet_beyond(struct node_snippet *snippet, const struct catalog_value *description,
			const char *title, const char *lang, struct catalog_buffer *ret_text,
			const char **ret_tag);

/* Find the column that best matches the words of the query which the title lacks.  The caller owns
 * *ret_column, {name, [table], [description]}.  Returns 0, -ENOENT if none matches, -ENOMEM. */
int node_snippet_column(struct node_snippet *snippet, const struct catalog_value *listing,
			const char *lang, struct catalog_value **ret_column);

/* The set of the query's words that are in neither text, read in the last listing's language. */
uint64_t node_snippet_unseen(struct node_snippet *snippet, const char *title, const char *line);

/* The keyword with the most words of such a set, borrowed from listing; NULL if none has one. */
const char *node_snippet_keyword(struct node_snippet *snippet, const struct catalog_value *listing,
				 uint64_t words);

/* False if node_snippet_column() would find nothing, judging by the listing's title alone. */
bool node_snippet_wants_column(struct node_snippet *snippet, const struct catalog_value *listing,
			       const char *lang);

#endif
