/* tests/fuzz/export_oracle.h - checks an export with a parser that shares no code with its writer:
 * raptor for RDF, libxml2 for XML and HTML, and jq for JSON.  BibTeX and RIS have no such library,
 * so only their framing is checked.
 */
#ifndef TESTS_FUZZ_EXPORT_ORACLE_H
#define TESTS_FUZZ_EXPORT_ORACLE_H

#include "catalog/base/buffer.h"

enum export_oracle_syntax {
	EXPORT_ORACLE_TURTLE,
	EXPORT_ORACLE_N_TRIPLES,
	EXPORT_ORACLE_RDF_XML,
	EXPORT_ORACLE_JSON, /* one value or several */
	EXPORT_ORACLE_JSON_LD,
	EXPORT_ORACLE_XML,
	EXPORT_ORACLE_HTML, /* which must not have an element "injected" */
	EXPORT_ORACLE_BIBTEX,
	EXPORT_ORACLE_RIS,
	EXPORT_ORACLE_TEXT,
};

/* Print the text and abort unless it parses, and has the value wanted, if that is not NULL.  Closes
 * the buffer. */
void export_oracle_check(enum export_oracle_syntax syntax, struct catalog_buffer *text,
			 const char *wanted);

#endif
