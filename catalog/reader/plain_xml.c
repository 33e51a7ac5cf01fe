/* The rows are the elements one, two or three levels below the root, the first of which has the
 * members of a dataset.  They are written as JSON, one a line, each on the line where it was in the
 * file; so all that is known of such rows holds for them.
 */
#include "catalog/reader/plain_xml.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/format/build/build.h"
#include "catalog/reader/objects.h"
#include "catalog/reader/xml/elements.h"

#define LEVELS_MAX 3
#define LOOKED_MAX 20 /* elements of a level, none of which is a row */
#define NAME_BYTES 80
#define FOUND      1 /* what stops reading once the rows are known */

struct reading {
	unsigned level;        /* of the elements that come whole, below the root */
	unsigned depth;        /* elements that are being looked into */
	char name[NAME_BYTES]; /* of the rows; "" until they are known */
	size_t looked;
	FILE *json;
	uint64_t line; /* that is being written */
};

/* --- values ------------------------------------------------------------------------------ */

/* Add a child as its text or its children; one that says its name in an attribute by that, as
 * databases write columns: <field name="title">Wells</field>. */
static int add_child(struct catalog_value *row, const char *name,
		     const struct catalog_value *child);

/* Whether the children of an element say their names, so that its own is that of the table. */
static bool has_named(const struct catalog_value *element)
{
	for (size_t i = 0; i < catalog_value_count(element); i++) {
		const struct catalog_value *child = catalog_value_at(element, i, NULL);

		if (catalog_reader_build_count(child) > 0 &&
		    catalog_value_get(catalog_reader_build_at(child, 0), "name") != NULL &&
		    catalog_value_get(catalog_reader_build_at(child, 0), "@value") != NULL)
			return true;
	}
	return false;
}

/* Make the row of an element, as catalog/reader/xml/elements.h has it; NULL without memory. */
static struct catalog_value *make_row(const struct catalog_value *element)
{
	struct catalog_value *row = catalog_value_new_map();
	bool is_table = has_named(element);
	int r = row == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(element); i++) {
		const char *name;
		const struct catalog_value *child = catalog_value_at(element, i, &name);
		size_t count = catalog_reader_build_count(child);

		if (is_table && strcmp(name, "name") == 0)
			continue;
		for (size_t k = 0; r == 0 && k < count; k++)
			r = add_child(row, name, catalog_reader_build_at(child, k));
	}
	if (r != 0) {
		catalog_value_free(row);
		row = NULL;
	}
	return row;
}

static int add_child(struct catalog_value *row, const char *name, const struct catalog_value *child)
{
	const struct catalog_value *text = catalog_value_get(child, "@value");
	const char *own = catalog_value_text(catalog_value_get(child, "name"));
	struct catalog_value *value;

	if (text != NULL && own != NULL)
		name = own;
	value = text != NULL                                     ? catalog_value_clone(text)
		: catalog_value_type(child) == CATALOG_VALUE_MAP ? make_row(child)
								 : catalog_value_clone(child);
	return value == NULL ? -ENOMEM : catalog_reader_build_add(row, name, value);
}

/* --- elements ---------------------------------------------------------------------------- */

static int begin(void *arg, const struct catalog_reader_element *element,
		 const struct catalog_value *attributes,
		 struct catalog_reader_elements_wish *ret_wish)
{
	struct reading *reading = arg;

	(void)element;
	(void)attributes;
	ret_wish->is_whole = reading->depth == reading->level;
	reading->depth += !ret_wish->is_whole;
	return 0;
}

static int end(void *arg, const struct catalog_reader_element *element)
{
	struct reading *reading = arg;

	(void)element;
	reading->depth--;
	return 0;
}

/* See whether an element is a row. */
static int look(void *arg, const struct catalog_reader_element *element,
		struct catalog_value *value, const struct catalog_problem *problem)
{
	struct reading *reading = arg;
	struct catalog_value *row =
		problem != NULL || catalog_value_type(value) != CATALOG_VALUE_MAP
			? catalog_value_new_map()
			: make_row(value);
	bool is_row =
		row != NULL && catalog_reader_objects_is(row) && catalog_reader_objects_tells(row);

	catalog_value_free(value);
	catalog_value_free(row);
	if (row == NULL)
		return -ENOMEM;
	if (is_row)
		snprintf(reading->name, sizeof reading->name, "%s", element->name);
	return is_row || ++reading->looked == LOOKED_MAX ? FOUND : 0;
}

/* Write a row on the line of its element. */
static int write_row(struct reading *reading, uint64_t line, const struct catalog_value *row)
{
	struct catalog_buffer text = {0};
	int r = catalog_json_write(row, CATALOG_JSON_COMPACT, &text);

	for (; r == 0 && reading->line < line; reading->line++)
		r = fputc('\n', reading->json) == EOF ? -errno : 0;
	if (r == 0 && fwrite(text.bytes, 1, text.len, reading->json) != text.len)
		r = -errno;
	catalog_buffer_close(&text);
	return r;
}

static int take(void *arg, const struct catalog_reader_element *element,
		struct catalog_value *value, const struct catalog_problem *problem)
{
	struct reading *reading = arg;
	struct catalog_value *row = NULL;
	int r = 0;

	if (problem == NULL && strcmp(element->name, reading->name) == 0 &&
	    catalog_value_type(value) == CATALOG_VALUE_MAP) {
		row = make_row(value);
		r = row == NULL ? -ENOMEM : write_row(reading, element->line, row);
	}
	catalog_value_free(row);
	catalog_value_free(value);
	return r;
}

/* --- the file ---------------------------------------------------------------------------- */

static int find_rows(struct catalog_reader_source *source, struct reading *reading,
		     struct catalog_reader_error *error)
{
	const struct catalog_reader_elements elements = {begin, look, end, reading};

	for (unsigned level = 1; level <= LEVELS_MAX; level++) {
		int r;

		*reading = (struct reading){.level = level, .line = 1};
		r = catalog_reader_elements_read(source, &elements, error);
		if (r < 0)
			return r;
		if (reading->name[0] != '\0')
			return 0;
	}
	return -ENOENT;
}

int catalog_reader_plain_xml_read(struct catalog_reader_source *source,
				  const struct catalog_reader_options *options,
				  struct catalog_reader_sink *sink,
				  struct catalog_reader_error *ret_error)
{
	struct reading reading;
	const struct catalog_reader_elements elements = {begin, take, end, &reading};
	struct catalog_reader_error error;
	int r = find_rows(source, &reading, &error);

	if (r != 0)
		return r == -EBADMSG ? -ENOENT : r; /* it has been said what is wrong */
	r = catalog_reader_temporary_open(options->temporary_dir, &reading.json);
	if (r != 0)
		return r;
	reading.depth = 0;
	r = catalog_reader_elements_read(source, &elements, ret_error);
	if (r == 0 && fflush(reading.json) != 0)
		r = -errno;
	if (r != 0) {
		(void)fclose(reading.json); /* it goes away */
		return r;
	}
	(void)fclose(source->file); /* only read */
	source->file = reading.json;
	source->total_bytes = (uint64_t)ftello(reading.json);
	r = catalog_reader_source_decode(source, "UTF-8", NULL);
	sink->dates.order = CATALOG_DATE_ORDER_NONE; /* columns show it */
	return r != 0 ? r : catalog_reader_objects_read(source, options, sink, ret_error);
}
