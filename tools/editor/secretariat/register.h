/* tools/editor/secretariat/register.h - the stored part of the register of members.
 *
 * The file register.json in the host's editor maps each short name to {title, other_title, country,
 * sector, email, phone, person, language, changed, batch, invited, invited_email, wanted_name,
 * confirmed_key, successor_key, member, listed, reminded}.  "listed" means that the contact is as
 * an uploaded list gave it, "wanted_name" is a short name that an invitee asked for, "reminded" is
 * the time of the last reminder, "invited" and "invited_email" are the time and recipient of the
 * last invitation link, and "member" ties the entry to the charter's member of that name.  rows.h
 * derives everything else. Functions return 0 or a negative errno.
 *
 * Threads  any: an open register is locked.
 */
#ifndef TOOLS_EDITOR_SECRETARIAT_REGISTER_H
#define TOOLS_EDITOR_SECRETARIAT_REGISTER_H

#include "catalog/base/value.h"
#include "tools/editor/account/state.h"
#include "tools/editor/http/editor.h"

#define EDITOR_REGISTER_PATH           "/council/members"
#define EDITOR_REGISTER_ENTRIES_MAX    5000
#define EDITOR_REGISTER_TEXT_BYTES_MAX 200 /* of other_title, phone and person */

/* Lock and read the register.  Close it in every case. */
int editor_register_open(struct editor *host, struct editor_state *ret_register,
			 struct node_error *ret_error);

/* Set some fields of an entry, which is created if necessary.  fields is taken.  Also returns
 * -E2BIG if the register is full. */
int editor_register_put(struct editor_state *stored, const char *name,
			struct catalog_value *fields);

/* Whether an entry, which may be NULL, describes this member and not an unrelated candidate. */
bool editor_register_is_of(const struct catalog_value *entry, const struct catalog_member *member);

/* The tag of language number i of the emails; NULL after the last. */
const char *editor_register_language(size_t i);

/* The tag of the language of emails to a country, unless an institution has chosen one. */
const char *editor_register_language_of(const char *country);

/* Queue an email to an entry's contact.  An empty token links to the institution's editor, and any
 * other to that invitation.  The link is also written to ret_link, even without a mail server.
 * The caller may add the message's "invitation" to a copy of the entry. */
#define EDITOR_REGISTER_LINK_BYTES (2 * NODE_CONFIG_URL_BYTES)
int editor_register_mail(const struct editor *host, const char *name,
			 const struct catalog_value *entry, const char *kind, const char *token,
			 char ret_link[EDITOR_REGISTER_LINK_BYTES], struct node_error *ret_error);

/* The caller sets host and zeroes the rest. */
struct editor_register_follower {
	struct editor *host;
	struct catalog_hash head; /* of the charter that was last followed */
	uint64_t due_ms;
};

/* Call this every second; it does not wait for an open register.  It keeps the contacts of admitted
 * applicants and of successors, notifies admitted invitees, and deletes other entries a year after
 * their last change.  Failures are logged. */
void editor_register_tick(struct editor_register_follower *state, uint64_t now_ms);

/* Tell the officers that keys have arrived, unless they were told recently.  One thread at a time.
 */
void editor_register_announce_keys(struct editor *host);

#endif
