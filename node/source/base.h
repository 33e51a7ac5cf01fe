/* node/source/base.h - the base of a listing: salted, truncated hashes of the record that its
 * source last gave. It contains no text. Pure functions.
 *
 * Encoding  the number of the rules, the stamp, the identity keys, and a hash for each field in
 * path order. Of the stamp and keys, only non-zero pairs of bytes are stored, after a bit mask. The
 * keys of a held row's former versions come first, each after a tag byte. In requests, bases and
 * keys are base64 text.
 */
#ifndef NODE_SOURCE_BASE_H
#define NODE_SOURCE_BASE_H

#include "catalog/base/value.h"

#define NODE_BASE_BYTES_MAX  ((size_t)1024 * 1024)
#define NODE_BASE_TRAITS     11
#define NODE_BASE_SKETCH     16
#define NODE_BASE_WORDS      6
#define NODE_BASE_FORMER_MAX 100
#define NODE_BASE_COMMON     3 /* a link or description of so many listings identifies none */

/* The rules by which a record was read.  Releases up to 0.10.0 wrote the earlier number. */
enum node_base_rules { NODE_BASE_EARLIER_RULES = 1, NODE_BASE_CURRENT_RULES = 4 };

/* What the bases of one source depend on. */
struct node_base_source {
	uint8_t key[16];
	const struct catalog_value *defaults; /* borrowed; may be NULL */
	uint64_t defaults_hash;
};

enum node_base_key {
	NODE_BASE_CONTENT, /* node_base_hash() of the encoded record */
	NODE_BASE_LINK,
	NODE_BASE_TITLE,
	NODE_BASE_DESCRIPTION,
	NODE_BASE_IDENTIFIER, /* node_base_hash() of the id made of the first identifier */
	NODE_BASE_KEY_COUNT
};

/* Hashes that identify a record. Zero means absent. */
struct node_base_keys {
	uint64_t exact[NODE_BASE_KEY_COUNT];
	uint16_t traits[NODE_BASE_TRAITS]; /* of groups of the other properties */
	uint16_t digits;                   /* of the digits in the title */
	uint8_t sketch[NODE_BASE_SKETCH];  /* MinHash of the title and description */
	uint16_t words[NODE_BASE_WORDS];   /* of a sample of their words, in a fixed order */
};

struct node_base_field {
	uint64_t path;
	uint32_t hash;
};

struct node_base {
	enum node_base_rules rules;
	uint64_t stamp; /* of the record and the defaults; 0 if the next run must merge again */
	struct node_base_keys keys;
	const uint8_t *fields, *former; /* borrowed */
	size_t count, former_count;
};

/* salt is any text. Returns 0, -E2BIG, -ENOMEM. */
int node_base_source_init(const char *salt, const struct catalog_value *defaults,
			  struct node_base_source *ret_source);

/* A keyed hash that is never 0, even if truncated. */
uint64_t node_base_hash(const struct node_base_source *source, const void *bytes, size_t len);

/* The fast path: whether base (may be empty) was made from this encoded raw record with the same
 * defaults and rules, with no conflict or reset pending. If so, a published listing stays as it is.
 */
bool node_base_is_current(const struct node_base_source *source, struct catalog_span base,
			  struct catalog_span record);

/* Validate untrusted bytes, which *ret_base borrows. Returns 0, -EBADMSG. */
int node_base_decode(struct catalog_span bytes, struct node_base *ret_base);
struct node_base_field node_base_at(const struct node_base *base, size_t i);

/* Append the start of a base, and then each field in ascending order. Without fields, a base only
 * identifies a held row. Return 0, -ENOMEM. */
int node_base_begin(enum node_base_rules rules, uint64_t stamp, const struct node_base_keys *keys,
		    struct catalog_buffer *out);
int node_base_add(struct node_base_field field, struct catalog_buffer *out);

/* Append the versions that a base with these keys must keep of the old one, before its start. Over
 * the limit, the second oldest is dropped. Returns 0, -ENOMEM. */
int node_base_remember(const struct node_base *old, const struct node_base_keys *keys,
		       struct catalog_buffer *out);
struct node_base_keys node_base_former(const struct node_base *base, size_t i);

/* The keys of a raw record, or of a listing without a base. Returns 0, -E2BIG, -ENOMEM. */
int node_base_keys_of(const struct node_base_source *source, const struct catalog_value *listing,
		      struct node_base_keys *ret_keys);

/* Convert to a new string value; NULL when out of memory. */
struct catalog_value *node_base_to_value(struct catalog_span base);
struct catalog_value *node_base_keys_to_value(const struct node_base_keys *keys);

/* Convert back and validate. The base replaces the content of out. Return 0, -EBADMSG, -ENOMEM. */
int node_base_from_text(const char *text, struct catalog_buffer *out);
int node_base_keys_from_value(const struct catalog_value *value, struct node_base_keys *ret_keys);

#endif
