#include "catalog/reader/table/aside.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/header/names.h"
#include "catalog/format/text/literature.h"

#define NUMBERS_MIN 4 /* that are those of columns, and no dataset */

/* Whether the first cell that says something names a sum, and the others are numbers. */
static bool is_sum(const struct catalog_value *cells, bool (*names_sum)(const char *text))
{
	bool is_named = false;
	char room[32];

	for (size_t i = 0; i < catalog_value_count(cells); i++) {
		const char *text = catalog_reader_columns_cell(cells, i, room);

		if (text == NULL)
			continue;
		if (is_named ? strspn(text, "0123456789.,' \t%") < strlen(text) : !names_sum(text))
			return false;
		is_named = true;
	}
	return is_named;
}

static bool is_word_of_total(const char *text)
{
	static const char *const words[] = {
		"total",        "totals",     "grandtotal", "sum",    "subtotal",    "totaux",
		"totalgeneral", "totalgeral", "totales",    "totais", "totale",      "totali",
		"somme",        "suma",       "soma",       "somma",  "gesamt",      "summe",
		"gesamtsumme",  "insgesamt",  "итого",      "всего",  "المجموع",     "الاجمالي",
		"合计",         "合計",       "总计",       "總計",   "总数",        "計",
		"jumlah",       "jumla",      "juml",       "toplam", "geneltoplam", "razem",
		"ogołem",       "łacznie",    "celkem",     "spolu",  "osszesen",    "mindosszesen",
		"yhteensa",     "totalt",     "ialt",       "totaal", "ukupno",      "skupaj",
		"всього",       "усього",     "разом",      "общо",   "укупно",      "συνολο",
		"합계",         "총계",       "계",         "รวม",    "รวมทงหมด",    "tong",
		"tongcong",     "סהכ",        "סךהכל",      "جمع",    "جمعکل",       "kokku",
		"kopa",         "isviso",
	};
	char normal[CATALOG_READER_NAMES_BYTES_MAX + 1] = "";

	catalog_reader_names_normalise(text, strcspn(text, "0123456789:"), normal);
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strcmp(words[i], normal) == 0)
			return true;
	return false;
}

static bool ends_in_total(const char *text)
{
	static const char *const ends[] = {" Total", " Count", " Sum",  " Ergebnis", " total",
					   " Somme", " итог",  " 합계", " Result",   " Resultado"};
	size_t len = strlen(text);

	for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
		if (len > strlen(ends[i]) && strcmp(text + len - strlen(ends[i]), ends[i]) == 0)
			return true;
	return false;
}

bool catalog_reader_aside_is_total(const struct catalog_value *cells)
{
	return is_sum(cells, is_word_of_total);
}

bool catalog_reader_aside_is_subtotal(const struct catalog_value *cells)
{
	return is_sum(cells, ends_in_total);
}

static bool is_kind(const char *text)
{
	static const char words[] =
		" text string varchar freetext date datetime url uri link number integer "
		"numeric boolean list required mandatory optional recommended conditional texto "
		"fecha obligatorio opcional recomendado numero enlace texte obligatoire "
		"facultatif optionnel recommande nombre lien datum pflicht pflichtfeld "
		"pflichtangabe freitext zahl empfohlen data obrigatorio testo obbligatorio "
		"facoltativo opzionale текст дата обязательно обязательное необязательно نص "
		"تاريخ الزامي اختياري 必填 选填 選填 文本 日期 必須 任意 文字列 日付 teks "
		"tanggal wajib opsional maandishi tarehe lazima hiari yes ja oui si sim да نعم "
		"是 ya ndiyo ";

	return catalog_reader_names_is_among(text, strcspn(text, " (,:;/-\n"), words);
}

static bool is_example(const char *text)
{
	static const char *const begins[] = {
		"e.g.",    "E.g.",     "Example:", "Exemple :", "Exemple:", "Ejemplo:", "P. ej.",
		"p. ej.",  "Exemplo:", "Esempio:", "Beispiel:", "z. B.",    "z.B.",     "Z. B.",
		"Пример:", "مثال:",    "例：",     "例:",       "例如",     "Contoh:",  "Mfano:"};

	for (size_t i = 0; i < sizeof begins / sizeof *begins; i++)
		if (strncmp(text, begins[i], strlen(begins[i])) == 0)
			return true;
	return false;
}

/* "1", "2", "3" or "(1)", "(2)", "(3)", by which a form refers to its columns. */
static bool counts_columns(const struct catalog_value *cells)
{
	char room[32];
	unsigned long last = 0;
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(cells); i++) {
		const char *text = catalog_reader_columns_cell(cells, i, room);
		unsigned long number;
		char *end;

		if (text == NULL)
			continue;
		text += strspn(text, " (");
		number = strtoul(text, &end, 10);
		if (end == text || end[strspn(end, " ).")] != '\0' ||
		    (count > 0 && number != last + 1) || (count == 0 && number > 1))
			return false;
		last = number;
		count++;
	}
	return count >= NUMBERS_MIN;
}

bool catalog_reader_aside_is_hint(const struct catalog_value *cells)
{
	char room[32];
	const char *first;
	size_t kinds = 0, others = 0;

	if (counts_columns(cells))
		return true;
	/* The first line of such a register as catalog_reader_guess_list() knows. */
	first = catalog_reader_columns_cell(cells, 0, room);
	if (first != NULL && strcmp(first, "standardversion") == 0)
		return true;
	for (size_t i = 0; i < catalog_value_count(cells); i++) {
		const char *text = catalog_reader_columns_cell(cells, i, room);

		if (text == NULL)
			continue;
		if (is_example(text))
			return true;
		if (is_kind(text))
			kinds++;
		else
			others++;
	}
	return kinds >= 2 && others == 0;
}

/* Whether the first len bytes of text are a word for notes. */
static bool is_word_for_notes(const char *text, size_t len)
{
	static const char words[] =
		" source sources note notes nota notas remark fuente fuentes fonte fonti quelle "
		"quellen hinweis hinweise anmerkung legende leyenda legend remarque источник "
		"примечание المصدر ملاحظة ملاحظات 来源 來源 数据来源 資料來源 注 备注 備註 出典 "
		"備考 "
		"sumber catatan chanzo tanbihi ";

	return catalog_reader_names_is_among(text, len, words);
}

bool catalog_reader_aside_is_note(const char *text)
{
	const char *colon = strchr(text, ':');

	if (*text == '*' || strncmp(text, "```", 3) == 0)
		return true;
	if (*text == '(' && strncmp(text + 1 + strspn(text + 1, "0123456789"), " row", 4) == 0)
		return true; /* "(2 rows)", as psql ends a table */
	colon = colon == NULL ? strstr(text, "：") : colon;
	return colon != NULL && is_word_for_notes(text, (size_t)(colon - text));
}

bool catalog_reader_aside_heads_notes(const char *text)
{
	static const char words[] =
		" abbreviations acronyms footnotes glossary key explanation explanations remarks "
		"legenda sigles abreviations remarques abreviaturas siglas glosario observaciones "
		"observacoes abkurzungen erlauterung erlauterungen anmerkungen zeichenerklarung "
		"abbreviazioni note uwagi objasnienia skroty vysvetlivky poznamky jelmagyarazat "
		"megjegyzes megjegyzesek selitteet huomautukset forklaring forklaringar "
		"anmarkningar "
		"toelichting afkortingen opmerkingen napomene napomena acıklamalar notlar lejant "
		"σημειωσεισ υπομνημα условныеобозначения обозначения сокращения примечания "
		"позначення примітки легенда бележки מקרא הערות توضیحات الاختصارات 图例 圖例 说明 "
		"說明 凡例 注記 범례 비고 หมายเหต keterangan ghichu ";
	size_t len = strcspn(text, ":");

	return text[len + (text[len] == ':')] == '\0' &&
	       (is_word_for_notes(text, len) || catalog_reader_names_is_among(text, len, words));
}

/* How long the number in front of a heading is, with what follows it: "2. ", "2.1 "; 0 if there is
 * none. */
static size_t number_of_heading(const char *text)
{
	size_t digits = strspn(text, "0123456789"), len = strspn(text, "0123456789.");
	bool has_sign = text[len] == ')' || len > digits;

	len += text[len] == ')';
	return digits >= 1 && digits <= 2 && has_sign && strspn(text + len, " \t") > 0 &&
			       strcspn(text + len, "0123456789") > strspn(text + len, " \t")
		       ? len + strspn(text + len, " \t")
		       : 0;
}

bool catalog_reader_aside_is_numbered(const char *text)
{
	return number_of_heading(text) > 0;
}

bool catalog_reader_aside_is_chapter(const char *text)
{
	static const char words[] =
		" introduction contents tableofcontents summary background purpose scope overview "
		"method methods methodology contact contacts licence license licensing termsofuse "
		"references appendix annex acknowledgements conclusion conclusions sommaire "
		"contexte "
		"objet perimetre methode methodologie licences conditionsdutilisation annexe "
		"annexes "
		"introduccion indice contenido resumen antecedentes alcance metodologia contacto "
		"licencia referencias anexo anexos introducao conteudo resumo ambito contato "
		"contacto "
		"licenca conclusao einleitung inhalt inhaltsverzeichnis zusammenfassung "
		"hintergrund "
		"zweck methodik kontakt lizenz literatur anhang introduzione sommario metodo "
		"contatti licenza riferimenti allegato allegati inleiding inhoud contactgegevens "
		"licentie wstep spistresci kontakty uvod obsah inledning innehall введение "
		"содержание методология контакты лицензия приложение المقدمة المحتويات الترخيص "
		"引言 前言 目录 联系方式 许可 はじめに 目次 連絡先 pendahuluan daftarisi kontak "
		"utangulizi ";
	size_t number = number_of_heading(text);

	return number > 0 &&
	       catalog_reader_names_is_among(text + number, strcspn(text + number, ":.\t"), words);
}

size_t catalog_reader_aside_count(const struct catalog_value *cells, size_t *ret_last)
{
	char room[32];
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(cells); i++) {
		const char *text = catalog_reader_columns_cell(cells, i, room);

		/* DOS ends a file with Ctrl-Z, which its code pages have in two places. */
		if (text == NULL || text[strspn(text, "-:=_+ \x1a\x1c")] == '\0' ||
		    strcmp(text, "–") == 0)
			continue;
		*ret_last = i;
		count++;
	}
	return count;
}

bool catalog_reader_aside_is_empty(const struct catalog_value *cells)
{
	size_t last;

	return catalog_reader_aside_count(cells, &last) == 0;
}

bool catalog_reader_aside_is_folder(const struct catalog_reader_columns *columns,
				    const struct catalog_value *cells)
{
	char room[32];

	for (size_t i = 0; i < columns->count; i++) {
		const char *text = strcasecmp(columns->columns[i].name, "type") == 0
					   ? catalog_reader_columns_cell(cells, i, room)
					   : NULL;

		if (text != NULL && strcasecmp(text, "folder") == 0)
			return true;
	}
	return false;
}

/* Whether a column tells of which type each row is: "Item Type", "dc.type". */
static bool is_of_types(const struct catalog_reader_column *column)
{
	return (column->header.property != NULL &&
		strcmp(column->header.property->name, "type") == 0) ||
	       catalog_reader_names_is_among(column->name, strlen(column->name),
					     " itemtype resourcetype assettype outputtype ");
}

void catalog_reader_aside_look(struct catalog_reader_column *column, const char *text)
{
	static const char words[] =
		" dataset datasets researchdata jeudedonnees conjuntodedatos conjuntodedados "
		"datensatz forschungsdaten datasetoriginal наборданных 数据集 資料集 データセット ";

	if (!column->has_datasets && is_of_types(column))
		column->has_datasets = catalog_reader_names_is_among(text, strlen(text), words);
}

bool catalog_reader_aside_is_literature(const struct catalog_reader_columns *columns,
					const struct catalog_value *cells)
{
	bool is_library = false;
	char room[32];

	for (size_t i = 0; i < columns->count && !is_library; i++)
		is_library = strcmp(columns->columns[i].name, "Publication Title") == 0;
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		const char *text = column->has_datasets || (is_library && is_of_types(column))
					   ? catalog_reader_columns_cell(cells, i, room)
					   : NULL;

		if (text != NULL && catalog_reader_literature_is_item(text))
			return true;
	}
	return false;
}
