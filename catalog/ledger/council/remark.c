#include "catalog/ledger/council/remark.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/pack.h"
#include "catalog/base/unpack.h"
#include "catalog/base/utf8.h"
#include "catalog/ledger/log/log.h"

static bool is_valid(enum catalog_remark_role role, const char *text, const char *marks)
{
	static const char letters[] = {CATALOG_REMARK_CONFIRMED, CATALOG_REMARK_INVITED,
				       CATALOG_REMARK_SUCCESSOR, CATALOG_REMARK_UNMARKED, '\0'};
	size_t len = strlen(text), count = strlen(marks);

	if (len > CATALOG_REMARK_TEXT_BYTES_MAX || !catalog_utf8_is_text(text, len, true) ||
	    count > CATALOG_REMARK_MARKS_MAX || strspn(marks, letters) != count)
		return false;
	return role == CATALOG_REMARK_REASON ||
	       (role == CATALOG_REMARK_OBJECTION && len > 0 && count == 0);
}

int catalog_remark_encode(enum catalog_remark_role role, const char *text, const char *marks,
			  struct catalog_buffer *buffer)
{
	int r;

	if (role == CATALOG_REMARK_CLEARED)
		return catalog_pack_nil(buffer);
	r = is_valid(role, text, marks) ? catalog_pack_array(buffer, 3) : -EINVAL;
	if (r == 0 && (r = catalog_pack_number(buffer, role)) == 0 &&
	    (r = catalog_pack_text(buffer, text)) == 0)
		r = catalog_pack_text(buffer, marks);
	return r;
}

/* Unlike catalog_unpack_text(), this accepts an empty string. */
static void unpack_string(struct catalog_unpack *in, char *ret_text, size_t room)
{
	struct catalog_span text = catalog_unpack_str(in);

	ret_text[0] = '\0';
	if (text.len == 0)
		return;
	catalog_unpack_require(in, text.len < room && memchr(text.bytes, '\0', text.len) == NULL);
	if (!in->is_bad)
		*(char *)mempcpy(ret_text, text.bytes, text.len) = '\0';
}

int catalog_remark_decode(struct catalog_span bytes, struct catalog_remark *ret_remark)
{
	struct catalog_unpack in = catalog_unpack_of(bytes);

	catalog_unpack_tuple(&in, 3);
	ret_remark->role =
		(enum catalog_remark_role)catalog_unpack_number(&in, CATALOG_REMARK_OBJECTION);
	unpack_string(&in, ret_remark->text, sizeof ret_remark->text);
	unpack_string(&in, ret_remark->marks, sizeof ret_remark->marks);
	if (!catalog_unpack_done(&in))
		return -EBADMSG;
	return is_valid(ret_remark->role, ret_remark->text, ret_remark->marks) ? 0 : -EBADMSG;
}

int catalog_remark_read(struct catalog_txn *txn, uint32_t log, const struct catalog_hash *motion,
			struct catalog_remark *ret_remark)
{
	char id[CATALOG_HASH_HEX_BYTES];
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r;

	catalog_hash_to_hex(motion, id);
	r = catalog_log_newest(txn, log, CATALOG_ENTRY_REMARK, id, &bytes, &entry);
	if (r == 0 && catalog_remark_decode(entry.body, ret_remark) != 0)
		r = -ENOENT;
	if (r == 0)
		ret_remark->time_s = entry.time_s;
	catalog_buffer_close(&bytes);
	return r;
}
