#include "tools/editor/signing/module.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/digest.h"
#include "catalog/base/map.h"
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

	catalog_digest(text, text != NULL ? strlen(text) : 0, ret_hex);
}

static int get_script(struct editor_request *request)
{
	const char *text = find_script(request->segment);

	if (text == NULL)
		return -ENOENT;
	return editor_response_bytes(request, "text/javascript; charset=utf-8", NULL,
				     (struct catalog_span){(const uint8_t *)text, strlen(text)});
}

/* Read the decimal number at *text, and advance it.  Returns -1 if there is none. */
static int64_t take_number(const char **text)
{
	const char *start = *text;
	size_t digits = strspn(start, "0123456789");

	if (digits == 0 || digits > 18)
		return -1;
	*text += digits;
	return strtoll(start, NULL, 10);
}

/* indices are separated by commas. */
static int ask_entries(struct editor_request *request, const char *indices, int64_t size,
		       struct catalog_value **ret_answer)
{
	struct catalog_value *list = catalog_value_new_list(), *message;
	int r = 0;

	for (int64_t index; (index = take_number(&indices)) >= 0; indices += *indices == ',')
		catalog_map_push(&r, list, catalog_value_new_int(index));
	message = catalog_map_of("entries", list);
	catalog_map_count(&message, "since", (uint64_t)size);
	if (r == 0 && *indices == '\0' && size >= 0)
		return editor_signing_ask(request, message, ret_answer);
	catalog_value_free(message);
	return r != 0 ? r
		      : node_error_set(&request->error, -EINVAL,
				       "invalid parameter entries: expected indices, and a size in "
				       "since");
}

static int get_state(struct editor_request *request)
{
	const char *rest = editor_request_query(request, "since");
	const char *indices = editor_request_query(request, "entries");
	struct catalog_value *state = NULL;
	int64_t since = take_number(&rest);
	int r;

	if (request->editor->hosted[0] == '\0')
		return -ENOENT;
	if (*rest != '\0')
		r = node_error_set(&request->error, -EINVAL,
				   "invalid parameter since: expected the size of a log");
	else if (*indices != '\0')
		r = ask_entries(request, indices, since, &state);
	else if (editor_request_query(request, "held")[0] != '\0')
		r = editor_signing_ask(
			request, catalog_map_of("held", catalog_value_new_bool(true)), &state);
	else
		r = editor_signing_state(request, since, &state);
	return r == 0 ? editor_signing_send(request, state) : editor_signing_send_error(request, r);
}

static const struct editor_route routes[] = {
	{"GET", "/scripts/{name}.js", EDITOR_ROLE_NONE, 0, get_script, NULL},
	{"GET", "/signing/state", EDITOR_ROLE_APPROVER, 0, get_state, NULL},
	{0},
};

const struct editor_module editor_signing_module = {routes, NULL, NULL};
