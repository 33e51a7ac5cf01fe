#include "catalog/vocabulary/access.h"

#include <ctype.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/heading.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/fold.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/open_words.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/placeholder.h"

#define EU_PUBLIC "http://publications.europa.eu/resource/authority/access-right/PUBLIC"

extern const struct catalog_wordlist catalog_list_access_embargoed, catalog_list_access_restricted,
	catalog_list_access_closed, catalog_list_access_values, catalog_list_release_yes,
	catalog_list_release_no, catalog_list_release_private, catalog_list_claims_beside_level;

static bool is_value(const char *text, size_t len, const char *kind)
{
	const char *found = catalog_fold_concept(&catalog_list_access_values, text, len);

	return found != NULL && strcmp(found, kind) == 0;
}

/* Whether a text contains a phrase of the list that is not negated. */
static bool states(const char *text, const struct catalog_wordlist *list)
{
	for (size_t i = 0; i < list->count; i++)
		for (const char *at = text; (at = strcasestr(at, list->entries[i].word)) != NULL;
		     at++)
			if (catalog_restriction_holds(text, at))
				return true;
	return false;
}

/* Whether a text says nothing of access: it only fills the field, or is about use, as some of ISO's
 * codes and the name of an open licence are.  "Not available" may be meant. */
static bool is_beside(const char *text, size_t len)
{
	struct catalog_licence licence;

	if (is_value(text, len, "use"))
		return true;
	return (catalog_placeholder_is(text, len) && strcasestr(text, "available") == NULL) ||
	       (catalog_licence_text_read(text, len, &licence) == 0 &&
		catalog_licence_is_open(licence.terms));
}

/* Of a text that has none of the usual terms: a URL by its last part, or a first sentence, after
 * which nothing may be taken back. */
static char read_words(const char *text)
{
	const char *rest = strstr(text, ". ");
	size_t len = rest != NULL ? (size_t)(rest - text) : strlen(text);

	if (is_beside(text, strlen(text)))
		return '\0';
	if (strchr(text, ' ') == NULL) {
		struct catalog_span tail = catalog_url_tail(text, len);

		text = (const char *)tail.bytes;
		len = tail.len;
	}
	if (is_value(text, len, "open"))
		return '\0';
	return (catalog_open_words_are(text, len) || is_beside(text, len)) &&
			       (rest == NULL || !catalog_restriction_is_said(rest))
		       ? '\0'
		       : 'u';
}

char catalog_access_read(const char *text)
{
	if (text == NULL || strcmp(text, "public") == 0 || strcmp(text, EU_PUBLIC) == 0)
		return '\0';
	if (states(text, &catalog_list_access_embargoed))
		return 'e';
	if (states(text, &catalog_list_access_restricted))
		return 'r';
	if (states(text, &catalog_list_access_closed) || is_value(text, strlen(text), "closed"))
		return 'c';
	return read_words(text);
}

unsigned catalog_access_strictness(const char *text)
{
	static const char order[] = "urec";
	char access = catalog_access_read(text);

	return access == '\0' ? 0 : 1 + (unsigned)(strchr(order, access) - order);
}

bool catalog_access_is_limited(const char *text)
{
	char level = catalog_access_read(text);

	return level == 'r' || level == 'c';
}

bool catalog_access_is_yes_or_no(const char *text)
{
	char word[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(text, strlen(text), word);
	return (strlen(word) <= 1 && strlen(text) <= strlen("✔️")) ||
	       catalog_wordlist_has(&catalog_list_release_yes, word) ||
	       catalog_wordlist_has(&catalog_list_release_no, word);
}

bool catalog_access_is_unknown(const char *text)
{
	/* A pictogram such as a padlock is as short as a tick, but answers no question. */
	return text != NULL && text[0] != '\0' && catalog_access_read(text) == 'u' &&
	       ((unsigned char)text[0] >= 0xf0 || !catalog_access_is_yes_or_no(text)) &&
	       !catalog_placeholder_is(text, strlen(text));
}

bool catalog_access_is_marking(const char *text)
{
	const struct catalog_wordlist *markings = &catalog_list_release_private;
	char words[CATALOG_HEADING_BYTES_MAX + 1];

	if (text == NULL)
		return false;
	catalog_heading_normalise(text, strlen(text), words);
	for (size_t i = 0; i < markings->count; i++)
		if (strstr(words, markings->entries[i].word) != NULL)
			return catalog_access_read(text) == 'c' && catalog_url_check(text) != 0;
	return false;
}

static bool is_entry(const char *text, const struct catalog_wordlist *list)
{
	for (size_t i = 0; i < list->count; i++)
		if (strcasecmp(text, list->entries[i].word) == 0)
			return true;
	return false;
}

bool catalog_access_has_wording(const char *text)
{
	char level = catalog_access_read(text);

	if (level == '\0')
		return text != NULL && strstr(text, ". ") != NULL;
	return !catalog_access_is_yes_or_no(text) && !is_value(text, strlen(text), "closed") &&
	       !is_entry(text, &catalog_list_access_restricted) &&
	       !is_entry(text, &catalog_list_access_closed) &&
	       (level == 'u' || catalog_url_check(text) != 0);
}

/* The length of the longest entry with which a text begins. */
static size_t match(const char *text, const struct catalog_wordlist *list, bool is_whole_word)
{
	size_t longest = 0;

	for (size_t i = 0; i < list->count; i++) {
		size_t len = strlen(list->entries[i].word);

		if (len > longest && strncasecmp(text, list->entries[i].word, len) == 0 &&
		    !(is_whole_word && isalpha((unsigned char)text[len - 1]) &&
		      isalpha((unsigned char)text[len])))
			longest = len;
	}
	return longest;
}

bool catalog_access_is_buried(const char *text)
{
	char level = catalog_access_read(text);
	const struct catalog_wordlist *list =
		level == 'e' ? &catalog_list_access_embargoed : &catalog_list_access_closed;
	size_t len;

	if ((level != 'c' && level != 'e') || !catalog_access_has_wording(text) ||
	    catalog_url_check(text) == 0)
		return false;
	while (match(text, list, false) == 0) {
		if ((len = match(text, &catalog_list_claims_beside_level, true)) == 0)
			return true;
		text += len + strspn(text + len, " ");
	}
	/* The rest of an embargo's clause is its end.  An entry may be the beginning of a word. */
	for (text += match(text, list, false); isalpha((unsigned char)*text);)
		text++;
	do
		text += strspn(text, " ") + (len = match(text + strspn(text, " "),
							 &catalog_list_claims_beside_level, true));
	while (len > 0);
	return level != 'e' && *text != '\0' && strchr(",;:.(-/", *text) == NULL &&
	       strncmp(text, "，", strlen("，")) != 0 && strncmp(text, "（", strlen("（")) != 0 &&
	       strncmp(text, "–", strlen("–")) != 0;
}

static bool is_restriction(const struct catalog_value *rights)
{
	if (catalog_value_type(rights) == CATALOG_VALUE_MAP)
		rights = catalog_value_get(
			rights, catalog_value_get(rights, "@id") != NULL ? "@id" : "@value");
	return catalog_access_read(catalog_value_text(rights)) != '\0';
}

bool catalog_access_restricts_file(const struct catalog_value *distribution)
{
	/* A distribution has no property for its access rights, so readers keep them in "extra". */
	static const char *const keys[] = {"accessLevel", "accessRights", "access_rights",
					   "http://purl.org/dc/terms/accessRights"};
	const struct catalog_value *extra = catalog_value_get(distribution, "extra");

	for (size_t i = 0; i < COUNT(keys); i++) {
		const struct catalog_value *rights = catalog_value_get(extra, keys[i]);
		bool is_list = catalog_value_type(rights) == CATALOG_VALUE_LIST;

		for (size_t k = 0; k < (is_list ? catalog_value_count(rights) : 1); k++)
			if (is_restriction(is_list ? catalog_value_at(rights, k, NULL) : rights))
				return true;
	}
	return catalog_value_get_bool(extra, "restricted");
}
