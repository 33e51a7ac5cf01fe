/* libxml2's push parser reports the start and end of each element; only elements requested whole
 * are kept.  Their text goes into one buffer in document order, so mixed content is a slice of that
 * buffer regardless of its markup.
 *
 * An invalid byte would stop the parser.  It is therefore replaced beforehand by a private-use
 * character, and only the element that contains it is rejected. */
#include "catalog/reader/xml/elements.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <libxml/parser.h>
#include <libxml/SAX2.h>

#include "catalog/format/build/build.h"
#include "catalog/format/text/text.h"
#include "catalog/reader/core/xml.h"
#include "catalog/reader/xml/frame.h"
#include "catalog/reader/xml/prose.h"
#include "catalog/base/utf8.h"

#define SPACES " \t\r\n"
#define STRAY  "\xf4\x8f\xbf\xbd" /* U+10FFFD, for private use */

enum fault { FAULT_NONE, FAULT_SIZE, FAULT_DEPTH, FAULT_BYTES };

struct reading {
	const struct catalog_reader_elements *elements;
	xmlParserCtxt *parser;
	struct catalog_reader_xml_gate gate;
	struct catalog_buffer clean; /* sanitised input for the parser */
	char cut[4];                 /* a character that continues in the next block */
	size_t cut_len;
	xmlEntity stand_in; /* for the latest undeclared entity */
	char stand_in_text[CATALOG_READER_XML_ENTITY_BYTES_MAX];

	unsigned outer;                      /* open elements that are not collected whole */
	struct catalog_reader_element whole; /* the element being collected */
	const char *const *without;
	const struct catalog_reader_elements_mixed *mixed;
	struct catalog_reader_prose prose; /* its elements have no frames */
	struct catalog_reader_frame frames[CATALOG_READER_ELEMENTS_DEPTH_MAX];
	unsigned depth;   /* 0: no element is being collected */
	unsigned skipped; /* nesting depth of skipped elements */
	bool has_skipped_text;
	bool has_outer_text[CATALOG_READER_ELEMENTS_DEPTH_MAX + 2]; /* by `outer` */
	struct catalog_reader_frame_text text;
	size_t bytes;
	enum fault fault;

	char message[200]; /* the parser's first error */
	int line;
	int result; /* 0, or the result that stopped parsing */
};

static void stop(struct reading *reading, int result)
{
	if (reading->result == 0)
		reading->result = result;
	xmlStopParser(reading->parser);
}

/* libxml2's entity handlers require the parser itself as the callback argument. */
static struct reading *reading_of(void *parser)
{
	return ((xmlParserCtxt *)parser)->_private;
}

static bool is_listed(const char *const *names, const char *name)
{
	for (; names != NULL && *names != NULL; names++)
		if (strcmp(*names, name) == 0)
			return true;
	return false;
}

/* --- elements collected whole ---------------------------------------------------------------- */

static void close_frames(struct reading *reading)
{
	for (unsigned i = 0; i < reading->depth; i++)
		catalog_reader_frame_close(&reading->frames[i]);
	reading->skipped += reading->prose.depth;
	catalog_reader_prose_close(&reading->prose);
}

/* Discard an oversized or invalid element.  The fault is reported when the element ends. */
static void refuse(struct reading *reading, enum fault fault)
{
	if (reading->fault == FAULT_NONE)
		reading->fault = fault;
	close_frames(reading);
	reading->text.all.len = 0;
}

static void count(struct reading *reading, size_t bytes)
{
	reading->bytes += bytes;
	if (reading->bytes > (size_t)CATALOG_READER_RECORD_BYTES_MAX)
		refuse(reading, FAULT_SIZE);
}

static void begin_inner(struct reading *reading, const char *name, int attribute_count,
			const xmlChar *const *attributes)
{
	struct catalog_reader_frame frame = {.name = name, .text_start = reading->text.all.len};
	bool is_deep = reading->depth + reading->prose.depth == CATALOG_READER_ELEMENTS_DEPTH_MAX;
	size_t bytes = CATALOG_READER_FRAME_BYTES;
	int r;

	if (reading->skipped > 0 || reading->fault != FAULT_NONE || is_deep ||
	    (reading->prose.depth == 0 && is_listed(reading->without, name))) {
		if (is_deep && reading->skipped == 0)
			refuse(reading, FAULT_DEPTH);
		reading->skipped++;
		return;
	}
	r = catalog_reader_frame_attributes(attributes, attribute_count, &frame.attributes, &bytes);
	if (r == 0 && (reading->prose.depth > 0 || (reading->depth == 2 && reading->mixed != NULL &&
						    is_listed(reading->mixed->prose, name))))
		r = catalog_reader_prose_begin(&reading->prose, name, frame.attributes);
	else if (r == 0)
		reading->frames[reading->depth++] = frame;
	if (r != 0)
		stop(reading, r);
	count(reading, bytes);
}

/* Whether an element is text markup, which has no value of its own.  Some start a new line. */
static bool is_markup(const char *name, bool *ret_is_line)
{
	static const char *const lines[] = {"p", "br", "div", "li", "itm", NULL};
	static const char *const others[] = {"emph",   "hi",   "b",   "i",   "em",
					     "strong", "u",    "sub", "sup", "a",
					     "span",   "list", "ul",  "ol",  NULL};

	*ret_is_line = is_listed(lines, name);
	return *ret_is_line || is_listed(others, name);
}

static void tell_whole(struct reading *reading, struct catalog_value *value)
{
	static const struct {
		const char *found, *expected;
	} faults[] = {
		[FAULT_NONE] = {"", ""},
		[FAULT_SIZE] = {"a record that is too large", "a record of at most 8 MiB"},
		[FAULT_DEPTH] = {"elements that are nested too deeply",
				 "at most 100 levels of nesting"},
		[FAULT_BYTES] = {"bytes that are not valid in the encoding of the file",
				 "text in a single encoding"},
	};
	struct catalog_problem problem = {0};
	int r;

	snprintf(problem.found, sizeof problem.found, "%s", faults[reading->fault].found);
	snprintf(problem.expected, sizeof problem.expected, "%s", faults[reading->fault].expected);
	r = reading->elements->whole(reading->elements->arg, &reading->whole, value,
				     reading->fault == FAULT_NONE ? NULL : &problem);
	if (r != 0)
		stop(reading, r);
	reading->text.all.len = 0;
	reading->bytes = 0;
	reading->fault = FAULT_NONE;
}

static void end_skipped(struct reading *reading, const char *name)
{
	if (--reading->skipped > 0)
		return;
	if (reading->has_skipped_text && reading->fault == FAULT_NONE) {
		struct catalog_value **texts = &reading->frames[reading->depth - 1].texts;

		if (catalog_value_get(*texts, name) == NULL &&
		    catalog_reader_frame_add_child(texts, name, catalog_value_new_bool(true)) != 0)
			stop(reading, -ENOMEM);
	}
	reading->has_skipped_text = false;
}

/* Each paragraph of a complete text becomes a child that has the name of the text's element. */
static void end_prose(struct reading *reading, const char *name)
{
	struct catalog_reader_prose *prose = &reading->prose;
	struct catalog_reader_frame *parent = &reading->frames[reading->depth - 1];
	int r = catalog_reader_prose_end(prose, name);

	for (size_t i = 0;
	     r == 0 && prose->depth == 0 && i < catalog_value_count(prose->paragraphs); i++) {
		const struct catalog_value *one = catalog_value_at(prose->paragraphs, i, NULL);
		char room[32];
		const char *text = catalog_reader_build_text(one, room);

		parent->has_structure = true;
		r = catalog_reader_frame_add_child(&parent->children, name,
						   catalog_value_clone(one));
		if (r == 0 && text != NULL)
			r = catalog_reader_frame_add_child(&parent->texts, name,
							   catalog_value_new_string(text));
	}
	if (prose->depth == 0)
		catalog_reader_prose_close(prose);
	if (r != 0)
		stop(reading, r);
}

/* Whether any open element is markup, which keeps only the text of its content. */
static bool is_in_markup(const struct reading *reading)
{
	bool is_line;

	for (unsigned i = 1; i < reading->depth; i++)
		if (is_markup(reading->frames[i].name, &is_line))
			return true;
	return false;
}

/* Decide whether a child that has ended is a part of its parent's text.  Returns 0, -ENOMEM. */
static int place_text(struct reading *reading, const struct catalog_reader_frame *frame,
		      struct catalog_reader_frame *parent, const struct catalog_value *value)
{
	const struct catalog_reader_elements_mixed *mixed = reading->mixed;
	bool is_apart = mixed != NULL && (is_listed(mixed->apart, frame->name) ||
					  is_listed(mixed->names, parent->name));
	const char *url = catalog_value_text(catalog_value_get(value, "URI")); /* DDI */

	if (url == NULL && strcmp(frame->name, "ulink") == 0) /* EML */
		url = catalog_value_text(catalog_value_get(value, "url"));
	if (is_apart || frame->has_structure || !catalog_reader_frame_is_text(value)) {
		parent->has_structure = true;
		if (!is_in_markup(reading))
			reading->text.all.len = frame->text_start;
	}
	if (mixed == NULL || is_apart || url == NULL || !parent->has_text)
		return 0;
	return catalog_reader_text_address(url, frame->text_start, &reading->text.all);
}

static void end_inner(struct reading *reading, const char *name)
{
	struct catalog_reader_frame *frame, *parent;
	struct catalog_value *value = NULL, *texts = NULL;
	bool is_line = false;
	int r = 0;

	if (reading->skipped > 0) {
		end_skipped(reading, name);
		return;
	}
	if (reading->prose.depth > 0) {
		end_prose(reading, name);
		return;
	}
	frame = &reading->frames[--reading->depth];
	parent = reading->depth > 0 ? frame - 1 : NULL;
	if (reading->fault == FAULT_NONE && parent != NULL && is_markup(name, &is_line)) {
		parent->has_text =
			parent->has_text || frame->has_text ||
			(reading->mixed != NULL && reading->depth > 1 && frame->texts != NULL);
		if (is_line)
			r = catalog_buffer_append(&reading->text.all, "\n", 1);
	} else if (reading->fault == FAULT_NONE) {
		r = catalog_reader_frame_take_value(
			&reading->text, frame, reading->mixed != NULL && parent != NULL, &value);
	}
	if (r == 0)
		r = catalog_reader_frame_move_texts(&reading->text, frame, value,
						    parent != NULL ? &parent->texts : &texts);
	if (r == 0 && parent != NULL && value != NULL)
		r = place_text(reading, frame, parent, value);
	catalog_reader_frame_close(frame);
	if (r == 0 && parent != NULL && value != NULL) {
		r = catalog_reader_frame_add_child(&parent->children, name, value);
		value = NULL;
	}
	if (r != 0)
		stop(reading, r);
	else if (parent == NULL) {
		reading->whole.texts = catalog_value_first(texts);
		tell_whole(reading, value);
		value = NULL;
	}
	catalog_value_free(texts);
	catalog_value_free(value);
}

/* --- parser callbacks ------------------------------------------------------------------------ */

static void on_begin(void *parser, const xmlChar *name, const xmlChar *prefix, const xmlChar *space,
		     int space_count, const xmlChar **spaces, int attribute_count,
		     int defaulted_count, const xmlChar **attributes)
{
	struct reading *reading = reading_of(parser);
	struct catalog_reader_element element = {.space = space == NULL ? "" : (const char *)space,
						 .name = (const char *)name,
						 .line = (uint64_t)xmlSAX2GetLineNumber(parser)};
	struct catalog_reader_elements_wish wish = {0};
	struct catalog_value *map = NULL;
	size_t bytes = 0;
	int r;

	(void)prefix;
	(void)space_count;
	(void)spaces;
	(void)defaulted_count; /* defaults come last, and only from a DTD */
	if (reading->result != 0)
		return;
	if (reading->depth > 0) {
		begin_inner(reading, element.name, attribute_count, attributes);
		return;
	}
	r = catalog_reader_frame_attributes(attributes, attribute_count, &map, &bytes);
	if (r == 0)
		r = reading->elements->begin(reading->elements->arg, &element, map, &wish);
	if (r == 0 && wish.is_whole) {
		/* Names and namespaces live as long as the parser. */
		reading->whole = element;
		reading->without = wish.without;
		reading->mixed = wish.mixed;
		reading->frames[reading->depth++] =
			(struct catalog_reader_frame){.name = element.name, .attributes = map};
		count(reading, bytes);
		return;
	}
	catalog_value_free(map);
	if (r == 0 && ++reading->outer > CATALOG_READER_ELEMENTS_DEPTH_MAX) {
		reading->line = (int)element.line;
		snprintf(reading->message, sizeof reading->message,
			 "elements are nested too deeply (limit %d levels)",
			 CATALOG_READER_ELEMENTS_DEPTH_MAX);
		r = -EBADMSG;
	}
	if (r != 0)
		stop(reading, r);
}

static void on_end(void *parser, const xmlChar *name, const xmlChar *prefix, const xmlChar *space)
{
	struct reading *reading = reading_of(parser);
	const struct catalog_reader_element element = {
		.space = space == NULL ? "" : (const char *)space,
		.name = (const char *)name,
		.has_text = reading->has_outer_text[reading->outer]};
	int r;

	(void)prefix;
	if (reading->result != 0)
		return;
	if (reading->depth > 0) {
		end_inner(reading, element.name);
		return;
	}
	assert(reading->outer > 0);
	reading->has_outer_text[reading->outer--] = false;
	r = reading->elements->end(reading->elements->arg, &element);
	if (r != 0)
		stop(reading, r);
}

static void on_text(void *parser, const xmlChar *bytes, int len)
{
	struct reading *reading = reading_of(parser);
	const char *text = (const char *)bytes;
	size_t space = 0;

	while (space < (size_t)len && strchr(SPACES, text[space]) != NULL)
		space++;
	if (space < (size_t)len && reading->depth == 0)
		reading->has_outer_text[reading->outer] = true;
	if (space < (size_t)len && reading->skipped > 0)
		reading->has_skipped_text = true;
	if (reading->result != 0 || reading->depth == 0 || reading->skipped > 0 ||
	    reading->fault != FAULT_NONE)
		return;
	if (memmem(text, (size_t)len, STRAY, strlen(STRAY)) != NULL) {
		refuse(reading, FAULT_BYTES);
		return;
	}
	if (space < (size_t)len && reading->prose.depth == 0)
		reading->frames[reading->depth - 1].has_text = true;
	if (catalog_buffer_append(reading->prose.depth > 0 ? &reading->prose.text
							   : &reading->text.all,
				  text, (size_t)len) != 0)
		stop(reading, -ENOMEM);
	else
		count(reading, (size_t)len);
}

/* An undeclared entity, such as HTML's "&eacute;", expands to its own reference, which is decoded
 * later with the text.  The expansion refers only to a predefined entity, so one stand-in suffices.
 */
static xmlEntity *on_reference(void *parser, const xmlChar *name)
{
	struct reading *reading = reading_of(parser);
	xmlEntity *declared = xmlSAX2GetEntity(parser, name);
	int len;

	if (declared != NULL)
		return declared;
	len = snprintf(reading->stand_in_text, sizeof reading->stand_in_text, "&amp;%s;",
		       (const char *)name);
	if ((size_t)len >= sizeof reading->stand_in_text)
		return NULL;
	reading->stand_in = (xmlEntity){.type = XML_ENTITY_DECL,
					.etype = XML_INTERNAL_GENERAL_ENTITY,
					.name = name,
					.orig = (xmlChar *)reading->stand_in_text,
					.content = (xmlChar *)reading->stand_in_text,
					.length = len};
	return &reading->stand_in;
}

static void on_error(void *parser, CATALOG_READER_XML_ERROR *error)
{
	struct reading *reading = reading_of(parser);
	const char *text = error->message == NULL ? "not valid XML" : error->message;

	/* Ignore non-fatal errors, such as an undeclared prefix. */
	if (error->level != XML_ERR_FATAL || reading->message[0] != '\0')
		return;
	if ((error->code == XML_ERR_DOCUMENT_END || error->code == XML_ERR_TAG_NOT_FINISHED) &&
	    reading->depth + reading->outer > 0)
		text = CATALOG_READER_XML_TRUNCATED;
	if (strstr(text, "Huge input lookup") != NULL || strstr(text, "Buffer size limit") != NULL)
		text = "a tag, comment or CDATA section is too long (limit 10 MB)";
	reading->line = error->line;
	snprintf(reading->message, sizeof reading->message, "%s", text);
	reading->message[strcspn(reading->message, "\n")] = '\0';
}

/* --- feeding --------------------------------------------------------------------------------- */

/* The length of the UTF-8 sequence that starts with this byte; 1 if it starts none. */
static size_t length_of(unsigned char first)
{
	return first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc0 ? 2 : 1;
}

/* Append text to the parser's input, replacing characters that XML does not allow. */
static int clean(struct reading *reading, const char *text, size_t len, bool is_last)
{
	int r = 0;

	for (size_t i = 0; i < len && r == 0;) {
		size_t plain = i;
		uint32_t character;
		int used;

		while (plain < len && (text[plain] & 0x80) == 0 &&
		       ((unsigned char)text[plain] >= ' ' ||
			strchr("\t\r\n", text[plain]) != NULL) &&
		       text[plain] != '\0')
			plain++;
		r = catalog_buffer_append(&reading->clean, text + i, plain - i);
		i = plain;
		if (i == len || r != 0)
			break;
		used = catalog_utf8_next(text + i, len - i, &character);
		if (used < 0 && !is_last && len - i < length_of((unsigned char)text[i])) {
			reading->cut_len = len - i;
			memcpy(reading->cut, text + i, reading->cut_len);
			break;
		}
		if (used < 0)
			r = catalog_buffer_append(&reading->clean, STRAY, strlen(STRAY));
		else if (character < ' ' || character == 0xfffe || character == 0xffff)
			r = catalog_buffer_append(&reading->clean, " ", 1);
		else
			r = catalog_buffer_append(&reading->clean, text + i, (size_t)used);
		i += used < 0 ? 1 : (size_t)used;
	}
	return r;
}

/* Pass a block of the file to the parser.  An empty block marks the end. */
static int feed(struct reading *reading, const char *block, size_t len)
{
	char joined[8];
	size_t cut = reading->cut_len, more = 0;
	bool is_last = len == 0;
	int r = 0;

	reading->clean.len = 0;
	reading->cut_len = 0;
	if (cut > 0) {
		size_t wanted = length_of((unsigned char)reading->cut[0]);

		more = wanted - cut < len ? wanted - cut : len;
		memcpy(joined, reading->cut, cut);
		memcpy(joined + cut, block, more);
		r = clean(reading, joined, cut + more, is_last);
	}
	if (r == 0 && reading->cut_len == 0)
		r = clean(reading, block + more, len - more, is_last);
	if (r != 0)
		return r;
	r = catalog_reader_xml_feed(&reading->gate, reading->parser,
				    catalog_buffer_span(&reading->clean), is_last);
	if (reading->result == 0)
		reading->result = r;
	return reading->result;
}

static int read_all(struct reading *reading, struct catalog_reader_source *source)
{
	char block[CATALOG_READER_SOURCE_BLOCK_BYTES];
	size_t len = 1;
	int r = catalog_reader_source_rewind(source);

	while (r == 0 && len > 0) {
		r = catalog_reader_source_read(source, block, &len);
		if (r == 0)
			r = feed(reading, block, len);
	}
	return r;
}

static xmlParserCtxt *new_parser(struct reading *reading)
{
	xmlSAXHandler handler = {0};
	xmlParserCtxt *parser;

	if (xmlSAXVersion(&handler, 2) != 0)
		return NULL;
	handler.startElementNs = on_begin;
	handler.endElementNs = on_end;
	handler.characters = on_text;
	handler.ignorableWhitespace = on_text;
	handler.cdataBlock = on_text;
	handler.comment = NULL;
	handler.processingInstruction = NULL;
	handler.reference = NULL;
	handler.getEntity = on_reference;
	handler.externalSubset = NULL;
	handler.resolveEntity = NULL;
	handler.serror = on_error;
	parser = catalog_reader_xml_parser_new(&handler, NULL);
	if (parser == NULL)
		return NULL;
	parser->_private = reading;
	return parser;
}

int catalog_reader_elements_read(struct catalog_reader_source *source,
				 const struct catalog_reader_elements *elements,
				 struct catalog_reader_error *ret_error)
{
	struct reading *reading = calloc(1, sizeof *reading);
	int r;

	if (reading == NULL)
		return -ENOMEM;
	reading->elements = elements;
	reading->parser = new_parser(reading);
	r = reading->parser == NULL ? -ENOMEM : read_all(reading, source);
	if (r == -EBADMSG && reading->gate.refusal[0] != '\0')
		snprintf(ret_error->text, sizeof ret_error->text, "line %" PRIu64 ": %s",
			 reading->gate.refusal_line, reading->gate.refusal);
	else if (r == -EBADMSG && reading->message[0] != '\0')
		snprintf(ret_error->text, sizeof ret_error->text,
			 "line %d: %s; the rest of the file cannot be read until this XML error is "
			 "corrected",
			 reading->line, reading->message);
	close_frames(reading);
	if (reading->parser != NULL) {
		xmlFreeDoc(reading->parser->myDoc); /* holds the entities */
		xmlFreeParserCtxt(reading->parser);
	}
	catalog_reader_xml_close(&reading->gate);
	catalog_buffer_close(&reading->clean);
	catalog_buffer_close(&reading->text.all);
	catalog_buffer_close(&reading->text.piece);
	free(reading);
	return r;
}
