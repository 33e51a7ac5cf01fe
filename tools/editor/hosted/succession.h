/* tools/editor/hosted/succession.h - the replacement of all accounts of a hosted member by the
 * successor whom an officer has named.
 *
 * The successor's key and account wait in successor.json, in the member's directory.  They take
 * effect when the charter has that key.  Every function here first completes a succession that is
 * due, so one that was interrupted or restored is completed before any account is used.
 *
 * If the host keeps the member's key and it was never downloaded, the successor needs no key and no
 * vote.  The account takes effect after seven days' notice, once the date is signed into the
 * member's details.  An objection, a download or a restore ends the notice; the same link then
 * creates a key for the council.
 *
 * Errors   a negative errno, with request->error.
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_HOSTED_SUCCESSION_H
#define TOOLS_EDITOR_HOSTED_SUCCESSION_H

#include "tools/command/activity.h"
#include "tools/editor/account/store.h"
#include "tools/editor/http/request.h"

#define EDITOR_SUCCESSION_FILE       "successor.json"
#define EDITOR_SUCCESSION_LINK_S     (30 * 24 * 3600)
#define EDITOR_SUCCESSION_LINK_BYTES (2 * NODE_CONFIG_URL_BYTES)
#define EDITOR_SUCCESSION_DIR_BYTES  (NODE_DATADIR_PATH_BYTES + 2 * EDITOR_MEMBER_BYTES)

enum editor_succession_step {
	EDITOR_SUCCESSION_NONE,
	EDITOR_SUCCESSION_EXPIRED, /* the link was not used */
	EDITOR_SUCCESSION_DONE,
	EDITOR_SUCCESSION_NAMED, /* from here on, the succession is pending */
	EDITOR_SUCCESSION_READY, /* the key waits for the council */
};

struct editor_succession {
	enum editor_succession_step step;
	char dir[EDITOR_SUCCESSION_DIR_BYTES]; /* of the member */
	char email[EDITOR_STORE_EMAIL_BYTES];
	struct editor_token link;
	struct catalog_key key; /* once it is ready; if it needed none, another unique value */
	bool has_notice;        /* it is named, and needs no vote */
	int64_t notice_end_s;   /* if the clock does not jump */
	bool has_heir;          /* its account waits for the end of the notice */
	bool has_objection;
	bool was_named; /* also if that has been cancelled */
};

/* member is a valid name. */
int editor_succession_read(struct editor_request *request, const char *member,
			   struct editor_succession *ret_succession);

/* As the request's officer, replace any earlier successor, and tell the member's accounts.  An
 * email of NULL only cancels.  Returns 1 if the link has been queued as mail. */
int editor_succession_name(struct editor_request *request, const char *member, const char *email,
			   char ret_link[EDITOR_SUCCESSION_LINK_BYTES]);

/* Use up the link in the request's path.  key is NULL during a notice.  Returns -ESTALE if it no
 * longer works. */
int editor_succession_accept(struct editor_request *request, const struct catalog_key *key,
			     const struct editor_account *account);

/* End the notice for the request's user, an approver.  Returns -ESTALE if there is none. */
int editor_succession_object(struct editor_request *request);

/* editor_gate_identify() after any due succession.  Adds "succession" for the page header. */
int editor_succession_identify(struct editor_request *request);

struct editor_succession_follower {
	struct editor *host;
	struct catalog_hash head; /* of the charter at the last tick; it and the rest start at 0 */
	uint64_t due_ms;
	struct tools_activity activity;
};

/* Complete all due successions if the charter has changed.  Then, and every minute, close restored
 * accounts that are older than a succession in the host's adopted motions or in the member's
 * details, and complete the successions whose notice has passed. */
void editor_succession_tick(struct editor_succession_follower *follower, uint64_t now_ms);

#endif
