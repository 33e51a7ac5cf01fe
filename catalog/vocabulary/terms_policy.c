#include "catalog/vocabulary/terms_policy.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/tables.h"

/* Policies have full IRIs, like those that are read from RDF. */
#define ODRL "http://www.w3.org/ns/odrl/2/"

static const char *const kinds[] = {ODRL "permission", ODRL "prohibition"};
static const char *const answers[] = {"permitted", "prohibited"};

/* For each kind of rule, a purpose is either an action or (NULL) a constraint on use. */
static const struct {
	const char *key, *name, *actions[2];
} purposes[] = {
	{"research", "research", {NULL, NULL}},
	{"education", "education", {NULL, NULL}},
	{"commercial", "commercial", {NULL, "http://creativecommons.org/ns#CommercialUse"}},
	{"ai-training", "ai training", {NULL, NULL}},
	{"redistribution", "redistribution", {ODRL "distribute", ODRL "distribute"}},
};

const char *catalog_terms_policy_key(size_t n)
{
	return n < COUNT(purposes) ? purposes[n].key : NULL;
}

const char *catalog_terms_policy_purpose(size_t n)
{
	return n < COUNT(purposes) ? purposes[n].name : NULL;
}

void catalog_terms_policy_countries(int *error, struct catalog_value *terms, const char *rule,
				    const struct catalog_value *codes,
				    const struct catalog_value *less)
{
	struct catalog_value *list = catalog_value_new_list(), *countries;

	for (size_t i = 0; codes != NULL && i < catalog_countries_count; i++) {
		const char *code = catalog_countries_table[i].alpha2;
		bool has = catalog_values_contain_text(codes, code);

		for (size_t k = 0; !has && k < catalog_country_groups_count; k++)
			has = strstr(catalog_country_groups_table[k].countries, code) != NULL &&
			      catalog_values_contain_text(codes,
							  catalog_country_groups_table[k].id);
		if (has && !catalog_values_contain_text(less, code))
			catalog_map_push(error, list, catalog_value_new_string(code));
	}
	if (catalog_value_count(list) == 0) {
		catalog_value_free(list);
		return;
	}
	countries = catalog_map_of("codes", list);
	catalog_map_text(&countries, "rule", rule);
	catalog_map_put(error, terms, "countries", countries);
}

/* --- reading ---------------------------------------------------------------------------------- */

struct reading {
	const char *answers[COUNT(purposes)];
	const struct catalog_value *only, *except;
};

/* A property has one value or a list. */
static const struct catalog_value *nth(const struct catalog_value *value, size_t n)
{
	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		return n == 0 ? value : NULL;
	return n < catalog_value_count(value) ? catalog_value_at(value, n, NULL) : NULL;
}

static bool refers(const struct catalog_value *map, const char *key, const char *iri)
{
	const struct catalog_value *value = catalog_value_get(map, key);

	return iri != NULL && catalog_value_count(value) == 1 &&
	       strcmp(catalog_value_get_text(value, "@id"), iri) == 0;
}

/* Whether every value is a text that names a purpose, or else a country. */
static bool read_operand(struct reading *reading, const struct catalog_value *values, size_t kind,
			 bool is_purpose)
{
	size_t known = 0;

	for (size_t i = 0; !is_purpose && i < catalog_countries_count; i++)
		known += catalog_values_contain_text(values, catalog_countries_table[i].alpha2);
	for (size_t i = 0; is_purpose && i < COUNT(purposes); i++)
		if (catalog_values_contain_text(values, purposes[i].name)) {
			reading->answers[i] = answers[kind];
			known++;
		}
	return known > 0 && known == catalog_value_count(values);
}

static bool read_rule(struct reading *reading, const struct catalog_value *rule, size_t kind)
{
	const struct catalog_value *constraints = catalog_value_get(rule, ODRL "constraint"), *item;
	size_t n, of_purpose = 0;

	for (size_t i = 0; catalog_value_count(rule) == 1 && i < COUNT(purposes); i++)
		if (refers(rule, ODRL "action", purposes[i].actions[kind])) {
			reading->answers[i] = answers[kind];
			return true;
		}
	for (n = 0; (item = nth(constraints, n)) != NULL; n++) {
		const struct catalog_value *values = catalog_value_get(item, ODRL "rightOperand");
		bool is_purpose = refers(item, ODRL "leftOperand", ODRL "purpose");
		bool is_any = refers(item, ODRL "operator", ODRL "isAnyOf");
		const struct catalog_value **places =
			kind == 1 && is_any ? &reading->except : &reading->only;

		if (catalog_value_count(item) != 3 ||
		    !read_operand(reading, values, kind, is_purpose))
			return false;
		is_any |= is_purpose && kind == 1 && catalog_value_count(values) == 1 &&
			  refers(item, ODRL "operator", ODRL "hasPart");
		if (is_purpose && is_any && of_purpose++ == 0)
			continue;
		if (*places != NULL || !refers(item, ODRL "leftOperand", ODRL "spatial") ||
		    !(is_any || (kind == 1 && refers(item, ODRL "operator", ODRL "isNoneOf"))))
			return false;
		*places = values;
	}
	/* Version 0.4.0 wrote purposes and countries in one permission. */
	return catalog_value_count(rule) == 2 && refers(rule, ODRL "action", ODRL "use") &&
	       (n == 1 || (n == 2 && kind == 0));
}

bool catalog_terms_policy_read(int *error, const struct catalog_value *policy,
			       struct catalog_value *terms)
{
	struct catalog_value *chosen;
	struct reading reading = {0};
	size_t keys = 2;

	for (size_t kind = 0; kind < COUNT(kinds); kind++) {
		const struct catalog_value *rules = catalog_value_get(policy, kinds[kind]);

		keys += rules != NULL;
		for (size_t i = 0; nth(rules, i) != NULL; i++)
			if (!read_rule(&reading, nth(rules, i), kind))
				return false;
	}
	if (catalog_value_count(policy) != keys ||
	    !refers(policy, ODRL "conflict", ODRL "prohibit") ||
	    strcmp(catalog_value_get_text(policy, "@type"), ODRL "Set") != 0)
		return false;
	if (reading.only != NULL)
		catalog_terms_policy_countries(error, terms, "only", reading.only, reading.except);
	else
		catalog_terms_policy_countries(error, terms, "except", reading.except, NULL);
	if (reading.only != NULL && catalog_value_get(terms, "countries") == NULL)
		return false;
	chosen = catalog_map_new();
	for (size_t i = 0; i < COUNT(purposes); i++)
		catalog_map_optional(&chosen, purposes[i].key, reading.answers[i]);
	if (chosen == NULL || catalog_value_count(chosen) > 0)
		catalog_map_put(error, terms, "purposes", chosen);
	else
		catalog_value_free(chosen);
	return true;
}

/* --- writing ---------------------------------------------------------------------------------- */

static struct catalog_value *new_reference(const char *iri)
{
	return catalog_map_of("@id", catalog_value_new_string(iri));
}

static struct catalog_value *new_rule(const char *action)
{
	return catalog_map_of(ODRL "action", new_reference(action));
}

static void add_use(int *error, struct catalog_value *rules, const char *left,
		    const char *comparison, const struct catalog_value *values)
{
	struct catalog_value *constraint, *rule;

	if (catalog_value_count(values) == 0)
		return;
	constraint = catalog_map_of(ODRL "rightOperand", catalog_value_clone(values));
	catalog_map_value(&constraint, ODRL "operator", new_reference(comparison));
	catalog_map_value(&constraint, ODRL "leftOperand", new_reference(left));
	rule = new_rule(ODRL "use");
	catalog_map_value(&rule, ODRL "constraint", constraint);
	catalog_map_push(error, rules, rule);
}

/* Add rules to a policy, which is created for the first.  A single rule is stored without its
 * list, as it is when read from RDF. */
static void add_rules(int *error, struct catalog_value **policy, const char *kind,
		      struct catalog_value *rules)
{
	size_t count = catalog_value_count(rules);

	if (count > 0 && *policy == NULL) {
		*policy = catalog_map_of(ODRL "conflict", new_reference(ODRL "prohibit"));
		catalog_map_text(policy, "@type", ODRL "Set");
	}
	if (count > 0)
		catalog_map_put(error, *policy, kind,
				catalog_value_clone(count > 1 ? rules : nth(rules, 0)));
	catalog_value_free(rules);
}

struct catalog_value *catalog_terms_policy_rules(int *error, const struct catalog_value *terms)
{
	const struct catalog_value *chosen = catalog_value_get(terms, "purposes"),
				   *countries = catalog_value_get(terms, "countries");
	bool is_only = strcmp(catalog_value_get_text(countries, "rule"), "only") == 0;
	struct catalog_value *policy = NULL;

	for (size_t kind = 0; kind < COUNT(kinds); kind++) {
		struct catalog_value *rules = catalog_value_new_list(),
				     *names = catalog_value_new_list();

		for (size_t i = 0; i < COUNT(purposes); i++) {
			const char *answer = catalog_value_get_text(chosen, purposes[i].key);

			if (strcmp(answer, answers[kind]) != 0)
				continue;
			if (purposes[i].actions[kind] != NULL)
				catalog_map_push(error, rules, new_rule(purposes[i].actions[kind]));
			else
				catalog_map_push(error, names,
						 catalog_value_new_string(purposes[i].name));
		}
		add_use(error, rules, ODRL "purpose", ODRL "isAnyOf", names);
		if (kind == 1)
			add_use(error, rules, ODRL "spatial",
				is_only ? ODRL "isNoneOf" : ODRL "isAnyOf",
				catalog_value_get(countries, "codes"));
		add_rules(error, &policy, kinds[kind], rules);
		catalog_value_free(names);
	}
	return policy;
}

struct catalog_value *catalog_terms_policy_duties(int *error, const struct catalog_value *terms)
{
	struct catalog_value *duties = catalog_value_new_list(), *policy = NULL;

	if (catalog_value_get(terms, "fee") != NULL)
		catalog_map_push(error, duties, new_rule(ODRL "compensate"));
	if (catalog_value_get_bool(terms, "contract"))
		catalog_map_push(error, duties, new_rule(ODRL "obtainConsent"));
	add_rules(error, &policy, ODRL "obligation", duties);
	return policy;
}
