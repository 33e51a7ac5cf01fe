/* catalog/model/id.h - the local id of a listing: what its member calls it, for ever. */
#ifndef CATALOG_MODEL_ID_H
#define CATALOG_MODEL_ID_H

#define CATALOG_ID_BYTES_MAX 200 /* without the NUL */

/* Check a local id: 1..CATALOG_ID_BYTES_MAX bytes of UTF-8 without white space or control
 * characters.  Returns 0, -EBADMSG. */
int catalog_id_check(const char *id);

/* Make a local id of any text that names a dataset: trimmed, runs of white space become "-",
 * control characters go, and what is too long ends in a hash of the whole.  One text gives one id,
 * whatever the format that it came in.  Returns 0, -EBADMSG if nothing is left. */
int catalog_id_make(const char *text, char ret_id[CATALOG_ID_BYTES_MAX + 1]);

#endif
