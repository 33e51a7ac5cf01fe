/* tools/editor/upload/choices.h - the user's changes to the source and layout of an upload.
 *
 * A draft keeps them under the option "choices".  All members are optional:
 *
 *   source          a source's name; ":" and a prefix to adopt listings; or EDITOR_CHOICES_NEW
 *   title, prefix   of a new source
 *   defaults        of a new source, as in its settings
 *   saw_request     true once the user has accepted or declined the proposed default "On request"
 *   shown_prefix    the suggested prefix that the user accepted; it does not select a source
 *
 * The other members are the answers of node/source/plan/plan.h.
 */
#ifndef TOOLS_EDITOR_UPLOAD_CHOICES_H
#define TOOLS_EDITOR_UPLOAD_CHOICES_H

#include "catalog/base/value.h"

#define EDITOR_CHOICES_NEW "+"

/* A copy of choices with changes, in which null removes a member.  Maps from the third level on
 * are replaced as a whole.  Both may be NULL.  The caller owns the copy; NULL when out of memory.
 */
struct catalog_value *editor_choices_merge(const struct catalog_value *choices,
					   const struct catalog_value *changes);

/* The answers that keep the proposed row filters of a description when changes give their columns
 * other targets, from which the planner would propose others.  Owned as above. */
struct catalog_value *editor_choices_filters(const struct catalog_value *description,
					     const struct catalog_value *changes);

#endif
