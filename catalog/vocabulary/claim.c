#include "catalog/vocabulary/claim.h"

#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/one_of.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/placeholder.h"

extern const struct catalog_wordlist catalog_list_release_yes, catalog_list_release_no,
	catalog_list_claims_personal, catalog_list_claims_impersonal, catalog_list_claims_permitted,
	catalog_list_claims_prohibited, catalog_list_claims_commercial,
	catalog_list_claims_noncommercial;

#define PURPOSE "purpose."
#define TICKS   "✓ ✔ ✔️ ☑ ☑️ ☒ ✅ √ ● ○ 〇" /* Word checks a box with a cross */
#define CROSSES "☐ □ ✗ ✘ ✕ ✖ ✖️ × ❌"

static enum catalog_claim read_personal(const char *word)
{
	if (catalog_wordlist_has(&catalog_list_claims_impersonal, word))
		return CATALOG_CLAIM_NO;
	return catalog_wordlist_has(&catalog_list_claims_personal, word) ? CATALOG_CLAIM_YES
									 : CATALOG_CLAIM_UNCLEAR;
}

static enum catalog_claim read_purpose(const char *key, const char *word)
{
	bool is_commercial = strcmp(key, "commercial") == 0;

	if (catalog_wordlist_has(&catalog_list_claims_prohibited, word) ||
	    (is_commercial && catalog_wordlist_has(&catalog_list_claims_noncommercial, word)))
		return CATALOG_CLAIM_NO;
	if (catalog_wordlist_has(&catalog_list_claims_permitted, word) ||
	    (is_commercial && catalog_wordlist_has(&catalog_list_claims_commercial, word)))
		return CATALOG_CLAIM_YES;
	return CATALOG_CLAIM_UNCLEAR;
}

enum catalog_claim catalog_claim_read(const char *key, const char *text)
{
	bool is_personal = strcmp(key, "personal_data") == 0;
	enum catalog_claim claim;
	char word[CATALOG_HEADING_BYTES_MAX + 1];

	if (text == NULL || text[0] == '\0')
		return CATALOG_CLAIM_NOTHING;
	if (catalog_one_of_words(text, TICKS " " CROSSES))
		return catalog_one_of_words(text, TICKS) ? CATALOG_CLAIM_YES : CATALOG_CLAIM_NO;
	catalog_heading_normalise(text, strlen(text), word);
	/* A question mark or a footnote is a reservation, and "x" may be a tick or a cross. */
	if (strpbrk(text, "?*") != NULL || strstr(text, "？") != NULL ||
	    (!is_personal && strcmp(word, "x") == 0))
		word[0] = '\0';
	if (catalog_wordlist_has(&catalog_list_release_no, word))
		return CATALOG_CLAIM_NO;
	if (catalog_wordlist_has(&catalog_list_release_yes, word))
		return CATALOG_CLAIM_YES;
	claim = is_personal ? read_personal(word) : read_purpose(key, word);
	return claim == CATALOG_CLAIM_UNCLEAR && is_personal &&
			       catalog_placeholder_is(text, strlen(text))
		       ? CATALOG_CLAIM_NOTHING
		       : claim;
}

bool catalog_claim_is_unclear(const char *target, const char *text)
{
	if (strcmp(target, "accessRights") == 0)
		return catalog_access_is_marking(text) || catalog_access_is_buried(text);
	if (strncmp(target, PURPOSE, strlen(PURPOSE)) == 0)
		target += strlen(PURPOSE);
	else if (strcmp(target, "personal_data") != 0)
		return false;
	return catalog_claim_read(target, text) == CATALOG_CLAIM_UNCLEAR;
}
