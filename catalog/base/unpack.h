/* catalog/base/unpack.h - the MessagePack reader: one value at a time, from untrusted bytes.
 *
 * Nothing is allocated.  A value that is missing, has another type or exceeds its limit marks the
 * reader as bad.  From then on every function returns an empty value, so a caller can read all
 * fields and check once, with catalog_unpack_done().
 *
 * msgpack-c is not used for reading: it builds a tree and allocates an array's elements when it
 * sees the header, so five bytes from a peer can reserve half a gigabyte.
 */
#ifndef CATALOG_BASE_UNPACK_H
#define CATALOG_BASE_UNPACK_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

struct catalog_unpack {
	struct catalog_span rest; /* borrowed */
	bool is_bad;
};

/* Begin to read bytes, which are borrowed. */
struct catalog_unpack catalog_unpack_of(struct catalog_span bytes);

/* Mark the reader as bad unless the condition holds. */
void catalog_unpack_require(struct catalog_unpack *unpack, bool condition);

/* The header of a map or array: the number of pairs or elements that follow, at most max. */
size_t catalog_unpack_map(struct catalog_unpack *unpack, size_t max);
size_t catalog_unpack_array(struct catalog_unpack *unpack, size_t max);

/* The header of an array of exactly count elements. */
void catalog_unpack_tuple(struct catalog_unpack *unpack, size_t count);

/* Whether the next value is an array.  It is not consumed. */
bool catalog_unpack_is_array(const struct catalog_unpack *unpack);

/* Consume a nil, if it is next. */
bool catalog_unpack_nil(struct catalog_unpack *unpack);

/* An integer from 0 to max, in any encoding. */
uint64_t catalog_unpack_unsigned(struct catalog_unpack *unpack, uint64_t max);

/* The same, but signed encodings are refused, as charters and node entries require. */
uint64_t catalog_unpack_number(struct catalog_unpack *unpack, uint64_t max);

/* An integer that fits int64_t, in any encoding. */
int64_t catalog_unpack_int(struct catalog_unpack *unpack);

/* A str or bin, borrowed.  A str is not checked to be UTF-8. */
struct catalog_span catalog_unpack_str(struct catalog_unpack *unpack);
struct catalog_span catalog_unpack_bin(struct catalog_unpack *unpack);

/* A bin that may be truncated: the part of it that is present, borrowed. */
struct catalog_span catalog_unpack_bin_prefix(struct catalog_unpack *unpack);

/* A str of 1 to room - 1 bytes without a NUL, copied and NUL-terminated; "" if bad. */
void catalog_unpack_text(struct catalog_unpack *unpack, char *ret_text, size_t room);

/* A bin of exactly len bytes, copied; zeros if bad. */
void catalog_unpack_bytes(struct catalog_unpack *unpack, uint8_t *ret_bytes, size_t len);

/* The encoding of the next value, of any type, borrowed. */
struct catalog_span catalog_unpack_any(struct catalog_unpack *unpack);

/* Whether every read succeeded and no bytes are left. */
bool catalog_unpack_done(const struct catalog_unpack *unpack);

/* The length of the value that bytes begin with.  Returns 0, -EBADMSG if it is truncated or not
 * MessagePack. */
int catalog_unpack_measure(struct catalog_span bytes, size_t *ret_len);

/* Check that bytes are exactly one value.  *ret_values (may be NULL) counts it and all values in
 * it, keys included.  Returns 0, -EBADMSG. */
int catalog_unpack_check(struct catalog_span bytes, size_t *ret_values);

#endif
