/* catalog/search/encoder/products.h - products of matrices, with a kernel for each instruction set.
 *
 * Matrices have an even number of rows, and are aligned to CATALOG_ENCODER_LINE_BYTES.
 *
 * Threads  any.
 */
#ifndef CATALOG_SEARCH_ENCODER_PRODUCTS_H
#define CATALOG_SEARCH_ENCODER_PRODUCTS_H

#include "catalog/search/encoder/model.h"

#define CATALOG_ENCODER_LINE_BYTES 64
#define CATALOG_ENCODER_BLOCK      ((size_t)128) /* the inputs that are processed together */
#define CATALOG_ENCODER_BLOCKS_MAX                                                                 \
	(CATALOG_ENCODER_TOKENS_MAX * CATALOG_ENCODER_INNER / CATALOG_ENCODER_BLOCK)

/* Instruction sets.  A processor that has one also has the earlier ones. */
enum catalog_encoder_instructions {
	CATALOG_ENCODER_BASELINE, /* portable C, for example with SSE2 or NEON */
#ifdef __x86_64__
	CATALOG_ENCODER_AVX2, /* with FMA */
	CATALOG_ENCODER_AVX512,
	CATALOG_ENCODER_VNNI, /* of AVX-512 */
#else
	CATALOG_ENCODER_DOTPROD, /* the dot product extension of arm64 */
#endif
};

#define CATALOG_ENCODER_TARGET_AVX2   target("avx2,fma")
#define CATALOG_ENCODER_TARGET_AVX512 target("avx2,fma,avx512f,avx512bw")
#define CATALOG_ENCODER_TARGET_VNNI   target("avx2,fma,avx512f,avx512bw,avx512vnni")

/* GCC inlines only into a target that has all extensions of -march, which often include "crypto";
 * it never uses that one automatically. */
#if defined __aarch64__ && defined __ARM_FEATURE_DOTPROD
#define CATALOG_ENCODER_TARGET_DOTPROD
#elif defined __aarch64__ && defined __clang__
#define CATALOG_ENCODER_TARGET_DOTPROD target("dotprod")
#elif defined __aarch64__
#define CATALOG_ENCODER_TARGET_DOTPROD target("arch=armv8.2-a+dotprod+crypto")
#endif

/* out[rows][PANEL] = in[rows][depth] * panel[depth][PANEL].  A step leads to the next row. */
struct catalog_encoder_product {
	const float *in, *panel;
	float *out;
	size_t in_step, panel_step, out_step, rows, depth;
	bool is_added; /* to the values that out has */
};

/* A linear map of the model, borrowed.  It has WIDTH or INNER inputs. */
struct catalog_encoder_map {
	int8_t *weights;
	const float *scale, *bias;
	size_t inputs, outputs;
};

/* A kernel's temporary memory. */
union catalog_encoder_scratch {
	_Alignas(CATALOG_ENCODER_LINE_BYTES) float panel[CATALOG_ENCODER_BLOCK *
							 CATALOG_ENCODER_PANEL];
	struct catalog_encoder_rounded {
		int8_t values[CATALOG_ENCODER_BLOCK];
		float scale;
		int32_t start; /* of each sum; it cancels the offset of the weights */
	} blocks[CATALOG_ENCODER_BLOCKS_MAX];
};

struct catalog_encoder_kernel {
	void (*multiply)(const struct catalog_encoder_product *product);
	/* Convert the weights in place for apply().  This is NULL if it uses the file's form. */
	void (*arrange)(const struct catalog_encoder_map *map);
	/* Map in[rows][inputs] to out[rows][outputs].  A kernel may round each block of inputs, by
	 * at most 1/31 of its largest magnitude. */
	void (*apply)(const struct catalog_encoder_map *map, const float *in, size_t rows,
		      union catalog_encoder_scratch *scratch, float *out);
};

/* Return the best set that this processor has. */
enum catalog_encoder_instructions catalog_encoder_products_best(void);

/* Return the kernel for a set that this processor has. */
const struct catalog_encoder_kernel *
catalog_encoder_products_kernel(enum catalog_encoder_instructions instructions);

#endif
