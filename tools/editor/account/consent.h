/* tools/editor/account/consent.h - the two-people rule, for everything except drafts.
 *
 * Ana proposes to delete a file, and Bo confirms that.  If Ana's account has been removed, reset,
 * restored on a new machine or given another role in between, or a week has passed, her consent has
 * lapsed.  Bo's click is then a new proposal.
 *
 * A consent names an account by its handle and revision, so it needs no cleaning up.  Each module
 * stores it with its subject, and it ends with that subject.  Version 0.6.0 stored only a name,
 * which counts while that person is an approver.
 *
 * Threads  any.  The caller holds the lock of the file that has the consent.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_CONSENT_H
#define TOOLS_EDITOR_ACCOUNT_CONSENT_H

#include "tools/editor/account/store.h"
#include "tools/editor/http/request.h"

#define EDITOR_CONSENT_S ((int64_t)7 * 24 * 3600)
/* The name under which the editor itself proposes.  Its consent never lapses. */
#define EDITOR_CONSENT_AUTOMATIC "fedcat publish"

struct editor_consent {
	char name[EDITOR_USER_BYTES];           /* "": nobody has consented */
	char handle[EDITOR_STORE_HANDLE_BYTES]; /* "": only the name is known */
	int64_t revision, time_s;
};

/* The consent that an account gives now; nobody's if the account cannot be read. */
struct editor_consent editor_consent_give(const char *dir, const char *name);

/* Read or set the fields name_key, "handle", "revision" and "consented" of a map. */
struct editor_consent editor_consent_read(const struct catalog_value *map, const char *name_key);
void editor_consent_write(const struct editor_consent *consent, const char *name_key,
			  struct catalog_value **map);

/* Whether a consent still counts in the editor with this directory.  If not, it is cleared. */
[[nodiscard]] bool editor_consent_check(const char *dir, int64_t lifetime_s,
					struct editor_consent *consent);

/* Add "proposer" and "is_own" to a view.  Returns whether the user can be the second person. */
[[nodiscard]] bool editor_consent_show(const struct editor_request *request,
				       struct editor_consent proposal, struct node_view *view);

/* The events of the audit log. */
struct editor_consent_action {
	const char *propose, *confirm, *cancel;
};

/* Take the user's step: cancel if the form's "action" says so, or else propose or confirm.  The
 * event is recorded first.  The caller stores *proposal, and acts if *ret_is_due.  Returns 0,
 * -EPERM for the same person, or as editor_gate_record_first(). */
[[nodiscard]] int editor_consent_step(struct editor_request *request,
				      const struct editor_consent_action *action,
				      const char *detail, struct editor_consent *proposal,
				      bool *ret_is_due);

#endif
