/* tools/editor/review/changes.h - the differences between two listings, as data for changes.html.
 *
 *	editor_changes_add(page, view, before, after, EDITOR_CHANGES_FULL);
 *
 * and {{>changes}} where view is in scope.
 */
#ifndef TOOLS_EDITOR_REVIEW_CHANGES_H
#define TOOLS_EDITOR_REVIEW_CHANGES_H

#include "node/http/page/page.h"
#include "tools/editor/review/diff.h"

enum editor_changes_detail {
	EDITOR_CHANGES_FULL,
	EDITOR_CHANGES_BRIEF, /* a few kilobytes at most; "abridged" is true if a change is cut */
};

/* Add "changes" and "abridged" to view.  Either listing may be NULL.  A failure is recorded in the
 * view. */
void editor_changes_add(struct node_page *page, struct node_view *view,
			const struct catalog_value *before, const struct catalog_value *after,
			enum editor_changes_detail detail);

/* Add "lines" for one value, for change-lines.html.  property and value may be NULL. */
void editor_changes_add_value(struct node_page *page, struct node_view *view,
			      const struct catalog_property *property,
			      const struct catalog_value *value);

/* Add the data of statement.html. */
void editor_changes_add_terms(struct node_page *page, struct node_view *view,
			      const struct catalog_value *listing);

/* The name of a property in the reader's language, borrowed. */
const char *editor_changes_label(const struct node_page *page,
				 const struct catalog_property *property);

/* The English label of a key that fedcat itself stores in "extra", such as the fee; or NULL. */
const char *editor_changes_extra_label(const char *key);

/* Whether the property's value has a text for each language.  property may be NULL. */
bool editor_changes_is_in_languages(const struct catalog_property *property);

#endif
