/* catalog/format/build/rights.h - classifies a rights statement as a licence, an access level or
 * free text. Many formats use one field for all three.
 */
#ifndef CATALOG_FORMAT_BUILD_RIGHTS_H
#define CATALOG_FORMAT_BUILD_RIGHTS_H

#include "catalog/format/build/build.h"

enum catalog_reader_rights {
	CATALOG_READER_RIGHTS_WORDS,
	CATALOG_READER_RIGHTS_LICENSE,
	CATALOG_READER_RIGHTS_ACCESS,
};

/* Classify and store each string in value.  Licence URLs, licence names and access terms are
 * recognised in any field; other short strings go to the property given by meant.  Free text, and
 * strings that add to the URL chosen as license or accessRights, are appended to the list `words`
 * for the listing's rights. */
void catalog_reader_rights_put(struct catalog_reader_build *build,
			       const struct catalog_value *value, enum catalog_reader_rights meant,
			       struct catalog_value *words);

/* Import a property that mixes all kinds of rights statements (a catalog_reader_build_field). */
void catalog_reader_rights_field(struct catalog_reader_build *build,
				 const struct catalog_reader_build_target *target,
				 const struct catalog_value *value);

/* Fill accessRights with the strictest of the new and existing values, ignoring values in a
 * different language from the first. */
void catalog_reader_rights_access(struct catalog_reader_build *build,
				  const struct catalog_reader_build_target *target,
				  const struct catalog_value *value);

/* Make text (may be NULL) the accessRights if it is short and limits access more than the current
 * value, which then moves to the list `words`. */
void catalog_reader_rights_restrict(struct catalog_reader_build *build, const char *text,
				    struct catalog_value *words);

/* Fill rights with the first text in each language, and append texts that restrict use as further
 * paragraphs. */
void catalog_reader_rights_texts(struct catalog_reader_build *build,
				 const struct catalog_reader_build_target *target,
				 const struct catalog_value *value);

/* Test whether a rights statement would restrict an accompanying open licence. */
bool catalog_reader_rights_limit(const char *text);
/* The same, but also true for unrecognised text, which must not be dropped. */
bool catalog_reader_rights_may_limit(const char *text);

/* See catalog/data/tables/access_flags.txt. */
struct catalog_reader_flag {
	const char *const *names, *const *values, *const *unless, *const *details;
	const char *needs, *member, *access, *terms;
	unsigned in; /* two bits for each catalog_property_format: dataset and file */
	enum catalog_reader_hidden hide;
};
extern const struct catalog_reader_flag catalog_reader_flags_table[];
extern const size_t catalog_reader_flags_count;

/* Apply the access flags of a dataset or file: without a target those that hide it, and otherwise
 * those that restrict it.  Returns whether source is a file that must be left out. */
bool catalog_reader_rights_flags(struct catalog_reader_build *build,
				 const struct catalog_reader_build_schema *schema,
				 const struct catalog_value *source,
				 const struct catalog_reader_build_target *target);

#endif
