#include "tools/editor/review/menus.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/model/target.h"
#include "tools/editor/review/wording.h"

enum group { BASIC, FILES, COLUMNS, TERMS, DATES, PEOPLE, LOCATION, SOURCES, GROUPS };

static const char *const group_labels[GROUPS] = {
	[BASIC] = NODE_WORDS("Basic information"),
	[FILES] = NODE_WORDS("Files"),
	[COLUMNS] = NODE_WORDS("One row for each column of a dataset"),
	[TERMS] = NODE_WORDS("Terms of use"),
	[DATES] = NODE_WORDS("Dates"),
	[PEOPLE] = NODE_WORDS("People and organisations"),
	[LOCATION] = NODE_WORDS("Location"),
	[SOURCES] = NODE_WORDS("Versions and sources"),
};

/* The group of a dataset's property, by its type. */
static const enum group type_groups[CATALOG_PROPERTY_TYPES] = {
	[CATALOG_PROPERTY_LICENCE] = TERMS,    [CATALOG_PROPERTY_ACCESS] = TERMS,
	[CATALOG_PROPERTY_RIGHTS] = TERMS,     [CATALOG_PROPERTY_DATE] = DATES,
	[CATALOG_PROPERTY_FREQUENCY] = DATES,  [CATALOG_PROPERTY_PERIOD] = DATES,
	[CATALOG_PROPERTY_DURATION] = DATES,   [CATALOG_PROPERTY_AGENT] = PEOPLE,
	[CATALOG_PROPERTY_CONTACT] = PEOPLE,   [CATALOG_PROPERTY_PLACE] = LOCATION,
	[CATALOG_PROPERTY_DECIMAL] = LOCATION, [CATALOG_PROPERTY_TERM] = SOURCES,
	[CATALOG_PROPERTY_PHRASE] = SOURCES,   [CATALOG_PROPERTY_TEXT] = SOURCES,
};

static const enum group part_groups[CATALOG_READER_PROPERTY_PARTS] = {
	[CATALOG_READER_PROPERTY_CONTACT] = PEOPLE,
	[CATALOG_READER_PROPERTY_PUBLISHER] = PEOPLE,
	[CATALOG_READER_PROPERTY_TEMPORAL] = DATES,
	[CATALOG_READER_PROPERTY_SPATIAL] = LOCATION,
	[CATALOG_READER_PROPERTY_DISTRIBUTION] = FILES,
	[CATALOG_READER_PROPERTY_COLUMN] = COLUMNS,
	[CATALOG_READER_PROPERTY_TERMS] = TERMS,
};

static const struct {
	const char *name, *label;
} encodings[] = {
	{"UTF-8", "Unicode"},
	{"UTF-16LE", "Unicode"},
	{"windows-1256", NODE_WORDS("Arabic")},
	{"ISO-8859-6", NODE_WORDS("Arabic")},
	{"windows-1257", NODE_WORDS("Baltic")},
	{"windows-1250", NODE_WORDS("Central European")},
	{"ISO-8859-2", NODE_WORDS("Central European")},
	{"GB18030", NODE_WORDS("Chinese, simplified")},
	{"Big5", NODE_WORDS("Chinese, traditional")},
	{"windows-1251", NODE_WORDS("Cyrillic")},
	{"KOI8-R", NODE_WORDS("Cyrillic")},
	{"KOI8-U", NODE_WORDS("Cyrillic")},
	{"IBM866", NODE_WORDS("Cyrillic")},
	{"windows-1253", NODE_WORDS("Greek")},
	{"ISO-8859-7", NODE_WORDS("Greek")},
	{"windows-1255", NODE_WORDS("Hebrew")},
	{"windows-31j", NODE_WORDS("Japanese")},
	{"EUC-JP", NODE_WORDS("Japanese")},
	{"windows-949", NODE_WORDS("Korean")},
	{"windows-874", NODE_WORDS("Thai")},
	{"windows-1254", NODE_WORDS("Turkish")},
	{"windows-1258", NODE_WORDS("Vietnamese")},
	{"windows-1252", NODE_WORDS("Western European")},
	{"IBM850", NODE_WORDS("Western European")},
	{"macintosh", NODE_WORDS("Western European")},
};

static struct node_view *add_option(struct node_view *list, const char *value, const char *current)
{
	struct node_view *option = node_view_map(list, NULL);

	node_view_text(option, "value", value);
	node_view_flag(option, "selected", strcmp(value, current) == 0);
	return option;
}

static const struct catalog_reader_property *find(const char *name)
{
	const struct catalog_reader_property *property = catalog_target_named(name);

	return property != NULL && strcmp(property->name, name) == 0 ? property : NULL;
}

void editor_menus_add_label(const struct node_page *page, struct node_view *view, const char *name)
{
	const struct catalog_reader_property *property = find(name);
	const char *label = editor_wording_of_target(name);

	if (label != NULL || property == NULL || property->origin == NULL ||
	    property->origin->label == NULL)
		node_page_label(page, view, "label", label != NULL ? label : name);
	else if (property->part == CATALOG_READER_PROPERTY_DISTRIBUTION)
		node_view_print(view, "label", "%s: %s",
				node_words_text(page->words, NODE_WORDS("File")),
				node_words_text(page->words, strcmp(name, "distribution.id") == 0
								     ? "Identifier"
								     : property->origin->label));
	else
		node_page_label(page, view, "label", property->origin->label);
}

static enum group group_of(const struct catalog_reader_property *property)
{
	if (strcmp(property->name, "column.names") == 0 ||
	    strcmp(property->name, "identifier.doi") == 0)
		return BASIC;
	if (property->part != CATALOG_READER_PROPERTY_DATASET)
		return part_groups[property->part];
	return strcmp(property->name, "type") == 0 ? BASIC : type_groups[property->origin->type];
}

void editor_menus_add_properties(const struct node_page *page, struct node_view *view)
{
	struct node_view *groups = node_view_list(view, "menu");

	for (enum group i = BASIC; i < GROUPS; i++) {
		struct node_view *group = node_view_map(groups, NULL), *options;

		node_page_label(page, group, "label", group_labels[i]);
		options = node_view_list(group, "options");
		for (const struct catalog_reader_property *property = catalog_target_all();
		     property->name != NULL; property++)
			if (group_of(property) == i)
				editor_menus_add_label(page,
						       add_option(options, property->name, ""),
						       property->name);
	}
}

void editor_menus_add_encodings(const struct node_page *page, struct node_view *view,
				const char *current)
{
	struct node_view *list = node_view_list(view, "encodings");

	node_view_text(view, "encoding", current);
	if (current[0] != '\0' && !editor_menus_is_encoding(current))
		(void)add_option(list, current, current); /* it has no label */
	for (size_t i = 0; i < sizeof encodings / sizeof *encodings; i++)
		node_page_label(page, add_option(list, encodings[i].name, current), "label",
				encodings[i].label);
}

bool editor_menus_is_property(const char *name)
{
	return find(name) != NULL;
}

bool editor_menus_is_text(const char *name)
{
	const struct catalog_reader_property *property = find(name);

	return property != NULL && property->kind == CATALOG_READER_PROPERTY_TEXT;
}

bool editor_menus_is_encoding(const char *name)
{
	for (size_t i = 0; i < sizeof encodings / sizeof *encodings; i++)
		if (strcmp(encodings[i].name, name) == 0)
			return true;
	return false;
}
