/* node/hosting/limits.h - what a host accepts from its hosted members. */
#ifndef NODE_HOSTING_LIMITS_H
#define NODE_HOSTING_LIMITS_H

#include "catalog/ledger/chunk/submission.h"

#define NODE_HOSTING_MEMBERS_MAX 1000
#define NODE_HOSTING_BATCHES_MAX 60 /* of one member in a UTC day */

/* A batch that does not raise these counts is accepted whatever they are.  Records are current and
 * withdrawn listings; their limit keeps a member's view within one control reply. */
#define NODE_HOSTING_LISTINGS_MAX 10000
#define NODE_HOSTING_RECORDS_MAX  60000

/* Of one batch, without its state entry. */
#define NODE_HOSTING_ENTRIES_MAX     CATALOG_SUBMISSION_ENTRIES_MAX
#define NODE_HOSTING_BATCH_BYTES_MAX CATALOG_SUBMISSION_BYTES_MAX

/* Of its bundle, which need not be compressed. */
#define NODE_HOSTING_BODY_BYTES_MAX (NODE_HOSTING_BATCH_BYTES_MAX + (size_t)128 * 1024)

/* Of kept keys (node/hosting/custody.h). */
#define NODE_HOSTING_DOWNLOADS_MAX   10 /* of all members in a UTC day */
#define NODE_HOSTING_UNUSED_KEYS_MAX 16 /* of one member, which the council has not adopted */
#define NODE_HOSTING_RETIRED_S       ((uint64_t)30 * 86400) /* of running time before deletion */

#endif
