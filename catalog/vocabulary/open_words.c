/* catalog/vocabulary/open_words.c - a word says "open", denies, names a limit, or says nothing.
 * Each limit must be denied, and each denial be of a limit. */
#include "catalog/vocabulary/open_words.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/among.h"
#include "catalog/lower.h"

#define TEXT_BYTES   256 /* a longer text has more to say */
#define COUNT(array) (sizeof(array) / sizeof *(array))

static const char open[] =
	"public publicly open openly openaccess opendata free freely everyone everybody anyone "
	"all available unrestricted unlimited unclassified direct download online api none "
	"öffentlich öffentliche öffentlicher öffentlichen offen offene offener frei freie "
	"freier kostenlos kostenfrei uneingeschränkt alle publique publiques publics ouvert "
	"ouverte ouvertes libre gratuit tous público pública públicos públicas publico publica "
	"abierto abierta abiertos aberto aberta abertos livre irrestrito gratuito todos "
	"pubblico pubblica pubblici aperto aperti libero openbaar openbare publiek vrij öppen "
	"öppna offentlig publik åpen åpne åben åbne allmenn ugradert avoin julkinen avalik "
	"publiczny publiczne otwarty otwarte veřejný veřejné veřejného otevřená otevřený "
	"verejný nyilvános javno javni açık terbuka umum wazi umma открытый открытые открытая "
	"открыт общедоступный общедоступные публичный свободный відкритий відкриті δημόσια "
	"δημόσιο ανοικτά ανοικτή مفتوح مفتوحة عام عامة सार्वजनिक खुला 公开 公開 完全公开 完全公開 "
	"一般公開 开放 開放 完全开放 普遍开放 无条件开放 無條件開放 无条件共享 無條件共享 "
	"无限制 無限制 制限なし オープン 공개 전체공개 개방 สาธารณะ publicaccess publicdata "
	"published full anonymous web website publieke tilgjengelig fritt publicznym vieša "
	"publisks متاح للجميع ข้อมูลสาธารณะ";

static const char denials[] =
	"no not non without kein keine keinen nicht ohne pas sans aucun aucune sin ninguna não "
	"sem nenhuma nessun nessuna senza geen zonder inga ingen uten ei brak bez fără χωρίς "
	"tanpa без нет بدون žádné nema nincs ni";

/* Parts of words. */
static const char *const limits[] = {
	"restri",    "restreint", "limit",      "constraint", "contrainte", "condi",
	"confiden",  "sensitive", "personal",   "pii",        "regist",     "login",
	"embargo",   "fee",       "permission", "schränk",    "bedingung",  "beperking",
	"begräns",   "begrens",   "villkor",    "rajoitu",    "ogranicze",  "omezen",
	"περιορισμ", "batasan",   "charge",     "classified", "account",    "voorwaarde",
	"obmedzen",  "ograničen", "omejit",     "korlátoz",   "ограничен",  "قيود"};

static const char fillers[] =
	"access accessible data dataset datasets file files use level a an the is are it this "
	"there to for of on or and known applies required needed read view fully government "
	"zugang zugriff zugänglich verfügbar daten es gelten gibt bestehen der des für ist sind "
	"und accès données de d du à l la le pour en selon inspire acceso acesso datos dato "
	"dados del al ao o y e gobierno uso accesso dati di toegang tillämpliga tillgång "
	"tilgang muita dostęp přístup přístupu akses доступ доступа данные дані البيانات وصول "
	"these that intended users general spatial sets services zugangs et tout se aplican "
	"voor oppgitt tillgänglig adgang w dostępie";

static bool is_limit(const char *word)
{
	for (size_t i = 0; i < COUNT(limits); i++)
		if (strstr(word, limits[i]) != NULL)
			return true;
	return false;
}

static bool is_letter(char c)
{
	return (unsigned char)c >= 0x80 || isalnum((unsigned char)c) != 0;
}

/* In small letters, without signs and phrases that say nothing of who has access. */
static bool write_plain(const char *text, size_t len, char ret_lower[TEXT_BYTES])
{
	static const char *const blanks[] = {"’", "–", "read-only", "read only", "of charge"};
	char copy[TEXT_BYTES];

	if (len >= sizeof copy)
		return false;
	(void)snprintf(copy, sizeof copy, "%.*s", (int)len, text); /* it fits */
	if (catalog_lower_write(copy, ret_lower, TEXT_BYTES) == 0)
		return false;
	for (size_t i = 0; i < COUNT(blanks); i++)
		for (char *at = ret_lower; (at = strstr(at, blanks[i])) != NULL;)
			memset(at, ' ', strlen(blanks[i]));
	return true;
}

bool catalog_open_words_are(const char *text, size_t len)
{
	enum { PLAIN, DENYING, DENIED } clause = PLAIN;
	char lower[TEXT_BYTES], word[TEXT_BYTES];
	bool is_said = false;

	if (!write_plain(text, len, lower))
		return false;
	for (const char *at = lower; *at != '\0'; at += len) {
		for (len = 0; is_letter(at[len]);)
			len++;
		if (len == 0) {
			bool ends = strchr(" -'/_", at[len++]) == NULL;

			if (ends && clause == DENYING)
				return false;
			clause = ends ? PLAIN : clause;
			continue;
		}
		(void)snprintf(word, sizeof word, "%.*s", (int)len, at); /* it fits */
		if (catalog_among_words(word, denials)) {
			if (clause == DENYING)
				return false; /* "no access without login" */
			clause = DENYING;
		} else if (catalog_among_words(word, open)) {
			if (clause == DENYING)
				return false;
			is_said = true;
		} else if (!catalog_among_words(word, fillers) &&
			   (clause != DENIED ||
			    strcmp(word, "apply") != 0)) { /* not "apply online" */
			if (clause == PLAIN || !is_limit(word))
				return false;
			clause = DENIED;
			is_said = true;
		}
	}
	return is_said && clause != DENYING;
}
