/* Prints the cells of a workbook as a scan reads them, for comparison with the reader of the pages.
 * Usage: print_cells FEDCAT-READER FILE...
 *
 * Each output line is a JSON value: [number, cell...] for a row with content, and {"sheet": name,
 * "hides": bool} at the end of each sheet.  null ends a file. */
#include <errno.h>
#include <stdio.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "node/reader/cells.h"
#include "node/reader/profile.h"

/* Takes value, which is NULL when out of memory. */
static int print(struct catalog_value *value)
{
	struct catalog_buffer line = {0};
	int r = value != NULL ? catalog_json_write(value, CATALOG_JSON_COMPACT, &line) : -ENOMEM;

	if (r == 0 && printf("%.*s\n", (int)line.len, (const char *)line.bytes) < 0)
		r = -EIO;
	catalog_buffer_close(&line);
	catalog_value_free(value);
	return r;
}

static int print_row(void *arg, const struct node_reader_cells_row *row)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	(void)arg;
	catalog_map_push(&r, list, catalog_value_new_int((int64_t)row->number));
	for (size_t i = 0; i < row->count; i++)
		catalog_map_push(&r, list, catalog_value_new_string(row->cells[i].text));
	return print(catalog_map_check(&r, list));
}

static int print_sheet(void *arg, const struct catalog_reader_result_sheet *sheet)
{
	struct catalog_value *map = catalog_map_of("sheet", catalog_value_new_string(sheet->name));

	(void)arg;
	catalog_map_bool(&map, "hides",
			 sheet->is_hidden || sheet->hidden_rows + sheet->hidden_columns > 0);
	return print(map);
}

static int print_file(struct node_reader *reader, FILE *file)
{
	const struct node_reader_profile_visitor visitor = {"",   print_row, print_sheet,
							    NULL, false,     false};
	const struct node_reader_profile_result *result;
	struct node_reader_profile *profile;
	struct node_error error;
	uint8_t bytes[16384];
	int r = node_reader_profile_new(reader, &profile);

	if (r != 0)
		return r;
	node_reader_profile_visit(profile, &visitor);
	while (!feof(file) && !ferror(file))
		node_reader_profile_feed(
			profile, (struct catalog_span){bytes, fread(bytes, 1, sizeof bytes, file)});
	r = node_reader_profile_end(profile, &result, &error);
	node_reader_profile_free(profile);
	return r != 0 ? r : print(catalog_value_new_null());
}

int main(int argc, char **argv)
{
	struct node_reader *reader = NULL;
	int r = argc > 2 ? node_reader_new(&(struct node_reader_options){.program = argv[1]},
					   &reader)
			 : -EINVAL;

	for (int i = 2; r == 0 && i < argc; i++) {
		FILE *file = fopen(argv[i], "rb");

		r = file != NULL ? print_file(reader, file) : -errno;
		if (file != NULL)
			(void)fclose(file); /* only read */
	}
	node_reader_free(reader);
	return r != 0;
}
