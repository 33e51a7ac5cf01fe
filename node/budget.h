/* node/budget.h - tells long loops when to abandon the request that their thread is serving, and
 * lets a request wait without a thread.
 *
 * The HTTP workers (node/http/workers.h) and the control socket set a budget for each request.
 * Other threads have none.  Only HTTP requests are told to stop for their cost; a read request on
 * the control socket stops when its client has gone.
 *
 * Threads  any; each has its own budget.
 */
#ifndef NODE_BUDGET_H
#define NODE_BUDGET_H

#include <stdatomic.h>
#include <stdint.h>

struct node_budget {
	bool (*must_stop)(void *arg); /* called at most once a millisecond; may be NULL */
	void (*resume)(void *arg);    /* runs the request again; NULL: it may not wait */
	void *arg;
	uint64_t client; /* equal for the requests of one client */
	unsigned waits;  /* so far, less the extra one that this run has allowed */
	uint64_t checked_ms;
	bool is_spent;   /* a loop was told to stop, so its result must be discarded */
	bool is_partial; /* a search was cut short or fell back, so its result must not be cached */
	bool is_waiting; /* also spent; the server must call node_budget_release() */
	atomic_uint holders;
};

/* Set the budget of this thread.  It is borrowed; NULL removes it. */
void node_budget_set(struct node_budget *budget);

/* Return whether to abandon the request.  Once true, it stays true, and the server discards the
 * response.  The caller must keep its incomplete result out of shared caches.  This usually costs
 * one reading of the clock. */
bool node_budget_is_spent(void);

/* Return whether the budget is spent, or node_clock_ms() has passed the deadline of a search. */
bool node_budget_is_past(uint64_t deadline_ms);

/* Keep the response out of all caches. */
void node_budget_mark_partial(void);

/* Return whether the response so far is neither partial nor abandoned. */
bool node_budget_is_complete(void);

/* Return the request's client; 0 without a budget. */
uint64_t node_budget_client(void);

/* Abandon the request until the caller has released the result.  Returns NULL if the request may
 * not wait, and then changes nothing. */
struct node_budget *node_budget_wait(void);

/* A request may wait only once, or twice if its handler has called this. */
void node_budget_allow_second_wait(void);

/* Both the caller of node_budget_wait() and the server call this once, in any order.  The second
 * call resumes the request.  The budget may be freed as soon as either call returns. */
void node_budget_release(struct node_budget *budget);

#endif
