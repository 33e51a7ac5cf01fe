/* catalog/format/naming.h - derives an id for a listing whose source gives none. */
#ifndef CATALOG_FORMAT_NAMING_H
#define CATALOG_FORMAT_NAMING_H

#include "catalog/base/value.h"
#include "catalog/model/id.h"

#define CATALOG_READER_NAMING_MAX        5
#define CATALOG_READER_NAMING_FORMER_MAX 7 /* two for each link, and the title */

/* The ids that earlier releases may have given a listing, the most likely first. */
struct catalog_reader_naming_former_ids {
	char ids[CATALOG_READER_NAMING_FORMER_MAX][CATALOG_ID_BYTES_MAX + 1];
	size_t count;
};

/* Its identifier, landing page, first file's addresses and title, the most lasting first; NULL for
 * what it lacks.  They are the listing's. */
void catalog_reader_naming_list(const struct catalog_value *listing,
				const char *ret_names[CATALOG_READER_NAMING_MAX]);

/* Whether an IRI names a document's main dataset, and so is the same in many documents: "./" is the
 * root of every RO-Crate. */
bool catalog_reader_naming_is_root(const char *iri);

/* The name of which earlier releases made a listing's id, if that is no longer among its
 * identifiers: a placeholder, or the IRI of a root.  Borrowed from the listing; NULL if there is
 * none. */
const char *catalog_reader_naming_former(const struct catalog_value *listing);

/* The title as the source wrote it, if Markdown was removed from it; otherwise NULL.  Earlier
 * releases published that text, so it still identifies the dataset. */
const char *catalog_reader_naming_marked(const struct catalog_value *listing);

/* List the former ids of a listing that now gets id (without a prefix).  They are made of the
 * source's values in "original": a placeholder, or a link with the text that followed it.  Returns
 * 0, -ENOMEM. */
int catalog_reader_naming_former_ids(const struct catalog_value *listing, const char *id,
				     struct catalog_reader_naming_former_ids *ret_former);

/* A listing's title in the form of an id, for comparisons; "" if it has none. */
void catalog_reader_naming_title(const struct catalog_value *listing,
				 char ret_title[CATALOG_ID_BYTES_MAX + 1]);

#endif
