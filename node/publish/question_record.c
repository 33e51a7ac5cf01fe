#include "node/publish/question_record.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/duties.h"
#include "node/item/reason.h"

#define WORDS_BYTES 240 /* of a title, a label or a value; longer ones are cut */
#define CELLS_MAX   20  /* that a question about a column shows */
#define ELLIPSIS    "..."
#define ACCESS      "http://publications.europa.eu/resource/authority/access-right/"

static void append(char words[WORDS_BYTES], const char *separator, const char *text)
{
	size_t len = strlen(words), room = WORDS_BYTES - len;

	if ((size_t)snprintf(words + len, room, "%s%s", len > 0 ? separator : "", text) < room)
		return;
	for (len = WORDS_BYTES - sizeof ELLIPSIS; catalog_utf8_check(words, len) != 0;)
		len--;
	memcpy(words + len, ELLIPSIS, sizeof ELLIPSIS);
}

/* Append all texts, numbers and truth values in a value. */
static void describe(char words[WORDS_BYTES], const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	enum catalog_value_type type = catalog_value_type(value);
	char number[32];

	if (type == CATALOG_VALUE_INT || type == CATALOG_VALUE_DOUBLE) {
		(void)snprintf(number, sizeof number, "%.15g", catalog_value_double(value));
		text = number;
	} else if (type == CATALOG_VALUE_BOOL) {
		text = catalog_value_bool(value) ? "yes" : "no";
	} else if (text != NULL && strncmp(text, ACCESS, strlen(ACCESS)) == 0) {
		text += strlen(ACCESS);
	}
	if (text != NULL)
		append(words, ", ", text);
	for (size_t i = 0; i < catalog_value_count(value); i++)
		describe(words, catalog_value_at(value, i, NULL));
}

/* Write a policy as its rules, such as "ai-training prohibited, only in KE".  Returns 0, -ENOMEM.
 */
static int describe_policy(char words[WORDS_BYTES], const struct catalog_value *policy)
{
	struct catalog_value *listing = catalog_map_of("policy", catalog_value_clone(policy));
	struct catalog_value *terms = listing != NULL ? catalog_terms_statement(listing) : NULL;
	const struct catalog_value *purposes = catalog_value_get(terms, "purposes");
	const struct catalog_value *countries = catalog_value_get(terms, "countries");
	int r = terms != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; i < catalog_value_count(purposes); i++) {
		const char *purpose;
		const char *rule = catalog_value_text(catalog_value_at(purposes, i, &purpose));

		append(words, ", ", purpose);
		append(words, " ", rule);
	}
	if (countries != NULL) {
		char codes[WORDS_BYTES] = "";

		describe(codes, catalog_value_get(countries, "codes"));
		append(words, ", ", catalog_value_get_text(countries, "rule"));
		append(words, " in ", codes);
	}
	if (words[0] != '\0')
		policy = catalog_value_get(terms, "policy");
	for (size_t i = 0; i < catalog_value_count(policy); i++)
		if (!node_duties_is(
			    &r, catalog_value_at(policy, i, NULL))) /* fees are asked separately */
			describe(words, catalog_value_at(policy, i, NULL));
	catalog_value_free(terms);
	catalog_value_free(listing);
	return r;
}

/* Name the property at a path with a singular noun. */
static void name_property(char label[WORDS_BYTES], const char *path, bool is_file)
{
	static const char *const nouns[][2] = {
		{"", "entry"},
		{"accessRights", "access level"},
		{"description", "description"},
		{"extra/" CATALOG_TERMS_FEE, "fee"},
		{"extra/" CATALOG_TERMS_SAMPLE, "sample"},
		{"issued", "release date"},
		{"landingPage", "web page"},
		{"license", "licence"},
		{"modified", "date of the last change"},
		{"policy", "rule for purposes and countries"},
		{"rights", "statement of conditions"},
		{"title", "title"},
	};
	char key[WORDS_BYTES] = "";

	for (int skip = is_file ? 3 : 1; skip > 0 && *path != '\0'; path++)
		skip -= *path == '/';
	append(key, "", path);
	if (strncmp(key, "extra/", strlen("extra/")) != 0)
		key[strcspn(key, "/")] = '\0';
	for (size_t i = 0; i < COUNT(nouns); i++)
		if (strcmp(key, nouns[i][0]) == 0)
			append(label, "", nouns[i][1]);
	if (label[0] == '\0') {
		append(label, "", "value of \"");
		append(label, "", key + (strchr(key, '/') != NULL ? strlen("extra/") : 0));
		append(label, "", "\"");
	}
	if (is_file)
		append(label, " ", "of a file");
}

static const char *title_of(const struct catalog_value *record, char room[WORDS_BYTES])
{
	const struct catalog_value *title = catalog_value_get(record, "title");
	const char *text = catalog_value_type(title) == CATALOG_VALUE_MAP
				   ? catalog_listing_text(title, NULL, NULL)
				   : NULL;

	append(room, "", text != NULL ? text : "");
	return room;
}

int node_question_record_change(struct catalog_value *list, const char *id,
				const struct catalog_value *record,
				const struct catalog_value *conflict)
{
	char title[WORDS_BYTES] = "", label[WORDS_BYTES] = "", values[2][WORDS_BYTES] = {"", ""};
	const char *path = catalog_value_get_text(conflict, "path");
	const char *reason = catalog_value_text(catalog_value_get(conflict, "reason"));
	bool is_file = strncmp(path, "/distribution/", strlen("/distribution/")) == 0;
	int r = 0;

	if (path[0] != '\0')
		name_property(label, path, is_file);
	for (size_t i = 0; r == 0 && i < 2; i++) {
		const struct catalog_value *value =
			catalog_value_get(conflict, i == 0 ? "listing" : "source");

		if (value != NULL && strcmp(is_file ? strrchr(path, '/') : path, "/policy") == 0)
			r = describe_policy(values[i], value);
		else
			describe(values[i], value);
	}
	return r != 0 ? r
		      : node_question_add(list,
					  &(struct node_question){
						  .kind = NODE_QUESTION_CHANGE,
						  .subject = id,
						  .title = title_of(record, title),
						  .reason = reason != NULL ? reason : "edited",
						  .property = path,
						  .label = label,
						  .was = values[0],
						  .now = values[1]});
}

int node_question_record_row(struct catalog_value *list, const char *id,
			     const struct catalog_value *record, const struct catalog_value *hold,
			     const struct catalog_value *settings)
{
	const char *reason = catalog_value_get_text(hold, "reason");
	char title[WORDS_BYTES] = "";

	if (!node_reason_named(reason)->waits_whole)
		return 0;
	if (node_reason_parse(reason) ==
		    NODE_REASON_NO_TERMS && /* the question is about the column */
	    catalog_value_get(catalog_value_get(settings, "layout"), "waiting") != NULL)
		return 0;
	return node_question_add(
		list, &(struct node_question){.kind = NODE_QUESTION_ROW,
					      .subject = id,
					      .title = title_of(record, title),
					      .reason = reason,
					      .like = catalog_value_get_text(hold, "like"),
					      .answers = node_reason_parse(reason) !=
									 NODE_REASON_DUPLICATE
								 ? "accept refuse"
								 : NULL});
}

bool node_question_record_is_ban(const char *column, const char *remark)
{
	enum catalog_restriction_topic topic = catalog_restriction_topic_of(column);

	return column[0] != '\0' && (topic >= CATALOG_RESTRICTION_PURPOSE ||
				     catalog_restriction_find_ban(remark, topic).len > 0);
}

int node_question_record_remark(struct catalog_value *list, const char *id,
				const struct catalog_value *record, const char *column,
				const char *remark)
{
	char room[WORDS_BYTES] = "";
	const char *title = title_of(record, room);

	return node_question_add(
		list,
		&(struct node_question){
			.kind = NODE_QUESTION_ROW,
			.subject = id,
			.title = title,
			.reason = node_reason_get(NODE_REASON_REMARK)->name,
			.property = node_question_record_is_ban(column, remark) ? column : NULL,
			.label = column,
			.was = column[0] == '\0' && strcmp(title, remark) == 0 ? remark : NULL,
			.now = remark,
			.answers = "accept refuse"});
}

/* The column whose cell holds the row of a question, or "". */
static const char *holding_column(const struct catalog_value *question)
{
	return strcmp(catalog_value_get_text(question, "kind"), "row") == 0 &&
			       node_reason_in(question, "reason") == NODE_REASON_REMARK
		       ? catalog_value_get_text(question, "label")
		       : "";
}

/* Add one question for all that a column holds.  Returns 0, -ENOMEM. */
static int add_joined(struct catalog_value *list, const struct catalog_value *questions,
		      const char *column, size_t rows)
{
	struct catalog_value *shown = catalog_value_new_list(), *ids = catalog_value_new_list();
	struct catalog_value *one = catalog_value_new_list(), *joined;
	struct catalog_buffer cells = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(questions); i++) {
		const struct catalog_value *question = catalog_value_at(questions, i, NULL);
		const char *cell = catalog_value_get_text(question, "now");

		if (strcmp(holding_column(question), column) != 0)
			continue;
		catalog_map_push(&r, ids,
				 catalog_value_clone(catalog_value_get(question, "subject")));
		if (r != 0 || catalog_value_count(shown) > CELLS_MAX ||
		    catalog_values_contain_text(shown, cell))
			continue;
		r = catalog_value_count(shown) == CELLS_MAX
			    ? catalog_buffer_print(&cells, " and others")
			    : catalog_buffer_print(&cells, "%s\"%s\" (%s)",
						   cells.len > 0 ? ", " : "", cell,
						   catalog_value_get_text(question, "subject"));
		catalog_map_push(&r, shown, catalog_value_new_string(cell));
	}
	if (r == 0 && (r = catalog_buffer_append(&cells, "", 1)) == 0)
		r = node_question_add(
			one,
			&(struct node_question){.kind = NODE_QUESTION_COLUMN,
						.subject = column,
						.reason = node_reason_get(NODE_REASON_REMARK)->name,
						.property = column,
						.now = (const char *)cells.bytes,
						.answers = "accept rights",
						.rows = rows});
	joined = r == 0 ? catalog_value_clone(catalog_value_first(one)) : NULL;
	catalog_map_value(&joined, "ids", ids);
	catalog_map_push(&r, list, joined);
	catalog_buffer_close(&cells);
	catalog_value_free(shown);
	catalog_value_free(one);
	return r;
}

struct catalog_value *node_question_record_join(const struct catalog_value *questions)
{
	struct catalog_value *list = catalog_value_new_list(), *counts = catalog_value_new_map();
	int r = list != NULL && counts != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(questions); i++) {
		const char *column = holding_column(catalog_value_at(questions, i, NULL));

		if (column[0] != '\0')
			catalog_map_put(&r, counts, column,
					catalog_value_new_int(
						catalog_value_get_int(counts, column, 0) + 1));
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(questions); i++) {
		const struct catalog_value *question = catalog_value_at(questions, i, NULL);
		const char *column = holding_column(question);
		int64_t rows = catalog_value_get_int(counts, column, 1);

		if (rows == 1) {
			catalog_map_push(&r, list, catalog_value_clone(question));
		} else if (rows > 1) {
			r = add_joined(list, questions, column, (size_t)rows);
			catalog_map_put(&r, counts, column, catalog_value_new_int(0));
		}
	}
	catalog_value_free(counts);
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}
