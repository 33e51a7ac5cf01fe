/* catalog/export/ckan_part.h - builds the tags, groups, resources and timestamps of a CKAN package.
 *
 * A harvesting CKAN rejects a whole package for one invalid part, so such parts are corrected or
 * omitted.
 */
#ifndef CATALOG_EXPORT_CKAN_PART_H
#define CATALOG_EXPORT_CKAN_PART_H

#include <stdint.h>

#include "catalog/export/make.h"
#include "catalog/model/name.h"

#define CATALOG_EXPORT_CKAN_PART_TAG_BYTES  CATALOG_NAME_TAG_BYTES
#define CATALOG_EXPORT_CKAN_PART_TIME_BYTES 27 /* 2026-12-20T10:00:00.000000 */

/* CKAN indexes the title and each extra as one term, and Lucene rejects a longer one. */
#define CATALOG_EXPORT_CKAN_PART_TERM_BYTES_MAX 32766

/* Set key to text, or to null if text is NULL. */
void catalog_export_ckan_part_text(struct catalog_export_make *maker, struct catalog_value *map,
				   const char *key, const char *text);

/* Format a date as a CKAN timestamp without a zone; missing components get their lowest value.
 * Returns ret_text, or NULL if date is not a date. */
const char *catalog_export_ckan_part_time(const char *date,
					  char ret_text[CATALOG_EXPORT_CKAN_PART_TIME_BYTES]);

/* Return the address (borrowed) if text is a single ASCII email address, with or without "mailto:";
 * otherwise NULL. */
const char *catalog_export_ckan_part_email(const char *text);

/* Build {id, name, display_name, state, vocabulary_id}; name comes from catalog_name_tag(). */
struct catalog_value *catalog_export_ckan_part_make_tag(struct catalog_export_make *maker,
							const char *name);

/* Write the license_id for a licence statement: CKAN's id or, failing that, a distinguishing string
 * in lower case.  The licence's value in the search index gives the same id. */
void catalog_export_ckan_part_licence(const char *said,
				      char ret_id[CATALOG_EXPORT_CKAN_PART_TAG_BYTES]);

/* Return CKAN's title for the licence at url, or NULL if there is no exact match. */
const char *catalog_export_ckan_part_licence_title(const char *url);

/* Build the group for a European Union data theme; code is in lower case. */
struct catalog_value *catalog_export_ckan_part_make_group(struct catalog_export_make *maker,
							  const char *code);

/* Whether a distribution becomes a resource.  One that states only a format or a size does not. */
bool catalog_export_ckan_part_is_resource(const struct catalog_value *distribution);

/* Build only the name, description, url, format and mimetype of a resource.  Without a link of its
 * own, it has fallback_url, and neither a format nor a mimetype. */
struct catalog_value *catalog_export_ckan_part_make_brief(struct catalog_export_make *maker,
							  const struct catalog_value *distribution,
							  const char *fallback_url);

/* The fields that a resource shares with its package. */
struct catalog_export_ckan_part_package {
	const char *id, *created, *modified; /* already formatted; times may be NULL */
	const char *said;                    /* the listing's own modification date, or NULL */
	const char *fallback_url;            /* NULL: none */
};
struct catalog_value *
catalog_export_ckan_part_make_resource(struct catalog_export_make *maker,
				       const struct catalog_value *distribution, size_t position,
				       const struct catalog_name_uuid *id,
				       const struct catalog_export_ckan_part_package *package);

#endif
