/* tools/harvest/response.h - gets a portal's response as a file: from this run, from an interrupted
 * run, or from the server.
 */
#ifndef TOOLS_HARVEST_RESPONSE_H
#define TOOLS_HARVEST_RESPONSE_H

#include "node/reader/reader.h"
#include "tools/harvest/cache.h"
#include "tools/web/web.h"

/* Called after each page with the pages so far, their records, and the total (0 if unknown). */
typedef void (*tools_response_progress)(void *arg, size_t pages, uint64_t records, uint64_t total);

/* The state for requests to a portal.  The owner opens and closes its resources. */
struct tools_response {
	const char *url; /* as the user gave it; borrowed */
	struct tools_web *web;
	struct tools_cache *kept;
	struct node_reader *reader; /* parses the responses; borrowed */
	const char *mapping;        /* as in struct tools_harvest_options */
	const char *mapping_name;
	uint64_t bytes_max;               /* of a decompressed response */
	tools_response_progress progress; /* may be NULL */
	void *progress_arg;
	bool is_recheck;   /* bypass the cache, and store responses beside the earlier ones */
	unsigned rechecks; /* so far; each has its own responses */
	bool is_once;      /* do not retry */
	/* The status of the last response and the total in its headers, or 0 if it did not come
	 * from the server. */
	int status;
	uint64_t total;
	bool is_resumed; /* a response from an earlier run was reused */
};

/* Get the response for url as a file.  *ret_page is borrowed until the next call.  Returns 0, or as
 * tools_web_ask(); -ENOENT if the server has no such page; -EACCES if it is not public; -EAGAIN for
 * a temporary error; -EBADMSG if the server rejects the request in another way. */
int tools_response_page(struct tools_response *ask, const char *url,
			const struct tools_cache_page **ret_page, struct node_error *error);

/* The same, but reuse a response that was stored with the same stamp, unless that is "". */
int tools_response_stamped(struct tools_response *ask, const char *url, const char *stamp,
			   const struct tools_cache_page **ret_page, struct node_error *error);

/* Get the number of records that the headers of ask->url last announced, or 0.  Returns as
 * tools_cache_read_note(). */
int tools_response_total(const struct tools_response *ask, uint64_t *ret_total,
			 struct node_error *error);

void tools_response_report(const struct tools_response *ask, size_t pages, uint64_t records,
			   uint64_t total);

/* Map the file of a page into memory, until tools_response_unmap().  Returns 0, or the file
 * system's error. */
int tools_response_map(const char *path, struct catalog_span *ret_text,
		       struct node_error *ret_error);
void tools_response_unmap(struct catalog_span text);

/* Append at most len_max bytes of a page.  *ret_is_all is whether that was the whole page.  Returns
 * 0, -ENOMEM, or the file system's error. */
int tools_response_read(const struct tools_cache_page *page, size_t len_max,
			struct catalog_buffer *ret_bytes, bool *ret_is_all,
			struct node_error *error);

#endif
