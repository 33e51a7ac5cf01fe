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

#include <stdint.h>

#include "catalog/reader/core/types.h"
#include "catalog/reader/core/source.h"
#include "catalog/base/value.h"

#define CATALOG_READER_ELEMENTS_DEPTH_MAX 100 /* nesting levels */

struct catalog_reader_element {
	const char *space; /* its namespace; "" if it has none */
	const char *name;  /* without prefix */
	uint64_t line;     /* first line, from 1 */
	/* For the callback `whole`: the value without attributes, or NULL; borrowed.  An element
	 * that has text and was left out is true. */
	const struct catalog_value *texts;
	bool has_text; /* for the callback `end`: outside its children */
};

/* A format's rules for mixed content.  With them, text next to structured children is kept as
 * "@value", and a link's URL follows its text.  Each member is a NULL-terminated list of names, or
 * NULL. */
struct catalog_reader_elements_mixed {
	const char *const *apart; /* elements that are never part of their parent's text */
	const char *const *names; /* elements whose children are all apart */
	const char *const
		*prose; /* grandchildren that become paragraphs (catalog/reader/xml/prose.h) */
};

/* How to process an element, decided at its start tag. */
struct catalog_reader_elements_wish {
	bool is_whole;              /* read it as one value; otherwise visit its children */
	const char *const *without; /* NULL-terminated names of descendants to skip, or NULL */
	const struct catalog_reader_elements_mixed *mixed; /* may be NULL */
};

/* Callbacks.  A non-zero result stops reading and is returned. */
struct catalog_reader_elements {
	/* Handle a start tag outside any element that is read whole.  attributes is a map or NULL;
	 * *ret_wish is initially zero. */
	int (*begin)(void *arg, const struct catalog_reader_element *element,
		     const struct catalog_value *attributes,
		     struct catalog_reader_elements_wish *ret_wish);
	/* Handle an element that was read whole, taking ownership of value (NULL if empty).  If it
	 * could not be read, problem gives the reason. */
	int (*whole)(void *arg, const struct catalog_reader_element *element,
		     struct catalog_value *value, const struct catalog_problem *problem);
	/* Handle the end of an element whose children were visited; its line is 0. */
	int (*end)(void *arg, const struct catalog_reader_element *element);
	void *arg;
};

/* Parse source from its start.  Nothing is fetched; entities are limited as in
 * catalog/reader/core/xml.h.  Returns 0, -EBADMSG with *ret_error for malformed XML (earlier
 * elements have been delivered), -EIO, -ENOMEM, or a callback's result. */
int catalog_reader_elements_read(struct catalog_reader_source *source,
				 const struct catalog_reader_elements *elements,
				 struct catalog_reader_error *ret_error);

#endif
