#include "tools/harvest/link.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/url.h"

const char *tools_link_state_name(enum tools_link_state state)
{
	static const char *const names[] = {[TOOLS_LINK_GOOD] = "good",
					    [TOOLS_LINK_DEAD] = "dead",
					    [TOOLS_LINK_DOUBTFUL] = "doubtful",
					    [TOOLS_LINK_UNASKED] = "not asked"};

	assert((size_t)state < sizeof names / sizeof *names);
	return names[state];
}

__attribute__((format(printf, 3, 4))) static void
set(struct tools_link_outcome *outcome, enum tools_link_state state, const char *format, ...)
{
	va_list args;

	outcome->state = state;
	va_start(args, format);
	(void)vsnprintf(outcome->what, sizeof outcome->what, format, args); /* cut, if need be */
	va_end(args);
}

/* Whether an address is that of a host alone. */
static bool is_front(const char *url)
{
	const char *path = strstr(url, "://") == NULL ? "" : catalog_url_split(url).path;

	return path[0] == '\0' || strcmp(path, "/") == 0;
}

void tools_link_judge(int status, const char *url, const char *from,
		      struct tools_link_outcome *ret_outcome)
{
	if (status >= 200 && status < 300 && is_front(from) && !is_front(url))
		set(ret_outcome, TOOLS_LINK_DOUBTFUL,
		    "redirects to the home page; the file may have moved");
	else if (status >= 200 && status < 300)
		set(ret_outcome, TOOLS_LINK_GOOD, "%s", "");
	else if (status == 404 || status == 410)
		set(ret_outcome, TOOLS_LINK_DEAD, "not found (HTTP %d)", status);
	else if (status == 401 || status == 403)
		set(ret_outcome, TOOLS_LINK_DOUBTFUL,
		    "access denied (HTTP %d); try the URL in a browser", status);
	else if (status == 429)
		set(ret_outcome, TOOLS_LINK_DOUBTFUL, "too many requests (HTTP %d)", status);
	else if (status >= 500)
		set(ret_outcome, TOOLS_LINK_DOUBTFUL, "server error (HTTP %d)", status);
	else
		set(ret_outcome, TOOLS_LINK_DEAD, "request failed (HTTP %d)", status);
}

void tools_link_judge_error(int r, const struct node_error *error,
			    struct tools_link_outcome *outcome)
{
	switch (r) {
	case -EINVAL: set(outcome, TOOLS_LINK_UNASKED, "not an HTTP or HTTPS URL"); break;
	case -EPERM:
		set(outcome, TOOLS_LINK_UNASKED,
		    "private address, not publicly reachable; add --private-addresses yes to check "
		    "it");
		break;
	case -ENXIO: set(outcome, TOOLS_LINK_DEAD, "unknown host"); break;
	case -ECONNREFUSED:
		set(outcome, TOOLS_LINK_DOUBTFUL, "cannot connect to the server");
		break;
	case -ETIMEDOUT: set(outcome, TOOLS_LINK_DOUBTFUL, "timed out"); break;
	case -ELOOP: set(outcome, TOOLS_LINK_DEAD, "redirect loop"); break;
	case -EKEYREJECTED: set(outcome, TOOLS_LINK_DOUBTFUL, "invalid TLS certificate"); break;
	default: set(outcome, TOOLS_LINK_DOUBTFUL, "%s", error->text); break;
	}
}

int tools_link_ask(struct tools_web *web, const char *url, struct tools_link_outcome *ret_outcome)
{
	struct tools_web_request request = {.url = url, .want = TOOLS_WEB_HEAD, .is_once = true};
	struct tools_web_answer answer;
	struct node_error error;
	int r = tools_web_ask(web, &request, &answer, &error);

	if (r == -EIO || (r == 0 && (answer.status < 200 || answer.status >= 300))) {
		request.want = TOOLS_WEB_FIRST_BYTE;
		request.is_once = false;
		r = tools_web_ask(web, &request, &answer, &error);
	}
	if (r == -EINTR || r == -ENOMEM || (r == -ETIMEDOUT && tools_web_is_over(web)))
		return r;
	if (r == 0)
		tools_link_judge(answer.status, url, answer.url, ret_outcome);
	else
		tools_link_judge_error(r, &error, ret_outcome);
	return 0;
}
