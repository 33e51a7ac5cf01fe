/* Whatever the bytes: no crash, an error has a place and a reason, and what is read is the same
 * when it is written and read again. */
#include "catalog/base/json.h"
#include "tests/fuzz/target.h"

#include <errno.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_value *value = NULL, *again = NULL;
	struct catalog_json_error error = {0};
	struct catalog_buffer text = {0};
	int r = catalog_json_read((struct catalog_span){data, size}, &value, &error);

	if (r != 0) {
		require(value == NULL);
		require(r == -E2BIG || (r == -EBADMSG && error.line > 0 && error.column > 0 &&
					error.text[0] != '\0'));
		return 0;
	}
	require(catalog_json_write(value, CATALOG_JSON_COMPACT, &text) == 0);
	require(catalog_json_read(catalog_buffer_span(&text), &again, NULL) == 0);
	require(catalog_value_equal(value, again));
	catalog_buffer_close(&text);
	catalog_value_free(again);
	catalog_value_free(value);
	return 0;
}
