/* node/source/gate.c - only a statement lifts a restriction.
 *
 * A restriction can vanish from an input by accident: a cell is cleared, an export loses a key, or
 * somebody types "see notes".  Publishing that would tell readers that they may use the data.  So
 * before merge.c replaces a listing's value, node_gate_judge() compares what both values deny:
 *
 *   listing               record          result
 *   CC BY 4.0             no sharing      published: it lifts nothing
 *   non-commercial only   CC BY 4.0       published and reported; a review asks first ("loosened")
 *   non-commercial only   empty or "n/a"  the listing's value waits ("absent")
 *   non-commercial only   "see notes"     likewise, because unrecognised text would hide the ban
 *   non-commercial only   a default       likewise, because the record itself says nothing
 *   CC BY 4.0             empty           published: a duty such as attribution is no restriction
 *   a ban and a fee       only the fee    the ban waits ("absent"): each rule counts separately
 *   anything              an erased text  the listing's value waits ("erased"); for any property
 *
 * A value that waits is a `change` question; merge.c explains the effect of each answer.  The same
 * rules apply to the terms of each file, and to those of a file whose URL has changed.
 *
 * Absence is a statement where somebody has evidently chosen it:
 *
 * - in the editor's form, PUT and the native format, which give whole listings (is_stated);
 * - with --absent-terms remove or --erase-older (is_stated too);
 * - for the access level, if a portal's own flags say that the dataset is open (is_open);
 * - in the first run after the property's default was changed, or its column was omitted or given
 *   another target (node_gate_changes()).  A renamed column states nothing about its empty cells.
 *
 * If neither the run nor the listing has a source, the gate stops nothing and only reports.
 *
 * Invariants
 * - A stricter value that the record states and that lifts nothing never waits, unless it is an
 *   erased text or may be private wording (wording.h).
 * - Text is judged by catalog_use_judge(), which also tells readers whether they may use a dataset,
 *   so the gate and the dataset's page cannot disagree.
 */
#include "node/source/gate.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/columns.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/placeholder.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/vocabulary/use.h"
#include "node/source/derived.h"
#include "node/source/erased.h"

#define RECORD  NODE_FIELDS_RECORD
#define LISTING NODE_FIELDS_LISTING

/* What a value denies to readers is a set of bits, so that two values can be compared: one is
 * stricter if it has a bit that the other lacks.  Two licences can each be stricter than the other.
 * A recognised licence has the bits of its conditions.  The three DENIES_ sets rank above every
 * licence, and each contains the one before it. */
#define ANY_CONDITION 0xffffu    /* covers enum catalog_licences_terms */
#define NO_GRANT      (1u << 16) /* nothing says that any use is allowed */
#define NEEDS_ASKING  (1u << 17) /* there are terms, but they are unrecognised or for some users */
#define FORBIDDEN     (1u << 18) /* use is explicitly denied */
#define HAS_POLICY    (1u << 19) /* any policy is a restriction, whatever it permits */

#define DENIES_UNSAID  (ANY_CONDITION | NO_GRANT)
#define DENIES_UNCLEAR (DENIES_UNSAID | NEEDS_ASKING)
#define DENIES_ALL     (DENIES_UNCLEAR | FORBIDDEN)

/* These conditions forbid no use, so losing them lifts no restriction. */
#define DUTIES (CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_ALIKE | CATALOG_LICENCES_CHANGES)

/* The fields that can hold a restriction. */
static const struct {
	const char *key, *subkey;
} terms[] = {
	{"accessRights", NULL},
	{"license", NULL},
	{"rights", NULL},
	{"policy", NULL},
	{"extra", "accessLevel"},
	{"extra", "accessRights"},
	{"extra", "access_rights"},
	{"extra", "http://purl.org/dc/terms/accessRights"},
	{"extra", "restricted"},
	{"extra", CATALOG_TERMS_FEE},
	{"extra", CATALOG_TERMS_CONTRACT},
	{"extra", CATALOG_TERMS_PERSONAL},
	{"extra", CATALOG_TERMS_CLOSED},
};

static bool is(const struct node_field *field, const char *key)
{
	return field->key != NULL && strcmp(field->key, key) == 0;
}

/* Whether a field is one of the marks that catalog/vocabulary/terms.h keeps in "extra". */
static bool is_mark(const struct node_field *field)
{
	return is(field, "extra") && field->subkey != NULL &&
	       catalog_one_of_words(field->subkey, CATALOG_TERMS_FEE " " CATALOG_TERMS_CONTRACT
								     " " CATALOG_TERMS_PERSONAL
								     " " CATALOG_TERMS_CLOSED);
}

/* The name under which a source's choices and changes have a term. */
static const char *name_of(const struct node_field *field)
{
	return is_mark(field) ? field->subkey : field->key;
}

static bool is_term(const struct node_field *field)
{
	for (size_t i = 0; i < COUNT(terms); i++)
		if (is(field, terms[i].key) &&
		    (terms[i].subkey == NULL ||
		     (field->subkey != NULL && strcmp(field->subkey, terms[i].subkey) == 0)))
			return true;
	return false;
}

static const struct catalog_value *value_in(const struct catalog_value *part,
					    const struct node_field *field)
{
	const struct catalog_value *value = catalog_value_get(part, field->key);

	return field->subkey != NULL ? catalog_value_get(value, field->subkey) : value;
}

bool node_gate_term(const struct catalog_value *part, size_t n, struct node_field *ret_field)
{
	if (n >= COUNT(terms))
		return false;
	*ret_field = (struct node_field){.key = terms[n].key, .subkey = terms[n].subkey};
	ret_field->value[LISTING] = value_in(part, ret_field);
	return true;
}

static bool part_differs(const struct catalog_value *old, const struct catalog_value *now)
{
	struct node_field field;

	for (size_t i = 0; node_gate_term(old, i, &field); i++)
		if (field.value[LISTING] != NULL &&
		    (!catalog_values_match(field.value[LISTING], value_in(now, &field)) ||
		     !catalog_values_match(catalog_value_get(old, "downloadURL"),
					   catalog_value_get(now, "downloadURL")) ||
		     !catalog_values_match(catalog_value_get(old, "accessURL"),
					   catalog_value_get(now, "accessURL"))))
			return true;
	return false;
}

bool node_gate_terms_differ(const struct catalog_value *listing, const struct catalog_value *record)
{
	const struct catalog_value *old = catalog_value_get(listing, "distribution"),
				   *now = catalog_value_get(record, "distribution");

	for (size_t i = 0; i < catalog_value_count(old); i++)
		if (part_differs(catalog_value_at(old, i, NULL), catalog_values_at(now, i)))
			return true;
	return part_differs(listing, record);
}

/* --- restrictions ----------------------------------------------------------------------------- */

/* What one side's value of a field denies to readers, as bits.  The value is judged alone, in an
 * otherwise empty dataset under CC0, so that any denial must come from this field. */
static unsigned denials(int *error, const struct node_gate *gate, const struct node_field *field,
			enum node_fields_side side)
{
	static const char *const owners[] = {"publisher", "creator"};
	struct catalog_value *part = catalog_map_check(
		error,
		catalog_map_of("license",
			       catalog_value_new_string(
				       "https://creativecommons.org/publicdomain/zero/1.0/")));
	struct catalog_use_licences licences;
	struct catalog_use use = {0};

	/* Their copyright notice is no restriction. */
	for (size_t i = 0; gate != NULL && is(field, "rights") && i < COUNT(owners); i++)
		if (catalog_value_get(gate->listing, owners[i]) != NULL)
			catalog_map_put(
				error, part, owners[i],
				catalog_value_clone(catalog_value_get(gate->listing, owners[i])));
	node_fields_put(error, part, field, side);
	if (*error == 0 && (!node_derived_is_public_file(part) ||
			    catalog_terms_is_marked(catalog_value_get(part, "extra"))))
		use.answer = CATALOG_USE_NO;
	else if (*error == 0)
		catalog_use_judge(part, gate != NULL ? gate->memory : NULL,
				  &(struct catalog_odrl_question){0}, &use, &licences);
	catalog_value_free(part);
	assert((use.terms & ~ANY_CONDITION) == 0);
	/* Only the bans in rights count here, so that an unchanged source keeps a listing's edits.
	 */
	if (use.answer == CATALOG_USE_YES)
		return is(field, "rights") ? use.terms & ~(unsigned)DUTIES : use.terms;
	if (use.answer == CATALOG_USE_NO)
		return DENIES_ALL;
	return use.answer == CATALOG_USE_ASK ? DENIES_UNCLEAR : DENIES_UNSAID;
}

/* Whether unrecognised text would replace a recognised ban, and so turn "no" into "ask". */
static bool obscures(int *error, const struct node_gate *gate, const struct node_field *field)
{
	const char *text = catalog_value_text(field->value[RECORD]);
	struct catalog_licence licence;
	unsigned old;

	if (is(field, "accessRights"))
		return catalog_access_read(text) == 'u' &&
		       catalog_access_strictness(catalog_value_text(field->value[LISTING])) >
			       catalog_access_strictness(text);
	if (is(field, "policy") || denials(error, gate, field, RECORD) != DENIES_UNCLEAR ||
	    (text != NULL && catalog_licence_recall(NULL, text, strlen(text), &licence) == 0))
		return false;
	old = denials(error, gate, field, LISTING);
	return old != DENIES_UNCLEAR && old != DENIES_UNSAID && (old & ~(unsigned)DUTIES) != 0;
}

bool node_gate_is_stricter(int *error, const struct node_field *field)
{
	if (!is_term(field) || field->value[RECORD] == NULL ||
	    field->hash[RECORD] == field->hash[LISTING] || obscures(error, NULL, field))
		return false;
	if (is(field, "accessRights"))
		return catalog_access_strictness(catalog_value_text(field->value[RECORD])) >
		       catalog_access_strictness(catalog_value_text(field->value[LISTING]));
	/* Policies that permit only some uses have no order, so the source's counts as stricter. */
	if (is(field, "policy"))
		return denials(error, NULL, field, RECORD) != 0;
	return (denials(error, NULL, field, RECORD) & ~denials(error, NULL, field, LISTING)) != 0;
}

/* The denials that are restrictions: neither duties nor the mere lack of a licence.  An access
 * level of rank n has the lowest n bits, so that a stricter level contains a looser one. */
static unsigned restrictions(int *error, const struct node_gate *gate,
			     const struct node_field *field, enum node_fields_side side)
{
	unsigned bits;

	if (field->value[side] == NULL)
		return 0;
	if (is(field, "accessRights"))
		return (1u << catalog_access_strictness(catalog_value_text(field->value[side]))) -
		       1;
	bits = denials(error, gate, field, side);
	return (bits == DENIES_UNSAID ? 0 : bits & ~(unsigned)DUTIES) |
	       (is(field, "policy") ? HAS_POLICY : 0);
}

/* Whether a statement of terms prohibits a purpose or a country that another does not. */
static bool bans_more(const struct catalog_value *one, const struct catalog_value *other)
{
	const char *purpose;

	for (size_t i = 0; (purpose = catalog_terms_purpose(i)) != NULL; i++)
		if (catalog_terms_check(one, purpose, NULL) >
		    catalog_terms_check(other, purpose, NULL))
			return true;
	for (int i = 0; catalog_value_get(one, "countries") != NULL && i < 26 * 26; i++) {
		const char code[] = {(char)('A' + i / 26), (char)('A' + i % 26), '\0'};

		if (catalog_terms_check(one, NULL, code) > catalog_terms_check(other, NULL, code))
			return true;
	}
	return false;
}

enum node_gate_direction node_gate_compare(const struct catalog_value *old,
					   const struct catalog_value *now)
{
	struct catalog_value *before = catalog_terms_statement(old),
			     *after = catalog_terms_statement(now);
	bool adds = bans_more(after, before), lifts = bans_more(before, after);
	int error = before != NULL && after != NULL ? 0 : -ENOMEM;
	struct node_field field;

	catalog_value_free(before);
	catalog_value_free(after);
	for (size_t i = 0; node_gate_term(old, i, &field); i++) {
		unsigned had = restrictions(&error, NULL, &field, LISTING), has;

		field.value[RECORD] = value_in(now, &field);
		has = restrictions(&error, NULL, &field, RECORD);
		if (is(&field, "accessRights") && has > had)
			return NODE_GATE_STRICTER;
		adds |= (has & ~had) != 0;
		lifts |= (had & ~has) != 0;
	}
	return lifts || error != 0 ? NODE_GATE_LOOSER : adds ? NODE_GATE_STRICTER : NODE_GATE_SAME;
}

/* Compare two policies rule by rule.  Returns whether a ban has gone without a statement.  A custom
 * policy is one statement as a whole. */
static bool drops_ban(int *error, const struct node_gate_parts *parts,
		      const struct node_field *field, bool *loosens)
{
	struct catalog_value *sides[2];
	const char *purpose;
	bool drops;

	for (int side = RECORD; side <= LISTING; side++) {
		struct catalog_value *part = catalog_map_check(
			error, catalog_map_of("policy", catalog_value_clone(field->value[side])));
		const struct catalog_value *extra =
			catalog_value_get(side == RECORD ? parts->record : parts->listing, "extra");

		if (extra != NULL) /* the rule about a fee is recognised by the fee */
			catalog_map_put(error, part, "extra", catalog_value_clone(extra));
		sides[side] = catalog_map_check(error, catalog_terms_statement(part));
		catalog_value_free(part);
	}
	*loosens |= bans_more(sides[LISTING], sides[RECORD]);
	drops = catalog_value_get(sides[LISTING], "countries") != NULL &&
		catalog_value_get(sides[RECORD], "countries") == NULL;
	for (size_t i = 0; (purpose = catalog_terms_purpose(i)) != NULL; i++)
		drops |= catalog_terms_check(sides[LISTING], purpose, NULL) != 0 &&
			 catalog_value_get(catalog_value_get(sides[RECORD], "purposes"), purpose) ==
				 NULL;
	drops &= !catalog_value_get_bool(sides[RECORD], "custom");
	catalog_value_free(sides[RECORD]);
	catalog_value_free(sides[LISTING]);
	return drops;
}

bool node_gate_add_bans(int *error, struct catalog_value *listing,
			const struct catalog_value *record)
{
	struct catalog_value *own = catalog_map_check(error, catalog_terms_read(listing));
	struct catalog_value *given = catalog_map_check(error, catalog_terms_read(record));
	const char *purpose;
	bool adds = false;

	for (size_t i = 0; *error == 0 && (purpose = catalog_terms_purpose(i)) != NULL; i++) {
		struct catalog_value *rules;

		if (catalog_terms_check(given, purpose, NULL) <=
		    catalog_terms_check(own, purpose, NULL))
			continue;
		rules = catalog_value_take(own, "purposes");
		rules = rules != NULL ? rules : catalog_map_new();
		catalog_map_text(&rules, purpose, "prohibited");
		catalog_map_put(error, own, "purposes", rules);
		adds = true;
	}
	if (adds && *error == 0) {
		catalog_value_free(catalog_value_take(own, "access")); /* it stays as it is */
		*error = catalog_terms_write(listing, own);
	}
	catalog_value_free(own);
	catalog_value_free(given);
	return adds;
}

/* Whether a value is missing, empty or a placeholder such as "not specified". */
static bool is_blank(const struct node_gate *gate, const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	struct catalog_licence licence;

	if (text != NULL)
		return catalog_placeholder_is(text, strlen(text)) ||
		       catalog_licence_recall(gate->memory, text, strlen(text), &licence) ==
			       -ENODATA;
	for (size_t i = 0; i < catalog_value_count(value); i++)
		if (!is_blank(gate, catalog_value_at(value, i, NULL)))
			return false;
	return catalog_value_type(value) != CATALOG_VALUE_BOOL &&
	       catalog_value_type(value) != CATALOG_VALUE_INT;
}

/* Whether a reader computes a field from the portal's access flags.  A file has no access level, so
 * it gets one of two phrases as its rights. */
static bool is_from_flags(const struct node_field *field)
{
	static const char embargo[] = "Embargoed until ";
	const struct catalog_value *texts = field->value[LISTING];
	const char *text = catalog_value_count(texts) == 1
				   ? catalog_value_text(catalog_value_first(texts))
				   : NULL;

	if (!is(field, "rights") || (field->path & NODE_FIELDS_IN_FILE) == 0 || text == NULL)
		return !is_mark(field) && !catalog_one_of_words(field->key, NODE_GATE_TERMS);
	return strcmp(text, "Restricted access") == 0 ||
	       (strncmp(text, embargo, strlen(embargo)) == 0 &&
		strchr(text + strlen(embargo), ' ') == NULL);
}

struct node_gate_verdict node_gate_judge(int *error, const struct node_gate *gate,
					 const struct node_gate_parts *parts,
					 const struct node_field *field)
{
	struct node_gate_verdict verdict = {0};
	struct node_field whole = *field;
	unsigned old, now;
	bool is_rights = is(field, "rights") && (field->path & NODE_FIELDS_IN_FILE) == 0;
	bool is_obscured, lacks_part = is_rights && gate->wording.is_lost;

	if (field->subkey != NULL && !is(field, "extra")) { /* all languages count together */
		whole.subkey = NULL;
		whole.value[RECORD] = value_in(parts->record, &whole);
		whole.value[LISTING] = value_in(parts->listing, &whole);
	}
	if (node_erased_is_in(error, gate->erased, whole.key, whole.value[RECORD]) ||
	    (gate->erased != NULL && whole.value[RECORD] != NULL &&
	     node_phrase_is_in(error, &gate->erased->phrases, whole.key, whole.subkey, NULL)))
		verdict.reason = NODE_REASON_ERASED;
	else if (is_rights && gate->wording.is_unconfirmed)
		verdict.reason = NODE_REASON_WORDING;
	if (!is_term(&whole) || (old = restrictions(error, gate, &whole, LISTING)) == 0)
		return verdict;
	now = restrictions(error, gate, &whole, RECORD);
	is_obscured = obscures(error, gate, &whole);
	verdict.loosens = (old & ~now) != 0 || is_obscured || lacks_part;
	if (is(field, "policy") && whole.value[RECORD] != NULL)
		lacks_part = drops_ban(error, parts, &whole, &verdict.loosens);
	if (verdict.reason != NODE_REASON_NONE || gate->care == NODE_REPORTS)
		return verdict;
	if (lacks_part || is_blank(gate, value_in(parts->raw, &whole))) {
		if (catalog_value_get_bool(catalog_value_get(gate->changes, "stated"),
					   name_of(&whole)) ||
		    (is(field, "accessRights") && now > old))
			return verdict;
		if (gate->statement <
		    (is_from_flags(&whole) ? NODE_STATES_OPEN : NODE_STATES_ABSENCE))
			verdict.reason = NODE_REASON_ABSENT;
	} else if (is_obscured && gate->statement != NODE_STATES_ALL) {
		verdict.reason = NODE_REASON_ABSENT;
	}
	if (verdict.reason == NODE_REASON_NONE && verdict.loosens &&
	    gate->care == NODE_ASKS_IF_LOOSER)
		verdict.reason = NODE_REASON_LOOSENED;
	return verdict;
}

bool node_gate_loosens(int *error, const struct node_gate *gate,
		       const struct node_gate_parts *parts, const struct node_field *field)
{
	return is_term(field) && node_gate_judge(error, gate, parts, field).loosens;
}

bool node_gate_grants(int *error, const struct node_field *field)
{
	const char *text = catalog_value_text(field->value[RECORD]);
	struct catalog_licence licence;

	if (text != NULL && is(field, "rights"))
		return catalog_licence_read(text, strlen(text), &licence) == 0 &&
		       catalog_licence_is_open(licence.terms);
	if (text == NULL || !is(field, "license"))
		return false;
	if (field->value[LISTING] == NULL)
		return denials(error, NULL, field, RECORD) != DENIES_ALL;
	return !node_gate_is_stricter(error, field) ||
	       (restrictions(error, NULL, field, LISTING) &
		~restrictions(error, NULL, field, RECORD)) != 0;
}

/* --- new values ------------------------------------------------------------------------------- */

/* Whether a key, at any depth, is ignored.  Terms count if they are free text. */
static bool is_routine(const char *key, const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (key == NULL || catalog_one_of_words(key, "rights " CATALOG_TERMS_FEE))
		return false;
	if (text != NULL && strcmp(key, "accessRights") == 0)
		return !catalog_access_has_wording(text);
	if (text != NULL && strcmp(key, "license") == 0)
		return catalog_url_check(text) == 0;
	for (size_t i = 0; i < COUNT(terms); i++)
		if (strcmp(key, terms[i].subkey != NULL ? terms[i].subkey : terms[i].key) == 0)
			return true;
	return catalog_one_of_words(key,
				    "modified byteSize checksum original " CATALOG_SCANNED_KEY);
}

/* The search starts at the item's own position, where it usually ends. */
static bool is_new_item(const struct catalog_value *old, const struct catalog_value *item,
			size_t position)
{
	size_t count = catalog_value_count(old);

	for (size_t i = 0; i < count; i++)
		if (!node_gate_reveals(catalog_value_at(old, (position + i) % count, NULL), item))
			return false;
	return true;
}

bool node_gate_reveals(const struct catalog_value *old, const struct catalog_value *now)
{
	bool is_map = catalog_value_type(now) == CATALOG_VALUE_MAP;

	if (!is_map && catalog_value_type(now) != CATALOG_VALUE_LIST)
		return now != NULL && !catalog_values_match(old, now);
	for (size_t i = 0; i < catalog_value_count(now); i++) {
		const char *key;
		const struct catalog_value *child = catalog_value_at(now, i, &key);

		if (is_map ? !is_routine(key, child) &&
				     node_gate_reveals(catalog_value_get(old, key), child)
			   : is_new_item(old, child, i))
			return true;
	}
	return false;
}

bool node_gate_reveals_field(const struct node_field *field)
{
	return !is_routine(field->key, field->value[RECORD]) &&
	       !is_routine(field->subkey, field->value[RECORD]) &&
	       node_gate_reveals(field->value[LISTING], field->value[RECORD]);
}

/* --- changed settings ------------------------------------------------------------------------- */

static const struct catalog_value *columns_of(const struct catalog_value *settings)
{
	return catalog_value_get(catalog_value_get(settings, "layout"), "columns");
}

struct catalog_value *node_gate_choices(const struct catalog_value *settings)
{
	struct catalog_value *choices = catalog_map_new();
	struct node_field field;

	if (columns_of(settings) != NULL)
		catalog_map_value(&choices, "columns", catalog_value_clone(columns_of(settings)));
	for (size_t i = 0; node_gate_term(catalog_value_get(settings, "defaults"), i, &field); i++)
		if ((field.subkey == NULL || is_mark(&field)) && field.value[LISTING] != NULL)
			catalog_map_value(&choices, name_of(&field),
					  catalog_value_clone(field.value[LISTING]));
	return choices;
}

/* Whether a new heading has taken over a target.  That says nothing about its empty cells. */
static bool is_renamed(const struct catalog_value *old, const struct catalog_value *now,
		       const struct catalog_value *target)
{
	for (size_t i = 0; i < catalog_value_count(now); i++) {
		const char *heading;

		if (catalog_values_match(catalog_value_at(now, i, &heading), target) &&
		    catalog_value_get(old, heading) == NULL)
			return true;
	}
	return false;
}

struct catalog_value *node_gate_changes(const struct catalog_value *choices,
					const struct catalog_value *settings)
{
	const struct catalog_value *old = catalog_value_get(choices, "columns"),
				   *now = columns_of(settings);
	struct catalog_value *stated = catalog_map_new(), *omitted = catalog_map_new(), *changes;
	struct node_field field;

	for (size_t i = 0; node_gate_term(catalog_value_get(settings, "defaults"), i, &field); i++)
		if ((field.subkey == NULL || is_mark(&field)) &&
		    !catalog_values_match(field.value[LISTING],
					  catalog_value_get(choices, name_of(&field))))
			catalog_map_bool(&stated, name_of(&field), true);
	for (size_t i = 0; i < catalog_value_count(old); i++) {
		const char *heading;
		const struct catalog_value *target = catalog_value_at(old, i, &heading);
		const char *before = catalog_value_get_text(old, heading),
			   *after = catalog_value_get_text(now, heading);
		size_t len = strcspn(before, ".@");
		char property[32];

		if (after[0] == '\0' ||
		    (strcspn(after, ".@") == len && memcmp(before, after, len) == 0))
			continue;
		(void)snprintf(property, sizeof property, "%.*s", (int)len, before);
		if (strcmp(property, "extra") != 0 && !is_renamed(old, now, target))
			catalog_map_named(&stated, property, catalog_value_new_bool(true));
		if (catalog_one_of_words(after, "omit none"))
			catalog_map_named(&omitted, property, catalog_value_new_bool(true));
	}
	changes = catalog_map_of("stated", stated);
	catalog_map_value(&changes, "omitted", omitted);
	return changes;
}

bool node_gate_resets(const struct node_gate *gate, const struct node_field *field)
{
	const char *property =
		(field->path & NODE_FIELDS_IN_FILE) != 0 ? "distribution" : field->key;

	return gate != NULL && property != NULL &&
	       field->hash[RECORD] != field->hash[NODE_FIELDS_BASE] &&
	       (!is(field, "extra") || field->value[RECORD] == NULL ||
		(field->subkey != NULL && strcmp(field->subkey, CATALOG_COLUMNS_KEY) == 0)) &&
	       (catalog_value_get_bool(catalog_value_get(gate->changes, "omitted"), property) ||
		catalog_value_get_bool(catalog_value_get(gate->missed, "omitted"), property));
}
