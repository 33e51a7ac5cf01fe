/* node/answer/translations.h - translates a search, if the node has dictionaries.
 *
 * Translations enter the main list. A second list has only the matches of translations, and
 * replaces the main list with translate "only".
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef NODE_ANSWER_TRANSLATIONS_H
#define NODE_ANSWER_TRANSLATIONS_H

#include "catalog/base/map.h"
#include "catalog/search/query/index.h"
#include "catalog/search/translate/shared_table.h"
#include "catalog/search/translate/expand.h"
#include "node/answer/control.h"

#define NODE_TRANSLATIONS_HITS_MAX     100
#define NODE_TRANSLATIONS_HITS_DEFAULT 5
#define NODE_TRANSLATIONS_LEAST        0.5 /* of the best score */

/* So many postings cost a second search 20 ms or so; one that wants more is left out. */
#define NODE_TRANSLATIONS_POSTINGS_MAX UINT64_C(4000000)

struct node_translations {
	struct catalog_words_shared_table *shared_table;
	struct catalog_words_table *table; /* borrowed; NULL: there is none */
	struct catalog_query query;        /* the second one */
	bool is_wanted;                    /* after the first */
	const char *meant;    /* what was translated instead of the question; or NULL */
	const char *left_out; /* why there is none, a sentence; NULL: nothing to say */
	struct catalog_words_topics widen; /* of the latest search */
};

/* Read what a request says of it, and let the query find translations.  The options, the
 * request and the query are borrowed until the end.  The caller owns *ret_others.  Returns 0,
 * -EINVAL, -ENOMEM. */
int node_translations_new(const struct node_control_options *options,
			  const struct catalog_value *request, struct catalog_query *query,
			  struct node_translations **ret_others, struct node_error *ret_error);
void node_translations_free(struct node_translations *others); /* NULL is allowed */

/* Search again for translations, after the first list: of the question or, if a word has none, of
 * what was most likely meant by it, which is borrowed until the end.  Returns 0, -ENODATA if there
 * is no second list, -ENOMEM, -EIO. */
int node_translations_find(struct node_translations *others, struct catalog_txn *txn,
			   const struct catalog_found *first, struct catalog_found *ret_found);

/* The translations that were searched for, one after the other: what a snippet shows.  Returns 0,
 * -ENOMEM. */
int node_translations_text(const struct node_translations *others, struct catalog_buffer *ret_text);

/* Add what was searched for. */
void node_translations_searched(const struct node_translations *others,
				struct catalog_value **fields);

#endif
