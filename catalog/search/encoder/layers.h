/* catalog/search/encoder/layers.h - turns the tokens of a text into its vector. */
#ifndef CATALOG_SEARCH_ENCODER_LAYERS_H
#define CATALOG_SEARCH_ENCODER_LAYERS_H

#include "catalog/search/encoder/tokens.h"

/* Instruction sets.  A processor that has one also has the earlier ones. */
enum catalog_encoder_instructions {
	CATALOG_ENCODER_BASELINE, /* such as SSE2 or NEON */
	CATALOG_ENCODER_AVX2,     /* with FMA */
	CATALOG_ENCODER_AVX512,
};

/* Return the best set that this processor has. */
enum catalog_encoder_instructions catalog_encoder_layers_best(void);

/* Compute the final state of the first token, which is not normalised.  Returns 0, -ENOMEM. */
int catalog_encoder_layers_run(const struct catalog_encoder_model *model,
			       const struct catalog_encoder_tokens *tokens,
			       enum catalog_encoder_instructions instructions,
			       double ret_vector[CATALOG_ENCODER_WIDTH]);

#endif
