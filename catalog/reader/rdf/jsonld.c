/* A JSON-LD document is read as what it says: statements, which go the way of all RDF.  So a
 * dataset may be nested, or scattered over "@graph", and memory does not grow with the document.
 *
 * The file is scanned twice: for the context of the object that holds the records, which may stand
 * behind them; then for the records.  A record that is too large may be a catalogue within "@graph":
 * it is copied to a temporary file and read in the same way.
 */
#include "catalog/reader/core/format.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/reader/json/json.h"
#include "catalog/reader/rdf/dcat_deliver.h"
#include "catalog/format/jsonld_node.h"

#define DCAT      "http://www.w3.org/ns/dcat#"
#define DEPTH_MAX 3 /* of large records within each other */

enum { IRI_ROOM = CATALOG_READER_JSONLD_IRI_BYTES_MAX, NO_CATALOGUE = INT_MAX };

struct reading {
	struct catalog_reader_jsonld_nodes *nodes;
	struct catalog_reader_sink *sink;
	const char *temporary_dir;
	struct catalog_reader_error *error;
	unsigned depth;       /* 0 for the file itself */
	uint64_t lines_above; /* of the file, before the text that is being read */
	FILE *large;          /* the text of a record that is too large; NULL: there is none */
	/* Of the object that holds the records. */
	struct catalog_value *context_value;
	char container[IRI_ROOM];
	bool has_container; /* there is such an object */
	bool is_dataset_array, is_graph_array;
	struct catalog_reader_jsonld_context contexts[CATALOG_READER_JSONLD_CONTEXTS_MAX];
	const struct catalog_reader_jsonld_context *context;
};

static int found_array(void *arg, const char *path)
{
	struct reading *reading = arg;

	if (path[0] != '\0') {
		reading->has_container = true;
		reading->is_dataset_array = strstr(path, "dataset") != NULL;
		reading->is_graph_array = strcmp(path, "@graph") == 0;
	}
	return 0;
}

/* First scan: the context and the name of the object that holds the records. */
static int found_context(void *arg, const char *key, const struct catalog_reader_json_item *item)
{
	struct reading *reading = arg;
	struct catalog_value *value = NULL;
	int r;

	if (item->is_too_big || (strcmp(key, "@context") != 0 && strcmp(key, "@id") != 0))
		return 0;
	r = catalog_json_read(item->text, &value, NULL);
	if (r < 0)
		return r == -ENOMEM ? r : 0; /* it is found again, and told, where it counts */
	if (strcmp(key, "@context") == 0 && reading->context_value == NULL) {
		reading->context_value = value;
		return 0;
	}
	if (strcmp(key, "@id") == 0 && catalog_value_text(value) != NULL)
		snprintf(reading->container, sizeof reading->container, "%s",
			 catalog_value_text(value));
	catalog_value_free(value);
	return 0;
}

static int reject(struct reading *reading, const struct catalog_reader_json_item *item,
		  const struct catalog_json_error *error)
{
	struct catalog_reader_place place = {.line = reading->lines_above + item->line};
	char found[300];

	snprintf(found, sizeof found, "an error at line %" PRIu64 ", column %zu (%s)",
		 place.line + error->line - 1, error->column, error->text);
	return catalog_reader_sink_reject(reading->sink, &place, found, "valid JSON (RFC 8259)");
}

/* Read an item; one that cannot be read is told as rejected, and *ret_value is NULL: datasets may
 * be in it.  Returns 0, -ENOMEM, or what the sink returned. */
static int read_item(struct reading *reading, const struct catalog_reader_json_item *item,
		     struct catalog_value **ret_value)
{
	struct catalog_reader_place place = {.line = reading->lines_above + item->line};
	struct catalog_json_error error;
	int r;

	*ret_value = NULL;
	if (item->is_too_big)
		return catalog_reader_sink_reject(reading->sink, &place,
						  "a record that is too large",
						  "a record of at most 8 MiB");
	r = catalog_json_read(item->text, ret_value, &error);
	if (r == -EBADMSG)
		return reject(reading, item, &error);
	if (r == -E2BIG)
		return catalog_reader_sink_reject(reading->sink, &place,
						  "JSON that is nested too deeply",
						  "at most 24 levels of nesting");
	return r;
}

/* Second scan: what else the object that holds the records says. */
static int found_member(void *arg, const char *key, const struct catalog_reader_json_item *item)
{
	struct reading *reading = arg;
	struct catalog_reader_jsonld_term *term;
	struct catalog_value *value = NULL;
	int r;

	if (!reading->has_container || strcmp(key, "@context") == 0 || strcmp(key, "@id") == 0)
		return 0;
	r = read_item(reading, item, &value);
	if (r != 0 || value == NULL)
		return r;
	term = malloc(sizeof *term);
	reading->nodes->line = reading->lines_above + item->line;
	r = term == NULL ? -ENOMEM
			 : catalog_reader_jsonld_node_member(reading->nodes, reading->context,
							     reading->container, key, value, term);
	free(term);
	catalog_value_free(value);
	return r;
}

/* Outside all contexts. */
static const struct catalog_reader_jsonld_context nothing;

static int gather(struct reading *reading, const struct catalog_reader_jsonld_context *outer,
		  struct catalog_reader_source *source);

static int found_overflow(void *arg, struct catalog_span text)
{
	struct reading *reading = arg;
	int r = 0;

	if (reading->is_dataset_array || reading->depth == DEPTH_MAX)
		return 0;
	if (reading->large == NULL)
		r = catalog_reader_temporary_open(reading->temporary_dir, &reading->large);
	if (r == 0 && fwrite(text.bytes, 1, text.len, reading->large) != text.len)
		r = -errno;
	return r;
}

/* Read a record that is too large as a catalogue.  Returns NO_CATALOGUE if it is none. */
static int read_large(struct reading *reading, uint64_t line)
{
	struct catalog_reader_source source = {.file = reading->large};
	struct reading *inner = calloc(1, sizeof *inner);
	int r = inner == NULL ? -ENOMEM : fflush(source.file) != 0 ? -errno : 0;

	reading->large = NULL; /* the source's now */
	if (r == 0) {
		inner->nodes = reading->nodes;
		inner->sink = reading->sink;
		inner->temporary_dir = reading->temporary_dir;
		inner->error = reading->error;
		inner->depth = reading->depth + 1;
		inner->lines_above = reading->lines_above + line - 1;
		r = gather(inner, reading->context, &source);
	}
	catalog_reader_source_close(&source);
	free(inner);
	return r;
}

static int found_record(void *arg, const struct catalog_reader_json_item *item)
{
	struct reading *reading = arg;
	struct catalog_value *value = NULL;
	char subject[IRI_ROOM];
	int r = reading->large != NULL ? read_large(reading, item->line) : NO_CATALOGUE;

	if (r == NO_CATALOGUE)
		r = read_item(reading, item, &value);
	if (r != 0 || value == NULL)
		return r;
	reading->nodes->line = reading->lines_above + item->line;
	if (catalog_value_type(value) == CATALOG_VALUE_MAP)
		r = catalog_reader_jsonld_node_read(
			reading->nodes, reading->context, value,
			reading->is_dataset_array ? DCAT "Dataset" : NULL, subject);
	catalog_value_free(value);
	return r;
}

static int gather(struct reading *reading, const struct catalog_reader_jsonld_context *outer,
		  struct catalog_reader_source *source)
{
	const struct catalog_reader_json_found contexts = {
		.member = found_context, .array = found_array, .arg = reading};
	const struct catalog_reader_json_found records = {.record = found_record,
							  .member = found_member,
							  .overflow = found_overflow,
							  .arg = reading};
	char iri[IRI_ROOM];
	int r = catalog_reader_json_scan(source, &contexts, reading->error);

	if (reading->depth > 0 &&
	    (r == -EBADMSG || (r == 0 && !reading->is_dataset_array && !reading->is_graph_array)))
		r = NO_CATALOGUE;
	reading->context = outer;
	if (r == 0 && reading->has_container)
		reading->context = catalog_reader_jsonld_node_enter(
			reading->nodes, outer, reading->context_value, reading->contexts);
	if (r == 0) {
		catalog_reader_jsonld_node_name(
			reading->nodes, reading->context,
			reading->container[0] != '\0' ? reading->container : NULL, iri);
		memcpy(reading->container, iri, sizeof iri);
		r = catalog_reader_json_scan(source, &records, reading->error);
	}
	if (reading->large != NULL)
		(void)fclose(reading->large); /* it is discarded */
	catalog_value_free(reading->context_value);
	return r;
}

static int say(void *graph, const struct catalog_reader_statement *statement)
{
	return catalog_reader_graph_add(graph, statement);
}

int catalog_reader_jsonld_read(struct catalog_reader_source *source,
			       const struct catalog_reader_options *options,
			       struct catalog_reader_sink *sink,
			       struct catalog_reader_error *ret_error)
{
	struct catalog_reader_jsonld_nodes nodes = {.say = say};
	struct reading *reading = calloc(1, sizeof *reading);
	struct catalog_reader_graph *graph = NULL;
	uint64_t count = sink->count;
	int r;

	if (reading == NULL)
		return -ENOMEM;
	reading->nodes = &nodes;
	reading->sink = sink;
	reading->temporary_dir = options->temporary_dir;
	reading->error = ret_error;
	r = catalog_reader_graph_new(options->temporary_dir, &graph);
	nodes.arg = graph;
	if (r == 0)
		r = gather(reading, &nothing, source);
	if (r == 0)
		r = catalog_reader_dcat_deliver(graph, options, sink, ret_error);
	/* Without its context a document says nothing, unless its names are DCAT's. */
	if ((r == 0 || r == -EBADMSG) && sink->count == count && nodes.unknown[0] != '\0') {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "unknown @context \"%.120s\"; remote contexts are not downloaded, so "
			 "include the context in the file",
			 nodes.unknown);
		r = -EBADMSG;
	}
	catalog_reader_graph_free(graph);
	free(reading);
	return r;
}
