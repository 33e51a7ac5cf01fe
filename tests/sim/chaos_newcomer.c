/* tests/sim/chaos_newcomer.c - invariant H1: every verified copy can be served.
 *
 * After each erasure and each cut-off, an empty node fetches the log from the node that has just
 * applied it, and from no other.  It must verify the log, and show the same listings.  It gets the
 * chunks directly, so that it changes nothing in the network and no member can repair the log
 * first. */
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "catalog/ledger/chunk/chunk.h"
#include "catalog/ledger/log/charter_lines.h"
#include "catalog/search/index/subscriber.h"
#include "tests/sim/chaos_state.h"

struct newcomer {
	struct chaos *chaos;
	struct catalog_txn *source;
	size_t node; /* that has the source */
	const struct catalog_charter *charter;
	uint32_t log;
	struct catalog_store *store;
	struct catalog_txn *txn; /* on that store, at the end */
};

static int learn_checkpoint(struct catalog_txn *txn, void *arg)
{
	const struct newcomer *newcomer = arg;
	struct catalog_checkpoint checkpoint;
	struct catalog_buffer note = {0};
	int r;

	if ((r = catalog_charter_lines_revert(
		     txn, newcomer->charter,
		     catalog_charter_member(newcomer->charter, newcomer->log))) == 0 &&
	    (r = catalog_log_checkpoint(newcomer->source, newcomer->log, &note)) == 0 &&
	    (r = catalog_charter_verify(newcomer->charter, newcomer->log,
					catalog_buffer_span(&note), &checkpoint)) == 0)
		r = catalog_log_target(txn, newcomer->log, &checkpoint, catalog_buffer_span(&note));
	catalog_buffer_close(&note);
	return r == -EEXIST ? 0 : r;
}

static void fetch(const struct newcomer *newcomer, uint64_t size)
{
	const struct catalog_chunk_form form = {.bytes_max = CATALOG_CHUNK_BYTES_MAX,
						.packing = CATALOG_CHUNK_PLAIN};

	for (uint64_t at = 0, to; at < size; at = to) {
		struct catalog_buffer wire = {0};
		struct catalog_chunk *chunk = NULL;
		int r = catalog_chunk_make_as(newcomer->source, newcomer->log, at, size, size,
					      &form, &wire, &to);

		if (r == 0 && (r = catalog_chunk_new(catalog_buffer_span(&wire), &chunk)) == 0)
			catalog_chunk_commit_all(newcomer->store, newcomer->charter,
						 (const struct catalog_chunk *const *)&chunk, 1,
						 &r);
		if (r != 0)
			chaos_fail(newcomer->chaos,
				   "invariant H1: an empty node cannot get entries %" PRIu64
				   " to %" PRIu64 " of log %u from node %zu (%d)",
				   at, size, newcomer->log, newcomer->node, r);
		catalog_chunk_free(chunk);
		catalog_buffer_close(&wire);
	}
}

static int compare_listing(void *arg, uint64_t index, const struct catalog_hash *record)
{
	const struct newcomer *newcomer = arg;

	(void)record; /* the view root covers it */
	return chaos_has_text(newcomer->source, newcomer->log, index) ==
			       chaos_has_text(newcomer->txn, newcomer->log, index)
		       ? 0
		       : -ENODATA;
}

void chaos_start_newcomer(struct chaos *chaos, struct catalog_txn *txn, size_t node, uint32_t log,
			  uint64_t size)
{
	struct newcomer newcomer = {.chaos = chaos,
				    .source = txn,
				    .node = node,
				    .charter = net_charter(chaos->net, node),
				    .log = log};
	char dir[PATH_MAX / 2], path[PATH_MAX];

	snprintf(dir, sizeof dir, "%s/newcomer.XXXXXX", getenv("TMPDIR"));
	CHAOS_MUST(chaos,
		   mkdtemp(dir) != NULL && catalog_store_open(dir, 1, &catalog_index_subscriber,
							      &newcomer.store) == 0);
	catalog_store_leave_search(newcomer.store);
	CHAOS_MUST(chaos, catalog_store_write(newcomer.store, learn_checkpoint, &newcomer) == 0);
	fetch(&newcomer, size);
	CHAOS_MUST(chaos, catalog_store_begin(newcomer.store, &newcomer.txn) == 0);
	if (catalog_log_current(newcomer.txn, log, compare_listing, &newcomer) != 0)
		chaos_fail(
			chaos,
			"invariant H1: an empty node shows other listings of log %u than node %zu",
			log, node);
	catalog_store_end(newcomer.txn);
	catalog_store_close(newcomer.store);
	snprintf(path, sizeof path, "%s/data.mdb", dir);
	CHAOS_MUST(chaos, unlink(path) == 0); /* sim_chaos.c removes the rest */
	chaos->result->counts[CHAOS_NEWCOMERS]++;
}
