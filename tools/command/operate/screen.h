/* tools/command/operate/screen.h - a full-screen terminal display that is redrawn until a key is
 * pressed.
 *
 * Each frame is built in memory and written at once, to avoid flicker. Closing restores the
 * terminal, also after Ctrl-C.
 */
#ifndef TOOLS_COMMAND_OPERATE_SCREEN_H
#define TOOLS_COMMAND_OPERATE_SCREEN_H

#include <stdbool.h>

#include "tools/command/terminal.h"

struct tools_screen;

/* Take the terminal, which is borrowed.  The caller owns *ret_screen.  Returns 0, -ENOTTY if it can
 * show no pages, -ENOMEM. */
int tools_screen_open(const struct tools_terminal *terminal, struct tools_screen **ret_screen);
void tools_screen_close(struct tools_screen *screen); /* NULL is allowed */

/* Begin the next picture; what is printed to *ret_page is on it.  Returns 0, -ENOMEM. */
int tools_screen_begin(struct tools_screen *screen, struct tools_terminal *ret_page);

/* Show it, as much as there is room for. */
void tools_screen_show(struct tools_screen *screen);

/* Wait so long.  Returns whether somebody wants to end: q, Escape, Ctrl-C, SIGTERM. */
bool tools_screen_wait(struct tools_screen *screen, int timeout_ms);

#endif
