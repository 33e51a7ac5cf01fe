#include "catalog/reader/xml/unsupported.h"

#include <stdio.h>
#include <string.h>

#include "catalog/format/build/build.h"

#define ISO     "export ISO 19139 or DCAT"
#define CSW     "use the GetRecords response instead"
#define OAI     "use the ListRecords response instead"
#define LIBRARY "export Dublin Core (oai_dc), DataCite or DCAT"
#define DATA    "the file contains data, so publish its metadata instead, as DCAT, ISO 19139 or CSV"

static const struct {
	const char *root;
	const char *space; /* a part of its namespace; "": any */
	const char *child; /* an element in it; NULL: any */
	const char *name;
	const char *instead;
} formats[] = {
	{"metadata", "", "dataIdInfo", "ArcGIS metadata", ISO},
	{"DIF", "", NULL, "NASA DIF metadata", ISO},
	{"FC_FeatureCatalogue", "", NULL, "a feature catalogue (ISO 19110)", ISO},
	{"DDIInstance", "", NULL, "DDI Lifecycle", "export DDI Codebook 2.5 or DCAT"},
	{"FragmentInstance", "ddi", NULL, "DDI Lifecycle", "export DDI Codebook 2.5 or DCAT"},
	{"Capabilities", "/cat/csw", NULL, "a CSW capabilities document", CSW},
	{"Capabilities", "", NULL, "the capabilities document of an unsupported map service",
	 "use the WMS or WFS GetCapabilities response of the server"},
	{"WMS_Capabilities", "", CATALOG_READER_UNSUPPORTED_EMPTY, "a map service without layers",
	 ISO},
	{"WFS_Capabilities", "", CATALOG_READER_UNSUPPORTED_EMPTY, "a map service without layers",
	 ISO},
	{"WMT_MS_Capabilities", "", CATALOG_READER_UNSUPPORTED_EMPTY,
	 "a map service without layers", ISO},
	{"WCS_Capabilities", "", NULL, "the capabilities document of an unsupported map service",
	 "use the WMS or WFS GetCapabilities response of the server"},
	{"OAI-PMH", "", "Identify", "an OAI-PMH Identify response", OAI},
	{"OAI-PMH", "", "ListSets", "an OAI-PMH ListSets response", OAI},
	{"OAI-PMH", "", "ListIdentifiers", "an OAI-PMH ListIdentifiers response", OAI},
	{"OAI-PMH", "", "ListMetadataFormats", "an OAI-PMH ListMetadataFormats response", OAI},
	{"collection", "MARC21", NULL, "MARC 21", LIBRARY},
	{"record", "MARC21", NULL, "MARC 21", LIBRARY},
	{"mods", "", NULL, "MODS", LIBRARY},
	{"modsCollection", "", NULL, "MODS", LIBRARY},
	{"mets", "", NULL, "METS", LIBRARY},
	{"ead", "", NULL, "EAD", LIBRARY},
	{"CMD", "", NULL, "CMDI", LIBRARY},
	{"TEI", "", NULL, "TEI", LIBRARY},
	{"feed", "Atom", CATALOG_READER_UNSUPPORTED_EMPTY,
	 "an Atom feed that does not list datasets",
	 "use the feed of an INSPIRE download service, or list the datasets in a table"},
	{"rss", "", NULL, "an RSS feed", "export DCAT, or list the datasets in a table"},
	{"urlset", "", NULL, "a sitemap", "export DCAT"},
	{"sitemapindex", "", NULL, "a sitemap", "export DCAT"},
	{"Structure", "sdmx", CATALOG_READER_UNSUPPORTED_EMPTY, "SDMX without dataflows",
	 "request the dataflows (/dataflow/AGENCY) instead"},
	{"GenericData", "sdmx", NULL, "SDMX", DATA},
	{"catalog", "thredds", NULL, "a THREDDS catalogue, which lists files rather than datasets",
	 "export ISO 19139 with ncISO, or list the datasets in a table"},
	{"tree", "eurostat", NULL, "the Eurostat table of contents in XML",
	 "use the text version, table_of_contents_en.txt"},
	{"sparql", "sparql-results", NULL, "SPARQL results in XML",
	 "request JSON or CSV results with a variable named ?title"},
	{"sources", "worldbank", NULL, "a World Bank API response", "list the datasets in a table"},
	{"Workbook", "gnumeric", NULL, "a Gnumeric workbook", "save it as .xlsx or .ods"},
	{"Objs", "powershell", NULL, "PowerShell Export-Clixml output", "use Export-Csv instead"},
	{"response", "", "summary", "a GeoNetwork search response", ISO},
	{"kml", "", NULL, "KML", DATA},
	{"gpx", "", NULL, "GPX", DATA},
	{"FeatureCollection", "", NULL, "GML", DATA},
};

bool catalog_reader_unsupported_is(const struct catalog_reader_element *root, const char *child,
				   struct catalog_reader_error *ret_error)
{
	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
		const char *wanted = formats[i].child;

		if (strcmp(root->name, formats[i].root) != 0 ||
		    strcasestr(root->space, formats[i].space) == NULL ||
		    (wanted != NULL && (child == NULL || strcmp(child, wanted) != 0)))
			continue;
		snprintf(ret_error->text, sizeof ret_error->text,
			 "unsupported input: %s (root element \"%s\"); %s", formats[i].name,
			 root->name, formats[i].instead);
		return true;
	}
	return false;
}

void catalog_reader_unsupported_explain(const struct catalog_reader_element *root,
					struct catalog_reader_error *ret_error)
{
	snprintf(ret_error->text, sizeof ret_error->text,
		 "unsupported XML format with the root element \"%.60s\"%s%.80s%s; export DCAT, "
		 "ISO 19139, DDI Codebook or DataCite",
		 root->name, root->space[0] == '\0' ? "" : " in the namespace \"", root->space,
		 root->space[0] == '\0' ? "" : "\"");
}

void catalog_reader_unsupported_explain_error(const struct catalog_value *error,
					      struct catalog_reader_error *ret_error)
{
	const char *code = catalog_value_text(catalog_value_get(error, "code"));
	char room[32];
	const char *text = catalog_reader_build_text(error, room);

	if (code == NULL)
		code = catalog_value_text(catalog_value_get(error, "exceptionCode"));
	if (text == NULL)
		text = catalog_value_text(catalog_value_get(error, "ExceptionText"));
	snprintf(ret_error->text, sizeof ret_error->text,
		 "the input is an error response from a server, not a catalogue: %.60s%s%.150s; "
		 "repeat the request",
		 code == NULL ? "" : code, code == NULL || text == NULL ? "" : ": ",
		 text == NULL ? "" : text);
}
