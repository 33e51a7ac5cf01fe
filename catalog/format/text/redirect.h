/* catalog/format/text/redirect.h - where a link leads that a program has put its own address
 * before: Google's documents, Outlook, mail filters.  What they add changes each time, and people
 * outside cannot follow all of them.  And where a DOI or a handle leads that stands alone. */
#ifndef CATALOG_FORMAT_TEXT_REDIRECT_H
#define CATALOG_FORMAT_TEXT_REDIRECT_H

#include "catalog/base/buffer.h"

/* Append the address behind url, NUL-terminated (the NUL is counted); it is not checked.  Returns
 * 0, -ENOENT if url is no such link and no such name, -ENOMEM. */
int catalog_reader_redirect_find(const char *url, struct catalog_buffer *ret_target);

#endif
