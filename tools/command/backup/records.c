/* tools/command/backup/records.c - keeps the last good copy of a damaged record.
 *
 * For example, a repair of the file system empties the request editor/inbox/5f1c.json.  That
 * night's backup reports it, and takes the previous backup's copy as
 * last-good/TIME/editor/inbox/5f1c.json, where TIME is the present in seconds.  Later backups pass
 * that copy on under the same name.
 *
 * Invariants:
 *   - No earlier backup is kept for the sake of a record, so rotation continues.
 *   - A good copy goes after 30 days, when it expires, or when its record is repaired or deleted.
 *   - Each last-good/TIME has the layout of a node directory, so erasures apply to it (erased.h).
 *   - A restore ignores good copies, because they may have a replaced password or a lost right.
 */
#include "tools/command/backup/records.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/home/jsonfile.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/tree.h"

#define KEEP_S ((int64_t)30 * 24 * 3600)
#define HOSTED "editor/hosted/"

struct checker {
	const struct tools_record_kind *kind;
	const char *previous, *part;
	glob_t times; /* the previous backup's folders of good copies */
	int64_t now_s;
	struct catalog_value *damaged, *warnings;
};

static int check(const struct checker *checker, const char *dir, const char *name)
{
	const char *slash = strrchr(name, '/');
	char folder[PATH_MAX];
	int fd, r;

	(void)snprintf(folder, sizeof folder, "%.*s", (int)(slash - name), name); /* it fits */
	fd = tools_tree_open(dir, folder);
	if (fd < 0)
		return fd;
	r = checker->kind->check(fd, slash + 1);
	(void)close(fd); /* only read */
	return r;
}

/* Returns the directory that has a good copy of a record, or NULL. */
static const char *find_good(const struct checker *checker, const char *name, int64_t *ret_since_s)
{
	*ret_since_s = checker->now_s;
	if (check(checker, checker->previous, name) == 0)
		return checker->previous;
	for (size_t i = 0; i < checker->times.gl_pathc; i++) {
		const char *dir = checker->times.gl_pathv[i];
		int64_t since_s = strtoll(strrchr(dir, '/') + 1, NULL, 10);

		if (since_s > checker->now_s - KEEP_S && check(checker, dir, name) == 0) {
			if (since_s < checker->now_s) /* otherwise the clock was ahead */
				*ret_since_s = since_s;
			return dir;
		}
	}
	return NULL;
}

/* An account's file is named after a hash, so only its good copy can tell whose it is. */
static int advise_invitation(const char *name, struct catalog_span good,
			     struct catalog_buffer *text)
{
	const char *member =
		strncmp(name, HOSTED, strlen(HOSTED)) == 0 ? name + strlen(HOSTED) : "";
	struct catalog_value *account = NULL;
	int r = good.len > 0 ? node_jsonfile_parse(good, &account) : 0;

	if (account != NULL)
		r = catalog_buffer_print(text, " It is the account of the %s \"%s\".",
					 catalog_value_get_text(account, "role"),
					 catalog_value_get_text(account, "name"));
	catalog_value_free(account);
	return r != 0 ? r
		      : catalog_buffer_print(text,
					     " Replace it with 'fedcat editor invite NAME --role "
					     "ROLE%s%.*s', or delete the file.",
					     member[0] != '\0' ? " --member " : "",
					     (int)strcspn(member, "/"), member);
}

static int report(const struct checker *checker, const char *name, const char *copy,
		  struct catalog_span good)
{
	struct catalog_buffer text = {0};
	int r = catalog_buffer_print(&text, "%s is damaged on the node.", name);

	if (r == 0 && checker->kind->is_account)
		r = advise_invitation(name, good, &text);
	else if (r == 0 && good.len > 0)
		r = catalog_buffer_print(&text,
					 " Copy %s/%s over it and restart the editor, which "
					 "applies later erasures. Or delete the file.",
					 checker->previous, copy);
	else if (r == 0)
		r = catalog_buffer_print(&text,
					 " This backup has no good copy. Take one from another "
					 "backup and restart the editor, or delete the file.");
	if (r == 0)
		catalog_map_push(&r, checker->warnings,
				 catalog_value_new_string_n((const char *)text.bytes, text.len));
	catalog_map_push(&r, checker->damaged, catalog_value_new_string(name));
	catalog_buffer_close(&text);
	return r;
}

static int rescue(const struct checker *checker, const char *name)
{
	struct catalog_buffer good = {0};
	char copy[PATH_MAX];
	int64_t since_s;
	const char *from = find_good(checker, name, &since_s);
	int r = from != NULL ? tools_tree_read(from, name, &good) : 0;

	(void)snprintf(copy, sizeof copy, TOOLS_COPY_GOOD "/%" PRId64 "/%s", since_s,
		       name); /* it fits */
	if (r == 0 && from != NULL)
		r = tools_tree_write(checker->part, copy, catalog_buffer_span(&good));
	/* No erasure can clean the remains.  An empty file is still reported after a restore. */
	if (r == 0 && checker->kind->is_erasable && tools_tree_unlink(checker->part, name) == 0)
		r = tools_tree_write(checker->part, name, (struct catalog_span){0});
	if (r == 0)
		r = report(checker, name, copy, catalog_buffer_span(&good));
	catalog_buffer_close(&good);
	return r;
}

static int check_kind(const struct checker *checker)
{
	static const char *const editors[] = {"editor", HOSTED "*"};
	char pattern[PATH_MAX];
	glob_t found = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < COUNT(editors); i++) {
		(void)snprintf(pattern, sizeof pattern, "/%s/%s", editors[i],
			       checker->kind->pattern); /* it fits */
		if (tools_tree_find(checker->part, pattern, &found) == GLOB_NOSPACE)
			r = -ENOMEM;
	}
	for (size_t i = 0; r == 0 && i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(checker->part) + 1;

		r = check(checker, checker->part, name);
		r = r == -EBADMSG ? rescue(checker, name) : r == -ENOENT ? 0 : r;
	}
	globfree(&found);
	return r;
}

int tools_records_check(const struct tools_record_kind *kinds, const char *previous,
			const char *part, struct catalog_value *damaged,
			struct catalog_value *warnings, struct node_error *ret_error)
{
	struct checker checker = {.previous = previous,
				  .part = part,
				  .now_s = (int64_t)time(NULL),
				  .damaged = damaged,
				  .warnings = warnings};
	int r = tools_tree_find(previous, "/" TOOLS_COPY_GOOD "/*", &checker.times) == GLOB_NOSPACE
			? -ENOMEM
			: 0;

	for (checker.kind = kinds; r == 0 && checker.kind->pattern != NULL; checker.kind++)
		r = check_kind(&checker);
	globfree(&checker.times);
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot check the editor's records in %s: %s",
				       part, node_error_words(r));
}
