/* catalog/reader/json/formats.h - the portal formats, one for each catalog/reader/formats/NAME.jq.
 *
 * Compiling a jq program takes 25 ms, so a format is detected by comments in its file instead:
 *
 *     # records: hits.hits
 *     # detect 180: metadata.creators links.self
 *
 * "records" lists where responses have their array of records, if catalog/reader/json/json.c does
 * not know the place.  A "detect" rule matches a record that meets all its conditions; of several
 * such rules, the one with the lowest rank applies.  A condition is one of these, or several with
 * "|" between them:
 *
 *     PATH            the member exists; PATH is as for catalog_reader_terms_get()
 *     !PATH           it does not exist
 *     PATH{}          it is an object
 *     PATH=PATTERN    it is a string that matches the pattern of fnmatch(3)
 *     PATH[]=PATTERN  one of its elements is such a string
 *     in:PATH         the record is in the array at this path
 *
 * Give a new format a rank above all others, so that it takes no file from them.
 */
#ifndef CATALOG_READER_JSON_FORMATS_H
#define CATALOG_READER_JSON_FORMATS_H

#include "catalog/base/value.h"
#include "catalog/reader/core/types.h"

/* Rules with a lower rank precede the test for JSON-LD. */
#define CATALOG_READER_FORMATS_RANK_USUAL 100
/* Rules from this rank on follow the test for Hugging Face's models, which resemble datasets. */
#define CATALOG_READER_FORMATS_RANK_WEAK 500

/* The name and the jq text of a format from CATALOG_READER_PORTAL on; NULL after the last. */
const char *catalog_reader_formats_name(enum catalog_reader_format format);
const char *catalog_reader_formats_text(enum catalog_reader_format format);

/* The text of catalog/reader/json/prelude.jq. */
const char *catalog_reader_formats_prelude(void);

/* The format of a record in the array at path, and in *ret_rank the rank of its rule.  Returns
 * CATALOG_READER_AUTO and UINT_MAX if no rule matches. */
enum catalog_reader_format catalog_reader_formats_detect(const struct catalog_value *record,
							 const char *path, unsigned *ret_rank);

/* The format that has its records at path; CATALOG_READER_AUTO if none has. */
enum catalog_reader_format catalog_reader_formats_of_path(const char *path);

#endif
