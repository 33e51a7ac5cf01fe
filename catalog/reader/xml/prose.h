/* catalog/reader/xml/prose.h - converts structured text, such as EML's sections, lists and
 * translations, to paragraphs in the order of the document.
 *
 * A paragraph is {"@value": text}, a heading {"title": text}, and Markdown {"markdown":
 * {"@value": text}}.  "@language" is beside the text if the document gives one.  The address of a
 * link follows its text.  The caller limits the size of the input.
 */
#ifndef CATALOG_READER_XML_PROSE_H
#define CATALOG_READER_XML_PROSE_H

#include "catalog/base/value.h"

#define CATALOG_READER_PROSE_DEPTH_MAX 100

/* Initialise with {0}. */
struct catalog_reader_prose {
	unsigned depth; /* open elements */
	struct catalog_reader_prose_level {
		struct catalog_value *attributes;
		const char *language; /* its own or inherited; NULL if there is none */
		size_t start;         /* of its text */
	} levels[CATALOG_READER_PROSE_DEPTH_MAX];
	struct catalog_buffer text;       /* of the open paragraph; the caller appends to it */
	struct catalog_value *paragraphs; /* a list; NULL if there are none */
};

/* An element begins; attributes (a map or NULL) is taken.  The depth must be below the limit.
 * Returns 0, -ENOMEM. */
int catalog_reader_prose_begin(struct catalog_reader_prose *prose, const char *name,
			       struct catalog_value *attributes);

/* An element ends.  The paragraphs are complete at depth 0.  Returns 0, -ENOMEM. */
int catalog_reader_prose_end(struct catalog_reader_prose *prose, const char *name);

/* Release the memory.  The structure can then be used again. */
void catalog_reader_prose_close(struct catalog_reader_prose *prose);

#endif
