#include "catalog/base/pack.h"

#include <assert.h>
#include <string.h>

#include <msgpack.h>

#define PACKER(buffer) (&(msgpack_packer){(buffer), append})

/* Unlike catalog_buffer_append(), this is inlined with the constant length of each head. */
static inline int append(void *arg, const char *bytes, size_t len)
{
	struct catalog_buffer *buffer = arg;
	int r = catalog_buffer_reserve(buffer, len);

	if (r == 0) {
		memcpy(buffer->bytes + buffer->len, bytes, len);
		buffer->len += len;
	}
	return r;
}

int catalog_pack_map(struct catalog_buffer *buffer, uint32_t count)
{
	return msgpack_pack_map(PACKER(buffer), count);
}

int catalog_pack_array(struct catalog_buffer *buffer, uint32_t count)
{
	return msgpack_pack_array(PACKER(buffer), count);
}

int catalog_pack_nil(struct catalog_buffer *buffer)
{
	return msgpack_pack_nil(PACKER(buffer));
}

int catalog_pack_number(struct catalog_buffer *buffer, uint64_t number)
{
	return msgpack_pack_uint64(PACKER(buffer), number);
}

int catalog_pack_int(struct catalog_buffer *buffer, int64_t number)
{
	return msgpack_pack_int64(PACKER(buffer), number);
}

int catalog_pack_bool(struct catalog_buffer *buffer, bool b)
{
	return b ? msgpack_pack_true(PACKER(buffer)) : msgpack_pack_false(PACKER(buffer));
}

int catalog_pack_double(struct catalog_buffer *buffer, double number)
{
	return msgpack_pack_double(PACKER(buffer), number);
}

int catalog_pack_text(struct catalog_buffer *buffer, const char *text)
{
	return catalog_pack_text_n(buffer, text, strlen(text));
}

int catalog_pack_text_n(struct catalog_buffer *buffer, const char *text, size_t len)
{
	int r = msgpack_pack_str(PACKER(buffer), len);

	assert(len <= UINT32_MAX);
	return r != 0 ? r : catalog_buffer_append(buffer, text, len);
}

int catalog_pack_bin(struct catalog_buffer *buffer, const void *bytes, size_t len)
{
	int r = msgpack_pack_bin(PACKER(buffer), len);

	assert(len <= UINT32_MAX);
	return r != 0 ? r : catalog_buffer_append(buffer, bytes, len);
}
