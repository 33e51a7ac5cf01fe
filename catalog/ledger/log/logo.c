#include "catalog/ledger/log/logo.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/pack.h"
#include "catalog/base/unpack.h"
#include "catalog/ledger/log/log.h"

/* The signature, and the length and type of the first chunk; the width and height follow. */
static const uint8_t start[] = {0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n',
				0,    0,   0,   13,  'I',  'H',  'D',  'R'};
static const uint8_t end[] = {0, 0, 0, 0, 'I', 'E', 'N', 'D', 0xae, 0x42, 0x60, 0x82};

#define HEADER_BYTES 33

static bool is_within(const uint8_t *bytes, uint32_t most)
{
	uint32_t number = (uint32_t)bytes[0] << 24 | (uint32_t)bytes[1] << 16 |
			  (uint32_t)bytes[2] << 8 | bytes[3];

	return number >= 1 && number <= most;
}

static bool is_valid(struct catalog_span png)
{
	return png.len >= HEADER_BYTES && png.len <= CATALOG_LOGO_BYTES_MAX &&
	       memcmp(png.bytes, start, sizeof start) == 0 &&
	       is_within(png.bytes + sizeof start, CATALOG_LOGO_WIDTH_MAX) &&
	       is_within(png.bytes + sizeof start + 4, CATALOG_LOGO_HEIGHT_MAX);
}

struct catalog_span catalog_logo_decode(struct catalog_span body)
{
	struct catalog_unpack from = catalog_unpack_of(body);
	size_t count = body.len > 0 && catalog_unpack_check(body, NULL) == 0
			       ? catalog_unpack_map(&from, body.len)
			       : 0;

	for (size_t i = 0; i < count; i++) {
		struct catalog_unpack key = catalog_unpack_of(catalog_unpack_any(&from));
		struct catalog_unpack value = catalog_unpack_of(catalog_unpack_any(&from));
		struct catalog_span name = catalog_unpack_str(&key),
				    png = catalog_unpack_bin(&value);

		if (name.len == 3 && memcmp(name.bytes, "png", 3) == 0)
			return is_valid(png) ? png : (struct catalog_span){0};
	}
	return (struct catalog_span){0};
}

int catalog_logo_update(struct catalog_span old, struct catalog_span png,
			struct catalog_buffer *body)
{
	struct catalog_span current = catalog_logo_decode(old);
	int r;

	if (png.len == 0)
		return old.len > 1 ? catalog_pack_map(body, 0) : 0;
	if (!is_valid(png) || memmem(png.bytes, png.len, end, sizeof end) == NULL)
		return -EINVAL;
	if (current.len == png.len && memcmp(current.bytes, png.bytes, png.len) == 0)
		return 0;
	r = catalog_pack_map(body, 1);
	if (r == 0)
		r = catalog_pack_text(body, "png");
	return r == 0 ? catalog_pack_bin(body, png.bytes, png.len) : r;
}

int catalog_logo_find(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *bytes,
		      struct catalog_span *ret_body)
{
	struct catalog_entry entry;
	int r = catalog_log_newest(txn, log, CATALOG_ENTRY_MEMBER, CATALOG_LOGO_ID, bytes, &entry);

	*ret_body = r == 0 ? entry.body : (struct catalog_span){0};
	return r == -ENOENT ? 0 : r;
}
