#include "tools/command/publish/publish_dialogue.h"

#include <inttypes.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/source/layout.h"
#include "tools/command/publish/source_options.h"
#include "tools/command/question.h"

#define LINE_BYTES 256

static void print_quoted(const struct tools_call *call, const char *before, const char *text,
			 const char *after)
{
	tools_terminal_print(&call->out, "%s", before);
	tools_terminal_text(&call->out, TOOLS_TERMINAL_PLAIN, text);
	tools_terminal_print(&call->out, "%s", after);
}

/* Read one of some letters.  Returns it, '\n' for an empty line, or 0 if the input ends. */
static char choose(const struct tools_call *call, const char *prompt, const char *letters)
{
	char line[LINE_BYTES];

	while (tools_question_read(call, prompt, line, sizeof line)) {
		char letter = (char)(line[0] | ('a' ^ 'A'));

		if (line[0] == '\0' || strchr(letters, letter) != NULL)
			return (char)(line[0] == '\0' ? '\n' : letter);
	}
	return '\0';
}

bool tools_publish_dialogue_rows(const struct tools_call *call, const struct catalog_value *rows,
				 struct catalog_value **answers)
{
	static const char letters[] = "dfct", *const kinds[] = {"dataset", "file", "column",
								"data"};
	const char *kind = catalog_value_get_text(rows, "headings");
	char letter = 'n';

	if (catalog_value_get(rows, "doubt") == NULL && strcmp(kind, "data") != 0) {
		tools_terminal_print(&call->out, "Each row is a %s", kind);
		print_quoted(call,
			     strcmp(kind, "dataset") == 0 ? ", such as \""
							  : " of a dataset, such as \"",
			     catalog_value_get_text(rows, "example"), "\". ");
		letter = choose(call, "Correct? [Y/n] ", "yn");
	} else {
		tools_terminal_print(
			&call->out, "The headings and the cells disagree about what one row is.\n");
	}
	if (letter != 'n')
		return letter != '\0';
	do
		letter = choose(
			call,
			"Is one row a (d)ataset, a (f)ile, a (c)olumn, or (t)he data itself? ",
			letters);
	while (letter == '\n');
	if (letter != '\0')
		catalog_map_text(answers, "rows", kinds[strchr(letters, letter) - letters]);
	return letter != '\0';
}

static bool ask_value(const struct tools_call *call, const char *key,
		      const struct catalog_value *value, struct catalog_value **answers)
{
	static const char letters[] = "orldnt", *const words[] = {"open",    "request", "listed",
								  "private", "none",    "terms"};
	const char *text = catalog_value_get_text(value, "value");
	uint64_t rows = catalog_value_get_count(value, "rows");
	char prompt[64], word[LINE_BYTES + 6] = "terms:", preselected[8] = "", letter;

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strcmp(words[i], catalog_value_get_text(value, "meaning")) == 0)
			(void)snprintf(preselected, sizeof preselected, " [%c]", letters[i]);
	(void)snprintf(prompt, sizeof prompt, " (%" PRIu64 " row%s)%s: ", rows,
		       rows == 1 ? "" : "s", preselected); /* it fits */
	do {
		print_quoted(call, "  ", text[0] != '\0' ? text : "(empty)", "");
		letter = choose(call, prompt, letters);
		if (letter == 't' && !tools_question_read(call, "    Name of the saved terms: ",
							  word + strlen("terms:"), LINE_BYTES))
			return false;
	} while (letter != '\0' && letter != '\n' &&
		 tools_source_options_meaning(
			 call, key, text,
			 letter == 't' ? word : words[strchr(letters, letter) - letters],
			 answers) != 0);
	return letter != '\0';
}

bool tools_publish_dialogue_plan(const struct tools_call *call, const struct catalog_value *plan,
				 struct catalog_value **answers)
{
	const struct catalog_value *columns = catalog_value_get(plan, "deciding");
	char letter = choose(call, "Are these columns correct? [Y/n] ", "yn");
	bool goes_on = letter == 'y' || letter == '\n';

	for (size_t i = 0; goes_on && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const struct catalog_value *values = catalog_value_get(column, "values");
		const char *key = catalog_value_get_text(column, "key");
		const char *target = node_layout_target(catalog_value_get(plan, "layout"), key);

		/* These cells are read as yes or no. */
		if (strcmp(target, "personal_data") == 0 || strncmp(target, "purpose.", 8) == 0 ||
		    catalog_value_count(values) == 0)
			continue;
		print_quoted(
			call, "What does each value of \"", catalog_value_get_text(column, "name"),
			"\" mean? Rows without an answer wait.\n"
			"Choose \"listed only\" if the title may be public, but not the data.\n"
			"(o)pen, on (r)equest, (l)isted only, (d)o not publish, saved (t)erms, "
			"(n)o effect\n");
		for (size_t k = 0; goes_on && k < catalog_value_count(values); k++)
			goes_on = ask_value(call, key, catalog_value_at(values, k, NULL), answers);
	}
	return goes_on;
}
