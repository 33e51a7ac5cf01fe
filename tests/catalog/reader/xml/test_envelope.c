#include "tests/catalog/reading.h"

#include "catalog/reader/core/files.h"

#define ISO(id)                                                                                    \
	"<gmd:MD_Metadata xmlns:gmd=\"http://www.isotc211.org/2005/gmd\" xmlns:gco=\"urn:gco\">"   \
	"<gmd:fileIdentifier><gco:CharacterString>" id                                             \
	"</gco:CharacterString></gmd:fileIdentifier>"                                              \
	"<gmd:identificationInfo><gmd:MD_DataIdentification><gmd:citation><gmd:CI_Citation>"       \
	"<gmd:title><gco:CharacterString>T</gco:CharacterString></gmd:title></gmd:CI_Citation>"    \
	"</gmd:citation></gmd:MD_DataIdentification></gmd:identificationInfo></gmd:MD_Metadata>"
#define DC(inner)                                                                                  \
	"<oai_dc:dc xmlns:oai_dc=\"http://www.openarchives.org/OAI/2.0/oai_dc/\" "                 \
	"xmlns:dc=\"http://purl.org/dc/elements/1.1/\">" inner "</oai_dc:dc>"
#define OAI(inner)                                                                                 \
	"<?xml version=\"1.0\"?>\n<OAI-PMH xmlns=\"http://www.openarchives.org/OAI/2.0/\">"        \
	"<responseDate>2026-01-01T00:00:00Z</responseDate><ListRecords>" inner                     \
	"</ListRecords></OAI-PMH>"
#define RECORD(id, metadata)                                                                       \
	"<record><header><identifier>" id                                                          \
	"</identifier><datestamp>2020-01-01</datestamp></header>"                                  \
	"<metadata>" metadata "</metadata></record>"
#define DELETED(id)                                                                                \
	"<record><header status=\"deleted\"><identifier>" id "</identifier></header></record>"
#define CSW(total, inner)                                                                          \
	"<csw:GetRecordsResponse xmlns:csw=\"http://www.opengis.net/cat/csw/2.0.2\">"              \
	"<csw:SearchResults numberOfRecordsMatched=\"" total "\">" inner                           \
	"</csw:SearchResults></csw:GetRecordsResponse>"

/* What came of a file whose deleted records are left out. */
struct seen {
	unsigned good, deleted, rejected;
	char ids[500];
	bool is_whole;
	char error[300];
};

static int each(void *arg, const struct catalog_reader_record *record)
{
	struct seen *seen = arg;
	size_t len = strlen(seen->ids);

	seen->good += record->listing != NULL;
	seen->rejected += record->problem != NULL;
	seen->deleted += record->hidden == CATALOG_READER_DELETED;
	snprintf(seen->ids + len, sizeof seen->ids - len, "%s ",
		 record->id == NULL ? "-" : record->id);
	return 0;
}

static int see(const char *text, struct seen *ret_seen)
{
	struct catalog_reader_options options = {.leave_out = 1u << CATALOG_READER_DELETED};
	struct catalog_reader_error error = {""};
	uint64_t read, total;
	int r;

	*ret_seen = (struct seen){0};
	assert_int_equal(catalog_reader_files_new(&options.files), 0);
	r = catalog_reader_read_bytes((struct catalog_span){(const uint8_t *)text, strlen(text)},
				      &options, each, ret_seen, &error);
	ret_seen->is_whole = catalog_reader_files_are_whole(options.files, &read, &total);
	snprintf(ret_seen->error, sizeof ret_seen->error, "%s", error.text);
	catalog_reader_files_free(options.files);
	return r;
}

static void refused(const char *text, const char *said)
{
	struct seen seen;

	assert_int_equal(see(text, &seen), -EBADMSG);
	if (strstr(seen.error, said) == NULL)
		fail_msg("%s: no \"%s\"", seen.error, said);
}

static void test_answers_of_csw_hold_records(void **state)
{
	struct seen seen;

	(void)state;
	assert_int_equal(see(CSW("2", ISO("a") ISO("b")), &seen), 0);
	assert_string_equal(seen.ids, "a b ");
	assert_true(seen.is_whole);
	assert_int_equal(see(CSW("300", ISO("a")), &seen), 0);
	assert_false(seen.is_whole);
	assert_int_equal(see(CSW("0", ""), &seen), 0);
	assert_int_equal(
		see("<csw:GetRecordByIdResponse xmlns:csw=\"http://www.opengis.net/cat/csw/"
		    "2.0.2\">" ISO("a") "</csw:GetRecordByIdResponse>",
		    &seen),
		0);
	assert_string_equal(seen.ids, "a ");
}

static void test_answers_of_oai_pmh_hold_records(void **state)
{
	struct seen seen;

	(void)state;
	assert_int_equal(see(OAI(RECORD("oai:x:1", DC("<dc:title>A</dc:title>")) DELETED("oai:x:2")
					 RECORD("oai:x:3", ISO("uuid"))),
			     &seen),
			 0);
	/* The header's identifier is all that a deletion has. */
	assert_string_equal(seen.ids, "oai:x:1 oai:x:2 oai:x:3 ");
	assert_int_equal(seen.good, 2);
	assert_int_equal(seen.deleted, 1);
	assert_true(seen.is_whole);
}

/* Repositories answer with all they hold: the papers are no datasets, and the answer is whole. */
static void test_papers_of_a_repository_are_passed_over(void **state)
{
	struct seen seen;

	(void)state;
	assert_int_equal(
		see(OAI(RECORD("1", DC("<dc:title>A</dc:title><dc:type>Thesis</dc:type>"))
				RECORD("2", DC("<dc:title>B</dc:title><dc:type>Dataset</dc:type>"))
					RECORD("3", DC("<dc:title>C</dc:title>"))),
		    &seen),
		0);
	assert_string_equal(seen.ids, "2 3 ");
	assert_int_equal(seen.rejected, 0);
	assert_true(seen.is_whole);
}

static void test_a_page_of_oai_pmh_is_not_the_whole(void **state)
{
	struct seen seen;

	(void)state;
	assert_int_equal(see(OAI(RECORD("1", DC("<dc:title>A</dc:title>")) "<resumptionToken>next</"
									   "resumptionToken>"),
			     &seen),
			 0);
	assert_false(seen.is_whole);
	assert_int_equal(
		see(OAI(RECORD("1",
			       DC("<dc:title>A</dc:title>")) "<resumptionToken cursor=\"100\"/>"),
		    &seen),
		0);
	assert_false(seen.is_whole); /* the last page, without those before */
	assert_int_equal(
		see(OAI(RECORD(
			    "1",
			    DC("<dc:title>A</dc:title>")) "<resumptionToken completeListSize=\"1\" "
							  "cursor=\"0\"/>"),
		    &seen),
		0);
	assert_true(seen.is_whole);
}

static void test_wrappers_are_looked_into(void **state)
{
	struct seen seen;

	(void)state;
	assert_int_equal(see("<records>" ISO("a") "<x>" ISO("b") "</x></records>", &seen), 0);
	assert_string_equal(seen.ids, "a b ");
	assert_int_equal(
		see(OAI(RECORD("1",
			       "<oai_datacite xmlns=\"http://schema.datacite.org/oai/oai-1.1/\">"
			       "<payload><resource xmlns=\"http://datacite.org/schema/kernel-4\">"
			       "<titles><title>A</title></titles></resource></payload>"
			       "</oai_datacite>")),
		    &seen),
		0);
	assert_string_equal(seen.ids, "1 ");
	assert_int_equal(seen.good, 1);
}

static void test_what_stands_before_xml_does_no_harm(void **state)
{
	static const char *const fronts[] = {
		"\n\n  <?xml version='1.0' encoding='ISO-8859-1'?>\n",
		"This XML file does not appear to have any style information associated with it. "
		"The "
		"document tree is shown below.\n",
	};
	struct reading reading;
	char text[500];

	(void)state;
	for (size_t i = 0; i < sizeof fronts / sizeof *fronts; i++) {
		snprintf(text, sizeof text,
			 "%s<dc><title>Caf\u00e9</title><identifier>c</identifier></dc>",
			 fronts[i]);
		reading_of(text, &reading);
		assert_string_equal(reading.ids, "c ");
		reading_has(&reading, 0, "title", "{\"und\":\"Caf\u00e9\"}");
		reading_close(&reading);
	}
	reading_of("title\n<b>XML</b> files\n", &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"XML files\"}");
	reading_close(&reading);
}

static void test_elements_may_be_rows_of_a_table(void **state)
{
	/* Microsoft Access; mysqldump --xml; what an office made for itself. */
	static const char *const files[] = {
		"<dataroot><Datasets><ID>7</ID><Title>Wells</Title><Department>Water</Department>"
		"<LastUpdated>2024-10-01T00:00:00</LastUpdated></Datasets></dataroot>",
		"<mysqldump><database name='c'><table_data name='d'><row><field name='id'>7</field>"
		"<field name='title'>Wells</field><field name='owner'>Water</field>"
		"<field "
		"name='updated_at'>2024-10-01T00:00:00</field></row></table_data></database></"
		"mysqldump>",
		"<catalogo><conjunto id='7'><titulo>Wells</titulo><organismo>Water</organismo>"
		"<actualizado>01/10/2024</actualizado><etiquetas><etiqueta>a</etiqueta></etiquetas>"
		"</conjunto><conjunto "
		"id='8'><titulo>Pumps</titulo><actualizado>30/10/2024</actualizado>"
		"</conjunto></catalogo>",
	};
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
		reading_of(files[i], &reading);
		assert_int_equal(strncmp(reading.ids, "7 ", 2), 0);
		reading_has(&reading, 0, "title", "{\"und\":\"Wells\"}");
		reading_has(&reading, 0, "publisher", "{\"name\":{\"und\":\"Water\"}}");
		reading_has(&reading, 0, "modified",
			    i < 2 ? "\"2024-10-01T00:00:00\"" : "\"2024-10-01\"");
		reading_close(&reading);
	}
}

static void test_formats_that_are_not_read_are_named(void **state)
{
	struct seen seen;

	(void)state;
	refused("<?xml version=\"1.0\"?>\n<metadata><dataIdInfo/></metadata>", "ArcGIS metadata");
	refused("<metadata><Esri/><dataIdInfo/></metadata>", "ArcGIS metadata");
	refused("<DDIInstance xmlns=\"ddi:instance:3_3\"/>", "DDI Codebook 2.5");
	refused("<Structure xmlns=\"http://www.sdmx.org/x\"><Header/></Structure>", "dataflows");
	refused("<feed xmlns=\"http://www.w3.org/2005/Atom\"><entry/></feed>", "Atom");
	refused("<OAI-PMH xmlns=\"http://www.openarchives.org/OAI/2.0/\"><request/><Identify/>"
		"</OAI-PMH>",
		"ListRecords");
	refused("<a:b xmlns:a=\"urn:a\"/>", "\"b\" of \"urn:a\"");
	refused("<OAI-PMH xmlns=\"http://www.openarchives.org/OAI/2.0/\"><error "
		"code=\"badArgument\">no such set</error></OAI-PMH>",
		"badArgument: no such set");
	assert_int_equal(
		see(OAI(RECORD("1", "<m:record xmlns:m=\"http://www.loc.gov/MARC21/slim\"/>")),
		    &seen),
		0);
	assert_int_equal(seen.rejected, 1);
}

static void test_records_that_are_not_read_are_counted(void **state)
{
	struct seen seen;

	(void)state;
	assert_int_equal(see(CSW("2", "<x:Raster xmlns:x=\"urn:x\"><x:id>1</x:id></x:Raster>" ISO(
					      "a") "<x:Raster xmlns:x=\"urn:x\"/>"),
			     &seen),
			 0);
	assert_int_equal(seen.rejected, 2);
	assert_string_equal(seen.ids, "- a - ");
}

static void test_rdf_is_read_as_rdf(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("<dcat:Dataset xmlns:dcat=\"http://www.w3.org/ns/dcat#\" "
		   "xmlns:dct=\"http://purl.org/dc/terms/\" "
		   "xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\" "
		   "rdf:about=\"http://example.org/a\"><dct:title>A</dct:title></dcat:Dataset>",
		   &reading);
	assert_int_equal(reading.accepted, 1);
	reading_close(&reading);
	/* A node may be of any vocabulary. */
	reading_of("<x:Set xmlns:x=\"urn:x#\" xmlns:dct=\"http://purl.org/dc/terms/\" "
		   "xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\" "
		   "rdf:about=\"http://example.org/a\"><dct:title>A</dct:title><rdf:type "
		   "rdf:resource=\"http://www.w3.org/ns/dcat#Dataset\"/></x:Set>",
		   &reading);
	assert_int_equal(reading.accepted, 1);
	reading_close(&reading);
}

static void test_layers_of_a_map_server_are_datasets(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("<WMS_Capabilities xmlns=\"http://www.opengis.net/wms\" "
		   "xmlns:xlink=\"http://www.w3.org/1999/xlink\"><Service><Title>Maps</Title>"
		   "<OnlineResource xlink:href=\"https://f.example/\"/><ContactInformation>"
		   "<ContactOrganization>Forests</ContactOrganization></ContactInformation>"
		   "<Fees>NONE</Fees><AccessConstraints>CC BY 4.0</AccessConstraints></Service>"
		   "<Capability><Request><GetMap><DCPType><HTTP><Get><OnlineResource "
		   "xlink:href=\"https://f.example/wms\"/></Get></HTTP></DCPType></GetMap>"
		   "</Request><Layer><Title>All</Title><Layer><Name>a</Name><Title>A</Title>"
		   "<Style><Name>s</Name></Style><EX_GeographicBoundingBox>"
		   "<westBoundLongitude>1</westBoundLongitude><eastBoundLongitude>3"
		   "</eastBoundLongitude><southBoundLatitude>2</southBoundLatitude>"
		   "<northBoundLatitude>4</northBoundLatitude></EX_GeographicBoundingBox></Layer>"
		   "<Layer><Name>group</Name><Title>G</Title><Layer><Name>b</Name><Title>B</Title>"
		   "</Layer></Layer></Layer></Capability></WMS_Capabilities>",
		   &reading);
	assert_string_equal(reading.ids, "a b ");
	reading_has(&reading, 0, "spatial", "[{\"bbox\":[1.0,2.0,3.0,4.0]}]");
	reading_has(&reading, 0, "extra", NULL);
	reading_has(&reading, 1, "license", "\"CC BY 4.0\"");
	reading_has(&reading, 1, "publisher", "{\"name\":{\"und\":\"Forests\"}}");
	reading_has(&reading, 1, "distribution",
		    "[{\"accessURL\":\"https://f.example/wms\",\"format\":\"WMS\","
		    "\"title\":{\"und\":\"b\"}}]");
	reading_close(&reading);
	reading_of("<WFS_Capabilities xmlns=\"http://www.opengis.net/wfs/2.0\" "
		   "xmlns:ows=\"http://www.opengis.net/ows/1.1\" "
		   "xmlns:xlink=\"http://www.w3.org/1999/xlink\"><ows:OperationsMetadata>"
		   "<ows:Get xlink:href=\"https://f.example/wfs\"/></ows:OperationsMetadata>"
		   "<FeatureTypeList><FeatureType><Name>a</Name><Title>A</Title><ows:Keywords>"
		   "<ows:Keyword>k</ows:Keyword></ows:Keywords><ows:WGS84BoundingBox>"
		   "<ows:LowerCorner>1 2</ows:LowerCorner><ows:UpperCorner>3 4</ows:UpperCorner>"
		   "</ows:WGS84BoundingBox></FeatureType></FeatureTypeList></WFS_Capabilities>",
		   &reading);
	assert_string_equal(reading.ids, "a ");
	reading_has(&reading, 0, "keyword", "{\"und\":[\"k\"]}");
	reading_has(&reading, 0, "spatial", "[{\"bbox\":[1.0,2.0,3.0,4.0]}]");
	reading_has(&reading, 0, "distribution",
		    "[{\"accessURL\":\"https://f.example/wfs\",\"format\":\"WFS\","
		    "\"title\":{\"und\":\"a\"}}]");
	reading_close(&reading);
}

static void test_a_download_service_of_inspire_is_a_feed_of_datasets(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("<feed xmlns=\"http://www.w3.org/2005/Atom\" xmlns:i=\"urn:i\" "
		   "xmlns:g=\"http://www.georss.org/georss\"><title>Downloads</title><entry>"
		   "<title>Parks</title><i:spatial_dataset_identifier_code>p"
		   "</i:spatial_dataset_identifier_code><id>https://g.example/p</id>"
		   "<link rel=\"alternate\" type=\"application/atom+xml\" "
		   "href=\"https://g.example/p.xml\"/><link rel=\"describedby\" "
		   "href=\"https://g.example/m\"/><rights>dl-de/by-2-0</rights>"
		   "<updated>2024-01-10T09:00:00Z</updated>"
		   "<g:polygon>2 1 2 3 4 3 4 1 2 1</g:polygon></entry>"
		   "<entry><title>We have moved</title></entry></feed>",
		   &reading);
	assert_string_equal(reading.ids, "p ");
	assert_string_equal(reading.problems, "");
	reading_has(&reading, 0, "distribution",
		    "[{\"accessURL\":\"https://g.example/p.xml\","
		    "\"mediaType\":\"application/atom+xml\"}]");
	reading_has(&reading, 0, "page", "[\"https://g.example/m\"]");
	reading_has(
		&reading, 0, "spatial",
		"[{\"bbox\":[1.0,2.0,3.0,4.0],\"geometry\":\"POLYGON((1 2,3 2,3 4,1 4,1 2))\"}]");
	reading_close(&reading);
}

static void test_dublin_core(void **state)
{
	struct reading reading;

	(void)state;
	reading_of(DC("<dc:title>A</dc:title><dc:identifier>http://example.org/a</dc:identifier>"
		      "<dc:date>2020-05-01T10:00:00Z</dc:date><dc:date>2019-03</dc:date>"
		      "<dc:coverage>2010/2012</dc:coverage><dc:coverage>Kenya</dc:coverage>"
		      "<dc:type>Dataset</dc:type><dc:format>text/csv</dc:format>"
		      "<dc:language>eng</dc:language>"),
		   &reading);
	reading_has(&reading, 0, "title", "{\"en\":\"A\"}");
	reading_has(&reading, 0, "landingPage", "\"http://example.org/a\"");
	reading_has(&reading, 0, "issued", "\"2019-03\"");
	reading_has(&reading, 0, "temporal", "[{\"end\":\"2012\",\"start\":\"2010\"}]");
	reading_has(&reading, 0, "spatial", "[{\"country\":\"KE\",\"name\":{\"en\":\"Kenya\"}}]");
	reading_has(&reading, 0, "type", NULL);
	reading_has(&reading, 0, "distribution",
		    "[{\"accessURL\":\"http://example.org/a\",\"mediaType\":\"text/csv\"}]");
	assert_int_equal(reading.repairs, 0);
	reading_close(&reading);
}

static void test_records_of_csw(void **state)
{
	struct reading reading;

	(void)state;
	reading_of(CSW("1",
		       "<csw:Record xmlns:dc=\"http://purl.org/dc/elements/1.1/\" "
		       "xmlns:dct=\"http://purl.org/dc/terms/\" "
		       "xmlns:ows=\"http://www.opengis.net/ows\"><dc:identifier>a</dc:identifier>"
		       "<dc:title>A</dc:title><dct:abstract>B</dct:abstract>"
		       "<dct:references scheme=\"OGC:WMS\">http://example.org/wms"
		       "</dct:references><dc:rights>otherRestrictions</dc:rights>"
		       "<ows:BoundingBox crs=\"urn:x-ogc:def:crs:EPSG:6.11:4326\">"
		       "<ows:LowerCorner>47.5 6</ows:LowerCorner><ows:UpperCorner>55 15"
		       "</ows:UpperCorner></ows:BoundingBox></csw:Record>"),
		   &reading);
	reading_has(&reading, 0, "description", "{\"und\":\"B\"}");
	reading_has(&reading, 0, "rights", NULL);
	reading_has(&reading, 0, "spatial", "[{\"bbox\":[6.0,47.5,15.0,55.0]}]");
	reading_has(&reading, 0, "distribution",
		    "[{\"accessURL\":\"http://example.org/wms\",\"extra\":{\"scheme\":\"OGC:WMS\"},"
		    "\"format\":\"WMS\"}]");
	reading_close(&reading);
}

static void test_answers_may_hold_rdf(void **state)
{
#define DCAT(id, title)                                                                            \
	"<record><header><identifier>oai:x:" id "</identifier></header><metadata>"                 \
	"<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#' "                        \
	"xmlns:dcat='http://www.w3.org/ns/dcat#' xmlns:dct='http://purl.org/dc/terms/'>"           \
	"<dcat:Dataset rdf:about='http://x.example/" id "'><dct:title>" title                      \
	"</dct:title></dcat:Dataset></rdf:RDF></metadata></record>"
	struct reading reading;

	(void)state;
	reading_of("<OAI-PMH xmlns='http://www.openarchives.org/OAI/2.0/'><ListRecords>" DCAT(
			   "a", "A") DCAT("b", "B") "</ListRecords></OAI-PMH>",
		   &reading);
	assert_string_equal(reading.problems, "");
	assert_int_equal(reading.accepted, 2);
	reading_has(&reading, 1, "title", "{\"und\":\"B\"}");
	reading_close(&reading);
	reading_of("<csw:GetRecordsResponse xmlns:csw='http://www.opengis.net/cat/csw/2.0.2'>"
		   "<csw:SearchResults numberOfRecordsMatched='1'>"
		   "<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#' "
		   "xmlns:dcat='http://www.w3.org/ns/dcat#' xmlns:dct='http://purl.org/dc/terms/'>"
		   "<dcat:Dataset rdf:about='http://x.example/c'><dct:title>C</dct:title>"
		   "</dcat:Dataset></rdf:RDF></csw:SearchResults></csw:GetRecordsResponse>",
		   &reading);
	assert_string_equal(reading.problems, "");
	reading_has(&reading, 0, "title", "{\"und\":\"C\"}");
	reading_close(&reading);
}

static void test_metadata_of_the_fgdc(void **state)
{
	struct reading reading;

	(void)state;
	reading_of(
		"<metadata><Esri/><idinfo><citation><citeinfo><origin>County GIS</origin>"
		"<pubdate>20230415</pubdate><title>Tax parcels</title>"
		"<onlink>https://gis.example/parcels.zip</onlink><onlink>https://gis.example</"
		"onlink>"
		"</citeinfo></citation><descript><abstract>Boundaries.</abstract></descript>"
		"<timeperd><timeinfo><rngdates><begdate>2019</begdate><enddate>Present</enddate>"
		"</rngdates></timeinfo></timeperd><status><update>Monthly</update></status>"
		"<spdom><bounding><westbc>-93.5</westbc><eastbc>-93</eastbc><northbc>45.2</northbc>"
		"<southbc>44.8</southbc></bounding></spdom><keywords><theme><themekt>None</themekt>"
		"<themekey>land</themekey></theme></keywords><accconst>None</accconst>"
		"<ptcontac><cntinfo><cntorgp><cntorg>County GIS</cntorg></cntorgp>"
		"<cntemail>gis@gis.example</cntemail></cntinfo></ptcontac></idinfo><dataIdInfo/>"
		"</metadata>",
		&reading);
	assert_string_equal(reading.problems, "");
	assert_string_equal(reading.ids, "https://gis.example/parcels.zip ");
	assert_int_equal(reading.repairs, 0);
	reading_has(&reading, 0, "publisher", "{\"name\":{\"und\":\"County GIS\"}}");
	reading_has(&reading, 0, "issued", "\"2023-04-15\"");
	reading_has(&reading, 0, "temporal", "[{\"start\":\"2019\"}]");
	reading_has(&reading, 0, "spatial", "[{\"bbox\":[-93.5,44.8,-93.0,45.2]}]");
	reading_has(&reading, 0, "keyword", "{\"und\":[\"land\"]}");
	reading_has(&reading, 0, "page", "[\"https://gis.example\"]");
	reading_has(&reading, 0, "contact",
		    "[{\"email\":\"gis@gis.example\",\"name\":\"County GIS\"}]");
	reading_has(&reading, 0, "accessRights", NULL);
	reading_has(&reading, 0, "extra", NULL);
	reading_close(&reading);
}

static void test_ecological_metadata(void **state)
{
	struct reading reading;

	(void)state;
	reading_of(
		"<eml:eml xmlns:eml=\"eml://ecoinformatics.org/eml-2.1.1\" "
		"packageId=\"0a1b/v1.5\" xml:lang=\"eng\"><dataset><title>Benthos</title>"
		"<creator><individualName><givenName>Ann</givenName><surName>Byrne</surName>"
		"</individualName><organizationName>Marine Institute</organizationName></creator>"
		"<pubDate>2021-05-03</pubDate><abstract><para>Counts.</para></abstract>"
		"<keywordSet><keyword>sea</keyword><keywordThesaurus>G</keywordThesaurus></"
		"keywordSet>"
		"<intellectualRights><para>Under a <ulink "
		"url=\"http://creativecommons.org/licenses/"
		"by/4.0/\"><citetitle>CC BY</citetitle></ulink>.</para></intellectualRights>"
		"<coverage><geographicCoverage><geographicDescription>Galway Bay"
		"</geographicDescription><boundingCoordinates><westBoundingCoordinate>-9.6"
		"</westBoundingCoordinate><eastBoundingCoordinate>-8.9</eastBoundingCoordinate>"
		"<northBoundingCoordinate>53.3</northBoundingCoordinate><southBoundingCoordinate>53"
		"</southBoundingCoordinate></boundingCoordinates></geographicCoverage>"
		"<temporalCoverage><rangeOfDates><beginDate><calendarDate>2010-03-01</calendarDate>"
		"</beginDate><endDate><calendarDate>2020-09-30</calendarDate></endDate>"
		"</rangeOfDates></temporalCoverage></coverage></dataset></eml:eml>",
		&reading);
	assert_string_equal(reading.problems, "");
	/* The next revision is the same dataset. */
	assert_string_equal(reading.ids, "0a1b ");
	reading_has(&reading, 0, "version", "\"1.5\"");
	reading_has(&reading, 0, "creator", "[{\"name\":{\"en\":\"Ann Byrne\"}}]");
	reading_has(&reading, 0, "publisher", "{\"name\":{\"en\":\"Marine Institute\"}}");
	reading_has(&reading, 0, "description", "{\"en\":\"Counts.\"}");
	reading_has(&reading, 0, "license", "\"http://creativecommons.org/licenses/by/4.0/\"");
	reading_has(&reading, 0, "spatial",
		    "[{\"bbox\":[-9.6,53.0,-8.9,53.3],\"name\":{\"en\":\"Galway Bay\"}}]");
	reading_has(&reading, 0, "temporal", "[{\"end\":\"2020-09-30\",\"start\":\"2010-03-01\"}]");
	reading_close(&reading);
}

static void test_dataflows_of_a_statistics_office(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("<m:Structure "
		   "xmlns:m=\"http://www.sdmx.org/resources/sdmxml/schemas/v2_1/message\" "
		   "xmlns:s=\"http://www.sdmx.org/resources/sdmxml/schemas/v2_1/structure\" "
		   "xmlns:c=\"http://www.sdmx.org/resources/sdmxml/schemas/v2_1/"
		   "common\"><m:Structures>"
		   "<s:Codelists><s:Codelist id=\"A\"/></s:Codelists><s:Dataflows><s:Dataflow "
		   "id=\"GDP\" "
		   "agencyID=\"ESTAT\" version=\"1.0\"><c:Name xml:lang=\"en\">GDP</c:Name>"
		   "<c:Name xml:lang=\"de\">BIP</c:Name></s:Dataflow></s:Dataflows></m:Structures>"
		   "</m:Structure>",
		   &reading);
	assert_string_equal(reading.ids, "ESTAT:GDP ");
	reading_has(&reading, 0, "title", "{\"de\":\"BIP\",\"en\":\"GDP\"}");
	reading_has(&reading, 0, "publisher", "{\"name\":{\"und\":\"ESTAT\"}}");
	reading_close(&reading);
}

TEST_MAIN("catalog/reader/xml/envelope", cmocka_unit_test(test_answers_may_hold_rdf),
	  cmocka_unit_test(test_answers_of_csw_hold_records),
	  cmocka_unit_test(test_answers_of_oai_pmh_hold_records),
	  cmocka_unit_test(test_papers_of_a_repository_are_passed_over),
	  cmocka_unit_test(test_a_page_of_oai_pmh_is_not_the_whole),
	  cmocka_unit_test(test_wrappers_are_looked_into),
	  cmocka_unit_test(test_what_stands_before_xml_does_no_harm),
	  cmocka_unit_test(test_elements_may_be_rows_of_a_table),
	  cmocka_unit_test(test_formats_that_are_not_read_are_named),
	  cmocka_unit_test(test_records_that_are_not_read_are_counted),
	  cmocka_unit_test(test_metadata_of_the_fgdc), cmocka_unit_test(test_ecological_metadata),
	  cmocka_unit_test(test_dataflows_of_a_statistics_office),
	  cmocka_unit_test(test_rdf_is_read_as_rdf),
	  cmocka_unit_test(test_layers_of_a_map_server_are_datasets),
	  cmocka_unit_test(test_a_download_service_of_inspire_is_a_feed_of_datasets),
	  cmocka_unit_test(test_dublin_core), cmocka_unit_test(test_records_of_csw))
