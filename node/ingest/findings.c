#include "node/ingest/findings.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define KIND_BYTES NODE_INGEST_FINDINGS_KIND_BYTES

struct kind {
	const char *what;
	char name[KIND_BYTES];
	uint64_t count;
	struct catalog_value *first; /* a list */
};

struct node_ingest_findings {
	node_ingest_findings_sink sink;
	void *arg;
	struct kind kinds[NODE_INGEST_FINDINGS_KINDS_MAX + 1];
	size_t count;
};

int node_ingest_findings_new(node_ingest_findings_sink sink, void *arg,
			     struct node_ingest_findings **ret_finds)
{
	struct node_ingest_findings *finds = calloc(1, sizeof *finds);

	if (finds == NULL)
		return -ENOMEM;
	finds->sink = sink;
	finds->arg = arg;
	*ret_finds = finds;
	return 0;
}

void node_ingest_findings_free(struct node_ingest_findings *finds)
{
	if (finds == NULL)
		return;
	for (size_t i = 0; i < finds->count; i++)
		catalog_value_free(finds->kinds[i].first);
	free(finds);
}

/* Find or create the kind with this name.  Beyond the limit, return the last one, "other". */
static struct kind *kind_of(struct node_ingest_findings *finds, const char *what, const char *name)
{
	struct kind *kind;

	for (size_t i = 0; i < finds->count; i++) {
		kind = &finds->kinds[i];
		if (strcmp(kind->what, what) == 0 && strncmp(kind->name, name, KIND_BYTES - 1) == 0)
			return kind;
	}
	if (finds->count > NODE_INGEST_FINDINGS_KINDS_MAX)
		return &finds->kinds[NODE_INGEST_FINDINGS_KINDS_MAX];
	kind = &finds->kinds[finds->count++];
	if (finds->count > NODE_INGEST_FINDINGS_KINDS_MAX)
		what = name = "other";
	kind->what = what;
	(void)snprintf(kind->name, KIND_BYTES, "%s", name); /* may be truncated */
	return kind;
}

static void note_place(struct kind *kind, const struct node_ingest_find *find)
{
	struct catalog_value *one;

	if (kind->first == NULL)
		kind->first = catalog_value_new_list();
	if (kind->first == NULL ||
	    catalog_value_count(kind->first) == NODE_INGEST_FINDINGS_PLACES_MAX)
		return;
	one = catalog_value_new_map();
	catalog_map_optional(&one, "file", find->file);
	catalog_map_optional(&one, "place", find->place);
	catalog_map_optional(&one, "id", find->id);
	catalog_map_optional(&one, "found", find->found);
	if (strcmp(find->what, "left out") == 0 && find->path != NULL && find->path[0] != '\0')
		catalog_map_text(&one, "column", find->path);
	if (one != NULL)
		(void)catalog_value_append(kind->first, one); /* on failure it is only counted */
}

void node_ingest_findings_add(struct node_ingest_findings *finds,
			      const struct node_ingest_find *find)
{
	struct kind *kind = kind_of(finds, find->what, find->kind);

	kind->count++;
	note_place(kind, find);
	if (finds->sink != NULL)
		finds->sink(finds->arg, find);
}

/* --- repairs --------------------------------------------------------------------------------- */

void node_ingest_findings_property(const char *path, char ret_name[KIND_BYTES])
{
	size_t len = 0;

	while (*path == '/' && len + 2 < KIND_BYTES) {
		size_t part = strcspn(++path, "/");

		if (!isdigit((unsigned char)*path))
			len += (size_t)snprintf(ret_name + len, KIND_BYTES - len, "%s%.*s",
						len > 0 ? "." : "", (int)part, path);
		path += part;
	}
	if (len == 0)
		(void)snprintf(ret_name, KIND_BYTES, "record");
}

/* Whether a source value is empty, which is how many portals write unknown values. */
static bool is_blank(const struct catalog_value *was)
{
	const char *text = catalog_value_text(was);

	if (text != NULL)
		return text[strspn(text, " \t\r\n")] == '\0';
	if (catalog_value_type(was) == CATALOG_VALUE_NULL)
		return true;
	if (catalog_value_type(was) != CATALOG_VALUE_LIST &&
	    catalog_value_type(was) != CATALOG_VALUE_MAP)
		return false;
	for (size_t i = 0; i < catalog_value_count(was); i++)
		if (!is_blank(catalog_value_at(was, i, NULL)))
			return false;
	return true;
}

void node_ingest_findings_repairs(struct node_ingest_findings *finds,
				  const struct catalog_value *repairs, const char *file,
				  const char *place, const char *id, bool *ret_repaired,
				  bool *ret_dropped)
{
	bool is_map = catalog_value_type(repairs) == CATALOG_VALUE_MAP;

	*ret_repaired = !is_map; /* there was no room for "original" */
	*ret_dropped = false;
	for (size_t i = 0; is_map && i < catalog_value_count(repairs); i++) {
		const char *path, *text;
		const struct catalog_value *pair = catalog_value_at(repairs, i, &path);
		const struct catalog_value *kept = catalog_value_first(pair);
		const struct catalog_value *was =
			catalog_value_count(pair) == 2 ? catalog_value_at(pair, 1, NULL) : NULL;
		bool is_there =
			catalog_value_type(kept) == CATALOG_VALUE_BOOL && catalog_value_bool(kept);
		struct catalog_buffer json = {0};
		char name[KIND_BYTES];

		if (was == NULL || (!is_there && is_blank(was)))
			continue;
		text = catalog_value_text(was);
		if (text == NULL && catalog_json_write(was, CATALOG_JSON_COMPACT, &json) == 0 &&
		    catalog_buffer_append(&json, "", 1) == 0)
			text = (const char *)json.bytes;
		node_ingest_findings_property(path, name);
		node_ingest_findings_add(
			finds, &(struct node_ingest_find){.what = is_there ? "repaired" : "dropped",
							  .kind = name,
							  .file = file,
							  .place = place,
							  .id = id,
							  .path = path,
							  .found = text});
		*ret_repaired = true;
		*ret_dropped |= !is_there;
		catalog_buffer_close(&json);
	}
}

void node_ingest_findings_rejected(struct node_ingest_findings *finds,
				   const struct node_ingest_find *find)
{
	struct node_ingest_find whole = *find;
	char name[KIND_BYTES], kind[2 * KIND_BYTES];

	node_ingest_findings_property(find->path != NULL ? find->path : "", name);
	(void)snprintf(kind, sizeof kind, "%s, expected %s", name,
		       find->expected != NULL ? find->expected : "another"); /* may be truncated */
	whole.what = "rejected";
	whole.kind = kind;
	node_ingest_findings_add(finds, &whole);
}

/* --- the list -------------------------------------------------------------------------------- */

struct catalog_value *node_ingest_findings_list(const struct node_ingest_findings *finds)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; list != NULL && i < finds->count; i++) {
		const struct kind *kind = &finds->kinds[i];
		struct catalog_value *one = catalog_value_new_map();

		catalog_map_optional(&one, "what", kind->what);
		catalog_map_optional(&one, "kind", kind->name);
		catalog_map_value(&one, "count", catalog_value_new_int((int64_t)kind->count));
		if (kind->first != NULL)
			catalog_map_value(&one, "first", catalog_value_clone(kind->first));
		if (catalog_value_append(list, one) != 0) {
			catalog_value_free(list);
			return NULL;
		}
	}
	return list;
}
