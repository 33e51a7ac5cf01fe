#include "node/daemon/indexer.h"

#include <errno.h>
#include <inttypes.h>
#include <malloc.h>
#include <stdlib.h>

#include "catalog/search/index/default_place.h"
#include "catalog/search/index/index.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/purge.h"
#include "catalog/store/revision.h"
#include "catalog/upkeep/index_renames.h"
#include "catalog/upkeep/index_rebuild.h"
#include "node/daemon/catchup.h"
#include "node/error.h"
#include "node/periodic.h"

#define LISTINGS_A_LINE 50000u /* of the log, while the index is made anew */
#define BUSY_LOOKS      12 /* in a row may find that somebody writes; then we tidy all the same */
#define TRIM_LOOKS      6  /* after the last write give memory back: some is let go of later */
#define PURGE_REST      9  /* the pause after a purge, as a multiple of its working time */

struct node_indexer {
	struct node_periodic periodic;
	struct node_indexer_options options;
	struct node_catchup *catchup; /* NULL: it does not catch up */
	uint64_t seen;        /* the state of the store at the last look; 0: there was none */
	unsigned busy, quiet; /* looks in a row that found another state, or the same */
	bool is_checked;      /* whether the index was made with the libraries that we have */
	int failure;          /* that was told last: a disk may be full for long */
	uint64_t purge_spent_ns, purge_next_ns; /* of the current pass; earliest start of the next */
	size_t place_turn;
	uint64_t placed_revision; /* of the store, when no default place had to change */
	/* Of the newest step: */
	bool more, rebuilding, has_placed;
	uint64_t done, told;
	int outcome;
	bool is_other;
	char was[CATALOG_INDEX_ORIGIN_BYTES];
};

static int step(struct catalog_txn *txn, void *arg)
{
	struct node_indexer *indexer = arg;
	bool due;
	int r = catalog_index_rebuild_is_due(txn, &due);

	indexer->rebuilding = r == 0 && due;
	if (r != 0)
		return r;
	return due ? catalog_index_rebuild_step(txn, indexer->options.charter, &indexer->done,
						&indexer->more)
		   : catalog_index_tidy(txn, &indexer->more);
}

/* Whether the index is to be made anew or has too many segments, and which state of the store that
 * is: a look that writes nothing. */
static int look(struct catalog_store *store, bool *ret_rebuild, bool *ret_untidy,
		bool *ret_purge, uint64_t *ret_state)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	*ret_state = catalog_store_snapshot(txn);
	*ret_purge = catalog_index_purge_is_due(txn);
	r = catalog_index_rebuild_is_due(txn, ret_rebuild);
	if (r == 0 && !*ret_rebuild) /* else it may be one that we cannot read */
		r = catalog_index_is_untidy(txn, ret_untidy);
	catalog_store_end(txn);
	return r;
}

static int check(struct catalog_txn *txn, void *arg)
{
	struct node_indexer *indexer = arg;

	return catalog_index_rebuild_check(txn, &indexer->is_other, indexer->was);
}

/* Whether nobody has written since the last look.  While a load arrives, what is merged would be
 * merged again, and memory that is given back taken again. */
static bool is_quiet(struct node_indexer *indexer, uint64_t state)
{
	bool is_same = indexer->seen == 0 || state == indexer->seen;

	indexer->seen = state;
	indexer->quiet = is_same ? indexer->quiet + 1 : 0;
	indexer->busy = is_same ? 0 : indexer->busy + 1;
	if (indexer->busy < BUSY_LOOKS)
		return is_same;
	indexer->busy = 0;
	return true;
}

/* After a load: what is kept for the next one; and malloc keeps what the load needed for as long as
 * anything above it is in use. */
static void give_back(const struct node_indexer *indexer)
{
	if (indexer->quiet > TRIM_LOOKS)
		return;
	catalog_codec_rest(catalog_store_codec(indexer->options.store));
	catalog_index_lender_rest(catalog_index_lender_of(indexer->options.store));
	(void)malloc_trim(0); /* 0: there was nothing to give */
}

static int purge_step(struct catalog_txn *txn, void *more)
{
	return catalog_index_purge_step(txn, more);
}

/* Erasures that arrive during a pass, or in the pause after it, share the next pass. */
static void purge(struct node_indexer *indexer)
{
	uint64_t start_ns = uv_hrtime();

	indexer->outcome = catalog_store_write(indexer->options.store, purge_step, &indexer->more);
	if (indexer->outcome != 0)
		return;
	indexer->purge_spent_ns += uv_hrtime() - start_ns;
	if (!indexer->more) {
		indexer->purge_next_ns = uv_hrtime() + PURGE_REST * indexer->purge_spent_ns;
		indexer->purge_spent_ns = 0;
	}
}

static void maintain(struct node_indexer *indexer)
{
	bool rebuild = false, untidy = false, erased = false, goes_on = indexer->more;
	uint64_t state = 0;

	indexer->more = indexer->rebuilding = indexer->is_other = false;
	indexer->outcome = 0;
	if (!indexer->is_checked) {
		indexer->outcome = catalog_store_write(indexer->options.store, check, indexer);
		indexer->is_checked = indexer->outcome == 0;
		indexer->is_other = indexer->is_other && indexer->is_checked;
	}
	if (indexer->outcome == 0)
		indexer->outcome = catalog_index_renames_check(indexer->options.store,
							       indexer->options.charter, NULL);
	if (indexer->outcome == 0)
		indexer->outcome = look(indexer->options.store, &rebuild, &untidy, &erased, &state);
	if (indexer->outcome == 0 && erased && !rebuild && uv_hrtime() >= indexer->purge_next_ns) {
		purge(indexer);
		return;
	}
	if (indexer->outcome != 0 || (!is_quiet(indexer, state) && !goes_on && !rebuild))
		return;
	if (rebuild || untidy)
		indexer->outcome = catalog_store_write(indexer->options.store, step, indexer);
	/* Also after a merge, because a node that keeps receiving changes is never tidy here. */
	if (!indexer->more)
		give_back(indexer);
}

/* On a worker.  Each run does both, so that a member's changes cannot hold up other maintenance. */
static void run(void *arg)
{
	struct node_indexer *indexer = arg;
	uint64_t revision = catalog_store_revision(indexer->options.store);
	int r = 0;

	if (revision == 0 || revision != indexer->placed_revision)
		r = catalog_index_default_place_step(indexer->options.store,
						     indexer->options.charter, &indexer->place_turn);
	indexer->placed_revision = r == 0 ? revision : 0;
	indexer->has_placed = r > 0;
	maintain(indexer);
	if (r < 0 && indexer->outcome == 0 && !indexer->more)
		indexer->outcome = r;
}

static void tell_other(struct node_indexer *indexer)
{
	char own[CATALOG_INDEX_ORIGIN_BYTES];

	catalog_index_origin_own(own);
	if (indexer->was[0] != '\0')
		node_log_line(indexer->options.log, NODE_LOG_WARNING,
			      "the search index was built with %s; rebuilding it with %s",
			      indexer->was, own);
	else
		node_log_line(indexer->options.log, NODE_LOG_INFO,
			      "the search index does not record its library versions; rebuilding "
			      "it with %s in the background",
			      own);
}

static void tell(struct node_indexer *indexer)
{
	if (indexer->is_other)
		tell_other(indexer);
	if (indexer->outcome != 0 && indexer->outcome != indexer->failure)
		node_log_line(indexer->options.log, NODE_LOG_WARNING,
			      "search index maintenance failed: %s; retrying",
			      node_error_words(indexer->outcome));
	indexer->failure = indexer->outcome;
	if (indexer->outcome != 0)
		return;
	if (indexer->rebuilding && !indexer->more)
		node_log_line(indexer->options.log, NODE_LOG_INFO,
			      "rebuilt the search index: %" PRIu64 " listing%s", indexer->done,
			      indexer->done == 1 ? "" : "s");
	else if (indexer->rebuilding && indexer->done >= indexer->told + LISTINGS_A_LINE)
		node_log_line(indexer->options.log, NODE_LOG_INFO,
			      "rebuilding the search index: %" PRIu64 " listings so far",
			      indexer->told = indexer->done);
	if (!indexer->rebuilding)
		indexer->told = 0;
}

static void done(void *arg)
{
	struct node_indexer *indexer = arg;

	tell(indexer);
	if (indexer->outcome == 0 && (indexer->more || indexer->has_placed))
		node_periodic_run(&indexer->periodic);
}

int node_indexer_new(const struct node_indexer_options *options, struct node_indexer **ret_indexer)
{
	static const struct node_periodic_calls calls = {.run = run, .done = done};
	struct node_catchup_options catchup = {.loop = options->loop,
					       .jobs = options->jobs,
					       .store = options->store,
					       .charter = options->charter,
					       .log = options->log,
					       .period_ms = NODE_CATCHUP_PERIOD_MS,
					       .wait_ms = NODE_CATCHUP_WAIT_MS};
	struct node_indexer *indexer = calloc(1, sizeof *indexer);

	if (indexer == NULL)
		return -ENOMEM;
	if (options->catches_up && node_catchup_new(&catchup, &indexer->catchup) != 0) {
		free(indexer);
		return -ENOMEM;
	}
	indexer->options = *options;
	node_periodic_init(&indexer->periodic, options->loop, options->jobs, &calls, indexer);
	node_periodic_schedule(&indexer->periodic, options->first_ms, NODE_INDEXER_PERIOD_MS);
	*ret_indexer = indexer;
	return 0;
}

void node_indexer_look(struct node_indexer *indexer)
{
	if (indexer != NULL && indexer->catchup != NULL)
		node_catchup_look(indexer->catchup);
}

void node_indexer_stop(struct node_indexer *indexer)
{
	if (indexer == NULL)
		return;
	node_catchup_stop(indexer->catchup);
	indexer->catchup = NULL; /* it frees itself */
	node_periodic_stop(&indexer->periodic);
}
