#include "catalog/vocabulary/sale.h"

#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/one_of.h"
#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_release_selling, catalog_list_release_unsold,
	catalog_list_release_dormant, catalog_list_release_ask_sale, catalog_list_release_current,
	catalog_list_release_sale_prefixes, catalog_list_release_sale_suffixes,
	catalog_list_release_sale_negations, catalog_list_release_stage_suffixes,
	catalog_list_release_ask_stage, catalog_list_release_yes, catalog_list_release_no;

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

static size_t length_of(const struct catalog_wordlist_entry *affix)
{
	return affix != NULL ? affix->len : 0;
}

/* Normalise a text without its remark: "Planned (Q3)".  Returns the length. */
static size_t normalise(const char *text, char normal[CATALOG_HEADING_BYTES_MAX + 1])
{
	static const char *const signs[] = {"（", "，", "：", " - ", " – "};
	size_t len = strcspn(text, "([,;:");

	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++) {
		const char *sign = memmem(text, len, signs[i], strlen(signs[i]));

		len = sign != NULL ? (size_t)(sign - text) : len;
	}
	catalog_heading_normalise(text, len, normal);
	return strlen(normal);
}

struct catalog_sale_heading catalog_sale_read_heading(const char *name)
{
	char text[CATALOG_HEADING_BYTES_MAX + 1];
	size_t len = normalise(name, text);
	size_t stem = len - length_of(catalog_wordlist_suffix(&catalog_list_release_stage_suffixes,
							      text, len));
	enum catalog_sale_state state = catalog_sale_find(text, stem);

	return (struct catalog_sale_heading){
		.yes = state != CATALOG_SALE_CURRENT ? state : CATALOG_SALE_UNKNOWN,
		.has_states = stem < len,
		.is_bare = stem == 0 && len > 0,
		.is_of_product = state == CATALOG_SALE_SELLING ||
				 is_in(&catalog_list_release_ask_stage, text, stem)};
}

enum catalog_sale_state catalog_sale_read_cell(const struct catalog_sale_heading *heading,
					       const char *cell)
{
	char text[CATALOG_HEADING_BYTES_MAX + 1];
	size_t len = normalise(cell, text);
	bool asks_sale =
		heading->yes == CATALOG_SALE_SELLING || heading->yes == CATALOG_SALE_ACTIVE;

	if (heading->yes == CATALOG_SALE_UNKNOWN || cell[0] == '\0')
		return catalog_sale_find(text, len);
	if (asks_sale && strcmp(text, "x") == 0)
		return CATALOG_SALE_DORMANT; /* it may be a mark or a cross */
	if (is_in(&catalog_list_release_yes, text, len) || catalog_one_of_words(cell, "✓ ✔ √ ☑ ✅"))
		return heading->yes;
	if (is_in(&catalog_list_release_no, text, len) || catalog_one_of_words(cell, "✗ ✘ × ☐ ❌"))
		return asks_sale ? CATALOG_SALE_UNSOLD : CATALOG_SALE_CURRENT;
	return catalog_sale_find(text, len);
}

bool catalog_sale_has_reservation(const char *cell)
{
	char text[CATALOG_HEADING_BYTES_MAX + 1];
	size_t whole;

	catalog_heading_normalise(cell, strlen(cell), text);
	whole = strlen(text);
	return whole > normalise(cell, text);
}
