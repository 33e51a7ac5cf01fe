/* tools/editor/draft/attempt.h - one attempt to publish a plan.  Private to this folder.
 *
 * The attempt opens a publishing run, which keeps other publishers out, and only then checks that
 * every compared version is still current.  An item counts as done if the newest entry about its id
 * directly follows the compared one, or the erasure of that, and has the item's effect; this is how
 * a repeated attempt recognises its own earlier work.
 *
 * The settings and holds of a source are saved after the same check, before anything is signed.
 * The base of a signed listing is stored with its batch.
 */
#ifndef TOOLS_EDITOR_DRAFT_ATTEMPT_H
#define TOOLS_EDITOR_DRAFT_ATTEMPT_H

#include "tools/editor/draft/listings.h"
#include "tools/editor/draft/storage.h"

#define EDITOR_ATTEMPT_STALE                                                                       \
	"listings or their source have changed since the draft was compared; review the draft "    \
	"again"

typedef int editor_attempt_visitor(void *arg, const struct editor_item *item, bool is_put);

struct editor_attempt {
	struct editor_drafts *drafts;
	struct editor_listings *listings;
	const struct editor_plan *plan;
	const char *account, *client; /* of the approver, for the node's log; may be NULL */
	const char *draft;            /* its id; needed to sign */
	const char *phrase;           /* fingerprints, which the node stores first; or NULL or "" */
	bool withdraws_missing, erases_older;
	bool is_resumed;       /* an earlier attempt may have signed a part */
	bool withdrew_missing; /* this or an earlier approval included the missing listings */
	/* Reports a step of struct editor_progress.  It is called with "signing" and done 0 before
	 * anything is signed.  An error, for which it sets the message, ends the attempt.  May be
	 * NULL. */
	int (*report)(void *arg, const char *step, uint64_t done, uint64_t total);
	/* Called before each batch, and needed to sign.  An error ends the attempt likewise. */
	int (*may_sign)(void *arg);
	/* After a survey, receives each approved item that is not signed yet.  Withdrawals come
	 * first, because they make room for new listings.  Returns 0, -ENOMEM.  May be NULL. */
	editor_attempt_visitor *each_unsigned;
	void *arg;
	bool completes; /* a survey that finds nothing unsigned saves the source */

	/* Results, which the caller ends in any case: the items that are signed, and their file. */
	struct editor_plan *result;
	struct editor_temporary result_file;
	bool is_stale;        /* after a survey: a compared version is no longer current */
	bool is_source_stale; /* or the settings of the source are not */
};

/* Returns 0; -EBADE if a version is no longer current, with the result of earlier attempts; or as
 * editor_allowance_check(), editor_listings_call(), the error of report, or a file's.  After an
 * error, the run ends with the connection. */
int editor_attempt_run(struct editor_attempt *attempt, struct node_error *ret_error);

/* Only find the result of earlier attempts; nothing is signed.  Returns as above, except -EBADE. */
int editor_attempt_survey(struct editor_attempt *attempt, struct node_error *ret_error);

#endif
