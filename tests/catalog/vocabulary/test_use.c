#include "tests/test.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/utf8.h"
#include "catalog/vocabulary/use_wording.h"

/* Read a listing, in which ' stands for ". */
static struct catalog_value *read_listing(const char *text)
{
	struct catalog_json_error error;
	struct catalog_value *value;
	char json[2000];

	(void)snprintf(json, sizeof json, "%s", text);
	for (char *c = json; *c != '\0'; c++)
		if (*c == '\'')
			*c = '"';
	if (catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)}, &value,
			      &error) != 0)
		fail_msg("no JSON: %s", json);
	return value;
}

#define CC_BY "'https://creativecommons.org/licenses/by/4.0/'"

#define OF_ACME(rights)                                                                            \
	"{'license':" CC_BY                                                                        \
	",'publisher':{'name':{'en':'Acme Research'}},'distribution':[{'rights':{'en':'" rights    \
	"'}}]}"

static void test_a_listing_says_whether_it_may_be_used(void **state)
{
	static const struct {
		const char *listing, *purpose, *value, *answer, *reason, *url;
	} cases[] = {
		{"{'license':'cc-by'}", NULL, "source", "Yes, with attribution",
		 "CC BY permits reuse if you credit the source and indicate changes.",
		 "https://creativecommons.org/licenses/by/"},
		{"{'license':'CC0'}", NULL, "free", "Yes", "CC0 1.0 permits reuse.",
		 "https://creativecommons.org/publicdomain/zero/1.0/"},
		{"{'license':'CC BY-NC-SA 4.0'}", NULL, "noncommercial",
		 "Yes, with attribution and share-alike, but no commercial use", NULL,
		 "https://creativecommons.org/licenses/by-nc-sa/4.0/"},
		{"{'license':'CC BY-NC-SA 4.0'}", "commercial", "no", "No",
		 "CC BY-NC-SA 4.0 does not permit this use.",
		 "https://creativecommons.org/licenses/by-nc-sa/4.0/"},
		{"{'license':'CC BY-NC-SA 4.0'}", "research", "noncommercial", NULL, NULL, NULL},
		{"{'license':'CC BY-ND 4.0'}", "adaptation", "no", "No", NULL, NULL},
		{"{'license':'MIT; CC BY 4'}", NULL, "source", "Yes, with attribution",
		 "Several licences apply: MIT, CC BY 4.0.", ""},
		{"{'license':'MIT; CC BY 4','distribution':[{},{}]}", NULL, "source", NULL,
		 "Several licences apply: MIT, CC BY 4.0.", ""},
		{"{'license':'CC-BY-4.0 AND CC-BY-NC-4.0'}", NULL, "noncommercial", NULL,
		 "Several licences apply: CC BY 4.0, CC BY-NC 4.0.", ""},
		{"{'license':'공공저작물 : 출처표시, 상업적 이용금지 (제 2유형)'}", NULL,
		 "noncommercial", NULL, NULL, NULL},
		{"{'license':'Unlicense'}", NULL, "free", NULL, NULL, "https://unlicense.org/"},
		{"{'policy':{'conflict':'prohibit','permission':{'action':'use'},'prohibition':{"
		 "'action':'sell'}}}",
		 NULL, "noncommercial", NULL, "Usage policy: permitted: use, but not: sell.", NULL},
		{"{'policy':{'prohibition':{'action':'read'}}}", NULL, "ask", NULL,
		 "Usage policy: prohibited: read.", NULL},
		{"{'policy':{'prohibition':{'action':'use','constraint':{'leftOperand':'purpose',"
		 "'operator':'eq','rightOperand':'research'}}}}",
		 NULL, "ask", NULL, "Usage policy: prohibited: use for research.", NULL},
		{"{'license':'MIT; see the website'}", NULL, "ask", NULL,
		 "Custom terms apply: MIT; see the website", NULL},
		{"{'license':'Open data'}", NULL, "ask", "Check with the publisher",
		 "Open data does not specify the permitted uses.", ""},
		/* Common words are no state's licence. */
		{"{'license':'Open Licence'}", NULL, "ask", NULL,
		 "Open data does not specify the permitted uses.", ""},
		{"{'license':'Open license'}", NULL, "ask", NULL, NULL, ""},
		{"{'license':'Freie Nutzung'}", NULL, "free", "Yes",
		 "Custom terms apply: Freie Nutzung", ""},
		{"{'license':'Utilisation libre'}", NULL, "free", "Yes",
		 "Custom terms apply: Utilisation libre", ""},
		{"{'license':'Open Licence (Etalab)'}", NULL, "source", NULL,
		 "Licence Ouverte permits reuse if you credit the source.", NULL},
		{"{'license':'Licence Ouverte (Open Licence)'}", NULL, "source", NULL,
		 "Licence Ouverte permits reuse if you credit the source.", NULL},
		{"{'license':'Nur für nicht-kommerzielle Nutzung'}", NULL, "noncommercial", NULL,
		 NULL, NULL},
		{"{'policy':{'obligation':{'action':'attribute'}}}", NULL, "ask",
		 "Check with the publisher", "The policy has no rule for this use.", ""},
		{"{'license':'LDC User Agreement'}", NULL, "ask", "Check with the publisher",
		 "Custom terms apply: LDC User Agreement", ""},
		{"{'license':'Free to use with acknowledgement'}", NULL, "source",
		 "Yes, with attribution", "Custom terms apply: Free to use with acknowledgement",
		 ""},
		{"{'license':'https://example.org/terms'}", NULL, "ask", "Check with the publisher",
		 "Custom terms apply: https://example.org/terms", "https://example.org/terms"},
		{"{'license':'notspecified'}", NULL, "unsaid", "Not specified",
		 "No licence or terms of use are specified.", ""},
		{"{}", NULL, "unsaid", "Not specified", "No licence or terms of use are specified.",
		 ""},
		{"{'license':'All rights reserved'}", NULL, "no", "No",
		 "All rights reserved does not permit this use.", ""},
		{"{'license':'© 2020 Acme Inc. All rights reserved.'}", NULL, "no", "No",
		 "All rights reserved does not permit this use.", ""},
		{"{'rights':{'de':'Copyright (c) Stadt Köln, alle Rechte vorbehalten'}}", NULL,
		 "no", NULL, NULL, NULL},
		{"{'license':'Tous droits réservés. © Ville de Lyon'}", NULL, "no", NULL, NULL,
		 NULL},
		{"{'license':'© Ministry of Education. All rights reserved.'}", NULL, "no", NULL,
		 NULL, NULL},
		{"{'license':'© 衛生局. All rights reserved.'}", NULL, "no", NULL, NULL, NULL},
		{"{'license':'Open Licence (Licence Ouverte)'}", NULL, "source", NULL, NULL, NULL},
		{"{'license':'© Acme. Some rights reserved.'}", NULL, "ask", NULL, NULL, NULL},
		{"{'license':'© Acme, CC BY 4.0. All rights reserved.'}", NULL, "ask", NULL, NULL,
		 NULL},
		{"{'license':'© Acme. All rights reserved. Free for research.'}", NULL, "ask", NULL,
		 NULL, NULL},
		{"{'license':'© Acme'}", NULL, "ask", NULL, "Custom terms apply: © Acme", NULL},
		{"{'rights':{'de':'Datenlizenz Deutschland Namensnennung 2.0'}}", NULL, "source",
		 "Yes, with attribution", NULL, "https://www.govdata.de/dl-de/by-2-0"},
		/* Who may see it */
		{"{'license':" CC_BY ",'accessRights':'restricted'}", NULL, "ask",
		 "Check with the publisher", "Access to the dataset is restricted.", ""},
		{"{'license':" CC_BY ",'accessRights':'http://publications.europa.eu/resource/"
		 "authority/access-right/NON_PUBLIC'}",
		 NULL, "no", "No", "The dataset is not public.", ""},
		{"{'license':" CC_BY ",'accessRights':'info:eu-repo/semantics/embargoedAccess'}",
		 NULL, "ask", "Check with the publisher", "The dataset is under embargo.", ""},
		{"{'license':" CC_BY ",'accessRights':'public'}", NULL, "source", NULL, NULL, NULL},
		/* Files */
		{"{'distribution':[{'license':" CC_BY "},{'license':'CC BY 4.0'}]}", NULL, "source",
		 "Yes, with attribution", NULL, "https://creativecommons.org/licenses/by/4.0/"},
		{"{'distribution':[{'license':" CC_BY "},{'license':'odc-odbl'}]}", NULL, "alike",
		 "Yes, with attribution and share-alike",
		 "The files have different licences: CC BY 4.0, ODbL 1.0.", ""},
		{"{'distribution':[{'license':" CC_BY "},{'license':'All rights reserved'}]}", NULL,
		 "ask", "Check with the publisher",
		 "The files have different licences: CC BY 4.0, All rights reserved.", ""},
		{"{'distribution':[{'license':" CC_BY "},{}]}", NULL, "ask",
		 "Check with the publisher",
		 "Some files have no licence; the other files use CC BY 4.0.", ""},
		{"{'license':'https://wiki.data.gouv.fr/images/9/9d/Licence_Ouverte.pdf'}", NULL,
		 "source", NULL, NULL, NULL},
		{"{'license':'odc-pddl','distribution':[{},{}]}", NULL, "free", "Yes", NULL, NULL},
		{"{'license':'CC BY-NC 4.0','distribution':[{'license':" CC_BY "}]}", NULL,
		 "noncommercial", NULL, "Several licences apply: CC BY 4.0, CC BY-NC 4.0.", ""},
		{"{'license':" CC_BY ",'distribution':[{'license':'CC0'}]}", NULL, "source", NULL,
		 "Several licences apply: CC0 1.0, CC BY 4.0.", ""},
		{"{'license':'See the files','distribution':[{'license':'CC0'}]}", NULL, "free",
		 "Yes", NULL, NULL},
		/* Policies */
		{"{'license':" CC_BY
		 ",'policy':[{'uid':'http://example.org/p','prohibition':{'action':"
		 "'use'}}]}",
		 NULL, "no", "No", "Usage policy: prohibited: use.", "http://example.org/p"},
		{"{'policy':{'permission':{'action':'use','duty':{'action':'attribute'}}}}", NULL,
		 "source", "Yes, with attribution",
		 "Usage policy: permitted: use, with the duty to attribute.", ""},
		{"{'license':" CC_BY ",'policy':{'permission':{'action':'use','constraint':{"
		 "'leftOperand':'purpose','rightOperand':'research'}}}}",
		 "commercial", "source", NULL, NULL, NULL},
		/* What a policy prohibits, a licence does not permit. */
		{"{'license':" CC_BY ",'policy':{'prohibition':{'action':'commercialize'}}}", NULL,
		 "noncommercial", "Yes, with attribution, but no commercial use", NULL, NULL},
		{"{'license':" CC_BY ",'policy':{'prohibition':{'action':'commercialize'}}}",
		 "commercial use", "no", "No", NULL, NULL},
		{"{'license':" CC_BY ",'policy':[{'permission':{'action':'use','duty':{'action':"
		 "'attribute'}}},{'prohibition':{'action':'distribute'}}]}",
		 NULL, "unchanged", "Yes, with attribution, but no redistribution", NULL, NULL},
		{"{'license':" CC_BY ",'policy':{'permission':{'action':'use'},'prohibition':{"
		 "'action':'use'}}}",
		 NULL, "ask", "Check with the publisher", NULL, NULL},
		{"{'license':" CC_BY ",'policy':{'prohibition':{'action':'use','constraint':{"
		 "'leftOperand':'purpose','rightOperand':'Commercial Use'}}}}",
		 "commercial", "no", "No", NULL, NULL},
		/* What a policy says for all of its rules, or leaves open */
		{"{'policy':{'permission':{'action':'use'},'duty':{'action':'compensate'}}}", NULL,
		 "ask", NULL, NULL, NULL},
		{"{'policy':{'permission':{'action':'use'},'constraint':{'leftOperand':'dateTime'}}"
		 "}",
		 NULL, "ask", NULL, NULL, NULL},
		{"{'policy':{'permission':{'action':'use','target':{'refinement':{}}}}}", NULL,
		 "ask", NULL, NULL, NULL},
		{"{'policy':{'permission':'http://example.org/rule'}}", NULL, "ask", NULL, NULL,
		 NULL},
		{"{'policy':{'permission':{'action':{'label':'view only'}}}}", NULL, "ask", NULL,
		 NULL, NULL},
		{"{'policy':{'permission':{'action':'use'}},'distribution':[{'policy':{'"
		 "prohibition':{'action':'use'}}}]}",
		 NULL, "ask", NULL, NULL, NULL},
		{"{'license':" CC_BY ",'policy':{'prohibition':{'action':'read'}}}", NULL, "ask",
		 NULL, NULL, NULL},
		{"{'license':" CC_BY ",'policy':{'prohibition':{'action':'sell'}}}", "commercial",
		 "ask", NULL, NULL, NULL},
		{"{'license':" CC_BY ",'policy':{'prohibition':{'action':'sell'}}}", "research",
		 "noncommercial", NULL, NULL, NULL},
		/* A limit is no name, however it is written. */
		{"{'license':'Free to use with attribution to KNBS'}", NULL, "source", NULL, NULL,
		 NULL},
		{"{'license':'Free to use with attribution NOT FOR COMMERCIAL USE'}", NULL,
		 "noncommercial", NULL, NULL, NULL},
		{"{'license':'Uso libre citando la fuente (No Comercial)'}", NULL, "noncommercial",
		 NULL, NULL, NULL},
		{"{'license':'Free to use with attribution - No Derivatives'}", NULL, "unchanged",
		 NULL, NULL, NULL},
		{"{'license':'Free to use with attribution (Academic Only)'}", NULL, "ask", NULL,
		 NULL, NULL},
		{"{'license':'Free to use with attribution (CC BY-SA)'}", NULL, "ask", NULL, NULL,
		 NULL},
		{"{'license':'Metadata is licensed under CC0 1.0'}", NULL, "ask", NULL, NULL, NULL},
		{"{'license':'To be released under CC BY 4.0'}", NULL, "ask", NULL, NULL, NULL},
		{"{'license':'None of this data is available under CC BY 4.0'}", NULL, "ask", NULL,
		 NULL, NULL},
		{"{'license':'No data is available under CC BY-ND 4.0'}", NULL, "ask", NULL, NULL,
		 NULL},
		{"{'license':'CC BY 4.0, uso comercial'}", NULL, "ask", NULL, NULL, NULL},
		{"{'license':'cc-nc'}", NULL, "noncommercial", NULL, NULL, NULL},
		{"{'license':'CC BY-SA 4.0'}", NULL, "alike", NULL,
		 "CC BY-SA 4.0 permits reuse if you credit the source, indicate changes and share "
		 "derived works under the same licence.",
		 NULL},
		/* Rights limit a licence, and do not lift it. */
		{"{'license':" CC_BY ",'rights':{'en':'Non-commercial use only'}}", NULL,
		 "noncommercial", NULL, "Custom terms apply: Non-commercial use only", NULL},
		{"{'license':" CC_BY ",'rights':{'en':'Copyright 2020 Acme'}}", NULL, "ask", NULL,
		 "Custom terms apply: Copyright 2020 Acme", NULL},
		{"{'license':'CC BY-NC 4.0','distribution':[{'rights':{'en':'Public domain'}}]}",
		 NULL, "noncommercial", NULL, NULL, NULL},
		/* That a file is the publisher's says nothing of its terms. */
		{OF_ACME("© Acme"), NULL, "source", NULL,
		 "CC BY 4.0 permits reuse if you credit the source and indicate changes.", NULL},
		{OF_ACME("Copyright 2019-2021 ACME Research, Inc."), NULL, "source", NULL, NULL,
		 NULL},
		{"{'rights':{'en':'CC BY 4.0'},'creator':[{'name':{'zh':'衛生局'}}],"
		 "'distribution':[{'rights':{'zh':'© 2020 衛生局'}}]}",
		 NULL, "source", NULL, NULL, NULL},
		{OF_ACME("© The Authors"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Acme, $5000"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Acme €2000"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Acme. Research"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Research Ltd"), NULL, "ask", NULL, NULL, NULL},
		{"{'license':'© Acme, ODbL. All rights reserved.'}", NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Another Firm"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© 2020 Acme, Derechos Reservados"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© 2020 Acme Ltd. Redistribution Forbidden"), NULL, "ask", NULL, NULL,
		 NULL},
		{OF_ACME("© Acme, Nutzung Kostenpflichtig"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Acme - For Research"), NULL, "ask", NULL, NULL, NULL},
		{"{'distribution':[{'rights':{'en':'© Acme'}}]}", NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Acme. All rights reserved."), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Acme, Members Only"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Acme. Ask First"), NULL, "ask", NULL, NULL, NULL},
		{OF_ACME("© Acme, ask us first"), NULL, "ask", NULL, NULL, NULL},
		{"{'license':'CC0','distribution':[{'rights':{'en':'© Acme, CC BY 4.0'}}]}", NULL,
		 "ask", NULL, NULL, NULL},
		{"{'license':'CC0','distribution':[{'rights':{'en':'© Acme (MIT)'}}]}", NULL, "ask",
		 NULL, NULL, NULL},
		{"{'license':'CC0','distribution':[{'rights':{'en':'Copyright Not Evaluated'}}]}",
		 NULL, "ask", NULL, NULL, NULL},
		{"{'license':'CC0','distribution':[{'rights':{'en':'Copyright Undetermined'}}]}",
		 NULL, "ask", NULL, NULL, NULL},
		{"{'license':" CC_BY
		 ",'distribution':[{'rights':{'de':'© Acme','en':'For members'}}]}",
		 NULL, "ask", NULL, NULL, NULL},
		/* What is denied of access is that alone. */
		{"{'license':'CC0','accessRights':'Restricted, no embargo'}", NULL, "ask", NULL,
		 "Access to the dataset is restricted.", NULL},
		{"{'license':'CC0','accessRights':'Non-public; no confidential data'}", NULL, "no",
		 NULL, NULL, NULL},
		{"{'license':'CC0','accessRights':'Unrestricted, not confidential'}", NULL, "free",
		 NULL, NULL, NULL},
		{"{'license':'CC0','accessRights':'uneingeschränkt'}", NULL, "free", NULL, NULL,
		 NULL},
		{"{'license':'CC0','accessRights':'Accès restreint'}", NULL, "ask", NULL, NULL,
		 NULL},
		{"{'license':'CC0','accessRights':'nicht öffentlich'}", NULL, "no", NULL, NULL,
		 NULL},
		/* A denial is of the word that it stands before. */
		{"{'license':'CC0','accessRights':'Public. No personal or confidential data'}",
		 NULL, "free", NULL, NULL, NULL},
		{"{'license':'CC0','accessRights':'Pas de données confidentielles'}", NULL, "free",
		 NULL, NULL, NULL},
		{"{'license':'CC0','accessRights':'Dato del gobierno público'}", NULL, "free", NULL,
		 NULL, NULL},
		{"{'license':'CC0','accessRights':'Acesso irrestrito'}", NULL, "free", NULL, NULL,
		 NULL},
		{"{'license':'CC0','accessRights':'No access unless registered'}", NULL, "ask",
		 NULL, NULL, NULL},
		{"{'license':'CC0','accessRights':'Unregistered users must apply'}", NULL, "ask",
		 NULL, NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "commercial use with no changes", "no", NULL, NULL,
		 NULL},
		{"{'license':'CC BY-NC 4.0'}", "normal business", "no", NULL, NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "teaching (not for profit)", "noncommercial", NULL,
		 NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "keine kommerzielle nutzung", "noncommercial", NULL,
		 NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "senza scopo di lucro", "noncommercial", NULL, NULL,
		 NULL},
		{"{'license':'CC BY-NC 4.0'}", "不用于商业", "noncommercial", NULL, NULL, NULL},
		/* None of these says less, or more, than it seems to. */
		{"{'license':'CC BY-NC 4.0 (Atribución-No Comercial)'}", NULL, "noncommercial",
		 NULL, NULL, NULL},
		{"{'license':'Free to use with attribution to Kenya Medical Research Institute'}",
		 NULL, "source", NULL, NULL, NULL},
		{"{'license':'Data and Metadata are licensed under CC BY 4.0'}", NULL, "source",
		 NULL, NULL, NULL},
		{"{'license':'Data is free to be used under CC BY 4.0'}", NULL, "source", NULL,
		 NULL, NULL},
		{"{'license':'All rights reserved','rights':{'en':'Non-commercial use only'}}",
		 NULL, "no", NULL, NULL, NULL},
		{"{'rights':{'en':'Copyright Acme'},'distribution':[{'rights':{'en':'CC BY "
		 "4.0'}}]}",
		 NULL, "ask", NULL, NULL, NULL},
		{"{'policy':{'permission':{'action':'use','constraint':{'leftOperand':'purpose','"
		 "rightOperand':'research-non-profit'}}}}",
		 "commercial", "ask", NULL, NULL, NULL},
		{"{'policy':{'permission':{'action':'use'},'prohibition':{'action':'read','"
		 "constraint':{'leftOperand':'purpose','rightOperand':'commercial'}}}}",
		 "commercial", "ask", NULL, NULL, NULL},
		{"{'policy':{'permission':{'action':'use','duty':{'action':'pay'}}},'distribution':"
		 "[{'policy':{'permission':{'action':'use'}}}]}",
		 NULL, "ask", NULL, NULL, NULL},
		/* Other words for a purpose */
		{"{'license':'CC BY-NC 4.0'}", "for-profit", "no", "No", NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "kommerziell", "no", "No", NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "商业", "no", "No", NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "non-profit", "noncommercial", NULL, NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "uso no comercial", "noncommercial", NULL, NULL,
		 NULL},
		{"{'license':'CC BY-ND 4.0'}", "derivative works", "no", "No", NULL, NULL},
		{"{'license':'CC BY-NC 4.0'}", "selling", "no", "No", NULL, NULL},
		{"{'license':'CC BY-ND 4.0'}", "translation", "no", "No", NULL, NULL},
		/* Who may see the data says nothing of what one may do with them. */
		{"{'license':'Es gelten keine Zugriffsbeschränkungen'}", NULL, "ask", NULL, NULL,
		 NULL},
		{"{'policy':{'permission':{'action':'display'}}}", NULL, "ask",
		 "Check with the publisher", "Usage policy: permitted only: display.", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_odrl_question question = {cases[i].purpose, NULL};
		struct catalog_value *listing = read_listing(cases[i].listing);
		static struct catalog_licence_memory memory;
		struct catalog_use_wording wording;

		catalog_use_wording_read(listing, &memory, &question, &wording);
		if (strcmp(wording.value, cases[i].value) != 0 ||
		    (cases[i].answer != NULL && strcmp(wording.answer, cases[i].answer) != 0) ||
		    (cases[i].reason != NULL && strcmp(wording.reason, cases[i].reason) != 0) ||
		    (cases[i].url != NULL && strcmp(wording.url, cases[i].url) != 0))
			fail_msg("%s: %s, \"%s\", \"%s\", %s", cases[i].listing, wording.value,
				 wording.answer, wording.reason, wording.url);
		catalog_value_free(listing);
	}
}

/* Check what a listing answers that has a text in the place of the %s. */
static void expect(const char *form, const char *text, const char *purpose, const char *value)
{
	struct catalog_odrl_question question = {purpose, NULL};
	const char *place = strstr(form, "%s");
	struct catalog_value *listing;
	struct catalog_use_wording wording;
	char json[600];

	snprintf(json, sizeof json, "%.*s%s%s", (int)(place - form), form, text, place + 2);
	listing = read_listing(json);
	catalog_use_wording_read(listing, NULL, &question, &wording);
	if (strcmp(wording.value, value) != 0)
		fail_msg("%s, %s: %s, not %s: %s", json, purpose != NULL ? purpose : "any use",
			 wording.value, value, wording.reason);
	catalog_value_free(listing);
}

#define EXPECT(form, value, ...)                                                                   \
	for (const char *const *text = (const char *const[]){__VA_ARGS__, NULL}; *text != NULL;    \
	     text++)                                                                               \
	expect(form, *text, NULL, value)

static void test_rights_that_take_something_away_mean_ask(void **state)
{
	static const char form[] = "{'license':" CC_BY ",'rights':{'und':'%s'}}";

	(void)state;
	EXPECT(form, "ask", "Written permission required before any use",
	       "Use by third parties is forbidden", "Redistribution is prohibited",
	       "Embargoed until 2030", "Solo para uso académico", "僅限學術研究使用",
	       "Not for resale", "A fee is charged for business use", "May not be altered",
	       "All rights reserved", "Weitergabe nicht gestattet", "Toute diffusion est interdite",
	       "Только для служебного пользования", "No commercial use or redistribution",
	       "Keine Nutzung ohne Genehmigung", "Reproduction sans autorisation interdite",
	       "No usar sin permiso", "info:eu-repo/semantics/closedAccess", "For internal use",
	       "No warranty is given. For research only");
	EXPECT(form, "noncommercial", "Not for commercial use", "No commercial use",
	       "Keine kommerzielle Nutzung");
	EXPECT(form, "source", "Use constraints: none", "No permission is needed", "No fee",
	       "Provided as is, without warranty", "May be reproduced without permission",
	       "Please cite the source", "Certains droits réservés",
	       "Commercial and non-commercial use is permitted", "Nutzung genehmigungsfrei");
	EXPECT(form, "ask", "Quelle: Stadt Nürnberg", "Solomon Islands Government",
	       "Feedback is welcome", "For informational purposes only",
	       "The city shall not be liable for errors");
}

static void test_rights_may_repeat_that_commerce_is_out(void **state)
{
	static const char by[] = "{'license':" CC_BY ",'rights':{'und':'%s'}}";
	static const char nc[] = "{'license':'CC BY-NC 4.0','rights':{'und':'%s'}}";

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		EXPECT(i == 0 ? by : nc, "noncommercial", "Non-commercial purposes only",
		       "You may not use the material for commercial purposes.",
		       "Commercial use is prohibited", "Aucune utilisation commerciale");
		EXPECT(i == 0 ? by : nc, "ask", "Weitergabe und kommerzielle Nutzung verboten",
		       "Non-commercial use is prohibited", "Academic non-commercial use only",
		       "Commercial use is prohibited. Staff only", "Internal");
	}
	EXPECT(nc, "ask", "Strictly non-commercial", "Licensed for noncommercial use");
	EXPECT(by, "ask", "Strictly non-commercial", "Licensed for noncommercial use");
}

static void test_access_in_other_words_must_plainly_be_open(void **state)
{
	static const char form[] = "{'license':'CC0','accessRights':'%s'}";

	(void)state;
	EXPECT(form, "ask", "Staff only", "Nur für den Dienstgebrauch", "Safeguarded",
	       "Open to staff", "After publication", "Not available to the public", "licensed",
	       "有条件开放", "Unrestricted for members only", "Terbatas", "No access without login",
	       "Registration required, no fee", "Closed to the public", "Partially open",
	       "Will be made public in 2030", "Ei julkinen", "Açık değil", "部分公开", "No access",
	       "Yes", "Public. Registration required");
	EXPECT(form, "free", "Public", "Open access", "info:eu-repo/semantics/openAccess",
	       "http://purl.org/coar/access_right/c_abf2", "Öffentlich", "Público", "Accès libre",
	       "Es gelten keine Zugriffsbeschränkungen", "no limitations to public access",
	       "http://example.org/LimitationsOnPublicAccess/noLimitations", "无条件开放",
	       "Открытый доступ", "Terbuka", "direct", "Openbaar", "Accès non restreint",
	       "Public (no PII)",
	       "https://publications.europa.eu/resource/authority/access-right/PUBLIC/",
	       "Open access. No permission required.", "None. Please see the details.",
	       "Pas de restriction d’accès public", "Public, read-only", "copyright", "CC BY 4.0",
	       "n/a");
}

static void test_no_other_sentence_hides_a_restriction(void **state)
{
	static const char *const words[] = {"no",    "not",  "public", "free", "open",
					    "keine", "data", "Straße", "公開", "2020",
					    "-",     "(",    "use",    "CC0",  "none"};
	static const char *const restrictions[] = {"Staff only", "RESALE IS PROHIBITED",
						   "Nur für Behörden", "禁止转载"};
	uint32_t seed = 20261226;

	(void)state;
	printf("seed %u\n", seed);
	for (size_t round = 0; round < 400; round++) {
		char text[300];
		size_t len = 0;

		for (size_t i = 0; i < 12; i++) {
			seed = seed * 1664525u + 1013904223u;
			len += (size_t)snprintf(text + len, sizeof text - len,
						i == round % 12 ? ". %s. " : "%s ",
						i == round % 12 ? restrictions[(seed >> 16) % 4]
								: words[(seed >> 16) % 15]);
		}
		expect("{'license':'CC0','rights':{'und':'%s'}}", text, NULL, "ask");
	}
}

static void test_a_policy_lifts_no_restriction(void **state)
{
	static const char form[] = "{'license':'%s','policy':{'permission':{'action':'use'}}}";

	(void)state;
	EXPECT(form, "ask", "Confidential: written consent required", "For members only",
	       "other-closed");
	EXPECT(form, "free", "https://example.org/policy/1");
}

static void test_a_licence_lifts_no_duty(void **state)
{
	static const char form[] = "{'license':" CC_BY ",'policy':%s}";

	(void)state;
	EXPECT(form, "ask", "{'obligation':{'action':'obtainConsent'}}",
	       "{'permission':{'action':'use','duty':{'action':'compensate'}}}",
	       "{'permission':{'action':'use','duty':{'action':'pay'},'constraint':{}}}",
	       "{'@id':'http://example.org/policy/9'}");
	EXPECT(form, "source", "{'obligation':{'action':'attribute'}}", "{'@id':" CC_BY "}");
	EXPECT(form, "no", "{'obligation':{'action':'inform'},'prohibition':{'action':'use'}}");
}

static void test_some_kinds_of_policy_are_not_for_everybody(void **state)
{
	static const char form[] = "{'policy':{'@type':'%s','permission':{'action':'use'}}}";

	(void)state;
	EXPECT(form, "ask", "Agreement", "odrl:Ticket", "http://www.w3.org/ns/odrl/2/Assertion");
	EXPECT(form, "free", "Set", "Offer", "Policy");
}

static void test_a_purpose_is_known_in_its_forms(void **state)
{
	static const char form[] = "{'license':'%s'}";

	(void)state;
	expect(form, "CC BY-ND 4.0", "changing", "no");
	expect(form, "CC BY-ND 4.0", "modifying the tables", "no");
	expect(form, "CC BY-ND 4.0", "change in climate", "ask");
	expect(form, "CC BY-NC 4.0", "営利", "no");
	expect(form, "CC BY-NC 4.0", "非営利", "noncommercial");
	expect(form, "CC BY-NC 4.0", "वाणिज्यिक", "no");
	expect(form, "CC BY-NC 4.0", "gewerbe", "no");
	expect(form, "CC BY-NC 4.0", "ni biashara", "no");
	expect(form, "CC BY-NC 4.0", "matumizi ya kibiashara", "no");
	expect(form, "CC BY-NC 4.0", "matumizi yasiyo ya kibiashara", "noncommercial");
	expect(form, "CC BY-NC 4.0", "utafiti usio wa kibiashara", "noncommercial");
	expect(form, "CC BY-NC 4.0", "pas de commerce", "noncommercial");
	expect(form, "CC BY-NC 4.0", "sin fines de lucro", "noncommercial");
	expect(form, "CC BY-NC 4.0", "research", "noncommercial");
	expect(form, "CC BY-NC 4.0", "éducation", "noncommercial");
}

static void test_an_unknown_purpose_needs_terms_without_bans(void **state)
{
	static const char form[] = "{'license':'%s'}";
	static const char rule[] =
		"{'license':'CC0','policy':{'prohibition':{'action':'use','constraint':{"
		"'leftOperand':'purpose','operator':'eq','rightOperand':'%s'}}}}";
	static const char named[] =
		"{'license':'CC BY-NC 4.0','policy':{'permission':{'action':'use','constraint':{"
		"'leftOperand':'purpose','operator':'eq','rightOperand':'%s'}}}}";

	(void)state;
	expect(form, "CC BY-SA 4.0", "product development", "alike");
	expect(form, "CC BY-NC 4.0", "product development", "ask");
	expect(form, "CC BY-NC 4.0", "research and product development", "ask");
	expect(form, "CC BY-ND 4.0", "ai training", "ask");
	expect(form, "All rights reserved", "ai training", "no");
	expect(rule, "military", "weapon design", "ask");
	expect(rule, "military", "education", "free");
	expect(named, "journalism", "journalism", "noncommercial");
	expect(named, "journalism", "consulting", "ask");
}

/* What a search finds by a line is what the listing then says. */
static void test_each_value_has_a_label(void **state)
{
	static const char *const values[] = {"free",          "source", "alike", "unchanged",
					     "noncommercial", "no",     "ask",   "unsaid"};
	size_t yes = 0;

	(void)state;
	for (size_t i = 0; i < sizeof values / sizeof *values; i++)
		assert_non_null(catalog_use_wording_label(values[i]));
	for (; catalog_use_yes(yes) != NULL; yes++)
		assert_string_equal(catalog_use_yes(yes), values[yes]);
	assert_int_equal(yes, 5);
	assert_null(catalog_use_wording_label("perhaps"));
}

static void test_long_texts_are_cut_between_letters(void **state)
{
	static const char letter[] = "\xe6\xb3\xa2";
	struct catalog_value *listing = catalog_value_new_map();
	struct catalog_odrl_question question = {NULL, NULL};
	static struct catalog_licence_memory memory;
	struct catalog_use_wording wording;
	char text[1200] = "x";

	(void)state;
	for (size_t i = 1; i + 3 < sizeof text; i += 3)
		memcpy(text + i, letter, sizeof letter);
	assert_int_equal(catalog_value_set(listing, "license", catalog_value_new_string(text)), 0);
	catalog_use_wording_read(listing, &memory, &question, &wording);
	assert_string_equal(wording.value, "ask");
	assert_string_equal(wording.reason + strlen(wording.reason) - 6, "\xe6\xb3\xa2...");
	catalog_value_free(listing);
}

static void test_a_long_rule_is_cut_between_letters(void **state)
{
	struct catalog_odrl_question question = {NULL, NULL};
	static struct catalog_licence_memory memory;

	(void)state;
	for (int front = 0; front < 4; front++) {
		struct catalog_buffer text = {0};
		struct catalog_value *listing;
		struct catalog_use_wording wording;

		assert_int_equal(
			catalog_buffer_print(&text,
					     "{'policy':{'permission':{'action':'use','constraint':"
					     "{'leftOperand':'purpose','rightOperand':['a%.*s'",
					     front, "bcd"),
			0);
		for (int i = 0; i < 110; i++)
			assert_int_equal(catalog_buffer_print(&text, ",'я'"), 0);
		assert_int_equal(catalog_buffer_print(&text, "]}}}}"), 0);
		listing = read_listing((const char *)text.bytes);
		catalog_use_wording_read(listing, &memory, &question, &wording);
		assert_true(strlen(wording.reason) > CATALOG_ODRL_REASON_BYTES - 4);
		assert_int_equal(catalog_utf8_check(wording.reason, strlen(wording.reason)), 0);
		catalog_value_free(listing);
		catalog_buffer_close(&text);
	}
}

#define RULE(kind, purpose)                                                                        \
	"'" kind                                                                                   \
	"':{'action':'use','constraint':{'leftOperand':'purpose','rightOperand':'" purpose "'}}"

static void test_a_use_needs_all_its_parts(void **state)
{
	static const char licence[] = "{'license':'%s'}", policy[] = "{'policy':{%s}}";
	static const char both[] = "{'license':" CC_BY ",'policy':{%s}}";
	static const char no_ai[] = RULE("prohibition", "ai training");
	static const char *const cases[][4] = {
		{both, no_ai, "commercial", "source"},
		{both, no_ai, "for commercial purposes", "source"},
		{both, no_ai, "research and education", "source"},
		{both, no_ai, "商业研究", "source"},
		{both, no_ai, "ai-training", "no"},
		{both, no_ai, "commercial ai-training", "no"},
		{both, no_ai, "ai_training/commercial", "no"},
		{both, no_ai, "non-commercial ai training", "no"},
		{both, no_ai, "commercial machine learning", "ask"},
		{both, no_ai, "training a commercial model", "ask"},
		{both, no_ai, "selling models", "ask"},
		{both, no_ai, "商业人工智能训练", "ask"},
		{both, no_ai, "research without ai training", "ask"},
		{both, RULE("prohibition", "medical research"), "medical research", "no"},
		{licence, "CC BY 4.0", "commercial machine learning", "source"},
		{licence, "CC BY-NC 4.0", "non-commercial research", "noncommercial"},
		{licence, "CC BY-NC 4.0", "novel commercial research", "no"},
		{licence, "CC BY-NC 4.0", "non-profit and commercial", "no"},
		{licence, "CC BY-ND 4.0", "commercial adaptation", "no"},
		{licence, "CC BY-ND 4.0", "climate change research", "ask"},
		{policy, RULE("permission", "commercial"), "commercial use", "free"},
		{policy, RULE("permission", "commercial"), "commercial ai-training", "ask"},
		{policy, RULE("permission", "ai training"), "ai-training", "free"},
		{policy, RULE("permission", "medical research"), "medical research", "free"},
		{policy, RULE("permission", "commercial") "," RULE("prohibition", "ai training"),
		 "selling models", "ask"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		expect(cases[i][0], cases[i][1], cases[i][2], cases[i][3]);
}

/* In any order and with any separators, known purposes give the strictest of their own answers. */
static void test_random_uses_have_the_answer_of_their_strictest_part(void **state)
{
	static const char *const lines[] = {"=ys",
					    "=ysn",
					    "=ysd",
					    "=ys:n-use?ai training",
					    "=ys:n-distribute",
					    ":n+use?research,commercial",
					    ":n+use?education;-use?research"};
	static const char *const parts[] = {"research",       "education",  "commercial",
					    "redistribution", "adaptation", "ai training"};
	static const char *const gaps[] = {" ", "-", ", ", " and ", "/"};
	constexpr unsigned SEED = 5;
	unsigned chance = SEED;

	(void)state;
	for (size_t round = 0; round < 2000; round++) {
		const char *line = lines[round % (sizeof lines / sizeof *lines)];
		struct catalog_span encoded = {(const uint8_t *)line, strlen(line)};
		bool are_permitted = true, is_prohibited = false;
		struct catalog_use use;
		char text[65] = "";

		for (size_t i = 0; i < 2 + round % 2; i++) {
			const char *part = parts[rand_r(&chance) % 6];

			catalog_use_ask(encoded, &(struct catalog_odrl_question){part, NULL}, &use);
			are_permitted &= use.answer == CATALOG_USE_YES;
			is_prohibited |= use.answer == CATALOG_USE_NO;
			snprintf(text + strlen(text), sizeof text - strlen(text), "%s%s",
				 i > 0 ? gaps[rand_r(&chance) % 5] : "", part);
		}
		catalog_use_ask(encoded, &(struct catalog_odrl_question){text, NULL}, &use);
		if ((use.answer == CATALOG_USE_YES) != are_permitted ||
		    (use.answer == CATALOG_USE_NO) != is_prohibited)
			fail_msg("seed %u: \"%s\" for %s is %d", SEED, text, line, use.answer);
	}
}

TEST_MAIN("use", cmocka_unit_test(test_a_listing_says_whether_it_may_be_used),
	  cmocka_unit_test(test_rights_that_take_something_away_mean_ask),
	  cmocka_unit_test(test_rights_may_repeat_that_commerce_is_out),
	  cmocka_unit_test(test_access_in_other_words_must_plainly_be_open),
	  cmocka_unit_test(test_no_other_sentence_hides_a_restriction),
	  cmocka_unit_test(test_a_policy_lifts_no_restriction),
	  cmocka_unit_test(test_a_licence_lifts_no_duty),
	  cmocka_unit_test(test_some_kinds_of_policy_are_not_for_everybody),
	  cmocka_unit_test(test_a_purpose_is_known_in_its_forms),
	  cmocka_unit_test(test_an_unknown_purpose_needs_terms_without_bans),
	  cmocka_unit_test(test_a_use_needs_all_its_parts),
	  cmocka_unit_test(test_random_uses_have_the_answer_of_their_strictest_part),
	  cmocka_unit_test(test_each_value_has_a_label),
	  cmocka_unit_test(test_a_long_rule_is_cut_between_letters),
	  cmocka_unit_test(test_long_texts_are_cut_between_letters))
