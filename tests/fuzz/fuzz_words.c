/* Whatever the bytes of a table of words: its rows are whole texts in order, and a look-up ends. */
#include <errno.h>
#include <string.h>

#include "catalog/search/translate/table.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_words_table table;
	struct catalog_words_source source;
	struct catalog_words_reader reader;
	struct catalog_words_row row;
	const char *why = NULL;
	int r = catalog_words_table_read((struct catalog_span){data, size}, &table, &why);

	if (r != 0) {
		require(r == -EBADMSG && why != NULL && why[0] != '\0');
		return 0;
	}
	for (size_t i = 0; catalog_words_table_source(&table, i, &source); i++)
		require(i < table.source_count);
	r = catalog_words_table_seek(&table, (struct catalog_span){0}, &reader);
	while (r == 0 && (r = catalog_words_table_next(&reader, &row)) == 0) {
		char texts[CATALOG_WORDS_TABLE_ROW_BYTES];

		require(row.source < table.source_count && row.rank > 0);
		require(catalog_words_table_texts(&row, texts) > 0);
	}
	require(r == -ENOENT || r == -EBADMSG);
	r = catalog_words_table_seek(&table, (struct catalog_span){(const uint8_t *)"en\0w", 4},
				     &reader);
	require(r == 0 || r == -EBADMSG);
	return 0;
}
