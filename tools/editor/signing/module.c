#include "tools/editor/signing/module.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "tools/editor/http/embedded.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/json.h"
#include "tools/editor/signing/state.h"

static const char *find_script(const char *name)
{
	const struct editor_embedded_file *script = editor_module_scripts;

	while (script->name != NULL && strcmp(script->name, name) != 0)
		script++;
	return script->text;
}

void editor_signing_hash(char ret_hex[CATALOG_HASH_HEX_BYTES])
{
	const char *text = find_script("signer");
	struct catalog_hash hash;

	catalog_hash_of(text, text != NULL ? strlen(text) : 0, &hash);
	catalog_hash_to_hex(&hash, ret_hex);
}

static int get_script(struct editor_request *request)
{
	const char *text = find_script(request->segment);

	if (text == NULL)
		return -ENOENT;
	return editor_response_bytes(request, "text/javascript; charset=utf-8", NULL,
				     (struct catalog_span){(const uint8_t *)text, strlen(text)});
}

static int get_state(struct editor_request *request)
{
	const char *since = editor_request_query(request, "since");
	size_t digits = strspn(since, "0123456789");
	struct catalog_value *state = NULL;
	int r;

	if (request->editor->hosted[0] == '\0')
		return -ENOENT;
	if (since[digits] != '\0' || digits > 18)
		r = node_error_set(&request->error, -EINVAL,
				   "invalid parameter since: expected the size of a log");
	else
		r = editor_signing_state(request, digits > 0 ? strtoll(since, NULL, 10) : -1,
					 &state);
	return r == 0 ? editor_signing_send(request, state) : editor_signing_send_error(request, r);
}

static const struct editor_route routes[] = {
	{"GET", "/scripts/{name}.js", EDITOR_ROLE_NONE, 0, get_script, NULL},
	{"GET", "/signing/state", EDITOR_ROLE_APPROVER, 0, get_state, NULL},
	{0},
};

const struct editor_module editor_signing_module = {routes, NULL, NULL};
