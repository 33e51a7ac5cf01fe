#include "node/mcp/tool.h"

#include <errno.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/search/index/facets.h"
#include "node/mcp/dataset.h"
#include "node/mcp/member.h"
#include "node/mcp/receipt.h"
#include "node/mcp/search.h"

#define PARAMETERS_MAX (CATALOG_INDEX_FACETS_COUNT + 15)
#define DIGITS_MAX     9

enum kind { TEXT, NUMBER };
enum need { OPTIONAL, NEEDED };

struct parameter {
	const char *name;
	enum kind kind;
	enum need need;
	const char *choices; /* separated by spaces; NULL: any */
	const char *text;
};

struct node_mcp_tool {
	const char *name, *title, *text;
	node_mcp_tool_answer *answer;
	struct parameter parameters[PARAMETERS_MAX]; /* the rest: a NULL name */
};

/* clang-format off: rows are read as text */

#define LANG_PARAMETER                                                                             \
	{                                                                                          \
		"lang", TEXT, OPTIONAL, NULL,                                                      \
			"Preferred language for titles and descriptions, such as fr, pt-BR or zh." \
	}
#define FACET_PARAMETER(number, id, name, title, value, choices, help)                             \
	{name, TEXT, OPTIONAL, choices, help},

static const struct node_mcp_tool tools[] = {
	{"search_datasets",
	 "Search datasets",
	 "Search the datasets of all members by keywords and filters. Results are sorted by "
	 "relevance and include the publisher and reuse terms. Places and periods in q raise "
	 "matching datasets but do not filter; understood lists them. total counts full matches, "
	 "and more the partial matches that follow. A result with translated matched through a "
	 "translation or synonym. A result with semantic is only similar in meaning, and may be "
	 "unrelated. left_out counts the matches that each filter excluded because "
	 "they state no value. Pass the member and id of a result to get_dataset for full details.",
	 node_mcp_search_answer,
	 {{"q", TEXT, OPTIONAL, NULL,
	   "Topic words, and optionally a place and a period, such as: traffic accidents Taiwan "
	   "2015. Use \"double quotes\" for a phrase, -word to exclude a word and column:name for "
	   "a column name. Omit q to list all datasets, newest first."},
	  CATALOG_INDEX_FACETS(FACET_PARAMETER){
		  "usage", TEXT, OPTIONAL, NULL,
		  "Filter by permitted purpose, country or both, such as \"research in KE\"."},
	  {"time", TEXT, OPTIONAL, NULL,
	   "Filter by temporal coverage that overlaps this interval, such as 1990..2000."},
	  {"bbox", TEXT, OPTIONAL, NULL,
	   "Filter by spatial coverage that intersects this bounding box: west,south,east,north in "
	   "degrees."},
	  {"since", TEXT, OPTIONAL, NULL,
	   "Only datasets modified on or after this date, such as 2024-01-31."},
	  {"sort", TEXT, OPTIONAL, "relevance modified entry",
	   "Sort order: relevance (default), modified (recently modified first) or entry (newest "
	   "log entry first)."},
	  {"limit", NUMBER, OPTIONAL, NULL, "Maximum number of results, 1 to 20 (default 5)."},
	  {"cursor", TEXT, OPTIONAL, NULL,
	   "Cursor from the previous response, to get the next page."},
	  {"literal", TEXT, OPTIONAL, "yes no",
	   "yes searches for the words only, without recognising places and periods."},
	  {"translate", TEXT, OPTIONAL, "yes no", "no turns off translations and synonyms."},
	  {"semantic", TEXT, OPTIONAL, "yes no",
	   "no turns off results that are similar in meaning, on nodes that offer them."},
	  {"copies", TEXT, OPTIONAL, "yes no",
	   "yes lists the same dataset at other members with each result."},
	  {"like", TEXT, OPTIONAL, NULL,
	   "Datasets with the same title are one result. Pass the like.key of a result to list "
	   "them, or all to turn off grouping."},
	  {"lang", TEXT, OPTIONAL, NULL,
	   "Language of q, and preferred language of results, such as fr, pt-BR or zh."}}},
	{"get_dataset",
	 "Get a dataset",
	 "Get the details of a dataset: description, files, columns, terms of use, contact, "
	 "citation and signature verification status.",
	 node_mcp_dataset_answer,
	 {{"member", TEXT, NEEDED, NULL, "Short name of the member, from a search result."},
	  {"id", TEXT, NEEDED, NULL, "Dataset id, from a search result."},
	  LANG_PARAMETER}},
	{"list_members",
	 "List members",
	 "List the member institutions and their contact details, sorted by number of datasets, "
	 "highest first.",
	 node_mcp_member_answer,
	 {{"q", TEXT, OPTIONAL, NULL, "Only members whose name or title contains this text."},
	  {"country", TEXT, OPTIONAL, NULL,
	   "Only members in this country: a two-letter code, such as KE."},
	  {"sector", TEXT, OPTIONAL, NULL, "Only members in this sector."},
	  {"limit", NUMBER, OPTIONAL, NULL, "Maximum number of members, 1 to 200 (default 50)."},
	  {"offset", NUMBER, OPTIONAL, NULL, "Number of members to skip."}}},
	{"check_receipt",
	 "Check a receipt",
	 "Verify the signed proof that a member lists a dataset, has changed or withdrawn it, or "
	 "never listed it. Pass either member and id, or the text of an existing receipt.",
	 node_mcp_receipt_answer,
	 {{"member", TEXT, OPTIONAL, NULL, "Short name of the member."},
	  {"id", TEXT, OPTIONAL, NULL, "Dataset id."},
	  {"receipt", TEXT, OPTIONAL, NULL,
	   "Full text of a receipt (a .tlog-proof file), instead of member and id."}}},
};

/* clang-format on */

const struct node_mcp_tool *node_mcp_tool_named(const char *name)
{
	for (size_t i = 0; i < sizeof tools / sizeof *tools; i++)
		if (strcmp(tools[i].name, name) == 0)
			return &tools[i];
	return NULL;
}

/* --- as JSON Schema ------------------------------------------------------------------------ */

/* Append to a list that may be NULL, and is then or when out of memory. */
static struct catalog_value *with(struct catalog_value *list, struct catalog_value *child)
{
	if (list != NULL && catalog_value_append(list, child) == 0)
		return list;
	if (list == NULL)
		catalog_value_free(child);
	catalog_value_free(list);
	return NULL;
}

static struct catalog_value *parameter_schema(const struct parameter *parameter)
{
	struct catalog_value *choices = catalog_value_new_list();
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_text(&fields, "type", parameter->kind == NUMBER ? "integer" : "string");
	catalog_map_text(&fields, "description", parameter->text);
	for (const char *at = parameter->choices; at != NULL && *at != '\0';
	     at += strspn(at, " ")) {
		size_t len = strcspn(at, " ");

		choices = with(choices, catalog_value_new_string_n(at, len));
		at += len;
	}
	if (parameter->choices != NULL)
		catalog_map_value(&fields, "enum", choices);
	else
		catalog_value_free(choices);
	return fields;
}

static struct catalog_value *tool_schema(const struct node_mcp_tool *tool)
{
	struct catalog_value *required = catalog_value_new_list();
	struct catalog_value *properties, *schema;

	properties = catalog_map_new();
	for (const struct parameter *one = tool->parameters; one->name != NULL; one++) {
		catalog_map_value(&properties, one->name, parameter_schema(one));
		if (one->need == NEEDED)
			required = with(required, catalog_value_new_string(one->name));
	}
	schema = catalog_map_new();
	catalog_map_text(&schema, "type", "object");
	catalog_map_value(&schema, "properties", properties);
	catalog_map_value(&schema, "required", required);
	catalog_map_bool(&schema, "additionalProperties", false);
	return schema;
}

struct catalog_value *node_mcp_tool_list(void)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < sizeof tools / sizeof *tools; i++) {
		struct catalog_value *hints, *fields;

		hints = catalog_map_new(); /* that it may be called without asking anybody */
		catalog_map_bool(&hints, "readOnlyHint", true);
		catalog_map_bool(&hints, "openWorldHint", false);
		fields = catalog_map_new();
		catalog_map_text(&fields, "name", tools[i].name);
		catalog_map_text(&fields, "title", tools[i].title);
		catalog_map_text(&fields, "description", tools[i].text);
		catalog_map_value(&fields, "inputSchema", tool_schema(&tools[i]));
		catalog_map_value(&fields, "annotations", hints);
		list = with(list, fields);
	}
	return list;
}

/* --- arguments ----------------------------------------------------------------------------- */

/* A whole number, also where it came as text or with a point; NULL if it is none. */
static struct catalog_value *read_number(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (catalog_value_type(value) == CATALOG_VALUE_INT)
		return catalog_value_clone(value);
	if (catalog_value_type(value) == CATALOG_VALUE_DOUBLE && catalog_value_double(value) >= 0 &&
	    catalog_value_double(value) < 1e9)
		return catalog_value_new_int((int64_t)catalog_value_double(value));
	if (text == NULL || text[0] == '\0' || strlen(text) > DIGITS_MAX ||
	    text[strspn(text, "0123456789")] != '\0')
		return NULL;
	return catalog_value_new_int(strtol(text, NULL, 10));
}

/* A text, or a list of them, also where a number or a yes came; NULL if it is none. */
static struct catalog_value *read_text(const struct catalog_value *value)
{
	char number[24];

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_INT:
		(void)snprintf(number, sizeof number, "%" PRId64, catalog_value_int(value));
		return catalog_value_new_string(number);
	case CATALOG_VALUE_BOOL:
		return catalog_value_new_string(catalog_value_bool(value) ? "yes" : "no");
	case CATALOG_VALUE_STRING:
	case CATALOG_VALUE_LIST: return catalog_value_clone(value);
	case CATALOG_VALUE_NULL:
	case CATALOG_VALUE_DOUBLE:
	case CATALOG_VALUE_MAP: break;
	}
	return NULL;
}

static int unknown(const struct node_mcp_tool *tool, const char *name, struct node_error *error)
{
	char names[400] = "";
	size_t len = 0;

	for (const struct parameter *one = tool->parameters; one->name != NULL; one++)
		if (len < sizeof names)
			len += (size_t)snprintf(names + len, sizeof names - len, "%s%s",
						len > 0 ? ", " : "", one->name);
	return node_error_set(error, -EINVAL,
			      "%s: unknown parameter \"%.40s\"; valid parameters: %s", tool->name,
			      name, names);
}

/* Put one argument into given.  What is null or empty was not given. */
static int read_argument(const struct node_mcp_tool *tool, const char *name,
			 const struct catalog_value *value, struct catalog_value *given,
			 struct node_error *error)
{
	const struct parameter *parameter = tool->parameters;
	const char *text = catalog_value_text(value);
	struct catalog_value *read;

	while (parameter->name != NULL && strcmp(parameter->name, name) != 0)
		parameter++;
	if (parameter->name == NULL)
		return unknown(tool, name, error);
	if (catalog_value_type(value) == CATALOG_VALUE_NULL || (text != NULL && text[0] == '\0'))
		return 0;
	read = parameter->kind == NUMBER ? read_number(value) : read_text(value);
	if (read == NULL)
		return node_error_set(error, -EINVAL, "%s: %s must be %s", tool->name, name,
				      parameter->kind == NUMBER ? "an integer" : "a string");
	return catalog_value_set(given, name, read);
}

int node_mcp_tool_call(const struct node_mcp_tool *tool, const struct node_mcp *mcp,
		       const struct catalog_value *arguments, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	struct catalog_value *given = catalog_value_new_map();
	int r = given != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; i < catalog_value_count(arguments) && r == 0; i++) {
		const char *name;
		const struct catalog_value *value = catalog_value_at(arguments, i, &name);

		r = read_argument(tool, name, value, given, ret_error);
	}
	for (const struct parameter *one = tool->parameters; r == 0 && one->name != NULL; one++)
		if (one->need == NEEDED && catalog_value_get(given, one->name) == NULL)
			r = node_error_set(ret_error, -EINVAL, "%s: missing parameter \"%s\"",
					   tool->name, one->name);
	if (r == 0)
		r = tool->answer(mcp, given, ret_answer, ret_error);
	catalog_value_free(given);
	return r;
}
