#include "node/item/reason.h"

#include <assert.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define FORGOTTEN                                                                                  \
	"Earlier decisions about this list may be lost. Check that this row and its columns "      \
	"contain nothing private or erased."
#define RULES                                                                                      \
	" The cause may be a newer way of reading the file; --current-rules accepts all such "     \
	"changes."
#define ACCENTS " The match can ignore accents; if it is a different word, answer \"accept\"."

static const struct node_reason_facts reasons[] = {
	[NODE_REASON_NONE] = {.name = ""},
	[NODE_REASON_UNTICKED] = {.name = "unticked", .text = "not published until it is accepted"},
	[NODE_REASON_VISIBILITY] = {.name = "visibility", .text = "not public at the source"},
	[NODE_REASON_UNDECIDED] = {.name = "undecided", .waits_cell = true},
	[NODE_REASON_REMARK] =
		{.name = "remark",
		 .waits_cell = true,
		 .sentences = {"This row has \"{now}\" in the column \"{property}\", which is not "
			       "published. Publish the "
			       "row without this restriction? To publish the whole column as "
			       "conditions, map it to "
			       "\"rights\" instead.",
			       "This row has only the name \"{was}\" and amounts, so it may be a "
			       "sum. Publish it "
			       "anyway?",
			       "This row has the remark \"{now}\". Publish it anyway?"}},
	[NODE_REASON_WITHDRAWN] = {.name = "withdrawn"},
	[NODE_REASON_ERASED] =
		{.name = "erased",
		 .waits_value = true,
		 .is_erasure = true,
		 .sentences = {"The {label} is \"{was}\". The input has \"{now}\", which may "
			       "contain erased "
			       "text." ACCENTS,
			       "The input's {label} may contain erased text." ACCENTS,
			       "The input may contain erased text." ACCENTS}},
	[NODE_REASON_LIKE_ERASED] =
		{.name = "like_erased",
		 .waits_whole = true,
		 .is_erasure = true,
		 .is_copy = true,
		 .sentences =
			 {"This row looks like the erased listing {like}.",
			  "This row contains a text that was removed as personal data." ACCENTS}},
	[NODE_REASON_LIKE_WITHHELD] =
		{.name = "like_withheld",
		 .waits_whole = true,
		 .is_copy = true,
		 .sentences = {"This row looks like {like}, which is not published."}},
	[NODE_REASON_DUPLICATE] = {.name = "duplicate",
				   .waits_whole = true,
				   .is_copy = true,
				   .sentences = {"This row looks like {like}, which is already "
						 "published. If this input updates an "
						 "existing source, publish it as that source."}},
	[NODE_REASON_REPLACED] = {.name = "replaced",
				  .waits_whole = true,
				  .sentences = {"This row seems to be a different dataset under "
						"the id of an existing one. Accepting "
						"replaces that dataset. If this is another list, "
						"give it its own prefix or source."}},
	[NODE_REASON_NO_TERMS] =
		{.name = "no_terms",
		 .text = "waiting for a column of terms",
		 .waits_whole = true,
		 .sentences = {"This row has no terms, because their column is missing."}},
	[NODE_REASON_WAS_PRIVATE] =
		{.name = "was_private",
		 .text = "withdrawn as private",
		 .waits_whole = true,
		 .sentences = {"This dataset was withdrawn as private. Publish it again?"}},
	[NODE_REASON_OLD_ANSWER] = {.name = "old_answer",
				    .text = "its conditions may be private",
				    .waits_whole = true,
				    .sentences = {"This row's access or rights cell has wording "
						  "that used to be left out. Accepting "
						  "publishes it as a condition. If the column has "
						  "only labels, map it to \"omit\" instead."}},
	[NODE_REASON_FORGOTTEN] = {.name = "forgotten",
				   .text = "earlier decisions may be lost",
				   .waits_whole = true,
				   .sentences = {FORGOTTEN}},
	[NODE_REASON_ABSENT] =
		{.name = "absent",
		 .waits_value = true,
		 .sentences = {"The {label} was \"{was}\". The input now has \"{now}\", which "
			       "states no known terms.",
			       "The {label} was \"{was}\", and the input no longer states it.",
			       "The input no longer states a restriction."}},
	[NODE_REASON_LOOSENED] = {.name = "loosened", .waits_value = true},
	[NODE_REASON_WORDING] =
		{.name = "wording",
		 .waits_value = true,
		 .sentences = {"The input has wording that used to be left out. Publish \"{now}\" "
			       "as the conditions?",
			       "The input has conditions that used to be left out."}},
	[NODE_REASON_UNCHECKED] = {.name = "unchecked",
				   .waits_value = true,
				   .sentences = {"The input's {label} is now \"{now}\". " FORGOTTEN,
						 FORGOTTEN}},
	[NODE_REASON_RULES] =
		{.name = "rules",
		 .waits_value = true,
		 .sentences = {"The {label} was \"{was}\", and would become \"{now}\"." RULES,
			       "The {label} would be added: \"{now}\"." RULES,
			       "The {label} would change or be removed." RULES,
			       "The listing would change." RULES}},
	[NODE_REASON_EDITED] =
		{.name = "edited",
		 .sentences =
			 {"The {label} was edited to \"{was}\", and the input now has \"{now}\".",
			  "The {label} was removed by an edit, and the input now has \"{now}\".",
			  "The {label} was edited to \"{was}\", and the input has since changed or "
			  "removed it.",
			  "The {label} was edited, and has since changed in the input."}},
	[NODE_REASON_CHANGED] = {.name = "changed"},
	[NODE_REASON_DIFFERS] = {.name = "differs"},
	[NODE_REASON_OMITTED] = {.name = "omitted"},
	[NODE_REASON_UNKNOWN] = {.name = "unknown"},
};

enum node_reason node_reason_parse(const char *name)
{
	enum node_reason reason = NODE_REASON_NONE;

	while (name != NULL && reason < NODE_REASON_UNKNOWN &&
	       strcmp(name, reasons[reason].name) != 0)
		reason++;
	return reason;
}

enum node_reason node_reason_in(const struct catalog_value *map, const char *key)
{
	return node_reason_parse(catalog_value_get_text(map, key));
}

const struct node_reason_facts *node_reason_get(enum node_reason reason)
{
	assert(reason <= NODE_REASON_UNKNOWN && reasons[reason].name != NULL);
	return &reasons[reason];
}

const struct node_reason_facts *node_reason_named(const char *name)
{
	return node_reason_get(node_reason_parse(name));
}

void node_reason_add(struct catalog_value **map, const char *key, enum node_reason reason)
{
	if (reason != NODE_REASON_NONE)
		catalog_map_text(map, key, node_reason_get(reason)->name);
}
