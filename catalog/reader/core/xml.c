/* The prolog is checked by a separate libxml2 parser that stops at the root element.  Scanning the
 * bytes instead would miss declarations in the encodings that libxml2 detects by itself (UTF-16,
 * UTF-7, EBCDIC).  raptor also parses with libxml2, but does not let its caller see declarations.
 */
#include "catalog/reader/core/xml.h"

#include <ctype.h>
#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>

#include <libxml/parser.h>
#include <libxml/SAX2.h>

#define NO_PARAMETERS "parameter entities are not supported; remove the DOCTYPE declaration"
#define NO_EXTERNAL                                                                                \
	"external entities are not supported; replace each reference with the text of the entity"

/* --- parsers --------------------------------------------------------------------------------- */

static xmlParserInput *load_nothing(const char *url, const char *id, xmlParserCtxt *parser)
{
	(void)url, (void)id, (void)parser;
	return NULL;
}

/* A second line of defence.  It applies to the whole process, including raptor's parsers. */
static void disable_loading(void)
{
	xmlInitParser();
	xmlSetExternalEntityLoader(load_nothing);
}

xmlParserCtxt *catalog_reader_xml_parser_new(xmlSAXHandler *handler, void *arg)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	/* In current versions of libxml2, these options also silence the error callback. */
	int quiet = handler->serror == NULL ? XML_PARSE_NOERROR | XML_PARSE_NOWARNING : 0;
	xmlParserCtxt *parser;

	(void)pthread_once(&once, disable_loading); /* fails only for invalid arguments */
	parser = xmlCreatePushParserCtxt(handler, arg, NULL, 0, NULL);
	if (parser != NULL) /* all of these options are known */
		(void)xmlCtxtUseOptions(parser, XML_PARSE_NOENT | XML_PARSE_NONET | quiet);
	return parser;
}

/* A catalog_reader_xml_parse. */
static int parse_chunk(void *arg, struct catalog_span bytes)
{
	xmlParserCtxt *parser = arg;
	int code = xmlParseChunk(parser, (const char *)bytes.bytes, (int)bytes.len, bytes.len == 0);

	if (code == XML_ERR_OK && parser->wellFormed != 0)
		return 0;
	return parser->errNo == XML_ERR_NO_MEMORY ? -ENOMEM : -EBADMSG;
}

/* --- the check ------------------------------------------------------------------------------- */

static struct catalog_reader_xml_gate *gate_of(void *parser)
{
	return ((xmlParserCtxt *)parser)->_private;
}

/* Keep the first reason.  Parsing may go on: a refused entity is not declared. */
static void refuse(void *parser, const char *why)
{
	struct catalog_reader_xml_gate *gate = gate_of(parser);
	int line = xmlSAX2GetLineNumber(parser);

	if (gate->refusal[0] != '\0' || gate->is_open)
		return;
	gate->refusal_line = line > 0 ? (uint64_t)line : 1;
	(void)snprintf(gate->refusal, sizeof gate->refusal, "%.*s", (int)strcspn(why, "\n"), why);
}

static void on_doctype(void *parser, const xmlChar *name, const xmlChar *id, const xmlChar *system)
{
	gate_of(parser)->has_doctype = true;
	xmlSAX2InternalSubset(parser, name, id, system);
}

static void on_entity(void *parser, const xmlChar *name, int type, const xmlChar *id,
		      const xmlChar *system, xmlChar *content)
{
	struct catalog_reader_xml_gate *gate = gate_of(parser);
	const char *text = content != NULL ? (const char *)content : "";
	size_t len = strlen(text);

	if (type == XML_INTERNAL_PARAMETER_ENTITY || type == XML_EXTERNAL_PARAMETER_ENTITY)
		refuse(parser, NO_PARAMETERS);
	else if (type != XML_INTERNAL_GENERAL_ENTITY)
		refuse(parser, NO_EXTERNAL);
	else if (len > CATALOG_READER_XML_ENTITY_BYTES_MAX)
		refuse(parser, "an entity is too long (limit 256 bytes); replace each reference "
			       "with the text of the entity");
	else if (strpbrk(text, "&%<") != NULL)
		refuse(parser, "entities that contain elements or other entities are not "
			       "supported; replace each reference with the text of the entity");
	else
		xmlSAX2EntityDecl(parser, name, type, id, system, content);
	if (len > gate->entity_bytes)
		gate->entity_bytes = len;
}

static void on_unparsed_entity(void *parser, const xmlChar *name, const xmlChar *id,
			       const xmlChar *system, const xmlChar *notation)
{
	(void)name, (void)id, (void)system, (void)notation;
	refuse(parser, NO_EXTERNAL);
}

/* An undeclared entity is left to the real parser, so any character can replace it here. */
static xmlEntity *on_reference(void *parser, const xmlChar *name)
{
	xmlEntity *declared = xmlSAX2GetEntity(parser, name);

	return declared != NULL ? declared : xmlGetPredefinedEntity((const xmlChar *)"apos");
}

static xmlEntity *on_parameter_reference(void *parser, const xmlChar *name)
{
	(void)name;
	refuse(parser, NO_PARAMETERS);
	return NULL;
}

static void on_error(void *parser, CATALOG_READER_XML_ERROR *error)
{
	if (error->level == XML_ERR_FATAL)
		refuse(parser, error->message != NULL ? error->message : "not valid XML");
}

static void on_root(void *parser, const xmlChar *name, const xmlChar *prefix, const xmlChar *space,
		    int space_count, const xmlChar **spaces, int attribute_count,
		    int defaulted_count, const xmlChar **attributes)
{
	struct catalog_reader_xml_gate *gate = gate_of(parser);
	char *end = gate->root;

	(void)space, (void)space_count, (void)spaces;
	(void)attribute_count, (void)defaulted_count, (void)attributes;
	(void)snprintf(gate->root, sizeof gate->root, "%s%s%s",
		       prefix != NULL ? (const char *)prefix : "", prefix != NULL ? ":" : "",
		       (const char *)name);
	while (*end != '\0' && isascii((unsigned char)*end))
		end++;
	*end = '\0';
	gate->is_open = gate->refusal[0] == '\0';
	xmlStopParser(parser);
}

static bool is_ascii_based(const struct catalog_buffer *start)
{
	xmlCharEncoding encoding = xmlDetectCharEncoding(start->bytes, (int)start->len);

	return encoding == XML_CHAR_ENCODING_NONE || encoding == XML_CHAR_ENCODING_UTF8;
}

/* Open the gate if the held bytes reach the root element without a refusal. */
static int check(struct catalog_reader_xml_gate *gate)
{
	bool is_whole = gate->held.len < CATALOG_READER_XML_PROLOG_BYTES_MAX;
	xmlSAXHandler handler = {.initialized = XML_SAX2_MAGIC,
				 .startDocument = xmlSAX2StartDocument,
				 .internalSubset = on_doctype,
				 .entityDecl = on_entity,
				 .unparsedEntityDecl = on_unparsed_entity,
				 .getEntity = on_reference,
				 .getParameterEntity = on_parameter_reference,
				 .startElementNs = on_root,
				 .serror = on_error};
	xmlParserCtxt *parser = catalog_reader_xml_parser_new(&handler, NULL);
	int r;

	if (parser == NULL)
		return -ENOMEM;
	gate->is_ascii_based = is_ascii_based(&gate->held);
	parser->_private = gate;
	r = parse_chunk(parser, catalog_buffer_span(&gate->held));
	if (r == 0 && is_whole && !gate->is_open)
		r = parse_chunk(parser, (struct catalog_span){NULL, 0});
	if (!gate->is_open)
		refuse(parser, r != 0 || is_whole ? "not valid XML"
						  : "too much text before the first element (limit "
						    "64 KiB); remove this text");
	xmlFreeDoc(parser->myDoc); /* holds the entities */
	xmlFreeParserCtxt(parser);
	return gate->is_open ? 0 : r == -ENOMEM ? r : -EBADMSG;
}

/* --- the gate -------------------------------------------------------------------------------- */

/* Split off the first bytes, at most len_max. */
static struct catalog_span take(struct catalog_span *bytes, size_t len_max)
{
	struct catalog_span first = {bytes->bytes, bytes->len < len_max ? bytes->len : len_max};

	if (first.len > 0)
		*bytes = (struct catalog_span){bytes->bytes + first.len, bytes->len - first.len};
	return first;
}

int catalog_reader_xml_pass(struct catalog_reader_xml_gate *gate, struct catalog_span bytes,
			    bool is_last, catalog_reader_xml_parse parse, void *arg)
{
	const size_t len_max = CATALOG_READER_XML_PROLOG_BYTES_MAX;
	int r = 0;

	if (!gate->is_open) {
		struct catalog_span first = take(&bytes, len_max - gate->held.len);

		r = catalog_buffer_append(&gate->held, first.bytes, first.len);
		if (r != 0 || (gate->held.len < len_max && !is_last))
			return r;
		r = check(gate);
		if (r == 0)
			r = parse(arg, catalog_buffer_span(&gate->held));
	}
	while (r == 0 && bytes.len > 0)
		r = parse(arg, take(&bytes, len_max));
	return r == 0 && is_last ? parse(arg, (struct catalog_span){NULL, 0}) : r;
}

int catalog_reader_xml_feed(struct catalog_reader_xml_gate *gate, xmlParserCtxt *parser,
			    struct catalog_span bytes, bool is_last)
{
	return catalog_reader_xml_pass(gate, bytes, is_last, parse_chunk, parser);
}

void catalog_reader_xml_close(struct catalog_reader_xml_gate *gate)
{
	catalog_buffer_close(&gate->held);
	*gate = (struct catalog_reader_xml_gate){0};
}
