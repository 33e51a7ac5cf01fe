/* catalog/format/dcat.h - a dcat:Dataset as RDF says it (catalog/format/graph.h), as a
 * listing. */
#ifndef CATALOG_FORMAT_DCAT_H
#define CATALOG_FORMAT_DCAT_H

#include "catalog/format/build/build.h"
#include "catalog/format/graph.h"
#include "catalog/base/value.h"

#define CATALOG_READER_DCAT_ID_BYTES_MAX 4096 /* of an identifier, before the local id is made */

/* Turn a dataset's node (changed) into build, which is begun here and the caller's to close.
 * language is for text that does not say.  ret_identifier is what names the dataset: its
 * dct:identifier, else its IRI, else "".  Out of memory is in build->error. */
void catalog_reader_dcat_build(struct catalog_value *node, const char *language,
			       struct catalog_reader_build *build,
			       char ret_identifier[CATALOG_READER_DCAT_ID_BYTES_MAX]);

/* Remove all members of a node except its "@id". */
void catalog_reader_dcat_point_to(struct catalog_value *node);

#endif
