/* catalog/search/translate/lender.c - opening a table means reading where its blocks begin, and
 * then fetching its pages one by one: far more than a search needs of it. */
#include "catalog/search/translate/lender.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "catalog/search/translate/recall.h"

struct lent {
	struct catalog_words_table table; /* the first, so that who has it has this */
	struct stat file;
	size_t borrowers;
	bool is_old; /* goes with its last borrower */
};

struct catalog_words_lender {
	pthread_mutex_t lock;
	char *path;
	struct lent *lent; /* NULL: none is open */
};

int catalog_words_lender_new(const char *path, struct catalog_words_lender **ret_lender)
{
	struct catalog_words_lender *lender = calloc(1, sizeof *lender);
	int r;

	if (lender == NULL)
		return -ENOMEM;
	lender->path = strdup(path);
	if (lender->path == NULL) {
		free(lender);
		return -ENOMEM;
	}
	r = pthread_mutex_init(&lender->lock, NULL);
	assert(r == 0);
	*ret_lender = lender;
	return 0;
}

static void close_lent(struct lent *lent)
{
	catalog_words_recall_free(lent->table.recall);
	catalog_words_table_close(&lent->table);
	free(lent);
}

/* Lend it no more. */
static void retire(struct catalog_words_lender *lender)
{
	struct lent *lent = lender->lent;

	lender->lent = NULL;
	if (lent != NULL && lent->borrowers == 0)
		close_lent(lent);
	else if (lent != NULL)
		lent->is_old = true;
}

void catalog_words_lender_free(struct catalog_words_lender *lender)
{
	if (lender == NULL)
		return;
	assert(lender->lent == NULL || lender->lent->borrowers == 0);
	retire(lender);
	pthread_mutex_destroy(&lender->lock);
	free(lender->path);
	free(lender);
}

static bool is_same(const struct stat *a, const struct stat *b)
{
	return a->st_dev == b->st_dev && a->st_ino == b->st_ino && a->st_size == b->st_size &&
	       a->st_mtim.tv_sec == b->st_mtim.tv_sec && a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

/* Open the table that is there now.  One that takes its place meanwhile is told from `file` by the
 * next borrower. */
static int open_lent(struct catalog_words_lender *lender, const struct stat *file)
{
	struct lent *lent = calloc(1, sizeof *lent);
	const char *why;
	int r = lent == NULL ? -ENOMEM : catalog_words_table_open(lender->path, &lent->table, &why);

	if (r != 0) {
		free(lent);
		return r;
	}
	r = catalog_words_recall_new(&lent->table.recall);
	if (r != 0) {
		close_lent(lent);
		return r;
	}
	lent->file = *file;
	lender->lent = lent;
	return 0;
}

int catalog_words_lender_borrow(struct catalog_words_lender *lender,
				struct catalog_words_table **ret_table)
{
	struct stat file;
	int r = stat(lender->path, &file) == 0 ? 0 : -errno;

	pthread_mutex_lock(&lender->lock);
	if (lender->lent != NULL && (r != 0 || !is_same(&lender->lent->file, &file)))
		retire(lender);
	if (r == 0 && lender->lent == NULL)
		r = open_lent(lender, &file);
	if (r == 0) {
		lender->lent->borrowers++;
		*ret_table = &lender->lent->table;
	}
	pthread_mutex_unlock(&lender->lock);
	return r;
}

uint64_t catalog_words_lender_stamp(const struct catalog_words_lender *lender)
{
	struct stat file;

	if (stat(lender->path, &file) != 0)
		return 0;
	return file.st_ino + (uint64_t)file.st_mtim.tv_sec * 1000000000 +
	       (uint64_t)file.st_mtim.tv_nsec;
}

void catalog_words_lender_give_back(struct catalog_words_lender *lender,
				    struct catalog_words_table *table)
{
	struct lent *lent = (struct lent *)table;

	if (lent == NULL)
		return;
	pthread_mutex_lock(&lender->lock);
	assert(lent->borrowers > 0);
	if (--lent->borrowers == 0 && lent->is_old)
		close_lent(lent);
	pthread_mutex_unlock(&lender->lock);
}
