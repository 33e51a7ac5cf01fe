#include "tools/editor/upload/menus.h"

#include <string.h>

/* A row without a name begins a group.  The names are those of `fedcat publish --map`. */
static const struct property {
	const char *name, *label;
	bool is_text;
} properties[] = {
	{NULL, NODE_WORDS("Basic information"), false},
	{"title", NODE_WORDS("Title"), true},
	{"description", NODE_WORDS("Description"), true},
	{"identifier", NODE_WORDS("Identifier"), false},
	{"keyword", NODE_WORDS("Keywords"), true},
	{"theme", NODE_WORDS("Themes"), false},
	/* The reader turns a landing page that is a data file into a download link. */
	{"landingPage", NODE_WORDS("Landing page or file link"), false},
	{"page", NODE_WORDS("Documentation"), false},
	{"language", NODE_WORDS("Languages"), false},
	{"type", NODE_WORDS("Type"), false},

	{NULL, NODE_WORDS("Files"), false},
	{"distribution.downloadURL", NODE_WORDS("File: download link"), false},
	{"distribution.accessURL", NODE_WORDS("File: link to a page or service"), false},
	{"distribution.title", NODE_WORDS("File: title"), true},
	{"distribution.description", NODE_WORDS("File: description"), true},
	{"distribution.format", NODE_WORDS("File: format"), false},
	{"distribution.mediaType", NODE_WORDS("File: media type"), false},
	{"distribution.byteSize", NODE_WORDS("File: size"), false},

	{NULL, NODE_WORDS("Terms of use"), false},
	{"license", NODE_WORDS("Licence"), false},
	{"accessRights", NODE_WORDS("Access rights"), false},
	{"rights", NODE_WORDS("Rights"), true},

	{NULL, NODE_WORDS("Dates"), false},
	{"issued", NODE_WORDS("Issued"), false},
	{"modified", NODE_WORDS("Modified"), false},
	{"frequency", NODE_WORDS("Update frequency"), false},
	{"temporal", NODE_WORDS("Time period"), false},
	{"temporal.start", NODE_WORDS("Time period: start"), false},
	{"temporal.end", NODE_WORDS("Time period: end"), false},

	{NULL, NODE_WORDS("People and organisations"), false},
	{"creator", NODE_WORDS("Creator"), false},
	{"contact", NODE_WORDS("Contact"), false},
	{"contact.name", NODE_WORDS("Contact: name"), false},
	{"contact.email", NODE_WORDS("Contact: email address"), false},
	{"contact.phone", NODE_WORDS("Contact: telephone number"), false},
	{"contact.url", NODE_WORDS("Contact: website"), false},
	{"publisher.name", NODE_WORDS("Publisher"), true},
	{"publisher.email", NODE_WORDS("Publisher: email address"), false},
	{"publisher.url", NODE_WORDS("Publisher: website"), false},
	{"publisher.id", NODE_WORDS("Publisher: identifier"), false},
	{"publisher.type", NODE_WORDS("Publisher: type"), false},

	{NULL, NODE_WORDS("Location"), false},
	{"spatial", NODE_WORDS("Location"), false},
	{"spatial.bbox", NODE_WORDS("Bounding box"), false},
	{"spatial.geometry", NODE_WORDS("Geometry"), false},
	{"spatial.west", NODE_WORDS("West"), false},
	{"spatial.south", NODE_WORDS("South"), false},
	{"spatial.east", NODE_WORDS("East"), false},
	{"spatial.north", NODE_WORDS("North"), false},
	{"spatial.longitude", NODE_WORDS("Longitude"), false},
	{"spatial.latitude", NODE_WORDS("Latitude"), false},

	{NULL, NODE_WORDS("Versions and sources"), false},
	{"version", NODE_WORDS("Version"), false},
	{"versionNotes", NODE_WORDS("Version notes"), true},
	{"provenance", NODE_WORDS("Provenance"), true},
	{"source", NODE_WORDS("Derived from"), false},
	{"conformsTo", NODE_WORDS("Conforms to"), false},
	{"relation", NODE_WORDS("Related to"), false},
	{"isVersionOf", NODE_WORDS("Version of"), false},
	{"hasVersion", NODE_WORDS("Has version"), false},
	{"isReferencedBy", NODE_WORDS("Referenced by"), false},
};

/* Those of catalog/data/tables/letters.txt, and Unicode. */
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

static void add_option(const struct node_page *page, struct node_view *list, const char *value,
		       const char *label, const char *current)
{
	struct node_view *option = node_view_map(list, NULL);

	node_view_text(option, "value", value);
	node_page_label(page, option, "label", label);
	node_view_flag(option, "selected", strcmp(value, current) == 0);
}

void editor_menus_add_properties(const struct node_page *page, struct node_view *view,
				 const char *current)
{
	struct node_view *groups = node_view_list(view, "groups"), *options = NULL;

	for (size_t i = 0; i < sizeof properties / sizeof *properties; i++) {
		struct node_view *group;

		if (properties[i].name != NULL) {
			add_option(page, options, properties[i].name, properties[i].label, current);
			continue;
		}
		group = node_view_map(groups, NULL);
		node_page_label(page, group, "label", properties[i].label);
		options = node_view_list(group, "options");
	}
}

void editor_menus_add_encodings(const struct node_page *page, struct node_view *view,
				const char *current)
{
	struct node_view *list = node_view_list(view, "encodings");

	for (size_t i = 0; i < sizeof encodings / sizeof *encodings; i++)
		add_option(page, list, encodings[i].name, encodings[i].label, current);
}

static const struct property *find(const char *name)
{
	for (size_t i = 0; i < sizeof properties / sizeof *properties; i++)
		if (properties[i].name != NULL && strcmp(properties[i].name, name) == 0)
			return &properties[i];
	return NULL;
}

const char *editor_menus_label(const char *name)
{
	const struct property *property = find(name);

	return property != NULL ? property->label : name;
}

bool editor_menus_is_property(const char *name)
{
	return find(name) != NULL;
}

bool editor_menus_is_text(const char *name)
{
	const struct property *property = find(name);

	return property != NULL && property->is_text;
}

bool editor_menus_is_encoding(const char *name)
{
	for (size_t i = 0; i < sizeof encodings / sizeof *encodings; i++)
		if (strcmp(encodings[i].name, name) == 0)
			return true;
	return false;
}
