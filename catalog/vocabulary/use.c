/* catalog/vocabulary/use.c - decides whether a dataset may be used.  A line starts with "=" and the
 * result of the licences ("y": yes, "n": no, "k": ask, "l": ask even if a policy permits), followed
 * by a letter for each term.  Next come "~" and the access level (catalog/vocabulary/access.h), if
 * stated.  The rest has the format of catalog/vocabulary/odrl.h.
 *
 * The order of precedence is: a prohibition, a possible prohibition, a permission, unclear
 * terms. */
#include "catalog/vocabulary/use.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/permission.h"
#include "catalog/vocabulary/purpose.h"
#include "catalog/vocabulary/restriction.h"

#define NAMES_MAX CATALOG_USE_NAMES_MAX
#define BANS                                                                                       \
	(CATALOG_LICENCES_NO_COMMERCE | CATALOG_LICENCES_NO_CHANGES |                              \
	 CATALOG_LICENCES_NO_SHARING | CATALOG_LICENCES_ASK_COMMERCE)

/* The letter of each term in a line, and its name in the API. */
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

/* --- licences ----------------------------------------------------------------------------- */

/* Read a text as a licence statement.  Returns false if it is missing or a placeholder. */
static bool state(struct catalog_licence_memory *memory, const char *text,
		  struct catalog_use_stated *stated)
{
	int r = text == NULL ? -ENODATA
			     : catalog_licence_recall(memory, text, strlen(text), &stated->licence);

	if (text == NULL)
		stated->licence = (struct catalog_licence){.terms = CATALOG_LICENCES_ASK};
	stated->text = r != -ENODATA ? text : NULL;
	return stated->text != NULL;
}

/* Return the licence, or else a rights statement, preferably one that names a licence. */
static struct catalog_use_stated licence_of(struct catalog_licence_memory *memory,
					    const struct catalog_value *map)
{
	const struct catalog_value *rights = catalog_value_get(map, "rights");
	struct catalog_use_stated stated;

	if (state(memory, catalog_value_find_text(map, "license"), &stated))
		return stated;
	for (size_t i = 0; i < catalog_value_count(rights); i++)
		if (state(memory, catalog_value_text(catalog_value_at(rights, i, NULL)), &stated) &&
		    stated.licence.name[0] != '\0')
			return stated;
	if (catalog_value_count(rights) > 0)
		(void)state(memory, catalog_value_text(catalog_value_first(rights)), &stated);
	return stated;
}

static void add_licence(struct catalog_use_licences *all, const struct catalog_use_stated *stated)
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
	if ((terms & CATALOG_LICENCES_ASK) != 0 &&
	    strcmp(stated->licence.ckan, "other-closed") == 0)
		all->is_closed = true;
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

/* Return the length of the first name in a list.  *ret_gap is the length of the separator after it:
 * ";", "|" or SPDX's "AND". */
static size_t name_len(const char *text, size_t *ret_gap)
{
	static const char and[] = " AND ";
	size_t len = strcspn(text, ";|");
	const char *at = memmem(text, len, and, strlen(and));

	*ret_gap = at != NULL ? strlen(and) : text[len] != '\0';
	return at != NULL ? (size_t)(at - text) : len;
}

/* Add a statement.  A list of names, such as "MIT; CC BY 4.0", is split if all are known.  It does
 * not say whether the user may choose, so all of them apply. */
static void add_stated(struct catalog_use_licences *all, struct catalog_licence_memory *memory,
		       const struct catalog_use_stated *stated)
{
	struct catalog_use_stated parts[NAMES_MAX];
	size_t count = 0, len, gap;

	if (stated->text == NULL || stated->licence.name[0] != '\0' ||
	    stated->text[name_len(stated->text, &gap)] == '\0') {
		add_licence(all, stated);
		return;
	}
	for (const char *text = stated->text; *text != '\0'; text += len + gap) {
		text += strspn(text, " ");
		len = name_len(text, &gap);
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

/* Whether a text is the copyright notice of a publisher or a creator. */
static bool is_notice_of(const char *text, const struct catalog_value *agent)
{
	const struct catalog_value *names = catalog_value_get(agent, "name");

	for (size_t i = 0; i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));

		if (name != NULL && catalog_licence_text_is_notice_of(text, name))
			return true;
	}
	return false;
}

static bool is_own_notice(const struct catalog_value *listing, const char *text)
{
	return is_notice_of(text, catalog_value_get(listing, "publisher")) ||
	       is_notice_of(text, catalog_value_first(catalog_value_get(listing, "creator")));
}

/* Whether a statement that grants nothing is known to restrict nothing either. */
static bool is_neutral(const struct catalog_value *listing, const struct catalog_use_stated *stated)
{
	return is_own_notice(listing, stated->text) ||
	       catalog_restriction_is_absent(stated->licence.name[0] != '\0' ? stated->licence.name
									     : stated->text);
}

/* Whether a text has already been added as a licence. */
static bool is_added(const struct catalog_use_licences *all, const char *text)
{
	for (size_t i = 0; i < all->count && i < NAMES_MAX; i++)
		if (strcmp(all->each[i].text, text) == 0)
			return true;
	return false;
}

/* Whether the licences so far, or a policy beside unknown ones, could give a yes. */
static bool may_permit(const struct catalog_use_licences *all, const struct catalog_value *listing)
{
	const struct catalog_value *file =
		catalog_value_first(catalog_value_get(listing, "distribution"));

	return all->yes || (all->ask && (catalog_value_get(listing, "policy") != NULL ||
					 catalog_value_get(file, "policy") != NULL));
}

/* Add terms that follow a public access level: "Public. No AI training." */
static void add_access_terms(struct catalog_use_licences *all, const struct catalog_value *listing)
{
	const char *text = catalog_value_find_text(listing, "accessRights");
	const char *rest = text != NULL ? strstr(text, ". ") : NULL;
	struct catalog_licence licence;

	if (rest != NULL && all->restriction == NULL && may_permit(all, listing) &&
	    catalog_access_read(text) == '\0' && !catalog_restriction_is_absent(rest) &&
	    catalog_licence_text_read(text, strlen(text), &licence) != 0)
		all->restriction = text;
}

/* Add the rights statements that restrict a licence, such as "Non-commercial use only".  The
 * licence may come from a file or from another rights statement. */
static void add_limits(struct catalog_use_licences *all, struct catalog_licence_memory *memory,
		       const struct catalog_value *listing, const struct catalog_value *map)
{
	const struct catalog_value *rights = catalog_value_get(map, "rights");
	struct catalog_use_stated stated;

	if (!may_permit(all, listing))
		return;
	for (size_t i = 0; all->restriction == NULL && i < catalog_value_count(rights); i++) {
		unsigned *terms = &stated.licence.terms;

		if (!state(memory, catalog_value_text(catalog_value_at(rights, i, NULL)),
			   &stated) ||
		    (catalog_value_find_text(map, "license") == NULL && is_added(all, stated.text)))
			continue;
		if ((*terms & CATALOG_LICENCES_ASK) != 0) /* on failure the terms are unchanged */
			(void)catalog_permission_read_limits(stated.text, strlen(stated.text),
							     terms);
		if ((*terms & CATALOG_LICENCES_NOTHING) != 0 ||
		    ((*terms & CATALOG_LICENCES_ASK) != 0 && !is_neutral(listing, &stated))) {
			all->restriction = stated.text;
			break;
		}
		if ((*terms & BANS & ~all->terms) != 0)
			all->limit = stated.text;
		/* A known licence applies in full, including attribution and share-alike. */
		if (stated.licence.url[0] != '\0' && (*terms & CATALOG_LICENCES_ASK) == 0 &&
		    (*terms & ~(all->terms | CATALOG_LICENCES_CHANGES)) != 0)
			add_licence(all, &stated);
		all->terms |= *terms & BANS;
	}
}

/* Whether a file states only copyright notices of the dataset's own publisher or creator. */
static bool has_only_notices(const struct catalog_value *listing, const struct catalog_value *file,
			     const struct catalog_use_stated *own)
{
	const struct catalog_value *rights = catalog_value_get(file, "rights");

	if (own->text == NULL || own->text == catalog_value_find_text(file, "license") ||
	    own->licence.name[0] != '\0')
		return false;
	for (size_t i = 0; i < catalog_value_count(rights); i++) {
		const char *text = catalog_value_text(catalog_value_at(rights, i, NULL));

		if (text == NULL || !is_own_notice(listing, text))
			return false;
	}
	return true;
}

/* Whether a file states only a restriction, such as "No derivatives", on a licence that permits
 * use. */
static bool has_only_limit(const struct catalog_value *file, const struct catalog_use_stated *own,
			   const struct catalog_use_stated *general)
{
	unsigned terms;

	return own->text != NULL && own->text != catalog_value_find_text(file, "license") &&
	       own->licence.terms == CATALOG_LICENCES_ASK &&
	       (general->licence.terms & (CATALOG_LICENCES_ASK | CATALOG_LICENCES_NOTHING)) == 0 &&
	       catalog_value_count(catalog_value_get(file, "rights")) == 1 &&
	       catalog_permission_read_limits(own->text, strlen(own->text), &terms) == 0;
}

/* A file without its own licence inherits the dataset's.  The file's rights statements do not
 * override that licence, and its own licence does not lift the conditions of a known one. */
static void read_licences(const struct catalog_value *listing,
			  struct catalog_licence_memory *memory,
			  struct catalog_use_licences *ret_all)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_use_stated general = licence_of(memory, listing);
	bool has_licence =
		general.text != NULL && general.text == catalog_value_find_text(listing, "license");

	*ret_all = (struct catalog_use_licences){.count = 0};
	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		struct catalog_use_stated own = licence_of(memory, file);
		size_t before = ret_all->count;

		if (general.text != NULL &&
		    (has_only_notices(listing, file, &own) || has_only_limit(file, &own, &general)))
			own.text = NULL;
		if (own.text != NULL)
			add_stated(ret_all, memory, &own);
		if (own.text == NULL ||
		    (has_licence && own.text != catalog_value_find_text(file, "license")))
			add_stated(ret_all, memory, &general);
		add_limits(ret_all, memory, listing, file);
		if (i > 0 && ret_all->count > before)
			ret_all->files_differ = true;
	}
	if (catalog_value_count(files) == 0 ||
	    (has_licence && ret_all->yes &&
	     (general.licence.terms & (CATALOG_LICENCES_ASK | CATALOG_LICENCES_NOTHING)) == 0 &&
	     (general.licence.terms & ~(ret_all->terms | CATALOG_LICENCES_CHANGES)) != 0))
		add_stated(ret_all, memory, &general);
	add_limits(ret_all, memory, listing, listing);
	add_access_terms(ret_all, listing);
}

/* --- policies ----------------------------------------------------------------------------- */

/* Whether policies prohibit something, or prevent any accompanying licence from giving a yes. */
static bool take_away(const char *line)
{
	static const struct catalog_odrl_question any = {NULL, NULL};
	struct catalog_odrl_told told;

	catalog_odrl_answer_ask((struct catalog_span){(const uint8_t *)line, strlen(line)}, &any,
				&told);
	return strchr(line, '-') != NULL || told.answer == CATALOG_ODRL_DOUBTFUL ||
	       told.is_disputed;
}

/* Write the policies of a dataset, or else those of its files if they are all the same.  A file
 * with further restrictions makes the dataset's policy unclear. */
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
		else if (strcmp(line, other) != 0 && (own == NULL || take_away(other))) {
			size_t len =
				own != NULL && strlen(line) + 3 <= sizeof other ? strlen(line) : 0;

			memcpy(line + len, ":x", 3);
			return;
		}
	}
}

/* Whether licences that cannot be evaluated may restrict a policy's permissions.  A plain URL
 * counts as the address of the terms that the policy expresses. */
static bool keep_back(const struct catalog_value *listing, const struct catalog_use_licences *all)
{
	bool any = all->no || all->is_closed || all->limit != NULL || all->count > NAMES_MAX;

	for (size_t i = 0; !any && i < all->count; i++)
		any = (all->each[i].licence.terms & CATALOG_LICENCES_ASK) != 0 &&
		      (catalog_url_check(all->each[i].text) == 0
			       ? catalog_restriction_is_said(all->each[i].text) ||
					 catalog_restriction_is_of_commerce(all->each[i].text)
			       : !is_neutral(listing, &all->each[i]));
	return any;
}

static void write_line(const struct catalog_value *listing, const struct catalog_use_licences *all,
		       char ret_line[CATALOG_USE_LINE_BYTES])
{
	char policies[CATALOG_ODRL_LINE_BYTES],
		access = catalog_access_read(catalog_value_find_text(listing, "accessRights"));
	size_t len = 0;

	write_policies(listing, policies);
	if (all->count > 0) {
		bool mixed = all->untold || all->ask || (all->yes && all->no);
		bool is_limited = all->restriction != NULL ||
				  (mixed && policies[0] != '\0' && keep_back(listing, all));

		ret_line[len++] = '=';
		ret_line[len++] = "yknl"[is_limited ? 3 : mixed ? 1 : all->no ? 2 : 0];
		for (size_t i = 0; !mixed && !is_limited && all->yes && i < COUNT(letters); i++)
			if ((all->terms & letters[i].term) != 0)
				ret_line[len++] = letters[i].letter;
	}
	if (access != '\0') {
		ret_line[len++] = '~';
		ret_line[len++] = access;
	}
	memcpy(ret_line + len, policies, strlen(policies) + 1); /* it fits */
}

void catalog_use_write(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		       char ret_line[CATALOG_USE_LINE_BYTES])
{
	struct catalog_use_licences all;

	read_licences(listing, memory, &all);
	write_line(listing, &all, ret_line);
}

/* --- evaluating a line -------------------------------------------------------------------- */

/* The licence and access prefix of a line. */
struct front {
	char licence, access; /* as in the line; 0 if not stated */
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

/* Return the licences' answer for a purpose. */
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
	const char *action;

	if (front->licence == '\0')
		return CATALOG_USE_UNSAID;
	if (front->licence != 'y')
		return front->licence == 'n' ? CATALOG_USE_NO : CATALOG_USE_ASK;
	if ((front->terms & BANS) == 0) /* the purpose is expensive to classify */
		return CATALOG_USE_YES;
	action = catalog_purpose_action(purpose);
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

/* Answer for a single purpose.  Returns whether a permission names it. */
static bool ask_one(struct front front, struct catalog_span line,
		    const struct catalog_odrl_question *question, bool is_recognised,
		    struct catalog_use *ret_use)
{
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
	} else if (licence == CATALOG_USE_NO || front.licence == 'l') {
		use.answer = licence;
		use.source = CATALOG_USE_BY_LICENCE;
	} else if (said == CATALOG_ODRL_DOUBTFUL || policy.is_disputed) {
		use.answer = CATALOG_USE_ASK; /* possibly prohibited, despite any licence */
	} else if (licence == CATALOG_USE_YES) {
		use = (struct catalog_use){.answer = licence,
					   .source = CATALOG_USE_BY_LICENCE,
					   .terms = front.terms | policy.terms};
	} else if (said == CATALOG_ODRL_PERMITS) {
		use.answer = CATALOG_USE_YES;
		use.terms = policy.terms;
	} else if (said == CATALOG_ODRL_SILENT && licence == CATALOG_USE_UNSAID) {
		use.answer = line.len > 0 ? CATALOG_USE_ASK : CATALOG_USE_UNSAID;
		use.source = line.len > 0 ? CATALOG_USE_BY_POLICY : CATALOG_USE_BY_NOTHING;
	} else if (said == CATALOG_ODRL_SILENT) {
		use.source = CATALOG_USE_BY_LICENCE;
	}
	if (use.answer == CATALOG_USE_YES && ((use.terms & BANS) != 0 || policy.bans_others) &&
	    !policy.names_purpose && !is_recognised)
		use = (struct catalog_use){.answer = CATALOG_USE_ASK,
					   .source = CATALOG_USE_BY_PURPOSE};
	if (use.source == CATALOG_USE_BY_POLICY)
		use.policy = policy;
	use.access = front.access;
	use.is_licensed = front.licence == 'y';
	*ret_use = use;
	return policy.names_purpose;
}

/* Keep the stricter of two answers, or the conditions of both permissions. */
static void combine(struct catalog_use *use, const struct catalog_use *other)
{
	static const int strictness[CATALOG_USE_ANSWERS] = {
		[CATALOG_USE_UNSAID] = 1, [CATALOG_USE_ASK] = 2, [CATALOG_USE_NO] = 3};

	if (strictness[other->answer] > strictness[use->answer])
		*use = *other;
	else if (use->answer == CATALOG_USE_YES)
		use->terms |= other->terms;
}

/* A use is permitted only if each of its parts is.  A policy may also name the whole text, such as
 * "medical research".  Its prohibition then holds, and so does its permission, unless a part is
 * prohibited. */
void catalog_use_ask(struct catalog_span line, const struct catalog_odrl_question *question,
		     struct catalog_use *ret_use)
{
	struct front front = take_front(&line);
	bool is_plain = question->purpose == NULL || (line.len == 0 && (front.terms & BANS) == 0);
	bool is_named =
		ask_one(front, line, question,
			is_plain || catalog_purpose_is_recognised(question->purpose), ret_use);
	bool stands = is_named || ret_use->policy.answer == CATALOG_ODRL_DOUBTFUL;
	struct catalog_purpose_parts parts;

	if (is_plain || ret_use->answer == CATALOG_USE_NO)
		return;
	catalog_purpose_split(question->purpose, &parts);
	for (size_t i = 0; i < parts.count + (parts.unknown[0] != '\0'); i++) {
		const struct catalog_odrl_question part = {
			i < parts.count ? parts.known[i] : parts.unknown, question->country};
		struct catalog_use use;

		(void)ask_one(front, line, &part, /* only the whole text's name matters */
			      i < parts.count && catalog_purpose_is_recognised(part.purpose), &use);
		if (i == 0 && !stands)
			*ret_use = use;
		else if (!is_named || use.answer == CATALOG_USE_NO)
			combine(ret_use, &use);
	}
}

void catalog_use_judge(const struct catalog_value *listing, struct catalog_licence_memory *memory,
		       const struct catalog_odrl_question *question, struct catalog_use *ret_use,
		       struct catalog_use_licences *ret_licences)
{
	char line[CATALOG_USE_LINE_BYTES];

	read_licences(listing, memory, ret_licences);
	write_line(listing, ret_licences, line);
	catalog_use_ask((struct catalog_span){(const uint8_t *)line, strlen(line)}, question,
			ret_use);
}

/* --- API values --------------------------------------------------------------------------- */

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

const char *catalog_use_availability(const struct catalog_use *use)
{
	if (use->access == 'c')
		return "none";
	if (use->access == 'r' || use->access == 'e' || use->answer == CATALOG_USE_NO)
		return "request";
	/* Custom terms can be a contract for sale, so they are no evidence of open access. */
	return use->access == '\0' && (use->answer == CATALOG_USE_YES || use->is_licensed)
		       ? "open"
		       : "unspecified";
}

const char *catalog_use_yes(size_t number)
{
	static const char *const kinds[] = {"free", "source", "alike", "unchanged",
					    "noncommercial"};

	return number < COUNT(kinds) ? kinds[number] : NULL;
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
