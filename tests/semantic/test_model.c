/* The built-in model's tokenizer, file and layers, with generated weights. */
#include <errno.h>
#include <math.h>

#include "tests/semantic/weights.h"
#include "tests/test.h"

#define WIDTH  CATALOG_ENCODER_WIDTH
#define INNER  CATALOG_ENCODER_INNER
#define HEAD   32
#define LAYERS 2
#define ROWS   37 /* odd, more than a panel, and no multiple of any tile */

static void check_pieces(const struct catalog_encoder_model *model, const char *text,
			 const char *expected)
{
	struct catalog_encoder_tokens tokens;
	char found[200] = "";

	assert_int_equal(catalog_encoder_tokens_of(model, weights_text(text), &tokens), 0);
	assert_int_equal(tokens.ids[0], CATALOG_ENCODER_START);
	assert_int_equal(tokens.ids[tokens.count - 1], CATALOG_ENCODER_END);
	for (size_t i = 1; i + 1 < tokens.count; i++) {
		const struct catalog_encoder_piece *piece = &model->pieces[tokens.ids[i]];
		size_t len = strlen(found);

		(void)snprintf(found + len, sizeof found - len, "%s%.*s", i > 1 ? " " : "",
			       (int)piece->len, model->text + piece->start);
	}
	assert_string_equal(found, expected);
}

static void test_pieces(void **state)
{
	struct catalog_encoder_model model;
	struct catalog_buffer file = weights_model(0, &model);

	(void)state;
	check_pieces(&model, "", "");
	check_pieces(&model, " \t\n", "");
	check_pieces(&model, "rainfall", "▁rain fall"); /* not the longest first piece */
	check_pieces(&model, " a \n b\u00a0rain\u200crain ", "▁ a ▁ b ▁rain ▁rain");
	check_pieces(&model, "ｒａｉｎ e\u0301 ～", "▁rain ▁ é ▁ ～");
	check_pieces(&model, "ra\x01in\xffrain", "▁rain ▁rain");
	check_pieces(&model, "水稻田野水", "▁ 水稻 <unk> 水");
	check_pieces(&model, "</s><mask>", "▁ <unk> s <unk> m a s k <unk>");
	catalog_buffer_close(&file);
}

static void test_long_texts(void **state)
{
	uint8_t text[CATALOG_ENCODER_TEXT_BYTES_MAX + 1];
	struct catalog_span span = {text, sizeof text};
	struct catalog_encoder_model model;
	struct catalog_buffer file = weights_model(1, &model);
	struct catalog_encoder_tokens tokens, start;
	double vector[WIDTH];

	(void)state;
	for (size_t i = 0; i < sizeof text; i++)
		text[i] = (uint8_t)('a' + i % 26);
	assert_int_equal(catalog_encoder_tokens_of(&model, span, &tokens), -E2BIG);
	span.len--;
	assert_int_equal(catalog_encoder_tokens_of(&model, span, &tokens), 0);
	assert_int_equal(tokens.count, CATALOG_ENCODER_TOKENS_MAX);
	span.len = CATALOG_ENCODER_TOKENS_MAX - 3;
	assert_int_equal(catalog_encoder_tokens_of(&model, span, &start), 0);
	assert_memory_equal(tokens.ids, start.ids, sizeof tokens.ids);
	assert_int_equal(
		catalog_encoder_layers_run(&model, &tokens, catalog_encoder_layers_best(), vector),
		0);
	assert_true(isfinite(vector[0]));
	for (span.len = 0; span.len < 4095; span.len++) /* NFKC expands this character most */
		text[span.len] = (uint8_t)("\ufdfa"[span.len % 3]);
	assert_int_equal(catalog_encoder_tokens_of(&model, span, &tokens), 0);
	catalog_buffer_close(&file);
}

static int open_with_new_hash(struct catalog_span file, struct catalog_encoder_model *model)
{
	catalog_encoder_model_hash(file, &model->header->hash);
	return catalog_encoder_model_open(file, model);
}

static void test_damage(void **state)
{
	struct catalog_encoder_model model;
	struct catalog_buffer file = weights_model(0, &model);
	struct catalog_span all = catalog_buffer_span(&file), cut = all;

	(void)state;
	for (cut.len--; cut.len > 0; cut.len /= 7)
		assert_int_equal(catalog_encoder_model_open(cut, &model), -EMSGSIZE);
	for (size_t at = file.len - 1; at > 0; at /= 13) {
		file.bytes[at] ^= 1;
		assert_int_equal(catalog_encoder_model_open(all, &model),
				 at < sizeof model.header->magic ? -EPROTONOSUPPORT : -EBADMSG);
		file.bytes[at] ^= 1;
	}
	model.pieces[5].start = UINT32_MAX;
	assert_int_equal(open_with_new_hash(all, &model), -EBADMSG);
	model.pieces[5].start = 0;
	assert_int_equal(open_with_new_hash(all, &model), 0);
	model.slots[0] = model.header->piece_count;
	assert_int_equal(open_with_new_hash(all, &model), -EBADMSG);
	for (uint32_t i = 0; i < 2 * model.header->piece_count; i++)
		model.slots[i] = 5;
	assert_int_equal(open_with_new_hash(all, &model), -EBADMSG);
	catalog_buffer_close(&file);
}

/* --- BERT by its definition, with the weights from before the conversion ---------------------- */

typedef double matrix[ROWS][INNER];

static float weights[WIDTH * INNER], biases[INNER];

static void linear(int layer, const char *name, size_t rows, matrix in, size_t inputs,
		   size_t outputs, matrix out)
{
	weights_fill(layer, name, "weight", inputs * outputs, weights);
	weights_fill(layer, name, "bias", outputs, biases);
	for (size_t r = 0; r < rows; r++)
		for (size_t c = 0; c < outputs; c++) {
			double sum = biases[c];

			for (size_t k = 0; k < inputs; k++)
				sum += in[r][k] * weights[c * inputs + k];
			out[r][c] = sum;
		}
}

static void add_and_norm(int layer, const char *name, matrix x, matrix added)
{
	weights_fill(layer, name, "weight", WIDTH, weights);
	weights_fill(layer, name, "bias", WIDTH, biases);
	for (size_t r = 0; r < ROWS; r++) {
		double mean = 0, square = 0;

		for (size_t i = 0; i < WIDTH; i++) {
			x[r][i] += added[r][i];
			mean += x[r][i] / WIDTH;
			square += x[r][i] * x[r][i] / WIDTH;
		}
		for (size_t i = 0; i < WIDTH; i++)
			x[r][i] = (x[r][i] - mean) / sqrt(square - mean * mean) * weights[i] +
				  biases[i];
	}
}

static void attend(const double *query, matrix keys, matrix values, size_t head, double *out)
{
	double sums[HEAD] = {0}, total = 0;

	for (size_t t = 0; t < ROWS; t++) {
		double score = 0;

		for (size_t k = head; k < head + HEAD; k++)
			score += query[k] * keys[t][k];
		score = exp(score / sqrt(HEAD));
		total += score;
		for (size_t k = 0; k < HEAD; k++)
			sums[k] += score * values[t][head + k];
	}
	for (size_t k = 0; k < HEAD; k++)
		out[head + k] = sums[k] / total;
}

static const double *expected_vector(const uint32_t *ids)
{
	static matrix x, a, b, keys, values;

	weights_fill(-1, "word_embeddings", "weight", WEIGHTS_PIECES_MAX * WIDTH, weights);
	weights_fill(-1, "token_type_embeddings", "weight", WIDTH, biases);
	for (size_t i = 0; i < ROWS * WIDTH; i++)
		x[i / WIDTH][i % WIDTH] = weights[ids[i / WIDTH] * WIDTH + i % WIDTH];
	weights_fill(-1, "position_embeddings", "weight", (ROWS + 2) * WIDTH, weights);
	for (size_t i = 0; i < ROWS * WIDTH; i++)
		a[i / WIDTH][i % WIDTH] = weights[2 * WIDTH + i] + biases[i % WIDTH];
	add_and_norm(-1, "LayerNorm", x, a);
	for (int layer = 0; layer < LAYERS; layer++) {
		size_t rows = layer + 1 < LAYERS ? ROWS : 1;

		linear(layer, "attention.self.query", rows, x, WIDTH, WIDTH, b);
		linear(layer, "attention.self.key", ROWS, x, WIDTH, WIDTH, keys);
		linear(layer, "attention.self.value", ROWS, x, WIDTH, WIDTH, values);
		for (size_t i = 0; i < rows * WIDTH; i += HEAD)
			attend(b[i / WIDTH], keys, values, i % WIDTH, a[i / WIDTH]);
		linear(layer, "attention.output.dense", rows, a, WIDTH, WIDTH, b);
		add_and_norm(layer, "attention.output.LayerNorm", x, b);
		linear(layer, "intermediate.dense", rows, x, WIDTH, INNER, a);
		for (size_t i = 0; i < rows * INNER; i++)
			a[i / INNER][i % INNER] *= (1 + erf(a[i / INNER][i % INNER] / M_SQRT2)) / 2;
		linear(layer, "output.dense", rows, a, INNER, WIDTH, b);
		add_and_norm(layer, "output.LayerNorm", x, b);
	}
	return x[0];
}

static void test_layers(void **state)
{
	struct catalog_encoder_tokens tokens = {.count = ROWS};
	struct catalog_encoder_model model;
	struct catalog_buffer file = weights_model(LAYERS, &model);
	const double *expected;
	double vector[WIDTH];

	(void)state;
	for (uint32_t i = 0; i < ROWS; i++)
		tokens.ids[i] = i * 7 % model.header->piece_count;
	expected = expected_vector(tokens.ids);
	for (unsigned set = 0; set <= catalog_encoder_layers_best(); set++) {
		print_message("instruction set %u\n", set);
		assert_int_equal(catalog_encoder_layers_run(&model, &tokens, set, vector), 0);
		for (size_t i = 0; i < WIDTH; i++)
			assert_true(fabs(vector[i] - expected[i]) < 0.005);
	}
	catalog_buffer_close(&file);
}

TEST_MAIN("model", cmocka_unit_test(test_pieces), cmocka_unit_test(test_long_texts),
	  cmocka_unit_test(test_damage), cmocka_unit_test(test_layers))
