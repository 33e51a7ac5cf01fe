/* catalog/search/encoder/convert.h - makes the model's file (model.h) from its publisher's. */
#ifndef CATALOG_SEARCH_ENCODER_CONVERT_H
#define CATALOG_SEARCH_ENCODER_CONVERT_H

#include "catalog/base/buffer.h"

/* Convert model.safetensors and tokenizer.json.  Equal inputs give equal bytes.  The caller closes
 * *ret_file, also after a failure.  Returns 0, -EBADMSG, -ENOMEM. */
int catalog_encoder_convert(struct catalog_span weights, struct catalog_span tokenizer,
			    struct catalog_buffer *ret_file);

#endif
