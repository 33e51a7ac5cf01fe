#include "tools/harvest/response.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/decompress.h"
#include "node/file.h"
#include "node/reader/reader.h"
#include "tools/harvest/entry_point.h"
#include "tools/harvest/inspect.h"

/* --- compressed files ------------------------------------------------------------------------- */

/* Decompresses files that servers send without a Content-Encoding, such as
 * catalog.ttl.gz.
 */

#define LAYERS_MAX 3 /* any further ones are left to catalog/reader/archive.h */

struct output {
	FILE *file;
	uint64_t bytes_left;
};

/* A node_reader_response. */
static int write_block(void *arg, struct node_reader_in *in)
{
	struct output *output = arg;
	struct catalog_span block;

	if (in->type != NODE_READER_ITEM)
		return 0;
	block = node_reader_wire_bytes(in, NODE_READER_WIRE_BYTES_MAX);
	if (!node_reader_wire_is_done(in) || block.len == 0)
		return 0;
	if (block.len > output->bytes_left)
		return -E2BIG;
	output->bytes_left -= block.len;
	return fwrite(block.bytes, 1, block.len, output->file) == block.len ? 0 : -errno;
}

/* Replace the file at path, which is open as from, by its decompressed content. */
static int replace(struct node_reader *reader, const char *path, FILE *from,
		   enum catalog_decompress_format format, uint64_t bytes_max,
		   struct node_error *error)
{
	struct node_file file;
	int r = node_file_begin(AT_FDCWD, path, 0666, NODE_FILE_REPLACE, &file, NULL);

	if (r != 0)
		return r;
	node_reader_wire_put_number(node_reader_request(reader, NODE_READER_UNPACK), format);
	r = node_reader_call(reader, fileno(from), write_block,
			     &(struct output){file.stream, bytes_max}, error);
	return node_file_end(&file, r, NULL);
}

/* Decompress the file at path in place, to at most bytes_max bytes, if it is in gzip, bzip2, xz or
 * zstd format.  An archive of several files is left unchanged.
 * Returns 0, -E2BIG, -EBADMSG if it is damaged or truncated, -ENOMEM, or a file system error; or as
 * node_reader_call(), which alone writes *ret_error.  The decoders run in the reader. */
static int unpack_file(struct node_reader *reader, const char *path, uint64_t bytes_max,
		       struct node_error *ret_error)
{
	bool is_compressed = true;
	int r = 0;

	for (int i = 0; r == 0 && is_compressed && i < LAYERS_MAX; i++) {
		enum catalog_decompress_format format;
		FILE *from = fopen(path, "re");

		if (from == NULL)
			return -errno;
		is_compressed = catalog_decompress_detect(from, &format);
		if (is_compressed)
			r = replace(reader, path, from, format, bytes_max, ret_error);
		(void)fclose(from); /* only read */
	}
	return r;
}

/* --- responses -------------------------------------------------------------------------------- */

#define ERROR_HEAD_BYTES 1024
#define TOTAL_NOTE       "header-total"

/* Zenodo's default form omits custom licences, and all licences but the first. */
#define INVENIO_TYPES "application/vnd.inveniordm.v1+json, application/json;q=0.9"

struct download {
	struct tools_cache *kept;
	FILE *file;
};

static int begin(void *arg)
{
	struct download *download = arg;

	if (download->file != NULL)
		(void)fclose(download->file); /* what it holds is not wanted */
	download->file = NULL;
	return tools_cache_begin(download->kept, &download->file, NULL);
}

static int take(void *arg, const void *bytes, size_t len)
{
	struct download *download = arg;

	return fwrite(bytes, 1, len, download->file) == len ? 0 : -errno;
}

/* CKAN answers 409 while its search server is down; proxies use 5xx codes of their own. */
static bool is_temporary(int status)
{
	return tools_web_is_passing(status) || status == 409 || (status > 501 && status != 505);
}

static int refuse(const char *url, const struct tools_web_answer *answer, struct node_error *error)
{
	if (answer->retry_after_s > 0)
		return node_error_set(error, -EAGAIN,
				      "%s: the server returned HTTP %d; retry after %" PRIu64 " s",
				      url, answer->status, answer->retry_after_s);
	if (answer->status == 401 || answer->status == 403)
		return node_error_set(error, -EACCES,
				      "%s: the server returned HTTP %d (access denied)", url,
				      answer->status);
	return node_error_set(error,
			      answer->status == 404 || answer->status == 410 ? -ENOENT
			      : is_temporary(answer->status)                 ? -EAGAIN
									     : -EBADMSG,
			      "%s: the server returned HTTP %d", url, answer->status);
}

/* Store the last response, to url, under key. */
static int keep(struct tools_response *ask, const char *url, const char *key,
		struct tools_web_answer *answer, int64_t now, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_error why = {0};
	int r = tools_cache_next(ask->kept, path, error);

	if (r != 0)
		return r;
	if (answer->is_next_too_long)
		return node_error_set(error, -EIO,
				      "%s: the link to the next page is longer than %d bytes", url,
				      TOOLS_WEB_URL_BYTES - 1);
	r = unpack_file(ask->reader, path, ask->bytes_max, &why);
	if (r != 0)
		return node_error_set(error, r == -EBADMSG ? -EIO : r, "cannot decompress %s: %s",
				      url,
				      r == -E2BIG     ? "the content is larger than --max-mb allows"
				      : r == -EBADMSG ? "the data is damaged"
				      : why.text[0] != '\0' ? why.text
							    : node_error_words(r));
	return tools_cache_put(ask->kept,
			       &(struct tools_cache_page){.url = (char *)(uintptr_t)key,
							  .from = answer->url,
							  .etag = answer->etag,
							  .modified = answer->modified,
							  .next = answer->next,
							  .type = answer->type,
							  .time = now},
			       error);
}

/* Whether the last response has status 4xx and an error document of OAI-PMH or CSW, which says
 * more than the status does. */
static bool is_protocol_error(const struct tools_response *ask,
			      const struct tools_web_answer *answer)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct tools_inspect_class class;

	if (answer->status < 400 || answer->status >= 500 || is_temporary(answer->status) ||
	    tools_cache_next(ask->kept, path, NULL) != 0)
		return false;
	return tools_inspect_classify(ask->reader, path, answer->url, ERROR_HEAD_BYTES, &class,
				      NULL) == 0 &&
	       class.is_protocol;
}

int tools_response_total(const struct tools_response *ask, uint64_t *ret_total,
			 struct node_error *error)
{
	struct catalog_buffer note = {0};
	int r = tools_cache_read_note(ask->kept, TOTAL_NOTE, &note, error);

	*ret_total = r == 0 ? strtoull((const char *)note.bytes, NULL, 10) : 0;
	catalog_buffer_close(&note);
	return r;
}

/* Store the announced total, since a later run may use the response without its headers. */
static int note_total(const struct tools_response *ask, const struct tools_web_answer *answer,
		      struct node_error *error)
{
	uint64_t before, total = answer->records > 0 ? (uint64_t)answer->records : 0;
	char text[24];
	int r = tools_response_total(ask, &before, error);

	if (r != 0 || total == before || (answer->status != 200 && total == 0))
		return r;
	(void)snprintf(text, sizeof text, "%" PRIu64, total); /* it fits */
	return tools_cache_write_note(ask->kept, TOTAL_NOTE, text, error);
}

static int fetch(struct tools_response *ask, const char *url, const char *key,
		 const struct tools_cache_page **ret_page, struct node_error *error)
{
	struct tools_cache_page *page = tools_cache_find(ask->kept, key);
	struct download download = {.kept = ask->kept};
	struct tools_web_request request = {.url = url,
					    .is_once = ask->is_once,
					    .begin = begin,
					    .take = take,
					    .arg = &download};
	struct tools_web_answer answer;
	int64_t now = (int64_t)time(NULL);
	int r;

	ask->status = 0;
	ask->total = 0;
	if (page != NULL && tools_cache_is_fresh(page, now)) {
		ask->is_resumed |= !page->is_current;
		tools_cache_confirm(page);
		*ret_page = page;
		return 0;
	}
	if (tools_entry_point_is_invenio(url))
		request.accept = INVENIO_TYPES;
	if (page != NULL) {
		request.etag = page->etag;
		request.modified = page->modified;
	}
	r = tools_web_ask(ask->web, &request, &answer, error);
	if (download.file != NULL && fclose(download.file) != 0 && r == 0)
		r = node_error_set(error, -errno, "cannot store the response from %s: %s", url,
				   strerror(errno));
	if (r == -E2BIG)
		return node_error_set(error, r,
				      "%s: the total download exceeds %" PRIu64
				      " MB; increase --max-mb",
				      url, ask->bytes_max / 1000000);
	if (r == 0 && strcmp(url, ask->url) == 0)
		r = note_total(ask, &answer, error);
	if (r != 0)
		return r;
	ask->status = answer.status;
	ask->total = answer.records > 0 ? (uint64_t)answer.records : 0;
	if (answer.status == 304 && page != NULL) {
		tools_cache_confirm(page);
		*ret_page = page;
		/* An unchanged last page may have gained a successor. */
		return answer.next[0] == '\0' ? 0 : tools_cache_set_next(page, answer.next);
	}
	if (answer.status != 200 && !is_protocol_error(ask, &answer))
		return refuse(url, &answer, error);
	r = keep(ask, url, key, &answer, now, error);
	*ret_page = r == 0 ? tools_cache_find(ask->kept, key) : NULL;
	return r;
}

int tools_response_page(struct tools_response *ask, const char *url,
			const struct tools_cache_page **ret_page, struct node_error *error)
{
	char key[TOOLS_WEB_URL_BYTES + 24];

	if (!ask->is_recheck)
		return fetch(ask, url, url, ret_page, error);
	(void)snprintf(key, sizeof key, "recheck %u %s", ask->rechecks,
		       url); /* a longer URL is refused below */
	tools_cache_forget(ask->kept, key);
	return fetch(ask, url, key, ret_page, error);
}

int tools_response_stamped(struct tools_response *ask, const char *url, const char *stamp,
			   const struct tools_cache_page **ret_page, struct node_error *error)
{
	char key[TOOLS_WEB_URL_BYTES + 80];

	(void)snprintf(key, sizeof key, TOOLS_CACHE_STAMPED "%.64s %s", stamp,
		       url); /* a longer URL is refused below */
	return fetch(ask, url, stamp[0] != '\0' ? key : url, ret_page, error);
}

void tools_response_report(const struct tools_response *ask, size_t pages, uint64_t records,
			   uint64_t total)
{
	if (ask->progress != NULL)
		ask->progress(ask->progress_arg, pages, records, total);
}

int tools_response_map(const char *path, struct catalog_span *ret_text,
		       struct node_error *ret_error)
{
	struct stat status = {0};
	void *bytes = NULL;
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	int r = fd < 0 || fstat(fd, &status) != 0 ? -errno : 0;

	if (r == 0 && status.st_size > 0)
		bytes = mmap(NULL, (size_t)status.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
	if (bytes == MAP_FAILED)
		r = -errno;
	if (fd >= 0)
		(void)close(fd); /* only read */
	if (r != 0)
		return node_error_set(ret_error, r, "%s: %s", path, node_error_words(r));
	*ret_text = (struct catalog_span){bytes != NULL ? bytes : "", (size_t)status.st_size};
	return 0;
}

void tools_response_unmap(struct catalog_span text)
{
	if (text.len > 0)
		(void)munmap((void *)(uintptr_t)text.bytes, text.len); /* it was mapped */
}

int tools_response_read(const struct tools_cache_page *page, size_t len_max,
			struct catalog_buffer *ret_bytes, bool *ret_is_all,
			struct node_error *error)
{
	size_t len;
	FILE *file;
	int r;

	assert(page != NULL);
	len = page->bytes < len_max ? (size_t)page->bytes : len_max;
	file = fopen(page->path, "re");
	r = file == NULL ? -errno : catalog_buffer_reserve(ret_bytes, len);
	if (r == 0 && len > 0 && fread(ret_bytes->bytes + ret_bytes->len, 1, len, file) != len)
		r = -EIO;
	if (file != NULL)
		(void)fclose(file); /* only read */
	if (r != 0)
		return node_error_set(error, r, "%s: %s", page->path, node_error_words(r));
	ret_bytes->len += len;
	*ret_is_all = len == page->bytes;
	return 0;
}
