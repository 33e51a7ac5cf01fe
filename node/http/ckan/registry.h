/* node/http/ckan/registry.h - an in-memory table of all listings, for lookup by UUID or name and
 * for paging by offset.
 *
 * It is built from the store's arrival records at the first CKAN request, and updated at each later
 * one. A row always denotes the same listing; a withdrawn or hidden listing keeps its row, marked
 * as not live. A charter amendment can revoke entries, so the table is rebuilt after each one.
 *
 * Threads  any.
 * Limits   about 120 bytes per listing; nothing is persisted.
 */
#ifndef NODE_HTTP_CKAN_REGISTRY_H
#define NODE_HTTP_CKAN_REGISTRY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/model/name.h"
#include "catalog/store/store.h"
#include "node/error.h"

#define NODE_CKAN_REGISTRY_NONE UINT32_MAX
#define NODE_CKAN_REGISTRY_GONE_S                                                                  \
	(24 * 60 * 60) /* so long a withdrawn listing has a row at least */

struct node_ckan_registry_row {
	struct catalog_name_uuid uuid;
	uint64_t place; /* of its newest entry's arrival */
	uint64_t index; /* of that entry */
	uint32_t log;
	uint32_t created_s, modified_s; /* when it came, first (0: not looked up) and last: seconds
					   since 1970 */
	uint32_t name;                  /* where its slug begins */
	bool is_live;
	bool is_hidden; /* current, but not live */
};

struct node_ckan_registry;

/* The caller owns *ret_registry.  Returns 0, -ENOMEM. */
int node_ckan_registry_new(struct node_ckan_registry **ret_registry);
void node_ckan_registry_free(struct node_ckan_registry *registry); /* NULL is allowed */

/* Begin reading it with a snapshot of the store that says the same; both stay so until
 * node_ckan_registry_end().  Returns 0, -ENOMEM, -EIO. */
int node_ckan_registry_begin(struct node_ckan_registry *registry, struct catalog_store *store,
			     const struct catalog_charter *charter, struct catalog_txn **ret_txn);
void node_ckan_registry_end(struct node_ckan_registry *registry, struct catalog_txn *txn);

/* --- between the two ------------------------------------------------------------------------ */

/* Rows are numbered from 0, and keep their numbers within a generation. */
uint64_t node_ckan_registry_generation(const struct node_ckan_registry *registry);
size_t node_ckan_registry_count(const struct node_ckan_registry *registry);
const struct node_ckan_registry_row *
node_ckan_registry_row(const struct node_ckan_registry *registry, size_t i);
const char *node_ckan_registry_name(const struct node_ckan_registry *registry, size_t i);

/* The place of the next arrival: another one when anything has changed. */
uint64_t node_ckan_registry_place(const struct node_ckan_registry *registry);

/* The row of that entry; NODE_CKAN_REGISTRY_NONE if there is none that is live. */
uint32_t node_ckan_registry_find_entry(const struct node_ckan_registry *registry, uint32_t log,
				       uint64_t index);

/* Find the live row of a UUID or slug.  Returns 0, -ENOENT, or CATALOG_HIDDEN_ERROR, -ENOMEM or
 * -EIO with a message. */
int node_ckan_registry_find(const struct node_ckan_registry *registry, struct catalog_txn *txn,
			    const char *name, uint32_t *ret_row, struct node_error *ret_error);

#endif
