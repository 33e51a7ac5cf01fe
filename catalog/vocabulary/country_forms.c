#include "catalog/vocabulary/country_forms.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_country_forms_before,
	catalog_list_country_forms_after;

/* The length of the longest form of state at the start of a name, with its space; or 0. */
static size_t form_len(const char *name)
{
	const struct catalog_wordlist_entry *form;

	for (size_t len = strlen(name);
	     (form = catalog_wordlist_prefix(&catalog_list_country_forms_before, name, len)) !=
	     NULL;
	     len = form->len - 1u) {
		if (name[form->len - 1] == '\'')
			return form->len;
		if (name[form->len] == ' ')
			return form->len + 1u;
	}
	return 0;
}

static const char *skip_forms(const char *name)
{
	for (size_t len; (len = form_len(name)) > 0;) /* "the republic of the" */
		name += len;
	return name;
}

bool catalog_country_forms_strip(const char *lower, char *ret_plain, size_t room)
{
	const char *name = skip_forms(lower);
	size_t len = strcspn(name, ",("), kept = len;
	const char *form = name + len + strspn(name + len, ",( ");

	while (kept > 0 && name[kept - 1] == ' ')
		kept--;
	if (name[len] != '\0') {
		if (catalog_wordlist_prefix(&catalog_list_country_forms_after, form,
					    strlen(form)) == NULL)
			return false;
	} else if (name == lower) {
		return false;
	}
	(void)snprintf(ret_plain, room, "%.*s", (int)kept, name); /* cut, it is no country's */
	return strcmp(ret_plain, "korea") != 0 &&
	       (name[len] == '\0' || strcmp(ret_plain, "congo") != 0);
}
