/* catalog/base/value_read.h - read-only values, such as the listings of a response, decoded into
 * one reusable block of memory.
 */
#ifndef CATALOG_BASE_VALUE_READ_H
#define CATALOG_BASE_VALUE_READ_H

#include "catalog/base/value.h"

/* As catalog_value_decode(), of at most depth_max lists and maps inside one another.  The value
 * lies in *room, of which it takes all: borrowed until that is used again or closed, and never
 * freed by itself.  Returns likewise. */
int catalog_value_read(struct catalog_span bytes, unsigned depth_max, struct catalog_buffer *room,
		       const struct catalog_value **ret_value);

/* A key of a map that the caller does not need.  An array of them is in byte order and ends with a
 * NULL key.  For a list it applies to each map in the list. */
struct catalog_value_unread {
	const char *key;
	const struct catalog_value_unread *within; /* only these of its child; NULL: all of it */
};

/* The same, but leave out what is unread.  That part is only checked to be msgpack, so use this for
 * values that were read whole before. */
int catalog_value_read_part(struct catalog_span bytes, unsigned depth_max,
			    const struct catalog_value_unread *unread, struct catalog_buffer *room,
			    const struct catalog_value **ret_value);

#endif
