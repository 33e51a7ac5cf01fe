/* catalog/model/name.h - what a listing is called outside of fedcat: names that are the same at
 * every node, and never two listings'.
 *
 *   URN   urn:fedcat:FEDERATION:MEMBER:ID, the federation's id in 64 digits, the last
 * percent-encoded IRI   BASE/dataset/MEMBER/ID, where there is an address for others; else the URN
 *   UUID  version 5 (RFC 9562), namespace URL, of the URN
 *   slug  MEMBER_ID in a-z, 0-9, _ and -, at most 100 of them; what cannot be written so ends in
 *         8 digits of the SHA-256 of the URN
 *   part  a distribution: UUID of the URN, "#", and its id, else its downloadURL, else its
 * accessURL, else its place
 *
 * Pure functions.
 */
#ifndef CATALOG_MODEL_NAME_H
#define CATALOG_MODEL_NAME_H

#include "catalog/base/buffer.h"
#include "catalog/base/hash.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"

#define CATALOG_NAME_URN_BYTES                                                                     \
	(sizeof "urn:fedcat:" + CATALOG_HASH_HEX_BYTES + CATALOG_MEMBER_NAME_BYTES_MAX + 1 +       \
	 3 * CATALOG_ID_BYTES_MAX)
#define CATALOG_NAME_UUID_BYTES 37  /* with the NUL */
#define CATALOG_NAME_SLUG_BYTES 101 /* likewise */

struct catalog_name_uuid {
	uint8_t bytes[16];
};

struct catalog_name {
	char urn[CATALOG_NAME_URN_BYTES];
	char slug[CATALOG_NAME_SLUG_BYTES];
	struct catalog_name_uuid uuid;
};

/* The names of a listing. */
void catalog_name_of(const struct catalog_hash *federation, const char *member, const char *id,
		     struct catalog_name *ret_name);

/* "urn:fedcat:FEDERATION:MEMBER", which is what a member is called. */
void catalog_name_member(const struct catalog_hash *federation, const char *member,
			 char ret_urn[CATALOG_NAME_URN_BYTES]);

/* The UUID of any name, and how it is written. */
void catalog_name_uuid_of(const char *name, struct catalog_name_uuid *ret_uuid);
void catalog_name_uuid_write(const struct catalog_name_uuid *uuid,
			     char ret_text[CATALOG_NAME_UUID_BYTES]);

/* Read a UUID in any case.  Returns 0, -EBADMSG. */
int catalog_name_uuid_read(const char *text, struct catalog_name_uuid *ret_uuid);

/* Append the IRI, NUL-terminated (the NUL is counted); base "" is none.  Returns 0, -ENOMEM. */
int catalog_name_iri(const char *base, const char *member, const char *id,
		     const struct catalog_name *name, struct catalog_buffer *iri);

/* The names of a listing's distributions, in their order: room for as many as there are, at most
 * CATALOG_LISTING_DISTRIBUTIONS_MAX.  Two that are called the same get two names. */
void catalog_name_parts(const char *urn, const struct catalog_value *distributions,
			struct catalog_name_uuid *ret_parts);

/* Which listing a URN of this federation names, percent-encoded or not.  Returns 0, -ENOENT. */
int catalog_name_read_urn(const struct catalog_hash *federation, const char *urn,
			  char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1],
			  char ret_id[CATALOG_ID_BYTES_MAX + 1]);

/* Which listing a slug names if nothing was lost in it, which its end does not show.  Returns 0,
 * -ENOENT. */
int catalog_name_read_slug(const char *slug, char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1],
			   char ret_id[CATALOG_ID_BYTES_MAX + 1]);

#endif
