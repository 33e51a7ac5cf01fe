/* node/source/store.h - stores the settings and results of a member's sources (docs/formats.md).
 *
 * A plain --prefix is a source named ":" and the prefix.  A removed source keeps its prefix and
 * salt, and has "removed", so that its erased rows are still recognised.
 * All functions return 0, -ENOMEM, -EIO and, if they write, -ENOSPC.  The caller owns the results.
 */
#ifndef NODE_SOURCE_STORE_H
#define NODE_SOURCE_STORE_H

#include "catalog/base/value.h"
#include "catalog/model/id.h"
#include "catalog/store/store.h"

#define NODE_SOURCE_NAME_BYTES_MAX 40
#define NODE_SOURCE_STORED_MAX     2000 /* per log, with prefixes and removed sources */

enum node_source_part {
	NODE_SOURCE_SETTINGS = 's',
	NODE_SOURCE_RESULT = 'o',
	NODE_SOURCE_ROW = 'r',           /* node/source/row.h */
	NODE_SOURCE_MISSING_TOTAL = 'm', /* the number of listings when withdrawals were refused */
	NODE_SOURCE_HIDDEN_TOTAL = 'h',
	NODE_SOURCE_CHOICES = 'c',     /* of the last run, if the settings have changed since */
	NODE_SOURCE_ROW_CHOICES = 'b', /* of an edited row's base, before a column was omitted */
	NODE_SOURCE_WAITING = 'w',     /* node/source/row.h */
	NODE_SOURCE_WAITING_PLAIN = 'p',
	NODE_SOURCE_ROW_INDEX = 'i', /* node/source/index.h */
	NODE_SOURCE_ERASED_INDEX = 'j',
	NODE_SOURCE_INDEXED = 'v',
	NODE_SOURCE_ERASED_KEYS = 'e', /* node/source/erased.h */
	NODE_SOURCE_ERASED_TEXTS = 't',
	NODE_SOURCE_ERASED_PHRASE = 'n', /* node/source/phrase.h */
	NODE_SOURCE_SALT = 'k',
	NODE_SOURCE_DIRECTORY = 'g',   /* node_via_review_code() */
	NODE_SOURCE_OMITTED = 'x',     /* node/source/restore.h */
	NODE_SOURCE_PUBLICATION = 'u', /* node/source/publication.h */
};

struct node_source_key {
	uint8_t bytes[4 + 1 + CATALOG_ID_BYTES_MAX];
};

/* Make the key of a source's name or a listing's id in room. */
struct catalog_span node_source_store_key(uint32_t log, enum node_source_part part,
					  const char *name, struct node_source_key *room);

/* Visit the names after `after` in order, until visit returns non-zero, which is then returned. */
typedef int node_source_store_visit(void *arg, const char *name, struct catalog_span bytes);
int node_source_store_each(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			   const char *after, node_source_store_visit *visit, void *arg);

/* Read or write settings, a result or a total.  NULL stands for none. */
int node_source_store_get(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			  const char *name, struct catalog_value **ret_value);
int node_source_store_put(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			  const char *name, const struct catalog_value *value);

/* The same for bytes, which are borrowed from the transaction.  Empty stands for none. */
int node_source_store_read(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			   const char *name, struct catalog_span *ret_bytes);
int node_source_store_write(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			    const char *name, struct catalog_span bytes);

/* Write a result, with the current time unless it has one. */
int node_source_store_result(struct catalog_txn *txn, uint32_t log, const char *name,
			     const struct catalog_value *result);

/* Load a map from name to settings. */
int node_source_store_load(struct catalog_txn *txn, uint32_t log, struct catalog_value **ret_all);

/* Load a list of the sources' prefixes, without "". */
int node_source_store_prefixes(struct catalog_txn *txn, uint32_t log,
			       struct catalog_value **ret_prefixes);

/* Record whether plain publishing uses a prefix.  Also returns -E2BIG if there are too many. */
int node_source_store_use_prefix(struct catalog_txn *txn, uint32_t log, const char *prefix,
				 bool is_used);

#endif
