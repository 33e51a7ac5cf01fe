/* tools/command/operate/screen.h - a full-screen terminal display that is redrawn until a key is
 * pressed.
 *
 * Each frame is built in memory and written at once, to avoid flicker. Closing restores the
 * terminal, also after Ctrl-C.
 */
#ifndef TOOLS_COMMAND_OPERATE_SCREEN_H
#define TOOLS_COMMAND_OPERATE_SCREEN_H

#include "tools/command/terminal.h"

struct tools_screen;

/* Take over the terminal, which is borrowed.  The caller owns *ret_screen.
 * Returns 0, -ENOTTY if it has no full-screen mode, -ENOMEM. */
int tools_screen_open(const struct tools_terminal *terminal, struct tools_screen **ret_screen);
void tools_screen_close(struct tools_screen *screen); /* NULL is allowed */

/* Start the next frame; print its contents to *ret_page.  Returns 0, -ENOMEM. */
int tools_screen_begin(struct tools_screen *screen, struct tools_terminal *ret_page);

/* Display the frame, clipped to the terminal size. */
void tools_screen_show(struct tools_screen *screen);

/* Wait up to timeout_ms.  Returns whether to quit: q, Escape, Ctrl-C or SIGTERM. */
bool tools_screen_wait(struct tools_screen *screen, int timeout_ms);

#endif
