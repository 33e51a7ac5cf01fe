/* catalog/format/contact.h - finds where readers request access to a dataset or report a problem.
 *
 * The first choice is the member's inbox, then an e-mail address, then a web page.  `details` is a
 * map of a member's details (catalog/ledger/log/details.h).  It and `listing` may be NULL.
 */
#ifndef CATALOG_FORMAT_CONTACT_H
#define CATALOG_FORMAT_CONTACT_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"
#include "catalog/format/text/email.h"

enum catalog_contact_form {
	CATALOG_CONTACT_REQUEST,   /* for access */
	CATALOG_CONTACT_REPORT,    /* of a problem */
	CATALOG_CONTACT_COMPLAINT, /* to the officers; the id is MEMBER/ID */
};

/* Whether the access rights say that the data is restricted, under embargo or not public. */
bool catalog_contact_needs_request(const struct catalog_value *listing);

/* Append the URL of a form in the member's inbox, without a NUL.  lang may be NULL.
 * Returns 0, -ENOENT if the member has no inbox, -ENOMEM. */
int catalog_contact_form_url(const struct catalog_value *details, enum catalog_contact_form form,
			     const char *id, const char *lang, struct catalog_buffer *url);

/* The URL of the inbox, without final slashes, if a member accepts applications for membership;
 * otherwise an empty span.  It borrows from member, an item of /api/v1/members. */
struct catalog_span catalog_contact_for_applications(const struct catalog_value *member);

/* The first usable address among the listing's contacts and publisher, in room, or else the
 * member's, which is borrowed; "" if there is none. */
const char *catalog_contact_email(const struct catalog_value *listing,
				  const struct catalog_value *details,
				  char room[CATALOG_READER_EMAIL_BYTES]);

/* A web page on which a reader is likely to find an address, borrowed; "" if none is known. */
const char *catalog_contact_website(const struct catalog_value *listing,
				    const struct catalog_value *details);

/* Append the best of these three for an access request, without a NUL: a URL or a bare e-mail
 * address.  Returns 0, -ENOENT if none is known, -ENOMEM. */
int catalog_contact_for_request(const struct catalog_value *listing,
				const struct catalog_value *details, const char *id,
				struct catalog_buffer *text);

#endif
