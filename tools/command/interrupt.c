#include "tools/command/interrupt.h"

#include <assert.h>
#include <signal.h>
#include <stddef.h>

/* Ctrl-C and systemd signal a child together with its parent, but `kill PID` does not.  A second
 * SIGTERM would end the child at once, so the parent sends a signal that may be repeated. */
#define FORWARDED SIGUSR1

/* A signal handler has nothing but globals to write to. */
static volatile sig_atomic_t came;

static void note(int number)
{
	(void)number;
	came = 1;
}

void tools_interrupt_catch(void)
{
	static const int numbers[] = {SIGINT, SIGTERM, FORWARDED};

	for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
		const struct sigaction action = {
			.sa_handler = note,
			.sa_flags = SA_RESTART | (numbers[i] == FORWARDED ? 0 : (int)SA_RESETHAND)};
		int r = sigaction(numbers[i], &action, NULL);

		assert(r == 0);
		(void)r;
	}
}

bool tools_interrupt_came(void)
{
	return came != 0;
}

void tools_interrupt_forward(pid_t child)
{
	if (came != 0)
		(void)kill(child, FORWARDED); /* it may have ended */
}
