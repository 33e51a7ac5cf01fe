/* catalog/base/wire.h - look over MessagePack bytes before trusting a decoder.
 *
 * msgpack-c allocates an array's elements when it sees its header, before any
 * element has arrived: five hostile bytes reserve half a gigabyte.  Everything
 * that comes from a peer passes here first.
 */
#ifndef CATALOG_BASE_WIRE_H
#define CATALOG_BASE_WIRE_H

#include <stddef.h>
#include <stdint.h>

/* Measure the MessagePack value that the len bytes at bytes begin with.  *ret_len is how many
 * bytes it takes; others may follow.  Decoding it allocates O(*ret_len).  Bytes are borrowed for
 * the call.  Returns 0, or -EBADMSG if it is cut short or not MessagePack. */
int catalog_wire_measure(const void *bytes, size_t len, size_t *ret_len);

/* Check that the len bytes at bytes are exactly one complete MessagePack
 * value.  Afterwards decoding it allocates O(len).  Bytes are borrowed for the
 * call.  Returns 0, or -EBADMSG if they are cut short, have something left
 * over, or are not MessagePack. */
int catalog_wire_check(const void *bytes, size_t len);

/* The same, and count the values that it holds, itself and the keys of maps included. */
int catalog_wire_count(const void *bytes, size_t len, size_t *ret_values);

#endif
