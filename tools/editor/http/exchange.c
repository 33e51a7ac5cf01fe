#include "tools/editor/http/exchange.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include <microhttpd.h>
#include <sodium.h>

#include "node/http/framing.h"
#include "node/http/prefix.h"
#include "node/wipe.h"
#include "tools/editor/http/assets.h"
#include "tools/editor/http/response.h"
#include "tools/editor/http/turn.h"

#define READ_BODY      1 /* a result: there is no response yet */
#define LANGUAGE_AGE_S ((int64_t)365 * 24 * 3600)
#define HEALTH_PATH    "/healthz"

static_assert(EDITOR_FILE_NAME_BYTES == EDITOR_MULTIPART_NAME_BYTES, "is copied");

static int answer_text(struct editor_request *request, unsigned status, const char *text)
{
	request->status = status;
	request->body.len = 0;
	return editor_response_bytes(request, "text/plain; charset=utf-8", NULL,
				     (struct catalog_span){(const uint8_t *)text, strlen(text)});
}

/* Make the result of a check or a handler the response. */
static void conclude(struct editor_exchange *exchange, int r)
{
	struct editor_request *request = &exchange->request;

	exchange->is_answered = true;
	if (r >= 0)
		r = request->page.html.failed;
	if (r < 0 && editor_response_failure(request, r) != 0)
		(void)answer_text(request, 500, "out of memory\n"); /* or an empty body */
}

/* --- checks ------------------------------------------------------------------------------- */

static bool is_loopback_host(const char *host)
{
	static const struct node_socket_address loopback = {.host = "127.0.0.1"};

	return node_http_request_host(host, &loopback);
}

/* This check defeats DNS rebinding. */
static bool has_own_host(const struct editor_request *request)
{
	const char *host = editor_request_header(request, "Host");

	return host != NULL &&
	       (is_loopback_host(host) || node_http_request_is_public(host, request->editor->url));
}

/* Whether url is the first len bytes of origin, or a URL below that if has_path. */
static bool is_at(const char *url, const char *origin, size_t len, bool has_path)
{
	return strncmp(url, origin, len) == 0 && url[len] == (has_path ? '/' : '\0');
}

/* Without TLS, the editor may be opened under any loopback name, or through an SSH tunnel. */
static bool is_own_url(const struct editor_request *request, const char *url, bool has_path)
{
	const char *host = editor_request_header(request, "Host");
	const struct editor *editor = request->editor;

	return is_at(url, editor->url, strlen(editor->url) - strlen(editor->prefix), has_path) ||
	       (!editor->is_secure && is_loopback_host(host) && strncmp(url, "http://", 7) == 0 &&
		is_at(url + 7, host, strlen(host), has_path));
}

static bool has_own_origin(const struct editor_request *request, const char *old_url)
{
	const char *origin = editor_request_header(request, "Origin");
	const char *site = editor_request_header(request, "Sec-Fetch-Site");
	const char *referrer = editor_request_header(request, "Referer");

	/* Public pages send no referrer, so their forms have the origin "null".  They act with no
	 * authority; this only stops other sites from using their visitors' addresses. */
	if (request->editor->is_public && (origin == NULL || strcmp(origin, "null") == 0))
		return site == NULL || strcmp(site, "same-origin") == 0;
	if (origin != NULL)
		return is_own_url(request, origin, false) ||
		       (strncmp(origin, "https://", 8) == 0 &&
			node_http_request_is_public(origin + 8, old_url));
	if (site != NULL)
		return strcmp(site, "same-origin") == 0;
	return referrer != NULL && is_own_url(request, referrer, true);
}

static bool has_token(const struct editor_request *request)
{
	const char *given = editor_request_field(request, EDITOR_TOKEN_FIELD);
	size_t len = strlen(request->user.token);

	return len > 0 && strlen(given) == len &&
	       sodium_memcmp(given, request->user.token, len) == 0;
}

static int refuse_origin(struct editor_request *request)
{
	(void)node_error_set(&request->error, -EPERM,
			     "the request does not come from %s; if this editor has another "
			     "address, start it with --%surl",
			     request->editor->url, request->editor->is_public ? "inbox-" : "");
	return editor_response_error(
		request, 403, NODE_WORDS("The form was refused"),
		NODE_WORDS("It seems to come from another website. Nothing was changed."));
}

static int refuse_method(struct editor_request *request, const struct editor_site *site,
			 const char *path)
{
	static const char *const methods[] = {"GET", "POST", "PUT"};
	const struct editor_route *route;
	char segment[EDITOR_SEGMENT_BYTES], allowed[sizeof "GET, HEAD, POST, PUT"];
	int r, len = 0;

	for (size_t i = 0; i < sizeof methods / sizeof *methods; i++)
		if (editor_routes_find(site->modules, methods[i], path, &route, segment) == 0)
			len += snprintf(allowed + len, sizeof allowed - (size_t)len, "%s%s",
					len > 0 ? ", " : "", i == 0 ? "GET, HEAD" : methods[i]);
	if (request->is_api)
		(void)node_error_set(&request->error, -ENOTSUP, "this route only accepts %s",
				     allowed);
	r = editor_response_header(request, "Allow", allowed);
	return r != 0 ? r
		      : editor_response_error(
				request, 405, NODE_WORDS("This page cannot be opened directly"),
				NODE_WORDS("Go back, reload the page and try again."));
}

/* A tenant always has the pages for its key, its accounts and help. */
static bool needs_admission(const struct editor_site *site, struct editor_request *request)
{
	const char *member = request->editor->hosted, *path = request->route->path;

	return member[0] != '\0' && request->route->role != EDITOR_ROLE_NONE &&
	       !site->permits_tenant(request) && strncmp(path, "/key", 4) != 0 &&
	       strcmp(path, "/account") != 0 && strcmp(path, "/audit") != 0 &&
	       strcmp(path, "/settings") != 0 && strcmp(path, "/help") != 0;
}

static int redirect_to_current_url(struct editor_exchange *exchange)
{
	struct editor_request *request = &exchange->request;
	char url[NODE_CONFIG_URL_BYTES + sizeof exchange->target];
	int r;

	(void)snprintf(url, sizeof url, "%s%s", request->editor->url,
		       exchange->target); /* it fits */
	r = exchange->target[0] == '/' ? editor_response_header(request, "Location", url)
				       : -EBADMSG;
	if (r == 0) /* for the preview of an attached file */
		r = editor_response_header(request, "Access-Control-Allow-Origin", "*");
	return r != 0 ? r : answer_text(request, 307, "the inbox has moved\n");
}

static int refuse_removed_tenant(struct editor_request *request)
{
	if (request->is_api) {
		(void)node_error_set(&request->error, -EPERM,
				     "this member is no longer hosted here");
		return editor_response_problem(request, 410, NULL);
	}
	request->status = 410;
	return editor_response_page(request, "hosting-ended",
				    NODE_WORDS("This member is no longer hosted here"));
}

/* --- the body ----------------------------------------------------------------------------- */

/* The file loses its name before it has any content, so no backup or crash can keep an upload. */
static int create_upload(struct editor_request *request)
{
	struct editor_upload *upload = &request->upload;
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(request->editor->dir, EDITOR_UPLOADS_DIR "/XXXXXX", path, NULL);

	if (r == 0 && ((upload->fd = mkostemp(path, O_CLOEXEC)) < 0 || unlink(path) != 0))
		r = errno == ENOSPC || errno == EDQUOT ? -ENOSPC : -EIO;
	return r;
}

static int write_upload(void *arg, struct catalog_span bytes)
{
	struct editor_request *request = arg;
	struct editor_upload *upload = &request->upload;
	int r = upload->fd < 0 ? create_upload(request) : 0;

	if (r == 0 && upload->len + bytes.len > request->route->body_max)
		return -E2BIG;
	while (r == 0 && bytes.len > 0) {
		ssize_t n = pwrite(upload->fd, bytes.bytes, bytes.len, (off_t)upload->len);

		if (n <= 0)
			return n < 0 ? -errno : -EIO;
		bytes = (struct catalog_span){bytes.bytes + n, bytes.len - (size_t)n};
		upload->len += (size_t)n;
	}
	return r;
}

static int refuse_file(void *arg, struct catalog_span bytes)
{
	(void)bytes;
	return node_error_set(&((struct editor_request *)arg)->error, -EBADMSG,
			      "this form does not accept a file");
}

static bool has_type(const char *content_type, const char *type)
{
	return content_type != NULL && strcspn(content_type, "; ") == strlen(type) &&
	       strncasecmp(content_type, type, strlen(type)) == 0;
}

static bool takes_file(const struct editor_request *request)
{
	return request->route->body_max == EDITOR_BODY_UPLOAD &&
	       request->user.role != EDITOR_ROLE_NONE;
}

static int take_upload_slot(struct editor_exchange *exchange)
{
	struct editor_request *request = &exchange->request;

	if (editor_tenants_begin_upload(exchange->site->tenants, request->editor) != 0)
		return node_error_set(&request->error, -EBUSY,
				      "too many files are being uploaded at once");
	exchange->has_upload_slot = true;
	return 0;
}

static int begin_body(struct editor_exchange *exchange, uint64_t len)
{
	struct editor_request *request = &exchange->request;
	const char *type = editor_request_header(request, "Content-Type");
	size_t text_max = request->route->body_max;

	exchange->is_multipart = has_type(type, "multipart/form-data");
	if (text_max == EDITOR_BODY_UPLOAD)
		text_max = EDITOR_BODY_FORM;
	if (request->user.role == EDITOR_ROLE_NONE && text_max > EDITOR_EXCHANGE_ANONYMOUS_MAX)
		text_max = EDITOR_EXCHANGE_ANONYMOUS_MAX;
	exchange->received_max =
		text_max +
		(exchange->is_multipart && takes_file(request) ? request->route->body_max : 0);
	if (request->user.role < request->route->role &&
	    (exchange->is_multipart || len > exchange->received_max))
		return editor_response_expired(request);
	if (len > exchange->received_max)
		return editor_response_too_large(request, len);
	if (!exchange->is_multipart)
		return !exchange->has_body || has_type(type, "application/x-www-form-urlencoded")
			       ? READ_BODY
			       : node_error_set(&request->error, -EBADMSG,
						"unsupported Content-Type; send a form");
	if (takes_file(request) && take_upload_slot(exchange) != 0)
		return -EBUSY;
	exchange->multipart =
		(struct editor_multipart){.fields = &request->form,
					  .text_max = text_max,
					  .write = takes_file(request) ? write_upload : refuse_file,
					  .arg = request};
	return editor_multipart_init(&exchange->multipart, request->connection) == 0 ? READ_BODY
										     : -EBADMSG;
}

bool editor_exchange_receive(struct editor_exchange *exchange, struct catalog_span bytes)
{
	exchange->received_len += bytes.len;
	if (exchange->received_len > exchange->received_max)
		exchange->body_error = -E2BIG;
	if (exchange->body_error == 0 && exchange->text.len == 0)
		exchange->body_error =
			catalog_buffer_reserve(&exchange->text, NODE_WIPE_RESERVED_BYTES);
	if (exchange->body_error == 0)
		exchange->body_error =
			exchange->is_multipart ? editor_multipart_feed(&exchange->multipart, bytes)
			: exchange->request.upload.fd >= 0
				? write_upload(&exchange->request, bytes)
				: catalog_buffer_append(&exchange->text, bytes.bytes, bytes.len);
	/* libmicrohttpd cannot respond in the middle of a body, so the rest is discarded. */
	return exchange->received_len <=
	       exchange->received_max + (exchange->request.editor->is_public ? EDITOR_BODY_FORM
									     : EDITOR_BODY_UPLOAD);
}

static int finish_body(struct editor_exchange *exchange)
{
	struct editor_request *request = &exchange->request;
	int r = exchange->body_error;

	if (r == 0 && !exchange->is_multipart)
		r = editor_fields_parse(&request->form, catalog_buffer_span(&exchange->text));
	else if (r == 0)
		r = editor_multipart_finish(&exchange->multipart);
	node_wipe_close(&exchange->text);
	if (r == 0 && exchange->multipart.file_name[0] != '\0' && request->upload.fd < 0)
		r = takes_file(request) ? create_upload(request) : -EBADMSG; /* an empty file */
	memcpy(request->upload.name, exchange->multipart.file_name, sizeof request->upload.name);
	return r != 0 ? r : editor_fields_finish(&request->form);
}

/* --- the API ------------------------------------------------------------------------------ */

static int check_right(struct editor_request *request)
{
	unsigned rights = request->user.program.rights;
	enum editor_role role = request->route->role;
	const char *missing = NULL;
	int r = role == EDITOR_TOKEN_PREVIEW
			? editor_request_flag(request, "dry_run", &request->is_dry_run)
			: 0;

	if (r != 0 || role == EDITOR_TOKEN_ANY)
		return r;
	if (role == EDITOR_TOKEN_REQUESTS)
		missing = (rights & EDITOR_RIGHT_REQUESTS) == 0 ? "requests" : NULL;
	else if (request->is_dry_run)
		missing = (rights & (EDITOR_RIGHT_PREVIEW | EDITOR_RIGHT_PUBLISH)) == 0 ? "preview"
											: NULL;
	else
		missing = (rights & EDITOR_RIGHT_PUBLISH) == 0 ? "publish" : NULL;
	return missing == NULL
		       ? 0
		       : node_error_set(&request->error, -EPERM,
					"the token lacks the right \"%s\"; ask an approver for "
					"a token that has it",
					missing);
}

/* Identify the program, and check that it may use the route. */
static int authorise(struct editor_exchange *exchange)
{
	struct editor_request *request = &exchange->request;
	int r;

	request->user = (struct editor_user){0};
	if (request->route->role == EDITOR_ROLE_NONE)
		return 0;
	r = exchange->site->identify(request);
	return r != 0 ? r : check_right(request);
}

static int admit_program(struct editor_exchange *exchange, const char *method, const char *path,
			 uint64_t len)
{
	struct editor_request *request = &exchange->request;
	int r = editor_routes_find(exchange->site->modules, method, path, &request->route,
				   request->segment);

	if (r == -ENOTSUP)
		return refuse_method(request, exchange->site, path);
	if (r != 0)
		return node_error_set(&request->error, r,
				      "no such route; see %s" EDITOR_API "openapi.json",
				      request->editor->url);
	if ((r = authorise(exchange)) != 0)
		return r;
	exchange->received_max = request->route->body_max;
	if (len > exchange->received_max)
		return editor_response_too_large(request, len);
	if (has_type(editor_request_header(request, "Content-Type"), "multipart/form-data")) {
		(void)node_error_set(&request->error, -EBADMSG,
				     "send the content itself as the body, not a form; with curl, "
				     "use --data-binary @FILE or -T FILE");
		return editor_response_problem(request, 415, NULL);
	}
	if (takes_file(request) && (r = take_upload_slot(exchange)) == 0)
		r = create_upload(request);
	return r != 0 ? r : READ_BODY;
}

/* A body can take hours to arrive, and the token may have been revoked meanwhile. */
static int check_program(struct editor_exchange *exchange)
{
	struct editor_request *request = &exchange->request;
	int r = exchange->body_error;

	request->content = catalog_buffer_span(&exchange->text);
	if (r == 0 && request->is_post)
		r = authorise(exchange);
	if (r == 0 && needs_admission(exchange->site, request))
		r = node_error_set(&request->error, -ENOKEY,
				   "this member has not been admitted yet");
	if (r == 0 && request->route->role != EDITOR_ROLE_NONE)
		r = editor_member(request->editor, request->member, &request->error);
	return r;
}

/* --- the request -------------------------------------------------------------------------- */

static int admit(struct editor_exchange *exchange, const struct editor_site *site,
		 const char *method, uint64_t len)
{
	struct editor_request *request = &exchange->request;
	const char *framing_error = node_http_framing_check_coding(
		editor_request_header(request, "Transfer-Encoding"),
		editor_request_header(request, "Content-Length") != NULL);
	char path[sizeof exchange->target];
	int r;

	(void)snprintf(path, sizeof path, "%.*s", (int)strcspn(exchange->target, "?"),
		       exchange->target); /* it fits */
	/* Container probes send an address as Host. */
	if (strcmp(path, HEALTH_PATH) == 0 && strcmp(method, "GET") == 0)
		return answer_text(request, 200, "ok\n");
	if (exchange->old_url[0] == '\0' && !has_own_host(request))
		return answer_text(request, 421,
				   request->editor->is_public
					   ? "unknown host name; start the editor with --inbox-url "
					     "set to the address that browsers use\n"
					   : "unknown host name; start the editor with --url set "
					     "to the address that browsers use\n");
	if (strlen(exchange->target) > EDITOR_EXCHANGE_TARGET_MAX)
		return answer_text(request, 414, "the address is too long\n");
	if (framing_error != NULL)
		return answer_text(request, 400, framing_error);
	if (strcmp(method, "GET") == 0 && editor_assets_find(path) != NULL)
		return editor_assets_send(request, editor_assets_find(path));
	/* The links of a page start with the current prefix, which the old URL does not serve. */
	if (exchange->old_url[0] != '\0' && strcmp(method, "GET") == 0 &&
	    strcmp(node_http_prefix_of(exchange->old_url), site->editor->prefix) != 0)
		return redirect_to_current_url(exchange);
	r = request->chosen_language == NULL
		    ? 0
		    : editor_response_cookie(request, "lang", request->chosen_language,
					     LANGUAGE_AGE_S);
	/* A tenant's drafts remain available without fedcatd, and status links also after its
	 * removal. */
	if (r == 0 && !request->editor->is_public && editor_request_check_host(request) == -EPERM)
		return refuse_removed_tenant(request);
	if (request->is_api)
		return admit_program(exchange, method, path, len);
	if (r == 0)
		r = site->identify(request);
	if (r != 0)
		return r;
	if (request->user.role != EDITOR_ROLE_NONE) /* finish() reports a failure */
		(void)editor_member(request->editor, request->member, NULL);
	r = editor_routes_find(site->modules, method, path, &request->route, request->segment);
	if (r != 0)
		return r == -ENOTSUP ? refuse_method(request, site, path) : r;
	if (request->is_post && !has_own_origin(request, exchange->old_url))
		return refuse_origin(request);
	if (request->user.role < request->route->role) {
		if (request->user.role != EDITOR_ROLE_NONE)
			return -EPERM;
		if (!request->is_post)
			return editor_response_redirect(request, NULL, "/sign-in?next=%s",
							exchange->target);
	}
	if (request->is_post)
		return begin_body(exchange, len);
	return exchange->has_body ? -EBADMSG : READ_BODY;
}

static bool is_route(const void *arg, const char *target)
{
	const struct editor_site *site = arg;
	const struct editor_route *route;
	char path[EDITOR_EXCHANGE_TARGET_MAX + 1], segment[EDITOR_SEGMENT_BYTES];
	char member[EDITOR_MEMBER_BYTES];

	target += editor_tenants_parse(target, member);
	(void)snprintf(path, sizeof path, "%.*s", (int)strcspn(target, "?"), target); /* it fits */
	return editor_assets_find(path) != NULL ||
	       editor_routes_find(site->modules, "GET", path[0] != '\0' ? path : "/", &route,
				  segment) != -ENOENT;
}

/* If the target is a tenant's, remove /hosted/NAME and set *editor.  An unknown name stays in the
 * target, for which the host has no route. */
static int find_tenant(const struct editor_site *site, char *target, struct editor **editor)
{
	char member[EDITOR_MEMBER_BYTES];
	size_t len = site->tenants != NULL ? editor_tenants_parse(target, member) : 0;
	int r = len > 0 ? editor_tenants_find(site->tenants, member, editor) : -ENOENT;

	if (r == 0 && site->editor->is_public)
		*editor = (*editor)->public_side;
	if (r == 0) /* the first "/" remains if the prefix is the whole path */
		memmove(target + (target[len] != '/'), target + len, strlen(target + len) + 1);
	return r == -ENOENT ? 0 : r;
}

/* Remove the prefix from the target, then set up the request.  A target that is too long may have
 * been truncated, and stays as it is so that admit() rejects it. */
static int init_request(struct editor_exchange *exchange, const struct editor_site *site,
			struct MHD_Connection *connection)
{
	const char *removed =
		MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "X-Forwarded-Prefix");
	const char *host = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Host");
	struct editor *editor = site->editor;
	const char *prefix = editor->prefix;
	int found = 0, r;

	if (editor->is_public &&
	    node_http_prefix_find_old(editor->url, editor->host->settings.old_inbox_urls, host,
				      exchange->target, exchange->old_url))
		prefix = node_http_prefix_of(exchange->old_url);
	if (strlen(exchange->target) <= EDITOR_EXCHANGE_TARGET_MAX) {
		node_http_prefix_remove(prefix, removed != NULL, is_route, site, exchange->target);
		found = find_tenant(site, exchange->target, &editor);
	}
	r = editor_request_init(&exchange->request, editor, connection, exchange->target);
	return found != 0 ? found : r;
}

void editor_exchange_begin(struct editor_exchange *exchange, const struct editor_site *site,
			   struct MHD_Connection *connection, const char *method)
{
	struct editor_request *request = &exchange->request;
	int r = init_request(exchange, site, connection);
	const char *length = editor_request_header(request, "Content-Length");
	uint64_t len = length != NULL ? strtoull(length, NULL, 10) : 0;

	exchange->site = site;
	exchange->is_begun = true;
	exchange->has_body = len > 0 || editor_request_header(request, "Transfer-Encoding") != NULL;
	request->is_post =
		strcmp(method, "POST") == 0 || (request->is_api && strcmp(method, "PUT") == 0);
	if (r == 0)
		r = admit(exchange, site, strcmp(method, "HEAD") == 0 ? "GET" : method, len);
	if (r != READ_BODY)
		conclude(exchange, r);
}

/* Pages for visitors take no slot, so that visitors cannot keep users waiting. */
static int call_handler(struct editor_exchange *exchange)
{
	struct editor_tenants *tenants = exchange->site->tenants;
	struct editor_request *request = &exchange->request;
	int r;

	if (request->route->role == EDITOR_ROLE_NONE)
		return request->route->handle(request);
	r = editor_tenants_begin_handler(tenants, request->editor, request->is_api);
	if (r != 0)
		return node_error_set(&request->error, r,
				      "too many requests of hosted members are in progress");
	if (exchange->site->add_menu != NULL && !request->is_api)
		exchange->site->add_menu(request);
	r = request->route->handle(request);
	editor_tenants_end_handler(tenants, request->editor);
	return r;
}

static int handle(struct editor_exchange *exchange)
{
	struct editor_request *request = &exchange->request;
	int r = request->is_post ? finish_body(exchange) : 0;

	/* A body can take hours to arrive, and the account may have been removed meanwhile. */
	if (r == 0 && request->is_post && request->user.role != EDITOR_ROLE_NONE) {
		request->user = (struct editor_user){0};
		r = exchange->site->identify(request);
		if (r != 0)
			return r;
	}
	if (request->user.role < request->route->role)
		return editor_response_expired(request);
	if (r != 0)
		return r == -E2BIG ? editor_response_too_large(request, 0) : r;
	if (request->is_post && !request->editor->is_public && !has_token(request))
		return editor_response_expired(request);
	if (needs_admission(exchange->site, request))
		return editor_response_redirect(request, NULL, "/key");
	if (request->route->role != EDITOR_ROLE_NONE && request->member[0] == '\0')
		r = editor_member(request->editor, request->member, &request->error);
	return r != 0 ? r : call_handler(exchange);
}

static int handle_program(struct editor_exchange *exchange)
{
	enum editor_role role = exchange->request.route->role;
	bool takes_turn = role == EDITOR_TOKEN_PREVIEW || role == EDITOR_TOKEN_PUBLISH;
	struct editor_turn turn;
	int r;

	if (exchange->body_error == -E2BIG)
		return editor_response_too_large(&exchange->request, 0);
	if (takes_turn && editor_turn_begin(&turn, exchange->request.editor) != 0)
		return node_error_set(
			&exchange->request.error, -EBUSY,
			"too many programs are publishing; send the request again later");
	r = check_program(exchange);
	if (r == 0)
		r = call_handler(exchange);
	if (takes_turn)
		editor_turn_end(&turn);
	return r;
}

void editor_exchange_finish(struct editor_exchange *exchange)
{
	conclude(exchange, exchange->request.is_api ? handle_program(exchange) : handle(exchange));
}

void editor_exchange_close(struct editor_exchange *exchange)
{
	if (exchange->is_begun)
		editor_request_close(&exchange->request);
	if (exchange->has_upload_slot)
		editor_tenants_end_upload(exchange->site->tenants, exchange->request.editor);
	editor_multipart_close(&exchange->multipart);
	node_wipe_close(&exchange->text);
}
