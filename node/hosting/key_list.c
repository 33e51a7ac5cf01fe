#include "node/hosting/key_list.h"

#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "node/home/datadir.h"

#define LIST_BYTES_MAX ((size_t)16 * 1024 * 1024)
#define LINE_BYTES     (CATALOG_MEMBER_NAME_BYTES_MAX + CATALOG_HASH_HEX_BYTES + 2)

static size_t format(const char *member, const struct catalog_key *key, char ret_line[LINE_BYTES])
{
	char hex[CATALOG_HASH_HEX_BYTES];

	(void)snprintf(
		ret_line, LINE_BYTES, "%s.%s\n", member,
		sodium_bin2hex(hex, sizeof hex, key->bytes, sizeof key->bytes)); /* it fits */
	return strlen(ret_line);
}

void node_hosting_key_list_read(const char *dir, const char *name, struct catalog_buffer *list)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (dir != NULL && node_datadir_path(dir, name, path, NULL) == 0)
		(void)node_datadir_read(path, LIST_BYTES_MAX, list, NULL); /* see the header */
}

bool node_hosting_key_list_has(const struct catalog_buffer *list, const char *member,
			       const struct catalog_key *key)
{
	char line[LINE_BYTES];
	size_t len = format(member, key, line);

	return list->len > 0 && memmem(list->bytes, list->len, line, len) != NULL;
}

int node_hosting_key_list_add(struct catalog_buffer *list, const char *member,
			      const struct catalog_key *key)
{
	char line[LINE_BYTES];
	size_t len = format(member, key, line);

	return node_hosting_key_list_has(list, member, key)
		       ? 0
		       : catalog_buffer_append(list, line, len);
}

int node_hosting_key_list_save(const char *dir, const char *name, struct catalog_buffer *list,
			       struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(dir, name, path, ret_error);

	if (r == 0 && list->len > 0)
		r = node_datadir_write(path, catalog_buffer_span(list), 0600, ret_error);
	catalog_buffer_close(list);
	return r;
}
