/* A remark that can be decoded is plain text, and survives encoding and decoding again. */
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/ledger/council/remark.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_remark remark, again;
	struct catalog_buffer buffer = {0};

	if (catalog_remark_decode((struct catalog_span){data, size}, &remark) != 0)
		return 0;
	require(remark.role == CATALOG_REMARK_REASON || remark.role == CATALOG_REMARK_OBJECTION);
	require(catalog_utf8_is_text(remark.text, strlen(remark.text), true));
	require(catalog_remark_encode(remark.role, remark.text, remark.marks, &buffer) == 0);
	require(catalog_remark_decode(catalog_buffer_span(&buffer), &again) == 0);
	require(again.role == remark.role && strcmp(again.text, remark.text) == 0 &&
		strcmp(again.marks, remark.marks) == 0);
	catalog_buffer_close(&buffer);
	return 0;
}
