/* tools/editor/attachment/sample.h - counts and shows the rows of a public sample.
 *
 * A sample publishes rows of closed data, and the likeliest mistake is to choose the full file.  So
 * the content decides what is counted: sales.csv is too long even if it is renamed sales.pdf.  A
 * table whose rows cannot be counted is refused, as in an archive or behind a pivot table.
 *
 * The limits apply only to uploads.  Stored samples are served whatever their size.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_SAMPLE_H
#define TOOLS_EDITOR_ATTACHMENT_SAMPLE_H

#include "node/error.h"
#include "node/http/page/view.h"

#define EDITOR_SAMPLE_PREFIX    "sample-" /* of its name */
#define EDITOR_SAMPLE_BYTES_MAX ((int64_t)5 * 1000 * 1000)
#define EDITOR_SAMPLE_ROWS_MAX  1000 /* in all sheets, without their headings */

/* Check an upload, whose descriptor is borrowed.  *ret_refusal is a NODE_WORDS() text, or NULL if
 * the file may be a sample.  Returns 0, -ENOEXEC, -EIO, -ENOMEM. */
int editor_sample_check(int fd, const char *name, const char **ret_refusal,
			struct node_error *ret_error);

/* Add the data of review-sample.html.  If the file cannot be read, it has no rows. */
void editor_sample_add_rows(struct node_view *view, int fd);

#endif
