/* tools/command/get/transfer.h - downloads one file, resumes it, and compares it with the listing.
 *
 * The bytes go to NAME~part, and NAME~resume holds the validator for If-Range.
 */
#ifndef TOOLS_COMMAND_GET_TRANSFER_H
#define TOOLS_COMMAND_GET_TRANSFER_H

#include "tools/command/get/files.h"
#include "tools/command/terminal.h"
#include "tools/web/web.h"

struct tools_transfer {
	int folder;
	struct tools_web *web;
	struct catalog_value *credentials; /* tools/command/get/credentials.h; may be NULL */
	bool accepts_changed;
	const struct tools_terminal *terminal; /* for the progress bar */
};

/* Download a file, and set its outcome, content and note.  It gets its final name only if it is
 * verified, is accepted or has no signed digest.  Returns 0, or the negative errno for
 * TOOLS_FILE_FAILED, such as -EINTR (Ctrl-C) or -ENOSPC. */
int tools_transfer_run(const struct tools_transfer *transfer, struct tools_file *file);

#endif
