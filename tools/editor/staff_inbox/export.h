/* tools/editor/staff_inbox/export.h - the inbox as a spreadsheet, without messages or status links.
 *
 * Earlier forms promised that a request could always be deleted.  A request that was sent without
 * EDITOR_INBOX_NOTICE_COPY is therefore exported without its name, address, text and period.
 */
#ifndef TOOLS_EDITOR_STAFF_INBOX_EXPORT_H
#define TOOLS_EDITOR_STAFF_INBOX_EXPORT_H

#include "tools/editor/http/request.h"

/* GET /inbox.xlsx, with the parameters of /inbox. */
int editor_staff_inbox_export(struct editor_request *request);

#endif
