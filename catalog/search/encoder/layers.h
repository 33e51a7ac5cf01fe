/* catalog/search/encoder/layers.h - turns the tokens of a text into its vector. */
#ifndef CATALOG_SEARCH_ENCODER_LAYERS_H
#define CATALOG_SEARCH_ENCODER_LAYERS_H

#include "catalog/search/encoder/products.h"
#include "catalog/search/encoder/tokens.h"

/* The weights in the form that a kernel needs, and the memory for one text at a time. */
struct catalog_encoder_layers;

/* The model's file is borrowed, and the processor must have the instructions.  This allocates up to
 * 15 MB.  Returns 0, -ENOMEM. */
int catalog_encoder_layers_new(const struct catalog_encoder_model *model,
			       enum catalog_encoder_instructions instructions,
			       struct catalog_encoder_layers **ret_layers);
void catalog_encoder_layers_free(struct catalog_encoder_layers *layers);

/* Compute the final state of the first token, which is not normalised. */
void catalog_encoder_layers_run(struct catalog_encoder_layers *layers,
				const struct catalog_encoder_tokens *tokens,
				double ret_vector[CATALOG_ENCODER_WIDTH]);

#endif
