/* catalog/format/text/contact.h - splits a contact written as one text into name, email address and
 * telephone number.
 */
#ifndef CATALOG_FORMAT_TEXT_CONTACT_H
#define CATALOG_FORMAT_TEXT_CONTACT_H

#include "catalog/format/text/email.h"
#include "catalog/format/text/phone.h"

struct catalog_reader_contact { /* "": not told */
	char name[CATALOG_READER_EMAIL_NAME_BYTES];
	char email[CATALOG_READER_EMAIL_BYTES];
	char phone[CATALOG_READER_PHONE_BYTES];
};

/* Read "Ann Otieno, ann@example.org, +254 20 123456", in whatever order; an address alone, or a
 * telephone number, also behind a name.  Returns 0, -ENOENT if it is neither: a name alone, several
 * people. */
int catalog_reader_contact_read(const char *text, struct catalog_reader_contact *ret_contact);

#endif
