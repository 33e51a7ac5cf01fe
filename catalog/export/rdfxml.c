/* Each node stands within the property that points to it.  A property is an element, so that its
 * IRI must end in a name of XML's: catalog/export/extra.c leaves out what does not. */
#include "catalog/export/rdfxml.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/export/make.h"
#include "catalog/export/xml.h"
#include "catalog/base/iri.h"
#include "catalog/format/build/build.h"

struct writer {
	struct catalog_buffer *buffer;
	int depth; /* of elements, for the indentation */
	int error; /* 0, -ENOMEM; then nothing more is written */
};

static void put(struct writer *writer, const char *text)
{
	if (writer->error == 0)
		writer->error = catalog_buffer_append(writer->buffer, text, strlen(text));
}

static void put_text(struct writer *writer, const char *text)
{
	if (writer->error == 0)
		writer->error = catalog_export_xml_text(text, writer->buffer);
}

static void put_line(struct writer *writer)
{
	if (writer->error == 0)
		writer->error =
			catalog_buffer_print(writer->buffer, "\n%*s", 2 * writer->depth, "");
}

/* An attribute whose value is an IRI, by its name in the tree. */
static void put_attribute(struct writer *writer, const char *attribute, const char *name)
{
	struct catalog_buffer iri = {0};

	if (catalog_iri_expand(name, &iri) != 0) {
		writer->error = -ENOMEM;
		return;
	}
	put(writer, " ");
	put(writer, attribute);
	put(writer, "=\"");
	put_text(writer, (const char *)iri.bytes);
	put(writer, "\"");
	catalog_buffer_close(&iri);
}

/* The prefix that the document declares for the first len bytes of an IRI; NULL if there is none.
 */
static const char *find_prefix(const char *iri, size_t len)
{
	const char *prefix, *namespace;

	for (size_t i = 0; catalog_iri_prefix_at(i, &prefix, &namespace); i++)
		if (strlen(namespace) == len && memcmp(namespace, iri, len) == 0)
			return prefix;
	return NULL;
}

enum tag { OPEN, CLOSE };

/* "<dct:title" or "</dct:title>"; a foreign namespace is declared where it is used. */
static void put_tag(struct writer *writer, enum tag tag, const char *name)
{
	struct catalog_buffer iri = {0};
	const char *whole, *prefix;
	size_t split;

	if (catalog_iri_expand(name, &iri) != 0) {
		writer->error = -ENOMEM;
		return;
	}
	whole = (const char *)iri.bytes;
	split = catalog_export_make_split(whole);
	prefix = find_prefix(whole, split);
	put(writer, tag == OPEN ? "<" : "</");
	put(writer, prefix != NULL ? prefix : "ns");
	put(writer, ":");
	put(writer, whole + split);
	if (tag == CLOSE) {
		put(writer, ">");
	} else if (prefix == NULL) {
		iri.bytes[split] = '\0';
		put(writer, " xmlns:ns=\"");
		put_text(writer, whole);
		put(writer, "\"");
	}
	catalog_buffer_close(&iri);
}

/* --- values ------------------------------------------------------------------------------- */

static void put_property(struct writer *writer, const char *name,
			 const struct catalog_value *value);

static void put_literal(struct writer *writer, const char *name, const struct catalog_value *value)
{
	const struct catalog_value *content = catalog_value_get(value, "@value");
	const char *tag = catalog_value_text(catalog_value_get(value, "@language"));
	const char *type = catalog_value_text(catalog_value_get(value, "@type"));
	const char *text;
	char room[40];

	if (content == NULL)
		content = value;
	text = catalog_reader_build_text(content, room);
	if (catalog_value_type(content) == CATALOG_VALUE_DOUBLE) {
		snprintf(room, sizeof room, "%.17g", catalog_value_double(content));
		text = room;
	}
	if (type == NULL && tag == NULL)
		type = catalog_value_type(content) == CATALOG_VALUE_DOUBLE ? "xsd:double"
		       : catalog_value_type(content) == CATALOG_VALUE_INT  ? "xsd:integer"
		       : catalog_value_type(content) == CATALOG_VALUE_BOOL ? "xsd:boolean"
									   : NULL;
	put_tag(writer, OPEN, name);
	if (type != NULL) {
		put_attribute(writer, "rdf:datatype", type);
	} else if (tag != NULL) {
		put(writer, " xml:lang=\"");
		put_text(writer, tag);
		put(writer, "\"");
	}
	put(writer, ">");
	put_text(writer, text != NULL ? text : "");
	put_tag(writer, CLOSE, name);
}

/* The elements of a list from one on, each within the rest of the one before. */
static void put_list(struct writer *writer, const char *name, const struct catalog_value *list,
		     size_t from)
{
	put_tag(writer, OPEN, name);
	if (from == catalog_value_count(list)) {
		put_attribute(writer, "rdf:resource", "rdf:nil");
		put(writer, "/>");
		return;
	}
	put(writer, "><rdf:Description>");
	put_property(writer, "rdf:first", catalog_value_at(list, from, NULL));
	put_list(writer, "rdf:rest", list, from + 1);
	put(writer, "</rdf:Description>");
	put_tag(writer, CLOSE, name);
}

static void put_node(struct writer *writer, const struct catalog_value *node)
{
	const struct catalog_value *types = catalog_value_get(node, "@type");
	const char *iri = catalog_value_text(catalog_value_get(node, "@id")), *name;
	const char *element = catalog_reader_build_count(types) > 0
				      ? catalog_value_text(catalog_reader_build_at(types, 0))
				      : NULL;
	struct catalog_buffer whole = {0};
	size_t first = 1;

	if (element != NULL && catalog_iri_expand(element, &whole) != 0)
		writer->error = -ENOMEM;
	if (whole.len == 0 || !catalog_export_make_is_element((const char *)whole.bytes)) {
		element = "rdf:Description";
		first = 0;
	}
	catalog_buffer_close(&whole);
	put_line(writer);
	put_tag(writer, OPEN, element);
	if (iri != NULL)
		put_attribute(writer, "rdf:about", iri);
	put(writer, ">");
	writer->depth++;
	for (size_t i = first; i < catalog_reader_build_count(types); i++) {
		put_line(writer);
		put(writer, "<rdf:type");
		put_attribute(writer, "rdf:resource",
			      catalog_value_text(catalog_reader_build_at(types, i)));
		put(writer, "/>");
	}
	for (size_t i = 0; i < catalog_value_count(node) && writer->error == 0; i++) {
		const struct catalog_value *values = catalog_value_at(node, i, &name);

		for (size_t k = 0; name[0] != '@' && k < catalog_reader_build_count(values); k++) {
			put_line(writer);
			put_property(writer, name, catalog_reader_build_at(values, k));
		}
	}
	writer->depth--;
	put_line(writer);
	put_tag(writer, CLOSE, element);
}

static void put_property(struct writer *writer, const char *name, const struct catalog_value *value)
{
	const char *iri = catalog_value_text(catalog_value_get(value, "@id"));

	if (catalog_value_type(value) != CATALOG_VALUE_MAP ||
	    catalog_value_get(value, "@value") != NULL) {
		put_literal(writer, name, value);
	} else if (catalog_value_get(value, "@list") != NULL) {
		put_list(writer, name, catalog_value_get(value, "@list"), 0);
	} else if (iri != NULL && catalog_value_count(value) == 1) {
		put_tag(writer, OPEN, name);
		put_attribute(writer, "rdf:resource", iri);
		put(writer, "/>");
	} else {
		put_tag(writer, OPEN, name);
		put(writer, ">");
		writer->depth++;
		put_node(writer, value);
		writer->depth--;
		put_line(writer);
		put_tag(writer, CLOSE, name);
	}
}

/* --- documents ---------------------------------------------------------------------------- */

int catalog_export_rdfxml_begin(struct catalog_buffer *buffer)
{
	struct writer writer = {.buffer = buffer};
	const char *prefix, *namespace;

	put(&writer, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<rdf:RDF");
	for (size_t i = 0; catalog_iri_prefix_at(i, &prefix, &namespace); i++) {
		put(&writer, "\n    xmlns:");
		put(&writer, prefix);
		put(&writer, "=\"");
		put_text(&writer, namespace);
		put(&writer, "\"");
	}
	/* Some clients of OAI-PMH look for it where metadata begins. */
	put(&writer, "\n    xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\">");
	return writer.error;
}

int catalog_export_rdfxml_write(const struct catalog_value *graph, struct catalog_buffer *buffer)
{
	struct writer writer = {.buffer = buffer, .depth = 1};

	for (size_t i = 0; i < catalog_value_count(graph); i++)
		put_node(&writer, catalog_value_at(graph, i, NULL));
	return writer.error;
}

int catalog_export_rdfxml_end(struct catalog_buffer *buffer)
{
	static const char end[] = "\n</rdf:RDF>\n";

	return catalog_buffer_append(buffer, end, sizeof end - 1);
}
