#include "catalog/reader/xml/schema.h"

#include <string.h>

#include "catalog/base/iri.h"
#include "catalog/reader/xml/atom.h"
#include "catalog/reader/xml/datacite.h"
#include "catalog/reader/xml/ddi.h"
#include "catalog/reader/xml/dublin.h"
#include "catalog/reader/xml/eml.h"
#include "catalog/reader/xml/fgdc.h"
#include "catalog/reader/xml/iso.h"
#include "catalog/reader/xml/layers.h"
#include "catalog/reader/xml/sdmx.h"

static const struct catalog_reader_elements_mixed plain = {0};

static const struct catalog_reader_schema formats[] = {
	{"MD_Metadata", "", catalog_reader_iso_build, NULL, NULL},
	{"MI_Metadata", "", catalog_reader_iso_build, NULL, NULL},
	{"CHE_MD_Metadata", "", catalog_reader_iso_build, NULL, NULL}, /* Switzerland's profile */
	{"codeBook", "", catalog_reader_ddi_build, catalog_reader_ddi_without,
	 &catalog_reader_ddi_mixed},
	{"resource", "http://datacite.org/schema/", catalog_reader_datacite_build, NULL, &plain},
	{"eml", "eml", catalog_reader_eml_build, catalog_reader_eml_without,
	 &catalog_reader_eml_mixed},
	{"eml", "https://eml.ecoinformatics.org/", catalog_reader_eml_build,
	 catalog_reader_eml_without, &catalog_reader_eml_mixed},
	{"idinfo", "", catalog_reader_fgdc_build, NULL, &plain},
	{"Dataflow", "http://www.sdmx.org/", catalog_reader_sdmx_build, NULL, NULL},
	{"Dataflow", "http://www.SDMX.org/", catalog_reader_sdmx_build, NULL, NULL},
	{"entry", "http://www.w3.org/2005/Atom", catalog_reader_atom_build, NULL, NULL},
	{"Layer", "http://www.opengis.net/wms", catalog_reader_layers_build,
	 catalog_reader_layers_without, NULL},
	{"FeatureType", "http://www.opengis.net/wfs", catalog_reader_layers_build,
	 catalog_reader_layers_without, NULL},
	{"dc", "", catalog_reader_dublin_build, NULL, &plain},
	{"qualifieddc", "", catalog_reader_dublin_build, NULL, &plain}, /* of DSpace */
	{"Record", "http://www.opengis.net/cat/csw", catalog_reader_dublin_build, NULL, &plain},
	{"SummaryRecord", "http://www.opengis.net/cat/csw", catalog_reader_dublin_build, NULL,
	 &plain},
	{"BriefRecord", "http://www.opengis.net/cat/csw", catalog_reader_dublin_build, NULL,
	 &plain},
};

const struct catalog_reader_schema *
catalog_reader_schema_find(const struct catalog_reader_element *element)
{
	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
		if (strcmp(element->name, formats[i].name) == 0 &&
		    strncmp(element->space, formats[i].space, strlen(formats[i].space)) == 0)
			return &formats[i];
	return NULL;
}

/* RDF/XML begins with rdf:RDF or with a node, whose vocabulary may be anybody's. */
static bool is_rdf(const struct catalog_reader_element *element, bool has_rdf)
{
	const char *prefix, *space;

	if (strcmp(element->name, "RDF") == 0)
		return true;
	for (size_t i = 0; catalog_iri_prefix_at(i, &prefix, &space); i++)
		if (strcmp(element->space, space) == 0)
			return true;
	return has_rdf && catalog_reader_schema_find(element) == NULL &&
	       strcmp(element->name, "OAI-PMH") != 0 && strncmp(element->name, "GetRecord", 9) != 0;
}

/* Whether the root element is that of a workbook that is one XML file. */
static bool is_workbook(const struct catalog_reader_element *element)
{
	return (strcmp(element->name, "Workbook") == 0 &&
		strcmp(element->space, "urn:schemas-microsoft-com:office:spreadsheet") == 0) ||
	       (strcmp(element->name, "document") == 0 &&
		strcmp(element->space, "urn:oasis:names:tc:opendocument:xmlns:office:1.0") == 0);
}

enum catalog_reader_format
catalog_reader_schema_of_root(const struct catalog_reader_element *element, bool has_rdf)
{
	return is_workbook(element)       ? CATALOG_READER_WORKBOOK
	       : is_rdf(element, has_rdf) ? CATALOG_READER_RDFXML
					  : CATALOG_READER_XML;
}
