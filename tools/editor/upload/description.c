#include "tools/editor/upload/description.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/hash.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define ATTACHMENT "description"

static struct catalog_value *make_column(const struct catalog_reader_fact *fact, const char *sheet)
{
	static const char *const orders[CATALOG_DATE_ORDER_NONE + 1] = {
		[CATALOG_DATE_ORDER_UNCLEAR] = "unclear",
		[CATALOG_DATE_ORDER_DAY] = "day",
		[CATALOG_DATE_ORDER_MONTH] = "month",
		[CATALOG_DATE_ORDER_YEAR] = "year"};
	struct catalog_value *column = catalog_map_new(), *samples = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < CATALOG_READER_FACT_SAMPLES && fact->samples[i][0] != '\0'; i++)
		catalog_map_push(&r, samples, catalog_value_new_string(fact->samples[i]));
	catalog_map_value(&column, "samples", samples);
	catalog_map_text(&column, "name", fact->name);
	catalog_map_text(&column, "sheet", sheet);
	catalog_map_text(&column, "target",
			 fact->use == CATALOG_READER_FACT_PROPERTY  ? fact->property
			 : fact->use == CATALOG_READER_FACT_IGNORED ? "omit"
								    : "extra");
	catalog_map_text(&column, "language", fact->language);
	catalog_map_bool(&column, "mapped", fact->is_mapped);
	catalog_map_bool(&column, "guessed", fact->is_guessed);
	catalog_map_bool(&column, "hidden", fact->is_hidden);
	catalog_map_bool(&column, "release", fact->is_release);
	catalog_map_optional(&column, "order", orders[fact->order]);
	catalog_map_count(&column, "unclear", fact->unclear);
	if (r != 0)
		catalog_map_drop(&column);
	return column;
}

static void begin(struct editor_description *description)
{
	if (description->map != NULL || description->error != 0)
		return;
	description->map = catalog_map_check(&description->error, catalog_value_new_map());
	description->sheets = catalog_map_check(&description->error, catalog_value_new_list());
	description->columns = catalog_map_check(&description->error, catalog_value_new_list());
}

static void set(struct editor_description *description, const char *key, const char *text)
{
	if (catalog_value_get(description->map, key) == NULL)
		catalog_map_put(&description->error, description->map, key,
				catalog_value_new_string(text));
}

void editor_description_add(void *description, const struct catalog_reader_fact *fact)
{
	struct editor_description *to = description;
	struct catalog_value *sheet;

	begin(to);
	to->unclear += fact->unclear;
	switch (fact->kind) {
	case CATALOG_READER_FACT_FORMAT: set(to, "format", fact->name); break;
	case CATALOG_READER_FACT_ENCODING: set(to, "encoding", fact->name); break;
	case CATALOG_READER_FACT_SHEET:
		if (catalog_value_count(to->sheets) == EDITOR_DESCRIPTION_SHEETS_MAX)
			break;
		sheet = catalog_map_of("name", catalog_value_new_string(fact->name));
		catalog_map_bool(&sheet, "hidden", fact->is_hidden);
		catalog_map_push(&to->error, to->sheets, sheet);
		break;
	case CATALOG_READER_FACT_TABLE:
		set(to, "sheet", fact->name);
		(void)snprintf(to->sheet, sizeof to->sheet, "%s", fact->name); /* it fits */
		break;
	case CATALOG_READER_FACT_COLUMN:
		if (catalog_value_count(to->columns) == EDITOR_DESCRIPTION_COLUMNS_MAX)
			to->more++;
		else
			catalog_map_push(&to->error, to->columns, make_column(fact, to->sheet));
		break;
	case CATALOG_READER_FACT_DATES:
	case CATALOG_READER_FACT_KIND_COUNT: break;
	}
}

void editor_description_layout(const struct editor_description *description, const char *name,
			       char ret_layout[EDITOR_DESCRIPTION_LAYOUT_BYTES])
{
	const char *format = catalog_value_get_text(description->map, "format");
	size_t count = catalog_value_count(description->columns);
	struct catalog_span parts[EDITOR_DESCRIPTION_COLUMNS_MAX + 1];
	char hex[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash hash;

	parts[0] = (struct catalog_span){(const uint8_t *)format, strlen(format) + 1};
	parts[1] = (struct catalog_span){(const uint8_t *)name, strlen(name)};
	for (size_t i = 0; i < count; i++) {
		name = catalog_value_get_text(catalog_value_at(description->columns, i, NULL),
					      "name");
		parts[i + 1] = (struct catalog_span){(const uint8_t *)name, strlen(name) + 1};
	}
	catalog_hash_of_parts(parts, count > 0 ? count + 1 : 2, &hash);
	catalog_hash_to_hex(&hash, hex);
	(void)snprintf(ret_layout, EDITOR_DESCRIPTION_LAYOUT_BYTES, "%.16s",
		       format[0] != '\0' ? hex : "");
}

struct catalog_value *editor_description_take(struct editor_description *description)
{
	struct catalog_value *map;

	begin(description);
	map = description->map;
	catalog_map_value(&map, "sheets", description->sheets);
	catalog_map_value(&map, "columns", description->columns);
	catalog_map_count(&map, "more", description->more);
	catalog_map_count(&map, "unclear", description->unclear & INT64_MAX);
	if (description->error != 0)
		catalog_map_drop(&map);
	*description = (struct editor_description){0};
	return map;
}

int editor_description_save(struct editor_drafts *drafts, const char *id,
			    const struct catalog_value *description, struct node_error *ret_error)
{
	struct catalog_buffer bytes = {0};
	int r = description == NULL || catalog_value_encode(description, &bytes) != 0
			? node_error_set(ret_error, -ENOMEM, "out of memory")
			: editor_drafts_attach(drafts, id, NULL, ATTACHMENT,
					       catalog_buffer_span(&bytes), ret_error);

	catalog_buffer_close(&bytes);
	return r;
}

struct catalog_value *editor_description_load(struct editor_drafts *drafts, const char *id)
{
	struct catalog_buffer bytes = {0};
	struct catalog_value *description = NULL;
	struct node_error error;

	/* Without it, the page offers to read the file again. */
	if (editor_drafts_read_file(drafts, id, ATTACHMENT, &bytes, &error) == 0)
		(void)catalog_value_decode(catalog_buffer_span(&bytes), &description);
	catalog_buffer_close(&bytes);
	return description;
}
