/* tools/command/get/get.h - `fedcat get`: downloads the files of a listing and verifies them. */
#ifndef TOOLS_COMMAND_GET_GET_H
#define TOOLS_COMMAND_GET_GET_H

#include "tools/command/call.h"
#include "tools/command/get/files.h"

/* Returns an exit status, after printing any error. */
int tools_command_get_run(const struct tools_call *call);

/* Append the reuse summary, credit lines, licences, rights and policies of a listing and its files,
 * as lines without control characters, and a NUL.  lang may be NULL.  Returns 0, -ENOMEM. */
int tools_command_get_terms(const struct catalog_value *listing, const struct tools_files *files,
			    const char *lang, struct catalog_buffer *ret_text);

#endif
