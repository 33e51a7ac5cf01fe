/* tools/harvest/cache.h - caches a portal's responses on disk between runs.
 *
 * An interrupted run resumes from the cache, and unchanged responses are not downloaded again. The
 * portal's directory may be deleted at any time. It contains:
 *
 *   pages    JSON lines, newest last: {"url", "from", "file", "bytes", "time", "etag",
 *            "modified", "next", "type"}; {"begun": time} when a run starts after a complete one;
 *            or {"entrance": url}
 *   1, 2...  the responses
 *   others   notes that outlast a run, such as the record format that was harvested
 *
 * Threads  none: one caller at a time; a lock excludes other processes.
 */
#ifndef TOOLS_HARVEST_CACHE_H
#define TOOLS_HARVEST_CACHE_H

#include <stdint.h>
#include <stdio.h>

#include "catalog/base/buffer.h"
#include "node/error.h"
#include "node/home/datadir.h"

#define TOOLS_CACHE_HOURS 6 /* how long an interrupted run can be resumed */

/* Starts a key that names one version of a response.  Such a page is always fresh, and is kept
 * until a complete run does not use it. */
#define TOOLS_CACHE_STAMPED "stamped "

struct tools_cache;

struct tools_cache_page {
	char *url;             /* the requested URL */
	char *from;            /* the URL after redirects */
	char *path;            /* the file */
	char *etag, *modified; /* "" if the server gave none */
	char *next;            /* the Link header's rel="next", unresolved; "" if it has none */
	char *type;            /* Content-Type; "" if it has none */
	uint64_t file, bytes;
	int64_t time;       /* time received, in seconds since 1970 */
	bool is_current;    /* from this run */
	bool is_unfinished; /* from an interrupted run */
};

/* Open or create the directory of the portal at url under dir, creating dir if necessary.  The
 * caller owns *ret_kept.
 * Returns 0, -EBUSY if another run holds the lock, -ENOMEM, or a file system error. */
int tools_cache_open(const char *dir, const char *url, struct tools_cache **ret_kept,
		     struct node_error *ret_error);

/* Close the cache.  After a complete run, only responses that can be revalidated are kept. */
void tools_cache_close(struct tools_cache *kept, bool is_whole); /* NULL is allowed */

/* Return the cached page for url, valid until the next put; NULL if there is none. */
struct tools_cache_page *tools_cache_find(struct tools_cache *kept, const char *url);

/* Return whether a page can be used without a request: either it is from this run, or it is from an
 * interrupted run, cannot be revalidated and is at most TOOLS_CACHE_HOURS old at now (seconds since
 * 1970). */
bool tools_cache_is_fresh(const struct tools_cache_page *page, int64_t now);

/* Get the file path for the next response.  Returns 0, -ENAMETOOLONG. */
int tools_cache_next(const struct tools_cache *kept, char ret_path[NODE_DATADIR_PATH_BYTES],
		     struct node_error *ret_error);

/* Open that file for writing.  Returns 0, or a file system error. */
int tools_cache_begin(struct tools_cache *kept, FILE **ret_file, struct node_error *ret_error);

/* Store the file from the last _begin, now complete and closed, as the entry for page->url,
 * replacing any other.  Copies url, from, etag, modified, next (may be NULL) and time from page.
 * Returns 0, -ENOMEM, or a file system error. */
int tools_cache_put(struct tools_cache *kept, const struct tools_cache_page *page,
		    struct node_error *ret_error);

/* Record that the server reported a page as unchanged. */
void tools_cache_confirm(struct tools_cache_page *page);

/* Replace a page's link to the next one; next is copied.  Returns 0, -ENOMEM. */
int tools_cache_set_next(struct tools_cache_page *page, const char *next);

/* Evict url after an unusable response, so that it is requested again. */
void tools_cache_forget(struct tools_cache *kept, const char *url);

/* Evict all pages that this run requested: they led to no catalogue and may change soon. */
void tools_cache_forget_run(struct tools_cache *kept);

/* Get or set the catalogue URL found by this or an earlier run; "" if it is unknown.  The setter
 * returns 0, -ENOMEM, or a file system error. */
const char *tools_cache_entrance(const struct tools_cache *kept);
int tools_cache_note_entrance(struct tools_cache *kept, const char *url,
			      struct node_error *ret_error);

/* Mark all pages as stale, so that each is requested again. */
void tools_cache_doubt(struct tools_cache *kept);

/* Append the note of that name, NUL-terminated; an empty string if there is none.  Returns 0,
 * -ENOMEM, or the file system's error. */
int tools_cache_read_note(const struct tools_cache *kept, const char *name,
			  struct catalog_buffer *ret_text, struct node_error *ret_error);

/* Replace the note of that name.  Returns 0, or the file system's error. */
int tools_cache_write_note(const struct tools_cache *kept, const char *name, const char *text,
			   struct node_error *ret_error);

#endif
