#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/model/columns.h"
#include "catalog/reader/table/fields.h"
#include "tests/fuzz/reading.h"
#include "tests/fuzz/target.h"

/* Each name is a trimmed part of one line, and follows the previous name. */
static int check_name(void *arg, const struct catalog_columns_table *table,
		      const struct catalog_column *column)
{
	struct catalog_span *rest = arg;
	size_t len = strlen(column->name);
	const uint8_t *at = memmem(rest->bytes, rest->len, column->name, len);

	(void)table;
	require(at != NULL && strchr(column->name, '\n') == NULL);
	require(at[0] != ' ' && at[len - 1] != ' ' && catalog_utf8_check(column->name, len) == 0);
	*rest = (struct catalog_span){at + len, rest->len - (size_t)(at - rest->bytes) - len};
	return 0;
}

/* Read the input as one cell with a list of column names. */
static void split_names(struct catalog_span cell)
{
	const char *text = (const char *)cell.bytes;
	struct catalog_value *record;

	if (cell.len == 0 || !catalog_utf8_is_text(text, cell.len, true))
		return;
	record = catalog_map_of("names", catalog_value_new_string_n(text, cell.len));
	record = catalog_map_of(CATALOG_READER_FIELDS_KEY, record);
	require(record != NULL && catalog_reader_fields_store(record) == 0);
	require(catalog_columns_walk(record, check_name, &cell) == 0);
	catalog_value_free(record);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	reading_of(data, size, CATALOG_READER_CSV);
	split_names((struct catalog_span){data, size});
	return 0;
}
