/* catalog/reader/rdf/quads.h - removes the graph names from N-Quads and TriG, since only the
 * statements are used.
 */
#ifndef CATALOG_READER_RDF_QUADS_H
#define CATALOG_READER_RDF_QUADS_H

#include <stdbool.h>
#include <stddef.h>

/* Blank the graph's name in a line of N-Quads; a line of N-Triples has none and stays. */
void catalog_reader_quads_blank(char *line, size_t len);

/* Whether text, before a brace of TriG, is the name of a graph: "GRAPH <http://...>", "ex:g", or
 * nothing. */
bool catalog_reader_quads_is_graph(const char *text, size_t len);

#endif
