/* tools/editor/review/diff.h - the differences between two versions of a listing, field by field.
 *
 * The order of a set (keywords, files, contacts) is ignored, and so are the spellings that
 * catalog/ledger/publish/canonical.h unifies.  A file or other part that was edited is paired with
 * its earlier version by its id, URL or name.  Two listings have no differences exactly if they are
 * equivalent (catalog/ledger/publish/equivalent.h).
 *
 * Limits  time O(n log n) for each level of nesting.
 */
#ifndef TOOLS_EDITOR_REVIEW_DIFF_H
#define TOOLS_EDITOR_REVIEW_DIFF_H

#include "catalog/base/value.h"
#include "catalog/model/property.h"

/* One step from the listing towards a value: a member of a map, or an element of a list. */
struct editor_diff_step {
	const char *key;                         /* NULL for an element */
	const struct catalog_property *property; /* of the key; NULL if the table has none */
	const struct catalog_value *element;     /* its new version; NULL for a member */
	size_t index;                            /* of the element, in the new list */
};

struct editor_diff_values {
	const struct catalog_value *const *values;
	size_t count;
};

/* The values that were removed and added at one place.  A set can have several of each. */
struct editor_diff_change {
	const struct editor_diff_step *steps;
	size_t depth;
	struct editor_diff_values removed, added;
};

/* The change is borrowed for the call.  A result other than 0 ends the comparison. */
typedef int editor_diff_visitor(void *context, const struct editor_diff_change *change);

/* Call visit for each difference, in the display order of the property table.  NULL is a listing
 * without fields.  Returns 0, -ENOMEM, -E2BIG if a listing is nested too deeply, or the result of
 * visit. */
int editor_diff(const struct catalog_value *before, const struct catalog_value *after,
		editor_diff_visitor *visit, void *context);

/* The same, but faster, for listings that are known not to be equivalent. */
int editor_diff_known(const struct catalog_value *before, const struct catalog_value *after,
		      editor_diff_visitor *visit, void *context);

#endif
