/* tools/editor/upload/migration.h - recovers the layout of a list that was published without a
 * named source: from its automatic one, from the file "columns", from the upload.json of release
 * 0.3.0, and from its listings.
 */
#ifndef TOOLS_EDITOR_UPLOAD_MIGRATION_H
#define TOOLS_EDITOR_UPLOAD_MIGRATION_H

#include "tools/editor/upload/pass.h"

/* Whether upload.json records an upload with exactly the headings of the latest pass. */
bool editor_migration_knows(const struct editor_pass *pass);

/* Add the saved choices that suit the file of the latest pass to an open layout.  Unless adopts,
 * upload.json and automatic sources can only omit columns.  Returns 0, or as node_columns_open()
 * and editor_listings_call(). */
int editor_migration_recall(struct editor_pass *pass, bool adopts, struct catalog_value *layout);

/* Correct a proposed layout from the listings under a prefix: take their language, and omit other
 * metadata and columns of a data contract that none of them has.  With is_strict, also omit the
 * properties that none has, except for terms.  Returns as in listings.h. */
int editor_migration_follow(struct editor_pass *pass, const char *prefix, bool is_strict,
			    struct catalog_value *layout);

#endif
