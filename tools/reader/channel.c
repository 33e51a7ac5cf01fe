#include "tools/reader/channel.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "catalog/format/spool/temporary.h"

#define FULL_BYTES ((size_t)128 * 1024)

static struct node_reader_out responses;

/* Append up to len bytes, and store a descriptor that comes with them. */
static int receive_some(struct catalog_buffer *buffer, size_t len, int *file)
{
	union {
		struct cmsghdr header;
		char room[CMSG_SPACE(sizeof *file)];
	} control;
	struct iovec part = {buffer->bytes + buffer->len, len};
	struct msghdr message = {.msg_iov = &part,
				 .msg_iovlen = 1,
				 .msg_control = &control,
				 .msg_controllen = sizeof control};
	ssize_t got = recvmsg(NODE_READER_WIRE_FD, &message, 0);

	if (got <= 0)
		return got < 0 && errno == EINTR ? 0 : -EPIPE;
	if (CMSG_FIRSTHDR(&message) != NULL && control.header.cmsg_len == CMSG_LEN(sizeof *file))
		memcpy(file, CMSG_DATA(&control.header), sizeof *file);
	buffer->len += (size_t)got;
	return 0;
}

int tools_channel_receive(struct catalog_buffer *buffer, struct node_reader_in *ret_in,
			  int *ret_file)
{
	size_t len;
	int r;

	buffer->len = 0;
	*ret_file = -1;
	while ((r = node_reader_wire_open(catalog_buffer_span(buffer), ret_in, &len)) == -EAGAIN) {
		r = catalog_buffer_reserve(buffer, len - buffer->len);
		if (r == 0)
			r = receive_some(buffer, len - buffer->len, ret_file);
		if (r != 0)
			break;
	}
	return r;
}

struct node_reader_out *tools_channel_out(void)
{
	return &responses;
}

struct node_reader_out *tools_channel_begin(enum node_reader_type type)
{
	node_reader_wire_begin(&responses, type);
	return &responses;
}

int tools_channel_end(void)
{
	int r = node_reader_wire_end(&responses);

	return r == 0 ? tools_channel_drain() : r;
}

int tools_channel_drain(void)
{
	return responses.bytes.len < FULL_BYTES ? 0 : tools_channel_flush();
}

int tools_channel_flush(void)
{
	size_t len = responses.bytes.len;

	responses.bytes.len = 0;
	for (size_t done = 0; done < len;) {
		ssize_t sent = write(NODE_READER_WIRE_FD, responses.bytes.bytes + done, len - done);

		if (sent > 0)
			done += (size_t)sent;
		else if (errno != EINTR)
			return -EPIPE;
	}
	return 0;
}

int tools_channel_numbers(const uint64_t *numbers, size_t count)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_RESULT);

	for (size_t i = 0; i < count; i++)
		node_reader_wire_put_number(out, numbers[i]);
	return tools_channel_end();
}

int catalog_reader_temporary_open(const char *temporary_dir, FILE **ret_file)
{
	struct catalog_buffer buffer = {0};
	struct node_reader_in in;
	FILE *file = NULL;
	int fd = -1, r;

	(void)temporary_dir;                              /* the parent's choice */
	(void)tools_channel_begin(NODE_READER_TEMPORARY); /* it has no fields */
	r = tools_channel_end();
	if (r == 0)
		r = tools_channel_flush();
	if (r == 0)
		r = tools_channel_receive(&buffer, &in, &fd);
	if (r == 0)
		r = -(int)node_reader_wire_number(&in, INT16_MAX);
	catalog_buffer_close(&buffer);
	if (r == 0 && (file = fdopen(fd, "w+b")) == NULL)
		r = fd < 0 ? -EMFILE : -ENOMEM;
	if (r == 0)
		*ret_file = file;
	else if (fd >= 0)
		(void)close(fd); /* it is empty */
	return r;
}
