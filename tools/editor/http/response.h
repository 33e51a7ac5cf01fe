/* tools/editor/http/response.h - the responses of handlers.  Unless stated otherwise, a function
 * returns 0 or a negative errno, which the handler returns in turn.
 *
 * A template starts with {{>editor-header}}, ends with {{>editor-footer}}, and has {{>token}} in
 * every POST form.  It can include the portal's templates, so its name must differ from theirs.
 * Besides the handler's data and "page" (node/http/page/page.h), it can use:
 *
 *   editor.user, editor.approver (a flag), editor.token, editor.member.name, editor.member.title,
 *   editor.two_people (a flag)
 */
#ifndef TOOLS_EDITOR_HTTP_RESPONSE_H
#define TOOLS_EDITOR_HTTP_RESPONSE_H

#include "tools/editor/http/request.h"

/* Render a template with request->view.  title is translated if it is marked with NODE_WORDS(). */
int editor_response_page(struct editor_request *request, const char *template, const char *title);

/* The same, with the style sheet and script for the form of a dataset (embedded.h). */
int editor_response_form(struct editor_request *request, const char *template, const char *title);

/* Redirect (303) to a local path.  The only conversion in format is %s, whose argument is
 * percent-encoded: ("/listing?id=%s", id).  notice is NULL, or a NODE_WORDS() text that the next
 * page shows once. */
int editor_response_redirect(struct editor_request *request, const char *notice, const char *format,
			     ...) __attribute__((format(printf, 3, 4)));

/* The same for a path and query that are already encoded, such as the parameter "next" of
 * /sign-in.  Anything but a local path leads to "/". */
int editor_response_return(struct editor_request *request, const char *notice, const char *target);

/* Send a copy of bytes, or a whole regular file, whose descriptor is taken in every case.  type is
 * a constant.  name is the file name for a download, or NULL. */
int editor_response_bytes(struct editor_request *request, const char *type, const char *name,
			  struct catalog_span bytes);
int editor_response_file(struct editor_request *request, const char *type, const char *name,
			 int fd);

/* For the API: send a value as JSON.  It is taken, and NULL is -ENOMEM. */
int editor_response_json(struct editor_request *request, unsigned status,
			 struct catalog_value *value);

/* For the API: send request->error as the node's problem details (node/http/reply.h), with the
 * fields of the map extra, which is taken and may be NULL. */
int editor_response_problem(struct editor_request *request, unsigned status,
			    struct catalog_value *extra);

/* Add only the header that names a download. */
int editor_response_attachment(struct editor_request *request, const char *name);

/* Show an error page.  title and text are NODE_WORDS() texts; request->error, unless it is empty,
 * appears as the English detail.  In the API, this and the next functions send problem details. */
int editor_response_error(struct editor_request *request, unsigned status, const char *title,
			  const char *text);

/* Show the error page for a handler's result: -EKEYREJECTED 401 (API), -ENOENT 404, -EPERM 403,
 * -EINVAL and -EBADMSG 400, -E2BIG 413, -ESTALE 409, -EUSERS 429, -ENOSPC 507, -EBUSY 503,
 * -ENOTCONN and -EPIPE 503 (the node is down), otherwise 500.  After a 5xx status, the user can
 * send the form again without retyping it. */
int editor_response_failure(struct editor_request *request, int code);

/* For the server: show that the session has ended or the form token is outdated, and offer to send
 * the form again. */
int editor_response_expired(struct editor_request *request);

/* For the server: show that a body of len bytes (0: unknown) exceeds the route's limit. */
int editor_response_too_large(struct editor_request *request, uint64_t len);

/* Add a header, such as Refresh or Retry-After.  -EINVAL if value has control characters. */
int editor_response_header(struct editor_request *request, const char *name, const char *value);

/* Set a cookie that is HttpOnly and SameSite=Lax, and Secure behind TLS.  value consists of
 * letters, digits and "-_.".  A max_age_s of 0 deletes it, and -1 keeps it until the browser
 * closes. */
int editor_response_cookie(struct editor_request *request, const char *name, const char *value,
			   int64_t max_age_s);

/* Add the data of the partial "rotation-warning", for a page that leads to signing. */
void editor_response_warn_rotation(struct editor_request *request);

/* Add a time in seconds since 1970 (0: none) to a view, as node_view_time() does. */
void editor_response_add_time(struct node_view *view, const char *key, enum node_view_kind kind,
			      int64_t time_s);

#endif
