#include "catalog/vocabulary/odrl_answer.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/span.h"
#include "catalog/vocabulary/licences.h"
#include "catalog/vocabulary/odrl.h"
#include "catalog/vocabulary/purpose.h"
#include "catalog/vocabulary/region.h"

struct rule {
	struct catalog_span text; /* the whole rule */
	bool permits, other, is_outside;
	struct catalog_span action, purposes, places, duties;
};

static struct rule read_rule(struct catalog_span text)
{
	struct rule rule = {.text = text, .permits = text.len > 0 && text.bytes[0] == '+'};
	struct catalog_span *part = &rule.action;

	for (size_t i = 1; i < text.len; i++) {
		char c = (char)text.bytes[i];

		if (c == '?' || c == '@' || c == '&') {
			part = c == '?' ? &rule.purposes : c == '@' ? &rule.places : &rule.duties;
			continue;
		}
		if (c == '!' || c == '~') {
			*(c == '!' ? &rule.other : &rule.is_outside) = true;
			continue;
		}
		if (part->len == 0)
			part->bytes = text.bytes + i;
		part->len = (size_t)(text.bytes + i + 1 - part->bytes);
	}
	return rule;
}

/* Get the next item of a separated list.  Returns false at the end. */
static bool next_part(struct catalog_span list, char separator, size_t *at,
		      struct catalog_span *ret_part)
{
	size_t start = *at;

	if (start > list.len)
		return false;
	while (*at < list.len && list.bytes[*at] != (uint8_t)separator)
		(*at)++;
	*ret_part = (struct catalog_span){list.bytes + start, *at - start};
	(*at)++;
	return true;
}

static bool is_among(struct catalog_span name, const char *const *names, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (catalog_span_is(name, names[i]))
			return true;
	return false;
}

/* Whether a list is not empty and every name satisfies the predicate. */
static bool are_all(struct catalog_span list, bool (*is_such)(struct catalog_span name))
{
	struct catalog_span name;
	size_t at = 0;

	while (list.len > 0 && next_part(list, ',', &at, &name))
		if (!is_such(name))
			return false;
	return list.len > 0;
}

#define LIMITS                                                                                     \
	(CATALOG_LICENCES_NO_COMMERCE | CATALOG_LICENCES_NO_CHANGES | CATALOG_LICENCES_NO_SHARING)

/* --- actions ------------------------------------------------------------------------------ */

/* Whether an action includes another in the ODRL vocabulary.  "use" includes everything except the
 * transfer of ownership. */
static bool covers(struct catalog_span general, struct catalog_span special)
{
	static const char *const transfer[] = {"transfer", "sell", "give"};

	if (general.len == special.len && memcmp(general.bytes, special.bytes, general.len) == 0)
		return true;
	if (catalog_span_is(general, "use"))
		return !is_among(special, transfer, COUNT(transfer));
	if (catalog_span_is(general, "transfer"))
		return is_among(special, transfer, COUNT(transfer));
	return (catalog_span_is(general, "play") && catalog_span_is(special, "display")) ||
	       (catalog_span_is(general, "reproduce") && catalog_span_is(special, "extract"));
}

/* Return the licence restriction that corresponds to a prohibited action, or 0. */
static unsigned limit_of(struct catalog_span action)
{
	static const char *const changes[] = {"derive", "modify", "transform", "translate"};
	static const char *const sharing[] = {"distribute", "grantuse", "present"};

	if (catalog_span_is(action, "commercialize") || catalog_span_is(action, "sell"))
		return CATALOG_LICENCES_NO_COMMERCE;
	if (is_among(action, changes, COUNT(changes)))
		return CATALOG_LICENCES_NO_CHANGES;
	return is_among(action, sharing, COUNT(sharing)) ? CATALOG_LICENCES_NO_SHARING : 0;
}

/* Add duties to *terms.  Returns false for a duty other than attribution or share-alike. */
static bool read_duties(struct catalog_span duties, unsigned *terms)
{
	struct catalog_span duty;
	size_t at = 0;

	while (duties.len > 0 && next_part(duties, ',', &at, &duty)) {
		if (catalog_span_is(duty, "attribute"))
			*terms |= CATALOG_LICENCES_SOURCE;
		else if (catalog_span_is(duty, "sharealike"))
			*terms |= CATALOG_LICENCES_ALIKE;
		else
			return false;
	}
	return true;
}

/* --- matching a rule against a query -------------------------------------------------------- */

enum fit { FITS_NOT, FITS_PERHAPS, FITS };

/* Match the requested purpose against those of a rule.  If one contains the other
 * ("academic_research", "research"), the match is uncertain. */
static enum fit fit_purpose(struct catalog_span purposes, const char *asked)
{
	bool is_commerce = strcmp(catalog_purpose_action(asked), "commercialize") == 0;
	struct catalog_span whole = {(const uint8_t *)asked, strlen(asked)}, name;
	enum fit best = FITS_NOT;
	char part[80];

	for (size_t at = 0; next_part(purposes, ',', &at, &name);) {
		if (catalog_span_is(name, asked) ||
		    (is_commerce && catalog_purpose_is_commercial(name)))
			return FITS;
		(void)snprintf(part, sizeof part, "%.*s", (int)name.len, (const char *)name.bytes);
		if (!catalog_span_has(name, "commerc") && part[0] != '\0' &&
		    (catalog_span_has(name, asked) || catalog_span_has(whole, part)))
			best = FITS_PERHAPS;
	}
	return best;
}

/* Whether a rule has exactly this purpose, or this action. */
static bool has_name(const struct rule *rule, const char *purpose)
{
	struct catalog_span name;

	for (size_t at = 0; rule->purposes.len > 0 && next_part(rule->purposes, ',', &at, &name);)
		if (catalog_span_is(name, purpose))
			return true;
	return catalog_span_is(rule->action, purpose);
}

/* Whether a name from a line, where dashes are written as "_", is this region. */
static bool is_region(struct catalog_span name, const char *region)
{
	size_t i = 0;

	for (; i < name.len && region[i] != '\0'; i++)
		if ((region[i] == '-' ? '_' : tolower((unsigned char)region[i])) != name.bytes[i])
			return false;
	return i == name.len && region[i] == '\0';
}

/* Match a country against the places of a rule: countries, United Nations regions or the world.
 * For other places ("eu", a town) the match is uncertain. */
static enum fit fit_place(struct catalog_span places, const char *country)
{
	const char *regions[CATALOG_REGION_OF_COUNTRY_MAX];
	int count = catalog_region_find(country, regions);
	enum fit best = FITS_NOT;
	struct catalog_span name;

	for (size_t at = 0; next_part(places, ',', &at, &name);) {
		char title[60];

		if (catalog_span_is(name, country) || catalog_span_is(name, "world") ||
		    catalog_span_is(name, "global"))
			return FITS;
		for (int i = 0; i < count; i++)
			if (is_region(name, regions[i]))
				return FITS;
		(void)snprintf(title, sizeof title, "%.*s", (int)name.len,
			       (const char *)name.bytes);
		if ((name.len != 2 || catalog_span_is(name, "eu")) &&
		    catalog_region_title(title) == NULL)
			best = FITS_PERHAPS;
	}
	return best;
}

/* Evaluate the constraints of a rule. */
static enum fit holds(const struct rule *rule, const struct catalog_odrl_question *question)
{
	enum fit purpose = FITS, place = FITS, least;

	if (rule->purposes.len > 0)
		purpose = question->purpose != NULL ? fit_purpose(rule->purposes, question->purpose)
						    : FITS_PERHAPS;
	if (rule->places.len > 0)
		place = question->country != NULL ? fit_place(rule->places, question->country)
						  : FITS_PERHAPS;
	if (rule->is_outside && place != FITS_PERHAPS)
		place = place == FITS ? FITS_NOT : FITS;
	least = purpose < place ? purpose : place;
	return least == FITS && rule->other ? FITS_PERHAPS : least;
}

/* Whether a rule covers the requested action.  Permission to reproduce implies permission to
 * use. */
static bool is_about(const struct rule *rule, const struct catalog_odrl_question *question)
{
	const char *action = catalog_purpose_action(question->purpose);
	struct catalog_span wanted = {(const uint8_t *)action, strlen(action)};

	return covers(rule->action, wanted) ||
	       (question->purpose != NULL && catalog_span_is(rule->action, question->purpose)) ||
	       (rule->permits && catalog_span_is(rule->action, "reproduce") &&
		strcmp(action, "use") == 0);
}

/* --- wording ------------------------------------------------------------------------------ */

#define CHARACTER_BYTES_MAX 4

struct said {
	char *bytes;
	size_t room, len;
};

static void say(struct said *said, const char *bytes, size_t len)
{
	for (size_t i = 0; i < len && said->len + 1 < said->room; i++) {
		unsigned char byte = (unsigned char)bytes[i];

		if (byte >= 0xc0 && said->len + CHARACTER_BYTES_MAX >= said->room)
			said->room = said->len + 1; /* truncate at a character boundary */
		else
			said->bytes[said->len++] = bytes[i];
	}
	said->bytes[said->len] = '\0';
}

/* Append a word such as "in" and a list of names, with a space after each comma. */
static void say_list(struct said *said, const char *word, struct catalog_span list,
		     int (*letter)(int))
{
	say(said, word, list.len > 0 ? strlen(word) : 0);
	for (size_t i = 0; i < list.len; i++) {
		char c = (char)letter(list.bytes[i]);

		say(said, &c, 1);
		say(said, " ", c == ',');
	}
}

/* Append a rule in plain English: "use for research in KE". */
static void say_rule(struct said *said, const char *why, const struct rule *rule)
{
	say(said, why, strlen(why));
	say_list(said, ": ", rule->action, tolower);
	say_list(said, " for ", rule->purposes, tolower);
	say_list(said, rule->is_outside ? " outside " : " in ", rule->places, toupper);
	say_list(said, ", with the duty to ", rule->duties, tolower);
}

/* --- a policy ----------------------------------------------------------------------------- */

/* The rules of a policy that decide the result. */
struct judged {
	struct rule permission, prohibition, limit, less; /* less: permits another action */
	struct rule near; /* a prohibition that may cover the request */
	enum fit permitted, prohibited;
	unsigned terms; /* restrictions from prohibitions of narrower actions */
	bool conflict, doubt, names_purpose, bans_others;
};

/* Whether the prohibition of another action may cover the request: selling affects commercial use,
 * and reading affects every use. */
static bool may_prohibit(const struct rule *rule, const struct catalog_odrl_question *question)
{
	static const char *const needed[] = {"read", "reproduce"};
	const char *action = catalog_purpose_action(question->purpose);
	unsigned limit = limit_of((struct catalog_span){(const uint8_t *)action, strlen(action)});

	return is_among(rule->action, needed, COUNT(needed)) ||
	       (limit != 0 && limit == limit_of(rule->action));
}

/* Apply the prohibition of a narrower action, such as "print" when the request is for "use". */
static void judge_narrower(struct judged *judged, const struct rule *rule, enum fit fit)
{
	unsigned limit = limit_of(rule->action);
	bool overlaps =
		judged->permitted == FITS && covers(judged->permission.action, rule->action);

	if (fit == FITS_NOT)
		return;
	judged->terms |= limit; /* a licence may permit the rest */
	if (judged->permitted == FITS_NOT)
		return;
	judged->limit = *rule;
	if (fit == FITS && overlaps)
		judged->conflict = true;
	if (limit == 0)
		judged->doubt = true;
}

static void judge(struct catalog_span rules, const struct catalog_odrl_question *question,
		  struct judged *judged)
{
	const struct catalog_odrl_question any_purpose = {NULL, question->country};
	struct catalog_span text;

	for (size_t pass = 0; pass < 2; pass++) /* permissions first: prohibitions limit them */
		for (size_t at = 0; next_part(rules, ';', &at, &text);) {
			struct rule rule = read_rule(text);
			enum fit fit = holds(&rule, question);
			struct rule *best =
				rule.permits ? &judged->permission : &judged->prohibition;
			enum fit *so_far = rule.permits ? &judged->permitted : &judged->prohibited;

			if (text.len < 2 || rule.permits != (pass == 0))
				continue;
			if (!rule.permits)
				judged->bans_others |= holds(&rule, &any_purpose) != FITS_NOT;
			else if (fit == FITS && question->purpose != NULL)
				judged->names_purpose |= has_name(&rule, question->purpose);
			if (is_about(&rule, question)) {
				if (fit > *so_far) {
					*so_far = fit;
					*best = rule;
				}
			} else if (rule.permits) {
				judged->less = rule;
			} else {
				if (fit != FITS_NOT && may_prohibit(&rule, question))
					judged->near = rule;
				judge_narrower(judged, &rule, fit);
			}
		}
}

/* Set the answer and the reason code, and start the reason text. */
static struct said begin_reason(struct catalog_odrl_told *told, enum catalog_odrl_answer answer,
				const char *why)
{
	static const char *const whys[][2] = {
		{"policy-permits", "permitted"},
		{"policy-permits-if", "permitted under a condition"},
		{"policy-permits-only", "permitted only"},
		{"policy-permits-but-not", "permitted, but not"},
		{"policy-prohibits", "prohibited"},
		{"policy-prohibits-if", "prohibited under a condition"},
		{"policy-void", "the policy is void because its rules contradict each other"},
		{"policy-silent", "the policy has no rule for this use"},
		{"policy-unclear", "the policy has rules that cannot be evaluated automatically"},
		{"policy-inherits",
		 "the policy inherits rules from another policy that is not available"},
		{"unsaid", "there is no policy"},
	};
	struct said said = {told->reason, sizeof told->reason, 0};

	told->answer = answer;
	told->why = why;
	for (size_t i = 0; i < COUNT(whys); i++)
		if (strcmp(whys[i][0], why) == 0)
			say(&said, whys[i][1], strlen(whys[i][1]));
	told->rule = said.len;
	return said;
}

static void tell(struct catalog_odrl_told *told, enum catalog_odrl_answer answer, const char *why,
		 const struct rule *rule)
{
	struct said said = begin_reason(told, answer, why);

	say_rule(&said, "", rule);
}

/* Report a prohibition that may cover the request.  The text of a rule names its purposes and
 * places, so only another constraint is called a condition. */
static void tell_doubt(struct catalog_odrl_told *told, const struct rule *rule)
{
	tell(told, CATALOG_ODRL_DOUBTFUL, rule->other ? "policy-prohibits-if" : "policy-prohibits",
	     rule);
	told->why = "policy-prohibits-if";
}

static void tell_conflict(struct catalog_odrl_told *told, const struct rule *permission,
			  const struct rule *prohibition)
{
	struct said said = begin_reason(told, CATALOG_ODRL_VOID, "policy-void");

	say_rule(&said, ": permitted", permission);
	say_rule(&said, "; prohibited", prohibition);
}

/* Report a permission that no prohibition overrides. */
static void tell_permission(const struct judged *judged, struct catalog_odrl_told *told)
{
	const struct rule *rule = &judged->permission;

	if (!read_duties(rule->duties, &told->terms)) {
		tell(told, CATALOG_ODRL_DEPENDS, "policy-permits", rule);
		/* A duty, such as a fee, for one purpose only leaves other purposes to the
		 * licence. */
		told->is_disputed = judged->permitted == FITS ||
				    (rule->purposes.len == 0 && rule->places.len == 0);
	} else if (judged->permitted == FITS) {
		struct said said = begin_reason(told, CATALOG_ODRL_PERMITS, "policy-permits");

		say_rule(&said, "", rule);
		if ((told->terms & LIMITS) != 0 && judged->limit.text.len > 0)
			say_rule(&said, ", but not", &judged->limit);
	} else if (!rule->other && rule->places.len == 0 &&
		   are_all(rule->purposes, catalog_purpose_is_not_commercial)) {
		told->terms |= CATALOG_LICENCES_NO_COMMERCE;
		tell(told, CATALOG_ODRL_PERMITS, "policy-permits", rule);
	} else
		tell(told, CATALOG_ODRL_DEPENDS, "policy-permits-if", rule);
}

static void answer_policy(struct catalog_span rules, char strategy,
			  const struct catalog_odrl_question *question,
			  struct catalog_odrl_told *told)
{
	struct judged judged = {.terms = 0};
	bool only_commerce;

	judge(rules, question, &judged);
	told->names_purpose = judged.names_purpose;
	told->bans_others = judged.bans_others;
	told->terms = strategy == 'p' && judged.permitted != FITS_NOT ? 0 : judged.terms;
	only_commerce = !judged.prohibition.other && judged.prohibition.places.len == 0 &&
			are_all(judged.prohibition.purposes, catalog_purpose_is_commercial);
	if (judged.permitted == FITS && judged.prohibited == FITS && strategy == 'i') {
		tell_conflict(told, &judged.permission, &judged.prohibition);
		told->is_disputed = true;
		return;
	}
	if (judged.prohibited == FITS && !(strategy == 'p' && judged.permitted != FITS_NOT)) {
		tell(told, CATALOG_ODRL_PROHIBITS, "policy-prohibits", &judged.prohibition);
		return;
	}
	if (judged.prohibited == FITS_PERHAPS && strategy != 'p') {
		if (judged.permitted == FITS_NOT || !only_commerce) {
			tell_doubt(told, &judged.prohibition);
			return;
		}
		told->terms |= CATALOG_LICENCES_NO_COMMERCE;
	}
	if (judged.near.text.len > 0 && (strategy != 'p' || judged.permitted == FITS_NOT)) {
		if (holds(&judged.near, question) == FITS)
			tell(told, CATALOG_ODRL_DOUBTFUL, "policy-prohibits", &judged.near);
		else
			tell_doubt(told, &judged.near);
		return;
	}
	if (judged.permitted == FITS_NOT) {
		if (judged.less.text.len > 0)
			tell(told, CATALOG_ODRL_DEPENDS, "policy-permits-only", &judged.less);
		return;
	}
	if (judged.conflict && strategy == 'i') {
		tell_conflict(told, &judged.permission, &judged.limit);
		return;
	}
	if (judged.doubt && strategy != 'p') {
		tell(told, CATALOG_ODRL_DEPENDS, "policy-permits-but-not", &judged.limit);
		return;
	}
	tell_permission(&judged, told);
}

/* --- a line ------------------------------------------------------------------------------- */

void catalog_odrl_answer_ask(struct catalog_span line, const struct catalog_odrl_question *question,
			     struct catalog_odrl_told *ret_told)
{
	unsigned limits = 0; /* restrictions of all policies */
	bool names_purpose = false, bans_others = false;
	struct catalog_span text;

	*ret_told = (struct catalog_odrl_told){.terms = 0};
	(void)begin_reason(ret_told, CATALOG_ODRL_SILENT,
			   line.len == 0 ? "unsaid" : "policy-silent");
	for (size_t at = 0; next_part(line, ':', &at, &text);) {
		struct catalog_odrl_told told = {.answer = CATALOG_ODRL_SILENT};
		bool is_old = at == text.len + 1; /* the first has no strategy */
		size_t front = is_old ? 0 : 1;
		char strategy = 'n';
		bool inherits = text.len > front && text.bytes[front] == '^';

		if (text.len == 0)
			continue;
		if (!is_old)
			strategy = (char)text.bytes[0];
		front += inherits;
		if (strategy == 'x') {
			(void)begin_reason(&told, CATALOG_ODRL_DOUBTFUL, "policy-unclear");
		} else
			answer_policy((struct catalog_span){text.bytes + front, text.len - front},
				      strategy, question, &told);
		if (inherits && told.answer != CATALOG_ODRL_PROHIBITS) {
			(void)begin_reason(&told, CATALOG_ODRL_DOUBTFUL, "policy-inherits");
		}
		limits |= told.terms & LIMITS;
		names_purpose |= told.names_purpose;
		bans_others |= told.bans_others;
		if (told.answer > ret_told->answer ||
		    (told.answer == ret_told->answer && told.is_disputed))
			*ret_told = told;
		else if (told.answer == ret_told->answer)
			ret_told->terms |= told.terms;
	}
	ret_told->terms |= limits;
	ret_told->names_purpose = names_purpose;
	ret_told->bans_others = bans_others;
}

int catalog_odrl_answer_words(const struct catalog_value *policies, struct catalog_buffer *words)
{
	char line[CATALOG_ODRL_LINE_BYTES];
	struct catalog_span policy, text;
	int r = 0;

	catalog_odrl_write(policies, line);
	for (size_t at = 0; next_part((struct catalog_span){(const uint8_t *)line, strlen(line)},
				      ':', &at, &policy);) {
		for (size_t from = 0; r == 0 && next_part(policy, ';', &from, &text);) {
			char sentence[CATALOG_ODRL_REASON_BYTES];
			struct said said = {sentence, sizeof sentence, 0};
			struct rule rule;

			while (text.len > 0 && text.bytes[0] != '+' && text.bytes[0] != '-') {
				text.bytes++; /* skip the strategy */
				text.len--;
			}
			if (text.len < 2)
				continue;
			rule = read_rule(text);
			say_rule(&said, rule.permits ? "permitted" : "prohibited", &rule);
			r = catalog_buffer_print(words, "%s%s%s", words->len > 0 ? "; " : "",
						 sentence, rule.other ? ", under a condition" : "");
		}
	}
	return r;
}
