#include "catalog/model/edition.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* In the salt: the mark, the edition, the version's three numbers. */
static const uint8_t mark[] = {'f', 'e', 'd', 'c', 'a', 't'};
#define NUMBER_AT  sizeof mark
#define VERSION_AT (NUMBER_AT + 1)
#define PARTS      3

static_assert(VERSION_AT + PARTS <= CATALOG_ENTRY_SALT_BYTES, "it fits");

void catalog_edition_write(uint8_t salt[CATALOG_ENTRY_SALT_BYTES])
{
	const char *text = PACKAGE_VERSION;

	memcpy(salt, mark, sizeof mark);
	salt[NUMBER_AT] = CATALOG_EDITION;
	for (size_t i = 0; i < PARTS; i++) {
		char *end;

		salt[VERSION_AT + i] = (uint8_t)strtoul(text, &end, 10);
		text = *end == '.' ? end + 1 : end;
	}
}

void catalog_edition_read(const uint8_t salt[CATALOG_ENTRY_SALT_BYTES],
			  struct catalog_edition *ret_edition)
{
	const uint8_t *version = salt + VERSION_AT;

	*ret_edition = (struct catalog_edition){.is_known = true, .number = CATALOG_EDITION_FIRST};
	if (memcmp(salt, mark, sizeof mark) != 0 || salt[NUMBER_AT] <= CATALOG_EDITION_FIRST)
		return;
	ret_edition->number = salt[NUMBER_AT];
	(void)snprintf(ret_edition->version, sizeof ret_edition->version, "%u.%u.%u", version[0],
		       version[1], version[2]); /* it fits */
}

bool catalog_edition_is_ours(const struct catalog_edition *edition)
{
	struct catalog_edition ours;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {0};

	catalog_edition_write(salt);
	catalog_edition_read(salt, &ours);
	return edition->is_known && edition->number == ours.number &&
	       strcmp(edition->version, ours.version) == 0;
}
