/* node/publish/question_record.h - the questions about one record, with its values in plain words.
 *
 * record gives the title, and may be NULL.  Both functions return 0, -ENOMEM.
 */
#ifndef NODE_PUBLISH_QUESTION_RECORD_H
#define NODE_PUBLISH_QUESTION_RECORD_H

#include "node/source/question.h"

/* Append the `change` question for a conflict of node/source/merge.h. */
int node_question_record_change(struct catalog_value *list, const char *id,
				const struct catalog_value *record,
				const struct catalog_value *conflict);

/* Append the `row` question for a hold of node/answer/source.h, unless a person has chosen it. */
int node_question_record_row(struct catalog_value *list, const char *id,
			     const struct catalog_value *record, const struct catalog_value *hold,
			     const struct catalog_value *settings);

/* Whether a remark in a column is about use (catalog/reader/table/bans.h).  This only selects the
 * wording of its question. */
bool node_question_record_is_ban(const char *column, const char *remark);

/* Append the `row` question for a remark, which may be in a column or in none (""). */
int node_question_record_remark(struct catalog_value *list, const char *id,
				const struct catalog_value *record, const char *column,
				const char *remark);

/* Copy a list of questions.  Those about several rows that the cells of one column hold become one
 * `column` question, which lists their `ids`.  The caller owns the copy; NULL when out of memory.
 */
struct catalog_value *node_question_record_join(const struct catalog_value *questions);

#endif
