/* The property table and the rows below map the properties of DCAT; the fields and parts are those of all
 * readers.  Before them, nodes that a property has where the listing has plain text are made plain:
 * the labels of a dct:ProvenanceStatement, the IRI of a licence.  What such a node says beyond that
 * is kept under "extra", so that nothing is lost.
 *
 * Names are those of catalog/base/iri.h while a listing is made; at the end those under "extra",
 * "original" and "policy" become IRIs.
 */
#include "catalog/format/dcat.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/iri.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/format/build/own.h"
#include "catalog/format/build/part.h"
#include "catalog/format/dcat_forms.h"
#include "catalog/format/plain.h"

#define CROISSANT       "http://mlcommons.org/croissant/"
#define CROISSANT_DRAFT "http://mlcommons.org/schema/" /* until version 0.8 */

static void check(struct catalog_reader_build *build, int r)
{
	if (r == -ENOMEM)
		build->error = r;
}

/* --- fields of our own -------------------------------------------------------------- */

/* The name at the end of the IRI that IANA's list of media types has for it, by either scheme; NULL
 * if it is none of them. */
static const char *after_media_types(const char *iri)
{
	static const char *const lists[] = {"http://www.iana.org/assignments/media-types/",
					    "https://www.iana.org/assignments/media-types/"};

	for (size_t i = 0; i < COUNT(lists); i++)
		if (strncmp(iri, lists[i], strlen(lists[i])) == 0)
			return iri + strlen(lists[i]);
	return NULL;
}

/* "text/csv", whether it is written so or as IANA's IRI. */
static void media_type(struct catalog_reader_build *build,
		       const struct catalog_reader_build_target *target,
		       const struct catalog_value *value)
{
	const char *text = catalog_value_text(
		catalog_reader_build_count(value) == 1 ? catalog_reader_build_at(value, 0) : NULL);
	const char *last = text != NULL ? after_media_types(text) : NULL;
	struct catalog_value *name = last != NULL ? catalog_value_new_string(last) : NULL;

	if (last != NULL && name == NULL)
		build->error = -ENOMEM;
	catalog_reader_field_line(build, target, name != NULL ? name : value);
	catalog_value_free(name);
}

/* The name of SPDX's algorithm: "sha256". */
static void checksum(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	static const char prefix[] = "http://spdx.org/rdf/terms#checksumAlgorithm_";
	struct catalog_value *copy = catalog_value_clone(value);
	const char *iri = catalog_value_text(
		catalog_value_get(catalog_value_get(copy, "spdx:algorithm"), "@id"));

	if (copy == NULL)
		build->error = -ENOMEM;
	else if (iri != NULL && strncmp(iri, prefix, sizeof prefix - 1) == 0)
		check(build, catalog_value_set(copy, "spdx:algorithm",
					       catalog_value_new_string(iri + sizeof prefix - 1)));
	if (copy != NULL && build->error == 0)
		catalog_reader_part_checksum(build, target, copy);
	catalog_value_free(copy);
}

/* The digits of a file, under the name of their algorithm: schema:sha256.  Croissant wants some of
 * each file, so that what has none may say anything. */
static void digest(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	char room[32];
	const char *text = catalog_reader_build_text(value, room);
	struct catalog_value *node = catalog_value_new_map();

	if (text == NULL || text[strspn(text, "0123456789abcdefABCDEF")] != '\0')
		catalog_reader_build_keep(build, target, value);
	else if (node == NULL ||
		 catalog_value_set(node, "algorithm",
				   catalog_value_new_string(strstr(target->from, "sha256") != NULL
								    ? "sha256"
								    : "md5")) != 0 ||
		 catalog_value_set(node, "value", catalog_value_new_string(text)) != 0)
		build->error = -ENOMEM;
	else
		catalog_reader_part_checksum(build, target, node);
	catalog_value_free(node);
}

/* --- rows --------------------------------------------------------------------------- */

static void distributions(struct catalog_reader_build *build,
			  const struct catalog_reader_build_target *target,
			  const struct catalog_value *value);

static const catalog_reader_build_field fields[CATALOG_PROPERTY_TYPES] = {
	[CATALOG_PROPERTY_DISTRIBUTION] = distributions,
	[CATALOG_PROPERTY_CHECKSUM] = checksum,
	[CATALOG_PROPERTY_MEDIA_TYPE] = media_type,
};

static const struct catalog_reader_build_row distribution_rows[] = {
	{"schema:sha256", "checksum", digest},
	{CROISSANT "md5", "checksum", digest},
	{"@type", "extra", catalog_reader_field_type},
};
static const struct catalog_reader_build_schema distribution_schema = {
	CATALOG_PROPERTY_DISTRIBUTION, CATALOG_PROPERTY_DCAT, fields, distribution_rows,
	COUNT(distribution_rows),
};

/* Distributions, made plain first. */
static void distributions(struct catalog_reader_build *build,
			  const struct catalog_reader_build_target *target,
			  const struct catalog_value *value)
{
	struct catalog_value *list = catalog_value_new_list();

	check(build, list == NULL ? -ENOMEM : catalog_reader_build_gather(list, value));
	for (size_t i = 0; i < catalog_value_count(list) && build->error == 0; i++) {
		/* The list is ours. */
		struct catalog_value *one =
			(struct catalog_value *)(uintptr_t)catalog_value_at(list, i, NULL);

		if (catalog_value_type(one) == CATALOG_VALUE_MAP)
			check(build, catalog_reader_plain_make(one));
	}
	if (build->error == 0)
		catalog_reader_part_each_class(build, target, list, &distribution_schema);
	catalog_value_free(list);
}

/* schema.org has two words for who made it; many pages say both. */
static void authors(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	if (catalog_value_get(target->into, target->key) == NULL)
		catalog_reader_part_agents(build, target, value);
	else
		catalog_reader_build_keep(build, target, value);
}

/* The files of an RO-Crate, whose names are their addresses if they lie on the web; other parts are
 * works of their own. */
static void parts(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *types = catalog_value_get(one, "@type");
		const char *id = catalog_value_text(catalog_value_get(one, "@id"));
		struct catalog_value *file;
		bool is_file = false;

		for (size_t k = 0; k < catalog_reader_build_count(types); k++) {
			const char *type = catalog_value_text(catalog_reader_build_at(types, k));

			is_file = is_file || (type != NULL && (strcmp(type, "schema:File") == 0 ||
							       strcmp(type, "schema:MediaObject") == 0));
		}
		if (!is_file) {
			catalog_reader_build_keep(build, target, one);
			continue;
		}
		file = catalog_value_clone(one);
		check(build, file == NULL ? -ENOMEM : 0);
		catalog_value_free(catalog_value_take(file, "@type")); /* the place says it */
		if (build->error == 0 && id != NULL && strstr(id, "://") != NULL &&
		    catalog_value_get(file, "schema:contentUrl") == NULL)
			check(build, catalog_value_set(file, "schema:contentUrl",
						       catalog_value_new_string(id)));
		if (build->error == 0)
			distributions(build, target, file);
		catalog_value_free(file);
	}
}

static const struct catalog_reader_build_row dataset_rows[] = {
	{"schema:author", "creator", authors},
	{"schema:dateModified", "modified", catalog_reader_field_date},
	{"schema:hasPart", "distribution", parts},
	{CROISSANT "recordSet", "distribution", distributions},
	{CROISSANT_DRAFT "recordSet", "distribution", distributions},
	{"@type", "extra", catalog_reader_field_type},
};
static const struct catalog_reader_build_schema dataset_schema = {
	CATALOG_PROPERTY_DATASET, CATALOG_PROPERTY_DCAT, fields, dataset_rows,
	COUNT(dataset_rows),
};

/* --- names to IRIs ------------------------------------------------------------------ */

/* Keys that begin with "=" without it; such a one goes before its plain form. */
static int without_marks(const struct catalog_value *map, struct catalog_value **ret_map)
{
	struct catalog_value *made = catalog_value_new_map();
	const char *key;
	int r = made == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(map) && r == 0; i++) {
		const struct catalog_value *child = catalog_value_at(map, i, &key);

		if (key[0] == '=')
			r = catalog_value_set(made, key + 1, catalog_value_clone(child));
		else if (catalog_value_get(made, key) == NULL)
			r = catalog_value_set(made, key, catalog_value_clone(child));
	}
	if (r < 0) {
		catalog_value_free(made);
		return r;
	}
	*ret_map = made;
	return 0;
}

static int finish_tree(const struct catalog_value *value, struct catalog_value **ret_value);

/* A member of a listing or a part of it: names become IRIs in those that hold nodes. */
static int finish_member(const char *key, const struct catalog_value *value,
			 struct catalog_value **ret_value)
{
	struct catalog_value *unmarked = NULL;
	int r;

	if (strcmp(key, "policy") == 0)
		return catalog_iri_expand_tree(value, ret_value);
	if (strcmp(key, "extra") != 0)
		return finish_tree(value, ret_value);
	r = without_marks(value, &unmarked);
	if (r == 0)
		r = catalog_iri_expand_tree(unmarked, ret_value);
	catalog_value_free(unmarked);
	return r;
}

static int finish_tree(const struct catalog_value *value, struct catalog_value **ret_value)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	struct catalog_value *made, *child;
	const char *key;
	int r = 0;

	if (!is_map && catalog_value_type(value) != CATALOG_VALUE_LIST) {
		*ret_value = catalog_value_clone(value);
		return *ret_value == NULL ? -ENOMEM : 0;
	}
	made = is_map ? catalog_value_new_map() : catalog_value_new_list();
	if (made == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(value) && r == 0; i++) {
		const struct catalog_value *old = catalog_value_at(value, i, &key);

		child = NULL;
		r = is_map ? finish_member(key, old, &child) : finish_tree(old, &child);
		if (r == 0)
			r = is_map ? catalog_value_set(made, key, child)
				   : catalog_value_append(made, child);
	}
	if (r < 0) {
		catalog_value_free(made);
		return r;
	}
	*ret_value = made;
	return 0;
}

static int replace(struct catalog_value **value,
		   int (*make)(const struct catalog_value *, struct catalog_value **))
{
	struct catalog_value *made = NULL;
	int r = make(*value, &made);

	if (r < 0)
		return r;
	catalog_value_free(*value);
	*value = made;
	return 0;
}

/* --- listings ----------------------------------------------------------------------- */

static void first_identifier(const struct catalog_value *node,
			     char ret_identifier[CATALOG_READER_DCAT_ID_BYTES_MAX])
{
	static const char *const names[] = {"dct:identifier", "schema:identifier"};
	const char *iri = catalog_value_text(catalog_value_get(node, "@id"));
	char number[32];

	for (size_t i = 0; i < COUNT(names); i++) {
		const struct catalog_value *value = catalog_value_get(node, names[i]);

		for (size_t k = 0; k < catalog_reader_build_count(value); k++) {
			const char *text =
				catalog_reader_build_iri(catalog_reader_build_at(value, k), number);

			if (text == NULL || text[0] == '\0')
				continue;
			snprintf(ret_identifier, CATALOG_READER_DCAT_ID_BYTES_MAX, "%s", text);
			return;
		}
	}
	snprintf(ret_identifier, CATALOG_READER_DCAT_ID_BYTES_MAX, "%s", iri != NULL ? iri : "");
}

/* A dataset without dct:title may have its title elsewhere. */
static int find_title(struct catalog_value *node)
{
	static const char *const names[] = {"schema:name", "rdfs:label", "skos:prefLabel",
					    "foaf:name"};

	for (size_t i = 0; i < COUNT(names); i++) {
		if (catalog_value_get(node, "dct:title") != NULL)
			return 0;
		if (catalog_value_get(node, names[i]) != NULL) {
			struct catalog_value *title = catalog_value_take(node, names[i]);

			return catalog_value_set(node, "dct:title", title);
		}
	}
	return 0;
}

void catalog_reader_dcat_point_to(struct catalog_value *node)
{
	const char *key;

	for (size_t i = catalog_value_count(node); i > 0; i--) {
		(void)catalog_value_at(node, i - 1, &key);
		if (strcmp(key, "@id") != 0)
			catalog_value_free(catalog_value_take(node, key));
	}
}

/* Nodes that our export has named below the dataset's own name had none.  Of those with other names
 * it says the class, for others, and no more. */
static void take_names(struct catalog_value *value, const char *subject)
{
	const char *id = catalog_value_text(catalog_value_get(value, "@id"));
	size_t len = strlen(subject);

	if (id != NULL && strncmp(id, subject, len) == 0 && id[len] == '#')
		catalog_value_free(catalog_value_take(value, "@id"));
	else if (id != NULL)
		catalog_reader_dcat_point_to(value);
	for (size_t i = 0; i < catalog_value_count(value); i++)
		/* The tree is ours. */
		take_names((struct catalog_value *)(uintptr_t)catalog_value_at(value, i, NULL),
			   subject);
}

/* Remove the classes of agents that our export has made persons.  Its patch restores what the
 * listing has, and so applies equally in releases that ignore foaf:Person. */
static void take_person_classes(const struct catalog_value *agents)
{
	for (size_t i = 0; i < catalog_reader_build_count(agents); i++) {
		/* The tree is ours. */
		struct catalog_value *agent =
			(struct catalog_value *)(uintptr_t)catalog_reader_build_at(agents, i);
		const struct catalog_value *classes = catalog_value_get(agent, "@type");
		const char *last = catalog_value_count(classes) == 2
					   ? catalog_value_text(catalog_value_at(classes, 1, NULL))
					   : NULL;

		if (last != NULL && strcmp(last, "foaf:Person") == 0)
			catalog_value_free(catalog_value_take(agent, "@type"));
	}
}

/* The node of an export of ours, as the source had it. */
static int restore(struct catalog_value *node, const struct catalog_reader_own *own)
{
	struct catalog_value *id = catalog_value_take(node, "@id");

	if (catalog_value_text(id) != NULL)
		take_names(node, catalog_value_text(id));
	catalog_value_free(id);
	take_person_classes(catalog_value_get(node, "dct:creator"));
	take_person_classes(catalog_value_get(node, "dct:publisher"));
	return own->has_source
		       ? catalog_value_set(node, "@id", catalog_value_new_string(own->source))
		       : 0;
}

void catalog_reader_dcat_build(struct catalog_value *node, const char *language,
			       struct catalog_reader_build *build,
			       char ret_identifier[CATALOG_READER_DCAT_ID_BYTES_MAX])
{
	static const char *const languages[] = {"dct:language", "dc:language",
						"schema:inLanguage"};
	char tag[CATALOG_READER_LANGUAGE_BYTES];
	struct catalog_reader_own own;
	int r = 0;

	catalog_reader_own_take(node, &own);
	if (!own.is_ours)
		r = catalog_reader_dcat_forms_rewrite(node);
	snprintf(tag, sizeof tag, "%s", language);
	for (size_t i = 0; i < sizeof languages / sizeof *languages; i++)
		if (catalog_reader_build_language(catalog_value_get(node, languages[i]), tag) == 0)
			break;
	catalog_reader_build_init(build, own.language[0] != '\0' ? own.language : tag);
	check(build, r);
	first_identifier(node, ret_identifier);
	build->is_foreign = !own.is_ours;
	if (own.is_ours) {
		snprintf(ret_identifier, CATALOG_READER_DCAT_ID_BYTES_MAX, "%s", own.id);
		check(build, restore(node, &own));
	}
	check(build, find_title(node));
	check(build, catalog_reader_plain_make(node));
	if (build->error == 0)
		catalog_reader_build_class(build, &dataset_schema, node, build->listing, "");
	if (build->error == 0)
		check(build, replace(&build->listing, finish_tree));
	if (build->error == 0)
		check(build, replace(&build->original, catalog_iri_expand_tree));
	catalog_reader_own_apply(&own, build);
	catalog_reader_own_close(&own);
}
