/* What people type, in the forms in which they type it, finds what listings of several languages
 * say: one catalogue, and for each question all listings that have it. */
#include "tests/scratch.h"

#include <stdio.h>
#include <string.h>

#include "catalog/search/query/index.h"
#include "catalog/search/text/text.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"

/* Each is found by the place that it has here: the name before its listing is for people. */
static const struct {
	const char *name, *json;
} listings[] = {
	{"donors", "{\"title\":{\"en\":\"Donors of development aid\"}}"},
	{"donnees", "{\"title\":{\"fr\":\"Données des établissements\"}}"},
	{"dem", "{\"title\":{\"en\":\"DEM of Uganda\"}}"},
	{"roads", "{\"title\":{\"en\":\"Roads of Uganda\"}}"},
	{"homes", "{\"title\":{\"en\":\"Care homes\"}}"},
	{"women", "{\"title\":{\"en\":\"Women in parliament\"}}"},
	{"child", "{\"title\":{\"en\":\"Child mortality\"}}"},
	{"jobless", "{\"title\":{\"en\":\"Unemployment by county\"}}"},
	{"centre", "{\"title\":{\"en\":\"Labour organisations: centre\"}}"},
	{"customs", "{\"title\":{\"en\":\"Customs duties on gases\"}}"},
	{"customers", "{\"title\":{\"en\":\"Important customers\"}}"},
	{"undeclared", "{\"title\":{\"und\":\"Bridges\"}}"},
	{"staub", "{\"title\":{\"de\":\"Feinstaubbelastung in Stuttgart\"}}"},
	{"laerm", "{\"title\":{\"de\":\"Belastung durch Lärm\"}}"},
	{"luft", "{\"title\":{\"de\":\"Feinstaub: Belastung der Luft\"}}"},
	{"betten", "{\"title\":{\"de\":\"Krankenhausbetten\"}}"},
	{"museen", "{\"title\":{\"de\":\"Museen an der Hauptstraße\"}}"},
	{"zinsen", "{\"title\":{\"de\":\"Zinsen für Kredite\"}}"},
	{"muenchen", "{\"title\":{\"de\":\"Bäder in München\"}}"},
	{"water", "{\"title\":{\"nl\":\"Waterkwaliteit van zwemplassen\"}}"},
	{"platser", "{\"title\":{\"sv\":\"Sjukhusplatser per län\"}}"},
	{"hospitais", "{\"title\":{\"pt\":\"Hospitais públicos\"}}"},
	{"landuse", "{\"title\":{\"en\":\"Landuse\"}}"},
	{"land", "{\"title\":{\"en\":\"Land use of the coast\"}}"},
	{"laghi", "{\"title\":{\"it\":\"Qualità dei laghi\"}}"},
	{"comida", "{\"title\":{\"es\":\"Comida escolar\"}}"},
	{"como", "{\"title\":{\"es\":\"Becas: cómo pedirlas\"}}"},
	{"cruces", "{\"title\":{\"es\":\"Cruces de caminos\"}}"},
	{"gaon", "{\"title\":{\"hi\":\"गाँवों की सूची\"}}"},
	{"pm", "{\"title\":{\"en\":\"PM2.5 and PM10 in air\"}}"},
	{"sihha", "{\"title\":{\"ar\":\"المستشفيات الحكومية\"}}"},
	{"madaris", "{\"title\":{\"ar\":\"المدارس الابتدائية\"}}"},
	{"sudud", "{\"title\":{\"ar\":\"السدود ومعدلات الأمطار\"}}"},
	{"asaar", "{\"title\":{\"ar\":\"أسعار الأغذية ٢٠٢٠\"}}"},
	{"taibei", "{\"title\":{\"zh-Hant\":\"臺北市醫院病床數\"}}"},
	{"taifeng", "{\"title\":{\"zh-Hans\":\"台风路径\"}}"},
	{"gomi", "{\"title\":{\"ja\":\"ゴミ収集の日程\"}}"},
	{"seoul", "{\"title\":{\"ko\":\"서울의 종합병원은\"}}"},
	{"lodz", "{\"title\":{\"pl\":\"Przedszkola w Łodzi\"}}"},
	{"daklak", "{\"title\":{\"vi\":\"Dân số Đắk Lắk\"}}"},
	{"oresund", "{\"title\":{\"da\":\"Broen over Øresund\"}}"},
	{"irmak", "{\"title\":{\"tr\":\"Isparta ırmakları\"}}"},
	{"silver", "{\"title\":{\"en\":\"Silver prices\"}}"},
	{"silvester", "{\"title\":{\"de\":\"Silvester\"}}"},
	{"osm", "{\"title\":{\"en\":\"OpenStreetMap extracts\"}}"},
	{"koeln", "{\"title\":{\"de\":\"Bootsverleih Koeln\"}}"},
	{"lajiche", "{\"title\":{\"zh-Hant\":\"垃圾車清運點\"}}"},
	{"cases", "{\"title\":{\"en\":\"Confirmed cases\"}}"},
	{"format", "{\"title\":{\"fr\":\"Le format des fichiers\"}}"},
	{"cas", "{\"title\":{\"fr\":\"Le cas du lac\"}}"},
	{"vijana", "{\"title\":{\"sw\":\"Afya: vijana, mjini\"}}"},
	{"metingen", "{\"title\":{\"nl\":\"Luchtkwaliteitsmetingen\"}}"},
	{"zaehlung", "{\"title\":{\"de\":\"Verkehrszählungen\"}}"},
	{"zahlen", "{\"title\":{\"de\":\"Verkehrszahlen\"}}"},
	{"danang", "{\"title\":{\"vi\":\"Cảng Đà Nẵng\"}}"},
	{"ang", "{\"title\":{\"en\":\"Ang Thong, Dan Sai\"}}"},
	{"hanoi", "{\"title\":{\"en\":\"Hanoi\"}}"},
	{"flu", "{\"title\":{\"en\":\"H5N1 outbreaks\"}}"},
	{"flu7", "{\"title\":{\"en\":\"H7 N9 outbreaks\"}}"},
	{"usa", "{\"title\":{\"en\":\"U.S.A. exports, table 4.2 a.csv\"}}"},
	{"adwiya", "{\"title\":{\"ar\":\"مخزون الأدوية والأجهزة\"}}"},
	{"uuid", "{\"title\":{\"en\":\"Beetles\"},"
		 "\"identifier\":[\"urn:uuid:4fa7b334-ce0d-4e88-aaae-2e0c138d049e\"]}"},
	{"doi",
	 "{\"title\":{\"en\":\"Moths\"},\"identifier\":[\"https://doi.org/10.5281/zenodo.4711\"]}"},
	{"page",
	 "{\"title\":{\"en\":\"Wasps\"},\"landingPage\":\"https://data.example.org/dataset/"
	 "wasps-2021\","
	 "\"distribution\":[{\"downloadURL\":\"http://files.example.org/w/2021.csv?v=2\"}]}"},
};
#define COUNT (sizeof listings / sizeof *listings)

static const struct {
	const char *text, *lang, *found; /* names, in the order of listings */
} questions[] = {
	/* A stem counts in listings of its language. */
	{"donors", "", "donors"},
	{"donor", "", "donors"},
	{"donnée", "", "donnees"},
	{"bridge", "", "undeclared"},
	{"silver", "en", "silver"},
	{"Silvester", "", "silvester"},
	/* A small word is one of the question's language; an abbreviation is none. */
	{"dem uganda", "en", "dem"},
	{"dem uganda", "", "dem"},
	{"DEM Uganda", "de", "dem"},
	{"comida", "es", "comida"}, /* its stem is that of "como" */
	{"como pedir una beca", "es", "como"},
	{"the roads of uganda", "", "roads"},
	{"afya ya vijana wa mjini", "", "vijana"},
	/* A question may be in another language than the asker's page. */
	{"cases", "fr", "cases"},
	{"cas", "fr", "cas"},
	/* Forms that no stemmer knows. */
	{"woman", "", "women"},
	{"children", "", "child"},
	{"gas", "en", "customs"},
	{"custom", "en", "customs"},
	{"customer", "en", "customers"},
	{"formations", "fr", ""},
	{"formats", "fr", "format"},
	{"Museum", "", "museen"},
	{"Zins", "de", "zinsen"},
	{"hospital", "", "hospitais"},
	{"language:it", "", "laghi"}, /* the title's, since none is declared */
	{"lago", "", "laghi"},
	{"cruz", "", "cruces"},
	/* Compounds and their parts. */
	{"Feinstaub", "", "staub luft"},
	{"Belastung", "", "staub laerm luft"},
	{"Feinstaubbelastung", "", "staub luft"},
	{"Feinstaubbelastungen", "", "staub luft"},
	{"kwaliteit", "nl", "water"},
	{"zwemplas", "", "water"},
	{"sjukhus", "", "platser"},
	{"Betten", "", "betten"},
	{"metingen", "", "metingen"}, /* a stemmer takes more off the compound */
	{"meting", "nl", "metingen"},
	{"Zählung", "de", "zaehlung"},
	/* Letters as they are typed. */
	{"lodzi", "", "lodz"},
	{"dak lak", "", "daklak"},
	{"Đắk Lắk", "", "daklak"},
	{"oresund", "", "oresund"},
	{"hauptstrasse", "", "museen"},
	{"गांव", "", "gaon"},
	{"गाँव", "", "gaon"},
	{"muenchen", "", "muenchen"},
	{"Muenchener Baeder", "", "muenchen"},
	{"Köln", "", "koeln"},
	/* Spelt apart. */
	{"open street map", "", "osm"},
	{"landuse", "en", "landuse land"},
	{"land use", "en", "landuse land"},
	{"land use:of", "en", "land"}, /* no answer to "May I use it?" */
	{"land use:coast", "en", ""},
	{"coast use:Unsaid", "en", "land"},
	{"coast use:yes", "en", ""},
	{"PM 2.5", "en", "pm"},
	{"pm 10", "en", "pm"},
	{"danang", "", "danang"},
	{"ha noi", "en", "hanoi"},
	{"h5 n1", "", "flu"},
	{"h7n9", "", "flu7"},
	{"usa", "", "usa"},
	{"U.S.A.", "", "usa"},
	{"Boots Verleih", "", "koeln"},
	{"irmaklari", "", "irmak"},
	/* Arabic: the article, plurals of both kinds, digits. */
	{"مستشفى", "", "sihha"},
	{"المستشفى", "", "sihha"},
	{"مستشفيات", "", "sihha"},
	{"مدرسة", "", "madaris"},
	{"سد", "", "sudud"},
	{"والسدود", "", "sudud"},
	{"معدل الأمطار", "", "sudud"},
	{"دواء", "", "adwiya"},
	{"جهاز", "", "adwiya"},
	{"غذاء", "", "asaar"},
	{"سعر", "", "asaar"},
	{"الأسعار 2020", "", "asaar"},
	/* Scripts of East Asia. */
	{"医院", "", "taibei"},
	{"醫院", "", "taibei"},
	{"台北", "", "taibei"},
	{"垃圾车", "", "lajiche"},
	{"颱風", "", "taifeng"},
	{"病", "", "taibei"},
	{"车", "", "lajiche"},
	{"圾", "", "lajiche"},
	{"ごみ", "", "gomi"},
	{"병원", "", "seoul"},
	{"서울", "", "seoul"},
	/* The beginning of a word. */
	{"unempl", "", "jobless"},
	{"parlia", "", "women"},
	{"women par", "", "women"},
	{"centers", "", "centre"},
	{"labor organization", "", "centre"},
	/* Names, pasted. */
	{"4fa7b334-ce0d-4e88-aaae-2e0c138d049e", "", "uuid"},
	{"{4FA7B334-CE0D-4E88-AAAE-2E0C138D049E}", "", "uuid"},
	{"4fa7b334ce0d4e88aaae2e0c138d049e", "", "uuid"},
	{"urn:uuid:4fa7b334-ce0d-4e88-aaae-2e0c138d049e", "", "uuid"},
	{"\"4fa7b334-ce0d-4e88-aaae-2e0c138d049e\"", "", "uuid"},
	{"https://portal.example.net/dataset/4fa7b334-ce0d-4e88-aaae-2e0c138d049e/", "", "uuid"},
	{"10.5281/zenodo.4711", "", "doi"},
	{"doi:10.5281/ZENODO.4711", "", "doi"},
	{"doi: 10.5281/zenodo.4711", "", "doi"},
	{"https://doi.org/10.5281/zenodo.4711", "", "doi"},
	{"http://dx.doi.org/10.5281%2Fzenodo.4711", "", "doi"},
	{"10.5281/zenodo.4711.", "", "doi"},
	{"https://data.example.org/dataset/wasps-2021/", "", "page"},
	{"data.example.org/dataset/wasps-2021", "", "page"},
	{"<http://www.data.example.org/dataset/wasps-2021>", "", "page"},
	{"http://files.example.org/w/2021.csv?v=2", "", "page"},
};

static int publish(struct catalog_txn *txn, void *arg)
{
	const struct catalog_member *member = arg;
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (size_t i = 0; r == 0 && i < COUNT; i++) {
		struct catalog_span bytes = {(const uint8_t *)listings[i].json,
					     strlen(listings[i].json)};
		struct catalog_value *listing = NULL;
		struct catalog_json_error error;

		assert_int_equal(catalog_json_read(bytes, &listing, &error), 0);
		r = catalog_index_batch_add(batch, member, i, listing, INT64_MAX);
		catalog_value_free(listing);
	}
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

/* Names of what is found, those with some of the words left out. */
static void ask(struct catalog_store *store, const char *text, const char *lang, char found[400])
{
	const struct catalog_query query = {.text = text,
					    .languages = catalog_index_text_language(lang),
					    .lenient = true,
					    .limit = COUNT};
	struct catalog_found answer;
	struct catalog_txn *txn;
	bool has[COUNT] = {false};
	const char *why = "";
	size_t len = 0;

	assert_int_equal(catalog_store_begin(store, &txn), 0);
	if (catalog_index_find(txn, &query, &answer, &why) != 0)
		fail_msg("%s: %s", text, why);
	catalog_store_end(txn);
	for (size_t i = 0; i < answer.count && i < answer.total; i++)
		has[answer.hits[i].index] = true;
	catalog_index_found_close(&answer);
	found[0] = '\0';
	for (size_t i = 0; i < COUNT; i++)
		if (has[i])
			len += (size_t)snprintf(found + len, 400 - len, "%s%s", len > 0 ? " " : "",
						listings[i].name);
}

static void test_what_is_typed_finds_what_is_meant(void **state)
{
	struct catalog_member member = {.name = "nbs", .country = "KE"};
	char dir[SCRATCH_BYTES], found[400];
	struct catalog_store *store = scratch_store(dir, 1);
	unsigned missed = 0;

	(void)state;
	assert_int_equal(catalog_store_write(store, publish, &member), 0);
	for (size_t i = 0; i < sizeof questions / sizeof *questions; i++) {
		ask(store, questions[i].text, questions[i].lang, found);
		if (strcmp(found, questions[i].found) == 0)
			continue;
		print_message("%s (%s): \"%s\", not \"%s\"\n", questions[i].text, questions[i].lang,
			      found, questions[i].found);
		missed++;
	}
	scratch_end(dir, store);
	assert_int_equal(missed, 0);
}

/* --- listings with one title -------------------------------------------------------------- */

#define ALIKE 19

static int publish_alike(struct catalog_txn *txn, void *arg)
{
	const struct catalog_member *member = arg;
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (size_t i = 0; r == 0 && i <= ALIKE; i++) {
		struct catalog_value *listing = catalog_value_new_map();
		struct catalog_value *title = catalog_value_new_map();

		assert_int_equal(catalog_value_set(title, "de",
						   catalog_value_new_string(
							   i < ALIKE ? "Baumkataster"
								     : "Baumkataster Dortmund")),
				 0);
		assert_int_equal(catalog_value_set(listing, "title", title), 0);
		r = catalog_index_batch_add(batch, member, i, listing, INT64_MAX);
		catalog_value_free(listing);
	}
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

static struct catalog_found find(struct catalog_store *store, struct catalog_query query)
{
	struct catalog_found found;
	struct catalog_txn *txn;
	const char *why = "";

	query.text = "baumkataster";
	query.lenient = true;
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_index_find(txn, &query, &found, &why), 0);
	catalog_store_end(txn);
	return found;
}

static void test_listings_with_one_title_are_one_hit(void **state)
{
	struct catalog_member member = {.name = "nbs", .country = "KE"};
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_found first, found;

	(void)state;
	assert_int_equal(catalog_store_write(store, publish_alike, &member), 0);
	first = find(store, (struct catalog_query){.gather = true, .limit = 1});
	assert_int_equal(first.total, ALIKE + 1);
	assert_int_equal(first.count, 1);
	assert_int_equal(first.hits[0].like, ALIKE - 1);
	/* The next answer has none of them either. */
	found = find(store,
		     (struct catalog_query){.gather = true, .limit = 5, .cursor = first.cursor});
	assert_int_equal(found.count, 1);
	assert_int_equal(found.hits[0].index, ALIKE);
	assert_int_equal(found.hits[0].like, 0);
	assert_null(found.cursor);
	catalog_index_found_close(&found);
	/* All of them, and everything. */
	found = find(store, (struct catalog_query){.title = first.hits[0].title, .limit = 100});
	assert_int_equal(found.count, ALIKE);
	catalog_index_found_close(&found);
	found = find(store, (struct catalog_query){.limit = 100});
	assert_int_equal(found.count, ALIKE + 1);
	catalog_index_found_close(&found);
	catalog_index_found_close(&first);
	scratch_end(dir, store);
}

static int publish_milk(struct catalog_txn *txn, void *member)
{
	static const char *const titles[] = {"Milk prices",  "Milk quality", "Milk collection",
					     "Steel output", "Sisal output", "Zebu herds"};
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (size_t i = 0; r == 0 && i < 20; i++) {
		struct catalog_value *listing = catalog_map_of(
			"title", catalog_map_of("en", catalog_value_new_string(
							      i < 6 ? titles[i] : "Other tables")));

		r = catalog_index_batch_add(batch, member, i, listing, 0);
		catalog_value_free(listing);
	}
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

/* Fewer listings have "output" than "milk", so rarity alone would put steel first. */
static void test_partial_matches_keep_the_subject(void **state)
{
	const struct catalog_query query = {
		.text = "milk output Kenya", .lenient = true, .recognise = true, .limit = 9};
	struct catalog_member member = {.name = "nbs", .country = "KE"};
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_found found;
	struct catalog_txn *txn;
	const char *why = "";

	(void)state;
	assert_int_equal(catalog_store_write(store, publish_milk, &member), 0);
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_index_find(txn, &query, &found, &why), 0);
	catalog_store_end(txn);
	assert_int_equal(found.count, 5);
	for (size_t i = 0; i < 3; i++)
		assert_in_range(found.hits[i].index, 0, 2);
	catalog_index_found_close(&found);
	scratch_end(dir, store);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_what_is_typed_finds_what_is_meant),
		cmocka_unit_test(test_listings_with_one_title_are_one_hit),
		cmocka_unit_test(test_partial_matches_keep_the_subject),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
