/* catalog/search/encoder/convert.c - a safetensors file has the length of its index (8 bytes), the
 * index as JSON, and the tensors.  Their values are bfloat16, which is the upper half of a float.
 */
#include "catalog/search/encoder/convert.h"

#include <endian.h>
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/search/encoder/model.h"

#define WIDTH          CATALOG_ENCODER_WIDTH
#define PANEL          CATALOG_ENCODER_PANEL
#define VALUE_BYTES    2
#define FIRST_POSITION 2 /* XLM-RoBERTa counts from the token after the padding token */

struct tensors {
	struct catalog_value *index;
	struct catalog_span data;
	char group[40]; /* the start of the names, such as "encoder.layer.0" */
	bool is_bad;    /* a tensor was missing or too short, or had a value that is not finite */
};

/* Return a number of a list, or 0. */
static double number_at(const struct catalog_value *list, size_t i)
{
	enum catalog_value_type type = catalog_value_type(catalog_values_at(list, i));

	return type == CATALOG_VALUE_INT || type == CATALOG_VALUE_DOUBLE
		       ? catalog_value_double(catalog_values_at(list, i))
		       : 0;
}

/* Return the bytes of a tensor, which are empty if there is no such tensor. */
static struct catalog_span find(const struct tensors *tensors, const char *name, const char *part)
{
	const struct catalog_value *entry, *offsets;
	double from, to;
	char key[120];

	(void)snprintf(key, sizeof key, "%s.%s.%s", tensors->group, name, part); /* it fits */
	entry = catalog_value_get(tensors->index, key);
	offsets = catalog_value_get(entry, "data_offsets");
	from = number_at(offsets, 0);
	to = number_at(offsets, 1);
	if (from < 0 || from > to || to > (double)tensors->data.len ||
	    strcmp(catalog_value_get_text(entry, "dtype"), "BF16") != 0)
		return (struct catalog_span){0};
	return (struct catalog_span){tensors->data.bytes + (size_t)from, (size_t)(to - from)};
}

/* Read a row of count values.  After any failure, they are zero. */
static void read_row(struct tensors *tensors, struct catalog_span tensor, size_t row, size_t count,
		     float *ret_values)
{
	bool is_bad = tensors->is_bad || tensor.bytes == NULL ||
		      (row + 1) * count > tensor.len / VALUE_BYTES;

	for (size_t i = 0; !is_bad && i < count; i++) {
		const uint8_t *value = tensor.bytes + (row * count + i) * VALUE_BYTES;
		uint32_t bits = (uint32_t)value[0] << 16 | (uint32_t)value[1] << 24;

		memcpy(&ret_values[i], &bits, sizeof bits);
		is_bad = !isfinite(ret_values[i]);
	}
	if (is_bad)
		memset(ret_values, 0, count * sizeof *ret_values);
	tensors->is_bad = is_bad;
}

/* Round values to bytes, which are step apart.  Returns their scale. */
static float quantise(const float *values, size_t count, size_t step, int8_t *ret_bytes)
{
	float largest = 1e-20f, scale;

	for (size_t i = 0; i < count; i++)
		largest = fabsf(values[i]) > largest ? fabsf(values[i]) : largest;
	scale = largest / INT8_MAX;
	for (size_t i = 0; i < count; i++)
		ret_bytes[i * step] = (int8_t)(values[i] / scale + copysignf(0.5f, values[i]));
	return scale;
}

static void read_norm(struct tensors *tensors, const char *name,
		      struct catalog_encoder_norm *ret_norm)
{
	read_row(tensors, find(tensors, name, "weight"), 0, WIDTH, ret_norm->scale);
	read_row(tensors, find(tensors, name, "bias"), 0, WIDTH, ret_norm->bias);
}

static void read_linear(struct tensors *tensors, const char *name, size_t count, size_t outputs,
			int8_t *ret_weights, float *ret_scale, float *ret_bias)
{
	struct catalog_span weights = find(tensors, name, "weight");
	float values[CATALOG_ENCODER_INNER];
	size_t inputs = count / outputs;

	for (size_t i = 0; i < outputs && !tensors->is_bad; i++) {
		read_row(tensors, weights, i, inputs, values);
		ret_scale[i] = quantise(values, inputs, PANEL,
					ret_weights + i / PANEL * PANEL * inputs + i % PANEL);
	}
	read_row(tensors, find(tensors, name, "bias"), 0, outputs, ret_bias);
}

#define READ_LINEAR(tensors, name, map)                                                            \
	read_linear(tensors, name, sizeof(map).weights, sizeof(map).bias / sizeof(float),          \
		    (map).weights, (map).scale, (map).bias)

/* Make a layer the current group.  Returns whether it exists. */
static bool select_layer(struct tensors *tensors, unsigned number)
{
	(void)snprintf(tensors->group, sizeof tensors->group, "encoder.layer.%u",
		       number); /* it fits */
	return find(tensors, "output.dense", "bias").len > 0;
}

static void read_layer(struct tensors *tensors, struct catalog_encoder_layer *ret_layer)
{
	READ_LINEAR(tensors, "attention.self.query", ret_layer->query);
	READ_LINEAR(tensors, "attention.self.key", ret_layer->key);
	READ_LINEAR(tensors, "attention.self.value", ret_layer->value);
	READ_LINEAR(tensors, "attention.output.dense", ret_layer->mix);
	READ_LINEAR(tensors, "intermediate.dense", ret_layer->up);
	READ_LINEAR(tensors, "output.dense", ret_layer->down);
	read_norm(tensors, "attention.output.LayerNorm", &ret_layer->after_mix);
	read_norm(tensors, "output.LayerNorm", &ret_layer->after_down);
}

/* All tokens have the same type, so its embedding is added to those of the positions. */
static void read_embeddings(struct tensors *tensors, const struct catalog_encoder_model *model)
{
	struct catalog_span positions, words;
	float values[WIDTH];

	memcpy(tensors->group, "embeddings", sizeof "embeddings");
	positions = find(tensors, "position_embeddings", "weight");
	words = find(tensors, "word_embeddings", "weight");
	for (size_t i = 0; i < model->header->piece_count; i++) {
		read_row(tensors, words, i, WIDTH, values);
		model->rows[i].scale = quantise(values, WIDTH, 1, model->rows[i].values);
	}
	read_norm(tensors, "LayerNorm", &model->input->norm);
	read_row(tensors, find(tensors, "token_type_embeddings", "weight"), 0, WIDTH, values);
	for (size_t i = 0; i < CATALOG_ENCODER_TOKENS_MAX && !tensors->is_bad; i++) {
		read_row(tensors, positions, FIRST_POSITION + i, WIDTH, model->input->positions[i]);
		for (size_t k = 0; k < WIDTH; k++)
			model->input->positions[i][k] += values[k];
	}
}

/* The vocabulary is a list of [piece, score]. */
static struct catalog_span piece_at(const struct catalog_value *vocabulary, size_t token)
{
	const char *text =
		catalog_value_text(catalog_values_at(catalog_values_at(vocabulary, token), 0));

	text = text != NULL ? text : "";
	return (struct catalog_span){(const uint8_t *)text, strlen(text)};
}

static void read_pieces(const struct catalog_value *vocabulary,
			const struct catalog_encoder_model *model)
{
	uint32_t start = 0;

	for (uint32_t token = 0; token < model->header->piece_count; token++) {
		struct catalog_span piece = piece_at(vocabulary, token);
		double score = number_at(catalog_values_at(vocabulary, token), 1);

		model->pieces[token] =
			(struct catalog_encoder_piece){start, (uint32_t)piece.len, (float)score};
		memcpy(model->text + start, piece.bytes, piece.len);
		start += (uint32_t)piece.len;
		if (score < 0) /* special tokens, such as <mask>, have 0 */
			model->slots[catalog_encoder_model_slot(model, piece)] = token;
	}
}

static int write_model(struct tensors *tensors, const struct catalog_value *vocabulary,
		       struct catalog_buffer *file)
{
	size_t count = catalog_value_count(vocabulary), len;
	struct catalog_encoder_header header = {.magic = CATALOG_ENCODER_MAGIC,
						.piece_count = (uint32_t)count};
	struct catalog_encoder_model model;

	while (select_layer(tensors, header.layer_count))
		header.layer_count++;
	if (count <= CATALOG_ENCODER_UNKNOWN || count > CATALOG_ENCODER_PIECES_MAX ||
	    header.layer_count > CATALOG_ENCODER_LAYERS_MAX)
		return -EBADMSG;
	for (size_t i = 0; i < count; i++)
		header.text_len += (uint32_t)piece_at(vocabulary, i).len;
	len = catalog_encoder_model_len(&header);
	if (catalog_buffer_reserve(file, len) != 0)
		return -ENOMEM;
	file->len = len;
	memset(file->bytes, 0, len);
	memcpy(file->bytes, &header, sizeof header);
	catalog_encoder_model_locate(file->bytes, &model);
	read_pieces(vocabulary, &model);
	read_embeddings(tensors, &model);
	for (unsigned i = 0; select_layer(tensors, i); i++)
		read_layer(tensors, &model.layers[i]);
	if (tensors->is_bad)
		return -EBADMSG;
	catalog_encoder_model_hash(catalog_buffer_span(file), &model.header->hash);
	return 0;
}

int catalog_encoder_convert(struct catalog_span weights, struct catalog_span tokenizer,
			    struct catalog_buffer *ret_file)
{
	struct catalog_value *settings = NULL;
	struct tensors tensors = {0};
	uint64_t len;
	int r;

	*ret_file = (struct catalog_buffer){0};
	if (weights.len < sizeof len || tokenizer.len > INT32_MAX)
		return -EBADMSG;
	memcpy(&len, weights.bytes, sizeof len);
	len = le64toh(len);
	if (len > weights.len - sizeof len)
		return -EBADMSG;
	tensors.data = (struct catalog_span){weights.bytes + sizeof len + len,
					     weights.len - sizeof len - len};
	r = catalog_json_read((struct catalog_span){weights.bytes + sizeof len, len},
			      &tensors.index, NULL);
	if (r == 0)
		r = catalog_json_read(tokenizer, &settings, NULL);
	if (r == 0)
		r = write_model(&tensors,
				catalog_value_get(catalog_value_get(settings, "model"), "vocab"),
				ret_file);
	catalog_value_free(settings);
	catalog_value_free(tensors.index);
	return r == -E2BIG ? -EBADMSG : r;
}
