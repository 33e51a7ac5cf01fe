#include "node/budget.h"

#include <stddef.h>

#include "node/clock.h"

static _Thread_local struct node_budget *current;

void node_budget_set(struct node_budget *budget)
{
	current = budget;
}

bool node_budget_is_past(uint64_t deadline_ms)
{
	uint64_t now_ms = node_clock_ms();
	bool is_late = now_ms > deadline_ms;

	if (current == NULL)
		return is_late;
	if (!current->is_spent && current->must_stop != NULL && now_ms != current->checked_ms) {
		current->checked_ms = now_ms;
		current->is_spent = current->must_stop(current->arg);
	}
	if (is_late)
		current->is_partial = true;
	return is_late || current->is_spent;
}

bool node_budget_is_spent(void)
{
	return node_budget_is_past(UINT64_MAX);
}

void node_budget_mark_partial(void)
{
	if (current != NULL)
		current->is_partial = true;
}

bool node_budget_is_complete(void)
{
	return current == NULL || (!current->is_partial && !current->is_spent);
}

uint64_t node_budget_client(void)
{
	return current != NULL ? current->client : 0;
}

struct node_budget *node_budget_wait(void)
{
	if (current == NULL || current->resume == NULL || current->is_spent || current->waits > 0)
		return NULL;
	current->is_spent = current->is_waiting = true;
	current->holders = 2;
	return current;
}

void node_budget_allow_second_wait(void)
{
	if (current != NULL && current->waits == 1)
		current->waits = 0;
}

void node_budget_release(struct node_budget *budget)
{
	if (--budget->holders == 0)
		budget->resume(budget->arg);
}
