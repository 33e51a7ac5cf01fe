#include "tools/editor/http/response.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/ledger/council/motion.h"
#include "node/branding/branding.h"
#include "node/http/page/names.h"
#include "node/http/reply.h"
#include "tools/command/call.h"
#include "tools/editor/http/assets.h"
#include "tools/editor/http/embedded.h"

#define NOTICE_BYTES_MAX 512
#define NOTICE_AGE_S     120
#define NOTICE_BASE64    sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* --- headers ------------------------------------------------------------------------------ */

int editor_response_header(struct editor_request *request, const char *name, const char *value)
{
	for (const char *c = value; *c != '\0'; c++)
		if (iscntrl((unsigned char)*c))
			return -EINVAL;
	return catalog_buffer_print(&request->headers, "%s%c%s%c", name, 0, value, 0);
}

/* Add a header whose value was written through html, and close its buffer. */
static int take_header(struct editor_request *request, const char *name, struct node_html *html)
{
	int r;

	node_html_raw_n(html, "", 1);
	r = html->failed != 0 ? html->failed
			      : editor_response_header(request, name, (char *)html->buffer->bytes);
	catalog_buffer_close(html->buffer);
	return r;
}

int editor_response_cookie(struct editor_request *request, const char *name, const char *value,
			   int64_t max_age_s)
{
	struct catalog_buffer text = {0};
	struct node_html cookie = {.buffer = &text};
	char stored[EDITOR_COOKIE_BYTES];

	editor_request_cookie_name(request, name, stored);
	node_html_print(&cookie, "%s=", stored);
	node_html_segment(&cookie, value);
	node_html_raw(&cookie, "; Path=");
	node_html_raw(&cookie, request->editor->prefix[0] != '\0' ? request->editor->prefix : "/");
	node_html_raw(&cookie, "; HttpOnly; SameSite=Lax");
	if (request->editor->is_secure)
		node_html_raw(&cookie, "; Secure");
	if (max_age_s >= 0)
		node_html_print(&cookie, "; Max-Age=%" PRId64, max_age_s);
	return take_header(request, "Set-Cookie", &cookie);
}

/* --- notices ------------------------------------------------------------------------------ */

/* A cookie carries the English text.  It is authenticated, so that no other site on the same host
 * can put text on a page. */
struct notice {
	unsigned char tag[crypto_auth_BYTES];
	char text[NOTICE_BYTES_MAX + 1];
};

static int set_notice(struct editor_request *request, const char *english)
{
	struct notice notice;
	char cookie[sodium_base64_ENCODED_LEN(sizeof notice, NOTICE_BASE64)];
	size_t len = strnlen(english, NOTICE_BYTES_MAX);

	memcpy(notice.text, english, len);
	(void)crypto_auth(notice.tag, (const unsigned char *)english, len,
			  request->editor->notice_key); /* cannot fail */
	return editor_response_cookie(request, "notice",
				      sodium_bin2base64(cookie, sizeof cookie,
							(const unsigned char *)&notice,
							sizeof notice.tag + len, NOTICE_BASE64),
				      NOTICE_AGE_S);
}

static int add_notice(struct editor_request *request, struct node_view *frame)
{
	const char *cookie = editor_request_cookie(request, "notice");
	struct notice notice = {0};
	size_t len;

	if (cookie == NULL)
		return 0;
	if (sodium_base642bin((unsigned char *)&notice, sizeof notice - 1, cookie, strlen(cookie),
			      NULL, &len, NULL, NOTICE_BASE64) == 0 &&
	    len > sizeof notice.tag &&
	    crypto_auth_verify(notice.tag, (const unsigned char *)notice.text,
			       len - sizeof notice.tag, request->editor->notice_key) == 0)
		node_page_label(&request->page, frame, "notice", notice.text);
	return editor_response_cookie(request, "notice", "", 0);
}

/* --- pages and redirects ------------------------------------------------------------------ */

void editor_response_warn_rotation(struct editor_request *request)
{
	struct catalog_value *answer = NULL;
	struct node_client *client;

	if (editor_request_node(request, &client) == 0) /* else there is no warning */
		(void)node_client_call(client, tools_call_request("rotation"), &answer, NULL);
	node_view_flag(request->view, "rotation_pending",
		       catalog_value_get_bool(answer, "pending"));
	node_view_flag(request->view, "suspension_pending",
		       catalog_value_get_bool(answer, "suspending"));
	catalog_value_free(answer);
}

static bool has_council_seat(const struct editor_request *request,
			     const struct catalog_member *member)
{
	return request->editor->hosted[0] == '\0' && member != NULL &&
	       catalog_motion_is_voter(request->charter, member);
}

/* The operator is the node's own member, also in a tenant's editor. */
static void add_operator(struct editor_request *request, struct node_view *frame)
{
	const struct editor *editor = request->editor;
	char host[EDITOR_MEMBER_BYTES] = "";

	if (editor->hosted[0] != '\0') /* or the page has no name */
		(void)editor_member(editor->host, host, &(struct node_error){0});
	node_page_member(&request->page, frame, "operator",
			 editor->hosted[0] != '\0' ? host : request->member);
	node_view_text(frame, "contact", editor->branding != NULL ? editor->branding->contact : "");
}

int editor_response_page(struct editor_request *request, const char *template, const char *title)
{
	struct node_view *frame = node_view_map(request->view, "editor");
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, request->member);
	struct node_page *page = &request->page;
	int r = request->editor->is_public ? 0 : add_notice(request, frame);

	node_view_text(frame, "user", request->user.name);
	node_view_text(frame, "token", request->user.token);
	node_view_flag(frame, "approver", request->user.role == EDITOR_ROLE_APPROVER);
	node_view_flag(frame, "reads_requests", request->user.reads_requests);
	node_view_flag(frame, "two_people", request->editor->settings.needs_two_people);
	node_view_flag(frame, "hosted", request->editor->hosted[0] != '\0');
	node_view_flag(frame, "stores_files",
		       request->editor->settings.files_quota > 0 &&
			       request->editor->public_side != NULL);
	node_view_flag(frame, "inbox", request->editor->public_side != NULL);
	node_view_flag(frame, "moved", request->has_moved);
	node_page_member(page, frame, "new_host", request->new_host);
	node_view_flag(frame, "council", has_council_seat(request, member));
	node_view_flag(frame, "barred",
		       member != NULL && member->standing != CATALOG_STANDING_MEMBER);
	node_view_flag(frame, "suspended",
		       member != NULL && member->standing == CATALOG_STANDING_SUSPENDED &&
			       !catalog_membership_is_former(request->charter, member));
	node_view_flag(frame, "former", catalog_membership_is_former(request->charter, member));
	node_view_flag(frame, "posted", request->is_post);
	node_view_flag(frame, "invalid", request->status == 422);
	node_page_member(page, frame, "member", request->member);
	if (request->member[0] != '\0')
		node_names_add_member(page, frame, "monogram", request->member);
	add_operator(request, frame);
	node_page_add_frame(page, editor_request_words(request, title));
	node_template_render(page, editor_template_table, template, request->view);
	if (page->html.failed == -ENOENT)
		return node_error_set(&request->error, -EIO, "template %s is missing", template);
	return r != 0 ? r : page->html.failed;
}

/* Browsers read "//host", "/\host" and "/<tab>/host" as another server. */
static bool is_local(const char *target)
{
	for (const char *c = target; *c != '\0'; c++)
		if ((unsigned char)*c <= ' ' || (unsigned char)*c > '~' || *c == '\\')
			return false;
	return target[0] == '/' && target[1] != '/';
}

int editor_response_return(struct editor_request *request, const char *notice, const char *target)
{
	struct catalog_buffer text = {0};
	struct node_html location = {.buffer = &text};
	int r;

	node_html_raw(&location, request->editor->prefix);
	node_html_raw(&location, is_local(target) ? target : "/");
	r = take_header(request, "Location", &location);
	request->status = 303;
	return r == 0 && notice != NULL ? set_notice(request, notice) : r;
}

int editor_response_redirect(struct editor_request *request, const char *notice, const char *format,
			     ...)
{
	struct catalog_buffer text = {0};
	struct node_html target = {.buffer = &text};
	va_list arguments;
	int r;

	va_start(arguments, format);
	for (const char *at; (at = strchr(format, '%')) != NULL; format = at + 2) {
		assert(at[1] == 's');
		node_html_raw_n(&target, format, (size_t)(at - format));
		node_html_segment(&target, va_arg(arguments, const char *));
	}
	va_end(arguments);
	node_html_raw_n(&target, format, strlen(format) + 1);
	r = target.failed != 0 ? target.failed
			       : editor_response_return(request, notice, (char *)text.bytes);
	catalog_buffer_close(&text);
	return r;
}

/* --- files -------------------------------------------------------------------------------- */

/* RFC 6266: the name in ASCII, then in UTF-8. */
#define PLAIN_NAME_BYTES 160 /* leaves room for the end of a name */

int editor_response_attachment(struct editor_request *request, const char *name)
{
	struct catalog_buffer text = {0};
	struct node_html value = {.buffer = &text};

	if (name == NULL)
		return 0;
	node_html_raw(&value, "attachment; filename=\"");
	for (const char *c = name; *c != '\0'; c++) {
		const char *shown =
			isalnum((unsigned char)*c) || strchr(".- ()", *c) != NULL ? c : "_";
		char hex[3];

		/* Different names must not collide in a client that reads only this one. */
		(void)snprintf(hex, sizeof hex, "%02x", (unsigned char)*c);
		if ((unsigned char)*c < 0x80)
			node_html_raw_n(&value, shown, 1);
		else if (text.len < PLAIN_NAME_BYTES)
			node_html_raw(&value, hex);
	}
	node_html_raw(&value, "\"; filename*=UTF-8''");
	node_html_segment(&value, name);
	return take_header(request, "Content-Disposition", &value);
}

int editor_response_form(struct editor_request *request, const char *template, const char *title)
{
	char policy[NODE_PAGE_POLICY_BYTES];
	int r;

	request->page.style = &editor_assets_form_style;
	request->page.script = &editor_assets_form_script;
	node_page_policy_for(request->page.script, policy);
	r = editor_response_header(request, "Content-Security-Policy", policy);
	return r != 0 ? r : editor_response_page(request, template, title);
}

int editor_response_bytes(struct editor_request *request, const char *type, const char *name,
			  struct catalog_span bytes)
{
	int r = catalog_buffer_append(&request->body, bytes.bytes, bytes.len);

	request->type = type;
	return r != 0 ? r : editor_response_attachment(request, name);
}

int editor_response_file(struct editor_request *request, const char *type, const char *name, int fd)
{
	struct stat file;

	assert(request->file_fd < 0);
	request->type = type;
	request->file_fd = fd;
	if (fstat(fd, &file) != 0)
		return -errno;
	request->file_range = (struct editor_download_range){0, (uint64_t)file.st_size};
	return editor_response_attachment(request, name);
}

/* --- errors ------------------------------------------------------------------------------- */

static void remove_header(struct catalog_buffer *headers, const char *name)
{
	for (size_t at = 0; at < headers->len;) {
		char *header = (char *)headers->bytes + at;
		size_t len = strlen(header) + 1;

		len += strlen(header + len) + 1;
		if (strcmp(header, name) == 0) {
			headers->len -= len;
			memmove(header, header + len, headers->len - at);
		} else {
			at += len;
		}
	}
}

/* Discard the response that a handler has begun. */
static void begin_error(struct editor_request *request, unsigned status)
{
	if (request->file_fd >= 0)
		(void)close(request->file_fd); /* only read */
	request->file_fd = -1;
	request->status = status;
	request->type = "text/html; charset=utf-8";
	request->body.len = 0;
	remove_header(&request->headers, "Location");
	remove_header(&request->headers, "Content-Disposition");
	request->page.html.failed = 0;
	request->view = request->page.view = node_view_root(&request->page.arena);
	node_view_text(request->view, "detail", request->error.text);
}

/* Make a reply of the node's API the response, and close it.  r is the result of making it. */
static int take_reply(struct editor_request *request, struct node_http_reply *reply, int r)
{
	if (r == 0)
		r = editor_response_bytes(request, reply->type, NULL,
					  catalog_buffer_span(&reply->body));
	node_http_reply_close(reply);
	return r;
}

int editor_response_json(struct editor_request *request, unsigned status,
			 struct catalog_value *value)
{
	struct node_http_reply reply = {0};

	request->status = status;
	return take_reply(request, &reply, node_http_reply_json(&reply, value));
}

int editor_response_problem(struct editor_request *request, unsigned status,
			    struct catalog_value *extra)
{
	struct node_http_reply reply = {0};
	int r;

	begin_error(request, status);
	r = node_http_reply_problem(&reply, status, request->error.text, extra);
	if (r == 0 && status == 401)
		r = editor_response_header(request, "WWW-Authenticate", "Bearer");
	if (r == 0 && (status == 429 || status == 503))
		r = editor_response_header(request, "Retry-After", "60");
	return take_reply(request, &reply, r);
}

static int finish_error(struct editor_request *request, const char *title, const char *text)
{
	if (request->is_api) {
		if (request->error.text[0] == '\0')
			(void)node_error_set(&request->error, -EINVAL, "%s. %s", title, text);
		return editor_response_problem(request, request->status, NULL);
	}
	node_page_label(&request->page, request->view, "title", title);
	node_page_label(&request->page, request->view, "text", text);
	return editor_response_page(
		request, request->editor->is_public ? "inbox-error" : "editor-error", title);
}

/* Such a form can repeat the password, or hold the old one, under other names. */
static bool has_password(const struct editor_request *request)
{
	return editor_fields_at(&request->form, "password", 0) != NULL;
}

/* Put the posted fields into a new form, so that nothing has to be typed again.  The server reads a
 * form only after it has checked the Origin, so another site cannot supply these fields. */
static void offer_again(struct editor_request *request)
{
	struct node_view *again, *fields;

	if (request->form.items == NULL || request->upload.fd >= 0 || has_password(request))
		return;
	again = node_view_map(request->view, "again");
	node_view_text(again, "action", request->target);
	fields = node_view_list(again, "fields");
	for (size_t i = 0; i < request->form.count; i++) {
		const struct editor_field *field = &request->form.items[i];
		struct node_view *view;

		if (strcmp(field->name, EDITOR_TOKEN_FIELD) == 0 ||
		    strstr(field->name, "password") != NULL)
			continue;
		view = node_view_map(fields, NULL);
		node_view_text(view, "name", field->name);
		node_view_text(view, "value", field->value);
	}
}

int editor_response_error(struct editor_request *request, unsigned status, const char *title,
			  const char *text)
{
	begin_error(request, status);
	if (status >= 500)
		offer_again(request);
	return finish_error(request, title, text);
}

int editor_response_expired(struct editor_request *request)
{
	bool needs_sign_in = request->user.role < request->route->role;

	begin_error(request, 403);
	offer_again(request);
	node_view_flag(request->view, "sign_in", needs_sign_in);
	if (needs_sign_in)
		return finish_error(request, NODE_WORDS("Your session has ended"),
				    NODE_WORDS("Sign in again in a new tab, then return to this "
					       "tab to continue."));
	return finish_error(request, NODE_WORDS("The form has not been sent yet"),
			    has_password(request)
				    ? NODE_WORDS("Go back, reload the page and try again.")
				    : NODE_WORDS("It was opened in an earlier session. Send it "
						 "again to continue."));
}

int editor_response_too_large(struct editor_request *request, uint64_t len)
{
	bool is_upload = request->route->body_max == EDITOR_BODY_UPLOAD;
	bool is_list = strcmp(request->route->path, "/upload") == 0;
	struct node_view *sizes;

	if (request->is_api) {
		(void)node_error_set(&request->error, -E2BIG,
				     "the body is larger than %zu bytes; send less data at once",
				     request->route->body_max);
		return editor_response_problem(request, 413, NULL);
	}
	begin_error(request, 413);
	sizes = node_view_map(request->view, "sizes");
	node_view_bytes(sizes, "size", len <= INT64_MAX ? (int64_t)len : 0);
	node_view_bytes(sizes, "limit", (int64_t)request->route->body_max);
	node_view_flag(request->view, "upload", is_list);
	if (is_upload && !is_list)
		return finish_error(request, NODE_WORDS("The file is too large"),
				    strcmp(strrchr(request->route->path, '/'), "/file") == 0
					    ? NODE_WORDS("Put the file on another website, and add "
							 "a link to it in the dataset's form.")
					    : NODE_WORDS("Go back and select a smaller file."));
	if (is_upload)
		return finish_error(request, NODE_WORDS("The file is too large"),
				    NODE_WORDS("Upload a list of your datasets, not the data "
					       "itself. If the list is this large, split it into "
					       "several files."));
	return finish_error(request, NODE_WORDS("The form is too large"),
			    NODE_WORDS("Go back to the form and shorten the longest texts."));
}

static const struct failure {
	int codes[5];
	unsigned status;
	const char *title, *text;
} failures[] = {
	{{ENOENT},
	 404,
	 NODE_WORDS("Page not found"),
	 NODE_WORDS("Check the address. The draft or dataset may have been removed.")},
	{{EPERM},
	 403,
	 NODE_WORDS("You do not have permission"),
	 NODE_WORDS("Ask an approver or the operator for help.")},
	{{EINVAL, EBADMSG, ECONNABORTED},
	 400,
	 NODE_WORDS("The request is not valid"),
	 NODE_WORDS("Go back, reload the page and try again.")},
	{{E2BIG},
	 413,
	 NODE_WORDS("A limit was exceeded"),
	 NODE_WORDS("Go back and try again with less data.")},
	{{ESTALE},
	 409,
	 NODE_WORDS("This page is out of date"),
	 NODE_WORDS("Go back, reload the page and try again.")},
	{{ENOSPC, EDQUOT, EFBIG},
	 507,
	 NODE_WORDS("The server's disk is full"),
	 NODE_WORDS("Saved drafts are safe. Tell the operator, then try again.")},
	/* The limits of tools/editor/draft/drafts.h.  The error's subject is their value. */
	{{ETOOMANYREFS},
	 507,
	 NODE_WORDS("Too many open drafts"),
	 NODE_WORDS("Publish or discard some drafts, then try again.")},
	{{EXFULL},
	 507,
	 NODE_WORDS("Your drafts have used up their space"),
	 NODE_WORDS("Publish or discard some drafts, then try again.")},
	{{EUSERS}, 429, NODE_WORDS("Too many requests"), NODE_WORDS("Try again in a minute.")},
	{{EBUSY},
	 503,
	 NODE_WORDS("The catalogue is busy"),
	 NODE_WORDS("Saved drafts are safe. Try again in a minute.")},
	{{ENOTCONN, EPIPE, ESHUTDOWN, ETIMEDOUT, ECONNREFUSED},
	 503,
	 NODE_WORDS("The catalogue is not available"),
	 NODE_WORDS("It may be restarting. Saved drafts are safe. Try again in a minute, and tell "
		    "the operator if the problem continues.")},
	{{ENOKEY},
	 503,
	 NODE_WORDS("Waiting for admission"),
	 NODE_WORDS("This page shows when you are admitted. You can bookmark it and come back "
		    "later.")},
	{{EREMOTE},
	 503,
	 NODE_WORDS("This server cannot publish"),
	 NODE_WORDS("It only keeps a copy of the catalogue. Ask the operator for the address "
		    "of your institution's editor.")},
	{{0},
	 500,
	 NODE_WORDS("Something went wrong"),
	 NODE_WORDS("Saved drafts are safe. Tell the operator, then try again.")},
};

static const struct failure *find_failure(int code)
{
	const struct failure *failure = failures;

	for (; failure->codes[0] != 0; failure++)
		for (size_t i = 0; i < sizeof failure->codes / sizeof *failure->codes; i++)
			if (failure->codes[i] == -code)
				return failure;
	return failure;
}

static int explain_drafts_limit(struct editor_request *request, const struct failure *failure)
{
	int64_t limit = strtoll(request->error.subject, NULL, 10);
	struct node_view *sizes;

	begin_error(request, failure->status);
	offer_again(request);
	node_view_flag(request->view, "drafts_limit", true);
	sizes = node_view_map(request->view, "sizes");
	if (failure->codes[0] == EXFULL)
		node_view_bytes(sizes, "limit", limit);
	else
		node_view_number(sizes, "limit", limit);
	return finish_error(request, failure->title, failure->text);
}

int editor_response_failure(struct editor_request *request, int code)
{
	const struct failure *failure = find_failure(code);
	const char *text = failure->text;

	if (code == -EKEYREJECTED && request->is_api && request->user.role == EDITOR_ROLE_NONE)
		return editor_response_problem(request, 401, NULL);
	if (code == -ETOOMANYREFS || code == -EXFULL)
		return explain_drafts_limit(request, failure);
	if (failure->status >= 500) {
		if (request->error.text[0] == '\0')
			(void)node_error_set(&request->error, code, "%s", node_error_words(code));
		/* The route's template is logged, because a path can contain a secret. */
		node_log_line(request->editor->log, NODE_LOG_WARNING, "%s: %s",
			      request->route != NULL ? request->route->path : "request",
			      request->error.text);
		if (request->user.role == EDITOR_ROLE_NONE)
			request->error.text[0] = '\0';
	}
	if (request->editor->is_public && failure->status >= 500)
		text = NODE_WORDS(
			"Try again later. If the problem continues, contact the publisher.");
	else if (request->editor->is_public && failure->status == 404)
		text = NODE_WORDS("To request access or report a problem, use the link on the "
				  "dataset's page in the catalogue.");
	return editor_response_error(request, failure->status, failure->title, text);
}

void editor_response_add_time(struct node_view *view, const char *key, enum node_view_kind kind,
			      int64_t time_s)
{
	char date[CATALOG_DATE_BYTES_MAX + 1] = "";

	if (time_s > 0)
		catalog_date_from_seconds(time_s, date);
	node_view_time(view, key, kind, date);
}
