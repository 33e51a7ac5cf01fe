/* The headings are in catalog/data/columns.txt. */
#include "catalog/reader/header/names.h"

#include <string.h>

#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_columns, catalog_list_headings_dataset_prefixes,
	catalog_list_headings_dataset_suffixes;

static const char *look_up(const char *normal)
{
	return catalog_wordlist_concept(&catalog_list_columns, normal);
}

/* "datasetissued", "信息资源名称": without the word for the dataset in front or behind. */
static const char *look_up_rest(const char *normal)
{
	size_t len = strlen(normal);
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_prefix(&catalog_list_headings_dataset_prefixes, normal, len);

	if (entry != NULL)
		return look_up(normal + entry->len);
	/* At least one byte must remain. */
	if (len > 0)
		entry = catalog_wordlist_suffix(&catalog_list_headings_dataset_suffixes, normal + 1,
						len - 1);
	if (entry != NULL)
		entry = catalog_wordlist_find(&catalog_list_columns, normal, len - entry->len);
	return entry == NULL ? NULL : entry->concept;
}

/* "schluesselwoerter": with umlauts as those write them who lack the keys. */
static const char *look_up_umlauts(const char *normal)
{
	char name[CATALOG_HEADING_BYTES_MAX + 1];
	size_t used = 0;

	for (size_t i = 0; normal[i] != '\0'; i++) {
		name[used++] = normal[i];
		if (strchr("aou", normal[i]) != NULL && normal[i + 1] == 'e')
			i++;
	}
	name[used] = '\0';
	return look_up(name);
}

const char *catalog_reader_names_find(const char *normal)
{
	const char *property = look_up(normal);

	if (property == NULL)
		property = look_up_rest(normal);
	return property != NULL ? property : look_up_umlauts(normal);
}

bool catalog_reader_names_is_among(const char *name, size_t len,
				   const struct catalog_wordlist *words)
{
	char word[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(name, len, word);
	return catalog_wordlist_has(words, word);
}
