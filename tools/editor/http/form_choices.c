#include "tools/editor/http/form_choices.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unicode/ucol.h>

#include "catalog/base/url.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/tables.h"
#include "node/http/page/names.h"

#define AUTHORITY   "http://publications.europa.eu/resource/authority/"
#define VALUE_BYTES (CATALOG_CHARTER_TERM_BYTES_MAX + 1)
#define OFFERS_MAX  300

struct offer {
	char value[VALUE_BYTES], name[NODE_LOCALE_NAME_BYTES];
};

/* Each value is the prefix followed by one of the words. */
static const struct {
	const char *prefix, *words;
} lists[CATALOG_PROPERTY_TYPES] = {
	[CATALOG_PROPERTY_FREQUENCY] =
		{AUTHORITY "frequency/",
		 "CONT HOURLY DAILY WEEKLY BIWEEKLY MONTHLY BIMONTHLY QUARTERLY "
		 "ANNUAL_2 ANNUAL IRREG NEVER"},
	[CATALOG_PROPERTY_ACCESS] = {AUTHORITY "access-right/", "PUBLIC RESTRICTED NON_PUBLIC"},
	[CATALOG_PROPERTY_LICENCE] = {"https://", "creativecommons.org/licenses/by/4.0/ "
						  "creativecommons.org/publicdomain/zero/1.0/ "
						  "creativecommons.org/licenses/by-sa/4.0/ "
						  "creativecommons.org/licenses/by-nc/4.0/ "
						  "creativecommons.org/licenses/by-nd/4.0/ "
						  "creativecommons.org/licenses/by-nc-sa/4.0/ "
						  "creativecommons.org/licenses/by-nc-nd/4.0/ "
						  "opendatacommons.org/licenses/by/1-0/ "
						  "opendatacommons.org/licenses/odbl/1-0/ "
						  "opendatacommons.org/licenses/pddl/1-0/"},
	[CATALOG_PROPERTY_LANGUAGE] =
		{"", "am ar az bg bn ca cs cy da de el en es et fa fi fr ga ha he "
		     "hi hr hu id is it ja km ko lo lt lv ms mt my ne nl no pl pt "
		     "ro ru rw si sk sl so sq sr sv sw ta th tr uk ur vi yo zh "
		     "zh-Hant zu"},
};

const char *editor_form_choices_name(struct node_page *page, enum catalog_property_type type,
				     const char *value, char room[NODE_LOCALE_NAME_BYTES])
{
	struct catalog_licence licence;
	struct catalog_theme theme;
	const char *term;

	switch (type) {
	case CATALOG_PROPERTY_COUNTRY: return node_names_of(page, "country", value, room);
	case CATALOG_PROPERTY_LANGUAGE: return node_names_of(page, "language", value, room);
	case CATALOG_PROPERTY_ACCESS: return node_names_of(page, "access", value, room);
	case CATALOG_PROPERTY_FREQUENCY:
		term = catalog_frequency_find(value, strlen(value));
		return term != NULL ? node_names_of(page, "frequency", term, room) : value;
	case CATALOG_PROPERTY_THEME:
		term = strstr(value, "/data-theme/") != NULL ? strrchr(value, '/') + 1 : NULL;
		if (term == NULL || catalog_theme_find(term, strlen(term), &theme) != 0 ||
		    theme.code == NULL)
			return value;
		return node_names_of(page, "theme", theme.code, room);
	case CATALOG_PROPERTY_LICENCE:
		if (catalog_licence_read(value, strlen(value), &licence) != 0)
			return value;
		snprintf(room, NODE_LOCALE_NAME_BYTES, "%s", licence.name);
		return node_words_text(page->words, room);
	default: return value;
	}
}

static size_t list_values(enum catalog_property_type type, struct offer *offers)
{
	size_t count = 0;

	for (; type == CATALOG_PROPERTY_COUNTRY && count < catalog_countries_count &&
	       count < OFFERS_MAX;
	     count++)
		snprintf(offers[count].value, VALUE_BYTES, "%s",
			 catalog_countries_table[count].alpha2);
	for (; type == CATALOG_PROPERTY_THEME && count < CATALOG_THEME_CODES; count++) {
		char *value = offers[count].value;

		snprintf(value, VALUE_BYTES, AUTHORITY "data-theme/%s", catalog_theme_code(count));
		for (char *code = strrchr(value, '/'); *code != '\0'; code++)
			*code = (char)toupper((unsigned char)*code);
	}
	for (const char *word = lists[type].words; word != NULL && *word != '\0'; count++) {
		size_t len = strcspn(word, " ");

		snprintf(offers[count].value, VALUE_BYTES, "%s%.*s", lists[type].prefix, (int)len,
			 word);
		word += len + (word[len] == ' ');
	}
	return count;
}

/* Returns 0 if the charter allows any licence. */
static size_t list_charter_licences(const struct node_page *page, struct offer *offers)
{
	const struct catalog_profile *profile;

	if (page->reader.charter == NULL)
		return 0;
	profile = catalog_charter_profile(page->reader.charter);
	for (size_t i = 0; i < profile->licence_count; i++)
		memcpy(offers[i].value, profile->licences[i], VALUE_BYTES);
	return profile->licence_count;
}

static int compare_names(const void *a, const void *b, void *collator)
{
	UErrorCode status = U_ZERO_ERROR;

	return ucol_strcollUTF8(collator, ((const struct offer *)a)->name, -1,
				((const struct offer *)b)->name, -1, &status);
}

/* Without a collator, the order of the codes remains. */
static void sort_by_name(const struct node_page *page, struct offer *offers, size_t count)
{
	UErrorCode status = U_ZERO_ERROR;
	UCollator *collator = ucol_open(page->locale.id, &status);

	if (U_FAILURE(status))
		return;
	qsort_r(offers, count, sizeof *offers, compare_names, collator);
	ucol_close(collator);
}

/* The usual licences in plain words; NULL for any other name. */
static const char *explain(const char *name)
{
	static const char *const licences[][2] = {
		{"CC BY 4.0", NODE_WORDS("Attribution required")},
		{"CC0 1.0", NODE_WORDS("Free to reuse")},
		{"CC BY-NC 4.0", NODE_WORDS("Non-commercial use only")}};

	for (size_t i = 0; i < sizeof licences / sizeof *licences; i++)
		if (strcmp(name, licences[i][0]) == 0)
			return licences[i][1];
	return NULL;
}

static void add_option(const struct node_page *page, struct node_view *list, const char *value,
		       const char *name, size_t index, bool is_selected)
{
	struct node_view *option = node_view_map(list, NULL);

	node_view_text(option, "value", value);
	if (explain(name) != NULL)
		node_view_print(option, "label", "%s (%s)",
				node_words_text(page->words, explain(name)), name);
	else
		node_view_text(option, "label", name);
	node_view_print(option, "index", "%zu", index);
	node_view_flag(option, "selected", is_selected);
}

void editor_form_choices_add(struct node_page *page, struct node_view *view,
			     enum catalog_property_type type, const struct catalog_value *current)
{
	bool is_list = catalog_value_type(current) == CATALOG_VALUE_LIST;
	size_t current_count = is_list ? catalog_value_count(current) : current != NULL, count;
	struct node_view *more, *options = node_view_list(view, "options");
	struct node_view *kept = node_view_list(view, "kept");
	struct offer *offers = calloc(OFFERS_MAX, sizeof *offers);
	char room[NODE_LOCALE_NAME_BYTES];
	bool is_closed;

	if (offers == NULL) {
		node_view_fail(view);
		return;
	}
	count = type == CATALOG_PROPERTY_LICENCE ? list_charter_licences(page, offers) : 0;
	is_closed = count > 0;
	node_view_flag(view, "closed", is_closed);
	if (!is_closed)
		count = list_values(type, offers);
	for (size_t i = 0; i < count; i++)
		snprintf(offers[i].name, sizeof offers[i].name, "%s",
			 editor_form_choices_name(page, type, offers[i].value, room));
	if (type == CATALOG_PROPERTY_COUNTRY || type == CATALOG_PROPERTY_LANGUAGE)
		sort_by_name(page, offers, count);
	for (size_t i = 0; i < current_count; i++) {
		const char *value =
			catalog_value_text(is_list ? catalog_value_at(current, i, NULL) : current);
		const char *name = editor_form_choices_name(page, type, value, room);
		/* Quotation marks tell the text "Health" from the standard theme of that name. */
		bool is_quoted = type == CATALOG_PROPERTY_THEME && name == value &&
				 snprintf(room, sizeof room, "“%s”", value) < (int)sizeof room;

		add_option(page, is_list ? kept : options, value, is_quoted ? room : name, i, true);
		for (size_t k = 0; k < count; k++)
			if (is_closed ? catalog_url_is_same(offers[k].value, value)
				      : strcmp(offers[k].name, name) == 0)
				offers[k].value[0] = '\0';
	}
	more = type == CATALOG_PROPERTY_LICENCE && !is_closed ? node_view_list(view, "more_options")
							      : options;
	for (size_t i = 0; i < count; i++)
		if (offers[i].value[0] != '\0')
			add_option(page, explain(offers[i].name) != NULL ? options : more,
				   offers[i].value, offers[i].name, i, false);
	free(offers);
}
