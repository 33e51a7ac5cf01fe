/* Metadata records may stand alone, or be wrapped in a CSW or OAI-PMH response or any other
 * envelope.  So the reader descends into every element until it finds a record in a supported
 * format.  Other information in a response (totals, deletions) is handled where it occurs. */
#include "catalog/reader/xml/envelope.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/text.h"
#include "catalog/base/value_get.h"
#include "catalog/format/build/build.h"
#include "catalog/format/build/field.h"
#include "catalog/format/build/tree.h"
#include "catalog/format/text/literature.h"
#include "catalog/reader/core/format.h"
#include "catalog/reader/core/invenio.h"
#include "catalog/reader/core/portal_link.h"
#include "catalog/reader/core/versions.h"
#include "catalog/reader/xml/atom.h"
#include "catalog/reader/xml/datacite.h"
#include "catalog/reader/xml/elements.h"
#include "catalog/reader/xml/fgdc.h"
#include "catalog/reader/xml/frame.h"
#include "catalog/reader/xml/layers.h"
#include "catalog/reader/xml/schema.h"
#include "catalog/reader/xml/sdmx.h"
#include "catalog/reader/xml/unmapped.h"

#define NAME_BYTES   80
#define SPACE_BYTES  200
#define DISTINFO_MAX 16 /* in one FGDC record; further ones are only reported */
#define FOUND        1  /* callback result that stops parsing at the root element */

/* A copy of an element's names. */
struct named {
	char name[NAME_BYTES];
	char space[SPACE_BYTES];
};

struct reading {
	const struct catalog_reader_options *options;
	struct catalog_reader_sink *sink;
	struct catalog_reader_error *error;
	struct named root;
	unsigned depth; /* open elements that are not collected whole */
	const struct catalog_reader_schema
		*format; /* of the record being collected; NULL for other elements */
	bool has_rdf;    /* embedded RDF, read in a separate pass at the end */
	bool is_answer;  /* a search response, which may be empty */
	struct catalog_reader_layers layers; /* a map server's own metadata */
	struct catalog_value *layer_texts;   /* of its outermost layer, without attributes */
	struct catalog_reader_unmapped unmapped;

	struct {                      /* a CSW response */
		unsigned depth;       /* of its records; 0: outside */
		struct named item;    /* the current record, if its format is unknown */
		uint64_t line, count; /* its line, and the number of records before it */
	} csw;

	struct { /* an FGDC record, whose sections are siblings */
		const struct catalog_reader_schema *format; /* NULL before its idinfo */
		struct catalog_value *record;               /* idinfo */
		struct catalog_value *distinfos;            /* a list */
		struct catalog_value *texts;                /* of both, by name */
		unsigned depth;
		uint64_t line;
	} fgdc;

	struct { /* an OAI-PMH record */
		bool is_open;
		bool has_metadata;
		uint64_t line;
		struct catalog_value *header;
		struct named unknown; /* its first element in an unsupported format */
	} oai;
};

/* --- unsupported formats ---------------------------------------------------------------------- */

/* Recognises unsupported XML formats and suggests an alternative. */

#define UNSUPPORTED_EMPTY "*" /* for child: nothing of the file could be read */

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
	{"WMS_Capabilities", "", UNSUPPORTED_EMPTY, "a map service without layers", ISO},
	{"WFS_Capabilities", "", UNSUPPORTED_EMPTY, "a map service without layers", ISO},
	{"WMT_MS_Capabilities", "", UNSUPPORTED_EMPTY, "a map service without layers", ISO},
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
	{"feed", "Atom", UNSUPPORTED_EMPTY, "an Atom feed that does not list datasets",
	 "use the feed of an INSPIRE download service, or list the datasets in a table"},
	{"rss", "", NULL, "an RSS feed", "export DCAT, or list the datasets in a table"},
	{"urlset", "", NULL, "a sitemap", "export DCAT"},
	{"sitemapindex", "", NULL, "a sitemap", "export DCAT"},
	{"Structure", "sdmx", UNSUPPORTED_EMPTY, "SDMX without dataflows",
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

/* Whether an XML file is of such a format by its root element and one of the elements in that;
 * child NULL asks about the root alone.  If so, *ret_error says which. */
static bool unsupported_is(const struct catalog_reader_element *root, const char *child,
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

/* Say of any other file that nobody here knows it. */
static void unsupported_explain(const struct catalog_reader_element *root,
				struct catalog_reader_error *ret_error)
{
	snprintf(ret_error->text, sizeof ret_error->text,
		 "unsupported XML format with the root element \"%.60s\"%s%.80s%s; export DCAT, "
		 "ISO 19139, DDI Codebook or DataCite",
		 root->name, root->space[0] == '\0' ? "" : " in the namespace \"", root->space,
		 root->space[0] == '\0' ? "" : "\"");
}

/* Describe a server's error response, given the value of its error element (or NULL). */
static void unsupported_explain_error(const struct catalog_value *error,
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

/* --- the envelope ----------------------------------------------------------------------------- */

static void copy_named(const struct catalog_reader_element *element, struct named *ret_named)
{
	snprintf(ret_named->name, sizeof ret_named->name, "%s", element->name);
	snprintf(ret_named->space, sizeof ret_named->space, "%s", element->space);
}

/* --- records --------------------------------------------------------------------------------- */

static const char *header_id(const struct reading *reading)
{
	const struct catalog_value *id = catalog_value_get(reading->oai.header, "identifier");

	return catalog_value_text(catalog_reader_build_first(id));
}

static int put_record(struct reading *reading, uint64_t line, struct catalog_value *record)
{
	const struct catalog_reader_place place = {.line = line};
	const char *id = reading->oai.is_open ? header_id(reading) : NULL;
	const char *name = NULL;
	struct catalog_reader_build build;
	struct catalog_reader_build_target target = {NULL, "", "identifier", "identifier"};
	char data[CATALOG_URL_BYTES_MAX];
	bool has_data = reading->format->build == catalog_reader_sdmx_build &&
			catalog_reader_portal_link_sdmx(reading->options->base_url, record, data);

	/* A repository lists all its items, so skip literature.  A standalone record is
	 * deliberate. */
	if (reading->oai.is_open &&
	    catalog_reader_literature_describes(catalog_value_get(
		    record, reading->format->build == catalog_reader_datacite_build ? "resourceType"
										    : "type"))) {
		catalog_value_free(record);
		return catalog_reader_sink_pass_over(reading->sink);
	}
	reading->format->build(reading->options->default_language, record, &build);
	catalog_value_free(record);
	if (catalog_reader_tree_has(reading->oai.header, "status", "deleted"))
		catalog_reader_hidden_add(&build.hidden, CATALOG_READER_DELETED, true);
	if (has_data && build.error == 0)
		catalog_reader_sdmx_add_link(&build, data);
	if (reading->format->build == catalog_reader_fgdc_build)
		name = catalog_reader_fgdc_add_distinfo(&build, reading->fgdc.distinfos);
	if (id != NULL && build.error == 0) {
		target.into = build.listing;
		catalog_reader_field_lines(&build, &target,
					   catalog_value_get(reading->oai.header, "identifier"));
	}
	catalog_reader_unmapped_add(&reading->unmapped, &build);
	if (id != NULL && reading->format->build == catalog_reader_datacite_build)
		(void)catalog_reader_invenio_settle_access(reading->options->base_url, false,
							   &build); /* it cannot show openness */
	if (id == NULL && reading->format->build == catalog_reader_sdmx_build)
		return catalog_reader_versions_put(reading->sink, &place, &build);
	/* A deletion has only the header's identifier, so use that as the id. */
	return catalog_reader_sink_put(reading->sink, &place, id != NULL ? id : name, &build);
}

/* Put a layer, or the layers nested in it. */
static int put_layers(struct reading *reading, uint64_t line, const struct catalog_value *layer)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM
			     : catalog_reader_layers_gather(&reading->layers, layer, list);

	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++) {
		struct catalog_value *one = catalog_value_clone(catalog_value_at(list, i, NULL));

		catalog_reader_unmapped_use(&reading->unmapped, catalog_reader_layers_times(one));
		r = one == NULL ? -ENOMEM : put_record(reading, line, one);
	}
	catalog_value_free(list);
	return r;
}

static int put_deleted(struct reading *reading)
{
	const struct catalog_reader_place place = {.line = reading->oai.line};
	struct catalog_reader_build build;

	catalog_reader_build_init(&build, reading->options->default_language);
	catalog_reader_hidden_add(&build.hidden, CATALOG_READER_DELETED, true);
	return catalog_reader_sink_put(reading->sink, &place, header_id(reading), &build);
}

/* Reject a record in an unsupported format. */
static int reject_unknown(struct reading *reading, uint64_t line, const struct named *unknown,
			  const char *expected)
{
	const struct catalog_reader_place place = {.line = line};
	bool has_space = unknown->space[0] != '\0';
	char found[NAME_BYTES + SPACE_BYTES + 10];

	snprintf(found, sizeof found, "%s%s%s%s",
		 unknown->name[0] == '\0' ? "no metadata" : unknown->name, has_space ? " (" : "",
		 unknown->space, has_space ? ")" : "");
	return catalog_reader_sink_reject(reading->sink, &place, found, expected);
}

/* --- FGDC ------------------------------------------------------------------------------------ */

static bool is_distinfo(const struct reading *reading, const struct catalog_reader_element *element)
{
	return strcmp(element->name, "distinfo") == 0 &&
	       (reading->fgdc.texts == NULL || reading->fgdc.depth == reading->depth) &&
	       catalog_value_count(reading->fgdc.distinfos) < DISTINFO_MAX;
}

/* Keep idinfo or distinfo (taken) until the record ends. */
static int hold_fgdc(struct reading *reading, const struct catalog_reader_element *element,
		     struct catalog_value *value)
{
	int r = 0;

	reading->fgdc.depth = reading->depth;
	if (reading->fgdc.texts == NULL) {
		reading->fgdc.texts = catalog_value_new_map();
		reading->fgdc.distinfos = catalog_value_new_list();
	}
	if (reading->format != NULL) {
		reading->fgdc.format = reading->format;
		reading->fgdc.record = value;
		reading->fgdc.line = element->line;
	} else {
		catalog_map_push(&r, reading->fgdc.distinfos, value);
	}
	if (r != 0 || reading->fgdc.texts == NULL)
		return -ENOMEM;
	return element->texts == NULL
		       ? 0
		       : catalog_reader_build_add(reading->fgdc.texts, element->name,
						  catalog_value_clone(element->texts));
}

/* Put the record that is being kept, if there is one and is_wanted is set, and release it. */
static int end_fgdc(struct reading *reading, bool is_wanted)
{
	const struct catalog_reader_schema *next = reading->format;
	int r = 0;

	if (reading->fgdc.record != NULL && is_wanted) {
		reading->format = reading->fgdc.format;
		r = put_record(reading, reading->fgdc.line, reading->fgdc.record);
		reading->format = next;
		catalog_reader_unmapped_check(&reading->unmapped, "metadata", reading->fgdc.texts);
	} else {
		catalog_value_free(reading->fgdc.record);
	}
	catalog_value_free(reading->fgdc.distinfos);
	catalog_value_free(reading->fgdc.texts);
	memset(&reading->fgdc, 0, sizeof reading->fgdc);
	return r;
}

/* --- CSW ------------------------------------------------------------------------------------- */

/* Track the depth of a response's records, and the start of a record in an unknown format. */
static void begin_csw(struct reading *reading, const struct catalog_reader_element *element)
{
	if (strcmp(element->name, "SearchResults") == 0 ||
	    strcmp(element->name, "GetRecordByIdResponse") == 0) {
		reading->csw.depth = reading->depth + 1;
	} else if (reading->csw.depth > 0 && reading->depth == reading->csw.depth) {
		copy_named(element, &reading->csw.item);
		reading->csw.line = element->line;
		reading->csw.count = reading->sink->count;
	}
}

/* Handle the end of an element that was not collected.  If it was a CSW record and produced
 * nothing, reject it. */
static int end_csw(struct reading *reading)
{
	if (reading->depth < reading->csw.depth)
		reading->csw.depth = 0;
	if (reading->csw.depth == 0 || reading->depth != reading->csw.depth ||
	    reading->sink->count != reading->csw.count)
		return 0;
	return reject_unknown(reading, reading->csw.line, &reading->csw.item,
			      "ISO 19139 or csw:Record; request another outputSchema");
}

/* --- OAI-PMH --------------------------------------------------------------------------------- */

static bool is_oai(const struct reading *reading)
{
	return strcmp(reading->root.name, "OAI-PMH") == 0;
}

/* Handle an element of OAI-PMH itself.  Returns whether it is one. */
static bool begin_oai(struct reading *reading, const struct catalog_reader_element *element,
		      struct catalog_reader_elements_wish *ret_wish)
{
	static const char *const whole[] = {"header", "about", "resumptionToken", "error"};

	if (!is_oai(reading) || strcmp(element->space, reading->root.space) != 0)
		return false;
	for (size_t i = 0; i < sizeof whole / sizeof *whole; i++)
		ret_wish->is_whole = ret_wish->is_whole || strcmp(element->name, whole[i]) == 0;
	if (strcmp(element->name, "record") == 0) {
		reading->oai.is_open = true;
		reading->oai.line = element->line;
	}
	return true;
}

static const struct catalog_reader_element datacite_resource = {
	.space = "http://datacite.org/schema/kernel-4", .name = "resource"};

/* pycsw 3 writes DataCite's records without their namespace. */
static bool is_bare_datacite(const struct reading *reading,
			     const struct catalog_reader_element *element)
{
	return reading->oai.is_open && reading->oai.unknown.name[0] == '\0' &&
	       strcmp(element->name, datacite_resource.name) == 0 &&
	       (element->space[0] == '\0' || strcmp(element->space, reading->root.space) == 0);
}

/* Derive the total from a resumption token: its cursor, list size, and whether a page follows. */
static int take_token(struct reading *reading, const struct catalog_value *token)
{
	char room[32];
	const char *text = catalog_reader_build_text(token, room);
	uint64_t here = catalog_text_number(catalog_value_find_text(token, "cursor")) +
			reading->sink->count + (text != NULL);
	uint64_t total = catalog_text_number(catalog_value_find_text(token, "completeListSize"));

	if (total > 0 && text != NULL && strcmp(text, "0") == 0) /* pycsw's last page */
		here = 0;
	return catalog_reader_sink_total(reading->sink, total > here ? total : here);
}

/* End an OAI-PMH record.  If it had no readable metadata, report it as deleted or reject it. */
static int end_oai_record(struct reading *reading)
{
	int r = 0;

	if (!reading->oai.has_metadata &&
	    catalog_reader_tree_has(reading->oai.header, "status", "deleted"))
		r = put_deleted(reading);
	else if (!reading->oai.has_metadata)
		r = reject_unknown(reading, reading->oai.line, &reading->oai.unknown,
				   "oai_dc, DataCite, DDI Codebook or ISO 19139; request another "
				   "metadataPrefix");
	catalog_value_free(reading->oai.header);
	memset(&reading->oai, 0, sizeof reading->oai);
	return r;
}

/* --- WMS ------------------------------------------------------------------------------------- */

static const struct catalog_reader_element wms_layer = {.space = "http://www.opengis.net/wms",
							.name = "Layer"};

static bool is_wms(const struct reading *reading)
{
	return strcmp(reading->root.name, "WMS_Capabilities") == 0 ||
	       strcmp(reading->root.name, "WMT_MS_Capabilities") == 0;
}

/* The outermost layer begins, or one of its children. */
static int begin_layer(struct reading *reading, const struct catalog_reader_element *element,
		       struct catalog_reader_elements_wish *ret_wish)
{
	struct catalog_reader_layers *layers = &reading->layers;
	bool is_layer = strcmp(element->name, wms_layer.name) == 0;

	reading->format = is_layer ? catalog_reader_schema_find(&wms_layer) : NULL;
	ret_wish->is_whole = layers->root != NULL;
	ret_wish->without = catalog_reader_layers_without;
	layers->has_inner = layers->root != NULL && (layers->has_inner || is_layer);
	if (layers->root != NULL)
		return 0;
	layers->root_line = element->line;
	layers->root_bytes = 0;
	layers->root = catalog_value_new_map();
	return layers->root == NULL ? -ENOMEM : 0;
}

static int add_to_layer(struct reading *reading, const struct catalog_reader_element *element,
			const struct catalog_value *value, const struct catalog_problem *problem)
{
	const struct catalog_reader_place place = {.line = element->line};
	int r;

	if (problem != NULL)
		return catalog_reader_sink_reject(reading->sink, &place, problem->found,
						  problem->expected);
	r = catalog_reader_layers_add(&reading->layers, element->name, value);
	if (r == 0 && element->texts != NULL &&
	    catalog_value_get(reading->layers.root, element->name) != NULL)
		r = catalog_reader_frame_add_child(&reading->layer_texts, element->name,
						   catalog_value_clone(element->texts));
	return r != -E2BIG ? r
			   : catalog_reader_sink_reject(reading->sink, &place, element->name,
							"at most 8 MiB of elements in one layer");
}

/* The outermost layer is a dataset if it contains no other.  Otherwise report its unused
 * elements. */
static int end_layer(struct reading *reading)
{
	struct catalog_value *root = reading->layers.root;
	int r = 0;

	reading->layers.root = NULL;
	if (!reading->layers.has_inner) {
		reading->format = catalog_reader_schema_find(&wms_layer);
		r = put_layers(reading, reading->layers.root_line, root);
		catalog_reader_unmapped_check(&reading->unmapped, wms_layer.name,
					      reading->layer_texts);
	}
	for (size_t i = 0; reading->layers.has_inner && i < catalog_value_count(root); i++) {
		struct catalog_reader_element child = {.space = wms_layer.space};

		(void)catalog_value_at(root, i, &child.name); /* only the key matters */
		child.has_text = !catalog_reader_layers_inherit(child.name);
		catalog_reader_unmapped_enter(&reading->unmapped);
		catalog_reader_unmapped_leave(&reading->unmapped, &child);
	}
	catalog_value_free(root);
	catalog_value_free(reading->layer_texts);
	reading->layer_texts = NULL;
	return r;
}

/* --- elements -------------------------------------------------------------------------------- */

static int begin(void *arg, const struct catalog_reader_element *element,
		 const struct catalog_value *attributes,
		 struct catalog_reader_elements_wish *ret_wish)
{
	struct reading *reading = arg;
	const struct catalog_reader_element root = {.space = reading->root.space,
						    .name = reading->root.name};
	int r = 0;

	reading->format = catalog_reader_schema_find(
		is_bare_datacite(reading, element) ? &datacite_resource : element);
	if (reading->depth == 0) {
		copy_named(element, &reading->root);
		reading->sink->is_repository = is_oai(reading);
		if (reading->format == NULL && unsupported_is(element, NULL, reading->error))
			return -EBADMSG;
	} else if (reading->depth == 1 && reading->format == NULL && reading->sink->count == 0 &&
		   reading->fgdc.record == NULL &&
		   unsupported_is(&root, element->name, reading->error)) {
		return -EBADMSG;
	}
	if (reading->format != NULL && reading->fgdc.record != NULL)
		r = end_fgdc(reading, true);
	if (r != 0)
		return r;
	/* WMS 1.1 has no namespace. */
	if (reading->layers.root != NULL ||
	    (is_wms(reading) && strcmp(element->name, wms_layer.name) == 0)) {
		r = begin_layer(reading, element, ret_wish);
	} else if (reading->format != NULL) {
		ret_wish->is_whole = true;
		ret_wish->without = reading->format->without;
		ret_wish->mixed = reading->format->mixed;
	} else if (is_distinfo(reading, element) || strcmp(element->name, "RDF") == 0 ||
		   (strcmp(element->name, "Exception") == 0 && !is_wms(reading)) ||
		   strcmp(element->name, "ServiceException") == 0) {
		ret_wish->is_whole = true; /* in WMS, Exception lists the formats of errors */
	} else if (strcmp(element->name, "SearchResults") == 0) {
		reading->is_answer = true;
		begin_csw(reading, element);
		r = catalog_reader_sink_total(reading->sink,
					      catalog_text_number(catalog_value_find_text(
						      attributes, "numberOfRecordsMatched")));
	} else if (!begin_oai(reading, element, ret_wish)) {
		r = catalog_reader_layers_look(&reading->layers, element, attributes,
					       &ret_wish->is_whole);
		begin_csw(reading, element);
		if (reading->oai.is_open && reading->oai.unknown.name[0] == '\0')
			copy_named(element, &reading->oai.unknown);
	}
	reading->depth += !ret_wish->is_whole;
	if (!ret_wish->is_whole)
		catalog_reader_unmapped_enter(&reading->unmapped);
	return r;
}

static int whole(void *arg, const struct catalog_reader_element *element,
		 struct catalog_value *value, const struct catalog_problem *problem)
{
	struct reading *reading = arg;
	const struct catalog_reader_place place = {.line = element->line};
	int r = 0;

	if (reading->format != NULL) {
		/* Further metadata in one OAI-PMH record repeat the first in another format. */
		bool is_more = reading->oai.is_open && reading->oai.has_metadata;

		reading->oai.has_metadata = reading->oai.is_open;
		if (problem == NULL && reading->format->build == catalog_reader_atom_build &&
		    !catalog_reader_atom_is(value))
			r = 0; /* perhaps a news entry */
		else if (value != NULL && reading->format->build == catalog_reader_layers_build)
			r = put_layers(reading, element->line, value);
		else if (problem != NULL && !is_more)
			r = catalog_reader_sink_reject(reading->sink, &place, problem->found,
						       problem->expected);
		else if (value == NULL && !is_more)
			r = catalog_reader_sink_reject(reading->sink, &place, "nothing",
						       "a record with a title");
		else if (!is_more) {
			r = reading->format->build == catalog_reader_fgdc_build
				    ? hold_fgdc(reading, element, value)
				    : put_record(reading, element->line, value);
			value = NULL;
		}
	} else if (reading->layers.root != NULL) {
		r = add_to_layer(reading, element, value, problem);
	} else if (strcmp(element->name, "distinfo") == 0) {
		if (problem != NULL)
			catalog_reader_unmapped_omit(&reading->unmapped, "metadata/distinfo");
		r = value == NULL ? 0 : hold_fgdc(reading, element, value);
		value = NULL;
	} else if (strcmp(element->name, "RDF") == 0) {
		reading->has_rdf = true;
		reading->oai.has_metadata = reading->oai.is_open;
		reading->csw.count--; /* not unknown: the RDF is read later */
	} else if (strcmp(element->name, "header") == 0) {
		catalog_value_free(reading->oai.header);
		reading->oai.header = value;
		return 0;
	} else if (strcmp(element->name, "resumptionToken") == 0) {
		r = take_token(reading, value);
	} else if (!catalog_reader_layers_take(&reading->layers, element, value, &r) &&
		   strcmp(element->name, "about") != 0) {
		unsupported_explain_error(value, reading->error);
		r = -EBADMSG;
	}
	catalog_reader_unmapped_check(&reading->unmapped, element->name, element->texts);
	catalog_value_free(value);
	return r;
}

static int end(void *arg, const struct catalog_reader_element *element)
{
	struct reading *reading = arg;
	/* The elements of a protocol's response say nothing about the datasets. */
	const struct catalog_reader_element silent = {.name = element->name};
	int r = reading->layers.root != NULL ? end_layer(reading) : 0;

	if (r == 0 && reading->fgdc.depth == reading->depth)
		r = end_fgdc(reading, true);
	if (r != 0)
		return r;
	reading->depth--;
	catalog_reader_unmapped_leave(&reading->unmapped,
				      is_oai(reading) || reading->is_answer ? &silent : element);
	if (reading->oai.is_open && strcmp(element->name, "record") == 0 &&
	    strcmp(element->space, reading->root.space) == 0)
		return end_oai_record(reading);
	return end_csw(reading);
}

int catalog_reader_envelope_read(struct catalog_reader_source *source,
				 const struct catalog_reader_options *options,
				 struct catalog_reader_sink *sink,
				 struct catalog_reader_error *ret_error)
{
	struct reading reading = {.options = options, .sink = sink, .error = ret_error};
	const struct catalog_reader_elements elements = {begin, whole, end, &reading};
	int r, closed;

	/* A deleted record has no content, so it is always left out. */
	sink->leave_out |= 1u << CATALOG_READER_DELETED;
	r = catalog_reader_elements_read(source, &elements, ret_error);
	/* A record before an XML error counts, as in the other formats. */
	closed = end_fgdc(&reading, r == 0 || r == -EBADMSG);
	if (r == 0)
		r = closed;
	if (r == 0 && reading.has_rdf)
		r = catalog_reader_rdf_read(source, options, CATALOG_READER_RDFXML, sink,
					    ret_error);
	if (r == 0 && sink->count == 0 && !reading.is_answer) {
		const struct catalog_reader_element root = {.space = reading.root.space,
							    .name = reading.root.name};

		r = -EBADMSG;
		if (!unsupported_is(&root, UNSUPPORTED_EMPTY, ret_error)) {
			unsupported_explain(&root, ret_error);
			r = -ENOENT;
		}
	}
	closed = catalog_reader_unmapped_close(&reading.unmapped, r == 0 ? options->noted : NULL,
					       options->noted_arg);
	catalog_value_free(reading.oai.header);
	catalog_value_free(reading.layer_texts);
	catalog_reader_layers_close(&reading.layers);
	return r != 0 ? r : closed;
}

/* --- format detection ------------------------------------------------------------------------ */

/* The input and result of inspecting the root element. */
struct look {
	bool has_rdf;
	enum catalog_reader_format format;
};

static int begin_root(void *arg, const struct catalog_reader_element *element,
		      const struct catalog_value *attributes,
		      struct catalog_reader_elements_wish *ret_wish)
{
	struct look *look = arg;

	(void)attributes;
	(void)ret_wish;
	look->format = catalog_reader_schema_of_root(element, look->has_rdf);
	return FOUND;
}

int catalog_reader_envelope_detect(struct catalog_reader_source *source, bool has_rdf,
				   enum catalog_reader_format *ret_format,
				   struct catalog_reader_error *ret_error)
{
	struct look look = {.has_rdf = has_rdf};
	/* Parsing stops at the first element, so the other callbacks are never called. */
	const struct catalog_reader_elements elements = {begin_root, NULL, NULL, &look};
	int r = catalog_reader_elements_read(source, &elements, ret_error);

	if (r != FOUND)
		return r;
	*ret_format = look.format;
	return 0;
}
