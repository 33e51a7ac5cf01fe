/* node/source/erased.h - salted hashes of what a member has erased, so that it is recognised if an
 * input brings it back.  Functions return 0, -ENOMEM, -EIO and, if they write, -ENOSPC.
 */
#ifndef NODE_SOURCE_ERASED_H
#define NODE_SOURCE_ERASED_H

#include "node/source/base.h"
#include "node/source/phrase.h"

/* The texts that were erased from one listing. */
struct node_erased {
	struct catalog_span hashings;   /* borrowed, from node_erased_hashings() */
	struct catalog_buffer hashes;   /* sorted; the caller closes it */
	struct node_phrase_set phrases; /* removed from any listing; optional */
	bool is_foreign; /* the hashes are compared with another dataset, so places, themes and the
			    like do not count */
};

/* Append a struct node_base_source for each salt of a member.  There is usually one. */
[[nodiscard]] int node_erased_hashings(struct catalog_txn *txn, uint32_t log,
				       const struct catalog_value *all,
				       struct catalog_buffer *hashings);

/* Call this before an encoded entry is appended.  If it erases a listing, store the keys of its
 * versions and, if next (may be empty) puts it again, the hashes of the texts that it loses. */
[[nodiscard]] int node_erased_record(struct catalog_txn *txn, uint32_t log,
				     struct catalog_span entry, struct catalog_span next);

/* Add NODE_SOURCE_ERASED_KEYS or NODE_SOURCE_ERASED_TEXTS from another store. */
[[nodiscard]] int node_erased_merge(struct catalog_txn *txn, uint32_t log,
				    enum node_source_part part, const char *id,
				    struct catalog_span bytes);

/* If a listing describes a CKAN dataset or has an attached file, make keys of only that dataset's
 * id or the first file's digest, in place of the link.  They are stored like those of a version,
 * and match whatever else becomes of the dataset. */
[[nodiscard]] bool node_erased_dataset_keys(const struct node_base_source *hashing,
					    const struct catalog_value *listing,
					    struct node_base_keys *ret_keys);

/* Set *matches if an erased version of id matches keys. */
[[nodiscard]] int node_erased_match(struct catalog_txn *txn, uint32_t log, const char *id,
				    const struct node_base_keys *keys, bool *matches);

/* Load the hashes of id, except for texts that its listing (may be NULL) has again. */
[[nodiscard]] int node_erased_load(struct catalog_txn *txn, uint32_t log, const char *id,
				   const struct catalog_value *listing, struct node_erased *erased);

/* Append the hashes of all ids to an empty buffer, sorted. */
[[nodiscard]] int node_erased_load_all(struct catalog_txn *txn, uint32_t log,
				       struct catalog_buffer *hashes);

/* Whether the value of a property or, if key is NULL, a dataset or file has an erased text.  erased
 * may be NULL. */
[[nodiscard]] bool node_erased_is_in(int *error, const struct node_erased *erased, const char *key,
				     const struct catalog_value *value);

/* Whether such a value can contain an erased text at all. */
[[nodiscard]] bool node_erased_has_text(int *error, const char *key,
					const struct catalog_value *value);

/* Whether a text may have been erased from a property of the dataset.  erased may be NULL. */
[[nodiscard]] bool node_erased_was_in(const struct node_erased *erased, const char *property);

/* Whether a field (fields.h) with this hash has its source's value, except for removed personal
 * data.  erased may be NULL. */
[[nodiscard]] bool node_erased_is_cleaned(const struct node_erased *erased, uint64_t path,
					  uint32_t hash);

#endif
