/* node/slots.h - counters of HTTP connection slots: the limit, the number in use, and connections
 * refused or evicted. The server writes them, and handlers on other threads read them.
 *
 * Threads  any.
 */
#ifndef NODE_SLOTS_H
#define NODE_SLOTS_H

#include <stdatomic.h>
#include <stdint.h>

/* All zero: there is no server. */
struct node_slots {
	atomic_uint max, taken;
	atomic_uint_least64_t slow;    /* clients evicted to free a slot */
	atomic_uint_least64_t refused; /* requests that were answered with 503 */
	atomic_uint_least64_t full_s;  /* monotonic time when last full; 0: never */
	atomic_uint queued;            /* jobs that wait for a worker (node/http/workers.h) */
	atomic_uint_least64_t shed;    /* requests refused for a client's excess or a long wait */
	atomic_uint_least64_t over_budget, abandoned; /* requests that were stopped */
};

/* Acquire a slot.  Returns false if all are in use. */
bool node_slots_take(struct node_slots *places);
void node_slots_leave(struct node_slots *places);

/* Return whether all slots were in use within the last `seconds` seconds. */
bool node_slots_were_full(const struct node_slots *places, uint64_t seconds);

#endif
