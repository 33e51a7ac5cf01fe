/* A text is cut where its signs are, and each part is looked at by itself, as
 * catalog_reader_names_normalise() leaves it: "Wells. Please do not publish!" has a part that ends
 * in "donotpublish", and "Firms whose names we do not publish here" has none.
 */
#include "catalog/reader/table/marked.h"

#include <pthread.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/among.h"
#include "catalog/reader/table/header/names.h"

#define TEXT_BYTES_MAX 200 /* longer is a text about something else */

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* With these a part ends: "Please do not publish". */
static const char sentences[] =
	" donotpublish dontpublish donotrelease dontrelease donotshare dontshare notforpublication "
	"notforrelease notforpublicrelease notforsharing nottobepublished nottobereleased "
	"nottobeshared mustnotbepublished cannotbepublished shouldnotbepublished maynotbepublished "
	"notpublishable internaluseonly internalonly forofficialuseonly officialuseonly "
	"notforthepublic keepinternal nepaspublier nepasdiffuser nepascommuniquer nepaspartager "
	"nepasrendrepublic nonpubliable nondiffusable usageinterneuniquement usageinterneseulement "
	"diffusioninterdite nopublicar nodifundir nodivulgar nocompartir nopublicable "
	"usointernosolamente usointernoexclusivo naopublicar naodivulgar naocompartilhar "
	"naopartilhar naopublicavel nonpubblicare nondivulgare nondiffondere nonpubblicabile "
	"soloperusointerno nichtveroffentlichen nichtpublizieren nichtzurveroffentlichung "
	"nichtzurveroffentlichungbestimmt nichtfurdieoffentlichkeit nichtweitergeben "
	"nurfurdeninternengebrauch furdeninternengebrauch nurfurinternengebrauch "
	"nurzuminternengebrauch nurintern непубликовать недляпубликации непубликуется "
	"непубликуются публикациязапрещена дляслужебногопользования длявнутреннегопользования "
	"لاتنشر لاينشر غيرللنشر ليسللنشر ليستللنشر غيرقابلللنشر للاستخدامالداخلي "
	"للاستخدامالداخليفقط ممنوعالنشر 不公开 不予公开 不得公开 请勿公开 请勿发布 不得发布 不发布 "
	"仅供内部使用 不公開 不予公開 不得公開 請勿公開 "
	"請勿發布 不得發布 僅供內部使用 公開しない 公開しないこと 公開不可 公開禁止 社外秘 部外秘 "
	"janganpublikasikan jangandipublikasikan "
	"jangandisebarkan tidakdipublikasikan tidakuntukpublikasi tidakuntukdipublikasikan "
	"hanyauntukinternal untukkeperluaninternal usichapishe usichapishwe sikwauchapishaji "
	"kwamatumiziyandanitu kwamatumiziyandani nietpubliceren nietvoorpublicatie "
	"alleenvoorinterngebruik voorinterngebruik niepublikowac niedopublikacji "
	"douzytkuwewnetrznego nezverejnovat nepublikovat publicerasej endastforinterntbruk "
	"skalikkepubliseres maikkeoffentliggores eijulkaista nemnyilvanos nuseapublica "
	"nichtzuveroffentlichen keineveroffentlichung noncommunicable nesepublica nosepublica "
	"naoserapublicado danonpubblicare nonverrapubblicato nietopenbaarmaken "
	"niepodlegapublikacji "
	"niepodlegaudostepnieniu nebudezverejneno nezverejnuje yayımlanmayacak yayınlanmayacak "
	"неподлежитпубликации неподлежитопубликованию неподлежитраскрытию неподлягаєоприлюдненню "
	"непідлягаєоприлюдненню непідлягаєпублікації "
	"непублікувати недляпублікації yayınlamayın yayınlanmasın ναμηδημοσιευθει לאלפרסום "
	"منتشرنشود 공개금지 공개불가 대외비 khongcongbo ";

/* These are all of it: "Water for internal use" is a title. */
static const char wholes[] =
	" internaluse forinternaluse foruseinternally usageinterne ausageinterne "
	"reserveausageinterne usointerno parausointerno apenasparausointerno perusointerno "
	"internergebrauch internenutzung внутреннееиспользование 内部使用 內部使用 "
	"penggunaaninternal ";

/* What may follow the first: "Do not publish yet". */
static const char *const ends[] = {"yet",  "now",    "online",  "please", "externally", "here",
				   "noch", "encore", "todavia", "ainda",  "ancora"};

/* These count where nothing else is said. */
static const struct {
	const char *words;
	enum catalog_reader_hidden why;
	bool is_of_headings; /* of rows and sheets alone: "Prices (internal)" are a title */
} words[] = {
	{" draft brouillon borrador rascunho bozza entwurf черновик مسودة 草稿 草案 下書き draf "
	 "rasimu "
	 "utkast kladde luonnos ciorna чернетка taslak טיוטה 초안 workinprogress wip drafts "
	 "brouillons borradores rascunhos entwurfe черновики ",
	 CATALOG_READER_DRAFT, false},
	{" confidential strictlyconfidential secret topsecret confidentiel strictementconfidentiel "
	 "confidencial riservato confidenziale vertraulich strengvertraulich strenggeheim geheim "
	 "конфиденциально секретно سري سريللغاية 保密 机密 機密 秘密 絶密 绝密 rahasia "
	 "vertrouwelijk poufne "
	 "duverne konfidentiell fortroligt fortrolig luottamuksellinen bizalmas конфіденційно "
	 "εμπιστευτικο gizli סודי محرمانه ",
	 CATALOG_READER_PRIVATE, false},
	{" internal internaldata internaldatasets internallist private privatedata privatedatasets "
	 "notpublic nonpublic nonpublicdata notpublished nonopendata confidentialdata "
	 "confidentialdatasets secretdata datanottobepublished interne internes donneesinternes "
	 "donneesconfidentielles nonpublic nonpublie interno internos datosinternos "
	 "datosconfidenciales datosprivados privado nopublico nopublicos dadosinternos "
	 "dadosconfidenciais dadossigilosos naopublico naopublicos datiinterni datiriservati "
	 "nonpubblico nonpubblici intern internedaten vertraulichedaten nichtoffentlich внутренний "
	 "внутренние закрытые закрытыеданные непубличные داخلي داخلية بياناتداخلية 内部 內部 "
	 "内部数据 內部資料 "
	 "非公开 非公開 非公開データ datainternal nietopenbaar wewnetrzne neverejne internadata "
	 "비공개 ",
	 CATALOG_READER_PRIVATE, true},
	{" deleted deleteddatasets withdrawn removed supprimes supprimees retires eliminados "
	 "retirados excluidos eliminati geloscht geloschte удалено удаленные محذوف محذوفة 已删除 "
	 "已刪除 "
	 "削除 削除済み dihapus zilizofutwa verwijderd usuniete smazane borttagna slettet "
	 "poistetut 삭제 ",
	 CATALOG_READER_DELETED, true},
};

/* The last two bytes of each sentence, a bit for each pair: they tell of nearly every part that it
 * ends in none. */
static uint64_t endings[UINT16_MAX / 64 + 1];

static size_t pair_before(const char *end)
{
	return (size_t)(uint8_t)end[-2] << 8 | (uint8_t)end[-1];
}

static void note_endings(void)
{
	for (const char *end = strchr(sentences + 1, ' '); end != NULL; end = strchr(end + 1, ' '))
		endings[pair_before(end) / 64] |= UINT64_C(1) << pair_before(end) % 64;
}

static bool may_be_sentence(const char *part, size_t len)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	(void)pthread_once(&once, note_endings); /* 0 with what is right */
	return len >= 2 &&
	       (endings[pair_before(part + len) / 64] >> pair_before(part + len) % 64 & 1) != 0;
}

/* Whether a part, or all of it but a last word, ends in one of the sentences. */
static bool is_sentence(const char *part)
{
	size_t len = strlen(part);

	for (size_t i = 0; i < COUNT(ends); i++) {
		size_t end = strlen(ends[i]);

		if (len > end && strncmp(part + len - end, ends[i], end) == 0) {
			len -= end;
			break;
		}
	}
	for (const char *word = may_be_sentence(part, len) ? sentences + 1 : ""; *word != '\0';) {
		size_t word_len = strcspn(word, " ");

		if (len >= word_len && strncmp(part + len - word_len, word, word_len) == 0)
			return true;
		word += word_len + 1;
	}
	return catalog_among_words(part, wholes);
}

/* Why a word keeps something in the house that stands apart from others; CATALOG_READER_SHOWN if it
 * does not. */
static enum catalog_reader_hidden why_of_word(const char *word, bool is_heading)
{
	for (size_t i = 0; i < COUNT(words); i++)
		if ((is_heading || !words[i].is_of_headings) &&
		    catalog_among_words(word, words[i].words))
			return words[i].why;
	return CATALOG_READER_SHOWN;
}

/* --- parts of a text ------------------------------------------------------------------------- */

/* How long the sign is that stands at text and ends a part; 0 if none does. */
static size_t sign_at(const char *text)
{
	static const char *const signs[] = {" - ", "–",  "—", "（", "）", "【", "】", "。",
					    "，",  "、", "؛", "،",  "：", "！", "«",  "»"};

	if (strchr(".,;:!?()[]{}|/\n\r\t\"*<>", *text) != NULL)
		return 1;
	for (size_t i = 0; i < COUNT(signs); i++)
		if (strncmp(text, signs[i], strlen(signs[i])) == 0)
			return strlen(signs[i]);
	return 0;
}

static bool is_among_signs(const char *sign, const char *const *signs, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strncmp(sign, signs[i], strlen(signs[i])) == 0)
			return true;
	return false;
}

/* Whether a part that ends at end stands between brackets; before is the sign in front of it. */
static bool is_in_brackets(const char *before, const char *end)
{
	static const char *const opening[] = {"(", "[", "{", "（", "【"};
	static const char *const closing[] = {")", "]", "}", "）", "】"};

	return before != NULL && is_among_signs(before, opening, COUNT(opening)) &&
	       is_among_signs(end, closing, COUNT(closing));
}

bool catalog_reader_marked_is(const char *text, enum catalog_reader_marked_place place,
			      enum catalog_reader_hidden *ret_hidden)
{
	bool is_heading = place == CATALOG_READER_MARKED_HEADING;
	const char *before = NULL;

	if (strnlen(text, TEXT_BYTES_MAX + 1) > TEXT_BYTES_MAX)
		return false;
	for (const char *begin = text; *begin != '\0';) {
		char part[CATALOG_READER_NAMES_BYTES_MAX + 1];
		enum catalog_reader_hidden why = CATALOG_READER_SHOWN;
		const char *end = begin;
		size_t sign = 0;

		while (*end != '\0' && (sign = sign_at(end)) == 0)
			end++;
		catalog_reader_names_normalise(begin, (size_t)(end - begin), part);
		if (is_sentence(part))
			why = CATALOG_READER_PRIVATE;
		else if (is_heading ||
			 (place != CATALOG_READER_MARKED_TEXT && begin == text && *end == '\0') ||
			 (place == CATALOG_READER_MARKED_TITLE && is_in_brackets(before, end)))
			why = why_of_word(part, is_heading);
		/* "Budget 2024 (draft)" is a title, "[DRAFT] Budget 2024" a remark on one. */
		if (why == CATALOG_READER_DRAFT && before != NULL && before != text && !is_heading)
			why = CATALOG_READER_SHOWN;
		if (why != CATALOG_READER_SHOWN) {
			*ret_hidden = why;
			return true;
		}
		before = end;
		begin = end + sign;
	}
	return false;
}
