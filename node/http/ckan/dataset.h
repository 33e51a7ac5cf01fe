/* node/http/ckan/dataset.h - serialises listings as CKAN datasets, one at a time. */
#ifndef NODE_HTTP_CKAN_DATASET_H
#define NODE_HTTP_CKAN_DATASET_H

#include "catalog/export/ckan.h"
#include "catalog/model/name.h"
#include "node/answer/answer.h"
#include "node/http/ckan/ckan.h"

/* Build the dataset of the current version of an entry's listing; site and base are those of a
 * request (node/http/route.h).  The caller owns *ret_dataset.
 * Returns 0, -ENOENT if it is withdrawn, hidden or invalid, -ENOMEM, -EIO. */
int node_ckan_dataset_make(const struct node_ckan *ckan, struct catalog_txn *txn,
			   struct node_ckan_entry at, const char *site, const char *base,
			   struct catalog_value **ret_dataset);

/* Build the dataset for clients, such that a harvesting node reads back an identical listing. */
int node_ckan_dataset_make_exact(const struct node_ckan *ckan, struct catalog_txn *txn,
				 struct node_ckan_entry at, const char *site, const char *base,
				 struct catalog_value **ret_dataset);

/* Build a member's organization.  The caller owns *ret_organization.  Returns 0, -ENOMEM. */
int node_ckan_dataset_organization(const struct node_ckan *ckan,
				   const struct catalog_member *member,
				   struct catalog_value **ret_organization);

/* Build only what the query fields below need, several times faster.  room is scratch memory.
 * Returns as node_ckan_dataset_make(). */
#define NODE_CKAN_DATASET_NAME_FIELDS                                                              \
	"author author_email maintainer maintainer_email title_ngram title_string version"
int node_ckan_dataset_names(struct catalog_txn *txn, struct node_ckan_entry at,
			    struct node_answer_room *room, struct catalog_value **ret_dataset);

/* Build only the url and, if with_resources, the resources with the fields below, several times
 * faster.  room is scratch memory.  Returns as node_ckan_dataset_make(). */
#define NODE_CKAN_DATASET_BRIEF_FIELDS "name description url format mimetype"
int node_ckan_dataset_brief(const struct node_http_context *http, struct catalog_txn *txn,
			    struct node_ckan_entry at, bool with_resources,
			    struct node_answer_room *room, struct catalog_value **ret_dataset);

/* Compute the names of an entry's listing, even if it is hidden.  Returns 0, -ENOMEM, -EIO. */
int node_ckan_dataset_name(struct catalog_txn *txn, const struct catalog_charter *charter,
			   struct node_ckan_entry at, struct catalog_name *ret_name);

/* Move *at back to the newest version of its listing that arrived before the position bound, or
 * else to the oldest stored version.  Returns likewise. */
int node_ckan_dataset_rewind(struct catalog_txn *txn, uint64_t bound, struct node_ckan_entry *at);

/* Get the time when the oldest stored version of a listing arrived.  Returns likewise. */
int node_ckan_dataset_created(struct catalog_txn *txn, struct node_ckan_entry at,
			      int64_t *ret_time_s);

#endif
