/* catalog/ledger/log/details.h - a member's details: what it publishes about itself.
 *
 * They are the body of the member's newest `member` entry with the id CATALOG_DETAILS_ID, a map:
 *
 *   contact       an e-mail address
 *   homepage      an http or https URL
 *   description   a map from language tags to plain text
 *   other_title   its name in a second language; show it only beside the charter's title
 *   place         the alpha-2 code of the country that its listings cover if they name no place
 *   city          a city or area in that country, as one line of text; ignore it without place
 *   colour        of its site, as "#17468f"
 *   site          the https origin of that site, if it has its own domain
 *   url           the public http or https URL of the member's node, without query or fragment
 *   inbox         likewise, the URL of its forms for access requests and problem reports
 *   applications  true if that inbox also accepts applications for membership
 *   host          the name of the member whose node accepts this hosted member's batches
 *   interval      the number of days between a hosted member's expected updates
 *   custody       {host, fingerprint, [succeeded]}: that host keeps the key with these first 16
 *                 hexadecimal digits; succeeded is the last succession, in seconds since 1970
 *
 * Other keys belong to later versions.  They are ignored when read and copied when rewritten.
 */
#ifndef CATALOG_LEDGER_LOG_DETAILS_H
#define CATALOG_LEDGER_LOG_DETAILS_H

#include <stdint.h>

#include "catalog/base/value.h"
#include "catalog/model/listing.h"
#include "catalog/store/store.h"

#define CATALOG_DETAILS_ID            "details"
#define CATALOG_DETAILS_ALL_LANGUAGES "*"

/* These limits are part of the format: all nodes must ignore the same values. */
#define CATALOG_DETAILS_BYTES_MAX          65536 /* of a body */
#define CATALOG_DETAILS_CONTACT_BYTES_MAX  254
#define CATALOG_DETAILS_URL_BYTES_MAX      255
#define CATALOG_DETAILS_TEXT_BYTES_MAX     2000 /* of one description */
#define CATALOG_DETAILS_LANGUAGES_MAX      24
#define CATALOG_DETAILS_INTERVAL_DAYS_MAX  731
#define CATALOG_DETAILS_FINGERPRINT_DIGITS 16

#define CATALOG_DETAILS_INTERVAL_DAYS 90 /* of a hosted member that states none */

/* How a member is hosted. */
struct catalog_details_hosting {
	char host[CATALOG_MEMBER_NAME_BYTES_MAX + 1]; /* "": not hosted; may name no member */
	unsigned interval_days;                       /* 0: not stated */
};

/* Why a change was refused. */
struct catalog_details_problem {
	const char *key;      /* a constant */
	const char *found;    /* borrowed from the changes */
	const char *expected; /* a constant, in English */
};

/* Read a body, which may come from a peer.  The caller owns *ret_details, a map with the valid
 * known fields.  It is empty if the body is malformed.  If a key is repeated, the first counts.
 * Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_details_decode(struct catalog_span body,
					 struct catalog_value **ret_details);

/* Append a body with changes applied; a malformed or empty span counts as an empty map.  changes
 * is a map with any of the known keys, and its other keys are ignored.  "" removes a field, as do 0
 * for the interval and false for a flag.  The languages of a description are changed one by one,
 * after CATALOG_DETAILS_ALL_LANGUAGES has removed all.  Fields that keep their value keep their
 * bytes and their order. Returns 0, -EINVAL with *ret_problem, -E2BIG if the body would be too
 * large, -ENOMEM. */
[[nodiscard]] int catalog_details_update(struct catalog_span body,
					 const struct catalog_value *changes,
					 struct catalog_buffer *buffer,
					 struct catalog_details_problem *ret_problem);

/* Find a member's body, which borrows from bytes; it is an empty span if there is none.  This takes
 * one lookup in the view, and does not apply the hiding rules.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_details_find(struct catalog_txn *txn, uint32_t log,
				       struct catalog_buffer *bytes, struct catalog_span *ret_body);

/* Find and decode it.  The caller owns *ret_details.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_details_read(struct catalog_txn *txn, uint32_t log,
				       struct catalog_value **ret_details);

/* Get only the url, or "".  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_details_url(struct catalog_txn *txn, uint32_t log,
				      char ret_url[CATALOG_DETAILS_URL_BYTES_MAX + 1]);

/* Get only the host and the interval.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_details_hosting(struct catalog_txn *txn, uint32_t log,
					  struct catalog_details_hosting *ret_hosting);

/* Whether decoded details, which may be NULL, say that the member's host keeps its key.  The field
 * counts only while it names their host and key, which is the member's in the charter, because
 * older writers copy it unchanged. */
struct catalog_key;
[[nodiscard]] bool catalog_details_has_custody(const struct catalog_value *details,
					       const struct catalog_key *key);

#endif
