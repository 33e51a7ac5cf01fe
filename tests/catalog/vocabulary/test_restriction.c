/* What words of rights take away, and which words of access are open. */
#include "tests/test.h"

#include <string.h>

#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/permission.h"
#include "catalog/vocabulary/restriction.h"

static bool is_open(const char *text)
{
	return catalog_access_read(text) == '\0';
}

static void expect(bool (*is)(const char *), bool wanted, const char *const *texts)
{
	size_t wrong = 0;

	for (; *texts != NULL; texts++)
		if (is(*texts) != wanted) {
			print_error("wrong: %s\n", *texts);
			wrong++;
		}
	assert_int_equal(wrong, 0);
}

#define EXPECT(is, wanted, ...) expect(is, wanted, (const char *const[]){__VA_ARGS__, NULL})
#define RESTRICT(...)           EXPECT(catalog_restriction_is_said, true, __VA_ARGS__)
#define LEAVE(...)              EXPECT(catalog_restriction_is_said, false, __VA_ARGS__)

static void test_a_mark_restricts_where_it_stands_alone(void **state)
{
	(void)state;
	RESTRICT("Internal", "INTERNAL.", "intern", "Interne", "Uso interno", "Confidential",
		 "Confidentiel", "Confidencial", "Private", "Classification: internal",
		 "Acme - Internal", "© Acme (internal)", "Private: yes", "Internal: no outsiders",
		 "内部");
	LEAVE("Internal Revenue Service", "Ministero dell'Interno", "International", "Internet",
	      "Collected from the private sector", "Non-confidential", "Non-sensitive",
	      "Sensitive: no", "Private: No");
}

static void test_a_denied_permission_may_be_a_refusal(void **state)
{
	(void)state;
	RESTRICT("No permission to redistribute", "No permission is granted to copy",
		 "Keine Erlaubnis zur Weitergabe", "Use without permission is an offence",
		 "Use without permission may be prosecuted", "Nobody may copy without permission",
		 "Использование без разрешения не допускается", "Can’t be copied without consent",
		 "Copying (no use without permission)", "No further permission is granted",
		 "No written permission is granted to redistribute",
		 "No permission to redistribute data that requires attribution",
		 "You may be prosecuted for copying without permission");
	LEAVE("No permission is needed", "No prior written permission required",
	      "May be copied without permission", "Nutzung ohne Genehmigung erlaubt",
	      "May be used without fee or permission", "No se requiere autorización",
	      "Sin necesidad de autorización");
}

static void test_a_denial_reaches_over_known_words_alone(void **state)
{
	(void)state;
	RESTRICT("No download before registration", "Non members need permission",
		 "Download without registration is not possible", "No\nregistration required",
		 "Aucune utilisation commerciale", "Restrictions apply", "Ni marufuku kuuza");
	LEAVE("No fee, no registration", "Contains no personal or confidential data",
	      "Open data\nNo fee", "No restrictions apply", "No access restrictions apply",
	      "No registration or fee is required", "No login or registration is required",
	      "There are no licensing fees", "Keine Anmeldung oder Registrierung erforderlich",
	      "Does not include confidential data");
}

static void test_a_disclaimer_lifts_only_its_own_clause(void **state)
{
	(void)state;
	RESTRICT("For research only, without warranty",
		 "May not be redistributed and comes with no warranty",
		 "No guarantee is given! Staff only",
		 "Users are responsible for making sure that these records are used by staff only",
		 "Do not redistribute or rely on this data",
		 "Pas d'utilisation commerciale ni de garantie");
	LEAVE("The city, its officers and agents shall not be liable",
	      "The data may not be complete, current or accurate", "We cannot guarantee it",
	      "Data should not be used for legal, engineering or navigation purposes");
}

static void test_cannot_restricts_only_a_use(void **state)
{
	(void)state;
	RESTRICT("You cannot sell it", "Don't share", "Users should not redistribute the files");
	LEAVE("We cannot and do not guarantee accuracy",
	      "The City cannot assure the completeness of the data", "Don't hesitate to contact us",
	      "If you can't open the file, contact us");
}

static void test_commerce_in_another_phrase_lifts_nothing(void **state)
{
	(void)state;
	EXPECT(catalog_restriction_is_of_commerce, true,
	       "Non-commercial use. For commercial use contact the author",
	       "Strictly non-commercial. Commercial users must buy a licence",
	       "Noncommercial use, for commercial use write to us");
	EXPECT(catalog_restriction_is_of_commerce, false, "Commercial and non-commercial use",
	       "Noncommercial or commercial use", "Private, commercial, and non-commercial use",
	       "Dados de emprego no comercio");
}

static bool is_only_a_term(const char *text)
{
	unsigned terms;

	return catalog_permission_read_limits(text, strlen(text), &terms) == 0;
}

static void test_a_denial_of_commerce_may_reach_further(void **state)
{
	(void)state;
	EXPECT(is_only_a_term, false, "Nicht für kommerzielle Zwecke und Weitergabe",
	       "You may not use for commercial purposes, share, adapt");
	EXPECT(is_only_a_term, true, "Nicht für kommerzielle Zwecke",
	       "You may not use for commercial purposes. Attribution required");
}

static void test_harmless_phrases_hide_nothing(void **state)
{
	(void)state;
	RESTRICT("Uso autorizado solo para docentes", "Ethics approval is required",
		 "Reuse needs informed consent");
	LEAVE("Mapa de uso do solo", "Ethics approval 2019/123", "Collected with informed consent");
}

static void test_a_phrase_is_found_whatever_parts_its_words(void **state)
{
	(void)state;
	RESTRICT("Resale is not\npermitted", "All rights \r\n  reserved", "Not  allowed",
		 "Tous\u00a0droits réservés", "not\tallowed");
	LEAVE("", " \n");
}

static void test_a_text_too_long_to_read_restricts(void **state)
{
	static const char last[] = " only";
	static char text[CATALOG_RESTRICTION_TEXT_BYTES + 1];
	const size_t most = 16383;

	(void)state;
	memset(text, 'x', most);
	assert_false(catalog_restriction_is_said(text));
	assert_false(catalog_restriction_is_of_commerce(text));
	text[most] = 'x';
	assert_true(catalog_restriction_is_said(text));
	assert_true(catalog_restriction_is_of_commerce(text));
	/* The longest that is read is read to its end. */
	memcpy(text + most - strlen(last), last, sizeof last);
	assert_true(catalog_restriction_is_said(text));
	/* It is the small letters that count: this one grows by a byte. */
	memset(text, 'x', most);
	memcpy(text + most - strlen("Ⱥ"), "Ⱥ", sizeof "Ⱥ");
	assert_true(catalog_restriction_is_said(text));
}

static void test_access_for_some_is_not_open(void **state)
{
	(void)state;
	EXPECT(is_open, false, "Open to government", "Available to known users",
	       "No fee for registered users", "No restrictions for personal use", "Public?");
	EXPECT(is_open, true, "Open government data", "Open to all users", "Public government data",
	       "Government open data", "No restrictions for the public");
}

static void test_a_denial_of_access_is_none_of_a_limit(void **state)
{
	(void)state;
	EXPECT(is_open, false, "Public access: none", "None available", "No permission",
	       "No - registration required", "No access – login required", "No/limited access",
	       "No or limited access", "No access or use", "No access to sensitive data",
	       "No fee - registration required", "No fee and registration required");
	EXPECT(is_open, true, "None", "None known", "No fee or registration", "No fee/login",
	       "No permission required", "No personal data", "No confidentiality restrictions",
	       "Ni omejitev", "No access or use restrictions", "No access and use constraints",
	       "No use or access constraints", "No access/use restrictions");
}

static void test_the_lack_of_a_limit_is_no_limit(void **state)
{
	(void)state;
	EXPECT(is_open, false, "Kein uneingeschränkter Zugang", "Nicht bedingungslos",
	       "Not unconditional", "Not declassified", "Accès non illimité", "Not fee-free");
	EXPECT(is_open, true, "Keine Nutzungseinschränkungen", "Nicht eingeschränkt",
	       "Geen toegangsbeperkingen", "Inga åtkomstbegränsningar", "Not classified",
	       "Keine Datenschutzbeschränkungen", "Keine Zugangs- und Nutzungsbeschränkungen");
}

static bool is_ban(const char *text)
{
	return catalog_restriction_find_ban(text, CATALOG_RESTRICTION_OTHER).len > 0;
}

static void test_a_note_bans_only_if_it_is_about_use(void **state)
{
	enum catalog_restriction_topic use = catalog_restriction_topic_of("Usage limits");

	(void)state;
	EXPECT(is_ban, true, "No commercial use", "Non-commercial use only", "Non-commercial",
	       "Not for commercial use", "Noncommercial", "Research use only",
	       "For research purposes only", "Academic use only", "No AI training",
	       "Must not be used to train AI models", "Not to be used for machine learning",
	       "Do not redistribute", "No resale", "Not for resale", "Resale prohibited",
	       "Redistribution is not permitted.",
	       "Updated weekly. Commercial use requires written permission.", "May not be sold",
	       "Cannot be used commercially", "No derivatives", "CC BY-NC 4.0",
	       "All rights reserved", "Commercial use: no", "No military use",
	       "Use restricted to EU customers", "Not for use outside Germany",
	       "Educational purposes only", "Nur für nichtkommerzielle Zwecke",
	       "Keine kommerzielle Nutzung", "Weitergabe verboten", "Kein KI-Training",
	       "Kommerzielle Nutzung untersagt", "Nicht kommerziell", "Uso no comercial",
	       "Prohibido el uso comercial", "Solo para fines de investigación",
	       "No se permite la reventa", "Sin fines comerciales", "Usage commercial interdit",
	       "Pas d'utilisation commerciale", "Usage non commercial uniquement",
	       "Revente interdite", "Vietato l'uso commerciale", "Solo uso non commerciale",
	       "Proibido uso comercial", "Apenas para fins não comerciais",
	       "Geen commercieel gebruik", "Коммерческое использование запрещено",
	       "Только для некоммерческого использования", "Не для коммерческого использования",
	       "禁止商用", "不可商用", "仅限科研使用", "僅供學術研究", "不得用于商业用途",
	       "禁止转售", "非商业用途", "商用利用不可", "商用利用禁止", "再配布禁止",
	       "研究目的のみ", "상업적 이용 금지", "يحظر الاستخدام التجاري",
	       "व्यावसायिक उपयोग निषिद्ध", "Dilarang untuk penggunaan komersial",
	       "Matumizi ya kibiashara ni marufuku", "Ticari kullanım yasaktır",
	       "Zakaz wykorzystania komercyjnego", "Komerční využití zakázáno",
	       "Kommersiell användning förbjuden", "Комерційне використання заборонено");
	EXPECT(is_ban, false, "Weekdays only", "Only covers 2020", "Land use data only for Kenya",
	       "Commercial vehicles only", "Non-commercial vehicles are excluded",
	       "Commercial use allowed", "Free for commercial and non-commercial use",
	       "No restrictions on commercial use", "No use restrictions",
	       "For informational purposes only", "Ask Bob, he has the only copy",
	       "Do not forget to update", "Use the second sheet", "Good for research",
	       "Used for AI training by Acme", "Kommerzielle Nutzung erlaubt",
	       "Utilisation commerciale autorisée", "Uso comercial permitido", "可商用",
	       "商用利用可", "Reuse encouraged", "Permission is not required",
	       "No permission required");
	assert_int_equal(catalog_restriction_find_ban("Daily. EU only. CSV", use).len,
			 strlen("EU only"));
	assert_int_equal(catalog_restriction_find_ban("No restrictions", use).len, 0);
}

TEST_MAIN("restriction", cmocka_unit_test(test_a_note_bans_only_if_it_is_about_use),
	  cmocka_unit_test(test_a_mark_restricts_where_it_stands_alone),
	  cmocka_unit_test(test_a_denied_permission_may_be_a_refusal),
	  cmocka_unit_test(test_a_denial_reaches_over_known_words_alone),
	  cmocka_unit_test(test_a_disclaimer_lifts_only_its_own_clause),
	  cmocka_unit_test(test_cannot_restricts_only_a_use),
	  cmocka_unit_test(test_commerce_in_another_phrase_lifts_nothing),
	  cmocka_unit_test(test_a_denial_of_commerce_may_reach_further),
	  cmocka_unit_test(test_harmless_phrases_hide_nothing),
	  cmocka_unit_test(test_a_phrase_is_found_whatever_parts_its_words),
	  cmocka_unit_test(test_a_text_too_long_to_read_restricts),
	  cmocka_unit_test(test_access_for_some_is_not_open),
	  cmocka_unit_test(test_a_denial_of_access_is_none_of_a_limit),
	  cmocka_unit_test(test_the_lack_of_a_limit_is_no_limit))
