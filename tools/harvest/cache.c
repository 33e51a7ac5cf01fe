#include "tools/harvest/cache.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <search.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/array.h"
#include "catalog/base/hash.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/harvests.h"
#include "node/file.h"
#include "node/home/datadir.h"

#define LIST           "pages"
#define LIST_BYTES_MAX ((size_t)256 * 1024 * 1024)

struct tools_cache {
	char dir[NODE_DATADIR_PATH_BYTES];
	int lock; /* the directory */
	struct tools_cache_page *pages;
	size_t count, room;
	void *index;    /* of struct slot, for tsearch(3) */
	uint64_t last;  /* the highest file number */
	bool is_begun;  /* the list marks a run as unfinished */
	char *entrance; /* NULL: not known */
};

static void free_page(struct tools_cache_page *page)
{
	free(page->url);
	free(page->from);
	free(page->path);
	free(page->etag);
	free(page->modified);
	free(page->type);
	free(page->next);
	*page = (struct tools_cache_page){0};
}

static int path_of(const struct tools_cache *kept, const char *name,
		   char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *error)
{
	return node_datadir_path(kept->dir, name, ret_path, error);
}

static int path_of_number(const struct tools_cache *kept, uint64_t number,
			  char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *error)
{
	char name[24];

	(void)snprintf(name, sizeof name, "%" PRIu64, number); /* it fits */
	return path_of(kept, name, ret_path, error);
}

/* --- in memory ------------------------------------------------------------------------------- */

/* The position of a URL's page.  It is outdated if the page was evicted. */
struct slot {
	struct catalog_hash url;
	size_t at;
};

static int compare_slots(const void *a, const void *b)
{
	return memcmp(a, b, sizeof(struct catalog_hash));
}

static struct slot *find_slot(const struct tools_cache *kept, const char *url)
{
	struct slot key, **found;

	catalog_hash_of(url, strlen(url), &key.url);
	found = tfind(&key, &kept->index, compare_slots);
	return found != NULL ? *found : NULL;
}

/* Returns 0, or -ENOMEM for a new URL. */
static int set_slot(struct tools_cache *kept, const char *url, size_t at)
{
	struct slot *slot = find_slot(kept, url);

	if (slot == NULL && (slot = malloc(sizeof *slot)) == NULL)
		return -ENOMEM;
	catalog_hash_of(url, strlen(url), &slot->url);
	slot->at = at;
	if (tsearch(slot, &kept->index, compare_slots) != NULL)
		return 0;
	free(slot);
	return -ENOMEM;
}

struct tools_cache_page *tools_cache_find(struct tools_cache *kept, const char *url)
{
	const struct slot *slot = find_slot(kept, url);

	if (slot == NULL || slot->at >= kept->count || strcmp(kept->pages[slot->at].url, url) != 0)
		return NULL;
	return &kept->pages[slot->at];
}

static bool is_stamped(const struct tools_cache_page *page)
{
	return strncmp(page->url, TOOLS_CACHE_STAMPED, strlen(TOOLS_CACHE_STAMPED)) == 0;
}

/* Store a copy of page, replacing any page with the same URL.  The replaced page's file is deleted
 * unless both use it.  Returns 0, -ENOMEM, -ENAMETOOLONG. */
static int take(struct tools_cache *kept, const struct tools_cache_page *page)
{
	struct tools_cache_page *place = tools_cache_find(kept, page->url), copy = *page;
	char path[NODE_DATADIR_PATH_BYTES];
	int r = path_of_number(kept, page->file, path, NULL);

	if (r != 0)
		return r;
	if (place == NULL && CATALOG_ARRAY_RESERVE(&kept->pages, &kept->room, kept->count + 1) != 0)
		return -ENOMEM;
	if (place == NULL && set_slot(kept, page->url, kept->count) != 0)
		return -ENOMEM;
	copy.url = strdup(page->url);
	copy.from = strdup(page->from);
	copy.path = strdup(path);
	copy.etag = strdup(page->etag);
	copy.modified = strdup(page->modified);
	copy.next = strdup(page->next != NULL ? page->next : "");
	copy.type = strdup(page->type != NULL ? page->type : "");
	if (copy.url == NULL || copy.from == NULL || copy.path == NULL || copy.etag == NULL ||
	    copy.modified == NULL || copy.next == NULL || copy.type == NULL) {
		free_page(&copy);
		return -ENOMEM;
	}
	if (place == NULL) {
		place = &kept->pages[kept->count++];
	} else {
		if (place->file != page->file)
			(void)unlink(place->path); /* a leftover file is harmless */
		free_page(place);
	}
	*place = copy;
	return 0;
}

bool tools_cache_is_fresh(const struct tools_cache_page *page, int64_t now)
{
	return page->is_current || is_stamped(page) ||
	       (page->is_unfinished && page->etag[0] == '\0' && page->modified[0] == '\0' &&
		page->time <= now && now - page->time <= (int64_t)TOOLS_CACHE_HOURS * 3600);
}

void tools_cache_forget(struct tools_cache *kept, const char *url)
{
	struct tools_cache_page *page = tools_cache_find(kept, url);

	if (page == NULL)
		return;
	(void)unlink(page->path); /* its line in the list is then ignored */
	free_page(page);
	*page = kept->pages[--kept->count];
	if (page->url != NULL)
		(void)set_slot(kept, page->url, (size_t)(page - kept->pages)); /* the slot exists */
}

void tools_cache_forget_run(struct tools_cache *kept)
{
	for (size_t i = kept->count; i > 0; i--) /* the last page replaces a removed one */
		if (kept->pages[i - 1].is_current)
			tools_cache_forget(kept, kept->pages[i - 1].url);
}

void tools_cache_doubt(struct tools_cache *kept)
{
	for (size_t i = 0; i < kept->count; i++)
		kept->pages[i].is_current = kept->pages[i].is_unfinished = false;
}

void tools_cache_confirm(struct tools_cache_page *page)
{
	page->is_current = true;
}

int tools_cache_set_next(struct tools_cache_page *page, const char *next)
{
	char *copy = strdup(next);

	if (copy == NULL)
		return -ENOMEM;
	free(page->next);
	page->next = copy;
	return 0;
}

/* --- on disk --------------------------------------------------------------------------------- */

static int append_line(struct catalog_value *line, struct catalog_buffer *lines)
{
	int r = line == NULL ? -ENOMEM : catalog_json_write(line, CATALOG_JSON_COMPACT, lines);

	catalog_value_free(line);
	return r == 0 ? catalog_buffer_append(lines, "\n", 1) : r;
}

static int append_page(const struct tools_cache_page *page, struct catalog_buffer *lines)
{
	struct catalog_value *line = catalog_value_new_map();

	catalog_map_optional(&line, "url", page->url);
	catalog_map_optional(&line, "from", page->from);
	catalog_map_optional(&line, "etag", page->etag);
	catalog_map_optional(&line, "modified", page->modified);
	catalog_map_optional(&line, "next", page->next != NULL ? page->next : "");
	catalog_map_optional(&line, "type", page->type);
	catalog_map_value(&line, "file", catalog_value_new_int((int64_t)page->file));
	catalog_map_value(&line, "bytes", catalog_value_new_int((int64_t)page->bytes));
	catalog_map_value(&line, "time", catalog_value_new_int(page->time));
	return append_line(line, lines);
}

static int append_entrance(const struct tools_cache *kept, struct catalog_buffer *lines)
{
	return append_line(catalog_map_of("entrance", catalog_value_new_string(kept->entrance)),
			   lines);
}

static int set_entrance(struct tools_cache *kept, const char *url)
{
	char *copy = strdup(url);

	if (copy == NULL)
		return -ENOMEM;
	free(kept->entrance);
	kept->entrance = copy;
	return 0;
}

/* Load a line of the list, if its file exists with the recorded size.  Returns 0, -ENOMEM. */
static int take_line(struct tools_cache *kept, const struct catalog_value *line)
{
	struct tools_cache_page page = {
		.url = (char *)(uintptr_t)catalog_value_get_text(line, "url"),
		.from = (char *)(uintptr_t)catalog_value_get_text(line, "from"),
		.etag = (char *)(uintptr_t)catalog_value_get_text(line, "etag"),
		.modified = (char *)(uintptr_t)catalog_value_get_text(line, "modified"),
		.next = (char *)(uintptr_t)catalog_value_get_text(line, "next"),
		.type = (char *)(uintptr_t)catalog_value_get_text(line, "type"),
		.file = catalog_value_get_count(line, "file"),
		.bytes = catalog_value_get_count(line, "bytes"),
		.time = catalog_value_get_int(line, "time", 0),
		.is_unfinished = kept->is_begun};
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat status;
	int r;

	if (catalog_value_get(line, "begun") != NULL)
		kept->is_begun = true;
	if (catalog_value_get(line, "entrance") != NULL)
		return set_entrance(kept, catalog_value_get_text(line, "entrance"));
	if (page.file > kept->last)
		kept->last = page.file;
	if (page.url[0] == '\0' || page.file == 0 ||
	    path_of_number(kept, page.file, path, NULL) != 0 || stat(path, &status) != 0 ||
	    (uint64_t)status.st_size != page.bytes)
		return 0;
	/* Version 0.2.0 did not store the Link header, so its pages must be fetched again. */
	if (catalog_value_get(line, "next") == NULL) {
		page.etag = page.modified = page.next;
		page.is_unfinished = false;
	}
	r = take(kept, &page);
	return r == -ENOMEM ? r : 0;
}

static int read_list(struct tools_cache *kept, struct node_error *error)
{
	struct catalog_buffer text = {0};
	char path[NODE_DATADIR_PATH_BYTES];
	int r = path_of(kept, LIST, path, error);

	if (r == 0)
		r = node_datadir_read(path, LIST_BYTES_MAX, &text, error);
	for (size_t at = 0; r == 0 && at < text.len;) {
		const uint8_t *line = text.bytes + at, *end = memchr(line, '\n', text.len - at);
		struct catalog_value *value = NULL;

		if (end == NULL)
			break; /* truncated by an interrupted write */
		at += (size_t)(end - line) + 1;
		r = catalog_json_read((struct catalog_span){line, (size_t)(end - line)}, &value,
				      NULL);
		if (r == 0)
			r = take_line(kept, value);
		else if (r != -ENOMEM)
			r = 0; /* a damaged line: its page is fetched again */
		catalog_value_free(value);
	}
	catalog_buffer_close(&text);
	return r == -ENOENT || r == -E2BIG ? 0 : r;
}

static int make_dir(const char *path, struct node_error *error)
{
	if (node_file_mkdir(path, 0700) == 0 || errno == EEXIST)
		return 0;
	return node_error_set(error, -errno, "cannot create %s: %s", path, strerror(errno));
}

static int path_of_portal(const char *dir, const char *url, char ret_path[NODE_DATADIR_PATH_BYTES],
			  struct node_error *ret_error)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	node_harvests_cache_name(url, hex);
	return node_datadir_path(dir, hex, ret_path, ret_error);
}

static int open_dir(struct tools_cache *kept, const char *dir, const char *url,
		    struct node_error *error)
{
	int r = path_of_portal(dir, url, kept->dir, error);

	if (r == 0)
		r = make_dir(dir, error);
	if (r == 0)
		r = make_dir(kept->dir, error);
	if (r != 0)
		return r;
	kept->lock = open(kept->dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (kept->lock < 0)
		return node_error_set(error, -errno, "cannot open %s: %s", kept->dir,
				      strerror(errno));
	if (flock(kept->lock, LOCK_EX | LOCK_NB) != 0)
		return node_error_set(
			error, -EBUSY,
			"another fedcat process is harvesting %s; try again when it has finished",
			url);
	return 0;
}

static void free_kept(struct tools_cache *kept)
{
	for (size_t i = 0; i < kept->count; i++)
		free_page(&kept->pages[i]);
	free(kept->pages);
	tdestroy(kept->index, free);
	free(kept->entrance);
	if (kept->lock >= 0)
		(void)close(kept->lock); /* read-only */
	free(kept);
}

int tools_cache_open(const char *dir, const char *url, struct tools_cache **ret_kept,
		     struct node_error *ret_error)
{
	struct tools_cache *kept = calloc(1, sizeof *kept);
	int r;

	if (kept == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	kept->lock = -1;
	r = open_dir(kept, dir, url, ret_error);
	if (r == 0)
		r = read_list(kept, ret_error);
	if (r != 0) {
		free_kept(kept);
		return r;
	}
	*ret_kept = kept;
	return 0;
}

int tools_cache_next(const struct tools_cache *kept, char ret_path[NODE_DATADIR_PATH_BYTES],
		     struct node_error *ret_error)
{
	return path_of_number(kept, kept->last + 1, ret_path, ret_error);
}

int tools_cache_begin(struct tools_cache *kept, FILE **ret_file, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = tools_cache_next(kept, path, ret_error);

	if (r != 0)
		return r;
	*ret_file = fopen(path, "we");
	if (*ret_file == NULL)
		return node_error_set(ret_error, -errno, "cannot write %s: %s", path,
				      strerror(errno));
	return 0;
}

/* Append lines to the list.  They need no fsync(): a page whose line or bytes are lost is fetched
 * again. */
static int write_lines(const struct tools_cache *kept, struct catalog_span lines,
		       struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = path_of(kept, LIST, path, error);
	bool is_written;
	FILE *file;

	if (r != 0)
		return r;
	file = fopen(path, "ae");
	is_written = file != NULL && fwrite(lines.bytes, 1, lines.len, file) == lines.len;
	if (file != NULL && fclose(file) != 0)
		is_written = false;
	return is_written
		       ? 0
		       : node_error_set(error, -EIO, "cannot write %s: %s", path, strerror(errno));
}

const char *tools_cache_entrance(const struct tools_cache *kept)
{
	return kept->entrance != NULL ? kept->entrance : "";
}

int tools_cache_note_entrance(struct tools_cache *kept, const char *url,
			      struct node_error *ret_error)
{
	struct catalog_buffer lines = {0};
	int r = set_entrance(kept, url);

	if (r == 0)
		r = append_entrance(kept, &lines);
	if (r != 0)
		(void)node_error_set(ret_error, r, "%s", node_error_words(r));
	else
		r = write_lines(kept, catalog_buffer_span(&lines), ret_error);
	catalog_buffer_close(&lines);
	return r;
}

int tools_cache_put(struct tools_cache *kept, const struct tools_cache_page *page,
		    struct node_error *ret_error)
{
	struct tools_cache_page whole = *page;
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer lines = {0};
	struct stat status;
	int r = tools_cache_next(kept, path, ret_error);

	if (r != 0)
		return r;
	if (stat(path, &status) != 0)
		return node_error_set(ret_error, -errno, "%s: %s", path, strerror(errno));
	whole.file = ++kept->last;
	whole.bytes = (uint64_t)status.st_size;
	whole.is_current = true;
	if (!kept->is_begun)
		r = append_line(catalog_map_of("begun", catalog_value_new_int(page->time)), &lines);
	if (r == 0)
		r = append_page(&whole, &lines);
	if (r == 0)
		r = take(kept, &whole);
	if (r != 0)
		(void)node_error_set(ret_error, r, "%s", node_error_words(r));
	else
		r = write_lines(kept, catalog_buffer_span(&lines), ret_error);
	kept->is_begun |= r == 0;
	catalog_buffer_close(&lines);
	return r;
}

void tools_cache_close(struct tools_cache *kept, bool is_whole)
{
	struct catalog_buffer lines = {0};
	char path[NODE_DATADIR_PATH_BYTES];
	int r = 0;

	if (kept == NULL)
		return;
	if (is_whole && kept->entrance != NULL)
		r = append_entrance(kept, &lines);
	for (size_t i = 0; is_whole && i < kept->count; i++) {
		const struct tools_cache_page *page = &kept->pages[i];

		if (page->is_current &&
		    (is_stamped(page) || page->etag[0] != '\0' || page->modified[0] != '\0'))
			r = r == 0 ? append_page(page, &lines) : r;
		else
			(void)unlink(page->path); /* a leftover file is harmless */
	}
	if (tools_cache_next(kept, path, NULL) == 0)
		(void)unlink(path); /* an unfinished page, if any */
	/* If this fails, the next run only fetches more than necessary. */
	if (is_whole && r == 0 && path_of(kept, LIST, path, NULL) == 0)
		(void)node_datadir_write(path, catalog_buffer_span(&lines), 0600, NULL);
	catalog_buffer_close(&lines);
	free_kept(kept);
}

int tools_cache_read_note(const struct tools_cache *kept, const char *name,
			  struct catalog_buffer *ret_text, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = path_of(kept, name, path, ret_error);

	if (r == 0)
		r = node_datadir_read(path, LIST_BYTES_MAX, ret_text, ret_error);
	if (r != 0 && r != -ENOENT)
		return r;
	return catalog_buffer_append(ret_text, "", 1) == 0
		       ? 0
		       : node_error_set(ret_error, -ENOMEM, "out of memory");
}

int tools_cache_write_note(const struct tools_cache *kept, const char *name, const char *text,
			   struct node_error *ret_error)
{
	const struct catalog_span bytes = {(const uint8_t *)text, strlen(text)};
	char path[NODE_DATADIR_PATH_BYTES];
	int r = path_of(kept, name, path, ret_error);

	return r == 0 ? node_datadir_write(path, bytes, 0600, ret_error) : r;
}
