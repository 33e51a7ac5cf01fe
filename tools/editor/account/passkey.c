#include "tools/editor/account/passkey.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/utf8.h"
#include "node/clock.h"
#include "tools/editor/account/session.h"
#include "tools/editor/account/webauthn.h"
#include "tools/editor/http/response.h"

#define FAILED NODE_WORDS("The passkey could not be verified. Try again.")

struct site {
	char origin[NODE_CONFIG_URL_BYTES + 16], host[NODE_CONFIG_URL_BYTES];
	bool is_usable; /* browsers allow passkeys here */
	bool has_alias; /* they do not, but they do at origin */
};

/* Browsers offer passkeys only for a host name, and only over HTTPS or on localhost.  Without TLS,
 * the Host header has the port, which differs from the editor's behind an SSH tunnel. */
static void find_site(const struct editor_request *request, struct site *ret_site)
{
	bool is_secure = request->editor->is_secure;
	const char *host = is_secure ? request->editor->url + strlen("https://")
				     : editor_request_header(request, "Host");
	size_t len = host[0] == '[' ? strcspn(host, "]") + (strchr(host, ']') != NULL)
				    : strcspn(host, ":/");
	char *name = ret_site->host;
	struct in_addr ip;

	snprintf(name, sizeof ret_site->host, "%.*s", (int)len, host);
	ret_site->has_alias =
		!is_secure && (strcmp(name, "127.0.0.1") == 0 || strcmp(name, "[::1]") == 0);
	ret_site->is_usable = is_secure ? name[0] != '[' && inet_pton(AF_INET, name, &ip) != 1
					: strcmp(name, "localhost") == 0;
	snprintf(ret_site->origin, sizeof ret_site->origin, "%s://%s%.*s",
		 is_secure ? "https" : "http", ret_site->has_alias ? "localhost" : name,
		 (int)strcspn(host + len, "/"), host + len);
}

void editor_passkey_add_view(struct editor_request *request, const struct editor_account *account)
{
	struct node_view *view = node_view_map(request->view, "passkey"), *known;
	struct site site;

	find_site(request, &site);
	node_view_flag(view, "usable", site.is_usable);
	node_view_text(view, "party", site.host);
	if (site.has_alias)
		node_view_print(view, "alias", "%s%s%s", site.origin, request->editor->prefix,
				request->is_post && account == NULL ? "/sign-in" : request->target);
	if (account == NULL)
		return;
	node_view_text(view, "handle", account->handle);
	/* Browsers list all passkeys of a host name together. */
	if (request->editor->hosted[0] != '\0')
		node_view_print(view, "user", "%s (%s)", account->name, request->editor->hosted);
	else
		node_view_text(view, "user", account->name);
	known = node_view_list(view, "known");
	for (size_t i = 0; i < account->passkey_count; i++)
		node_view_text(known, NULL, account->passkeys[i].id);
}

int editor_passkey_challenge(struct editor_request *request)
{
	char text[EDITOR_WEBAUTHN_CHALLENGE_BYTES];

	editor_challenge_issue(&editor_session_state(request)->challenges, request->user.token,
			       node_clock_ms(), text);
	return editor_response_bytes(request, "text/plain; charset=utf-8", NULL,
				     (struct catalog_span){(uint8_t *)text, strlen(text)});
}

bool editor_passkey_is_posted(const struct editor_request *request)
{
	return editor_fields_at(&request->form, "client_data", 0) != NULL;
}

struct editor_webauthn_response editor_passkey_posted(const struct editor_request *request)
{
	return (struct editor_webauthn_response){
		.client_data = editor_request_field(request, "client_data"),
		.authenticator_data = editor_request_field(request, "authenticator_data"),
		.key = editor_request_field(request, "key"),
		.signature = editor_request_field(request, "signature"),
	};
}

static int use_challenge(const struct editor_request *request, struct editor_challenges *issuer,
			 const char *challenge)
{
	return editor_challenge_use(issuer, request->user.token, node_clock_ms(), challenge);
}

struct search {
	const char *id;
	char owner[EDITOR_STORE_NAME_BYTES_MAX + 1];
};

static int find_owner(const struct editor_account *account, void *context)
{
	struct search *search = context;

	for (size_t i = 0; i < account->passkey_count; i++)
		if (strcmp(account->passkeys[i].id, search->id) == 0) {
			memcpy(search->owner, account->name, sizeof search->owner);
			return 1;
		}
	return 0;
}

/* Copy as many whole characters of a label as fit. */
static void copy_label(const char *text, char ret_label[EDITOR_STORE_LABEL_BYTES])
{
	size_t len = strnlen(text, EDITOR_STORE_LABEL_BYTES - 1);

	while (len > 0 && !catalog_utf8_is_text(text, len, false))
		len--;
	snprintf(ret_label, EDITOR_STORE_LABEL_BYTES, "%.*s", (int)len, text);
}

int editor_passkey_read_new(struct editor_request *request, struct editor_passkey *ret_passkey,
			    const char **ret_problem)
{
	struct editor_webauthn_response response = editor_passkey_posted(request);
	char challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES];
	struct search search = {.id = ret_passkey->id};
	struct site site;
	int r;

	find_site(request, &site);
	r = editor_webauthn_register(&(struct editor_webauthn_party){site.origin, site.host},
				     &response, ret_passkey, challenge);
	if (r == 0)
		r = use_challenge(request, &editor_session_state(request)->challenges, challenge);
	*ret_problem = r != 0 ? FAILED : NULL;
	if (r != 0)
		return 0;
	copy_label(editor_request_field(request, "label"), ret_passkey->label);
	ret_passkey->created_s = (int64_t)time(NULL);
	r = editor_store_each(request->editor->dir, find_owner, &search, NULL);
	if (r > 0)
		*ret_problem = NODE_WORDS("This passkey is already registered.");
	return r > 0 ? 0 : r;
}

struct assertion {
	struct editor_request *request;
	struct editor_challenges *issuer;
	int refusal;
};

static int admit(struct editor_account *account, void *context)
{
	struct assertion *assertion = context;
	struct editor_request *request = assertion->request;
	struct editor_webauthn_response response = editor_passkey_posted(request);
	char challenge[EDITOR_WEBAUTHN_CHALLENGE_BYTES];
	struct editor_passkey *passkey = NULL;
	struct site site;
	int r = -EPROTO;

	for (size_t i = 0; i < account->passkey_count; i++)
		if (strcmp(account->passkeys[i].id, editor_request_field(request, "id")) == 0)
			passkey = &account->passkeys[i];
	find_site(request, &site);
	if (passkey != NULL &&
	    strcmp(account->handle, editor_request_field(request, "handle")) == 0)
		r = editor_webauthn_verify(&(struct editor_webauthn_party){site.origin, site.host},
					   &response, passkey, challenge);
	if (r == 0) {
		passkey->used_s = (int64_t)time(NULL);
		r = use_challenge(request, assertion->issuer, challenge);
	}
	assertion->refusal = r;
	return r;
}

/* The editor chooses handles, so no account can claim that of another. */
static int has_handle(const struct editor_account *account, void *handle)
{
	return account->passkey_count > 0 && strcmp(account->handle, *(const char **)handle) == 0;
}

bool editor_passkey_is_in(const struct editor_request *request, const char *dir)
{
	const char *handle = editor_request_field(request, "handle");

	return editor_store_each(dir, has_handle, (void *)&handle, NULL) > 0;
}

int editor_passkey_sign_in(struct editor_request *request, struct editor_challenges *issuer,
			   const char **ret_problem)
{
	struct search search = {.id = editor_request_field(request, "id")};
	struct assertion assertion = {.request = request, .issuer = issuer};
	int r = editor_store_each(request->editor->dir, find_owner, &search, NULL);

	*ret_problem = NULL;
	if (r == 0)
		r = -ENOENT;
	else if (r > 0)
		r = editor_session_start(request, search.owner, admit, &assertion, "sign-in",
					 "passkey");
	if (r != -ENOENT && assertion.refusal == 0)
		return r;
	editor_session_audit_failure(
		request, search.owner,
		r == -ESTALE ? "passkey: the counter went back; it may be a copy" : "passkey");
	*ret_problem = r != -ENOENT
			       ? FAILED
			       : NODE_WORDS("This passkey does not belong to an account here. Try "
					    "another, or ask the operator for a new invitation.");
	return 0;
}
