/* tests/semantic/weights.h - a model with generated weights and a tiny vocabulary, in the
 * publisher's formats. */
#ifndef TESTS_SEMANTIC_WEIGHTS_H
#define TESTS_SEMANTIC_WEIGHTS_H

#include <stdio.h>
#include <string.h>

#include "catalog/search/encoder/convert.h"
#include "catalog/search/encoder/layers.h"
#include "tests/fuzz/target.h"

#define WEIGHTS_WIDTH      CATALOG_ENCODER_WIDTH
#define WEIGHTS_PIECES_MAX 64

static inline struct catalog_span weights_text(const char *text)
{
	return (struct catalog_span){(const uint8_t *)text, strlen(text)};
}

/* Fill a tensor of a layer, or of the embeddings if that is -1.  The values depend only on the
 * name. Each is a multiple of 1/1024, and each row has the largest, so the conversion rounds
 * nothing. */
static inline void weights_fill(int layer, const char *name, const char *part, size_t count,
				float *ret_values)
{
	bool is_scale = strstr(name, "Norm") != NULL && strcmp(part, "weight") == 0;
	uint32_t state = (uint32_t)(layer * 1000 + part[0]);

	for (const char *c = name; *c != '\0'; c++)
		state = state * 31 + (uint32_t)*c;
	for (size_t i = 0; i < count; i++) {
		int value;

		state = state * 1664525 + 1013904223;
		value = i % WEIGHTS_WIDTH == 0 ? 127 : (int)((state >> 16) % 255) - 127;
		ret_values[i] = (float)(is_scale ? 1024 + value / 8 * 8 : value) / 1024;
	}
}

struct weights_file {
	struct catalog_buffer index, data;
};

/* Add the weights, and as many biases as the last parameter says. */
static inline void weights_add(struct weights_file *file, int layer, const char *name,
			       size_t weights, size_t biases)
{
	static float values[WEIGHTS_WIDTH * CATALOG_ENCODER_INNER];
	char group[40] = "embeddings";

	if (layer >= 0)
		(void)snprintf(group, sizeof group, "encoder.layer.%d", layer);
	for (int is_bias = 0; is_bias <= (biases > 0); is_bias++) {
		size_t count = is_bias ? biases : weights, len = file->data.len;
		const char *part = is_bias ? "bias" : "weight";

		weights_fill(layer, name, part, count, values);
		require(catalog_buffer_print(
				&file->index,
				"%c\"%s.%s.%s\":{\"dtype\":\"BF16\",\"data_offsets\":[%zu,%zu]}",
				len == 0 ? '{' : ',', group, name, part, len,
				len + 2 * count) == 0);
		for (size_t i = 0; i < count; i++)
			require(catalog_buffer_append(&file->data, (char *)&values[i] + 2, 2) == 0);
	}
}

/* The caller closes the results of the following functions. */
static inline struct catalog_buffer weights_safetensors(int layers)
{
	static const char *const squares[] = {"attention.self.query", "attention.self.key",
					      "attention.self.value", "attention.output.dense"};
	const size_t width = WEIGHTS_WIDTH, inner = CATALOG_ENCODER_INNER;
	struct weights_file file = {0};
	uint64_t len = 0;

	require(catalog_buffer_append(&file.index, &len, sizeof len) == 0);
	weights_add(&file, -1, "word_embeddings", WEIGHTS_PIECES_MAX * width, 0);
	weights_add(&file, -1, "position_embeddings", (CATALOG_ENCODER_TOKENS_MAX + 2) * width, 0);
	weights_add(&file, -1, "token_type_embeddings", width, 0);
	weights_add(&file, -1, "LayerNorm", width, width);
	for (int layer = 0; layer < layers; layer++) {
		weights_add(&file, layer, "output.dense", inner * width, width);
		weights_add(&file, layer, "intermediate.dense", inner * width, inner);
		for (size_t i = 0; i < 4; i++)
			weights_add(&file, layer, squares[i], width * width, width);
		weights_add(&file, layer, "attention.output.LayerNorm", width, width);
		weights_add(&file, layer, "output.LayerNorm", width, width);
	}
	require(catalog_buffer_print(&file.index, "}") == 0);
	len = file.index.len - sizeof len;
	memcpy(file.index.bytes, &len, sizeof len);
	require(catalog_buffer_append(&file.index, file.data.bytes, file.data.len) == 0);
	catalog_buffer_close(&file.data);
	return file.index;
}

static inline struct catalog_buffer weights_tokenizer(void)
{
	struct catalog_buffer json = {0};

	require(catalog_buffer_print(
			&json,
			"{\"model\":{\"vocab\":[[\"<s>\",0],[\"<pad>\",0],[\"</"
			"s>\",0],[\"<unk>\",0],"
			"[\"▁\",-4],[\"▁rain\",-9],[\"▁rainf\",-9],[\"▁ra\",-7],[\"in\",-6],["
			"\"fall\",-9],[\"é\",-8],[\"水\",-8],[\"水稻\",-9.5],[\"～\",-9],") == 0);
	for (int c = 'a'; c <= 'z'; c++)
		require(catalog_buffer_print(&json, "[\"%c\",-8],", c) == 0);
	require(catalog_buffer_print(&json, "[\"<mask>\",0]]}}") == 0);
	return json;
}

static inline struct catalog_buffer weights_model(int layers,
						  struct catalog_encoder_model *ret_model)
{
	struct catalog_buffer weights = weights_safetensors(layers), json = weights_tokenizer(),
			      file;

	require(catalog_encoder_convert(catalog_buffer_span(&weights), catalog_buffer_span(&json),
					&file) == 0);
	require(catalog_encoder_model_open(catalog_buffer_span(&file), ret_model) == 0);
	catalog_buffer_close(&weights);
	catalog_buffer_close(&json);
	return file;
}

static inline void weights_encode(const struct catalog_encoder_model *model,
				  const struct catalog_encoder_tokens *tokens,
				  enum catalog_encoder_instructions set, double *ret_vector)
{
	struct catalog_encoder_layers *layers;

	require(catalog_encoder_layers_new(model, set, &layers) == 0);
	catalog_encoder_layers_run(layers, tokens, ret_vector);
	catalog_encoder_layers_free(layers);
}

#endif
