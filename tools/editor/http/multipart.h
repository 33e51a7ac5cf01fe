/* tools/editor/http/multipart.h - reads multipart/form-data with libmicrohttpd.
 *
 * Text fields are collected in memory.  One file is passed to a callback, piece by piece.
 */
#ifndef TOOLS_EDITOR_HTTP_MULTIPART_H
#define TOOLS_EDITOR_HTTP_MULTIPART_H

#include "tools/editor/http/fields.h"

#define EDITOR_MULTIPART_BUFFER_BYTES 16384 /* also limits a header line */
#define EDITOR_MULTIPART_NAME_BYTES   256

struct MHD_Connection;

struct editor_multipart {
	/* Set by the caller; the rest starts as zero. */
	struct editor_fields *fields;
	size_t text_max; /* bytes of all text fields */
	int (*write)(void *arg, struct catalog_span bytes);
	void *arg;

	/* Valid UTF-8 without folders and control characters; "": no file was chosen. */
	char file_name[EDITOR_MULTIPART_NAME_BYTES];

	struct MHD_PostProcessor *reader;
	int error;
	char name[EDITOR_MULTIPART_NAME_BYTES]; /* of the current part */
	bool is_text, is_file, has_content;
	struct catalog_buffer value;
};

/* Start the body of a request.  Returns 0, -EBADMSG. */
int editor_multipart_init(struct editor_multipart *parser, struct MHD_Connection *connection);
void editor_multipart_close(struct editor_multipart *parser);

/* Parse the next bytes, and finish after the last.  They return 0, -EBADMSG (also for a second file
 * or an incomplete body), -E2BIG, -ENOMEM, or the callback's error. */
int editor_multipart_feed(struct editor_multipart *parser, struct catalog_span bytes);
int editor_multipart_finish(struct editor_multipart *parser);

#endif
