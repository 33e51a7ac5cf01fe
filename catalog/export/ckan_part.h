/* catalog/export/ckan_part.h - builds the tags, groups, resources and timestamps of a CKAN package.
 *
 * A harvesting CKAN rejects a whole package for one invalid part, so such parts are corrected or
 * omitted.
 */
#ifndef CATALOG_EXPORT_CKAN_PART_H
#define CATALOG_EXPORT_CKAN_PART_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/export/make.h"
#include "catalog/model/name.h"

#define CATALOG_EXPORT_CKAN_PART_TAG_BYTES  401 /* 100 characters */
#define CATALOG_EXPORT_CKAN_PART_TIME_BYTES 27  /* 2026-12-20T10:00:00.000000 */

/* CKAN indexes the title and each extra as one term, and Lucene rejects a longer one. */
#define CATALOG_EXPORT_CKAN_PART_TERM_BYTES_MAX 32766

/* Set key to text; NULL: to null. */
void catalog_export_ckan_part_text(struct catalog_export_make *maker, struct catalog_value *map,
				   const char *key, const char *text);

/* A date as CKAN writes times: the beginning of what is not said, and no zone.  Returns ret_text,
 * or NULL if date is none. */
const char *catalog_export_ckan_part_time(const char *date,
					  char ret_text[CATALOG_EXPORT_CKAN_PART_TIME_BYTES]);

/* The one address of ASCII that a text is, with or without "mailto:"; NULL if it is none.
 * Borrowed. */
const char *catalog_export_ckan_part_email(const char *text);

/* Whether text (may be NULL) is an address that a browser opens.  udata drops a dataset for any
 * other (arn:..., mailto:...). */
bool catalog_export_ckan_part_is_address(const char *text);

/* What a keyword is as a tag: letters, digits, blanks, "-", "_" and "."; other signs become blanks.
 * Returns 0, -ENOENT if it cannot be one: too short, too long, or a word with marks, which CKAN
 * takes for signs (Hindi, Bengali, pointed Arabic). */
int catalog_export_ckan_part_tag(const char *keyword,
				 char ret_tag[CATALOG_EXPORT_CKAN_PART_TAG_BYTES]);

/* {id, name, display_name, state, vocabulary_id}; name was made by the function above. */
struct catalog_value *catalog_export_ckan_part_make_tag(struct catalog_export_make *maker,
							const char *name);

/* The license_id of what a listing says of its licence: CKAN's, or if CKAN has none for it what
 * tells it from others, in small letters.  What the search index has for it gives the same. */
void catalog_export_ckan_part_licence(const char *said,
				      char ret_id[CATALOG_EXPORT_CKAN_PART_TAG_BYTES]);

/* What CKAN calls the licence at an address; NULL if it has none that is just this. */
const char *catalog_export_ckan_part_licence_title(const char *url);

/* A theme of the European Union's as a group; code in small letters. */
struct catalog_value *catalog_export_ckan_part_make_group(struct catalog_export_make *maker,
							  const char *code);

/* What a resource shares with its package. */
struct catalog_export_ckan_part_package {
	const char *id, *created, *modified; /* as written; times may be NULL */
	const char *said;                    /* when the listing says it was modified, or NULL */
	const char *fallback_url;            /* NULL: none */
};
struct catalog_value *
catalog_export_ckan_part_make_resource(struct catalog_export_make *maker,
				       const struct catalog_value *distribution, size_t position,
				       const struct catalog_name_uuid *id,
				       const struct catalog_export_ckan_part_package *package);

#endif
