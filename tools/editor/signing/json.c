#include "tools/editor/signing/json.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "node/answer/confirm.h"
#include "node/base64.h"
#include "tools/editor/http/response.h"

int editor_signing_send(struct editor_request *request, struct catalog_value *value)
{
	struct catalog_buffer text = {0};
	int r = value != NULL ? catalog_json_write(value, CATALOG_JSON_COMPACT, &text) : -ENOMEM;

	if (r == 0)
		r = editor_response_bytes(request, "application/json", NULL,
					  catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	catalog_value_free(value);
	return r;
}

static const struct refusal {
	int error;
	unsigned status;
	const char *code;
} refusals[] = {
	{-ENOENT, 403, "not-hosted"}, {-EPERM, 403, "suspended"}, {-EAGAIN, 409, "behind"},
	{-E2BIG, 413, "too-large"},   {-EINVAL, 400, "invalid"},  {-EREMOTE, 409, "moved"},
	{0, 503, "unavailable"},
};

static const struct refusal *find_refusal(int error)
{
	const struct refusal *refusal = refusals;

	while (refusal->error != 0 && refusal->error != error)
		refusal++;
	return refusal;
}

const char *editor_signing_code(const struct editor_request *request, int error)
{
	if (node_error_is(&request->error, NODE_CONFIRM_SUPERSEDED))
		return NODE_CONFIRM_SUPERSEDED;
	return find_refusal(error)->code;
}

static int send_problem(struct editor_request *request, unsigned status, const char *code,
			const char *detail)
{
	struct catalog_value *problem = catalog_map_new();

	request->status = status;
	catalog_map_count(&problem, "status", status);
	catalog_map_text(&problem, "code", code);
	catalog_map_text(&problem, "detail", detail);
	return editor_signing_send(request, problem);
}

int editor_signing_send_error(struct editor_request *request, int error)
{
	const struct refusal *refusal = find_refusal(error);

	return send_problem(request, refusal->status, editor_signing_code(request, error),
			    request->error.text[0] != '\0' ? request->error.text
							   : node_error_words(error));
}

int editor_signing_send_limit(struct editor_request *request)
{
	return send_problem(request, 429, "too-many-batches",
			    "the host accepts no more batches today; try again after 00:00 UTC");
}

void editor_signing_map_bytes(struct catalog_value **map, const char *key,
			      struct catalog_span bytes)
{
	catalog_map_value(map, key, node_base64_value(bytes));
}

int editor_signing_decode(const char *text, struct catalog_buffer *buffer)
{
	int variant = strpbrk(text, "-_") != NULL ? sodium_base64_VARIANT_URLSAFE_NO_PADDING
						  : sodium_base64_VARIANT_ORIGINAL_NO_PADDING;
	size_t len = strlen(text);
	int r = catalog_buffer_reserve(buffer, len + 1);

	if (r == 0 && sodium_base642bin(buffer->bytes, len + 1, text, len, "=", &buffer->len, NULL,
					variant) != 0)
		return -EBADMSG;
	return r;
}
