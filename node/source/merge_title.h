/* node/source/merge_title.h - merges the languages of titles and other texts.
 *
 * A steward adds "Company register" to the row 企业名录, which later becomes 法院判决文书.  The two
 * languages are separate fields, so the merge would silently keep the English title.  Its base
 * therefore gets a mark that agrees with neither side, which makes it an ordinary conflict.  The
 * new original does not wait.  The conflict ends with an answer, or with another edit of the
 * English title.  An English description is treated in the same way.
 */
#ifndef NODE_SOURCE_MERGE_TITLE_H
#define NODE_SOURCE_MERGE_TITLE_H

#include "node/source/fields.h"

/* A short text such as "Budget 2024" is read without a language.  If listing has the same text
 * under the language of the data, it keeps that tag: *record then points to a changed copy, which
 * replaces the caller's *copy.  Returns 0, -ENOMEM. */
int node_merge_title_keep_tags(const struct catalog_value **record,
			       const struct catalog_value *listing, struct catalog_value **copy);

/* Set or clear the marks of English titles in aligned fields. */
void node_merge_title_mark(struct node_fields *fields);

/* The value that a conflict offers: the record's, or for a marked title without one, the original
 * that readers would see instead.  Borrowed; may be NULL. */
const struct catalog_value *node_merge_title_offered(const struct node_field *field,
						     const struct catalog_value *record);

#endif
