/* tools/generate/mksectors.c - compiles the output of sector_terms.awk, on standard input, into C
 * source for the table of catalog/search/mention/topic.h. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/search/mention/folded.h"
#include "catalog/search/mention/topic.h"
#include "catalog/vocabulary/tables.h"

#define LANGUAGES_MAX 16

int main(void)
{
	static bool is_taken[CATALOG_TOPIC_SLOTS];
	static uint64_t prefixes[CATALOG_TOPIC_PREFIX_WORDS];
	static struct catalog_folded folded;
	char sector[32], weight, tag[3], term[128], languages[2 * LANGUAGES_MAX + 1] = "en";

	puts("#include \"catalog/search/mention/topic.h\"\n"
	     "const struct catalog_topic_slot catalog_topic_slots[CATALOG_TOPIC_SLOTS] = {");
	for (size_t count = 0; scanf("%31s %c %2s %127[^\n]", sector, &weight, tag, term) == 4;
	     count++) {
		uint64_t hash = CATALOG_TOPIC_HASH_SEED;
		size_t industry = 0, language = 0;
		uint16_t at;

		while (weight != '0' && industry < CATALOG_THEME_INDUSTRIES &&
		       strcmp(catalog_industries_table[industry].name, sector) != 0)
			industry++;
		while (languages[language] != '\0' && strncmp(languages + language, tag, 2) != 0)
			language += 2;
		if (industry == CATALOG_THEME_INDUSTRIES || language / 2 == LANGUAGES_MAX ||
		    count > CATALOG_TOPIC_SLOTS * 2 / 3) {
			(void)fprintf(stderr, "%s: %s: unknown sector, or too many terms\n", sector,
				      term);
			return 1;
		}
		memcpy(languages + language, tag, 2);
		catalog_folded_init(&folded, (struct catalog_span){(uint8_t *)term, strlen(term)});
		for (size_t i = 0; i < folded.len; i++) {
			size_t bit;

			hash = catalog_topic_hash(hash, folded.bytes[i]);
			bit = catalog_topic_prefix_bit(hash);
			prefixes[bit / 64] |= UINT64_C(1) << bit % 64;
		}
		for (at = (uint16_t)(hash >> 48); is_taken[at];)
			at++;
		is_taken[at] = true;
		printf("[%u]={%u,%zu,%c,%zu},\n", at, catalog_topic_fingerprint(hash), language / 2,
		       weight, industry);
	}
	puts("};\nconst uint64_t catalog_topic_prefixes[CATALOG_TOPIC_PREFIX_WORDS] = {");
	for (size_t i = 0; i < CATALOG_TOPIC_PREFIX_WORDS; i++)
		printf("0x%" PRIx64 ",\n", prefixes[i]);
	printf("};\nconst char catalog_topic_languages[] = \"%s\";\n", languages);
	return feof(stdin) && fflush(stdout) == 0 && ferror(stdout) == 0 ? 0 : 1;
}
