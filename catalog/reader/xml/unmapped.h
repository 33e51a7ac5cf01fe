/* catalog/reader/xml/unmapped.h - finds the XML elements whose text is in no listing.
 *
 * The text of each element of a record is looked up among the words of the record's listings,
 * including "extra" and "original".  A reader therefore does not declare what it has used, and
 * cannot omit an element unnoticed.  Attributes are not checked.  The elements in
 * catalog/data/xml_boilerplate.txt are never reported.
 *
 * Memory   8 bytes for each word of the current record's listings, and a fixed number of paths.
 * Errors   the first failure is kept, and catalog_reader_unmapped_close() returns it.
 */
#ifndef CATALOG_READER_XML_UNMAPPED_H
#define CATALOG_READER_XML_UNMAPPED_H

#include "catalog/reader/xml/elements.h"

#define CATALOG_READER_UNMAPPED_PATHS_MAX 30 /* that are named for one file */

/* Initialise with {0}. */
struct catalog_reader_unmapped {
	struct catalog_buffer words; /* uint64_t hashes */
	struct catalog_value *paths; /* a set */
	int error;
	unsigned depth;
	struct catalog_reader_unmapped_level {
		struct catalog_value *names; /* the set of children that have text and no record */
		bool has_record;
	} levels[CATALOG_READER_ELEMENTS_DEPTH_MAX + 2];
};

/* An element outside the records begins, or ends.  Of the elements that contain text but no record,
 * the outermost are reported. */
void catalog_reader_unmapped_enter(struct catalog_reader_unmapped *unmapped);
void catalog_reader_unmapped_leave(struct catalog_reader_unmapped *unmapped,
				   const struct catalog_reader_element *element);

/* Add a listing of the current record. */
void catalog_reader_unmapped_add(struct catalog_reader_unmapped *unmapped,
				 const struct catalog_reader_build *build);

/* Count the whole text of an element (or NULL) as used, because a listing summarises it. */
void catalog_reader_unmapped_use(struct catalog_reader_unmapped *unmapped, const char *text);

/* End the current record, whose element has this name and these texts (see struct
 * catalog_reader_element).  A record without listings is not checked. */
void catalog_reader_unmapped_check(struct catalog_reader_unmapped *unmapped, const char *name,
				   const struct catalog_value *texts);

/* Add a path that the reader could not read. */
void catalog_reader_unmapped_omit(struct catalog_reader_unmapped *unmapped, const char *path);

/* Report each path as a note of the kind "element", unless noted is NULL, and release the memory.
 * Returns 0, -ENOMEM. */
int catalog_reader_unmapped_close(struct catalog_reader_unmapped *unmapped,
				  catalog_reader_noted noted, void *noted_arg);

#endif
