/* tools/editor/secretariat/rows.h - the rows of the register: every member, applicant and invitee.
 *
 * Their stages are derived from register.h, the applications, the enrolments, the open motions and
 * the charter.  Functions return 0, or a negative errno that a handler can return.
 */
#ifndef TOOLS_EDITOR_SECRETARIAT_ROWS_H
#define TOOLS_EDITOR_SECRETARIAT_ROWS_H

#include "tools/editor/account/store.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/secretariat/register.h"

/* In the order of the list. */
enum editor_row_stage {
	EDITOR_ROW_CHECK,   /* an officer must confirm the fingerprint */
	EDITOR_ROW_NEW_KEY, /* a hosted member has requested one */
	EDITOR_ROW_RENAME,  /* an invitee has asked for another short name */
	EDITOR_ROW_APPLIED,
	EDITOR_ROW_TAKEN, /* another institution has the short name or the key */
	EDITOR_ROW_READY,
	EDITOR_ROW_ENDED,   /* a restore has ended its invitation */
	EDITOR_ROW_UNSAVED, /* its kept key is in no off-site backup yet */
	EDITOR_ROW_UNINVITED,
	EDITOR_ROW_QUEUED, /* its invitation has not been sent yet */
	EDITOR_ROW_INVITED,
	EDITOR_ROW_ACCOUNT, /* but no key */
	EDITOR_ROW_PROPOSED,
	EDITOR_ROW_MEMBER, /* without datasets */
	EDITOR_ROW_PUBLISHING,
	EDITOR_ROW_HIDDEN, /* all its datasets are delisted or hidden */
	EDITOR_ROW_CLOSED, /* a declined application */
	EDITOR_ROW_SUSPENDED,
	EDITOR_ROW_FORMER,
	EDITOR_ROW_STAGES,
};

extern const char *const editor_row_stage_names[EDITOR_ROW_STAGES];

struct editor_row {
	char name[EDITOR_MEMBER_BYTES], title[CATALOG_CHARTER_TITLE_BYTES_MAX + 1], country[3];
	char email[EDITOR_STORE_EMAIL_BYTES];
	char undelivered[EDITOR_STORE_EMAIL_BYTES]; /* the recipient of a failed email; "": none */
	char application[EDITOR_INBOX_ID_BYTES];    /* "": none */
	struct editor_enrolment_key_text key; /* of a candidate or a request; or empty texts */
	enum editor_row_stage stage;
	unsigned needs;    /* as in needs.h */
	bool is_waiting;   /* for an officer */
	bool is_confirmed; /* the fingerprint of key */
	bool is_asked;     /* the applicant has yet to answer a question */
	bool has_editor;   /* on this host, with an account or an offer */
	bool is_foreign;   /* the editor with its name has not shown that it has the member's key */
	bool may_move; /* a member without a node, which an invitation would bring to this host */
	int64_t invited_s; /* 0: the register has sent no link */
	/* Borrowed items of the node's answers, or NULL. */
	const struct catalog_value *member, *hosted, *motion;
};

struct editor_rows {
	struct editor_request *request;
	struct editor_state stored;
	struct catalog_value *members, *status, *hosted, *council; /* the node's answers */
	struct catalog_value *queued; /* the recipients of unsent invitations, by short name */
	struct editor_row *items;
	size_t count;
	uint32_t first_newcomer;    /* editor_needs_first_newcomer() */
	struct catalog_buffer room; /* of items */
};

/* Read the rows, those that wait for an officer first, and lock the register.  Close them in every
 * case.  Fails as editor_officer_require() unless the user is an officer. */
int editor_rows_open(struct editor_request *request, struct editor_rows *ret_rows);
void editor_rows_close(struct editor_rows *rows);

/* The row with a short name, except that of an applicant; NULL if there is none. */
const struct editor_row *editor_rows_find(const struct editor_rows *rows, const char *name);

/* A row's entry in the register, until the next change; NULL if it has none. */
const struct catalog_value *editor_rows_entry(const struct editor_rows *rows,
					      const struct editor_row *row);

/* Whether the bulk email for a stage reaches the row.  EDITOR_ROWS_UNFINISHED stands for both the
 * invitees without a key and the members without datasets. */
#define EDITOR_ROWS_UNFINISHED "unfinished"
bool editor_rows_is_audience(const struct editor_row *row, const char *name);

/* Set fields of a row's entry, as editor_register_put() does. */
int editor_rows_put(struct editor_rows *rows, const struct editor_row *row,
		    struct catalog_value *fields);

/* The address in the register, or else the one in the member's public details; borrowed. */
const char *editor_rows_contact(const struct editor_row *row);

/* Whether the row can get an invitation or a reminder. */
bool editor_rows_may_invite(const struct editor_row *row);

/* Add the data of register-row.html to a view. */
void editor_rows_describe(const struct editor_rows *rows, const struct editor_row *row,
			  struct node_view *view);

#endif
