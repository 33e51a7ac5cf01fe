#include "node/ingest/given.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "catalog/vocabulary/terms.h"
#include "node/home/datadir.h"
#include "node/home/jsonfile.h"
#include "node/reader/read.h"
#include "node/source/plan/shape.h"
#include "node/source/source.h"

#define TERMS_BYTES_MAX ((size_t)1024 * 1024)

/* Return the next value of a repeated option, or NULL.  *position starts at 0. */
static const char *next_value(const struct node_ingest_given *given, const char *name,
			      size_t *position)
{
	while (*position < given->count) {
		const struct node_ingest_option *option = &given->list[(*position)++];

		if (strcmp(option->name, name) == 0)
			return option->value;
	}
	return NULL;
}

const char *node_ingest_given_value(const struct node_ingest_given *given, const char *name)
{
	const char *value, *last = NULL;

	for (size_t i = 0; (value = next_value(given, name, &i)) != NULL;)
		last = value;
	return last;
}

bool node_ingest_given_answer(const struct node_ingest_given *given, size_t *position,
			      struct node_question_answer *ret_answer)
{
	static const struct {
		const char *option, *answer;
		enum node_question_kind kind;
	} aliases[] = {{"take-source", "accept", NODE_QUESTION_CHANGE},
		       {"keep-edit", "refuse", NODE_QUESTION_CHANGE},
		       {"release", "accept", NODE_QUESTION_ROW},
		       {"hold", "refuse", NODE_QUESTION_ROW}};

	while (*position < given->count) {
		const struct node_ingest_option *option = &given->list[(*position)++];

		if (strcmp(option->name, "answer") == 0 &&
		    node_question_read_answer(option->value, ret_answer, NULL) == 0)
			return true;
		for (size_t i = 0; i < sizeof aliases / sizeof *aliases; i++) {
			if (strcmp(option->name, aliases[i].option) != 0)
				continue;
			ret_answer->kind = aliases[i].kind;
			ret_answer->answer = aliases[i].answer;
			(void)snprintf(ret_answer->subject, sizeof ret_answer->subject, "%s",
				       option->value); /* a longer one is no id */
			return true;
		}
	}
	return false;
}

const char *node_ingest_given_answer_to(const struct node_ingest_given *given,
					enum node_question_kind kind, const char *subject)
{
	struct node_question_answer answer;
	const char *found = "";

	for (size_t i = 0; node_ingest_given_answer(given, &i, &answer);)
		if (answer.kind == kind && strcmp(answer.subject, subject) == 0 &&
		    strcmp(found, "refuse") != 0)
			found = answer.answer;
	return found;
}

const char *node_ingest_given_find(const struct node_ingest_given *given, const char *names)
{
	for (size_t i = 0; i < given->count; i++)
		if (catalog_one_of_words(given->list[i].name, names))
			return given->list[i].name;
	return NULL;
}

struct catalog_value *node_ingest_given_list(const struct node_ingest_given *given,
					     const char *name)
{
	struct catalog_value *list = catalog_value_new_list();
	const char *value;
	int r = 0;

	for (size_t i = 0; (value = next_value(given, name, &i)) != NULL;)
		catalog_map_push(&r, list, catalog_value_new_string(value));
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

struct catalog_value *node_ingest_given_copy(const struct catalog_value *settings, const char *key)
{
	const struct catalog_value *map = catalog_value_get(settings, key);

	return map != NULL ? catalog_value_clone(map) : catalog_value_new_map();
}

int node_ingest_given_check(const struct node_ingest_given *given)
{
	const char *path, *row = node_ingest_given_value(given, "heading-row");
	struct node_question_answer answer;
	struct node_error error;
	unsigned number;

	for (size_t i = 0; (path = next_value(given, "answer", &i)) != NULL;)
		if (node_question_read_answer(path, &answer, &error) != 0)
			return node_error_set(given->error, -EINVAL, "--answer \"%.100s\": %s",
					      path, error.text);
	if (row != NULL && row[0] != '\0' && node_shape_heading_row(row, &number) != 0)
		return node_error_set(given->error, -EINVAL,
				      "--heading-row \"%.40s\": expected a number from 1, or none",
				      row);
	for (size_t i = 0; (path = next_value(given, "property", &i)) != NULL;) {
		if (node_ingest_given_find(given, "answer take-source keep-edit") == NULL)
			return node_error_set(
				given->error, -EINVAL,
				"--property needs an answer, such as --answer change:ID=accept");
		if (path[0] != '/')
			return node_error_set(
				given->error, -EINVAL,
				"--property \"%.60s\": expected a path, such as /title", path);
	}
	return 0;
}

/* Whether text is COLUMN=property; "" for the property forgets what was kept. */
static int check_map(const struct node_ingest_given *given, struct node_reader *reader,
		     const char *text)
{
	const char *property = strrchr(text, '=');
	bool is_known = false;
	int r;

	if (property == NULL || property == text)
		return node_error_set(given->error, -EINVAL,
				      "--map \"%.100s\": expected COLUMN=property, such as "
				      "\"Bezugsraum=spatial\"",
				      text);
	property++;
	if (*property == '\0' || catalog_one_of_words(property, "none omit extra visibility") ||
	    catalog_reader_target_is_classified(property))
		return 0;
	r = node_reader_read_knows(reader, property, &is_known, given->error);
	if (r != 0 || is_known)
		return r;
	return node_error_set(given->error, -EINVAL,
			      "--map: unknown property \"%.40s\"; see 'man fedcat-publish'",
			      property);
}

int node_ingest_given_check_maps(const struct node_ingest_given *given, struct node_reader *reader)
{
	const char *text;
	int r = 0;

	for (size_t i = 0; r == 0 && (text = next_value(given, "answer", &i)) != NULL;)
		if (strncmp(text, "column:", strlen("column:")) == 0 && strchr(text, '=') != NULL &&
		    !catalog_one_of_words(strrchr(text, '=') + 1,
					  "decides written accept include exclude"))
			r = check_map(given, reader, text);
	for (size_t i = 0; r == 0 && (text = next_value(given, "map", &i)) != NULL;)
		r = check_map(given, reader, text);
	return r;
}

/* The terms that the editor has saved under a name; NULL if there are none. */
static struct catalog_value *load_terms(const struct node_ingest_given *given, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES + 20];
	struct catalog_value *all = NULL, *terms = NULL;

	if (given->dir == NULL)
		return NULL;
	(void)snprintf(path, sizeof path, "%s/editor/terms.json", given->dir); /* it fits */
	if (node_jsonfile_load(path, TERMS_BYTES_MAX, &all, NULL) == 0 &&
	    catalog_value_get(all, name) != NULL)
		terms = catalog_terms_read(catalog_value_get(all, name));
	catalog_value_free(all);
	return terms;
}

/* The key of the only column with this exact heading; otherwise the heading itself. */
static const char *find_heading(const struct catalog_value *layout, const char *heading)
{
	const struct catalog_value *headings = catalog_value_get(layout, "headings");
	const char *found = heading, *key;
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(headings); i++) {
		(void)catalog_value_at(headings, i, &key); /* only for the key */
		if (strcmp(catalog_value_get_text(headings, key), heading) == 0) {
			found = key;
			count++;
		}
	}
	return count == 1 ? found : heading;
}

int node_ingest_given_meaning(const struct node_ingest_given *given, const char *heading,
			      const char *value, const char *word, struct catalog_value **answers)
{
	bool is_saved = strncmp(word, "terms:", strlen("terms:")) == 0;
	struct catalog_value *meaning = is_saved ? load_terms(given, word + strlen("terms:"))
						 : catalog_value_new_string(word),
			     *all;
	char key[NODE_LAYOUT_KEY_BYTES];

	if (is_saved && meaning == NULL)
		return node_error_set(
			given->error, -EINVAL,
			"there are no saved terms named \"%.100s\"; save them in the editor",
			word + strlen("terms:"));
	all = node_ingest_given_copy(*answers, "meanings");
	node_plan_answers_put(&all, node_layout_key(heading, key), value, meaning);
	catalog_map_value(answers, "meanings", all);
	return 0;
}

/* Apply --map or an answer about a column.  They add up: "none" and then a property publishes a
 * column that does not decide. */
static void answer_column(const struct catalog_value *stored, const char *heading,
			  const char *target, bool is_answer, struct catalog_value **answers)
{
	char room[NODE_LAYOUT_KEY_BYTES];
	const char *key = node_layout_key(find_heading(stored, heading), room);

	if (is_answer && catalog_one_of_words(target, "include exclude")) {
		node_plan_answers_put(answers, "new_sheets", heading,
				      catalog_value_new_bool(strcmp(target, "include") == 0));
		return;
	}
	if (is_answer && strcmp(target, "written") == 0)
		node_plan_answers_put(answers, "written", key, catalog_value_new_bool(true));
	if (is_answer && catalog_one_of_words(target, "written accept"))
		return; /* the latter is about rows; see waiting.h */
	if (catalog_one_of_words(target, "none decides"))
		node_plan_answers_put(answers, "holds", key,
				      catalog_value_new_bool(strcmp(target, "decides") == 0));
	if (strcmp(target, "visibility") == 0)
		catalog_map_text(answers, "visibility", key);
	else if (strcmp(target, "none") == 0 && *answers != NULL &&
		 strcmp(catalog_value_get_text(*answers, "visibility"), key) == 0)
		catalog_value_free(catalog_value_take(*answers, "visibility"));
	if (strcmp(target, "decides") == 0) {
		if (!node_layout_is_closed(stored) || node_layout_target(stored, key) != NULL ||
		    catalog_value_get(catalog_value_get(*answers, "columns"), key) != NULL)
			return;
		target = "omit";
	} else if (is_answer && strcmp(target, "omit") == 0 &&
		   catalog_values_contain_text(catalog_value_get(stored, "missing"), key)) {
		target = "gone";
	}
	node_plan_answers_put(answers, "columns", key,
			      catalog_value_new_string(target[0] != '\0' ? target : "unlisted"));
}

void node_ingest_given_map(const struct catalog_value *stored, const char *map,
			   struct catalog_value **answers)
{
	const char *equals = strrchr(map, '=');
	char heading[NODE_QUESTION_SUBJECT_MAX];

	if (equals == NULL)
		return;
	(void)snprintf(heading, sizeof heading, "%.*s", (int)(equals - map), map);
	answer_column(stored, heading, equals + 1, false, answers);
}

static int read_answers(const struct node_ingest_given *given, const struct catalog_value *stored,
			struct catalog_value **answers)
{
	struct node_question_answer answer;
	int r = 0;

	for (size_t i = 0; r == 0 && node_ingest_given_answer(given, &i, &answer);) {
		char *value = strchr(answer.subject, '=');

		if (answer.kind == NODE_QUESTION_ROWS)
			catalog_map_text(answers, "rows", answer.answer);
		if (answer.kind == NODE_QUESTION_LINKS)
			catalog_map_text(answers, "links", answer.answer);
		if (answer.kind == NODE_QUESTION_COLUMN)
			answer_column(stored, answer.subject, answer.answer, true, answers);
		if (answer.kind != NODE_QUESTION_VALUE)
			continue;
		if (value == NULL)
			return node_error_set(
				given->error, -EINVAL,
				"--answer \"value:%.100s\": expected value:COLUMN=VALUE=MEANING",
				answer.subject);
		*value++ = '\0';
		r = node_ingest_given_meaning(given, find_heading(stored, answer.subject), value,
					      answer.answer, answers);
	}
	return r;
}

int node_ingest_given_answers(const struct node_ingest_given *given,
			      const struct catalog_value *stored, struct catalog_value **answers)
{
	static const struct {
		const char *option, *key;
	} fields[] = {{"heading-row", "heading_row"}, {"group-by", "group"},
		      {"encoding", "encoding"},       {"date-order", "date_order"},
		      {"lang", "language"},           {"mapping", "mapping"}};
	int r;

	for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
		catalog_map_optional(answers, fields[i].key,
				     node_ingest_given_value(given, fields[i].option));
	if (node_ingest_given_value(given, "current-rules") != NULL)
		catalog_map_bool(answers, "rules", true);
	if (node_ingest_given_value(given, "sheet") != NULL)
		catalog_map_value(answers, "sheets", node_ingest_given_list(given, "sheet"));
	for (size_t i = 0; i < given->count; i++) {
		const char *name = given->list[i].name, *value = given->list[i].value;

		if (catalog_one_of_words(name, "public private"))
			node_plan_answers_put(answers, "cells", value,
					      catalog_value_new_bool(strcmp(name, "public") == 0));
		else if (strcmp(name, "map") == 0)
			node_ingest_given_map(stored, value, answers);
	}
	r = read_answers(given, stored, answers);
	return r != 0 || *answers != NULL ? r
					  : node_error_set(given->error, -ENOMEM, "out of memory");
}

const char *node_ingest_given_unmatched(const struct node_ingest_given *given,
					const struct catalog_value *layout,
					const struct catalog_value *description)
{
	const char *text;

	for (size_t i = 0; (text = next_value(given, "map", &i)) != NULL;) {
		const char *equals = strrchr(text, '=');
		char heading[1024], key[NODE_LAYOUT_KEY_BYTES];

		(void)snprintf(heading, sizeof heading, "%.*s", (int)(equals - text), text);
		if (catalog_one_of_words(equals + 1, "omit none visibility") &&
		    node_layout_target(layout, heading) ==
			    NULL && /* a renamed column keeps its heading */
		    catalog_value_get(catalog_value_get(layout, "headings"),
				      node_layout_key(heading, key)) == NULL &&
		    !node_layout_describes(description, heading))
			return text;
	}
	return NULL;
}

/* Where the text of a default goes in a listing. */
static const struct shape {
	const char *start, *property, *field;
	bool is_list;
} shapes[] = {
	{"publisher=", "publisher", "name", false}, {"contact=", "contact", "name", true},
	{"license=", "license", NULL, false},       {"licence=", "license", NULL, false},
	{"rights=", "rights", "und", false},        {"accessRights=", "accessRights", NULL, false},
	{"policy=", "policy", NULL, false},         {"theme=", "theme", NULL, true},
	{"country=", "spatial", "country", true},
};

static struct catalog_value *make_default(const struct shape *shape, const char *text)
{
	struct catalog_value *value = catalog_value_new_string(text), *list;
	bool is_email = strcmp(shape->property, "contact") == 0 && strchr(text, '@') != NULL;
	int r = 0;

	if (strcmp(shape->property, "publisher") == 0)
		value = catalog_map_of("und", value);
	if (shape->field != NULL)
		value = catalog_map_of(is_email ? "email" : shape->field, value);
	if (!shape->is_list)
		return value;
	list = catalog_value_new_list();
	catalog_map_push(&r, list, value);
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

static int set_default(const struct node_ingest_given *given, const char *text,
		       struct catalog_value **defaults)
{
	const struct shape *shape = NULL;
	struct catalog_json_error error;
	struct catalog_value *value;

	for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++)
		if (strncmp(text, shapes[i].start, strlen(shapes[i].start)) == 0)
			shape = &shapes[i];
	if (shape == NULL)
		return node_error_set(
			given->error, -EINVAL,
			"--default \"%.60s\": expected PROPERTY=VALUE with publisher, contact, "
			"license, rights, accessRights, policy, theme or country",
			text);
	text += strlen(shape->start);
	if (text[0] == '\0')
		catalog_value_free(catalog_value_take(*defaults, shape->property));
	else if (text[0] != '{' && text[0] != '[')
		catalog_map_value(defaults, shape->property, make_default(shape, text));
	else if (catalog_json_read((struct catalog_span){(const uint8_t *)text, strlen(text)},
				   &value, &error) == 0)
		catalog_map_value(defaults, shape->property, value);
	else
		return node_error_set(given->error, -EINVAL, "--default %s%.60s: invalid JSON",
				      shape->start, text);
	return 0;
}

int node_ingest_given_defaults(const struct node_ingest_given *given,
			       const struct catalog_value *stored, struct catalog_value **changes)
{
	struct catalog_value *defaults;
	const char *text;
	int r = 0;

	if (node_ingest_given_value(given, "default") == NULL)
		return 0;
	if (node_source_is_kind(stored, "config"))
		return node_error_set(given->error, -EPERM, NODE_SOURCE_IS_SECTION,
				      catalog_value_get_text(stored, "name"));
	defaults = node_ingest_given_copy(stored, "defaults");
	for (size_t i = 0;
	     r == 0 && defaults != NULL && (text = next_value(given, "default", &i)) != NULL;)
		r = set_default(given, text, &defaults);
	catalog_map_value(changes, "defaults", defaults);
	return r;
}
