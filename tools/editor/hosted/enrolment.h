/* tools/editor/hosted/enrolment.h - a hosted member's progress from the invitation to admission,
 * and the key that it wants to use next.
 *
 * The state follows from the charter and from four files in the member's directory of the editor,
 * none of which is secret.  Functions return 0 or a negative errno.
 *
 * Threads  any, and several processes: changes hold a lock on the directory.
 */
#ifndef TOOLS_EDITOR_HOSTED_ENROLMENT_H
#define TOOLS_EDITOR_HOSTED_ENROLMENT_H

#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"

#define EDITOR_ENROLMENT_REQUEST_FILE "join-request.txt"
#define EDITOR_ENROLMENT_KEYS_FILE    "requested-keys.json" /* who keeps each requested key */
#define EDITOR_ENROLMENT_OWNER_FILE   "application"         /* the id of its last application */

enum editor_enrolment_step {
	EDITOR_ENROLMENT_UNINVITED, /* neither in the charter nor invited */
	EDITOR_ENROLMENT_INVITED,
	EDITOR_ENROLMENT_WAITING,  /* the council has not admitted the request yet */
	EDITOR_ENROLMENT_TAKEN,    /* it admitted the name with a key not requested here */
	EDITOR_ENROLMENT_ADMITTED, /* until editor_enrolment_finish() */
	EDITOR_ENROLMENT_MEMBER,
};

struct editor_enrolment {
	enum editor_enrolment_step step;
	const struct catalog_member *member; /* borrowed from the charter; NULL: not in it */
	/* As invited, with the key of the request, or the earlier one that was admitted. */
	struct catalog_member applicant;
	bool has_request;
	bool has_next_key; /* the council has yet to adopt it */
	struct catalog_key next_key;
};

/* Read the state of the member with this name and directory.  A damaged file counts as missing, so
 * that its step can be repeated.  If ret_request is not NULL, the join request is appended to it in
 * text form.  If the council has admitted the key of an earlier request, that of the last request
 * is the next key. */
int editor_enrolment_read(const char *dir, const char *name, const struct catalog_charter *charter,
			  struct editor_enrolment *ret_enrolment,
			  struct catalog_buffer *ret_request);

/* Create the directory of a new member, and store its description.  An earlier request counts only
 * if it still matches, and an earlier offer only if it has led to an account. */
int editor_enrolment_invite(const char *node_dir, const struct catalog_member *applicant);

/* Move the directory of a name's previous owner to NODE_STATE_SET_ASIDE, and write its new name. */
#define EDITOR_ENROLMENT_ASIDE_BYTES 128
int editor_enrolment_set_aside(const char *node_dir, const char *member,
			       char ret_name[EDITOR_ENROLMENT_ASIDE_BYTES]);

/* Whether such a directory exists. */
bool editor_enrolment_had_owner(const char *node_dir, const char *member);

/* Whether the invitation was for this institution, by its title and country. */
bool editor_enrolment_describes(const struct editor_enrolment *enrolment,
				const struct catalog_member *member);

/* Whether the directory belongs to the application with this id. */
bool editor_enrolment_is_owner(const char *dir, const char *id);

/* Whether it belongs to any application. */
bool editor_enrolment_has_owner(const char *dir);

/* Verify and store a join request in text form, which replaces an earlier one.  Returns -ESTALE if
 * there is no invitation, the request differs from it or its key has been replaced; otherwise as
 * catalog_join_read().  is_kept says that the host has created the key. */
int editor_enrolment_request(const char *dir, const struct catalog_charter *charter,
			     struct catalog_span text, bool is_kept, struct catalog_key *ret_key);

/* Record that a key has signed a join request of this directory.  Only the editor may call it. */
int editor_enrolment_note_key(const char *dir, const struct catalog_key *key, bool is_kept);

/* Whether the host created this key for a join request, so that it has no recovery file. */
bool editor_enrolment_was_kept(const char *dir, const struct catalog_key *key);

/* Delete the invitation and the request. */
int editor_enrolment_finish(const char *dir);

/* Store the key that the council is asked to adopt; NULL deletes it. */
int editor_enrolment_set_next_key(const char *dir, const struct catalog_key *key);

/* Whether key is the member's current key or that of one of its cut-offs. */
bool editor_enrolment_had_key(const struct catalog_charter *charter,
			      const struct catalog_member *member, const struct catalog_key *key);

/* The open motion that admits a key in hexadecimal or gives it to a member; NULL: none. */
const struct catalog_value *editor_enrolment_find_motion(const struct catalog_value *council,
							 const char *key);

/* A public key in hexadecimal, and its first 16 digits in groups of four. */
struct editor_enrolment_key_text {
	char hex[CATALOG_HASH_HEX_BYTES], fingerprint[20];
};
struct editor_enrolment_key_text editor_enrolment_key_text(const struct catalog_key *key);

#endif
