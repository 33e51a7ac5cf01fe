#include "catalog/reader/workbook/xlsx_links.h"

#include <errno.h>
#include <string.h>

struct linking {
	const char *part; /* whose links they are */
	struct catalog_reader_xlsx_links *links;
};

static bool ends_with(const char *text, const char *end)
{
	size_t len = strlen(text), end_len = strlen(end);

	return len >= end_len && strcmp(text + len - end_len, end) == 0;
}

/* Write the path of target, which part names, from the root of the ZIP file.  One that is too long
 * is "". */
static void resolve(const char *part, const char *target,
		    char ret_path[CATALOG_READER_XLSX_LINKS_PART_BYTES])
{
	const char *slash = strrchr(part, '/');
	int folder = *target == '/' || slash == NULL ? 0 : (int)(slash - part) + 1;
	char whole[CATALOG_READER_XLSX_LINKS_PART_BYTES];
	int n = snprintf(whole, sizeof whole, "%.*s%s", folder, part, target);
	size_t len = 0;

	for (const char *at = n < (int)sizeof whole ? whole : ""; *at != '\0';) {
		size_t name = strcspn(at, "/");

		if (name == 2 && strncmp(at, "..", 2) == 0) {
			while (len > 0 && ret_path[--len] != '/')
				;
		} else if (name > 0 && !(name == 1 && *at == '.')) {
			if (len > 0)
				ret_path[len++] = '/';
			memcpy(ret_path + len, at, name);
			len += name;
		}
		at += name + (at[name] == '/');
	}
	ret_path[len] = '\0';
}

static int on_relationship(void *arg, const struct catalog_reader_zip_element *element)
{
	struct linking *linking = arg;
	struct catalog_reader_xlsx_links *links = linking->links;
	char id[100], type[200], mode[20], target[4000], path[CATALOG_READER_XLSX_LINKS_PART_BYTES];
	const char *to = target;

	if (strcmp(element->name, "Relationship") != 0 ||
	    !catalog_reader_zip_attribute(element, "Id", id, sizeof id) || id[0] == '\0')
		return 0;
	(void)catalog_reader_zip_attribute(element, "Type", type, sizeof type); /* "" is none */
	(void)catalog_reader_zip_attribute(element, "Target", target, sizeof target);
	(void)catalog_reader_zip_attribute(element, "TargetMode", mode, sizeof mode);
	if (strcmp(mode, "External") != 0) {
		resolve(linking->part, target, path);
		to = path;
		if (ends_with(type, "/officeDocument"))
			memcpy(links->document, path, sizeof path);
		else if (ends_with(type, "/sharedStrings"))
			memcpy(links->strings, path, sizeof path);
		else if (ends_with(type, "/comments"))
			memcpy(links->comments, path, sizeof path);
		else if (ends_with(type, "/styles"))
			memcpy(links->styles, path, sizeof path);
	}
	if (*to == '\0')
		return 0;
	return catalog_reader_spool_add(links->targets,
					(struct catalog_span){(const uint8_t *)id, strlen(id)},
					(struct catalog_span){(const uint8_t *)to, strlen(to)});
}

int catalog_reader_xlsx_links_read(struct catalog_reader_zip *zip, const char *part,
				   const char *temporary_dir,
				   struct catalog_reader_xlsx_links *ret_links,
				   struct catalog_reader_error *ret_error)
{
	struct linking linking = {part, ret_links};
	const struct catalog_reader_zip_told told = {.begin = on_relationship, .arg = &linking};
	const char *slash = strrchr(part, '/'), *name = slash == NULL ? part : slash + 1;
	char path[2 * CATALOG_READER_XLSX_LINKS_PART_BYTES];
	int r;

	*ret_links = (struct catalog_reader_xlsx_links){0};
	r = catalog_reader_spool_new(temporary_dir, &ret_links->targets);
	if (r != 0)
		return r;
	snprintf(path, sizeof path, "%.*s_rels/%s.rels", (int)(name - part), part, name);
	r = catalog_reader_zip_read(zip, path, &told, ret_error);
	r = r == -ENOENT ? 0 : r;
	return r == 0 ? catalog_reader_spool_sort(ret_links->targets) : r;
}

void catalog_reader_xlsx_links_close(struct catalog_reader_xlsx_links *links)
{
	catalog_reader_spool_free(links->targets);
	links->targets = NULL;
}

int catalog_reader_xlsx_links_find(struct catalog_reader_xlsx_links *links, const char *id,
				   struct catalog_span *ret_target)
{
	int r;

	if (*id == '\0')
		return -ENOENT;
	r = catalog_reader_spool_seek(links->targets,
				      (struct catalog_span){(const uint8_t *)id, strlen(id)});
	return r == 0 ? catalog_reader_spool_next(links->targets, ret_target) : r;
}
