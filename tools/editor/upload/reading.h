/* tools/editor/upload/reading.h - reads the file of a draft, and makes its plan and description. */
#ifndef TOOLS_EDITOR_UPLOAD_READING_H
#define TOOLS_EDITOR_UPLOAD_READING_H

#include <stdatomic.h>

#include "tools/editor/draft/drafts.h"

#define EDITOR_READING_ATTACHMENT      "source"
#define EDITOR_READING_TOTAL_MS        ((uint64_t)10 * 60 * 1000)
#define EDITOR_READING_TEMPORARY_BYTES ((uint64_t)2048 * 1024 * 1024)

/* Shared with other threads. */
struct editor_reading_state {
	atomic_bool is_stopped;
	atomic_uint percent; /* of the file */
	atomic_uint records;
	/* Nobody sees the questions about the file, so it is read as in a run: a new column stays
	 * undecided, and no question prevents a plan.  It is set before the reading. */
	bool is_unattended;
};

/* Read the attached file with the draft's choices.  If that gives no plan, the description says
 * why. Returns 0 if a description was saved; -EINTR or -ESTALE if the reading was stopped or
 * superseded; or as in drafts.h. */
int editor_reading_run(struct editor_drafts *drafts, const char *id,
		       struct editor_reading_state *state, struct node_error *ret_error);

#endif
