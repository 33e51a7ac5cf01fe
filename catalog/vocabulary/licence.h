/* catalog/vocabulary/licence.h - identifies a licence and its terms: "CC BY 4.0", "cc-by-4.0", the
 * European Union's CC_BY_4_0, .../by/4.0/legalcode and the licence's title all become
 * creativecommons.org/licenses/by/4.0.
 *
 * Pure functions over a constant table (catalog/vocabulary/licences.h).
 */
#ifndef CATALOG_VOCABULARY_LICENCE_H
#define CATALOG_VOCABULARY_LICENCE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/vocabulary/memo.h"
#include "catalog/vocabulary/licences.h"

#define CATALOG_LICENCE_BYTES      168 /* of an address, with the NUL */
#define CATALOG_LICENCE_NAME_BYTES 64
#define CATALOG_LICENCE_ID_BYTES   32

struct catalog_licence {
	/* Without scheme, "www." and a slash at its end; of what can be read nowhere, its name. */
	char address[CATALOG_LICENCE_BYTES];
	char url[CATALOG_LICENCE_BYTES];       /* where it can be read; "": nowhere */
	char name[CATALOG_LICENCE_NAME_BYTES]; /* "CC BY 4.0" */
	char spdx[CATALOG_LICENCE_ID_BYTES];   /* "CC-BY-4.0"; "": SPDX has none, or the version is
						  not said */
	char eu[CATALOG_LICENCE_ID_BYTES];   /* likewise, of the EU's licence table: "CC_BY_4_0" */
	char ckan[CATALOG_LICENCE_ID_BYTES]; /* CKAN's license_id, one of a kind if it has none for
						this: "other-at" */
	unsigned terms;                      /* bits of enum catalog_licences_terms */
};

/* The licence that text[0..len) names, and says nothing besides.  Returns 0, -ENOENT if it is none
 * that is known, -ENODATA if it says that nobody told ("notspecified", "unknown"). */
int catalog_licence_read(const char *text, size_t len, struct catalog_licence *ret_licence);

/* The last texts that were read, and what they name.  {0} begins. */
struct catalog_licence_memory {
	struct catalog_memo recent;
	struct catalog_licence_known {
		int found; /* as catalog_licence_text_read() returned it */
		struct catalog_licence licence;
	} known[CATALOG_MEMO_COUNT];
};

/* As catalog_licence_text_read(), which is dear, for who reads many; memory may be NULL.  But
 * *ret_licence is written for a text that names no licence, too: it then has only terms, those that
 * the words permit (catalog/vocabulary/permission.h) or "ask". */
int catalog_licence_recall(struct catalog_licence_memory *memory, const char *text, size_t len,
			   struct catalog_licence *ret_licence);

/* What tells a licence that is not known from others: its address without the scheme, also out of a
 * link of Markdown's; else the text.  Borrowed of text. */
struct catalog_span catalog_licence_core(const char *text);

/* The address alone, as catalog_licence_read(). */
int catalog_licence_find(const char *text, size_t len, char ret_address[CATALOG_LICENCE_BYTES]);

/* Whether terms are open: anybody may use, change and share it for any purpose, and is asked for no
 * more than the source and the same licence. */
bool catalog_licence_is_open(unsigned terms);

#endif
