/* tools/editor/inbox/text.h - cleans and checks the texts that people type into the inbox. */
#ifndef TOOLS_EDITOR_INBOX_TEXT_H
#define TOOLS_EDITOR_INBOX_TEXT_H

#define EDITOR_INBOX_EMAIL_MAX 254 /* bytes */

/* A copy of text without surrounding white space.  With has_lines, each line break becomes LF and
 * tabs stay.  Other control characters and invalid bytes become spaces.  The caller frees the copy;
 * NULL when out of memory. */
char *editor_inbox_text_clean(const char *text, bool has_lines);

/* Whether a clean text is one email address, which a mail program cannot take for an option.  It
 * must be ASCII, because other characters could make it look like another person's address. */
bool editor_inbox_text_is_email(const char *text);

#endif
