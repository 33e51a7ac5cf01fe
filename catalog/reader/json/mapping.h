/* catalog/reader/json/mapping.h - reads JSON with a mapping in jq: a portal format
 * (catalog/reader/json/formats.h) or a user's own.  docs/reference/mappings.md describes the
 * language.
 *
 * Memory   one record; but the whole file if the mapping defines `records`.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_JSON_MAPPING_H
#define CATALOG_READER_JSON_MAPPING_H

#include "catalog/reader/core/format.h"

#define CATALOG_READER_MAPPING_FILE_BYTES_MAX ((size_t)32 * 1024 * 1024) /* with `records` */

struct catalog_reader_mapping;

/* Compile options->mapping or, if that is NULL, the portal format options->format.  The caller owns
 * *ret_mapping; options->base_url is borrowed until it first reads a source.  Returns 0, -EINVAL
 * and *ret_error if the mapping is invalid, -ENOMEM. */
int catalog_reader_mapping_new(const struct catalog_reader_options *options,
			       struct catalog_reader_mapping **ret_mapping,
			       struct catalog_reader_error *ret_error);
void catalog_reader_mapping_free(struct catalog_reader_mapping *mapping);

/* Whether options ask for this mapping, so that it can be used again. */
bool catalog_reader_mapping_fits(const struct catalog_reader_mapping *mapping,
				 const struct catalog_reader_options *options);

/* Read source from its beginning.  A record on which the mapping fails is rejected.  Returns as the
 * functions of catalog/reader/core/format.h. */
int catalog_reader_mapping_read(struct catalog_reader_mapping *mapping,
				struct catalog_reader_source *source,
				const struct catalog_reader_options *options,
				struct catalog_reader_sink *sink,
				struct catalog_reader_error *ret_error);

/* What the functions `records`, `next` and `total` make of a response. */
struct catalog_reader_mapping_page {
	struct catalog_value *records; /* a list */
	struct catalog_value *next;    /* a string; NULL if no page follows */
	uint64_t total;                /* 0 if it is not known */
	bool has_next, has_total;      /* the mapping defines these functions */
};

/* Apply them to source.  The caller ends *ret_page with catalog_reader_mapping_page_close().
 * Returns 0, -ENOENT if the mapping does not define `records`, -EBADMSG and *ret_error, -EIO,
 * -ENOMEM. */
int catalog_reader_mapping_page_init(struct catalog_reader_mapping *mapping,
				     struct catalog_reader_source *source,
				     struct catalog_reader_mapping_page *ret_page,
				     struct catalog_reader_error *ret_error);
void catalog_reader_mapping_page_close(struct catalog_reader_mapping_page *page);

#endif
