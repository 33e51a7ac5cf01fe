/* tools/editor/form/cut.h - removes the columns that a steward left out from the attached files.
 *
 * The working copy keeps each file as it was uploaded, with blank columns (grid.h), so that forms
 * in other tabs can still be merged.  Only the plan gets the smaller file.  For example, if "buyer"
 * is left out of sales.csv, the plan has the checksum, size and columns of a copy without it, and
 * the draft has both files until it is published or edited again.
 *
 * Only delimited text can lose columns.  Any other file with blank columns is refused, and so is an
 * uploaded workbook with hidden parts.  A published file that the edit leaves alone is never
 * refused, so its dataset can always be corrected or restricted.
 */
#ifndef TOOLS_EDITOR_FORM_CUT_H
#define TOOLS_EDITOR_FORM_CUT_H

#include <stdio.h>

#include "catalog/vocabulary/attached.h"
#include "tools/editor/form/state.h"
#include "tools/editor/http/request.h"

/* {0} is empty. */
struct editor_form_cut {
	size_t count;
	struct {
		FILE *stream;
		struct catalog_value *findings;
		char sha256[CATALOG_HASH_HEX_BYTES];
		bool is_sample;
	} files[CATALOG_ATTACHED_COUNT_MAX];
	/* Why a file cannot be published: "hidden", "format", "row", "missing" or "table"; or NULL.
	 */
	const char *refusal;
	char name[CATALOG_ATTACHED_NAME_BYTES]; /* of that file */
	uint64_t row;
};

/* Whether a working copy would serve a file with blank columns or hidden parts.  draft may be "".
 */
bool editor_form_cut_is_needed(struct editor_request *request, const char *draft,
			       const struct editor_form_state *state);

/* Make the smaller files, and describe them in state->work, which must not be saved afterwards.
 * This is slow.  The caller closes *ret_cut in any case.  Returns 0, also with a refusal, -ENOEXEC,
 * -ENOMEM, or an error of the file system. */
int editor_form_cut_make(struct editor_request *request, const char *draft,
			 struct editor_form_state *state, struct editor_form_cut *ret_cut);

/* Add those files to the draft.  Returns as in attachment/pending.h. */
int editor_form_cut_keep(struct editor_request *request, const char *draft,
			 const struct editor_form_cut *cut);

/* Return to the form with a refusal, and there add "uncut" for form.html. */
int editor_form_cut_redirect(struct editor_request *request, const char *draft,
			     const struct editor_form_cut *cut);
void editor_form_cut_add(struct editor_request *request, const struct editor_form_state *state);

void editor_form_cut_close(struct editor_form_cut *cut);

#endif
