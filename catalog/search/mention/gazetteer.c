#include "catalog/search/mention/gazetteer.h"

#include <string.h>
#include <strings.h>

#define LOOK_BACK_BYTES_MAX 24 /* no word that precedes a place or year is longer */

uint64_t catalog_gazetteer_language(const char *tag)
{
	size_t len = tag != NULL ? strcspn(tag, "-_") : 0;
	uint64_t set = 0;

	if (len < 2 || len > 3)
		return 0;
	for (size_t i = 0; catalog_gazetteer_languages[i][0] != '\0'; i++) {
		const char *known = catalog_gazetteer_languages[i];

		if (known[0] == (tag[0] | 0x20) && (known[len] == '\0' || known[len] == '_') &&
		    strncasecmp(known, tag, len) == 0)
			set |= UINT64_C(1) << i;
	}
	return set;
}

static size_t common_len(const char *term, const char *text)
{
	size_t len = 0;

	while (term[len] != '\0' && term[len] == text[len])
		len++;
	return len;
}

const struct catalog_gazetteer_term *catalog_gazetteer_first(const struct catalog_folded *text,
							     size_t at)
{
	const struct catalog_gazetteer_term *terms = catalog_gazetteer_terms;
	const char *rest = text->bytes + at;
	size_t low = 0, high = catalog_gazetteer_term_count, len;

	/* Every prefix of the text is also a prefix of the last term that is not greater. */
	while (high - low > 1) {
		size_t middle = low + (high - low) / 2;
		const char *term = catalog_gazetteer_strings + terms[middle].text;

		len = common_len(term, rest); /* usually too short for strcmp() to pay */
		if ((unsigned char)term[len] <= (unsigned char)rest[len])
			low = middle;
		else
			high = middle;
	}
	len = common_len(catalog_gazetteer_strings + terms[low].text, rest);
	while (terms[low].len > len)
		low = terms[low].previous;
	return low != 0 ? &terms[low] : NULL;
}

const struct catalog_gazetteer_term *
catalog_gazetteer_next(const struct catalog_gazetteer_term *term)
{
	return term->previous != 0 ? &catalog_gazetteer_terms[term->previous] : NULL;
}

const struct catalog_gazetteer_term *
catalog_gazetteer_at(const struct catalog_folded *text, size_t at, enum catalog_gazetteer_role role)
{
	const struct catalog_gazetteer_term *term = catalog_gazetteer_first(text, at);

	for (; term != NULL; term = catalog_gazetteer_next(term))
		if (term->role == role &&
		    (catalog_folded_has(text, at + term->len, CATALOG_FOLDED_BOUNDARY) ||
		     catalog_folded_is_digit(text, at + term->len)))
			return term;
	return NULL;
}

size_t catalog_gazetteer_before(const struct catalog_folded *text, size_t at,
				enum catalog_gazetteer_role role, int *ret_value)
{
	size_t end = at > 0 && text->bytes[at - 1] == ' ' ? at - 1 : at;

	for (size_t start = end > LOOK_BACK_BYTES_MAX ? end - LOOK_BACK_BYTES_MAX : 0; start < end;
	     start++) {
		const struct catalog_gazetteer_term *term;

		if (!catalog_folded_has(text, start, CATALOG_FOLDED_BOUNDARY) ||
		    text->info[start].sign != 0)
			continue;
		term = catalog_gazetteer_at(text, start, role);
		if (term != NULL && start + term->len == end) {
			if (ret_value != NULL)
				*ret_value = term->value;
			return start;
		}
	}
	return at;
}
