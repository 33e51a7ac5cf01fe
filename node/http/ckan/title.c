#include "node/http/ckan/title.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/model/listing.h"
#include "node/answer/answer.h"

struct title {
	uint64_t place; /* of the arrival that it is of, and 1 */
	char *text;
};

struct node_ckan_titles {
	pthread_mutex_t mutex; /* held while they are borrowed */
	uint64_t generation;   /* of the registry */
	struct title *titles;  /* by row */
	size_t count;
};

int node_ckan_title_new(struct node_ckan_titles **ret_titles)
{
	struct node_ckan_titles *titles = calloc(1, sizeof *titles);

	if (titles == NULL)
		return -ENOMEM;
	(void)pthread_mutex_init(&titles->mutex, NULL); /* cannot fail with these attributes */
	*ret_titles = titles;
	return 0;
}

static void empty(struct node_ckan_titles *titles)
{
	for (size_t i = 0; i < titles->count; i++)
		free(titles->titles[i].text);
	free(titles->titles);
	titles->titles = NULL;
	titles->count = 0;
}

void node_ckan_title_free(struct node_ckan_titles *titles)
{
	if (titles == NULL)
		return;
	empty(titles);
	(void)pthread_mutex_destroy(&titles->mutex); /* nobody holds it */
	free(titles);
}

/* Make room for all rows. */
static int grow(struct node_ckan_titles *titles, const struct node_ckan_registry *registry)
{
	size_t count = node_ckan_registry_count(registry);
	struct title *grown;

	if (titles->generation != node_ckan_registry_generation(registry))
		empty(titles);
	titles->generation = node_ckan_registry_generation(registry);
	if (count <= titles->count)
		return 0;
	grown = reallocarray(titles->titles, count, sizeof *grown);
	if (grown == NULL)
		return -ENOMEM;
	memset(grown + titles->count, 0, (count - titles->count) * sizeof *grown);
	titles->titles = grown;
	titles->count = count;
	return 0;
}

static int read_title(struct catalog_txn *txn, const struct node_ckan_registry_row *row,
		      struct title *title)
{
	struct catalog_value *listing = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	const char *text = NULL;
	int r = node_answer_entry(txn, row->log, row->index, &bytes, &entry, &listing);

	if (r == 0)
		text = catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);
	if (r == 0 || r == -EBADMSG) {
		free(title->text);
		title->text = strdup(text != NULL ? text : "");
		title->place = title->text != NULL ? row->place + 1 : 0;
		r = title->text != NULL ? 0 : -ENOMEM;
	}
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	return r;
}

int node_ckan_title_borrow(struct node_ckan *ckan, struct catalog_txn *txn, const uint32_t *rows,
			   size_t count)
{
	struct node_ckan_titles *titles = ckan->titles;
	int r;

	(void)pthread_mutex_lock(&titles->mutex); /* not held by this thread */
	r = grow(titles, ckan->registry);
	for (size_t i = 0; i < count && r == 0; i++) {
		const struct node_ckan_registry_row *row =
			node_ckan_registry_row(ckan->registry, rows[i]);

		assert(titles->titles != NULL && rows[i] < titles->count);
		if (titles->titles[rows[i]].place != row->place + 1)
			r = read_title(txn, row, &titles->titles[rows[i]]);
	}
	return r;
}

void node_ckan_title_give_back(struct node_ckan_titles *titles)
{
	(void)pthread_mutex_unlock(&titles->mutex);
}

const char *node_ckan_title_of(const struct node_ckan_titles *titles, uint32_t row)
{
	assert(row < titles->count);
	return titles->titles[row].text;
}
