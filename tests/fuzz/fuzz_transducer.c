/* Reading any text as a transducer ends, and yields only words that fit a translation table. */
#include <errno.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/search/translate/transducer.h"
#include "tests/fuzz/target.h"

static void check(const char *text)
{
	size_t len = strlen(text);

	require(len > 0 && len < CATALOG_WORDS_TABLE_TEXT_BYTES);
	require(catalog_utf8_check(text, len) == 0);
}

static int each(void *arg, const char *word, const char *translation, unsigned rank)
{
	(void)arg;
	require(rank == 1);
	check(word);
	check(translation);
	return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	int r = catalog_words_transducer_read((struct catalog_span){data, size}, each, NULL);

	require(r == 0 || r == -EBADMSG || r == -E2BIG);
	return 0;
}
