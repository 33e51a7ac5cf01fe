#include "node/source/question.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/item/reason.h"

static const struct kind {
	const char *name, *answers;
	bool has_subject, takes_others;
} kinds[] = {
	[NODE_QUESTION_ROWS] = {"rows", "dataset file column data", false, false},
	[NODE_QUESTION_COLUMN] = {"column", "extra omit decides", true, true},
	[NODE_QUESTION_VALUE] = {"value", "open request listed private none", true, true},
	[NODE_QUESTION_LINKS] = {"links", "yes no", false, false},
	[NODE_QUESTION_CHANGE] = {"change", "accept refuse", true, false},
	[NODE_QUESTION_ROW] = {"row", "accept refuse move", true, false},
	[NODE_QUESTION_MISSING] = {"missing", "accept refuse", false, false},
};

#define PUBLISHES(target)                                                                          \
	" Rows that fill it are waiting. \"" target                                                \
	"\" publishes the column, \"none\" ignores it, "                                           \
	"and \"decides\" asks what each value means."
#define UNKNOWN                                                                                    \
	" Its rows are not published. \"decides\" asks what each text means, \"written\" "         \
	"publishes the texts as terms of access, and \"none\" ignores the column."
#define CLOSED_LINKS                                                                               \
	"Datasets with a download link that may give closed data away or contains a key: {rows}"
#define PUBLISH_LINKS                                                                              \
	" May everyone see these links, because they need a sign-in or the data is open? \"yes\" " \
	"publishes them, and \"no\" also removes any that are public already."

/* The first sentence applies whose kind and reason match, and whose {fields} the question has.  The
 * sentences of a row's or value's reason come before these (node/item/reason.h). */
static const struct sentence {
	enum node_question_kind kind;
	const char *reason, *text;
} sentences[] = {
	{NODE_QUESTION_ROWS, NULL, "The headings and the cells disagree about what one row is."},
	{NODE_QUESTION_COLUMN, "missing",
	 "The column \"{property}\" is missing. If you omit it, new rows will be published without "
	 "its check."},
	{NODE_QUESTION_COLUMN, "missing", "The column \"{subject}\" is missing."},
	{NODE_QUESTION_COLUMN, "terms",
	 "The column \"{subject}\" is new and is about terms, so new rows are waiting. The answer "
	 "can also be a property, such as {property}."},
	{NODE_QUESTION_COLUMN, "remarks",
	 "The column \"{property}\" is not published, but its remarks may change a row: "
	 "{now}." PUBLISHES("extra")},
	{NODE_QUESTION_COLUMN, "remarks",
	 "The column \"{property}\" is not published, but its remarks may change a row." PUBLISHES(
		 "extra")},
	{NODE_QUESTION_COLUMN, "unit",
	 "The column \"{property}\" is not published, but may say what a price is for: "
	 "{now}." PUBLISHES("fee.period")},
	{NODE_QUESTION_COLUMN, "unit",
	 "The column \"{property}\" is not published, but may say what a price is for." PUBLISHES(
		 "fee.period")},
	{NODE_QUESTION_COLUMN, "unnamed",
	 "A column without a heading is not published, but may belong to the price: "
	 "{now}." PUBLISHES("extra")},
	{NODE_QUESTION_COLUMN, "unnamed",
	 "A column without a heading is not published, but may belong to the price." PUBLISHES(
		 "extra")},
	{NODE_QUESTION_COLUMN, "tier",
	 "Two heading rows were joined to \"{property}\". Is this a price for buyers: "
	 "{now}?" PUBLISHES("fee")},
	{NODE_QUESTION_COLUMN, "tier",
	 "Two heading rows were joined to \"{property}\". Is this a price for buyers?" PUBLISHES(
		 "fee")},
	{NODE_QUESTION_COLUMN, "access",
	 "The column \"{property}\" has text that is no known level of access: {now}." UNKNOWN},
	{NODE_QUESTION_COLUMN, "access",
	 "The column \"{property}\" has text that is no known level of access." UNKNOWN},
	{NODE_QUESTION_COLUMN, "remark",
	 "{rows} rows are waiting because of their cells in the column \"{property}\": {now}. "
	 "\"accept\" publishes these rows anyway. To publish the column as conditions, answer "
	 "\"rights\". A single row can be answered as row:ID."},
	{NODE_QUESTION_COLUMN, "sheet", "The sheet \"{subject}\" is new, and is not published."},
	{NODE_QUESTION_COLUMN, NULL,
	 "The column \"{subject}\" is new, and is not published. The answer can also be a "
	 "property, such as {property}."},
	{NODE_QUESTION_VALUE, "private",
	 "What does \"{now}\" in the column \"{property}\" mean? Until you answer, its rows count "
	 "as private, and their listings are withdrawn."},
	{NODE_QUESTION_VALUE, NULL, "What does \"{now}\" in the column \"{property}\" mean?"},
	{NODE_QUESTION_VALUE, NULL, "What does an empty cell in the column \"{property}\" mean?"},
	{NODE_QUESTION_CHANGE, NULL, "The {label} was \"{was}\", and the input now has \"{now}\"."},
	{NODE_QUESTION_CHANGE, NULL,
	 "The input adds \"{now}\", which waits because the listing has stricter terms."},
	{NODE_QUESTION_CHANGE, NULL, "A new {label} waits because the listing has stricter terms."},
	{NODE_QUESTION_CHANGE, NULL, "The input has looser terms."},
	{NODE_QUESTION_ROW, "renamed",
	 "This row may be the missing listing {like} under a new id."},
	{NODE_QUESTION_ROW, NULL, "This row may not be meant for publication."},
	{NODE_QUESTION_LINKS, NULL, CLOSED_LINKS ", such as {example}." PUBLISH_LINKS},
	{NODE_QUESTION_LINKS, NULL, CLOSED_LINKS "." PUBLISH_LINKS},
	{NODE_QUESTION_MISSING, NULL,
	 "Listings that are missing or no longer public in the input: {rows}. Withdraw them?"},
};

/* Returns 0, -ENOMEM, or -ENOENT if the map lacks a field. */
static int fill(const char *text, const struct catalog_value *map, struct catalog_buffer *out)
{
	int r = 0;

	out->len = 0;
	while (r == 0 && *text != '\0') {
		size_t len = strcspn(text + 1, *text == '{' ? "}" : "{") + 1;
		const struct catalog_value *field;
		char key[16] = "";

		if (*text != '{') {
			r = catalog_buffer_append(out, text, len);
			text += len;
			continue;
		}
		memcpy(key, text + 1, len - 1);
		text += len + 1;
		field = catalog_value_get(map, key);
		if (field == NULL)
			r = -ENOENT;
		else if (catalog_value_text(field) != NULL)
			r = catalog_buffer_print(out, "%s", catalog_value_text(field));
		else
			r = catalog_buffer_print(out, "%lld", (long long)catalog_value_int(field));
	}
	return r;
}

static void add_text(struct catalog_value **map, enum node_question_kind kind)
{
	const char *reason = catalog_value_get_text(*map, "reason");
	const char *const *own = node_reason_named(reason)->sentences;
	bool is_of_record = kind == NODE_QUESTION_CHANGE || kind == NODE_QUESTION_ROW;
	struct catalog_buffer text = {0};
	int r = -ENOENT;

	for (size_t i = 0; r == -ENOENT && is_of_record && i < NODE_REASON_SENTENCES_MAX; i++)
		if (own[i] != NULL)
			r = fill(own[i], *map, &text);
	for (size_t i = 0; r == -ENOENT && i < sizeof sentences / sizeof *sentences; i++)
		if (sentences[i].kind == kind &&
		    (sentences[i].reason == NULL || strcmp(sentences[i].reason, reason) == 0))
			r = fill(sentences[i].text, *map, &text);
	if (r == -ENOMEM)
		catalog_map_drop(map);
	catalog_map_text_n(map, "text", r == 0 ? (const char *)text.bytes : "",
			   r == 0 ? text.len : 0);
	catalog_buffer_close(&text);
}

int node_question_add(struct catalog_value *list, const struct node_question *question)
{
	const struct kind *kind = &kinds[question->kind];
	const char *const texts[][2] = {
		{"title", question->title},       {"reason", question->reason},
		{"property", question->property}, {"label", question->label},
		{"was", question->was},           {"now", question->now},
		{"like", question->like},         {"example", question->example}};
	const char *subject = question->subject != NULL ? question->subject : "";
	const char *word = question->answers != NULL ? question->answers : kind->answers;
	struct catalog_value *map = catalog_map_new(), *answers = catalog_value_new_list();
	struct catalog_buffer name = {0};
	int r = catalog_buffer_print(&name, "%s:%s", kind->name, subject);

	for (size_t len; (len = strcspn(word, " ")) > 0; word += len + (word[len] == ' '))
		catalog_map_push(&r, answers, catalog_value_new_string_n(word, len));
	if (r != 0)
		catalog_map_drop(&map);
	catalog_map_text_n(&map, "name", (const char *)name.bytes, name.len);
	catalog_buffer_close(&name);
	catalog_map_text(&map, "kind", kind->name);
	catalog_map_text(&map, "subject", subject);
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		if (texts[i][1] != NULL && texts[i][1][0] != '\0')
			catalog_map_text(&map, texts[i][0], texts[i][1]);
	if (question->rows > 0)
		catalog_map_count(&map, "rows", question->rows);
	catalog_map_value(&map, "answers", answers);
	add_text(&map, question->kind);
	return catalog_map_append(&map, list);
}

int node_question_read_answer(const char *text, struct node_question_answer *ret_answer,
			      struct node_error *ret_error)
{
	const char *equals = strrchr(text, '=');
	size_t len = strcspn(text, ":=");
	const char *subject = text + len + (text[len] == ':');
	const struct kind *kind = NULL;

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (strlen(kinds[i].name) == len && strncmp(text, kinds[i].name, len) == 0)
			kind = &kinds[i];
	if (kind == NULL || equals == NULL || equals[1] == '\0' ||
	    kind->has_subject != (equals > subject) || (kind->has_subject && text[len] != ':') ||
	    equals - subject >= NODE_QUESTION_SUBJECT_MAX ||
	    catalog_utf8_check(text, strlen(text)) != 0)
		return node_error_set(ret_error, -EINVAL,
				      "expected the name of a question and an answer, such as "
				      "change:ID=accept");
	if (!kind->takes_others &&
	    (strchr(equals, ' ') != NULL || !catalog_one_of_words(equals + 1, kind->answers)))
		return node_error_set(ret_error, -EINVAL, "the answers to this question are: %s",
				      kind->answers);
	ret_answer->kind = (enum node_question_kind)(kind - kinds);
	memcpy(ret_answer->subject, subject, (size_t)(equals - subject));
	ret_answer->subject[equals - subject] = '\0';
	ret_answer->answer = equals + 1;
	return 0;
}
