/* tools/editor/http/turn.h - lets programs publish in turns, in the order of their arrival.
 *
 * Many nightly jobs start in the same minute, and each file needs a reader and the node.  With one
 * turn for the whole process, they use about one processor and one handler slot, and put at most
 * one draft before a person's in the publisher's queue.  But one company's workbook can take
 * minutes, so a turn that has become slow no longer keeps other members waiting.
 *
 * Invariants
 * - A member has at most one turn at a time.
 * - At most EDITOR_TURN_RUNNING_MAX turns run, and at most one of them is not slow.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_HTTP_TURN_H
#define TOOLS_EDITOR_HTTP_TURN_H

#include <pthread.h>
#include <stdint.h>

/* Each waiting request holds one of EDITOR_SERVER_CONNECTIONS_MAX, and people need some too. */
constexpr unsigned EDITOR_TURN_WAITING_MAX = 208;
constexpr unsigned EDITOR_TURN_RUNNING_MAX = 3;
constexpr int64_t EDITOR_TURN_WAIT_S = 90;
constexpr int64_t EDITOR_TURN_SLOW_S = 3;

/* Only tests read its fields. */
struct editor_turn {
	struct editor_turn *next;
	const void *member;
	bool is_running;
	int64_t began_s; /* on the monotonic clock */
	pthread_cond_t is_next;
};

/* Wait for a turn.  member only identifies it.  Returns 0, or -EBUSY beyond either limit. */
[[nodiscard]] int editor_turn_begin(struct editor_turn *turn, const void *member);

/* Pass on a turn that has begun. */
void editor_turn_end(struct editor_turn *turn);

/* The turn of a queue that may begin now, or NULL. */
struct editor_turn *editor_turn_choose(struct editor_turn *queue, int64_t now_s);

#endif
