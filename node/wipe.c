#include "node/wipe.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>

void node_wipe_consume(struct catalog_buffer *buffer, size_t len)
{
	assert(len <= buffer->len);
	if (len == 0)
		return;
	buffer->len -= len;
	memmove(buffer->bytes, buffer->bytes + len, buffer->len);
	explicit_bzero(buffer->bytes + buffer->len, len);
}

void node_wipe_close(struct catalog_buffer *buffer)
{
	node_wipe_consume(buffer, buffer->len);
	catalog_buffer_close(buffer);
}

static void wipe_strings(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (text != NULL) /* the caller owns the value, so the cast is safe */
		explicit_bzero((char *)(uintptr_t)text, catalog_value_text_len(value));
	for (size_t i = 0; i < catalog_value_count(value); i++)
		wipe_strings(catalog_value_at(value, i, NULL));
}

void node_wipe_free(struct catalog_value *value)
{
	wipe_strings(value);
	catalog_value_free(value);
}
