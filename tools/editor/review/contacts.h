/* tools/editor/review/contacts.h - the email addresses and telephone numbers that a plan would
 * publish, each once.
 *
 * They are collected at first use and kept in a file of the draft until its plan changes, so a page
 * reads only the rows that it shows.
 *
 * Threads  any; one caller at a time for each struct.
 */
#ifndef TOOLS_EDITOR_REVIEW_CONTACTS_H
#define TOOLS_EDITOR_REVIEW_CONTACTS_H

#include "tools/editor/draft/drafts.h"

/* How many of the member's other listings are searched for an address.  One that is not found there
 * counts as new. */
#define EDITOR_CONTACTS_SEARCHED_MAX 20000

struct editor_contacts {
	uint64_t count, new_count; /* the new ones come first */
	int file;
	struct catalog_buffer bytes; /* instead of file, if it could not be saved */
};

/* Open or collect the contacts of a draft's plan.  The caller ends them with
 * editor_contacts_close(), also after a failure.  Returns 0, -EBADMSG, -ENOMEM. */
int editor_contacts_open(struct editor_drafts *drafts, const char *draft,
			 const struct editor_plan *plan, struct editor_contacts *ret_contacts);
void editor_contacts_close(struct editor_contacts *contacts);

/* Read a row: {text, field, phone: flag, public: flag, items: list}.  field is where it was first
 * found.  The caller owns *ret_row.  Returns 0, -ENOENT past the end, -EBADMSG, -ENOMEM. */
int editor_contacts_row(const struct editor_contacts *contacts, uint64_t index,
			struct catalog_value **ret_row);

/* One of the items of a row.  Returns as editor_plan_at(). */
int editor_contacts_item(const struct editor_plan *plan, const struct catalog_value *row,
			 size_t index, struct editor_item *ret_item);

#endif
