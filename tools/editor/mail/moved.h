/* tools/editor/mail/moved.h - tells all users when the editor has a new URL. */
#ifndef TOOLS_EDITOR_MAIL_MOVED_H
#define TOOLS_EDITOR_MAIL_MOVED_H

#include "tools/editor/http/request.h"

/* Queue an email for each account of the host and its hosted members, if the setting url differs
 * from EDITOR_ADDRESS_FILE.  Call it at the start, before that file is replaced. */
void editor_moved_announce(const struct editor *host);

#endif
