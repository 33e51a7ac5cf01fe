/* catalog/reader/yaml.h - converts YAML to JSON: datapackage.yaml, CITATION.cff, hand-written lists
 * and Markdown front matter.
 *
 * Every value stays on its line, so line numbers in errors apply to the original file.
 */
#ifndef CATALOG_READER_YAML_H
#define CATALOG_READER_YAML_H

#include "catalog/reader/reader.h"
#include "catalog/reader/core/source.h"

/* Replace the YAML in source, from its start, with JSON, one value per document.  Returns 0;
 * -EBADMSG and a message in *ret_error if it is invalid or exceeds a limit; a file
 * system error; -ENOMEM. */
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

/* Report a record's keys and forward it; a catalog_reader_each for the struct above. */
int catalog_reader_yaml_report(void *keys, const struct catalog_reader_record *record);

#endif
