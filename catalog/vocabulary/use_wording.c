#include "catalog/vocabulary/use_wording.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/access.h"

#define QUOTED_MAX 160 /* maximum bytes of quoted licence text */
#define NAMED_MAX  76  /* the same in a list of licences */

/* The English wording of a term. */
struct wording {
	unsigned term;
	const char *text;
};

static const char *const kinds[][2] = {
	{"free", "Yes"},
	{"source", "Yes, with attribution"},
	{"alike", "Yes, with share-alike"},
	{"unchanged", "Yes, but no derivatives"},
	{"noncommercial", "Yes, but no commercial use"},
	{"no", "No"},
	{"ask", "Check with the publisher"},
	{"unsaid", "Not specified"},
};

const char *catalog_use_wording_label(const char *value)
{
	for (size_t i = 0; i < COUNT(kinds); i++)
		if (strcmp(kinds[i][0], value) == 0)
			return kinds[i][1];
	return NULL;
}

/* Append a text, truncating it to fit.  This runs a dozen times per search hit, and snprintf()
 * would take ten times as long. */
static void add(char *to, size_t room, const char *text)
{
	size_t len = strlen(to), own;

	assert(len < room);
	own = catalog_utf8_start(text, strnlen(text, room - len - 1));
	memcpy(to + len, text, own);
	to[len + own] = '\0';
}

/* Like add(), but replace the contents. */
static void put(char *to, size_t room, const char *text)
{
	to[0] = '\0';
	add(to, room, text);
}

/* Append the wording of each term that is set: the first after `first`, the others after a comma or
 * "and". */
static void say_terms(char *to, size_t room, unsigned terms, const char *first,
		      const struct wording *words, size_t count)
{
	const char *before = first;
	size_t left = 0;

	for (size_t i = 0; i < count; i++)
		left += (terms & words[i].term) != 0;
	for (size_t i = 0; i < count; i++) {
		if ((terms & words[i].term) == 0)
			continue;
		add(to, room, before);
		add(to, room, words[i].text);
		before = --left > 1 ? ", " : " and ";
	}
}

/* "Yes, with attribution and share-alike, but no commercial use". */
static void say_answer(const struct catalog_use *use,
		       char ret_answer[CATALOG_USE_WORDING_ANSWER_BYTES])
{
	static const struct wording asks[] = {
		{CATALOG_LICENCES_SOURCE, "attribution"},
		{CATALOG_LICENCES_ALIKE, "share-alike"},
	};
	static const struct wording limits[] = {
		{CATALOG_LICENCES_NO_COMMERCE, "no commercial use"},
		{CATALOG_LICENCES_ASK_COMMERCE, "commercial use needs permission"},
		{CATALOG_LICENCES_NO_CHANGES, "no derivatives"},
		{CATALOG_LICENCES_NO_SHARING, "no redistribution"},
	};
	const char *plain = catalog_use_wording_label(catalog_use_value(use));

	if (use->answer != CATALOG_USE_YES) {
		put(ret_answer, CATALOG_USE_WORDING_ANSWER_BYTES, plain);
		return;
	}
	put(ret_answer, CATALOG_USE_WORDING_ANSWER_BYTES, "Yes");
	say_terms(ret_answer, CATALOG_USE_WORDING_ANSWER_BYTES, use->terms, ", with ", asks,
		  COUNT(asks));
	say_terms(ret_answer, CATALOG_USE_WORDING_ANSWER_BYTES, use->terms, ", but ", limits,
		  COUNT(limits));
}

/* Copy a text as a single line, truncated at a character boundary. */
static void quote(const char *text, size_t most, char ret_quoted[QUOTED_MAX + 4])
{
	size_t len = 0;

	for (; *text != '\0' && len < most; text++) {
		char c = *text;

		if (strchr("\n\r\t", c) != NULL)
			c = ' ';
		if (c != ' ' || (len > 0 && ret_quoted[len - 1] != ' '))
			ret_quoted[len++] = c;
	}
	while (*text != '\0' && len > 0 && ((unsigned char)ret_quoted[len - 1] & 0xc0) == 0x80)
		len--;
	if (*text != '\0' && len > 0 && (unsigned char)ret_quoted[len - 1] >= 0xc0)
		len--;
	put(ret_quoted + len, 4, *text != '\0' ? "..." : "");
}

static void name_licences(const struct catalog_use_licences *all, char *to, size_t room)
{
	size_t shown = all->count < CATALOG_USE_NAMES_MAX ? all->count : CATALOG_USE_NAMES_MAX;

	to[0] = '\0';
	for (size_t i = 0; i < shown; i++) {
		char quoted[QUOTED_MAX + 4];
		const char *name = all->each[i].licence.name;

		if (name[0] == '\0') {
			quote(all->each[i].text, NAMED_MAX, quoted);
			name = quoted;
		}
		add(to, room, i > 0 ? ", " : "");
		add(to, room, name);
	}
	if (all->count > shown)
		add(to, room, ", ...");
}

/* Set the reason code and the deciding licence or rule. */
static void say_why(struct catalog_use_wording *wording, const char *why, const char *by)
{
	wording->why = why;
	put(wording->by, sizeof wording->by, by); /* truncated like the reason */
}

/* Describe a single named licence. */
static void say_named(const struct catalog_licence *licence, const struct catalog_use *use,
		      struct catalog_use_wording *wording)
{
	static const struct wording asks[] = {
		{CATALOG_LICENCES_SOURCE, "credit the source"},
		{CATALOG_LICENCES_CHANGES, "indicate changes"},
		{CATALOG_LICENCES_ALIKE, "share derived works under the same licence"},
	};
	static const struct wording limits[] = {
		{CATALOG_LICENCES_NO_COMMERCE, "no commercial use"},
		{CATALOG_LICENCES_NO_CHANGES, "no derivatives"},
		{CATALOG_LICENCES_NO_SHARING, "no redistribution"},
	};

	if (use->answer == CATALOG_USE_YES) {
		say_why(wording, "licence-permits", licence->name);
		put(wording->reason, sizeof wording->reason, licence->name);
		add(wording->reason, sizeof wording->reason, " permits reuse");
		say_terms(wording->reason, sizeof wording->reason, use->terms, " if you ", asks,
			  COUNT(asks));
		say_terms(wording->reason, sizeof wording->reason, use->terms, ", but ", limits,
			  COUNT(limits));
		add(wording->reason, sizeof wording->reason, ".");
		return;
	}
	say_why(wording, use->answer == CATALOG_USE_NO ? "licence-prohibits" : "licence-unclear",
		licence->name);
	(void)snprintf(wording->reason, sizeof wording->reason,
		       use->answer == CATALOG_USE_NO ? "%s does not permit this use."
						     : "%s does not specify the permitted uses.",
		       licence->name);
}

/* Describe custom terms, given as text or as a URL. */
static void say_own(const char *text, struct catalog_use_wording *wording)
{
	char quoted[QUOTED_MAX + 4];

	quote(text, QUOTED_MAX, quoted);
	say_why(wording, "own-terms", quoted);
	put(wording->reason, sizeof wording->reason, "Custom terms apply: ");
	add(wording->reason, sizeof wording->reason, quoted);
	if (catalog_url_check(text) == 0 && strlen(text) < sizeof wording->url)
		put(wording->url, sizeof wording->url, text);
}

/* Describe several licences, or one that only some files have. */
static void say_several(const struct catalog_use_licences *all, struct catalog_use_wording *wording)
{
	const char *why = "licences-several", *words = "Several licences apply: ";

	if (all->untold) {
		why = "licences-missing";
		words = "Some files have no licence; the other files use ";
	} else if (all->files_differ) {
		why = "licences-differ";
		words = "The files have different licences: ";
	}
	say_why(wording, why, wording->licence);
	put(wording->reason, sizeof wording->reason, words);
	add(wording->reason, sizeof wording->reason, wording->licence);
	add(wording->reason, sizeof wording->reason, ".");
	wording->url[0] = '\0';
}

static void say_licence(const struct catalog_use_licences *all, const struct catalog_use *use,
			struct catalog_use_wording *wording)
{
	const struct catalog_use_stated *first = &all->each[0];
	struct catalog_licence known;

	assert(first->text != NULL); /* a licence decided, so there is one */
	put(wording->url, sizeof wording->url, first->licence.url);
	if (all->restriction != NULL) {
		say_own(all->restriction, wording);
	} else if (all->limit != NULL && use->answer != CATALOG_USE_ASK &&
		   (catalog_licence_read(all->limit, strlen(all->limit), &known) != 0 ||
		    known.url[0] == '\0')) {
		say_own(all->limit, wording);
	} else if (all->count > 1 || (all->count == 1 && all->untold)) {
		say_several(all, wording);
	} else if (first->licence.name[0] == '\0') {
		say_own(first->text, wording);
	} else
		say_named(&first->licence, use, wording);
}

static void say_policy(const struct catalog_value *listing, const struct catalog_use *use,
		       struct catalog_use_wording *wording)
{
	static const char *const ids[] = {"uid", "@id", "http://www.w3.org/ns/odrl/2/uid",
					  "odrl:uid"};
	const struct catalog_value *policy = catalog_value_get(listing, "policy");
	const char *reason = use->policy.reason;

	say_why(wording, use->policy.why,
		reason + use->policy.rule + strspn(reason + use->policy.rule, ": "));
	if (reason[0] == 'p') /* permitted, prohibited */
		(void)snprintf(wording->reason, sizeof wording->reason, "Usage policy: %s.",
			       reason);
	else
		(void)snprintf(wording->reason, sizeof wording->reason, "%c%s.",
			       toupper((unsigned char)reason[0]), reason + 1);
	if (catalog_value_type(policy) == CATALOG_VALUE_LIST)
		policy = catalog_value_count(policy) == 1 ? catalog_value_first(policy) : NULL;
	for (size_t i = 0; i < COUNT(ids); i++) {
		const char *id = catalog_value_find_text(policy, ids[i]);

		if (id != NULL && strncmp(id, "http", 4) == 0 && strlen(id) < sizeof wording->url)
			put(wording->url, sizeof wording->url, id);
	}
}

static void say_access(const struct catalog_value *listing, struct catalog_use_wording *wording)
{
	char access = catalog_access_read(catalog_value_find_text(listing, "accessRights"));

	if (access == 'u') {
		say_own(catalog_value_find_text(listing, "accessRights"), wording);
		return;
	}
	say_why(wording,
		access == 'c'   ? "not-public"
		: access == 'e' ? "embargo"
				: "restricted",
		"");
	put(wording->reason, sizeof wording->reason,
	    access == 'c'   ? "The dataset is not public."
	    : access == 'e' ? "The dataset is under embargo."
			    : "Access to the dataset is restricted.");
}

void catalog_use_wording_read(const struct catalog_value *listing,
			      struct catalog_licence_memory *memory,
			      const struct catalog_odrl_question *question,
			      struct catalog_use_wording *ret_told)
{
	struct catalog_use_licences all;

	*ret_told = (struct catalog_use_wording){.value = NULL};
	catalog_use_judge(listing, memory, question, &ret_told->use, &all);
	name_licences(&all, ret_told->licence, sizeof ret_told->licence);
	ret_told->value = catalog_use_value(&ret_told->use);
	say_answer(&ret_told->use, ret_told->answer);
	switch (ret_told->use.source) {
	case CATALOG_USE_BY_LICENCE: say_licence(&all, &ret_told->use, ret_told); break;
	case CATALOG_USE_BY_POLICY: say_policy(listing, &ret_told->use, ret_told); break;
	case CATALOG_USE_BY_ACCESS: say_access(listing, ret_told); break;
	case CATALOG_USE_BY_PURPOSE:
		say_why(ret_told, "purpose-unknown", "");
		put(ret_told->reason, sizeof ret_told->reason,
		    "This purpose is not recognised, and the terms exclude some uses.");
		break;
	case CATALOG_USE_BY_NOTHING:
		say_why(ret_told, "unsaid", "");
		put(ret_told->reason, sizeof ret_told->reason,
		    "No licence or terms of use are specified.");
		break;
	}
}
