/* tools/command/interrupt.h - Ctrl-C and SIGTERM as something to ask for, so that work ends in order.
 *
 * A second Ctrl-C ends the program at once.
 */
#ifndef TOOLS_COMMAND_INTERRUPT_H
#define TOOLS_COMMAND_INTERRUPT_H

#include <stdbool.h>
#include <sys/types.h>

/* From now on note these signals instead of ending. */
void tools_interrupt_catch(void);

/* Whether one has come since. */
bool tools_interrupt_came(void);

/* If one has come, pass it on to a child that runs a fedcat command.  Call this repeatedly while
 * waiting, because a child that has only just started may miss it. */
void tools_interrupt_forward(pid_t child);

#endif
