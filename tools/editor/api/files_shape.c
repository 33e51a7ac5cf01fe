#include "tools/editor/api/files_shape.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/buffer.h"
#include "catalog/model/scanned.h"
#include "node/reader/cells.h"

struct shape {
	uint64_t header_row;
	struct catalog_buffer above; /* the cells above the headings */
	size_t width;                /* of the headings; 0 until they are read */
	uint64_t next_line;          /* after the last row of data; 0: none */
	bool has_misfit, ends_short, ends_line;
};

static int take_row(void *arg, const struct node_reader_cells_row *row)
{
	struct shape *shape = arg;
	uint64_t next_line = row->number + 1;
	size_t filled = 0;
	int r = 0;

	if (row->is_unreadable)
		return -EBADMSG;
	for (size_t i = 0; r == 0 && i < row->count; i++) {
		const char *text = row->cells[i].text;

		filled = text[0] != '\0' ? i + 1 : filled;
		for (const char *at = text; (at = strchr(at, '\n')) != nullptr; at++)
			next_line++;
		if (row->number < shape->header_row && text[0] != '\0')
			r = catalog_buffer_append(&shape->above, text, strlen(text) + 1);
	}
	if (filled == 0 || row->number < shape->header_row)
		return r;
	if (shape->width == 0) {
		shape->width = row->count;
		return 0;
	}
	/* What follows an empty row may be another table. */
	shape->has_misfit |= shape->ends_short || filled > shape->width ||
			     (shape->next_line > 0 && row->number > shape->next_line);
	shape->ends_short = row->count < shape->width;
	shape->next_line = next_line;
	return 0;
}

static int ignore_end(void *, uint64_t)
{
	return 0;
}

static int read_shape(struct node_reader *reader, int fd, const struct catalog_value *file,
		      struct shape *shape)
{
	const struct node_reader_cells_handler handler = {take_row, ignore_end, shape};
	struct catalog_scanned scan = {};
	char end[2] = {}; /* one character of UTF-16 */
	char last;

	if (!catalog_scanned_read(file, &scan) || pread(fd, end, 2, scan.size - 2) != 2)
		return -EBADMSG;
	shape->header_row = scan.dialect.header_row;
	last = end[end[1] != '\0'];
	shape->ends_line = last == '\n' || last == '\r';
	return node_reader_cells_read(reader, fd, "", &handler, &(struct node_error){});
}

static const char *judge(const struct shape *before, const struct shape *now)
{
	if (now->has_misfit || (now->ends_short && now->ends_line) ||
	    before->above.len != now->above.len ||
	    (now->above.len > 0 &&
	     memcmp(before->above.bytes, now->above.bytes, now->above.len) != 0))
		return "shape";
	return now->ends_short || (before->ends_line && !now->ends_line) ? "incomplete" : nullptr;
}

int editor_api_files_compare_shapes(int old_fd, const struct catalog_value *old, int fd,
				    const struct catalog_value *file, const char **ret_reason)
{
	static const struct node_reader_options limits = {.total_ms = 60'000};
	struct shape before = {}, now = {};
	struct node_reader *reader = nullptr;
	int r = node_reader_new(&limits, &reader);

	if (r == 0)
		r = read_shape(reader, old_fd, old, &before);
	if (r == 0)
		r = read_shape(reader, fd, file, &now);
	*ret_reason = r == 0 ? judge(&before, &now) : "unread";
	node_reader_free(reader);
	catalog_buffer_close(&before.above);
	catalog_buffer_close(&now.above);
	return r == -ENOMEM || r == -ENOEXEC ? r : 0;
}
