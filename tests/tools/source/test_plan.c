/* The planner's rules, as a table.  In its JSON, ' stands for ". */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "node/source/plan/plan.h"

#define TITLE                "{'key':'t','name':'T','target':'title','samples':['x']}"
#define FILE_WITH(column)    "{'columns':[" TITLE ",{" column "}]}"
#define VALUE(text, verdict) "{'value':'" text "','rows':1,'verdict':'" verdict "'}"
#define LEVELS                                                                                     \
	"'samples':['x'],'values':[" VALUE("Public", "public") "," VALUE(                          \
		"Secret", "private") "," VALUE("Paid", "undecided") "]"
#define CLASS     "'key':'c','name':'C','target':'extra','withholds':true,'guessed':true," LEVELS
#define ACCESS    "'key':'c','name':'C','target':'accessRights'," LEVELS
#define TITLES    "{'columns':{'t':'title'}}"
#define PUBLISHED "{'columns':{'t':'title','c':'accessRights'}}"
#define DECIDING                                                                                   \
	"{'columns':{'t':'title','c':'omit'},'holds':['c'],'accepted':{'complete':true,'public':[" \
	"'c=Public']}}"
#define MEANS(meaning) "{'meanings':{'c':{'Paid':" meaning "}}}"
#define SIMILAR(terms)                                                                             \
	"{'columns':{'t':'title','c':'omit'},'holds':['c'],'meanings':{'values':{'c':{'Paid'"      \
	":" terms "}}}}"
#define TITLE_ONLY         "{'columns':[" TITLE "]}"
#define LAYOUT(c, more)    "{'columns':{'t':'title','c':'" c "'}" more "}"
#define TARGET(c)          "{'columns':{'c':'" c "'}}"
#define C_WITH(facts)      FILE_WITH("'key':'c','name':'C'," facts)
#define D_WITH(facts)      FILE_WITH("'key':'d','name':'D'," facts)
#define ONE(text, verdict) "'samples':['x'],'values':[" VALUE(text, verdict) "]"
#define VISIBLE            LAYOUT("omit", ",'visibility':{'column':'c','public':['Public']}")
#define RELEASE            "'target':'extra','withholds':true,'may_withdraw':true,"
#define PLACED(c)          LAYOUT(c, ",'positions':{'t':0,'c':1}")
#define STATES(name, a, b)                                                                         \
	FILE_WITH("'key':'c','name':'" name "','target':'extra','samples':['x'],'values':[" VALUE( \
		a, "undecided") "," VALUE(b, "undecided") "]")
#define UNSOLD(name, a, b)                                                                         \
	{name, .file = STATES(name, a, b), .has = "'private':['c=" b "'],'public':['c=" a "']"}

#define SALES                                                                                      \
	LAYOUT("omit", ",'holds':['c'],'headings':{'c':'Lifecycle'},'accepted':{'complete':true,"  \
		       "'private':['c=Retired'],'public':['c=Active','c=Active - do not sell',"    \
		       "'c=Planned','c=Wave 2']}")

static const struct rule {
	const char *name, *stored, *answers, *file, *similar;
	const char *read;
	bool is_migrated, is_stopped, is_reviewed, notes_empty, adopts;
	const char *has, *lacks; /* in the plan; without either, the answers are invalid */
} rules[] = {
	{"word lists preselect", .file = FILE_WITH(CLASS),
	 .has = "'private':['c=Secret'],'public':['c=Public']"},
	{"an unknown value is asked", .file = FILE_WITH(CLASS), .has = "value:C=Paid",
	 .lacks = "'open'}"},
	{"a migration withdraws nothing", .file = FILE_WITH(CLASS), .is_migrated = true,
	 .has = "'private':[],'public':['c=Public','c=Paid']"},
	{"an unknown column is omitted", .file = FILE_WITH(CLASS), .has = "'c':'omit'"},
	{"a migration keeps it", .file = FILE_WITH(CLASS), .is_migrated = true,
	 .has = "'c':'extra'"},
	{"a proposal replaces no answer", .answers = "{'meanings':{'c':{'Secret':'listed'}}}",
	 .file = FILE_WITH(CLASS), .has = "'Secret':{'access':'none'}", .lacks = "c=Secret"},
	{"a target changes no role", .stored = DECIDING, "{'columns':{'c':'accessRights'}}",
	 .has = "'holds':['c']"},
	{"a column can stop deciding", .answers = "{'holds':{'c':false}}", .file = FILE_WITH(CLASS),
	 .lacks = "'holds'"},
	{"a later word is only asked", .stored = DECIDING, .file = FILE_WITH(CLASS),
	 .has = "value:C=Secret", .lacks = "c=Secret"},
	{"a new column withdraws nothing", .stored = TITLES, .file = FILE_WITH(CLASS),
	 .is_reviewed = true, .has = "'private':[],'public':['c=Public']"},
	{"named public values are the only ones", .stored = TITLES,
	 "{'columns':{'c':'omit'},'cells':{'c=Paid':true}}",
	 FILE_WITH("'key':'c','name':'C',"
		   "'values':[" VALUE("", "acceptable") "]"),
	 .has = "'public':['c=Paid']"},
	{"published values are hashed", .stored = PUBLISHED, MEANS("'open'"), .has = "'hashes'",
	 .lacks = "Paid"},
	{"open access takes new text", .stored = PUBLISHED, MEANS("'open'"), .lacks = "'holds'"},
	{"restricted access does not", .stored = PUBLISHED, MEANS("'request'"), FILE_WITH(ACCESS),
	 .has = "'holds':['c']"},
	{"an unknown meaning", .stored = PUBLISHED, MEANS("'dear'")},
	{"an unknown column", .stored = TITLES, MEANS("'open'")},
	{"saved terms in two columns", .stored = PUBLISHED,
	 "{'meanings':{'c':{'A':{'fee':'1'}},'t':{'B':{'fee':'2'}}}}"},
	{"a restriction is inherited", .file = FILE_WITH(CLASS),
	 .similar = SIMILAR("{'access':'request'}"), .has = "'Paid':{'access':'request'}"},
	{"open access is not", .file = FILE_WITH(CLASS),
	 .similar = SIMILAR("{'access':'open','personal_data':true}"), .has = "value:C=Paid"},
	{"saved terms are not", .file = FILE_WITH(CLASS),
	 .similar = SIMILAR("{'access':'request','fee':'1'}"), .has = "value:C=Paid"},
	{"an omission is inherited", .file = FILE_WITH("'key':'c','name':'C','target':'keyword'"),
	 .similar = "{'columns':{'c':'omit'}}", .has = "'c':'omit'"},
	{"a new column is asked", .stored = TITLES,
	 .file = FILE_WITH("'key':'c','name':'C','samples':['x'],'recognised':'keyword'"),
	 .has = "column:C", .lacks = "'waiting'"},
	{"new terms hold new rows", .stored = TITLES,
	 .file = FILE_WITH("'key':'c','name':'C','samples':['x'],'recognised':'rights'"),
	 .has = "'waiting':['terms']"},
	{"unless they are empty", .stored = TITLES,
	 .file = FILE_WITH("'key':'c','name':'C','recognised':'rights'"), .lacks = "'waiting'"},
	{"missing terms wait", .stored = PUBLISHED, .file = "{'columns':[" TITLE "]}",
	 .is_stopped = true, .has = "'waiting':['terms','accessRights']"},
	{"missing ids stop the run", .stored = "{'columns':{'t':'title','c':'identifier'}}",
	 .file = "{'columns':[" TITLE "]}", .is_stopped = true, .lacks = "'missing':['c']"},
	{"gone terms lift nothing", .stored = PUBLISHED, "{'columns':{'c':'gone'}}",
	 .has = "'lost':['accessRights']", .lacks = "omit"},
	{"a renamed column is suggested", .stored = PUBLISHED,
	 .file = FILE_WITH("'key':'d','name':'D','recognised':'accessRights'"), .is_stopped = true,
	 .has = "'replaced':{'d':'c'}"},
	{"a classified column stays out", .stored = "{'columns':{'t':'title','c':'extra'}}",
	 .file = FILE_WITH(
		 "'key':'c','name':'C','grant':'extra@x','internal':true,'target':'omit'"),
	 .has = "'c':'omit'"},
	{"a new source has the current version", .file = TITLE_ONLY, .has = "'version':5",
	 .lacks = "old_rules"},
	{"a source that adopts asks about differences", .file = TITLE_ONLY, .adopts = true,
	 .has = "'old_rules':true"},
	{"so does an older one", .stored = LAYOUT("fee", ",'old_rules':true"), .has = "old_rules"},
	{"until the rules are accepted", .stored = LAYOUT("fee", ",'old_rules':true"),
	 "{'rules':true}", .lacks = "old_rules"},
	{"omitted remarks are asked about",
	 .file = C_WITH("'target':'extra','asks':'remarks'," ONE("Hold", "undecided")),
	 .has = "'asked':{'c':'remarks'}"},
	{"but not in a source that adopts listings", .adopts = true,
	 .file = C_WITH("'target':'extra','asks':'remarks'," ONE("Hold", "undecided")),
	 .lacks = "'asks'"},
	{"an answer ends that question", .stored = LAYOUT("omit", ",'asks':{'c':'remarks'}"),
	 "{'columns':{'c':'none'}}", .lacks = "'asks'"},
	{"if remarks decide, a row without one is public",
	 .stored = LAYOUT("omit", ",'asks':{'c':'remarks'}"), "{'holds':{'c':true}}",
	 .has = "'public':['c=']", .lacks = "'asks'"},
	{"unknown access is asked about",
	 .file = C_WITH("'target':'accessRights'," ONE("FTP", "undecided")), .has = "column:C",
	 .lacks = "value:C"},
	{"a stored layout publishes it as written", .stored = PUBLISHED,
	 .file = C_WITH("'target':'accessRights'," ONE("FTP", "undecided")),
	 .has = "'questions':[]"},
	{"a reservation waits", .file = STATES("Lifecycle", "Active", "Active - do not sell"),
	 .has = "value:c=Active - do not sell"},
	UNSOLD("Lifecycle", "Active", "Planned (Q3)"),
	UNSOLD("Sales status", "Live", "No longer offered"),
	UNSOLD("On sale?", "Yes", "No"),
	UNSOLD("is_discontinued", "FALSE", "TRUE"),
	UNSOLD("上架状态", "已上架", "未上架"),
	UNSOLD("业务状态", "销售中", "已暂停销售"),
	UNSOLD("是否对外", "是", "否"),
	{"an unknown state waits", .file = STATES("Lifecycle", "Active", "Wave 2"),
	 .has = "value:c=Wave 2"},
	{"an inventory lists archives", .file = STATES("Update status", "Active", "Archived"),
	 .lacks = "'holds'"},
	{"a department is no state", .file = STATES("Team", "Growth", "Planning"),
	 .lacks = "'holds'"},
	{"adopted products stay", .file = STATES("On sale", "Yes", "No"), .adopts = true,
	 .lacks = "'holds'"},
	{"an older source splits no names", .stored = LAYOUT("column.name", ""),
	 TARGET("column.name"), C_WITH("'proposed':'column.names'"), .lacks = "column.names"},
	{"doubtful rows are asked",
	 .file = "{'columns':[" TITLE "],'rows':{'headings':'dataset','doubt':'data'}}",
	 .has = "'name':'rows:'", .lacks = "'rows':'dataset'"},
	{"a reviewer answers a column that is said to decide", .answers = "{'holds':{'c':true}}",
	 .file = FILE_WITH(ACCESS), .is_reviewed = true, .has = "value:C=Paid"},
	{"a draft's rows do not reach a saved source", .stored = TITLES, "{'rows':'file'}",
	 .is_reviewed = true, .lacks = "'rows'"},
	{"clear rows are stored", .file = "{'columns':[" TITLE "],'rows':{'headings':'dataset'}}",
	 .has = "'rows':'dataset'", .lacks = "rows:'"},

	/* The rows and targets of a first upload. */
	{"data is asked about", .file = "{'columns':[" TITLE "],'rows':{'headings':'data'}}",
	 .has = "'name':'rows:'", .lacks = "'rows':'data'"},
	{"answered rows stay", .answers = "{'rows':'file'}",
	 .file = "{'columns':[" TITLE "],'rows':{'headings':'dataset'}}", .has = "'rows':'file'"},
	{"answered rows are not asked", .answers = "{'rows':'dataset'}",
	 .file = "{'columns':[" TITLE "],'rows':{'doubt':'data'}}", .lacks = "rows:'"},
	{"adopted rows are not asked", .file = "{'columns':[" TITLE "],'rows':{'doubt':'data'}}",
	 .adopts = true, .lacks = "rows:'"},
	{"nor stored", .file = "{'columns':[" TITLE "],'rows':{'headings':'file'}}", .adopts = true,
	 .lacks = "'rows'"},
	{"rows cannot change", .stored = TITLES, "{'rows':'file'}"},
	{"their answer can be repeated", .stored = LAYOUT("omit", ",'rows':'file'"),
	 "{'rows':'file'}", .has = "'rows':'file'"},
	{"a proposal applies",
	 .file = C_WITH("'samples':['x'],'target':'extra','proposed':'fee','language':'fr'"),
	 .has = "'c':'fee'"},
	{"and is marked", .file = C_WITH("'samples':['x'],'target':'extra','proposed':'fee'"),
	 .has = "'c':'guessed'"},
	{"but not to adopted listings", .file = C_WITH("'target':'keyword','proposed':'fee'"),
	 .adopts = true, .has = "'c':'keyword'"},
	{"nor over a saved mapping",
	 .file = C_WITH("'target':'extra','proposed':'fee','mapped':true"), .has = "'c':'extra'"},
	{"nor over an answer", .answers = TARGET("keyword"), .file = C_WITH("'proposed':'fee'"),
	 .has = "'c':'keyword'"},
	{"a language is kept", .file = C_WITH("'target':'keyword','language':'fr'"),
	 .has = "'c':'keyword@fr'"},
	{"an omission has none", .file = C_WITH("'target':'extra','language':'fr'"),
	 .has = "'c':'omit'"},
	{"a saved mapping is marked", .file = C_WITH("'target':'keyword','mapped':true"),
	 .has = "'c':'saved'"},
	{"an unknown column is marked", .file = C_WITH("'target':'extra','samples':['x']"),
	 .has = "'c':'unknown'"},
	{"unless it is empty", .file = C_WITH("'target':'extra'"), .has = "'marks':{'c':''"},
	{"several tables are noted", .file = "{'columns':[" TITLE "],'several':true}",
	 .has = "'several':true"},
	{"a migration keeps its groups", .file = TITLE_ONLY, .is_migrated = true,
	 .has = "'grouped':true"},
	{"a new source has none", .file = TITLE_ONLY, .lacks = "'grouped'"},
	{"a draft forgets other files' columns", .answers = TARGET("omit"), .file = TITLE_ONLY,
	 .is_reviewed = true, .lacks = "'c'"},
	{"the command reports them", .answers = TARGET("omit"), .file = TITLE_ONLY,
	 .has = "'unmatched_columns':['c']"},
	{"unless an earlier file had them", .stored = LAYOUT("omit", ",'headings':{'c':'C'}"),
	 .file = TITLE_ONLY, .has = "'unmatched_columns':[]"},
	{"headings are stored", .file = FILE_WITH(CLASS), .has = "'headings':{'c':'C','t':'T'}"},
	{"a respelling is no change", .stored = LAYOUT("omit", ",'headings':{'c':'c!','t':'T'}"),
	 .file = C_WITH("'target':'omit'"), .has = "'c':'c!'", .lacks = "'positions'"},
	{"a setting is answered", .answers = "{'encoding':'Big5'}", .has = "'encoding':'Big5'"},
	{"and reset", .stored = LAYOUT("omit", ",'encoding':'Big5'"), "{'encoding':''}",
	 .lacks = "'encoding'"},
	{"an empty mapping is passed on", .answers = "{'mapping':''}", .has = "'mapping':''"},
	{"an empty target is no answer", .stored = PUBLISHED, TARGET(""),
	 .has = "'c':'accessRights'"},

	/* Inheritance. */
	{"a title is not inherited as omitted", .file = TITLE_ONLY,
	 .similar = "{'columns':{'t':'omit'}}", .has = "'t':'title'"},
	{"nor is an empty column", .file = C_WITH("'target':'keyword'"),
	 .similar = LAYOUT("omit", ",'empty':['c']"), .has = "'c':'keyword'"},
	{"nor a published one", .file = C_WITH("'target':'keyword'"), .similar = PUBLISHED,
	 .has = "'c':'keyword'"},
	{"an answer outranks an inheritance", .answers = TARGET("keyword"),
	 .file = C_WITH("'target':'extra'"), .similar = TARGET("omit"), .has = "'c':'keyword'"},
	{"a role is inherited", .file = C_WITH("'target':'extra'"), .similar = VISIBLE,
	 .has = "'visibility':{'column':'c'"},
	{"an ignored column inherits no meaning", .answers = "{'holds':{'c':false}}",
	 .file = FILE_WITH(CLASS), .similar = SIMILAR("{'access':'request'}"),
	 .lacks = "'request'"},

	/* Which columns decide. */
	{"a release column may withdraw", .file = C_WITH(RELEASE LEVELS),
	 .has = "'column':'c','private':['Secret'],'public':['Public']"},
	{"unless its values are unknown", .file = C_WITH(RELEASE ONE("Paid", "undecided")),
	 .has = "'holds':['c']", .lacks = "'visibility'"},
	{"or too many", .file = C_WITH(RELEASE "'more_values':true," LEVELS),
	 .lacks = "'visibility'"},
	{"or it is ignored", .answers = "{'holds':{'c':false}}", .file = C_WITH(RELEASE LEVELS),
	 .lacks = "'visibility'"},
	{"or on another sheet", .file = C_WITH(RELEASE "'sheet':'B'," LEVELS),
	 .lacks = "'visibility'"},
	{"or nobody wants one", .answers = "{'visibility':''}", .file = C_WITH(RELEASE LEVELS),
	 .lacks = "'visibility'"},
	{"other answers need no such column",
	 .file = C_WITH("'target':'extra'," ONE("Yes", "public")), .lacks = "'visibility'"},
	{"a visibility column is chosen", .stored = DECIDING, "{'visibility':'c'}",
	 .has = "'visibility':{'column':'c'"},
	{"and keeps that role", .stored = VISIBLE, "{'holds':{'c':true}}",
	 .has = "'visibility':{'column':'c'"},
	{"until it is ignored", .stored = VISIBLE, "{'holds':{'c':false}}",
	 .lacks = "'visibility'"},
	{"holding is not visibility", .stored = DECIDING, "{'visibility':''}",
	 .has = "'holds':['c']"},
	{"an omitted restriction decides",
	 .file = C_WITH("'target':'extra'," ONE("Restricted, ask us", "undecided")),
	 .has = "value:C=Restricted, ask us"},
	{"a single word does not",
	 .file = C_WITH("'target':'extra'," ONE("Restricted", "undecided")), .lacks = "'holds'"},
	{"unless it was omitted by hand", .answers = TARGET("omit"),
	 .file = C_WITH(ONE("Restricted", "undecided")), .has = "'holds':['c']"},
	{"or harmless", .answers = TARGET("omit"), .file = C_WITH(ONE("North", "undecided")),
	 .lacks = "'holds'"},
	{"a published restriction does not", .answers = TARGET("rights"),
	 .file = C_WITH(ONE("Restricted", "undecided")), .lacks = "'holds'"},
	{"none stops a proposal", .answers = TARGET("none"), .file = FILE_WITH(CLASS),
	 .has = "'c':'omit'", .lacks = "'holds'"},
	{"a known column is not proposed again", .stored = LAYOUT("omit", ""),
	 .file = FILE_WITH(CLASS), .lacks = "'holds'"},
	{"nor in a review", .stored = LAYOUT("omit", ""), .file = FILE_WITH(CLASS),
	 .is_reviewed = true, .lacks = "'holds'"},
	{"an unseen column goes on holding", .stored = TITLES, TARGET("omit"),
	 .has = "'added':['c']"},
	{"a listed one does not", .stored = LAYOUT("keyword", ""), TARGET("omit"),
	 .lacks = "'added'"},
	{"nor a mapped one", .stored = TITLES, TARGET("keyword"), .lacks = "'added'"},
	{"nor a reviewed one", .stored = TITLES, TARGET("omit"), .is_reviewed = true,
	 .lacks = "'added'"},
	{"nor one of a first upload", .answers = TARGET("omit"), .lacks = "'added'"},
	{"it decides once it is seen", .stored = LAYOUT("omit", ",'added':['c']"),
	 .file = FILE_WITH(CLASS), .has = "'public':['c=Public']"},

	/* Values. */
	{"a chosen column gets proposals in a first upload", .answers = "{'holds':{'c':true}}",
	 .file = C_WITH("'target':'extra'," LEVELS), .has = "'public':['c=Public']"},
	{"and in a review", .stored = LAYOUT("omit", ""), "{'holds':{'c':true}}", C_WITH(LEVELS),
	 .is_reviewed = true, .has = "'public':['c=Public']"},
	{"but not in an update", .stored = LAYOUT("omit", ""), "{'holds':{'c':true}}",
	 C_WITH(LEVELS), .has = "value:C=Public"},
	{"an old layout accepts clear values", .stored = LAYOUT("omit", ",'holds':['c']"),
	 .file = FILE_WITH(CLASS), .has = "'private':[],'public':['c=Public']"},
	{"a later public word waits", .stored = DECIDING, .file = C_WITH(ONE("Open", "public")),
	 .is_reviewed = true, .has = "value:C=Open"},
	{"a synonym is not asked", .stored = DECIDING, .file = C_WITH(ONE("Y", "synonym")),
	 .lacks = "value:"},
	{"nor stored", .file = C_WITH("'target':'extra','withholds':true," ONE("Y", "synonym")),
	 .lacks = "c=Y"},
	{"a date is not asked", .stored = DECIDING, .file = C_WITH(ONE("2020", "exempt")),
	 .lacks = "value:"},
	{"nor stored", .file = C_WITH("'target':'extra','withholds':true," ONE("2020", "exempt")),
	 .lacks = "c=2020"},
	{"except as visibility", .stored = VISIBLE, .file = C_WITH(ONE("2020", "exempt")),
	 .has = "value:C=2020"},
	{"an unknown word is a new value", .stored = DECIDING, .file = FILE_WITH(CLASS),
	 .has = "'new_values':[{'column':'C','rows':1,'value':'Paid','withdraws':true}]"},
	{"private is answered", .stored = DECIDING, MEANS("'private'"), FILE_WITH(CLASS),
	 .has = "'private':['c=Paid']", .lacks = "value:C=Paid"},
	{"no effect is answered", .stored = DECIDING, MEANS("'none'"),
	 C_WITH(ONE("Paid", "undecided")), .has = "'meaning':'none'"},
	{"listed is answered", .stored = DECIDING, MEANS("'listed'"), FILE_WITH(CLASS),
	 .has = "'meaning':'listed'"},
	{"terms are answered", .stored = DECIDING, MEANS("{'access':'request','fee':'1'}"),
	 FILE_WITH(CLASS), .has = "'meaning':'terms','rows':1,'terms':{"},
	{"saved terms in one column", .stored = PUBLISHED,
	 "{'meanings':{'c':{'A':{'fee':'1'},'B':{'fee':'2'}}}}", .has = "'fee':'2'"},
	{"a meaning makes a column decide", .stored = LAYOUT("omit", ""), MEANS("'open'"),
	 .has = "'holds':['c']"},
	{"a draft keeps meanings of other sheets", .stored = TITLES, MEANS("'open'"),
	 .is_reviewed = true, .lacks = "'meanings'"},
	{"published terms may get meanings", .stored = PUBLISHED,
	 .file = C_WITH("'target':'accessRights'," ONE("Paid", "undecided")),
	 .has = "'deciding':[{'key':'c'", .lacks = "value:"},
	{"a marking among them is asked", .stored = PUBLISHED, .file = FILE_WITH(ACCESS),
	 .has = "value:C=Secret", .lacks = "value:C=Paid"},
	{"licences may not", .stored = LAYOUT("license", ""), .file = C_WITH(LEVELS),
	 .has = "'deciding':[]"},
	{"nor fees", .stored = LAYOUT("fee", ""), .file = C_WITH(LEVELS), .has = "'deciding':[]"},
	{"nor keywords", .stored = LAYOUT("keyword", ""), .file = C_WITH(LEVELS),
	 .has = "'deciding':[]"},
	{"a bare value needs a deciding column", .stored = TITLES, "{'cells':{'Paid':true}}"},
	{"and applies only to it", .stored = VISIBLE, "{'cells':{'Paid':false}}",
	 .has = "'private':['Paid']", .lacks = "'holds'"},
	{"a draft's cell applies while its column decides", .stored = DECIDING,
	 "{'accepted':{'c=Paid':true}}", .has = "'c=Paid'"},
	{"and not otherwise", .stored = VISIBLE, "{'accepted':{'c=Paid':true}}", .lacks = "Paid"},
	{"an empty check box is private", .answers = "{'values':{'c':{'Public':true}}}",
	 .file = C_WITH(RELEASE LEVELS), .has = "'private':['Secret','Paid']"},
	{"values wait for the first description", .answers = MEANS("'open'"),
	 .read = "{'open':true}", .lacks = "'meanings'"},
	{"but not in an update", .stored = DECIDING, MEANS("'open'"), .read = DECIDING,
	 .has = "'Paid':{'access':'open'}"},

	/* New, missing and empty columns. */
	{"a reviewer sees a new column once", .stored = TITLES, .file = C_WITH("'samples':['x']"),
	 .is_reviewed = true, .has = "'c':'omit'", .lacks = "column:C"},
	{"a new column is marked", .stored = TITLES, .file = C_WITH("'samples':['x']"),
	 .has = "'marks':{'c':'new','t':''}"},
	{"a missing column is asked", .stored = PUBLISHED, .file = TITLE_ONLY, .is_stopped = true,
	 .has = "'name':'column:c'"},
	{"a review stops instead", .stored = PUBLISHED, .file = TITLE_ONLY, .is_stopped = true,
	 .is_reviewed = true, .has = "'missing':[{'column':'c','role':'published'}]",
	 .lacks = "column:"},
	{"an ordinary column may go", .stored = LAYOUT("keyword", ""), .file = TITLE_ONLY,
	 .has = "'missing':[]", .lacks = "column:"},
	{"unless a heading is new", .stored = LAYOUT("keyword", ""),
	 .file = D_WITH("'samples':['x']"), .is_stopped = true, .has = "'waiting':['keyword']"},
	{"a missing deciding column", .stored = DECIDING, .file = TITLE_ONLY, .is_stopped = true,
	 .has = "'role':'hold'", .lacks = "'waiting'"},
	{"its question warns", .stored = DECIDING, .file = TITLE_ONLY, .is_stopped = true,
	 .has = "will be published"},
	{"a missing visibility column", .stored = VISIBLE, .file = TITLE_ONLY,
	 .has = "'role':'visibility'"},
	{"a missing title", .stored = TITLES, .file = "{'columns':[{'key':'d'}]}",
	 .has = "'role':'title'"},
	{"another title is enough", .stored = LAYOUT("title@fr", ""), .file = TITLE_ONLY,
	 .has = "'missing':[]"},
	{"a missing fee waits in extra", .stored = LAYOUT("fee", ""), .file = TITLE_ONLY,
	 .is_stopped = true, .has = "'waiting':['terms','policy','extra']"},
	{"a successor takes the meanings",
	 .stored = LAYOUT("rights",
			  ",'holds':['c'],'accepted':{'complete':true,'private':['c=Paid']}"),
	 "{'columns':{'d':'rights'}}", D_WITH(LEVELS), .has = "'private':['d=Paid']",
	 .lacks = "'c':'rights'"},
	{"unless it has its own",
	 .stored = LAYOUT("rights",
			  ",'holds':['c'],'accepted':{'complete':true,'private':['c=Paid']}"),
	 "{'columns':{'d':'rights'},'holds':{'d':true}}", D_WITH(LEVELS),
	 .lacks = "'private':['d=Paid']"},
	{"a present column has no successor", .stored = PUBLISHED,
	 "{'columns':{'d':'accessRights'}}", "{'columns':[" TITLE ",{'key':'c'},{'key':'d'}]}",
	 .has = "'c':'accessRights','d':'accessRights'"},
	{"nor has one with another target", .stored = PUBLISHED, "{'columns':{'d':'keyword'}}",
	 D_WITH("'samples':['x']"), .has = "'c':'accessRights'"},
	{"a successor is suggested by place", .stored = PLACED("keyword"),
	 .file = D_WITH("'samples':['x']"), .is_stopped = true, .has = "'replaced':{'d':'c'}"},
	{"unless it is about terms", .stored = PLACED("keyword"),
	 .file = D_WITH("'recognised':'rights'"), .is_stopped = true, .has = "'replaced':{}"},
	{"or internal", .stored = PLACED("keyword"), .file = D_WITH("'internal':true"),
	 .is_stopped = true, .has = "'replaced':{}"},
	{"or elsewhere", .stored = PLACED("keyword"), .file = "{'columns':[{'key':'d'}," TITLE "]}",
	 .is_stopped = true, .has = "'replaced':{}"},
	{"new terms get a suggestion", .stored = TITLES,
	 .file = C_WITH("'samples':['x'],'recognised':'rights'"),
	 .has = "'replacements':{'c':'rights'}"},
	{"unless a column gives them", .stored = LAYOUT("rights", ""),
	 .file = "{'columns':[" TITLE
		 ",{'key':'c'},{'key':'d','samples':['x'],'recognised':'rights'}]}",
	 .has = "'replacements':{}"},
	{"omitted terms are not lost", .stored = PUBLISHED, TARGET("omit"),
	 .has = "'retired':['c']", .lacks = "'lost'"},
	{"a review retires nothing", .stored = PUBLISHED, TARGET("omit"), .is_reviewed = true,
	 .lacks = "'retired'"},
	{"nor does a successor", .stored = PUBLISHED, "{'columns':{'c':'omit','d':'accessRights'}}",
	 .lacks = "'retired'"},
	{"lost terms stay lost", .stored = LAYOUT("omit", ",'lost':['rights']"),
	 .has = "'lost':['rights']"},
	{"until a column gives them", .stored = LAYOUT("omit", ",'lost':['rights']"),
	 TARGET("rights"), .lacks = "'lost'"},
	{"empty terms are not lost", .stored = LAYOUT("rights", ",'empty':['c']"), TARGET("gone"),
	 .lacks = "'lost'"},
	{"an empty column is noted", .file = C_WITH("'target':'extra'"), .notes_empty = true,
	 .has = "'empty':['c']"},
	{"only on request", .file = C_WITH("'target':'extra'"), .lacks = "'empty'"},
	{"and without an answer", .answers = TARGET("omit"), .file = C_WITH("'target':'extra'"),
	 .notes_empty = true, .lacks = "'empty'"},
	{"its first value is marked", .stored = LAYOUT("omit", ",'empty':['c']"),
	 .file = C_WITH("'samples':['x']"), .notes_empty = true, .has = "'c':'filled'"},
	{"a gone column is reported", .stored = LAYOUT("keyword", ""), .file = TITLE_ONLY,
	 .notes_empty = true, .has = "'gone':['c']"},
	{"only once", .stored = LAYOUT("keyword", ",'empty':['c']"), .file = TITLE_ONLY,
	 .notes_empty = true, .has = "'gone':[]"},
	{"and only if it was published", .stored = LAYOUT("omit", ""), .file = TITLE_ONLY,
	 .notes_empty = true, .has = "'gone':[]"},

	/* Further limits of the rules above. */
	{"a migration finds no hidden restriction",
	 .file = C_WITH("'target':'omit'," ONE("Restricted, ask us", "undecided")),
	 .is_migrated = true, .lacks = "'holds'"},
	{"levels make an unknown column decide", .file = C_WITH("'target':'extra'," LEVELS),
	 .has = "'holds':['c']"},
	{"but not for adopted listings", .file = C_WITH("'target':'extra'," LEVELS), .adopts = true,
	 .lacks = "'holds'"},
	{"nor a column with a property", .file = C_WITH("'target':'keyword'," LEVELS),
	 .lacks = "'holds'"},
	{"a check box leaves proposals alone", .answers = "{'values':{'c':{'Paid':true}}}",
	 .file = C_WITH(RELEASE LEVELS), .has = "'public':['Paid','Public']"},
	{"a newly classified column is marked", .stored = LAYOUT("extra", ""),
	 .file = C_WITH("'grant':'extra@x','internal':true,'target':'omit'"),
	 .has = "'marks':{'c':'new'"},
	{"a new one is asked about", .stored = TITLES,
	 .file = C_WITH("'grant':'extra@x','internal':true,'target':'omit'"), .has = "column:C"},
	{"a release column needs no mark",
	 .file = C_WITH("'target':'extra','samples':['x'],'release':true"),
	 .has = "'marks':{'c':''"},
	{"a guess is marked", .file = FILE_WITH(CLASS), .has = "'c':'guessed'"},
	{"positions are stored", .file = FILE_WITH(CLASS), .has = "'positions':{'c':1,'t':0}"},
	{"a salt is kept", .stored = LAYOUT("rights", ",'meanings':{'salt':'pepper'}"),
	 MEANS("'open'"), .has = "'salt':'pepper'"},
	{"other answers keep the sheets", .stored = LAYOUT("omit", ",'sheets':['A','B']"), "{}",
	 .has = "'sheets':['A','B']"},
	{"a group is answered", .stored = TITLES, "{'group':'t'}", .has = "'group':'t'"},
	{"a remark is answered", .stored = TITLES, "{'remarks':{'a':'Secret'}}",
	 .has = "'remarks':{'a':"},
	{"a draft's bare value is ignored", .stored = TITLES, "{'accepted':{'Paid':true}}",
	 .lacks = "Paid"},
	{"a meaning must be a word or terms", .stored = PUBLISHED, MEANS("1")},
	{"a meaning keeps the visibility column", .stored = VISIBLE, MEANS("'request'"),
	 .has = "'visibility':{'column':'c'"},
	{"a new column can get meanings", .stored = TITLES, MEANS("'request'"), FILE_WITH(CLASS),
	 .has = "'meaning':'request'"},
	{"an accepted secret still waits",
	 .stored = LAYOUT("omit",
			  ",'holds':['c'],'accepted':{'complete':true,'public':['c=Secret']}"),
	 .file = FILE_WITH(CLASS), .has = "value:C=Secret"},
	{"but not as visibility",
	 .stored = LAYOUT("omit", ",'visibility':{'column':'c','public':['Secret']}"),
	 .file = FILE_WITH(CLASS), .lacks = "value:C=Secret"},
	{"a repeated heading is no omission", .stored = "{'columns':{'t':'title','t#2':'omit'}}",
	 .file = TITLE_ONLY, .has = "'unmatched_columns':[]"},
	{"and is asked by its key", .stored = TITLES, .file = FILE_WITH("'key':'t#2','name':'T'"),
	 .has = "column:t#2"},
	{"a new sheet is asked", .stored = LAYOUT("omit", ",'sheet':'A','known_sheets':['A']"),
	 .file = "{'columns':[" TITLE "],'sheets':[{'name':'A'},{'name':'B'}]}", .has = "column:B"},
	{"without a file, nothing is asked", .stored = PUBLISHED, .lacks = "'questions'"},
	{"an ordinary column loses nothing", .stored = LAYOUT("keyword", ""), TARGET("gone"),
	 .has = "'c':'omit'"},
	{"a lost fee holds no new rows", .stored = LAYOUT("fee", ""), TARGET("gone"),
	 .lacks = "'lost'"},
	{"an unchanged column replaces none",
	 .stored = "{'columns':{'t':'title','c':'rights','d':'rights'}}",
	 .file = D_WITH("'samples':['x']"), .has = "'c':'rights'"},
	{"a successor's values go on waiting",
	 .stored = LAYOUT("rights", ",'holds':['c'],'accepted':{'complete':true}"),
	 "{'columns':{'d':'rights'}}", D_WITH(ONE("Paid", "undecided")), .has = "value:D=Paid"},
	{"a place in a longer file", .stored = PLACED("keyword"),
	 .file = "{'columns':[" TITLE ",{'key':'d'},{'key':'e'}]}", .is_stopped = true,
	 .has = "'replaced':{'d':'c'}"},
	{"meaning outranks place", .stored = PLACED("keyword"),
	 .file = "{'columns':[" TITLE ",{'key':'d'},{'key':'e','recognised':'keyword'}]}",
	 .is_stopped = true, .has = "'replaced':{'e':'c'}"},
	{"only the same place counts", .stored = LAYOUT("keyword", ",'positions':{'t':0,'c':3}"),
	 .file = D_WITH("'samples':['x']"), .is_stopped = true, .has = "'replaced':{}"},
	{"one column replaces only one",
	 .stored = "{'columns':{'t':'title','c':'keyword','e':'keyword@fr'}}",
	 .file = D_WITH("'recognised':'keyword'"), .is_stopped = true,
	 .has = "'replaced':{'d':'c'}"},
	{"an ordinary new column gets no suggestion", .stored = TITLES,
	 .file = C_WITH("'samples':['x'],'recognised':'keyword'"), .has = "'replacements':{}"},
	{"a stopped reading shows no gone column", .stored = LAYOUT("keyword", ""),
	 .file = TITLE_ONLY, .is_stopped = true, .notes_empty = true, .has = "'gone':[]"},
	{"terms are never just gone", .stored = PUBLISHED, .file = TITLE_ONLY, .notes_empty = true,
	 .has = "'gone':[]"},
	{"a review keeps a published column", .stored = PUBLISHED, .file = FILE_WITH(ACCESS),
	 .is_reviewed = true, .has = "'c':'accessRights'"},
	{"a new column stays open while another is missing", .stored = PUBLISHED,
	 .file = D_WITH("'samples':['x']"), .is_stopped = true, .is_reviewed = true,
	 .lacks = "'d':'omit'"},
	{"a listed column replaces none",
	 .stored = "{'columns':{'t':'title','c':'rights','d':'omit'}}",
	 .file = D_WITH("'recognised':'rights'"), .is_stopped = true, .has = "'replaced':{}"},
	{"a damaged list is cleaned", .stored = LAYOUT("rights", ",'lost':[1,'rights']"),
	 .lacks = "'lost'"},
};

static struct catalog_value *parse(const char *json)
{
	struct catalog_value *value = NULL;
	char *text = json != NULL ? strdup(json) : NULL;

	for (char *at = text; at != NULL && (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	if (text != NULL)
		assert_int_equal(
			catalog_json_read((struct catalog_span){(uint8_t *)text, strlen(text)},
					  &value, NULL),
			0);
	free(text);
	return value;
}

static void check(const struct rule *rule, const struct catalog_value *plan)
{
	struct catalog_buffer json = {0};
	char *text;

	assert_int_equal(catalog_json_write(plan, CATALOG_JSON_COMPACT, &json), 0);
	assert_int_equal(catalog_buffer_append(&json, "", 1), 0);
	text = (char *)json.bytes;
	for (char *at = text; (at = strchr(at, '"')) != NULL;)
		*at = '\'';
	if ((rule->has != NULL && strstr(text, rule->has) == NULL) ||
	    (rule->lacks != NULL && strstr(text, rule->lacks) != NULL))
		fail_msg("%s: %s", rule->name, text);
	catalog_buffer_close(&json);
}

static void test_rules(void **state)
{
	(void)state;
	for (const struct rule *rule = rules; rule < rules + sizeof rules / sizeof *rules; rule++) {
		struct catalog_value *maps[] = {parse(rule->stored),
						parse(rule->answers),
						parse(rule->file),
						parse(rule->similar),
						NULL,
						NULL,
						parse(rule->read)};
		struct node_plan_input input = {.stored = maps[0],
						.answers = maps[1],
						.description = maps[2],
						.similar = maps[3],
						.read = maps[6],
						.adopts = rule->adopts,
						.notes_empty = rule->notes_empty,
						.is_migrated = rule->is_migrated,
						.is_stopped = rule->is_stopped,
						.is_reviewed = rule->is_reviewed};
		bool is_valid = rule->has != NULL || rule->lacks != NULL;

		if (node_layout_plan(&input, &maps[4], NULL) != (is_valid ? 0 : -EINVAL))
			fail_msg("%s: wrong result", rule->name);
		if (is_valid) {
			check(rule, maps[4]);
			input.read = catalog_value_get(maps[4], "layout");
			assert_int_equal(node_layout_plan(&input, &maps[5], NULL), 0);
			if (!catalog_value_equal(input.read, catalog_value_get(maps[5], "layout")))
				fail_msg("%s: a second plan differs", rule->name);
		}
		for (size_t i = 0; i < sizeof maps / sizeof(struct catalog_value *); i++)
			catalog_value_free(maps[i]);
	}
}

static void test_unanswered(void **state)
{
	struct catalog_value *layout = parse(DECIDING), *plan;
	struct catalog_value *result =
		parse("{'new_columns':['T','N'],'new_values':[{'column':'C','value':'Public'},"
		      "{'column':'C','value':'Paid'},{'column':'T','value':'Other'}]}");

	(void)state;
	plan = node_layout_changes_unanswered(layout, result);
	check(&(struct rule){"columns", .has = "column:N", .lacks = "column:T"}, plan);
	check(&(struct rule){"values", .has = "value:C=Paid", .lacks = "value:C=Public"}, plan);
	check(&(struct rule){"a column that no longer decides", .lacks = "value:T"}, plan);
	catalog_value_free(plan);
	catalog_value_free(result);
	catalog_value_free(layout);
}

static void test_stored_layouts(void **state)
{
	static const char *const layouts[] = {
		"{}",
		"{'open':true,'columns':{'a':'none'},'language':'fr'}",
		"{'columns':{'t':'title','s':'omit','c':'omit'},'holds':['s','c'],'added':[]}",
		"{'columns':{'t':'title@fr','p':'omit','n#2':'extra'},'sheet':'A','grouped':true,"
		"'visibility':{'column':'p','public':['yes',''],'private':[]},'headings':{'x':'X'}"
		"}",
		"{'columns':{'t':'title','c':'omit','e':'omit'},'holds':['c'],'retired':['z'],"
		"'accepted':{'complete':true,'public':['old=1','c=a=b']},'empty':['e'],"
		"'lost':['license'],'positions':{'t':0,'c':1}}",
		SIMILAR("{'access':'none'}")};

	(void)state;
	for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++) {
		struct catalog_value *map = parse(layouts[i]), *again;
		struct node_layout layout;

		node_layout_codec_decode(map, &layout);
		again = node_layout_codec_encode(&layout);
		assert_true(catalog_value_equal(map, again));
		node_layout_close(&layout);
		catalog_value_free(again);
		catalog_value_free(map);
	}
}

static void test_restore(void **state)
{
	struct catalog_value *map = parse(SIMILAR("{'access':'open'}")),
			     *later = parse(SIMILAR("{'access':'none'}"));

	(void)state;
	assert_int_equal(node_layout_keep_meanings(later, map), 0);
	check(&(struct rule){"no loosening", .has = "'none'"}, later);
	assert_int_equal(node_layout_keep_meanings(map, later), 0);
	check(&(struct rule){"a restriction stays", .has = "'none'"}, map);
	catalog_value_free(map);
	catalog_value_free(later);
}

#define SOURCE(layout)     "{'layout':" layout "}"
#define ON_REQUEST(layout) "{'defaults':{'accessRights':'restricted'},'layout':" layout "}"
#define FEES(more)         "{'columns':{'a':'fee','b':'fee'},'positions':{'a':1,'b':0}" more "}"
#define OPENS(more)                                                                                \
	LAYOUT("omit", ",'holds':['c'],'meanings':{'values':{'c':{'Free':{'access':'open'}}}"      \
		       "}" more)

static void test_conversion(void **state)
{
	static const struct rule cases[] = {
		{"old rules are noted", SOURCE(TITLES), .has = "'old_rules':true,'version':5"},
		{"a publisher may have come from the row above",
		 SOURCE(LAYOUT("publisher.name", ",'version':4,'positions':{'c':0,'t':1}")),
		 .has = "'filled_down':true", .lacks = "old_rules"},
		{"but not to the right of the title",
		 SOURCE(LAYOUT("publisher.name", ",'version':4,'positions':{'c':1,'t':0}")),
		 .lacks = "filled_down"},
		{"version 3 has none", SOURCE(LAYOUT("fee", ",'version':3,'states_fees':true")),
		 .has = "'c':'fee'", .lacks = "old_rules"},
		{"switches go", SOURCE(LAYOUT("fee", ",'states_language':true")),
		 .lacks = "states_"},
		{"a further fee stays private", SOURCE(FEES("")), .has = "'a':'omit','b':'fee'"},
		{"unless it was published", SOURCE(FEES(",'states_fees':true")),
		 .has = "'a':'fee','b':'fee'"},
		{"or is chosen today", SOURCE(FEES(",'version':4")), .has = "'a':'fee','b':'fee'"},
		{"unsold products are asked again", SOURCE(SALES),
		 .has = "'private':['c=Retired'],'public':['c=Active','c=Wave 2']"},
		{"an answer that would now open a row is asked again", ON_REQUEST(OPENS("")),
		 .has = "'on_request':true", .lacks = "Free"},
		{"one that did so stays", ON_REQUEST(OPENS(",'states_open':true")), .has = "Free"},
		{"also without a default", SOURCE(OPENS("")), .has = "Free",
		 .lacks = "on_request"}};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *settings = parse(cases[i].stored);

		for (int round = 0; round < 2; round++) {
			assert_int_equal(node_layout_convert(settings), 0);
			check(&cases[i], settings);
		}
		catalog_value_free(settings);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_rules), cmocka_unit_test(test_unanswered),
		cmocka_unit_test(test_stored_layouts), cmocka_unit_test(test_restore),
		cmocka_unit_test(test_conversion)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
