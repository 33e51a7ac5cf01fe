#include "node/transport/head.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>
#include <strings.h>

#define PROTOCOL  "HTTP/1."
#define STATUS_AT (sizeof "HTTP/1.1 " - 1)

static bool is_blank(uint8_t c)
{
	return c == ' ' || c == '\t';
}

static int read_status(struct catalog_span line, unsigned *ret_status)
{
	const uint8_t *code = line.bytes + STATUS_AT;

	if (line.len < STATUS_AT + 3 || memcmp(line.bytes, PROTOCOL, strlen(PROTOCOL)) != 0 ||
	    !isdigit(code[-2]) || code[-1] != ' ' || code[0] < '1' || code[0] > '5' ||
	    !isdigit(code[1]) || !isdigit(code[2]) || (line.len > STATUS_AT + 3 && code[3] != ' '))
		return -EBADMSG;
	*ret_status = (unsigned)((code[0] - '0') * 100 + (code[1] - '0') * 10 + (code[2] - '0'));
	return 0;
}

/* Process the line that has just ended.  Returns as node_head_read(). */
static int end_line(struct node_head *head)
{
	struct catalog_span line = {head->bytes + head->line_start,
				    head->len - head->line_start - 1};

	head->line_start = head->len;
	if (line.len > 0 && line.bytes[line.len - 1] == '\r')
		line.len--;
	if (memchr(line.bytes, '\r', line.len) != NULL)
		return -EBADMSG;
	if (head->status == 0) {
		head->fields_start = head->len;
		return read_status(line, &head->status) == 0 ? -EAGAIN : -EBADMSG;
	}
	/* The continuation of a folded field is accepted, but is not part of the value. */
	if (line.len > 0)
		return is_blank(line.bytes[0]) || memchr(line.bytes, ':', line.len) != NULL
			       ? -EAGAIN
			       : -EBADMSG;
	if (head->status >= 200 || head->status == 101)
		return 0;
	head->status = 0;
	return -EAGAIN;
}

int node_head_read(struct node_head *head, struct catalog_span *bytes)
{
	int r = -EAGAIN;

	while (r == -EAGAIN && bytes->len > 0) {
		uint8_t c = bytes->bytes[0];

		if (head->len == sizeof head->bytes)
			return -E2BIG;
		if ((c < ' ' && c != '\t' && c != '\r' && c != '\n') || c == 0x7f)
			return -EBADMSG;
		head->bytes[head->len++] = c;
		bytes->bytes++;
		bytes->len--;
		if (c == '\n')
			r = end_line(head);
	}
	return r;
}

bool node_head_field(const struct node_head *head, const char *name, size_t index,
		     struct catalog_span *ret_value)
{
	const uint8_t *line = head->bytes + head->fields_start, *end;
	size_t name_len = strlen(name);

	for (; (end = memchr(line, '\n', (size_t)(head->bytes + head->len - line))) != NULL;
	     line = end + 1) {
		const uint8_t *value;

		if ((size_t)(end - line) <= name_len || line[name_len] != ':' ||
		    strncasecmp((const char *)line, name, name_len) != 0 || index-- > 0)
			continue;
		value = line + name_len + 1;
		while (value < end && is_blank(*value))
			value++;
		while (value < end && (is_blank(end[-1]) || end[-1] == '\r'))
			end--;
		*ret_value = (struct catalog_span){value, (size_t)(end - value)};
		return true;
	}
	return false;
}
