/* node/reader/wire.h - the messages between fedcat-reader and the process that started it.
 *
 * A message is its payload's length (4 bytes), its type (1 byte) and the payload, a sequence of
 * fields.  A field is a number (8 bytes), or a length (4 bytes) with that many bytes and a NUL.
 * Integers have the machine's byte order.  File names, URLs and excerpts of damaged files need not
 * be UTF-8, which is why messages are not values (catalog/base/value.h).
 *
 * Threads  each struct by one thread at a time.
 */
#ifndef NODE_READER_WIRE_H
#define NODE_READER_WIRE_H

#include <stdint.h>

#include "catalog/base/buffer.h"

#define NODE_READER_WIRE_VERSION      13 /* increase it when a message changes */
#define NODE_READER_WIRE_FD           3  /* the reader's end of the socket pair */
#define NODE_READER_WIRE_HEADER_BYTES 5
#define NODE_READER_WIRE_BYTES_MAX    ((size_t)16 * 1024 * 1024) /* of a payload */

/* The fields of each message; "file" is a descriptor that accompanies it.  A request is answered by
 * any number of responses, and then by DONE. */
enum node_reader_type {
	/* Responses. */
	NODE_READER_HELLO, /* unrequested, at the start: version, errno of Landlock, of seccomp */
	NODE_READER_DONE,  /* errno, message, its kind, its subject */
	NODE_READER_TEMPORARY, /* requests a temporary file, and waits for FILE */
	NODE_READER_RECORD,    /* see node/reader/records.h */
	NODE_READER_NOTE,      /* kind, name, text, code */
	NODE_READER_PROGRESS,  /* bytes read, bytes in all */
	NODE_READER_ITEM,      /* an element of a list, */
	NODE_READER_RESULT,    /* and the result; their fields depend on the request */

	/* Requests of node/reader/read.h. */
	NODE_READER_FILE, /* errno; file, unless that is set */
	NODE_READER_BEGIN,
	NODE_READER_READ,  /* file, enum node_reader_read_role, node_reader_read_wants, options */
	NODE_READER_HAS,   /* id -> RESULT whether a listing has it */
	NODE_READER_WHOLE, /* -> RESULT whether all pages were read, records read, announced */
	NODE_READER_PROPERTY, /* name -> RESULT whether a column can hold it */

	/* Requests of the commands, with a file each; see tools/reader/portal.h and members.h. */
	NODE_READER_KIND,
	NODE_READER_PAGE,
	NODE_READER_LOOKUP,
	NODE_READER_FORMATS,
	NODE_READER_STUDIES,
	NODE_READER_FOREIGN,
	NODE_READER_MEMBERS,
	NODE_READER_UNPACK, /* enum catalog_decompress_format -> ITEMs of bytes */
	NODE_READER_CELLS,  /* see node/reader/cells.h */

	/* During READ: a response that waits for the parent, and the parent's reply. */
	NODE_READER_QUESTION, /* id, listing */
	NODE_READER_ANSWER,   /* whether the member has published it */

	/* Requests of node/reader/profile.c. */
	NODE_READER_PROFILE_STREAM,
	NODE_READER_PROFILE_WORKBOOK,

	/* Requests of node/semantic/encoder.c; see tools/reader/encode.h. */
	NODE_READER_MODEL,
	NODE_READER_ENCODE,

	NODE_READER_CUT, /* see node/reader/cut.h */
	NODE_READER_TYPE_COUNT
};

/* Messages being written; {0} is empty.  Errors are collected until node_reader_wire_end(). */
struct node_reader_out {
	struct catalog_buffer bytes;
	size_t start; /* of the current message */
	int error;
};

void node_reader_wire_begin(struct node_reader_out *out, enum node_reader_type type);
void node_reader_wire_put_number(struct node_reader_out *out, uint64_t number);
void node_reader_wire_put_bytes(struct node_reader_out *out, struct catalog_span bytes);
void node_reader_wire_put_text(struct node_reader_out *out, const char *text);

/* Finish the message, or remove it on failure.  Returns 0, -E2BIG, -ENOMEM. */
int node_reader_wire_end(struct node_reader_out *out);

/* A message being read.  A field that is missing or over its limit sets is_bad and reads as 0 or
 * empty, so a caller takes all fields and then calls node_reader_wire_is_done() once. */
struct node_reader_in {
	enum node_reader_type type;
	struct catalog_span rest; /* borrowed */
	bool is_bad;
};

/* Find the message at the start of bytes, and its whole length.  Returns 0; -EAGAIN if bytes must
 * be at least *ret_len long; -EBADMSG for an unknown type or a length over the limit. */
int node_reader_wire_open(struct catalog_span bytes, struct node_reader_in *ret_in,
			  size_t *ret_len);

uint64_t node_reader_wire_number(struct node_reader_in *in, uint64_t max);
bool node_reader_wire_flag(struct node_reader_in *in);

/* These are borrowed from the message.  A text contains no NUL. */
struct catalog_span node_reader_wire_bytes(struct node_reader_in *in, size_t len_max);
const char *node_reader_wire_text(struct node_reader_in *in, size_t len_max);

/* Copy a text that fits into room bytes with its NUL. */
void node_reader_wire_copy(struct node_reader_in *in, char *ret_text, size_t room);

/* Whether every field was valid and none is left. */
bool node_reader_wire_is_done(const struct node_reader_in *in);

/* Send bytes on a socket, with the descriptor file unless it is -1.  It does not block on a
 * non-blocking socket, and raises no SIGPIPE.  Returns 0, or sendmsg()'s error. */
int node_reader_wire_send(int socket, struct catalog_span bytes, int file, size_t *ret_sent);

#endif
