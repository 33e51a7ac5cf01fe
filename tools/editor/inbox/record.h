/* tools/editor/inbox/record.h - the JSON form of a request on disk.  Private to this folder. */
#ifndef TOOLS_EDITOR_INBOX_RECORD_H
#define TOOLS_EDITOR_INBOX_RECORD_H

#include "tools/editor/inbox/store.h"

#define EDITOR_INBOX_RECORD_MAX ((size_t)512 * 1024) /* bytes; every character may be escaped */
#define EDITOR_INBOX_AGE_S      ((int64_t)EDITOR_INBOX_DAYS * 24 * 3600)

/* Append a request, with the hash of its token.  Returns 0, -ENOMEM. */
int editor_inbox_record_write(const struct editor_inbox_request *request, const char *hash,
			      struct catalog_buffer *ret_text);

/* Parse a request.  Close *ret_request after a success.  Returns 0, -EBADMSG, -ENOMEM. */
int editor_inbox_record_read(struct catalog_span text, struct editor_inbox_request *ret_request);

/* The hash of a parsed request's token, in hexadecimal; borrowed. */
const char *editor_inbox_record_hash(const struct editor_inbox_request *request);

#endif
