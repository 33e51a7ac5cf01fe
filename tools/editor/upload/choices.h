/* tools/editor/upload/choices.h - the user's changes to the source and layout of an upload.
 *
 * A draft keeps them under the option "choices".  All members are optional:
 *
 *   source          a source's name; ":" and a prefix to adopt listings; or EDITOR_CHOICES_NEW
 *   title, prefix   of a new source
 *   defaults        of a new source, as in its settings
 *   shown_prefix    the suggested prefix that the user accepted; it does not select a source
 *   heading_row, group, encoding, date_order, language   as in a layout; "" is automatic
 *   sheets          [name]; drafts of earlier releases have `sheet`
 *   columns         {KEY: target}; "" is no choice
 *   visibility      KEY; "" is no column
 *   values          {KEY: {value: whether it is public}}
 *   holds           {KEY: whether the column holds the rows that it marks}
 */
#ifndef TOOLS_EDITOR_UPLOAD_CHOICES_H
#define TOOLS_EDITOR_UPLOAD_CHOICES_H

#include "catalog/base/value.h"

#define EDITOR_CHOICES_NEW "+"

/* A copy of choices with changes, in which null removes a member.  Both may be NULL.  The caller
 * owns the copy; NULL when out of memory. */
struct catalog_value *editor_choices_merge(const struct catalog_value *choices,
					   const struct catalog_value *changes);

/* Apply the settings and columns to a layout, or the choices about visibility.  Return 0, -ENOMEM.
 */
int editor_choices_apply(const struct catalog_value *choices, struct catalog_value *layout);
int editor_choices_apply_visibility(const struct catalog_value *choices,
				    struct catalog_value *layout);

#endif
