/* tools/editor/draft/description.h - the result of reading a draft's file, for the draft's pages.
 *
 * It is the map of node/source/layout/description.h with these members.  In drafts of release
 * 0.3.0, there is no source, and columns have no key.
 *
 *   source             {name, title, prefix, choice, portal, state: "new"|"adopting"|"saved"}
 *   sources            [{name, title, prefix, adopts}] that the user can select
 *   similar            one of them whose columns resemble those of a new source
 *   layout, marks, ... the members of the plan; see node/source/plan/plan.h
 *   rows               the row check, only for a new source
 *   detected           the encoding, unless the user chose one
 *   new_encoding       nobody has confirmed the encoding (node/source/layout/encoding.h)
 *   on_request         the plan has the proposed default "On request"
 *   choices            those with which the file was read (choices.h)
 *   problem, detail    if no plan was made: a kind (see reading.c), and the English message
 */
#ifndef TOOLS_EDITOR_DRAFT_DESCRIPTION_H
#define TOOLS_EDITOR_DRAFT_DESCRIPTION_H

#include "tools/editor/draft/drafts.h"
#include "node/source/layout/description.h"

/* The first item of a list in a description whose member has this text, or the first column with
 * this key.  Borrowed; NULL if there is none. */
const struct catalog_value *editor_description_find(const struct catalog_value *description,
						    const char *list, const char *member,
						    const char *text);
const struct catalog_value *editor_description_column(const struct catalog_value *description,
						      const char *key);

/* Whether the plan has an open question of a kind (node/source/question.h). */
bool editor_description_asks(const struct catalog_value *description, const char *kind);

/* Whether a column, or the heading of a fee, says for which period or unit the fees are. */
bool editor_description_has_period(const struct catalog_value *description);

/* Store a description with its draft.  Returns as editor_drafts_attach(). */
int editor_description_save(struct editor_drafts *drafts, const char *id,
			    const struct catalog_value *description, struct node_error *ret_error);

/* The latest description of a draft.  The caller owns it; NULL if there is none. */
struct catalog_value *editor_description_load(struct editor_drafts *drafts, const char *id);

#endif
