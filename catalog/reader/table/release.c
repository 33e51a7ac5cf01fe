/* An inventory is made for the house first, so it also lists what stays there.  What was signed
 * cannot be called back: a plain "no" counts, whatever else the column's name may mean.  Names and
 * answers stand as catalog_reader_names_normalise() leaves them.
 */
#include "catalog/reader/table/release.h"

#include <stddef.h>
#include <string.h>

#include "catalog/reader/table/header/names.h"
#include "catalog/reader/table/header/phrase.h"
#include "catalog/reader/table/words.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

struct words {
	int meaning;
	const char *words; /* between spaces */
};

static const struct words columns[] = {
	{CATALOG_READER_RELEASE_PUBLISH,
	 " publish published topublish tobepublished publishable forpublication publication "
	 "release approvedforpublication releasable publier apublier publie publiable diffuser "
	 "diffusable diffusion publicar publicado publicable publicacion publicavel publicacao "
	 "veroffentlichen veroffentlicht veroffentlichung zurveroffentlichung freigabe "
	 "freigegeben publizieren pubblicare dapubblicare pubblicato pubblicabile "
	 "pubblicazione публиковать опубликовать опубликовано опубликован публикация "
	 "share shared shareable partager partageable compartir compartilhar condividere "
	 "publishonportal publishtoportal publishonwebsite publishonline publicrelease "
	 "readytopublish readyforpublication canbepublished maybepublished oktopublish "
	 "includeincatalog includeincatalogue дляпубликации نشر النشر للنشر منشور 是否发布 "
	 "是否發布 公開可否 公開可 公開の可否 "
	 "公開有無 dipublikasikan publikasi chapisha kuchapishwa "
	 "publiceren gepubliceerd publikowac opublikowac opublikowano dopublikacji "
	 "publikovat zverejnit zverejneno publicera publisere publicere julkaistaan "
	 "publikalhato depublicat опублікувати оприлюднити objaviti δημοσιευση "
	 "προσδημοσιευση yayınla yayınlansın yayınlanacak לפרסום 게시여부 "},
	{CATALOG_READER_RELEASE_PUBLIC,
	 " public ispublic publiclyavailable availabletopublic availabletothepublic "
	 "disponibleaupublic disponiblealpublico disponivelaopublico disponibilealpubblico "
	 "publiclyaccessible "
	 "offentlichverfugbar общедоступно متاحللعموم متاحللجمهور 对外公开 對外公開 "
	 "publique publico publica espublico epublico "
	 "offentlich pubblico публичный عام 是否公开 是否公開 公开 公開 可公开 可公開 publik "
	 "kwaumma visible isvisible live cleared approved visibleenligne sichtbar visivel visibile "
	 "видимый видимость 可见 可見 表示 "
	 "openbaar publiczny publiczne jawny jawne verejny verejne offentlig julkinen "
	 "nyilvanos публічний javno javan δημοσιο halkaacık 공개 공개여부 "},
	{CATALOG_READER_RELEASE_SECRET,
	 " private confidential internal internalonly internaluseonly internaluse secret "
	 "notforpublication donotpublish prive confidentiel interne usageinterne nepaspublier "
	 "privado confidencial interno usointerno secreto reservado nopublicar sigiloso "
	 "naopublicar privat vertraulich intern nurintern geheim nichtveroffentlichen privato "
	 "riservato confidenziale segreto nonpubblicare конфиденциально секретно внутренний "
	 "закрытый дляслужебногопользования سري خاص داخلي 保密 机密 機密 内部 內部 涉密 "
	 "是否涉密 是否保密 非公開 社外秘 部外秘 rahasia pribadi siri binafsi "
	 "confidentialdata containsconfidentialdata donneesconfidentielles datosconfidenciales "
	 "informacionconfidencial informacionreservada conteudosigiloso dadossigilosos "
	 "informacaosigilosa vertraulichedaten datiriservati hidden hide restricted masque cache "
	 "oculto versteckt ausgeblendet nascosto скрытый скрыто مخفي 隐藏 隱藏 非表示 "
	 "tersembunyi "
	 "vertrouwelijk prive alleenintern poufny poufne tajny tajne niejawne wewnetrzny "
	 "wewnetrzne niepublikowac duverne tajne neverejne interni nezverejnovat "
	 "konfidentiell hemlig fortrolig hemmelig luottamuksellinen salainen sisainen "
	 "bizalmas titkos belso конфіденційно таємно внутрішній povjerljivo tajno "
	 "εμπιστευτικο απορρητο gizli סודי חסוי محرمانه 비공개 비밀 대외비 noibo "},
	{CATALOG_READER_RELEASE_STATE,
	 " status state validationstatus approvalstatus moderationstate moderationstatus "
	 "reviewstatus publicationstatus publishingstatus statut etat estado "
	 "situacion "
	 "situacao stato статус состояние الحالة 状态 狀態 状態 ステータス hali "
	 "visibility releasestatus workflowstatus visibilite visibilidad sichtbarkeit "
	 "visibilidade visibilita "
	 "stan stav tila allapot statusz stare стан κατασταση durum סטטוס מצב 상태 trangthai "},
	{CATALOG_READER_RELEASE_LEVEL,
	 " classification securityclassification informationclassification dataclassification "
	 "sharelevel sharinglevel sensitivity audience confidentiality confidentialite "
	 "confidencialidad "
	 "vertraulichkeit schutzbedarf schutzklasse confidencialidade riservatezza "
	 "конфиденциальность 密级 密級 "},
	{CATALOG_READER_RELEASE_OPEN,
	 " open ouvert ouverte ouverts aberta abertos abierta aperta ouverture apertura abertura "
	 "isopen opendata isopendata openaccess "
	 "isopenaccess openlyavailable "
	 "isitopen availableforpublic isitavailableforpublic publiclyavailable ispubliclyavailable "
	 "isitpubliclyavailable availabletothepublic datopublico dadopublico "
	 "donneesouvertes donneeouverte accesouvert accesslibre acceslibre libreacces "
	 "accesoabierto datosabiertos accesolibre abierto acessoaberto dadosabertos aberto "
	 "acessolivre freizuganglich offenzuganglich offenedaten offen freierzugang "
	 "offenerzugang accessoaperto accessolibero datiaperti открытыйдоступ открытыеданные "
	 "всвободномдоступе وصولمفتوح وصولحر بياناتمفتوحة 是否开放 开放 开放获取 開放 是否開放 "
	 "開放資料 オープンデータ aksesterbuka dataterbuka terbuka datahuria ufikiajihuria "
	 "opentoegang otwartydostep otwartedane otevrenadata oppnadata avoindata "
	 "відкритідані acıkveri acıkerisim "},
	{CATALOG_READER_RELEASE_EMBARGO,
	 " embargo embargoed embargountil embargoeduntil embargodate embargoenddate "
	 "underembargo underembargountil sousembargo embargojusquau embargohasta bajoembargo "
	 "embargoate sobembargo sperrfrist sperrfristbis embargobis embargofinoal эмбарго "
	 "эмбаргодо حظر حظرالنشر 禁运 禁運 エンバーゴ "},
};

/* How governments and companies mark what is not for everybody. */
static const char levels[] =
	" restricted highlyrestricted highlyconfidential verysensitive officialsensitive "
	"officialsensitivepersonal protected "
	"protecteda protectedb protectedc protege protegea protegeb protegec sensitive "
	"highlysensitive classified diffusionrestreinte secretdefense reservada reservado "
	"clasificada clasificado publicareservada publicaclasificada informacionpublicareservada "
	"informacionpublicaclasificada reservadatotal restringido restringida reservado "
	"ultrassecreto riservatissimo nurfurdendienstgebrauch vsnfd verschlusssache vsvertraulich "
	"совершенносекретно дсп ограниченногопользования مقيد مقيدة سريللغاية محظور 秘密 绝密 絕密 "
	"極機密 "
	"極秘 秘 ลบ ลบมาก ลบทสด sangatrahasia sirikubwa ";

enum answer { YES, NO };

static const struct words answers[] = {
	{YES,
	 " yes on y true 1 x oui o vrai si s sim verdadeiro verdadero ja j wahr vero да истина "
	 "نعم صحيح 是 对 有 はい 可 ya benar ndiyo "
	 "tak ano kylla igen так ναι evet כן بله 예 네 "},
	{NO,
	 " no off n false 0 non faux nao falso nein falsch нет ложь لا خطا 否 不 不是 无 無 いいえ "
	 "不可 tidak salah hapana never "
	 "nee nie ne nej nei ei nem nu ні οχι hayır לא خیر 아니오 아니요 "},
};

/* What is answered where it is asked whether a row is to be seen. */
static const struct words releases[] = {
	{YES, " published public cleared approved publie publico publicado offentlich "
	      "veroffentlicht pubblicato опубликовано 公开 公開 "
	      "gepubliceerd openbaar opublikowane jawne zverejneno publicerad publisert "
	      "publiceret julkaistu опубліковано yayınlandı 공개 "},
	{NO, " interne interno intern notpublished notyet unpublished notpublic nonpublic private "
	     "internal internalonly "
	     "notcleared notapproved rejected nonpublie pasencore nopublicado todaviano "
	     "naopublicado aindanao nichtveroffentlicht nochnicht nonpubblicato nonancora "
	     "неопубликовано ещенет 未公开 未公開 "
	     "nietgepubliceerd nogniet nieopublikowane niejawne nezverejneno неопубліковано "
	     "yayınlanmadı 비공개 미공개 "},
};

/* Likewise, where nobody has decided. */
static const char undecided[] =
	" tobepublished notready tobedecided tobedetermined tbd tbc undecided pending later soon "
	"planned inprogress "
	"underdiscussion maybe unclear unknown aetudier aletude encoursdetude encours adecider "
	"prevu aconfirmer porevaluar pordefinir enestudio enproceso encurso pendiente porconfirmar "
	"emestudo emandamento emanalise pendente adefinir previsto dadefinire invalutazione "
	"daaprire davalutare dapubblicare inprufung inklarung offen nochoffen inbearbeitung "
	"zuklaren unklar geplant нерешено вработе планируется уточняется قيدالدراسة قيدالمراجعة "
	"لميحددبعد 待定 未定 检讨中 待审核 待审批 検討中 調整中 審核中 미정 검토중 belumditentukan "
	"dalamproses inakaguliwa ";

static const struct words states[] = {
	{CATALOG_READER_DRAFT,
	 " draft indraft drafting inpreparation unpublished pending brouillon enpreparation "
	 "nonpublie borrador enpreparacion nopublicado enelaboracion rascunho empreparacao "
	 "naopublicado emelaboracao entwurf inarbeit invorbereitung unveroffentlicht "
	 "nichtveroffentlicht bozza inpreparazione nonpubblicato черновик вподготовке "
	 "неопубликовано مسودة قيدالاعداد غيرمنشور 草稿 草案 未发布 未發布 未公开 未公開 "
	 "下書き 準備中 draf belumdipublikasikan rasimu "
	 "concept inbewerking szkic wersjarobocza roboczy wprzygotowaniu koncept navrh "
	 "rozpracovano utkast kladde luonnos tervezet ciorna чернетка nacrt προσχεδιο "
	 "taslak טיוטה 초안 작성중 미공개 banthao "
	 "workinprogress wip tobereviewed underreview inreview awaitingreview awaitingapproval "
	 "candidate proposed validationstatusnotapproved validationstatusonhold pendingreview "
	 "pendingapproval tobeapproved notapproved notyetapproved rejected onhold "
	 "avalider envalidation enattentedevalidation enrevision porrevisar pendientederevision "
	 "emrevisao zuprufen inprufung inrevisione daapprovare насогласовании напроверке "},
	{CATALOG_READER_PRIVATE,
	 " private confidential internal internaluse internaluseonly secret topsecret prive "
	 "confidentiel privado confidencial "
	 "interno privat vertraulich intern geheim privato riservato конфиденциально سري 保密 "
	 "内部 內部 非公開 rahasia siri "
	 "vertrouwelijk geheim poufny poufne tajne wewnetrzne duverne interni neverejne "
	 "konfidentiell hemlig fortrolig luottamuksellinen bizalmas конфіденційно "
	 "povjerljivo εμπιστευτικο gizli סודי محرمانه 비공개 대외비 "},
	{CATALOG_READER_DELETED,
	 " deleted withdrawn supprime retire eliminado retirado excluido geloscht "
	 "zuruckgezogen eliminato ritirato удалено محذوف 已删除 已刪除 削除 dihapus imefutwa "
	 "verwijderd usuniete smazano borttagen slettet poistettu torolt видалено obrisano "
	 "διαγραμμενο silindi נמחק 삭제 삭제됨 "},
};

/* The meaning of the row that has the first len bytes of text; -1 if none has. */
static int find(const struct words *rows, size_t count, const char *text, size_t len)
{
	for (size_t i = 0; i < count; i++)
		if (catalog_reader_names_is_among(text, len, rows[i].words))
			return rows[i].meaning;
	return -1;
}

/* Whether a name asks if something may be published, in whatever words: "Approved for release",
 * "Clearance to publish". */
static bool is_approval(const char *name)
{
	static const char *const approvals[] = {
		"approv",  "approuv", "aprob",  "aprov",  "approvat", "clear", "authori",
		"autoris", "autoriz", "permi",  "suitab", "eligib",   "allow", "ready",
		"genehm",  "geeign",  "ok for", "ok to",  "разреш",   "одобр"};
	static const char *const publishing[] = {"publi",  "releas", "shar",    "diffus", "partag",
						 "compar", "veröff", "freigab", "публик", "portal"};
	bool is_approved = false, is_released = false;

	for (size_t i = 0; i < COUNT(approvals); i++)
		is_approved = is_approved || strcasestr(name, approvals[i]) != NULL;
	for (size_t i = 0; i < COUNT(publishing); i++)
		is_released = is_released || strcasestr(name, publishing[i]) != NULL;
	return is_approved && is_released;
}

enum catalog_reader_release catalog_reader_release_column(const char *name)
{
	/* "Publish (yes/no)", "Confidential? [y/n]" */
	size_t len = strcspn(name, "([{?/:");
	int found = find(columns, COUNT(columns), name, len > 0 ? len : strlen(name));

	/* "Is the dataset public?" */
	for (size_t i = 0; found < 0 && i < COUNT(columns); i++)
		if (columns[i].meaning != CATALOG_READER_RELEASE_STATE &&
		    catalog_reader_phrase_asks(name, columns[i].words))
			found = columns[i].meaning;
	if (found < 0 && is_approval(name))
		found = CATALOG_READER_RELEASE_PUBLISH;
	return found < 0 ? CATALOG_READER_RELEASE_NONE : (enum catalog_reader_release)found;
}

enum catalog_reader_release catalog_reader_release_guess(const char *name)
{
	/* As in catalog/reader/table/words.c. */
	static const struct {
		enum catalog_reader_release meaning;
		const char *words;
	} rules[] = {
		{CATALOG_READER_RELEASE_PUBLISH, " status of publication , publication status , "
						 "publishing status , status of release , "
						 "statut de publication , estado de publicacion , "
						 "estado de la publicacion , situacao da "
						 "publicacao , stato di pubblicazione , stato "
						 "della pubblicazione , publikationsstatus , "
						 "veroffentlichungsstatus , статус публикации , "
						 "حالة النشر ,发布状态,發布狀態,公開状況"},
		{CATALOG_READER_RELEASE_LEVEL, " marking , markings , classification , classified "
					       ", classificacao , clasificacion , "
					       "classificazione , klassifizierung , einstufung , "
					       "sensitivity , schutz, vertraulichkeit, "
					       "nivel de reserva , гриф , уровень доступа , "
					       "التصنيف ,密级,密級,ชนความลบ,보안등급"},
		{CATALOG_READER_RELEASE_SECRET,
		 " confidential , confidentiel, confidencia, confidenzial, sigilos, sigilo , "
		 "vertraulich, geheim, riservat, secret , secreto , reservad, datos privados , "
		 "dados privados , private data , dati privati , donnees privees , конфиденц, "
		 "секретн, سرية , سري ,涉密,保密,機密,비공개"},
		/* Of those who filled a form in. */
		{CATALOG_READER_RELEASE_PUBLISH,
		 " may we list, may we share, can we list, can we share, may it be listed, agree "
		 "to list, "
		 "agree to share, consent to shar, consent to list, list it in , listed in the "
		 "catal, "
		 "durfen wir , pouvons nous , podemos listar, podemos incluir, podemos compartir, "
		 "podemos compartilhar, possiamo , mogen we , можем ли мы "},
		{CATALOG_READER_RELEASE_PUBLISH, " статус оприлюднення , підлягає оприлюдненню "},
		{CATALOG_READER_RELEASE_PUBLISH,
		 " publish, publicly , publier , publie , publiable , diffus, au public , "
		 "veroffent, freigabe , freigegeben , released , releas, publicar, publicad, "
		 "publicable, publicavel, al publico , ao publico , divulg, pubblicar, pubblicat, "
		 "pubblicabil, al pubblico , публикац, публиков, опублик, للنشر , النشر "
		 ",发布,發布,公开,公開,공개,dipublikasikan , เผยแพร"},
	};
	static const char others[] =
		" journal , paper , papers , article , articles , book , press , elsewhere , "
		"previous, publisher, by , date, when , where , who , url , link , doi , number, "
		"count, metadata, notes , revue , zeitschrift , datum , fecha , data de , data di "
		", method, school , statistical , reason , raison , motif , motivo , razon , grund "
		", причин ";

	for (size_t i = 0; i < COUNT(rules); i++)
		if (catalog_reader_words_has(name, rules[i].words) &&
		    !catalog_reader_words_has(name, others))
			return rules[i].meaning;
	return CATALOG_READER_RELEASE_NONE;
}

/* Whether a cell is one of signs, in colour or not. */
static bool is_sign(const char *cell, const char *const *signs, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		size_t len = strlen(signs[i]);

		if (strncmp(cell, signs[i], len) == 0 &&
		    (cell[len] == '\0' || strcmp(cell + len, "\xef\xb8\x8f") == 0)) /* U+FE0F */
			return true;
	}
	return false;
}

bool catalog_reader_release_is_mark(const char *cell)
{
	/* Word checks a box with a cross. */
	static const char *const marks[] = {"x", "X", "✓", "✔", "☑", "☒", "✅", "√", "●", "○", "〇"};

	return is_sign(cell, marks, COUNT(marks));
}

/* Whether a cell is the sign for no, which stands beside marks. */
static bool is_cross(const char *cell)
{
	static const char *const crosses[] = {"☐", "□", "✗", "✘", "✕", "✖", "×", "❌"};

	return is_sign(cell, crosses, COUNT(crosses));
}

bool catalog_reader_release_answers(enum catalog_reader_release column, const char *cell,
				    enum catalog_reader_hidden *ret_hidden)
{
	bool is_secret = column == CATALOG_READER_RELEASE_SECRET;
	const char *slash = strstr(cell, " / ");
	size_t len;
	int found;

	if (column == CATALOG_READER_RELEASE_NONE || column == CATALOG_READER_RELEASE_EMBARGO)
		return false;
	if (column == CATALOG_READER_RELEASE_STATE || column == CATALOG_READER_RELEASE_LEVEL) {
		found = find(states, COUNT(states), cell, strlen(cell));
		/* "Confidential (personal data)" */
		if (found < 0 && strcspn(cell, "(,;:") > 0)
			found = find(states, COUNT(states), cell, strcspn(cell, "(,;:"));
		/* With whom ArcGIS shares an item. */
		if (column == CATALOG_READER_RELEASE_LEVEL &&
		    (catalog_reader_names_is_among(cell, strlen(cell),
						   " owner organization org group groups ") ||
		     catalog_reader_names_is_among(cell, strcspn(cell, "(,;:"), levels)))
			found = CATALOG_READER_PRIVATE;
		if (column == CATALOG_READER_RELEASE_LEVEL && found != CATALOG_READER_PRIVATE)
			return false;
		if (found >= 0)
			*ret_hidden = (enum catalog_reader_hidden)found;
		return found >= 0;
	}
	/* "No, personal data", "Yes / Oui" */
	len = strcspn(cell, ",;.(-");
	if (slash != NULL && (size_t)(slash - cell) < len)
		len = (size_t)(slash - cell);
	found = is_cross(cell)                         ? NO
		: catalog_reader_release_is_mark(cell) ? YES
						       : find(answers, COUNT(answers), cell, len);
	if (found < 0 && !is_secret)
		found = find(releases, COUNT(releases), cell, strcspn(cell, ",;.("));
	if (found >= 0)
		*ret_hidden =
			(found == YES) == is_secret ? CATALOG_READER_PRIVATE : CATALOG_READER_SHOWN;
	if (found < 0 && column == CATALOG_READER_RELEASE_PUBLISH) {
		found = catalog_reader_names_is_among(cell, strlen(cell), undecided)
				? (int)CATALOG_READER_DRAFT
				: find(states, COUNT(states), cell, strlen(cell));
		if (found >= 0)
			*ret_hidden = (enum catalog_reader_hidden)found;
	}
	return found >= 0;
}

bool catalog_reader_release_is_unrestricted(const char *name, const char *cell)
{
	/* Whole names: "Access without restrictions" asks the opposite. */
	static const char names[] =
		" accessrestriction accessrestrictions accessconstraint accessconstraints "
		"accessconditions restrictedaccess accessrestricted confidentiality "
		"restrictiondacces "
		"restrictionsdacces conditionsdacces restriccionesdeacceso condicionesdeacceso "
		"restricoesdeacesso condicoesdeacesso restrizionidiaccesso condizionidiaccesso "
		"zugangsbeschrankung zugangsbeschrankungen zugangsbedingungen ограничениядоступа "
		"конфиденциальность ";
	/* Fewer than the answers: "never" and "不可" deny access itself. */
	static const char nones[] = " no none false non aucun aucune nao nenhum nenhuma ninguna "
				    "ninguno nessuna nein keine "
				    "nee geen nie brak ne nej nei ei nem nu нет ні οχι hayır לא لا "
				    "خیر 否 无 無 いいえ なし "
				    "tidak hapana 아니오 아니요 ";

	return catalog_reader_names_is_among(name, strcspn(name, "([?"), names) &&
	       catalog_reader_names_is_among(cell, strlen(cell), nones);
}
