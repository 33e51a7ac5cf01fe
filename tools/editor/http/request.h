/* tools/editor/http/request.h - one request, as its handler sees it.  Everything is borrowed until
 * the handler returns. */
#ifndef TOOLS_EDITOR_HTTP_REQUEST_H
#define TOOLS_EDITOR_HTTP_REQUEST_H

#include <netinet/in.h>

#include "node/http/encode.h"
#include "node/http/page/page.h"
#include "tools/editor/http/editor.h"
#include "tools/editor/http/fields.h"
#include "tools/editor/http/routes.h"

#define EDITOR_USER_BYTES      256 /* each with the NUL */
#define EDITOR_TOKEN_BYTES     129
#define EDITOR_FILE_NAME_BYTES 256
#define EDITOR_TOKEN_FIELD     "_token"

struct MHD_Connection;

enum editor_right {
	EDITOR_RIGHT_PREVIEW = 1,
	EDITOR_RIGHT_PUBLISH = 2,
	EDITOR_RIGHT_REQUESTS = 4,
};

#define EDITOR_PROGRAM_ID_BYTES   17 /* each with the NUL */
#define EDITOR_PROGRAM_NAME_BYTES 129

/* A program, as its token identifies it (tools/editor/account/programs.h).  All zero: none. */
struct editor_program {
	char id[EDITOR_PROGRAM_ID_BYTES]; /* random hexadecimal digits; not a secret */
	char name[EDITOR_PROGRAM_NAME_BYTES];
	unsigned rights; /* of enum editor_right */
	int64_t expires_s;
};

/* Filled in by tools/editor/account/gate.h. */
struct editor_user {
	char name[EDITOR_USER_BYTES]; /* "": not signed in */
	enum editor_role role;
	bool reads_requests, decides_requests;
	char token[EDITOR_TOKEN_BYTES]; /* the form token; "": every POST is refused */
	struct editor_program program;  /* in the API, it acts for this user */
};

struct editor_upload {
	int fd; /* readable, at offset 0; -1: no file was chosen */
	uint64_t len;
	char name[EDITOR_FILE_NAME_BYTES]; /* from the user, without folders; UTF-8 */
};

struct editor_request {
	struct editor *editor;
	const struct editor_route *route;
	const char *target;                 /* path and query, without editor->prefix */
	char segment[EDITOR_SEGMENT_BYTES]; /* "{name}" of the route; safe as a file name */
	bool is_post;                       /* also for PUT */
	bool is_api, is_dry_run;            /* the second only with EDITOR_TOKEN_PREVIEW */
	struct editor_fields query, form;   /* "lang" in the query selects the language */
	struct editor_upload
		upload; /* in the API, the body for EDITOR_BODY_UPLOAD; it has no name */
	struct catalog_span content; /* in the API, any other body */
	struct editor_user user;
	char peer[INET6_ADDRSTRLEN];        /* the address of the client or its proxy */
	char member[EDITOR_MEMBER_BYTES];   /* can be "" only on routes that need no role */
	bool has_begun;                     /* a kept key has signed or was downloaded */
	bool has_moved;                     /* a tenant's member has left for new_host */
	char new_host[EDITOR_MEMBER_BYTES]; /* "": a node of its own */
	const struct catalog_charter *charter;
	/* The page to render.  page.locale.tag is the language of the interface, page.texts that
	 * of listing texts, and page.words translates. */
	struct node_page page;
	struct node_view *view; /* page.view */
	unsigned status;        /* 200; set another, such as 422 for an invalid form, if needed */
	struct node_error error;
	/* The part of the file to send, which editor_response_file() sets to all of it. */
	struct editor_download_range file_range;
	enum node_http_encode_coding file_coding; /* applied while that part is sent */
	struct editor_download *download;         /* ended with the request; NULL: none */

	/* Private to this folder. */
	struct MHD_Connection *connection;
	struct node_client *client;
	struct editor_charter *held_charter;
	struct node_words words;
	struct node_http_request address; /* the query, for the language menu */
	struct catalog_buffer body;
	struct catalog_buffer headers; /* names and values, each with a NUL */
	struct catalog_buffer cookies; /* of the request: "name=value", each with a NUL */
	const char *chosen_language;   /* by the query; NULL: none */
	const char *type;
	int file_fd; /* sent instead of body, unless its range is empty; -1: none */
	uint64_t file_sent_len;
};

/* The first value of a field of the query, or of the posted form; "" if it is absent.  For repeated
 * and absent fields, use fields.h with request->query or request->form. */
const char *editor_request_query(const struct editor_request *request, const char *name);
const char *editor_request_field(const struct editor_request *request, const char *name);

/* For the API: read a parameter that is true, false or absent, as in the node's API.  Returns 0, or
 * -EINVAL with request->error. */
int editor_request_flag(struct editor_request *request, const char *name, bool *ret_is_set);

/* For the API: check that the query has no parameter twice, and none but these, which are separated
 * by spaces.  Returns as above. */
int editor_request_check_query(struct editor_request *request, const char *names);

/* For the API: decode the segment of the path that the route calls "{name}".  It is untrusted UTF-8
 * that may contain slashes.  Returns as above, also if it needs more than size bytes. */
int editor_request_path(struct editor_request *request, const char *name, char *ret_text,
			size_t size);

/* A header, or a cookie of editor_response_cookie(); NULL if it is absent. */
const char *editor_request_header(const struct editor_request *request, const char *name);
const char *editor_request_cookie(const struct editor_request *request, const char *name);

/* The translation of a text that is marked with NODE_WORDS(). */
const char *editor_request_words(const struct editor_request *request, const char *english);

/* The request's connection to the node, borrowed and opened at first use.  Returns 0, or as
 * editor_connect() with request->error. */
int editor_request_node(struct editor_request *request, struct node_client **ret_client);

/* node_client_call() on that connection.  Takes message; the caller owns *ret_answer. */
int editor_request_ask(struct editor_request *request, struct catalog_value *message,
		       struct catalog_value **ret_answer);

/* For a tenant, set has_moved and new_host.  Returns as editor_connect(). */
int editor_request_check_host(struct editor_request *request);

/* The name under which browsers store a cookie. */
#define EDITOR_COOKIE_BYTES 128
void editor_request_cookie_name(const struct editor_request *request, const char *name,
				char ret_name[EDITOR_COOKIE_BYTES]);

/* For the server: set up a zeroed request, and release it.  target is borrowed.  The page can be
 * rendered even after a failure.  Returns 0, -EBADMSG for an invalid query, -ENOMEM. */
int editor_request_init(struct editor_request *request, struct editor *editor,
			struct MHD_Connection *connection, const char *target);
void editor_request_close(struct editor_request *request);

#endif
