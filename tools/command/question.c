#include "tools/command/question.h"

#include <poll.h>
#include <stdio.h>
#include <strings.h>
#include <unistd.h>

#include "tools/command/interrupt.h"

bool tools_question_can_ask(const struct tools_call *call)
{
	return !call->json && isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1;
}

bool tools_question_ask(const struct tools_call *call, const char *question)
{
	char line[16];

	if (!tools_question_can_ask(call))
		return false;
	tools_terminal_print(&call->out, "%s [y/N] ", question);
	(void)fflush(call->out.file); /* errors are detected at exit */
	/* Unlike read(), poll() is not restarted after Ctrl-C. */
	if (tools_interrupt_came() ||
	    poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, -1) != 1 ||
	    fgets(line, sizeof line, stdin) == NULL)
		line[0] = '\0';
	tools_terminal_print(&call->out, "\n");
	return strcasecmp(line, "y\n") == 0 || strcasecmp(line, "yes\n") == 0;
}

bool tools_question_confirm(const struct tools_call *call, const char *question)
{
	return tools_call_option(call, "yes") != NULL || tools_question_ask(call, question);
}
