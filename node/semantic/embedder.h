/* node/semantic/embedder.h - requests vectors from a service with OpenAI's /v1/embeddings.
 *
 * Threads  the loop's, except where stated.
 */
#ifndef NODE_SEMANTIC_EMBEDDER_H
#define NODE_SEMANTIC_EMBEDDER_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/search/semantic/passage.h"
#include "catalog/search/semantic/vector.h"

#define NODE_EMBEDDER_BATCH_MAX 8

struct node_embedder;

/* Return the vector of a fixed sentence with the listing prefix, which identifies the model.  It is
 * borrowed, and is requested at the start and after each outage.  NULL: the service is down. */
const struct catalog_vector *node_embedder_fingerprint(const struct node_embedder *embedder);

/* Return whether a batch may start: the service is up, and no query or batch is waiting for it. */
bool node_embedder_is_idle(const struct node_embedder *embedder);

/* result is 0, -EINVAL if the service is working but refused these texts, -ECANCELED if the embedder
 * is closing, or another error if the service failed.  With 0, vectors has one for each text, with
 * the fingerprint's dimensions, and is borrowed. */
typedef void node_embedder_done(void *arg, int result, const struct catalog_vector *vectors);

/* Embed the texts of listings, which are copied.  The embedder must be idle.  Unless this fails, done
 * is called later, once.  Returns 0, -ENOMEM. */
int node_embedder_batch(struct node_embedder *embedder, const struct catalog_passage *passages,
			size_t count, node_embedder_done *done, void *arg);

/* Get the vector of a query, on the thread that serves a request.  This never blocks.  Returns 0;
 * -EAGAIN if the handler must return -EAGAIN at once, because the request runs again when the
 * service has answered; or -EBUSY if the search must use words alone. */
int node_embedder_query(struct node_embedder *embedder, const char *query,
			struct catalog_vector *ret_vector);

#endif
