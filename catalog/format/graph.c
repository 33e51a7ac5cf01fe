/* Statements are spooled under their subject.  Subjects that are said to be datasets are also
 * listed in a file, in the order of the source; each is then put together by looking up its
 * statements, those of what it points to, and so on.
 */
#include "catalog/format/graph.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/iri.h"
#include "catalog/base/map.h"
#include "catalog/base/span.h"
#include "catalog/format/build/build.h"
#include "catalog/format/spool/queue.h"
#include "catalog/format/spool/spool.h"

#define TAG_BYTES_MAX  60
#define LIST_COUNT_MAX 5000
#define USUAL_BYTES    1024 /* of the statements about one subject */
#define REPEAT_BYTES   8192 /* of them, in which a repeated statement is looked for */
#define RDF            "http://www.w3.org/1999/02/22-rdf-syntax-ns#"
#define XSD_STRING     "http://www.w3.org/2001/XMLSchema#string"
#define SERVES         "http://www.w3.org/ns/dcat#servesDataset"
#define NEXT           "http://www.w3.org/ns/hydra/core#next"
#define NEXT_PAGE      "http://www.w3.org/ns/hydra/core#nextPage"
#define TOTAL          "http://www.w3.org/ns/hydra/core#totalItems"
#define SERVICE        "urn:fedcat:service"

enum kind { KIND_REFERENCE, KIND_PLAIN, KIND_LANGUAGE, KIND_TYPED };

/* What precedes the three texts of a spooled statement.  Without them it marks a statement that was
 * too long, so that only the datasets that need it are rejected. */
struct head {
	uint64_t line, number;
	enum kind kind;
};

/* A spooled statement; texts borrowed. */
struct statement {
	struct head head;
	const char *predicate, *object, *qualifier;
};

struct catalog_reader_graph {
	struct catalog_reader_spool *spool;
	struct catalog_reader_queue *datasets; /* subject, and which statement says so */
	uint64_t count;                        /* statements */
	bool has_catalog;
	uint64_t total; /* that the catalogue says it has */
	char *next_page; /* NULL: none */
	struct catalog_buffer value;
	/* Of the dataset in work. */
	size_t nodes, bytes;
	const char *path[CATALOG_READER_GRAPH_DEPTH_MAX];
};

/* What is a dataset. */
static const char *const dataset_types[] = {
	"dcat:Dataset",
	"dcat:DatasetSeries",
	"schema:Dataset",
};

/* What stands for itself, and is no part of a dataset that points to it. */
static const char *const own_types[] = {
	"dcat:Dataset",       "dcat:DatasetSeries", "dcat:Catalog",
	"dcat:CatalogRecord", "schema:Dataset",
};

/* What a dataset has, and the columns of Croissant only name: each would have the whole file. */
static const char *const file_types[] = {
	"http://mlcommons.org/croissant/FileObject",
	"http://mlcommons.org/croissant/FileSet",
	"http://mlcommons.org/schema/FileObject",
	"http://mlcommons.org/schema/FileSet",
};

int catalog_reader_graph_new(const char *temporary_dir, struct catalog_reader_graph **ret_graph)
{
	struct catalog_reader_graph *graph = calloc(1, sizeof *graph);
	int r;

	if (graph == NULL)
		return -ENOMEM;
	r = catalog_reader_spool_new(temporary_dir, &graph->spool);
	if (r == 0)
		r = catalog_reader_queue_new(temporary_dir, &graph->datasets);
	if (r < 0) {
		catalog_reader_graph_free(graph);
		return r;
	}
	*ret_graph = graph;
	return 0;
}

void catalog_reader_graph_free(struct catalog_reader_graph *graph)
{
	if (graph == NULL)
		return;
	catalog_reader_queue_free(graph->datasets);
	catalog_reader_spool_free(graph->spool);
	catalog_buffer_close(&graph->value);
	free(graph->next_page);
	free(graph);
}

static bool is_type(const char *predicate)
{
	return strcmp(predicate, RDF "type") == 0;
}

/* Whether a statement says that its subject is a dataset; graph->value is used.  Returns 1, 0,
 * -ENOMEM. */
static int says_dataset(struct catalog_reader_graph *graph, const char *predicate,
			const char *object)
{
	int r;

	if (!is_type(predicate))
		return 0;
	graph->value.len = 0;
	r = catalog_iri_compact(object, &graph->value);
	if (r < 0)
		return r;
	if (strcmp((const char *)graph->value.bytes, "dcat:Catalog") == 0)
		graph->has_catalog = true;
	return catalog_one_of_texts((const char *)graph->value.bytes, dataset_types,
			sizeof dataset_types / sizeof *dataset_types);
}

/* A language tag as BCP 47 recommends to write it, "en-GB" and "zh-Hans": parsers change it. */
static const char *write_tag(const char *tag, char room[TAG_BYTES_MAX + 1])
{
	size_t begin = 0, i;

	for (i = 0; tag[i] != '\0' && i < TAG_BYTES_MAX; i++) {
		size_t len = strcspn(tag + begin, "-");

		if (tag[i] == '-')
			begin = i + 1;
		room[i] = (char)(begin > 0 && (len == 2 || (len == 4 && i == begin))
					 ? toupper((unsigned char)tag[i])
					 : tolower((unsigned char)tag[i]));
	}
	room[i] = '\0';
	return room;
}

static int add(struct catalog_reader_graph *graph, const struct catalog_reader_statement *s)
{
	char tag[TAG_BYTES_MAX + 1];
	struct head head = {.line = s->line, .number = graph->count, .kind = KIND_REFERENCE};
	const char *qualifier = "";
	int r;

	if (s->is_literal && s->language != NULL && s->language[0] != '\0') {
		head.kind = KIND_LANGUAGE;
		qualifier = write_tag(s->language, tag);
	} else if (s->is_literal && s->datatype != NULL && strcmp(s->datatype, XSD_STRING) != 0) {
		head.kind = KIND_TYPED;
		qualifier = s->datatype;
	} else if (s->is_literal) {
		head.kind = KIND_PLAIN;
	}
	r = s->is_literal ? 0 : says_dataset(graph, s->predicate, s->object);
	if (r == 1)
		r = catalog_reader_queue_add(graph->datasets, graph->count, s->subject);
	if (r < 0)
		return r;
	graph->value.len = 0;
	r = catalog_buffer_append(&graph->value, &head, sizeof head);
	if (r == 0)
		r = catalog_buffer_append(&graph->value, s->predicate, strlen(s->predicate) + 1);
	if (r == 0)
		r = catalog_buffer_append(&graph->value, s->object, strlen(s->object) + 1);
	if (r == 0)
		r = catalog_buffer_append(&graph->value, qualifier, strlen(qualifier) + 1);
	if (r == 0 && graph->value.len > CATALOG_READER_SPOOL_VALUE_BYTES_MAX)
		graph->value.len = sizeof head;
	if (r == 0)
		r = catalog_reader_spool_add(graph->spool, catalog_span_of(s->subject),
					     catalog_buffer_span(&graph->value));
	if (r == 0)
		graph->count++;
	return r;
}

int catalog_reader_graph_add(struct catalog_reader_graph *graph,
			     const struct catalog_reader_statement *s)
{
	struct catalog_reader_statement inverse = {.line = s->line};
	int r;

	if (s->subject[0] == '\0' || (!s->is_literal && s->object[0] == '\0'))
		return 0; /* what has no name, nothing can be said of */
	if (s->is_literal && strcmp(s->predicate, TOTAL) == 0) {
		uint64_t total = strtoull(s->object, NULL, 10); /* 0 if it is no number */

		graph->total = total > graph->total ? total : graph->total;
	}
	if (graph->next_page == NULL &&
	    (strcmp(s->predicate, NEXT) == 0 || strcmp(s->predicate, NEXT_PAGE) == 0) &&
	    s->object[0] != '\0') {
		graph->next_page = strdup(s->object);
		if (graph->next_page == NULL)
			return -ENOMEM;
	}
	r = add(graph, s);
	if (r < 0 || s->is_literal || strcmp(s->predicate, SERVES) != 0)
		return r;
	inverse.subject = s->object;
	inverse.predicate = SERVICE;
	inverse.object = s->subject;
	return add(graph, &inverse);
}

bool catalog_reader_graph_is_foreign(const struct catalog_reader_graph *graph)
{
	return graph->count > 0 && !graph->has_catalog;
}

bool catalog_reader_graph_is_empty(const struct catalog_reader_graph *graph)
{
	return graph->count == 0;
}

const char *catalog_reader_graph_next_page(const struct catalog_reader_graph *graph)
{
	return graph->next_page;
}

uint64_t catalog_reader_graph_total(const struct catalog_reader_graph *graph)
{
	return graph->total;
}

int catalog_reader_graph_finish(struct catalog_reader_graph *graph)
{
	int r = catalog_reader_queue_finish(graph->datasets);

	return r == 0 ? catalog_reader_spool_sort(graph->spool) : r;
}

/* --- nodes -------------------------------------------------------------------------- */

/* Read a statement out of bytes that graph_add made. */
static size_t unpack(const uint8_t *bytes, struct statement *ret_statement)
{
	const char *text = (const char *)bytes + sizeof ret_statement->head;

	memcpy(&ret_statement->head, bytes, sizeof ret_statement->head);
	ret_statement->predicate = text;
	ret_statement->object = text + strlen(text) + 1;
	ret_statement->qualifier = ret_statement->object + strlen(ret_statement->object) + 1;
	return (size_t)(ret_statement->qualifier + strlen(ret_statement->qualifier) + 1 -
			(const char *)bytes);
}

/* Read all that is said of subject.  Returns 0, -ENOENT if nothing is, -E2BIG, -EIO, -ENOMEM. */
static int load(struct catalog_reader_graph *graph, const char *subject,
		struct catalog_buffer *statements)
{
	struct catalog_span value;
	int r = catalog_reader_spool_seek(graph->spool, catalog_span_of(subject));

	if (r == 0)
		r = catalog_buffer_reserve(statements, USUAL_BYTES);
	while (r == 0) {
		r = catalog_reader_spool_next(graph->spool, &value);
		if (r == -ENOENT)
			return 0;
		if (r == 0 && (value.len == sizeof(struct head) ||
			       graph->bytes + value.len > CATALOG_READER_RECORD_BYTES_MAX))
			return -E2BIG;
		if (r == 0)
			r = catalog_buffer_append(statements, value.bytes, value.len);
		graph->bytes += value.len;
	}
	return r;
}

/* Set property of node: one value stands alone, more are a list. */
static int add_value(struct catalog_value *node, const char *name, bool is_always_list,
		     struct catalog_value *child)
{
	const struct catalog_value *there = catalog_value_get(node, name);
	struct catalog_value *list = NULL;
	int r;

	if (there == NULL && !is_always_list)
		return catalog_value_set(node, name, child);
	if (catalog_value_type(there) == CATALOG_VALUE_LIST)
		/* It is ours: the node was made here. */
		return catalog_value_append((struct catalog_value *)(uintptr_t)there, child);
	list = catalog_value_new_list();
	r = list == NULL ? -ENOMEM : 0;
	if (r == 0 && there != NULL)
		r = catalog_value_append(list, catalog_value_take(node, name));
	if (r < 0) {
		catalog_value_free(list);
		catalog_value_free(child);
		return r;
	}
	r = catalog_value_append(list, child);
	if (r < 0) {
		catalog_value_free(list);
		return r;
	}
	return catalog_value_set(node, name, list);
}

static struct catalog_value *new_pair(const char *a, const char *a_text, const char *b,
				      const char *b_text)
{
	struct catalog_value *map = catalog_map_of(a, catalog_value_new_string(a_text));

	if (b != NULL)
		catalog_map_text(&map, b, b_text);
	return map;
}

static int make_literal(const struct statement *s, struct catalog_value **ret_value)
{
	struct catalog_buffer name = {0};
	int r = 0;

	if (s->head.kind == KIND_PLAIN) {
		*ret_value = catalog_value_new_string(s->object);
	} else if (s->head.kind == KIND_LANGUAGE) {
		*ret_value = new_pair("@value", s->object, "@language", s->qualifier);
	} else {
		r = catalog_iri_compact(s->qualifier, &name);
		*ret_value =
			r < 0 ? NULL
			      : new_pair("@value", s->object, "@type", (const char *)name.bytes);
		catalog_buffer_close(&name);
	}
	return *ret_value == NULL ? -ENOMEM : 0;
}

static int make_node(struct catalog_reader_graph *graph, const char *subject, size_t depth,
		     struct catalog_buffer *statements, struct catalog_value **ret_node);
static int make_object(struct catalog_reader_graph *graph, const char *object, size_t depth,
		       struct catalog_value **ret_value);

/* The first object of a property among statements; NULL if there is none. */
static const char *find_object(const struct catalog_buffer *statements, const char *predicate,
			       struct statement *ret_statement)
{
	for (size_t at = 0; at < statements->len;) {
		at += unpack(statements->bytes + at, ret_statement);
		if (strcmp(ret_statement->predicate, predicate) == 0)
			return ret_statement->object;
	}
	return NULL;
}

/* A chain of rdf:first and rdf:rest as {"@list"}.  statements are those of its first link. */
static int make_list(struct catalog_reader_graph *graph, size_t depth,
		     struct catalog_buffer *statements, struct catalog_value **ret_value)
{
	struct catalog_value *list = catalog_value_new_list(), *map = catalog_value_new_map();
	size_t count = 0;
	int r = list == NULL || map == NULL ? -ENOMEM : 0;

	while (r == 0) {
		struct statement first, rest;
		struct catalog_value *child = NULL;

		if (++count > LIST_COUNT_MAX)
			r = -E2BIG;
		else if (find_object(statements, RDF "first", &first) == NULL)
			break;
		else if (first.head.kind == KIND_REFERENCE)
			r = make_object(graph, first.object, depth + 1, &child);
		else
			r = make_literal(&first, &child);
		if (r == 0)
			r = catalog_value_append(list, child);
		if (r < 0 || find_object(statements, RDF "rest", &rest) == NULL ||
		    strcmp(rest.object, RDF "nil") == 0)
			break;
		/* rest lies in the statements that are replaced. */
		struct catalog_buffer next = {0};

		r = load(graph, rest.object, &next);
		catalog_buffer_close(statements);
		*statements = next;
		if (r == -ENOENT) {
			r = 0;
			break;
		}
	}
	if (r == 0) {
		r = catalog_value_set(map, "@list", list);
		list = NULL;
	}
	if (r == 0) {
		*ret_value = map;
		map = NULL;
	}
	catalog_value_free(list);
	catalog_value_free(map);
	return r;
}

/* Whether statements are those of something that is no part of another at this depth. */
static int is_own(const struct catalog_buffer *statements, size_t depth, bool *ret_own)
{
	struct catalog_buffer name = {0};
	struct statement s;
	int r = 0;

	*ret_own = false;
	for (size_t at = 0; at < statements->len && r == 0;) {
		at += unpack(statements->bytes + at, &s);
		if (!is_type(s.predicate))
			continue;
		name.len = 0;
		r = catalog_iri_compact(s.object, &name);
		if (r == 0 && (catalog_one_of_texts((const char *)name.bytes, own_types,
					sizeof own_types / sizeof *own_types) ||
			       (depth > 1 && catalog_one_of_texts((const char *)name.bytes, file_types,
						      sizeof file_types / sizeof *file_types))))
			*ret_own = true;
	}
	catalog_buffer_close(&name);
	return r;
}

static int make_object(struct catalog_reader_graph *graph, const char *object, size_t depth,
		       struct catalog_value **ret_value)
{
	struct catalog_buffer statements = {0};
	bool own = false, is_loop = false;
	int r = -ENOENT;

	for (size_t i = 0; i < depth; i++)
		is_loop = is_loop || strcmp(graph->path[i], object) == 0;
	if (!is_loop && depth < CATALOG_READER_GRAPH_DEPTH_MAX && strcmp(object, RDF "nil") != 0)
		r = load(graph, object, &statements);
	if (r == 0)
		r = is_own(&statements, depth, &own);
	if (r == 0 && !own) {
		struct statement first;

		if (++graph->nodes > CATALOG_READER_GRAPH_NODES_MAX)
			r = -E2BIG;
		graph->path[depth] = object;
		if (r == 0 && find_object(&statements, RDF "first", &first) != NULL)
			r = make_list(graph, depth, &statements, ret_value);
		else if (r == 0)
			r = make_node(graph, object, depth, &statements, ret_value);
	} else if (r == 0 || r == -ENOENT) {
		/* The name of a blank node says nothing, and another reading would give another. */
		*ret_value = strncmp(object, "_:", 2) == 0 ? catalog_value_new_map()
							   : new_pair("@id", object, NULL, NULL);
		r = *ret_value == NULL ? -ENOMEM : 0;
	}
	catalog_buffer_close(&statements);
	return r;
}

static int add_statement(struct catalog_reader_graph *graph, const struct statement *s,
			 size_t depth, struct catalog_value *node)
{
	struct catalog_buffer name = {0}, type = {0};
	struct catalog_value *child = NULL;
	int r;

	if (is_type(s->predicate) && s->head.kind == KIND_REFERENCE) {
		r = catalog_iri_compact(s->object, &type);
		if (r == 0)
			r = add_value(node, "@type", true,
				      catalog_value_new_string((const char *)type.bytes));
		catalog_buffer_close(&type);
		return r;
	}
	/* A service may serve thousands; each has it the other way round. */
	if (depth > 0 && strcmp(s->predicate, SERVES) == 0)
		return 0;
	r = catalog_iri_compact(s->predicate, &name);
	if (r == 0 && s->head.kind == KIND_REFERENCE)
		r = make_object(graph, s->object, depth + 1, &child);
	else if (r == 0)
		r = make_literal(s, &child);
	if (r == 0)
		r = add_value(node, (const char *)name.bytes, false, child);
	catalog_buffer_close(&name);
	return r;
}

/* Whether s, which begins at end, repeats an earlier statement.  A graph is a set, but many files
 * describe a shared contact or licence again with each dataset. */
static bool is_repeated(const struct catalog_buffer *statements, size_t end,
			const struct statement *s)
{
	struct statement earlier;

	for (size_t at = 0; at < end && at < REPEAT_BYTES;) {
		at += unpack(statements->bytes + at, &earlier);
		if (earlier.head.kind == s->head.kind && strcmp(earlier.object, s->object) == 0 &&
		    strcmp(earlier.predicate, s->predicate) == 0 &&
		    strcmp(earlier.qualifier, s->qualifier) == 0)
			return true;
	}
	return false;
}

static int make_node(struct catalog_reader_graph *graph, const char *subject, size_t depth,
		     struct catalog_buffer *statements, struct catalog_value **ret_node)
{
	struct catalog_value *node = catalog_value_new_map();
	struct statement s;
	int r = node == NULL ? -ENOMEM : 0;

	assert(depth < CATALOG_READER_GRAPH_DEPTH_MAX);
	graph->path[depth] = subject;
	if (r == 0 && strncmp(subject, "_:", 2) != 0)
		r = catalog_value_set_lasting(node, "@id", catalog_value_new_string(subject));
	for (size_t at = 0; at < statements->len && r == 0;) {
		size_t len = unpack(statements->bytes + at, &s);

		if (!is_repeated(statements, at, &s))
			r = add_statement(graph, &s, depth, node);
		at += len;
	}
	if (r < 0) {
		catalog_value_free(node);
		return r;
	}
	*ret_node = node;
	return 0;
}

/* The number and line of the first statement that says that this is a dataset. */
static int first_said(struct catalog_reader_graph *graph, const struct catalog_buffer *statements,
		      struct head *ret_head)
{
	struct statement s;
	int r = 0;

	for (size_t at = 0; at < statements->len && r == 0;) {
		at += unpack(statements->bytes + at, &s);
		if (s.head.kind == KIND_REFERENCE)
			r = says_dataset(graph, s.predicate, s.object);
		if (r == 1)
			*ret_head = s.head;
		if (r != 0)
			return r < 0 ? r : 0;
	}
	*ret_head = (struct head){0};
	return 0;
}

int catalog_reader_graph_next(struct catalog_reader_graph *graph,
			      struct catalog_reader_graph_dataset *ret_dataset)
{
	struct catalog_buffer statements = {0};
	struct catalog_value *node = NULL;
	const char *subject;
	uint64_t number = 0;
	struct head head = {0};
	int r;

	do {
		r = catalog_reader_queue_next(graph->datasets, &number, &subject);
		if (r < 0)
			goto out;
		statements.len = 0;
		graph->bytes = graph->nodes = 0;
		r = load(graph, subject, &statements);
		assert(r != -ENOENT);
		if (r == 0 || r == -E2BIG) {
			int found = first_said(graph, &statements, &head);

			if (found < 0)
				r = found;
		}
		if (r < 0 && r != -E2BIG)
			goto out;
	} while (head.number != number && r != -E2BIG); /* said twice */
	if (r == 0)
		r = make_node(graph, subject, 0, &statements, &node);
	if (r < 0 && r != -E2BIG)
		goto out;
	*ret_dataset = (struct catalog_reader_graph_dataset){subject, head.line, node};
	node = NULL;
	r = 0;
out:
	catalog_value_free(node);
	catalog_buffer_close(&statements);
	return r;
}
