/* tools/harvest/cache.h - caches a portal's responses on disk between runs.
 *
 * An interrupted run resumes from the cache, and unchanged responses are not downloaded again. The
 * portal's directory may be deleted at any time. It contains:
 *
 *   pages    JSON lines, newest last: {"url", "from", "file", "bytes", "time", "etag",
 *            "modified", "next"}; {"begun": time} when a run starts after a complete one;
 *            or {"entrance": url}
 *   1, 2...  the responses
 *   others   notes that outlast a run, such as the record format that was harvested
 *
 * Threads  none: one caller at a time; a lock excludes other processes.
 */
#ifndef TOOLS_HARVEST_CACHE_H
#define TOOLS_HARVEST_CACHE_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "catalog/base/buffer.h"
#include "node/error.h"
#include "node/home/datadir.h"

#define TOOLS_CACHE_HOURS 6 /* so long a run that broke off can be gone on with */

struct tools_cache;

struct tools_cache_page {
	char *url;             /* that was asked for */
	char *from;            /* where redirects led to */
	char *path;            /* the file */
	char *etag, *modified; /* "" if the server gave none */
	char *next;            /* the Link header's rel="next", unresolved; "" if it has none */
	uint64_t file, bytes;
	int64_t time;       /* when it came, in seconds since 1970 */
	bool is_current;    /* of this run */
	bool is_unfinished; /* of a run that broke off */
};

/* Open, or make, the directory of the portal at url below dir, which is made, too.  The caller owns
 * *ret_kept.  Returns 0, -EBUSY if another run has it, -ENOMEM, or what the file system says. */
int tools_cache_open(const char *dir, const char *url, struct tools_cache **ret_kept,
		     struct node_error *ret_error);

/* End it.  After a run that came to its end only what servers can say "not changed" of is kept. */
void tools_cache_close(struct tools_cache *kept, bool is_whole); /* NULL is allowed */

/* What is kept of url, borrowed until the next put; NULL if nothing is. */
struct tools_cache_page *tools_cache_find(struct tools_cache *kept, const char *url);

/* Whether a page can be used without asking the server: it is of this run, or it is at most
 * TOOLS_CACHE_HOURS old at now (in seconds since 1970), of a run that broke off, and the server
 * could not say whether it has changed. */
bool tools_cache_is_fresh(const struct tools_cache_page *page, int64_t now);

/* The path of the next answer.  Returns 0, -ENAMETOOLONG. */
int tools_cache_next(const struct tools_cache *kept, char ret_path[NODE_DATADIR_PATH_BYTES],
		     struct node_error *ret_error);

/* Open that file to write it.  Returns 0, or what the file system says. */
int tools_cache_begin(struct tools_cache *kept, FILE **ret_file, struct node_error *ret_error);

/* The file that was begun last is closed and whole: it takes the place of what is kept of
 * page->url. Of page url, from, etag, modified, next (may be NULL) and time are read and copied.
 * Returns 0, -ENOMEM, or what the file system says. */
int tools_cache_put(struct tools_cache *kept, const struct tools_cache_page *page,
		    struct node_error *ret_error);

/* The server says that a page has not changed. */
void tools_cache_confirm(struct tools_cache_page *page);

/* Replace a page's link to the next one; next is copied.  Returns 0, -ENOMEM. */
int tools_cache_set_next(struct tools_cache_page *page, const char *next);

/* Forget what is kept of url, so that it is asked for again: it turned out to be no answer. */
void tools_cache_forget(struct tools_cache *kept, const char *url);

/* Likewise of all that this run asked for: it led to no catalogue, and may be another page soon. */
void tools_cache_forget_run(struct tools_cache *kept);

/* Where the portal's catalogue was found, by this run or an earlier one; "" if that is not known.
 * Noting it returns 0, -ENOMEM, or what the file system says. */
const char *tools_cache_entrance(const struct tools_cache *kept);
int tools_cache_note_entrance(struct tools_cache *kept, const char *url,
			      struct node_error *ret_error);

/* No page is fresh any more: the server is asked about each again. */
void tools_cache_doubt(struct tools_cache *kept);

/* Append the note of that name, NUL-terminated; an empty string if there is none.  Returns 0,
 * -ENOMEM, or the file system's error. */
int tools_cache_read_note(const struct tools_cache *kept, const char *name,
			  struct catalog_buffer *ret_text, struct node_error *ret_error);

/* Replace the note of that name.  Returns 0, or the file system's error. */
int tools_cache_write_note(const struct tools_cache *kept, const char *name, const char *text,
			   struct node_error *ret_error);

#endif
