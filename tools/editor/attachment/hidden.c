#include "tools/editor/attachment/hidden.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/clock.h"
#include "node/reader/profile.h"

#define READING_MS 1000 /* after which editor_hidden_list() starts no further file */

static constexpr size_t TAR_MAGIC_AT = 257;

struct lists {
	struct catalog_value *hiding; /* a set of checksums */
	struct catalog_value *unread; /* [{key, sha256}] */
	struct catalog_value *read;   /* {checksum: whether it hides parts} */
};

static int skip_row(void *arg, const struct node_reader_cells_row *row)
{
	(void)arg;
	(void)row;
	return 0;
}

static int note_sheet(void *hides, const struct catalog_reader_result_sheet *sheet)
{
	*(bool *)hides |= sheet->is_hidden || sheet->hidden_rows > 0 || sheet->hidden_columns > 0 ||
			  sheet->hidden_cells > 0 || sheet->comments > 0 || sheet->has_other_data;
	return 0;
}

static int read_workbook(int file, bool *ret_hides)
{
	static const struct node_reader_options limits = {
		.temporary_bytes = (uint64_t)2048 * 1024 * 1024, .total_ms = 60000};
	const struct node_reader_profile_visitor visitor = {"",        skip_row, note_sheet,
							    ret_hides, true,     false};
	const struct node_reader_profile_result *result;
	struct node_reader_profile *pass = NULL;
	struct node_reader *reader = NULL;
	int r = node_reader_new(&limits, &reader);

	if (r == 0 && (r = node_reader_profile_new(reader, &pass)) == 0) {
		node_reader_profile_visit(pass, &visitor);
		r = node_reader_profile_file(pass, file, &result, &(struct node_error){0});
	}
	node_reader_profile_free(pass);
	node_reader_free(reader);
	*ret_hides |= r == -ECHILD;
	return r == -ECHILD ? 0 : r;
}

/* Whether a file starts like a workbook or an archive.  Only fedcat-reader parses it. */
static bool may_have_workbook(int file)
{
	static const char *const archives[] = {"\x1f\x8b",         "BZh",        "\3757zXZ",
					       "\x28\xb5\x2f\xfd", "7z\xbc\xaf", "Rar!"};
	uint8_t head[TAR_MAGIC_AT + sizeof "ustar"] = {};

	if (pread(file, head, sizeof head, 0) < NODE_READER_PROFILE_MAGIC_BYTES)
		return false;
	for (size_t i = 0; i < COUNT(archives); i++)
		if (memcmp(head, archives[i], strlen(archives[i])) == 0)
			return true;
	return node_reader_profile_is_workbook(head) ||
	       memcmp(head + TAR_MAGIC_AT, "ustar", 5) == 0 ||
	       /* XML may have a byte order mark. */
	       memchr(head, '<', NODE_READER_PROFILE_MAGIC_BYTES) != NULL;
}

int editor_hidden_check_file(int file)
{
	bool hides = false;
	int r = may_have_workbook(file) ? read_workbook(file, &hides) : 0;

	return r != 0 ? r : hides;
}

int editor_hidden_check(const char *dir, const char *key, const char *sha256)
{
	int file, r = editor_attachment_open(dir, key, sha256, &file);

	if (r != 0)
		return r;
	r = editor_hidden_check_file(file);
	(void)close(file); /* only read */
	return r;
}

static void sort_file(void *arg, struct editor_attachment *file)
{
	struct lists *lists = arg;
	struct catalog_value *name;

	if (catalog_value_get(lists->read, file->sha256) != NULL) {
		file->is_read = true;
		file->hides = catalog_value_get_bool(lists->read, file->sha256);
	}
	if (file->hides)
		catalog_map_named(&lists->hiding, file->sha256, catalog_value_new_null());
	if (file->is_read || lists->unread == NULL)
		return;
	name = catalog_map_new();
	catalog_map_text(&name, "key", file->key);
	catalog_map_text(&name, "sha256", file->sha256);
	(void)catalog_map_append(&name, lists->unread); /* else the next call reads it */
}

struct catalog_value *editor_hidden_list(const char *dir)
{
	struct lists lists = {catalog_map_new(), catalog_value_new_list(), catalog_map_new()};
	const uint64_t start_ms = node_clock_ms();
	int r = editor_attachment_visit(dir, sort_file, &lists);

	for (size_t i = 0;
	     i < catalog_value_count(lists.unread) && node_clock_ms() - start_ms < READING_MS;
	     i++) {
		const struct catalog_value *name = catalog_value_at(lists.unread, i, NULL);
		const char *sha256 = catalog_value_get_text(name, "sha256");
		int hides = editor_hidden_check(dir, catalog_value_get_text(name, "key"), sha256);

		if (hides >= 0)
			catalog_map_named(&lists.read, sha256, catalog_value_new_bool(hides == 1));
	}
	catalog_map_drop(&lists.unread);
	if (r == 0 && catalog_value_count(lists.read) > 0)
		r = editor_attachment_visit(dir, sort_file, &lists);
	catalog_value_free(lists.read);
	if (r != 0)
		catalog_map_drop(&lists.hiding);
	return lists.hiding;
}
