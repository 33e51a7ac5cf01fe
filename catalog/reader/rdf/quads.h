/* catalog/reader/rdf/quads.h - removes the graph names from N-Quads and TriG, since only the
 * statements are used.
 */
#ifndef CATALOG_READER_RDF_QUADS_H
#define CATALOG_READER_RDF_QUADS_H

#include <stddef.h>

/* Blank out the graph name in an N-Quads line.  An N-Triples line is left unchanged. */
void catalog_reader_quads_blank(char *line, size_t len);

/* Test whether the text before a TriG brace is a graph label: "GRAPH <http://...>", "ex:g", or
 * empty. */
bool catalog_reader_quads_is_graph(const char *text, size_t len);

#endif
