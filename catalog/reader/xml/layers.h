/* catalog/reader/xml/layers.h - imports the layers in a GetCapabilities response of WMS or WFS.
 * Each layer becomes a dataset that links to the service.
 */
#ifndef CATALOG_READER_XML_LAYERS_H
#define CATALOG_READER_XML_LAYERS_H

#include "catalog/format/build/build.h"
#include "catalog/reader/xml/elements.h"

/* What the server says of itself, which holds for all of its layers; begins as {0}. */
struct catalog_reader_layers {
	struct catalog_value *said; /* a map, or NULL */
	bool is_address;            /* the next link is where it is asked */
	/* The outermost layer of a WMS contains all others and may exceed the limit of one record,
	 * so its children are read one by one. */
	struct catalog_value *root; /* those that are not layers; NULL outside it */
	uint64_t root_line;
	size_t root_bytes;
	bool has_inner; /* it contains a layer */
};

/* Take notice of an element with its attributes (or NULL).  *ret_is_whole is set if it is to come
 * whole.  Returns 0, -ENOMEM. */
int catalog_reader_layers_look(struct catalog_reader_layers *layers,
			       const struct catalog_reader_element *element,
			       const struct catalog_value *attributes, bool *ret_is_whole);

/* Whether such an element came; value is copied then.  *ret_error is set if memory runs out. */
bool catalog_reader_layers_take(struct catalog_reader_layers *layers,
				const struct catalog_reader_element *element,
				const struct catalog_value *value, int *ret_error);
void catalog_reader_layers_close(struct catalog_reader_layers *layers);

/* Add a copy of a child (NULL: nothing) to the outermost layer.  Returns 0, -ENOMEM, or -E2BIG
 * if the children exceed CATALOG_READER_RECORD_BYTES_MAX together. */
int catalog_reader_layers_add(struct catalog_reader_layers *layers, const char *name,
			      const struct catalog_value *value);

/* Whether layers inherit the element with this name from their groups. */
bool catalog_reader_layers_inherit(const char *name);

/* Append to list each layer within another, or itself, that has data of its own, with what the
 * server says.  Returns 0, -ENOMEM. */
int catalog_reader_layers_gather(const struct catalog_reader_layers *layers,
				 const struct catalog_value *layer, struct catalog_value *list);

/* Turn a layer into build, which is begun here and the caller's to close. */
void catalog_reader_layers_build(const char *language, struct catalog_value *layer,
				 struct catalog_reader_build *build);

/* Elements that say how a layer is drawn or sent, and not what it is; NULL after the last. */
extern const char *const catalog_reader_layers_without[];

/* The list of times that gives a layer's period, borrowed from the layer; NULL if it has none. */
const char *catalog_reader_layers_times(const struct catalog_value *layer);

#endif
