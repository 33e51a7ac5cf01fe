#include "tools/harvest/fetch.h"

#include <errno.h>
#include <time.h>

#include "tools/web/web.h"

static int take(void *arg, const void *bytes, size_t len)
{
	return catalog_buffer_append(arg, bytes, len);
}

/* The address is the user's own choice, and often that of a node next door. */
static int ask_within(const struct tools_web_request *request, const char *ca_file,
		      unsigned seconds, size_t bytes_max, struct tools_web_answer *ret_answer,
		      struct node_error *ret_error)
{
	const struct tools_web_limits limits = {.may_private = true,
						.tries = 1,
						.a_minute = 60000,
						.bytes_max = bytes_max,
						.seconds_max = seconds,
						.ca_file = ca_file};
	struct tools_web *web = NULL;
	int r = tools_web_new(&limits, &web);

	*ret_answer = (struct tools_web_answer){0};
	if (r != 0)
		return node_error_set(ret_error, r, "out of memory");
	r = tools_web_ask(web, request, ret_answer, ret_error);
	tools_web_free(web);
	return r;
}

static int ask(const struct tools_web_request *request, const char *ca_file, size_t bytes_max,
	       struct tools_web_answer *ret_answer, struct node_error *ret_error)
{
	return ask_within(request, ca_file, TOOLS_FETCH_SECONDS, bytes_max, ret_answer, ret_error);
}

static int get(const char *url, bool is_api, const char *ca_file, unsigned seconds,
	       size_t bytes_max, struct catalog_buffer *ret_bytes, struct node_error *ret_error)
{
	const struct tools_web_request request = {
		.url = url, .is_api = is_api, .take = take, .arg = ret_bytes};
	struct tools_web_answer answer;
	size_t before = ret_bytes->len;
	int r = ask_within(&request, ca_file, seconds, bytes_max, &answer, ret_error);

	if (r == 0 && answer.status != 200) {
		r = node_error_set(ret_error,
				   answer.status == 404 || answer.status == 410 ? -ENOENT : -EIO,
				   "%s: the server returned HTTP %d", url, answer.status);
		(void)node_error_advise(ret_error, r, "check the URL");
	}
	if (r != 0)
		ret_bytes->len = before;
	return r;
}

int tools_fetch_get(const char *url, const char *ca_file, size_t bytes_max,
		    struct catalog_buffer *ret_bytes, struct node_error *ret_error)
{
	return get(url, false, ca_file, TOOLS_FETCH_SECONDS, bytes_max, ret_bytes, ret_error);
}

int tools_fetch_get_within(const char *url, unsigned seconds, size_t bytes_max,
			   struct catalog_buffer *ret_bytes, struct node_error *ret_error)
{
	return get(url, false, NULL, seconds, bytes_max, ret_bytes, ret_error);
}

int tools_fetch_get_exact(const char *url, size_t bytes_max, struct catalog_buffer *ret_bytes,
			  struct node_error *ret_error)
{
	return get(url, true, NULL, TOOLS_FETCH_SECONDS, bytes_max, ret_bytes, ret_error);
}

int tools_fetch_post(const char *url, const char *ca_file, struct catalog_span form,
		     size_t bytes_max, struct catalog_buffer *ret_bytes,
		     struct tools_web_answer *ret_answer, struct node_error *ret_error)
{
	const struct tools_web_request request = {.url = url,
						  .is_api = true,
						  .body = &form,
						  .type = "application/x-www-form-urlencoded",
						  .take = take,
						  .arg = ret_bytes};

	return ask(&request, ca_file, bytes_max, ret_answer, ret_error);
}

int tools_fetch_clock(const char *url, const char *ca_file, int64_t *ret_ahead_s)
{
	const struct tools_web_request request = {.url = url, .want = TOOLS_WEB_HEAD};
	struct tools_web_answer answer;
	int r = ask(&request, ca_file, 0, &answer, NULL);

	if (r != 0)
		return r;
	if (answer.time_s == 0)
		return -ENODATA;
	*ret_ahead_s = (int64_t)time(NULL) - answer.time_s;
	return 0;
}

int tools_fetch_probe(const char *url, size_t bytes_max, struct catalog_buffer *ret_bytes,
		      struct tools_web_answer *ret_answer, struct node_error *ret_error)
{
	const struct tools_web_request request = {.url = url,
						  .is_api = true,
						  .wants_certificate = true,
						  .take = take,
						  .arg = ret_bytes};

	return ask(&request, NULL, bytes_max, ret_answer, ret_error);
}
