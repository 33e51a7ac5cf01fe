/* catalog/format/spool/queue.h - texts with a number each, that come out in the order they went in.
 *
 * Memory   256 KiB; what is more waits in a file.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_FORMAT_SPOOL_QUEUE_H
#define CATALOG_FORMAT_SPOOL_QUEUE_H

#include <stdint.h>

struct catalog_reader_queue;

/* temporary_dir as in catalog/reader/core/source.h.  The caller owns *ret_queue.  Returns 0, -ENOMEM. */
int catalog_reader_queue_new(const char *temporary_dir, struct catalog_reader_queue **ret_queue);
void catalog_reader_queue_free(struct catalog_reader_queue *queue); /* NULL is allowed */

/* Returns 0, -ENOSPC, -EIO and what else the file system says, -ENOMEM. */
int catalog_reader_queue_add(struct catalog_reader_queue *queue, uint64_t number, const char *text);

/* All are in it, and may be taken out.  Returns as catalog_reader_queue_add(). */
int catalog_reader_queue_finish(struct catalog_reader_queue *queue);

/* Take the next one; its text is borrowed until the one after it.  Returns 0, -ENOENT after the
 * last, -EIO, -ENOMEM. */
int catalog_reader_queue_next(struct catalog_reader_queue *queue, uint64_t *ret_number,
			      const char **ret_text);

#endif
