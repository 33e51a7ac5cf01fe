#include "catalog/reader/rdf/raptor.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <libxml/SAX2.h>
#include <libxml/parser.h>
#include <raptor2.h>

#include "catalog/reader/core/xml.h"
#include "catalog/base/utf8.h"

/* What relative references are resolved against, and what is taken away again: they stay relative,
 * since where a file lies says nothing about what it describes. */
#define BASE "http://base.invalid/"

#define SILENT_BYTES_MAX (2u * CATALOG_READER_RECORD_BYTES_MAX) /* of XML without a statement */

/* raptor's time for an element grows with its depth. */
static constexpr unsigned DEPTH_MAX = 1000;

struct catalog_reader_raptor {
	raptor_world *world;
	raptor_uri *base;
	raptor_parser *parser;
	catalog_reader_raptor_each each;
	void *arg;
	uint64_t blanks; /* named by us */
	struct catalog_buffer subject, object;
	struct catalog_reader_raptor_error error;
	int result; /* 0, -EBADMSG, -ENOMEM, or what each returned */
	bool is_xml;
	struct catalog_reader_xml_gate gate;
	xmlParserCtxt *meter; /* reads XML before raptor, which does not reveal its depth */
	unsigned depth;
	uint64_t silent_bytes; /* XML since the last statement, with its entities expanded */
	uint64_t newlines;     /* in the XML so far */
};

static void fail(struct catalog_reader_raptor *raptor, int line, const char *text)
{
	/* The first says best what is wrong, if not always where. */
	if (raptor->result == -EBADMSG && raptor->error.line == 0 && line > 0)
		raptor->error.line = (uint64_t)line;
	if (raptor->result != 0)
		return;
	raptor->result = -EBADMSG;
	raptor->error.line = line > 0 ? (uint64_t)line : 0;
	snprintf(raptor->error.text, sizeof raptor->error.text, "%s", text);
}

static void on_log(void *arg, raptor_log_message *message)
{
	struct catalog_reader_raptor *raptor = arg;

	if (message->level >= RAPTOR_LOG_LEVEL_ERROR)
		fail(raptor, message->locator != NULL ? message->locator->line : 0, message->text);
}

/* "u" begins the names of the source's blank nodes, "g" ours.  name is ours to free. */
static unsigned char *on_blank(void *arg, unsigned char *name)
{
	struct catalog_reader_raptor *raptor = arg;
	size_t room = 24 + (name != NULL ? strlen((char *)name) : 0);
	char *made = raptor_alloc_memory(room);

	if (made != NULL && name != NULL)
		snprintf(made, room, "u%s", (char *)name);
	else if (made != NULL)
		snprintf(made, room, "g%llu", (unsigned long long)++raptor->blanks);
	if (name != NULL)
		raptor_free_memory(name);
	return (unsigned char *)made;
}

static int line_of(const struct catalog_reader_raptor *raptor)
{
	raptor_locator *locator = raptor_parser_get_locator(raptor->parser);

	return locator != NULL ? locator->line : 0;
}

/* The text of an IRI or a blank node. */
static const char *text_of(const raptor_term *term, struct catalog_buffer *room, int *ret_error)
{
	const char *text;

	*ret_error = 0;
	if (term->type == RAPTOR_TERM_TYPE_BLANK) {
		room->len = 0;
		*ret_error = catalog_buffer_print(room, "_:%s%c",
						  (const char *)term->value.blank.string, '\0');
		return *ret_error == 0 ? (const char *)room->bytes : NULL;
	}
	text = (const char *)raptor_uri_as_string(term->value.uri);
	return strncmp(text, BASE, strlen(BASE)) == 0 ? text + strlen(BASE) : text;
}

static bool is_good(const char *text)
{
	return text == NULL || catalog_utf8_check(text, strlen(text)) == 0;
}

static void on_statement(void *arg, raptor_statement *s)
{
	struct catalog_reader_raptor *raptor = arg;
	struct catalog_reader_statement statement = {0};
	int r = 0, r2 = 0;

	if (raptor->result != 0)
		return;
	if (s->predicate->type != RAPTOR_TERM_TYPE_URI)
		return;
	statement.subject = text_of(s->subject, &raptor->subject, &r);
	statement.predicate = (const char *)raptor_uri_as_string(s->predicate->value.uri);
	statement.line = (uint64_t)line_of(raptor);
	if (s->object->type == RAPTOR_TERM_TYPE_LITERAL) {
		const raptor_term_literal_value *literal = &s->object->value.literal;

		statement.is_literal = true;
		statement.object = (const char *)literal->string;
		statement.language = (const char *)literal->language;
		if (literal->datatype != NULL)
			statement.datatype = (const char *)raptor_uri_as_string(literal->datatype);
		if (strlen(statement.object) != literal->string_len) {
			fail(raptor, line_of(raptor), "a NUL character (U+0000) in a string");
			return;
		}
	} else {
		statement.object = text_of(s->object, &raptor->object, &r2);
	}
	if (r < 0 || r2 < 0) {
		raptor->result = -ENOMEM;
		return;
	}
	if (!is_good(statement.subject) || !is_good(statement.predicate) ||
	    !is_good(statement.object) || !is_good(statement.language) ||
	    !is_good(statement.datatype)) {
		fail(raptor, line_of(raptor), "invalid UTF-8");
		return;
	}
	raptor->silent_bytes = 0;
	raptor->result = raptor->each(raptor->arg, &statement);
}

static void on_start_tag(void *arg, const xmlChar *, const xmlChar *, const xmlChar *, int,
			 const xmlChar **, int, int, const xmlChar **)
{
	struct catalog_reader_raptor *raptor = arg;

	if (++raptor->depth <= DEPTH_MAX)
		return;
	fail(raptor, xmlSAX2GetLineNumber(raptor->meter),
	     "elements are nested too deeply (limit 1,000 levels); convert the file to Turtle");
	xmlStopParser(raptor->meter);
}

static void on_end_tag(void *arg, const xmlChar *, const xmlChar *, const xmlChar *)
{
	struct catalog_reader_raptor *raptor = arg;

	raptor->depth--;
}

/* The gate allows no elements in an entity, so any character can replace it. */
static xmlEntity *on_reference(void *, const xmlChar *)
{
	return xmlGetPredefinedEntity((const xmlChar *)"apos");
}

/* Without this handler, libxml2 would call the global one that raptor has set. */
static void ignore_error(void *, CATALOG_READER_XML_ERROR *)
{
}

/* Check the depth of more XML.  Its other errors are left to raptor. */
static int measure(struct catalog_reader_raptor *raptor, struct catalog_span bytes)
{
	xmlSAXHandler handler = {.initialized = XML_SAX2_MAGIC,
				 .getEntity = on_reference,
				 .startElementNs = on_start_tag,
				 .endElementNs = on_end_tag,
				 .serror = ignore_error};

	if (raptor->meter == NULL &&
	    (raptor->meter = catalog_reader_xml_parser_new(&handler, raptor)) == NULL)
		return -ENOMEM;
	(void)catalog_reader_xml_feed(&raptor->gate, raptor->meter, bytes, false); /* it is open */
	return raptor->result;
}

static void close_xml(struct catalog_reader_raptor *raptor)
{
	catalog_reader_xml_close(&raptor->gate);
	if (raptor->meter != NULL)
		xmlFreeDoc(raptor->meter->myDoc); /* holds the entities */
	xmlFreeParserCtxt(raptor->meter);
	raptor->meter = NULL;
	raptor->depth = 0;
}

int catalog_reader_raptor_new(catalog_reader_raptor_each each, void *arg,
			      struct catalog_reader_raptor **ret_raptor)
{
	struct catalog_reader_raptor *raptor = calloc(1, sizeof *raptor);

	if (raptor == NULL)
		return -ENOMEM;
	raptor->each = each;
	raptor->arg = arg;
	raptor->world = raptor_new_world();
	if (raptor->world == NULL || raptor_world_open(raptor->world) != 0) {
		catalog_reader_raptor_free(raptor);
		return -ENOMEM;
	}
	raptor_world_set_log_handler(raptor->world, raptor, on_log);
	raptor_world_set_generate_bnodeid_handler(raptor->world, raptor, on_blank);
	raptor->base = raptor_new_uri(raptor->world, (const unsigned char *)BASE);
	if (raptor->base == NULL) {
		catalog_reader_raptor_free(raptor);
		return -ENOMEM;
	}
	*ret_raptor = raptor;
	return 0;
}

void catalog_reader_raptor_free(struct catalog_reader_raptor *raptor)
{
	if (raptor == NULL)
		return;
	if (raptor->parser != NULL)
		raptor_free_parser(raptor->parser);
	if (raptor->base != NULL)
		raptor_free_uri(raptor->base);
	if (raptor->world != NULL)
		raptor_free_world(raptor->world);
	close_xml(raptor);
	catalog_buffer_close(&raptor->subject);
	catalog_buffer_close(&raptor->object);
	free(raptor);
}

int catalog_reader_raptor_base(struct catalog_reader_raptor *raptor, const char *url)
{
	raptor_uri *base = raptor_new_uri(raptor->world, (const unsigned char *)url);

	if (base == NULL)
		return -ENOMEM;
	raptor_free_uri(raptor->base);
	raptor->base = base;
	return 0;
}

const char *catalog_reader_raptor_root(const struct catalog_reader_raptor *raptor)
{
	return raptor->gate.root;
}

static int no_fetching(void *arg, raptor_uri *uri)
{
	(void)arg;
	(void)uri;
	return 1;
}

int catalog_reader_raptor_begin(struct catalog_reader_raptor *raptor,
				enum catalog_reader_format format)
{
	const char *name = format == CATALOG_READER_TURTLE     ? "turtle"
			   : format == CATALOG_READER_NTRIPLES ? "ntriples"
							       : "rdfxml";

	if (raptor->parser != NULL)
		raptor_free_parser(raptor->parser);
	raptor->result = 0;
	raptor->is_xml = strcmp(name, "rdfxml") == 0;
	raptor->silent_bytes = 0;
	close_xml(raptor);
	raptor->parser = raptor_new_parser(raptor->world, name);
	if (raptor->parser == NULL)
		return -ENOMEM;
	raptor_parser_set_statement_handler(raptor->parser, raptor, on_statement);
	raptor_parser_set_uri_filter(raptor->parser, no_fetching, NULL);
	if (raptor_parser_set_option(raptor->parser, RAPTOR_OPTION_NO_NET, NULL, 1) != 0 ||
	    raptor_parser_set_option(raptor->parser, RAPTOR_OPTION_NO_FILE, NULL, 1) != 0 ||
	    raptor_parser_set_option(raptor->parser, RAPTOR_OPTION_LOAD_EXTERNAL_ENTITIES, NULL,
				     0) != 0 ||
	    /* It would remember each rdf:ID for ever. */
	    raptor_parser_set_option(raptor->parser, RAPTOR_OPTION_CHECK_RDF_ID, NULL, 0) != 0 ||
	    raptor_parser_parse_start(raptor->parser, raptor->base) != 0)
		return -ENOMEM;
	/* raptor 2.0.16 counts the lines of Turtle from 0. */
	if (format == CATALOG_READER_TURTLE && raptor_version_decimal == 20016 &&
	    raptor_parser_parse_chunk(raptor->parser, (const unsigned char *)"\n", 1, 0) != 0)
		return -ENOMEM;
	return 0;
}

static int parse(struct catalog_reader_raptor *raptor, struct catalog_span bytes, bool is_last)
{
	if (raptor_parser_parse_chunk(raptor->parser, bytes.len > 0 ? bytes.bytes : NULL, bytes.len,
				      is_last) != 0)
		fail(raptor, line_of(raptor), "invalid RDF syntax");
	return raptor->result;
}

/* Whether a server has put its answer around the RDF, by the root element with its prefix. */
static bool is_answer(const char *root)
{
	const char *colon = strchr(root, ':');

	root = colon != NULL ? colon + 1 : root;
	return strcmp(root, "OAI-PMH") == 0 || strncmp(root, "GetRecord", 9) == 0;
}

static int end_xml(struct catalog_reader_raptor *raptor)
{
	struct catalog_reader_raptor_error *error = &raptor->error;

	if (parse(raptor, (struct catalog_span){NULL, 0}, true) == -EBADMSG &&
	    (strstr(error->text, "Extra content") != NULL ||
	     strstr(error->text, "Premature end") != NULL)) {
		error->line = raptor->newlines + 1;
		snprintf(error->text, sizeof error->text, CATALOG_READER_XML_TRUNCATED);
	}
	return raptor->result;
}

/* A catalog_reader_xml_parse. */
static int parse_xml(void *arg, struct catalog_span bytes)
{
	struct catalog_reader_raptor *raptor = arg;
	int r;

	/* raptor creates its parser with the first bytes.  In these encodings libxml2 then applies
	 * the declared encoding at another offset, and could see other markup than the gate did. */
	if (!raptor->gate.is_ascii_based) {
		fail(raptor, 1, "the XML is in UTF-16, UTF-32 or EBCDIC; convert it to UTF-8");
		return raptor->result;
	}
	if (is_answer(raptor->gate.root) &&
	    raptor_parser_set_option(raptor->parser, RAPTOR_OPTION_SCANNING, NULL, 1) != 0)
		return -ENOMEM;
	if ((r = measure(raptor, bytes)) != 0)
		return r;
	raptor->silent_bytes += bytes.len;
	for (size_t i = 0; i < bytes.len; i++) {
		raptor->newlines += bytes.bytes[i] == '\n';
		if (bytes.bytes[i] == '&')
			raptor->silent_bytes += raptor->gate.entity_bytes;
	}
	if (raptor->silent_bytes <= SILENT_BYTES_MAX)
		return bytes.len > 0 ? parse(raptor, bytes, false) : end_xml(raptor);
	fail(raptor, line_of(raptor), "more than 16 MiB of input without an RDF statement");
	return raptor->result;
}

int catalog_reader_raptor_feed(struct catalog_reader_raptor *raptor, struct catalog_span bytes,
			       bool is_last, struct catalog_reader_raptor_error *ret_error)
{
	int r;

	assert(raptor->parser != NULL);
	assert(raptor->result == 0);
	r = raptor->is_xml
		    ? catalog_reader_xml_pass(&raptor->gate, bytes, is_last, parse_xml, raptor)
		    : parse(raptor, bytes, is_last);
	if (raptor->gate.refusal[0] != '\0')
		fail(raptor, (int)raptor->gate.refusal_line, raptor->gate.refusal);
	raptor->result = r;
	if (raptor->result == -EBADMSG)
		*ret_error = raptor->error;
	return raptor->result;
}
