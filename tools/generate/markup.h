/* tools/generate/markup.h - follow the HTML of a template byte by byte, to know where a value
 * stands.
 *
 * Only a strict subset of HTML is accepted, in which this scanner and a browser agree: lower-case
 * or camel-case names, attribute values in double quotes, no comments, scripts or styles.
 *
 * Functions that can reject something return NULL, or a constant message.
 */
#ifndef TOOLS_GENERATE_MARKUP_H
#define TOOLS_GENERATE_MARKUP_H

#include "node/http/page/template.h"

#define MARKUP_NAME_BYTES 32

enum markup_state {
	MARKUP_TEXT,
	MARKUP_ELEMENT,   /* in an element's name */
	MARKUP_SPACE,     /* in a tag, after a space */
	MARKUP_ATTRIBUTE, /* in an attribute's name */
	MARKUP_EQUALS,
	MARKUP_VALUE,
	MARKUP_AFTER, /* in a tag, where a space or the tag's end must follow */
};

/* {0} is the start of a document. */
struct markup {
	enum markup_state state;
	unsigned tags, values; /* seen so far */
	char element[MARKUP_NAME_BYTES], attribute[MARKUP_NAME_BYTES];
	char prefix[MARKUP_NAME_BYTES]; /* of the attribute value, up to its first variable part */
	bool is_prefix_closed, is_whole_url, has_query;
	bool is_description; /* a meta tag whose content is only text for other programs */
};

/* Move on by one byte of literal markup. */
const char *markup_next(struct markup *markup, char c);

/* Move on by a value, and tell where it stands. */
const char *markup_value(struct markup *markup, enum node_template_position *ret_position);

/* Move on by the start of a section, or by its end; start is the state after its start. */
const char *markup_section(struct markup *markup);
const char *markup_section_end(struct markup *markup, const struct markup *start);

/* Whether the current attribute value is the href of a link to a path on this server. */
bool markup_is_local_link(const struct markup *markup);

/* Whether the next byte is the first of a URL. */
bool markup_is_url_start(const struct markup *markup);

#endif
