#include "catalog/vocabulary/licences.h"

#define SOURCE       CATALOG_LICENCES_SOURCE
#define ALIKE        CATALOG_LICENCES_ALIKE
#define CHANGES      CATALOG_LICENCES_CHANGES
#define NO_COMMERCE  CATALOG_LICENCES_NO_COMMERCE
#define NO_CHANGES   CATALOG_LICENCES_NO_CHANGES
#define ASK_COMMERCE CATALOG_LICENCES_ASK_COMMERCE
#define ASK          CATALOG_LICENCES_ASK
#define NOTHING      CATALOG_LICENCES_NOTHING

#define DCAT_AP_DE "dcat-ap.de/def/licenses/"
#define OGL_UK     "https://www.nationalarchives.gov.uk/doc/open-government-licence/version/"
#define SWISS      "opendata.swiss/terms-of-use#"
#define SWISS_EN   "opendata.swiss/en/terms-of-use/#"
#define DCAT_AP_CH "dcat-ap.ch/vocabulary/licenses/"
#define RIGHTS     "http://rightsstatements.org/vocab/"
#define KOGL       "https://www.kogl.or.kr/info/"

const struct catalog_licences_row catalog_licences_table[] = {
	/* For data, of no country */
	{"https://creativecommons.org/publicdomain/mark/1.0/", "Public Domain Mark 1.0", NULL,
	 "other-pd", "CC_PDM_1_0", 0,
	 "Public Domain Mark|CC Public Domain Mark|Public Domain Mark 1.0|CC PDM "
	 "1.0|ccpdm/1.0|" DCAT_AP_DE "ccpdm/1.0"},
	{"https://opendatacommons.org/licenses/odbl/1-0/", "ODbL 1.0", "ODbL-1.0", "odc-odbl",
	 "ODC_BL", SOURCE | ALIKE,
	 "ODbL|ODbL 1.0|odc-odbl|ODC ODbL 1.0|Open Data Commons Open Database License|"
	 "Open Data Commons Open Database License (ODbL)|"
	 "Open Data Commons Open Database License v1.0|"
	 "Open Data Commons Open Database License 1.0|Open Database License|"
	 "Open Database License 1.0|"
	 "Licença Aberta para Bases de Dados (ODbL) do Open Data Commons|"
	 "opendatacommons.org/licenses/odbl|opendatacommons.org/licenses/odbl/1.0|"
	 "opendatacommons.org/licenses/odbl/summary|opendefinition.org/licenses/"
	 "odc-odbl|" DCAT_AP_DE "odbl"},
	{"https://opendatacommons.org/licenses/by/1-0/", "ODC-By 1.0", "ODC-By-1.0", "odc-by",
	 "ODC_BY", SOURCE,
	 "ODC-By|ODC-By 1.0|Open Data Commons Attribution|ODC Attribution License|"
	 "Open Data Commons Attribution License|"
	 "Open Data Commons Attribution License v1.0|Open Data Commons Attribution License 1.0|"
	 "Open Data Commons Attribution License (ODC-By)|"
	 "Open Data Commons Attribution License (ODC-By) v1.0|opendatacommons.org/licenses/by|"
	 "opendatacommons.org/licenses/by/1.0|opendatacommons.org/licenses/by/summary|"
	 "opendefinition.org/licenses/odc-by|" DCAT_AP_DE "odby"},
	{"https://opendatacommons.org/licenses/pddl/1-0/", "PDDL 1.0", "PDDL-1.0", "odc-pddl",
	 "ODC_PDDL", 0,
	 "PDDL|PDDL 1.0|odc-pddl|ODC-PDDL-1.0|"
	 "Open Data Commons Public Domain Dedication and License|"
	 "Open Data Commons Public Domain Dedication and Licence|"
	 "Open Data Commons Public Domain Dedication and Licence 1.0|"
	 "Open Data Commons Public Domain Dedication and License (PDDL)|"
	 "Open Data Commons Public Domain Dedication and Licence (PDDL)|"
	 "Open Data Commons Public Domain Dedication & License 1.0|"
	 "opendatacommons.org/licenses/pddl|opendatacommons.org/licenses/pddl/1.0|"
	 "opendatacommons.org/licenses/pddl/summary|opendefinition.org/licenses/"
	 "odc-pddl|" DCAT_AP_DE "odcpddl"},
	{"https://cdla.dev/permissive-2-0/", "CDLA-Permissive 2.0", "CDLA-Permissive-2.0", NULL,
	 NULL, SOURCE,
	 "CDLA Permissive 2.0|Community Data License Agreement Permissive 2.0|"
	 "Community Data License Agreement – Permissive – Version 2.0"},
	{"https://cdla.dev/permissive-1-0/", "CDLA-Permissive 1.0", "CDLA-Permissive-1.0", NULL,
	 NULL, SOURCE | CHANGES,
	 "CDLA Permissive 1.0|CDLA Permissive|cdla.io/permissive-1-0|"
	 "Community Data License Agreement Permissive 1.0|"
	 "Community Data License Agreement – Permissive – Version 1.0"},
	{"https://cdla.dev/sharing-1-0/", "CDLA-Sharing 1.0", "CDLA-Sharing-1.0", NULL, NULL,
	 SOURCE | ALIKE | CHANGES,
	 "CDLA Sharing 1.0|CDLA Sharing|cdla.io/sharing-1-0|"
	 "Community Data License Agreement Sharing 1.0|"
	 "Community Data License Agreement – Sharing – Version 1.0"},

	/* Of states */
	{"http://data.europa.eu/eli/dec/2011/833/oj", "European Commission reuse notice", NULL,
	 NULL, "COM_REUSE", SOURCE,
	 "European Commission reuse notice|eur-lex.europa.eu/eli/dec/2011/833/oj"},
	{"https://www.govdata.de/dl-de/by-2-0", "Datenlizenz Deutschland BY 2.0", "DL-DE-BY-2.0",
	 "dl-de-by-2.0", "DLDE_BY_2_0", SOURCE | CHANGES,
	 "dl-de/by|dl-de/by-2-0|dl-de-by-2.0|dl-by-de/2.0|"
	 "Datenlizenz Deutschland Namensnennung 2.0|Datenlizenz Deutschland Namensnennung|"
	 "Datenlizenz Deutschland – Namensnennung|"
	 "Datenlizenz Deutschland – Namensnennung – Version 2.0|"
	 "Data licence Germany – attribution – version 2.0|" DCAT_AP_DE "dl-by-de/2.0|" DCAT_AP_DE
	 "dl-by-de/2_0"},
	{"https://www.govdata.de/dl-de/zero-2-0", "Datenlizenz Deutschland Zero 2.0",
	 "DL-DE-ZERO-2.0", "dl-de-zero-2.0", "DLDE_ZERO_2_0", 0,
	 "dl-de/zero|dl-de/zero-2-0|Datenlizenz Deutschland "
	 "Zero|dl-de-zero-2.0|dl-zero-de/2.0|Datenlizenz Deutschland Zero 2.0|"
	 "Datenlizenz Deutschland – Zero – Version 2.0|"
	 "Data licence Germany – Zero – version 2.0|" DCAT_AP_DE "dl-zero-de/2.0|" DCAT_AP_DE
	 "dl-zero-de/2_0"},
	{"https://www.govdata.de/dl-de/by-1-0", "Datenlizenz Deutschland BY 1.0", NULL, NULL,
	 "DLDE_BY_1_0", SOURCE | CHANGES,
	 "dl-de/by-1-0|dl-de-by-1.0|dl-by-de/1.0|Datenlizenz Deutschland Namensnennung 1.0|"
	 "Datenlizenz Deutschland – Namensnennung – Version 1.0|"
	 "Data licence Germany – attribution – version 1.0|" DCAT_AP_DE "dl-by-de/1.0"},
	{"https://www.govdata.de/dl-de/by-nc-1-0", "Datenlizenz Deutschland BY-NC 1.0", NULL, NULL,
	 "DLDE_BYNC_1_0", SOURCE | CHANGES | NO_COMMERCE,
	 "dl-de/by-nc-1-0|dl-de-by-nc-1.0|dl-by-nc-de/1.0|"
	 "Datenlizenz Deutschland Namensnennung nicht-kommerziell 1.0|"
	 "Datenlizenz Deutschland – Namensnennung – nicht kommerziell – Version 1.0|"
	 "Data licence Germany – attribution – non-commercial – version 1.0|" DCAT_AP_DE
	 "dl-by-nc-de/1.0"},
	{"https://www.gesetze-im-internet.de/geonutzv/", "GeoNutzV", NULL, NULL, NULL,
	 SOURCE | CHANGES,
	 "GeoNutzV|gesetze-im-internet.de/geonutzv/index.html|"
	 "Nutzungsbestimmungen für die Bereitstellung von Geodaten des Bundes|" DCAT_AP_DE
	 "geonutz/20130319"},
	{"https://www.gesetze-im-internet.de/urhg/__5.html", "German official work", NULL, NULL,
	 NULL, 0,
	 "Amtliches Werk|Amtliches Werk, lizenzfrei nach §5 Abs. 1 UrhG|" DCAT_AP_DE
	 "officialWork|" DCAT_AP_DE "official-work"},
	{"https://www.etalab.gouv.fr/licence-ouverte-open-licence/", "Licence Ouverte",
	 "etalab-2.0", "fr-lo", "ETALAB_2_0", SOURCE,
	 "fr-lo|lov1|lov2|etalab|Licence Ouverte Etalab|Licence Ouverte Etalab 2.0|"
	 "Licence Ouverte d’Etalab|Licence Ouverte 2.0 d’Etalab|Licence Ouverte "
	 "1.0|etalab-1.0|etalab-2.0|Licence Ouverte|"
	 "Licence Ouverte / Open Licence|Licence Ouverte / Open Licence version 1.0|"
	 "Licence Ouverte / Open Licence version 2.0|Licence Ouverte / Open Licence v2.0|"
	 "Licence Ouverte version 2.0|Licence Ouverte v2.0|Licence Ouverte 2.0|"
	 "Licence Ouverte v2.0 (Etalab)|Licence Ouverte (Etalab)|Etalab Open Licence V 2.0|"
	 "Etalab Open License 2.0|Etalab Open Licence|Open Licence (Etalab)|Open Licence 2.0|"
	 "Open Licence (Licence Ouverte)|Licence Ouverte (Open Licence)|"
	 "etalab.gouv.fr/wp-content/uploads/2014/05/Licence_Ouverte.pdf|"
	 "etalab.gouv.fr/wp-content/uploads/2017/04/ETALAB-Licence-Ouverte-v2.0.pdf|"
	 "github.com/etalab/licence-ouverte/blob/master/LO.md"},
	{OGL_UK "3/", "Open Government Licence 3.0", "OGL-UK-3.0", "uk-ogl", "OGL_3_0", SOURCE,
	 "uk-ogl|OGL|OGLv3|OGL 3|OGL UK|OGL-UK-3.0|OGL 3.0|Open Government Licence|"
	 "Open Government Licence 3.0|Open Government Licence v3.0|Open Government Licence v3|"
	 "Open Government Licence 3.0 (United Kingdom)|UK Open Government Licence|"
	 "UK Open Government Licence (OGL)|UK Open Government Licence v3|"
	 "nationalarchives.gov.uk/doc/open-government-licence|"
	 "reference.data.gov.uk/id/open-government-licence"},
	{OGL_UK "2/", "Open Government Licence 2.0", "OGL-UK-2.0", "uk-ogl", "OGL_2_0", SOURCE,
	 "OGLv2|OGL 2|OGL-UK-2.0|OGL 2.0|Open Government Licence 2.0|Open Government Licence v2.0|"
	 "Open Government Licence 2.0 (United Kingdom)"},
	{OGL_UK "1/", "Open Government Licence 1.0", "OGL-UK-1.0", "uk-ogl", "OGL_1_0", SOURCE,
	 "OGLv1|OGL 1|OGL-UK-1.0|OGL 1.0|Open Government Licence 1.0|Open Government Licence v1.0|"
	 "Open Government Licence 1.0 (United Kingdom)"},
	{"https://www.nationalarchives.gov.uk/doc/non-commercial-government-licence/version/2/",
	 "Non-Commercial Government Licence", NULL, NULL, "OGL_NC", SOURCE | NO_COMMERCE,
	 "Non-Commercial Government Licence|Non-Commercial Government Licence v2.0|"
	 "nationalarchives.gov.uk/doc/non-commercial-government-licence|"
	 "nationalarchives.gov.uk/doc/non-commercial-government-licence/"
	 "non-commercial-government-licence.htm"},
	{"https://data.norge.no/nlod/en/2.0/", "NLOD 2.0", "NLOD-2.0", NULL, "NLOD_2_0",
	 SOURCE | CHANGES,
	 "NLOD|NLOD 2.0|NLOD-2.0|data.norge.no/nlod|data.norge.no/nlod/no/2.0|"
	 "Norwegian Licence for Open Government Data|"
	 "Norwegian Licence for Open Government Data 2.0|"
	 "Norwegian Licence for Open Government Data (NLOD)|"
	 "Norwegian Licence for Open Government Data (NLOD) 2.0|"
	 "Norsk lisens for offentlige data|Norsk lisens for offentlige data (NLOD)|"
	 "Norsk lisens for offentlige data 2.0|"
	 "Norsk lisens for offentlige data (NLOD) 2.0"},
	{"https://data.norge.no/nlod/en/1.0", "NLOD 1.0", "NLOD-1.0", NULL, "NLOD_1_0",
	 SOURCE | CHANGES,
	 "NLOD 1.0|NLOD-1.0|data.norge.no/nlod/no/1.0|"
	 "Norwegian Licence for Open Government Data 1.0|"
	 "Norwegian Licence for Open Government Data (NLOD) 1.0|"
	 "Norsk lisens for offentlige data (NLOD) 1.0"},
	{"https://www.dati.gov.it/content/italian-open-data-license-v20", "IODL 2.0", NULL, NULL,
	 "IODL_2_0", SOURCE,
	 "IODL|IODL20|IODL 2.0|IODL v2.0|dati.gov.it/iodl/2.0|Italian Open Data License|"
	 "Italian Open Data License 2.0|Italian Open Data License v2.0|"
	 "Italian Open Data License v2.0 (IODL 2.0)|Italian Open Data Licence 2.0"},
	{"https://www.formez.it/iodl/", "IODL 1.0", NULL, NULL, "IODL_1_0", SOURCE | ALIKE,
	 "IODL10|IODL 1.0|IODL v1.0|dati.gov.it/iodl/1.0|Italian Open Data License 1.0|"
	 "Italian Open Data License v1.0|Italian Open Data Licence 1.0"},
	{"https://data.gov.hr/open-licence-republic-croatia", "Open Licence of Croatia", NULL, NULL,
	 "HROD", SOURCE,
	 "Open Licence of the Republic of Croatia|Open Licence – The Republic of Croatia|"
	 "Otvorena dozvola|data.gov.hr/otvorena-dozvola"},
	{"https://data.gov.ro/ro/pages/licence", "Open Government Licence, Romania", NULL, NULL,
	 NULL, SOURCE,
	 "OGL-ROU-1.0|OGL ROU 1.0|Licența pentru Guvernare Deschisă|"
	 "Licența pentru Guvernare Deschisă v1.0|Licenta pentru Guvernare Deschisa|"
	 "Licenta pentru Guvernare Deschisa v1.0|Licența pentru Guvernare Deschisă (OGL-ROU-1.0)"},
	{"https://data.vlaanderen.be/id/licentie/modellicentie-gratis-hergebruik/v1.0",
	 "Modellicentie Gratis Hergebruik 1.0", NULL, NULL, NULL, SOURCE,
	 "Modellicentie Gratis Hergebruik|Modellicentie Gratis Hergebruik v1.0|"
	 "Modellicentie voor gratis hergebruik|Modellicentie voor gratis hergebruik v1.0|"
	 "data.vlaanderen.be/doc/licentie/modellicentie-gratis-hergebruik/v1.0"},
	{"https://opendata.swiss/en/terms-of-use/#terms_open", "opendata.swiss: open use", NULL,
	 NULL, NULL, 0,
	 "NonCommercialAllowed-CommercialAllowed-ReferenceNotRequired|" DCAT_AP_CH
	 "terms_open|" SWISS "terms_open"},
	{"https://opendata.swiss/en/terms-of-use/#terms_by", "opendata.swiss: name the source",
	 NULL, NULL, NULL, SOURCE,
	 "NonCommercialAllowed-CommercialAllowed-ReferenceRequired|"
	 "Freie Nutzung. Quellenangabe ist Pflicht.|"
	 "Utilisation libre. Obligation d’indiquer la source.|"
	 "Libero utilizzo. Indicazione della fonte obbligatoria.|"
	 "Open use. Must provide the source.|" DCAT_AP_CH "terms_by|" SWISS "terms_by"},
	{"https://opendata.swiss/en/terms-of-use/#terms_ask", "opendata.swiss: ask before commerce",
	 NULL, NULL, NULL, ASK_COMMERCE,
	 "NonCommercialAllowed-CommercialWithPermission-ReferenceNotRequired|"
	 "Freie Nutzung. Kommerzielle Nutzung nur mit Bewilligung des Datenlieferanten zulässig.|"
	 "Open use. Use for commercial purposes requires permission of the data owner.|"
	 "Utilisation libre. Utilisation à des fins commerciales uniquement avec l’autorisation du "
	 "fournisseur des données.|"
	 "Libero utilizzo. Utilizzo a fini commerciali ammesso soltanto previo consenso del "
	 "titolare dei dati.|" DCAT_AP_CH "terms_ask|" SWISS "terms_ask"},
	{"https://opendata.swiss/en/terms-of-use/#terms_by_ask",
	 "opendata.swiss: name the source, ask before commerce", NULL, NULL, NULL,
	 SOURCE | ASK_COMMERCE,
	 "NonCommercialAllowed-CommercialWithPermission-ReferenceRequired|"
	 "Freie Nutzung. Quellenangabe ist Pflicht. Kommerzielle Nutzung nur mit Bewilligung des "
	 "Datenlieferanten zulässig.|"
	 "Open use. Must provide the source. Use for commercial purposes requires permission of "
	 "the data owner.|"
	 "Utilisation libre. Obligation d’indiquer la source. Utilisation commerciale uniquement "
	 "avec l’autorisation du fournisseur des données.|"
	 "Libero utilizzo. Indicazione della fonte obbligatoria. Utilizzo a fini commerciali "
	 "ammesso soltanto previo consenso del titolare dei dati.|" DCAT_AP_CH
	 "terms_by_ask|" DCAT_AP_CH "terms_by-ask|" SWISS "terms_by_ask|" SWISS
	 "terms_by-ask|" SWISS_EN "terms_by-ask"},
	{"https://open.canada.ca/en/open-government-licence-canada",
	 "Open Government Licence, Canada", "OGL-Canada-2.0", "ca-ogl-lgo", NULL, SOURCE,
	 "ca-ogl-lgo|OGL Canada|OGL-Canada-2.0|OGL-CA-2.0|Open Government Licence – Canada|"
	 "Open Government Licence – Canada 2.0|Open Government License 2.0 (Canada)|"
	 "Licence du gouvernement ouvert – Canada|"
	 "ouvert.canada.ca/fr/licence-du-gouvernement-ouvert-canada|"
	 "open.canada.ca/fr/licence-du-gouvernement-ouvert-canada|"
	 "data.gc.ca/eng/open-government-licence-canada"},
	{"https://open.alberta.ca/licence", "Open Government Licence, Alberta", NULL, NULL, NULL,
	 SOURCE, "Open Government Licence – Alberta"},
	{"https://www2.gov.bc.ca/gov/content/data/open-data/open-government-licence-bc",
	 "Open Government Licence, British Columbia", NULL, NULL, NULL, SOURCE,
	 "Open Government Licence – British Columbia|"
	 "www2.gov.bc.ca/gov/content/data/open-data/open-government-license-bc|"
	 "www2.gov.bc.ca/gov/content?id=A519A56BC2BF44E4A008B33FCF527F61"},
	{"https://www.ontario.ca/page/open-government-licence-ontario",
	 "Open Government Licence, Ontario", NULL, NULL, NULL, SOURCE,
	 "Open Government Licence – Ontario|ontario.ca/government/open-government-licence-ontario"},
	{"https://open.toronto.ca/open-data-license/", "Open Government Licence, Toronto", NULL,
	 NULL, NULL, SOURCE, "Open Government Licence – Toronto|open.toronto.ca/open-data-licence"},
	{"https://novascotia.ca/opendata/licence.asp", "Open Government Licence, Nova Scotia", NULL,
	 NULL, NULL, SOURCE,
	 "Open Government Licence – Nova Scotia|Nova Scotia Open Government Licence"},
	{"https://www.statcan.gc.ca/en/reference/licence", "Statistics Canada Open Licence", NULL,
	 NULL, NULL, SOURCE,
	 "Statistics Canada Open Licence|Licence ouverte de Statistique Canada"},
	{"https://www.usa.gov/publicdomain/label/1.0/", "US public domain", NULL, "us-pd", NULL, 0,
	 "us-pd|US Public Domain|U.S. Public Domain|U.S. Public Domain Works|"
	 "United States Public Domain"},
	{"https://www.usa.gov/government-works", "US government work", NULL, "us-pd", NULL, 0,
	 "US Government Work|U.S. Government Work|U.S. Government Works|"
	 "United States Government Work|usa.gov/government-copyright"},
	{"https://datos.gob.mx/libreusomx", "Libre Uso MX", NULL, NULL, NULL, SOURCE,
	 "Libre Uso MX|Licencia de Libre Uso MX|Licencia de Uso Libre MX|Uso Libre MX|Libre Uso MX "
	 "de los Datos Abiertos|Términos de "
	 "Libre Uso MX|Términos de Libre Uso MX de los Datos Abiertos"},
	{"https://www.gub.uy/agencia-gobierno-electronico-sociedad-informacion-conocimiento/"
	 "comunicacion/publicaciones/licencia-datos-abiertos-uruguay-0",
	 "Licencia de Datos Abiertos de Uruguay", NULL, NULL, NULL, SOURCE,
	 "Licencia de Datos Abiertos Uruguay|Licencia de Datos Abiertos de Uruguay|"
	 "Licencia de Datos Abiertos – Uruguay v0.1|Licencia de DAG de Uruguay|odc-uy"},
	{"https://data.gov.tw/license", "Open Government Data License, Taiwan", "OGDL-Taiwan-1.0",
	 NULL, NULL, SOURCE,
	 "OGDL Taiwan 1.0|OGL-TW-1.0|Open Government Data License, version 1.0|"
	 "Open Government Data License Taiwan 1.0|政府資料開放授權條款|政府資料開放授權條款第1版"},
	{"https://data.gov.hk/en/terms-and-conditions", "DATA.GOV.HK terms", NULL, NULL, NULL,
	 SOURCE, "data.gov.hk/tc/terms-and-conditions|data.gov.hk/sc/terms-and-conditions"},
	{"https://www.digital.go.jp/resources/open_data/public_data_license_v1.0", "PDL 1.0", NULL,
	 NULL, NULL, SOURCE | CHANGES,
	 "PDL1.0|Public Data License (Version "
	 "1.0)|公共データ利用規約|公共データ利用規約（第1.0版）|"
	 "公共データ利用規約（第1.0版）(PDL1.0)"},
	{NULL, "Japan's standard terms 2.0", NULL, NULL, NULL, SOURCE | CHANGES,
	 "政府標準利用規約|政府標準利用規約（第2.0版）|"
	 "Government of Japan Standard Terms of Use (Version 2.0)"},
	{KOGL "licenseType1.do", "KOGL type 1", NULL, NULL, NULL, SOURCE,
	 "공공저작물: 출처표시 (제1유형)|"
	 "KOGL Type 1|공공누리 제1유형|공공누리 1유형|공공누리 1유형: 출처표시|공공누리 제1유형: "
	 "출처표시"},
	{KOGL "licenseType2.do", "KOGL type 2", NULL, NULL, NULL, SOURCE | NO_COMMERCE,
	 "공공저작물: 출처표시, 상업적 이용금지 (제2유형)|"
	 "KOGL Type 2|공공누리 제2유형|공공누리 2유형|공공누리 2유형: 출처표시·상업적 "
	 "이용금지|공공누리 제2유형: 출처표시·상업적 이용금지"},
	{KOGL "licenseType3.do", "KOGL type 3", NULL, NULL, NULL, SOURCE | NO_CHANGES,
	 "공공저작물: 출처표시, 변경금지 (제3유형)|"
	 "KOGL Type 3|공공누리 제3유형|공공누리 3유형|공공누리 3유형: 출처표시·변경금지|공공누리 "
	 "제3유형: 출처표시·변경금지"},
	{KOGL "licenseType4.do", "KOGL type 4", NULL, NULL, NULL, SOURCE | NO_COMMERCE | NO_CHANGES,
	 "공공저작물: 출처표시, 상업적 이용금지, 변경금지 (제4유형)|"
	 "KOGL Type 4|공공누리 제4유형|공공누리 4유형|공공누리 4유형: 출처표시·상업적 "
	 "이용금지·변경금지|"
	 "공공누리 제4유형: 출처표시·상업적 이용금지·변경금지"},
	{"https://data.gov.in/government-open-data-license-india", "GODL-India", NULL, NULL, NULL,
	 SOURCE,
	 "GODL|GODL-India|Government Open Data License – India|"
	 "Government Open Data License – India (GODL)|Government Open Data Licence – India"},
	{"https://data.gov.sg/open-data-licence", "Singapore Open Data Licence 1.0", NULL, NULL,
	 NULL, SOURCE,
	 "Singapore Open Data Licence|Singapore Open Data Licence v1.0|"
	 "Singapore Open Data Licence version 1.0|nea.gov.sg/open-data-licence|"
	 "onemap.gov.sg/legal/opendatalicence.html"},
	{NULL, "Terma Penggunaan Data Terbuka Kerajaan 1.0", NULL, NULL, NULL, SOURCE,
	 "Terma Penggunaan Data Terbuka Kerajaan|Terma Penggunaan Data Terbuka Kerajaan 1.0|"
	 "Terma Penggunaan Data Terbuka Kerajaan Malaysia 1.0"},
	{"https://od.data.gov.sa/en/policies/open-data", "Saudi open data policy", NULL, NULL, NULL,
	 SOURCE, "od.data.gov.sa/ar/policies/open-data"},

	/* Of software and documents, which people give data, too */
	{"https://www.apache.org/licenses/LICENSE-2.0", "Apache-2.0", "Apache-2.0", NULL,
	 "APACHE_2_0", SOURCE | CHANGES,
	 "Apache 2.0|Apache-2.0|Apache License 2.0|Apache License, Version 2.0|"
	 "Apache Software License 2.0|apache.org/licenses/LICENSE-2.0.html|"
	 "apache.org/licenses/LICENSE-2.0.txt|opensource.org/licenses/Apache-2.0|" DCAT_AP_DE
	 "apache"},
	{"https://opensource.org/licenses/MIT", "MIT", "MIT", NULL, "MIT", SOURCE,
	 "MIT|MIT License|The MIT License|opensource.org/license/mit|"
	 "opensource.org/licenses/mit-license.php"},
	{"https://unlicense.org/", "Unlicense", "Unlicense", "other-pd", NULL, 0,
	 "Unlicense|The Unlicense|opensource.org/license/unlicense"},
	{"https://opensource.org/licenses/BSD-3-Clause", "BSD 3-Clause", "BSD-3-Clause", NULL,
	 "BSD_3_CLAUSE", SOURCE,
	 "BSD|BSD License|BSD 3-Clause|BSD-3-Clause|3-Clause BSD License|"
	 "opensource.org/license/bsd-3-clause|" DCAT_AP_DE "bsd"},
	{"https://opensource.org/licenses/BSD-2-Clause", "BSD 2-Clause", "BSD-2-Clause", NULL,
	 "BSD_2_CLAUSE", SOURCE,
	 "BSD 2-Clause|BSD-2-Clause|2-Clause BSD License|opensource.org/license/bsd-2-clause"},
	{"https://www.gnu.org/licenses/gpl-3.0.html", "GPL 3.0", "GPL-3.0-only", NULL, "GPL_3_0",
	 SOURCE | ALIKE | CHANGES,
	 "GPL|GPL 3|GNU GPL|GNU GPL 3|GNU GPL 3.0|GPL "
	 "3.0|GPLv3|GPL-3.0|GPL-3.0-only|GPL-3.0-or-later|"
	 "GNU General Public License version 3|GNU General Public License v3.0|"
	 "GNU General Public License version 3.0 "
	 "(GPLv3)|opensource.org/licenses/GPL-3.0|" DCAT_AP_DE "gpl/3.0"},
	{"https://www.gnu.org/licenses/old-licenses/gpl-2.0.html", "GPL 2.0", "GPL-2.0-only", NULL,
	 "GPL_2_0", SOURCE | ALIKE | CHANGES,
	 "GPL 2|GNU GPL 2|GNU GPL 2.0|GPL 2.0|GPLv2|GPL-2.0|GPL-2.0-only|GPL-2.0-or-later|"
	 "GNU General Public License version 2|opensource.org/licenses/GPL-2.0"},
	{"https://www.gnu.org/licenses/lgpl-3.0.html", "LGPL 3.0", "LGPL-3.0-only", NULL,
	 "LGPL_3_0", SOURCE | ALIKE | CHANGES,
	 "LGPL|LGPL 3|LGPL 3.0|LGPLv3|LGPL-3.0|LGPL-3.0-only|LGPL-3.0-or-later|"
	 "GNU Lesser General Public License version 3|opensource.org/licenses/LGPL-3.0"},
	{"https://www.gnu.org/licenses/agpl-3.0.html", "AGPL 3.0", "AGPL-3.0-only", NULL,
	 "AGPL_3_0", SOURCE | ALIKE | CHANGES,
	 "AGPL|AGPL 3|AGPL 3.0|AGPLv3|AGPL-3.0|AGPL-3.0-only|AGPL-3.0-or-later|"
	 "GNU Affero General Public License version 3|opensource.org/licenses/AGPL-3.0"},
	{"https://joinup.ec.europa.eu/collection/eupl/eupl-text-eupl-12", "EUPL 1.2", "EUPL-1.2",
	 NULL, "EUPL_1_2", SOURCE | ALIKE | CHANGES,
	 "EUPL|EUPL 1.2|European Union Public Licence|European Union Public Licence 1.2|"
	 "joinup.ec.europa.eu/collection/eupl/eupl-text-11-12"},
	{"https://www.mozilla.org/MPL/2.0/", "MPL 2.0", "MPL-2.0", NULL, "MPL_2_0", SOURCE | ALIKE,
	 "MPL|MPL 2.0|MPL-2.0|Mozilla Public License 2.0|Mozilla Public License 2.0 (MPL)|"
	 "opensource.org/licenses/MPL-2.0|" DCAT_AP_DE "mozilla"},
	{"https://www.gnu.org/licenses/fdl-1.3.html", "GFDL 1.3", "GFDL-1.3-only", "gfdl",
	 "GNU_FDL_1_3", SOURCE | ALIKE | CHANGES,
	 "gfdl|GFDL13|GFDL 1.3|GNU Free Documentation License|GNU Free Documentation License "
	 "(GFDL)|"
	 "GNU Free Documentation License 1.3|gnu.org/copyleft/fdl.html|"
	 "opendefinition.org/licenses/gfdl|" DCAT_AP_DE "gfdl"},

	/* Statements of rights */
	{RIGHTS "InC/1.0/", "In copyright", NULL, "other-closed", NULL, ASK, "In Copyright"},
	{RIGHTS "InC-OW-EU/1.0/", "In copyright, EU orphan work", NULL, "other-closed", NULL, ASK,
	 "In Copyright – EU Orphan Work"},
	{RIGHTS "InC-EDU/1.0/", "In copyright, educational use permitted", NULL, "other-closed",
	 NULL, ASK, "In Copyright – Educational Use Permitted"},
	{RIGHTS "InC-NC/1.0/", "In copyright, non-commercial use permitted", NULL, "other-nc", NULL,
	 SOURCE | NO_COMMERCE, "In Copyright – Non-Commercial Use Permitted"},
	{RIGHTS "InC-RUU/1.0/", "In copyright, rights-holder not found", NULL, "other-closed", NULL,
	 ASK, "In Copyright – Rights-holder(s) Unlocatable or Unidentifiable"},
	{RIGHTS "NoC-CR/1.0/", "No copyright, contractual restrictions", NULL, "other-closed", NULL,
	 ASK, "No Copyright – Contractual Restrictions"},
	{RIGHTS "NoC-NC/1.0/", "No copyright, non-commercial use only", NULL, "other-nc", NULL,
	 NO_COMMERCE, "No Copyright – Non-Commercial Use Only"},
	{RIGHTS "NoC-OKLR/1.0/", "No copyright, other legal restrictions", NULL, "other-closed",
	 NULL, ASK, "No Copyright – Other Known Legal Restrictions"},
	{RIGHTS "NoC-US/1.0/", "No copyright in the United States", NULL, "other-pd", NULL, ASK,
	 "No Copyright – United States"},
	{RIGHTS "CNE/1.0/", "Copyright not evaluated", NULL, "notspecified", NULL, ASK,
	 "Copyright Not Evaluated"},
	{RIGHTS "UND/1.0/", "Copyright undetermined", NULL, "notspecified", NULL, ASK,
	 "Copyright Undetermined"},
	{RIGHTS "NKC/1.0/", "No known copyright", NULL, "notspecified", NULL, ASK,
	 "No Known Copyright"},
	{"http://inspire.ec.europa.eu/metadata-codelist/ConditionsApplyingToAccessAndUse/"
	 "noConditionsApply",
	 "No conditions apply", NULL, "other-pd", NULL, 0,
	 "No conditions apply|No conditions apply to access and use|no restrictions|unrestricted|"
	 "There are no restrictions on the use of this data|"
	 "Open Data. There are no restrictions on the use of this data|"
	 "Es gelten keine Bedingungen|"
	 "Aucune condition ne s’applique|이용허락범위 제한 없음|제한 없음"},

	/* What stands for a kind of licence, as CKAN and others have it */
	{NULL, "Public domain", NULL, "other-pd", NULL, 0,
	 "other-pd|Other (Public Domain)|Public domain|Domaine public|Dominio público|Gemeinfrei|"
	 "Publiek domein|Domena publiczna|公有領域|公有领域|パブリックドメイン|"
	 "Domínio público|Pubblico dominio|Domeniu public|Domeniul public|Javna domena|Volné dílo|"
	 "Voľné dielo|Közkincs|Общественное достояние|Суспільне надбання|Обществено достояние|"
	 "Јавно власништво|Κοινό κτήμα|Kamu malı|퍼블릭 도메인|الملكية العامة|ملكية عامة|"
	 "مالکیت عمومی|נחלת הכלל|สาธารณสมบัติ|Phạm vi công cộng|Domain publik|Domain "
	 "awam|opendefinition.org/licenses/other-pd"},
	{NULL, "Other (open)", NULL, "other-open", NULL, SOURCE,
	 "other-open|Other (Open)|Andere offene Lizenz|Autre (ouvert)|Otra (Abierta)|"
	 "other-opensource|Andere Open Source Lizenz|" DCAT_AP_DE "other-open|" DCAT_AP_DE
	 "other-opensource"},
	/* Who writes this need not know what the word means to lawyers. */
	{NULL, "Open data", NULL, "notspecified", NULL, ASK,
	 "Open|Opendata|Open data licence|Open licence|"
	 "Offen|Offene Daten|Ouvert|Données ouvertes|Abierto|"
	 "Datos abiertos|Aberto|Dados abertos|Aperto|Dati aperti|Avoin data|Öppna data|"
	 "Åpne data|Åbne data|Otwarte dane|Otevřená data|Nyílt adat|Date deschise|Açık veri|"
	 "Ανοικτά δεδομένα|Открытые данные|Відкриті дані|開放資料|开放数据|オープンデータ|"
	 "공개 데이터|بيانات مفتوحة|البيانات المفتوحة|Data terbuka|Data huria|Dữ liệu mở"},
	{NULL, "Other (attribution)", NULL, "other-at", NULL, SOURCE,
	 "other-at|Other (Attribution)|Otra (Atribución)|Autre (Attribution)"},
	{NULL, "Creative Commons non-commercial", NULL, "cc-nc", NULL, SOURCE | NO_COMMERCE,
	 "cc-nc|Creative Commons Non-Commercial (Any)"},
	{NULL, "Other (non-commercial)", NULL, "other-nc", NULL, SOURCE | NO_COMMERCE,
	 "other-nc|Other (Non-Commercial)|Non-commercial use only|Otra (No comercial)"},
	{NULL, "Other (not open)", NULL, "other-closed", NULL, ASK,
	 "other-closed|Other (Not Open)|Andere geschlossene Lizenz|Otra (No Abierta)|"
	 "other-commercial|Andere kommerzielle Lizenz|other-freeware|Andere Freeware "
	 "Lizenz|" DCAT_AP_DE "other-closed|" DCAT_AP_DE "other-commercial|" DCAT_AP_DE
	 "other-freeware"},
	{NULL, "All rights reserved", NULL, "other-closed", NULL, NOTHING,
	 "All rights reserved|Copyright. All rights reserved|© All rights reserved|"
	 "Alle Rechte vorbehalten|Tous droits réservés|Todos los derechos reservados|"
	 "Todos os direitos reservados|Tutti i diritti riservati|Alle rechten voorbehouden|"
	 "Все права защищены|保留所有权利|版權所有|版权所有|جميع الحقوق محفوظة|"
	 "सर्वाधिकार सुरक्षित|Haki zote zimehifadhiwa|Hak cipta dilindungi undang-undang|"
	 "Alla rättigheter förbehållna|Alle rettigheter forbeholdt|Alle rettigheder forbeholdes|"
	 "Kaikki oikeudet pidätetään|Wszelkie prawa zastrzeżone|Všechna práva vyhrazena|"
	 "Minden jog fenntartva|Toate drepturile rezervate|Tüm hakları saklıdır|"
	 "Усі права захищені|ClosedData"},
};

const size_t catalog_licences_count =
	sizeof catalog_licences_table / sizeof catalog_licences_table[0];
