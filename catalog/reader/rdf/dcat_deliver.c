#include "catalog/reader/rdf/dcat_deliver.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/format/dcat.h"

/* Folders within an RO-Crate are datasets to it: "data/". */
static bool is_folder(const char *subject)
{
	size_t len = strlen(subject);

	return strchr(subject, ':') == NULL && len > 1 && subject[len - 1] == '/' &&
	       strcmp(subject, "./") != 0;
}

int catalog_reader_dcat_deliver(struct catalog_reader_graph *graph,
				const struct catalog_reader_options *options,
				struct catalog_reader_sink *sink,
				struct catalog_reader_error *ret_error)
{
	const char *language =
		options->default_language != NULL ? options->default_language : "und";
	uint64_t count = sink->count;
	int r = catalog_reader_graph_finish(graph);

	if (r == 0)
		r = catalog_reader_sink_total(sink, catalog_reader_graph_total(graph));
	if (r == 0 && catalog_reader_graph_next_page(graph) != NULL)
		r = catalog_reader_sink_next(sink, catalog_reader_graph_next_page(graph));
	while (r == 0) {
		char identifier[CATALOG_READER_DCAT_ID_BYTES_MAX];
		struct catalog_reader_graph_dataset dataset;
		struct catalog_reader_place place = {0};
		struct catalog_reader_build build;

		r = catalog_reader_graph_next(graph, &dataset);
		if (r < 0)
			break;
		if (is_folder(dataset.subject)) {
			catalog_value_free(dataset.node);
			continue;
		}
		place.line = dataset.line;
		place.name = dataset.subject;
		if (dataset.node == NULL) {
			r = catalog_reader_sink_reject(sink, &place, dataset.subject,
						       "at most 8 MiB, 50,000 RDF nodes (with "
						       "those referred to) and 5,000 "
						       "items in a list");
			continue;
		}
		catalog_reader_dcat_build(dataset.node, language, &build, identifier);
		catalog_value_free(dataset.node);
		r = catalog_reader_sink_put(sink, &place, identifier, &build);
	}
	if (r == -ENOENT)
		r = 0;
	if (r == 0 && sink->count == count && catalog_reader_graph_is_foreign(graph)) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "the RDF file contains no dcat:Dataset or dcat:Catalog; check that it is "
			 "a DCAT catalogue");
		return -EBADMSG;
	}
	return r;
}
