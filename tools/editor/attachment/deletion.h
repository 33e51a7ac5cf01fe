/* tools/editor/attachment/deletion.h - decides when a stored file is deleted.
 *
 * A lost store, a restore and a cut-off make listings disappear for a while, so the absence of a
 * listing proves nothing.  A file goes only because of an entry that is newer than the file, or by
 * an approver's decision (dashboard/stored.h).  For example, a file is stored when the log has 7
 * entries:
 *
 *     entry 3   an erasure            older than the file: no effect
 *     entry 7   a version with it     it is in use, and only entries from 8 on can release it
 *     entry 9   a version without it  the wait of retention-days begins
 *     entry 12  an erasure            it is deleted at once
 *
 * Invariants: a file that the current version names is never deleted.  Nothing is deleted while the
 * log is being recovered.  The wait counts only running time (node/home/age.h).
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_DELETION_H
#define TOOLS_EDITOR_ATTACHMENT_DELETION_H

#include "node/answer/erasures.h"
#include "tools/editor/attachment/store.h"

/* The node's report about a member's listings (the request "files"). */
struct editor_file_uses {
	struct catalog_value *listings; /* a map from the record key */
	bool is_confirmed, is_recovering;
	uint64_t log_size;
	int64_t retention_s; /* 0: unlimited */
	const char *lang;    /* of the titles; NULL: the listings have no titles or names */
};

/* Ask about the listings of all stored files, and with has_current also about all that name a file.
 * lang is as above.  The caller frees ret_uses->listings, also after an error.  Returns as
 * editor_connect() and editor_attachment_visit(). */
int editor_deletion_find_uses(const struct editor *editor, bool has_current, const char *lang,
			      struct editor_file_uses *ret_uses, struct node_error *ret_error);

/* Whether the current version of the file's listing names it, or cannot be read. */
bool editor_deletion_is_used(const struct editor_file_uses *uses,
			     const struct editor_attachment *file);

/* Update a file's note, and set is_deleted if it is due.  erased is the entry of its listing's last
 * erasure, or -1.  clock_dir has the file of node/home/age.h. */
void editor_deletion_judge(const struct editor_file_uses *uses, int64_t erased,
			   const char *clock_dir, int64_t now_s, struct editor_attachment *file);

/* Judge all files of a member, given the erasures in the first read_count entries of its log.
 * Returns 0, -EBUSY while the log is being recovered, or as editor_deletion_find_uses(). */
int editor_deletion_run(const struct editor *editor, const struct node_erasures *erasures,
			uint64_t read_count);

#endif
