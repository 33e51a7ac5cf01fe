/* catalog/format/text/unmark.h - removes the Markdown syntax that the title of a dataset has in a
 * README or in a site generator's table: "⭐ **[Wells](https://example.org/)**" becomes "⭐ Wells".
 *
 * A title is not known to be Markdown, so only links to web pages count, and emphasis or code that
 * encloses a link or the whole text.  "x**2 [m]" stays as it is.
 */
#ifndef CATALOG_FORMAT_TEXT_UNMARK_H
#define CATALOG_FORMAT_TEXT_UNMARK_H

#include "catalog/base/buffer.h"

/* Remove the syntax in place.  Returns whether there was any. */
bool catalog_reader_unmark(char *text);

/* Whether a text has such syntax. */
bool catalog_reader_unmark_applies(const char *text);

/* The target of the first link that is not an image, borrowed; empty if there is none. */
struct catalog_span catalog_reader_unmark_link(const char *text);

#endif
