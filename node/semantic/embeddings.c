#include "node/semantic/embeddings.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"

#define MESSAGE_BYTES 250

int node_embeddings_write(const char *model, const char *prefix,
			  const struct catalog_passage *passages, size_t count,
			  struct catalog_buffer *json)
{
	struct catalog_value *request = catalog_map_new(), *input = catalog_value_new_list();
	struct catalog_buffer text = {0};
	int r = 0;

	for (size_t i = 0; i < count && r == 0; i++) {
		text.len = 0;
		r = catalog_buffer_print(&text, "%s%s%c", prefix, passages[i].text, '\0');
		if (r == 0)
			catalog_map_push(&r, input, catalog_value_new_string((char *)text.bytes));
	}
	catalog_map_value(&request, "input", input);
	catalog_map_optional(&request, "model", model[0] != '\0' ? model : NULL);
	if (r == 0)
		r = request != NULL ? catalog_json_write(request, CATALOG_JSON_COMPACT, json)
				    : -ENOMEM;
	catalog_value_free(request);
	catalog_buffer_close(&text);
	return r;
}

/* Copy the start of the service's message as one line. */
static void quote(const struct catalog_value *response, char ret_text[MESSAGE_BYTES])
{
	const char *places[] = {
		catalog_value_get_text(catalog_value_get(response, "error"), "message"),
		catalog_value_get_text(response, "error"),
		catalog_value_get_text(response, "message"),
		catalog_value_get_text(response, "detail")};
	const char *text = "";
	size_t len = 0;

	for (size_t i = 0; i < sizeof places / sizeof *places && text[0] == '\0'; i++)
		text = places[i];
	for (; len < MESSAGE_BYTES - 1 && text[len] != '\0'; len++)
		ret_text[len] = (char)((uint8_t)text[len] < ' ' ? ' ' : text[len]);
	while (len > 0 && !catalog_utf8_is_text(ret_text, len, false))
		len--;
	ret_text[len] = '\0';
}

static int read_failure(unsigned status, const struct catalog_value *response,
			struct node_error *ret_error)
{
	/* llama.cpp refuses a long text with 500, and other services with 400, 413 or 422. */
	bool may_be_text = status == 400 || status == 413 || status == 422 || status == 500;
	const char *advice = status == 401 || status == 403 ? "; check embedder-key-file"
			     : status == 404
				     ? "; check embedder-model, and that the URL ends in /v1"
			     : status / 100 == 3 ? "; redirects are not followed"
						 : "";
	char message[MESSAGE_BYTES];

	quote(response, message);
	return node_error_set(ret_error, may_be_text ? -EINVAL : -EIO, "HTTP status %u%s%s%s",
			      status, message[0] != '\0' ? ": " : "", message, advice);
}

static int read_vector(const struct catalog_value *list, struct catalog_vector *ret_vector,
		       struct node_error *ret_error)
{
	double values[CATALOG_VECTOR_DIMENSIONS_MAX];
	size_t dimensions = catalog_value_count(list);

	if (catalog_value_type(list) != CATALOG_VALUE_LIST || dimensions == 0)
		return node_error_set(ret_error, -EIO, "an embedding is not a list of numbers");
	/* OpenAI's parameter "dimensions" also keeps the start, but not every model accepts it. */
	if (dimensions > CATALOG_VECTOR_DIMENSIONS_MAX)
		dimensions = CATALOG_VECTOR_DIMENSIONS_MAX;
	for (size_t i = 0; i < dimensions; i++) {
		const struct catalog_value *value = catalog_value_at(list, i, NULL);
		enum catalog_value_type type = catalog_value_type(value);

		values[i] = type == CATALOG_VALUE_DOUBLE || type == CATALOG_VALUE_INT
				    ? catalog_value_double(value)
				    : (double)NAN;
	}
	/* A model can overflow on one text.  llama.cpp then writes null. */
	if (catalog_vector_init(values, dimensions, ret_vector) != 0)
		return node_error_set(ret_error, -EINVAL,
				      "an embedding is zero or has a value that is not a number");
	return 0;
}

static int read_vectors(const struct catalog_value *data, size_t count,
			struct catalog_vector *ret_vectors, struct node_error *ret_error)
{
	int r = 0;

	if (catalog_value_type(data) != CATALOG_VALUE_LIST)
		return node_error_set(ret_error, -EIO,
				      "the response is not JSON with a list \"data\"; check that "
				      "the URL ends in /v1");
	if (catalog_value_count(data) != count)
		return node_error_set(ret_error, -EIO,
				      "the response has %zu embeddings instead of %zu",
				      catalog_value_count(data), count);
	for (size_t i = 0; i < count; i++)
		ret_vectors[i].dimensions = 0;
	for (size_t i = 0; i < count && r == 0; i++) {
		const struct catalog_value *item = catalog_value_at(data, i, NULL);
		uint64_t index = (uint64_t)catalog_value_get_int(item, "index", (int64_t)i);

		if (index >= count || ret_vectors[index].dimensions != 0)
			return node_error_set(ret_error, -EIO, "an embedding has a wrong index");
		r = read_vector(catalog_value_get(item, "embedding"), &ret_vectors[index],
				ret_error);
	}
	for (size_t i = 1; i < count && r == 0; i++)
		if (ret_vectors[i].dimensions != ret_vectors[0].dimensions)
			return node_error_set(ret_error, -EIO, "the embeddings differ in length");
	return r;
}

unsigned node_embeddings_wait_s(struct catalog_span retry_after, time_t now)
{
	char text[40] = "", *end;
	struct tm date = {0};
	long long wait_s;

	if (retry_after.len > 0 && retry_after.len < sizeof text)
		memcpy(text, retry_after.bytes, retry_after.len);
	wait_s = strtoll(text, &end, 10);
	if (strptime(text, "%a, %d %b %Y %H:%M:%S GMT", &date) != NULL)
		wait_s = timegm(&date) - now;
	else if (end == text || *end != '\0')
		return 0;
	return wait_s < 1 ? 1 : (unsigned)MIN(wait_s, NODE_EMBEDDINGS_WAIT_MAX_S);
}

int node_embeddings_read(unsigned status, struct catalog_span body, size_t count, bool is_quoted,
			 struct catalog_vector *ret_vectors, struct node_error *ret_error)
{
	struct catalog_value *response = NULL;
	int r;

	(void)catalog_json_read(body, &response, NULL); /* otherwise, all fields are missing */
	r = status == 200 ? read_vectors(catalog_value_get(response, "data"), count, ret_vectors,
					 ret_error)
			  : read_failure(status, is_quoted ? response : NULL, ret_error);
	catalog_value_free(response);
	return r;
}
