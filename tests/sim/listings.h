/* tests/sim/listings.h - publishes numbered listings in the federation of faulty.h, and inspects
 * the nodes' stores.  Listing 3 has the id "dataset-3", as in net_publish_many(). */
#ifndef TESTS_SIM_LISTINGS_H
#define TESTS_SIM_LISTINGS_H

#include "tests/sim/faulty.h"

/* Add a version of the listings from `first` on to a batch. */
void listings_add(struct catalog_publisher *publisher, unsigned first, unsigned count,
		  unsigned version);

/* A node signs such a batch for its own member or a hosted one, and announces it. */
void listings_put(size_t node, uint32_t member, unsigned first, unsigned count, unsigned version);

/* Likewise, a node's member erases one listing. */
void listings_erase(size_t node, unsigned number);

/* A node drops all superseded entries. */
void listings_prune(size_t node);

/* The council, which is node 0, suspends a member with a cut-off at one of its checkpoints.  The
 * federation must be rough. */
void listings_cut_off(uint32_t member, uint64_t size);

/* The status of a log in a node's store, which is ahead of faulty_status() during a job. */
struct catalog_log_status listings_status(size_t node, uint32_t log);

/* Whether a node stores the text of an entry. */
bool listings_has_entry(size_t node, uint32_t log, uint64_t index);

/* How many of the listings from `first` on a node can show, in any version. */
unsigned listings_shown(size_t node, uint32_t log, unsigned first, unsigned count);

/* Whether a node's copy of a log passes the audit.  Prints any finding. */
bool listings_are_sound(size_t node, uint32_t log);

#endif
