/* tools/editor/http/routes.h - the routes that a folder of the editor exports.
 *
 *   static const struct editor_route routes[] = {
 *           {"GET", "/drafts/{draft}", EDITOR_ROLE_EDITOR, 0, show_draft, NULL},
 *           {"POST", "/upload", EDITOR_ROLE_EDITOR, EDITOR_BODY_UPLOAD, take_file, "upload"},
 *           {0},
 *   };
 *
 * Before it calls a handler, the server checks the Host, the user's role and the size of the body,
 * and for a POST also the Origin and the form token (the partial "token" writes its field).
 *
 * Paths below EDITOR_API are for programs.  There, the server checks a bearer token instead of the
 * cookie, the Origin and the form token.  It does not parse the body, and its errors are JSON.
 */
#ifndef TOOLS_EDITOR_HTTP_ROUTES_H
#define TOOLS_EDITOR_HTTP_ROUTES_H

#include <stddef.h>

#include "node/error.h"

/* Body limits, in bytes.  Only a route with EDITOR_BODY_UPLOAD accepts a file. */
#define EDITOR_BODY_FORM      ((size_t)64 * 1000)
#define EDITOR_BODY_LONG_FORM ((size_t)4 * 1000 * 1000)
#define EDITOR_BODY_UPLOAD    ((size_t)50 * 1000 * 1000)

/* The audit field of a POST route that records nothing. */
#define EDITOR_NO_AUDIT(reason) "none: " reason

/* One of these ends the audit field of every route that can sign, or obtain or replace the key.
 * It says who the second person is under the two-people rule, or why there is none.
 * tests/editor/test_signing_routes.py finds these routes from their handlers. */
#define EDITOR_SECOND(person)    "; second: " person
#define EDITOR_NO_SECOND(reason) "; no second: " reason

#define EDITOR_API "/api/"

#define EDITOR_SEGMENT_BYTES 129 /* with the NUL */

struct editor;
struct editor_request;

/* Each role of a person includes those before it. */
enum editor_role {
	EDITOR_ROLE_NONE, /* not signed in */
	EDITOR_ROLE_EDITOR,
	EDITOR_ROLE_APPROVER,
	/* No person has the following.  They say which token a route of the API needs. */
	EDITOR_TOKEN_ANY,
	EDITOR_TOKEN_PREVIEW, /* "publish"; for request->is_dry_run, "preview" is enough */
	EDITOR_TOKEN_PUBLISH,
	EDITOR_TOKEN_REQUESTS,
};

struct editor_route {
	const char *method; /* "GET", which also answers HEAD, "POST", or in the API "PUT" */
	/* At most one "{name}", which matches a segment of letters, digits, "-" and "_".  After it,
	 * a final "*" matches any last segment.  A row without a name has priority.  In the
	 * API, each "{name}" matches any segment; see editor_request_path(). */
	const char *path;
	enum editor_role role;
	size_t body_max;
	/* Returns the result of a function of response.h, or a negative errno with details in
	 * request->error; see editor_response_failure(). */
	int (*handle)(struct editor_request *request);
	/* For POST and PUT, the actions that the handler can write to the audit log, separated by
	 * spaces, or EDITOR_NO_AUDIT().  tests/editor/fuzz_requests.py compares them with the log.
	 * NULL for GET. */
	const char *audit;
};

struct editor_module {
	const struct editor_route *routes; /* ends with {0}; NULL: none */
	/* Optional: called before the first request, and after the last in reverse order.  They are
	 * called for the host and for each tenant; the host is opened first and closed first. */
	int (*open)(struct editor *editor, struct node_error *ret_error);
	void (*close)(struct editor *editor);
};

/* Open all modules, which end with NULL, for an editor, and close them.  After a failure, none is
 * open.  Returns as their open(). */
int editor_routes_open(const struct editor_module *const *modules, struct editor *editor,
		       struct node_error *ret_error);
void editor_routes_close(const struct editor_module *const *modules, struct editor *editor);

/* Find the route of a path in modules, which end with NULL.  ret_segment gets the text that matched
 * "{name}", or "".  Returns 0, -ENOENT, -ENOTSUP if the path exists only for another method. */
int editor_routes_find(const struct editor_module *const *modules, const char *method,
		       const char *path, const struct editor_route **ret_route,
		       char ret_segment[EDITOR_SEGMENT_BYTES]);

#endif
