/* catalog/model/scanned.h - the results of `fedcat scan` in a distribution.
 *
 * This is the only module that knows their layout (docs/formats.md). A scan adds "byteSize",
 * "checksum" and a table schema ("extra"/"schema") where the source gave none, and a record in
 * "extra" with the measurements and the names of the added values.
 *
 * A file's URL is its "downloadURL", or else its "accessURL". All functions accept listings from
 * any member: a malformed record counts as none. node/source/derived.h copies results to
 * a new version of a listing.
 */
#ifndef CATALOG_MODEL_SCANNED_H
#define CATALOG_MODEL_SCANNED_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/value.h"
#include "catalog/model/dialect.h"

#define CATALOG_SCANNED_KEY          "fedcat:scan" /* of the record, in a distribution's "extra" */
#define CATALOG_SCANNED_DATE_BYTES   11            /* "2026-12-27", with the NUL */
#define CATALOG_SCANNED_SHA256_BYTES 65            /* lower-case hexadecimal, with the NUL */
#define CATALOG_SCANNED_DIGEST_BYTES 129           /* likewise, up to SHA-512 */

/* What a scan measured. For a file that is generated for each request, sha256 is "" and size -1. */
struct catalog_scanned {
	char date[CATALOG_SCANNED_DATE_BYTES]; /* UTC */
	char sha256[CATALOG_SCANNED_SHA256_BYTES];
	int64_t size;
	int64_t rows; /* without the header; -1 if unknown */
	/* A borrowed list of {"name", "type"}, with the types of Frictionless Table Schema. NULL if
	 * the scan recorded no columns. */
	const struct catalog_value *columns;
	struct catalog_dialect dialect;
	/* A borrowed map with the format, sheet and headings, for catalog/export/table.h. NULL if
	 * the file is not a table, or an earlier release scanned it. */
	const struct catalog_value *table;
};

enum catalog_scanned_algorithm {
	CATALOG_SCANNED_MD5,
	CATALOG_SCANNED_SHA1,
	CATALOG_SCANNED_SHA256,
	CATALOG_SCANNED_SHA512,
};

struct catalog_scanned_digest {
	enum catalog_scanned_algorithm algorithm;
	char hex[CATALOG_SCANNED_DIGEST_BYTES]; /* lower case */
	char date[CATALOG_SCANNED_DATE_BYTES];  /* of the scan that measured it, or "" */
	bool is_from_source;
};

/* The URL of a distribution's file, borrowed; NULL if it has none. */
const char *catalog_scanned_url(const struct catalog_value *distribution);

/* Read the scan of a distribution. Returns false if it has none. */
bool catalog_scanned_read(const struct catalog_value *distribution,
			  struct catalog_scanned *ret_scan);

/* The columns that a scan found, also where the source gave its own schema. Borrowed; may be NULL.
 */
const struct catalog_value *catalog_scanned_columns(const struct catalog_scanned *scan);

/* The size that the source gave; -1 if there is none, or if a scan added it. */
int64_t catalog_scanned_source_size(const struct catalog_value *distribution);

/* The checksum that the source gave. Returns false if there is none, if a scan added it, or if it
 * is not a hexadecimal digest of a known algorithm. */
bool catalog_scanned_source_digest(const struct catalog_value *distribution,
				   struct catalog_scanned_digest *ret_digest);

/* The signed digest to compare a download with: the source's SHA-256 or SHA-512, else the scan's
 * SHA-256, else the source's MD5 or SHA-1. Returns false if there is none. */
bool catalog_scanned_digest(const struct catalog_value *distribution,
			    struct catalog_scanned_digest *ret_digest);

/* Replace the results of every distribution of listing that has this URL. With scan NULL, remove
 * them. Values from the source stay. If only the date would differ, nothing changes. Columns that
 * would exceed CATALOG_LISTING_BYTES_MAX are left out.
 * Returns 0, -ENOENT if no distribution has the URL, -EINVAL if scan is malformed, -E2BIG if the
 * results do not fit even without columns, -ENOMEM. On failure, listing is unchanged. A change
 * invalidates all pointers into its distributions. */
int catalog_scanned_apply(struct catalog_value *listing, const char *url,
			  const struct catalog_scanned *scan, bool *ret_changed);

/* Whether any distribution of a listing has something under CATALOG_SCANNED_KEY. */
bool catalog_scanned_any(const struct catalog_value *listing);

/* Remove all records from listing, and the values that they name as added. Returns 0, -ENOMEM. */
int catalog_scanned_strip(struct catalog_value *listing);

/* Give each distribution of listing, which has no records, the scan at its position in scans. A
 * scan with an empty date means none. To keep the encoded listing within bytes_max, columns are
 * left out first and then whole results; *ret_omitted counts the latter. Returns 0, -ENOMEM. */
int catalog_scanned_add_all(struct catalog_value *listing, const struct catalog_scanned *scans,
			    size_t bytes_max, size_t *ret_omitted);

#endif
