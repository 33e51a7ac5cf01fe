/* catalog/reader/rdf/targets.h - the links between ODRL policies, their rules and their targets.
 *
 * A policy that names a dataset or a file as odrl:target, of the whole or of a rule, says the same
 * as their odrl:hasPolicy, the other way round.  One policy may have targets and rules for a whole
 * catalogue, so they are kept apart from other statements, and each dataset reads only its own.
 *
 * Memory   notes lie in the spool of a graph, under keys that no subject has; rules that may
 *          be about any data in a second spool.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_RDF_TARGETS_H
#define CATALOG_READER_RDF_TARGETS_H

#include "catalog/buffer.h"
#include "catalog/reader/spool/spool.h"

/* Of policies for one target, and of rules of one kind in a policy that may be shared: one more
 * than catalog/vocabulary/odrl.h judges, so that what is cut means "ask". */
#define CATALOG_READER_TARGETS_COUNT_MAX 33

/* For whom a node is read.  Names are borrowed. */
struct catalog_reader_targets_view {
	const char *dataset;
	const char *data;   /* the dataset, or the file or the target that the node lies within */
	const char *policy; /* that was found by its target, if the node lies within; else NULL */
};

struct catalog_reader_targets;

/* spool is borrowed; temporary_dir as in catalog/reader/source.h.  The caller owns *ret_targets.
 * Returns 0, -ENOMEM. */
int catalog_reader_targets_new(struct catalog_reader_spool *spool, const char *temporary_dir,
			       struct catalog_reader_targets **ret_targets);
void catalog_reader_targets_free(struct catalog_reader_targets *targets);

/* Note a statement whose object is no literal.  Returns 1 if it is kept here and must not be
 * spooled, 0 if it must, else as catalog_reader_spool_add(). */
int catalog_reader_targets_note(struct catalog_reader_targets *targets, const char *subject,
				const char *predicate, const char *object);

/* Note that a name is a dataset's.  Returns as catalog_reader_spool_add(). */
int catalog_reader_targets_note_dataset(struct catalog_reader_targets *targets, const char *name);

/* All is noted, and the spool is sorted.  Returns as catalog_reader_spool_sort(). */
int catalog_reader_targets_finish(struct catalog_reader_targets *targets);

/* Append to the statements of a subject (catalog/reader/rdf/spooled.h) its targets and rules, as
 * far as they count in a view; to those of view->data also the policies that name it, its
 * download or its collection.  Returns 0, -E2BIG if they are more than a record may be, -EIO,
 * -ENOMEM. */
int catalog_reader_targets_complete(struct catalog_reader_targets *targets,
				    const struct catalog_reader_targets_view *view,
				    const char *subject, struct catalog_buffer *statements);

#endif
