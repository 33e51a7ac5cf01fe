/* node/semantic/encoder.h - a queue of texts for the built-in model, which runs in a confined
 * fedcat-reader because it reads strangers' text.
 *
 * Threads  the loop's.  Nothing here waits for the model.
 */
#ifndef NODE_SEMANTIC_ENCODER_H
#define NODE_SEMANTIC_ENCODER_H

#include "catalog/search/semantic/passage.h"
#include "catalog/search/semantic/vector.h"
#include "node/semantic/post.h"

struct node_encoder;

/* The job and its arrays are borrowed until done is called.  It ends like a request to a service:
 * with status 200 when the vectors have been written, or with status 0 and an error. */
struct node_encoder_job {
	const struct catalog_passage *passages;
	struct catalog_vector *vectors;
	size_t count;
	bool is_background; /* all other jobs go before each of its texts */
	uint64_t client;    /* otherwise, clients take turns */
	node_post_done *done;
	void *arg;
	/* Private: */
	struct node_encoder_job *next;
	size_t finished;
	uint64_t turn;
};

/* Called if a child that has loaded the model fails, before its jobs end. */
typedef void node_encoder_lost(void *arg, const struct node_error *error);

/* The child starts with the first job, and again with the first after a failure.  The path of the
 * model is borrowed.  Returns 0, -ENOMEM. */
int node_encoder_new(uv_loop_t *loop, const char *path, node_encoder_lost *lost, void *arg,
		     struct node_encoder **ret_encoder);

/* End the child.  The loop then fails all jobs, and frees the encoder.  NULL is allowed. */
void node_encoder_stop(struct node_encoder *encoder);

/* Queue a job.  Its done is called later, once. */
void node_encoder_add(struct node_encoder *encoder, struct node_encoder_job *job);

/* Remove a job without calling done, unless the child is working on it.  Returns whether it was
 * removed. */
bool node_encoder_withdraw(struct node_encoder *encoder, struct node_encoder_job *job);

#endif
