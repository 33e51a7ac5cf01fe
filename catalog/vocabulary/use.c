/* catalog/vocabulary/use.c - a line begins with "=" and what the licences say ("y": yes, "n": no,
 * "k": ask, then a letter for each term), "~" and who has access ("r": some, "e": nobody yet, "c":
 * nobody from outside), if that is told; the rest is that of catalog/vocabulary/odrl.h.
 *
 * A "no" counts more than anything, then what may be one; a permission more than what is unclear.
 */
#include "catalog/vocabulary/use.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/vocabulary/licence.h"
#include "catalog/url.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/permission.h"

#define NAMES_MAX    3   /* licences that a sentence names */
#define QUOTED_MAX   160 /* bytes of a licence's own words in a sentence */
#define NAMED_MAX    76  /* likewise, beside others */
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* Terms: their letters in a line, and their words for programs. */
static const struct {
	char letter;
	unsigned term;
	const char *word;
} letters[] = {
	{'s', CATALOG_LICENCES_SOURCE, "source"},
	{'a', CATALOG_LICENCES_ALIKE, "alike"},
	{'c', CATALOG_LICENCES_CHANGES, "changes"},
	{'n', CATALOG_LICENCES_NO_COMMERCE, "no-commerce"},
	{'d', CATALOG_LICENCES_NO_CHANGES, "no-changes"},
	{'r', CATALOG_LICENCES_NO_SHARING, "no-sharing"},
	{'p', CATALOG_LICENCES_ASK_COMMERCE, "ask-commerce"},
};

static const char *text_of(const struct catalog_value *map, const char *key)
{
	return catalog_value_text(catalog_value_get(map, key));
}

/* --- licences ----------------------------------------------------------------------------- */

/* What a dataset or a file says of its licence. */
struct stated {
	const char *text;               /* NULL: nothing */
	struct catalog_licence licence; /* name "" if it is none that is known */
};

/* What the licences of a dataset and its files, and rights that limit them, say together. */
struct licences {
	size_t count; /* different ones */
	struct stated each[NAMES_MAX];
	bool untold, yes, no, ask;
	unsigned terms;
	const char *limit; /* the rights that limit them; NULL: none */
};

/* Take a text as what tells the licence.  Returns whether it says anything. */
static bool state(struct catalog_licence_memory *memory, const char *text, struct stated *stated)
{
	int r = text == NULL ? -ENODATA
			     : catalog_licence_recall(memory, text, strlen(text), &stated->licence);

	if (r != 0) {
		stated->licence = (struct catalog_licence){.terms = CATALOG_LICENCES_ASK};
		if (r == -ENOENT) /* else it stays "ask" */
			(void)catalog_permission_read(text, strlen(text), &stated->licence.terms);
	}
	stated->text = r != -ENODATA ? text : NULL;
	return stated->text != NULL;
}

/* The licence, else a text of the rights: one that names a licence before others. */
static struct stated licence_of(struct catalog_licence_memory *memory,
				const struct catalog_value *map)
{
	const struct catalog_value *rights = catalog_value_get(map, "rights");
	struct stated stated;

	if (state(memory, text_of(map, "license"), &stated))
		return stated;
	for (size_t i = 0; i < catalog_value_count(rights); i++)
		if (state(memory, catalog_value_text(catalog_value_at(rights, i, NULL)), &stated) &&
		    stated.licence.name[0] != '\0')
			return stated;
	if (catalog_value_count(rights) > 0)
		(void)state(memory, catalog_value_text(catalog_value_first(rights)), &stated);
	return stated;
}

static void add_licence(struct licences *all, const struct stated *stated)
{
	unsigned terms = stated->licence.terms;

	if (stated->text == NULL) {
		all->untold = true;
		return;
	}
	for (size_t i = 0; i < all->count && i < NAMES_MAX; i++) {
		const char *name = all->each[i].licence.name;

		if (strcmp(all->each[i].text, stated->text) == 0 ||
		    (name[0] != '\0' && strcmp(name, stated->licence.name) == 0))
			return;
	}
	if ((terms & CATALOG_LICENCES_NOTHING) != 0)
		all->no = true;
	else if ((terms & CATALOG_LICENCES_ASK) != 0)
		all->ask = true;
	else {
		all->yes = true;
		all->terms |= terms;
	}
	if (all->count < NAMES_MAX)
		all->each[all->count] = *stated;
	all->count++;
}

/* Add what a text says; of several names, "MIT; CC BY 4.0", each, if all are known.  Nobody says
 * whether one may choose: all hold. */
static void add_stated(struct licences *all, struct catalog_licence_memory *memory,
		       const struct stated *stated)
{
	struct stated parts[NAMES_MAX];
	size_t count = 0, len;

	if (stated->text == NULL || stated->licence.name[0] != '\0' ||
	    strpbrk(stated->text, ";|") == NULL) {
		add_licence(all, stated);
		return;
	}
	for (const char *text = stated->text; *text != '\0'; text += len + (text[len] != '\0')) {
		text += strspn(text, " ");
		len = strcspn(text, ";|");
		if (len == 0)
			continue;
		if (count == NAMES_MAX ||
		    catalog_licence_recall(memory, text, len, &parts[count].licence) != 0) {
			add_licence(all, stated);
			return;
		}
		parts[count++].text = text;
	}
	for (size_t i = 0; i < count; i++)
		add_licence(all, &parts[i]);
}

/* Add the rights that stand beside a licence, if they limit it: "Non-commercial use only". */
static void add_limits(struct licences *all, struct catalog_licence_memory *memory,
		       const struct catalog_value *map)
{
	const unsigned limits = CATALOG_LICENCES_NO_COMMERCE | CATALOG_LICENCES_NO_CHANGES |
				CATALOG_LICENCES_NO_SHARING;
	const struct catalog_value *rights = catalog_value_get(map, "rights");
	struct stated stated;

	if (!all->yes || text_of(map, "license") == NULL)
		return;
	for (size_t i = 0; i < catalog_value_count(rights); i++)
		if (state(memory, catalog_value_text(catalog_value_at(rights, i, NULL)), &stated) &&
		    (stated.licence.terms & limits & ~all->terms) != 0) {
			all->terms |= stated.licence.terms & limits;
			all->limit = stated.text;
		}
}

/* A file has its own licence, else that of the dataset, which its rights do not lift. */
static void read_licences(const struct catalog_value *listing,
			  struct catalog_licence_memory *memory, struct licences *ret_all)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct stated general = licence_of(memory, listing);
	bool has_licence = general.text != NULL && general.text == text_of(listing, "license");

	*ret_all = (struct licences){.count = 0};
	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		struct stated own = licence_of(memory, file);

		if (own.text != NULL)
			add_stated(ret_all, memory, &own);
		if (own.text == NULL || (has_licence && own.text != text_of(file, "license")))
			add_stated(ret_all, memory, &general);
		add_limits(ret_all, memory, file);
	}
	if (catalog_value_count(files) == 0)
		add_stated(ret_all, memory, &general);
	add_limits(ret_all, memory, listing);
}

/* --- policies ----------------------------------------------------------------------------- */

/* The policies of a dataset; else those of its files, if all have the same.  A file that prohibits
 * something besides makes the dataset's unclear. */
static void write_policies(const struct catalog_value *listing, char line[CATALOG_ODRL_LINE_BYTES])
{
	const struct catalog_value *own = catalog_value_get(listing, "policy");
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	char other[CATALOG_ODRL_LINE_BYTES];

	catalog_odrl_write(own, line);
	for (size_t i = 0; i < catalog_value_count(files); i++) {
		catalog_odrl_write(catalog_value_get(catalog_value_at(files, i, NULL), "policy"),
				   other);
		if (i == 0 && own == NULL)
			memcpy(line, other, sizeof other);
		else if (strcmp(line, other) != 0 && (own == NULL || strchr(other, '-') != NULL)) {
			size_t len =
				own != NULL && strlen(line) + 3 <= sizeof other ? strlen(line) : 0;

			memcpy(line + len, ":x", 3);
			return;
		}
	}
}

static void write_line(const struct catalog_value *listing, const struct licences *all,
		       char ret_line[CATALOG_USE_LINE_BYTES])
{
	char policies[CATALOG_ODRL_LINE_BYTES],
		access = catalog_access_read(text_of(listing, "accessRights"));
	size_t len = 0;

	if (all->count > 0) {
		bool mixed = all->untold || all->ask || (all->yes && all->no);

		ret_line[len++] = '=';
		ret_line[len++] = "ykn"[mixed ? 1 : all->no ? 2 : 0];
		for (size_t i = 0; !mixed && all->yes && i < COUNT(letters); i++)
			if ((all->terms & letters[i].term) != 0)
				ret_line[len++] = letters[i].letter;
	}
	if (access != '\0') {
		ret_line[len++] = '~';
		ret_line[len++] = access;
	}
	write_policies(listing, policies);
	memcpy(ret_line + len, policies, strlen(policies) + 1); /* it fits */
}

void catalog_use_write(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		       char ret_line[CATALOG_USE_LINE_BYTES])
{
	struct licences all;

	read_licences(listing, memory, &all);
	write_line(listing, &all, ret_line);
}

/* --- asking a line ------------------------------------------------------------------------ */

/* What a line begins with. */
struct front {
	char licence, access; /* as there; 0: not told */
	unsigned terms;
};

static struct front take_front(struct catalog_span *line)
{
	struct front front = {'\0', '\0', 0};

	if (line->len > 1 && line->bytes[0] == '=') {
		size_t at = 2;

		front.licence = (char)line->bytes[1];
		for (; at < line->len && isalpha(line->bytes[at]); at++)
			for (size_t i = 0; i < COUNT(letters); i++)
				if (letters[i].letter == (char)line->bytes[at])
					front.terms |= letters[i].term;
		*line = (struct catalog_span){line->bytes + at, line->len - at};
	}
	if (line->len > 1 && line->bytes[0] == '~') {
		front.access = (char)line->bytes[1];
		*line = (struct catalog_span){line->bytes + 2, line->len - 2};
	}
	return front;
}

/* What licences answer to a purpose. */
static enum catalog_use_answer ask_licence(const struct front *front, const char *purpose)
{
	static const struct {
		const char *action;
		unsigned no, ask;
	} actions[] = {
		{"commercialize", CATALOG_LICENCES_NO_COMMERCE, CATALOG_LICENCES_ASK_COMMERCE},
		{"distribute", CATALOG_LICENCES_NO_SHARING, 0},
		{"derive", CATALOG_LICENCES_NO_CHANGES, 0},
	};
	const char *action = catalog_odrl_answer_action(purpose);

	if (front->licence == '\0')
		return CATALOG_USE_UNSAID;
	if (front->licence != 'y')
		return front->licence == 'n' ? CATALOG_USE_NO : CATALOG_USE_ASK;
	for (size_t i = 0; i < COUNT(actions); i++) {
		if (strcmp(action, actions[i].action) != 0)
			continue;
		if ((front->terms & actions[i].no) != 0)
			return CATALOG_USE_NO;
		if ((front->terms & actions[i].ask) != 0)
			return CATALOG_USE_ASK;
	}
	return CATALOG_USE_YES;
}

void catalog_use_ask(struct catalog_span line, const struct catalog_odrl_question *question,
		     struct catalog_use *ret_use)
{
	struct front front = take_front(&line);
	enum catalog_use_answer licence = ask_licence(&front, question->purpose);
	struct catalog_odrl_told policy;
	enum catalog_odrl_answer said;
	struct catalog_use use = {.answer = CATALOG_USE_ASK, .source = CATALOG_USE_BY_POLICY};

	catalog_odrl_answer_ask(line, question, &policy);
	said = policy.answer;
	if (front.access == 'c' ||
	    (front.access != '\0' && said != CATALOG_ODRL_PROHIBITS && licence != CATALOG_USE_NO)) {
		use.answer = front.access == 'c' ? CATALOG_USE_NO : CATALOG_USE_ASK;
		use.source = CATALOG_USE_BY_ACCESS;
	} else if (said == CATALOG_ODRL_PROHIBITS) {
		use.answer = CATALOG_USE_NO;
	} else if (licence == CATALOG_USE_NO) {
		use.answer = licence;
		use.source = CATALOG_USE_BY_LICENCE;
	} else if (said == CATALOG_ODRL_DOUBTFUL || policy.is_disputed) {
		use.answer = CATALOG_USE_ASK; /* perhaps prohibited, whatever a licence says */
	} else if (licence == CATALOG_USE_YES) {
		use = (struct catalog_use){
			licence, CATALOG_USE_BY_LICENCE, front.terms | policy.terms, {0}};
	} else if (said == CATALOG_ODRL_PERMITS) {
		use.answer = CATALOG_USE_YES;
		use.terms = policy.terms;
	} else if (said == CATALOG_ODRL_SILENT && licence == CATALOG_USE_UNSAID) {
		use.answer = line.len > 0 ? CATALOG_USE_ASK : CATALOG_USE_UNSAID;
		use.source = line.len > 0 ? CATALOG_USE_BY_POLICY : CATALOG_USE_BY_NOTHING;
	} else if (said == CATALOG_ODRL_SILENT) {
		use.source = CATALOG_USE_BY_LICENCE;
	}
	if (use.source == CATALOG_USE_BY_POLICY)
		use.policy = policy;
	*ret_use = use;
}

/* --- words -------------------------------------------------------------------------------- */

static const char *const kinds[][2] = {
	{"free", "Yes"},
	{"source", "Yes, if you name the source"},
	{"alike", "Yes, if you share alike"},
	{"unchanged", "Yes, but only as it is"},
	{"noncommercial", "Yes, but not commercially"},
	{"no", "No"},
	{"ask", "Ask the publisher"},
	{"unsaid", "Not said"},
};
#define YES_COUNT 5

const char *catalog_use_value(const struct catalog_use *use)
{
	const unsigned no_commerce = CATALOG_LICENCES_NO_COMMERCE | CATALOG_LICENCES_ASK_COMMERCE;

	switch (use->answer) {
	case CATALOG_USE_NO: return "no";
	case CATALOG_USE_ASK: return "ask";
	case CATALOG_USE_UNSAID:
	case CATALOG_USE_ANSWERS: return "unsaid";
	case CATALOG_USE_YES: break;
	}
	if ((use->terms & no_commerce) != 0)
		return "noncommercial";
	if ((use->terms & (CATALOG_LICENCES_NO_CHANGES | CATALOG_LICENCES_NO_SHARING)) != 0)
		return "unchanged";
	if ((use->terms & CATALOG_LICENCES_ALIKE) != 0)
		return "alike";
	return use->terms != 0 ? "source" : "free";
}

const char *catalog_use_yes(size_t number)
{
	return number < YES_COUNT ? kinds[number][0] : NULL;
}

const char *catalog_use_label(const char *value)
{
	for (size_t i = 0; i < COUNT(kinds); i++)
		if (strcmp(kinds[i][0], value) == 0)
			return kinds[i][1];
	return NULL;
}

const char *catalog_use_term(unsigned terms, size_t number)
{
	for (size_t i = 0; i < COUNT(letters); i++)
		if ((terms & letters[i].term) != 0 && number-- == 0)
			return letters[i].word;
	return NULL;
}

const char *catalog_use_word(enum catalog_use_answer answer)
{
	switch (answer) {
	case CATALOG_USE_YES: return "yes";
	case CATALOG_USE_NO: return "no";
	case CATALOG_USE_UNSAID:
	case CATALOG_USE_ASK:
	case CATALOG_USE_ANSWERS: break;
	}
	return "unknown";
}

/* Append a text, cut where there is no more room.  Each hit of a search is told in a dozen of them,
 * for which snprintf() takes ten times as long. */
static void add(char *to, size_t room, const char *text)
{
	size_t len = strlen(to), own;

	assert(len < room);
	own = strnlen(text, room - len - 1);
	while (own > 0 && ((unsigned char)text[own] & 0xc0) == 0x80)
		own--; /* within a character */
	memcpy(to + len, text, own);
	to[len + own] = '\0';
}

/* The same in place of what was there. */
static void put(char *to, size_t room, const char *text)
{
	to[0] = '\0';
	add(to, room, text);
}

/* Append words that are of a term, after a comma, "and" or whatever stands before the first. */
static void say_terms(char *to, size_t room, unsigned terms, const char *first, const char *next,
		      const char *const words[][2], size_t count)
{
	const char *before = first;

	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < COUNT(letters); k++)
			if (letters[k].letter == words[i][0][0] && (terms & letters[k].term) != 0) {
				add(to, room, before);
				add(to, room, words[i][1]);
				before = next;
			}
	}
}

/* "Yes, if you name the source and share alike, but not commercially". */
static void say_answer(const struct catalog_use *use, char ret_answer[CATALOG_USE_ANSWER_BYTES])
{
	static const char *const asks[][2] = {{"s", "name the source"}, {"a", "share alike"}};
	static const char *const limits[][2] = {{"n", "not commercially"},
						{"p", "ask before commercial use"},
						{"d", "only as it is"},
						{"r", "without passing it on"}};
	const char *plain = catalog_use_label(catalog_use_value(use));

	if (use->answer != CATALOG_USE_YES) {
		put(ret_answer, CATALOG_USE_ANSWER_BYTES, plain);
		return;
	}
	put(ret_answer, CATALOG_USE_ANSWER_BYTES, "Yes");
	say_terms(ret_answer, CATALOG_USE_ANSWER_BYTES, use->terms, ", if you ", " and ", asks,
		  COUNT(asks));
	say_terms(ret_answer, CATALOG_USE_ANSWER_BYTES, use->terms, ", but ", " and ", limits,
		  COUNT(limits));
}

/* Copy a text in one line, cut between two characters. */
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

static void name_licences(const struct licences *all, char *to, size_t room)
{
	size_t shown = all->count < NAMES_MAX ? all->count : NAMES_MAX;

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

/* Say why, in a word, and what decided. */
static void say_why(struct catalog_use_told *told, const char *why, const char *by)
{
	told->why = why;
	put(told->by, sizeof told->by, by); /* cut as the reason is */
}

/* What one licence with a name says. */
static void say_named(const struct catalog_licence *licence, const struct catalog_use *use,
		      struct catalog_use_told *told)
{
	static const char *const asks[][2] = {
		{"s", "name the source"},
		{"c", "say what you changed"},
		{"a", "share what you make of it under the same licence"}};
	static const char *const limits[][2] = {
		{"n", "commercial use"}, {"d", "changes"}, {"r", "passing it on"}};

	if (use->answer == CATALOG_USE_YES) {
		say_why(told, "licence-permits", licence->name);
		put(told->reason, sizeof told->reason, licence->name);
		add(told->reason, sizeof told->reason, " permits it");
		say_terms(told->reason, sizeof told->reason, use->terms, " if you ", " and ", asks,
			  COUNT(asks));
		say_terms(told->reason, sizeof told->reason, use->terms, ", but no ", " and no ",
			  limits, COUNT(limits));
		add(told->reason, sizeof told->reason, ".");
		return;
	}
	say_why(told, use->answer == CATALOG_USE_NO ? "licence-prohibits" : "licence-unclear",
		licence->name);
	(void)snprintf(told->reason, sizeof told->reason,
		       use->answer == CATALOG_USE_NO ? "%s does not permit it."
						     : "%s does not say what is permitted.",
		       licence->name);
}

/* Terms in the publisher's own words, or their address. */
static void say_own(const char *text, struct catalog_use_told *told)
{
	char quoted[QUOTED_MAX + 4];

	quote(text, QUOTED_MAX, quoted);
	say_why(told, "own-terms", quoted);
	put(told->reason, sizeof told->reason, "It has terms of its own: ");
	add(told->reason, sizeof told->reason, quoted);
	if (catalog_url_check(text) == 0 && strlen(text) < sizeof told->url)
		put(told->url, sizeof told->url, text);
}

static void say_licence(const struct licences *all, const struct catalog_use *use,
			struct catalog_use_told *told)
{
	const struct stated *first = &all->each[0];

	assert(first->text != NULL); /* a licence decided, so there is one */
	put(told->url, sizeof told->url, first->licence.url);
	if (all->limit != NULL && use->answer != CATALOG_USE_ASK) {
		say_own(all->limit, told);
	} else if (all->count > 1 || (all->count == 1 && all->untold)) {
		say_why(told, all->untold ? "licences-missing" : "licences-differ", told->licence);
		(void)snprintf(told->reason, sizeof told->reason,
			       all->untold ? "Some of its files name no licence, others have %s."
					   : "Its files have different licences: %s.",
			       told->licence);
		told->url[0] = '\0';
	} else if (first->licence.name[0] == '\0') {
		say_own(first->text, told);
	} else
		say_named(&first->licence, use, told);
}

static void say_policy(const struct catalog_value *listing, const struct catalog_use *use,
		       struct catalog_use_told *told)
{
	static const char *const ids[] = {"uid", "@id", "http://www.w3.org/ns/odrl/2/uid",
					  "odrl:uid"};
	const struct catalog_value *policy = catalog_value_get(listing, "policy");
	const char *reason = use->policy.reason;

	say_why(told, use->policy.why,
		reason + use->policy.rule + strspn(reason + use->policy.rule, ": "));
	if (reason[0] == 'p') /* permitted, prohibited */
		(void)snprintf(told->reason, sizeof told->reason, "By its policy, %s.", reason);
	else
		(void)snprintf(told->reason, sizeof told->reason, "%c%s.",
			       toupper((unsigned char)reason[0]), reason + 1);
	if (catalog_value_type(policy) == CATALOG_VALUE_LIST)
		policy = catalog_value_count(policy) == 1 ? catalog_value_first(policy) : NULL;
	for (size_t i = 0; i < COUNT(ids); i++) {
		const char *id = text_of(policy, ids[i]);

		if (id != NULL && strncmp(id, "http", 4) == 0 && strlen(id) < sizeof told->url)
			put(told->url, sizeof told->url, id);
	}
}

static void say_access(const struct catalog_value *listing, struct catalog_use_told *told)
{
	char access = catalog_access_read(text_of(listing, "accessRights"));

	say_why(told, access == 'c' ? "not-public" : access == 'e' ? "embargo" : "restricted", "");
	put(told->reason, sizeof told->reason,
	    access == 'c'   ? "It is not public."
	    : access == 'e' ? "It is under an embargo."
			    : "Access to it is restricted.");
}

void catalog_use_read(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		      const struct catalog_odrl_question *question,
		      struct catalog_use_told *ret_told)
{
	char line[CATALOG_USE_LINE_BYTES];
	struct licences all;

	*ret_told = (struct catalog_use_told){.value = NULL};
	read_licences(listing, memory, &all);
	name_licences(&all, ret_told->licence, sizeof ret_told->licence);
	write_line(listing, &all, line);
	catalog_use_ask((struct catalog_span){(const uint8_t *)line, strlen(line)}, question,
			&ret_told->use);
	ret_told->value = catalog_use_value(&ret_told->use);
	say_answer(&ret_told->use, ret_told->answer);
	switch (ret_told->use.source) {
	case CATALOG_USE_BY_LICENCE: say_licence(&all, &ret_told->use, ret_told); break;
	case CATALOG_USE_BY_POLICY: say_policy(listing, &ret_told->use, ret_told); break;
	case CATALOG_USE_BY_ACCESS: say_access(listing, ret_told); break;
	case CATALOG_USE_BY_NOTHING:
		say_why(ret_told, "unsaid", "");
		put(ret_told->reason, sizeof ret_told->reason, "It names no licence and no terms.");
		break;
	}
}

int catalog_use_question(const char *text, struct catalog_use_text *ret_text,
			 struct catalog_odrl_question *ret_question)
{
	const char *in = strncmp(text, "in ", 3) == 0 ? text : strstr(text, " in ");
	size_t len = in != NULL ? (size_t)(in - text) : strlen(text);
	const char *country = in == NULL ? NULL : in + (in == text ? 3 : 4);

	if (len > sizeof ret_text->purpose - 1 || (len == 0 && country == NULL) ||
	    (country != NULL && (strlen(country) != 2 || !isalpha((unsigned char)country[0]) ||
				 !isalpha((unsigned char)country[1]))))
		return -EINVAL;
	for (size_t i = 0; i < len; i++)
		ret_text->purpose[i] = (char)tolower((unsigned char)text[i]);
	ret_text->purpose[len] = '\0';
	memset(ret_text->country, 0, sizeof ret_text->country);
	for (size_t i = 0; country != NULL && i < 2; i++)
		ret_text->country[i] = (char)tolower((unsigned char)country[i]);
	*ret_question = (struct catalog_odrl_question){
		.purpose = len > 0 ? ret_text->purpose : NULL,
		.country = country != NULL ? ret_text->country : NULL};
	return 0;
}
