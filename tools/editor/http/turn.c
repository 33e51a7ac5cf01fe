#include "tools/editor/http/turn.h"

#include <errno.h>
#include <time.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct editor_turn *queue; /* the first has the turn */

/* The mutex is locked. */
static void leave(struct editor_turn *turn)
{
	struct editor_turn **link = &queue;

	while (*link != turn)
		link = &(*link)->next;
	*link = turn->next;
	if (queue != nullptr)
		pthread_cond_signal(&queue->is_first);
	pthread_cond_destroy(&turn->is_first);
}

int editor_turn_begin(struct editor_turn *turn)
{
	struct editor_turn **link = &queue;
	struct timespec deadline;
	unsigned count = 0;
	bool has_turn;
	int r;

	*turn = (struct editor_turn){.is_first = PTHREAD_COND_INITIALIZER};
	(void)clock_gettime(CLOCK_MONOTONIC, &deadline); /* cannot fail with this clock */
	deadline.tv_sec += EDITOR_TURN_WAIT_S;
	pthread_mutex_lock(&mutex);
	for (; *link != nullptr; link = &(*link)->next)
		count++;
	*link = turn;
	r = count < EDITOR_TURN_WAITING_MAX ? 0 : EBUSY;
	while (r == 0 && queue != turn)
		r = pthread_cond_clockwait(&turn->is_first, &mutex, CLOCK_MONOTONIC, &deadline);
	has_turn = queue == turn;
	if (!has_turn)
		leave(turn);
	pthread_mutex_unlock(&mutex);
	return has_turn ? 0 : -EBUSY;
}

void editor_turn_end(struct editor_turn *turn)
{
	pthread_mutex_lock(&mutex);
	leave(turn);
	pthread_mutex_unlock(&mutex);
}
