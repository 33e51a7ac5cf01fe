/* catalog/search/encoder/products.c - the products that take nearly all of the encoder's time.
 *
 * The portable kernel converts the weights to float, in blocks that fit the first-level cache, and
 * uses each block for all tokens.  A *tile* of the product, such as 4 tokens times 8 outputs, stays
 * in registers.
 *
 * In the other kernels, a linear map rounds its inputs to signed bytes instead, with a scale for
 * each block.  They differ only in the size of a tile and in add_groups_NAME(), which multiplies
 * four *groups* of four inputs by their weights, and adds the products to the sums of a tile's row.
 *
 * On amd64, the weights become unsigned by adding 128, which is subtracted from the sums.
 * VPMADDUBSW multiplies the bytes, and adds each pair of products in 16 bits.  Widening these sums
 * costs as much as multiplying, so four of them are added first.  The eight inputs of such a sum
 * are a *chain*: a pair from each quarter of the block, such as 0, 1, 32, 33, 64, 65, 96 and 97.
 * VPDPBUSD (VNNI) and SDOT (arm64) add in 32 bits, and need no chains.
 *
 * Invariant
 * - The positive bytes of a chain add up to at most 128, and the negative ones to at least -128.
 *   Therefore no sum exceeds 16 bits, whatever the weights are.
 */
#include "catalog/search/encoder/products.h"

#include <assert.h>
#include <math.h>
#include <string.h>
#include <sys/param.h>
#ifdef __x86_64__
#include <immintrin.h>
#elif defined __aarch64__
#include <arm_neon.h>
#include <sys/auxv.h>
#endif

#define WIDTH CATALOG_ENCODER_WIDTH
#define INNER CATALOG_ENCODER_INNER
#define PANEL CATALOG_ENCODER_PANEL
#define BLOCK CATALOG_ENCODER_BLOCK

#define INLINE static inline __attribute__((always_inline))

static_assert(WIDTH % BLOCK == 0 && INNER % BLOCK == 0, "blocks have no remainder");

/* --- floats ---------------------------------------------------------------------------------- */

/* Define multiply_NAME() for vectors of LANES floats, with tiles of up to ROWS rows and two
 * vectors. This is a macro because the width of a vector is part of its type. */
#define DEFINE_MULTIPLY(NAME, TARGET, LANES, ROWS)                                                 \
	INLINE __attribute__((TARGET)) void tile_##NAME(struct catalog_encoder_product p,          \
							size_t first, size_t rows)                 \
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
	static __attribute__((noinline, TARGET)) void multiply_##NAME(                             \
		const struct catalog_encoder_product *p)                                           \
	{                                                                                          \
		size_t r = 0;                                                                      \
                                                                                                   \
		for (; r + (ROWS) <= p->rows; r += (ROWS))                                         \
			tile_##NAME(*p, r, ROWS);                                                  \
		for (; r + 4 <= p->rows; r += 4)                                                   \
			tile_##NAME(*p, r, 4);                                                     \
		if (r < p->rows)                                                                   \
			tile_##NAME(*p, r, 2);                                                     \
	}

DEFINE_MULTIPLY(baseline, , 4, 4)

static void apply_baseline(const struct catalog_encoder_map *map, const float *in, size_t rows,
			   union catalog_encoder_scratch *scratch, float *out)
{
	const int8_t *weights = map->weights;
	float *restrict panel = scratch->panel;
	struct catalog_encoder_product product = {.panel = panel,
						  .in_step = map->inputs,
						  .panel_step = PANEL,
						  .out_step = map->outputs,
						  .rows = rows,
						  .depth = BLOCK};

	for (size_t c = 0; c < map->outputs; c += PANEL)
		for (size_t k = 0; k < map->inputs; k += BLOCK, weights += BLOCK * PANEL) {
			for (size_t i = 0; i < BLOCK * PANEL; i++)
				panel[i] = weights[i];
			product.in = in + k;
			product.out = out + c;
			product.is_added = k > 0;
			multiply_baseline(&product);
		}
	for (size_t r = 0; r < rows; r++, out += map->outputs)
		for (size_t c = 0; c < map->outputs; c++)
			out[c] = out[c] * map->scale[c] + map->bias[c];
}

/* --- bytes ----------------------------------------------------------------------------------- */

#if defined __x86_64__ || defined CATALOG_ENCODER_TARGET_DOTPROD

#define GROUP     ((size_t)4) /* the bytes in a lane of 32 bits */
#define PARTS     ((size_t)4) /* of a block */
#define PART      (BLOCK / PARTS)
#define CHAIN_MAX 124 /* before rounding, which adds at most 1 to each pair */

/* A block is read in steps of PARTS groups.  INPUT() is the index of a group's first input. */
#ifdef __x86_64__
#define INPUT(step, group) (GROUP * (step) + PART * (group))
#define WEIGHT_OFFSET      128
#else
#define INPUT(step, group) (GROUP * (PARTS * (step) + (group)))
#define WEIGHT_OFFSET      0
#endif

#define KEEP_LOOP _Pragma("GCC unroll 1")
#define UNROLL    _Pragma("GCC unroll 16")

static_assert((CHAIN_MAX + PARTS) * UINT8_MAX <= INT16_MAX, "the sum of a chain fits");

/* Put each panel's weights in the order in which tiles of that many columns read them:
 * [PANEL / columns][blocks][PART / GROUP][PARTS][columns][GROUP]. */
INLINE void arrange(const struct catalog_encoder_map *map, size_t columns)
{
	int8_t panel[INNER * PANEL], *to = map->weights;

	assert(map->inputs <= INNER);
	for (size_t first = 0; first < map->outputs; first += columns) {
		if (first % PANEL == 0)
			memcpy(panel, to, map->inputs * PANEL);
		for (size_t at = 0; at < map->inputs; at += GROUP) {
			size_t group = at % BLOCK / GROUP;
			size_t k = at - at % BLOCK + INPUT(group / PARTS, group % PARTS);
			const int8_t *from = panel + k * PANEL + first % PANEL;

			for (size_t c = 0; c < columns; c++)
				for (size_t i = 0; i < GROUP; i++)
					*to++ = (int8_t)(from[i * PANEL + c] + WEIGHT_OFFSET);
		}
	}
}

/* Round a block as finely as its chains allow. */
INLINE void round_block(const float *restrict in, struct catalog_encoder_rounded *restrict out)
{
	int8_t *values = out->values; /* a checked index would prevent vectorising */
	float largest = 1e-20f, inverse;
	int32_t total = 0;

	KEEP_LOOP
	for (size_t i = 0; i < PART; i += 2) {
		float sum = 0, magnitude = 0;

		for (size_t k = 0; k < BLOCK; k += PART) {
			sum += in[i + k] + in[i + k + 1];
			magnitude += fabsf(in[i + k]) + fabsf(in[i + k + 1]);
		}
		largest = fmaxf(largest, (magnitude + fabsf(sum)) / 2); /* the sum of one sign */
	}
	inverse = CHAIN_MAX / largest;
	for (size_t i = 0; i < BLOCK; i++) {
		int32_t value = (int32_t)(in[i] * inverse + 128.5f) - 128;

		values[i] = (int8_t)value;
		total += value;
	}
	out->scale = largest / CHAIN_MAX;
	out->start = -WEIGHT_OFFSET * total;
}

typedef int32_t ints128 __attribute__((vector_size(16)));
typedef int32_t ints256 __attribute__((vector_size(32)));
typedef int32_t ints512 __attribute__((vector_size(64)));

/* The next weights to prefetch.  The tiles of the same columns share this work equally, because the
 * first would otherwise wait for memory. */
struct prefetch {
	const int8_t *next;
	size_t pace; /* the bytes to advance for each line that a tile reads */
};

INLINE void prefetch_lines(struct prefetch *ahead, size_t bytes)
{
	for (size_t i = 0; i < bytes; i += CATALOG_ENCODER_LINE_BYTES, ahead->next += ahead->pace)
		__builtin_prefetch(ahead->next, 0, 2);
}

/* Define map_tile_NAME(), which computes up to ROWS rows of VECTORS vectors, from column c. */
#define DEFINE_TILE(NAME, TARGET, BITS, ROWS, VECTORS)                                             \
	INLINE __attribute__((TARGET)) void map_tile_##NAME(                                       \
		const struct catalog_encoder_map *map, size_t blocks, size_t c,                    \
		const struct catalog_encoder_rounded *in, size_t rows, struct prefetch *ahead,     \
		float *out)                                                                        \
	{                                                                                          \
		typedef float floats __attribute__((vector_size((BITS) / 8), may_alias));          \
		const size_t step = PARTS * (VECTORS) * sizeof(floats);                            \
		const int8_t *w = map->weights + c * blocks * BLOCK;                               \
		const floats *scale = (const void *)(map->scale + c),                              \
			     *bias = (const void *)(map->bias + c);                                \
		const size_t outputs = map->outputs;                                               \
		floats totals[ROWS][VECTORS] = {0};                                                \
                                                                                                   \
		for (size_t b = 0; b < blocks; b++, in++) {                                        \
			ints##BITS sums[ROWS][VECTORS];                                            \
                                                                                                   \
			for (size_t r = 0; r < rows; r++)                                          \
				for (size_t v = 0; v < (VECTORS); v++)                             \
					sums[r][v] = (ints##BITS){0} + in[r * blocks].start;       \
			KEEP_LOOP                                                                  \
			for (size_t k = 0; k < PART / GROUP; k++, w += step) {                     \
				prefetch_lines(ahead, step);                                       \
				UNROLL                                                             \
				for (size_t r = 0; r < rows; r++)                                  \
					add_groups_##NAME((const void *)w,                         \
							  in[r * blocks].values + INPUT(k, 0),     \
							  sums[r]);                                \
			}                                                                          \
			for (size_t r = 0; r < rows; r++)                                          \
				for (size_t v = 0; v < (VECTORS); v++)                             \
					totals[r][v] +=                                            \
						in[r * blocks].scale *                             \
						__builtin_convertvector(sums[r][v], floats);       \
		}                                                                                  \
		for (size_t r = 0; r < rows; r++)                                                  \
			for (size_t v = 0; v < (VECTORS); v++)                                     \
				((floats *)(out + r * outputs + c))[v] =                           \
					totals[r][v] * scale[v] + bias[v];                         \
	}

/* Define arrange_NAME() and apply_NAME() for vectors of BITS bits. */
#define DEFINE_APPLY(NAME, TARGET, BITS, ROWS, VECTORS)                                            \
	DEFINE_TILE(NAME, TARGET, BITS, ROWS, VECTORS)                                             \
                                                                                                   \
	static void arrange_##NAME(const struct catalog_encoder_map *map)                          \
	{                                                                                          \
		arrange(map, (VECTORS) * (BITS) / 32);                                             \
	}                                                                                          \
                                                                                                   \
	INLINE __attribute__((TARGET)) void map_all_##NAME(                                        \
		const struct catalog_encoder_map *map, size_t blocks,                              \
		const struct catalog_encoder_rounded *in, size_t rows, float *out)                 \
	{                                                                                          \
		const size_t tiles = rows / (ROWS) + rows % (ROWS) / 4 + rows % (ROWS) % 4 / 2;    \
		struct prefetch ahead = {.pace = howmany(CATALOG_ENCODER_LINE_BYTES, tiles)};      \
                                                                                                   \
		assert(map->inputs == blocks * BLOCK);                                             \
		for (size_t c = 0, r; c < map->outputs; c += (VECTORS) * (BITS) / 32) {            \
			ahead.next = map->weights + (c + PANEL) * blocks * BLOCK;                  \
			for (r = 0; r + (ROWS) <= rows; r += (ROWS))                               \
				map_tile_##NAME(map, blocks, c, in + r * blocks, ROWS, &ahead,     \
						out + r * map->outputs);                           \
			for (; r + 4 <= rows; r += 4)                                              \
				map_tile_##NAME(map, blocks, c, in + r * blocks, 4, &ahead,        \
						out + r * map->outputs);                           \
			if (r < rows)                                                              \
				map_tile_##NAME(map, blocks, c, in + r * blocks, 2, &ahead,        \
						out + r * map->outputs);                           \
		}                                                                                  \
	}                                                                                          \
                                                                                                   \
	static __attribute__((TARGET)) void apply_##NAME(                                          \
		const struct catalog_encoder_map *map, const float *in, size_t rows,               \
		union catalog_encoder_scratch *scratch, float *out)                                \
	{                                                                                          \
		for (size_t b = 0; b < rows * map->inputs / BLOCK; b++)                            \
			round_block(in + b * BLOCK, &scratch->blocks[b]);                          \
		if (map->inputs == WIDTH) /* constant steps save registers */                      \
			map_all_##NAME(map, WIDTH / BLOCK, scratch->blocks, rows, out);            \
		else                                                                               \
			map_all_##NAME(map, INNER / BLOCK, scratch->blocks, rows, out);            \
	}

#endif

#ifdef __x86_64__

/* Without this, GCC postpones the additions and runs out of registers. */
#define PIN(vector) __asm__("" : "+v"(vector))

/* Define add_groups_NAME(), in which a lane has two chains. */
#define DEFINE_CHAINS(NAME, TARGET, BITS, VECTORS)                                                 \
	INLINE __attribute__((TARGET)) void add_groups_##NAME(                                     \
		const __m##BITS##i *weights, const int8_t *values, ints##BITS *sums)               \
	{                                                                                          \
		__m##BITS##i chains[VECTORS] = {0};                                                \
                                                                                                   \
		for (size_t p = 0; p < PARTS; p++) {                                               \
			int32_t group;                                                             \
                                                                                                   \
			memcpy(&group, values + p * PART, GROUP);                                  \
			for (size_t v = 0; v < (VECTORS); v++) {                                   \
				chains[v] = _mm##BITS##_add_epi16(                                 \
					chains[v],                                                 \
					_mm##BITS##_maddubs_epi16(*weights++,                      \
								  _mm##BITS##_set1_epi32(group))); \
				PIN(chains[v]);                                                    \
			}                                                                          \
		}                                                                                  \
		for (size_t v = 0; v < (VECTORS); v++) {                                           \
			sums[v] += (ints##BITS)_mm##BITS##_madd_epi16(chains[v],                   \
								      _mm##BITS##_set1_epi16(1));  \
			PIN(sums[v]);                                                              \
		}                                                                                  \
	}

INLINE __attribute__((CATALOG_ENCODER_TARGET_VNNI)) void
add_groups_vnni(const __m512i *weights, const int8_t *values, ints512 *sums)
{
	for (size_t p = 0; p < PARTS; p++) {
		int32_t group;

		memcpy(&group, values + p * PART, GROUP);
		for (size_t v = 0; v < 2; v++)
			sums[v] = (ints512)_mm512_dpbusd_epi32((__m512i)sums[v], *weights++,
							       _mm512_set1_epi32(group));
	}
}

DEFINE_MULTIPLY(avx2, CATALOG_ENCODER_TARGET_AVX2, 8, 6)
DEFINE_CHAINS(avx2, CATALOG_ENCODER_TARGET_AVX2, 256, 2)
DEFINE_APPLY(avx2, CATALOG_ENCODER_TARGET_AVX2, 256, 6, 2)
DEFINE_MULTIPLY(avx512, CATALOG_ENCODER_TARGET_AVX512, 16, 8)
DEFINE_CHAINS(avx512, CATALOG_ENCODER_TARGET_AVX512, 512, 2)
DEFINE_APPLY(avx512, CATALOG_ENCODER_TARGET_AVX512, 512, 8, 2)
DEFINE_APPLY(vnni, CATALOG_ENCODER_TARGET_VNNI, 512, 8, 2)

#elif defined CATALOG_ENCODER_TARGET_DOTPROD

/* The number of a group is part of the instruction, so it cannot be a loop's variable. */
INLINE __attribute__((CATALOG_ENCODER_TARGET_DOTPROD)) void
add_groups_dotprod(const int8x16_t *weights, const int8_t *values, ints128 *sums)
{
	const int8x16_t groups = vld1q_s8(values);

	for (size_t v = 0; v < 2; v++) {
		sums[v] = vdotq_laneq_s32(sums[v], weights[v], groups, 0);
		sums[v] = vdotq_laneq_s32(sums[v], weights[2 + v], groups, 1);
		sums[v] = vdotq_laneq_s32(sums[v], weights[4 + v], groups, 2);
		sums[v] = vdotq_laneq_s32(sums[v], weights[6 + v], groups, 3);
	}
}

DEFINE_APPLY(dotprod, CATALOG_ENCODER_TARGET_DOTPROD, 128, 8, 2)

#endif

enum catalog_encoder_instructions catalog_encoder_products_best(void)
{
#ifdef __x86_64__
	if (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma"))
		return !__builtin_cpu_supports("avx512bw")    ? CATALOG_ENCODER_AVX2
		       : __builtin_cpu_supports("avx512vnni") ? CATALOG_ENCODER_VNNI
							      : CATALOG_ENCODER_AVX512;
#elif defined CATALOG_ENCODER_TARGET_DOTPROD
	if ((getauxval(AT_HWCAP) & HWCAP_ASIMDDP) != 0)
		return CATALOG_ENCODER_DOTPROD;
#endif
	return CATALOG_ENCODER_BASELINE;
}

const struct catalog_encoder_kernel *
catalog_encoder_products_kernel(enum catalog_encoder_instructions instructions)
{
	static const struct catalog_encoder_kernel kernels[] = {
		[CATALOG_ENCODER_BASELINE] = {multiply_baseline, NULL, apply_baseline},
#ifdef __x86_64__
		[CATALOG_ENCODER_AVX2] = {multiply_avx2, arrange_avx2, apply_avx2},
		[CATALOG_ENCODER_AVX512] = {multiply_avx512, arrange_avx512, apply_avx512},
		[CATALOG_ENCODER_VNNI] = {multiply_avx512, arrange_vnni, apply_vnni},
#elif defined CATALOG_ENCODER_TARGET_DOTPROD
		[CATALOG_ENCODER_DOTPROD] = {multiply_baseline, arrange_dotprod, apply_dotprod},
#endif
	};

	assert(instructions <= catalog_encoder_products_best());
	return &kernels[instructions];
}
