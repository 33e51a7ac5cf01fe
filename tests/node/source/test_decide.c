/* The gate and the holds, as a table of histories.  Each history starts with an empty
 * store, and each step states what the run reports and what is public afterwards. */
#include "tests/node/session.h"

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/property.h"
#include "catalog/vocabulary/delivery.h"
#include "node/source/closed_links.h"
#include "node/source/ids/pairing.h"
#include "node/source/store.h"

#define STEPS_MAX  8
#define TEXT_BYTES 4096

/* An item; its answers go before the listing. */
#define ITEM(id, answers, title, rest)                                                             \
	"{'id':'" id "'," answers "'listing':{'title':{'en':'" title "'}" rest "}}"
#define A(rest)       ITEM("a", "", "Wells", rest)
#define ACCEPT(rest)  ITEM("a", "'take':[''],", "Wells", rest)
#define REFUSE(rest)  ITEM("a", "'keep':[''],", "Wells", rest)
#define TEXT(text)    ",'description':{'en':'" text "'}"
#define LINK(path)    ",'landingPage':'https://example.org/" path "'"
#define ACCESS(level) ",'accessRights':'" level "'"
#define LICENCE(name) ",'license':'https://creativecommons.org/licenses/" name "/4.0/'"
#define FILE_AT(path, rest)                                                                        \
	",'distribution':[{'downloadURL':'https://example.org/" path "'" rest "}]"
#define OPEN        ACCESS("public")
#define RESTRICTED  ACCESS("restricted")
#define CLOSED      ACCESS("non-public")
#define GIVEN(path) LICENCE("by") FILE_AT(path, "")
#define TWO_FILES(a, b)                                                                            \
	",'distribution':[{'downloadURL':'https://example.org/" a                                  \
	"'},{'downloadURL':'https://example.org/" b "'}]"
#define PLACE(name) ",'spatial':[{'name':{'en':'" name "'}}]"
#define PORTAL      TEXT("From the county") LINK("")
#define ODRL(name)  "'http://www.w3.org/ns/odrl/2/" name "'"
#define FEE                                                                                              \
	",'extra':{'accessFee':'5'},'policy':[{'@type':" ODRL("Set") "," ODRL(                           \
		"conflict") ":{'@id':" ODRL("prohibit") "}," ODRL("obligation") ":{" ODRL("actio"        \
											  "n") ":"       \
											       "{"       \
											       "'"       \
											       "@"       \
											       "i"       \
											       "d"       \
											       "'"       \
											       ":" ODRL( \
												       "compensate") "}}}]"
#define TABLE(name, columns)     ",'extra':{'tables':[{'name':'" name "','columns':[" columns "]}]}"
#define COLUMN(name, type, text) "{'name':'" name "','type':'" type "','description':'" text "'}"
#define ROW(id, title, rest)     ITEM(id, "", title, rest)
#define UNDECIDED(answers)       "{'id':'a'," answers "'operation':'doubtful','hold':'undecided'}"

#define RUN(items) .options = "'source':{'name':'s','prefix':''}", items
#define PUBLIC_PORTAL(items)                                                                       \
	.options = "'source':{'name':'s','prefix':''},'from_portal':true", items
#define WHOLE(answers, rest)                                                                       \
	.options = "'yes':false", ITEM("a", "'states':'all'," answers, "Wells", rest)
#define OTHER(items)   .options = "'source':{'name':'t','prefix':'t-'}", items
#define ERASING(items) .options = "'source':{'name':'s'},'erase_older':true", items
#define EDIT(rest)                                                                                 \
	.options = "'review':true",                                                                \
	"{'id':'a','operation':'edit','base':'','approved':{'title':{'en':'Wells'}" rest "}}"
#define ASK(request)   .options = NULL, "{" request "}"
#define ANSWER(row)    ASK("'op':'source-commit','rows':[{'id':'a','operation':'answer'," row "}]")
#define HOLD(what, id) ASK("'op':'source-hold','name':'s','" what "':['" id "']")
#define RESTORE(id, title, rest)                                                                   \
	ASK("'op':'compare','review':true,'items':[" ITEM(                                         \
		id, "'states':'all','operation':'restore',", title, rest) "]")
#define WITHDRAW(id) ASK("'op':'withdraw','id':'" id "'")

struct step {
	const char *options;     /* of publish-begin; NULL: json is a request */
	const char *json;        /* the items */
	const char *report;      /* the first hold or conflict, "loosened", or "" */
	const char *has, *lacks; /* in the public listings; may be NULL */
};

static const struct history {
	const char *name;
	struct step steps[STEPS_MAX];
} histories[] = {
	{"only a public portal is a reason for a closed link, which then stays",
	 {{RUN(A(RESTRICTED FILE_AT("1.csv", ""))), "", "restricted", "1.csv"},
	  {PUBLIC_PORTAL(A(RESTRICTED FILE_AT("1.csv", ""))), "", "1.csv"},
	  {RUN(A(RESTRICTED FILE_AT("1.csv", ""))), "", "1.csv"},
	  {RUN(A(RESTRICTED TWO_FILES("1.csv", "2.csv"))), "", "1.csv", "2.csv"}}},
	{"a whole listing loses its link when it is restricted, until the answer",
	 {{WHOLE("", FILE_AT("1.csv", "")), "", "1.csv"},
	  {WHOLE("", RESTRICTED FILE_AT("1.csv", "")), "", "restricted", "1.csv"},
	  {WHOLE("'links':'accept',", RESTRICTED FILE_AT("1.csv", "")), "", "1.csv"},
	  {WHOLE("'links':'refuse',", RESTRICTED FILE_AT("1.csv", "")), "", "restricted",
	   "1.csv"}}},
	{"a stated loosening needs nobody",
	 {{RUN(A(RESTRICTED)), ""}, {RUN(A(OPEN)), "loosened", "'public", "restricted"}}},
	{"a vanished restriction stays, and the rest is published",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(A(TEXT("Depths"))), "absent", "restricted"},
	  {RUN(A(TEXT("Depths"))), "absent", "Depths"},
	  {RUN(ACCEPT(TEXT("Depths"))), "loosened", NULL, "restricted"},
	  {RUN(A(TEXT("Depths"))), ""}}},
	{"the duty to pay follows the answer about the fee",
	 {{RUN(A(FEE)), ""},
	  {RUN(A("")), "absent", "compensate"},
	  {RUN(ITEM("a", "'take':['/extra/accessFee'],", "Wells", "")), "loosened", NULL,
	   "compensate"}}},
	{"data that stays closed does not get the licence of the open record",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(REFUSE(OPEN LICENCE("by"))), "", "restricted", "licenses"},
	  {RUN(A(OPEN LICENCE("by") TEXT("Depths"))), "", "Depths", "licenses"}}},
	{"a licence and a link wait with a fee",
	 {{RUN(A(FEE)), ""},
	  {RUN(A(GIVEN("1.csv") TEXT("Depths"))), "absent", "Depths", "licenses"},
	  {RUN(ITEM("a", "'take':['/distribution'],", "Wells", GIVEN("1.csv") TEXT("Depths"))),
	   "absent", NULL, "1.csv"},
	  {ANSWER("'take':['/extra/accessFee']")},
	  {RUN(A(GIVEN("1.csv") TEXT("Depths"))), "loosened", "1.csv", "accessFee"},
	  {RUN(A(GIVEN("1.csv"))), "", "licenses"}}},
	{"a replaced link outlasts a refusal, and a different link asks again",
	 {{PUBLIC_PORTAL(A(FEE FILE_AT("1.csv", ""))), ""},
	  {RUN(A(GIVEN("2.csv"))), "absent", "1.csv", "2.csv"},
	  {RUN(REFUSE(GIVEN("2.csv"))), "", "1.csv", "2.csv"},
	  {RUN(A(GIVEN("2.csv") TEXT("Depths"))), "", "1.csv", "licenses"},
	  {RUN(A(GIVEN("3.csv"))), "edited", "1.csv", "3.csv"},
	  {RUN(ACCEPT(GIVEN("3.csv"))), "", "3.csv", "1.csv"},
	  {RUN(A(GIVEN("4.csv"))), "loosened", "3.csv", "4.csv"},
	  {RUN(A(LICENCE("by"))), "", "accessFee", ".csv"}}},
	{"a page stays while the file that replaces it waits",
	 {{RUN(A(FEE LINK("shop"))), ""},
	  {RUN(A(FILE_AT("1.csv", ""))), "absent", "shop", "1.csv"},
	  {RUN(A(LINK("get"))), "absent", "shop", "org/get"},
	  {RUN(A(FILE_AT("1.csv", ""))), "absent", "shop", "1.csv"},
	  {RUN(ACCEPT(FILE_AT("1.csv", ""))), "loosened", "1.csv", "shop"}}},
	{"a refused link does not delay a later removal",
	 {{PUBLIC_PORTAL(A(FEE FILE_AT("1.csv", ""))), "", "1.csv"},
	  {RUN(REFUSE(TWO_FILES("1.csv", "2.csv"))), "", "1.csv", "2.csv"},
	  {RUN(A(FILE_AT("2.csv", ""))), "", NULL, ".csv"}}},
	{"a stored refusal does not cover a link that nobody saw",
	 {{RUN(A(FEE)), ""},
	  {RUN(A(LINK("one"))), "absent"},
	  {ANSWER("'keep':['/extra/accessFee','/landingPage']")},
	  {RUN(A(LINK("two"))), "loosened", "accessFee", "org/two"},
	  {RUN(ACCEPT(LINK("two"))), "", "org/two"}}},
	{"a stricter licence and a removal do not wait with a fee",
	 {{RUN(A(FEE GIVEN("1.csv"))), ""},
	  {RUN(A(LICENCE("by-nc"))), "absent", "by-nc", "1.csv"},
	  {RUN(A(LICENCE("by"))), "absent", "by-nc"}}},
	{"a new file with a licence waits for the terms of the old one",
	 {{RUN(A(FILE_AT("1.csv", ",'rights':{'en':'No commercial use'}"))), ""},
	  {RUN(A(FILE_AT("2.csv", LICENCE("by")))), "loosened", "1.csv", "licenses"},
	  {RUN(ACCEPT(FILE_AT("2.csv", LICENCE("by")))), "loosened", "2.csv", "commercial"}}},
	{"an erased link does not wait for its replacement",
	 {{RUN(A(LINK("zebulon"))), ""},
	  {EDIT(RESTRICTED LINK("zebulon")), ""},
	  {ERASING(A(LINK("new"))), "loosened", "restricted", "example.org"},
	  {RUN(ACCEPT(LINK("new"))), "", "org/new"}}},
	{"the address of an unknown licence stays erased",
	 {{RUN(A(",'license':'https://example.org/zebulon'")), ""},
	  {ERASING(A(",'license':'https://example.org/terms'")), ""},
	  {RUN(A(",'license':'https://example.org/zebulon'")), "erased", "org/terms", "zebulon"}}},
	{"the address of a policy stays erased",
	 {{RUN(A(",'policy':[{'@id':'https://example.org/zebulon'}]")), ""},
	  {EDIT(""), ""},
	  {ERASING(A("")), ""},
	  {RUN(A(",'policy':[{'@id':'https://example.org/zebulon'}]")), "erased", NULL,
	   "zebulon"}}},
	{"standard terms are no erased text",
	 {{RUN(A(CLOSED LICENCE("by-nc") TEXT("Ask Zebulon"))), ""},
	  {ERASING(A(OPEN LICENCE("by"))), "loosened"},
	  {RUN(A(CLOSED LICENCE("by-nc"))), "", "by-nc"}}},
	{"a stricter access level applies without its erased wording",
	 {{RUN(A(ACCESS("Restricted, ask Zebulon"))), ""},
	  {ERASING(A(OPEN)), "loosened"},
	  {RUN(A(ACCESS("Restricted, ask Zebulon"))), "erased", "RESTRICTED", "Zebulon"},
	  {RUN(A(ACCESS("Restricted, ask Zebulon"))), "erased", "RESTRICTED", "Zebulon"},
	  {RUN(A(OPEN)), "loosened", NULL, "RESTRICTED"}}},
	{"an erased place holds back only its own dataset",
	 {{RUN(A(PORTAL PLACE("Kenya")) "," ROW("b", "Rain", "")), ""},
	  {ERASING(A(PORTAL PLACE("Uganda"))), ""},
	  {RESTORE("a", "Wells", PORTAL PLACE("Kenya")), NULL, "'/spatial'"},
	  {RESTORE("b", "Rain", PLACE("Kenya") TEXT("Kenya")), NULL, "changed", "reset"},
	  {RUN(ROW("c", "Roads", PORTAL PLACE("Kenya"))), "", "Kenya"},
	  {OTHER(ROW("t-a", "Wells", PORTAL PLACE("Kenya"))), "like_erased"}}},
	{"a replaced description waits under another name although the type was edited too",
	 {{RUN(A(TABLE("t", COLUMN("fare", "integer", "Agent")))), ""},
	  {EDIT(TABLE("t", COLUMN("fare", "money", "Edited"))), ""},
	  {RUN(A(TABLE("t", COLUMN("cost", "integer", "Agent")))), "unchecked", NULL, "Agent"}}},
	{"an edited description survives a new type and another case",
	 {{RUN(A(TABLE("t", COLUMN("fare", "integer", "Old")))), ""},
	  {EDIT(TABLE("t", COLUMN("fare", "integer", "Edited"))), ""},
	  {RUN(A(TABLE("t", COLUMN("fare", "decimal", "New")))), "", "Edited", "integer"},
	  {RUN(A(TABLE("T", COLUMN("FARE", "money", "New")))), "", "Edited", "fare"},
	  {RUN(A(TABLE("T", COLUMN("FARE", "float", "New")))), "", "float", "New"},
	  {RUN(A(TABLE("T", COLUMN("pier", "text", "Quay")))), "", "pier", "FARE"}}},
	{"a replaced description waits if it returns under another name",
	 {{RUN(A(TABLE("t", COLUMN("fare", "integer", "Agent")))), ""},
	  {EDIT(TABLE("t", COLUMN("fare", "integer", "Edited"))), ""},
	  {RUN(A(TABLE("t", COLUMN("cost", "money", "Agent")))), "unchecked", NULL, "Agent"},
	  {RUN(ACCEPT(TABLE("t", COLUMN("cost", "money", "Agent")))), "", "Agent", "fare"}}},
	{"an edited type survives a new description",
	 {{RUN(A(TABLE("t", COLUMN("fare", "integer", "Old")))), ""},
	  {EDIT(TABLE("t", COLUMN("fare", "money", "Old"))), ""},
	  {RUN(A(TABLE("t", COLUMN("fare", "integer", "New")))), "", "New", "integer"}}},
	{"names that differ in case are distinct if one table has both",
	 {{RUN(A(TABLE("t", COLUMN("id", "text", "Old") "," COLUMN("ID", "text", "Gone")))), ""},
	  {EDIT(TABLE("t", COLUMN("id", "text", "Edited") "," COLUMN("ID", "text", "Gone"))), ""},
	  {RUN(A(TABLE("t", COLUMN("id", "text", "Old")))), "", "Edited", "Gone"}}},
	{"attribution is no restriction",
	 {{RUN(A(LICENCE("by"))), ""}, {RUN(A("")), "", NULL, "licenses"}}},
	{"unrecognised text lifts nothing",
	 {{RUN(A(CLOSED)), ""}, {RUN(A(ACCESS("see notes"))), "absent", "non-public"}}},
	{"absence can be a statement",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(ITEM("a", "'states':'all',", "Wells", "")), "loosened", NULL, "restricted"}}},
	{"an acceptance covers only the reported record",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(A("")), "absent"},
	  {RUN(ACCEPT(TEXT("Names"))), "absent", "restricted"},
	  {ANSWER("'take':['/accessRights']")},
	  {RUN(A(TEXT("Addresses"))), "absent", "restricted"},
	  {ANSWER("'take':['/accessRights']")},
	  {RUN(A(TEXT("Addresses"))), "loosened", NULL, "restricted"}}},
	{"so does that of a conflict with an edit",
	 {{RUN(A(TEXT("Old"))), ""},
	  {EDIT(TEXT("Edited")), ""},
	  {RUN(A(TEXT("Seen"))), "edited", "Edited"},
	  {RUN(ACCEPT(TEXT("Unseen"))), "edited", "Edited"},
	  {ANSWER("'take':['/description']")},
	  {RUN(A(TEXT("Later"))), "edited", "Edited"},
	  {ANSWER("'take':['/description']")},
	  {RUN(A(TEXT("Later"))), "", "Later"}}},
	{"a refusal is asked again only if its property changes",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(REFUSE("")), "", "restricted"},
	  {RUN(A("")), "", "restricted"},
	  {RUN(A(TEXT("Depths"))), "", "restricted"},
	  {RUN(A(OPEN)), "edited", "restricted"},
	  {RUN(A(CLOSED)), "edited", "non-public"},
	  {RUN(A(CLOSED)), ""}}},
	{"refused looser terms bind unattended runs",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(REFUSE(OPEN)), "", "restricted"},
	  {RUN(A(OPEN TEXT("Depths"))), "", "restricted"}}},
	{"a refusal covers only its path",
	 {{RUN(A(RESTRICTED LICENCE("by-nc"))), ""},
	  {RUN(ITEM("a", "'keep':['/license'],", "Wells", "")), "absent"},
	  {RUN(ACCEPT("")), "loosened", "by-nc", "restricted"}}},
	{"a stored refusal outlasts a hold and other changes",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(A("")), "absent"},
	  {ANSWER("'keep':['/accessRights']")},
	  {HOLD("hold", "a")},
	  {HOLD("release", "a")},
	  {RUN(A(OPEN TEXT("Depths"))), "", "restricted"}}},
	{"a refusal outlasts the wait for a meaning",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(A("")), "absent"},
	  {RUN(UNDECIDED("'keep':[''],")), "", "restricted"},
	  {RUN(UNDECIDED("")), "", "restricted"},
	  {RUN(A("")), "", "restricted"}}},
	{"a later answer replaces an earlier one",
	 {{RUN(A(RESTRICTED)), ""},
	  {RUN(A("")), "absent"},
	  {ANSWER("'keep':['/accessRights']")},
	  {ANSWER("'take':['/accessRights']")},
	  {RUN(A("")), "loosened", NULL, "restricted"}}},
	{"a stored refusal does not stop stricter terms that nobody saw",
	 {{RUN(A(OPEN)), ""},
	  {EDIT(RESTRICTED), ""},
	  {RUN(A("")), "edited", "restricted"},
	  {ANSWER("'keep':['/accessRights']")},
	  {RUN(A(CLOSED)), "edited", "non-public"}}},
	{"a default licence does not join refused rights later",
	 {{RUN(A(",'rights':{'en':'No commercial use'}")), ""},
	  {ASK("'op':'source-set','source':{'name':'s','defaults':{'license':'CC0-1.0'}}")},
	  {RUN(REFUSE("")), "", "commercial", "license"},
	  {RUN(A(TEXT("Depths"))), "", "commercial", "license"}}},
	{"a replaced file keeps its terms, and the refusal ends the question",
	 {{RUN(A(FILE_AT("1.csv", LICENCE("by-nc")))), ""},
	  {RUN(REFUSE(FILE_AT("2.csv", ""))), "", "by-nc", "1.csv"},
	  {RUN(A(FILE_AT("2.csv", "") TEXT("Depths"))), "", "by-nc"}}},
	{"refused erased text stays out",
	 {{RUN(A(TEXT("Ask Zebulon"))), ""},
	  {ERASING(A(TEXT("Depths"))), ""},
	  {RUN(A(TEXT("Ask Zebulon"))), "erased", NULL, "Zebulon"},
	  {RUN(REFUSE(TEXT("Ask Zebulon"))), "", NULL, "Zebulon"},
	  {RUN(A(TEXT("Ask Zebulon") LINK("w"))), "", "example.org/w", "Zebulon"}}},
	{"a refused row takes only stricter terms until it is included",
	 {{RUN(A(OPEN)), ""},
	  {HOLD("hold", "a")},
	  {RUN(A(OPEN TEXT("Check"))), "unticked", NULL, "Check"},
	  {RUN(A(CLOSED TEXT("Check"))), "unticked", "non-public", "Check"},
	  {RUN(A(RESTRICTED TEXT("Check"))), "unticked", "non-public", "Check"},
	  {HOLD("release", "a")},
	  {RUN(A(CLOSED TEXT("Check"))), "", "Check"}}},
	{"a withdrawn row does not return to take stricter terms",
	 {{RUN(A(OPEN)), ""}, {WITHDRAW("a")}, {RUN(A(CLOSED)), "withdrawn", NULL, "Wells"}}},
	{"another dataset under an edited id waits, but restricts",
	 {{RUN(A(OPEN TEXT("Depths") LINK("w"))), ""},
	  {EDIT(OPEN TEXT("Depths") LINK("w") LICENCE("by")), ""},
	  {RUN(ROW("a", "Pay", CLOSED TEXT("Staff") LINK("p"))), "replaced", "non-public", "Pay"}}},
	{"two listings do not make a link common, and nor do waiting copies",
	 {{RUN(A(PORTAL) "," ROW("b", "Rain", PORTAL)), ""},
	  {WITHDRAW("a")},
	  {RUN(ROW("c", "Roads", PORTAL)), "like_withheld", NULL, "Roads"},
	  {RUN(ROW("d", "Crops", PORTAL)), "like_withheld", NULL, "Crops"},
	  {RUN(ITEM("d", "'row':'accept',", "Pay", PORTAL)), "like_withheld", NULL, "Pay"},
	  {RUN(ITEM("d", "'row':'accept',", "Pay", PORTAL)), "", "Pay"}}},
	{"three listings do, but the title is still evidence",
	 {{RUN(A(PORTAL) "," ROW("b", "Rain", PORTAL) "," ROW("c", "Roads", PORTAL)), ""},
	  {WITHDRAW("a")},
	  {RUN(ROW("d", "Crops", PORTAL)), "", "Crops"},
	  {OTHER(ROW("t-a", "Buses", PORTAL)), "", "Buses"},
	  {RUN(ROW("e", "Wells", PORTAL)), "like_withheld", NULL, "Wells"}}},
	{"so is a link that is not common",
	 {{RUN(A(PORTAL) "," ROW("b", "Rain", TEXT("From the county")) "," ROW(
		   "c", "Roads", TEXT("From the county"))),
	   ""},
	  {ASK("'op':'withdraw','id':'a','erase':true")},
	  {RUN(ROW("d", "Crops", PORTAL)), "like_erased", NULL, "Crops"}}},
	{"moving a listing ends the question about its copy",
	 {{RUN(A(TEXT("Depths"))), ""},
	  {OTHER(ROW("t-a", "Wells", TEXT("Depths"))), "duplicate"},
	  {ANSWER("'move':'t'")},
	  {ASK("'op':'source-rows','name':'t'"), NULL, "'a'", "'t-a'"},
	  {OTHER(A(TEXT("Yields"))), "", "Yields"}}},
};

/* What a run reports first. */
static const char *report_of(const struct catalog_value *answer)
{
	static const char *const paths[] = {"held_ids/0/hold/reason", "conflict_ids/0/reason"};

	assert_int_equal(scratch_int(answer, "rejected"), 0);
	for (size_t i = 0; i < COUNT(paths); i++)
		if (scratch_at(answer, paths[i]) != NULL)
			return scratch_text(answer, paths[i]);
	if (catalog_value_get_count(answer, "conflicts") > 0)
		return "edited";
	return catalog_value_get_count(answer, "loosened") > 0 ? "loosened" : "";
}

static struct catalog_value *run(const struct step *step)
{
	char json[TEXT_BYTES];

	(void)snprintf(json, sizeof json, "{'op':'publish-begin',%s}", step->options);
	tell(json);
	(void)snprintf(json, sizeof json, "{'op':'publish-put','items':[%s]}", step->json);
	tell(json);
	return ask("{'op':'publish-end'}");
}

static void check_step(const struct step *step, size_t number)
{
	struct catalog_value *answer = step->options != NULL ? run(step) : ask(step->json);
	struct catalog_buffer json = {0};
	char *text;

	if (step->options != NULL) {
		if (strcmp(report_of(answer), step->report) != 0)
			fail_msg("step %zu reports \"%s\"", number, report_of(answer));
		catalog_value_free(answer);
		answer = ask("{'op':'compare','items':[{'id':'a'},{'id':'b'},{'id':'c'},"
			     "{'id':'d'},{'id':'e'},{'id':'t-a'}]}");
	}
	assert_int_equal(catalog_json_write(answer, CATALOG_JSON_COMPACT, &json), 0);
	assert_int_equal(catalog_buffer_append(&json, "", 1), 0);
	text = (char *)json.bytes;
	for (char *quote = text; (quote = strchr(quote, '"')) != NULL;)
		*quote = '\'';
	if ((step->has != NULL && strstr(text, step->has) == NULL) ||
	    (step->lacks != NULL && strstr(text, step->lacks) != NULL))
		fail_msg("after step %zu: %s", number, text);
	catalog_buffer_close(&json);
	catalog_value_free(answer);
}

static void check_history(void **state)
{
	const struct history *history = *state;

	for (size_t i = 0; i < STEPS_MAX && history->steps[i].json != NULL; i++)
		check_step(&history->steps[i], i + 1);
}

/* --- erased text ------------------------------------------------------------------------------ */

/* A value of a type with a person's name; NULL if the type has no free text. */
static const char *value_with_name(enum catalog_property_type type)
{
	switch (type) {
	case CATALOG_PROPERTY_DATE:
	case CATALOG_PROPERTY_DECIMAL:
	case CATALOG_PROPERTY_DURATION:
	case CATALOG_PROPERTY_LANGUAGE:
	case CATALOG_PROPERTY_BYTES: return NULL;
	case CATALOG_PROPERTY_DISTRIBUTION:
	case CATALOG_PROPERTY_SERVICE: return "{'title':{'en':'Ada Zebulon'}}";
	case CATALOG_PROPERTY_AGENT:
	case CATALOG_PROPERTY_PLACE: return "{'name':{'en':'Ada Zebulon'}}";
	case CATALOG_PROPERTY_CONTACT:
	case CATALOG_PROPERTY_POLICY:
	case CATALOG_PROPERTY_MAP: return "{'name':'Ada Zebulon'}";
	case CATALOG_PROPERTY_PERIOD: return "{'text':'Ada Zebulon'}";
	case CATALOG_PROPERTY_CHECKSUM: return "{'algorithm':'md5','value':'Ada Zebulon'}";
	case CATALOG_PROPERTY_TITLE:
	case CATALOG_PROPERTY_DESCRIPTION:
	case CATALOG_PROPERTY_TEXT:
	case CATALOG_PROPERTY_RIGHTS: return "{'en':'Ada Zebulon'}";
	case CATALOG_PROPERTY_KEYWORDS: return "{'en':['Ada Zebulon']}";
	case CATALOG_PROPERTY_URL: return "'https://example.org/Zebulon'";
	default: return "'Ada Zebulon'";
	}
}

static void check_erasure(const struct catalog_property *property, bool is_of_file)
{
	bool is_extra = property->extra_keys != NULL;
	char item[TEXT_BYTES / 2];

	print_message("%s%s\n", is_of_file ? "distribution." : "", property->name);
	(void)snprintf(
		item, sizeof item, "{'id':'a','listing':{%s%s%s'%s':%s%s%s%s%s}}",
		is_of_file || strcmp(property->name, "title") != 0 ? "'title':{'en':'Wells'}," : "",
		is_of_file ? "'distribution':[{" : "", is_extra ? "'extra':{" : "", property->name,
		property->is_list ? "[" : "", value_with_name(property->type),
		property->is_list ? "]" : "", is_extra ? "}" : "", is_of_file ? "}]" : "");
	assert_int_equal(set_up(NULL), 0);
	check_step(&(struct step){RUN(item), "", "Zebulon"}, 1);
	catalog_value_free(run(&(struct step){ERASING(A(""))}));
	/* An original value is left out without a question. */
	check_step(&(struct step){RUN(item),
				  strcmp(property->name, "original") != 0 ? "erased" : "", "Wells",
				  "Zebulon"},
		   3);
	assert_int_equal(tear_down(NULL), 0);
}

static void test_erased_text_waits_in_every_property(void **state)
{
	(void)state;
	for (int class = CATALOG_PROPERTY_DATASET; class <= CATALOG_PROPERTY_DISTRIBUTION; class++)
		for (const struct catalog_property *one = catalog_property_table[class].properties;
		     one->name != NULL; one++)
			if (value_with_name(one->type) != NULL)
				check_erasure(one, class == CATALOG_PROPERTY_DISTRIBUTION);
}

/* --- lost decisions --------------------------------------------------------------------------- */

static int copy_name(void *room, const char *name, struct catalog_span bytes)
{
	(void)bytes;
	(void)snprintf(room, TEXT_BYTES, "%s", name);
	return 1;
}

/* As a restore does, if peers return the entries.  The newest publication has the first name. */
static int forget_publication(struct catalog_txn *txn, void *unused)
{
	char name[TEXT_BYTES];

	(void)unused;
	assert_int_equal(node_source_store_each(txn, SCRATCH_NBS, NODE_SOURCE_PUBLICATION, "",
						copy_name, name),
			 1);
	return node_source_store_put(txn, SCRATCH_NBS, NODE_SOURCE_PUBLICATION, name, NULL);
}

static void test_after_a_lost_addition_only_a_review_holds_new_rows(void **state)
{
	static const struct step steps[] = {
		{RUN(A("")), ""},
		{EDIT(TEXT("Depths")), ""},
		{ASK("'op':'compare','source':{'name':'s'},'review':true,'items':[" ROW("b", "Rain",
											"") "]"),
		 NULL, "forgotten"},
		{RUN(ROW("b", "Rain", "")), "", "Rain"}};

	(void)state;
	for (size_t i = 0; i < COUNT(steps); i++) {
		if (i == 2)
			assert_int_equal(catalog_store_write(f.store, forget_publication, NULL), 0);
		check_step(&steps[i], i + 1);
	}
}

/* --- pairing ---------------------------------------------------------------------------------- */

static struct node_pairing_item item_of(const char *title, uint32_t identifier,
					enum node_pairing_kind kind)
{
	struct node_pairing_item item = {
		.id = identifier, .partner = NODE_PAIRING_NONE, .kind = (uint8_t)kind};
	struct catalog_value *listing = scratch_value(
		"{'landingPage':'https://example.org/','description':{'en':'This dataset is "
		"published by the county government under its policy on open data and may be used "
		"by anybody'}}");
	struct node_base_source source;

	catalog_map_value(&listing, "title", catalog_map_of("en", catalog_value_new_string(title)));
	assert_int_equal(node_base_source_init("salt", NULL, &source), 0);
	assert_int_equal(node_base_keys_of(&source, listing, &item.keys), 0);
	item.keys.exact[NODE_BASE_IDENTIFIER] = identifier;
	catalog_value_free(listing);
	return item;
}

static void test_a_new_edition_gets_its_own_id(void **state)
{
	static const struct {
		const char *title;
		uint32_t identifier;
		bool is_paired;
	} cases[] = {
		{"Budget 2025", 2, false}, {"Budget 2025", 1, true}, {"Budget for 2024", 2, true}};

	(void)state;
	for (size_t i = 0; i < 2 * COUNT(cases); i++) {
		struct node_pairing_item items[] = {
			item_of("Budget 2024", 1,
				i % 2 == 0 ? NODE_PAIRING_LISTED : NODE_PAIRING_HELD),
			item_of(cases[i / 2].title, cases[i / 2].identifier, NODE_PAIRING_RECORD)};

		assert_int_equal(node_pairing_run(items, COUNT(items)), 0);
		assert_int_equal(items[1].is_paired, cases[i / 2].is_paired);
		assert_false(items[1].is_suspect);
	}
}

static void test_common_text_does_not_resemble_a_held_row(void **state)
{
	(void)state;
	for (size_t rows = 2; rows <= 3; rows++) {
		struct node_pairing_item items[] = {item_of("Rain", 1, NODE_PAIRING_LISTED),
						    item_of("Wells", 2, NODE_PAIRING_LISTED),
						    item_of("Staff", 3, NODE_PAIRING_HELD),
						    item_of("Roads", 4, NODE_PAIRING_RECORD)};

		items[0].is_paired = items[1].is_paired = true;
		assert_int_equal(node_pairing_run(items + 3 - rows, rows + 1), 0);
		assert_int_equal(items[3].is_suspect, rows == 2);
		assert_int_equal(items[3].partner != NODE_PAIRING_NONE, rows == 2);
	}
}

static void test_only_a_public_server_is_a_portal(void **state)
{
	static const char *const others[] = {"",
					     "data.json",
					     "file:///srv/data.json",
					     "http://127.0.0.1:8080/data.json",
					     "http://[::1]/",
					     "https://10.0.0.7",
					     "https://intranet/data.json",
					     "https://data.corp/?x=example.org",
					     "https://ann:secret@example.org/"};

	(void)state;
	assert_true(node_closed_links_is_public("https://data.example.org/data.json"));
	assert_true(node_closed_links_is_public("http://example.org:8080?page=1"));
	for (size_t i = 0; i < COUNT(others); i++)
		assert_false(node_closed_links_is_public(others[i]));
}

static void test_a_key_is_found_among_any_parameters(void **state)
{
	/* The first three are keys. */
	static const char *const parameters[] = {
		"api_key=5f1c", "X-Amz-Signature=a%2F", "authToken=1", "token=", "q=token",
		"tokens=2",     "download=1",           "secret",      "",       "="};
	unsigned seed = 1;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 1000; round++) {
		char url[200] = "https://example.org/token=1/a.csv";
		bool has_key = false;

		for (int i = 0, count = rand_r(&seed) % 5; i < count; i++) {
			size_t chosen = (size_t)rand_r(&seed) % COUNT(parameters),
			       len = strlen(url);

			(void)snprintf(url + len, sizeof url - len, "%c%s", i == 0 ? '?' : '&',
				       parameters[chosen]);
			has_key |= chosen < 3;
		}
		assert_int_equal(catalog_delivery_has_key(url), has_key);
	}
}

int main(void)
{
	struct CMUnitTest tests[COUNT(histories) + 6] = {
		cmocka_unit_test(test_only_a_public_server_is_a_portal),
		cmocka_unit_test(test_a_key_is_found_among_any_parameters),
		cmocka_unit_test(test_erased_text_waits_in_every_property),
		cmocka_unit_test_setup_teardown(
			test_after_a_lost_addition_only_a_review_holds_new_rows, set_up, tear_down),
		cmocka_unit_test(test_a_new_edition_gets_its_own_id),
		cmocka_unit_test(test_common_text_does_not_resemble_a_held_row)};

	for (size_t i = 0; i < COUNT(histories); i++)
		tests[i + 6] = (struct CMUnitTest){histories[i].name, check_history, set_up,
						   tear_down, (void *)(uintptr_t)&histories[i]};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
