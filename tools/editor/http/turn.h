/* tools/editor/http/turn.h - lets programs publish one at a time, in the order of their arrival.
 *
 * Many nightly jobs start in the same minute, and each file needs a reader and the node.  With one
 * turn for the whole process, they use about one processor and one handler slot, and put at most
 * one draft before a person's in the publisher's queue.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_HTTP_TURN_H
#define TOOLS_EDITOR_HTTP_TURN_H

#include <pthread.h>

/* Each waiting request holds one of EDITOR_SERVER_CONNECTIONS_MAX, and people need some too. */
constexpr unsigned EDITOR_TURN_WAITING_MAX = 208;
constexpr unsigned EDITOR_TURN_WAIT_S = 90;

/* Its fields are private. */
struct editor_turn {
	struct editor_turn *next;
	pthread_cond_t is_first;
};

/* Wait for the turn.  Returns 0, or -EBUSY beyond either limit. */
[[nodiscard]] int editor_turn_begin(struct editor_turn *turn);

/* Pass on a turn that has begun. */
void editor_turn_end(struct editor_turn *turn);

#endif
