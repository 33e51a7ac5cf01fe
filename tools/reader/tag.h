/* tools/reader/tag.h - finds single tags in an XML response, for the paging information around its
 * records.
 *
 * It does not use a parser. Many servers send characters that XML forbids; that may cost a record,
 * but must not hide the next page.
 */
#ifndef TOOLS_READER_TAG_H
#define TOOLS_READER_TAG_H

#include <stddef.h>

#include "catalog/base/buffer.h"

struct tools_tag {
	struct catalog_span inside; /* "<oai:error code="x">": between the name and the ">" */
	struct catalog_span after;  /* all that follows the ">" */
	bool is_empty;              /* it ends in "/>" */
};

/* Find the first tag of that name in text, whatever its prefix.  False if there is none. */
bool tools_tag_find(struct catalog_span text, const char *name, struct tools_tag *ret_tag);

/* Find the last such tag. */
bool tools_tag_find_last(struct catalog_span text, const char *name, struct tools_tag *ret_tag);

/* Get the unprefixed name of the first tag other than a declaration or comment, truncated to
 * room. */
bool tools_tag_root(struct catalog_span text, char *ret_name, size_t room);

/* Get the text up to the next tag, and an attribute's value, without white space around them and
 * with their entities resolved.  False if there is none, or if it does not fit. */
bool tools_tag_text(const struct tools_tag *tag, char *ret_text, size_t room);
bool tools_tag_attribute(const struct tools_tag *tag, const char *name, char *ret_value,
			 size_t room);

#endif
