#include "tools/editor/review/wording.h"

#include <string.h>

#include "node/http/page/words.h"

#define COMMON true
#define RARE   false
#define ANY    CATALOG_PROPERTY_CLASSES

static const struct {
	enum catalog_property_type class;
	bool is_common;
	const char *name, *label, *hint; /* NULL: the default */
} fields[] = {
	{ANY, RARE, "id", NODE_WORDS("Identifier"), NULL},
	{ANY, RARE, "extra", NODE_WORDS("Other details"), NULL},
	{ANY, RARE, "original", NODE_WORDS("Original values before automatic correction"), NULL},
	{ANY, RARE, "issued", NODE_WORDS("First published"), NULL},
	{ANY, RARE, "modified", NODE_WORDS("Last updated"), NULL},
	{ANY, RARE, "accessRights", NODE_WORDS("Access level"), NULL},
	{ANY, RARE, "rights", NODE_WORDS("Custom terms"), NULL},
	{ANY, RARE, "policy", NODE_WORDS("Rules of use"), NULL},
	{CATALOG_PROPERTY_DATASET, COMMON, "title", NULL,
	 NODE_WORDS("Name the subject, the place and the years.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "description", NULL,
	 NODE_WORDS("Describe the content of the data and how it was collected.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "keyword", NULL, NULL},
	{CATALOG_PROPERTY_DATASET, COMMON, "theme", NULL, NODE_WORDS("Select all that apply.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "publisher", NULL,
	 NODE_WORDS("The organisation that is responsible for the data.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "contact", NULL,
	 NODE_WORDS("These details become public. Prefer a shared address to a personal one.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "frequency", NULL,
	 NODE_WORDS("How often the data is updated.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "issued", NULL, NULL},
	{CATALOG_PROPERTY_DATASET, COMMON, "modified", NULL, NULL},
	{CATALOG_PROPERTY_DATASET, COMMON, "temporal", NULL,
	 NODE_WORDS("The time that the data covers.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "spatial", NULL,
	 NODE_WORDS("The area that the data covers.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "language", NULL,
	 NODE_WORDS("The languages of the data itself.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "license", NULL,
	 NODE_WORDS("The terms under which others may reuse the data.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "landingPage", NODE_WORDS("Web page"),
	 NODE_WORDS("The page about this dataset on your website.")},
	{CATALOG_PROPERTY_DATASET, COMMON, "distribution", NULL, NULL},
	{CATALOG_PROPERTY_DISTRIBUTION, COMMON, "title", NULL, NULL},
	{CATALOG_PROPERTY_DISTRIBUTION, COMMON, "downloadURL", NODE_WORDS("Download link"),
	 NODE_WORDS("The direct address of the file. Replacing it removes the details of the old "
		    "file.")},
	{CATALOG_PROPERTY_DISTRIBUTION, COMMON, "accessURL", NODE_WORDS("Access page"),
	 NODE_WORDS("A page where users can get or request the file.")},
	{CATALOG_PROPERTY_DISTRIBUTION, COMMON, "format", NODE_WORDS("Format"),
	 NODE_WORDS("For example, CSV or XLSX.")},
	{CATALOG_PROPERTY_DISTRIBUTION, COMMON, "byteSize", NODE_WORDS("Size"), NULL},
	{CATALOG_PROPERTY_DISTRIBUTION, RARE, "mediaType", NODE_WORDS("Media type"), NULL},
	{CATALOG_PROPERTY_DISTRIBUTION, RARE, "checksum", NODE_WORDS("Checksum"), NULL},
	{CATALOG_PROPERTY_DISTRIBUTION, RARE, "availability", NODE_WORDS("Availability"), NULL},
	{CATALOG_PROPERTY_DISTRIBUTION, RARE, "service", NODE_WORDS("Service"), NULL},
	{CATALOG_PROPERTY_SERVICE, COMMON, "title", NULL, NULL},
	{CATALOG_PROPERTY_SERVICE, COMMON, "endpointURL", NODE_WORDS("Endpoint"), NULL},
	{CATALOG_PROPERTY_SERVICE, RARE, "endpointDescription", NODE_WORDS("Documentation"), NULL},
	{CATALOG_PROPERTY_AGENT, COMMON, "name", NODE_WORDS("Name"), NULL},
	{CATALOG_PROPERTY_AGENT, RARE, "type", NODE_WORDS("Type"), NULL},
	{CATALOG_PROPERTY_AGENT, RARE, "email", NODE_WORDS("Email address"), NULL},
	{CATALOG_PROPERTY_AGENT, RARE, "url", NODE_WORDS("Website"), NULL},
	{CATALOG_PROPERTY_CONTACT, COMMON, "name", NODE_WORDS("Name"), NULL},
	{CATALOG_PROPERTY_CONTACT, COMMON, "email", NODE_WORDS("Email address"), NULL},
	{CATALOG_PROPERTY_CONTACT, RARE, "url", NODE_WORDS("Website"), NULL},
	{CATALOG_PROPERTY_CONTACT, RARE, "phone", NODE_WORDS("Telephone number"), NULL},
	{CATALOG_PROPERTY_PLACE, COMMON, "name", NODE_WORDS("Name"), NULL},
	{CATALOG_PROPERTY_PLACE, COMMON, "country", NODE_WORDS("Country or area"), NULL},
	{CATALOG_PROPERTY_PLACE, RARE, "bbox", NODE_WORDS("Bounding box"), NULL},
	{CATALOG_PROPERTY_PLACE, RARE, "geometry", NODE_WORDS("Geometry"), NULL},
	{CATALOG_PROPERTY_PERIOD, COMMON, "start", NODE_WORDS("Start"), NULL},
	{CATALOG_PROPERTY_PERIOD, COMMON, "end", NODE_WORDS("End"), NULL},
	{CATALOG_PROPERTY_PERIOD, RARE, "text", NODE_WORDS("Description"), NULL},
	{CATALOG_PROPERTY_CHECKSUM, COMMON, "algorithm", NODE_WORDS("Algorithm"), NULL},
	{CATALOG_PROPERTY_CHECKSUM, COMMON, "value", NODE_WORDS("Value"), NULL},
};

static const struct {
	const char *hint, *error, *add;
} types[CATALOG_PROPERTY_TYPES] = {
	[CATALOG_PROPERTY_DISTRIBUTION] = {.add = NODE_WORDS("Add a link")},
	[CATALOG_PROPERTY_SERVICE] = {.add = NODE_WORDS("Add a service")},
	[CATALOG_PROPERTY_AGENT] = {.add = NODE_WORDS("Add a person or organisation")},
	[CATALOG_PROPERTY_CONTACT] = {.add = NODE_WORDS("Add a contact")},
	[CATALOG_PROPERTY_PLACE] = {.add = NODE_WORDS("Add a location")},
	[CATALOG_PROPERTY_PERIOD] = {.add = NODE_WORDS("Add a time period")},
	[CATALOG_PROPERTY_EMAIL] = {.error = NODE_WORDS(
					    "Enter one email address, such as data@example.org.")},
	[CATALOG_PROPERTY_KEYWORDS] = {.hint = NODE_WORDS("Enter one per line.")},
	[CATALOG_PROPERTY_URL] =
		{.error = NODE_WORDS("Enter a web address, such as https://example.org/data.")},
	[CATALOG_PROPERTY_DATE] = {.hint = NODE_WORDS("For example, 2024-03-27, 2024-03 or 2024."),
				   .error = NODE_WORDS("Enter a real date, such as 2024-03-27.")},
	[CATALOG_PROPERTY_DECIMAL] = {.error = NODE_WORDS("Enter a number, such as 30 or 0.5.")},
	[CATALOG_PROPERTY_DURATION] =
		{.hint = NODE_WORDS(
			 "For example, P1D for a day, P1M for a month or PT1H for an hour."),
		 .error = NODE_WORDS("Enter an ISO 8601 duration, such as P1D.")},
	[CATALOG_PROPERTY_LANGUAGE] = {.error = NODE_WORDS(
					       "Enter a language code, such as sw or pt-BR.")},
	[CATALOG_PROPERTY_COUNTRY] = {.error = NODE_WORDS("Enter a country code, such as KE.")},
	[CATALOG_PROPERTY_BYTES] = {.hint = NODE_WORDS("In bytes, or with a unit, such as 12 MB."),
				    .error = NODE_WORDS("Enter a size, such as 12 MB.")},
	[CATALOG_PROPERTY_BOX] = {.hint = NODE_WORDS("West, south, east and north, in degrees."),
				  .error = NODE_WORDS(
					  "Enter four numbers, such as 33.9, -4.7, 41.9, 5.0.")},
	[CATALOG_PROPERTY_GEOMETRY] = {.error = NODE_WORDS("Enter a geometry as WKT or GeoJSON.")},
	[CATALOG_PROPERTY_POLICY] = {.hint = NODE_WORDS("ODRL policies, as JSON."),
				     .error = NODE_WORDS(
					     "Enter a JSON object or a list of objects.")},
};

static const char *first_of(const char *text, const char *fallback)
{
	return text != NULL ? text : fallback;
}

struct editor_wording editor_wording_of(const struct catalog_property *property)
{
	bool has_lines = property->is_list && property->type >= CATALOG_PROPERTY_CLASSES &&
			 property->type != CATALOG_PROPERTY_LANGUAGE;
	struct editor_wording wording = {
		.label = first_of(property->label, property->name),
		.hint = first_of(types[property->type].hint,
				 has_lines ? NODE_WORDS("Enter one per line.") : ""),
		.add = first_of(types[property->type].add, NODE_WORDS("Add another")),
		.error = first_of(types[property->type].error,
				  NODE_WORDS("Enter plain text, without markup.")),
	};

	for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
		if (strcmp(fields[i].name, property->name) != 0 ||
		    (fields[i].class != ANY &&
		     catalog_property_find(fields[i].class, property->name) != property))
			continue;
		wording.label = first_of(fields[i].label, wording.label);
		wording.hint = first_of(fields[i].hint, wording.hint);
		wording.is_common = fields[i].is_common;
	}
	return wording;
}

/* Where properties.txt has no label, or one that is unclear in a menu.  The reader turns a landing
 * page that is a data file into a download link. */
const char *editor_wording_of_target(const char *target)
{
	static const char *const labels[][2] = {
		{"identifier.doi", NODE_WORDS("DOI")},
		{"landingPage", NODE_WORDS("Landing page or file link")},
		{"distribution.downloadURL", NODE_WORDS("File: download link")},
		{"distribution.accessURL", NODE_WORDS("File: link to a page or service")},
		{"distribution.title", NODE_WORDS("File: title")},
		{"distribution.description", NODE_WORDS("File: description")},
		{"distribution.format", NODE_WORDS("File: format")},
		{"distribution.mediaType", NODE_WORDS("File: media type")},
		{"distribution.byteSize", NODE_WORDS("File: size")},
		{"fee.currency", NODE_WORDS("Fee: currency")},
		{"fee.period", NODE_WORDS("Fee: billing period")},
		{"frequency", NODE_WORDS("Update frequency")},
		{"temporal.start", NODE_WORDS("Time period: start")},
		{"temporal.end", NODE_WORDS("Time period: end")},
		{"contact.name", NODE_WORDS("Contact: name")},
		{"contact.email", NODE_WORDS("Contact: email address")},
		{"contact.phone", NODE_WORDS("Contact: telephone number")},
		{"contact.url", NODE_WORDS("Contact: website")},
		{"publisher.name", NODE_WORDS("Publisher")},
		{"publisher.email", NODE_WORDS("Publisher: email address")},
		{"publisher.url", NODE_WORDS("Publisher: website")},
		{"publisher.id", NODE_WORDS("Publisher: identifier")},
		{"publisher.type", NODE_WORDS("Publisher: type")},
		{"spatial.bbox", NODE_WORDS("Bounding box")},
		{"spatial.geometry", NODE_WORDS("Geometry")},
		{"spatial.west", NODE_WORDS("West")},
		{"spatial.south", NODE_WORDS("South")},
		{"spatial.east", NODE_WORDS("East")},
		{"spatial.north", NODE_WORDS("North")},
		{"spatial.longitude", NODE_WORDS("Longitude")},
		{"spatial.latitude", NODE_WORDS("Latitude")},
		{"column.name", NODE_WORDS("Column: name")},
		{"column.names", NODE_WORDS("List of column names")},
		{"column.type", NODE_WORDS("Column: type")},
		{"column.description", NODE_WORDS("Column: description")},
		{"column.table", NODE_WORDS("Column: table")},
		{"fee", NODE_WORDS("Fee")},
		{"personal_data", NODE_WORDS("Personal data")},
		{"sample", NODE_WORDS("Link to a sample")},
		{"purpose.research", NODE_WORDS("Research")},
		{"purpose.education", NODE_WORDS("Education")},
		{"purpose.commercial", NODE_WORDS("Commercial use")},
		{"purpose.ai-training", NODE_WORDS("AI training")},
		{"purpose.redistribution", NODE_WORDS("Redistribution")},
	};

	for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
		if (strcmp(labels[i][0], target) == 0)
			return labels[i][1];
	return NULL;
}
