/* Text from an upload, as the review page searches and compares it.  The first line is compared
 * with the rest. */
#include <string.h>

#include "catalog/base/utf8.h"
#include "tests/fuzz/target.h"
#include "tools/editor/review/addresses.h"
#include "tools/editor/review/identities.h"
#include "tools/editor/review/marks.h"

static int check_address(void *context, const struct editor_address *address)
{
	(void)context;
	require(address->key[0] != '\0' &&
		address->is_phone == (strchr(address->key, '@') == NULL));
	require(catalog_utf8_check(address->text, strlen(address->text)) == 0);
	return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup(size > 0 ? (const char *)data : "", size);
	struct editor_identities column = {0};
	struct editor_marks marks[2];
	struct catalog_span texts[2];
	size_t kept[2];

	require(text != NULL && editor_addresses_find_text(text, check_address, NULL) == 0);
	editor_identities_search(&column, text);
	require(editor_identities_count(&column, EDITOR_IDENTITIES_CHINESE) <= size / 18);
	texts[0] = (struct catalog_span){(uint8_t *)text, strcspn(text, "\n")};
	texts[1] =
		(struct catalog_span){texts[0].bytes + texts[0].len, strlen(text) - texts[0].len};
	require(editor_marks_find(texts, marks) == 0);
	for (size_t side = 0; side < 2; side++) {
		kept[side] = texts[side].len;
		for (size_t i = 0; i < marks[side].count; i++)
			kept[side] -= marks[side].ranges[i].end - marks[side].ranges[i].begin;
	}
	require(kept[0] == kept[1]);
	free(text);
	return 0;
}
