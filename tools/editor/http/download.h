/* tools/editor/http/download.h - the limits and byte ranges of public downloads.
 *
 * A download holds one of the inbox's connections for as long as its client reads, so downloads may
 * use only half of them.  Each also reserves its length in its member's daily traffic, and returns
 * the part that was not sent: starting and abandoning a download of 50 MB does not cost 50 MB.
 *
 * A member's day starts with its first download and is measured by the steady clock.  A download
 * may start while any traffic is left, so that a file above the limit is not refused for ever.
 *
 * Previews may be compressed at an average of 1 MB a second, so that the processor stays free for
 * the forms.  For example, after a preview of 50 MB, those of the next 40 seconds are sent as they
 * are.
 *
 * Threads  any.  The limits apply to the process.
 */
#ifndef TOOLS_EDITOR_HTTP_DOWNLOAD_H
#define TOOLS_EDITOR_HTTP_DOWNLOAD_H

#include <stdint.h>

#define EDITOR_DOWNLOADS_MAX        64
#define EDITOR_DOWNLOADS_CLIENT_MAX 4 /* of one IPv4 address or IPv6 /64 network */
#define EDITOR_DOWNLOAD_RETRY_S     60
#define EDITOR_DOWNLOAD_DAY_MS      ((uint64_t)24 * 3600 * 1000)

#define EDITOR_DOWNLOAD_COMPRESSED_BYTES_PER_MS 1000
#define EDITOR_DOWNLOAD_COMPRESSED_BURST_MS     10000

/* The traffic of one member.  It starts as zero, and only this module uses its fields. */
struct editor_download_traffic {
	uint64_t bytes, day_end_ms;
	bool is_reported;
};

struct editor_download_range {
	uint64_t start, len;
};

struct editor_download;

/* Start a download of len bytes for the client with that numeric address.  traffic is borrowed
 * until the end.  Returns 0, or with *ret_wait_s -EBUSY if there are too many downloads, -EDQUOT if
 * the day's traffic has reached bytes_max. */
int editor_download_begin(struct editor_download_traffic *traffic, uint64_t bytes_max,
			  const char *address, uint64_t len, uint64_t now_ms,
			  struct editor_download **ret_download, unsigned *ret_wait_s);
void editor_download_end(struct editor_download *download, uint64_t sent_len); /* NULL is allowed */

/* Whether the day's traffic has reached bytes_max. */
bool editor_download_is_spent(const struct editor_download_traffic *traffic, uint64_t bytes_max,
			      uint64_t now_ms);

/* True once in each of the member's days. */
bool editor_download_is_news(struct editor_download_traffic *traffic);

/* Whether len bytes may be compressed now.  If so, they are counted. */
bool editor_download_may_compress(uint64_t len, uint64_t now_ms);

/* Apply a Range header, which may be NULL, to a file of size bytes.  Returns the HTTP status: 206,
 * 416, or 200 with the whole file if the header is not one valid range of bytes. */
unsigned editor_download_range(const char *header, uint64_t size,
			       struct editor_download_range *ret_range);

#endif
