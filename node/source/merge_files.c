/* Merges the files of a dataset.  A file that replaces another inherits its restrictions. */
#include "node/source/merge_state.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/model/scanned.h"
#include "node/source/merge_links.h"

static bool open_files(struct node_merge *merge)
{
	const struct catalog_value *list = catalog_value_get(merge->record, "distribution");
	size_t count = catalog_value_count(list);

	if (merge->files == NULL)
		merge->files = calloc(count + merge->fields.count, sizeof(struct catalog_value *));
	if (merge->files == NULL) {
		merge->error = -ENOMEM;
		return false;
	}
	for (; merge->file_count < count; merge->file_count++)
		merge->files[merge->file_count] = catalog_map_check(
			&merge->error,
			catalog_value_clone(catalog_value_at(list, merge->file_count, NULL)));
	return merge->error == 0;
}

void node_merge_files_close(struct node_merge *merge)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < merge->file_count; i++)
		if (merge->files[i] != NULL)
			catalog_map_push(&merge->error, list, merge->files[i]);
	replace(merge, "distribution", list);
	free(merge->files);
	merge->files = NULL;
	merge->file_count = 0;
}

/* The removed file that a new one most probably replaces, or NULL. */
static const struct catalog_value *predecessor(const struct node_merge *merge,
					       const struct node_field *file)
{
	const struct catalog_value *best = NULL;
	unsigned best_score = 0;

	for (size_t i = 0; i < merge->fields.count; i++) {
		const struct node_field *old = &merge->fields.items[i];
		unsigned score = old->key == NULL ? node_merge_links_likeness(old, file) : 0;

		if (score > best_score) {
			best_score = score;
			best = old->value[LISTING];
		}
	}
	return best;
}

/* A file whose URL or id changes keeps the restrictions for which it has no value. */
static void inherit_terms(struct node_merge *merge, const struct node_field *file, const char *url)
{
	struct node_field term;

	merge->parts.listing = predecessor(merge, file);
	for (size_t i = 0; node_gate_term(merge->parts.listing, i, &term); i++) {
		struct node_field given;
		const char *path;

		(void)node_gate_term(file->value[RECORD], i, &given);
		term.value[RECORD] = given.value[LISTING];
		term.path = file->path;
		if (term.value[LISTING] == NULL ||
		    !node_merge_field_is_stopped(merge, &term, url) || !open_files(merge))
			continue;
		if (node_merge_grants_licenses_file(&merge->error, merge->parts.listing,
						    file->value[RECORD]))
			node_merge_grants_note(&merge->grants, &merge->parts, &term,
					       merge->result->conflicts);
		node_fields_put(&merge->error, merge->files[file->position], &term, LISTING);
		path = node_fields_path(&merge->fields, &term);
		if (path == NULL || !node_fields_selects(merge->input->keep, path))
			add_path(merge, &merge->inherited, path);
		merge->has_kept = true;
	}
}

static bool is_unedited(const struct node_field *file, size_t count)
{
	for (size_t i = 1; i < count; i++)
		if (is_edited(&file[i]))
			return false;
	return count > 1;
}

void node_merge_files_add(struct node_merge *merge, struct node_field *file, size_t count)
{
	const char *url =
		catalog_scanned_url(file->value[file->value[RECORD] != NULL ? RECORD : LISTING]);

	merge->parts = (struct node_gate_parts){file->value[RECORD], file->value[RECORD],
						file->value[LISTING]};
	if (file->value[RECORD] != NULL && file->value[LISTING] != NULL) {
		for (size_t i = 1; i < count; i++)
			if (node_merge_field_keeps(merge, &file[i], url) && open_files(merge))
				node_fields_put(&merge->error, merge->files[file->position],
						&file[i], LISTING);
		return;
	}
	/* The base of the whole file lacks the values that the gate kept, which are not edits. */
	if (file->value[LISTING] != NULL && is_unedited(file, count))
		file->hash[BASE] = file->hash[LISTING];
	if (!node_merge_field_keeps(merge, file, url)) {
		if (file->value[RECORD] != NULL && merge->may_lose_terms)
			inherit_terms(merge, file, url);
		return;
	}
	if (!open_files(merge))
		return;
	for (size_t i = 1; i < count && file->next != file->hash[RECORD]; i++)
		file[i].next = file[i].hash[BASE];
	if (file->value[LISTING] != NULL) {
		merge->files[merge->file_count++] =
			catalog_map_check(&merge->error, catalog_value_clone(file->value[LISTING]));
	} else {
		catalog_value_free(merge->files[file->position]);
		merge->files[file->position] = NULL;
	}
}
