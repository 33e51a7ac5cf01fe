/* catalog/reader/rdf/stray_text.h - removes stray text between RDF/XML elements, such as terminal
 * colour codes, for which the parser would reject the whole file.
 */
#ifndef CATALOG_READER_RDF_STRAY_TEXT_H
#define CATALOG_READER_RDF_STRAY_TEXT_H

#include <stdbool.h>
#include <stddef.h>

/* Where the text is that was looked at; begins as {0}. */
struct catalog_reader_stray_text {
	enum {
		CATALOG_READER_STRAY_TEXT_TEXT,
		CATALOG_READER_STRAY_TEXT_TAG, /* or a declaration */
		CATALOG_READER_STRAY_TEXT_COMMENT,
		CATALOG_READER_STRAY_TEXT_CDATA,
	} state;
	char tag[9];        /* how the tag begins */
	size_t tag_len;     /* of all of it, as far as it is kept */
	char quote;         /* that is open in it; '\0': none */
	size_t same;        /* letters of "Literal" that the open value begins with */
	bool is_literal;    /* the tag has such a value */
	char last[2];       /* bytes of the tag, the comment or the CDATA section */
	unsigned literals;  /* elements around here that hold XML for people */
	bool is_behind_end; /* the last tag ended an element: its parent holds no text */
	size_t text_bytes;  /* since the last tag; an entity counts as one */
	bool is_in_entity;
	bool is_cut; /* the rest of the text is removed */
};

/* Write spaces over what is out of place in the next len bytes of a file.  A text that is too long
 * for a record is cut, because the parser would stop at it, but stays too long.  Returns the number
 * of bytes that remain. */
size_t catalog_reader_stray_text_blank(struct catalog_reader_stray_text *loose, char *text,
				       size_t len);

#endif
