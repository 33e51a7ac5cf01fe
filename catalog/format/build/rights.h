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

/* Put each text of value where it belongs: the URL or name of a licence, and a concept of who has
 * access, wherever they stand; other short texts where the source meant them.  Texts that say more
 * than the URL that became the listing's license or accessRights, and all words, are appended to
 * words, a list, for the listing's rights. */
void catalog_reader_rights_put(struct catalog_reader_build *build,
			       const struct catalog_value *value, enum catalog_reader_rights meant,
			       struct catalog_value *words);

/* A catalog_reader_build_field for a property that holds all that is said of rights. */
void catalog_reader_rights_field(struct catalog_reader_build *build,
				 const struct catalog_reader_build_target *target,
				 const struct catalog_value *value);

/* A field for accessRights: of several values, or beside one that is set, the strictest holds; but
 * not one that is in another language than the first. */
void catalog_reader_rights_access(struct catalog_reader_build *build,
				  const struct catalog_reader_build_target *target,
				  const struct catalog_value *value);

/* A field for rights: the first text of each language, and as further paragraphs those that limit
 * use. */
void catalog_reader_rights_texts(struct catalog_reader_build *build,
				 const struct catalog_reader_build_target *target,
				 const struct catalog_value *value);

/* Whether a text of rights would take something from an open licence beside it. */
bool catalog_reader_rights_limit(const char *text);

#endif
