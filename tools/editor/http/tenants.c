#include "tools/editor/http/tenants.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define PATH_START "/" EDITOR_HOSTED_DIR "/"

struct editor_tenants {
	struct editor *host;
	const struct editor_module *const *modules;
	pthread_mutex_t list_mutex; /* guards first, and is held while a tenant is opened */
	struct editor *first;
	pthread_mutex_t slot_mutex; /* guards handler_count, and the counts of each tenant */
	pthread_cond_t has_slot;
	unsigned handler_count;
};

int editor_tenants_new(struct editor *host, const struct editor_module *const *modules,
		       struct editor_tenants **ret_tenants)
{
	struct editor_tenants *tenants = malloc(sizeof *tenants);

	if (tenants == NULL)
		return -ENOMEM;
	*tenants = (struct editor_tenants){.host = host,
					   .modules = modules,
					   .list_mutex = PTHREAD_MUTEX_INITIALIZER,
					   .slot_mutex = PTHREAD_MUTEX_INITIALIZER,
					   .has_slot = PTHREAD_COND_INITIALIZER};
	*ret_tenants = host->tenants = tenants;
	return 0;
}

void editor_tenants_free(struct editor_tenants *tenants)
{
	if (tenants == NULL)
		return;
	for (struct editor *editor = tenants->first, *next; editor != NULL; editor = next) {
		next = editor->next;
		editor_routes_close(tenants->modules, editor);
		editor_close(editor);
	}
	free(tenants);
}

size_t editor_tenants_parse(const char *target, char ret_name[EDITOR_MEMBER_BYTES])
{
	size_t start = strlen(PATH_START), len;

	if (strncmp(target, PATH_START, start) != 0)
		return 0;
	len = strcspn(target + start, "/?");
	if (len >= EDITOR_MEMBER_BYTES)
		return 0;
	memcpy(ret_name, target + start, len);
	ret_name[len] = '\0';
	return editor_settings_is_member(ret_name) ? start + len : 0;
}

/* Returns 0 if the directory is missing. */
static ino_t folder_of(const struct editor *tenant)
{
	struct stat folder;

	return stat(tenant->dir, &folder) == 0 ? folder.st_ino : 0;
}

static int open_tenant(struct editor_tenants *tenants, const char *name, struct editor **ret_editor)
{
	struct editor *editor = NULL;
	struct node_error error = {0};
	int r = editor_open_tenant(tenants->host, name, &editor, &error);

	if (r == -ENOENT)
		return r;
	if (r == 0)
		r = editor_routes_open(tenants->modules, editor, &error);
	if (r != 0) {
		node_log_line(tenants->host->log, NODE_LOG_WARNING,
			      "cannot open the editor of %s: %s", name, error.text);
		editor_close(editor);
		return -EIO;
	}
	editor->folder = folder_of(editor);
	editor->next = tenants->first;
	*ret_editor = tenants->first = editor;
	return 0;
}

int editor_tenants_find(struct editor_tenants *tenants, const char *name,
			struct editor **ret_editor)
{
	struct editor *editor;
	int r;

	pthread_mutex_lock(&tenants->list_mutex);
	editor = tenants->first;
	/* After a folder was set aside, its tenant stays in the list for running requests. */
	while (editor != NULL &&
	       (strcmp(editor->hosted, name) != 0 || editor->folder != folder_of(editor)))
		editor = editor->next;
	r = editor != NULL ? 0 : open_tenant(tenants, name, &editor);
	pthread_mutex_unlock(&tenants->list_mutex);
	if (r == 0)
		*ret_editor = editor;
	return r;
}

int editor_tenants_begin_handler(struct editor_tenants *tenants, struct editor *editor,
				 bool is_program)
{
	unsigned share = is_program ? 2 : 1;
	struct timespec deadline;
	int r = 0;

	if (editor == tenants->host)
		return 0;
	(void)clock_gettime(CLOCK_MONOTONIC, &deadline); /* cannot fail with this clock */
	deadline.tv_sec += EDITOR_TENANTS_WAIT_S;
	pthread_mutex_lock(&tenants->slot_mutex);
	while (r == 0 && (tenants->handler_count >= EDITOR_TENANTS_HANDLERS_MAX / share ||
			  editor->handler_count >= EDITOR_TENANT_HANDLERS_MAX / share))
		r = pthread_cond_clockwait(&tenants->has_slot, &tenants->slot_mutex,
					   CLOCK_MONOTONIC, &deadline);
	if (r == 0) {
		tenants->handler_count++;
		editor->handler_count++;
	}
	pthread_mutex_unlock(&tenants->slot_mutex);
	return r == 0 ? 0 : -EBUSY;
}

void editor_tenants_end_handler(struct editor_tenants *tenants, struct editor *editor)
{
	if (editor == tenants->host)
		return;
	pthread_mutex_lock(&tenants->slot_mutex);
	tenants->handler_count--;
	editor->handler_count--;
	pthread_cond_broadcast(&tenants->has_slot);
	pthread_mutex_unlock(&tenants->slot_mutex);
}

int editor_tenants_begin_upload(struct editor_tenants *tenants, struct editor *editor)
{
	bool has_slot;

	pthread_mutex_lock(&tenants->slot_mutex);
	has_slot = editor == tenants->host || editor->upload_count < EDITOR_TENANT_UPLOADS_MAX;
	editor->upload_count += has_slot;
	pthread_mutex_unlock(&tenants->slot_mutex);
	return has_slot ? 0 : -EBUSY;
}

void editor_tenants_end_upload(struct editor_tenants *tenants, struct editor *editor)
{
	pthread_mutex_lock(&tenants->slot_mutex);
	editor->upload_count--;
	pthread_mutex_unlock(&tenants->slot_mutex);
}
