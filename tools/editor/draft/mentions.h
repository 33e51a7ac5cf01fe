/* tools/editor/draft/mentions.h - finds and removes personal data in drafts.
 *
 * A form keeps the rest of its text, and must be reviewed again.  Any other draft is cleaned as if
 * the items with the text had been erased (erased.h).  A draft that is being published stays as it
 * is, and so do the contents of a form's attached files.
 */
#ifndef TOOLS_EDITOR_DRAFT_MENTIONS_H
#define TOOLS_EDITOR_DRAFT_MENTIONS_H

#include "node/source/mentions.h"
#include "tools/editor/draft/drafts.h"

/* Search all drafts except skipped, for the places "drafts", "draft-files" and "unread-drafts".
 * With removes, also remove the text from the first. */
void editor_mentions_visit(struct editor_drafts *drafts, struct node_mentions *mentions,
			   const char *skipped, bool removes);

/* Remove the texts of earlier removals from a draft that has just been published.  phrase has their
 * fingerprints.  The caller holds the lock. */
int editor_mentions_clean_published(struct editor_drafts *drafts, struct editor_draft *draft,
				    const char *phrase);

#endif
