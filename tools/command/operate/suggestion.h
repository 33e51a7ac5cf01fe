/* tools/command/operate/suggestion.h - for `fedcat doctor`: the languages of the catalogue that
 * `fedcat dictionary install` could add.
 */
#ifndef TOOLS_COMMAND_OPERATE_SUGGESTION_H
#define TOOLS_COMMAND_OPERATE_SUGGESTION_H

#include <stdbool.h>

#define TOOLS_SUGGESTION_LANGUAGES_MAX 12 /* the most frequent */

struct tools_suggestion {
	char languages[4 * TOOLS_SUGGESTION_LANGUAGES_MAX +
		       1]; /* " fr es"; "" if none is lacking */
	bool has_dictionaries;
};

/* Ask the fedcatd that runs in dir. Returns 0, -ENOTCONN if it does not answer, -EBADMSG if the
 * translation table is damaged, or what the file system says. */
int tools_suggestion_find(const char *dir, struct tools_suggestion *ret_suggestion);

#endif
