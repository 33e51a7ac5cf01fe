/* catalog/reader/rdf/spooled.h - a statement of RDF without its subject, as bytes: so it lies in
 * the spool of a graph, and several lie one after the other in a buffer.  Pure functions. */
#ifndef CATALOG_READER_RDF_SPOOLED_H
#define CATALOG_READER_RDF_SPOOLED_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/buffer.h"

enum catalog_reader_spooled_kind {
	CATALOG_READER_SPOOLED_REFERENCE,
	CATALOG_READER_SPOOLED_PLAIN,
	CATALOG_READER_SPOOLED_LANGUAGE,
	CATALOG_READER_SPOOLED_TYPED,
};

/* What precedes the three texts. */
struct catalog_reader_spooled_head {
	uint64_t line, number;
	enum catalog_reader_spooled_kind kind;
};

/* Texts are borrowed.  The qualifier is a literal's language or type; of a policy that was found by
 * its target (catalog/reader/rdf/targets.h) that target; else "". */
struct catalog_reader_spooled {
	struct catalog_reader_spooled_head head;
	const char *predicate, *object, *qualifier;
};

/* Append a statement.  Returns 0, -ENOMEM; then a part of it may have been appended. */
int catalog_reader_spooled_pack(const struct catalog_reader_spooled *statement,
				struct catalog_buffer *bytes);

/* Read the statement that bytes begin with, and return its length. */
size_t catalog_reader_spooled_unpack(const uint8_t *bytes,
				     struct catalog_reader_spooled *ret_statement);

#endif
