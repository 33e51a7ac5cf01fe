/* catalog/reader/core/xml.h - the entry point for all XML: no parser receives a byte of a document
 * before its prolog has been checked here.
 *
 * Short internal entities, which RDF/XML commonly uses for namespaces, are allowed.  Parameter
 * entities, external entities, and entities that are long or contain markup or other entities (a
 * "billion laughs") are refused.  An external DTD is never loaded.
 *
 * Threads  each gate one caller at a time.
 */
#ifndef CATALOG_READER_CORE_XML_H
#define CATALOG_READER_CORE_XML_H

#include <stddef.h>
#include <stdint.h>

#include <libxml/xmlversion.h>

#include "catalog/base/buffer.h"

/* The type that libxml2 passes to an error callback. */
#if LIBXML_VERSION >= 21200
#define CATALOG_READER_XML_ERROR const struct _xmlError
#else
#define CATALOG_READER_XML_ERROR struct _xmlError
#endif

/* The prolog and the start tag of the root element together. */
#define CATALOG_READER_XML_PROLOG_BYTES_MAX ((size_t)64 * 1024)
#define CATALOG_READER_XML_ENTITY_BYTES_MAX 256 /* an entity's text */
#define CATALOG_READER_XML_NAME_BYTES       64

/* The versions of libxml2 have different messages for this. */
#define CATALOG_READER_XML_TRUNCATED "unexpected end of file (a closing tag is missing)"

struct _xmlParserCtxt;
struct _xmlSAXHandler;

/* The check of one document.  {0} is the initial state. */
struct catalog_reader_xml_gate {
	struct catalog_buffer held; /* the start of the document, until it is checked */
	bool is_open;               /* the check has passed */
	bool has_doctype;
	bool is_ascii_based;                      /* not UTF-16, UTF-32 or EBCDIC */
	size_t entity_bytes;                      /* the length of the longest entity */
	char root[CATALOG_READER_XML_NAME_BYTES]; /* with its prefix; cut if long or not ASCII */
	char refusal[200];                        /* why the check failed; "" if it has not */
	uint64_t refusal_line;
};

/* Receives checked bytes, at most CATALOG_READER_XML_PROLOG_BYTES_MAX at a time, and an empty span
 * at the end of the document.  Non-zero stops and is returned. */
typedef int (*catalog_reader_xml_parse)(void *arg, struct catalog_span bytes);

/* Pass more bytes of the document through the gate to parse.  Returns 0, -EBADMSG with
 * gate->refusal if the prolog is unsafe or malformed, -ENOMEM, or what parse returned; after an
 * error the gate can only be closed. */
int catalog_reader_xml_pass(struct catalog_reader_xml_gate *gate, struct catalog_span bytes,
			    bool is_last, catalog_reader_xml_parse parse, void *arg);

/* Free the gate's memory and reset it for another document. */
void catalog_reader_xml_close(struct catalog_reader_xml_gate *gate);

/* Create a libxml2 push parser that replaces entities.  The callbacks of handler receive arg, or
 * the parser if arg is NULL.  The caller ends it with xmlFreeParserCtxt().  NULL: out of memory. */
struct _xmlParserCtxt *catalog_reader_xml_parser_new(struct _xmlSAXHandler *handler, void *arg);

/* catalog_reader_xml_pass() to such a parser.  Also returns -EBADMSG, without gate->refusal, if the
 * document is not well-formed or the parser was stopped. */
int catalog_reader_xml_feed(struct catalog_reader_xml_gate *gate, struct _xmlParserCtxt *parser,
			    struct catalog_span bytes, bool is_last);

#endif
