#include "catalog/vocabulary/sale.h"

#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_release_selling, catalog_list_release_unsold,
	catalog_list_release_dormant, catalog_list_release_ask_sale, catalog_list_release_current,
	catalog_list_release_sale_prefixes, catalog_list_release_sale_suffixes,
	catalog_list_release_sale_negations;

static const struct catalog_wordlist *const sets[CATALOG_SALE_STATES] = {
	[CATALOG_SALE_SELLING] = &catalog_list_release_selling,
	[CATALOG_SALE_ACTIVE] = &catalog_list_release_ask_sale,
	[CATALOG_SALE_CURRENT] = &catalog_list_release_current,
	[CATALOG_SALE_DORMANT] = &catalog_list_release_dormant,
	[CATALOG_SALE_UNSOLD] = &catalog_list_release_unsold};

static bool is_in(const struct catalog_wordlist *list, const char *text, size_t len)
{
	return len > 0 && catalog_wordlist_find(list, text, len) != NULL;
}

static enum catalog_sale_state find_word(const char *text, size_t len, bool only_negated)
{
	for (enum catalog_sale_state state = CATALOG_SALE_UNSOLD;
	     !only_negated && state > CATALOG_SALE_UNKNOWN; state--)
		if (is_in(sets[state], text, len))
			return state;
	for (size_t at = 1; at < len; at++) {
		if (!is_in(&catalog_list_release_sale_negations, text, at))
			continue;
		if (is_in(sets[CATALOG_SALE_SELLING], text + at, len - at))
			return CATALOG_SALE_UNSOLD;
		/* An inventory also lists data that is "Not available". */
		if (is_in(sets[CATALOG_SALE_ACTIVE], text + at, len - at))
			return CATALOG_SALE_DORMANT;
	}
	return CATALOG_SALE_UNKNOWN;
}

static enum catalog_sale_state find_state(const char *text, size_t len, bool only_negated)
{
	const struct catalog_wordlist_entry *affix =
		catalog_wordlist_prefix(&catalog_list_release_sale_prefixes, text, len);
	enum catalog_sale_state state = find_word(text, len, only_negated);

	if (state == CATALOG_SALE_UNKNOWN && affix != NULL) {
		text += affix->len;
		len -= affix->len;
		state = find_word(text, len, only_negated);
	}
	affix = catalog_wordlist_suffix(&catalog_list_release_sale_suffixes, text, len);
	return state == CATALOG_SALE_UNKNOWN && affix != NULL
		       ? find_word(text, len - affix->len, only_negated)
		       : state;
}

enum catalog_sale_state catalog_sale_find(const char *text, size_t len)
{
	return find_state(text, len, false);
}

bool catalog_sale_is_denied(const char *text, size_t len)
{
	return find_state(text, len, true) == CATALOG_SALE_UNSOLD;
}
