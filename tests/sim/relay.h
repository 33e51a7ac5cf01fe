/* tests/sim/relay.h - ways for a node of faulty.h to answer requests wrongly, late or in part.
 * The functions with a job are for faulty.tamper and faulty.accident. */
#ifndef TESTS_SIM_RELAY_H
#define TESTS_SIM_RELAY_H

#include "tests/sim/faulty.h"

/* Whether a job has made the response to a request for this log. */
bool relay_is_response(const struct gossip_job *job, uint32_t log);

/* Do not push the entries that a job has committed or found, so that peers must request them. */
void relay_push_nothing(struct gossip_job *job);

/* Make a chunk from a node's store.  Returns like catalog_chunk_make(). */
int relay_make_chunk(size_t node, uint32_t log, uint64_t from, uint64_t to, uint64_t size,
		     struct catalog_buffer *ret_wire);

/* If the job is a response for the log, send the entries from `from` and before `to` as hashes. */
void relay_hide(size_t node, struct gossip_job *job, uint32_t log, uint64_t from, uint64_t to);

/* Push nothing, and serve only the first `size` entries of a log. */
void relay_serve_up_to(size_t node, struct gossip_job *job, uint32_t log, uint64_t size);

/* From now on, an honest member serves only that much of its own log, as if its connections broke
 * there.  This sets faulty.accident. */
void relay_interrupt(uint32_t member, uint64_t size);

/* Hold a response back for so long.  It leaves only during relay_run(). */
void relay_delay(size_t node, struct gossip_job *job, uint64_t ms);

/* Like net_run(), and send the delayed responses that are due. */
void relay_run(uint64_t ms);

/* Drop the delayed responses.  Call this before faulty_end(). */
void relay_forget(void);

/* Queue a message on a connection, if that is still open. */
void relay_say(size_t node, uint64_t link, const struct gossip_message *message);

#endif
