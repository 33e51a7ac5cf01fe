/* tools/editor/workbook/import.h - makes a draft from a workbook that the editor wrote. */
#ifndef TOOLS_EDITOR_WORKBOOK_IMPORT_H
#define TOOLS_EDITOR_WORKBOOK_IMPORT_H

#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/request.h"

/* If request->upload is one of the editor's workbooks, create a draft of the kind "workbook" with
 * its plan.  Call it first for every upload.  fedcat-reader reads one workbook at a time.
 *
 * A filled template is an ordinary list: it is appended to the empty buffer ret_table as CSV.
 *
 * Returns 0; -ENOENT if it is a template or any other file; or another negative errno with
 * request->error, and then no draft remains.  If the user must correct the file, *ret_refusal is a
 * NODE_WORDS() text that says how; otherwise it is NULL. */
int editor_workbook_import(struct editor_request *request, char ret_draft[EDITOR_DRAFT_ID_BYTES],
			   struct catalog_buffer *ret_table, const char **ret_refusal);

#endif
