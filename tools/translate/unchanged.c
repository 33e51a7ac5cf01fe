#include "tools/translate/unchanged.h"

#include <string.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/hash.h"
#include "catalog/base/map.h"

#define HASHES_MAX 50000 /* of one member */

/* Another service or model may translate the same text. */
static void hash_request(const struct tools_translate_service *service, const char *request,
			 char ret_hex[CATALOG_HASH_HEX_BYTES])
{
	const struct catalog_span parts[] = {
		{(const uint8_t *)service->url, strlen(service->url) + 1},
		{(const uint8_t *)service->model, strlen(service->model) + 1},
		{(const uint8_t *)request, strlen(request)}};
	struct catalog_hash hash;

	catalog_hash_of_parts(parts, COUNT(parts), &hash);
	catalog_hash_to_hex(&hash, ret_hex);
}

static void add(struct tools_translate_unchanged *set, const char *hex)
{
	if (set->needed == NULL)
		set->needed = catalog_value_new_map();
	if (catalog_value_count(set->needed) < HASHES_MAX)
		catalog_map_named(&set->needed, hex, catalog_value_new_bool(true));
}

void tools_translate_unchanged_load(struct tools_translate_unchanged *set)
{
	int fd = tools_spool_open(&set->file);

	set->stored = tools_spool_header(fd, &(off_t){0});
	if (catalog_value_type(set->stored) != CATALOG_VALUE_MAP)
		catalog_map_drop(&set->stored);
	if (fd >= 0)
		(void)close(fd); /* only read */
}

void tools_translate_unchanged_close(struct tools_translate_unchanged *set)
{
	catalog_map_drop(&set->stored);
	catalog_map_drop(&set->needed);
}

bool tools_translate_unchanged_has(const struct tools_translate_unchanged *set, const char *request)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	hash_request(set->service, request, hex);
	return catalog_value_get(set->stored, hex) != NULL ||
	       catalog_value_get(set->needed, hex) != NULL;
}

void tools_translate_unchanged_keep(struct tools_translate_unchanged *set, const char *request)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	hash_request(set->service, request, hex);
	add(set, hex);
}

/* The file is written even without a change, because old files in the spool expire. */
void tools_translate_unchanged_save(struct tools_translate_unchanged *set, bool is_complete)
{
	struct node_error ignored;
	const char *hex;

	for (size_t i = 0; !is_complete && i < catalog_value_count(set->stored); i++)
		if (catalog_value_at(set->stored, i, &hex) != NULL)
			add(set, hex);
	if (set->needed == NULL)
		(void)tools_spool_remove(&set->file); /* there may be none */
	else
		(void)tools_spool_write(&set->file, set->needed, NULL, &ignored); /* only a cache */
	set->needed = NULL;
}
