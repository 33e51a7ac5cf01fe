/* A node without a name stands in brackets where it is pointed to.  One with a name that says more
 * follows after the node that points to it. */
#include "catalog/export/turtle.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/iri.h"
#include "catalog/format/build/build.h"

struct writer {
	struct catalog_buffer *buffer;
	int error; /* 0, -ENOMEM; then nothing more is written */
};

static void put_n(struct writer *writer, const char *text, size_t len)
{
	if (writer->error == 0)
		writer->error = catalog_buffer_append(writer->buffer, text, len);
}

static void put(struct writer *writer, const char *text)
{
	put_n(writer, text, strlen(text));
}

/* --- names and text ----------------------------------------------------------------------- */

/* "dct:title" as it is, any other IRI in brackets. */
static void put_name(struct writer *writer, const char *name)
{
	struct catalog_buffer iri = {0};
	const char *colon = strchr(name, ':');

	if (catalog_iri_expand(name, &iri) != 0) {
		writer->error = -ENOMEM;
	} else if (strcmp((const char *)iri.bytes, name) != 0 && colon[1] != '-') {
		put(writer, name);
	} else {
		put(writer, "<");
		put(writer, (const char *)iri.bytes);
		put(writer, ">");
	}
	catalog_buffer_close(&iri);
}

static void put_iri(struct writer *writer, const char *iri)
{
	put(writer, "<");
	put(writer, iri);
	put(writer, ">");
}

static void put_quoted(struct writer *writer, const char *text)
{
	size_t len;

	put(writer, "\"");
	for (; *text != '\0'; text += len + (text[len] != '\0')) {
		len = strcspn(text, "\"\\\n\r\t");
		put_n(writer, text, len);
		switch (text[len]) {
		case '"': put(writer, "\\\""); break;
		case '\\': put(writer, "\\\\"); break;
		case '\n': put(writer, "\\n"); break;
		case '\r': put(writer, "\\r"); break;
		case '\t': put(writer, "\\t"); break;
		default: break;
		}
	}
	put(writer, "\"");
}

static void put_literal(struct writer *writer, const struct catalog_value *value)
{
	const struct catalog_value *content = catalog_value_get(value, "@value");
	const char *tag = catalog_value_text(catalog_value_get(value, "@language"));
	const char *type = catalog_value_text(catalog_value_get(value, "@type"));
	char room[40];
	const char *text = NULL;

	if (content == NULL)
		content = value;
	if (catalog_value_type(content) == CATALOG_VALUE_DOUBLE) {
		/* As catalog/format/jsonld_node.c says it. */
		snprintf(room, sizeof room, "%.17g", catalog_value_double(content));
		text = room;
		type = type != NULL ? type : "xsd:double";
	} else {
		text = catalog_reader_build_text(content, room);
	}
	if (catalog_value_text(content) == NULL && type == NULL) {
		put(writer, text); /* an integer, true, false */
		return;
	}
	put_quoted(writer, text != NULL ? text : "");
	if (type != NULL) {
		put(writer, "^^");
		put_name(writer, type);
	} else if (tag != NULL) {
		put(writer, "@");
		put(writer, tag);
	}
}

/* --- nodes -------------------------------------------------------------------------------- */

static void put_properties(struct writer *writer, const struct catalog_value *node,
			   const char *between);

static bool is_literal(const struct catalog_value *value)
{
	return catalog_value_type(value) != CATALOG_VALUE_MAP ||
	       catalog_value_get(value, "@value") != NULL;
}

static void put_object(struct writer *writer, const struct catalog_value *value)
{
	const struct catalog_value *list = catalog_value_get(value, "@list");
	const char *iri = catalog_value_text(catalog_value_get(value, "@id"));

	if (is_literal(value)) {
		put_literal(writer, value);
	} else if (iri != NULL) {
		put_iri(writer, iri);
	} else if (list != NULL) {
		put(writer, "(");
		for (size_t i = 0; i < catalog_value_count(list); i++) {
			put(writer, " ");
			put_object(writer, catalog_value_at(list, i, NULL));
		}
		put(writer, " )");
	} else {
		put(writer, "[ ");
		put_properties(writer, value, " ; ");
		put(writer, " ]");
	}
}

static void put_properties(struct writer *writer, const struct catalog_value *node,
			   const char *between)
{
	const char *name, *separator = "";

	/* "@type" comes first in the order of a map's keys. */
	for (size_t i = 0; i < catalog_value_count(node); i++) {
		const struct catalog_value *values = catalog_value_at(node, i, &name);
		bool is_type = strcmp(name, "@type") == 0;

		if (catalog_reader_build_count(values) == 0 || (name[0] == '@' && !is_type))
			continue;
		put(writer, separator);
		separator = between;
		if (is_type)
			put(writer, "a");
		else
			put_name(writer, name);
		for (size_t k = 0; k < catalog_reader_build_count(values); k++) {
			const struct catalog_value *value = catalog_reader_build_at(values, k);

			put(writer, k > 0 ? ", " : " ");
			if (is_type)
				put_name(writer, catalog_value_text(value));
			else
				put_object(writer, value);
		}
	}
}

/* The node, then those with names that it points to, if there is more to say of them. */
static void put_statements(struct writer *writer, const struct catalog_value *value)
{
	const char *iri = catalog_value_text(catalog_value_get(value, "@id"));

	if (catalog_value_type(value) != CATALOG_VALUE_MAP &&
	    catalog_value_type(value) != CATALOG_VALUE_LIST)
		return;
	if (iri != NULL && catalog_value_count(value) > 1) {
		put_iri(writer, iri);
		put(writer, " ");
		put_properties(writer, value, " ;\n    ");
		put(writer, " .\n");
	}
	for (size_t i = 0; i < catalog_value_count(value) && writer->error == 0; i++)
		put_statements(writer, catalog_value_at(value, i, NULL));
}

int catalog_export_turtle_write(const struct catalog_value *graph, struct catalog_buffer *buffer)
{
	struct writer writer = {.buffer = buffer};

	put(&writer, "\n");
	put_statements(&writer, graph);
	return writer.error;
}

int catalog_export_turtle_begin(struct catalog_buffer *buffer)
{
	struct writer writer = {.buffer = buffer};
	const char *prefix, *namespace;

	for (size_t i = 0; catalog_iri_prefix_at(i, &prefix, &namespace); i++) {
		put(&writer, "@prefix ");
		put(&writer, prefix);
		put(&writer, ": ");
		put_iri(&writer, namespace);
		put(&writer, " .\n");
	}
	return writer.error;
}
