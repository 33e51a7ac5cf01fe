/* catalog/search/encoder/model.h - the file of the built-in model, which is used in place.
 *
 * The model is granite-embedding-107m-multilingual, a BERT encoder.  A text becomes tokens
 * (tokens.h), and the layers turn these into a vector (layers.h).  convert.h writes the file:
 *
 *     header, input, layers[layer_count], pieces[piece_count], rows[piece_count],
 *     slots[2 * piece_count], text[text_len]
 *
 * Weights have one byte each, and a scale for each row.  Numbers have the machine's byte order.
 * The hash detects damage.  It is no signature, so the tables are also checked.
 *
 * Invariants of an open model
 * - Each piece lies within the text.
 * - Each slot is 0 or a token, and at least one is 0, so every search in the table ends.
 *
 * Threads  any.
 */
#ifndef CATALOG_SEARCH_ENCODER_MODEL_H
#define CATALOG_SEARCH_ENCODER_MODEL_H

#include "catalog/base/hash.h"

#define CATALOG_ENCODER_MAGIC "fedcat model 1\n" /* change it with the layout or the model */

#define CATALOG_ENCODER_WIDTH      ((size_t)384)  /* the dimensions of a vector */
#define CATALOG_ENCODER_INNER      ((size_t)1536) /* those of a feed-forward network */
#define CATALOG_ENCODER_PANEL      ((size_t)32)
#define CATALOG_ENCODER_TOKENS_MAX ((size_t)256) /* of a text */
#define CATALOG_ENCODER_LAYERS_MAX 6
#define CATALOG_ENCODER_PIECES_MAX 1000000

/* The tokens that no text can spell. */
enum { CATALOG_ENCODER_START = 0, CATALOG_ENCODER_END = 2, CATALOG_ENCODER_UNKNOWN = 3 };

struct catalog_encoder_header {
	char magic[sizeof CATALOG_ENCODER_MAGIC];
	struct catalog_hash hash; /* of all that follows */
	uint32_t layer_count, piece_count, text_len, unused;
};

struct catalog_encoder_norm {
	float scale[CATALOG_ENCODER_WIDTH], bias[CATALOG_ENCODER_WIDTH];
};

struct catalog_encoder_input {
	float positions[CATALOG_ENCODER_TOKENS_MAX][CATALOG_ENCODER_WIDTH];
	struct catalog_encoder_norm norm;
};

/* A linear map.  The order of its weights is [outputs / PANEL][inputs][PANEL]. */
#define CATALOG_ENCODER_LINEAR(inputs, outputs)                                                    \
	struct {                                                                                   \
		int8_t weights[(inputs) * (outputs)];                                              \
		float scale[outputs], bias[outputs];                                               \
	}

struct catalog_encoder_layer {
	CATALOG_ENCODER_LINEAR(CATALOG_ENCODER_WIDTH, CATALOG_ENCODER_WIDTH) query, key, value, mix;
	CATALOG_ENCODER_LINEAR(CATALOG_ENCODER_WIDTH, CATALOG_ENCODER_INNER) up;
	CATALOG_ENCODER_LINEAR(CATALOG_ENCODER_INNER, CATALOG_ENCODER_WIDTH) down;
	struct catalog_encoder_norm after_mix, after_down;
};

/* The spelling of a token, and the logarithm of its probability. */
struct catalog_encoder_piece {
	uint32_t start, len;
	float score;
};

/* The embedding of a token. */
struct catalog_encoder_row {
	float scale;
	int8_t values[CATALOG_ENCODER_WIDTH];
};

/* The parts of a file, borrowed.  Only convert.c writes to them. */
struct catalog_encoder_model {
	struct catalog_encoder_header *header;
	struct catalog_encoder_input *input;
	struct catalog_encoder_layer *layers;
	struct catalog_encoder_piece *pieces;
	struct catalog_encoder_row *rows;
	uint32_t *slots; /* a hash table of the pieces, with linear probing */
	uint8_t *text;
};

/* Check a file, which must be aligned as by malloc().  Returns 0, -EPROTONOSUPPORT if it is not a
 * model for this version, -EMSGSIZE if its length is wrong, or -EBADMSG for other damage. */
int catalog_encoder_model_open(struct catalog_span file, struct catalog_encoder_model *ret_model);

/* Return the index of the slot with a piece's token, or of the empty slot where it belongs. */
size_t catalog_encoder_model_slot(const struct catalog_encoder_model *model,
				  struct catalog_span piece);

/* For writing a file: compute its length, find its parts from its header, and compute its hash. */
uint64_t catalog_encoder_model_len(const struct catalog_encoder_header *header);
void catalog_encoder_model_locate(void *file, struct catalog_encoder_model *ret_model);
void catalog_encoder_model_hash(struct catalog_span file, struct catalog_hash *ret_hash);

#endif
