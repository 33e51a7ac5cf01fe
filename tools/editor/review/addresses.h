/* tools/editor/review/addresses.h - finds the email addresses and telephone numbers in a listing.
 *
 * All texts and keys are searched, including "extra" and "original".  Digits count as a telephone
 * number if they are written as one (+254 20 123456, (202) 555-0123, 0231 987654), if a word such
 * as "Tel." or "fax" precedes them, or if the name of their field has such a word.
 *
 * Limits  linear time.
 */
#ifndef TOOLS_EDITOR_REVIEW_ADDRESSES_H
#define TOOLS_EDITOR_REVIEW_ADDRESSES_H

#include "catalog/base/value.h"

#define EDITOR_ADDRESS_BYTES 320 /* with the NUL */

struct editor_address {
	bool is_phone;
	char text[EDITOR_ADDRESS_BYTES]; /* in lower case, with ASCII digits */
	char key[EDITOR_ADDRESS_BYTES];  /* equal for different spellings of the same address */
	const char *field;               /* the key of the listing under which it is, or "" */
	const char *written; /* written_len bytes of the lower-case text, such as "a [at] b.org" */
	size_t written_len;
};

/* The address is borrowed for the call.  A result other than 0 ends the search. */
typedef int editor_addresses_visitor(void *context, const struct editor_address *address);

/* Call visit for each occurrence in a listing, or in one text.  Return 0, -ENOMEM, or the result of
 * visit. */
int editor_addresses_find(const struct catalog_value *listing, editor_addresses_visitor *visit,
			  void *context);
int editor_addresses_find_text(const char *text, editor_addresses_visitor *visit, void *context);

/* Whether a heading suggests that plain digits below it may be telephone numbers. */
bool editor_addresses_is_heading(const char *text);

#endif
