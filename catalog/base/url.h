/* catalog/base/url.h - checks, repairs, splits, encodes and decodes URLs (RFC 3986). */
#ifndef CATALOG_BASE_URL_H
#define CATALOG_BASE_URL_H

#include <stdbool.h>

#include "catalog/base/buffer.h"

#define CATALOG_URL_BYTES_MAX 4096

/* Check that text is a URI with a scheme (RFC 3986 section 3); http, https and ftp need a host,
 * too. Returns 0, -EBADMSG. */
int catalog_url_check(const char *text);

/* Append the URL that text plainly means, NUL-terminated (the NUL is counted): surrounding white
 * space and "<>" go, characters that a URL cannot hold (spaces, letters beyond ASCII, quotes) are
 * percent-encoded, "www.x" and "data.gov.uk/x" get "http://", "//x.org" "https:". Returns 0,
 * -EBADMSG if it means none, -ENOMEM. */
int catalog_url_repair(const char *text, struct catalog_buffer *ret_url);

/* Whether text begins with a host, without a scheme: "data.gov.uk/x", "stat.go.ke". */
bool catalog_url_has_bare_host(const char *text);

/* What tells a URL from others: without "http://" or "https://", "www." after that, and the "/" or
 * "#" at its end, which catalogues write or leave out as they like.  Borrowed from url. */
struct catalog_span catalog_url_core(const char *url);

/* Write text as one segment of a path: all but RFC 3986's unreserved characters as %XX.  There is
 * room for three times its bytes and the NUL.  Returns how long it is. */
size_t catalog_url_segment(const char *text, char *ret_segment);

/* Write text[0..len) percent-encoded, with a NUL, and return the length.  ret_text needs
 * 3 * len + 1 bytes.  Letters, digits, "-._~" and the characters in kept are not encoded.  A "%" in
 * kept preserves only existing escapes: "50% a%20b" becomes "50%25%20a%20b". */
size_t catalog_url_encode(const char *text, size_t len, const char *kept, char *ret_text);

/* Append the same to a buffer, without the NUL.  Returns 0, -ENOMEM. */
int catalog_url_append(struct catalog_buffer *out, const char *text, size_t len, const char *kept);
int catalog_url_append_segment(struct catalog_buffer *out, const char *text);

/* The byte of an escape such as "%7E" at the start of text, or -1.  A NUL also ends the text. */
int catalog_url_escape(const char *text, size_t len);

/* Decode the escapes of one UTF-8 character at the start of text.  Returns the number of bytes,
 * which is that of the escapes, or 0 if there is no such character. */
size_t catalog_url_character(const char *text, char ret_bytes[4], uint32_t *ret_character);

/* Decode text[0..len) into at most len bytes, which may include NULs, and return their number.  An
 * incomplete escape stays as it is. */
size_t catalog_url_decode(const char *text, size_t len, char *ret_bytes);

/* Pointers into "https://ann@example.org:8080/a.csv?q#top".  Each part ends where the next starts.
 */
struct catalog_url_parts {
	const char *authority; /* "ann@..."; the start of the text if it has no "://" */
	const char *host;      /* "example.org:8080..." */
	const char *path;      /* "/a.csv..." */
	const char *query;     /* "?q#top" */
};

/* Split any text, without checking it. */
struct catalog_url_parts catalog_url_split(const char *url);

/* The text between the last of these separators and the query: "a.csv" for "/", "csv" for "/.". */
struct catalog_span catalog_url_last(const char *url, const char *separators);

/* Whether url starts with "http://" or "https://", in any case.  It may be NULL. */
bool catalog_url_is_http(const char *url);

/* The same, but "ftp://" counts too. */
bool catalog_url_is_http_or_ftp(const char *url);

/* Whether two URLs have the same catalog_url_core(). */
bool catalog_url_is_same(const char *a, const char *b);

/* The part of a value that tells: of a URL what is after the last "/" or "#", else all of it. */
struct catalog_span catalog_url_tail(const char *text, size_t len);

#endif
