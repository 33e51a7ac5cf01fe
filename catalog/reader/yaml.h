/* catalog/reader/yaml.h - converts YAML to JSON: datapackage.yaml, CITATION.cff, hand-written lists
 * and Markdown front matter.
 *
 * Every value stays on its line, so line numbers in errors apply to the original file.
 */
#ifndef CATALOG_READER_YAML_H
#define CATALOG_READER_YAML_H

#include "catalog/reader/reader.h"
#include "catalog/reader/core/source.h"

/* Whether text, whose last line may be cut, is YAML: what begins at the margin is a key or a member
 * of a list. */
bool catalog_reader_yaml_is(const char *text);

/* Put JSON in the place of the YAML that source holds, from its beginning.  Several documents
 * become several values.  Returns 0; -EBADMSG and a sentence in *ret_error if it is no YAML, uses
 * aliases, or is over a limit; what the file system says; -ENOMEM. */
int catalog_reader_yaml_open(struct catalog_reader_source *source,
			     const struct catalog_reader_options *options,
			     struct catalog_reader_error *ret_error);

#endif
