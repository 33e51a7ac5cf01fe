#include "catalog/export/person.h"

#include <stdio.h>
#include <string.h>

#include "catalog/format/build/person.h"
#include "catalog/model/listing.h"

/* Copy a component, which may be NULL.  Returns whether it fits. */
static bool copy(const char *text, char ret_part[CATALOG_EXPORT_PERSON_PART_BYTES])
{
	return snprintf(ret_part, CATALOG_EXPORT_PERSON_PART_BYTES, "%s",
			text != NULL ? text : "") < CATALOG_EXPORT_PERSON_PART_BYTES;
}

/* Divide "family, given".  Returns whether name has that form. */
static bool divide(const char *name, struct catalog_export_person *person)
{
	const char *comma = name != NULL ? strchr(name, ',') : NULL;

	if (comma == NULL || comma == name || strchr(comma + 1, ',') != NULL ||
	    !copy(name, person->family))
		return false;
	person->family[comma - name] = '\0';
	return copy(comma + 1 + strspn(comma + 1, " "), person->given);
}

static void invert(struct catalog_export_person *person)
{
	char text[sizeof person->inverted];

	(void)snprintf(text, sizeof text, "%s%s%s%s%s%s%s", person->particle,
		       person->particle[0] != '\0' ? " " : "", person->family,
		       person->given[0] != '\0' ? ", " : "", person->given,
		       person->suffix[0] != '\0' ? ", " : "", person->suffix); /* it fits */
	memcpy(person->inverted, text, strlen(text) + 1);
}

bool catalog_export_person_read(const struct catalog_value *agent,
				struct catalog_export_person *ret_person)
{
	const char *name = catalog_listing_text(catalog_value_get(agent, "name"), "en", NULL);
	struct catalog_export_person person = {0};
	struct catalog_reader_person said;
	bool is_person = catalog_reader_person_read(catalog_value_get(agent, "extra"), &said);
	bool is_divided;

	*ret_person = (struct catalog_export_person){.is_organisation = said.is_organisation};
	if (!is_person)
		return false;
	if (said.family != NULL && said.given != NULL)
		is_divided = copy(said.family, person.family) && copy(said.given, person.given);
	else
		is_divided = divide(name, &person);
	if (is_divided && copy(said.particle, person.particle) &&
	    copy(said.suffix, person.suffix)) {
		invert(&person);
		*ret_person = person;
	}
	return true;
}
