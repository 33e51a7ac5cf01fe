#include "catalog/ledger/charter/profile.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/values.h"
#include "catalog/model/stored.h"

#define GROWTH_BYTES 256 /* room for stricter terms in a listing that is already too large */

static bool is_of(const char *concept, const char *vocabulary)
{
	struct catalog_span x = catalog_url_core(concept), y = catalog_url_core(vocabulary);

	return x.len >= y.len && memcmp(x.bytes, y.bytes, y.len) == 0 &&
	       (x.len == y.len || strchr("/#?:", x.bytes[y.len]) != NULL);
}

/* As much of a text as there is room for, in whole characters. */
static void quote(const char *text, char *ret_found, size_t room)
{
	size_t len = 0, left = strlen(text);

	while (left > len) {
		uint32_t character;
		int step = catalog_utf8_next(text + len, left - len, &character);

		if (step <= 0 || len + (size_t)step >= room)
			break;
		len += (size_t)step;
	}
	memcpy(ret_found, text, len);
	ret_found[len] = '\0';
}

/* --- rules ------------------------------------------------------------------------------------ */

static bool takes_licence(const struct catalog_profile *profile, const char *licence)
{
	for (size_t i = 0; i < profile->licence_count; i++)
		if (catalog_url_is_same(licence, profile->licences[i]))
			return true;
	return profile->licence_count == 0;
}

/* Whether a dataset, which may be NULL, or one of its files has a licence. */
static bool has_licence(const struct catalog_value *part, const char *licence)
{
	const struct catalog_value *files = catalog_value_get(part, "distribution");
	const char *own = catalog_value_text(catalog_value_get(part, "license"));

	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (has_licence(catalog_value_at(files, i, NULL), licence))
			return true;
	return own != NULL && catalog_url_is_same(own, licence);
}

static int check_licence(const struct catalog_profile *profile, const struct catalog_value *value,
			 const struct catalog_value *old, const char *path,
			 struct catalog_problem *ret_problem)
{
	const struct catalog_value *licence = catalog_value_get(value, "license");

	if (licence == NULL || takes_licence(profile, catalog_value_text(licence)) ||
	    has_licence(old, catalog_value_text(licence)))
		return 0;
	(void)snprintf(ret_problem->path, sizeof ret_problem->path, "%s/license", path);
	quote(catalog_value_text(licence), ret_problem->found, sizeof ret_problem->found);
	(void)snprintf(ret_problem->expected, sizeof ret_problem->expected,
		       "a licence that the federation accepts, such as %.50s%s",
		       profile->licences[0],
		       profile->licence_count > 1 ? " (among others)" : "");
	return -EPROTO;
}

static int check_licences(const struct catalog_profile *profile,
			  const struct catalog_value *listing, const struct catalog_value *old,
			  struct catalog_problem *ret_problem)
{
	const struct catalog_value *all = catalog_value_get(listing, "distribution");
	int r = check_licence(profile, listing, old, "", ret_problem);

	for (size_t i = 0; i < catalog_value_count(all) && r == 0; i++) {
		char path[40];

		(void)snprintf(path, sizeof path, "/distribution/%zu", i);
		r = check_licence(profile, catalog_value_at(all, i, NULL), old, path, ret_problem);
	}
	return r;
}

static int check_themes(const struct catalog_profile *profile, const struct catalog_value *listing,
			struct catalog_problem *ret_problem)
{
	const struct catalog_value *themes = catalog_value_get(listing, "theme");
	size_t count = catalog_value_count(themes);

	if (count == 0 || profile->vocabulary_count == 0)
		return 0;
	for (size_t i = 0; i < count; i++)
		for (size_t k = 0; k < profile->vocabulary_count; k++)
			if (is_of(catalog_value_text(catalog_value_at(themes, i, NULL)),
				  profile->vocabularies[k]))
				return 0;
	(void)snprintf(ret_problem->path, sizeof ret_problem->path, "/theme");
	quote(catalog_value_text(catalog_value_first(themes)), ret_problem->found,
	      sizeof ret_problem->found);
	(void)snprintf(ret_problem->expected, sizeof ret_problem->expected,
		       "a theme from a vocabulary that the federation accepts, such as %.50s",
		       profile->vocabularies[0]);
	return -EPROTO;
}

static int check_length(const struct catalog_profile *profile, const struct catalog_value *listing,
			size_t old_len, struct catalog_problem *ret_problem)
{
	struct catalog_buffer bytes = {0};
	int r;

	if (profile->listing_bytes_max == 0)
		return 0;
	r = catalog_value_encode(listing, &bytes);
	if (r == 0 && bytes.len > profile->listing_bytes_max &&
	    (old_len <= profile->listing_bytes_max || bytes.len > old_len + GROWTH_BYTES)) {
		(void)snprintf(ret_problem->found, sizeof ret_problem->found, "%zu bytes",
			       bytes.len);
		(void)snprintf(ret_problem->expected, sizeof ret_problem->expected,
			       "at most %" PRIu64
			       " bytes per listing (the limit in the federation's charter)",
			       profile->listing_bytes_max);
		r = -EPROTO;
	}
	catalog_buffer_close(&bytes);
	return r;
}

/* Whether a listing has only themes of an old one that had no accepted theme either. */
static bool keeps_themes(const struct catalog_profile *profile, const struct catalog_value *listing,
			 const struct catalog_value *old)
{
	const struct catalog_value *themes = catalog_value_get(listing, "theme");

	for (size_t i = 0; i < catalog_value_count(themes); i++)
		if (!catalog_values_contain(catalog_value_get(old, "theme"),
					    catalog_value_at(themes, i, NULL)))
			return false;
	return check_themes(profile, old, &(struct catalog_problem){0}) != 0;
}

int catalog_profile_check(const struct catalog_profile *profile,
			  const struct catalog_value *listing, struct catalog_span current,
			  struct catalog_problem *ret_problem)
{
	struct catalog_problem problem = {0};
	struct catalog_value *old = NULL;
	int r;

	if (current.len > 0 && profile->licence_count + profile->vocabulary_count > 0 &&
	    catalog_stored_decode(current, CATALOG_LISTING_ANY_KEYS, &old) == -ENOMEM)
		return -ENOMEM;
	r = check_licences(profile, listing, old, &problem);
	if (r == 0 && !keeps_themes(profile, listing, old))
		r = check_themes(profile, listing, &problem);
	if (r == 0)
		r = check_length(profile, listing, current.len, &problem);
	catalog_value_free(old);
	if (r == -EPROTO)
		*ret_problem = problem;
	return r;
}

bool catalog_profile_is_over(const struct catalog_profile *profile, uint64_t listings)
{
	return profile->listings_max > 0 && listings > profile->listings_max;
}

void catalog_profile_full(const struct catalog_profile *profile,
			  struct catalog_problem *ret_problem)
{
	*ret_problem = (struct catalog_problem){.found = "too many listings"};
	(void)snprintf(ret_problem->expected, sizeof ret_problem->expected,
		       "at most %" PRIu64 " listings per member (the limit in the federation's "
					  "charter); withdraw other listings first",
		       profile->listings_max);
}
