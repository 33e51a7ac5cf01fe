/* tools/web/address.h - reads and changes the query parameters of a URL. */
#ifndef TOOLS_WEB_ADDRESS_H
#define TOOLS_WEB_ADDRESS_H

#include <stdint.h>

#include "catalog/base/buffer.h"

struct tools_address_parameter {
	const char *name;  /* ASCII, case-insensitive */
	const char *value; /* raw value, to be percent-encoded; NULL: none */
};

/* Append url with these parameters in place of those that have the same names, NUL-terminated (the
 * NUL is counted); other parameters are kept and the fragment is removed.
 * Returns 0, -EINVAL if it is not a URL, -ENOMEM. */
int tools_address_with(const char *url, const struct tools_address_parameter *parameters,
		       size_t count, struct catalog_buffer *ret_url);

/* Append url in the same way, without its query. */
int tools_address_bare(const char *url, struct catalog_buffer *ret_url);

/* Set one numeric parameter, like tools_address_with().  Appends nothing if url is not a URL.
 * Returns 0, -ENOMEM. */
int tools_address_with_number(const char *url, const char *name, uint64_t number,
			      struct catalog_buffer *ret_url);

/* Append url with those parameters of other that it lacks, NUL-terminated.  url must have a query
 * and no fragment.  Returns 0, -ENOMEM. */
int tools_address_merge(const char *url, const char *other, struct catalog_buffer *ret_url);

/* Return whether url has the parameter. */
bool tools_address_has(const char *url, const char *name);

/* Return whether url has the parameter with a value that is not empty. */
bool tools_address_is_set(const char *url, const char *name);

/* Read a numeric parameter.  False if url has none. */
bool tools_address_number(const char *url, const char *name, uint64_t *ret_number);

/* Append url, NUL-terminated, as a request needs it: an international host name in Punycode, and
 * other characters beyond ASCII percent-encoded.  A URL without these is appended as it is.
 * Returns 0, -EINVAL, -ENOMEM. */
int tools_address_ascii(const char *url, struct catalog_buffer *ret_url);

#endif
