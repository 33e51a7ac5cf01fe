/* Any bytes give valid tokens, and a further word changes none of the earlier ones. */
#include <errno.h>

#include "tests/semantic/weights.h"

const unsigned fuzz_random_inputs = 300;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct catalog_encoder_model model;
	static struct catalog_buffer file;
	const uint8_t *space = memrchr(data, ' ', size);
	struct catalog_span text = {data, size};
	struct catalog_encoder_tokens all, start;
	int r;

	if (file.len == 0)
		file = weights_model(0, &model);
	r = catalog_encoder_tokens_of(&model, text, &all);
	require(r == (size > CATALOG_ENCODER_TEXT_BYTES_MAX ? -E2BIG : 0));
	if (r != 0)
		return 0;
	require(all.count >= 2 && all.count <= CATALOG_ENCODER_TOKENS_MAX);
	require(all.ids[0] == CATALOG_ENCODER_START &&
		all.ids[all.count - 1] == CATALOG_ENCODER_END);
	for (size_t i = 1; i + 1 < all.count; i++) {
		require(all.ids[i] >= CATALOG_ENCODER_UNKNOWN &&
			all.ids[i] < model.header->piece_count - 1);
		require(all.ids[i] != CATALOG_ENCODER_UNKNOWN || all.ids[i - 1] != all.ids[i]);
	}
	text.len = space != NULL ? (size_t)(space - data) : 0;
	require(catalog_encoder_tokens_of(&model, text, &start) == 0 && start.count <= all.count);
	require(memcmp(start.ids, all.ids, (start.count - 1) * sizeof *all.ids) == 0);
	return 0;
}
