/* The inbox's input: a requester's text, and a stored request. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "tests/fuzz/target.h"
#include "tools/editor/inbox/record.h"
#include "tools/editor/inbox/text.h"

static void check_text(const char *text, bool has_lines)
{
	char *clean = editor_inbox_text_clean(text, has_lines);

	if (clean == NULL)
		abort();
	require(strlen(clean) <= strlen(text));
	require(catalog_utf8_is_text(clean, strlen(clean), has_lines));
	if (!has_lines && editor_inbox_text_is_email(clean))
		require(clean[0] != '-' && strpbrk(clean, " ,<\r\n") == NULL);
	free(clean);
}

static void check_record(struct catalog_span bytes)
{
	struct editor_inbox_request request, copy;
	struct catalog_buffer text = {0};
	int r = editor_inbox_record_read(bytes, &request);

	require(r == 0 || r == -EBADMSG);
	if (r != 0)
		return;
	require(editor_inbox_record_write(&request, editor_inbox_record_hash(&request), &text) ==
		0);
	require(editor_inbox_record_read(catalog_buffer_span(&text), &copy) == 0);
	require(copy.state == request.state && copy.message_count == request.message_count);
	require(strcmp(copy.purpose, request.purpose) == 0);
	editor_inbox_close(&request);
	editor_inbox_close(&copy);
	catalog_buffer_close(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = calloc(1, size + 1);

	if (text == NULL)
		abort();
	if (size > 0)
		memcpy(text, data, size);
	check_text(text, true);
	check_text(text, false);
	check_record((struct catalog_span){(const uint8_t *)text, size});
	free(text);
	return 0;
}
