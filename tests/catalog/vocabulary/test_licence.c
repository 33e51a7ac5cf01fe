#include "tests/test.h"

#include <errno.h>
#include <string.h>

#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/permission.h"

static void test_one_licence_has_one_address_however_it_is_named(void **state)
{
	static const char *const cases[][2] = {
		{"CC-BY-4.0", "creativecommons.org/licenses/by/4.0"},
		{"CC BY 4.0", "creativecommons.org/licenses/by/4.0"},
		{"http://creativecommons.org/licenses/by/4.0/",
		 "creativecommons.org/licenses/by/4.0"},
		{"https://creativecommons.org/licenses/by/4.0/legalcode",
		 "creativecommons.org/licenses/by/4.0"},
		{"https://creativecommons.org/licenses/by/4.0/deed.fr",
		 "creativecommons.org/licenses/by/4.0"},
		{"Creative Commons Attribution 4.0 International",
		 "creativecommons.org/licenses/by/4.0"},
		{"Creative Commons Attribution 4.0 International (CC BY 4.0)",
		 "creativecommons.org/licenses/by/4.0"},
		{"http://publications.europa.eu/resource/authority/licence/CC_BY_4_0",
		 "creativecommons.org/licenses/by/4.0"},
		{"http://publications.europa.eu/resource/authority/licence/CC_BYNCSA_4_0",
		 "creativecommons.org/licenses/by-nc-sa/4.0"},
		{"https://spdx.org/licenses/CC-BY-4.0.html", "creativecommons.org/licenses/by/4.0"},
		{"https://spdx.org/licenses/CC-BY-SA-3.0-AT",
		 "creativecommons.org/licenses/by-sa/3.0/at"},
		{"http://creativecommons.org/licenses/by/3.0/nl/legalcode",
		 "creativecommons.org/licenses/by/3.0/nl"},
		{"Creative Commons Attribution-NonCommercial-NoDerivatives 4.0 International",
		 "creativecommons.org/licenses/by-nc-nd/4.0"},
		{"CC-BY 4", "creativecommons.org/licenses/by/4.0"},
		{"https://w3id.org/italia/controlled-vocabulary/licences/A21_CCBY40",
		 "creativecommons.org/licenses/by/4.0"},
		{"https://w3id.org/italia/controlled-vocabulary/licences/A29_IODL20",
		 "dati.gov.it/content/italian-open-data-license-v20"},
		{"https://w3id.org/italia/controlled-vocabulary/licences/A33_CCBYSA30IT",
		 "creativecommons.org/licenses/by-sa/3.0/it"},
		{"CC BY-IGO", "creativecommons.org/licenses/by"},
		{"Lisensi Creative Commons Atribusi 4.0", "creativecommons.org/licenses/by/4.0"},
		{"Licence Ouverte v2", "etalab.gouv.fr/licence-ouverte-open-licence"},
		{"Open Government Licence 2",
		 "nationalarchives.gov.uk/doc/open-government-licence/version/2"},
		{"open government license", "Open Government Licence"}, /* of no known country */
		{"cc-by", "creativecommons.org/licenses/by"},
		{"Creative Commons Attribution Share-Alike", "creativecommons.org/licenses/by-sa"},
		{"CC0", "creativecommons.org/publicdomain/zero/1.0"},
		{"CC0-1.0", "creativecommons.org/publicdomain/zero/1.0"},
		{"cc-zero", "creativecommons.org/publicdomain/zero/1.0"},
		{"CC0 1.0 Universal (CC0 1.0) Public Domain Dedication",
		 "creativecommons.org/publicdomain/zero/1.0"},
		{"https://creativecommons.org/publicdomain/zero/1.0/",
		 "creativecommons.org/publicdomain/zero/1.0"},
		{"https://creativecommons.org/publicdomain/mark/1.0/deed.en",
		 "creativecommons.org/publicdomain/mark/1.0"},
		{"https://creativecommons.org/licenses/by-nc/4.0/?ref=chooser-v1",
		 "creativecommons.org/licenses/by-nc/4.0"},
		{"https://creativecommons.org/licenses/by/3.0/legalcode.fr",
		 "creativecommons.org/licenses/by/3.0"},
		{"odc-odbl", "opendatacommons.org/licenses/odbl/1-0"},
		{"Open Data Commons Open Database License (ODbL)",
		 "opendatacommons.org/licenses/odbl/1-0"},
		{"Datenlizenz Deutschland – Zero – Version 2.0", "govdata.de/dl-de/zero-2-0"},
		{"政府資料開放授權條款－第1版", "data.gov.tw/license"},
		{"uk-ogl", "nationalarchives.gov.uk/doc/open-government-licence/version/3"},
		/* Versions, abbreviations and spellings, as people mix them */
		{"Creative Commons Zero v1.0 Universal",
		 "creativecommons.org/publicdomain/zero/1.0"},
		{"CC-0", "creativecommons.org/publicdomain/zero/1.0"},
		{"Open Government License version 2.0",
		 "nationalarchives.gov.uk/doc/open-government-licence/version/2"},
		{"Licence Ouverte (LO) version 2.0", "etalab.gouv.fr/licence-ouverte-open-licence"},
		{"The Italian Open Data License 2.0 (IODL 2.0)",
		 "dati.gov.it/content/italian-open-data-license-v20"},
		{"ODbL v1.0", "opendatacommons.org/licenses/odbl/1-0"},
		/* The titles of Creative Commons' licences in other languages, also without its
		   name */
		{"Attribution-ShareAlike 4.0 International",
		 "creativecommons.org/licenses/by-sa/4.0"},
		{"Attribution 3.0 Austria", "creativecommons.org/licenses/by/3.0/at"},
		{"Creative Commons Uznanie autorstwa-Użycie niekomercyjne 4.0 Międzynarodowe",
		 "creativecommons.org/licenses/by-nc/4.0"},
		{"Creative Commons Uveďte původ 4.0 Mezinárodní",
		 "creativecommons.org/licenses/by/4.0"},
		{"Creative Commons Nevezd meg! - Ne add el! - Ne változtasd!",
		 "creativecommons.org/licenses/by-nc-nd"},
		{"Creative Commons «С указанием авторства» 4.0 Всемирная",
		 "creativecommons.org/licenses/by/4.0"},
		{"المشاع الإبداعي نسب المصنف 4.0 دولي", "creativecommons.org/licenses/by/4.0"},
		{"知识共享署名-非商业性使用 4.0 国际许可协议",
		 "creativecommons.org/licenses/by-nc/4.0"},
		{"クリエイティブ・コモンズ 表示 4.0 国際 ライセンス",
		 "creativecommons.org/licenses/by/4.0"},
		{"クリエイティブ・コモンズ・ライセンス 表示4.0国際",
		 "creativecommons.org/licenses/by/4.0"},
		{"OGL-ROU-1.0", "data.gov.ro/ro/pages/licence"},
		{"공공누리 2유형 : 출처표시·상업적 이용금지", "kogl.or.kr/info/licenseType2.do"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char address[CATALOG_LICENCE_BYTES];
		int r = catalog_licence_find(cases[i][0], strlen(cases[i][0]), address);

		if (r != 0)
			fail_msg("%s: %d", cases[i][0], r);
		assert_string_equal(address, cases[i][1]);
	}
}

static void test_what_says_more_or_nothing_is_no_licence(void **state)
{
	static const char *const cases[] = {
		"CC BY 4.0, except for the photographs", "Attribution",     "by/4.0",
		"https://example.org/licenses/by/4.0",   "CC BY-ND-SA 4.0", "Attribution 4.0",
		"Open Government Licence (NC)",          "Terms of use",    ""};
	char address[CATALOG_LICENCE_BYTES];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (catalog_licence_find(cases[i], strlen(cases[i]), address) != -ENOENT)
			fail_msg("%s is %s", cases[i], address);
	assert_int_equal(catalog_licence_find("notspecified", 12, address), -ENODATA);
	assert_int_equal(catalog_licence_find("License not specified", 21, address), -ENODATA);
}

static struct catalog_licence licence_of(const char *text)
{
	struct catalog_licence licence;
	int r = catalog_licence_text_read(text, strlen(text), &licence);

	if (r != 0)
		fail_msg("%s: %d", text, r);
	return licence;
}

static void test_each_licence_has_its_ids_and_terms(void **state)
{
	static const struct {
		const char *text, *name, *spdx, *eu, *ckan;
		unsigned terms;
	} cases[] = {
		{"cc-by", "CC BY", "", "", "cc-by",
		 CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_CHANGES},
		{"CC BY-SA 3.0 AT", "CC BY-SA 3.0 AT", "CC-BY-SA-3.0-AT", "CC_BYSA_3_0_AT",
		 "cc-by-sa",
		 CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_CHANGES | CATALOG_LICENCES_ALIKE},
		{"Creative Commons Attribution 3.0 United States License", "CC BY 3.0 US",
		 "CC-BY-3.0-US", "", "cc-by", CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_CHANGES},
		{"Creative Commons Reconocimiento-NoComercial-CompartirIgual 4.0 Internacional",
		 "CC BY-NC-SA 4.0", "CC-BY-NC-SA-4.0", "CC_BYNCSA_4_0", "cc-nc",
		 CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_CHANGES | CATALOG_LICENCES_ALIKE |
			 CATALOG_LICENCES_NO_COMMERCE},
		{"CC BY-ND 4.0", "CC BY-ND 4.0", "CC-BY-ND-4.0", "CC_BYND_4_0", "other-closed",
		 CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_NO_CHANGES},
		{"cc-zero", "CC0 1.0", "CC0-1.0", "CC0", "cc-zero", 0},
		{"https://spdx.org/licenses/ODbL-1.0.html", "ODbL 1.0", "ODbL-1.0", "ODC_BL",
		 "odc-odbl", CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_ALIKE},
		{"http://publications.europa.eu/resource/authority/licence/NLOD_2_0", "NLOD 2.0",
		 "NLOD-2.0", "NLOD_2_0", "other-at",
		 CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_CHANGES},
		{"공공누리 제4유형", "KOGL type 4", "", "", "other-nc",
		 CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_NO_COMMERCE |
			 CATALOG_LICENCES_NO_CHANGES},
		{"公共データ利用規約（第1.0版）", "PDL 1.0", "", "", "other-at",
		 CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_CHANGES},
		{"TOUS DROITS RÉSERVÉS", "All rights reserved", "", "", "other-closed",
		 CATALOG_LICENCES_NOTHING},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_licence licence = licence_of(cases[i].text);

		assert_string_equal(licence.name, cases[i].name);
		assert_string_equal(licence.spdx, cases[i].spdx);
		assert_string_equal(licence.eu, cases[i].eu);
		assert_string_equal(licence.ckan, cases[i].ckan);
		assert_int_equal(licence.terms, cases[i].terms);
	}
}

/* A name that stands in two rows would mean the first, and the second never. */
static void test_each_name_in_the_table_means_its_own_row(void **state)
{
	(void)state;
	for (size_t i = 0; i < catalog_licences_count; i++) {
		const struct catalog_licences_row *row = &catalog_licences_table[i];

		for (const char *name = row->names; *name != '\0';) {
			size_t len = strcspn(name, "|");
			struct catalog_licence licence;

			assert_int_equal(catalog_licence_read(name, len, &licence), 0);
			if (strcmp(licence.name, row->name) != 0)
				fail_msg("%.*s is %s, not %s", (int)len, name, licence.name,
					 row->name);
			name += len + (name[len] == '|');
		}
		assert_string_equal(licence_of(row->name).name, row->name);
		if (row->url != NULL)
			assert_string_equal(licence_of(row->url).url, row->url);
	}
}

static void test_a_sentence_may_put_all_under_one_licence(void **state)
{
	static const struct {
		const char *text, *address; /* NULL: none */
	} cases[] = {
		{"[CC BY 4.0](https://creativecommons.org/licenses/by/4.0/)",
		 "creativecommons.org/licenses/by/4.0"},
		{"This product is licensed under "
		 "[CC BY-SA](https://creativecommons.org/licenses/by-sa/4.0/deed.en).",
		 "creativecommons.org/licenses/by-sa/4.0"},
		{"Available under the Creative Commons Attribution 4.0 license "
		 "https://creativecommons.org/licenses/by/4.0/.",
		 "creativecommons.org/licenses/by/4.0"},
		{"CC BY 4.0 (https://creativecommons.org/licenses/by/4.0/), except for the maps",
		 NULL},
		{"Some files are under https://creativecommons.org/licenses/by/4.0/", NULL},
		{"Free, but not for commercial use: https://creativecommons.org/licenses/by/4.0/",
		 NULL},
		{"[MIT](https://opensource.org/licenses/MIT); [terms](https://example.org/terms)",
		 NULL},
		{"https://creativecommons.org/licenses/by/4.0/ or "
		 "https://opendatacommons.org/licenses/odbl/1-0/",
		 NULL},
		/* As catalogues have them */
		{"DE Africa makes this data available under the Creative Commons Attribute 4.0 "
		 "license https://creativecommons.org/licenses/by/4.0/.",
		 "creativecommons.org/licenses/by/4.0"},
		{"British Crown copyright 2025, the Met Office, is licensed under "
		 "[CC BY-SA](https://creativecommons.org/licenses/by-sa/4.0/deed.en)",
		 "creativecommons.org/licenses/by-sa/4.0"},
		{"Creative Commons Attribution-Non Commercial 4.0 - "
		 "http://creativecommons.org/licenses/by-nc/4.0/",
		 "creativecommons.org/licenses/by-nc/4.0"},
		{"Die Daten stehen unter der Lizenz https://creativecommons.org/licenses/by/4.0/",
		 "creativecommons.org/licenses/by/4.0"},
		/* The name is of another licence than the address */
		{"[CC-BY-SA 4.0 International](https://creativecommons.org/licenses/by/4.0/)",
		 NULL},
		{"[World Bank Open Database License "
		 "(ODbL)](https://creativecommons.org/licenses/by/4.0/)",
		 NULL},
		/* Exceptions in other languages, and what is not understood */
		{"Datos bajo licencia https://creativecommons.org/licenses/by/4.0/ . Prohibido el "
		 "uso comercial.",
		 NULL},
		{"CC BY 4.0 (https://creativecommons.org/licenses/by/4.0/). Die kommerzielle "
		 "Nutzung ist nicht gestattet.",
		 NULL},
		{"Sous licence https://creativecommons.org/licenses/by/4.0/, sauf les "
		 "photographies",
		 NULL},
		{"Nur Forschung: https://creativecommons.org/licenses/by/4.0/", NULL},
		/* Without an address */
		{"This work is licensed under a Creative Commons Attribution 4.0 International "
		 "License.",
		 "creativecommons.org/licenses/by/4.0"},
		{"Released under the terms of the Open Database License",
		 "opendatacommons.org/licenses/odbl/1-0"},
		{"Dieses Werk ist lizenziert unter einer Creative Commons Namensnennung 4.0 "
		 "International Lizenz",
		 "creativecommons.org/licenses/by/4.0"},
		{"Licencia ODbL 1.0", "opendatacommons.org/licenses/odbl/1-0"},
		{"授權方式：CC BY 4.0", "creativecommons.org/licenses/by/4.0"},
		{"Previously under CC BY 4.0", NULL},
		{"Not available under CC BY 4.0", NULL},
		{"Available under CC BY 4.0 for research", NULL},
		{"This is not available under https://creativecommons.org/licenses/by/4.0/", NULL},
		{"For academic research, under https://creativecommons.org/licenses/by/4.0/", NULL},
		{"不得用於商業用途 https://creativecommons.org/licenses/by/4.0/", NULL},
		{"Contains public sector information licensed under the Open Government Licence "
		 "v3.0.",
		 "nationalarchives.gov.uk/doc/open-government-licence/version/3"},
		{"Utwór dostępny na licencji Creative Commons Uznanie autorstwa 4.0",
		 "creativecommons.org/licenses/by/4.0"},
		{"Utwór nie jest dostępny na licencji CC BY 4.0", NULL},
		{"Nie udostępniono na licencji CC BY 4.0", NULL},
		{"Niedostępne na licencji CC BY 4.0", NULL},
		{"Częściowo na licencji CC BY 4.0", NULL},
		{"Není pod licencí CC BY 4.0", NULL},
		{"Nedostupné pod CC BY 4.0", NULL},
		{"Nicht unter CC BY 4.0", NULL},
		{"Keine CC-Lizenz BY 4.0", NULL},
		{"No CC0", NULL},
		{"Não sob CC BY 4.0", NULL},
		{"CC BY 3.0 NO", "creativecommons.org/licenses/by/3.0/no"},
		{"Data jsou licencováno pod CC BY 4.0", "creativecommons.org/licenses/by/4.0"},
		{"Terms of use: https://creativecommons.org/licenses/by-nc/4.0/",
		 "creativecommons.org/licenses/by-nc/4.0"},
		{"See our terms of use: https://creativecommons.org/licenses/by/4.0/", NULL},
		/* A sentence that names the dataset */
		{"The river gauge archive v2 is made available under [CC BY "
		 "4.0](https://creativecommons.org/licenses/by/4.0/).",
		 "creativecommons.org/licenses/by/4.0"},
		{"The river gauge dataset is licensed under CC BY 4.0",
		 "creativecommons.org/licenses/by/4.0"},
		{"Available under the terms of [CC BY "
		 "4.0](https://creativecommons.org/licenses/by/4.0/)",
		 "creativecommons.org/licenses/by/4.0"},
		{"The data are licensed CC BY 4.0", "creativecommons.org/licenses/by/4.0"},
		{"MIT-0", "opensource.org/license/mit-0"},
		{"The sample dataset is licensed under CC BY 4.0", NULL},
		{"The documentation of the archive is licensed under CC BY 4.0", NULL},
		{"The noncommercial archive is licensed under CC BY 4.0", NULL},
		{"The lake archive is not licensed CC BY 4.0", NULL},
		{"The lake archive is available for research under "
		 "https://creativecommons.org/licenses/by/4.0/",
		 NULL},
		{"https://creativecommons.org/licenses/by/4.0/ and provided under the terms of "
		 "Acme",
		 NULL},
		/* An answer */
		{"Yes - CC BY 4.0", "creativecommons.org/licenses/by/4.0"},
		{"Sí (CC BY 4.0)", "creativecommons.org/licenses/by/4.0"},
		{"Yes", NULL},
		{"Yes, but not CC BY 4.0", NULL},
		{"https://", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_licence licence;
		int r = catalog_licence_text_read(cases[i].text, strlen(cases[i].text), &licence);

		if (r != (cases[i].address != NULL ? 0 : -ENOENT))
			fail_msg("%s: %d", cases[i].text, r);
		if (r == 0)
			assert_string_equal(licence.address, cases[i].address);
	}
}

/* -1: it is to be asked for. */
static void test_own_words_permit_only_what_they_plainly_say(void **state)
{
	enum { ASK = -1, FREE = 0, SOURCE = CATALOG_LICENCES_SOURCE };
	static const struct {
		const char *text;
		int terms;
	} cases[] = {
		{"Free to use with acknowledgement", SOURCE},
		{"Free for any use", FREE},
		{"You may use this data if you cite us", SOURCE},
		{"Reuse is permitted, provided the source is acknowledged.", SOURCE},
		{"Use freely, please credit the Ministry of Health", SOURCE},
		{"Free for non-commercial use", CATALOG_LICENCES_NO_COMMERCE},
		{"Free for commercial and non-commercial use with attribution", SOURCE},
		{"Freie Nutzung unter Angabe der Quelle", SOURCE},
		{"Utilisation libre sous réserve de mention de la source", SOURCE},
		{"Uso libre citando la fuente", SOURCE},
		{"Uso livre desde que citada a fonte", SOURCE},
		{"Libero utilizzo con citazione della fonte", SOURCE},
		{"Vrij te gebruiken met bronvermelding", SOURCE},
		{"Свободное использование с указанием источника", SOURCE},
		{"Huru kutumia kwa kutaja chanzo", SOURCE},
		{"استخدام حر مع ذكر المصدر", SOURCE},
		{"免費使用，須註明出處", SOURCE},
		{"Reproduction is authorised, provided the source is acknowledged.", SOURCE},
		{"Wiedergabe unter Angabe der Quelle gestattet", SOURCE},
		{"Free use with attribution to the National Bureau of Statistics", SOURCE},
		{"Fri användning med källhänvisning", SOURCE},
		{"Vapaasti käytettävissä, lähde mainittava", SOURCE},
		{"Wolne wykorzystanie z podaniem źródła", SOURCE},
		{"Kaynak gösterilerek serbestçe kullanılabilir", SOURCE},
		{"Penggunaan bebas dengan menyebutkan sumber", SOURCE},
		{"출처 표시 후 자유 이용", SOURCE},
		{"Kaynak gösterilerek kullanılabilir", SOURCE},
		{"استفاده آزاد با ذکر منبع", SOURCE},
		{"שימוש חופשי עם ציון המקור", SOURCE},
		{"Sin restricciones", FREE},
		{"Без обмежень", FREE},
		{"制限なし", FREE},
		{"Non-commercial use with attribution",
		 CATALOG_LICENCES_NO_COMMERCE | CATALOG_LICENCES_SOURCE},
		/* What limits it, or may */
		{"Free to use with permission", ASK},
		{"Kullanılabilir", ASK},
		{"Kaynak gösterilmeden kullanılamaz", ASK},
		{"Keine Einschränkungen außer für Firmen", ASK},
		{"Bez ograniczeń dla członków", ASK},
		{"Free to use with attribution; registration required", ASK},
		{"Free to use with attribution, Members Only", ASK},
		{"Free for academic use only", ASK},
		{"Free to use in Kenya", ASK},
		{"Free to view", ASK},
		{"Weitergabe nicht gestattet", ASK},
		{"Reproduction is authorised for members", ASK},
		{"Non-commercial use requires permission", ASK},
		{"Use must be authorised by the owner", ASK},
		{"Use is not permitted", ASK},
		{"Authors may use the data", ASK},
		{"Nutzung gestattet für Mitglieder", ASK},
		{"Freie Nutzung mit Quellenangabe, Registrierung", ASK},
		{"Utilisation non autorisée", ASK},
		{"Uso no permitido", ASK},
		{"Использование не разрешено", ASK},
		{"免費使用須申請", ASK},
		{"May I use it?", ASK},
		{"Attribution", ASK},
		{"", ASK},
		{"\xff", ASK},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const char *text = cases[i].text;
		unsigned terms = 0;
		int r = catalog_permission_read(text, strlen(text), &terms);

		if (r != (cases[i].terms == ASK ? -ENOENT : 0) ||
		    (r == 0 && terms != (unsigned)cases[i].terms))
			fail_msg("%s: %d, %u", text, r, terms);
	}
}

static void test_what_is_recalled_is_what_was_read(void **state)
{
	static const char *const texts[] = {"CC BY 4.0", "cc-zero", "none of ours", "notspecified",
					    "ODbL 1.0",  "PDDL",    "CC BY-SA 3.0", "",
					    "cc by 4.0", "odc-by",  "Free to read", "CC BY-NC 4.0",
					    "cc-zero",   "ODbL 1.0"};
	static struct catalog_licence_memory memory;
	char text[2 * CATALOG_MEMO_BYTES_MAX];

	(void)state;
	memset(text, 'a', sizeof text);
	for (size_t i = 0; i < 7 * sizeof texts / sizeof *texts; i++) {
		const char *own = texts[i * i % (sizeof texts / sizeof *texts)];
		struct catalog_licence read = {.terms = 0}, recalled = {.terms = 0};
		int r = catalog_licence_text_read(own, strlen(own), &read);

		assert_int_equal(catalog_licence_recall(&memory, own, strlen(own), &recalled), r);
		assert_string_equal(recalled.address, read.address);
		assert_string_equal(recalled.name, read.name);
		assert_int_equal(recalled.terms, r == 0 ? read.terms : CATALOG_LICENCES_ASK);
		assert_int_equal(catalog_licence_recall(&memory, text, sizeof text, &recalled),
				 -ENOENT);
	}
}

static void test_what_a_text_permits_in_its_own_words_is_recalled_too(void **state)
{
	static const char text[] = "Free to use for non-commercial purposes";
	static struct catalog_licence_memory memory;

	(void)state;
	for (size_t i = 0; i < 3; i++) {
		struct catalog_licence recalled;

		assert_int_equal(catalog_licence_recall(i == 0 ? NULL : &memory, text, strlen(text),
							&recalled),
				 -ENOENT);
		assert_int_equal(recalled.terms, CATALOG_LICENCES_NO_COMMERCE);
		assert_string_equal(recalled.name, "");
	}
}

static void test_a_link_is_the_licence_that_it_names(void **state)
{
	static const struct {
		const char *text, *name;
	} cases[] = {
		{"[Creative Commons BY 4.0](https://creativecommons.org/licenses/by/4.0/)",
		 "CC BY 4.0"},
		{"cc-by-4.0", "CC BY 4.0"},
		{"[CC BY-SA](https://creativecommons.org/licenses/by/4.0/)", NULL},
		{"[CC BY 4.0](https://creativecommons.org/licenses/by/4.0/) (maps)", NULL},
		{"Under [CC BY 4.0](https://creativecommons.org/licenses/by/4.0/)", NULL},
		{"[Terms](https://example.org/terms)", NULL},
		{"", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_licence licence;
		int r = catalog_licence_text_name(cases[i].text, strlen(cases[i].text), &licence);

		if (r != (cases[i].name != NULL ? 0 : -ENOENT))
			fail_msg("%s: %d", cases[i].text, r);
		if (r == 0)
			assert_string_equal(licence.name, cases[i].name);
	}
}

TEST_MAIN("licence", cmocka_unit_test(test_one_licence_has_one_address_however_it_is_named),
	  cmocka_unit_test(test_what_says_more_or_nothing_is_no_licence),
	  cmocka_unit_test(test_each_licence_has_its_ids_and_terms),
	  cmocka_unit_test(test_each_name_in_the_table_means_its_own_row),
	  cmocka_unit_test(test_a_sentence_may_put_all_under_one_licence),
	  cmocka_unit_test(test_what_a_text_permits_in_its_own_words_is_recalled_too),
	  cmocka_unit_test(test_a_link_is_the_licence_that_it_names),
	  cmocka_unit_test(test_own_words_permit_only_what_they_plainly_say),
	  cmocka_unit_test(test_what_is_recalled_is_what_was_read))
