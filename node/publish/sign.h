/* node/publish/sign.h - signs outcomes.  Nothing else appends a listing or a withdrawal to the log
 * of a key that this node has.
 *
 * Threads  the writer only.
 */
#ifndef NODE_PUBLISH_SIGN_H
#define NODE_PUBLISH_SIGN_H

#include "catalog/ledger/publish/publisher.h"
#include "node/item/item.h"
#include "node/item/outcome.h"

struct node_signing {
	struct catalog_publisher *publisher;
	struct catalog_store *store;
	uint32_t log;
	bool is_dry, erases_older;

	/* Private, and 0 at first. */
	struct catalog_buffer rows; /* for which nothing was signed */
	uint8_t salts[16][CATALOG_ENTRY_SALT_BYTES];
	size_t salts_left;
};

/* What became of an outcome. */
struct node_signed {
	const struct catalog_value *listing; /* that was put, or NULL */
	/* The publisher also knows the run's uncommitted entries, so if an input has an id twice,
	 * this differs from the outcome's verdict. */
	enum node_verdict verdict;
	bool has_entry, erased_older;
};

/* Put the listing or the restriction of an outcome, if it has one, and store its row.  The outcome
 * must not be stale.  Returns 0, or as catalog_publisher_put(). */
[[nodiscard]] int node_sign_put(struct node_signing *signing, const struct node_outcome *outcome,
				struct node_signed *ret_signed);

/* Sign an outcome that withdraws or erases.  Returns 0, or as catalog_publisher_withdraw(). */
[[nodiscard]] int node_sign_withdrawal(struct node_signing *signing, const struct node_item *item,
				       const struct node_outcome *outcome);

/* Commit everything so far.  Returns as catalog_publisher_flush(). */
[[nodiscard]] int node_sign_flush(struct node_signing *signing);

/* Explain why a stale outcome is not signed.  Returns -EBADE. */
int node_sign_refuse(const struct node_item *item, const struct node_outcome *outcome,
		     struct node_error *ret_error);

/* Drop what was not committed, and free the publisher. */
void node_sign_close(struct node_signing *signing);

#endif
