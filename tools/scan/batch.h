/* tools/scan/batch.h - collects results and publishes the listings that they change.
 *
 * A listing is read again just before it is published, so changes made during a scan are kept.
 */
#ifndef TOOLS_SCAN_BATCH_H
#define TOOLS_SCAN_BATCH_H

#include "tools/scan/files.h"
#include "tools/scan/hosted.h"
#include "tools/scan/measure.h"

#define TOOLS_SCAN_BATCH_MAX     200
#define TOOLS_SCAN_CONFLICTS_MAX 5 /* in a row */

/* Set the first two members, and zero the rest. */
struct tools_scan_batch {
	const struct tools_call *call;
	bool is_dry;
	struct node_client *client;
	const char *daemon_dir; /* if set, use only its fedcatd, and never start a signer */
	/* If set, listings are collected in drafted, by id, instead of being published. */
	const struct tools_spool_file *hosted;
	struct catalog_value *drafted;
	size_t drafted_bytes;
	struct tools_scan_result {
		const char *id;
		const struct tools_scan_file *file;
		struct catalog_scanned scan; /* its sha256 is "" to remove earlier results */
		struct catalog_value *columns, *table; /* of scan; owned */
	} results[TOOLS_SCAN_BATCH_MAX];
	size_t count;
	uint64_t published, rejected; /* versions of listings, so far */
};

/* Connect to the node, and disconnect.  A signer process that was started is kept, so that a
 * passphrase is asked for once.  Opening returns 0 or an exit status. */
int tools_scan_batch_connect(struct tools_scan_batch *batch);
void tools_scan_batch_disconnect(struct tools_scan_batch *batch);

/* Add the result of a file to the listing id, or with measure NULL remove it.  id and file are
 * borrowed until the batch is published, which happens when it is full.  Returns 0 or an exit
 * status. */
int tools_scan_batch_add(struct tools_scan_batch *batch, const char *id,
			 const struct tools_scan_file *file,
			 const struct tools_scan_measure *measure);

/* The item {id, listing, expected_entry} that replaces the response to "version" with listing,
 * which is taken. */
struct catalog_value *tools_scan_batch_item(const char *id, struct catalog_value *listing,
					    const struct catalog_value *version);

/* Sign the scan results and translations in a list or map of such items.  Returns 0, an exit
 * status, or a negative errno with ret_error: -EBADE if a listing has changed. */
int tools_scan_batch_sign(struct tools_scan_batch *batch, const struct catalog_value *items,
			  struct node_error *ret_error);

/* Publish and empty the batch.  Returns 0 or an exit status. */
int tools_scan_batch_publish(struct tools_scan_batch *batch);

/* Pass a hosted member's listings to the editor.  Returns 0 or an exit status. */
int tools_scan_batch_hand_over(struct tools_scan_batch *batch);

void tools_scan_batch_close(struct tools_scan_batch *batch);

#endif
