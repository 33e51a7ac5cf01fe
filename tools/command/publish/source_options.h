/* tools/command/publish/source_options.h - applies command-line options to the settings of a named
 * source (node/answer/source.h).
 *
 * Functions that return int return 0, or an exit status after reporting the error.  Maps are
 * changed in place, as in catalog/base/map.h.
 */
#ifndef TOOLS_COMMAND_PUBLISH_SOURCE_OPTIONS_H
#define TOOLS_COMMAND_PUBLISH_SOURCE_OPTIONS_H

#include "node/source/plan/plan.h"
#include "node/source/question.h"
#include "tools/command/call.h"

/* Parse the next valid --answer, or an alias of it.  Returns false after the last.  *position
 * starts at 0. */
bool tools_source_options_answer(const struct tools_call *call, size_t *position,
				 struct node_question_answer *ret_answer);

/* Return the answer to a question, or "".  A refusal overrules any other answer. */
const char *tools_source_options_answer_to(const struct tools_call *call,
					   enum node_question_kind kind, const char *subject);

/* Return the first given option among names, which are separated by spaces, or NULL. */
const char *tools_source_options_find(const struct tools_call *call, const char *names);

/* Return a new list of an option's values; NULL when out of memory. */
struct catalog_value *tools_source_options_list(const struct tools_call *call, const char *name);

/* Return a copy of a map in settings, or an empty map; NULL when out of memory. */
struct catalog_value *tools_source_options_copy(const struct catalog_value *settings,
						const char *key);

/* Validate --answer, --property and --heading-row. */
int tools_source_options_check(const struct tools_call *call);

/* Read the file of --mapping, only once per process.  *ret_text is static; it is NULL without the
 * option, and "" for an empty argument. */
int tools_source_options_mapping(const struct tools_call *call, const char **ret_text);

/* Apply --sheet, --heading-row and --group-by to the reader's options, which borrow static memory.
 */
int tools_source_options_shape(const struct tools_call *call,
			       struct catalog_reader_options *reader);

/* Add the options about a layout to the planner's answers, after tools_columns_open(). */
int tools_source_options_answers(const struct tools_call *call, const struct catalog_value *stored,
				 struct catalog_value **answers);

/* Add the meaning of a value: one of the planner's words, or "terms:NAME" for saved terms. */
int tools_source_options_meaning(const struct tools_call *call, const char *heading,
				 const char *value, const char *word,
				 struct catalog_value **answers);

/* Replace *plan with the result of node_layout_plan(). */
int tools_source_options_plan(const struct tools_call *call, const struct node_plan_input *input,
			      struct catalog_value **plan);

/* Add the fields that --default, --title, --url and --every change to *changes.  Refuses to change
 * a [harvest] section, except that its runs store their mapping. */
int tools_source_options_settings(const struct tools_call *call, const struct catalog_value *stored,
				  struct catalog_value **changes);

/* The first --map that withholds a column which neither layout nor description has, or NULL.  Both
 * may be NULL. */
const char *tools_source_options_unmatched(const struct tools_call *call,
					   const struct catalog_value *layout,
					   const struct catalog_value *description);

#endif
