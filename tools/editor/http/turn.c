#include "tools/editor/http/turn.h"

#include <errno.h>
#include <time.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct editor_turn *turns; /* in the order of their arrival */

static int64_t read_clock(void)
{
	struct timespec now;

	(void)clock_gettime(CLOCK_MONOTONIC, &now); /* cannot fail with this clock */
	return now.tv_sec;
}

static bool is_running(const struct editor_turn *queue, const void *member)
{
	while (queue != nullptr && !(queue->is_running && queue->member == member))
		queue = queue->next;
	return queue != nullptr;
}

struct editor_turn *editor_turn_choose(struct editor_turn *queue, int64_t now_s)
{
	struct editor_turn *turn;
	unsigned running = 0;

	for (turn = queue; turn != nullptr; turn = turn->next)
		if (turn->is_running && (++running == EDITOR_TURN_RUNNING_MAX ||
					 now_s - turn->began_s < EDITOR_TURN_SLOW_S))
			return nullptr;
	for (turn = queue; turn != nullptr && is_running(queue, turn->member);)
		turn = turn->next;
	return turn;
}

/* The mutex is locked. */
static void leave(struct editor_turn *turn)
{
	struct editor_turn **link = &turns, *chosen;

	while (*link != turn)
		link = &(*link)->next;
	*link = turn->next;
	if ((chosen = editor_turn_choose(turns, read_clock())) != nullptr)
		pthread_cond_signal(&chosen->is_next);
	pthread_cond_destroy(&turn->is_next);
}

int editor_turn_begin(struct editor_turn *turn, const void *member)
{
	struct editor_turn **link = &turns;
	const int64_t deadline_s = read_clock() + EDITOR_TURN_WAIT_S;
	unsigned count = 0;
	bool has_turn;

	*turn = (struct editor_turn){.member = member, .is_next = PTHREAD_COND_INITIALIZER};
	pthread_mutex_lock(&mutex);
	for (; *link != nullptr; link = &(*link)->next)
		count++;
	*link = turn;
	/* Nobody signals that a turn has become slow, so look again each second. */
	while (!(has_turn = editor_turn_choose(turns, turn->began_s = read_clock()) == turn) &&
	       count < EDITOR_TURN_WAITING_MAX && turn->began_s < deadline_s)
		(void)pthread_cond_clockwait(&turn->is_next, &mutex, CLOCK_MONOTONIC,
					     &(struct timespec){.tv_sec = turn->began_s + 1});
	turn->is_running = has_turn;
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
