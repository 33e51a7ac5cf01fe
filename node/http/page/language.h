/* node/http/page/language.h - marks titles and descriptions with their stated or detected language.
 *
 * Screen readers, fonts and assets/translate.js rely on these marks.  All tags are borrowed or
 * static, and "" means that the language is unknown.
 */
#ifndef NODE_HTTP_PAGE_LANGUAGE_H
#define NODE_HTTP_PAGE_LANGUAGE_H

#include "node/http/page/page.h"

/* The language of a text: its tag unless that is NULL, "" or "und"; else the detected language;
 * else context, the language of the surrounding text, which may be NULL. */
const char *node_language_of_text(const char *text, const char *tag, const char *context);

/* The language in which a listing was written, as the context of its columns and files. */
const char *node_language_of_listing(const struct catalog_value *listing);

/* The language of a hit's title.  A title that is too short for detection takes the language of its
 * member's other untagged titles among hits, if they agree. */
const char *node_language_of_hit(const struct catalog_value *hit, const struct catalog_value *hits);

/* Add "lang" to view.  If it is not the reader's language, also enable translate.html. */
void node_language_mark(const struct node_page *page, struct node_view *view, const char *tag);

#endif
