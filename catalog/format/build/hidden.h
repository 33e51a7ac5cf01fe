/* catalog/format/build/hidden.h - identifies records that their source does not show to the public.
 *
 * An owner's export can contain drafts, private datasets, soft-deleted or embargoed records, and
 * hidden workbook rows. A public description of restricted data ("accessLevel": "non-public" in
 * DCAT-US, dct:accessRights) is not hidden.
 */
#ifndef CATALOG_FORMAT_BUILD_HIDDEN_H
#define CATALOG_FORMAT_BUILD_HIDDEN_H

#include <stdbool.h>

#include "catalog/base/date.h"
#include "catalog/base/value.h"

enum catalog_reader_hidden {
	CATALOG_READER_SHOWN,
	CATALOG_READER_DELETED,
	CATALOG_READER_DRAFT,
	CATALOG_READER_PRIVATE,
	CATALOG_READER_EMBARGOED,
	CATALOG_READER_ROW_HIDDEN,
	CATALOG_READER_HIDDEN_COUNT
};

/* All that a record says of it. */
struct catalog_reader_hidden_flags {
	unsigned reasons; /* a bit, 1 << CATALOG_READER_DRAFT, ..., for each */
	bool is_doubtful; /* it may be public all the same */
	char until[CATALOG_DATE_BYTES_MAX + 1]; /* when the embargo ends; "" if nobody says */
};

/* What a record with the names of CKAN, data.json or a table says. */
struct catalog_reader_hidden_flags catalog_reader_hidden_of(const struct catalog_value *record);

/* Add a reason that may also be said of the data alone, or is_plain: of the description, too. */
void catalog_reader_hidden_add(struct catalog_reader_hidden_flags *flags,
			       enum catalog_reader_hidden reason, bool is_plain);

/* Add what a source says under "Embargo until": a day, yes or no. */
void catalog_reader_hidden_embargo(struct catalog_reader_hidden_flags *flags, const char *text);

/* Why a record is left out where these reasons count; CATALOG_READER_SHOWN if it is not.  today is
 * a date of ISO 8601, by which an embargo may be over; NULL: none is. */
enum catalog_reader_hidden
catalog_reader_hidden_why(const struct catalog_reader_hidden_flags *flags, unsigned leave_out,
			  const char *today);

/* "private", "draft", "deleted", "embargoed", "hidden" <-> reason; "" is for what is shown. Returns
 * 0, -EINVAL. */
const char *catalog_reader_hidden_name(enum catalog_reader_hidden hidden);
int catalog_reader_hidden_named(const char *name, enum catalog_reader_hidden *ret_hidden);

#endif
