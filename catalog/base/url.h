/* catalog/base/url.h - whether a text is an absolute URL (RFC 3986), and how one that people wrote
 * becomes it. */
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

/* The part of a value that tells: of a URL what is after the last "/" or "#", else all of it. */
struct catalog_span catalog_url_tail(const char *text, size_t len);

#endif
