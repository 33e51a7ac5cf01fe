/* catalog/format/text/link_end.h - finds the end of a link that other text follows. */
#ifndef CATALOG_FORMAT_TEXT_LINK_END_H
#define CATALOG_FORMAT_TEXT_LINK_END_H

#include <stddef.h>

/* The length of the link at the start of text, without a following remark or link.  Spaces in a
 * file name or a query belong to the link: "https://a.example/my file.csv".  Returns the length of
 * text if nothing follows, or if text does not start with a web, FTP or DOI link. */
size_t catalog_reader_link_end(const char *text);

#endif
