/* catalog/reader/xml/elements.h - the elements of an XML file: looked at one after the other, or
 * taken whole, as values.
 *
 * An element that comes whole is text if it holds text alone, else a map of its attributes and
 * children by their names without prefix; children of one name are a list.  Text beside attributes
 * is "@value"; xml:lang is "@language", xlink:href "@id", other attributes with a prefix are left
 * out.  Markup within text (<p>, <emph>) becomes lines.  What is empty is left out.
 *
 * Memory   one element that comes whole, at most CATALOG_READER_RECORD_BYTES_MAX with 64 bytes for
 *          each element in it.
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
};

/* What to do with an element that begins. */
struct catalog_reader_elements_wish {
	bool is_whole;              /* take it whole; else its children are told, too */
	const char *const *without; /* names of elements to leave out of it, NULL after the last;
				       NULL: none */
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
