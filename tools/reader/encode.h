/* tools/reader/encode.h - runs the built-in model for fedcatd (node/semantic/encoder.h).
 *
 * Threads  one.  The model stays mapped until the process ends.
 */
#ifndef TOOLS_READER_ENCODE_H
#define TOOLS_READER_ENCODE_H

#include "tools/reader/request.h"

/* MODEL: map and check the file, and prepare its layers.  Returns as catalog_encoder_model_open(),
 * -ENOMEM, or mmap()'s error. */
int tools_encode_load(struct tools_request *request);

/* ENCODE: text -> RESULT the vector, as doubles.  Returns 0, -EINVAL, -ENOMEM, -EPIPE. */
int tools_encode_text(struct tools_request *request);

#endif
