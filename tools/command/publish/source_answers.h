/* tools/command/publish/source_answers.h - the open questions about a source's records, and the
 * answers that need no input.  Functions return 0, or an exit status after reporting the error. */
#ifndef TOOLS_COMMAND_PUBLISH_SOURCE_ANSWERS_H
#define TOOLS_COMMAND_PUBLISH_SOURCE_ANSWERS_H

#include "node/ingest/given.h"
#include "tools/command/call.h"

/* Append the questions that the last run left open.  The node stores no text of the input, so they
 * have only the published title and value. */
int tools_source_answers_open(const struct tools_call *call, const struct node_ingest_given *given,
			      struct node_client *client, const struct catalog_value *settings,
			      struct catalog_value *questions);

/* Prompt for each question of a report and, if any is answered, repeat the command with the
 * answers.  Returns the status of that run, or else the given one. */
int tools_source_answers_ask(const struct tools_call *call, const struct catalog_value *questions,
			     int (*repeat)(const struct tools_call *call), int status);

/* Print the command line of call again, with further options.  option, without its dashes, is given
 * once with value, or without one if that is "". */
void tools_source_answers_print_command(const struct tools_call *call, const char *option,
					const char *value);

/* Likewise, with an --answer for each of the first questions.  Prints nothing if there are none. */
void tools_source_answers_print(const struct tools_call *call,
				const struct catalog_value *questions, size_t most);

#endif
