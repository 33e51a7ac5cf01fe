#include "catalog/reader/xml/iso_party.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/person.h"
#include "catalog/format/build/tree.h"

static const struct {
	const char *role;
	const char *key;   /* the property; all other roles are contacts */
	unsigned nearness; /* to a publisher; 0: not at all */
} roles[] = {
	{"publisher", "publisher", 9},
	{"author", "creator", 0},
	{"coAuthor", "creator", 0},
	{"originator", "creator", 0},
	{"principalInvestigator", "creator", 0},
	{"owner", "contact", 5},
	{"custodian", "contact", 4},
	{"distributor", "contact", 3},
	{"resourceProvider", "contact", 2},
	{"pointOfContact", "contact", 1},
};

static const struct catalog_reader_tree_move moves[] = {
	{"role", "role"},
	{"individualName", "individualName"},
	{"party/individual/name", "individualName"},
	{"organisationName", "organisationName"},
	{"party/name", "organisationName"},
	{"contactInfo/address/electronicMailAddress", "email"},
	{"party/individual/contactInfo/address/electronicMailAddress", "email"},
	{"party/contactInfo/address/electronicMailAddress", "email"},
	{"contactInfo/phone/voice", "phone"},
	{"party/contactInfo/phone/number", "phone"},
	{"party/individual/contactInfo/phone/number", "phone"},
	{"contactInfo/onlineResource/linkage", "url"},
	{"party/contactInfo/onlineResource/linkage", "url"},
	{"party/individual/partyIdentifier/code", "id"},
	{"party/partyIdentifier/code", "id"},
};

/* The organisation that may stand for a publisher. */
struct candidate {
	struct catalog_value *name;
	unsigned nearness;
};

/* Name a node by one of its names, first before second; the other one is kept. */
static void choose_name(struct catalog_reader_build *build, struct catalog_value *node,
			const char *first, const char *second, bool is_line)
{
	struct catalog_value *name = catalog_value_take(node, first);
	struct catalog_value *other = catalog_value_take(node, second);

	if (name == NULL) {
		name = other;
		other = NULL;
	}
	catalog_reader_tree_keep(build, node, second, other);
	catalog_value_free(other);
	/* Of a name in several languages, a line has the main one. */
	if (is_line && catalog_reader_build_count(name) > 1) {
		struct catalog_value *all = name;

		name = catalog_value_clone(catalog_reader_build_at(all, 0));
		catalog_value_free(all);
	}
	catalog_reader_tree_set(build, node, "name", name);
}

/* Mark a node that will be named by its individualName.  A publisher is named by its organisation,
 * and some records repeat the organisation as the individual. */
static void mark_person(struct catalog_reader_build *build, struct catalog_value *node,
			bool is_publisher)
{
	const struct catalog_value *person = catalog_value_get(node, "individualName");
	const struct catalog_value *body = catalog_value_get(node, "organisationName");
	struct catalog_value *mark;

	if (person == NULL || (body != NULL && (is_publisher || catalog_value_equal(person, body))))
		return;
	mark = catalog_map_check(&build->error,
				 catalog_value_new_string(CATALOG_READER_PERSON_VALUE));
	catalog_reader_tree_keep(build, node, CATALOG_READER_PERSON_KEY, mark);
	catalog_value_free(mark);
}

static void remember(struct catalog_reader_build *build, const struct catalog_value *node,
		     unsigned nearness, struct candidate *candidate)
{
	const struct catalog_value *name = catalog_value_get(node, "organisationName");

	if (name == NULL || nearness <= candidate->nearness)
		return;
	catalog_value_free(candidate->name);
	candidate->name = catalog_value_clone(name);
	candidate->nearness = nearness;
	if (candidate->name == NULL)
		build->error = -ENOMEM;
}

/* Whether a party is only a link, as NOAA cites web pages. */
static bool is_link(const struct catalog_value *node, const struct catalog_value *party)
{
	return catalog_value_count(node) == 1 && catalog_value_get(node, "url") != NULL &&
	       catalog_value_get(party, "positionName") == NULL;
}

/* Put such a party as a page.  Its name and description are kept with its URL. */
static void put_page(struct catalog_reader_build *build, const struct catalog_value *url,
		     struct catalog_value *party)
{
	const struct catalog_reader_build_target page = {build->listing, "", "page", "onLine"};
	struct catalog_value *link =
		catalog_reader_tree_take(build, party, "contactInfo/onlineResource");

	catalog_reader_field_urls(build, &page, url);
	if (catalog_value_type(link) == CATALOG_VALUE_MAP)
		catalog_reader_tree_set(build, link, "linkage", catalog_value_clone(url));
	catalog_reader_tree_keep(build, build->listing, "onLine", link);
	catalog_reader_tree_keep(build, build->listing, "citedResponsibleParty", party);
	catalog_value_free(link);
}

/* Put one party, which is taken. */
static void put_party(struct catalog_reader_build *build, struct catalog_value *party,
		      struct candidate *candidate)
{
	struct catalog_value *node = catalog_reader_tree_node(build, moves, COUNT(moves), party);
	struct catalog_value *role = catalog_value_take(node, "role");
	const char *text = catalog_value_text(role);
	struct catalog_reader_build_target target = {build->listing, "", "contact", "contact"};
	unsigned nearness = 0;

	for (size_t i = 0; text != NULL && i < COUNT(roles); i++)
		if (strcmp(text, roles[i].role) == 0) {
			target.key = target.from = roles[i].key;
			nearness = roles[i].nearness;
		}
	if (strcmp(target.key, "publisher") == 0 &&
	    catalog_value_get(build->listing, "publisher") != NULL)
		target.key = target.from = "contact"; /* a listing has one */
	remember(build, node, nearness, candidate);
	if (is_link(node, party)) {
		put_page(build, catalog_value_get(node, "url"), party);
	} else if (catalog_value_count(node) > 0 && build->error == 0) {
		bool is_contact = strcmp(target.key, "contact") == 0;
		bool is_publisher = strcmp(target.key, "publisher") == 0;

		if (!is_contact)
			mark_person(build, node, is_publisher);
		if (is_publisher)
			choose_name(build, node, "organisationName", "individualName", false);
		else
			choose_name(build, node, "individualName", "organisationName", is_contact);
		if (is_contact && text != NULL && strcmp(text, "pointOfContact") != 0)
			catalog_reader_tree_keep(build, node, "role", role);
		catalog_reader_tree_keep_all(build, node, party);
		if (is_contact)
			catalog_reader_part_contacts(build, &target, node);
		else if (strcmp(target.key, "creator") == 0)
			catalog_reader_part_agents(build, &target, node);
		else
			catalog_reader_part_agent(build, &target, node);
	}
	catalog_value_free(role);
	catalog_value_free(node);
	catalog_value_free(party);
}

/* Put all parties at a path. */
static void put_all(struct catalog_reader_build *build, struct catalog_value *record,
		    const char *path, struct candidate *candidate)
{
	struct catalog_value *parties = catalog_reader_tree_take(build, record, path);

	for (size_t i = 0; i < catalog_reader_build_count(parties) && build->error == 0; i++) {
		struct catalog_value *party =
			catalog_value_clone(catalog_reader_build_at(parties, i));

		if (catalog_map_check(&build->error, party) != NULL)
			put_party(build, party, candidate);
	}
	catalog_value_free(parties);
}

/* Take the first organisation that maintains the record as the candidate. */
static void remember_maintainer(struct catalog_reader_build *build,
				const struct catalog_value *contacts, struct candidate *candidate)
{
	for (size_t i = 0; i < catalog_reader_build_count(contacts) && build->error == 0; i++) {
		struct catalog_value *party =
			catalog_value_clone(catalog_reader_build_at(contacts, i));
		struct catalog_value *node = NULL;

		if (catalog_map_check(&build->error, party) != NULL)
			node = catalog_reader_tree_node(build, moves, COUNT(moves), party);
		remember(build, node, 1, candidate);
		catalog_value_free(node);
		catalog_value_free(party);
	}
}

void catalog_reader_iso_party_put(struct catalog_reader_build *build, struct catalog_value *record)
{
	const struct catalog_reader_build_target publisher = {build->listing, "", "publisher",
							      "publisher"};
	struct candidate candidate = {0};
	struct catalog_value *node;

	put_all(build, record, "identificationInfo/citation/citedResponsibleParty", &candidate);
	put_all(build, record, "identificationInfo/pointOfContact", &candidate);
	put_all(build, record, "distributionInfo/distributor/distributorContact", &candidate);
	if (catalog_value_get(build->listing, "contact") == NULL)
		put_all(build, record, "contact", &candidate);
	else
		remember_maintainer(build, catalog_value_get(record, "contact"), &candidate);
	if (candidate.name != NULL && build->error == 0 &&
	    catalog_value_get(build->listing, "publisher") == NULL) {
		node = catalog_value_new_map();
		if (catalog_map_check(&build->error, node) != NULL)
			catalog_reader_tree_set(build, node, "name", candidate.name);
		candidate.name = node == NULL ? candidate.name : NULL;
		if (build->error == 0)
			catalog_reader_part_agent(build, &publisher, node);
		catalog_value_free(node);
	}
	catalog_value_free(candidate.name);
}
