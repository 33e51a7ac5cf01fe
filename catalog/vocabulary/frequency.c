#include "catalog/vocabulary/frequency.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/lower.h"
#include "catalog/base/url.h"

#define PHRASE_BYTES 80

#define CONTINUOUS  "continuous"
#define HOURLY      "hourly"
#define DAILY       "daily"
#define WEEKLY      "weekly"
#define FORTNIGHTLY "every two weeks"
#define MONTHLY     "monthly"
#define BIMONTHLY   "every two months"
#define QUARTERLY   "quarterly"
#define HALF_YEARLY "half-yearly"
#define YEARLY      "yearly"
#define RARELY      "less than yearly"
#define IRREGULAR   "irregular"
#define ENDED       "not updated"

/* Codes of the European Union's table (their labels, too), and words as catalogues write them. */
static const struct {
	const char *text, *word;
} words[] = {
	{"1MIN", CONTINUOUS},
	{"5MIN", CONTINUOUS},
	{"10MIN", CONTINUOUS},
	{"15MIN", CONTINUOUS},
	{"30MIN", CONTINUOUS},
	{"ANNUAL", YEARLY},
	{"ANNUAL_2", HALF_YEARLY},
	{"ANNUAL_3", QUARTERLY},
	{"annually", YEARLY},
	{"anual", YEARLY},
	{"anualmente", YEARLY},
	{"annuel", YEARLY},
	{"annuelle", YEARLY},
	{"as needed", IRREGULAR},
	{"as required", IRREGULAR},
	{"AS_NEEDED", IRREGULAR},
	{"asNeeded", IRREGULAR},
	{"BIDECENNIAL", RARELY},
	{"BIENNIAL", RARELY},
	{"biannually", HALF_YEARLY},
	{"BIHOURLY", HOURLY},
	{"BIMONTHLY", BIMONTHLY},
	{"BIWEEKLY", FORTNIGHTLY},
	{"CONT", CONTINUOUS},
	{"continual", CONTINUOUS},
	{"continuous", CONTINUOUS},
	{"continuously updated", CONTINUOUS},
	{"DAILY", DAILY},
	{"DAILY_2", DAILY},
	{"diaria", DAILY},
	{"diario", DAILY},
	{"DECENNIAL", RARELY},
	{"eventual", IRREGULAR},
	{"every day", DAILY},
	{"every month", MONTHLY},
	{"every two months", BIMONTHLY},
	{"every two weeks", FORTNIGHTLY},
	{"every year", YEARLY},
	{"fortnightly", FORTNIGHTLY},
	{"less than yearly", RARELY},
	{"halbjährlich", HALF_YEARLY},
	{"half-yearly", HALF_YEARLY},
	{"hebdomadaire", WEEKLY},
	{"HOURLY", HOURLY},
	{"IRREG", IRREGULAR},
	{"irregular", IRREGULAR},
	{"jährlich", YEARLY},
	{"journalier", DAILY},
	{"kila mwaka", YEARLY},
	{"kila mwezi", MONTHLY},
	{"mensal", MONTHLY},
	{"mensual", MONTHLY},
	{"mensuel", MONTHLY},
	{"mensuelle", MONTHLY},
	{"monatlich", MONTHLY},
	{"MONTHLY", MONTHLY},
	{"MONTHLY_2", FORTNIGHTLY},
	{"MONTHLY_3", WEEKLY},
	{"NEVER", ENDED},
	{"no updates", ENDED},
	{"not currently being updated", ENDED},
	{"not planned", ENDED},
	{"NOT_PLANNED", ENDED},
	{"notPlanned", ENDED},
	{"not updated", ENDED},
	{"periodically", IRREGULAR},
	{"punctual", ENDED},
	{"ponctuel", ENDED},
	{"ponctuelle", ENDED},
	{"QUADRENNIAL", RARELY},
	{"quarterly", QUARTERLY},
	{"quotidien", DAILY},
	{"quotidienne", DAILY},
	{"QUINQUENNIAL", RARELY},
	{"real time", CONTINUOUS},
	{"realtime", CONTINUOUS},
	{"semanal", WEEKLY},
	{"semestral", HALF_YEARLY},
	{"semestriel", HALF_YEARLY},
	{"semiannual", HALF_YEARLY},
	{"semimonthly", FORTNIGHTLY},
	{"semiweekly", WEEKLY},
	{"stündlich", HOURLY},
	{"täglich", DAILY},
	{"three times a month", WEEKLY},
	{"three times a week", WEEKLY},
	{"three times a year", QUARTERLY},
	{"TRIDECENNIAL", RARELY},
	{"TRIENNIAL", RARELY},
	{"TRIHOURLY", HOURLY},
	{"trimestral", QUARTERLY},
	{"trimestriel", QUARTERLY},
	{"trimestrielle", QUARTERLY},
	{"twice a day", DAILY},
	{"UPDATE_CONT", CONTINUOUS},
	{"unregelmäßig", IRREGULAR},
	{"vierteljährlich", QUARTERLY},
	{"WEEKLY", WEEKLY},
	{"WEEKLY_2", WEEKLY},
	{"WEEKLY_3", WEEKLY},
	{"wöchentlich", WEEKLY},
	{"yearly", YEARLY},
	{"ежегодно", YEARLY},
	{"ежемесячно", MONTHLY},
	{"سنوي", YEARLY},
	{"شهري", MONTHLY},
	{"不定期", IRREGULAR},
	{"即時", CONTINUOUS},
	{"即时", CONTINUOUS},
	{"实时", CONTINUOUS},
	{"每半年", HALF_YEARLY},
	{"每季", QUARTERLY},
	{"每年", YEARLY},
	{"每日", DAILY},
	{"每天", DAILY},
	{"每月", MONTHLY},
	{"每週", WEEKLY},
	{"每周", WEEKLY},
};

/* The words of the members' other languages, in small letters, with bars between them. */
static const struct {
	const char *word, *texts;
} phrases[] = {
	{CONTINUOUS,
	 "near real time|en temps réel|temps réel|en continu|en tiempo real|tiempo real|continua|"
	 "continuo|em tempo real|tempo real|contínua|contínuo|in tempo reale|in echtzeit|echtzeit|"
	 "laufend|kontinuierlich|continu|realtime|jatkuva|jatkuvasti|kontinuerligt|kontinuerlig|"
	 "løpende|löpande|løbende|na bieżąco|ciągła|w czasie rzeczywistym|průběžně|"
	 "priebežne|folyamatos|folyamatosan|în timp real|continuu|постоянно|непрерывно|"
	 "в реальном времени|постійно|у реальному часі|в режимі реального часу|συνεχής|"
	 "σε πραγματικό χρόνο|sürekli|gerçek zamanlı|waktu nyata|thời gian thực|liên tục|"
	 "실시간|リアルタイム|เรียลไทม์|في الوقت الفعلي|مستمر|בזמן אמת"},
	{HOURLY, "every hour|toutes les heures|horaire|cada hora|a cada hora|ogni ora|elk uur|"
		 "joka tunti|tunneittain|varje timme|hver time|co godzinę|každou hodinu|óránként|"
		 "ежечасно|щогодини|saatlik|her saat|setiap jam|hàng giờ|매시간|毎時|รายชั่วโมง"},
	{DAILY,
	 "chaque jour|tous les jours|journalière|diariamente|cada día|todos los días|todos os dias|"
	 "giornaliera|giornaliero|quotidiana|quotidiano|ogni giorno|dagelijks|päivittäin|dagligen|"
	 "daglig|dagligt|codziennie|codzienna|dziennie|dzienna|denně|denne|naponta|napi|zilnic|"
	 "ежедневно|ежедневная|щодня|щоденно|щоденна|ежедневна|dnevno|дневно|ημερήσια|ημερησίως|"
	 "καθημερινά|günlük|her gün|harian|setiap hari|hàng ngày|hằng "
	 "ngày|일간|매일|毎日|日次|รายวัน|"
	 "ทุกวัน|يومي|يوميا|يوميًا|روزانه|יומי|iga päev|kasdien|katru dienu|kila siku"},
	{WEEKLY,
	 "every week|chaque semaine|toutes les semaines|semanalmente|cada semana|settimanale|"
	 "ogni settimana|wekelijks|viikoittain|varje vecka|veckovis|ukentlig|ugentlig|ugentligt|"
	 "tygodniowo|co tydzień|cotygodniowo|cotygodniowa|týdně|týdenně|každý týden|týždenne|"
	 "hetente|heti|săptămânal|săptămânală|еженедельно|еженедельная|щотижня|щотижнево|седмично|"
	 "tjedno|tedensko|nedeljno|недељно|εβδομαδιαία|haftalık|her hafta|mingguan|setiap minggu|"
	 "hàng tuần|주간|매주|毎週|週次|รายสัปดาห์|أسبوعي|أسبوعيا|أسبوعيًا|هفتگی|שבועי|iga nädal|"
	 "kas savaitę|kila wiki"},
	{MONTHLY,
	 "chaque mois|tous les mois|mensuellement|mensualmente|cada mes|mensalmente|todos os meses|"
	 "mensile|ogni mese|maandelijks|kuukausittain|varje månad|månadsvis|månedlig|månedligt|"
	 "miesięcznie|miesięczna|co miesiąc|comiesięcznie|měsíčně|každý měsíc|mesačne|havonta|havi|"
	 "lunar|lunară|ежемесячная|раз в месяц|щомісяця|щомісячно|раз на місяць|месечно|mjesečno|"
	 "mesečno|μηνιαία|μηνιαίως|aylık|her ay|bulanan|setiap bulan|hàng "
	 "tháng|월간|매월|毎月|月次|"
	 "รายเดือน|ทุกเดือน|شهريا|شهريًا|ماهانه|חודשי|iga kuu|kas mėnesį|katru mēnesi"},
	{QUARTERLY,
	 "every quarter|chaque trimestre|trimestralmente|cada trimestre|trimestrale|"
	 "quartalsweise|driemaandelijks|per kwartaal|neljännesvuosittain|kvartalsvis|"
	 "kvartalsvist|varje kvartal|kwartalnie|kwartalna|co kwartał|čtvrtletně|štvrťročne|"
	 "negyedévente|negyedéves|ежеквартально|ежеквартальная|раз в квартал|щокварталу|"
	 "щоквартально|тримесечно|tromjesečno|četrtletno|τριμηνιαία|üç aylık|çeyreklik|triwulan|"
	 "triwulanan|hàng quý|분기|분기별|四半期|四半期ごと|รายไตรมาส|ربع سنوي|فصلی|רבעוני"},
	{HALF_YEARLY,
	 "every six months|semestriellement|semestralmente|semestrale|halfjaarlijks|"
	 "puolivuosittain|halvårsvis|halvårlig|co pół roku|półrocznie|pololetně|polročne|"
	 "félévente|semestrial|раз в полгода|раз на півроку|polugodišnje|εξαμηνιαία|altı aylık|"
	 "semesteran|6 tháng một lần|반기|半年ごと|نصف سنوي"},
	{YEARLY,
	 "chaque année|tous les ans|annuellement|cada año|todos os anos|annuale|ogni "
	 "anno|jaarlijks|"
	 "vuosittain|årligen|årlig|årligt|varje år|rocznie|roczna|co rok|corocznie|raz w "
	 "roku|ročně|"
	 "každý rok|ročne|évente|éves|anuală|раз в год|ежегодная|щороку|щорічно|раз на рік|годишно|"
	 "godišnje|letno|годишње|ετήσια|ετησίως|yıllık|her yıl|tahunan|setiap tahun|hàng năm|"
	 "hằng năm|연간|매년|毎年|年次|年1回|年１回|รายปี|ทุกปี|سنويا|سنويًا|سالانه|שנתי|igal aastal|"
	 "kasmet|katru gadu"},
	{IRREGULAR,
	 "ad hoc|si besoin|au besoin|selon besoin|irrégulière|irrégulier|según necesidad|"
	 "cuando sea necesario|quando necessário|conforme necessário|al bisogno|irregolare|"
	 "bei bedarf|nach bedarf|naar behoefte|onregelmatig|tarvittaessa|epäsäännöllisesti|"
	 "vid behov|ved behov|w razie potrzeby|nieregularnie|dle potřeby|nepravidelně|podľa "
	 "potreby|"
	 "szükség szerint|după caz|по мере необходимости|по необходимости|за потреби|"
	 "по мірі необхідності|po potrebi|κατά περίπτωση|gerektiğinde|sesuai kebutuhan|khi "
	 "cần|수시|"
	 "随時|随時更新|ตามความจำเป็น|عند الحاجة|לפי הצורך"},
};

/* Each takes what is at most so many days apart. */
static const struct {
	double days;
	const char *word;
} lengths[] = {
	{0.04, CONTINUOUS}, {0.5, HOURLY}, {2, DAILY},      {10.5, WEEKLY},
	{20, FORTNIGHTLY},  {45, MONTHLY}, {75, BIMONTHLY}, {135, QUARTERLY},
	{270, HALF_YEARLY}, {548, YEARLY},
};

/* A repeating interval of ISO 8601, as DCAT-US writes it: "R/P3M", "R/PT1H". */
static const char *of_interval(const char *text, size_t len)
{
	char copy[16], *unit;
	double number, days;
	const char *at = copy;
	bool is_time;

	if (len >= sizeof copy || len < 3)
		return NULL;
	memcpy(copy, text, len);
	copy[len] = '\0';
	if (strncmp(at, "R/", 2) == 0)
		at += 2;
	if (*at++ != 'P')
		return NULL;
	is_time = *at == 'T';
	at += is_time;
	number = strtod(at, &unit);
	if (!(number > 0) || unit[0] == '\0' || unit[1] != '\0')
		return NULL;
	switch (*unit) {
	case 'S': days = number / 86400; break;
	case 'H': days = number / 24; break;
	case 'D': days = number; break;
	case 'W': days = number * 7; break;
	case 'M': days = is_time ? number / 1440 : number * 30.4; break;
	case 'Y': days = number * 365.25; break;
	default: return NULL;
	}
	for (size_t i = 0; i < sizeof lengths / sizeof *lengths; i++)
		if (days <= lengths[i].days)
			return lengths[i].word;
	return RARELY;
}

/* Whether one of texts, which stand between bars, is all of text. */
static bool is_one_of(const char *text, size_t len, const char *texts)
{
	for (const char *end; *texts != '\0'; texts = end + (*end == '|')) {
		end = strchrnul(texts, '|');
		if ((size_t)(end - texts) == len && memcmp(texts, text, len) == 0)
			return true;
	}
	return false;
}

static const char *of_phrase(const char *text, size_t len)
{
	char plain[PHRASE_BYTES], lower[PHRASE_BYTES];

	if (len >= sizeof plain)
		return NULL;
	memcpy(plain, text, len);
	plain[len] = '\0';
	len = catalog_lower_write(plain, lower, sizeof lower);
	for (size_t i = 0; len > 0 && i < sizeof phrases / sizeof *phrases; i++)
		if (is_one_of(lower, len, phrases[i].texts))
			return phrases[i].word;
	return NULL;
}

const char *catalog_frequency_find(const char *text, size_t len)
{
	const char *word;
	struct catalog_span tail = catalog_url_tail(text, len);
	const char *at = (const char *)tail.bytes;

	if (len >= 3 && memcmp(text, "R/P", 3) == 0) /* not a URL, though it has a slash */
		return of_interval(text, len);
	while (tail.len > 0 && (at[tail.len - 1] == ' ' || at[tail.len - 1] == '.'))
		tail.len--;
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strlen(words[i].text) == tail.len &&
		    strncasecmp(words[i].text, at, tail.len) == 0)
			return words[i].word;
	word = of_phrase(at, tail.len);
	return word != NULL ? word : of_interval(at, tail.len);
}
