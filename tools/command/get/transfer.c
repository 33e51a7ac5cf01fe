#include "tools/command/get/transfer.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/utf8.h"
#include "catalog/model/file.h"
#include "node/file.h"
#include "tools/command/get/credentials.h"
#include "tools/command/get/folder.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/web/page.h"

#define SIZE_MARGIN_BYTES 1000000 /* beyond twice the signed size */
#define BAD_RANGES_MAX    2       /* after these, a server is not asked for ranges */
#define VALIDATOR_BYTES   256
#define RESUME_BYTES      (VALIDATOR_BYTES + 24) /* NAME~resume contains "LENGTH VALIDATOR" */

struct download {
	const struct tools_transfer *transfer;
	struct tools_file *file;
	char part[TOOLS_FOLDER_NAME_BYTES], resume[TOOLS_FOLDER_NAME_BYTES];
	int fd;
	uint64_t have, limit; /* bytes in the part; bytes that it may reach */
	uint64_t furthest;    /* the most bytes that any try has reached */
	/* Of the version that the part belongs to; "" and -1 if the server gave none: */
	char validator[VALIDATOR_BYTES];
	int64_t length;
	unsigned bad_ranges; /* responses that did not continue the part */
	bool was_resumed, has_answered, keeps_coding;
	const char *credential; /* may be NULL */
	unsigned classes;       /* of catalog/model/file.h */
	struct tools_progress progress;
	/* Of the current request: */
	struct tools_web_answer answer;
	bool is_inspected;
	int disk_error, result;
	int64_t total; /* the length of the file according to the server; -1 if unknown */
};

static uint64_t limit_of(const struct tools_file *file)
{
	if (file->size < 0 || file->size > INT64_MAX / 4)
		return INT64_MAX;
	return 2 * (uint64_t)file->size + SIZE_MARGIN_BYTES;
}

/* A file can change again within the second that Last-Modified names (RFC 9110, 8.8.2.2). */
static bool has_strong_date(const struct tools_web_answer *answer)
{
	struct tm parts = {0};

	return strptime(answer->modified, "%a, %d %b %Y %H:%M:%S GMT", &parts) != NULL &&
	       timegm(&parts) < answer->time_s;
}

/* A strong ETag, or else the date.  If-Range allows no weak ETag. */
static const char *validator_of(const struct tools_web_answer *answer)
{
	if (answer->etag[0] == '"')
		return answer->etag;
	return answer->is_encoded || !has_strong_date(answer) ? "" : answer->modified;
}

/* Empty the part, and record the version of the bytes that will follow. */
static int restart(struct download *download, const char *validator, int64_t length)
{
	int folder = download->transfer->folder, r = 0;
	bool had_bytes = download->have > 0;
	char text[RESUME_BYTES];

	download->have = 0;
	download->length = length;
	download->was_resumed = false;
	(void)snprintf(download->validator, sizeof download->validator, "%s", validator);
	(void)snprintf(text, sizeof text, "%" PRId64 " %s", length, validator);
	/* After a power failure, the old bytes must not reappear with the new validator. */
	if (ftruncate(download->fd, 0) != 0 || (had_bytes && fsync(download->fd) != 0))
		r = -errno;
	else if (validator[0] != '\0')
		r = tools_folder_write(folder, download->resume,
				       (struct catalog_span){(const uint8_t *)text, strlen(text)},
				       true);
	else
		r = unlinkat(folder, download->resume, 0) == 0 || errno == ENOENT ? 0 : -errno;
	download->disk_error = r;
	return r;
}

/* Whether a 206 response continues the bytes in the part. */
static bool continues(const struct download *download, const struct tools_web_answer *answer)
{
	const char *validator = validator_of(answer);

	if (answer->range_from != (int64_t)download->have ||
	    (download->length >= 0 && answer->range_total >= 0 &&
	     answer->range_total != download->length))
		return false;
	/* Some servers ignore If-Range, and without a digest nothing would reveal that. */
	if (!download->file->has_digest)
		return answer->range_total >= 0 && strcmp(validator, download->validator) == 0;
	if (validator[0] == '\0')
		return !answer->is_encoded;
	return download->validator[0] == '\0' || strcmp(validator, download->validator) == 0;
}

/* A size that a source states is often outdated, so it limits only a response without a length. */
static void allow_length(struct download *download, int64_t length)
{
	if (!download->file->is_size_exact && length >= 0 && (uint64_t)length > download->limit)
		download->limit = (uint64_t)length;
}

/* Returns 0, -EPROTO for an error status, -ESTALE for a range that does not fit the part, -ERANGE
 * beyond the size limit, or an error of the disk. */
static int on_headers(void *arg, const struct tools_web_answer *answer)
{
	struct download *download = arg;
	/* Lengths and ranges count encoded bytes, so a decoded transfer cannot be resumed. */
	bool decodes = answer->is_encoded && !download->keeps_coding;

	download->is_inspected = true;
	if (download->have > 0 &&
	    (answer->status == 416 ||
	     (answer->status == 206 && (decodes || !continues(download, answer)))))
		return -ESTALE;
	if (answer->status != 200 && (answer->status != 206 || download->have == 0))
		return -EPROTO;
	if (decodes)
		return restart(download, "", -1);
	download->total = answer->status == 206 ? answer->range_total : answer->length;
	allow_length(download, download->total);
	if (download->total >= 0 && (uint64_t)download->total > download->limit)
		return -ERANGE;
	download->was_resumed = true;
	return answer->status == 206 ? 0 : restart(download, validator_of(answer), answer->length);
}

static void show_progress(struct download *download)
{
	int64_t total = download->total >= 0 ? download->total : download->file->size;
	char words[TOOLS_NAME_BYTES + 2 * TOOLS_OUTPUT_TEXT_BYTES + 8];
	char done[TOOLS_OUTPUT_TEXT_BYTES], all[TOOLS_OUTPUT_TEXT_BYTES] = "";

	tools_output_bytes(download->have, done);
	if (total > 0)
		tools_output_bytes((uint64_t)total, all);
	(void)snprintf(words, sizeof words, "%s%s%s  %s", done, total > 0 ? " of " : "", all,
		       download->file->name);
	tools_progress_update(&download->progress, download->have, total > 0 ? (uint64_t)total : 0,
			      words, tools_progress_now_ms());
}

static int on_bytes(void *arg, const void *bytes, size_t len)
{
	struct download *download = arg;

	if (len > download->limit - download->have)
		return -ERANGE;
	download->disk_error =
		node_file_append(download->fd, (struct catalog_span){(const uint8_t *)bytes, len});
	if (download->disk_error != 0)
		return download->disk_error;
	download->have += len;
	show_progress(download);
	return 0;
}

static int on_begin(void *arg)
{
	struct download *download = arg;

	download->is_inspected = false;
	download->total = -1;
	/* Without a validator, only the digest can show that two pieces belong together. */
	if (download->have > 0 && (download->bad_ranges >= BAD_RANGES_MAX ||
				   (download->validator[0] == '\0' && !download->file->has_digest)))
		return restart(download, "", -1);
	return 0;
}

/* Whether a response that ended without an error still left bytes out. */
static bool is_short(const struct download *download, bool has_advanced)
{
	if (download->total >= 0)
		return download->have < (uint64_t)download->total;
	return has_advanced && (!download->answer.is_framed || download->answer.status == 206) &&
	       download->file->is_size_exact && (int64_t)download->have < download->file->size;
}

/* A try that gets further than all before it does not count as a failure. */
static int on_result(void *arg, int r)
{
	struct download *download = arg;
	bool has_advanced = download->have > download->furthest;

	if (has_advanced)
		download->furthest = download->have;
	download->has_answered |= download->answer.status != 0;
	if (r == 0 && !download->is_inspected)
		r = on_headers(download, &download->answer);
	if (r == -ESTALE && download->disk_error == 0) {
		download->bad_ranges++;
		r = restart(download, "", -1);
		if (r == 0)
			return -EAGAIN;
	}
	if (r == 0 && is_short(download, has_advanced))
		r = node_error_set(&download->file->note, -EIO,
				   "%s: the server sent only a part of the file",
				   download->file->url);
	download->result = r;
	if (download->disk_error != 0 || !download->has_answered)
		return -ECANCELED;
	if (has_advanced && (r == -EIO || r == -ETIMEDOUT))
		return -EAGAIN;
	return r == -EPROTO ? 0 : r; /* the client knows which statuses to retry */
}

/* Request the rest of the part.  Returns as on_headers() and tools_web_ask(). */
static int complete(struct download *download)
{
	const struct tools_web_request request = {.url = download->file->url,
						  .authorization = download->credential,
						  .is_file = true,
						  .keeps_coding = download->keeps_coding,
						  .range_from = &download->have,
						  .if_range = download->validator,
						  .begin = on_begin,
						  .inspect = on_headers,
						  .take = on_bytes,
						  .review = on_result,
						  .arg = download};
	int r;

	download->furthest = download->have;
	r = tools_web_ask(download->transfer->web, &request, &download->answer,
			  &download->file->note);
	return r == 0 || r == -ECANCELED ? download->result : r;
}

static int measure(struct download *download)
{
	int r = fsync(download->fd) == 0 ? 0 : -errno;

	tools_progress_clear(&download->progress);
	if (r == 0)
		r = tools_folder_measure(download->transfer->folder, download->part,
					 download->transfer->terminal, download->file);
	if (r != -EINTR)
		download->disk_error = r;
	return r;
}

static int fetch_again(struct download *download)
{
	int r = restart(download, "", -1);

	if (r == 0)
		r = complete(download);
	return r == 0 ? measure(download) : r;
}

static bool differs(const struct download *download, int r)
{
	return download->file->has_digest &&
	       (r == -ERANGE ||
		(r == 0 && tools_files_compare(download->file) == TOOLS_FILE_DIFFERENT));
}

static int fetch(struct download *download)
{
	const struct tools_file *file = download->file;
	int r = 0;

	download->was_resumed = download->have > 0;
	if (download->have == 0 ||
	    (int64_t)download->have != (file->is_size_exact ? file->size : download->length))
		r = complete(download);
	if (r == 0)
		r = measure(download);
	/* The earlier bytes may be damaged, or belong to another version. */
	if (r == 0 && download->was_resumed && differs(download, r))
		r = fetch_again(download);
	/* The digest may describe the other form, encoded or decoded.  If not, return to the first.
	 */
	for (int i = 0; i < 2 && download->answer.is_encoded && differs(download, r); i++) {
		download->keeps_coding = !download->keeps_coding;
		r = fetch_again(download);
	}
	return r;
}

static void read_resume(struct download *download)
{
	struct catalog_buffer text = {0};

	if (tools_folder_read(download->transfer->folder, download->resume, RESUME_BYTES, &text) ==
		    0 &&
	    text.len > 0 && catalog_utf8_is_text((const char *)text.bytes, text.len, false) &&
	    catalog_buffer_append(&text, "", 1) == 0) {
		char *end;
		int64_t length = strtoll((const char *)text.bytes, &end, 10);

		if (*end == ' ') {
			download->length = length;
			(void)snprintf(download->validator, sizeof download->validator, "%s",
				       end + 1);
		}
	}
	catalog_buffer_close(&text);
}

/* Open the part, and read what an earlier run left. */
static int open_part(struct download *download)
{
	int folder = download->transfer->folder;
	struct stat status;
	int r = tools_folder_open(folder, download->part, O_RDWR | O_APPEND | O_CREAT,
				  &download->fd);

	if (r == 0 && fstat(download->fd, &status) != 0)
		r = -errno;
	if (r != 0)
		return r;
	download->have = (uint64_t)status.st_size;
	read_resume(download);
	allow_length(download, download->length);
	return download->have > download->limit ? restart(download, "", -1) : 0;
}

/* Why the complete part cannot be the file; NULL if it can. */
static const char *find_problem(const struct download *download)
{
	const struct tools_file *file = download->file;
	char head[TOOLS_WEB_PAGE_HEAD_BYTES + 1] = "";
	ssize_t len = pread(download->fd, head, sizeof head - 1, 0);
	struct catalog_scanned_digest source;

	/* The digest of a scan is not enough, because release 0.3.0 also signed error messages. */
	if (file->outcome == TOOLS_FILE_VERIFIED &&
	    catalog_scanned_source_digest(file->distribution, &source))
		return NULL;
	if (len < 0)
		return "cannot read the download";
	return tools_web_page_problem(&(struct tools_web_page){
		download->classes, download->answer.type, head, (size_t)len});
}

static void set_aside(const struct download *download, const char *problem)
{
	struct tools_file *file = download->file;
	char other[TOOLS_FOLDER_NAME_BYTES];
	int r;

	(void)snprintf(other, sizeof other, "%s~different-%.8s", file->name, file->content.sha256);
	r = node_file_move(download->transfer->folder, download->part, other, NODE_FILE_CREATE);
	(void)snprintf(file->note.text, sizeof file->note.text, "%s; the download %s kept as %s",
		       problem, r == 0 || r == -EEXIST ? "was" : "could not be", other);
	if (file->outcome != TOOLS_FILE_DIFFERENT)
		file->outcome = TOOLS_FILE_FAILED;
}

/* Give the complete part its name, and set the outcome. */
static int finish(struct download *download)
{
	struct tools_file *file = download->file;
	int folder = download->transfer->folder;
	const char *problem;

	file->note.text[0] = '\0';
	file->outcome = tools_files_compare(file);
	problem = find_problem(download);
	if (problem != NULL ||
	    (file->outcome == TOOLS_FILE_DIFFERENT && !download->transfer->accepts_changed)) {
		set_aside(download, problem != NULL ? problem : "the file has changed");
		return 0;
	}
	if (file->outcome == TOOLS_FILE_DIFFERENT) {
		file->outcome = TOOLS_FILE_UNVERIFIED;
		download->disk_error = tools_folder_accept(folder, file);
		if (download->disk_error != 0)
			return download->disk_error;
	}
	if (download->answer.is_encoded && download->keeps_coding)
		file->note =
			(struct node_error){.text = "the server sent it compressed "
						    "(Content-Encoding), and it was saved as sent"};
	else if (!file->has_digest && file->content.size > limit_of(file))
		(void)snprintf(file->note.text, sizeof file->note.text,
			       "the listing states only %" PRId64
			       " bytes, so the file may have changed",
			       file->size);
	download->disk_error = node_file_move(folder, download->part, file->name, NODE_FILE_CREATE);
	return download->disk_error;
}

static void explain(const struct download *download, int r)
{
	struct tools_file *file = download->file;
	int status = download->answer.status;

	file->outcome = TOOLS_FILE_FAILED;
	if (download->disk_error != 0)
		(void)node_error_set(&file->note, r, "cannot write %s: %s", download->part,
				     tools_folder_words(r));
	else if (r == -EINTR)
		(void)node_error_set(&file->note, r, "interrupted");
	else if (r == -EPROTO && status == 202)
		(void)node_error_set(
			&file->note, r,
			"%s: the server is still preparing the file (HTTP 202); try again later",
			file->url);
	else if (r == -EPROTO && download->answer.retry_after_s > 0)
		(void)node_error_set(&file->note, r,
				     "%s: the server returned HTTP %d, because it is busy or has "
				     "reached a download limit; try again in %" PRIu64 " min",
				     file->url, status,
				     (download->answer.retry_after_s - 1) / 60 + 1);
	else if (r == -EPROTO)
		(void)node_error_set(&file->note, r, "%s: the server returned HTTP %d%s", file->url,
				     status,
				     status != 401 && status != 403 ? ""
				     : download->credential != NULL
					     ? "; check the credential with the publisher"
					     : "; open the URL in a browser, or use --credentials");
	else if (r == -EIO && download->have > 0 &&
		 !node_error_is(&file->note, NODE_ERROR_PROXY_REFUSED))
		(void)node_error_set(&file->note, r,
				     "%s: the transfer stopped after %" PRIu64
				     " bytes; run the command again to continue",
				     file->url, download->have);
}

int tools_transfer_run(const struct tools_transfer *transfer, struct tools_file *file)
{
	struct download download = {.transfer = transfer,
				    .file = file,
				    .fd = -1,
				    .length = -1,
				    .classes = catalog_file_classes(file->distribution),
				    .limit =
					    transfer->accepts_changed ? INT64_MAX : limit_of(file)};
	int r;

	download.credential = tools_credentials_find(transfer->credentials, file->url);
	download.keeps_coding = (download.classes & CATALOG_FILE_GZIP) != 0;
	(void)snprintf(download.part, sizeof download.part, "%s~part", file->name);
	(void)snprintf(download.resume, sizeof download.resume, "%s~resume", file->name);
	tools_progress_init(&download.progress, transfer->terminal, tools_progress_now_ms());
	r = download.disk_error = open_part(&download);
	if (r == 0)
		r = fetch(&download);
	tools_progress_clear(&download.progress);
	if (r == 0) {
		r = finish(&download);
	} else if (r == -ERANGE) {
		file->outcome = TOOLS_FILE_DIFFERENT;
		file->content = (struct tools_file_content){0};
		r = 0;
		(void)snprintf(file->note.text, sizeof file->note.text,
			       "%.400s is much larger than the signed size of %" PRId64
			       " bytes, so the download was stopped",
			       file->url, file->size);
	}
	if (r != 0)
		explain(&download, r);
	if (download.fd < 0)
		return r;
	(void)close(download.fd); /* a complete file was synchronised */
	if (r == 0 || download.have == 0) {
		(void)unlinkat(transfer->folder, download.part, 0); /* either may be absent */
		(void)unlinkat(transfer->folder, download.resume, 0);
	}
	return r;
}
