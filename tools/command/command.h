/* tools/command/command.h - the table of fedcat's commands, generated from tools/command/help/.
 *
 * tools/command/call.h parses the command line with it, and tools/command/manual.h prints it as
 * help, man pages and shell completion.
 */
#ifndef TOOLS_COMMAND_COMMAND_H
#define TOOLS_COMMAND_COMMAND_H

#include <stdbool.h>
#include <stddef.h>

/* Exit statuses.  tools/command/help/fedcat.txt describes them. */
enum tools_exit {
	TOOLS_EXIT_OK = 0,
	TOOLS_EXIT_FAILED = 1,
	TOOLS_EXIT_USAGE = 2,
	TOOLS_EXIT_NOT_FOUND = 3,
	TOOLS_EXIT_REFUSED = 4,
	TOOLS_EXIT_REJECTED = 5,
	TOOLS_EXIT_UNVERIFIED = 6,
	TOOLS_EXIT_BUSY = 7,
	TOOLS_EXIT_DAMAGED = 8,
	TOOLS_EXIT_INTERRUPTED = 130,
};

struct tools_exit_row {
	enum tools_exit code;
	const char *word;     /* in {"error": {"code": word}} */
	const char *sentence; /* when */
};

/* Every exit code.  Returns how many. */
size_t tools_command_exits(const struct tools_exit_row **ret_rows);

struct tools_option {
	const char *name;  /* without the dashes */
	const char *value; /* what it takes, in capitals: completion knows these; NULL: nothing */
	const char *sentence; /* for help and man page */
	const char *choices;  /* words separated by spaces, or NULL */
	const char *details;  /* for the man page: one paragraph on each line, or NULL */
};

/* One element of a man page.  A list of them ends with a NULL text. */
struct tools_paragraph {
	enum tools_paragraph_kind {
		TOOLS_PARAGRAPH_TEXT,
		TOOLS_PARAGRAPH_LITERAL, /* lines that are not filled */
		TOOLS_PARAGRAPH_ITEM,    /* the definition of term */
		TOOLS_PARAGRAPH_HEADING,
		TOOLS_PARAGRAPH_SUBHEADING,
	} kind;
	const char *term, *text;
};

struct tools_command {
	const char *name;      /* one word or two */
	const char *group;     /* the heading under which help lists it */
	const char *arguments; /* as in help, "FILE..."; "" if there are none; those of a "[QUERY]"
				  may begin with a "-" */
	size_t argument_least, argument_most;
	const char *sentence;                      /* the summary, without a full stop */
	const struct tools_paragraph *description; /* help shows only the first paragraph */
	const struct tools_paragraph *sections;    /* in the man page, after the options */
	const struct tools_option *options;        /* ends with a NULL name */
	const char *example, *example_text;        /* a command line and its explanation */
	const enum tools_exit *exits;              /* besides 0, 1 and 2; ends with 0 */
	const char *const *related;                /* names of commands; ends with NULL */
};

/* The help of the two programs.  They are not in the table, and have no group. */
extern const struct tools_command tools_command_fedcat, tools_command_fedcatd;

/* The table, in the order in which help lists it: how many rows, and each. */
size_t tools_command_count(void);
const struct tools_command *tools_command_at(size_t i);

/* What every command takes: --dir, --json, --help.  Ends with a NULL name. */
const struct tools_option *tools_command_common(void);

/* The command of that name; NULL if there is none. */
const struct tools_command *tools_command_named(const char *name);

#endif
