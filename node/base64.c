#include "node/base64.h"

#include "catalog/ledger/proof/note.h"
#include "node/wipe.h"

struct catalog_value *node_base64_value(struct catalog_span bytes)
{
	struct catalog_buffer text = {0};
	struct catalog_value *value = NULL;

	if (catalog_note_append_base64(&text, bytes) == 0)
		value = catalog_value_new_string_n((const char *)text.bytes, text.len);
	node_wipe_close(&text);
	return value;
}

int node_base64_read(const struct catalog_value *value, struct catalog_buffer *ret_bytes)
{
	struct catalog_span text = {(const uint8_t *)catalog_value_text(value),
				    catalog_value_text_len(value)};
	size_t room = text.len / 4 * 3, len = 0;
	int r = catalog_buffer_reserve(ret_bytes, room + 1);

	if (r == 0)
		r = catalog_note_base64(text, ret_bytes->bytes + ret_bytes->len, room, &len);
	if (r == 0)
		ret_bytes->len += len;
	return r;
}
