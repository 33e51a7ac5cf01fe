/* tests/catalog/forging.h - writes chunks and entries that no honest node would send. */
#ifndef TESTS_CATALOG_FORGING_H
#define TESTS_CATALOG_FORGING_H

#include "catalog/base/pack.h"
#include "catalog/ledger/proof/merkle.h"
#include "catalog/model/entry.h"
#include "tests/test.h"

#define OK(call) assert_int_equal(call, 0)

enum forged_packing { FORGED_PLAIN = 0, FORGED_KEPT = 2 };

struct forged_frame {
	uint32_t log;
	uint64_t size, from;
	unsigned level;
	enum forged_packing packing;
	size_t proof_count;
	struct catalog_hash proof[CATALOG_MERKLE_PROOF_MAX];
};

/* Returns a chunk with these bytes as its array of items, and closes them.  The caller closes the
 * result. */
static inline struct catalog_buffer forge_chunk(const struct forged_frame *frame,
						struct catalog_buffer *items)
{
	const uint64_t numbers[] = {2, frame->log, frame->size, frame->level, frame->from};
	struct catalog_buffer wire = {0};

	OK(catalog_pack_array(&wire, 7));
	for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
		OK(catalog_pack_number(&wire, numbers[i]));
	OK(catalog_pack_array(&wire, (uint32_t)frame->proof_count));
	for (size_t i = 0; i < frame->proof_count; i++)
		OK(catalog_pack_bin(&wire, frame->proof[i].bytes, sizeof frame->proof[i].bytes));
	OK(catalog_pack_array(&wire, 2));
	OK(catalog_pack_number(&wire, frame->packing));
	OK(catalog_pack_bin(&wire, items->bytes, items->len));
	catalog_buffer_close(items);
	*items = (struct catalog_buffer){0};
	return wire;
}

/* Append an item that stands for one pruned entry. */
static inline void forge_hash(const uint8_t *hash, size_t len, struct catalog_buffer *items)
{
	OK(catalog_pack_array(items, 2));
	OK(catalog_pack_number(items, 0));
	OK(catalog_pack_bin(items, hash, len));
}

#endif
