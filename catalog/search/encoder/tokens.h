/* catalog/search/encoder/tokens.h - splits a text into the tokens of the built-in model. */
#ifndef CATALOG_SEARCH_ENCODER_TOKENS_H
#define CATALOG_SEARCH_ENCODER_TOKENS_H

#include "catalog/search/encoder/model.h"

#define CATALOG_ENCODER_TEXT_BYTES_MAX 4096

/* The first is CATALOG_ENCODER_START, and the last is CATALOG_ENCODER_END. */
struct catalog_encoder_tokens {
	size_t count;
	uint32_t ids[CATALOG_ENCODER_TOKENS_MAX];
};

/* Tokens that do not fit are left out.  Invalid UTF-8 counts as white space.
 * Returns 0, -E2BIG, -ENOMEM. */
int catalog_encoder_tokens_of(const struct catalog_encoder_model *model, struct catalog_span text,
			      struct catalog_encoder_tokens *ret_tokens);

#endif
