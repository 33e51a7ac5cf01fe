/* tools/editor/upload/pass.h - runs the reader once over the file of a draft. */
#ifndef TOOLS_EDITOR_UPLOAD_PASS_H
#define TOOLS_EDITOR_UPLOAD_PASS_H

#include "node/source/plan/recognise.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/upload/reading.h"

struct editor_pass {
	struct editor_drafts *drafts;
	const struct editor_draft *draft;
	struct editor_reading_state *state;
	struct editor_listings *listings; /* see editor_pass_open() */
	struct node_survey survey;
	struct editor_builder *builder;
	bool is_check, is_sample;               /* private */
	struct node_reader_read_tape tape;      /* private */
	char today[CATALOG_DATE_BYTES_MAX + 1]; /* private; the same moment for all passes */

	/* The results of the latest pass.  */
	struct catalog_value *layout, *description;
	int failure; /* of the reader, or 0 */
	struct node_error error;
};

/* Connect a pass that has its drafts, draft and state.  Close it in any case, which also frees the
 * builder and the evidence.  Returns as in listings.h. */
int editor_pass_open(struct editor_pass *pass);
void editor_pass_close(struct editor_pass *pass);

/* Read the file with a layout, unless that would only repeat the latest pass.  A builder
 * receives the records of that pass, if they fit in memory.  Returns 0, also if the file is not
 * valid with this layout; or as node_reader_call() and drafts.h. */
int editor_pass_run(struct editor_pass *pass, const struct catalog_value *layout);

/* Whether a person has uploaded the file, and waits for its questions. */
static inline bool editor_pass_is_attended(const struct editor_pass *pass)
{
	return pass->draft->kind == EDITOR_DRAFT_UPLOAD && !pass->state->is_unattended;
}

/* The reader's options that all passes share; they borrow from the pass. */
struct catalog_reader_options editor_pass_options(const struct editor_pass *pass);

/* After a pass, set its failure if the table looks like data, such as a list of people, and the
 * user has not confirmed its title column.  Returns likewise. */
int editor_pass_check(struct editor_pass *pass);

#endif
