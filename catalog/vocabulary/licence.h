/* catalog/vocabulary/licence.h - identifies a licence and its terms: "CC BY 4.0", "cc-by-4.0", the
 * European Union's CC_BY_4_0, .../by/4.0/legalcode and the licence's title all become
 * creativecommons.org/licenses/by/4.0.
 *
 * Pure functions over a constant table (catalog/vocabulary/licences.h).
 */
#ifndef CATALOG_VOCABULARY_LICENCE_H
#define CATALOG_VOCABULARY_LICENCE_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/vocabulary/memo.h"
#include "catalog/vocabulary/licences.h"

#define CATALOG_LICENCE_BYTES      168 /* of an address, with the NUL */
#define CATALOG_LICENCE_NAME_BYTES 64
#define CATALOG_LICENCE_ID_BYTES   32

struct catalog_licence {
	/* The URL without scheme, "www." and trailing slash; the name if there is no URL. */
	char address[CATALOG_LICENCE_BYTES];
	char url[CATALOG_LICENCE_BYTES];       /* of the licence text; "" if none */
	char name[CATALOG_LICENCE_NAME_BYTES]; /* "CC BY 4.0" */
	char spdx[CATALOG_LICENCE_ID_BYTES];   /* "CC-BY-4.0"; "": SPDX has none, or the version is
						  not stated */
	char eu[CATALOG_LICENCE_ID_BYTES];   /* likewise, of the EU's licence table: "CC_BY_4_0" */
	char ckan[CATALOG_LICENCE_ID_BYTES]; /* CKAN's license_id, or a generic one: "other-at" */
	unsigned terms;                      /* bits of enum catalog_licences_terms */
};

/* Parse text[0..len), which must name a licence and nothing else.  Returns 0, -ENOENT for an
 * unknown licence, -ENODATA for a placeholder ("notspecified", "unknown"). */
int catalog_licence_read(const char *text, size_t len, struct catalog_licence *ret_licence);

/* A cache of recently parsed texts and their licences; initialise to {0}. */
struct catalog_licence_memory {
	struct catalog_memo recent;
	struct catalog_licence_known {
		int found; /* the result of catalog_licence_text_read() */
		struct catalog_licence licence;
	} known[CATALOG_MEMO_COUNT];
};

/* Call catalog_licence_text_read(), which is expensive, through the cache `memory` (may be NULL).
 * *ret_licence is written even if text names no licence: it then has only terms, either those that
 * text permits (catalog/vocabulary/permission.h) or "ask". */
int catalog_licence_recall(struct catalog_licence_memory *memory, const char *text, size_t len,
			   struct catalog_licence *ret_licence);

/* Return the key that identifies an unknown licence, borrowed from text: its URL without the
 * scheme, also from a Markdown link, or else the text. */
struct catalog_span catalog_licence_core(const char *text);

/* Parse like catalog_licence_read(), but write only the address. */
int catalog_licence_find(const char *text, size_t len, char ret_address[CATALOG_LICENCE_BYTES]);

/* Test whether terms are open: anyone may use, modify and share the data for any purpose, subject
 * at most to attribution and share-alike. */
bool catalog_licence_is_open(unsigned terms);

#endif
