/* catalog/reader/xml/frame.h - converts an open XML element to a value, as
 * catalog/reader/xml/elements.h describes. */
#ifndef CATALOG_READER_XML_FRAME_H
#define CATALOG_READER_XML_FRAME_H

#include <stddef.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

#define CATALOG_READER_FRAME_BYTES 64 /* the size of an element or attribute without its text */

/* An element that has begun and not yet ended. */
struct catalog_reader_frame {
	const char *name;
	struct catalog_value *attributes; /* maps; NULL: none */
	struct catalog_value *children;
	struct catalog_value *texts; /* of the children, as in struct catalog_reader_element */
	size_t text_start;
	bool has_text;      /* more than white space, beside its children */
	bool has_structure; /* a child that is more than text */
};

/* The text of all open elements, in the order of the file. */
struct catalog_reader_frame_text {
	struct catalog_buffer all;
	struct catalog_buffer piece; /* working space for the text of one element */
};

/* Make a map of count attributes, as libxml2 gives them; NULL if none is content.  The caller owns
 * it.  Adds their size to *ret_bytes.  Returns 0, -ENOMEM. */
int catalog_reader_frame_attributes(const unsigned char *const *attributes, int count,
				    struct catalog_value **ret_map, size_t *ret_bytes);

/* Whether a value is text, with or without attributes. */
bool catalog_reader_frame_is_text(const struct catalog_value *value);

/* Move the value of an element out of its frame; NULL if it is empty.  With is_mixed, text beside
 * children is kept as "@value".  Returns 0, -ENOMEM. */
int catalog_reader_frame_take_value(struct catalog_reader_frame_text *source,
				    struct catalog_reader_frame *frame, bool is_mixed,
				    struct catalog_value **ret_value);

/* Add a child (taken) to a map, which is made when needed.  Returns 0, -ENOMEM. */
int catalog_reader_frame_add_child(struct catalog_value **map, const char *name,
				   struct catalog_value *child);

/* Move the texts of an element, whose value has been taken, to a map.  Returns 0, -ENOMEM. */
int catalog_reader_frame_move_texts(struct catalog_reader_frame_text *source,
				    struct catalog_reader_frame *frame,
				    const struct catalog_value *value, struct catalog_value **map);

/* Release what a frame contains. */
void catalog_reader_frame_close(struct catalog_reader_frame *frame);

#endif
