/* node/item/record.h - turns a record of the reader into an item, for runs and for the editor. */
#ifndef NODE_ITEM_RECORD_H
#define NODE_ITEM_RECORD_H

#include "catalog/reader/core/types.h"
#include "node/item/item.h"

/* Makes a request as node_client_call() does, and takes it. */
typedef int (*node_item_ask)(void *arg, struct catalog_value *request,
			     struct catalog_value **ret_answer, struct node_error *ret_error);

/* Find the id of a record, without the prefix; NULL if it has none.  The node finds an alias only
 * for a public listing.  Any other record therefore takes the id that an earlier release gave it,
 * if that is listed with the same title.  A valid record that is not public does so only in a
 * source that nobody has named; elsewhere it has been matched.  Returns 0, or as ask. */
[[nodiscard]] int node_item_record_id(const struct catalog_reader_record *record,
				      const char *prefix, bool is_unnamed, node_item_ask ask,
				      void *arg, const char **ret_id, struct node_error *ret_error);

/* The item of a record that is valid or not public.  It borrows from both arguments. */
struct node_item node_item_record(const struct catalog_reader_record *record, const char *id);

#endif
