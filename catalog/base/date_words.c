/* A new month's name is one row.  Those that are a different month in another language ("listopad",
 * October in Croatian and November in Polish) stay out: catalog/reader/table/listopad.h.
 */
#include "catalog/base/date_words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS "0123456789"

/* Beginnings of the months' names.  Of two that fit, the longer one counts: "marraskuu" is the
 * Finnish November, and no March. */
static const struct {
	const char *prefix;
	int month;
} months[] = {
	/* English, French, Spanish, Portuguese, Italian, German */
	{"jan", 1},
	{"ene", 1},
	{"gen", 1},
	{"jän", 1},
	{"feb", 2},
	{"fév", 2},
	{"fev", 2},
	{"mar", 3},
	{"mär", 3},
	{"apr", 4},
	{"avr", 4},
	{"abr", 4},
	{"may", 5},
	{"mai", 5},
	{"mag", 5},
	{"jun", 6},
	{"juin", 6},
	{"giu", 6},
	{"jul", 7},
	{"juil", 7},
	{"lug", 7},
	{"aug", 8},
	{"aoû", 8},
	{"aou", 8},
	{"ago", 8},
	{"sep", 9},
	{"set", 9},
	{"oct", 10},
	{"okt", 10},
	{"out", 10},
	{"ott", 10},
	{"nov", 11},
	{"dec", 12},
	{"déc", 12},
	{"dic", 12},
	{"dez", 12},
	/* Indonesian, Swahili, Dutch, Nordic languages */
	{"machi", 3},
	{"maart", 3},
	{"maa", 3},
	{"mei", 5},
	{"maj", 5},
	{"agu", 8},
	{"agt", 8},
	{"des", 12},
	/* Russian */
	{"янв", 1},
	{"фев", 2},
	{"мар", 3},
	{"апр", 4},
	{"май", 5},
	{"мая", 5},
	{"июн", 6},
	{"июл", 7},
	{"авг", 8},
	{"сен", 9},
	{"окт", 10},
	{"ноя", 11},
	{"дек", 12},
	/* Arabic: Egypt and the Gulf, the Levant, the Maghreb */
	{"يناير", 1},
	{"فبراير", 2},
	{"مارس", 3},
	{"أبريل", 4},
	{"ابريل", 4},
	{"إبريل", 4},
	{"مايو", 5},
	{"يونيو", 6},
	{"يونيه", 6},
	{"يوليو", 7},
	{"يوليه", 7},
	{"أغسطس", 8},
	{"اغسطس", 8},
	{"سبتمبر", 9},
	{"أكتوبر", 10},
	{"اكتوبر", 10},
	{"نوفمبر", 11},
	{"ديسمبر", 12},
	{"شباط", 2},
	{"آذار", 3},
	{"نيسان", 4},
	{"أيار", 5},
	{"حزيران", 6},
	{"تموز", 7},
	{"آب", 8},
	{"أيلول", 9},
	{"جانفي", 1},
	{"فيفري", 2},
	{"أفريل", 4},
	{"ماي", 5},
	{"جوان", 6},
	{"جويلية", 7},
	{"أوت", 8},
	/* Turkish, Polish */
	{"oca", 1},
	{"şub", 2},
	{"nis", 4},
	{"haz", 6},
	{"tem", 7},
	{"ağu", 8},
	{"eyl", 9},
	{"eki", 10},
	{"kas", 11},
	{"ara", 12},
	{"sty", 1},
	{"lut", 2},
	{"kwi", 4},
	{"cze", 6},
	{"lip", 7},
	{"sie", 8},
	{"wrz", 9},
	{"paź", 10},
	{"gru", 12},
	/* Dutch, Nordic and Baltic languages, Finnish, Estonian */
	{"tammik", 1},
	{"helmik", 2},
	{"huhtik", 4},
	{"toukok", 5},
	{"kesäk", 6},
	{"heinäk", 7},
	{"elok", 8},
	{"syysk", 9},
	{"lokak", 10},
	{"marrask", 11},
	{"jouluk", 12},
	{"jaan", 1},
	{"veeb", 2},
	{"juun", 6},
	{"juul", 7},
	{"detse", 12},
	{"jūn", 6},
	{"jūl", 7},
	{"sausi", 1},
	{"vasari", 2},
	{"kovo", 3},
	{"baland", 4},
	{"geguž", 5},
	{"birže", 6},
	{"liep", 7},
	{"rugp", 8},
	{"rugs", 9},
	{"spali", 10},
	{"lapkr", 11},
	/* Czech and Slovak, Croatian, Hungarian, Romanian */
	{"leden", 1},
	{"ledna", 1},
	{"únor", 2},
	{"břez", 3},
	{"duben", 4},
	{"dubna", 4},
	{"květ", 5},
	{"červ", 6},
	{"červen", 6},
	{"července", 7},
	{"červenec", 7},
	{"srp", 8},
	{"září", 9},
	{"říj", 10},
	{"prosin", 12},
	{"máj", 5},
	{"jún", 6},
	{"júl", 7},
	{"siječ", 1},
	{"velja", 2},
	{"ožuj", 3},
	{"travn", 4},
	{"svib", 5},
	{"lipnj", 6},
	{"lipanj", 6},
	{"srpnj", 7},
	{"srpanj", 7},
	{"kolovoz", 8},
	{"rujan", 9},
	{"rujna", 9},
	{"studeni", 11},
	{"studenog", 11},
	{"már", 3},
	{"ápr", 4},
	{"szep", 9},
	{"ian", 1},
	{"iun", 6},
	{"iul", 7},
	{"noie", 11},
	/* Ukrainian, Bulgarian, Serbian, Greek */
	{"січ", 1},
	{"лют", 2},
	{"берез", 3},
	{"квіт", 4},
	{"трав", 5},
	{"черв", 6},
	{"лип", 7},
	{"серп", 8},
	{"верес", 9},
	{"жовт", 10},
	{"листопад", 11},
	{"груд", 12},
	{"яну", 1},
	{"юни", 6},
	{"юли", 7},
	{"ное", 11},
	{"јан", 1},
	{"мај", 5},
	{"јун", 6},
	{"јул", 7},
	{"нов", 11},
	{"ιαν", 1},
	{"φεβ", 2},
	{"μαρ", 3},
	{"μάρ", 3},
	{"απρ", 4},
	{"μαΐ", 5},
	{"μαϊ", 5},
	{"μάι", 5},
	{"ιουν", 6},
	{"ιούν", 6},
	{"ιουλ", 7},
	{"ιούλ", 7},
	{"αυγ", 8},
	{"αύγ", 8},
	{"σεπ", 9},
	{"οκτ", 10},
	{"νοε", 11},
	{"νοέ", 11},
	{"δεκ", 12},
	/* Hebrew, with "in" before it, too */
	{"ינואר", 1},
	{"פברואר", 2},
	{"מרץ", 3},
	{"מרס", 3},
	{"אפריל", 4},
	{"מאי", 5},
	{"יוני", 6},
	{"יולי", 7},
	{"אוגוסט", 8},
	{"ספטמבר", 9},
	{"אוקטובר", 10},
	{"נובמבר", 11},
	{"דצמבר", 12},
	{"בינואר", 1},
	{"בפברואר", 2},
	{"במרץ", 3},
	{"במרס", 3},
	{"באפריל", 4},
	{"במאי", 5},
	{"ביוני", 6},
	{"ביולי", 7},
	{"באוגוסט", 8},
	{"בספטמבר", 9},
	{"באוקטובר", 10},
	{"בנובמבר", 11},
	{"בדצמבר", 12},
};

/* Months of other calendars, in whole. */
static const struct {
	const char *name;
	int month;
	enum catalog_calendar calendar;
} others[] = {
	{"محرم", 1, CATALOG_CALENDAR_HIJRI},       {"صفر", 2, CATALOG_CALENDAR_HIJRI},
	{"rabia", 3, CATALOG_CALENDAR_HIJRI}, /* of two words: see signs */
	{"rabib", 4, CATALOG_CALENDAR_HIJRI},      {"jumaa", 5, CATALOG_CALENDAR_HIJRI},
	{"jumab", 6, CATALOG_CALENDAR_HIJRI},      {"رجب", 7, CATALOG_CALENDAR_HIJRI},
	{"شعبان", 8, CATALOG_CALENDAR_HIJRI},      {"رمضان", 9, CATALOG_CALENDAR_HIJRI},
	{"شوال", 10, CATALOG_CALENDAR_HIJRI},      {"qada", 11, CATALOG_CALENDAR_HIJRI},
	{"hijja", 12, CATALOG_CALENDAR_HIJRI},     {"muharram", 1, CATALOG_CALENDAR_HIJRI},
	{"safar", 2, CATALOG_CALENDAR_HIJRI},      {"rajab", 7, CATALOG_CALENDAR_HIJRI},
	{"shaban", 8, CATALOG_CALENDAR_HIJRI},     {"ramadan", 9, CATALOG_CALENDAR_HIJRI},
	{"shawwal", 10, CATALOG_CALENDAR_HIJRI},   {"فروردین", 1, CATALOG_CALENDAR_PERSIAN},
	{"اردیبهشت", 2, CATALOG_CALENDAR_PERSIAN}, {"خرداد", 3, CATALOG_CALENDAR_PERSIAN},
	{"تیر", 4, CATALOG_CALENDAR_PERSIAN},      {"مرداد", 5, CATALOG_CALENDAR_PERSIAN},
	{"شهریور", 6, CATALOG_CALENDAR_PERSIAN},   {"مهر", 7, CATALOG_CALENDAR_PERSIAN},
	{"آبان", 8, CATALOG_CALENDAR_PERSIAN},     {"آذر", 9, CATALOG_CALENDAR_PERSIAN},
	{"دی", 10, CATALOG_CALENDAR_PERSIAN},      {"بهمن", 11, CATALOG_CALENDAR_PERSIAN},
	{"اسفند", 12, CATALOG_CALENDAR_PERSIAN},
};

static const struct {
	const char *text, *sign;
} signs[] = {
	/* Behind year, month and day in Chinese, Japanese and Korean. */
	{"年度", "-"},
	{"年", "-"},
	{"月", "-"},
	{"日", " "},
	{"년", "-"},
	{"월", "-"},
	{"일", " "},
	/* "1° dicembre", "3º trimestre" */
	{"°", " "},
	{"º", " "},
	/* Months of two words. */
	{"كانون الثاني", "يناير"},
	{"كانون الأول", "ديسمبر"},
	{"تشرين الأول", "أكتوبر"},
	{"تشرين الثاني", "نوفمبر"},
	{"ربيع الأول", "rabia"},
	{"ربيع الاول", "rabia"},
	{"ربيع الثاني", "rabib"},
	{"ربيع الآخر", "rabib"},
	{"جمادى الأولى", "jumaa"},
	{"جمادى الاولى", "jumaa"},
	{"جمادى الثانية", "jumab"},
	{"جمادى الآخرة", "jumab"},
	{"ذو القعدة", "qada"},
	{"ذي القعدة", "qada"},
	{"ذو الحجة", "hijja"},
	{"ذي الحجة", "hijja"},
	/* Thai, whose abbreviations have points. */
	{"มกราคม", "jan"},
	{"กุมภาพันธ์", "feb"},
	{"มีนาคม", "mar"},
	{"เมษายน", "apr"},
	{"พฤษภาคม", "may"},
	{"มิถุนายน", "jun"},
	{"กรกฎาคม", "jul"},
	{"สิงหาคม", "aug"},
	{"กันยายน", "sep"},
	{"ตุลาคม", "oct"},
	{"พฤศจิกายน", "nov"},
	{"ธันวาคม", "dec"},
	{"ม.ค.", "jan"},
	{"ก.พ.", "feb"},
	{"มี.ค.", "mar"},
	{"เม.ย.", "apr"},
	{"พ.ค.", "may"},
	{"มิ.ย.", "jun"},
	{"ก.ค.", "jul"},
	{"ส.ค.", "aug"},
	{"ก.ย.", "sep"},
	{"ต.ค.", "oct"},
	{"พ.ย.", "nov"},
	{"ธ.ค.", "dec"},
};

static const char *const fillers[] = {
	"de",        "del",        "di",       "of",          "the",         "st",       "nd",
	"rd",        "th",         "er",       "г",           "год",         "года",     "mon",
	"tue",       "wed",        "thu",      "fri",         "sat",         "sun",      "monday",
	"tuesday",   "wednesday",  "thursday", "friday",      "saturday",    "sunday",   "lundi",
	"mardi",     "mercredi",   "jeudi",    "vendredi",    "samedi",      "dimanche", "lunes",
	"martes",    "miércoles",  "jueves",   "viernes",     "sábado",      "domingo",  "segunda",
	"terça",     "quarta",     "quinta",   "sexta",       "feira",       "lunedì",   "martedì",
	"mercoledì", "giovedì",    "venerdì",  "sabato",      "domenica",    "montag",   "dienstag",
	"mittwoch",  "donnerstag", "freitag",  "samstag",     "sonntag",     "mo",       "di",
	"mi",        "do",         "fr",       "sa",          "so",          "senin",    "selasa",
	"rabu",      "kamis",      "jumat",    "sabtu",       "minggu",      "jumatatu", "jumanne",
	"jumatano",  "alhamisi",   "ijumaa",   "jumamosi",    "jumapili",    "вторник",  "среда",
	"четверг",   "пятница",    "суббота",  "понедельник", "воскресенье", "م",        "ميلادي",
	"ميلادية",   "r",          "roku",     "р",           "року",        "godine",
};

/* Year 1 of an era, less one. */
static const struct {
	const char *name;
	int before;
} eras[] = {
	{"令和", 2018},     {"平成", 1988}, {"昭和", 1925}, {"大正", 1911}, {"明治", 1867},
	{"中華民國", 1911}, {"民國", 1911}, {"民国", 1911}, {"พ.ศ.", -543}, {"พ.ศ", -543},
	{"r", 2018},        {"h", 1988},    {"s", 1925},
};

static bool is(const char *word, size_t len, const char *name)
{
	return strlen(name) == len && strncmp(word, name, len) == 0;
}

const char *catalog_date_words_sign(const char *text, size_t *ret_len)
{
	if ((*text & 0x80) == 0)
		return NULL;
	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (strncmp(text, signs[i].text, strlen(signs[i].text)) == 0) {
			*ret_len = strlen(signs[i].text);
			return signs[i].sign;
		}
	return NULL;
}

bool catalog_date_words_is_era(const char *word, size_t len, enum catalog_calendar *ret_calendar)
{
	static const char *const marks[] = {"هـ", "ه", "ھ", "هجري", "هجرية", "ah"};

	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
		if (is(word, len, marks[i])) {
			*ret_calendar = CATALOG_CALENDAR_HIJRI;
			return true;
		}
	return false;
}

int catalog_date_words_month(const char *word, size_t len, enum catalog_calendar *ret_calendar)
{
	size_t longest = 0;
	int month = 0;

	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if (is(word, len, others[i].name)) {
			*ret_calendar = others[i].calendar;
			return others[i].month;
		}
	for (size_t i = 0; i < sizeof months / sizeof *months; i++) {
		size_t prefix = strlen(months[i].prefix);

		if (len >= prefix && prefix > longest &&
		    strncmp(word, months[i].prefix, prefix) == 0) {
			longest = prefix;
			month = months[i].month;
		}
	}
	return month;
}

bool catalog_date_words_is_filler(const char *word, size_t len)
{
	for (size_t i = 0; i < sizeof fillers / sizeof *fillers; i++)
		if (strlen(fillers[i]) == len && strncmp(word, fillers[i], len) == 0)
			return true;
	return false;
}

/* Whether text goes on with a month and a day: "-05-14", "/5/14". */
static bool has_day(const char *text)
{
	for (int i = 0; i < 2; i++) {
		size_t len;

		if (*text == '\0' || strchr("-/.", *text) == NULL)
			return false;
		len = strspn(++text, DIGITS);
		if (len == 0 || len > 2)
			return false;
		text += len;
	}
	return true;
}

void catalog_date_words_to_gregorian(char *lower, size_t room)
{
	const char *year = lower, *rest;
	int before = 0;
	char date[100];
	size_t digits;

	for (size_t i = 0; i < sizeof eras / sizeof *eras && before == 0; i++) {
		size_t len = strlen(eras[i].name);

		/* A letter alone is an era only before a whole date. */
		if (strncmp(lower, eras[i].name, len) != 0 ||
		    (len == 1 && !has_day(lower + 1 + strspn(lower + 1, DIGITS))))
			continue;
		before = eras[i].before;
		year += len;
	}
	year += strspn(year, " ");
	digits = strspn(year, DIGITS);
	rest = year + digits;
	if (before != 0 && digits == 0 && strncmp(year, "元", 3) == 0) /* "first" */
		rest += 3;
	else if (before == 0 && digits == 3 && has_day(rest))
		before = 1911; /* only Taiwan's years have three digits */
	else if (before == 0 || digits == 0 || digits > 4)
		return;
	snprintf(date, sizeof date, "%04ld%s", before + (digits == 0 ? 1 : strtol(year, NULL, 10)),
		 rest);
	if (strlen(date) < room)
		memcpy(lower, date, strlen(date) + 1);
}
