#include "tools/scan/measure.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <curl/curl.h>
#include <nettle/md5.h>
#include <nettle/nettle-meta.h>
#include <nettle/sha1.h>
#include <nettle/sha2.h>
#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/model/file.h"
#include "node/reader/profile.h"
#include "node/transport/url.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/harvest/link.h"
#include "tools/web/page.h"

#define HEAD_BYTES  TOOLS_WEB_PAGE_HEAD_BYTES
#define LARGE_BYTES 16000000 /* above this, a repeated download may stop after the head */
/* Object stores send their CORS headers only in response to an origin.  This one is any site. */
#define ORIGIN "https://fedcat.invalid"

/* The errors with which a transfer is ended on purpose. */
#define STOP_STATUS (-ECANCELED)
#define STOP_PAGE   (-EPROTO)
#define STOP_SIZE   (-EFBIG)
#define STOP_SAME   (-EALREADY)

static const struct nettle_hash *const hashes[TOOLS_SCAN_ALGORITHMS] = {
	[CATALOG_SCANNED_MD5] = &nettle_md5,
	[CATALOG_SCANNED_SHA1] = &nettle_sha1,
	[CATALOG_SCANNED_SHA256] = &nettle_sha256,
	[CATALOG_SCANNED_SHA512] = &nettle_sha512,
};

struct transfer {
	const struct tools_scan_request *request;
	const struct transfer *first; /* the download that this one repeats, or NULL */
	bool keeps_coding, sends_origin;
	struct tools_web_answer answer;
	uint64_t answered_ms;
	union {
		struct md5_ctx md5;
		struct sha1_ctx sha1;
		struct sha256_ctx sha256;
		struct sha512_ctx sha512;
	} contexts[TOOLS_SCAN_ALGORITHMS];
	struct node_reader_profile *profile; /* NULL unless the file is a table */
	bool is_file;                        /* the body is not that of an error */
	uint64_t size;
	char head[HEAD_BYTES + 1];
};

static bool wants(const struct transfer *transfer, size_t algorithm)
{
	return algorithm == CATALOG_SCANNED_SHA256 ||
	       (transfer->request->algorithms & 1u << algorithm) != 0;
}

static size_t head_len(const struct transfer *transfer)
{
	return transfer->size < HEAD_BYTES ? (size_t)transfer->size : HEAD_BYTES;
}

static struct tools_web_page page_of(const struct transfer *transfer)
{
	return (struct tools_web_page){transfer->request->classes, transfer->answer.type,
				       transfer->head, head_len(transfer)};
}

static bool matches_source(const struct tools_scan_request *request,
			   const struct tools_scan_measure *measure)
{
	return request->source != NULL &&
	       strcmp(request->source->hex, measure->digests[request->source->algorithm]) == 0;
}

/* Whether to go on after the head.  Returns 0, STOP_PAGE, STOP_SAME. */
static int check_head(const struct transfer *transfer)
{
	const struct tools_web_page page = page_of(transfer);
	const struct transfer *first = transfer->first;

	if (first != NULL && first->answer.length > LARGE_BYTES &&
	    first->answer.length == transfer->answer.length &&
	    memcmp(first->head, transfer->head, HEAD_BYTES) == 0)
		return STOP_SAME;
	return transfer->request->source == NULL && tools_web_page_is(&page) ? STOP_PAGE : 0;
}

/* --- the transfer ---------------------------------------------------------------------------- */

static int begin(void *arg)
{
	struct transfer *transfer = arg;

	node_reader_profile_free(transfer->profile);
	*transfer = (struct transfer){.request = transfer->request,
				      .first = transfer->first,
				      .keeps_coding = transfer->keeps_coding,
				      .sends_origin = transfer->sends_origin};
	for (size_t i = 0; i < TOOLS_SCAN_ALGORITHMS; i++)
		hashes[i]->init(&transfer->contexts[i]);
	return 0;
}

static int inspect(void *arg, const struct tools_web_answer *answer)
{
	struct transfer *transfer = arg;
	const struct tools_scan_request *request = transfer->request;

	/* Only a response that was read to its end is retried. */
	if (answer->status != 200)
		return answer->is_temporary ? 0 : STOP_STATUS;
	transfer->answer = *answer;
	transfer->answered_ms = tools_progress_now_ms();
	if (answer->length > 0 && (uint64_t)answer->length > request->bytes_max)
		return STOP_SIZE;
	transfer->is_file = true;
	if (transfer->first != NULL ||
	    (!request->is_table &&
	     (catalog_file_format_classes(answer->type) & CATALOG_FILE_TABULAR) == 0))
		return 0;
	if (node_reader_profile_new(request->reader, &transfer->profile) != 0)
		return -ENOMEM;
	node_reader_profile_confirm(transfer->profile, &request->header);
	return 0;
}

static int take(void *arg, const void *bytes, size_t len)
{
	struct transfer *transfer = arg;
	const struct tools_scan_request *request = transfer->request;
	uint64_t before = transfer->size;

	transfer->size += len;
	if (transfer->size > request->bytes_max)
		return transfer->is_file ? STOP_SIZE : STOP_STATUS;
	if (!transfer->is_file)
		return 0;
	if (before < HEAD_BYTES) {
		size_t room = HEAD_BYTES - (size_t)before;
		int r;

		memcpy(transfer->head + before, bytes, len < room ? len : room);
		if (len >= room && (r = check_head(transfer)) != 0)
			return r;
	}
	if (transfer->profile != NULL)
		node_reader_profile_feed(transfer->profile, (struct catalog_span){bytes, len});
	for (size_t i = 0; i < TOOLS_SCAN_ALGORITHMS; i++)
		if (wants(transfer, i))
			hashes[i]->update(&transfer->contexts[i], len, bytes);
	request->progress(request->arg, transfer->size);
	return 0;
}

/* --- its outcome ----------------------------------------------------------------------------- */

static void set(struct tools_scan_measure *measure, enum tools_scan_state state, const char *what)
{
	measure->state = state;
	(void)snprintf(measure->what, sizeof measure->what, "%.299s", what); /* cut if too long */
}

void tools_scan_measure_set_too_large(struct tools_scan_measure *measure, uint64_t bytes_max)
{
	char limit[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_bytes(bytes_max, limit);
	measure->state = TOOLS_SCAN_TOO_LARGE;
	(void)snprintf(measure->what, sizeof measure->what, "larger than %s", limit); /* it fits */
}

static void keep_validators(const struct tools_web_answer *answer,
			    struct tools_scan_measure *measure)
{
	int64_t modified_s = (int64_t)curl_getdate(answer->modified, NULL);

	/* A file can change again within the second of its Last-Modified (RFC 9110, 8.8.2.2). */
	if (modified_s >= 0 && modified_s < answer->time_s)
		memcpy(measure->modified, answer->modified, sizeof measure->modified);
	/* A weak tag allows different bytes. */
	if (strncasecmp(answer->etag, "W/", 2) != 0)
		memcpy(measure->etag, answer->etag, sizeof measure->etag);
}

static void keep_digests(struct transfer *transfer, struct tools_scan_measure *measure)
{
	uint8_t digest[SHA512_DIGEST_SIZE];

	measure->size = (int64_t)transfer->size;
	for (size_t i = 0; i < TOOLS_SCAN_ALGORITHMS; i++) {
		if (!wants(transfer, i))
			continue;
		hashes[i]->digest(&transfer->contexts[i], hashes[i]->digest_size, digest);
		sodium_bin2hex(measure->digests[i], sizeof measure->digests[i], digest,
			       hashes[i]->digest_size);
	}
}

/* Why a script of another site cannot read the file (docs/formats.md); NULL if it can, or if that
 * is unknown. */
static const char *find_block(const struct transfer *transfer)
{
	const char *urls[] = {transfer->request->url, transfer->answer.url};
	struct node_url origins[2];
	char text[NODE_URL_BYTES];

	for (size_t i = 0; i < 2; i++) {
		(void)snprintf(text, sizeof text, "%.*s",
			       (int)(catalog_url_split(urls[i]).path - urls[i]),
			       urls[i]); /* no valid origin is longer */
		if (node_url_parse(text, &origins[i], NULL) != 0)
			return NULL;
	}
	if (strcmp(origins[0].text, origins[1].text) != 0)
		return "redirect";
	return transfer->answer.allows_origin ? NULL : "cors";
}

static int keep_profile(struct transfer *transfer, struct tools_scan_measure *measure,
			struct node_error *error)
{
	const struct node_reader_profile_result *result;
	int r = node_reader_profile_end(transfer->profile, &result, error);

	if (r == -EINTR || r == -ENOMEM || r == -ENOEXEC)
		return r;
	if (r != 0) {
		measure->has_profile_failed = true;
		set(measure, TOOLS_SCAN_NEW, error->text);
		return 0;
	}
	measure->dialect = result->dialect;
	measure->candidate_count = result->candidate_count;
	memcpy(measure->candidates, result->candidates, sizeof measure->candidates);
	if (result->has_rows)
		measure->rows = (int64_t)result->row_count;
	if (result->reason != NULL)
		set(measure, TOOLS_SCAN_NEW, result->reason);
	if (result->table != NULL)
		measure->table = catalog_map_check(&r, catalog_value_clone(result->table));
	if (measure->table != NULL && find_block(transfer) != NULL)
		catalog_map_put(&r, measure->table, "blocked",
				catalog_value_new_string(find_block(transfer)));
	if (result->column_count > 0)
		measure->columns = catalog_map_check(&r, catalog_value_new_list());
	for (size_t i = 0; r == 0 && i < result->column_count; i++) {
		struct catalog_value *column = catalog_map_new();

		catalog_map_text(&column, "name", result->columns[i].name);
		catalog_map_text(&column, "type", result->columns[i].type);
		r = catalog_map_append(&column, measure->columns);
	}
	return r;
}

static void judge_body(struct transfer *transfer, struct tools_scan_measure *measure)
{
	const struct tools_web_page page = page_of(transfer);
	const char *problem = tools_web_page_problem(&page);

	keep_validators(&transfer->answer, measure);
	keep_digests(transfer, measure);
	if (problem != NULL && !matches_source(transfer->request, measure))
		set(measure, tools_web_page_is(&page) ? TOOLS_SCAN_PAGE : TOOLS_SCAN_FAILED,
		    problem);
}

static void judge_answer(struct transfer *transfer, const struct tools_web_answer *answer,
			 struct tools_scan_measure *measure)
{
	const struct tools_scan_request *request = transfer->request;
	struct tools_link_outcome link;

	tools_link_judge(answer->status, request->url, answer->url, &link);
	if (answer->status == 304 && (request->etag != NULL || request->modified != NULL)) {
		measure->state = TOOLS_SCAN_UNCHANGED;
	} else if (link.state != TOOLS_LINK_GOOD) {
		set(measure,
		    answer->status == 404 || answer->status == 410 ? TOOLS_SCAN_GONE
								   : TOOLS_SCAN_FAILED,
		    link.what);
	} else if (answer->status != 200) {
		(void)snprintf(link.what, sizeof link.what,
			       "the response is not the file (HTTP %d)",
			       answer->status); /* it fits */
		set(measure, TOOLS_SCAN_FAILED, link.what);
	} else {
		judge_body(transfer, measure);
	}
}

static int download(struct transfer *transfer, struct tools_scan_measure *measure,
		    struct node_error *error)
{
	const struct tools_scan_request *request = transfer->request;
	const struct tools_web_request ask = {.url = request->url,
					      .etag = request->etag,
					      .modified = request->modified,
					      .origin = transfer->sends_origin ? ORIGIN : NULL,
					      .is_file = true,
					      .keeps_coding = transfer->keeps_coding,
					      .begin = begin,
					      .inspect = inspect,
					      .take = take,
					      .arg = transfer};
	struct tools_web_answer answer = {0};
	struct tools_link_outcome link;
	int r = tools_web_ask(request->web, &ask, &answer, error);

	*measure = (struct tools_scan_measure){.rows = -1};
	transfer->answer = answer; /* inspect() needs a body */
	if (r == -EINTR || r == -ENOMEM || r == -E2BIG ||
	    (r == -ETIMEDOUT && tools_web_is_over(request->web)))
		return r;
	if (r == STOP_SAME) {
		measure->state = TOOLS_SCAN_UNCHANGED;
	} else if (r == STOP_PAGE) {
		judge_body(transfer, measure);
	} else if (r == STOP_SIZE) {
		tools_scan_measure_set_too_large(measure, request->bytes_max);
		keep_validators(&answer, measure);
	} else if (r == 0 || r == STOP_STATUS) {
		judge_answer(transfer, &answer, measure);
	} else if (r == -EIO && transfer->is_file) {
		set(measure, TOOLS_SCAN_FAILED, "the transfer ended before the end of the file");
	} else {
		tools_link_judge_error(r, error, &link);
		set(measure, TOOLS_SCAN_FAILED, link.what);
	}
	return 0;
}

/* Whether one download shows that users will receive the same bytes. */
static bool is_static(const struct transfer *transfer, const struct tools_scan_measure *measure)
{
	const struct tools_scan_request *request = transfer->request;

	if (strcmp(measure->digests[CATALOG_SCANNED_SHA256], request->known_sha256) == 0 ||
	    matches_source(request, measure))
		return true;
	/* Without framing, a broken connection looks like the end of the file. */
	return transfer->answer.is_framed && (request->source != NULL || measure->etag[0] != '\0' ||
					      measure->modified[0] != '\0');
}

/* Wait until a time stamp in the file would differ.  Those of ZIP have steps of two seconds.
 * Returns 0, -EINTR. */
static int await_new_time(const struct transfer *first)
{
	uint64_t step_ms = strncmp(first->head, "PK", 2) == 0 ? 2000 : 1000;
	uint64_t passed_ms = tools_progress_now_ms() - first->answered_ms;
	bool has_no_time = strcspn(first->head, ":") == first->size;

	return has_no_time || passed_ms >= step_ms ? 0 : tools_web_sleep_ms(step_ms - passed_ms);
}

/* Download the file again, and remove its size and digests if it is generated for each request. */
static int repeat(const struct transfer *first, struct tools_scan_measure *measure,
		  struct node_error *error)
{
	struct tools_scan_request request = *first->request;
	struct transfer second = {
		.request = &request, .first = first, .keeps_coding = first->keeps_coding};
	struct tools_scan_measure other;
	int r = await_new_time(first);

	request.etag = request.modified = NULL;
	if (r == 0)
		r = download(&second, &other, error);
	if (r != 0 || other.state == TOOLS_SCAN_UNCHANGED)
		return r;
	if (other.state != TOOLS_SCAN_NEW) {
		set(measure, TOOLS_SCAN_FAILED, other.what);
	} else if (!(first->answer.is_framed && second.answer.is_framed) &&
		   first->size != second.size &&
		   memcmp(first->head, second.head,
			  head_len(first->size < second.size ? first : &second)) == 0) {
		set(measure, TOOLS_SCAN_FAILED,
		    "the server sends no length, and two downloads differed");
	} else if (request.source == NULL &&
		   memcmp(measure->digests, other.digests, sizeof other.digests) != 0) {
		memset(measure->digests, 0, sizeof measure->digests);
		measure->size = -1;
	}
	return 0;
}

int tools_scan_measure_file(const struct tools_scan_request *request,
			    struct tools_scan_measure *ret_measure, struct node_error *ret_error)
{
	struct transfer transfer = {.request = request,
				    .keeps_coding = (request->classes & CATALOG_FILE_GZIP) != 0,
				    .sends_origin = true};
	int r = download(&transfer, ret_measure, ret_error), status = transfer.answer.status;

	/* Some servers reject an unknown origin with one of these. */
	if (r == 0 && (status == 400 || status == 403 || status == 500)) {
		transfer.sends_origin = false;
		r = download(&transfer, ret_measure, ret_error);
	}

	/* The source's checksum may describe either the encoded or the decoded bytes. */
	if (r == 0 && ret_measure->state == TOOLS_SCAN_NEW && transfer.answer.is_encoded &&
	    request->source != NULL && !matches_source(request, ret_measure)) {
		transfer.keeps_coding = !transfer.keeps_coding;
		r = download(&transfer, ret_measure, ret_error);
	}
	if (r == 0 && ret_measure->state == TOOLS_SCAN_NEW && transfer.profile != NULL)
		r = keep_profile(&transfer, ret_measure, ret_error);
	node_reader_profile_free(transfer.profile);
	if (r == 0 && ret_measure->state == TOOLS_SCAN_NEW && !is_static(&transfer, ret_measure))
		r = repeat(&transfer, ret_measure, ret_error);
	return r;
}
