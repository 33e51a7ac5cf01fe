/* node/http/ckan/tag_table.h - an in-memory table of the tags of all live registry rows.
 *
 * The first call reads every listing, which takes seconds for 100,000.  Later calls read only the
 * changes.  All functions but _new and _free run between node_ckan_registry_begin() and _end().
 *
 * Threads  any; calls are serialised.
 * Limits   16 bytes and twice the length of each tag of each listing.
 */
#ifndef NODE_HTTP_CKAN_TAG_TABLE_H
#define NODE_HTTP_CKAN_TAG_TABLE_H

#include "node/http/ckan/match.h"

struct node_ckan_tag_table;

int node_ckan_tag_table_new(struct node_ckan_tag_table **ret_table); /* Returns 0, -ENOMEM. */
void node_ckan_tag_table_free(struct node_ckan_tag_table *table);    /* NULL is allowed */

/* Call each with every distinct tag and its lower-case form, in the order of the latter, until it
 * returns non-zero, which is then returned.  Returns 0, -ENOMEM, -EIO. */
typedef int node_ckan_tag_table_visit(void *arg, const char *name, const char *folded);
int node_ckan_tag_table_each(struct node_ckan *ckan, struct catalog_txn *txn,
			     node_ckan_tag_table_visit *each, void *arg);

/* Add to found the rows of match that have a tag that a leaf matches.  Only ranges are
 * case-sensitive.  Returns 0, -ENOMEM, -EIO. */
int node_ckan_tag_table_match(const struct node_ckan_match *match,
			      const struct node_ckan_query_node *node, uint64_t *found);

/* Append {name, display_name, count} to items for the most frequent tags of the rows of match: at
 * most `most` tags, each with a count of at least `least`.  Tags that differ only in case are
 * counted together.  Returns 0, -ENOMEM, -EIO. */
int node_ckan_tag_table_count(const struct node_ckan_match *match, size_t most, uint64_t least,
			      struct catalog_value *items);

#endif
