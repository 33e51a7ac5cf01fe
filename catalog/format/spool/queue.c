#include "catalog/format/spool/queue.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/buffer.h"
#include "catalog/format/spool/temporary.h"

#define MEMORY_BYTES_MAX (256u * 1024)

/* Before each text. */
struct head {
	uint64_t number;
	size_t len; /* with the NUL */
};

struct catalog_reader_queue {
	char *temporary_dir;
	struct catalog_buffer memory; /* what is not in the file */
	size_t used;                  /* of memory, when all are in */
	FILE *file;                   /* NULL while they are few */
	struct catalog_buffer text;   /* the one that was taken last */
};

int catalog_reader_queue_new(const char *temporary_dir, struct catalog_reader_queue **ret_queue)
{
	struct catalog_reader_queue *queue = calloc(1, sizeof *queue);

	if (queue == NULL)
		return -ENOMEM;
	if (temporary_dir != NULL) {
		queue->temporary_dir = strdup(temporary_dir);
		if (queue->temporary_dir == NULL) {
			free(queue);
			return -ENOMEM;
		}
	}
	*ret_queue = queue;
	return 0;
}

void catalog_reader_queue_free(struct catalog_reader_queue *queue)
{
	if (queue == NULL)
		return;
	if (queue->file != NULL)
		fclose(queue->file);
	catalog_buffer_close(&queue->memory);
	catalog_buffer_close(&queue->text);
	free(queue->temporary_dir);
	free(queue);
}

/* Write what is in memory to the file, which is made when needed. */
static int flush(struct catalog_reader_queue *queue)
{
	int r = 0;

	if (queue->file == NULL)
		r = catalog_reader_temporary_open(queue->temporary_dir, &queue->file);
	if (r < 0)
		return r;
	errno = 0;
	if (fwrite(queue->memory.bytes, 1, queue->memory.len, queue->file) != queue->memory.len)
		return errno != 0 ? -errno : -EIO;
	queue->memory.len = 0;
	return 0;
}

int catalog_reader_queue_add(struct catalog_reader_queue *queue, uint64_t number, const char *text)
{
	struct head head = {number, strlen(text) + 1};
	int r = catalog_buffer_append(&queue->memory, &head, sizeof head);

	if (r == 0)
		r = catalog_buffer_append(&queue->memory, text, head.len);
	if (r == 0 && queue->memory.len > MEMORY_BYTES_MAX)
		r = flush(queue);
	return r;
}

int catalog_reader_queue_finish(struct catalog_reader_queue *queue)
{
	int r;

	if (queue->file == NULL)
		return 0;
	r = flush(queue);
	if (r < 0)
		return r;
	errno = 0;
	if (fflush(queue->file) != 0 || fseeko(queue->file, 0, SEEK_SET) != 0)
		return errno != 0 ? -errno : -EIO;
	return 0;
}

/* Take len bytes.  Returns 0, -ENOENT at the end, -EIO. */
static int take(struct catalog_reader_queue *queue, void *ret_bytes, size_t len)
{
	if (queue->file != NULL) {
		if (fread(ret_bytes, 1, len, queue->file) == len)
			return 0;
		return ferror(queue->file) ? -EIO : -ENOENT;
	}
	if (queue->memory.len - queue->used < len)
		return -ENOENT;
	memcpy(ret_bytes, queue->memory.bytes + queue->used, len);
	queue->used += len;
	return 0;
}

int catalog_reader_queue_next(struct catalog_reader_queue *queue, uint64_t *ret_number,
			      const char **ret_text)
{
	struct head head;
	int r = take(queue, &head, sizeof head);

	queue->text.len = 0;
	if (r == 0)
		r = catalog_buffer_reserve(&queue->text, head.len);
	if (r == 0)
		r = take(queue, queue->text.bytes, head.len);
	if (r < 0)
		return r;
	*ret_number = head.number;
	*ret_text = (const char *)queue->text.bytes;
	return 0;
}
