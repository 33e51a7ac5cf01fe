/* catalog/reader/rdf/targets.h - the ODRL policies that name a dataset as odrl:target, of the whole
 * policy or of a rule.  That says the same as the dataset's odrl:hasPolicy, the other way round.
 *
 * What is noted lies in the spool of a graph, under keys that no subject has.
 */
#ifndef CATALOG_READER_RDF_TARGETS_H
#define CATALOG_READER_RDF_TARGETS_H

#include <stdbool.h>

#include "catalog/buffer.h"
#include "catalog/reader/spool/spool.h"

#define CATALOG_READER_TARGETS_HAS_POLICY "http://www.w3.org/ns/odrl/2/hasPolicy"
/* Of one dataset: one more than catalog/vocabulary/odrl.h judges, so that more mean "ask". */
#define CATALOG_READER_TARGETS_POLICIES_MAX 33

/* The policies of one dataset; begin with zeros.  Buffers hold names, each with its NUL. */
struct catalog_reader_targets {
	const char *dataset;          /* borrowed */
	const char *policy;           /* in work; NULL: none */
	struct catalog_buffer naming; /* policies and rules whose target it is */
	struct catalog_buffer policies;
};
void catalog_reader_targets_close(struct catalog_reader_targets *targets);

/* Note a statement whose object is no literal, if it is of use here.  Returns as
 * catalog_reader_spool_add(). */
int catalog_reader_targets_note(struct catalog_reader_spool *spool, const char *subject,
				const char *predicate, const char *object);

/* Find the policies about a dataset that it does not name itself, once the spool is sorted.
 * Returns 0, -EIO, -ENOMEM. */
int catalog_reader_targets_find(struct catalog_reader_targets *targets,
				struct catalog_reader_spool *spool, const char *dataset);

/* Take the next into work, and return its name; NULL after the last. */
const char *catalog_reader_targets_next(struct catalog_reader_targets *targets);

/* Whether a statement within the policy in work is about other data: one policy may have rules for
 * a whole catalogue.  Returns 1, 0, -EIO, -ENOMEM. */
int catalog_reader_targets_is_foreign(const struct catalog_reader_targets *targets,
				      struct catalog_reader_spool *spool, const char *predicate,
				      const char *object);

#endif
