#include "tests/test.h"

#include <string.h>

#include "catalog/reader/header/names.h"
#include "catalog/base/wordlist.h"
#include "catalog/reader/header/property.h"

extern const struct catalog_wordlist catalog_list_columns;

static void test_each_name_is_normal_and_means_one_property(void **state)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];

	(void)state;
	for (size_t i = 0; i < catalog_list_columns.count; i++) {
		const struct catalog_wordlist_entry *entry = &catalog_list_columns.entries[i];

		catalog_heading_normalise(entry->word, entry->len, normal);
		assert_string_equal(entry->word, normal);
		if (catalog_reader_property_named(entry->concept) == NULL)
			fail_msg("%s: no property %s", entry->word, entry->concept);
		assert_string_equal(catalog_reader_names_find(entry->word), entry->concept);
	}
}

static void test_ascii_is_normalised_as_in_other_text(void **state)
{
	char alone[CATALOG_HEADING_BYTES_MAX + 1], mixed[CATALOG_HEADING_BYTES_MAX + 1];

	(void)state;
	for (int byte = 0; byte < 0x80; byte++) {
		const char text[] = {'A', (char)byte, '7', '\xc2', '\xa0'}; /* a no-break space */

		catalog_heading_normalise(text, 3, alone);
		catalog_heading_normalise(text, sizeof text, mixed);
		assert_string_equal(alone, mixed);
	}
}

static void reads(const char *text, const char *property, const char *language, unsigned number)
{
	struct catalog_reader_header header;

	catalog_reader_property_read(text, &header);
	if ((header.property == NULL) != (property == NULL) ||
	    (property != NULL && strcmp(header.property->name, property) != 0))
		fail_msg("%s: %s", text, header.property == NULL ? "none" : header.property->name);
	if (strcmp(header.language, language) != 0 || header.number != number)
		fail_msg("%s: %s, %u", text, header.language, header.number);
}

static void test_headers_are_read_in_the_members_languages(void **state)
{
	static const char *const titles[] = {"Title",
					     "TITRE",
					     "Título",
					     "Titulo",
					     "Titolo",
					     "Titel",
					     "Название",
					     "العنوان",
					     "标题",
					     "標題",
					     "タイトル",
					     "Judul",
					     "Kichwa",
					     "dct:title",
					     "Nom du jeu de données",
					     "Titel des Datensatzes",
					     "제목",
					     "Nazwa zbioru danych",
					     "Tên bộ dữ liệu",
					     "Başlık",
					     "Veri setinin adı",
					     "데이터셋 명칭",
					     "Найменування набору",
					     "Ime zbirke",
					     "Designação"};
	static const char *const modified[] = {"Last modified",
					       "Date de mise à jour",
					       "Fecha de modificación",
					       "Data de atualização",
					       "Data di modifica",
					       "Zuletzt geändert",
					       "Дата обновления",
					       "تاريخ التحديث",
					       "更新日期",
					       "修改時間",
					       "更新日",
					       "Tanggal diperbarui",
					       "Tarehe ya kusasishwa"};

	(void)state;
	for (size_t i = 0; i < sizeof titles / sizeof *titles; i++)
		reads(titles[i], "title", "", 0);
	for (size_t i = 0; i < sizeof modified / sizeof *modified; i++)
		reads(modified[i], "modified", "", 0);
}

static void test_headers_have_hints_languages_numbers_and_two_halves(void **state)
{
	(void)state;
	reads("Titre (obligatoire)", "title", "", 0);
	reads("License (see https://example.org/licenses)", "license", "", 0);
	reads("Title *", "title", "", 0);
	reads("2. Description [max. 500 characters]", "description", "", 0);
	reads("标题（必填）", "title", "", 0);
	reads("Title/Titre", "title", "", 0);
	reads("Intitulé exact / Title", "title", "", 0);
	reads("Titre – Title", "title", "", 0);
	reads("Title\nTitre", "title", "", 0);
	reads("title@fr", "title", "fr", 0);
	reads("Title (French)", "title", "fr", 0);
	reads("Nom de la couche", "title", "", 0); /* no German, nor Danish: */
	reads("Nome da base", "title", "", 0);
	reads("Nom de la rue", NULL, "", 0);
	reads("title_pt-BR", "title", "pt-BR", 0);
	reads("Description [sw]", "description", "sw", 0);
	reads("Link 2", "landingPage", "", 2);
	reads("Download URL 3", "distribution.downloadURL", "", 3);
}

static void test_words_for_the_dataset_and_umlauts_do_not_matter(void **state)
{
	(void)state;
	reads("dataset_issued", "issued", "", 0);
	reads("Description of the dataset", "description", "", 0);
	reads("Владелец набора данных", "publisher.name", "", 0);
	reads("信息资源名称", "title", "", 0);
	reads("データ概要", "description", "", 0);
	reads("Schluesselwoerter", "keyword", "", 0);
	reads("Geaendert am", "modified", "", 0);
	reads("What is the name of the dataset?", "title", "", 0);
	reads("What is your dataset called?", "title", "", 0);
	reads("Which department owns it?", "publisher.name", "", 0);
	reads("Does it have a licence?", NULL, "", 0);
	reads("资源名称", "title", "", 0);
	reads("Гиперссылка (URL) на открытые данные", "landingPage", "", 0);
	reads("Titolare del dato", "publisher.name", "", 0);
	reads("default.title", "title", "", 0); /* OpenDataSoft */
	reads("dcat.contact_email", "contact.email", "", 0);
	reads("resource_url", "distribution.accessURL", "", 0);
	reads("distribution_issued", "distribution.issued", "", 0);
	reads("distribution_modified", "distribution.modified", "", 0);
	reads("https://example.org/dataset/title", NULL, "", 0);
}

static void test_what_lay_in_an_object_is_read_by_both_names(void **state)
{
	(void)state;
	reads("owner.name", "publisher.name", "", 0);
	reads("license.title", "license", "", 0);
	reads("coverage.start", "temporal.start", "", 0);
	reads("summary.abstract", "description", "", 0);
	reads("titel.en", "title", "en", 0);
	reads("category.id", NULL, "", 0);
	reads("project.title", NULL, "", 0);
	reads("location.municipality", NULL, "", 0);
	reads("stats.downloads", NULL, "", 0);
}

static void test_suffixes_that_are_no_languages_are_none(void **state)
{
	(void)state;
	reads("title_id", NULL, "", 0);
	reads("title_no", NULL, "", 0);
	reads("title_url", NULL, "", 0);
	reads("dataset_key", NULL, "", 0);
	reads("dataset_id", "identifier", "", 0);
	reads("publisher_url", "publisher.url", "", 0);
	reads("No.", NULL, "", 0);
	reads("", NULL, "", 0);
	reads("(", NULL, "", 0);
	reads("Colour", NULL, "", 0);
}

TEST_MAIN("catalog/reader_names", cmocka_unit_test(test_each_name_is_normal_and_means_one_property),
	  cmocka_unit_test(test_ascii_is_normalised_as_in_other_text),
	  cmocka_unit_test(test_headers_are_read_in_the_members_languages),
	  cmocka_unit_test(test_headers_have_hints_languages_numbers_and_two_halves),
	  cmocka_unit_test(test_words_for_the_dataset_and_umlauts_do_not_matter),
	  cmocka_unit_test(test_what_lay_in_an_object_is_read_by_both_names),
	  cmocka_unit_test(test_suffixes_that_are_no_languages_are_none))
