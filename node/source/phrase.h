/* node/source/phrase.h - recognises a text that was removed as personal data, without storing it.
 *
 * A fingerprint has the text's length, the low byte of the sum of its bytes, a salt and the
 * salted hash.  The first two select the few places in a listing that need hashing.  Texts match as
 * in catalog/model/mention.h: every mention is recognised by one of the text's fingerprints.
 *
 * For example, "Đức" is stored as "đức" and "duc".  The second fingerprint is *exact*: it matches
 * "Duc", but not the different word "dục".  "José Müller" is stored as "josé müller", as "jose
 * muller", and in its joined form "josemuller".
 *
 * A process derives each salt from the text and a random key that it never stores.  So a repeated
 * search has the same fingerprints, by which the node recognises it (node/answer/cleared.h).
 *
 * The salt says which form a fingerprint has.  Those of releases up to 0.11.0 have no such mark,
 * and never match across a separator that their text lacks.
 */
#ifndef NODE_SOURCE_PHRASE_H
#define NODE_SOURCE_PHRASE_H

#include "node/source/store.h"

#define NODE_PHRASE_TEXT_BYTES 55    /* a fingerprint in hexadecimal, with the final NUL */
#define NODE_PHRASE_FORMS_MAX  3     /* fingerprints of one text */
#define NODE_PHRASE_STORED_MAX 10000 /* per log */

/* Both are borrowed.  Texts that the listing (may be NULL) already has are ignored. */
struct node_phrase_set {
	struct catalog_span fingerprints; /* from node_phrase_load() */
	const struct catalog_value *listing;
};

/* Write the fingerprints of a lower-case text directly after each other.  Returns 0, -ENOMEM, or
 * -EINVAL if the text has no word or is over 65,535 bytes. */
int node_phrase_fingerprints(const char *lower,
			     char ret_digits[NODE_PHRASE_FORMS_MAX * NODE_PHRASE_TEXT_BYTES]);

/* Returns as in store.h, -EINVAL if it is malformed, or -E2BIG if the log has too many. */
int node_phrase_store(struct catalog_txn *txn, uint32_t log, const char *fingerprint);

/* Append fingerprints, whose digits follow each other directly.  Returns 0, -EINVAL, -ENOMEM. */
int node_phrase_parse(const char *digits, struct catalog_buffer *fingerprints);

/* Append to a list the texts of the fingerprints that a value contains, in lower case and in the
 * order of the fingerprints.  Returns 0, -ENOMEM. */
int node_phrase_recover(struct catalog_span fingerprints, const struct catalog_value *value,
			struct catalog_value *phrases);

/* Append a log's fingerprints to a buffer.  Returns as in store.h. */
int node_phrase_load(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *fingerprints);

/* Whether a text of the set is in name or in the value of the property key.  If key is NULL, value
 * is a dataset or file.  name and value may be NULL.  Errors are set in *error. */
bool node_phrase_is_in(int *error, const struct node_phrase_set *set, const char *key,
		       const char *name, const struct catalog_value *value);

#endif
