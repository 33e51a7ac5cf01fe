/* tools/command/remote/listing.h - fetches a listing with its receipt, from the node at --url or
 * FEDCAT_URL or else from the local node, and verifies it.
 *
 * A command that uses this module has `include remote` in its help file.
 */
#ifndef TOOLS_COMMAND_REMOTE_LISTING_H
#define TOOLS_COMMAND_REMOTE_LISTING_H

#include "catalog/ledger/proof/entry_pin.h"
#include "catalog/ledger/publish/receipt.h"
#include "tools/command/call.h"

/* Everything is owned by the structure, or borrowed from another of its fields. */
struct tools_remote_listing {
	struct catalog_charter *charter; /* catalog_charter_bytes() gives its file */
	const struct catalog_member *member;
	struct catalog_buffer receipt_bytes; /* the file that `fedcat verify` reads */
	struct catalog_receipt receipt;
	struct catalog_receipt_outcome outcome; /* SUPERSEDED only for a requested entry */
	const struct catalog_value *listing;    /* from the receipt; NULL if it was withdrawn */
	/* When the member last stated that the checkpoint is its newest, by its own clock. */
	int64_t attested_s;
	struct catalog_value *answer;  /* as printed by `fedcat show --json`; has "use", "reason" */
	struct catalog_value *current; /* the same of the current version, if that is another */
	struct catalog_value *about;   /* for tools_item_read(), together with answer */
	bool is_remote;
};

/* Fetch and verify the listing that name ("MEMBER/ID", "ID", a URN or the URL of a page) refers to,
 * in the version of tools_remote_listing_entry().  A
 * withdrawn listing is not a failure.  Notices, such as the first use of a URL or an old
 * attestation, go to standard error.  The caller ends *ret_listing with
 * tools_remote_listing_close(), also after a failure. Returns 0, or an exit status after printing
 * the error. */
int tools_remote_listing_fetch(const struct tools_call *call, const char *name,
			       struct tools_remote_listing *ret_listing);
void tools_remote_listing_close(struct tools_remote_listing *listing);

/* The entry in --entry, or else in name if that is the URL of a page.  Its number is 0 for the
 * current version.  Returns 0 or an exit status. */
int tools_remote_listing_entry(const struct tools_call *call, const char *name,
			       struct catalog_entry_pin *ret_pin);

/* Return "MEMBER/ID", in room, if name is a URN of this federation, and otherwise name. */
#define TOOLS_REMOTE_LISTING_NAME_BYTES (CATALOG_MEMBER_NAME_BYTES_MAX + CATALOG_ID_BYTES_MAX + 2)
const char *tools_remote_listing_resolve(const struct catalog_charter *charter, const char *name,
					 char room[TOOLS_REMOTE_LISTING_NAME_BYTES]);

/* Describe the attestation, such as "2026-12-26 21:40 UTC, 2 hours ago". */
#define TOOLS_REMOTE_LISTING_AGE_BYTES 128
void tools_remote_listing_age(int64_t attested_s, char ret_text[TOOLS_REMOTE_LISTING_AGE_BYTES]);

#endif
