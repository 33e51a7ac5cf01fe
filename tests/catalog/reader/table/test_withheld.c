/* What the owner of a table marked as not for the public. */
#include "tests/catalog/reading.h"

#define ALL                                                                                        \
	(1u << CATALOG_READER_PRIVATE | 1u << CATALOG_READER_DRAFT | 1u << CATALOG_READER_DELETED)

static void read_table(const char *text, struct reading *ret_reading)
{
	reading_with(text, strlen(text), (struct catalog_reader_options){.leave_out = ALL},
		     ret_reading);
	assert_string_equal(ret_reading->problems, "");
}

static void publishes(const char *text, const char *ids)
{
	struct reading reading;

	read_table(text, &reading);
	if (strcmp(reading.ids, ids) != 0)
		fail_msg("%s: %s", text, reading.ids);
	reading_close(&reading);
}

static void test_a_remark_keeps_a_row(void **state)
{
	static const char *const remarks[] = {
		"DO NOT PUBLISH",
		"Do not publish yet!",
		"please do not share",
		"Salaries. Not for publication",
		"internal use only",
		"Ne pas diffuser",
		"No publicar",
		"Não divulgar",
		"nicht veröffentlichen",
		"Для служебного пользования",
		"請勿公開",
		"外部非公開・社外秘",
		"للاستخدام الداخلي فقط",
		"jangan dipublikasikan",
		"Не для публікації",
		"Не підлягає публікації",
		"Må ikke offentliggøres",
		"Confidential",
		"Entwurf",
	};
	static const char *const others[] = {
		"updated daily",
		"Firms that do not publish accounts",
		"water for internal use",
		"published 2020",
		"internal",
		"draft budget",
		"Unpublished",
	};
	struct reading reading;
	char text[300];

	(void)state;
	for (size_t i = 0; i < sizeof remarks / sizeof *remarks; i++) {
		snprintf(text, sizeof text, "Title,Owner,Remarks\nA,W,%s\nB,W,\n", remarks[i]);
		publishes(text, "B ");
	}
	for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
		snprintf(text, sizeof text, "Title,Owner,Remarks\nA,W,%s\nB,W,\n", others[i]);
		publishes(text, "A B ");
	}
	read_table("Title,Owner,Remarks\nA,W,DO NOT PUBLISH\nB,W,\n", &reading);
	assert_non_null(strstr(reading.notes,
			       "1 row not published because of a remark in the row (override with "
			       "--include), for example line 2: \"DO NOT PUBLISH\""));
	reading_close(&reading);
}

static void test_headers_ask_in_many_words(void **state)
{
	static const char *const columns[][3] = {
		{"Diffusable en open data", "Oui", "Non"},
		{"Diffusable en open data", "Oui", "À étudier"},
		{"Veröffentlichung möglich", "ja", "in Prüfung"},
		{"Contém dados sigilosos?", "Não", "Sim"},
		{"Is the dataset publicly accessible?", "Yes", "No"},
		{"Protective marking", "OFFICIAL", "OFFICIAL-SENSITIVE"},
		{"Clasificación de la información", "Pública", "Pública reservada"},
		{"مستوى التصنيف", "عام", "سري"},
		{"ประเภทชั้นความลับ", "เปิดเผย", "ลับ"},
		{"Status", "Accepted", "Candidate"},
		{"Approval Status", "Approved", "Pending"},
		{"Sensitivity label", "General", "Highly Confidential"},
		{"Published", "On", "Off"},
		{"Status of publication", "Ready for publication", "Not to be published"},
		{"Status of publication", "Published", "To be published"},
	};
	/* These ask something else. */
	static const char *const others[][2] = {
		{"Publications", "0"},
		{"Published in a journal", "no"},
		{"Reason for publication", "no"},
		{"Publicly funded projects", "0"},
	};
	char text[300];

	(void)state;
	for (size_t i = 0; i < sizeof columns / sizeof *columns; i++) {
		snprintf(text, sizeof text, "Title,Description,%s\nA,a,%s\nB,b,%s\n", columns[i][0],
			 columns[i][1], columns[i][2]);
		publishes(text, "A ");
	}
	for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
		snprintf(text, sizeof text, "Title,Description,%s\nA,a,%s\n", others[i][0],
			 others[i][1]);
		publishes(text, "A ");
	}
}

static void has_access(const char *headers, const char *cells, const char *json)
{
	struct reading reading;
	char text[300];

	snprintf(text, sizeof text, "Title,Description,%s\nA,a,%s\n", headers, cells);
	read_table(text, &reading);
	reading_has(&reading, 0, "accessRights", json);
	reading_close(&reading);
}

static void test_no_under_access_restrictions_restricts_nothing(void **state)
{
	(void)state;
	has_access("Access restrictions", "No", NULL);
	has_access("Zugangsbeschränkung", "nein", NULL);
	has_access("Access restrictions", "Yes", "\"Yes\"");
	has_access("Access restrictions", "No students", "\"No students\"");
	has_access("Access conditions", "Keine", NULL);
	has_access("Access conditions", "不可", "\"不可\"");
	has_access("Access conditions", "never", "\"never\"");
	has_access("Access conditions", "off", "\"off\"");
	has_access("Access", "No", "\"No\"");
	has_access("Access without restrictions", "No", "\"No\"");
	has_access("Access restrictions,Access level", "No,Staff only", "\"Staff only\"");
	has_access("Access restrictions,Open data", "No,no", "\"restricted\"");
}

static void test_a_release_column_is_never_inverted(void **state)
{
	/* A heading, its cells in the rows a and b, and the rows that are published. */
	static const char *const cases[][4] = {
		{"isreleased", "y", "n", "a "},
		{"is_published", "1", "0", "a "},
		{"Released", "Yes", "No", "a "},
		{"Released", "2019", "Unknown", "a b "},
		{"Status", "Published", "Not published", "a "},
		{"Not published", "No", "Yes", "a "},
		{"Unreleased", "false", "true", "a "},
		{"Not cleared for release", "No", "Yes", "a "},
		{"Is the dataset not public?", "No", "Yes", "a "},
		{"Published or not", "Yes", "No", "a "},
		{"Non-confidential", "Yes", "No", "a "},
		{"Nicht öffentlich", "nein", "ja", "a "},
		{"Publish", "Yes", "On-hold", "a "},
		{"Publish", "✓", "x", "a "},
		{"是否向社会开放", "是", "否", "a "},
		{"是否不公开", "否", "是", "a "},
		{"개방여부", "Y", "N", "a "},
		{"개방여부", "개방", "미개방", "a "},
		{"개방여부", "O", "X", "a "},
		{"非公開フラグ", "0", "1", "a "},
		{"Confidential fields removed", "Yes", "No", "a b "},
		{"Confidential data redacted?", "Yes", "No", "a b "},
		{"Approval needed to publish", "Yes", "No", "a b "},
		{"Published but not maintained", "Yes", "No", "a b "},
	};
	char text[200];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		snprintf(text, sizeof text, "id,title,%s\na,A,%s\nb,B,%s\n", cases[i][0],
			 cases[i][1], cases[i][2]);
		publishes(text, cases[i][3]);
	}
}

TEST_MAIN("catalog/reader_table_withheld",
	  cmocka_unit_test(test_a_release_column_is_never_inverted),
	  cmocka_unit_test(test_a_remark_keeps_a_row),
	  cmocka_unit_test(test_no_under_access_restrictions_restricts_nothing),
	  cmocka_unit_test(test_headers_ask_in_many_words))
