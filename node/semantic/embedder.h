/* node/semantic/embedder.h - requests vectors from the built-in model, or from a service with
 * OpenAI's /v1/embeddings.  "The service" means either.
 *
 * Threads  the loop's, except where stated.
 */
#ifndef NODE_SEMANTIC_EMBEDDER_H
#define NODE_SEMANTIC_EMBEDDER_H

#include <stddef.h>

#include "catalog/search/semantic/passage.h"
#include "catalog/search/semantic/vector.h"
#include "node/error.h"

#define NODE_EMBEDDER_BATCH_MAX 8

struct node_config;
struct node_embedder;
struct node_log;
struct uv_loop_s;

/* Start to use the service in the settings.  The arguments are borrowed.  The caller owns
 * *ret_embedder, which is NULL if there is none.  Returns 0, -ENOMEM. */
int node_embedder_new(struct uv_loop_s *loop, const struct node_config *config,
		      struct node_log *log, struct node_embedder **ret_embedder);

/* Resume all waiting requests and cancel the batch.  Call this before the servers of those requests
 * are closed, and free the embedder when the loop has ended.  Both accept NULL. */
void node_embedder_stop(struct node_embedder *embedder);
void node_embedder_free(struct node_embedder *embedder);

/* Return whether the built-in model is in use, on any thread.  NULL is allowed. */
bool node_embedder_is_built_in(const struct node_embedder *embedder);

/* Return the vector of a fixed sentence with the listing prefix, which identifies the model.  It is
 * borrowed, and is requested at the start, every minute and after each failure.  NULL: the service
 * is down. */
const struct catalog_vector *node_embedder_fingerprint(const struct node_embedder *embedder);

/* Return whether the first request for the fixed sentence has yet to succeed or fail. */
bool node_embedder_is_starting(const struct node_embedder *embedder);

/* Return whether a batch may start: the service is up, and has no batch.  An external service
 * must have no query either. */
bool node_embedder_is_idle(const struct node_embedder *embedder);

/* Whether failed batches are a problem of the node depends on the listings that are left. */
enum node_embedder_backlog {
	NODE_EMBEDDER_NONE,    /* at most a few skipped texts, which may fail again */
	NODE_EMBEDDER_PENDING, /* texts await a vector */
	NODE_EMBEDDER_REFUSED, /* so many texts were skipped that the service must be at fault */
};

void node_embedder_set_backlog(struct node_embedder *embedder, enum node_embedder_backlog backlog);

/* result is 0, -EINVAL if the service is working but refused these texts, or -EIO if the service
 * failed, which a text may have caused too.  Any other error has nothing to do with the texts. With
 * 0, vectors has one for each text, with the fingerprint's dimensions, and is borrowed. */
typedef void node_embedder_done(void *arg, int result, const struct catalog_vector *vectors);

/* Embed the texts of listings, which are copied.  The embedder must be idle.  Unless this fails,
 * done is called later, once.  Returns 0, -ENOMEM. */
int node_embedder_batch(struct node_embedder *embedder, const struct catalog_passage *passages,
			size_t count, node_embedder_done *done, void *arg);

/* Get the vector of a query, on the thread that serves a request.  This never blocks.  Returns 0;
 * -EAGAIN if the handler must return -EAGAIN at once, because the request runs again when the
 * service has answered; or -EBUSY if the search must use words alone, which keeps the response out
 * of caches.  A request waits only once. */
int node_embedder_query(struct node_embedder *embedder, const char *query,
			struct catalog_vector *ret_vector);

/* Test the service now, on the thread that serves a request.  Returns 0, -EAGAIN as above, or -EIO
 * with the problem. */
int node_embedder_check(struct node_embedder *embedder, struct node_error *ret_error);

#endif
