#include "node/answer/remarks.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "node/motion/agenda.h"

#define FIELDS_BYTES 400 /* of a remark in a response, without its text and marks */

static bool has_delisting(struct catalog_span body)
{
	struct catalog_amendment amendment;
	struct catalog_change change;
	int r = catalog_amendment_decode_body(body, &amendment);

	while (r == 0 && (r = catalog_amendment_next(&amendment.changes, &change, NULL)) == 0)
		if (change.verb == CATALOG_CHANGE_DELIST)
			return true;
	return false;
}

/* The caller owns the result, which is NULL when out of memory. */
static struct catalog_value *describe(struct catalog_txn *txn, const struct catalog_member *member,
				      const struct catalog_motion *motion,
				      const struct catalog_remark *remark)
{
	struct catalog_value *fields = catalog_map_new();
	char id[CATALOG_MOTION_ID_BYTES];

	catalog_hash_to_hex(&motion->id, id);
	catalog_map_text(&fields, "member", member->name);
	catalog_map_text(&fields, "title", member->title);
	catalog_map_time(&fields, "time", remark->time_s);
	if (catalog_hidden_check(txn, member->index, id, NULL) == 0)
		catalog_map_text(&fields, "text", remark->text);
	else /* also if the rules cannot be read */
		catalog_map_bool(&fields, "hidden", true);
	return fields;
}

int node_remarks_add(struct catalog_value **fields, struct catalog_txn *txn,
		     const struct catalog_charter *charter, const struct catalog_motion *motion,
		     size_t *bytes)
{
	const struct catalog_council *council = catalog_charter_council(charter);
	struct catalog_value *objections = catalog_value_new_list(), *objection;
	int r = 0;

	for (size_t i = 0; r == 0 && i < council->count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(charter, &council->keys[i]);
		enum catalog_motion_vote vote = CATALOG_MOTION_NOT_VOTED;
		struct catalog_remark remark;
		int64_t time_s;

		r = member != NULL ? catalog_remark_read(txn, member->index, &motion->id, &remark)
				   : -ENOENT;
		if (r != 0) {
			r = r == -ENOENT ? 0 : r;
			continue;
		}
		*bytes += FIELDS_BYTES + strlen(remark.text) + strlen(remark.marks);
		if (remark.role == CATALOG_REMARK_OBJECTION) {
			r = catalog_motion_find_vote(txn, charter, motion, member->index, &vote,
						     &time_s);
			objection = describe(txn, member, motion, &remark);
			catalog_map_bool(&objection, "voted", vote != CATALOG_MOTION_NOT_VOTED);
			catalog_map_push(&r, objections, objection);
		} else if (member->index == motion->member) {
			if (remark.text[0] != '\0' && !has_delisting(motion->body))
				catalog_map_value(fields, "note",
						  describe(txn, member, motion, &remark));
			catalog_map_optional(fields, "marks",
					     remark.marks[0] != '\0' ? remark.marks : NULL);
		}
	}
	catalog_map_value(fields, "objections", objections);
	return *fields == NULL ? -ENOMEM : r;
}

/* Remove the byte order mark and the carriage returns of a text that comes from a Windows file. */
static void copy_note(const char *text, char ret_note[CATALOG_REMARK_TEXT_BYTES_MAX + 1])
{
	size_t len = 0;

	text += strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
	for (; *text != '\0' && len < CATALOG_REMARK_TEXT_BYTES_MAX; text++)
		if (*text != '\r' || (text[1] != '\n' && text[1] != '\0'))
			ret_note[len++] = *text;
	ret_note[len] = '\0';
}

int node_remarks_write(const struct node_control_options *options,
		       const struct catalog_value *request, enum catalog_remark_role role,
		       const struct catalog_hash *motion, struct catalog_span amendment,
		       struct catalog_seat_batch *batch, struct node_error *ret_error)
{
	char note[CATALOG_REMARK_TEXT_BYTES_MAX + 1];
	const char *marks = catalog_value_get_text(request, "marks");
	char id[CATALOG_MOTION_ID_BYTES];
	struct catalog_buffer body = {0};
	int r;

	copy_note(catalog_value_get_text(request, "note"), note); /* its length was checked */
	if (role == CATALOG_REMARK_REASON && note[0] == '\0' && marks[0] == '\0')
		return 0;
	if (role != CATALOG_REMARK_CLEARED &&
	    !node_agenda_is_voter(options->charter, options->member))
		return node_error_refuse(ret_error, "not-voter",
					 "only council members give reasons or object");
	if (role == CATALOG_REMARK_REASON && note[0] != '\0' && has_delisting(amendment))
		return node_error_refuse(ret_error, "invalid-change",
					 "a delisting has only the fixed reasons");
	catalog_hash_to_hex(motion, id);
	r = catalog_remark_encode(role, note, marks, &body);
	if (r == 0)
		r = catalog_seat_add(batch, CATALOG_ENTRY_REMARK, id, catalog_buffer_span(&body));
	catalog_buffer_close(&body);
	if (r == -EINVAL)
		return node_error_refuse(ret_error, "invalid-note",
					 "the note is empty or has control characters");
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

void node_remarks_add_marks(struct catalog_value **fields, const struct catalog_value *changes,
			    struct catalog_span body)
{
	char marks[CATALOG_REMARK_MARKS_MAX];
	size_t len = 0;

	for (size_t i = 0; i < catalog_value_count(changes) && i < sizeof marks; i++) {
		const struct catalog_value *change = catalog_value_at(changes, i, NULL);

		marks[i] = CATALOG_REMARK_UNMARKED;
		if (catalog_value_get(change, "confirmed") == NULL)
			continue;
		marks[i] = catalog_value_get_bool(change, "confirmed") ? CATALOG_REMARK_CONFIRMED
								       : CATALOG_REMARK_INVITED;
		if (catalog_value_get_bool(change, "successor"))
			marks[i] = CATALOG_REMARK_SUCCESSOR;
		len = i + 1;
	}
	if (len > 0)
		catalog_map_text_n(fields, "marks", marks, len);
	catalog_map_bool(fields, "takes_note", !has_delisting(body));
}
