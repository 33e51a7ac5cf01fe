/* catalog/vocabulary/attached.h - files that are attached to a listing, and when they are served.
 *
 * An attached file is an ordinary distribution with a SHA-256 checksum and this downloadURL:
 *
 *     INBOX/files/KEY/NAME        https://inbox.example.org/files/5f1c...e2/Wells-2026.csv
 *
 * KEY is the record key of the listing's id, and NAME is a sanitised file name, percent-encoded.
 * INBOX is ignored, so a file stays attached after its inbox has moved.  A link to a file of
 * another listing has another KEY, and is therefore not an attached file.
 *
 * Invariants: a sanitised name is not empty, has no slash, does not start with a dot, and is not
 * changed by sanitising it again.  Whether a file is attached does not depend on the terms or on
 * the list of refused types, so a change of either cannot make a stored file look unused.
 *
 * Pure functions.  They accept listings from any member.
 */
#ifndef CATALOG_VOCABULARY_ATTACHED_H
#define CATALOG_VOCABULARY_ATTACHED_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/base/url.h"
#include "catalog/base/value.h"

#define CATALOG_ATTACHED_PATH        "/files/"
#define CATALOG_ATTACHED_NAME_BYTES  161 /* with the NUL */
#define CATALOG_ATTACHED_LABEL_BYTES 256
#define CATALOG_ATTACHED_BYTES_MAX   ((int64_t)50 * 1000 * 1000)
#define CATALOG_ATTACHED_COUNT_MAX   20 /* files of one listing */

struct catalog_attached {
	char key[CATALOG_HASH_HEX_BYTES]; /* lower-case hexadecimal, like sha256 */
	char name[CATALOG_ATTACHED_NAME_BYTES];
	char label[CATALOG_ATTACHED_LABEL_BYTES]; /* see catalog_attached_label() */
	char sha256[CATALOG_HASH_HEX_BYTES];
	int64_t size; /* -1 if the distribution states none */
};

/* The KEY of a listing. */
void catalog_attached_key(const char *id, char ret_key[CATALOG_HASH_HEX_BYTES]);

/* Sanitise any text as a file name: "C:\data\Wells (2026).csv" becomes "Wells-2026.csv".  Letters
 * of all scripts stay, and a long name keeps its extension.  ret_name is always set.  Returns 0, or
 * -EPERM for HTML, SVG and executables (catalog/data/refused_files.txt). */
int catalog_attached_name(const char *given, char ret_name[CATALOG_ATTACHED_NAME_BYTES]);

/* The name under which a file is shown and saved: its title, if that is a file name with the
 * extension of the sanitised name, or else that name.  The result is borrowed. */
const char *catalog_attached_label(const struct catalog_value *distribution, const char *name);

/* Build the URL for a sanitised name.  Returns 0, -ENAMETOOLONG. */
int catalog_attached_url(const char *inbox, const char *id, const char *name,
			 char ret_url[CATALOG_URL_BYTES_MAX]);

/* Read the key and name from a URL or path, which may be NULL.  Returns false unless it ends in
 * /files/KEY/NAME and has no query or fragment. */
bool catalog_attached_parse(const char *url, struct catalog_attached *ret_file);

/* Whether a distribution is an attached file of the listing with this id.  ret_file may be NULL. */
bool catalog_attached_read(const char *id, const struct catalog_value *distribution,
			   struct catalog_attached *ret_file);

/* A listing's sampleURL, or "". */
const char *catalog_attached_sample_url(const struct catalog_value *listing);

/* Whether that URL leads to a distribution, which may be NULL or belong to another version. */
bool catalog_attached_is_sample(const struct catalog_value *listing,
				const struct catalog_value *distribution);

/* The first such distribution of a version, borrowed; NULL if it has none. */
const struct catalog_value *catalog_attached_sample_in(const struct catalog_value *listing,
						       const struct catalog_value *version);

/* Remove these distributions from a version.  Returns 0, -ENOMEM. */
int catalog_attached_remove_sample(const struct catalog_value *listing,
				   struct catalog_value *version);

/* The listing as exports describe it: unless the data is open, its sample is not one of its files.
 * Returns listing itself, or a copy.  The caller frees *ret_copy, which is that copy or NULL.  Sets
 * *error when out of memory. */
const struct catalog_value *catalog_attached_omit_sample(int *error,
							 const struct catalog_value *listing,
							 struct catalog_value **ret_copy);

/* Whether the terms allow serving an attached file: the listing is open, or has the file as its
 * sample and is not "Not available", and the distribution has no restricting access rights.  terms
 * come from catalog_terms_read(), which visits every file, so read them once. */
bool catalog_attached_is_open(const struct catalog_value *terms,
			      const struct catalog_value *distribution);

/* Find the file that a listing serves under a name.  If several distributions have the name, the
 * first one counts, and all must be open.  Returns 0, -ENOENT if there is none or its type is
 * refused, -EACCES if the terms do not allow it. */
int catalog_attached_find(const char *id, const struct catalog_value *listing, const char *name,
			  struct catalog_attached *ret_file);

/* The same for all names: a map from each to the position of its distribution, or to -EACCES.  The
 * caller owns it; NULL when out of memory. */
struct catalog_value *catalog_attached_served(const char *id, const struct catalog_value *listing,
					      const struct catalog_value *terms);

#endif
