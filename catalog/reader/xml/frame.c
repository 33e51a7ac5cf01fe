#include "catalog/reader/xml/frame.h"

#include <errno.h>
#include <string.h>

#include "catalog/format/build/build.h"
#include "catalog/format/text/unwrap.h"

#define XLINK "http://www.w3.org/1999/xlink"

/* How libxml2 gives an attribute. */
enum { NAME, PREFIX, SPACE, VALUE, END, PARTS };

/* What an attribute is called in a value; NULL if it says nothing of the content. */
static const char *key_of(const unsigned char *const *attribute)
{
	const char *name = (const char *)attribute[NAME];

	if (attribute[PREFIX] == NULL)
		return name;
	if (strcmp((const char *)attribute[PREFIX], "xml") == 0)
		return strcmp(name, "lang") == 0 ? "@language" : NULL;
	if (attribute[SPACE] != NULL && strcmp((const char *)attribute[SPACE], XLINK) == 0)
		return strcmp(name, "href") == 0 ? "@id" : NULL;
	return NULL;
}

int catalog_reader_frame_attributes(const unsigned char *const *attributes, int count,
				    struct catalog_value **ret_map, size_t *ret_bytes)
{
	struct catalog_value *map = NULL;
	int r = 0;

	for (int i = 0; i < count && r == 0; i++) {
		const unsigned char *const *attribute = attributes + (ptrdiff_t)i * PARTS;
		const char *key = key_of(attribute), *value = (const char *)attribute[VALUE];
		size_t len = (size_t)(attribute[END] - attribute[VALUE]);

		if (key == NULL || len == 0)
			continue;
		if (map == NULL)
			map = catalog_value_new_map();
		*ret_bytes += CATALOG_READER_FRAME_BYTES + len;
		r = map == NULL
			    ? -ENOMEM
			    : catalog_value_set(map, key, catalog_value_new_string_n(value, len));
	}
	if (r != 0) {
		catalog_value_free(map);
		return r;
	}
	*ret_map = map;
	return 0;
}

bool catalog_reader_frame_is_text(const struct catalog_value *value)
{
	return catalog_value_type(value) == CATALOG_VALUE_STRING ||
	       catalog_value_get(value, "@value") != NULL;
}

/* Move attributes to children; one that is called as a child is said by the child. */
static int join(struct catalog_value *children, const struct catalog_value *attributes)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(attributes); i++) {
		const char *key;
		const struct catalog_value *attribute = catalog_value_at(attributes, i, &key);

		if (catalog_value_get(children, key) == NULL)
			r = catalog_value_set(children, key, catalog_value_clone(attribute));
	}
	return r;
}

/* The text of a frame's element; NULL when out of memory. */
static struct catalog_value *text_of(struct catalog_reader_frame_text *source,
				     const struct catalog_reader_frame *frame)
{
	struct catalog_buffer *piece = &source->piece;

	piece->len = 0;
	if (catalog_buffer_append(piece, source->all.bytes + frame->text_start,
				  source->all.len - frame->text_start) != 0)
		return NULL;
	return catalog_value_new_string_n(
		(const char *)piece->bytes,
		catalog_reader_unwrap_text((char *)piece->bytes, piece->len));
}

int catalog_reader_frame_take_value(struct catalog_reader_frame_text *source,
				    struct catalog_reader_frame *frame, bool is_mixed,
				    struct catalog_value **ret_value)
{
	struct catalog_value **from = &frame->attributes, *text;
	int r = 0;

	if (frame->has_text && !frame->has_structure) {
		text = text_of(source, frame);
		if (text != NULL && frame->attributes == NULL) {
			*ret_value = text;
			return 0;
		}
		r = text == NULL ? -ENOMEM : catalog_value_set(frame->attributes, "@value", text);
	} else if (frame->children != NULL) {
		r = join(frame->children, frame->attributes);
		if (r == 0 && frame->has_text && is_mixed)
			r = catalog_value_set(frame->children, "@value", text_of(source, frame));
		from = &frame->children;
	}
	if (r == 0) {
		*ret_value = *from;
		*from = NULL;
	}
	return r;
}

int catalog_reader_frame_add_child(struct catalog_value **map, const char *name,
				   struct catalog_value *child)
{
	if (*map == NULL)
		*map = catalog_value_new_map();
	if (*map != NULL && child != NULL)
		return catalog_reader_build_add(*map, name, child);
	catalog_value_free(child);
	return -ENOMEM;
}

int catalog_reader_frame_move_texts(struct catalog_reader_frame_text *source,
				    struct catalog_reader_frame *frame,
				    const struct catalog_value *value, struct catalog_value **map)
{
	const char *name = frame->name;
	struct catalog_value *texts;

	if (value != NULL && frame->has_text && frame->has_structure) {
		if (catalog_reader_frame_add_child(&frame->texts, "@value",
						   text_of(source, frame)) != 0)
			return -ENOMEM;
	} else if (value != NULL && catalog_reader_frame_is_text(value)) {
		const struct catalog_value *text = catalog_value_get(value, "@value");

		return catalog_reader_frame_add_child(
			map, name, catalog_value_clone(text != NULL ? text : value));
	}
	texts = frame->texts;
	frame->texts = NULL;
	return texts == NULL ? 0 : catalog_reader_frame_add_child(map, name, texts);
}

void catalog_reader_frame_close(struct catalog_reader_frame *frame)
{
	catalog_value_free(frame->attributes);
	catalog_value_free(frame->children);
	catalog_value_free(frame->texts);
	*frame = (struct catalog_reader_frame){0};
}
