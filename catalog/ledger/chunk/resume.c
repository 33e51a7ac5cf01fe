#include "catalog/ledger/chunk/resume.h"

#include <errno.h>
#include <stdint.h>

#include "catalog/base/unpack.h"
#include "catalog/ledger/chunk/data.h"
#include "catalog/base/hash.h"
#include "catalog/base/pack.h"

#define FIELDS 2 /* a whole chunk has more */

bool catalog_chunk_resume_is_of(struct catalog_span begun)
{
	struct catalog_chunk chunk = {.log = 0};
	struct catalog_unpack in;

	if (catalog_chunk_read_frame(&begun, &chunk) != 0)
		return false;
	in = catalog_unpack_of(begun);
	return begun.len > 0 && !catalog_unpack_is_array(&in);
}

int catalog_chunk_resume_cut(struct catalog_buffer *wire, size_t from)
{
	struct catalog_buffer rest = {0};
	struct catalog_hash before;
	int r;

	if (from == 0 || from >= wire->len)
		return 0;
	catalog_hash_of(wire->bytes, from, &before);
	r = catalog_pack_array(&rest, FIELDS);
	if (r == 0)
		r = catalog_pack_bin(&rest, before.bytes, sizeof before.bytes);
	if (r == 0)
		r = catalog_pack_bin(&rest, wire->bytes + from, wire->len - from);
	if (r != 0) {
		catalog_buffer_close(&rest);
		return r;
	}
	catalog_buffer_close(wire);
	*wire = rest;
	return 0;
}

int catalog_chunk_resume_join(struct catalog_buffer *begun, struct catalog_span rest)
{
	struct catalog_hash said, ours;
	struct catalog_span bytes;
	struct catalog_unpack in = catalog_unpack_of(rest);

	catalog_unpack_tuple(&in, FIELDS);
	if (in.is_bad)
		return -ENOENT;
	catalog_unpack_bytes(&in, said.bytes, sizeof said.bytes);
	bytes = catalog_unpack_bin_prefix(&in);
	if (in.is_bad)
		return -EBADMSG;
	if (begun->len + bytes.len > CATALOG_CHUNK_WIRE_MAX)
		return -E2BIG;
	catalog_hash_of(begun->bytes, begun->len, &ours);
	return catalog_hash_equal(&said, &ours)
		       ? catalog_buffer_append(begun, bytes.bytes, bytes.len)
		       : -ESTALE;
}
