#include "tools/editor/http/routes.h"

#include <errno.h>
#include <string.h>

#define SEGMENT_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"

static void close_modules(const struct editor_module *const *modules, size_t count,
			  struct editor *editor)
{
	while (count-- > 0)
		if (modules[count]->close != NULL)
			modules[count]->close(editor);
}

int editor_routes_open(const struct editor_module *const *modules, struct editor *editor,
		       struct node_error *ret_error)
{
	for (size_t i = 0; modules[i] != NULL; i++) {
		int r = modules[i]->open != NULL ? modules[i]->open(editor, ret_error) : 0;

		if (r != 0) {
			close_modules(modules, i, editor);
			return r;
		}
	}
	return 0;
}

void editor_routes_close(const struct editor_module *const *modules, struct editor *editor)
{
	size_t count = 0;

	while (modules[count] != NULL)
		count++;
	close_modules(modules, count, editor);
}

static bool matches_in_api(const char *template, const char *path)
{
	while (*template != '\0' && *path != '\0') {
		if (*template == '{' && *path != '/') {
			template += strcspn(template, "/");
			path += strcspn(path, "/");
		} else if (*template++ != *path++) {
			return false;
		}
	}
	return *template == *path;
}

/* Whether path matches a template.  *ret_len is the length of the segment for "{name}", or 0. */
static bool matches(const char *template, const char *path, size_t *ret_len)
{
	size_t start = strcspn(template, "{");

	*ret_len = 0;
	if (strncmp(template, EDITOR_API, strlen(EDITOR_API)) == 0)
		return matches_in_api(template, path);
	if (template[start] == '\0')
		return strcmp(template, path) == 0;
	if (strncmp(template, path, start) != 0)
		return false;
	*ret_len = strspn(path + start, SEGMENT_CHARACTERS);
	template += strcspn(template, "}") + 1;
	path += start + *ret_len;
	return *ret_len > 0 && *ret_len < EDITOR_SEGMENT_BYTES &&
	       (strcmp(template, "/*") == 0 ? strrchr(path, '/') == path
					    : strcmp(template, path) == 0);
}

int editor_routes_find(const struct editor_module *const *modules, const char *method,
		       const char *path, const struct editor_route **ret_route,
		       char ret_segment[EDITOR_SEGMENT_BYTES])
{
	int r = -ENOENT;

	for (; *modules != NULL; modules++)
		for (const struct editor_route *route = (*modules)->routes;
		     route != NULL && route->path != NULL; route++) {
			size_t len;

			if (!matches(route->path, path, &len))
				continue;
			if (strcmp(route->method, method) != 0) {
				r = r == 0 ? 0 : -ENOTSUP;
			} else if (r != 0 || len == 0) {
				memcpy(ret_segment,
				       path + (len > 0 ? strcspn(route->path, "{") : 0), len);
				ret_segment[len] = '\0';
				*ret_route = route;
				r = 0;
			}
		}
	return r;
}
