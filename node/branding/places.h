/* node/branding/places.h - the operator's names for countries and areas.
 *
 * Each line of the file is "CODE = NAME" for all languages, or "CODE LANGUAGE = NAME".  Empty lines
 * and lines that start with "#" are skipped.
 */
#ifndef NODE_BRANDING_PLACES_H
#define NODE_BRANDING_PLACES_H

#include "catalog/base/buffer.h"
#include "node/error.h"

#define NODE_BRANDING_PLACES_BYTES_MAX  ((size_t)256 * 1024) /* of the file */
#define NODE_BRANDING_PLACES_NAME_BYTES 160                  /* with the NUL */
#define NODE_BRANDING_PLACES_TAG_BYTES  16                   /* with the NUL */

/* {0} has no names. */
struct node_branding_places {
	struct catalog_buffer rows; /* sorted by code and language */
};

/* Parse UTF-8 text.  Errors name path and the line.  Returns 0, -EINVAL, -ENOMEM. */
int node_branding_places_read(const char *text, const char *path,
			      struct node_branding_places *ret_places,
			      struct node_error *ret_error);
void node_branding_places_close(struct node_branding_places *places);

/* The name for a code and exactly this language ("": all languages), both in any case.  The result
 * is borrowed; NULL if there is none. */
const char *node_branding_places_find(const struct node_branding_places *places, const char *code,
				      const char *lang);

/* Whether len bytes are the two-letter code of a country or area; ret_code is in upper case. */
bool node_branding_places_code(const char *text, size_t len, char ret_code[3]);

/* Whether len bytes have the form of a language tag, such as "fr" or "zh-Hant", and fit in
 * NODE_BRANDING_PLACES_TAG_BYTES. */
bool node_branding_places_is_tag(const char *text, size_t len);

#endif
