#include "tools/command/operate/screen.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include "tools/command/interrupt.h"

#define ESCAPE      "\033"
#define TAKE        ESCAPE "[?1049h" ESCAPE "[?25l" /* alternate screen, hidden cursor */
#define GIVE        ESCAPE "[?25h" ESCAPE "[?1049l"
#define HOME        ESCAPE "[H"
#define END_OF_LINE ESCAPE "[K"
#define END_OF_PAGE ESCAPE "[J"
#define ROWS_USUAL  24

struct tools_screen {
	const struct tools_terminal *terminal;
	struct termios before;
	FILE *page;
	char *text;
	size_t len;
};

int tools_screen_open(const struct tools_terminal *terminal, struct tools_screen **ret_screen)
{
	struct tools_screen *screen;
	struct termios quiet;

	if (!terminal->moves || terminal->columns == 0 || !isatty(STDIN_FILENO))
		return -ENOTTY;
	screen = calloc(1, sizeof *screen);
	if (screen == NULL)
		return -ENOMEM;
	screen->terminal = terminal;
	if (tcgetattr(STDIN_FILENO, &screen->before) != 0) {
		free(screen);
		return -ENOTTY;
	}
	tools_interrupt_catch();
	quiet = screen->before;
	quiet.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &quiet); /* on failure, keys are echoed */
	(void)fputs(TAKE, terminal->file);              /* a failure is visible */
	*ret_screen = screen;
	return 0;
}

void tools_screen_close(struct tools_screen *screen)
{
	if (screen == NULL)
		return;
	(void)fputs(GIVE, screen->terminal->file); /* as above */
	(void)fflush(screen->terminal->file);
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &screen->before);
	if (screen->page != NULL)
		(void)fclose(screen->page); /* in memory */
	free(screen->text);
	free(screen);
}

int tools_screen_begin(struct tools_screen *screen, struct tools_terminal *ret_page)
{
	struct winsize size;

	screen->page = open_memstream(&screen->text, &screen->len);
	if (screen->page == NULL)
		return -ENOMEM;
	*ret_page = *screen->terminal;
	ret_page->file = screen->page;
	if (ioctl(fileno(screen->terminal->file), TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
		ret_page->columns = size.ws_col;
	return 0;
}

void tools_screen_show(struct tools_screen *screen)
{
	FILE *out = screen->terminal->file;
	struct winsize size = {0};
	unsigned rows = ROWS_USUAL;
	const char *line;

	if (fclose(screen->page) != 0)
		screen->len = 0; /* out of memory: show an empty page */
	screen->page = NULL;
	if (ioctl(fileno(out), TIOCGWINSZ, &size) == 0 && size.ws_row > 0)
		rows = size.ws_row;
	(void)fputs(HOME, out); /* a failure is visible to the user */
	line = screen->text;
	for (unsigned row = 1; row < rows && line < screen->text + screen->len; row++) {
		const char *end = memchr(line, '\n', (size_t)(screen->text + screen->len - line));
		size_t len = end != NULL ? (size_t)(end - line)
					 : (size_t)(screen->text + screen->len - line);

		(void)fwrite(line, 1, len, out);
		(void)fputs(END_OF_LINE "\r\n", out);
		line += len + 1;
	}
	(void)fputs(END_OF_PAGE, out);
	(void)fflush(out);
	free(screen->text);
	screen->text = NULL;
	screen->len = 0;
}

bool tools_screen_wait(struct tools_screen *screen, int timeout_ms)
{
	struct pollfd keys = {.fd = STDIN_FILENO, .events = POLLIN};
	char key = '\0';
	int n;

	(void)screen;
	n = poll(&keys, 1, timeout_ms); /* a signal also ends the wait */
	if (tools_interrupt_came())
		return true;
	if (n <= 0)
		return false;
	return read(STDIN_FILENO, &key, 1) != 1 || key == 'q' || key == 'Q' || key == ESCAPE[0];
}
