/* node/answer/version.h - decides whether a reader may see an earlier version of a listing.
 *
 * Every reader's request for an entry passes through this module: "show", "prove" and the pages of
 * "history".  For example, entry 41 links to a CSV file, and entry 57 restricts access and removes
 * that link.  The page of entry 41 then omits the link, and its listing and receipt are refused,
 * because signed bytes cannot omit anything.  Invariants:
 *
 *   - An entry is available only if its listing is not hidden, and no erasure has followed it.
 *   - A request with the hash of a pin gets that entry, or an error.
 *   - A response has a link that the current version lacks only if both versions are open.
 *   - The cost does not depend on the number of versions, if the signer keeps the lineage.
 *
 * Threads  any, each with its own transaction.
 */
#ifndef NODE_ANSWER_VERSION_H
#define NODE_ANSWER_VERSION_H

#include "catalog/ledger/proof/entry_pin.h"
#include "catalog/model/entry.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/control.h"

/* The kind of an -ENOENT for an entry that was erased or pruned, or has another hash than the
 * request.  HTTP answers 410. */
#define NODE_VERSION_GONE "version-gone"

struct node_version {
	uint64_t index, newest; /* of the entry, and of the listing's newest one */
	struct catalog_buffer bytes;
	struct catalog_entry entry;           /* borrows from bytes */
	bool is_withdrawn;                    /* by the newest entry */
	bool is_withheld;                     /* the entry has a link that readers may not see */
	enum catalog_terms_openness openness; /* of the current version */
	/* The current version's links, each with whether it is the address of a file, service or
	 * sample. */
	struct catalog_value *links;
	struct catalog_value *current; /* its listing; NULL if it is withdrawn or invalid */
};

/* Read "N" or "N-HASH" from len bytes of the parameter or option name.  Returns 0, -EINVAL. */
int node_version_parse(const char *name, const char *text, size_t len,
		       struct catalog_entry_pin *ret_pin, struct node_error *ret_error);

/* Make a request name the entry of a pin, unless its number is 0.  *request is as in
 * catalog/base/map.h. */
void node_version_request(struct catalog_value **request, const struct catalog_entry_pin *pin);

/* Report that the entry of a pin is not stored.  Returns -ENOENT, of the kind NODE_VERSION_GONE. */
int node_version_gone(const struct catalog_member *member, uint64_t number,
		      struct node_error *ret_error);

/* Check that the entry of a request has its "entry_hash", if it has one.  Returns 0, -EINVAL,
 * -ENOENT as above, -EAGAIN, -ENOMEM, -EIO. */
int node_version_check_hash(struct catalog_txn *txn, const struct catalog_member *member,
			    const struct catalog_value *request, struct node_error *ret_error);

/* Read the entry of a request: its "entry" is an index, and the default is the newest one.  Close
 * *ret_version in any case.  Returns 0, -EINVAL, -ENOENT, -EAGAIN, CATALOG_HIDDEN_ERROR, -ENOMEM,
 * -EIO. */
int node_version_open(struct catalog_txn *txn, const struct catalog_member *member,
		      const struct catalog_value *request, struct node_version *ret_version,
		      struct node_error *ret_error);
void node_version_close(struct node_version *version);

/* Whether a property of any version of the listing, or all of it if key is NULL, has a link that
 * readers may not see.  listing may be NULL. */
bool node_version_withholds(const struct node_version *version, const struct catalog_value *listing,
			    const char *key);

/* Whether readers get the links to data of an earlier version. */
bool node_version_offers_data(const struct node_version *version);

/* Check that the signed bytes of the entry may be sent.  Returns 0, -EPERM. */
int node_version_check_signed(const struct node_version *version, struct node_error *ret_error);

/* The same for any stored entry of a log that is not hidden, for entry tiles and public bundles.
 * Only superseded entries are refused: versions without a receipt, and replaced remarks, member
 * details and logos.  Returns 0, -EPERM, -ENOMEM, -EIO. */
int node_version_check_entry(struct catalog_txn *txn, uint32_t log, uint64_t index,
			     const struct catalog_entry *entry);

/* Replace the entry's listing with a copy without withheld links and links to data, if necessary.
 * Returns 0, -ENOMEM. */
int node_version_unlink(const struct node_version *version, struct catalog_value **listing);

/* List the links of an earlier listing's files for which the current one signs another digest.
 * Both may be NULL.  The caller owns the list; NULL when out of memory. */
struct catalog_value *node_version_replaced(const struct catalog_value *earlier,
					    const struct catalog_value *current);

/* The same for any two versions, with copies of listing's distributions instead of their links. */
struct catalog_value *node_version_replaced_files(const struct catalog_value *listing,
						  const struct catalog_value *other);

/* Compare a saved listing, from the entry at index, with the current version in a response to
 * "show": {state: "current", "changed", "withdrawn" or "unknown", [number, time], [changed: list of
 * properties], [reason]}.  The caller owns it; NULL when out of memory. */
struct catalog_value *node_version_compare(uint64_t index, const struct catalog_value *saved,
					   const struct catalog_value *show);

/* The same if no comparison is possible. */
struct catalog_value *node_version_unknown(const char *reason);

#endif
