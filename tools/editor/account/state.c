#include "tools/editor/account/state.h"

#include <errno.h>
#include <sys/file.h>
#include <unistd.h>

#include "tools/editor/account/directory.h"

struct editor_state_file editor_state_terms =
	EDITOR_STATE_FILE("terms.json", (size_t)1024 * 1024, false);

static int finish(const char *dir, const char *name, int fd, int r, struct node_error *error)
{
	if (fd >= 0)
		(void)close(fd); /* a directory; this also releases its lock */
	if (r == -EBADMSG)
		return node_error_set(error, -EIO, "%s/%s is damaged; restore or remove it", dir,
				      name);
	return r == 0 ? 0
		      : node_error_set(error, r == -ENOSPC || r == -E2BIG ? r : -EIO,
				       "cannot use %s/%s: %s", dir, name, node_error_words(r));
}

int editor_state_read(const char *dir, const struct editor_state_file *file,
		      struct catalog_value **ret_map, struct node_error *ret_error)
{
	int r, fd = editor_directory_open(dir, NULL, false);

	*ret_map = NULL;
	r = fd < 0 ? fd : editor_directory_load(fd, file->name, file->bytes_max, ret_map);
	if (r == -E2BIG)
		r = -EBADMSG;
	if (r == -ENOENT || (r == -EBADMSG && file->is_empty_if_damaged))
		r = (*ret_map = catalog_value_new_map()) != NULL ? 0 : -ENOMEM;
	return finish(dir, file->name, fd, r, ret_error);
}

int editor_state_open(const char *dir, struct editor_state_file *file,
		      struct editor_state *ret_state, struct node_error *ret_error)
{
	pthread_mutex_lock(&file->mutex);
	*ret_state = (struct editor_state){.file = file, .dir = dir};
	return editor_state_read(dir, file, &ret_state->map, ret_error);
}

int editor_state_save(const struct editor_state *state, struct node_error *ret_error)
{
	struct catalog_buffer text = {0};
	int fd = editor_directory_open(state->dir, NULL, false);
	int r = fd < 0 ? fd : flock(fd, LOCK_EX) == 0 ? 0 : -errno;

	if (r == 0)
		r = state->map != NULL ? catalog_json_write(state->map, CATALOG_JSON_COMPACT, &text)
				       : -ENOMEM;
	if (r == 0)
		r = text.len <= state->file->bytes_max
			    ? editor_directory_replace(fd, state->file->name,
						       catalog_buffer_span(&text))
			    : -E2BIG;
	catalog_buffer_close(&text);
	return finish(state->dir, state->file->name, fd, r, ret_error);
}

void editor_state_close(struct editor_state *state)
{
	catalog_value_free(state->map);
	if (state->file != NULL)
		pthread_mutex_unlock(&state->file->mutex);
	*state = (struct editor_state){0};
}
