/* tools/harvest/fetch.h - downloads a small resource into memory.
 *
 * Limits   TOOLS_FETCH_SECONDS in total, and those of tools/web/web.h.
 */
#ifndef TOOLS_HARVEST_FETCH_H
#define TOOLS_HARVEST_FETCH_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "node/error.h"

#define TOOLS_FETCH_SECONDS 120

/* Download url and append at most bytes_max bytes to ret_bytes.  Private addresses are allowed.
 * The server's certificate is verified against ca_file, or the system's trust store if that is
 * NULL.
 * Returns 0, -ENOENT (404, 410), -EIO (any other status but 200), or as tools_web_ask(). */
int tools_fetch_get(const char *url, const char *ca_file, size_t bytes_max,
		    struct catalog_buffer *ret_bytes, struct node_error *ret_error);

/* Likewise, with a shorter time limit. */
int tools_fetch_get_within(const char *url, unsigned seconds, size_t bytes_max,
			   struct catalog_buffer *ret_bytes, struct node_error *ret_error);

/* As tools_fetch_get(), but follow no redirect. */
int tools_fetch_get_exact(const char *url, size_t bytes_max, struct catalog_buffer *ret_bytes,
			  struct node_error *ret_error);

/* Likewise, post an encoded form, and append a response of any status.  No redirect is followed.
 * Returns as tools_web_ask(). */
struct tools_web_answer;
int tools_fetch_post(const char *url, const char *ca_file, struct catalog_span form,
		     size_t bytes_max, struct catalog_buffer *ret_bytes,
		     struct tools_web_answer *ret_answer, struct node_error *ret_error);

/* Measure how many seconds the local clock is ahead of the server at url (negative: behind).
 * Returns 0, -ENODATA if the server sends no time, or as tools_web_ask(). */
int tools_fetch_clock(const char *url, const char *ca_file, int64_t *ret_ahead_s);

/* Append a response of any status, and describe the server's certificate.  No redirect is
 * followed.  Returns as tools_web_ask(). */
int tools_fetch_probe(const char *url, size_t bytes_max, struct catalog_buffer *ret_bytes,
		      struct tools_web_answer *ret_answer, struct node_error *ret_error);

#endif
