/* catalog/export/person.h - the name of an agent that its source describes as a person. */
#ifndef CATALOG_EXPORT_PERSON_H
#define CATALOG_EXPORT_PERSON_H

#include "catalog/base/value.h"

#define CATALOG_EXPORT_PERSON_PART_BYTES 256

/* Absent components are empty.  If family is empty, the name cannot be divided. */
struct catalog_export_person {
	char given[CATALOG_EXPORT_PERSON_PART_BYTES];
	char particle[CATALOG_EXPORT_PERSON_PART_BYTES]; /* before the family name: "de" */
	char family[CATALOG_EXPORT_PERSON_PART_BYTES];
	char suffix[CATALOG_EXPORT_PERSON_PART_BYTES]; /* "Jr." */
	/* "de Vries, Ann, Jr.", as in RIS and DataCite. */
	char inverted[4 * CATALOG_EXPORT_PERSON_PART_BYTES + 8];
	bool is_organisation; /* the source says so */
};

/* Return whether agent, which may be NULL, is a person.  The name alone never decides this.  The
 * components are the source's, or else those of a name in the form "family, given". */
bool catalog_export_person_read(const struct catalog_value *agent,
				struct catalog_export_person *ret_person);

#endif
