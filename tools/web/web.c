#include "tools/web/web.h"

#include <assert.h>
#include <errno.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#include <curl/curl.h>
#include <sodium.h>

#include "catalog/base/hash.h"
#include "catalog/base/url.h"
#include "tools/command/interrupt.h"
#include "tools/command/progress.h"
#include "tools/web/address.h"
#include "tools/web/coding.h"
#include "tools/web/guard.h"
#include "tools/web/link_header.h"
#include "tools/web/outgoing.h"

#define LOOPBACK_URL    "http?(s)://@(localhost|127.+([0-9.])|?::1?)?([:/?#]*)"
#define CONNECT_SECONDS 15
#define SLOW_SECONDS    120
#define SLOW_BYTES      10 /* per second */
#define WAIT_MS         1000
#define WAIT_MS_MAX     60000
#define LOOK_MS         200 /* interval for checking Ctrl-C */
#define ROUNDING_MS     5   /* so that libcurl does not stop just before the total time limit */
#define HOSTS           64  /* hosts tracked for rate limiting */

struct host {
	uint64_t name;    /* hash; 0: free */
	uint64_t next_ms; /* earliest time of the next request */
};

struct tools_web {
	struct tools_web_limits limits;
	CURL *curl;
	struct tools_guard guard;
	uint64_t begun_ms, bytes;
	struct host hosts[HOSTS];
	bool has_answered; /* some server responded, so the network works */
	/* State of the current request: */
	const struct tools_web_request *request;
	int outcome; /* why its body was not accepted */
	bool has_byte;
	struct tools_coding coding;
	int coding_error; /* why its body could not be decoded */
	char why[CURL_ERROR_SIZE];
};

bool tools_web_is_passing(int status)
{
	return status == 408 || status == 425 || status == 429 || status == 500 || status == 502 ||
	       status == 503 || status == 504 ||
	       (status >= 520 && status <= 524); /* a CDN cannot reach its origin */
}

uint64_t tools_web_wait_ms(unsigned tries, uint64_t retry_after_s, uint32_t random)
{
	uint64_t wait_ms = WAIT_MS;

	assert(tries > 0);
	for (unsigned i = 1; i < tries && wait_ms < WAIT_MS_MAX; i++)
		wait_ms *= 2;
	if (wait_ms > WAIT_MS_MAX)
		wait_ms = WAIT_MS_MAX;
	wait_ms = wait_ms * 3 / 4 + random % (wait_ms / 2 + 1);
	if (retry_after_s > UINT64_MAX / 1000)
		return UINT64_MAX;
	return wait_ms > retry_after_s * 1000 ? wait_ms : retry_after_s * 1000;
}

/* --- libcurl callbacks ----------------------------------------------------------------------- */

/* A catalog_decompress_output. */
static int on_decoded(void *arg, const void *bytes, size_t len)
{
	struct tools_web *web = arg;

	if (len > web->limits.bytes_max - web->bytes)
		web->outcome = -E2BIG;
	else if (web->request->take != NULL)
		web->outcome = web->request->take(web->request->arg, bytes, len);
	if (web->outcome == 0)
		web->bytes += len;
	return web->outcome;
}

/* Set up decoding from the headers of the final response. */
static int begin_body(struct tools_web *web)
{
	struct curl_header *header;
	int r = 0;

	if (web->request->keeps_coding)
		return 0;
	for (size_t i = 0; r == 0 && curl_easy_header(web->curl, "Content-Encoding", i,
						      CURLH_HEADER, -1, &header) == CURLHE_OK;
	     i++)
		if (!web->request->is_file || tools_coding_is_compression(header->value))
			r = tools_coding_add(&web->coding, header->value);
	return r;
}

uint64_t tools_web_rate_limit_s(const char *header)
{
	uint64_t wait_s = 0;

	for (const char *item = header; *item != '\0'; item += strspn(item, ",")) {
		uint64_t remaining = 0, reset_s = 0;

		for (; *item != '\0' && *item != ','; item += strcspn(item, ";,")) {
			item += strspn(item, "; ");
			if (strncmp(item, "r=", 2) == 0)
				remaining = strtoull(item + 2, NULL, 10);
			else if (strncmp(item, "t=", 2) == 0 && item[2] >= '0' && item[2] <= '9')
				reset_s = MIN(strtoull(item + 2, NULL, 10), UINT32_MAX) + 1;
		}
		if (remaining == 0)
			wait_s = MAX(wait_s, reset_s);
	}
	return wait_s;
}

/* libcurl writes these dates in the format of its TLS library.  Returns 0 for an unknown one. */
static int64_t read_certificate_date(const char *text)
{
	struct tm fields = {0};

	return strptime(text, "%Y-%m-%d %H:%M:%S", &fields) != NULL
		       ? (int64_t)timegm(&fields)
		       : MAX((int64_t)curl_getdate(text, NULL), 0);
}

static void read_certificate(CURL *curl, struct tools_web_certificate *certificate)
{
	struct curl_certinfo *chain = NULL;

	if (curl_easy_getinfo(curl, CURLINFO_CERTINFO, &chain) != CURLE_OK || chain == NULL ||
	    chain->num_of_certs < 1)
		return;
	for (const struct curl_slist *line = chain->certinfo[0]; line != NULL; line = line->next) {
		const char *text = line->data + strcspn(line->data, ":");

		if (strncasecmp(line->data, "Start date:", strlen("Start date:")) == 0)
			certificate->start_s = read_certificate_date(text + 1);
		else if (strncasecmp(line->data, "Expire date:", strlen("Expire date:")) == 0)
			certificate->end_s = read_certificate_date(text + 1);
	}
}

static void read_answer(const struct tools_web *web, struct tools_web_answer *ret_answer);

static int inspect(const struct tools_web *web)
{
	struct tools_web_answer answer;

	read_answer(web, &answer);
	return web->request->inspect(web->request->arg, &answer);
}

static size_t on_bytes(char *bytes, size_t one, size_t len, void *arg)
{
	struct tools_web *web = arg;
	int r;

	(void)one; /* always 1 */
	if (len == 0)
		return 0;
	if (!web->has_byte && web->request->inspect != NULL && (web->outcome = inspect(web)) != 0)
		return 0;
	r = web->has_byte || web->request->want != TOOLS_WEB_ALL ? 0 : begin_body(web);
	web->has_byte = true;
	if (web->request->want == TOOLS_WEB_FIRST_BYTE)
		return 0; /* one byte is enough */
	if (r == 0)
		r = tools_coding_feed(&web->coding, bytes, len);
	if (r == -E2BIG)
		web->outcome = r;
	if (web->outcome == 0)
		web->coding_error = r;
	return r == 0 ? len : 0; /* any value but len aborts the transfer */
}

/* Verify the end of a body that HTTP delivered completely.  Responses such as 204 and 304 may name
 * a coding without having a body. */
static int end_body(struct tools_web *web, int status)
{
	int r = !web->has_byte && status == 200 ? begin_body(web) : 0;

	return r == 0 ? tools_coding_finish(&web->coding) : r;
}

static int on_progress(void *arg, curl_off_t total, curl_off_t done, curl_off_t up_total,
		       curl_off_t up_done)
{
	(void)arg, (void)total, (void)done, (void)up_total, (void)up_done;
	return tools_interrupt_came() ? 1 : 0;
}

/* --- one attempt ----------------------------------------------------------------------------- */

static uint64_t left_ms(const struct tools_web *web)
{
	uint64_t used_ms = tools_progress_now_ms() - web->begun_ms;
	uint64_t all_ms = (uint64_t)web->limits.seconds_max * 1000;

	return used_ms < all_ms ? all_ms - used_ms : 0;
}

bool tools_web_is_over(const struct tools_web *web)
{
	return left_ms(web) == 0;
}

/* The headers of a request.  Returns 0, -ENOMEM. */
static int make_headers(const struct tools_web_request *request, struct curl_slist **ret_headers)
{
	uint64_t from = request->range_from != NULL ? *request->range_from : 0;
	char range[40];
	const struct {
		const char *name, *value;
	} rows[] = {{"Authorization", request->authorization},
		    {"Accept", request->accept},
		    {"Origin", request->origin},
		    {"If-None-Match", request->etag},
		    {"If-Modified-Since", request->modified},
		    {"Range", from > 0 ? range : NULL},
		    {"If-Range", from > 0 ? request->if_range : NULL},
		    {"Accept-Encoding", request->want == TOOLS_WEB_ALL && !request->is_file
						? TOOLS_CODING_ACCEPTED
						: NULL},
		    {"Content-Type", request->body != NULL ? request->type : NULL}};
	struct curl_slist *headers = NULL, *more;
	char line[TOOLS_WEB_HEADER_BYTES_MAX + 32];

	(void)snprintf(range, sizeof range, "bytes=%" PRIu64 "-", from);
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		if (rows[i].value == NULL || rows[i].value[0] == '\0')
			continue;
		(void)snprintf(line, sizeof line, "%s: %s", rows[i].name, rows[i].value);
		more = curl_slist_append(headers, line);
		if (more == NULL) {
			curl_slist_free_all(headers);
			return -ENOMEM;
		}
		headers = more;
	}
	*ret_headers = headers;
	return 0;
}

/* The required libcurl version supports all of these options, so setting them can fail only for
 * lack of memory, which the transfer then reports. */
static void set_up(struct tools_web *web, const struct curl_slist *headers)
{
	const struct tools_web_request *request = web->request;
	const char *schemes = strncasecmp(request->url, "https:", 6) == 0 ? "https" : "http,https";
	CURL *curl = web->curl;

	curl_easy_reset(curl); /* keeps the connections */
	(void)curl_easy_setopt(curl, CURLOPT_URL, request->url);
	(void)curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
	(void)curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
	(void)curl_easy_setopt(curl, CURLOPT_REDIR_PROTOCOLS_STR, schemes);
	(void)curl_easy_setopt(curl, CURLOPT_FOLLOWLOCATION, request->is_api ? 0L : 1L);
	(void)curl_easy_setopt(curl, CURLOPT_MAXREDIRS, (long)TOOLS_WEB_REDIRECTS_MAX);
	(void)curl_easy_setopt(curl, CURLOPT_OPENSOCKETFUNCTION, tools_guard_open);
	(void)curl_easy_setopt(curl, CURLOPT_OPENSOCKETDATA, &web->guard);
	(void)curl_easy_setopt(curl, CURLOPT_PREREQFUNCTION, tools_guard_request);
	(void)curl_easy_setopt(curl, CURLOPT_PREREQDATA, &web->guard);
	tools_outgoing_apply(curl, web->limits.ca_file);
	if ((request->is_api || (request->is_file && request->authorization != NULL)) &&
	    fnmatch(LOOPBACK_URL, request->url, FNM_EXTMATCH | FNM_CASEFOLD) == 0)
		(void)curl_easy_setopt(curl, CURLOPT_PROXY, ""); /* the key stays on this machine */
	(void)curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT,
			       web->limits.connect_s > 0 ? (long)web->limits.connect_s
							 : CONNECT_SECONDS);
	(void)curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)left_ms(web) + ROUNDING_MS);
	(void)curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, (long)SLOW_BYTES);
	(void)curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, (long)SLOW_SECONDS);
	(void)curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
	(void)curl_easy_setopt(curl, CURLOPT_CERTINFO, (long)request->wants_certificate);
	(void)curl_easy_setopt(curl, CURLOPT_USERAGENT, "fedcat/" PACKAGE_VERSION);
	(void)curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_bytes);
	(void)curl_easy_setopt(curl, CURLOPT_WRITEDATA, web);
	(void)curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, on_progress);
	(void)curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
	(void)curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, web->why);
	if (request->body != NULL) {
		(void)curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE,
				       (curl_off_t)request->body->len);
		(void)curl_easy_setopt(curl, CURLOPT_POSTFIELDS, request->body->bytes);
	}
	/* libcurl would accept a truncated stream. */
	(void)curl_easy_setopt(curl, CURLOPT_HTTP_CONTENT_DECODING, 0L);
	if (request->want == TOOLS_WEB_HEAD)
		(void)curl_easy_setopt(curl, CURLOPT_NOBODY, 1L);
	if (request->want == TOOLS_WEB_FIRST_BYTE)
		(void)curl_easy_setopt(curl, CURLOPT_RANGE, "0-0");
}

static int outcome_of(const struct tools_web *web, CURLcode code)
{
	if (web->outcome != 0)
		return web->outcome;
	if (web->coding_error != 0)
		return web->coding_error == -ENOMEM ? -ENOMEM : -EIO;
	if (code == CURLE_OK || (code == CURLE_WRITE_ERROR && web->has_byte &&
				 web->request->want == TOOLS_WEB_FIRST_BYTE))
		return 0;
	if ((code == CURLE_COULDNT_CONNECT || code == CURLE_ABORTED_BY_CALLBACK) &&
	    web->guard.has_refused)
		return -EPERM;
	switch ((int)code) {
	case CURLE_ABORTED_BY_CALLBACK: return -EINTR;
	case CURLE_URL_MALFORMAT: return -EINVAL;
	case CURLE_COULDNT_RESOLVE_HOST: return -ENXIO;
	case CURLE_COULDNT_CONNECT: return -ECONNREFUSED;
	case CURLE_TOO_MANY_REDIRECTS: return -ELOOP;
	case CURLE_OPERATION_TIMEDOUT: return -ETIMEDOUT;
	case CURLE_OUT_OF_MEMORY: return -ENOMEM;
	case CURLE_PEER_FAILED_VERIFICATION: return -EKEYREJECTED;
	default: return -EIO;
	}
}

static int say_over(const struct tools_web *web, struct node_error *error)
{
	return node_error_set(error, -ETIMEDOUT, "%s: the total time limit of %u s was reached",
			      web->request->url, web->limits.seconds_max);
}

/* After a redirect, the proxy has refused another host than that of the request. */
static int say_refused(const struct tools_web *web, long status, struct node_error *error)
{
	const char *url = web->request->url, *host = NULL;

	(void)curl_easy_getinfo(web->curl, CURLINFO_EFFECTIVE_URL, &host); /* or stays NULL */
	host = catalog_url_split(host != NULL && strstr(host, "://") != NULL ? host : url).host;
	(void)node_error_set(error, -EIO, "cannot fetch %s: the proxy returned HTTP %ld; %s%.*s",
			     url, status,
			     status == 407 ? "check the setting proxy-credentials-file"
					   : "ask its administrator to allow ",
			     status == 407 ? 0 : (int)strcspn(host, "/?#"), host);
	return node_error_classify(error, -EIO, NODE_ERROR_PROXY_REFUSED, "");
}

static int say(const struct tools_web *web, int r, CURLcode code, struct node_error *error)
{
	const char *url = web->request->url;
	const char *why = web->why[0] != '\0' ? web->why : curl_easy_strerror(code);
	long tunnel = 0;

	(void)curl_easy_getinfo(web->curl, CURLINFO_HTTP_CONNECTCODE, &tunnel); /* or stays 0 */
	if (r == -EIO && tunnel >= 400)
		return say_refused(web, tunnel, error);
	if (r == -ETIMEDOUT && tools_web_is_over(web))
		return say_over(web, error);
	if (web->coding_error != 0)
		why = web->coding_error == -ENOTSUP
			      ? "the response has an unsupported Content-Encoding"
			      : "the compressed response is damaged or truncated";
	switch (r) {
	case -E2BIG:
		(void)node_error_set(error, r,
				     "%s: the response is too large (limit %" PRIu64 " bytes)", url,
				     web->limits.bytes_max);
		return node_error_advise(error, r, "check the URL");
	case -EPERM:
		(void)node_error_set(error, r, "%s resolves to a private address", url);
		(void)node_error_advise(error, r,
					"if this is your own server, add --private-addresses yes");
		return node_error_classify(error, r, NODE_ERROR_PRIVATE_ADDRESS, "");
	case -EINTR: return node_error_set(error, r, "interrupted");
	case -ETIMEDOUT: return node_error_set(error, r, "%s: the request timed out: %s", url, why);
	case -ENOMEM: return node_error_set(error, r, "out of memory");
	case -EKEYREJECTED:
		(void)node_error_set(error, r,
				     "cannot verify the certificate of %s: %s; if it has expired, "
				     "the server's administrator must renew it",
				     url, why);
		return node_error_advise(
			error, r,
			"for a private certificate authority, set ca-file or use 'fedcat join --ca "
			"FILE'; also check this machine's clock");
	default:
		if (web->outcome != 0)
			return node_error_set(error, r, "cannot store the response from %s: %s",
					      url, node_error_words(r));
		(void)node_error_set(error, r, "cannot fetch %s: %s", url, why);
		return node_error_advise(
			error, r, "check the URL%s",
			web->request->is_api ? "" : ", or download the file and give its path");
	}
}

static void copy_header(CURL *curl, const char *name, char *ret_value, size_t room)
{
	struct curl_header *header;

	/* Use the final response, after any redirects. */
	if (curl_easy_header(curl, name, 0, CURLH_HEADER, -1, &header) == CURLHE_OK &&
	    strlen(header->value) < room)
		(void)snprintf(ret_value, room, "%s", header->value);
}

static bool allows_origin(CURL *curl, const char *origin)
{
	struct curl_header *header;
	long redirects = 0;
	bool allows = origin != NULL;

	(void)curl_easy_getinfo(curl, CURLINFO_REDIRECT_COUNT, &redirects); /* else it stays 0 */
	for (int i = 0; allows && i <= redirects; i++)
		allows = curl_easy_header(curl, "Access-Control-Allow-Origin", 0, CURLH_HEADER, i,
					  &header) == CURLHE_OK &&
			 header->amount == 1 &&
			 (strcmp(header->value, "*") == 0 || strcmp(header->value, origin) == 0);
	return allows;
}

static void copy_next(CURL *curl, struct tools_web_answer *answer)
{
	struct curl_header *header;
	struct catalog_span target;

	for (size_t i = 0;
	     curl_easy_header(curl, "Link", i, CURLH_HEADER, -1, &header) == CURLHE_OK; i++) {
		if (!tools_link_header_next(header->value, &target))
			continue;
		answer->is_next_too_long = target.len >= sizeof answer->next;
		if (!answer->is_next_too_long)
			(void)snprintf(answer->next, sizeof answer->next, "%.*s", (int)target.len,
				       (const char *)target.bytes);
		return;
	}
}

/* The number at the start of text; -1 if there is none, or if it is too large. */
static int64_t read_offset(const char *text)
{
	size_t digits = strspn(text, "0123456789");

	return digits > 0 && digits <= 18 ? strtoll(text, NULL, 10) : -1;
}

static void read_range(CURL *curl, struct tools_web_answer *answer)
{
	char range[80] = "", coding[64] = "identity";
	const char *slash;

	copy_header(curl, "Content-Range", range, sizeof range);
	copy_header(curl, "Content-Encoding", coding, sizeof coding);
	slash = strchr(range, '/');
	answer->range_from = strncasecmp(range, "bytes ", 6) == 0 ? read_offset(range + 6) : -1;
	answer->range_total = slash != NULL ? read_offset(slash + 1) : -1;
	answer->is_encoded = tools_coding_is_compression(coding);
}

/* Call this after read_range(): Content-Range may count records instead of bytes. */
static void read_records(CURL *curl, struct tools_web_answer *answer)
{
	static const char *const names[] = {"X-Total-Count", "X-Total", "X-WP-Total",
					    "X-Pagination-Total-Count", "OGC-NumberMatched"};

	answer->records = answer->range_from < 0 ? answer->range_total : -1;
	for (size_t i = 0; answer->records < 0 && i < sizeof names / sizeof *names; i++) {
		char number[24] = "";

		copy_header(curl, names[i], number, sizeof number);
		answer->records = read_offset(number);
	}
}

static void read_framing(CURL *curl, struct tools_web_answer *answer)
{
	curl_off_t length = -1;
	char coding[64] = "";
	long version = 0;

	(void)curl_easy_getinfo(curl, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &length); /* else -1 */
	(void)curl_easy_getinfo(curl, CURLINFO_HTTP_VERSION, &version);             /* else 0 */
	copy_header(curl, "Transfer-Encoding", coding, sizeof coding);
	answer->length = length;
	answer->is_framed = length >= 0 || version >= CURL_HTTP_VERSION_2_0 ||
			    strcasestr(coding, "chunked") != NULL;
}

static void read_answer(const struct tools_web *web, struct tools_web_answer *ret_answer)
{
	CURL *curl = web->curl;
	curl_off_t retry_after_s = 0, sent = 0;
	const char *url = NULL;
	char date[64] = "", rate_limit[256] = "";
	long status = 0;

	*ret_answer = (struct tools_web_answer){0};
	(void)curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status); /* 0 if there is none */
	(void)curl_easy_getinfo(curl, CURLINFO_EFFECTIVE_URL, &url);
	(void)curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &retry_after_s);
	(void)curl_easy_getinfo(curl, CURLINFO_SIZE_UPLOAD_T, &sent);
	ret_answer->was_sent = sent > 0;
	ret_answer->status = (int)status;
	ret_answer->is_temporary =
		tools_web_is_passing((int)status) || (status == 202 && web->request->is_file);
	ret_answer->retry_after_s = retry_after_s > 0 ? (uint64_t)retry_after_s : 0;
	copy_header(curl, "RateLimit", rate_limit, sizeof rate_limit);
	if (status == 429 && retry_after_s <= 0)
		ret_answer->retry_after_s = tools_web_rate_limit_s(rate_limit);
	if (web->request->wants_certificate)
		read_certificate(curl, &ret_answer->certificate);
	if (url != NULL && strlen(url) < sizeof ret_answer->url)
		(void)snprintf(ret_answer->url, sizeof ret_answer->url, "%s", url);
	copy_header(curl, "ETag", ret_answer->etag, sizeof ret_answer->etag);
	copy_header(curl, "Last-Modified", ret_answer->modified, sizeof ret_answer->modified);
	copy_header(curl, "Content-Type", ret_answer->type, sizeof ret_answer->type);
	ret_answer->allows_origin = allows_origin(curl, web->request->origin);
	read_framing(curl, ret_answer);
	read_range(curl, ret_answer);
	read_records(curl, ret_answer);
	copy_next(curl, ret_answer);
	copy_header(curl, "Date", date, sizeof date);
	ret_answer->time_s = (int64_t)curl_getdate(date, NULL);
	if (ret_answer->time_s < 0)
		ret_answer->time_s = 0;
}

static int ask_once(struct tools_web *web, const struct tools_web_request *request,
		    struct tools_web_answer *ret_answer, struct node_error *ret_error)
{
	struct curl_slist *headers = NULL;
	CURLcode code;
	int r;

	web->request = request;
	web->outcome = web->coding_error = 0;
	web->has_byte = web->guard.has_refused = false;
	web->why[0] = '\0';
	*ret_answer = (struct tools_web_answer){0};
	if (left_ms(web) == 0)
		return say_over(web, ret_error);
	r = request->begin != NULL ? request->begin(request->arg) : 0;
	if (r == 0)
		r = make_headers(request, &headers);
	if (r != 0)
		return node_error_set(ret_error, r, "cannot store the response from %s: %s",
				      request->url, node_error_words(r));
	set_up(web, headers);
	code = curl_easy_perform(web->curl);
	read_answer(web, ret_answer);
	if (code == CURLE_OK && request->want == TOOLS_WEB_ALL)
		web->coding_error = end_body(web, ret_answer->status);
	tools_coding_close(&web->coding);
	r = outcome_of(web, code);
	if (r != 0)
		(void)say(web, r, code, ret_error);
	curl_slist_free_all(headers);
	web->has_answered |= ret_answer->status != 0;
	return r;
}

/* --- retries and rate limits ----------------------------------------------------------------- */

/* Returns 0, -EINTR.  A signal wakes only the main thread, so the others sleep in short steps and
 * check for it. */
int tools_web_sleep_ms(uint64_t ms)
{
	uint64_t step_ms = gettid() == getpid() ? 1000 : LOOK_MS;

	while (ms > 0 && !tools_interrupt_came()) {
		uint64_t part_ms = ms < step_ms ? ms : step_ms;
		const struct timespec time = {(time_t)(part_ms / 1000),
					      (long)(part_ms % 1000) * 1000000};

		(void)nanosleep(&time, NULL); /* ending early on a signal is harmless */
		ms -= part_ms;
	}
	return tools_interrupt_came() ? -EINTR : 0;
}

int tools_web_pause(unsigned tries, uint32_t random)
{
	return tools_web_sleep_ms(tools_web_wait_ms(tries, 0, random));
}

/* Return the slot of the URL's host, or reuse the slot whose delay expired first. */
static struct host *host_of(struct tools_web *web, const char *url)
{
	const char *begin = strstr(url, "://") + 3;
	struct host *oldest = &web->hosts[0];
	struct catalog_hash hash;
	uint64_t name;

	catalog_hash_of(begin, strcspn(begin, "/?#"), &hash);
	memcpy(&name, hash.bytes, sizeof name);
	for (size_t i = 0; i < HOSTS; i++) {
		if (web->hosts[i].name == name)
			return &web->hosts[i];
		if (web->hosts[i].next_ms < oldest->next_ms)
			oldest = &web->hosts[i];
	}
	*oldest = (struct host){.name = name};
	return oldest;
}

/* Wait until the rate limit allows another request to the host.  Returns 0, -EINTR. */
static int wait_for_turn(struct tools_web *web, const char *url)
{
	uint64_t now_ms = tools_progress_now_ms(), next_ms = host_of(web, url)->next_ms;

	return next_ms > now_ms ? tools_web_sleep_ms(next_ms - now_ms) : 0;
}

/* Delay the next request to the host by the rate limit, or by its Retry-After if that is longer. */
static void end_turn(struct tools_web *web, const char *url, const struct tools_web_answer *answer)
{
	uint64_t wait_ms = 60000 / web->limits.a_minute;

	if (answer->is_temporary && answer->retry_after_s <= TOOLS_WEB_WAIT_S_MAX &&
	    answer->retry_after_s * 1000 > wait_ms)
		wait_ms = answer->retry_after_s * 1000;
	host_of(web, url)->next_ms = tools_progress_now_ms() + wait_ms;
}

/* Whether a failure may be temporary.  If no server has responded yet, the URL is more likely wrong
 * than the server down. */
static bool is_passing(const struct tools_web *web, int r, const struct tools_web_answer *answer)
{
	long tunnel = 0;

	if (r == 0)
		return answer->is_temporary;
	(void)curl_easy_getinfo(web->curl, CURLINFO_HTTP_CONNECTCODE, &tunnel); /* or stays 0 */
	if (web->outcome != 0 || tunnel == 403 || !web->has_answered)
		return false;
	return r == -EIO || r == -ETIMEDOUT || r == -ECONNREFUSED;
}

static int ask_with_retries(struct tools_web *web, const struct tools_web_request *request,
			    struct tools_web_answer *ret_answer, struct node_error *ret_error)
{
	for (unsigned tries = 1;; tries++) {
		uint64_t wait_ms;
		int r;

		if (wait_for_turn(web, request->url) != 0)
			return node_error_set(ret_error, -EINTR, "interrupted");
		r = ask_once(web, request, ret_answer, ret_error);
		end_turn(web, request->url, ret_answer);
		if (request->review != NULL && (r = request->review(request->arg, r)) == -EAGAIN) {
			tries = 0;
			continue;
		}
		if (request->is_once || tries == web->limits.tries ||
		    !is_passing(web, r, ret_answer))
			return r;
		wait_ms = tools_web_wait_ms(tries, ret_answer->retry_after_s, randombytes_random());
		if (wait_ms > (uint64_t)TOOLS_WEB_WAIT_S_MAX * 1000 || wait_ms > left_ms(web))
			return r;
		if (tools_web_sleep_ms(wait_ms) != 0)
			return node_error_set(ret_error, -EINTR, "interrupted");
	}
}

int tools_web_ask(struct tools_web *web, const struct tools_web_request *request,
		  struct tools_web_answer *ret_answer, struct node_error *ret_error)
{
	struct tools_web_request ascii = *request;
	struct catalog_buffer url = {0};
	int r = catalog_url_is_http(request->url) ? tools_address_ascii(request->url, &url)
						  : -EINVAL;

	ascii.url = (const char *)url.bytes;
	if (r == -ENOMEM)
		r = node_error_set(ret_error, r, "out of memory");
	else if (r != 0 || catalog_url_check(ascii.url) != 0)
		r = node_error_set(ret_error, -EINVAL,
				   "\"%.200s\" is not a valid HTTP or HTTPS URL", request->url);
	else
		r = ask_with_retries(web, &ascii, ret_answer, ret_error);
	catalog_buffer_close(&url);
	return r;
}

int tools_web_new(const struct tools_web_limits *limits, struct tools_web **ret_web)
{
	struct tools_web *web = calloc(1, sizeof *web);

	assert(limits->tries > 0 && limits->a_minute > 0);
	if (web == NULL)
		return -ENOMEM;
	web->limits = *limits;
	web->coding = (struct tools_coding){
		.output = on_decoded, .arg = web, .bytes_max = limits->bytes_max};
	web->guard.may_private = limits->may_private;
	web->guard.may_first = limits->may_first;
	web->begun_ms = tools_progress_now_ms();
	web->curl = curl_easy_init();
	if (web->curl == NULL) {
		free(web);
		return -ENOMEM;
	}
	web->guard.curl = web->curl;
	tools_outgoing_declare(&web->guard);
	*ret_web = web;
	return 0;
}

void tools_web_free(struct tools_web *web)
{
	if (web == NULL)
		return;
	curl_easy_cleanup(web->curl);
	free(web);
}
