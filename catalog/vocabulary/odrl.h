/* catalog/vocabulary/odrl.h - the rules of all ODRL policies of a dataset in one short line, by the
 * W3C's ODRL Information Model 2.2.  catalog/vocabulary/odrl_answer.h answers questions by it.
 *
 * A line is policies, each ":" and its strategy where rules conflict ("p": permissions count, "n":
 * prohibitions do, "i": neither, the policy is void; "x": nothing in it can be judged here), "^" if
 * it inherits rules that are not here, and its rules with ";" between:
 *
 *   "+" or "-" (permitted, prohibited), action, "?purpose,purpose", "@country,country",
 *   "&duty,duty", and "!" if it depends on anything else
 *
 * Many datasets have the same, so a question is answered once for each line.  Pure functions.
 */
#ifndef CATALOG_VOCABULARY_ODRL_H
#define CATALOG_VOCABULARY_ODRL_H

#include "catalog/base/value.h"

#define CATALOG_ODRL_LINE_BYTES 360 /* with the NUL */

/* Write the line of policies, one or a list of them; "" if there are none.  What does not fit is
 * "x": a line never permits more than its policies do. */
void catalog_odrl_write(const struct catalog_value *policies,
			char ret_line[CATALOG_ODRL_LINE_BYTES]);

#endif
