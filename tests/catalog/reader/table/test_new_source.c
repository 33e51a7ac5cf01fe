/* How the table of a new source is read: the row check, proposed targets, terms and groups. */
#include "tests/test.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/model/columns.h"
#include "catalog/reader/core/fact.h"
#include "catalog/reader/reader.h"
#include "catalog/reader/table/rows.h"
#include "catalog/vocabulary/price.h"
#include "catalog/vocabulary/terms.h"

#define OPTIONS(...) ((struct catalog_reader_options){.is_source = true, __VA_ARGS__})
#define NEW          OPTIONS(.leave_out = ~0U)
#define PLAIN        ((struct catalog_reader_options){.leave_out = ~0U})
#define MAPPED(map)  OPTIONS(.maps = (const char *[]){map}, .map_count = 1)
#define PRINT(...)   assert_int_equal(catalog_buffer_print(__VA_ARGS__), 0)

/* Each aspect of a reading is written as one text. */
enum aspect { ROWS, COUNTS, MARKS, COLUMNS, TERMS, PRICES, ASPECTS };

static void on_fact(void *arg, const struct catalog_reader_fact *fact)
{
	struct catalog_buffer *texts = arg;
	const struct catalog_reader_row_check *rows = &fact->rows;

	if (rows->headings != CATALOG_READER_ROWS_UNSTATED) {
		PRINT(&texts[ROWS], "%s %s%s%s", catalog_reader_row_kind_name(rows->headings),
		      catalog_reader_row_kind_name(rows->cells), rows->doubt != NULL ? " ?" : "",
		      rows->doubt != NULL ? rows->doubt : "");
		PRINT(&texts[COUNTS], "%s %" PRIu64 " %" PRIu64, rows->example, rows->count,
		      rows->titles);
	}
	if (fact->kind == CATALOG_READER_FACT_COLUMN && fact->line == 2)
		PRINT(&texts[PRICES], "%s%s%s", fact->name,
		      fact->may_be_price                                             ? " asked"
		      : fact->proposed != NULL && strcmp(fact->proposed, "fee") == 0 ? " fee"
										     : "",
		      fact->lacks_currency ? " bare" : "");
	if (fact->proposed != NULL || fact->has_names || fact->is_personal)
		PRINT(&texts[MARKS], "%s=%s%s%s;", fact->name,
		      fact->proposed != NULL ? fact->proposed : "", fact->has_names ? " names" : "",
		      fact->is_personal ? " personal" : "");
}

static void print_columns(struct catalog_buffer *text, const struct catalog_value *listing)
{
	const struct catalog_value *tables =
		catalog_value_get(catalog_value_get(listing, "extra"), CATALOG_COLUMNS_KEY);
	const struct catalog_value *columns =
		catalog_value_get(catalog_value_first(tables), "columns");
	const char *description =
		catalog_listing_text(catalog_value_get(listing, "description"), NULL, NULL);

	PRINT(text, "%s", catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL));
	if (description != NULL)
		PRINT(text, " (%s)", description);
	for (size_t i = 0; i < catalog_value_count(columns); i++)
		PRINT(text, " %s",
		      catalog_value_get_text(catalog_value_at(columns, i, NULL), "name"));
	PRINT(text, ";");
}

static void print_terms(struct catalog_buffer *text, const struct catalog_reader_record *record)
{
	struct catalog_value *terms = catalog_terms_read(record->listing);
	const struct catalog_value *purposes = catalog_value_get(terms, "purposes");
	const char *key;

	if (catalog_value_get(record->listing, "accessRights") != NULL)
		PRINT(text, "%s",
		      catalog_value_get(terms, "access") != NULL
			      ? catalog_value_get_text(terms, "access")
			      : catalog_value_get_text(record->listing, "accessRights"));
	PRINT(text, "%s%s", record->is_open ? "unrestricted" : "",
	      catalog_value_get_text(terms, "fee"));
	if (catalog_value_get(terms, "personal_data") != NULL)
		PRINT(text, "%s", catalog_value_get_bool(terms, "personal_data") ? "yes" : "no");
	for (size_t i = 0; i < catalog_value_count(purposes); i++) {
		const char *answer = catalog_value_text(catalog_value_at(purposes, i, &key));

		PRINT(text, "%c%s", strcmp(answer, "permitted") == 0 ? '+' : '-', key);
	}
	PRINT(text, ";");
	catalog_value_free(terms);
}

static int on_record(void *arg, const struct catalog_reader_record *record)
{
	struct catalog_buffer *texts = arg;

	assert_null(record->problem);
	if (record->listing == NULL) {
		PRINT(&texts[COLUMNS], "%s %s;", record->is_doubtful ? "held" : "withdrawn",
		      record->hold.value);
		return 0;
	}
	print_columns(&texts[COLUMNS], record->listing);
	print_terms(&texts[TERMS], record);
	return 0;
}

static void expect(enum aspect aspect, struct catalog_reader_options options, const char *input,
		   const char *expected)
{
	struct catalog_buffer texts[ASPECTS] = {0};
	struct catalog_reader_error error = {0};

	options.described = on_fact;
	options.described_arg = texts;
	/* A refused table is described too. */
	(void)catalog_reader_read_bytes(
		(struct catalog_span){(const uint8_t *)input, strlen(input)}, &options, on_record,
		texts, &error);
	assert_int_equal(catalog_buffer_append(&texts[aspect], "", 1), 0);
	assert_string_equal((const char *)texts[aspect].bytes, expected);
	for (size_t i = 0; i < ASPECTS; i++)
		catalog_buffer_close(&texts[i]);
}

static const char dictionary[] = "Table,Field,Description\nhives,site,Place\nhives,frames,Count\n"
				 "hives,queen,Year\nharvests,weight,In kg\n";
static const char files[] = "Title,Download URL\nHives,https://example.org/1.csv\n"
			    "Hives,https://example.org/2.csv\nHives,https://example.org/3.csv\n";
static const char households[] =
	"name,village,phone\nAmina,Kiboko,0700 111\nJuma,Sokoni,0700 222\n";

static void test_row_check(void **state)
{
	static const char *const cases[][2] = {
		{"ID,Title\n1,Hives\n2,Honey\n", "dataset dataset"},
		{"Title,Description\n", "dataset dataset"},
		{"Dataset,Rows,Score\nHives,4,5\nHoney,6,7\n", "dataset dataset"},
		{"Name,Terms,Score,Rank\nHives,CC0,4,5\nHoney,CC0,6,7\n", "dataset dataset"},
		{"Title,Format,Score,Rank\nHives,CSV,4,5\nHoney,CSV,6,7\n", "dataset dataset"},
		{"Title,Description,Shelf,Score\nHives,All,A,5\nHoney,Some,B,7\n",
		 "dataset dataset"},
		{"Title,Description,Rank,Score\nHives,All,8,5\nHoney,Some,4,7\n",
		 "dataset data ?data"},
		{"Title,Description,Box\nHives,Text 1,5\nHoney,Text 2,9\n", "dataset dataset"},
		{"Name,Description,Weight\nJar,Glass,5\nTin,Steel,9\n", "data data"},
		{"Product,Price\nRates,5\nCalls,9\n", "dataset dataset"},
		{"Product,Monthly fee,Annual fee\nRates,5,50\nCalls,9,90\n", "dataset dataset"},
		{"Product,Sold,Price\nJar,3,5\nTin,8,9\n", "data data"},
		{"Product,Buyer,Price\nJar,Ann,5\nJar,Bo,5\nTin,Cy,9\n", "data data"},
		{"Product,Pitch,Lanes,Price/year,Floor price\nRates,Spot rates by "
		 "lane,40,2000,900\n",
		 "dataset dataset"},
		{"产品名称,亮点,线路,单价,底价\n运价,覆盖全国主要线路,40,12,9\n",
		 "dataset dataset"},
		{"Name,Description,Lanes,Price\nRates,Spot rates by lane,40,5\n",
		 "dataset dataset"},
		{"Product,Opinion,Rating,Price\nJar,It broke at once,2,5\n", "data data"},
		{"Name,Notes,Term,Fee\nAmina,Pays in two parts,2,50\n", "data data"},
		{"Name,Description,Licence\nAmina,Wells,CC0\nAmina,Rain,CC0\nJuma,Soil,CC0\n",
		 "dataset dataset ?title"},
		{"Product,Year,Net price\nRice,2020,5\nOats,2020,9\n", "data data"},
		{files, "file file"},
		{"table_name,column_name,data_type\nhives,site,text\nhives,frames,int\n",
		 "column column"},
		{"table_name,column_name,data_type\nhives,site,words\n", "column dataset"},
		{"Name,Type,Description\nsite,varchar(20),Place\nframes,int64,Count\n",
		 "dataset column ?column"},
		{"Dataset,Item\nHives,site_id\nHives,frame_count\nHives,queen_year\n",
		 "dataset column ?column"},
		{dictionary, "data column ?column"},
		{households, "data data"},
		{"name,village,phone,notes,clan\nAmina,Kiboko,0700 111,Away,A\n", "data data"},
		{"well,depth_m,latitude,longitude\nW1,30,-1.2,36.8\nW2,45,-1.3,36.9\n",
		 "data data"},
		{"Thing,Licence\nHives,CC0\nHoney,CC0\n", "data dataset ?title"},
		{"Title,Description,Licence\nHives,All,CC0\nLicence,Choose one,CC0\n",
		 "dataset dataset ?heading"},
		{"Key,Value,Help\ntitle,Hives,Be "
		 "brief\ndescription,All,Explain\nlicence,CC0,Choose\nkeywords,bees,List some\n",
		 "dataset dataset ?heading"},
		{"Key,Value\ntitle,Hives\ndescription,All\nlicence,CC0\nkeywords,bees\n",
		 "dataset dataset"},
		{"ID,Title\n1,Raw\n2,Raw\n3,Raw\n", "dataset dataset ?repeated"},
		{"ID,Title\n1,Raw\n2,Raw\n3,Raw\n4,Clean\n", "dataset dataset"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		expect(ROWS, NEW, cases[i][0], cases[i][1]);
	expect(COUNTS, NEW, files, "Hives 3 1");
}

static void test_overruled_check(void **state)
{
	struct catalog_reader_options closed = MAPPED("name=title");

	(void)state;
	expect(ROWS, MAPPED("name=title"), households, "dataset dataset");
	expect(ROWS, MAPPED("Table=title"), dictionary, "dataset column ?column");
	expect(ROWS, OPTIONS(.group_column = "none"), "ID,Title\n1,Raw\n2,Raw\n3,Raw\n",
	       "dataset dataset");
	expect(ROWS, OPTIONS(.rows = CATALOG_READER_ROWS_DATASET), households, "dataset data");
	closed.is_closed = true;
	expect(ROWS, closed, households, "");
	expect(MARKS, closed, households, "");
}

static void test_answers(void **state)
{
	(void)state;
	expect(COLUMNS, OPTIONS(.rows = CATALOG_READER_ROWS_COLUMN), dictionary,
	       "hives site frames queen;harvests weight;");
	expect(COLUMNS, OPTIONS(.rows = CATALOG_READER_ROWS_FILE), files, "Hives;");
	expect(COLUMNS, OPTIONS(.rows = CATALOG_READER_ROWS_DATASET), files, "Hives;Hives;Hives;");
	expect(COLUMNS, OPTIONS(.rows = CATALOG_READER_ROWS_DATASET),
	       "Title,column_name,data_type\nHives,site,text\n", "Hives;");
}

static void test_proposals(void **state)
{
	static const char *const cases[][2] = {
		{"Title,Terms,Legal\nA,CC BY 4.0,CC0\nB,By contract,CC0\n", "Terms=license;"},
		{"Title,Terms\nA,CC0\nB,Spring\nC,Autumn\n", ""},
		{"Title,Licence,Terms\nA,CC0,CC0\n", ""},
		{"Title,Review due,Stamp,Serial\nA,2024-05-01,2024-03-01,20240301\n", ""},
		{"Title,Officer,Email\nA,Amina,a@example.org\n", "Officer=omit names;Email=omit;"},
		{"Title,Who\nA,a@example.org\n", "Who=omit names;"},
		{"Title,Contact name,Contact email\nA,Amina,a@example.org\n",
		 "Contact name= names;"},
		{"Dataset,,Contact,\nTitle,Description,Name,Email\nA,B,Amina,a@example.org\n",
		 "Name= names;"},
		{"Título,Entidade responsável\nA,Câmara de Lisboa\n", ""},
		{"Title,Data owner\nA,Amina\n", "Data owner=omit names;"},
		{"SKU,Product,History from\nA1,Rates,2015\nA2,Calls,2019\n",
		 "SKU=identifier;Product=title;History from=temporal.start;"},
		{"ID,SKU,Title,Product\n1,A1,Rates,Road\n2,A2,Calls,Sea\n", ""},
		{"SKU,Title\nA1,Rates\nA1,Calls\n", ""},
		{"标题,English title\n甲,Rates\n", "English title=title@en;"},
		{"标题,英文标题,英文名称\n甲,Rates,Road\n", "英文标题=title@en;"},
		{"标题,Title (EN),英文名称\n甲,Rates,Road\n", ""},
		{"表名,字段名称,字段类型,英文名称\nt,甲,int,rate\n", ""},
		{"Title,Fields,Columns\nA,Biology,\"1,200\"\n", ""},
		{"Title,Fields\nA,\"date, lane\"\n", "Fields=column.names;"},
		{"Title,Owner team,Publisher\nA,Grid,Grid\n", ""},
		{"Title,Price,Personal data? (Y/N)\nA,5,Y\n",
		 "Price=fee;Personal data? (Y/N)=personal_data;"},
		{"Title,Sample\nA,https://a.example/a.csv\nB,Ask us\n", "Sample=sample;"},
		{"Title,Sample URL\nA,www.example.org/a.csv\n", "Sample URL=sample;"},
		{"标题,样例链接\n甲,https://a.example/a.csv\n", "样例链接=sample;"},
		{"name,price_usd,price_min\nA,99,80\n", "price_usd=fee;"},
		{"Title,Base Cost,Client Price\nA,$3,$12\n", "Client Price=fee;"},
		{"Title,Cost\nA,$3\n", "Cost=omit;"},
		{"Title,Access cost\nA,$3\n", "Access cost=fee;"},
		{"Title,Notes\nA,Ask Dana\n", "Notes=omit;"},
		{"name,title,notes\na,A,As in CKAN\n", ""},
		{"title,notes\nA,Ask Dana\n", "notes=omit;"},
		{"Title,Cost (USD),List price\nA,3,$12\n", "Cost (USD)=omit;List price=fee;"},
		{"Title,Cost,Partner price\nA,$3,$12\n", "Cost=omit;"},
		{"Titel,Preis,Kosten\nA,12 €,3 €\n", "Preis=fee;Kosten=omit;"},
		{"Title,Price,Currency,Billing period\nA,12,GBP,month\n",
		 "Price=fee;Currency=fee.currency;Billing period=fee.period;"},
		{"Title,Price,Fee currency\nA,12,GBP\n", "Price=fee;Fee currency=fee.currency;"},
		{"Title,Purchase price/year\nA,2000\n", "Purchase price/year=omit;"},
		{"Name,Dataset,Licence\nAmina,Wells,CC0\nAmina,Rain,CC0\n", "Name=omit;"},
		{"Name,Dataset,Licence\nAmina,Wells,CC0\n,Rain,CC0\n", "Name=omit;"},
		{"Title,Currency\nA,GBP\n", ""},
		{"Title,Net price,Currency,Billing period\nA,12,GBP,monthly\n",
		 "Net price=fee;Currency=fee.currency;Billing period=fee.period;"},
		{"Title,Rate,Billing period\nA,12,monthly\n", "Billing period=omit;"},
		{"Title,Price,Setup fee\nA,0,500\n", "Price=fee;Setup fee=fee;"},
		{"标题,价格（万元）,计费周期\n甲,5,年\n", "价格（万元）=fee;计费周期=fee.period;"},
		{"标题,价格,单位\n甲,3,万元/年\n乙,5,元/次\n", "价格=fee;单位=fee.currency;"},
		{"标题,价格,单位,收费周期\n甲,3,万元,年\n",
		 "价格=fee;单位=fee.currency;收费周期=fee.period;"},
		{"标题,价格,计费方式\n甲,3元,包年\n乙,5元,按次计费\n",
		 "价格=fee;计费方式=fee.period;"},
		{"标题,价格,计费方式,计费周期\n甲,3元,包年,年\n", "价格=fee;计费周期=fee.period;"},
		{"标题,价格,单位\n甲,3元,市统计局\n", "价格=fee;"},
		{"标题,单位\n甲,万元\n", ""},
		{"Title,Price,Unit\nA,$5,per call\nB,$9,month\n", "Price=fee;Unit=fee.period;"},
		{"Title,Price,Unit\nOil prices,$5,USD/barrel\n", "Price=fee;"},
		{"编号,标题,标题（英文）\na,甲,Rates\n", "标题（英文）=title@en;"},
		{"Title,Sample\nA,400 households\n", ""},
		{"ID,Title,DOI\na,A,10.5072/x\n", "DOI=identifier.doi;"},
		{"ID,Title,DOI (if any)\na,A,\n", "DOI (if any)=identifier.doi;"},
		{"DOI,Title,ID\n10.5072/x,A,a\n10.5072/y,B,b\n", ""},
		{"ID,Title,DOI\n,A,10.5072/x\n", ""},
		{"Title,DOI\nA,10.5072/x\n", ""},
		{"ID,Title,Paper DOI,DOI (paper)\na,A,10.5072/x,10.5072/x\n", ""},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		expect(MARKS, NEW, cases[i][0], cases[i][1]);
	expect(MARKS, MAPPED("Officer=contact.name"), "Title,Officer\nA,Amina\n",
	       "Officer= names;");
	/* The DOI identifies rows without an ID. */
	expect(COLUMNS, MAPPED("DOI=identifier.doi"),
	       "ID,Title,DOI,Download URL\n,A,10.5072/x,https://a.example/1.csv\n"
	       ",A,10.5072/x,https://a.example/2.csv\n",
	       "A;");
}

static void test_terms(void **state)
{
	(void)state;
	expect(TERMS, PLAIN,
	       "Title,Licence,AI training allowed?\nA,CC0,Yes\nB,CC0,No\nC,CC0,\nD,CC0,Ask us\n"
	       "E,CC0,Yes*\nF,CC0,x\nG,CC0,✓\nH,CC0,N/A\n",
	       "+ai-training;-ai-training;;+ai-training;"); /* the other rows wait */
	expect(TERMS, PLAIN, "Title,Licence,Price,Personal data\nA,CC0,5,Yes\n", ";");
	expect(TERMS,
	       OPTIONS(.is_closed = true,
		       .maps = (const char *[]){"title=title", "aitraining=extra"}, .map_count = 2),
	       "Title,AI training\nA,No\n", ";");
	expect(TERMS, MAPPED("P=fee"), "Title,P\nA,EUR 5\nB,Free\nC,0\nD,\n", "EUR 5;;;;");
	expect(TERMS, MAPPED("P=personal_data"), "Title,P\nA,Y\nB,None\nC,Addresses\nD,Unknown\n",
	       "yes;no;;;");
	expect(COLUMNS, PLAIN, "Title,Licence,AI training\nA,CC0,Do not publish\n",
	       "withdrawn Do not publish;");
	expect(TERMS, NEW, "标题,开放属性\n甲,有条件开放\n乙,不予开放\n丙,内部\n",
	       "request;none;"); /* the last row waits */
	expect(COLUMNS, NEW, "标题,开放属性\n丙,内部\n", "held 内部;");
}

static void test_fees(void **state)
{
	static const char several[] = "Title,P,Q,C\nA,$1,$9,\nB,,9,GBP\nC,Free,$9,\nD,Free,0,GBP\n";
	const char *maps[] = {"Title=title",    "P=fee",        "Q=fee",     "Monthly=fee",
			      "C=fee.currency", "B=fee.period", "p_usd=fee", "p_min=fee"};
	struct catalog_reader_options options = OPTIONS(.maps = maps, .map_count = COUNT(maps));

	(void)state;
	expect(TERMS, options, "Title,p_usd,B\nA,5,year\nB,$5,\n", "5 USD / year;p_usd: $5;");
	expect(TERMS, options, "Title,P,B\nA,$5,Monthly\nB,$5,one-off\nC,$5,seat\n",
	       "$5 (Monthly);$5 (one-off);$5 / seat;");
	expect(TERMS, options, "Title,p_min\nA,5\n", "p_min: 5;");
	expect(TERMS, options, several, "P: $1; Q: $9;Q: 9 GBP;P: Free; Q: $9;;");
	expect(TERMS, options, "Title,Monthly\nA,$5\n", "Monthly: $5;");
	expect(TERMS, options, "Title,P,Q,C,B\nA,1,9,GBP,3 years\n",
	       "P: 1 GBP; Q: 9 GBP; B: 3 years;");
	expect(TERMS, options,
	       "Title,P,C,B\nA,12,GBP,month\nB,GBP 5,GBP,per year\nC,0,GBP,year\nD,Ask "
	       "us,GBP,year\nE,,GBP,year\n",
	       "12 GBP / month;GBP 5 (per year);0 GBP / year;Ask us;;");
}

static void test_fees_keep_what_headings_say(void **state)
{
	static const char *const cases[][3] = {
		{"Price", "5", "5;"},
		{"List price (GBP) *", "5", "5 GBP;"},
		{"Price GBP", "5", "5 GBP;"},
		{"Price (GBP", "5", "5 GBP;"},
		{"Price ()", "5", "Price (): 5;"},
		{"Price (GBP)", "GBP 5", "GBP 5;"},
		{"Price (GBP)", "EUR 5", "Price (GBP): EUR 5;"},
		{"Price (GBP)", "from 100", "Price (GBP): from 100;"},
		{"Price (CAD)", "$5", "Price (CAD): $5;"},
		{"price_usd", "5/month", "price_usd: 5/month;"},
		{"price_pkr", "250", "250 PKR;"},
		{"Price (£)", "£5", "£5;"},
		{"Price (per user)", "£5", "Price (per user): £5;"},
		{"Price (per user)", "Ask us", "Price (per user): Ask us;"},
		{"价格（万元）", "5", "5 万元;"},
		{"价格【万元】", "5-10", "5-10 万元;"},
		{"价格（万元）", "5起", "价格（万元）: 5起;"},
		{"价格（万元）", "500元", "价格（万元）: 500元;"},
		{"价格（万元）", "5万元", "5万元;"},
		{"每次价格", "5元", "每次价格: 5元;"},
		{"Price per user", "£5", "Price per user: £5;"},
		{"Price (GBP) per user", "5", "Price (GBP) per user: 5;"},
		{"Net price", "£5", "Net price: £5;"},
		{"Set-up fee", "£5", "Set-up fee: £5;"},
	};
	char map[64], table[64];
	const char *maps[] = {map};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		(void)snprintf(map, sizeof map, "%s=fee", cases[i][0]);
		(void)snprintf(table, sizeof table, "Title,%s\nA,%s\n", cases[i][0], cases[i][1]);
		expect(TERMS, OPTIONS(.maps = maps, .map_count = 1), table, cases[i][2]);
	}
}

/* Each heading ends with "|". */
static void expect_prices(const char *headings, const char *expected)
{
	for (int len; (len = (int)strcspn(headings, "|")) > 0; headings += len + 1) {
		char table[100], text[100];

		(void)snprintf(table, sizeof table, "Title,\"%.*s\",Licence\nA,2000,CC0\n", len,
			       headings);
		(void)snprintf(text, sizeof text, "%.*s%s", len, headings, expected);
		expect(PRICES, NEW, table, text);
	}
}

static void test_headings_of_prices(void **state)
{
	(void)state;
	expect_prices(
		"Price/year|EUR/year|$/month|Price (excl. VAT)|Price per day|Net price|"
		"Price NET|Price per 1,000 calls|Price per vessel|Price incl. 19% VAT|"
		"Annual subscription (USD)|unitPrice|Price (US$ p.a.)|Licence fee (GBP a year)|"
		"Price/dataset|Prix HT|"
		"单价|报价|年费|目录价|含税单价（元/千次）|标准价格（万元/年）|元/次|"
		"單價（新台幣）|服务费|对外报价|",
		" fee");
	expect_prices(
		"Cost (USD)|Purchase price|Floor price (EUR)|Cost price|Unit cost|Price (partner)|"
		"Price MIN|Price per reseller|Wholesale price/year|Price 2019|Fee (%)|"
		"Transfer price|Price per kg|EUR|"
		"渠道价格|成本价|底价|采购单价|价格（代理）|结算价|",
		" asked");
	expect_prices("Year|Feed|Coffee|Price index|Cost centre|Revenue (EUR)|Records per day|"
		      "Price unit|Price period|Fee currency|"
		      "评价|数据价值|单元|计费周期|价格单位|",
		      "");
}

static void test_any_heading_can_be_read(void **state)
{
	static const char *const parts[] = {"price", " per ", "€", "%", "（",
					    "元",    "1",     "/", "ﷺ", "\xe4"};
	unsigned seed = 20270103;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 500; round++) {
		char heading[1000] = "purchase ", *end = heading + strlen(heading);

		for (int n = rand_r(&seed) % 150; n > 0; n--)
			end = stpcpy(end, parts[(size_t)rand_r(&seed) % COUNT(parts)]);
		assert_false(catalog_price_is_clear(heading));
	}
}

static void test_units_and_free_products(void **state)
{
	static const char *const cases[][3] = {
		{"Price", "EUR 5", "EUR 5;"},
		{"Price (EUR/year)", "5", "5 EUR/year;"},
		{"EUR/year", "5", "EUR/year: 5;"},
		{"Price (EUR excl. VAT)", "5", "Price (EUR excl. VAT): 5;"},
		{"Price €", "5", "Price €: 5;"},
		{"年费", "5元", "年费: 5元;"},
		{"价格（元/年）", "５００", "５００ 元/年;"},
		{"Price", "Free", "Free;"},
		{"Price", "0", "0;"},
		{"Price", "None", ";"},
	};
	char map[64], table[64];
	const char *maps[] = {map};
	struct catalog_reader_options options =
		OPTIONS(.maps = maps, .map_count = 1, .is_on_request = true);

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		(void)snprintf(map, sizeof map, "%s=fee", cases[i][0]);
		(void)snprintf(table, sizeof table, "Title,%s\nA,%s\n", cases[i][0], cases[i][1]);
		expect(TERMS, options, table, cases[i][2]);
	}
	expect(TERMS, options, "Title,Price,Licence\nA,Free,CC0\n", ";");
	options.is_on_request = false;
	expect(TERMS, options, "Title,Price,Access\nA,Free,Restricted\nB,Free,\n", "requestFree;;");
	expect(PRICES, options, "Title,Price\nA,$9\nB,5\n", "Price bare");
	options.currency = "KES";
	expect(TERMS, options, "Title,Price\nA,$9\nB,5\nC,Ask us\n", "$9;5 KES;Ask us;");
}

static int count_record(void *arg, const struct catalog_reader_record *record)
{
	*(size_t *)arg += record->listing != NULL;
	return 0;
}

/* Of the four rows, the last `wide` ones have one cell more than the limit. */
static void test_width_of_a_transposed_table(void **state)
{
	static const char *const names[] = {"id", "title", "description", "keywords"};

	(void)state;
	for (size_t wide = 0; wide <= COUNT(names); wide++) {
		struct catalog_buffer input = {0};
		struct catalog_reader_error error = {0};
		size_t count = 0;
		int r;

		for (size_t i = 0; i < COUNT(names); i++) {
			PRINT(&input, "%s", names[i]);
			for (int k = 1; k < CATALOG_READER_ROWS_CELLS_MAX; k++)
				PRINT(&input, ",rice%d", k);
			PRINT(&input, "%s\n", i + wide >= COUNT(names) ? ",tea" : "");
		}
		r = catalog_reader_read_bytes((struct catalog_span){input.bytes, input.len}, &NEW,
					      count_record, &count, &error);
		assert_int_equal(r, wide > 0 ? -EBADMSG : 0);
		assert_int_equal(count, wide > 0 ? 0 : CATALOG_READER_ROWS_CELLS_MAX - 1);
		if (wide > 0)
			assert_non_null(strstr(error.text, "each dataset in its own row"));
		catalog_buffer_close(&input);
	}
}

/* A row holds one property of all datasets, so skipping it could lift a restriction. */
static void test_unreadable_row_of_a_transposed_table(void **state)
{
	static const char *const rows[] = {"id,a,b\n", "title,Rice,2\" tea\n", "license,CC0,CC0\n",
					   "keywords,\"grain, food\",leaf\n", ""};

	(void)state;
	for (size_t bad = 0; bad < COUNT(rows); bad++) {
		struct catalog_buffer input = {0};
		struct catalog_reader_error error = {0};
		char expected[64];
		size_t count = 0;
		int r;

		for (size_t i = 0; i < COUNT(rows); i++)
			PRINT(&input, "%s%s", i == bad ? "Access,\"Restricted,Public\n" : "",
			      rows[i]);
		r = catalog_reader_read_bytes((struct catalog_span){input.bytes, input.len}, &NEW,
					      count_record, &count, &error);
		assert_int_equal(count, 0);
		assert_int_equal(r, -EBADMSG);
		snprintf(expected, sizeof expected, "row %zu has an unclosed quotation mark",
			 bad + 1);
		assert_non_null(strstr(error.text, expected));
		assert_string_equal(error.kind, CATALOG_READER_ERROR_DAMAGED);
		catalog_buffer_close(&input);
	}
}

/* Append the record's description, or the line of a rejected row. */
static int add_description(void *arg, const struct catalog_reader_record *record)
{
	if (record->listing == NULL)
		PRINT(arg, "(%s)", record->place);
	else
		PRINT(arg, "[%s]",
		      catalog_value_get_text(catalog_value_get(record->listing, "description"),
					     "und"));
	return 0;
}

/* Read the rows below a header, with each kind of line end in the place of "/". */
static void assert_descriptions(const char *rows, const char *expected)
{
	static const char *const ends[] = {"\n", "\r\n", "\r"};

	for (size_t i = 0; i < COUNT(ends); i++) {
		struct catalog_buffer input = {0}, found = {0};
		struct catalog_reader_error error = {0};

		PRINT(&input, "id,title,description,comment%s", ends[i]);
		for (const char *at = rows; *at != '\0'; at++)
			if (*at == '/')
				PRINT(&input, "%s", ends[i]);
			else
				PRINT(&input, "%c", *at);
		assert_int_equal(catalog_reader_read_bytes(catalog_buffer_span(&input), &NEW,
							   add_description, &found, &error),
				 0);
		assert_int_equal(catalog_buffer_append(&found, "", 1), 0);
		assert_string_equal((const char *)found.bytes, expected);
		catalog_buffer_close(&found);
		catalog_buffer_close(&input);
	}
}

static void test_missing_quotation_mark_rejects_one_row(void **state)
{
	static const char *const bad[] = {"1,\"Wells,a,memo",
					  "1,Wells,\"a, b,memo",
					  "1,Wells,\"a",
					  "1,Wells,a,\"memo",
					  "\"1\",\"Wells,\"a\",\"memo\"",
					  "1,Wells,\"a,\"top/memo\"",
					  "1,Wells,\"a,memo 24\" wide"};
	static const char *const later[] = {"Pipes", "\"Pipes, old\"", "12\" pipes",
					    "A \"new\" map"};

	(void)state;
	for (size_t i = 0; i < COUNT(bad) * COUNT(later); i++) {
		char rows[200];

		snprintf(rows, sizeof rows, "%s/2,Rain,b,memo/3,%s,c,memo/4,Soil,d,memo/",
			 bad[i % COUNT(bad)], later[i / COUNT(bad)]);
		assert_descriptions(rows, "(record 1 (line 2))[b][c][d]");
	}
}

static void test_lines_after_an_unclosed_mark_are_counted(void **state)
{
	(void)state;
	assert_descriptions("1,Wells,\"a/2,Rain,b//3,Map,c,memo/4,Soil,d,memo/",
			    "(record 1 (line 2))(record 2 (line 3))[c][d]");
}

static void test_harmless_quotation_marks_reject_nothing(void **state)
{
	static const char *const cases[][2] = {
		{"2,Pipes,b ¾\"", "[a][b ¾\"][c]"},
		{"2,Pipes,b 12\"", "[a][b 12\"][c]"},
		{"2,Pipes,the \"b\"", "[a][the \"b\"][c]"},
		{"2,Pipes,the \"b, c\"", "[a][the \"b][c]"},
		{"2,Pipes,\"b\"\"\"", "[a][b\"][c]"},
		{"2,Pipes,\"b, c\" ", "[a][b, c][c]"},
		{"2,Pipes,b\",memo", "[a][b\"][c]"},
		{"2,Pipes,\"b, 12\" wide\",memo", "[a][b, 12 wide\"][c]"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		char rows[200];

		snprintf(rows, sizeof rows, "1,Rain,a/%s/3,Soil,c/", cases[i][0]);
		assert_descriptions(rows, cases[i][1]);
	}
}

static void test_empty_cells_in_groups(void **state)
{
	const struct catalog_reader_options grouped = OPTIONS(.group_column = "Title");

	(void)state;
	expect(TERMS, grouped, "Title,Access\nA,Public\nA,\nB,Public\nB,Public\nC,Restricted\nC,\n",
	       ";Public;request;");
	expect(TERMS, grouped, "Title,Access restrictions\nA,None\nA,\nB,None\nB,None\n",
	       ";unrestricted;");
	expect(TERMS, grouped,
	       "Title,Commercial use\nA,Yes\nA,\nB,Yes\nB,No\nC,\nC,No\nD,Yes\nD,Y\n",
	       ";-commercial;-commercial;+commercial;");
}

static void test_dictionaries(void **state)
{
	static const char schemas[] =
		"table_schema,table_name,column_name,data_type\n"
		"north,hives,a,int\n,hives,b,int\nsouth,hives,c,int\nnorth,hives,d,int\n";
	static const char publishers[] = "Publisher,table_name,column_name,data_type\n"
					 "North,hives,a,int\n,hives,b,int\nSouth,hives,c,int\n";

	(void)state;
	expect(COLUMNS, OPTIONS(.rows = CATALOG_READER_ROWS_COLUMN), schemas,
	       "hives a b d;hives c;");
	expect(COLUMNS, OPTIONS(.rows = CATALOG_READER_ROWS_COLUMN), publishers,
	       "hives a b;hives c;");
	expect(COLUMNS, MAPPED("F=column.names"), "Title,F\nA,\" a ,,b(c,d)、e|a\nf(\"\nB,\nC,g\n",
	       "A a b(c,d) e f(;B;C g;");
	expect(COLUMNS, MAPPED("F=column.name"), "Title,F\nA,\"a,b\"\n", "A a,b;");
	expect(COLUMNS, NEW, schemas, "hives a b c d;");
	expect(COLUMNS, NEW, publishers, "hives a b c;");
	expect(MARKS, NEW, schemas, "table_schema=keyword;");
	expect(COLUMNS, NEW, "TABLE_NAME,TABLE_COMMENT,COLUMN_NAME,DATA_TYPE\nhives,All,a,int\n",
	       "hives (All) a;");
	expect(COLUMNS, NEW, "表名,表说明,字段名称,字段类型\nhives,蜂箱,a,int\nhives,蜂箱,b,int\n",
	       "hives (蜂箱) a b;");
}

static void test_resource_name(void **state)
{
	(void)state;
	expect(COLUMNS, PLAIN, "resource_name,format,tags\nHives,CSV,bees\n", "Hives;");
	expect(COLUMNS, PLAIN, "resource_name,Data product,format\nh.csv,Hives,CSV\n", "Hives;");
	expect(COLUMNS, PLAIN, "package_id,resource_name,format\n1,h.csv,CSV\n", "");
}

#define CONTRACT "apiVersion: v3.0.2\nkind: DataContract\nid: hives\nname: Hives\nstatus: active\n"

static void test_contracts(void **state)
{
	static const char columns[] = CONTRACT
		"schema:\n- name: t\n  properties:\n"
		"  - {name: a, tags: [Confidential]}\n"
		"  - {name: b, tags: ['sensitivity: high']}\n"
		"  - {name: c, customProperties: [{property: dataClassification, value: C3}]}\n"
		"  - {name: d, customProperties: [{property: sensitivity, value: public}]}\n"
		"  - {name: keeper_email, tags: [secretariat, '']}\n";

	(void)state;
	expect(COLUMNS, NEW, columns, "Hives d keeper_email;");
	expect(MARKS, NEW, columns, "t.keeper_email= personal;");
	expect(COLUMNS, NEW, CONTRACT "tags: [bees, secret]\n", "held secret;");
	expect(COLUMNS, NEW, CONTRACT "customProperties: [{property: sensitivity, value: high}]\n",
	       "held high;");
	expect(COLUMNS, NEW, CONTRACT "customProperties: [{property: sensitivity, value: none}]\n",
	       "Hives;");
	expect(COLUMNS, OPTIONS(.leave_out = 0), CONTRACT "tags: [secret]\n", "Hives;");
}

static void test_joined_column_names_are_split_again(void **state)
{
	static const char *const separators[] = {",",  " ; ", "|", "\r\n", "，",
						 "；", "、",  "،", ",\t,"};
	static const char *const endings[] = {"",        " b",         "港",         ")",
					      " (a, b)", "（甲、乙）", " (a (b), c)"};
	unsigned seed = 20270102;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 200; round++) {
		struct catalog_buffer input = {0}, names = {0};

		PRINT(&input, "Title,F\nA,\"id");
		PRINT(&names, "A id");
		for (int n = rand_r(&seed) % 12; n > 0; n--) {
			const char *ending = endings[(size_t)rand_r(&seed) % COUNT(endings)];

			for (int copies = 1 + rand_r(&seed) % 2; copies > 0; copies--)
				PRINT(&input, "%sn%d%s",
				      separators[(size_t)rand_r(&seed) % COUNT(separators)], n,
				      ending);
			PRINT(&names, " n%d%s", n, ending);
		}
		PRINT(&input, "\"\n%c", '\0');
		PRINT(&names, ";%c", '\0');
		expect(COLUMNS, MAPPED("F=column.names"), (const char *)input.bytes,
		       (const char *)names.bytes);
		catalog_buffer_close(&input);
		catalog_buffer_close(&names);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_row_check),
		cmocka_unit_test(test_overruled_check),
		cmocka_unit_test(test_answers),
		cmocka_unit_test(test_proposals),
		cmocka_unit_test(test_terms),
		cmocka_unit_test(test_fees),
		cmocka_unit_test(test_width_of_a_transposed_table),
		cmocka_unit_test(test_unreadable_row_of_a_transposed_table),
		cmocka_unit_test(test_missing_quotation_mark_rejects_one_row),
		cmocka_unit_test(test_lines_after_an_unclosed_mark_are_counted),
		cmocka_unit_test(test_harmless_quotation_marks_reject_nothing),
		cmocka_unit_test(test_headings_of_prices),
		cmocka_unit_test(test_any_heading_can_be_read),
		cmocka_unit_test(test_units_and_free_products),
		cmocka_unit_test(test_fees_keep_what_headings_say),
		cmocka_unit_test(test_empty_cells_in_groups),
		cmocka_unit_test(test_dictionaries),
		cmocka_unit_test(test_resource_name),
		cmocka_unit_test(test_contracts),
		cmocka_unit_test(test_joined_column_names_are_split_again),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
