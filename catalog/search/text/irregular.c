#include "catalog/search/text/irregular.h"

#include <stdbool.h>
#include <string.h>

#define WORD_BYTES_MAX 40
#define ENDING_LEAST   5 /* letters of a word whose ending is looked at */

/* Each after a space: the word without accents, ">", what it is a form of, or "=" and its stem.
 * endings are of longer words, whatever stands before them. */
static const struct {
	const char *language, *words, *endings;
} tables[] = {
	{"en",
	 " women>woman men>man children>child people>person feet>foot teeth>tooth geese>goose "
	 "mice>mouse oxen>ox lives>life wives>wife knives>knife leaves>leaf wolves>wolf "
	 "calves>calf "
	 "halves>half shelves>shelf loaves>loaf thieves>thief hooves>hoof criteria>criterion "
	 "phenomena>phenomenon bacteria>bacterium strata>stratum datum>data curricula>curriculum "
	 "fungi>fungus algae>alga larvae>larva vertebrae>vertebra nuclei>nucleus radii>radius "
	 "stimuli>stimulus foci>focus alumni>alumnus analyses>analysis crises>crisis "
	 "hypotheses>hypothesis diagnoses>diagnosis theses>thesis indices>index matrices>matrix "
	 "vertices>vertex appendices>appendix taxa>taxon fishermen>fisherman built>build "
	 "bought>buy caught>catch grown>grow grew>grow sold>sell spent>spend paid>pay taught>teach "
	 "spoken>speak driven>drive fallen>fall frozen>freeze "
	 "labour>labor labours>labor colour>color colours>color harbour>harbor "
	 "harbours>harbor neighbour>neighbor neighbours>neighbor neighbourhood>neighborhood "
	 "neighbourhoods>neighborhood behaviour>behavior behaviours>behavior centre>center "
	 "centres>center metre>meter metres>meter kilometre>kilometer kilometres>kilometer "
	 "theatre>theater theatres>theater fibre>fiber fibres>fiber litre>liter litres>liter "
	 "programme>program programmes>program catalogue>catalog catalogues>catalog "
	 "defence>defense defences>defense licence>license licences>license tyre>tire "
	 "tyres>tire aluminium>aluminum sulphur>sulfur grey>gray plough>plow ploughs>plow "
	 "cheque>check cheques>check mould>mold moulds>mold paediatric>pediatric "
	 "anaemia>anemia foetal>fetal ageing>aging travelling>traveling "
	 "buses>bus gases>gas lens>lenses economy>economic economies>economic "
	 /* what a stemmer takes for another word: customers for customs, parking for parks */
	 "important>=important importantly>=important importance>=important "
	 "customer>=customer customers>=customer hospitality>=hospitality "
	 "universe>=universe universes>=universe universal>=universal "
	 "universally>=universal organization>=organization organizations>=organization "
	 "organisation>=organization organisations>=organization "
	 "organizational>=organization organisational>=organization organic>=organic "
	 "transition>=transition transitions>=transition transitional>=transition "
	 "animation>=animation animations>=animation animated>=animation "
	 "authority>=authority authorities>=authority authorization>=authorization "
	 "authorizations>=authorization authorisation>=authorization "
	 "authorized>=authorization authorised>=authorization internal>=internal "
	 "internally>=internal international>=international "
	 "internationally>=international mineral>=mineral minerals>=mineral "
	 "several>=several positive>=positive positives>=positive "
	 "experiment>=experiment experiments>=experiment experimental>=experiment "
	 "engine>=engine engines>=engine emergency>=emergency emergencies>=emergency "
	 "conservative>=conservative securities>=securities interesting>=interesting "
	 "interested>=interesting parking>=parking training>=training "
	 "trainings>=training trained>=training landing>=landing landings>=landing ",
	 " isation>ization isations>ization "},
	{"de",
	 " museen>museum zentren>zentrum kriterien>kriterium gymnasien>gymnasium "
	 "ministerien>ministerium praktika>praktikum themen>thema firmen>firma konten>konto "
	 "risiken>risiko villen>villa viren>virus indizes>index matrizen>matrix bauten>bau "
	 "stadien>stadion kitas>kita parks>park taxen>taxi medien>medium "
	 /* whose own s is none that a stemmer takes off */
	 "kurs>kurse zins>zinse puls>pulse hals>halse gans>ganse fuchs>fuchse "
	 "lachs>lachse dachs>dachse luchs>luchse keks>kekse fels>felse "
	 "sicherheit>=sicherheit sicherheiten>=sicherheit naturlich>=naturlich "
	 "naturliche>=naturlich naturlichen>=naturlich naturlicher>=naturlich "
	 "naturliches>=naturlich ",
	 " zentren>zentrum museen>museum firmen>firma bauten>bau "
	 "kurs>kurse zins>zinse puls>pulse "},
	{"fr",
	 " travaux>travail vitraux>vitrail baux>bail coraux>corail yeux>oeil jeux>jeu lieux>lieu "
	 "feux>feu milieux>milieu enjeux>enjeu cheveux>cheveu voeux>voeu "
	 "chomeur>chômage chomeurs>chômage "
	 "donnee>donnee donnees>donnee " /* without its accent it is none of donner */
	 "formation>=formation formations>=formation stationnement>=stationnement "
	 "stationnements>=stationnement direction>=direction directions>=direction "
	 "communication>=communication communications>=communication "
	 "publication>=publication publications>=publication publicite>=publicite "
	 "collectivite>=collectivite collectivites>=collectivite important>=important "
	 "importante>=important importants>=important importantes>=important "
	 "importance>=important ",
	 " "},
	{"es",
	 " luces>luz peces>pez voces>voz veces>vez cruces>cruz raices>raíz jueces>juez "
	 "lapices>lápiz "
	 "matrices>matriz aprendices>aprendiz actrices>actriz regimenes>régimen "
	 "desempleo>desempleado " /* as unemployment is of the unemployed */
	 "genero>=genero generos>=genero "
	 "comunicacion>=comunicacion comunicaciones>=comunicacion "
	 "publicacion>=publicacion publicaciones>=publicacion importante>=important "
	 "importantes>=important importancia>=important ",
	 " "},
	{"pt", " caes>cão paes>pão maos>mão ", " ais>al eis>el ois>ol oes>ão aes>ão ns>m "},
	{"it", " uomini>uomo ", " chi>co che>ca ghi>go ghe>ga "},
	{"nl",
	 " steden>stad schepen>schip kinderen>kind leden>lid musea>museum eieren>ei "
	 "centra>centrum ",
	 " zen>s ven>f "},
	{"sv",
	 " stader>stad lander>land hander>hand bonder>bonde bocker>bok rotter>rot natter>natt "
	 "soner>son museer>museum ",
	 " "},
	{"da", " born>barn maend>mand boger>bog haender>hånd museer>museum ", " "},
	{"no", " menn>mann boker>bok hender>hånd museer>museum ", " "},
};

/* The bit of the first three letters of a word, and its length. */
static uint32_t head_of(const char *word, size_t len)
{
	uint32_t letters = (uint8_t)word[0] | (uint32_t)(uint8_t)word[1] << 8 |
			   (uint32_t)(uint8_t)word[2] << 16 | (uint32_t)len << 24;

	return letters * UINT32_C(2654435761) >> 22;
}

/* Likewise of the two bytes before the end of a word. */
static uint32_t tail_of(const char *end)
{
	const char last[] = {end[-2], end[-1], 0};

	return head_of(last, 2);
}

static bool has_bit(const uint64_t *bits, uint32_t number)
{
	return (bits[number / 64] >> number % 64 & 1) != 0;
}

void catalog_index_irregular_open(const char *language,
				  struct catalog_index_irregular *ret_irregular)
{
	struct catalog_index_irregular irregular = {.words = " ", .endings = " "};

	for (size_t i = 0; i < sizeof tables / sizeof *tables; i++)
		if (strcmp(tables[i].language, language) == 0) {
			irregular.words = tables[i].words;
			irregular.endings = tables[i].endings;
		}
	for (const char *at = irregular.words + 1; *at != '\0'; at += strcspn(at, " ") + 1) {
		uint32_t head = head_of(at, strcspn(at, ">"));

		irregular.heads[head / 64] |= UINT64_C(1) << head % 64;
	}
	for (const char *at = irregular.endings + 1; *at != '\0'; at += strcspn(at, " ") + 1) {
		uint32_t tail = tail_of(at + strcspn(at, ">"));

		irregular.tails[tail / 64] |= UINT64_C(1) << tail % 64;
	}
	*ret_irregular = irregular;
}

/* What stands behind "word>" in a list; NULL if it is not there. */
static const char *find_word(const struct catalog_index_irregular *irregular, const char *word,
			     size_t len)
{
	char sought[WORD_BYTES_MAX + 2] = " ";
	const char *found;

	if (!has_bit(irregular->heads, head_of(word, len)))
		return NULL;
	memcpy(sought + 1, word, len);
	sought[len + 1] = '>';
	found = memmem(irregular->words, strlen(irregular->words), sought, len + 2);
	return found == NULL ? NULL : found + len + 2;
}

/* The same for the longest ending of a word that is in a list, and is not all of it. */
static const char *find_ending(const char *endings, const char *word, size_t len, size_t *ret_kept)
{
	const char *base = NULL;
	size_t longest = 1;

	for (const char *at = endings + 1; *at != '\0'; at += strcspn(at, " ") + 1) {
		size_t own = strcspn(at, ">");

		if (own <= longest || own >= len || memcmp(word + len - own, at, own) != 0)
			continue;
		longest = own;
		base = at + own + 1;
	}
	*ret_kept = len - longest;
	return base;
}

size_t catalog_index_irregular_find(const struct catalog_index_irregular *irregular,
				    struct catalog_span word, char *ret_base)
{
	const char *bytes = (const char *)word.bytes, *base;
	size_t kept = 0, len;

	if (word.len > WORD_BYTES_MAX || word.len < 3)
		return 0;
	base = find_word(irregular, bytes, word.len);
	if (base == NULL && word.len >= ENDING_LEAST &&
	    has_bit(irregular->tails, tail_of(bytes + word.len)))
		base = find_ending(irregular->endings, bytes, word.len, &kept);
	if (base == NULL)
		return 0;
	len = strcspn(base, " ");
	memcpy(ret_base, bytes, kept);
	memcpy(ret_base + kept, base, len);
	return kept + len;
}
