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

/* Passes records on to each, and reports the keys that are kept only in "extra", as tables report
 * such columns.  Set the first three members; the caller frees `reported`. */
struct catalog_reader_yaml_keys {
	const struct catalog_reader_options *options;
	catalog_reader_each each;
	void *arg;
	struct catalog_value *reported;
};

/* A catalog_reader_each whose argument is such a struct. */
int catalog_reader_yaml_report(void *keys, const struct catalog_reader_record *record);

#endif
