/* catalog/reader/rdf/stray_text.h - removes stray text between RDF/XML elements, such as terminal
 * colour codes, for which the parser would reject the whole file.
 */
#ifndef CATALOG_READER_RDF_STRAY_TEXT_H
#define CATALOG_READER_RDF_STRAY_TEXT_H

#include <stddef.h>

/* Scanner state; initialise to {0}. */
struct catalog_reader_stray_text {
	enum {
		CATALOG_READER_STRAY_TEXT_TEXT,
		CATALOG_READER_STRAY_TEXT_TAG, /* or a declaration */
		CATALOG_READER_STRAY_TEXT_COMMENT,
		CATALOG_READER_STRAY_TEXT_CDATA,
	} state;
	char tag[9];        /* start of the current tag */
	size_t tag_len;     /* the tag's length, as far as it is stored */
	char quote;         /* the open quote in the tag, or '\0' */
	size_t same;        /* letters of "Literal" matched by the current value */
	bool is_literal;    /* the tag has such a value */
	char last[2];       /* last bytes of the tag, comment or CDATA section */
	unsigned literals;  /* enclosing elements that contain an XML literal */
	bool is_behind_end; /* the last tag ended an element: its parent holds no text */
	size_t text_bytes;  /* since the last tag; an entity counts as one */
	bool is_in_entity;
	bool is_cut; /* the rest of the text is removed */
};

/* Overwrite stray text in the next len bytes of a file with spaces.  Text too long for a record is
 * truncated so that the parser continues, but still exceeds the record limit.  Returns the number
 * of bytes that remain. */
size_t catalog_reader_stray_text_blank(struct catalog_reader_stray_text *loose, char *text,
				       size_t len);

#endif
