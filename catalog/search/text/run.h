/* catalog/search/text/run.h - splits a text into runs of letters, digits and marks. */
#ifndef CATALOG_SEARCH_TEXT_RUN_H
#define CATALOG_SEARCH_TEXT_RUN_H

#include <stddef.h>

#include "catalog/base/buffer.h"
#include "catalog/base/scan.h"

#define CATALOG_INDEX_RUN_BYTES_MAX 4096 /* longer runs are split here, even within a word */

struct catalog_index_run {
	struct catalog_span bytes;
	bool ascii;  /* only ASCII letters and digits */
	bool dense;  /* contains a script written without spaces */
	bool hangul; /* contains Korean */
	bool joins;  /* only a hyphen separates it from the next word, or a full stop separates two
			single letters */
};

/* Count the leading ASCII letters and digits in sixteen bytes. */
static inline size_t catalog_index_run_plain(const uint8_t *bytes)
{
	catalog_scan_sixteen held = catalog_scan_load(bytes);

	return catalog_scan_first(
		(catalog_scan_sixteen)(((held | 0x20) - 'a' >= 26) & (held - '0' >= 10)));
}

/* Find the first run at or after `at`; it is empty if there is none.  Returns its end offset. */
size_t catalog_index_run_find(struct catalog_span text, size_t at,
			      struct catalog_index_run *ret_run);

/* Find the next run and move *at past it; false if there is none.  Short ASCII words are handled
 * inline. */
static inline bool catalog_index_run_next(struct catalog_span text, size_t *at,
					  struct catalog_index_run *ret_run)
{
	while (text.len - *at > CATALOG_SCAN_BYTES) {
		const uint8_t *word = text.bytes + *at;
		size_t len = catalog_index_run_plain(word);

		if (len == CATALOG_SCAN_BYTES || word[len] >= 0x80 || word[len] == '-' ||
		    (len == 1 && word[1] == '.'))
			break;
		*at += len + 1;
		if (len > 0) {
			*ret_run = (struct catalog_index_run){.bytes = {word, len}, .ascii = true};
			return true;
		}
	}
	*at = catalog_index_run_find(text, *at, ret_run);
	return ret_run->bytes.len > 0;
}

#endif
