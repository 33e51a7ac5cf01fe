/* A part is made of a node by a table, or of a text by what the text looks like.  It becomes an
 * element of the list even if everything in it was dropped, as long as something was: the paths
 * under "original" count the elements.
 */
#include "catalog/format/build/part.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/format/text/contact.h"
#include "catalog/format/build/part_kind.h"
#include "catalog/format/build/person.h"
#include "catalog/format/text/interval.h"
#include "catalog/base/url.h"

void catalog_reader_part_set_text(struct catalog_reader_build *build, struct catalog_value *part,
				  const char *path, const char *key, const char *text)
{
	const struct catalog_reader_build_target target = {part, path, key, key};

	catalog_reader_build_set(build, &target, catalog_value_new_string(text));
}

void catalog_reader_part_fill(struct catalog_reader_build *build, struct catalog_value *part,
			      const char *path, const char *key, catalog_reader_build_field field,
			      const struct catalog_value *value)
{
	const struct catalog_reader_build_target target = {part, path, key, key};

	field(build, &target, value);
}

static const struct catalog_reader_part_kind agent;

/* Record that the source describes a person, unless the fields kept in "extra" show it already. */
static void mark_person(struct catalog_reader_build *build, const struct catalog_value *source,
			struct catalog_value *part, const char *path)
{
	const struct catalog_reader_build_target target = {part, path, "extra",
							   CATALOG_READER_PERSON_KEY};
	struct catalog_reader_person person;
	struct catalog_value *mark;

	if (catalog_value_get(part, "name") == NULL ||
	    catalog_reader_person_read(catalog_value_get(part, "extra"), &person) ||
	    person.is_organisation ||
	    (!catalog_reader_person_read(source, &person) &&
	     !catalog_reader_person_read(catalog_value_get(source, "name"), &person)))
		return;
	mark = catalog_value_new_string(CATALOG_READER_PERSON_VALUE);
	if (mark == NULL)
		build->error = -ENOMEM;
	else
		catalog_reader_build_keep(build, &target, mark);
	catalog_value_free(mark);
}

/* One part, or NULL if value says nothing. */
static struct catalog_value *make_part(struct catalog_reader_build *build, const char *path,
				       const struct catalog_value *value,
				       const struct catalog_reader_part_kind *kind)
{
	struct catalog_value *part = catalog_value_new_map(), *person = NULL;
	const struct catalog_value *source = value;
	unsigned repairs = build->repairs;

	if (part == NULL)
		goto no_memory;
	/* {"@value": text} is a text of RDF, and no node. */
	if (catalog_value_type(value) == CATALOG_VALUE_MAP &&
	    (kind->of_text == NULL || catalog_value_get(value, "@value") == NULL)) {
		if (catalog_reader_person_join(value, &person) == -ENOMEM)
			goto no_memory;
		if (person != NULL)
			value = person;
		if (kind->schema != NULL)
			catalog_reader_build_class(build, kind->schema, value, part, path);
		else
			catalog_reader_build_object(build, kind->rows, kind->count, value, part,
						    path);
		if (kind == &agent)
			mark_person(build, source, part, path);
		catalog_value_free(person);
	} else if (catalog_value_type(value) != CATALOG_VALUE_NULL && kind->of_text != NULL) {
		kind->of_text(build, part, path, value);
	}
	if (kind->finish != NULL)
		kind->finish(build, part);
	if (catalog_value_count(part) > 0 || build->repairs > repairs)
		return part;
	catalog_value_free(part);
	return NULL;
no_memory:
	catalog_value_free(part);
	build->error = -ENOMEM;
	return NULL;
}

void catalog_reader_part_append(struct catalog_reader_build *build,
				const struct catalog_reader_build_target *target,
				const struct catalog_value *value,
				const struct catalog_reader_part_kind *kind)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		size_t at = catalog_value_count(catalog_value_get(target->into, target->key));
		char path[CATALOG_READER_BUILD_PATH_BYTES];
		struct catalog_value *part;

		snprintf(path, sizeof path, "%s/%s/%zu", target->path, target->key, at);
		part = make_part(build, path, catalog_reader_build_at(value, i), kind);
		if (part != NULL)
			catalog_reader_build_append(build, target, part);
	}
}

/* For a property that holds one part: the first; more are noted. */
static void set_part(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value, const struct catalog_reader_part_kind *kind)
{
	size_t count = catalog_reader_build_count(value);
	char path[CATALOG_READER_BUILD_PATH_BYTES];
	struct catalog_value *part = NULL;

	if (count == 0)
		return;
	if (catalog_value_get(target->into, target->key) != NULL) {
		catalog_reader_build_keep(build, target, value);
		return;
	}
	snprintf(path, sizeof path, "%s/%s", target->path, target->key);
	for (size_t i = 0; i < count && part == NULL; i++)
		part = make_part(build, path, catalog_reader_build_at(value, i), kind);
	if (part != NULL)
		catalog_reader_build_set(build, target, part);
	if (count > 1)
		catalog_reader_build_repaired(build, target, value);
}

static void append_nodes(struct catalog_reader_build *build,
			 const struct catalog_reader_build_target *target,
			 const struct catalog_value *value,
			 const struct catalog_reader_part_kind *kind)
{
	catalog_reader_part_append(build, target, value, kind);
	/* What is no node has no place among parts. */
	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		enum catalog_value_type type =
			catalog_value_type(catalog_reader_build_at(value, i));

		if (type != CATALOG_VALUE_MAP && type != CATALOG_VALUE_NULL) {
			catalog_reader_build_repaired(build, target, value);
			return;
		}
	}
}

void catalog_reader_part_each(struct catalog_reader_build *build,
			      const struct catalog_reader_build_target *target,
			      const struct catalog_value *value,
			      const struct catalog_reader_build_row *rows, size_t count)
{
	const struct catalog_reader_part_kind kind = {.rows = rows, .count = count};

	append_nodes(build, target, value, &kind);
}

void catalog_reader_part_each_class(struct catalog_reader_build *build,
				    const struct catalog_reader_build_target *target,
				    const struct catalog_value *value,
				    const struct catalog_reader_build_schema *schema)
{
	const struct catalog_reader_part_kind kind = {.schema = schema};

	append_nodes(build, target, value, &kind);
}

void catalog_reader_part_one(struct catalog_reader_build *build,
			     const struct catalog_reader_build_target *target,
			     const struct catalog_value *value,
			     const struct catalog_reader_build_row *rows, size_t count)
{
	const struct catalog_reader_part_kind kind = {.rows = rows, .count = count};

	set_part(build, target, value, &kind);
}

/* --- e-mail, telephone ------------------------------------------------------------------ */

/* The text of a value, or of the node that vCard wraps it in. */
static const char *plain_text(const struct catalog_value *value, char room[32])
{
	const struct catalog_value *inner = catalog_value_get(value, "vcard:hasValue");

	if (inner == NULL)
		inner = catalog_value_get(value, "hasValue");
	if (catalog_reader_build_count(inner) > 0)
		value = catalog_reader_build_at(inner, 0);
	return catalog_reader_build_iri(value, room);
}

static void part_email(struct catalog_reader_build *build,
		       const struct catalog_reader_build_target *target,
		       const struct catalog_value *value)
{
	char room[32], email[CATALOG_READER_EMAIL_BYTES];
	bool changed = false;

	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		const char *text = plain_text(catalog_reader_build_at(value, i), room);

		if (text == NULL || catalog_reader_email_find(text, email) != 0) {
			changed = true;
			if (text == NULL || catalog_reader_email_first(text, email) != 0)
				continue;
		}
		if (catalog_value_get(target->into, target->key) == NULL)
			catalog_reader_build_set(build, target, catalog_value_new_string(email));
		else if (strcmp(catalog_value_text(catalog_value_get(target->into, target->key)),
				email) != 0)
			changed = true;
	}
	if (changed)
		catalog_reader_build_repaired(build, target, value);
}

static void part_phone(struct catalog_reader_build *build,
		       const struct catalog_reader_build_target *target,
		       const struct catalog_value *value)
{
	char room[32];
	const char *text = plain_text(catalog_reader_build_first(value), room);
	struct catalog_value *line;

	if (catalog_reader_build_count(value) == 0)
		return;
	if (text != NULL && strncmp(text, "tel:", 4) == 0)
		text += 4;
	line = catalog_value_new_string(text == NULL ? "" : text);
	if (line == NULL)
		build->error = -ENOMEM;
	else
		catalog_reader_field_line(build, target, line);
	catalog_value_free(line);
}

/* --- agents and contacts ---------------------------------------------------------------- */

static const struct catalog_reader_build_row agent_rows[] = {
	{"name_translated", "name", catalog_reader_field_title},
	{"name", "name", catalog_reader_field_title},
	{"foaf:name", "name", catalog_reader_field_title},
	{"vcard:fn", "name", catalog_reader_field_title},
	{"skos:prefLabel", "name", catalog_reader_field_title},
	{"rdfs:label", "name", catalog_reader_field_title},
	{"schema:name", "name", catalog_reader_field_title},
	{"id", "id", catalog_reader_field_line},
	{"@id", "id", catalog_reader_field_line},
	{"uri", "id", catalog_reader_field_line},
	{"identifier", "id", catalog_reader_field_line},
	{"dct:identifier", "id", catalog_reader_field_line},
	{"type", "type", catalog_reader_field_line},
	{"dct:type", "type", catalog_reader_field_line},
	{"email", "email", part_email},
	{"mbox", "email", part_email},
	{"hasEmail", "email", part_email},
	{"foaf:mbox", "email", part_email},
	{"vcard:hasEmail", "email", part_email},
	{"schema:email", "email", part_email},
	{"url", "url", catalog_reader_field_url},
	{"homepage", "url", catalog_reader_field_url},
	{"hasURL", "url", catalog_reader_field_url},
	{"foaf:homepage", "url", catalog_reader_field_url},
	{"schema:url", "url", catalog_reader_field_url},
	{"vcard:hasURL", "url", catalog_reader_field_url},
	{"@type", "extra", catalog_reader_field_type},
	{"extra", "extra", catalog_reader_field_extra},
};

static void agent_of_text(struct catalog_reader_build *build, struct catalog_value *part,
			  const char *path, const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	char email[CATALOG_READER_EMAIL_BYTES];

	if (text != NULL && strstr(text, "://") != NULL && catalog_url_check(text) == 0)
		catalog_reader_part_set_text(build, part, path, "id", text);
	else if (text != NULL && catalog_reader_email_find(text, email) == 0)
		catalog_reader_part_set_text(build, part, path, "email", email);
	else
		catalog_reader_part_fill(build, part, path, "name", catalog_reader_field_title,
					 value);
}

static const struct catalog_reader_part_kind agent = {agent_rows, COUNT(agent_rows), agent_of_text,
						      NULL, NULL};

CATALOG_READER_PART(agent)
{
	set_part(build, target, value, &agent);
}

CATALOG_READER_PART(agents)
{
	catalog_reader_part_append(build, target, value, &agent);
}

/* A name in HTML is reduced to its text.  A link at its end becomes the contact's url. */
static void contact_name(struct catalog_reader_build *build,
			 const struct catalog_reader_build_target *target,
			 const struct catalog_value *value)
{
	const struct catalog_reader_build_target url = {target->into, target->path, "url", "url"};
	char room[32];
	const char *text = catalog_reader_build_text(value, room), *link;
	struct catalog_value *name, *address;

	if (text == NULL || strstr(text, "</") == NULL ||
	    catalog_value_get(target->into, target->key) != NULL) {
		catalog_reader_field_line(build, target, value);
		return;
	}
	catalog_reader_field_phrase(build, target, value);
	text = catalog_value_text(catalog_value_get(target->into, target->key));
	link = text == NULL ? NULL : strstr(text, " (http");
	if (link == NULL || strchr(link + 1, ' ') != NULL || text[strlen(text) - 1] != ')')
		return;
	name = catalog_value_new_string_n(text, (size_t)(link - text));
	address = catalog_value_new_string_n(link + 2, strlen(link) - 3);
	catalog_reader_build_set(build, target, name);
	if (address == NULL)
		build->error = -ENOMEM;
	else
		catalog_reader_field_url(build, &url, address);
	catalog_value_free(address);
}

static const struct catalog_reader_build_row contact_rows[] = {
	{"name", "name", contact_name},
	{"fn", "name", contact_name},
	{"vcard:fn", "name", contact_name},
	{"vcard:organization-name", "name", contact_name},
	{"foaf:name", "name", contact_name},
	{"schema:name", "name", contact_name},
	{"rdfs:label", "name", contact_name},
	{"email", "email", part_email},
	{"hasEmail", "email", part_email},
	{"mbox", "email", part_email},
	{"vcard:hasEmail", "email", part_email},
	{"vcard:email", "email", part_email},
	{"foaf:mbox", "email", part_email},
	{"schema:email", "email", part_email},
	{"url", "url", catalog_reader_field_url},
	{"hasURL", "url", catalog_reader_field_url},
	{"vcard:hasURL", "url", catalog_reader_field_url},
	{"contact_form", "url", catalog_reader_field_url},
	{"vcard:url", "url", catalog_reader_field_url},
	{"phone", "phone", part_phone},
	{"telephone", "phone", part_phone},
	{"tel", "phone", part_phone},
	{"hasTelephone", "phone", part_phone},
	{"vcard:hasTelephone", "phone", part_phone},
	{"@type", "extra", catalog_reader_field_type},
	{"extra", "extra", catalog_reader_field_extra},
};

static void contact_of_text(struct catalog_reader_build *build, struct catalog_value *part,
			    const char *path, const struct catalog_value *value)
{
	struct catalog_reader_build_target target = {part, path, "email", "email"};
	struct catalog_reader_contact contact;
	char room[32];
	const char *text = catalog_reader_build_text(value, room);
	struct catalog_value *line;

	if (text != NULL && catalog_reader_contact_read(text, &contact) == 0) {
		line = catalog_value_new_string(contact.name);
		if (line == NULL)
			build->error = -ENOMEM;
		else if (contact.name[0] != '\0')
			catalog_reader_part_fill(build, part, path, "name", contact_name, line);
		catalog_value_free(line);
		if (contact.email[0] != '\0')
			catalog_reader_part_set_text(build, part, path, "email", contact.email);
		if (contact.phone[0] != '\0')
			catalog_reader_part_set_text(build, part, path, "phone", contact.phone);
		if (contact.email[0] == '\0')
			target = (struct catalog_reader_build_target){part, path, "phone", "phone"};
		if (strcmp(contact.phone, text) != 0)
			catalog_reader_build_repaired(build, &target, value);
	} else if (text != NULL && strstr(text, "://") != NULL && catalog_url_check(text) == 0) {
		catalog_reader_part_set_text(build, part, path, "url", text);
	} else {
		catalog_reader_part_fill(build, part, path, "name", contact_name, value);
	}
}

CATALOG_READER_PART(contacts)
{
	static const struct catalog_reader_part_kind contact = {contact_rows, COUNT(contact_rows),
								contact_of_text, NULL, NULL};

	catalog_reader_part_append(build, target, value, &contact);
}

/* --- periods ---------------------------------------------------------------------------- */

static const struct catalog_reader_build_row period_rows[] = {
	{"start", "start", catalog_reader_field_date},
	{"startDate", "start", catalog_reader_field_date},
	{"dcat:startDate", "start", catalog_reader_field_date},
	{"schema:startDate", "start", catalog_reader_field_date},
	{"end", "end", catalog_reader_field_date},
	{"endDate", "end", catalog_reader_field_date},
	{"dcat:endDate", "end", catalog_reader_field_date},
	{"schema:endDate", "end", catalog_reader_field_date},
	{"text", "text", catalog_reader_field_line},
	{"rdfs:label", "text", catalog_reader_field_line},
	{"skos:prefLabel", "text", catalog_reader_field_line},
	{"@id", "text", catalog_reader_field_line},
	{"@type", "extra", catalog_reader_field_type},
	{"extra", "extra", catalog_reader_field_extra},
};

static void period_of_text(struct catalog_reader_build *build, struct catalog_value *part,
			   const char *path, const struct catalog_value *value)
{
	const struct catalog_reader_build_target target = {part, path, "start", "start"};
	char room[32], start[CATALOG_DATE_BYTES_MAX + 1], end[CATALOG_DATE_BYTES_MAX + 1];
	const char *text = catalog_reader_build_text(value, room);
	bool changed = false;

	if (text == NULL || catalog_reader_interval_read(text, start, end, &changed) != 0) {
		catalog_reader_part_fill(build, part, path, "text", catalog_reader_field_line,
					 value);
		return;
	}
	if (start[0] != '\0')
		catalog_reader_part_set_text(build, part, path, "start", start);
	if (end[0] != '\0')
		catalog_reader_part_set_text(build, part, path, "end", end);
	if (changed)
		catalog_reader_build_repaired(build, &target, value);
}

CATALOG_READER_PART(periods)
{
	static const struct catalog_reader_part_kind period = {period_rows, COUNT(period_rows),
							       period_of_text, NULL, NULL};

	catalog_reader_part_append(build, target, value, &period);
}

/* --- checksums and services ------------------------------------------------------------- */

static const struct catalog_reader_build_row checksum_rows[] = {
	{"algorithm", "algorithm", catalog_reader_field_line},
	{"type", "algorithm", catalog_reader_field_line},
	{"spdx:algorithm", "algorithm", catalog_reader_field_line},
	{"value", "value", catalog_reader_field_line},
	{"checksumValue", "value", catalog_reader_field_line},
	{"spdx:checksumValue", "value", catalog_reader_field_line},
	{"@type", "extra", catalog_reader_field_type},
	{"extra", "extra", catalog_reader_field_extra},
};

static void checksum_of_text(struct catalog_reader_build *build, struct catalog_value *part,
			     const char *path, const struct catalog_value *value)
{
	catalog_reader_part_fill(build, part, path, "value", catalog_reader_field_line, value);
}

CATALOG_READER_PART(checksum)
{
	static const struct catalog_reader_part_kind checksum = {
		checksum_rows, COUNT(checksum_rows), checksum_of_text, NULL, NULL};

	set_part(build, target, value, &checksum);
}

static const struct catalog_reader_build_row service_rows[] = {
	{"id", "id", catalog_reader_field_line},
	{"@id", "id", catalog_reader_field_line},
	{"uri", "id", catalog_reader_field_line},
	{"dct:identifier", "id", catalog_reader_field_line},
	{"title", "title", catalog_reader_field_title},
	{"dct:title", "title", catalog_reader_field_title},
	{"description", "description", catalog_reader_field_text},
	{"dct:description", "description", catalog_reader_field_text},
	{"endpointURL", "endpointURL", catalog_reader_field_urls},
	{"endpoint_url", "endpointURL", catalog_reader_field_urls},
	{"dcat:endpointURL", "endpointURL", catalog_reader_field_urls},
	{"endpointDescription", "endpointDescription", catalog_reader_field_urls},
	{"endpoint_description", "endpointDescription", catalog_reader_field_urls},
	{"dcat:endpointDescription", "endpointDescription", catalog_reader_field_urls},
	{"@type", "extra", catalog_reader_field_type},
	{"extra", "extra", catalog_reader_field_extra},
};

static void service_of_text(struct catalog_reader_build *build, struct catalog_value *part,
			    const char *path, const struct catalog_value *value)
{
	catalog_reader_part_fill(build, part, path, "id", catalog_reader_field_line, value);
}

static const struct catalog_reader_part_kind service = {service_rows, COUNT(service_rows),
							service_of_text, NULL, NULL};

CATALOG_READER_PART(service)
{
	set_part(build, target, value, &service);
}

CATALOG_READER_PART(services)
{
	catalog_reader_part_append(build, target, value, &service);
}
