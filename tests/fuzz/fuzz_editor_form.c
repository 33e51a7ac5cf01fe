/* Submitted forms.  Each line of the input is "NAME=TEXT", "+PATH", "-PATH" or "@LANGUAGE"; "~" in
 * a text is a line end.  Whatever is submitted, the result is a valid listing or exceeds a limit of
 * the whole, and the working copy can be stored and merged. */
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/utf8.h"
#include "catalog/model/listing.h"
#include "tests/fuzz/target.h"
#include "tools/editor/form/merge.h"
#include "tools/editor/form/model.h"

static const char start[] =
	"{\"title\":{\"en\":\"Rice\"},\"theme\":[\"a\",\"b\"],\"extra\":{\"x\":1},"
	"\"distribution\":[{\"format\":\"CSV\"},{\"byteSize\":5}],"
	"\"original\":{\"/distribution/1/byteSize\":\"5 B\"}}";

static void run_line(struct catalog_value *work, char *line)
{
	char *text = strchr(line, '=');
	struct catalog_value *fields = catalog_value_new_map();

	if (line[0] == '+') {
		(void)editor_form_model_add(work, line + 1); /* any path may be refused */
	} else if (line[0] == '-') {
		(void)editor_form_model_remove(work, line + 1);
	} else if (line[0] == '@') {
		(void)editor_form_model_add_language(work, line + 1);
	} else if (text != NULL) {
		char *end;

		*text++ = '\0';
		end = strrchr(line, '/');
		for (char *tilde = text; (tilde = strchr(tilde, '~')) != NULL;)
			*tilde = '\n';
		require(catalog_value_set(fields, line, catalog_value_new_string(text)) == 0);
		if (end != NULL && strcmp(end, "/other") == 0) {
			*end = '\0';
			require(catalog_value_set(fields, line, catalog_value_new_string("")) == 0);
		}
		require(editor_form_model_apply(work, fields) == 0);
	}
	catalog_value_free(fields);
}

static void check(const struct catalog_value *work)
{
	struct catalog_value *listing = editor_form_model_finish(work), *stored = NULL;
	struct catalog_buffer bytes = {0};

	require(listing != NULL && catalog_value_encode(work, &bytes) == 0);
	require(catalog_value_decode(catalog_buffer_span(&bytes), &stored) == 0);
	require(catalog_value_get(listing, "title") == NULL ||
		bytes.len > CATALOG_LISTING_BYTES_MAX || catalog_listing_check(listing, NULL) == 0);
	catalog_value_free(stored);
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_value *listing = NULL, *base, *sides[2], *merged, *clashes;
	char *text, *rest = NULL;
	size_t count = 0;

	if (size == 0 || size > 8000 || catalog_utf8_check((const char *)data, size) != 0)
		return 0; /* the server accepts only UTF-8 */
	text = strndup((const char *)data, size);
	require(catalog_json_read((struct catalog_span){(const uint8_t *)start, strlen(start)},
				  &listing, NULL) == 0);
	base = editor_form_model_new(listing, "en");
	sides[0] = catalog_value_clone(base);
	sides[1] = catalog_value_clone(base);
	for (char *line = strtok_r(text, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest))
		run_line(sides[count++ / 4 % 2], line);
	clashes = catalog_value_new_list();
	merged = editor_form_merge(base, sides[0], sides[1], clashes);
	require(merged != NULL);
	check(merged);
	for (size_t i = 0; i < 2; i++) {
		check(sides[i]);
		catalog_value_free(sides[i]);
	}
	catalog_value_free(merged);
	catalog_value_free(clashes);
	catalog_value_free(base);
	catalog_value_free(listing);
	free(text);
	return 0;
}
