/* tools/editor/account/record.h - the JSON form of an account on disk. */
#ifndef TOOLS_EDITOR_ACCOUNT_RECORD_H
#define TOOLS_EDITOR_ACCOUNT_RECORD_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"
#include "tools/editor/account/store.h"

#define EDITOR_RECORD_BYTES_MAX 65536

/* Append an account.  Returns 0, -ENOMEM. */
int editor_record_write(const struct editor_account *account, struct catalog_buffer *ret_text);

/* Parse an account.  Returns 0, -EBADMSG, -ENOMEM. */
int editor_record_read(struct catalog_span text, struct editor_account *ret_account);

/* The account without its secrets, as `fedcat editor users` prints it.  The caller owns it. */
struct catalog_value *editor_record_describe(const struct editor_account *account);

/* For editor_store_each(): put that description into a map, which sorts accounts by name. */
int editor_record_collect(const struct editor_account *account, void *by_name);

#endif
