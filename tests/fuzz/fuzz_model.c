/* A model's file that opens is safe to use, and every converted file opens.
 *
 * An input that starts with "{" replaces tokenizer.json, and then the index of the weights.  Any
 * other is a list of changes to a valid file: three bytes each, for the table, the offset and the
 * value.  The hash is then corrected, because it would hide all other checks. */
#include <errno.h>

#include "tests/semantic/weights.h"

const unsigned fuzz_random_inputs = 30;

static struct catalog_buffer weights, tokenizer, valid;

static bool opens(struct catalog_span file)
{
	struct catalog_encoder_tokens tokens;
	struct catalog_encoder_model model;
	double vector[CATALOG_ENCODER_WIDTH];

	if (catalog_encoder_model_open(file, &model) != 0)
		return false;
	require(catalog_encoder_tokens_of(&model, weights_text("rainfall 水稻 abcxyz?!"),
					  &tokens) == 0);
	weights_encode(&model, &tokens, catalog_encoder_products_best(), vector);
	return true;
}

static void convert(struct catalog_span tensors, struct catalog_span json)
{
	struct catalog_buffer file;
	int r = catalog_encoder_convert(tensors, json, &file);

	require(r == -EBADMSG || (r == 0 && opens(catalog_buffer_span(&file))));
	catalog_buffer_close(&file);
}

static void convert_with_index(struct catalog_span index)
{
	struct catalog_buffer file = {0};
	uint64_t len = index.len;

	require(catalog_buffer_append(&file, &len, sizeof len) == 0);
	require(catalog_buffer_append(&file, index.bytes, index.len) == 0);
	memcpy(&len, weights.bytes, sizeof len);
	len += sizeof len;
	require(catalog_buffer_append(&file, weights.bytes + len, weights.len - len) == 0);
	catalog_buffer_trim(&file);
	convert(catalog_buffer_span(&file), catalog_buffer_span(&tokenizer));
	catalog_buffer_close(&file);
}

/* The copy has the length that its header claims, if that is small, and no byte more. */
static void change(const struct catalog_encoder_model *model, struct catalog_span changes)
{
	void *tables[] = {model->header, model->pieces, model->pieces + 20,
			  model->rows,   model->slots,  model->text};
	uint8_t *copy = calloc(2, valid.len);
	struct catalog_span file;

	require(copy != NULL);
	memcpy(copy, valid.bytes, valid.len);
	for (size_t i = 0; i + 3 <= changes.len; i += 3) {
		const uint8_t *one = changes.bytes + i, *table = tables[one[0] % 6];

		copy[table - valid.bytes + one[1]] = one[2];
	}
	file.len = catalog_encoder_model_len((void *)copy);
	if (file.len > 2 * valid.len)
		file.len = valid.len;
	file.bytes = realloc(copy, file.len);
	copy = (uint8_t *)(uintptr_t)file.bytes;
	require(copy != NULL);
	catalog_encoder_model_hash(file, &((struct catalog_encoder_header *)copy)->hash);
	require(opens(file) || changes.len >= 3);
	free(copy);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct catalog_encoder_model model;
	const struct catalog_span input = {data, size};

	if (valid.len == 0) {
		weights = weights_safetensors(0);
		tokenizer = weights_tokenizer();
		valid = weights_model(0, &model);
	}
	convert(input, catalog_buffer_span(&tokenizer));
	if (size > 0 && data[0] == '{') {
		convert(catalog_buffer_span(&weights), input);
		convert_with_index(input);
	} else {
		change(&model, input);
	}
	return 0;
}
