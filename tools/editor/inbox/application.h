/* tools/editor/inbox/application.h - the progress of an application for membership.  It is derived
 * from the stored request, a hosted applicant's enrolment, the open motions and the charter. */
#ifndef TOOLS_EDITOR_INBOX_APPLICATION_H
#define TOOLS_EDITOR_INBOX_APPLICATION_H

#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

#define EDITOR_APPLICATION_PATH "council/applications" /* of the officers' pages */

/* The last stage that applies.  A question can be open in any stage. */
enum editor_application_stage {
	EDITOR_APPLICATION_RECEIVED,  /* there is no join request yet */
	EDITOR_APPLICATION_OFFERED,   /* likewise, but hosting was offered */
	EDITOR_APPLICATION_REQUESTED, /* the fingerprint is not confirmed yet */
	EDITOR_APPLICATION_CONFIRMED,
	EDITOR_APPLICATION_DECLINED,
	EDITOR_APPLICATION_PROPOSED,
	EDITOR_APPLICATION_ADMITTED,
};

struct editor_application {
	enum editor_application_stage stage;
	struct catalog_member member; /* as in the join request, else as in the form or offer */
	struct editor_enrolment_key_text key;   /* empty texts without a join request */
	bool is_offered;                        /* as editor_application_is_offered() */
	bool is_from_tenant;                    /* the request was signed in the hosted editor */
	bool is_confirmed;                      /* for that key */
	bool is_name_taken;                     /* by another member */
	const struct catalog_member *key_owner; /* another member with that key; NULL: none */
	const struct catalog_member *admitted;  /* the member that it became; NULL: none */
	const struct catalog_value *motion;     /* the open motion that admits it; NULL: none */
};

/* Verify a join request in text form, and append it without any surrounding text to ret_text, which
 * may be NULL.  Returns as catalog_join_read(). */
int editor_application_verify(const struct catalog_charter *charter, const char *text,
			      struct catalog_member *ret_member, struct catalog_buffer *ret_text);

/* Whether an offer of hosting still holds.  After a restore or `fedcat host invite`, the editor
 * with that name can be missing or belong to another institution. */
bool editor_application_is_offered(const struct editor *editor,
				   const struct editor_inbox_request *stored);

/* Find the progress.  council is the node's answer to that request, which the result borrows, or
 * NULL.  The join request is appended to ret_join, which may be NULL.  Returns 0, -ENOMEM, or an
 * error of the file system. */
int editor_application_read(const struct editor_request *request,
			    const struct editor_inbox_request *stored,
			    const struct catalog_value *council,
			    struct editor_application *ret_application,
			    struct catalog_buffer *ret_join);

/* Add stage ("received", "offered" and so on), short_name, institution, country, sector,
 * fingerprint, needs_host, hosted, name_taken and motion {id, signed, needed, expires} to a view.
 */
void editor_application_describe(struct editor_request *request, struct node_view *view,
				 const struct editor_inbox_request *stored,
				 const struct editor_application *application);

/* For officers: also add id, state, taken and key_owner. */
void editor_application_add_progress(struct editor_request *request, struct node_view *view,
				     const struct editor_inbox_request *stored,
				     const struct editor_application *application);

/* Whether a member has the name or key of an undecided application. */
bool editor_application_is_taken(const struct editor_application *application);

/* If the number of members differs from *member_count, update that and report each newly admitted
 * application to host->on_inbox, once.  Failures are logged. */
void editor_application_notify_admitted(struct editor *host, size_t *member_count);

#endif
