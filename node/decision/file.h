/* node/decision/file.h - keeps a snapshot of the store's decisions in the file "decisions".
 *
 * The store is written first, so the file is newer only if the store was lost or replaced by a
 * copy.  Only then are its rows used: a missing or older file changes nothing.
 *
 * Threads  the writer, outside any transaction.
 */
#ifndef NODE_DECISION_FILE_H
#define NODE_DECISION_FILE_H

#include "node/decision/snapshot.h"
#include "node/error.h"

/* Read the file.  Returns 0, -ENOENT (also if it is of another federation), -EBADMSG, or as
 * node_datadir_read(). */
int node_decision_file_read(const char *dir, const struct catalog_charter *charter,
			    struct node_snapshot *ret_snapshot);

/* Update the file if the store differs.  Returns 0, or an error of the store or file system. */
int node_decision_file_save(const char *dir, struct catalog_store *store,
			    const struct catalog_charter *charter);

/* Whether this process's last attempt to update the file failed.  Any thread may call it. */
bool node_decision_file_is_behind(void);

/* Add the file's decisions to a store that lacks them.  Returns 0, or an error with a message. */
int node_decision_file_rebuild(const char *dir, struct catalog_store *store,
			       const struct catalog_charter *charter, struct node_error *ret_error);

/* Rebuild and save, before node_datadir_amended() applies the hiding rules.  Returns likewise. */
int node_decision_file_open(const char *dir, struct catalog_store *store,
			    const struct catalog_charter *charter, struct node_error *ret_error);

/* Returns 0, or -EPERM after an interrupted restore. */
int node_decision_file_check_restore(const char *dir, struct node_error *ret_error);

#endif
