/* catalog/search/query/closeness.h - the rule that tells close matches from weaker ones.
 *
 * For "weekly dengue cases", the best partial match "Dengue cases" scores 10.  "Dengue outbreaks"
 * scores 7 and is close; "Court cases" scores 3 and is not.  With meaning, a score between 6 and 8
 * also needs a vector that stands out.  Full matches are always close.
 *
 * The constants were tuned on model-labelled questions over 11,558 listings.  close_set.h applies
 * the rule to a search.
 */
#ifndef CATALOG_SEARCH_QUERY_CLOSENESS_H
#define CATALOG_SEARCH_QUERY_CLOSENESS_H

#define CATALOG_CLOSENESS_ROWS        10   /* of full matches, which leave no room for others */
#define CATALOG_CLOSENESS_PARTIAL_MAX 1000 /* partial matches that are close by their scores */
#define CATALOG_CLOSENESS_FIRST_ROWS  3    /* that decide whether the page warns */

/* What is known about the whole search, without its filters. */
struct catalog_closeness {
	double best_partial; /* the highest score of a partial match */
	double weakest_full; /* the lowest score of a full match; 0: there is none */
	bool has_meaning;    /* vectors have chosen the first hits */
	bool is_built_in;    /* they are the built-in model's, whose cosines have a known scale */
	bool is_small;       /* the node or site has too few listings for a test of z */
};

/* A listing's vector compared with the query's (rank.h).  {0}: the listing has none. */
struct catalog_likeness {
	bool has_vector;
	bool is_near; /* enough to be a neighbour */
	double cosine, z;
};

/* Return the score below which no rule takes a partial match by its score. */
double catalog_closeness_floor(double best_partial);

/* Return whether a partial match is close by its score.  A likeness of {0} accepts every score that
 * any other does, and one with a vector and a z of 0 only those that all others do. */
bool catalog_closeness_by_score(const struct catalog_closeness *rule, double score,
				const struct catalog_likeness *likeness);

/* Return whether one of the hits that vectors have chosen is close, whatever its score. */
bool catalog_closeness_by_meaning(const struct catalog_closeness *rule,
				  const struct catalog_likeness *likeness);

/* Return whether one of the first rows spares the page its warning.  share is the part of the
 * query's weight that the row covers, from 0 to 1. */
bool catalog_closeness_is_convincing(const struct catalog_closeness *rule, double share,
				     const struct catalog_likeness *likeness);

#endif
