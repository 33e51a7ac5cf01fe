#include "tests/fuzz/export_oracle.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include <jv.h>
#include <libxml/HTMLparser.h>
#include <libxml/parser.h>
#include <raptor2.h>

#include "tests/fuzz/target.h"

struct verdict {
	const char *wanted; /* NULL once it is found */
	bool is_invalid;
};

static void see(struct verdict *verdict, const void *text)
{
	if (verdict->wanted != NULL && strcmp(text, verdict->wanted) == 0)
		verdict->wanted = NULL;
}

static void on_statement(void *verdict, raptor_statement *statement)
{
	if (statement->object->type == RAPTOR_TERM_TYPE_LITERAL)
		see(verdict, statement->object->value.literal.string);
}

static void on_message(void *verdict, raptor_log_message *message)
{
	if (message->level < RAPTOR_LOG_LEVEL_ERROR)
		return;
	fprintf(stderr, "raptor: %s\n", message->text);
	((struct verdict *)verdict)->is_invalid = true;
}

static void parse_rdf(const char *name, struct catalog_span text, struct verdict *verdict)
{
	static raptor_world *world;
	raptor_parser *parser;
	raptor_uri *base;

	if (world == NULL)
		world = raptor_new_world();
	raptor_world_set_log_handler(world, verdict, on_message);
	parser = raptor_new_parser(world, name);
	base = raptor_new_uri(world, (const unsigned char *)"urn:base");
	raptor_parser_set_option(parser, RAPTOR_OPTION_NO_NET, NULL, 1);
	raptor_parser_set_statement_handler(parser, verdict, on_statement);
	if (raptor_parser_parse_start(parser, base) != 0 ||
	    raptor_parser_parse_chunk(parser, text.bytes, text.len, 1) != 0)
		verdict->is_invalid = true;
	raptor_free_uri(base);
	raptor_free_parser(parser);
	xmlSetStructuredErrorFunc(NULL, NULL); /* raptor's handler would outlive its parser */
}

static jv_kind kind_at(jv object, const char *key)
{
	jv value = jv_object_get(jv_copy(object), jv_string(key));
	jv_kind kind = jv_get_kind(value);

	jv_free(value);
	return kind;
}

/* The errors of value objects in JSON-LD 1.1 Processing Algorithms, 5.1.2. */
static bool is_invalid_literal(jv object)
{
	jv_kind value = kind_at(object, "@value");

	return value == JV_KIND_OBJECT || value == JV_KIND_ARRAY ||
	       (kind_at(object, "@language") != JV_KIND_INVALID &&
		(value != JV_KIND_STRING || kind_at(object, "@type") != JV_KIND_INVALID));
}

/* Takes the value. */
static void walk_json(jv value, enum export_oracle_syntax syntax, struct verdict *verdict)
{
	if (jv_get_kind(value) == JV_KIND_STRING) {
		see(verdict, jv_string_value(value));
	} else if (jv_get_kind(value) == JV_KIND_ARRAY) {
		for (int i = 0; i < jv_array_length(jv_copy(value)); i++)
			walk_json(jv_array_get(jv_copy(value), i), syntax, verdict);
	} else if (jv_get_kind(value) == JV_KIND_OBJECT) {
		verdict->is_invalid |= syntax == EXPORT_ORACLE_JSON_LD && is_invalid_literal(value);
		for (int i = jv_object_iter(value); jv_object_iter_valid(value, i);
		     i = jv_object_iter_next(value, i))
			walk_json(jv_object_iter_value(value, i), syntax, verdict);
	}
	jv_free(value);
}

static void parse_json(enum export_oracle_syntax syntax, struct catalog_span text,
		       struct verdict *verdict)
{
	jv_parser *parser = jv_parser_new(0);
	jv value;

	jv_parser_set_buf(parser, (const char *)text.bytes, (int)text.len, 0);
	while (jv_is_valid(value = jv_parser_next(parser)))
		walk_json(value, syntax, verdict);
	verdict->is_invalid |= jv_invalid_has_msg(value) != 0;
	jv_parser_free(parser);
}

static void parse_xml(struct catalog_span text, struct verdict *verdict)
{
	xmlParserCtxt *parser = xmlNewParserCtxt();
	xmlDoc *document = xmlCtxtReadMemory(parser, (const char *)text.bytes, (int)text.len, NULL,
					     NULL, XML_PARSE_NONET | XML_PARSE_NOWARNING);

	verdict->is_invalid |= document == NULL || !parser->nsWellFormed;
	xmlFreeDoc(document);
	xmlFreeParserCtxt(parser);
}

static void walk_html(const xmlNode *node, struct verdict *verdict)
{
	for (; node != NULL; node = node->next) {
		if (node->type == XML_TEXT_NODE)
			see(verdict, node->content);
		if (node->type != XML_ELEMENT_NODE)
			continue;
		verdict->is_invalid |= strcmp((const char *)node->name, "injected") == 0;
		walk_html(node->children, verdict);
	}
}

static void parse_html(struct catalog_span text, struct verdict *verdict)
{
	xmlDoc *document =
		htmlReadMemory((const char *)text.bytes, (int)text.len, NULL, "utf-8",
			       HTML_PARSE_NONET | HTML_PARSE_NOERROR | HTML_PARSE_NOWARNING);

	walk_html(xmlDocGetRootElement(document), verdict);
	xmlFreeDoc(document);
}

/* BibTeX counts every brace, also after a backslash. */
static bool is_one_entry(const char *text)
{
	int depth = 0, entries = 0;

	for (; *text != '\0' && depth >= 0; text++) {
		depth += (*text == '{') - (*text == '}');
		entries += *text == '}' && depth == 0;
	}
	return depth == 0 && entries == 1;
}

/* Each line has a tag, and only the last one ends the record. */
static bool is_one_record(const char *text)
{
	while (isupper((unsigned char)text[0]) && isalnum((unsigned char)text[1]) &&
	       strncmp(text + 2, "  -", 3) == 0) {
		bool is_end = strncmp(text, "ER", 2) == 0;

		text += strcspn(text, "\r\n");
		text += strspn(text, "\r\n");
		if (is_end)
			return *text == '\0';
	}
	return false;
}

void export_oracle_check(enum export_oracle_syntax syntax, struct catalog_buffer *text,
			 const char *wanted)
{
	struct verdict verdict = {.wanted = wanted};
	struct catalog_span span;
	const char *string;

	require(catalog_buffer_append(text, "", 1) == 0);
	span = (struct catalog_span){text->bytes, text->len - 1};
	string = (const char *)text->bytes;
	verdict.is_invalid =
		span.len == 0 || strlen(string) != span.len || !xmlCheckUTF8(span.bytes);
	switch (syntax) {
	case EXPORT_ORACLE_TURTLE: parse_rdf("turtle", span, &verdict); break;
	case EXPORT_ORACLE_N_TRIPLES: parse_rdf("ntriples", span, &verdict); break;
	case EXPORT_ORACLE_RDF_XML:
		parse_xml(span, &verdict);
		parse_rdf("rdfxml", span, &verdict);
		break;
	case EXPORT_ORACLE_JSON:
	case EXPORT_ORACLE_JSON_LD: parse_json(syntax, span, &verdict); break;
	case EXPORT_ORACLE_XML: parse_xml(span, &verdict); break;
	case EXPORT_ORACLE_HTML: parse_html(span, &verdict); break;
	case EXPORT_ORACLE_BIBTEX: verdict.is_invalid |= !is_one_entry(string); break;
	case EXPORT_ORACLE_RIS: verdict.is_invalid |= !is_one_record(string); break;
	case EXPORT_ORACLE_TEXT: break;
	}
	if (verdict.is_invalid || verdict.wanted != NULL) {
		fprintf(stderr, "%s\noracle: this output (syntax %d) %s\n", string, (int)syntax,
			verdict.is_invalid ? "is invalid" : "lacks the ordinary listing");
		abort();
	}
	catalog_buffer_close(text);
}
