#include "node/source/ids/grouped.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct node_grouped_row {
	uint64_t title;
	uint32_t item;
	bool is_ordinary; /* it is listed, and has no edited terms */
};

static int compare_rows(const void *a, const void *b)
{
	const struct node_grouped_row *x = a, *y = b;

	if (x->is_ordinary != y->is_ordinary)
		return x->is_ordinary ? 1 : -1;
	return (x->title > y->title) - (x->title < y->title);
}

int node_grouped_index(struct node_grouped *group, const struct node_pairing_item *rows,
		       size_t count)
{
	group->rows = calloc(count, sizeof *group->rows);
	if (group->rows == NULL)
		return -ENOMEM;
	for (uint32_t i = 0; i < count; i++) {
		const struct node_pairing_item *row = &rows[i];

		if (row->kind != NODE_PAIRING_DORMANT && !row->is_paired &&
		    row->keys.exact[NODE_BASE_TITLE] != 0)
			group->rows[group->count++] = (struct node_grouped_row){
				row->keys.exact[NODE_BASE_TITLE], i,
				row->kind != NODE_PAIRING_HELD && !row->has_edited_terms};
	}
	qsort(group->rows, group->count, sizeof *group->rows, compare_rows);
	return 0;
}

void node_grouped_close(struct node_grouped *group)
{
	free(group->rows);
	*group = (struct node_grouped){0};
}

int node_grouped_find(const struct node_grouped *group, const struct node_base_source *source,
		      const char *titles, bool is_ordinary, uint32_t *ret_row)
{
	struct node_grouped_row wanted = {.is_ordinary = is_ordinary};
	const struct node_grouped_row *found = NULL;
	int r = 0;

	for (const char *end; r == 0 && found == NULL && group->count > 0 && titles != NULL &&
			      (end = strchr(titles, '\n')) != NULL;
	     titles = end + 1) {
		char *title = strndup(titles, (size_t)(end - titles));
		struct node_base_keys keys;

		r = title != NULL ? node_pairing_guess(source, NULL, title, &keys) : -ENOMEM;
		if (r == 0) {
			wanted.title = keys.exact[NODE_BASE_TITLE];
			found = bsearch(&wanted, group->rows, group->count, sizeof *group->rows,
					compare_rows);
		}
		free(title);
	}
	*ret_row = found != NULL ? found->item : NODE_PAIRING_NONE;
	return r;
}

struct catalog_problem node_grouped_problem(const char *id, bool is_edited)
{
	struct catalog_problem problem = {.path = "/title"};

	(void)snprintf(problem.found, sizeof problem.found,
		       "grouped rows that may include the %s listing %.60s",
		       is_edited ? "edited" : "erased or held", id);
	(void)snprintf(problem.expected, sizeof problem.expected, "%s",
		       is_edited ? "that listing's access and terms in its row; publish the row "
				   "with them before you group it"
				 : "the release of that listing; first delete its row if it is not "
				   "public");
	return problem;
}
