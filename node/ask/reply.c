#include "node/ask/reply.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/stored.h"
#include "node/answer/control.h"
#include "node/wipe.h"

int node_reply_frame(const struct catalog_value *message, size_t len_max,
		     struct catalog_buffer *buffer)
{
	static const uint8_t header[NODE_CONTROL_HEADER_BYTES];
	size_t before = buffer->len, len;
	int r;

	r = catalog_buffer_reserve(buffer, NODE_WIPE_RESERVED_BYTES);
	if (r == 0)
		r = catalog_buffer_append(buffer, header, sizeof header);
	if (r == 0)
		r = catalog_value_encode(message, buffer);
	len = buffer->len - before - (r == 0 ? sizeof header : 0);
	if (r == 0 && len > len_max)
		r = -E2BIG;
	if (r != 0) {
		buffer->len = before;
		return r;
	}
	catalog_number_put(buffer->bytes + before, len, NODE_CONTROL_HEADER_BYTES);
	return 0;
}

static const struct {
	int code;
	const char *word;
} codes[] = {
	{-EINVAL, "bad-request"}, {-ENOENT, "not-found"},
	{-EBUSY, "busy"},         {-EPERM, "refused"},
	{-ENOKEY, "no-key"},      {-EKEYREJECTED, "key-rejected"},
	{-EAGAIN, "partial"},     {-ESTALE, "stale"},
	{-E2BIG, "too-big"},      {-ENOSPC, "disk-full"},
	{-ETIMEDOUT, "timeout"},  {-EIO, "failed"},
	{-ESHUTDOWN, "stopping"}, {-EINPROGRESS, "unconfirmed"},
	{-ENODATA, "lost"},       {-EBADE, "conflict"},
	{CATALOG_HIDDEN_ERROR, "hidden"},
	{CATALOG_HOLE_ERROR, "unavailable"},
	{CATALOG_STORED_INVALID_ERROR, "invalid-listing"},
};

static const char *word_of(int code)
{
	for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++)
		if (codes[i].code == code)
			return codes[i].word;
	return "failed";
}

/* How many bytes of text are UTF-8: a sentence that was cut may end inside a character. */
static size_t whole_characters(const char *text)
{
	size_t len = strlen(text), at = 0;
	uint32_t character;
	int step;

	while ((step = catalog_utf8_next(text + at, len - at, &character)) > 0)
		at += (size_t)step;
	return at;
}

struct catalog_value *node_reply_make(int code, struct catalog_value *answer,
				      const struct node_error *error)
{
	struct catalog_value *reply = NULL, *inner = NULL;
	struct catalog_value *fields;

	if (code == 0) {
		fields = catalog_map_new();
		catalog_map_value(&fields, "ok", answer);
		(void)catalog_map_close(&fields, &reply); /* NULL says it */
		return reply;
	}
	assert(answer == NULL);
	fields = catalog_map_new();
	catalog_map_text(&fields, "code", word_of(code));
	catalog_map_value(&fields, "text",
			  catalog_value_new_string_n(error->text, whole_characters(error->text)));
	if (error->kind[0] != '\0') {
		catalog_map_text(&fields, "kind", error->kind);
		catalog_map_text(&fields, "subject", error->subject);
		catalog_map_count(&fields, "problem_len", error->problem_len);
	}
	(void)catalog_map_close(&fields, &inner); /* NULL says it */
	fields = catalog_map_new();
	catalog_map_value(&fields, "error", inner);
	(void)catalog_map_close(&fields, &reply); /* NULL says it */
	return reply;
}

static int read_error(const struct catalog_value *error, int code, struct node_error *ret_error)
{
	(void)node_error_set(ret_error, code, "%s", catalog_value_get_text(error, "text"));
	if (ret_error != NULL)
		ret_error->problem_len = catalog_value_get_count(error, "problem_len");
	return node_error_classify(ret_error, code, catalog_value_get_text(error, "kind"),
				   catalog_value_get_text(error, "subject"));
}

int node_reply_outcome(struct catalog_value *reply, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	const struct catalog_value *error = catalog_value_get(reply, "error");
	const char *word = catalog_value_text(catalog_value_get(error, "code"));
	const char *text = catalog_value_text(catalog_value_get(error, "text"));
	const struct catalog_value *ok = catalog_value_get(reply, "ok");

	if (catalog_value_count(reply) == 1 && catalog_value_type(ok) == CATALOG_VALUE_MAP) {
		*ret_answer = catalog_value_take(reply, "ok");
		return 0;
	}
	if (catalog_value_count(reply) == 1 && word != NULL && text != NULL)
		for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++)
			if (strcmp(codes[i].word, word) == 0)
				return read_error(error, codes[i].code, ret_error);
	return node_error_set(ret_error, -EPROTO,
			      "invalid response from fedcatd; check that fedcat and fedcatd are "
			      "the same version");
}

int node_reply_check_version(int code, const struct catalog_value *answer,
			     struct node_error *ret_error)
{
	if (code != 0 && code != -EINVAL && code != -EPERM) /* these refuse an unknown request */
		return code;
	if (strcmp(catalog_value_get_text(answer, "version"), PACKAGE_VERSION) == 0)
		return 0;
	return node_error_set(ret_error, -EPROTO,
			      "the running fedcatd has another version than this program "
			      "(" PACKAGE_VERSION "); restart fedcatd and its services");
}
