#include "catalog/search/index/origin.h"

#include <errno.h>
#include <inttypes.h>
#include <link.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <libstemmer.h>
#include <sodium.h>
#include <unicode/icudataver.h>
#include <unicode/uchar.h>
#include <unicode/uversion.h>

#include "catalog/search/index/facet.h"
#include "catalog/search/index/lender.h"
#include "catalog/base/number.h"

static const struct catalog_span origin_key = {(const uint8_t *)"origin", 6};

/* --- the stemmers ----------------------------------------------------------------------------- */

struct code {
	uintptr_t address;
	uint8_t hash[16];
};

/* Hash what is read-only of the loaded object that holds an address: its code, its constants and
 * its build id, none of which depends on where it was loaded. */
static int hash_object(struct dl_phdr_info *info, size_t info_len, void *arg)
{
	struct code *code = arg;
	crypto_generichash_state state;
	bool is_it = false;

	(void)info_len; /* only later fields depend on it */
	for (size_t i = 0; i < info->dlpi_phnum; i++) {
		const ElfW(Phdr) *part = &info->dlpi_phdr[i];

		is_it = is_it || (part->p_type == PT_LOAD &&
				  code->address - info->dlpi_addr - part->p_vaddr < part->p_memsz);
	}
	if (!is_it)
		return 0;
	(void)crypto_generichash_init(&state, NULL, 0, sizeof code->hash); /* these return 0 */
	for (size_t i = 0; i < info->dlpi_phnum; i++) {
		const ElfW(Phdr) *part = &info->dlpi_phdr[i];

		if (part->p_type == PT_LOAD && (part->p_flags & (PF_R | PF_W)) == PF_R)
			(void)crypto_generichash_update(
				&state, (const uint8_t *)(info->dlpi_addr + part->p_vaddr),
				part->p_filesz);
	}
	(void)crypto_generichash_final(&state, code->hash, sizeof code->hash);
	return 1;
}

/* --- all -------------------------------------------------------------------------------------- */

void catalog_index_origin_own(char ret_origin[CATALOG_INDEX_ORIGIN_BYTES])
{
	struct code stemmers = {.address = (uintptr_t)sb_stemmer_stem};
	char icu[U_MAX_VERSION_STRING_LENGTH], data[U_MAX_VERSION_STRING_LENGTH];
	UErrorCode status = U_ZERO_ERROR;
	UVersionInfo version = {0};

	(void)dl_iterate_phdr(hash_object, &stemmers); /* 0: in no object, and hash is zeros */
	u_getVersion(version);
	u_versionToString(version, icu);
	memset(version, 0, sizeof version);
	u_getDataVersion(version, &status); /* without data it stays 0 */
	u_versionToString(version, data);
	(void)snprintf(ret_origin, CATALOG_INDEX_ORIGIN_BYTES, /* cut if a version is very long */
		       "fedcat %.20s (index %d, %d facets), ICU %s (data %s), Snowball %016" PRIx64,
		       PACKAGE_VERSION, CATALOG_INDEX_VERSION, CATALOG_INDEX_FACETS_COUNT, icu,
		       data, catalog_number_get(stemmers.hash, 8));
}

int catalog_index_origin_put(struct catalog_txn *txn)
{
	const char *own =
		catalog_index_lender_origin(catalog_index_lender_of(catalog_store_of(txn)));

	if (own == NULL)
		return -ENOMEM;
	return catalog_store_put(txn, CATALOG_TABLE_INDEX, origin_key,
				 (struct catalog_span){(const uint8_t *)own, strlen(own)});
}

/* The facets and the libraries follow the first comma. */
static enum catalog_index_origin_change compare(const char *stored, const char *own)
{
	if (stored[0] == '\0')
		return CATALOG_INDEX_ORIGIN_UNKNOWN;
	if (strcmp(stored + strcspn(stored, ","), own + strcspn(own, ",")) != 0)
		return CATALOG_INDEX_ORIGIN_OTHER_WORDS;
	return strcmp(stored, own) != 0 ? CATALOG_INDEX_ORIGIN_OTHER_TERMS
					: CATALOG_INDEX_ORIGIN_SAME;
}

int catalog_index_origin_get(struct catalog_txn *txn, char ret_origin[CATALOG_INDEX_ORIGIN_BYTES],
			     enum catalog_index_origin_change *ret_change)
{
	const char *own =
		catalog_index_lender_origin(catalog_index_lender_of(catalog_store_of(txn)));
	struct catalog_span value = {NULL, 0};
	int r = own == NULL ? -ENOMEM
			    : catalog_store_get(txn, CATALOG_TABLE_INDEX, origin_key, &value);

	if (r != 0 && r != -ENOENT)
		return r;
	if (value.len >= CATALOG_INDEX_ORIGIN_BYTES)
		return -EIO;
	if (value.len > 0)
		memcpy(ret_origin, value.bytes, value.len);
	ret_origin[value.len] = '\0';
	*ret_change = compare(ret_origin, own);
	return 0;
}
