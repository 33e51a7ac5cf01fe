/* tools/editor/inbox/file.h - serves attached files at /files/KEY/NAME.
 *
 * The node names the digest for each request (node/answer/attached.h), and nothing is cached here.
 * A change of the listing therefore applies to the next download, and a stored file that no listing
 * names cannot be reached.
 */
#ifndef TOOLS_EDITOR_INBOX_FILE_H
#define TOOLS_EDITOR_INBOX_FILE_H

#include "tools/editor/http/request.h"

int editor_inbox_file_serve(struct editor_request *request);

/* Answer OPTIONS, which a browser sends before it asks for the end of a file. */
int editor_inbox_file_preflight(struct editor_request *request);

#endif
