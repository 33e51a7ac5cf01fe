/* catalog/reader/rdf/dcat_deliver.h - delivers the datasets of an RDF graph. */
#ifndef CATALOG_READER_RDF_DCAT_DELIVER_H
#define CATALOG_READER_RDF_DCAT_DELIVER_H

#include "catalog/format/graph.h"
#include "catalog/reader/core/sink.h"

/* Put all datasets of graph, which is finished here, into sink.  Returns 0; -EBADMSG and
 * *ret_error if there are statements but nothing of DCAT; -EIO, -ENOSPC, -ENOMEM; or what the sink
 * returned. */
int catalog_reader_dcat_deliver(struct catalog_reader_graph *graph,
				const struct catalog_reader_options *options,
				struct catalog_reader_sink *sink,
				struct catalog_reader_error *ret_error);

#endif
