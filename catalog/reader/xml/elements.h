/* catalog/reader/xml/elements.h - iterates over the elements of an XML file, or reads a whole
 * element as a value.
 *
 * An element with only text becomes a string. Any other becomes a map of its attributes and
 * children, keyed by local name, with a list for repeated children. Text next to attributes is
 * "@value", xml:lang is "@language" and xlink:href is "@id"; other prefixed attributes are dropped.
 * Inline markup (<p>, <emph>) becomes line breaks. Empty elements are dropped.
 *
 * Memory   two copies of one whole element, at most CATALOG_READER_RECORD_BYTES_MAX, counting 64
 *          bytes for each element in it.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_XML_ELEMENTS_H
#define CATALOG_READER_XML_ELEMENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/reader/core/types.h"
#include "catalog/reader/core/source.h"
#include "catalog/base/value.h"

#define CATALOG_READER_ELEMENTS_DEPTH_MAX 100 /* elements inside one another */

struct catalog_reader_element {
	const char *space; /* its namespace; "" if it has none */
	const char *name;  /* without prefix */
	uint64_t line;     /* where it begins, from 1 */
	/* For the callback `whole`: the value without attributes, or NULL; borrowed.  An element
	 * that has text and was left out is true. */
	const struct catalog_value *texts;
	bool has_text; /* for the callback `end`: outside its children */
};

/* How a format mixes text and elements.  With these rules, text beside children that are more than
 * text is kept as "@value", and the address of a link follows its text.  Each member is a list of
 * names that ends with NULL, or NULL. */
struct catalog_reader_elements_mixed {
	const char *const *apart; /* elements that are never part of their parent's text */
	const char *const *names; /* elements whose children are all apart */
	const char *const
		*prose; /* grandchildren that become paragraphs (catalog/reader/xml/prose.h) */
};

/* What to do with an element that begins. */
struct catalog_reader_elements_wish {
	bool is_whole;              /* take it whole; else its children are told, too */
	const char *const *without; /* names of elements to leave out of it, NULL after the last;
				       NULL: none */
	const struct catalog_reader_elements_mixed *mixed; /* may be NULL */
};

/* Each is told; non-zero stops and is returned. */
struct catalog_reader_elements {
	/* An element begins that is in none that comes whole.  attributes is a map, or NULL;
	 * *ret_wish is all zero. */
	int (*begin)(void *arg, const struct catalog_reader_element *element,
		     const struct catalog_value *attributes,
		     struct catalog_reader_elements_wish *ret_wish);
	/* One that comes whole ended.  value is taken; it is NULL if it is empty.  If it could not
	 * be read, problem says why. */
	int (*whole)(void *arg, const struct catalog_reader_element *element,
		     struct catalog_value *value, const struct catalog_problem *problem);
	/* One that was looked into ended; its line is 0. */
	int (*end)(void *arg, const struct catalog_reader_element *element);
	void *arg;
};

/* Read source from its beginning.  Nothing is ever fetched; entities are limited as
 * catalog/reader/core/xml.h says.
 * Returns 0, -EBADMSG with *ret_error where the file is no XML (what came before was told), -EIO,
 * -ENOMEM, or what a callback returned. */
int catalog_reader_elements_read(struct catalog_reader_source *source,
				 const struct catalog_reader_elements *elements,
				 struct catalog_reader_error *ret_error);

#endif
