/* catalog/search/encoder/layers.c - the layers of a BERT encoder, in portable C.
 *
 * Nearly all time goes into products of matrices.  The weights are converted to float in blocks
 * that fit the first-level cache, and each block is used for all tokens.  A *tile* of the product
 * stays in registers: with AVX2, for example, 6 tokens times 16 outputs take 12 of the 16.
 *
 * Everything is inlined into one function for each instruction set, and the compiler vectorises it.
 * That needs -ffast-math (local.mk), so this file cannot test for NaN; its caller must.
 *
 * Invariants
 * - Matrices have an even number of rows.  A row beyond the tokens is computed, but never affects
 *   another row.
 * - Only the first token's state is the result, so the last layer computes no other.
 */
#include "catalog/search/encoder/layers.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define WIDTH      CATALOG_ENCODER_WIDTH
#define INNER      CATALOG_ENCODER_INNER
#define PANEL      CATALOG_ENCODER_PANEL
#define TOKENS_MAX CATALOG_ENCODER_TOKENS_MAX
#define HEAD       PANEL         /* the dimensions of an attention head */
#define BLOCK      ((size_t)128) /* the inputs of a block of weights */
#define LINE_BYTES 64

#define INLINE static inline __attribute__((always_inline))

_Static_assert(WIDTH % BLOCK == 0 && INNER % BLOCK == 0 && TOKENS_MAX % PANEL == 0,
	       "blocks and panels have no remainder");

/* out[rows][PANEL] = in[rows][depth] * panel[depth][PANEL].  A step leads to the next row. */
struct product {
	const float *in, *panel;
	float *out;
	size_t in_step, panel_step, out_step, rows, depth;
	bool is_added; /* to the values that out has */
};

typedef void multiplier(const struct product *product);

/* The matrices have a row for each token.  Only the rows in use are touched. */
struct work {
	float states[TOKENS_MAX * WIDTH], update[TOKENS_MAX * WIDTH];
	union {
		struct {
			float queries[TOKENS_MAX * WIDTH], keys[TOKENS_MAX * WIDTH];
			float values[TOKENS_MAX * WIDTH], scores[TOKENS_MAX * TOKENS_MAX];
		};
		float inner[TOKENS_MAX * INNER];
	};
	float panel[TOKENS_MAX * PANEL];
};

/* A linear map of the model. */
struct linear {
	const int8_t *weights;
	const float *scale, *bias;
	size_t inputs, outputs;
};

#define OUTPUTS(map) (sizeof(map).bias / sizeof(float))
#define LINEAR(map)                                                                                \
	((struct linear){(map).weights, (map).scale, (map).bias,                                   \
			 sizeof(map).weights / OUTPUTS(map), OUTPUTS(map)})

INLINE void apply(multiplier *multiply, struct linear map, const float *in, size_t rows,
		  float *restrict panel, float *out)
{
	struct product product = {.panel = panel,
				  .in_step = map.inputs,
				  .panel_step = PANEL,
				  .out_step = map.outputs,
				  .rows = rows,
				  .depth = BLOCK};

	for (size_t c = 0; c < map.outputs; c += PANEL)
		for (size_t k = 0; k < map.inputs; k += BLOCK) {
			for (size_t i = 0; i < BLOCK * PANEL; i++)
				panel[i] = map.weights[i];
			map.weights += BLOCK * PANEL;
			product.in = in + k;
			product.out = out + c;
			product.is_added = k > 0;
			multiply(&product);
		}
	for (size_t r = 0; r < rows; r++, out += map.outputs)
		for (size_t c = 0; c < map.outputs; c++)
			out[c] = out[c] * map.scale[c] + map.bias[c];
}

/* expf() to four digits, in a form that the compiler vectorises. */
INLINE float exponential(float x)
{
	float power = fminf(fmaxf(x, -40), 40) * 1.442695f + 127, whole;
	int32_t exponent = (int32_t)power;
	uint32_t bits = (uint32_t)exponent << 23;
	float part = power - (float)exponent;

	memcpy(&whole, &bits, sizeof whole);
	return whole * (1 + part * (0.695116f + part * (0.227645f + part * 0.077067f)));
}

/* The scores are padded to whole panels, because a loop's remainder would not be vectorised. */
INLINE void softmax(float *scores, size_t count)
{
	size_t padded = roundup(count, PANEL);
	float most = scores[0], sum = 0;

	for (size_t i = count; i < padded; i++)
		scores[i] = -1e9f;
	for (size_t i = 0; i < padded; i++)
		most = fmaxf(most, scores[i]);
	for (size_t i = 0; i < padded; i++) {
		scores[i] = exponential((scores[i] - most) / sqrtf(HEAD));
		sum += scores[i];
	}
	for (size_t i = 0; i < padded; i++)
		scores[i] *= 1 / sum;
}

/* Replace the first rows of the queries by their attention to count tokens. */
INLINE void attend(multiplier *multiply, struct work *work, size_t count, size_t rows)
{
	const size_t step = roundup(count, PANEL);
	struct product scoring = {.panel = work->panel,
				  .in_step = WIDTH,
				  .panel_step = PANEL,
				  .out_step = step,
				  .rows = rows,
				  .depth = HEAD};
	struct product mixing = {.in = work->scores,
				 .in_step = step,
				 .panel_step = WIDTH,
				 .out_step = WIDTH,
				 .rows = rows,
				 .depth = count};

	for (size_t h = 0; h < WIDTH; h += HEAD) {
		for (size_t first = 0; first < count; first += PANEL) {
			for (size_t t = 0; t < MIN(PANEL, count - first); t++)
				for (size_t k = 0; k < HEAD; k++)
					work->panel[k * PANEL + t] =
						work->keys[(first + t) * WIDTH + h + k];
			scoring.in = work->queries + h;
			scoring.out = work->scores + first;
			multiply(&scoring);
		}
		for (size_t r = 0; r < rows; r++)
			softmax(work->scores + r * step, count);
		mixing.panel = work->values + h;
		mixing.out = work->queries + h;
		multiply(&mixing);
	}
}

INLINE void add_and_norm(const struct catalog_encoder_norm *norm, float *x, const float *added,
			 size_t rows)
{
	const float *scale = norm->scale, *bias = norm->bias;

	for (size_t r = 0; r < rows; r++, x += WIDTH, added += WIDTH) {
		float mean = 0, variance = 0;

		for (size_t i = 0; i < WIDTH; i++) {
			x[i] += added[i];
			mean += x[i] / WIDTH;
		}
		for (size_t i = 0; i < WIDTH; i++)
			variance += (x[i] - mean) * (x[i] - mean) / WIDTH;
		for (size_t i = 0; i < WIDTH; i++)
			x[i] = (x[i] - mean) / sqrtf(variance + 1e-12f) * scale[i] + bias[i];
	}
}

INLINE void run(multiplier *multiply, const struct catalog_encoder_model *model,
		const struct catalog_encoder_tokens *tokens, struct work *work)
{
	float *states = work->states, *panel = work->panel;
	size_t rows = roundup(tokens->count, 2);

	for (size_t r = 0; r < rows; r++) {
		const struct catalog_encoder_row *row =
			&model->rows[tokens->ids[r % tokens->count]];

		for (size_t i = 0; i < WIDTH; i++)
			states[r * WIDTH + i] = (float)row->values[i] * row->scale;
	}
	add_and_norm(&model->input->norm, states, (const float *)model->input->positions, rows);
	for (size_t i = 0; i < model->header->layer_count; i++) {
		const struct catalog_encoder_layer *layer = &model->layers[i];

		apply(multiply, LINEAR(layer->key), states, rows, panel, work->keys);
		apply(multiply, LINEAR(layer->value), states, rows, panel, work->values);
		if (i + 1 == model->header->layer_count)
			rows = 2;
		apply(multiply, LINEAR(layer->query), states, rows, panel, work->queries);
		attend(multiply, work, tokens->count, rows);
		apply(multiply, LINEAR(layer->mix), work->queries, rows, panel, work->update);
		add_and_norm(&layer->after_mix, states, work->update, rows);
		apply(multiply, LINEAR(layer->up), states, rows, panel, work->inner);
		for (float *v = work->inner; v < work->inner + rows * INNER; v++) /* GELU */
			*v /= 1 + exponential(-*v * (1.595769f + 0.071355f * *v * *v));
		apply(multiply, LINEAR(layer->down), work->inner, rows, panel, work->update);
		add_and_norm(&layer->after_down, states, work->update, rows);
	}
}

/* Define run_NAME() for vectors of LANES floats, with tiles of up to ROWS rows and two vectors.
 * This is a macro because the width of a vector is part of its type. */
#define DEFINE_RUN(NAME, TARGET, LANES, ROWS)                                                      \
	INLINE __attribute__((TARGET)) void tile_##NAME(struct product p, size_t first,            \
							size_t rows)                               \
	{                                                                                          \
		typedef float lanes                                                                \
			__attribute__((vector_size((LANES) * sizeof(float)), may_alias));          \
		const float *in = p.in + first * p.in_step;                                        \
                                                                                                   \
		for (size_t c = 0; c < PANEL; c += (size_t)2 * (LANES)) {                          \
			float *out = p.out + first * p.out_step + c;                               \
			lanes sums[ROWS][2] = {0};                                                 \
                                                                                                   \
			for (size_t k = 0; k < p.depth; k++) {                                     \
				const lanes *w = (const lanes *)(p.panel + k * p.panel_step + c);  \
                                                                                                   \
				for (size_t r = 0; r < rows; r++) {                                \
					sums[r][0] += in[r * p.in_step + k] * w[0];                \
					sums[r][1] += in[r * p.in_step + k] * w[1];                \
				}                                                                  \
			}                                                                          \
			for (size_t r = 0; r < rows; r++) {                                        \
				lanes *to = (lanes *)(out + r * p.out_step);                       \
                                                                                                   \
				if (p.is_added) {                                                  \
					sums[r][0] += to[0];                                       \
					sums[r][1] += to[1];                                       \
				}                                                                  \
				to[0] = sums[r][0];                                                \
				to[1] = sums[r][1];                                                \
			}                                                                          \
		}                                                                                  \
	}                                                                                          \
                                                                                                   \
	static __attribute__((noinline, TARGET)) void multiply_##NAME(const struct product *p)     \
	{                                                                                          \
		size_t r = 0;                                                                      \
                                                                                                   \
		for (; r + (ROWS) <= p->rows; r += (ROWS))                                         \
			tile_##NAME(*p, r, ROWS);                                                  \
		for (; r + 4 <= p->rows; r += 4)                                                   \
			tile_##NAME(*p, r, 4);                                                     \
		if (r < p->rows)                                                                   \
			tile_##NAME(*p, r, 2);                                                     \
	}                                                                                          \
                                                                                                   \
	static __attribute__((TARGET)) void run_##NAME(                                            \
		const struct catalog_encoder_model *model,                                         \
		const struct catalog_encoder_tokens *tokens, struct work *work)                    \
	{                                                                                          \
		run(multiply_##NAME, model, tokens, work);                                         \
	}

DEFINE_RUN(baseline, , 4, 4)
#ifdef __x86_64__
DEFINE_RUN(avx2, target("avx2,fma"), 8, 6)
DEFINE_RUN(avx512, target("avx2,fma,avx512f,avx512bw"), 16, 8)
#endif

enum catalog_encoder_instructions catalog_encoder_layers_best(void)
{
#ifdef __x86_64__
	if (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma"))
		return __builtin_cpu_supports("avx512bw") ? CATALOG_ENCODER_AVX512
							  : CATALOG_ENCODER_AVX2;
#endif
	return CATALOG_ENCODER_BASELINE;
}

int catalog_encoder_layers_run(const struct catalog_encoder_model *model,
			       const struct catalog_encoder_tokens *tokens,
			       enum catalog_encoder_instructions instructions,
			       double ret_vector[CATALOG_ENCODER_WIDTH])
{
	struct work *work = aligned_alloc(LINE_BYTES, sizeof *work);

	assert(tokens->count >= 2 && tokens->count <= TOKENS_MAX);
	assert(instructions <= catalog_encoder_layers_best());
	if (work == NULL)
		return -ENOMEM;
	switch (instructions) {
#ifdef __x86_64__
	case CATALOG_ENCODER_AVX512: run_avx512(model, tokens, work); break;
	case CATALOG_ENCODER_AVX2: run_avx2(model, tokens, work); break;
#endif
	default: run_baseline(model, tokens, work);
	}
	for (size_t i = 0; i < WIDTH; i++)
		ret_vector[i] = work->states[i];
	free(work);
	return 0;
}
