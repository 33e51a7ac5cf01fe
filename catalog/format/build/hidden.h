/* catalog/format/build/hidden.h - identifies records that their source does not show to the public.
 *
 * An owner's export can contain drafts, private datasets, soft-deleted or embargoed records, and
 * hidden workbook rows. A public description of restricted data ("accessLevel": "non-public" in
 * DCAT-US, dct:accessRights) is not hidden.
 */
#ifndef CATALOG_FORMAT_BUILD_HIDDEN_H
#define CATALOG_FORMAT_BUILD_HIDDEN_H

#include "catalog/base/date.h"
#include "catalog/base/value.h"

enum catalog_reader_hidden {
	CATALOG_READER_SHOWN,
	CATALOG_READER_DELETED,
	CATALOG_READER_DRAFT,
	CATALOG_READER_PRIVATE,
	CATALOG_READER_EMBARGOED,
	CATALOG_READER_ROW_HIDDEN,
	CATALOG_READER_COPY, /* public, but the source only repeats it or links to it */
	CATALOG_READER_HIDDEN_COUNT
};

/* The visibility flags of a record. */
struct catalog_reader_hidden_flags {
	unsigned reasons;                       /* bit mask: 1 << CATALOG_READER_DRAFT, ... */
	unsigned plain;                         /* those that clearly cover the metadata */
	bool has_unclear_terms;                 /* it is left out whatever leave_out says */
	char until[CATALOG_DATE_BYTES_MAX + 1]; /* end of the embargo; "" if not stated */
};

/* Return the flags of a record that uses the field names of CKAN, data.json or a table. */
struct catalog_reader_hidden_flags catalog_reader_hidden_of(const struct catalog_value *record);

/* Add a reason.  is_plain means that it clearly covers the metadata, not just the data. */
void catalog_reader_hidden_add(struct catalog_reader_hidden_flags *flags,
			       enum catalog_reader_hidden reason, bool is_plain);

/* Add the value of an "Embargo until" field: a date, yes or no.  Other text is doubtful. */
void catalog_reader_hidden_embargo(struct catalog_reader_hidden_flags *flags, const char *text);

/* Return the reason in leave_out that excludes a record, or CATALOG_READER_SHOWN.  Embargoes expire
 * relative to today, an ISO 8601 date; if it is NULL, none expires. */
enum catalog_reader_hidden
catalog_reader_hidden_why(const struct catalog_reader_hidden_flags *flags, unsigned leave_out,
			  const char *today);

/* Whether a record that is left out may still be public, so that its listing is not withdrawn. */
bool catalog_reader_hidden_is_doubtful(const struct catalog_reader_hidden_flags *flags,
				       unsigned leave_out, const char *today);

/* Convert between a reason and its name: "private", "draft", "deleted", "embargoed", "hidden",
 * "copy", or "" for a visible record.  Returns 0, -EINVAL. */
const char *catalog_reader_hidden_name(enum catalog_reader_hidden hidden);
int catalog_reader_hidden_named(const char *name, enum catalog_reader_hidden *ret_hidden);

/* See hidden_keys.txt and hidden_states.txt in catalog/data/tables. */
struct catalog_reader_hidden_key {
	const char *name;
	enum {
		CATALOG_READER_HIDDEN_IF_YES,
		CATALOG_READER_HIDDEN_IF_NO,
		CATALOG_READER_HIDDEN_STATE,
		CATALOG_READER_HIDDEN_EMBARGO
	} meaning;
	enum catalog_reader_hidden reason;
	bool is_plain;
};
extern const struct catalog_reader_hidden_key catalog_reader_hidden_keys_table[],
	catalog_reader_hidden_states_table[];
extern const size_t catalog_reader_hidden_keys_count, catalog_reader_hidden_states_count;

#endif
