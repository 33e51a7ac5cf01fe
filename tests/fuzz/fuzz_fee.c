/* A fee that is understood can be worded, and one with a digit is never free. */
#include <stdlib.h>
#include <string.h>

#include "node/http/page/fee.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup(size > 0 ? (const char *)data : "", size);
	struct catalog_buffer worded = {0};
	struct node_locale locale;
	struct node_fee fee;

	require(text != NULL);
	if (node_fee_read(text, "CN", &fee) && fee.is_free) {
		require(strpbrk(text, "0123456789") == NULL);
	} else if (node_fee_read(text, "CN", &fee)) {
		node_locale_init(&locale, "en");
		require(fee.amount >= 0 && node_fee_write(&fee, &locale, &worded) == 0);
		require(worded.len > strlen(fee.currency));
		node_locale_close(&locale);
	}
	worded.len = 0;
	require(node_fee_group(text, &worded) == 0 &&
		(worded.len == 0 || worded.len > strlen(text)));
	catalog_buffer_close(&worded);
	free(text);
	return 0;
}
