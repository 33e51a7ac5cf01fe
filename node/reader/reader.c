#include "node/reader/reader.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "catalog/format/spool/temporary.h"
#include "node/file.h"
#include "node/reader/child.h"
#include "node/temporary.h"

#define READ_BYTES ((size_t)256 * 1024)
#define POLL_MS    100
#define ERRNO_MAX  4095
#define MB         ((uint64_t)1024 * 1024)

struct node_reader {
	struct node_reader_options options;
	struct node_reader_child child;
	bool is_greeted;
	int landlock_errno, seccomp_errno;
	struct node_reader_out request;
	struct catalog_buffer received;
	size_t consumed;                            /* of received */
	uint64_t started_us, waited_us, allowed_ms; /* of the current request */
	FILE *temporary;                            /* its latest one, kept to measure it */
	int temporary_error;                        /* why it could not be created */
};

int node_reader_new(const struct node_reader_options *options, struct node_reader **ret_reader)
{
	struct node_reader *reader = calloc(1, sizeof *reader);

	if (reader == NULL)
		return -ENOMEM;
	reader->options = *options;
	if (options->memory_bytes == 0)
		reader->options.memory_bytes = NODE_READER_MEMORY_BYTES;
	if (options->wait_ms == 0)
		reader->options.wait_ms = NODE_READER_WAIT_MS;
	*ret_reader = reader;
	return 0;
}

void node_reader_free(struct node_reader *reader)
{
	if (reader == NULL)
		return;
	node_reader_child_close(&reader->child);
	catalog_buffer_close(&reader->request.bytes);
	catalog_buffer_close(&reader->received);
	free(reader);
}

static int start(struct node_reader *reader, struct node_error *error)
{
	const struct rlimit limit = {reader->options.temporary_bytes,
				     reader->options.temporary_bytes};
	struct rlimit own;
	int r;

	if (reader->child.pid != 0)
		return 0;
	reader->is_greeted = false;
	reader->received.len = reader->consumed = 0;
	r = node_reader_child_start(reader->options.program, reader->options.memory_bytes,
				    &reader->child, error);
	/* It has no file before its first request.  A lower limit is inherited. */
	if (r != 0 || limit.rlim_cur == 0 ||
	    (getrlimit(RLIMIT_FSIZE, &own) == 0 && own.rlim_cur < limit.rlim_cur) ||
	    prlimit(reader->child.pid, RLIMIT_FSIZE, &limit, NULL) == 0)
		return r;
	r = node_error_set(error, -ENOEXEC,
			   "cannot set the file size limit of " NODE_READER_CHILD_NAME ": %s",
			   node_error_words(-errno));
	node_reader_child_kill(&reader->child, NULL);
	return r;
}

void node_reader_prepare(struct node_reader *reader)
{
	(void)start(reader, NULL); /* the next request tries again */
}

/* --- the socket ------------------------------------------------------------------------------ */

/* The functions of this part return 0, -EPIPE if the process is gone, -ETIMEDOUT, -EPROTO, -EINTR
 * or -ENOMEM; abandon() explains these. */

static uint64_t now_us(void)
{
	struct timespec now;

	(void)clock_gettime(CLOCK_MONOTONIC, &now); /* cannot fail with this clock */
	return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

static bool is_interrupted(const struct node_reader *reader)
{
	const struct node_reader_options *options = &reader->options;

	return (options->is_interrupted != NULL && options->is_interrupted()) ||
	       (options->is_stopped != NULL && atomic_load(options->is_stopped));
}

static int check_limits(struct node_reader *reader)
{
	uint64_t total_ms = reader->options.total_ms;

	if (is_interrupted(reader))
		return -EINTR;
	if (total_ms != 0 && (now_us() - reader->started_us) / 1000 >= total_ms) {
		reader->allowed_ms = total_ms; /* for the message */
		return -ETIMEDOUT;
	}
	return 0;
}

/* Raise the time limit to that of a file, of which mb_max MiB count. */
static void allow_for(struct node_reader *reader, int file, uint64_t mb_max)
{
	struct stat status;
	uint64_t mb = file >= 0 && fstat(file, &status) == 0 ? (uint64_t)status.st_size / MB : 0;
	uint64_t allowed_ms =
		reader->options.wait_ms + (mb < mb_max ? mb : mb_max) * NODE_READER_WAIT_MS_PER_MB;

	if (reader->allowed_ms < allowed_ms)
		reader->allowed_ms = allowed_ms;
}

static void measure_temporary(struct node_reader *reader)
{
	if (reader->temporary != NULL)
		allow_for(reader, fileno(reader->temporary), NODE_READER_UNPACKED_MB_MAX);
}

/* Takes file, which may be NULL.  Only one is kept, since it keeps its disk space; a layer of
 * compression is complete before the process requests another file. */
static void keep_temporary(struct node_reader *reader, FILE *file)
{
	measure_temporary(reader);
	if (reader->temporary != NULL)
		(void)fclose(reader->temporary); /* nothing was written through it */
	reader->temporary = file;
}

static int await(struct node_reader *reader, short events)
{
	const uint64_t slice_us = (uint64_t)POLL_MS * 1000;
	struct pollfd socket = {.fd = reader->child.socket, .events = events};
	uint64_t before = now_us(), waited;
	int r = check_limits(reader);

	if (r != 0)
		return r;
	measure_temporary(reader);
	if (reader->waited_us / 1000 >= reader->allowed_ms)
		return -ETIMEDOUT;
	(void)poll(&socket, 1, POLL_MS); /* the caller tries again in any case */
	waited = now_us() - before;
	/* More than a slice has passed only if this process was stopped. */
	reader->waited_us += waited < slice_us ? waited : slice_us;
	return 0;
}

static int send_all(struct node_reader *reader, struct catalog_span bytes, int file)
{
	while (bytes.len > 0) {
		size_t sent = 0;
		int r = node_reader_wire_send(reader->child.socket, bytes, file, &sent);

		if (r == -EAGAIN || r == -EINTR)
			r = await(reader, POLLOUT);
		else if (r != 0)
			r = -EPIPE;
		if (r != 0)
			return r;
		if (sent > 0)
			file = -1;
		bytes = (struct catalog_span){bytes.bytes + sent, bytes.len - sent};
	}
	return 0;
}

/* read() discards any descriptors that the process sends. */
static int fill(struct node_reader *reader)
{
	struct catalog_buffer *received = &reader->received;
	ssize_t len;
	int r = check_limits(reader); /* a fast process is never awaited */

	if (r != 0)
		return r;
	if (reader->consumed > 0) {
		received->len -= reader->consumed;
		memmove(received->bytes, received->bytes + reader->consumed, received->len);
		reader->consumed = 0;
	}
	if (catalog_buffer_reserve(received, READ_BYTES) != 0)
		return -ENOMEM;
	len = read(reader->child.socket, received->bytes + received->len, READ_BYTES);
	if (len < 0 && (errno == EAGAIN || errno == EINTR))
		return await(reader, POLLIN);
	if (len <= 0)
		return -EPIPE;
	received->len += (size_t)len;
	return 0;
}

static int receive(struct node_reader *reader, struct node_reader_in *ret_in)
{
	for (;;) {
		struct catalog_span rest = catalog_buffer_span(&reader->received);
		size_t len;
		int r;

		if (reader->consumed > 0)
			rest = (struct catalog_span){rest.bytes + reader->consumed,
						     rest.len - reader->consumed};
		r = node_reader_wire_open(rest, ret_in, &len);
		if (r == 0)
			reader->consumed += len;
		if (r != -EAGAIN)
			return r == 0 ? 0 : -EPROTO;
		r = fill(reader);
		if (r != 0)
			return r;
	}
}

/* The process can create no files itself. */
static int send_temporary(struct node_reader *reader)
{
	struct node_reader_out out = {0};
	FILE *file = NULL;
	int r = catalog_reader_temporary_open(NULL, &file);

	reader->temporary_error = r;
	node_reader_wire_begin(&out, NODE_READER_FILE);
	node_reader_wire_put_number(&out, (uint64_t)-r);
	r = node_reader_wire_end(&out);
	if (r == 0)
		r = send_all(reader, catalog_buffer_span(&out.bytes),
			     file != NULL ? fileno(file) : -1);
	keep_temporary(reader, file);
	catalog_buffer_close(&out.bytes);
	return r;
}

void node_reader_answer(struct node_reader *reader, bool answer)
{
	struct node_reader_out out = {0};

	node_reader_wire_begin(&out, NODE_READER_ANSWER);
	node_reader_wire_put_number(&out, answer);
	/* After a failure no further response arrives, which ends the call. */
	if (node_reader_wire_end(&out) == 0)
		(void)send_all(reader, catalog_buffer_span(&out.bytes), -1);
	catalog_buffer_close(&out.bytes);
}

/* End the process after a failure of the functions above, and explain it. */
static int abandon(struct node_reader *reader, int r, struct node_error *error)
{
	struct node_error why = {0};
	int signal_number = node_reader_child_kill(&reader->child, &why);

	if (r == -EINTR || is_interrupted(reader))
		return node_error_set(error, -EINTR, "interrupted");
	if (r == -ENOMEM)
		return node_error_set(error, r, "out of memory");
	if (!reader->is_greeted)
		return node_error_set(
			error, -ENOEXEC,
			NODE_READER_CHILD_NAME
			" did not start (%.250s); install the same version as this program",
			r == -EPIPE       ? why.text
			: r == -ETIMEDOUT ? "no response"
					  : "protocol mismatch");
	if (signal_number == SIGXFSZ && reader->options.temporary_bytes != 0)
		return node_error_set(
			error, -ECHILD,
			"reading the file exceeds the temporary file limit of %" PRIu64
			" MiB; split the file, or use 'fedcat publish'",
			reader->options.temporary_bytes / MB);
	if (r == -ETIMEDOUT)
		return node_error_set(error, -ECHILD,
				      NODE_READER_CHILD_NAME " exceeded its time limit of %" PRIu64
							     " s; split the file",
				      reader->allowed_ms / 1000);
	if (r == -EPIPE && signal_number == SIGKILL)
		return node_error_set(
			error, -ECHILD,
			NODE_READER_CHILD_NAME
			" crashed (%.250s), probably for lack of memory; try again, or "
			"split the file",
			why.text);
	return node_error_set(error, -ECHILD,
			      NODE_READER_CHILD_NAME
			      " %s (%.250s); check the file, and report this "
			      "as a bug",
			      r == -EPIPE ? "crashed" : "was stopped",
			      r == -EPIPE ? why.text : "invalid response");
}

/* --- requests -------------------------------------------------------------------------------- */

/* Set the time limit for a request, and have a process that has reported its confinement. */
static int begin_call(struct node_reader *reader, int file, struct node_error *error)
{
	struct node_reader_in in;
	uint64_t version;
	int r = start(reader, error);

	reader->started_us = now_us();
	reader->waited_us = reader->allowed_ms = 0;
	allow_for(reader, file, UINT64_MAX);
	if (r != 0 || reader->is_greeted)
		return r;
	r = receive(reader, &in);
	if (r != 0)
		return abandon(reader, r, error);
	version = node_reader_wire_number(&in, UINT64_MAX);
	reader->landlock_errno = (int)node_reader_wire_number(&in, ERRNO_MAX);
	reader->seccomp_errno = (int)node_reader_wire_number(&in, ERRNO_MAX);
	reader->is_greeted = in.type == NODE_READER_HELLO && node_reader_wire_is_done(&in) &&
			     version == NODE_READER_WIRE_VERSION;
	return reader->is_greeted ? 0 : abandon(reader, -EPROTO, error);
}

/* Interpret DONE.  Callers act on some codes, such as -EINTR, so the process cannot choose freely.
 */
static int end_call(struct node_reader *reader, struct node_reader_in *in, struct node_error *error)
{
	static const int passed[] = {EBADMSG, EINVAL, E2BIG, ENOENT, EACCES, EFBIG};
	int code = (int)node_reader_wire_number(in, ERRNO_MAX), r = -EIO;
	const char *text = node_reader_wire_text(in, NODE_ERROR_BYTES - 1);
	const char *kind = node_reader_wire_text(in, NODE_ERROR_KIND_BYTES - 1);
	const char *subject = node_reader_wire_text(in, NODE_ERROR_SUBJECT_BYTES - 1);

	if (!node_reader_wire_is_done(in))
		return abandon(reader, -EPROTO, error);
	if (code == 0)
		return 0;
	if (code == ENOMEM) {
		node_reader_child_kill(&reader->child, NULL);
		return node_error_set(error, -ECHILD,
				      NODE_READER_CHILD_NAME " ran out of memory (limit %" PRIu64
							     " MiB); split the file",
				      reader->options.memory_bytes / MB);
	}
	/* The process writes to no other files. */
	if (reader->temporary_error != 0 || code == ENOSPC || code == EDQUOT || code == EROFS)
		return node_temporary_failed(
			error, reader->temporary_error != 0 ? reader->temporary_error : -code);
	for (size_t i = 0; i < sizeof passed / sizeof *passed; i++)
		if (code == passed[i])
			r = -code;
	(void)node_error_set(error, r, "%s", text[0] != '\0' ? text : node_error_words(-code));
	return node_error_classify(error, r, kind, subject);
}

struct node_reader_out *node_reader_request(struct node_reader *reader, enum node_reader_type type)
{
	reader->request.bytes.len = 0;
	node_reader_wire_begin(&reader->request, type);
	return &reader->request;
}

static int call(struct node_reader *reader, int file, node_reader_response response, void *arg,
		struct node_error *ret_error)
{
	int r = node_reader_wire_end(&reader->request);

	if (r != 0)
		return node_error_set(ret_error, r, "%s", node_error_words(r));
	r = begin_call(reader, file, ret_error);
	if (r != 0)
		return r;
	r = send_all(reader, catalog_buffer_span(&reader->request.bytes), file);
	for (uint32_t count = 0; r == 0 && count < NODE_READER_MESSAGES_MAX; count++) {
		struct node_reader_in in;
		int stop = 0;

		r = receive(reader, &in);
		if (r != 0)
			break;
		if (in.type == NODE_READER_DONE)
			return end_call(reader, &in, ret_error);
		if (in.type == NODE_READER_TEMPORARY)
			r = send_temporary(reader);
		else if (response != NULL)
			stop = response(arg, &in);
		if (!node_reader_wire_is_done(&in))
			r = -EPROTO;
		if (r == 0 && stop != 0) {
			node_reader_child_kill(&reader->child, NULL);
			return stop;
		}
	}
	return abandon(reader, r != 0 ? r : -EPROTO, ret_error);
}

int node_reader_call(struct node_reader *reader, int file, node_reader_response response, void *arg,
		     struct node_error *ret_error)
{
	int r = call(reader, file, response, arg, ret_error);

	keep_temporary(reader, NULL);
	reader->temporary_error = 0;
	return r;
}

int node_reader_post(struct node_reader *reader, struct node_error *ret_error)
{
	int r = begin_call(reader, -1, ret_error);

	if (r != 0)
		return r;
	r = node_reader_wire_end(&reader->request);
	if (r == 0)
		r = send_all(reader, catalog_buffer_span(&reader->request.bytes), -1);
	return r == 0 ? 0 : abandon(reader, r, ret_error);
}

void node_reader_cancel(struct node_reader *reader)
{
	node_reader_child_kill(&reader->child, NULL);
}

struct numbers {
	uint64_t *list;
	size_t count, results;
};

/* A node_reader_response. */
static int take_numbers(void *arg, struct node_reader_in *in)
{
	struct numbers *numbers = arg;

	for (size_t i = 0; in->type == NODE_READER_RESULT && i < numbers->count; i++)
		numbers->list[i] = node_reader_wire_number(in, UINT64_MAX);
	numbers->results += in->type == NODE_READER_RESULT;
	return 0;
}

int node_reader_call_for_numbers(struct node_reader *reader, int file, uint64_t *ret_numbers,
				 size_t count, struct node_error *ret_error)
{
	struct numbers numbers = {.list = ret_numbers, .count = count};
	int r = node_reader_call(reader, file, take_numbers, &numbers, ret_error);

	return r == 0 && numbers.results != 1 ? abandon(reader, -EPROTO, ret_error) : r;
}

int node_reader_file_of(struct catalog_span bytes, int *ret_file, struct node_error *ret_error)
{
	int file = memfd_create("fedcat-input", MFD_CLOEXEC), r = file < 0 ? -errno : 0;

	if (r == 0 && (node_file_append(file, bytes) != 0 || lseek(file, 0, SEEK_SET) != 0))
		r = -ENOMEM;
	if (r == 0) {
		*ret_file = file;
		return 0;
	}
	if (file >= 0)
		(void)close(file); /* it is discarded */
	return node_error_set(ret_error, r,
			      "cannot pass the input to " NODE_READER_CHILD_NAME ": %s",
			      node_error_words(r));
}

int node_reader_check(struct node_reader *reader, struct node_error *ret_error)
{
	int r = begin_call(reader, -1, ret_error);
	int landlock = reader->landlock_errno, seccomp = reader->seccomp_errno;

	if (r != 0 || (landlock == 0 && seccomp == 0))
		return r;
	if (landlock != 0 && seccomp != 0)
		return node_error_set(
			ret_error, -ENOTSUP,
			NODE_READER_CHILD_NAME
			" is not sandboxed: Landlock (%s) and seccomp (%s) are unavailable",
			node_error_words(-landlock), node_error_words(-seccomp));
	return node_error_set(
		ret_error, -ENOTSUP,
		NODE_READER_CHILD_NAME
		" is only partly sandboxed: %s is unavailable (%s), so the reader could %s",
		landlock != 0 ? "Landlock" : "seccomp",
		node_error_words(-(landlock != 0 ? landlock : seccomp)),
		landlock != 0 ? "read the node's files" : "open sockets");
}
