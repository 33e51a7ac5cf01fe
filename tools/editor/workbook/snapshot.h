/* tools/editor/workbook/snapshot.h - a copy of the member's listings in temporary files.
 *
 * Errors   -ENOSPC, -EIO, -ENOMEM.
 * Threads  one caller at a time.
 */
#ifndef TOOLS_EDITOR_WORKBOOK_SNAPSHOT_H
#define TOOLS_EDITOR_WORKBOOK_SNAPSHOT_H

#include "tools/editor/draft/listings.h"

struct editor_workbook_snapshot;

/* Copy all listings.  temporary_dir is borrowed, and the caller owns *ret_snapshot.  Also returns
 * as editor_listings_each(). */
int editor_workbook_snapshot_new(struct editor_listings *listings, const char *temporary_dir,
				 struct editor_workbook_snapshot **ret_snapshot,
				 struct node_error *ret_error);
void editor_workbook_snapshot_free(struct editor_workbook_snapshot *snapshot); /* NULL is allowed */

/* The highest entry of any listing, or EDITOR_ENTRY_NONE if there is no listing. */
int64_t editor_workbook_snapshot_newest(const struct editor_workbook_snapshot *snapshot);

/* Find a listing.  The caller owns *ret_listing.  Returns 0, -ENOENT. */
int editor_workbook_snapshot_get(struct editor_workbook_snapshot *snapshot, const char *id,
				 struct catalog_value **ret_listing, int64_t *ret_entry);

/* As editor_listings_each(), but every id comes once.  Listings at entries up to `after` are
 * skipped. */
int editor_workbook_snapshot_each(struct editor_workbook_snapshot *snapshot, int64_t after,
				  editor_listings_visit each, void *arg);

#endif
