#include "tools/editor/http/request.h"

#include <assert.h>
#include <errno.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include <microhttpd.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "node/http/percent.h"
#include "node/wipe.h"
#include "tools/editor/http/assets.h"
#include "tools/editor/http/embedded.h"

const char *editor_request_query(const struct editor_request *request, const char *name)
{
	return editor_fields_text(&request->query, name);
}

const char *editor_request_field(const struct editor_request *request, const char *name)
{
	return editor_fields_text(&request->form, name);
}

int editor_request_flag(struct editor_request *request, const char *name, bool *ret_is_set)
{
	const char *text = editor_fields_at(&request->query, name, 0);

	*ret_is_set = text != NULL && catalog_one_of_words(text, "true yes 1");
	return text == NULL || *ret_is_set || catalog_one_of_words(text, "false no 0")
		       ? 0
		       : node_error_set(&request->error, -EINVAL, "%s must be true or false", name);
}

int editor_request_check_query(struct editor_request *request, const char *names)
{
	for (size_t i = 0; i < request->query.count; i++) {
		const char *name = request->query.items[i].name;

		if (!catalog_one_of_words(name, names))
			return node_error_set(&request->error, -EINVAL,
					      "unknown parameter \"%.60s\"; this route takes %s",
					      name, names[0] != '\0' ? names : "none");
		if (editor_fields_at(&request->query, name, 1) != NULL)
			return node_error_set(&request->error, -EINVAL,
					      "the parameter %s is given twice", name);
	}
	return 0;
}

int editor_request_path(struct editor_request *request, const char *name, char *ret_text,
			size_t size)
{
	const char *template = request->route->path, *path = request->target;
	size_t name_len = strlen(name), len;
	char *text;
	int r;

	while (*template != '{' || strncmp(template + 1, name, name_len) != 0 ||
	       template[name_len + 1] != '}') {
		assert(strchr(template, '/') != NULL);
		template = strchr(template, '/') + 1;
		path = strchr(path, '/') + 1;
	}
	len = strcspn(path, "/?");
	if ((text = malloc(len + 1)) == NULL)
		return -ENOMEM;
	if (node_http_percent_decode(path, len, 0, text) != 0)
		r = node_error_set(&request->error, -EINVAL,
				   "the %s in the path is not percent-encoded UTF-8", name);
	else if ((size_t)snprintf(ret_text, size, "%s", text) >= size)
		r = node_error_set(&request->error, -EINVAL,
				   "the %s in the path is longer than %zu bytes", name, size - 1);
	else
		r = 0;
	free(text);
	return r;
}

const char *editor_request_header(const struct editor_request *request, const char *name)
{
	return MHD_lookup_connection_value(request->connection, MHD_HEADER_KIND, name);
}

/* Browsers share cookies between the ports of a host, so the name includes the port.  "__Host-"
 * prevents other subdomains from setting the cookie, but browsers accept it only with Path=/.  A
 * tenant also receives the cookies of its host, so its own names end with its member. */
void editor_request_cookie_name(const struct editor_request *request, const char *name,
				char ret_name[EDITOR_COOKIE_BYTES])
{
	const struct editor *editor = request->editor;
	const char *port = strrchr(editor->url, ':') + 1;
	const char *scope = editor->prefix[0] == '\0' ? "__Host-" : "__Secure-";
	int digits = (int)strspn(port, "0123456789");
	bool has_port = digits > 0 && strcmp(port + digits, editor->prefix) == 0;

	(void)snprintf(ret_name, EDITOR_COOKIE_BYTES, "%sfedcat-%.30s%s%.*s%s%s",
		       editor->is_secure ? scope : "", name, has_port ? "-" : "",
		       has_port ? digits : 0, port, editor->hosted[0] != '\0' ? "." : "",
		       editor->hosted); /* it fits */
}

/* Browsers also send the cookies of the parent domain, with any text but a semicolon.
 * libmicrohttpd stops at the first one that it finds invalid, so the headers are split here. */
static enum MHD_Result add_cookies(void *arg, enum MHD_ValueKind kind, const char *name,
				   const char *text)
{
	(void)kind;
	if (text == NULL || strcasecmp(name, MHD_HTTP_HEADER_COOKIE) != 0)
		return MHD_YES;
	/* After a failure, the other cookies count as absent. */
	return editor_fields_add_cookies(arg, text) == 0 ? MHD_YES : MHD_NO;
}

const char *editor_request_cookie(const struct editor_request *request, const char *name)
{
	char stored[EDITOR_COOKIE_BYTES];

	editor_request_cookie_name(request, name, stored);
	return editor_fields_cookie(&request->cookies, stored);
}

const char *editor_request_words(const struct editor_request *request, const char *english)
{
	return node_words_text(request->page.words, english);
}

int editor_request_node(struct editor_request *request, struct node_client **ret_client)
{
	int r = request->client != NULL
			? 0
			: editor_connect(request->editor, &request->client, &request->error);

	*ret_client = request->client;
	return r;
}

int editor_request_ask(struct editor_request *request, struct catalog_value *message,
		       struct catalog_value **ret_answer)
{
	struct node_client *client;
	int r = editor_request_node(request, &client);

	if (r == 0)
		return node_client_call(client, message, ret_answer, &request->error);
	catalog_value_free(message);
	return r;
}

/* Add the flags "browser_key" and, before the admission, "chooses_key" for all templates. */
static void add_key_flags(struct editor_request *request, const struct catalog_value *answer)
{
	const struct catalog_value *custody = catalog_value_get(answer, "custody");
	bool is_member = catalog_value_get_bool(answer, "admitted");

	request->has_begun = catalog_value_get_bool(custody, "is_current") ||
			     catalog_value_get_count(custody, "downloaded") > 0;
	node_view_flag(request->view, "browser_key",
		       is_member ? !catalog_value_get_bool(custody, "kept")
				 : catalog_value_count(catalog_value_get(custody, "waiting")) == 0);
	node_view_flag(request->view, "chooses_key",
		       !is_member && catalog_value_get_bool(custody, "offered"));
}

int editor_request_check_host(struct editor_request *request)
{
	struct catalog_value *message, *answer = NULL;
	struct node_client *client = NULL;
	struct node_error error;
	int r;

	if (request->editor->hosted[0] == '\0')
		return 0;
	r = editor_connect(request->editor->host, &client, &error);
	if (r != 0)
		return r;
	message = catalog_map_of("op", catalog_value_new_string("act-as"));
	catalog_map_text(&message, "member", request->editor->hosted);
	r = node_client_call(client, message, &answer, &error);
	add_key_flags(request, answer);
	request->has_moved = catalog_value_get(answer, "moved_to") != NULL;
	(void)snprintf(request->new_host, sizeof request->new_host, "%s",
		       catalog_value_get_text(answer, "moved_to")); /* a name fits */
	catalog_value_free(answer);
	node_client_close(client);
	return r;
}

/* --- setting up --------------------------------------------------------------------------- */

static bool is_language(const char *tag)
{
	char known[NODE_WORDS_TAG_BYTES];

	if (tag == NULL)
		return false;
	(void)node_words_choose(tag, NULL, known); /* "en" if it is not known */
	return strcmp(known, tag) == 0;
}

/* The user's languages, as an Accept-Language header. */
static const char *choose_language(struct editor_request *request)
{
	const char *tag = editor_request_query(request, "lang");

	if (request->is_api)
		return "en";
	if (request->editor->is_public) /* open_page() passes "lang" on */
		return editor_request_header(request, "Accept-Language");
	if (is_language(tag)) {
		request->chosen_language = tag;
		return tag;
	}
	tag = editor_request_cookie(request, "lang");
	return is_language(tag) ? tag : editor_request_header(request, "Accept-Language");
}

static void open_page(struct editor_request *request)
{
	struct node_http_request *address = &request->address;
	struct node_page *page = &request->page;

	/* In the editor, a cookie keeps the language, so that links need no "lang". */
	for (size_t i = 0; i < request->query.count && i < NODE_HTTP_REQUEST_PARAMETERS_MAX; i++)
		if (request->editor->is_public || strcmp(request->query.items[i].name, "lang") != 0)
			address->parameters[address->parameter_count++] =
				(struct node_http_request_parameter){request->query.items[i].name,
								     request->query.items[i].value};
	node_page_open(page,
		       &(struct node_page_reader){.charter = request->charter,
						  .request = address,
						  .target = request->target,
						  .prefix = request->editor->prefix,
						  .accept_language = choose_language(request),
						  .locales = request->editor->locales,
						  .branding = request->editor->branding},
		       &request->body);
	page->style = &editor_assets_style;
	page->script = &editor_assets_script;
	page->accent = "";
	request->view = page->view;
	for (size_t i = 0; i < editor_words_count; i++)
		if (strcmp(editor_words_table[i].tag, page->words->tag) == 0) {
			request->words = editor_words_table[i];
			request->words.fallback = page->words;
			page->words = &request->words;
			break;
		}
}

static void find_peer(struct editor_request *request)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(request->connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);

	if (info == NULL ||
	    getnameinfo(info->client_addr,
			info->client_addr->sa_family == AF_INET ? sizeof(struct sockaddr_in)
								: sizeof(struct sockaddr_in6),
			request->peer, sizeof request->peer, NULL, 0, NI_NUMERICHOST) != 0)
		request->peer[0] = '\0';
}

int editor_request_init(struct editor_request *request, struct editor *editor,
			struct MHD_Connection *connection, const char *target)
{
	const char *query = strchr(target, '?');
	int r = 0;

	request->editor = editor;
	memcpy(request->member, editor->hosted, sizeof request->member);
	request->connection = connection;
	(void)MHD_get_connection_values(connection, MHD_HEADER_KIND, add_cookies,
					&request->cookies); /* returns a count */
	request->target = target;
	request->is_api =
		!editor->is_public && strncmp(target, EDITOR_API, strlen(EDITOR_API)) == 0;
	request->status = MHD_HTTP_OK;
	request->type = "text/html; charset=utf-8";
	request->file_fd = request->upload.fd = -1;
	request->held_charter = editor_take_charter(editor);
	request->charter = request->held_charter->charter;
	find_peer(request);
	if (query != NULL)
		r = editor_fields_parse(
			&request->query,
			(struct catalog_span){(const uint8_t *)query + 1, strlen(query + 1)});
	if (editor_fields_finish(&request->query) != 0)
		r = -ENOMEM;
	open_page(request);
	return r;
}

void editor_request_close(struct editor_request *request)
{
	/* Failures here cannot change the response. */
	if (request->upload.fd >= 0)
		(void)close(request->upload.fd);
	if (request->file_fd >= 0)
		(void)close(request->file_fd);
	editor_download_end(request->download, request->file_sent_len);
	(void)node_page_close(&request->page);
	node_client_close(request->client);
	editor_return_charter(request->editor, request->held_charter);
	editor_fields_close(&request->query);
	editor_fields_close(&request->form);
	node_wipe_close(&request->body);
	node_wipe_close(&request->cookies);
	catalog_buffer_close(&request->headers);
}
