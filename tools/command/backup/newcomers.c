#include "tools/command/backup/newcomers.h"

#include <stdio.h>
#include <string.h>

#include "node/home/datadir.h"
#include "node/home/state.h"
#include "tools/command/operate/tree.h"

#define HOSTED "editor/hosted/"

/* If a short name has since passed to another institution, the backup has the first one's folder.
 */
static int keep_set_aside(const char *replaced, const char *dir, struct node_error *error)
{
	glob_t found = {0};
	int r = 0;

	(void)tools_tree_find(replaced, "/" NODE_STATE_SET_ASIDE "/?*.*", &found); /* or none */
	for (size_t i = 0; r == 0 && i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(replaced) + 1,
			   *last = strrchr(name, '/') + 1;
		char folder[NODE_DATADIR_PATH_BYTES];

		(void)snprintf(folder, sizeof folder, HOSTED "%.*s", (int)strcspn(last, "."),
			       last); /* it fits */
		if (tools_tree_check_absent(dir, NULL, name, NULL) == 0 &&
		    (r = tools_tree_copy(replaced, dir, name, error)) == 0)
			r = tools_tree_remove(dir, folder, error);
	}
	globfree(&found);
	return r;
}

static int keep_keys_aside(const char *replaced, const char *dir, struct node_error *error)
{
	glob_t found = {0};
	int r = 0;

	(void)tools_tree_find(replaced, "/" NODE_STATE_KEY_SET_ASIDE "?*", &found); /* or none */
	for (size_t i = 0; r == 0 && i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(replaced) + 1;
		char key[NODE_DATADIR_PATH_BYTES];

		r = node_datadir_path("custody", name + strlen(NODE_STATE_KEY_SET_ASIDE), key,
				      error);
		if (r == 0 && tools_tree_check_absent(dir, NULL, name, NULL) == 0 &&
		    (r = tools_tree_copy(replaced, dir, name, error)) == 0)
			r = tools_tree_remove(dir, key, error);
	}
	globfree(&found);
	return r;
}

/* A candidate of the backup may have set up its accounts since.  The replaced node can also be the
 * older one, so existing accounts give way only to those of an admitted member. */
static int keep_accounts(const char *replaced, const char *dir, const char *folder,
			 bool is_admitted, struct node_error *error)
{
	char name[NODE_DATADIR_PATH_BYTES], from[NODE_DATADIR_PATH_BYTES],
		to[NODE_DATADIR_PATH_BYTES];
	int r;

	if ((r = node_datadir_path(folder, "accounts", name, error)) != 0 ||
	    (r = node_datadir_path(replaced, name, from, error)) != 0 ||
	    (r = node_datadir_path(dir, name, to, error)) != 0 || !tools_tree_has_entries(from) ||
	    (!is_admitted && tools_tree_has_entries(to)) ||
	    (r = tools_tree_remove(dir, name, error)) != 0)
		return r;
	return tools_tree_copy(replaced, dir, name, error);
}

int tools_newcomers_keep(const char *replaced, const char *dir,
			 const struct catalog_charter *charter, struct node_error *ret_error)
{
	struct catalog_charter *later = NULL;
	struct node_error ignored;
	glob_t found = {0};
	int r = keep_set_aside(replaced, dir, ret_error);

	if (r == 0)
		r = keep_keys_aside(replaced, dir, ret_error);
	(void)node_datadir_charter(replaced, &later, &ignored);  /* or none */
	(void)tools_tree_find(replaced, "/" HOSTED "*", &found); /* likewise */
	for (size_t i = 0; r == 0 && i < found.gl_pathc; i++) {
		const char *folder = found.gl_pathv[i] + strlen(replaced) + 1;
		const char *member = folder + strlen(HOSTED);

		if (tools_tree_check_absent(dir, NULL, folder, NULL) == 0)
			r = tools_tree_copy(replaced, dir, folder, ret_error);
		else if (catalog_charter_member_named(charter, member) == NULL)
			r = keep_accounts(replaced, dir, folder,
					  later != NULL && catalog_charter_member_named(
								   later, member) != NULL,
					  ret_error);
	}
	catalog_charter_free(later);
	globfree(&found);
	return r;
}
