/* node/semantic/embeddings.h - the JSON of OpenAI's /v1/embeddings.  This module does no I/O. */
#ifndef NODE_SEMANTIC_EMBEDDINGS_H
#define NODE_SEMANTIC_EMBEDDINGS_H

#include <time.h>

#include "catalog/base/buffer.h"
#include "catalog/search/semantic/passage.h"
#include "catalog/search/semantic/vector.h"
#include "node/error.h"

#define NODE_EMBEDDINGS_WAIT_MAX_S 3600

/* Append a request for count texts, each after prefix.  model may be "".  Returns 0, -ENOMEM. */
int node_embeddings_write(const char *model, const char *prefix,
			  const struct catalog_passage *passages, size_t count,
			  struct catalog_buffer *json);

/* Read the response to a request for count texts.  All vectors have the same dimensions; a longer
 * one is cut to CATALOG_VECTOR_DIMENSIONS_MAX.
 *
 * Returns 0; -EINVAL if one of the texts may be the cause of the failure; or -EIO.  With is_quoted,
 * the error includes the service's message, which may repeat a text. */
int node_embeddings_read(unsigned status, struct catalog_span body, size_t count, bool is_quoted,
			 struct catalog_vector *ret_vectors, struct node_error *ret_error);

/* Return the seconds that a Retry-After field asks to wait, from 1 to NODE_EMBEDDINGS_WAIT_MAX_S,
 * or 0 if it is neither a number nor a date. */
unsigned node_embeddings_wait_s(struct catalog_span retry_after, time_t now);

#endif
