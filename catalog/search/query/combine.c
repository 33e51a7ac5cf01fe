#include "catalog/search/query/combine.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/semantic/nonsense.h"
#include "catalog/search/semantic/vectors.h"

#define HITS_MAX    CATALOG_INDEX_COMBINE_HITS
#define CHOSEN_MAX  CATALOG_INDEX_CURSOR_CHOSEN_MAX
#define WEIGHT      0.2
#define FULL_WITHIN 3 /* the first full match stays among this many */

struct candidate {
	double rank; /* INFINITY: it stays first */
	uint32_t doc;
	uint32_t at; /* among the word search's hits; HITS_MAX: a neighbour */
};

struct combination {
	const struct catalog_index_search *search;
	double mean, deviation;
	size_t hit_count, count;
	struct candidate candidates[HITS_MAX + CATALOG_VECTORS_NEAREST_MAX];
	size_t title_count;
	uint32_t titles[HITS_MAX + CHOSEN_MAX]; /* of the groups that have a representative */
	const struct catalog_index_place *full; /* the first full match, until it is chosen */
};

/* NAN if the document has no vector. */
static double z_of(const struct combination *all, uint32_t doc)
{
	const struct catalog_query *query = all->search->query;
	double cosine;

	if (!catalog_vectors_cosine(query->vectors, doc, query->vector, &cosine))
		return NAN;
	return (cosine - all->mean) / all->deviation;
}

static int compare_numbers(const void *a, const void *b)
{
	const double *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static int compare_candidates(const void *a, const void *b)
{
	const struct candidate *x = a, *y = b;
	int order = compare_numbers(&y->rank, &x->rank);

	if (order == 0)
		order = (x->at > y->at) - (x->at < y->at);
	return order != 0 ? order : (x->doc < y->doc) - (x->doc > y->doc);
}

/* Record that a group has a representative.  Returns false if it had one already. */
static bool claim_title(struct combination *all, uint32_t title)
{
	if (title == 0 || all->search->best.titles == NULL)
		return true;
	for (size_t i = 0; i < all->title_count; i++)
		if (all->titles[i] == title)
			return false;
	all->titles[all->title_count++] = title;
	return true;
}

static bool is_exact_title(const struct catalog_index_search *search, size_t at)
{
	return search->question->titled &&
	       search->found->hits[at].score > (double)CATALOG_INDEX_PLAN_TITLE / 4;
}

/* Identifiers and URLs are matched like words.  A query without spaces is taken for one if it has
 * digits or punctuation, or only one match. */
static bool is_identifier(const struct catalog_index_search *search)
{
	const char *text = search->query->text + strspn(search->query->text, " ");
	size_t len = strcspn(text, " ");
	bool is_word = true;

	for (size_t i = 0; i < len; i++)
		is_word = is_word && strchr("0123456789-_./:#", text[i]) == NULL;
	return text[len + strspn(text + len, " ")] == '\0' &&
	       (!is_word || search->found->total == 1);
}

/* Add the hits of the word search.  Returns false if there are some, but none has a vector. */
static bool add_hits(struct combination *all)
{
	const struct catalog_index_search *search = all->search;
	const struct catalog_hit *hits = search->found->hits;
	double z[HITS_MAX] = {0}, known[HITS_MAX], best = 0, median;
	size_t count = 0;

	for (size_t i = 0; i < all->hit_count; i++) {
		z[i] = z_of(all, search->places[i].cursor.doc);
		if (!isnan(z[i]))
			known[count++] = z[i];
		if (!is_exact_title(search, i)) /* its bonus would dwarf the other scores */
			best = fmax(best, hits[i].score);
	}
	if (count == 0)
		return all->hit_count == 0;
	qsort(known, count, sizeof *known, compare_numbers);
	median = (known[(count - 1) / 2] + known[count / 2]) / 2;
	for (uint32_t i = 0; i < all->hit_count; i++) {
		const struct catalog_index_place *place = &search->places[i];
		double rank = (best > 0 ? hits[i].score / best : 0) +
			      WEIGHT * (isnan(z[i]) ? median : z[i]);

		if (!claim_title(all, hits[i].title))
			continue;
		if (is_exact_title(search, i) ||
		    (i == 0 && place->is_full && is_identifier(search)))
			rank = INFINITY;
		if (all->full == NULL && place->is_full)
			all->full = place;
		all->candidates[all->count++] = (struct candidate){rank, place->cursor.doc, i};
	}
	return true;
}

static void add_neighbours(struct combination *all, const uint64_t *allowed)
{
	const struct catalog_index_search *search = all->search;
	uint32_t docs[CATALOG_VECTORS_NEAREST_MAX];
	size_t count = catalog_vectors_nearest(search->query->vectors, search->query->vector,
					       allowed, search->bound, docs);

	for (size_t i = 0; i < count; i++) {
		double z = z_of(all, docs[i]);
		size_t at = 0;

		while (at < all->hit_count && search->places[at].cursor.doc != docs[i])
			at++;
		if (at == all->hit_count && !isnan(z))
			all->candidates[all->count++] =
				(struct candidate){WEIGHT * z, docs[i], HITS_MAX};
	}
}

static void choose(struct combination *all, uint32_t doc, struct catalog_index_chosen *chosen)
{
	for (size_t i = 0; i < chosen->count; i++)
		if (chosen->docs[i] == doc)
			return;
	chosen->docs[chosen->count++] = doc;
	if (all->full != NULL && all->full->cursor.doc == doc)
		all->full = NULL;
}

int catalog_index_combine_choose(const struct catalog_index_admission *admission,
				 struct catalog_index_chosen *ret_chosen)
{
	const struct catalog_index_search *search = admission->search;
	struct combination all = {.search = search};

	*ret_chosen = (struct catalog_index_chosen){0};
	all.hit_count = search->found->count < HITS_MAX ? search->found->count : HITS_MAX;
	if (search->flat || catalog_nonsense_is(search->query->text, all.hit_count == 0) ||
	    !catalog_vectors_spread(search->query->vectors, search->query->vector, &all.mean,
				    &all.deviation) ||
	    !add_hits(&all))
		return 0;
	add_neighbours(&all, admission->allowed);
	qsort(all.candidates, all.count, sizeof *all.candidates, compare_candidates);
	for (size_t i = 0; i < all.count && ret_chosen->count < CHOSEN_MAX; i++) {
		const struct candidate *next = &all.candidates[i];
		struct catalog_index_hit hit;

		if (all.full != NULL && ret_chosen->count == FULL_WITHIN - 1)
			choose(&all, all.full->cursor.doc, ret_chosen);
		if (next->at == HITS_MAX) { /* checked only now, because few get this far */
			int r = catalog_index_admission_check(admission, next->doc, &hit);

			if (r != 0 && r != -ENOENT)
				return r;
			if (r != 0 || !claim_title(&all, hit.title))
				continue;
		}
		choose(&all, next->doc, ret_chosen);
	}
	return 0;
}
