/* catalog/vocabulary/odrl.c - converts ODRL policies to a compact line.  ODRL has many spellings:
 * keys are bare, prefixed with "odrl:" or full IRIs; rules are single or in a list; values are
 * text, {"@id": ...} or {"@value": ...}.  Anything unsupported becomes an unknown condition of the
 * rule, so it never results in a yes.
 *
 * "@~" starts a list of places outside which a rule applies. */
#include "catalog/vocabulary/odrl.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/base/url.h"

#define RULES_MAX   32
#define PARENTS_MAX 4 /* maximum number of inherited policies */
#define SEPARATORS  "+-;?@,&!:^=~"

struct line {
	char bytes[CATALOG_ODRL_LINE_BYTES];
	size_t len;
	bool full;
};

/* --- reading ODRL ------------------------------------------------------------------------ */

static const struct catalog_value *get(const struct catalog_value *map, const char *key)
{
	static const char *const prefixes[] = {"http://www.w3.org/ns/odrl/2/", "odrl:"};
	const struct catalog_value *found = catalog_value_get(map, key);
	char prefixed[80];

	for (size_t i = 0; found == NULL && i < sizeof prefixes / sizeof *prefixes; i++) {
		(void)snprintf(prefixed, sizeof prefixed, "%s%s", prefixes[i], key);
		found = catalog_value_get(map, prefixed);
	}
	return found;
}

/* Return the name in a value: text, {"@id"}, {"@value"}, or the type of an action with
 * refinements. */
static const char *name_of(const struct catalog_value *value)
{
	static const char *const keys[] = {
		"@id",   "@value",   "id", "http://www.w3.org/1999/02/22-rdf-syntax-ns#value",
		"value", "rdf:value"};

	if (catalog_value_text(value) != NULL)
		return catalog_value_text(value);
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const struct catalog_value *inner = catalog_value_get(value, keys[i]);
		const char *name = inner != NULL ? name_of(inner) : NULL;

		if (name != NULL)
			return name;
	}
	return NULL;
}

static size_t list_count(const struct catalog_value *value)
{
	return catalog_value_type(value) == CATALOG_VALUE_LIST ? catalog_value_count(value)
							       : value != NULL;
}

static const struct catalog_value *list_at(const struct catalog_value *value, size_t i)
{
	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		return value;
	return i < catalog_value_count(value) ? catalog_value_at(value, i, NULL) : NULL;
}

static bool ends_with(const char *name, const char *end)
{
	size_t a = name == NULL ? 0 : strlen(name), b = strlen(end);

	return a >= b && strcmp(name + a - b, end) == 0;
}

/* --- writing a line ---------------------------------------------------------------------- */

static void put(struct line *line, const char *bytes, size_t len)
{
	if (line->full || len >= sizeof line->bytes - line->len) {
		line->full = true;
		return;
	}
	memcpy(line->bytes + line->len, bytes, len);
	line->len += len;
}

/* Append the last part of a name in lower case, with separators and control characters replaced by
 * "_". */
static void put_name(struct line *line, const char *name)
{
	struct catalog_span tail = catalog_url_tail(name, strlen(name));
	const char *colon = memchr(tail.bytes, ':', tail.len);

	if (colon != NULL) {
		tail.len -= (size_t)(colon + 1 - (const char *)tail.bytes);
		tail.bytes = (const uint8_t *)colon + 1;
	}
	for (size_t i = 0; i < tail.len; i++) {
		char c = (char)tolower(tail.bytes[i]);

		put(line, strchr(SEPARATORS, c) != NULL || iscntrl(tail.bytes[i]) != 0 ? "_" : &c,
		    1);
	}
}

/* Append the canonical name of an action.  Older ODRL versions and Creative Commons use
 * synonyms. */
static void put_action(struct line *line, const char *name)
{
	static const char *const synonyms[][2] = {
		{"copy", "reproduce"},
		{"Reproduction", "reproduce"},
		{"CommercialUse", "commercialize"},
		{"CommericalUse", "commercialize"}, /* a former misspelling in the vocabulary */
		{"DerivativeWorks", "derive"},
		{"Distribution", "distribute"},
		{"Sharing", "distribute"},
		{"Attribution", "attribute"},
		{"Notice", "attribute"},
		{"attachPolicy", "attribute"},
		{"license", "grantUse"},
		{"pay", "compensate"},
	};

	for (size_t i = 0; name != NULL && i < sizeof synonyms / sizeof *synonyms; i++)
		if (ends_with(name, synonyms[i][0]))
			name = synonyms[i][1];
	put_name(line, name != NULL ? name : "use");
}

/* Append a country as its two-letter code, and any other place as a name. */
static void put_place(struct line *line, const char *name)
{
	char country[3];

	put_name(line, catalog_reader_country_find(name, country) == 0 ? country : name);
}

static bool is_alternative(const char *comparison)
{
	static const char *const known[] = {"eq", "isAnyOf", "isA", "isPartOf", "in"};

	for (size_t i = 0; comparison != NULL && i < sizeof known / sizeof *known; i++)
		if (ends_with(comparison, known[i]))
			return !ends_with(comparison, "neq");
	return comparison == NULL;
}

/* Append a purpose or place constraint.  Returns whether it is of that kind and was written in
 * full. */
static bool put_constraint(struct line *line, const struct catalog_value *constraint, bool purpose)
{
	const char *left = name_of(get(constraint, "leftOperand"));
	const struct catalog_value *right = get(constraint, "rightOperand");
	const char *comparison = name_of(get(constraint, "operator"));
	bool is_outside = !purpose && ends_with(comparison, "isNoneOf");
	bool is_part = purpose && list_count(right) == 1 && ends_with(comparison, "hasPart");

	if (!(purpose ? ends_with(left, "purpose")
		      : ends_with(left, "spatial") || ends_with(left, "jurisdiction") ||
				ends_with(left, "spatialCoverage")) ||
	    list_count(right) == 0 || !(is_outside || is_part || is_alternative(comparison)))
		return false;
	for (size_t i = 0; i < list_count(right); i++)
		if (name_of(list_at(right, i)) == NULL)
			return false;
	for (size_t i = 0; i < list_count(right); i++) {
		const char *name = name_of(list_at(right, i));

		put(line, i > 0 ? "," : purpose ? "?" : "@", 1);
		put(line, "~", i == 0 && is_outside);
		if (purpose)
			put_name(line, name);
		else
			put_place(line, name);
	}
	return true;
}

/* Append the constraints of a rule.  Returns whether all were written.  A line can express only one
 * purpose constraint and one place constraint, because several constraints must all hold. */
static bool put_constraints(struct line *line, const struct catalog_value *rule,
			    const struct catalog_value *action)
{
	const struct catalog_value *sources[] = {get(rule, "constraint"),
						 get(action, "refinement")};
	size_t told = 0, count = list_count(sources[0]) + list_count(sources[1]);

	if (count > RULES_MAX)
		return false;
	for (int purpose = 1; purpose >= 0; purpose--) {
		bool done = false;

		for (size_t s = 0; s < 2; s++)
			for (size_t i = 0; !done && i < list_count(sources[s]); i++)
				done = put_constraint(line, list_at(sources[s], i), purpose != 0);
		told += done;
	}
	return told == count;
}

static void put_duties(struct line *line, const struct catalog_value *duties, bool *first)
{
	for (size_t i = 0; !line->full && i < list_count(duties); i++) {
		const struct catalog_value *duty = list_at(duties, i),
					   *actions = get(duty, "action");

		for (size_t k = 0; !line->full && (k < list_count(actions) || k == 0); k++) {
			const char *name = name_of(list_at(actions, k));

			put(line, *first ? "&" : ",", 1);
			put_action(line, name != NULL ? name : "do what is said elsewhere");
			*first = false;
		}
	}
}

/* A policy and the policies that it inherits from. */
struct policy {
	const struct catalog_value *all; /* all available policies */
	const struct catalog_value *own, *parents[PARENTS_MAX];
	size_t parent_count;
	bool inherits_unknown;
	bool is_personal; /* by its type, regardless of the assignee */
};

/* Return a property shared by all rules, from the policy or else from a parent. */
static const struct catalog_value *shared(const struct policy *policy, const char *key)
{
	const struct catalog_value *found = get(policy->own, key);

	for (size_t i = 0; found == NULL && i < policy->parent_count; i++)
		found = get(policy->parents[i], key);
	return found;
}

static bool is_everybody(const struct catalog_value *assignee)
{
	return assignee == NULL || ends_with(name_of(assignee), "odrl/2/All") ||
	       ends_with(name_of(assignee), "odrl:All");
}

/* Whether a rule applies only to a specific assignee or to part of the data, or the whole policy
 * has a constraint. */
static bool is_narrowed(const struct policy *policy, const struct catalog_value *rule)
{
	return !is_everybody(get(rule, "assignee")) || !is_everybody(shared(policy, "assignee")) ||
	       get(get(rule, "target"), "refinement") != NULL ||
	       get(shared(policy, "target"), "refinement") != NULL ||
	       shared(policy, "constraint") != NULL;
}

static void put_rule(struct line *line, const struct policy *policy,
		     const struct catalog_value *rule, const struct catalog_value *action,
		     bool permits)
{
	bool first = true;

	put(line, permits ? "+" : "-", 1);
	put_action(line, name_of(action));
	if (!put_constraints(line, rule, action) || is_narrowed(policy, rule) ||
	    (permits && (name_of(action) == NULL || policy->is_personal)))
		put(line, "!", 1);
	if (!permits)
		return;
	put_duties(line, get(rule, "duty"), &first);
	put_duties(line, shared(policy, "duty"), &first);
	put_duties(line, get(policy->own, "obligation"), &first);
	for (size_t i = 0; i < policy->parent_count; i++)
		put_duties(line, get(policy->parents[i], "obligation"), &first);
}

static void put_rules(struct line *line, const struct policy *policy,
		      const struct catalog_value *from, bool permits, bool *first)
{
	const struct catalog_value *rules = get(from, permits ? "permission" : "prohibition");

	line->full = line->full || list_count(rules) > RULES_MAX;
	for (size_t i = 0; !line->full && i < list_count(rules); i++) {
		const struct catalog_value *rule = list_at(rules, i);
		const struct catalog_value *actions = get(rule, "action");

		if (actions == NULL)
			actions = shared(policy, "action");
		for (size_t k = 0; !line->full && (k < list_count(actions) || k == 0); k++) {
			put(line, ";", *first ? 0 : 1);
			put_rule(line, policy, rule, list_at(actions, k), permits);
			*first = false;
		}
	}
}

/* Collect the parent policies that are available. */
static void find_parents(struct policy *policy, const struct catalog_value *child)
{
	static const char *const ids[] = {"uid", "@id", "id"};
	const struct catalog_value *named = get(child, "inheritFrom");

	for (size_t i = 0; !policy->inherits_unknown && i < list_count(named); i++) {
		const char *name = name_of(list_at(named, i));
		const struct catalog_value *found = NULL;

		for (size_t k = 0; name != NULL && k < list_count(policy->all); k++)
			for (size_t n = 0; n < sizeof ids / sizeof *ids; n++) {
				const char *id = name_of(get(list_at(policy->all, k), ids[n]));

				if (id != NULL && strcmp(id, name) == 0)
					found = list_at(policy->all, k);
			}
		if (found == NULL || policy->parent_count == PARENTS_MAX) {
			policy->inherits_unknown = true;
			continue;
		}
		policy->parents[policy->parent_count++] = found;
		find_parents(policy, found); /* PARENTS_MAX ends a cycle */
	}
}

/* Return the conflict strategy: "p" (permit), "n" (prohibit) or "i" (invalid).  "i" is the default,
 * and also the result of contradictory strategies. */
static const char *strategy_of(const struct policy *policy)
{
	const char *strategy = NULL;

	for (size_t i = 0; i <= policy->parent_count; i++) {
		const struct catalog_value *said =
			get(i == 0 ? policy->own : policy->parents[i - 1], "conflict");

		for (size_t k = 0; k < list_count(said); k++) {
			const char *name = name_of(list_at(said, k));
			const char *next = ends_with(name, "perm")       ? "p"
					   : ends_with(name, "prohibit") ? "n"
									 : "i";

			if (strategy != NULL && strcmp(strategy, next) != 0)
				return "i";
			strategy = next;
		}
	}
	return strategy != NULL ? strategy : "i";
}

/* Whether a value, or an item of it, is a further container: [["Agreement"]] or {"@set": [...]}. */
static bool is_wrapped(const struct catalog_value *value)
{
	for (size_t i = 0; i < list_count(value); i++) {
		const struct catalog_value *item = list_at(value, i);

		if (catalog_value_type(item) == CATALOG_VALUE_LIST ||
		    catalog_value_get(item, "@graph") != NULL ||
		    catalog_value_get(item, "@set") != NULL ||
		    catalog_value_get(item, "@list") != NULL)
			return true;
	}
	return false;
}

/* A policy cannot be evaluated if it has an unknown profile or has been replaced, or if the policy,
 * its type or its rules are wrapped. */
static bool can_be_judged(const struct catalog_value *policy)
{
	static const char core[] = "http://www.w3.org/ns/odrl/2";
	static const char *const replaced[] = {"http://purl.org/dc/terms/isReplacedBy",
					       "dct:isReplacedBy", "dc:isReplacedBy",
					       "isReplacedBy"};
	const struct catalog_value *profiles = get(policy, "profile");

	for (size_t i = 0; i < list_count(profiles); i++) {
		const char *name = name_of(list_at(profiles, i));

		if (name == NULL || strncmp(name, core, sizeof core - 1) != 0)
			return false;
	}
	for (size_t i = 0; i < sizeof replaced / sizeof *replaced; i++)
		if (catalog_value_get(policy, replaced[i]) != NULL)
			return false;
	return !is_wrapped(policy) && !is_wrapped(catalog_value_get(policy, "@type")) &&
	       !is_wrapped(get(policy, "type")) && !is_wrapped(get(policy, "permission")) &&
	       !is_wrapped(get(policy, "prohibition"));
}

static bool is_a(const struct catalog_value *policy, const char *kind)
{
	const struct catalog_value *types = catalog_value_get(policy, "@type");

	if (types == NULL)
		types = get(policy, "type");
	for (size_t i = 0; i < list_count(types); i++)
		if (ends_with(name_of(list_at(types, i)), kind))
			return true;
	return false;
}

/* Whether a policy without permissions has obligations other than attribution and share-alike. */
static bool has_burden(const struct catalog_value *policy)
{
	struct line duties = {.len = 0};
	bool first = true;
	char *rest;

	put_duties(&duties, get(policy, "obligation"), &first);
	for (char *duty = strtok_r(duties.bytes, "&,", &rest); duty != NULL;
	     duty = strtok_r(NULL, "&,", &rest))
		if (strcmp(duty, "attribute") != 0 && strcmp(duty, "sharealike") != 0)
			return true;
	return duties.full;
}

/* Whether a policy without rules refers to an external policy that is not a known licence. */
static bool is_elsewhere(const struct catalog_value *policy)
{
	const char *name =
		get(policy, "uid") != NULL ? name_of(get(policy, "uid")) : name_of(policy);
	struct catalog_licence licence;

	return name != NULL && catalog_licence_read(name, strlen(name), &licence) != 0;
}

static void put_policy(struct line *to, const struct catalog_value *all,
		       const struct catalog_value *own)
{
	struct policy policy = {.all = all, .own = own};
	bool first = true, obliges = get(own, "obligation") != NULL, says;
	struct line line = {.len = 0};

	if (is_a(own, "Request")) /* a request permits nothing */
		return;
	/* These types apply to two parties or to a holder, or only state a party's claim. */
	policy.is_personal = is_a(own, "Agreement") || is_a(own, "Privacy") ||
			     is_a(own, "Ticket") || is_a(own, "Assertion");
	find_parents(&policy, own);
	put(&line, ":", 1);
	put(&line, strategy_of(&policy), 1);
	put(&line, "^", policy.inherits_unknown ? 1 : 0);
	for (int permits = 0; permits <= 1; permits++) {
		put_rules(&line, &policy, own, permits != 0, &first);
		for (size_t i = 0; i < policy.parent_count; i++)
			put_rules(&line, &policy, policy.parents[i], permits != 0, &first);
	}
	says = !first || policy.inherits_unknown || obliges; /* obligations count too */
	if (line.full || !can_be_judged(own) || (!says && is_elsewhere(own)))
		put(to, ":x", 2);
	else if (says)
		put(to, line.bytes, line.len);
	if (obliges && memchr(line.bytes, '+', line.len) == NULL && has_burden(own))
		put(to, ":x", 2);
}

void catalog_odrl_write(const struct catalog_value *policies,
			char ret_line[CATALOG_ODRL_LINE_BYTES])
{
	struct line line = {.full = list_count(policies) > RULES_MAX};

	for (size_t i = 0; !line.full && i < list_count(policies); i++)
		put_policy(&line, policies, list_at(policies, i));
	assert(line.len < sizeof line.bytes);
	memcpy(ret_line, line.bytes, line.len);
	ret_line[line.len] = '\0';
	if (line.full)
		memcpy(ret_line, ":x", 3);
}
