#include "catalog/reader/table/whole/shared_link.h"

#include <string.h>

#include "catalog/base/url.h"
#include "catalog/format/text/link_end.h"
#include "catalog/reader/core/identifier.h"
#include "catalog/reader/table/group.h"

/* The link that a cell (or NULL) starts with, without the text after it. */
static const char *first_link(const char *text, char room[CATALOG_URL_BYTES_MAX + 1])
{
	size_t len = text != NULL ? catalog_reader_link_end(text) : 0;

	if (text == NULL || text[len] == '\0' || len > CATALOG_URL_BYTES_MAX)
		return text;
	memcpy(room, text, len);
	room[len] = '\0';
	return room;
}

int catalog_reader_shared_link_look(struct table *table, const struct catalog_value *cells)
{
	char room[32];
	const char *title = catalog_reader_columns_text(table->columns, cells, table->title, room);
	int r = 0;

	if (title == NULL || (table->options->group_column == NULL && table->name.len > 0 &&
			      strcmp((const char *)table->name.bytes, title) == 0))
		return 0;
	table->name.len = 0;
	r = catalog_buffer_append(&table->name, title, strlen(title) + 1);
	for (size_t i = 0; r == 0 && i < LINKS; i++) {
		char link_room[CATALOG_URL_BYTES_MAX + 1];
		const char *text =
			catalog_reader_columns_text(table->columns, cells, table->links[i], room);
		const char *link = first_link(text, link_room);

		if (text != NULL && (r = catalog_reader_group_repeats(table, cells, text)) == 0)
			r = catalog_reader_duplicates_add(&table->shared, text);
		if (r == 0 && link != text)
			r = catalog_reader_duplicates_add(&table->shared, link);
		r = r == 1 ? 0 : r;
	}
	return r;
}

/* Name a dataset by a cell's link.  The text after the link is included if the link alone is not
 * unique, or if the text has further links: the listing does not keep such a cell, so a former id
 * could not be derived from it. */
static int name_by_link(struct table *table, const char *text)
{
	char room[CATALOG_URL_BYTES_MAX + 1];
	const char *link = first_link(text, room), *rest = text + strlen(link);

	if (strstr(rest, "://") != NULL || strstr(rest, "www.") != NULL ||
	    catalog_reader_duplicates_has(&table->shared, link))
		link = text;
	return catalog_buffer_append(&table->name, link, strlen(link) + 1);
}

int catalog_reader_shared_link_name(struct table *table, const struct catalog_value *cells)
{
	char room[32], link_room[CATALOG_URL_BYTES_MAX + 1];
	const char *text;
	bool is_shared = false;

	table->name.len = 0;
	text = catalog_reader_columns_text(table->columns, cells, table->identifier, room);
	if (text != NULL && !catalog_reader_identifier_is_placeholder(text))
		return 0;
	for (size_t i = 0; i < LINKS; i++) {
		text = catalog_reader_columns_text(table->columns, cells, table->links[i], room);
		if (text == NULL)
			continue;
		if (!catalog_reader_duplicates_has(&table->shared,
						   is_shared ? text : first_link(text, link_room)))
			return is_shared ? name_by_link(table, text) : 0;
		is_shared = true;
	}
	if (!is_shared && !table->columns->has_geometry_files)
		return 0;
	text = catalog_reader_columns_text(table->columns, cells, table->title, room);
	return text == NULL ? 0 : catalog_buffer_append(&table->name, text, strlen(text) + 1);
}
