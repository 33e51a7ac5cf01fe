/* tests/founder.h - the charter of a federation for a test: its first member is the council. */
#ifndef TESTS_FOUNDER_H
#define TESTS_FOUNDER_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/charter/founding.h"

/* secret is that of the first member's key.  The caller owns the charter; NULL if there can be none
 * with these members, or memory is short. */
static inline struct catalog_charter *founder_edition(unsigned edition, const char *name,
						      const struct catalog_member *members,
						      size_t member_count,
						      const struct catalog_secret *secret)
{
	struct catalog_founding founding = {.name = name,
					    .members = members,
					    .member_count = member_count,
					    .council = &members[0].key,
					    .council_count = 1,
					    .threshold = 1,
					    .edition = edition};
	struct catalog_charter *charter = NULL;
	struct catalog_buffer amendment = {0};

	if (catalog_founding_sign(&founding, secret, 1, &amendment, NULL) == 0)
		(void)catalog_charter_new(catalog_buffer_span(&amendment),
					  &charter); /* NULL says it */
	catalog_buffer_close(&amendment);
	return charter;
}

/* The same in the current edition. */
static inline struct catalog_charter *founder_charter(const char *name,
						      const struct catalog_member *members,
						      size_t member_count,
						      const struct catalog_secret *secret)
{
	return founder_edition(0, name, members, member_count, secret);
}

#endif
