/* catalog/format/text/email.h - e-mail addresses as catalogues write them. */
#ifndef CATALOG_FORMAT_TEXT_EMAIL_H
#define CATALOG_FORMAT_TEXT_EMAIL_H

#define CATALOG_READER_EMAIL_BYTES      320
#define CATALOG_READER_EMAIL_NAME_BYTES 200

/* The address that text is, without "mailto:".  Returns 0, -ENOENT if it looks like none. */
int catalog_reader_email_find(const char *text, char ret_email[CATALOG_READER_EMAIL_BYTES]);

/* The first of several addresses: "jane@example.org; data@example.org".  Returns 0, -ENOENT. */
int catalog_reader_email_first(const char *text, char ret_email[CATALOG_READER_EMAIL_BYTES]);

/* The name and the address in "Jane Doe <jane@example.org>", "Jane Doe, jane@example.org, Room 12".
 * The name is "" if none stands before the address.  Returns 0, -ENOENT if text has no address, or
 * several. */
int catalog_reader_email_named(const char *text, char ret_name[CATALOG_READER_EMAIL_NAME_BYTES],
			       char ret_email[CATALOG_READER_EMAIL_BYTES]);

#endif
