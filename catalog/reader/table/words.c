/* Inventories name their columns in ever new ways, but with few words: what holds "frequency" in
 * any form says how often.  Each row below is one such rule, and the first that fits counts, so
 * that "Update period" is found before "Period".  A header that could also ask something else
 * (whether, how many, when next) is left alone: it is then named in the report.
 *
 * Words stand as catalog_reader_names_normalise() leaves them, between commas, and fit anywhere in
 * the header; a space before or after one is where a word of the header begins or ends.
 */
#include "catalog/reader/table/words.h"

#include <string.h>

#include "catalog/reader/table/header/names.h"

#define SIGNS " \t\r\n_./:;,'\"()[]{}*-&|"

#define TEXT_BYTES       (2 * CATALOG_READER_NAMES_BYTES_MAX)
#define CODE_LETTERS_MAX 2 /* of a script without spaces */

/* When something was, is, or is said to be. */
#define DATE                                                                                       \
	" date, datum, data de , data di , data do , data ostat, data publik, data aktual, dato "  \
	", fecha, дата, tarih, tanggal, tarehe, ημερομηνια, ngay , time "            \
	",تاريخ,تاریخ,日期,時間,时间,年月日,일자,วนท,तथ"

#define YEAR                                                                                        \
	" year, annee, ano , ano, anno , jahr, jaar, rok , год , рік , yıl , tahun , nam , " \
	"temp,period, coverage, collect"

#define LAST                                                                                                 \
	" last , latest, most recent, derni, ultim, letzt, ostatni, posledn, последн, останн, " \
	"son , terakhir, gan nhat, cuoi, τελευτ, اخر,最終,最后,最後,최종,마지막, "       \
	"viimeksi,ลาสด,अतम"

#define UPDATE                                                                                                   \
	" updat, refresh, revis, modif, modyf, edited , changed , mise a jour, maj , actualiz, "                 \
	"actualis, atualiz, aggiorn, aktuali, ander, guncelle, cap nhat, обновл, оновл, измен, " \
	"ενημερωσ, pemutakhiran, pembaruan, تحديث,به روز, "                                    \
	"بروزرسان,更新,수정,갱신,업데이트,ปรบปรง,अदयतन"

#define PUBLISH                                                                                    \
	" publi, publ , release, issue, created , creation, creacion, criacao, erstell, "          \
	"veroffentlich, opublik, utworz, entered , added , cong bo, ban hanh, yayın, rilis, "     \
	"terbit, опублик, оприлюдн, δημοσιευ, نشر, انتشار, "       \
	"اصدار,发布,發布,公開,公表,등록,เผยแพร,परकशन"

struct rule {
	const char *property;
	const char *words;   /* one of which is there */
	const char *with;    /* and one of these; NULL: any */
	const char *without; /* and none of these; NULL: any */
};

static const struct rule rules[] = {
	{"contact.email",
	 " email, mail , courriel, correo elec, correo , e posta , ηλ ταχυδρομειο, poczta, البريد, "
	 "ایمیل,อเมล,ईमल,邮箱,郵箱,メール,이메일",
	 NULL, " mailing, postal"},
	{"contact.phone",
	 " phone, telephone, telefon, đien thoai, τηλεφωνο, телефон, هاتف, "
	 "تلفن,电话,電話,전화,โทรศพท",
	 NULL, " survey"},
	{"contact",
	 " contact, dane kontakt, focal p, ponto focal, punto focal, steward, curator , custodian "
	 ", kontakt, "
	 "contato , ansprech, correspondant , data officer , liaison, ผตดตอ,सपरक",
	 NULL,
	 " unit , office , id , url , web, address, date, hours, organi, role , type , rate, "
	 "method, mode"},
	{"frequency",
	 " how often , wie oft , frequen, frecuencia, periodici, czestotliw, cetnost, sıklıgı, "
	 "συχνοτητα, частот, "
	 "периодичн, періодичн, tan suat, frekuensi, cadence, دورية, "
	 "تواتر,zyklus,turnus,更新周期,周期,週期,頻度,频率,주기,ความถ,आवतत",
	 NULL, " sampl, sensor, measur, observ, record, radio"},
	{"frequency", " period, rythme, interval, cycle, jadwal, دوره", UPDATE ",انتشار",
	 " last , latest, date, covered"},
	{"modified", LAST, UPDATE "," PUBLISH, " by , review, period"},
	{"modified", UPDATE, DATE, " by , review, period, creat"},
	{"temporal.start",
	 " start, begin, debut, inicio, inizio, anfang, poczatk, zacat, начал, початк, baslangıc, "
	 "mulai, bat đau, εναρξη, شروع, بداية, بدء,开始,起始,開始,시작",
	 YEAR "," DATE, PUBLISH ", maint, service, operat"},
	{"temporal.end",
	 " end , fin , final , fim , fine , ende , endet, koniec, konc, konec, конец, оконч, кінц, "
	 "bitis, akhir, ket thuc, ληξη, پایان, نهاية, انتهاء,结束,終了,종료",
	 YEAR "," DATE, PUBLISH ", maint, service, operat, support"},
	{"temporal.start", " from , since , seit , depuis , desde ", " coverage, data , period ",
	 " source"},
	{"temporal.end", " to , until , till , bis , hasta ", " coverage, data , period ",
	 " access, link, source"},
	{"issued", PUBLISH, DATE, " by , review, period, last "},
	{"temporal",
	 " period , periods , periodo, periode, zeitraum, okres , zakres czas, lata , years , "
	 "annees , anos , jahre , fieldwork , период , період , περιοδοσ , donem, thoi gian, "
	 "الفترة,期间,期間,기간,ชวงเวลา,अवध",
	 NULL, UPDATE "," PUBLISH ", retain, storage, review, notice, ago , old "},
	{"license",
	 " others use , licen, lizenz, лиценз, ліценз, lisans , lisens, terms of use, conditions "
	 "of use, reuse, "
	 "re use, reutilis, ponownego wykorzyst, nutzungsbed, αδεια, giay phep, "
	 "ترخيص,许可,許可,授权,ライセンス,ใบอนญาต,สญญาอนญาต,लइसस",
	 NULL, " driv, holder, number, fee, cost, count"},
	{"accessRights",
	 " access , acces , acceso , acesso , accesso , zugang, erisim, dostep, pristup, доступ, "
	 "προσβαση, chia se, sharing , الوصول,การเขาถง",
	 " level, niveau, nivel, livello, stufe, categor, kategor, type , tipo , condi, restrict, "
	 "status, statut, durum, rights , muc đo, poziom, class, klass, уров, рівень,ระดบ",
	 " url , point , date, count"},
	{"accessRights", " open , public ", " restricted , closed ", NULL},
	{"distribution.format",
	 " format , formats , μορφοτυποσ , тип файл, نوع فايل , نوع فایل , dang tep , รปแบบ , "
	 "forma udostep, "
	 " formato , formatos , formati , formate , formaty , formatu , формат "
	 ", формати , форматы , μορφοτυπο , dosya tur, type de fichier , tipo de archivo , file "
	 "type , dateityp , صيغة , تنسيق , قالب , فرمت,格式,形式,형식,형태,รปแบบไฟล,รปแบบขอมล,पररप",
	 NULL, " date, time, survey, question, url "},
	{"keyword",
	 " keyword, key word, mots cle, mot cle, palabras clave, palavras chave, parole chiave, "
	 "schlagw, słowa klucz, kljucn, ключев, ключов, λεξεισ κλ, anahtar kel, tu khoa, كلمات, "
	 "کلیدواژ,کلمات کلید,关键,關鍵,キーワード,키워드,คาสาคญ",
	 NULL, NULL},
	{"theme",
	 " categor, categ, kategor, катег, κατηγορια , theme , themes , theme, thematic, themati, "
	 "tematic, тематик, topic , topics , subject , subjects , sector , "
	 "sectors,分野,领域,หมวดหม,शरण",
	 NULL,
	 " access, acces, open , closed , file, format, age , data type, staff, number, school, "
	 "size"},
	{"spatial",
	 " geographic, geograph, geograf, spatial , territorial , raumlich, географ, γεωγραφ, "
	 "cografi, جغرافي, جغرافیایی, đia ly,地理,空间,空間,공간",
	 " coverage, couverture, cobertura, copertura, area , zone , extent , scope, abdeckung, "
	 "охват, охоплен, پوشش, التغطية, καλυψη, kapsam, pham vi, zasieg,范围,範圍,範囲,범위",
	 " level, unit , resolution, detail, system"},
	{"publisher.name",
	 " sahibi , organ odpowiedz, nadlezni , αρμοδια , αρμοδιοσ , اداره , "
	 "directorate, department , departement, departament, dependencia , division , ministry , "
	 "agency , directie , abteilung, komorka organizacyjna , jednostka, đon vi quan ly, co "
	 "quan , responsible unit , provided by , producer , producers , producteur , owner , "
	 "proprietaire , eigentumer , ufficio , sorumlu birim , الادارة , الجهة , دستگاه, відділ "
	 ",управлен,部门,部門,单位,單位,部署,所管,부서,기관,หนวยงาน,वभग",
	 NULL,
	 " id , ids , code , url , web, address, type , number, image, logo, phone, contact, "
	 "email, level, date, user, system, copyright, product"},
	{"description",
	 " what is in it , what it holds , what it contains , description , descriptions , resume "
	 ", resumen , descripcion , descricao , descrizione , "
	 "beschreibung , opis , popis , περιγραφη , acıklama , mo ta , وصف , الوصف , توضیحات , "
	 "definition , definisi , definicion , keterangan , characteristic, charakterystyk, "
	 "dien giai , شرح ,描述,概要,설명,รายละเอยด,ववरण",
	 NULL,
	 " id , file , resource , url , image, role, job, column, field, geographic, contact"},
};

/* What a form asks; the first that fits counts. */
static const struct {
	const char *property, *words;
} questions[] = {
	{"license", " licen, lizenz, лиценз"},
	{"frequency", " how often , wie oft , a quelle frequence , con que frecuencia , com que "
		      "frequencia , con quale frequenza , как часто "},
	{"creator",
	 " who collected , who created , who made , who produced , who compiled , who wrote , wer "
	 "hat , qui a collecte , qui a produit , qui a cree , quien recogio , quien creo , quem "
	 "coletou , quem criou , chi ha raccolto , chi ha creato , кто собрал , кто создал "},
	{"description", " describe , what does it contain , what do they contain , what is in it , "
			"what is it about "
			", beschreib, was enthalt , decrivez , que contient , describa , que "
			"contiene , descreva , o "
			"que contem , descriva , cosa contiene , опишите "},
	{"temporal",
	 " when were the data , when was the data , when were they collected , when was it "
	 "collected , which years , which period , what years , what period , wann wurden "
	 ", quand ont , cuando se recog, quando foram colet, когда были собраны "},
	{"spatial",
	 " where were the data , where was the data , which area , which region , which "
	 "country , what area , wo wurden , ou ont ete , donde se recog, onde foram colet"},
	{"landingPage",
	 " where can , where is it , where are , where do , where to find , wo finde, wo "
	 "liegen , ou trouver , ou peut on , donde se encuentr, donde se puede , onde "
	 "encontr, dove si trova, где найти , где можно "},
};

/* Where a header could be about one of these, no rule says what it holds. */
static const char others[] =
	" next , planned, expected, estimat, estimad, tentativ, target , scheduled, foreseen, "
	"programad, programm, planif, planead, voraussicht, ожидаем, prochain, proxim, prevu, "
	"previst, nachst, geplant, nastepn, planowan, dalsi, следующ, планир, наступн, "
	"sonraki,次回,下次,차기, viewed, accessed, number of, no of, anzahl, liczba, pocet, "
	"количеств, "
	"кількість, so luong, count , counts , metadata, metadat, metadon, retention, "
	"conservation, aufbewahr, embargo, contract, project, projet , projekt, proyect, projeto, "
	"software, source system, priorit, comment, remark, expir, cost , quality, percent, yes no "
	", y n , j n , ja nein , oui non , o n , si no , s n , sim nao , t n , tak nie , да нет , "
	"так ні , ano ne , evet hayır ";

/* Whether one of words, which stand between commas, is in text. */
static bool has(const char *text, const char *words)
{
	char word[TEXT_BYTES];

	while (*words != '\0') {
		size_t len = strcspn(words, ",");

		if (len > 0 && len < sizeof word) {
			memcpy(word, words, len);
			word[len] = '\0';
			if (strstr(text, word) != NULL)
				return true;
		}
		words += len + (words[len] == ',');
	}
	return false;
}

/* Write the words of a header with a space before and behind each. */
static void split(const char *header, char ret_text[TEXT_BYTES])
{
	char word[CATALOG_READER_NAMES_BYTES_MAX + 1];
	size_t used = 1;

	ret_text[0] = ' ';
	while (*header != '\0') {
		size_t len = strcspn(header, SIGNS), word_len;
		const char *dash = strstr(header, "\xe2\x80"); /* dashes, and signs of quotation */

		if (dash != NULL && (size_t)(dash - header) < len)
			len = (size_t)(dash - header);
		catalog_reader_names_normalise(header, len, word);
		word_len = strlen(word);
		if (word_len > 0 && used + word_len + 2 < TEXT_BYTES) {
			memcpy(ret_text + used, word, word_len);
			used += word_len;
			ret_text[used++] = ' ';
		}
		header += len;
		header += header == dash ? strnlen(header, 3) : *header != '\0';
	}
	ret_text[used] = '\0';
}

bool catalog_reader_words_has(const char *header, const char *words)
{
	char text[TEXT_BYTES];

	split(header, text);
	return has(text, words);
}

/* The property that a question asks for, which text holds in its words; NULL if it asks for none,
 * or is answered with yes or no. */
static const struct catalog_reader_property *find_question(const char *text)
{
	static const char *const doubts[] = {" do ",     " does ", " is ",  " are ",  " has ",
					     " have ",   " can ",  " may ", " was ",  " were ",
					     " did ",    " will ", " ist ", " sind ", " hat ",
					     " est ce ", " es ",   " e "};

	for (size_t i = 0; i < sizeof doubts / sizeof *doubts; i++)
		if (strncmp(text, doubts[i], strlen(doubts[i])) == 0)
			return NULL;
	for (size_t i = 0; i < sizeof questions / sizeof *questions; i++)
		if (has(text, questions[i].words))
			return catalog_reader_property_named(questions[i].property);
	return NULL;
}

/* The property that the words of a header tell; NULL if none does. */
static const struct catalog_reader_property *find(const char *header)
{
	char text[TEXT_BYTES];

	split(header, text);
	if (strchr(header, '?') != NULL || has(text, " please "))
		return find_question(text);
	if (has(text, others))
		return NULL;
	for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
		if (has(text, rules[i].words) &&
		    (rules[i].with == NULL || has(text, rules[i].with)) &&
		    (rules[i].without == NULL || !has(text, rules[i].without)))
			return catalog_reader_property_named(rules[i].property);
	return NULL;
}

/* Whether a column holds a property, or for a contact's name the contact. */
static bool is_held(const struct catalog_reader_columns *columns,
		    const struct catalog_reader_property *wanted)
{
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_property *property =
			columns->columns[i].header.property;

		if (property != NULL && (property == wanted ||
					 (strcmp(property->name, "contact.name") == 0 &&
					  strcmp(wanted->name, "contact") == 0) ||
					 (strcmp(property->name, "temporal") == 0 &&
					  wanted->part == CATALOG_READER_PROPERTY_TEMPORAL)))
			return true;
	}
	return false;
}

void catalog_reader_words_look(struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_property *property;

		if (column->header.property != NULL || column->is_mapped || column->is_left_out ||
		    !column->has_name || column->release != CATALOG_READER_RELEASE_NONE)
			continue;
		property = find(column->name);
		if (property == NULL || is_held(columns, property))
			continue;
		column->header.property = property;
		column->header.is_likely = true;
	}
}

bool catalog_reader_words_is_date(const char *text)
{
	char date[CATALOG_DATE_BYTES_MAX + 1];

	return catalog_date_check(text) == 0 ||
	       catalog_date_repair_ordered(text, CATALOG_DATE_ORDER_DAY, date) == 0 ||
	       catalog_date_repair_ordered(text, CATALOG_DATE_ORDER_MONTH, date) == 0;
}

/* "WQ-12", "2021", "第3号": one word with a digit.  Chinese, Japanese and Thai, whose letters take
 * three bytes, have no spaces to tell words by: "2020年人口普查" is several. */
static bool is_code(const char *text)
{
	size_t letters = 0;

	for (const char *at = text; *at != '\0'; at++)
		letters += (unsigned char)*at >= 0xe0;
	return letters <= CODE_LETTERS_MAX && strpbrk(text, "0123456789") != NULL &&
	       strpbrk(text, " _") == NULL;
}

/* Whether a cell may be of a property: of those that a date or an address is asked of, the others
 * take any text. */
static bool may_be(const struct catalog_reader_property *property, const char *text)
{
	if (strcmp(property->name, "contact.email") == 0)
		return strchr(text, '@') != NULL;
	if (strcmp(property->name, "title") == 0)
		return !is_code(text) && strstr(text, "://") == NULL;
	return property->kind != CATALOG_READER_PROPERTY_DATE || catalog_reader_words_is_date(text);
}

void catalog_reader_words_try(struct catalog_reader_column *column, const char *text)
{
	if (may_be(column->header.property, text))
		column->fits++;
	else
		column->misfits++;
}

void catalog_reader_words_settle(struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.is_likely && column->misfits > column->fits)
			column->header = (struct catalog_reader_header){.property = NULL};
	}
}

bool catalog_reader_words_are_title(const char *header)
{
	static const char words[] =
		" title , titre , intitule , titulo , titolo , titel , tytuł , "
		"nazev , name , nom , nombre , nome , nazwa , naziv , название "
		", наименование , назва , τιτλοσ , ονομασια , adı , ten , "
		"judul , nama , jina , nimi , neve , megnevezese , denumire, ime , naam , navn , "
		"namn , "
		"nazov , pavadinimas , nosaukums , ονομα , اسم , عنوان , نام ,名称,名稱,件名,ชอ,नम";
	static const char without[] =
		" contact, person, employee, staff, first , last , family, full , file, fichier, "
		"archiv, author, owner, department, office, agency, publisher, user, scientific, "
		"country, city , town , street, column, field, variable, responsab, responsav, "
		"sorumlu, short, host , server , school , hospital , station , site , company , "
		"customer , student , patient , species , river , lake , road , brand , drug , "
		"vessel , plant , animal , crop , player , team , event ";
	char text[TEXT_BYTES];

	split(header, text);
	return has(text, words) && !has(text, without) && !has(text, others);
}
