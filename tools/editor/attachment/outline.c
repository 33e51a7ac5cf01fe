#include "tools/editor/attachment/outline.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "node/reader/profile.h"

constexpr uint64_t TOP_ROWS = 100; /* among which the headings can be */

/* Of the current sheet. */
struct sheet {
	struct catalog_hash headings;
	size_t filled_max, width;
	uint64_t rows;
};

struct reading {
	struct catalog_value *outline;
	struct catalog_hash member; /* of the name of the current one */
	struct sheet sheet;
	bool is_partial;
};

static void add_text(struct catalog_hash *hash, const char *text)
{
	const struct catalog_hash before = *hash;
	const struct catalog_span parts[] = {{before.bytes, sizeof before.bytes},
					     {(const uint8_t *)text, strlen(text)}};

	catalog_hash_of_parts(parts, 2, hash);
}

static int take_row(void *arg, const struct node_reader_cells_row *row)
{
	struct reading *reading = arg;
	struct sheet *sheet = &reading->sheet;
	size_t filled = 0;

	reading->is_partial |= row->is_unreadable;
	if (row->number == 0 && row->count > 0) {
		catalog_hash_of(row->cells[0].text, strlen(row->cells[0].text), &reading->member);
		return 0;
	}
	for (size_t i = 0; i < row->count; i++) {
		if (row->cells[i].text[0] == '\0')
			continue;
		filled++;
		sheet->width = i < sheet->width ? sheet->width : i + 1;
	}
	if (sheet->rows++ >= TOP_ROWS || filled <= sheet->filled_max)
		return 0;
	sheet->filled_max = filled;
	sheet->headings = (struct catalog_hash){};
	for (size_t i = 0; i < sheet->width && i < row->count; i++)
		add_text(&sheet->headings, row->cells[i].text);
	return 0;
}

static int end_sheet(void *arg, const struct catalog_reader_result_sheet *facts)
{
	struct reading *reading = arg;
	const struct sheet *sheet = &reading->sheet;
	const struct catalog_span parts[] = {{reading->member.bytes, sizeof reading->member.bytes},
					     {sheet->headings.bytes, sizeof sheet->headings.bytes},
					     {(const uint8_t *)&sheet->width, sizeof sheet->width},
					     {(const uint8_t *)facts->name, strlen(facts->name)}};
	char hex[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash hash;

	catalog_hash_of_parts(parts, sizeof parts / sizeof *parts, &hash);
	catalog_hash_to_hex(&hash, hex);
	catalog_map_named(&reading->outline, hex, catalog_value_new_null());
	reading->is_partial |= facts->is_unread;
	reading->sheet = (struct sheet){};
	return reading->outline != nullptr ? 0 : -ENOMEM;
}

int editor_outline_read(int file, struct catalog_value **ret_outline)
{
	static const struct node_reader_options limits = {
		.temporary_bytes = (uint64_t)2048 * 1024 * 1024, .total_ms = 60'000};
	struct reading reading = {.outline = catalog_map_new()};
	const struct node_reader_profile_visitor visitor = {.wanted = "",
							    .row = take_row,
							    .sheet = end_sheet,
							    .arg = &reading,
							    .tries_xml = true,
							    .lists_members = true};
	const struct node_reader_profile_result *result;
	struct node_reader_profile *pass = nullptr;
	struct node_reader *reader = nullptr;
	int r = node_reader_new(&limits, &reader);

	if (r == 0 && (r = node_reader_profile_new(reader, &pass)) == 0) {
		node_reader_profile_visit(pass, &visitor);
		r = node_reader_profile_file(pass, file, &result, &(struct node_error){});
	}
	node_reader_profile_free(pass);
	node_reader_free(reader);
	if (r != 0 || reading.is_partial || catalog_value_count(reading.outline) == 0)
		catalog_map_drop(&reading.outline);
	*ret_outline = reading.outline;
	return r == -ECHILD ? 0 : r;
}

bool editor_outline_covers(const struct catalog_value *old, const struct catalog_value *outline)
{
	const char *hash;

	for (size_t i = 0; i < catalog_value_count(outline); i++) {
		(void)catalog_value_at(outline, i, &hash); /* only for the key */
		if (catalog_value_get(old, hash) == nullptr)
			return false;
	}
	return true;
}
