/* tools/command/nearby.h - builds the error message for a missing file, with similar names nearby.
 */
#ifndef TOOLS_COMMAND_NEARBY_H
#define TOOLS_COMMAND_NEARBY_H

#define TOOLS_NEARBY_BYTES 500

/* That there is no such file, and which one beside it may have been meant, or where a relative path
 * was looked for.  Returns ret_words. */
const char *tools_nearby_words(const char *path, char ret_words[TOOLS_NEARBY_BYTES]);

#endif
