#include "tools/harvest/find.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/iri.h"
#include "tools/harvest/entry_point.h"
#include "tools/harvest/inspect.h"

#define HEAD_BYTES ((size_t)64 * 1024)

static int out_of_memory(struct node_error *error)
{
	return node_error_set(error, -ENOMEM, "out of memory");
}

/* Whether an error shows that no catalogue is at a URL.  A temporary error shows nothing, and
 * trying the next guess after one could select a poorer catalogue of the same portal. */
static bool is_absent(int r)
{
	return r == -ENOENT || r == -EACCES || r == -EBADMSG || r == -ELOOP;
}

/* Fetch url, and set *ret_is_there if it has the catalogue that guess describes. */
static int probe(struct tools_response *ask, const char *url,
		 const struct tools_entry_point_guess *guess, bool *ret_is_there,
		 struct node_error *error)
{
	const struct tools_cache_page *page = NULL;
	struct catalog_buffer head = {0};
	struct tools_inspect_class class;
	bool is_all;
	int r = tools_response_page(ask, url, &page, error);

	if (r == 0)
		r = tools_response_read(page, HEAD_BYTES, &head, &is_all, error);
	if (r == 0)
		r = tools_inspect_classify(ask->reader, page->path, url, HEAD_BYTES, &class, error);
	*ret_is_there = r == 0 && head.bytes != NULL && class.kind == guess->kind &&
			memmem(head.bytes, head.len, guess->word, strlen(guess->word)) != NULL;
	catalog_buffer_close(&head);
	return is_absent(r) ? 0 : r;
}

/* Try a guess below root, which is relative to url.  *ret_found stays empty if it is wrong. */
static int try_guess(struct tools_response *ask, const char *url, const char *root,
		     const struct tools_entry_point_guess *guess, struct catalog_buffer *ret_found,
		     struct node_error *error)
{
	char reference[100 + TOOLS_ENTRY_POINT_FOLDER_BYTES];
	struct node_error why;
	bool is_there = false;
	int r;

	(void)snprintf(reference, sizeof reference, "%s%s", root, guess->path); /* they fit */
	if (catalog_iri_resolve(url, reference, ret_found) != 0)
		return out_of_memory(error);
	r = probe(ask, (const char *)ret_found->bytes, guess, &is_there, &why);
	if (!is_there)
		ret_found->len = 0;
	if (r == -EAGAIN)
		return node_error_set(
			error, r,
			"%.450s, so the portal's catalogue cannot be located; try again "
			"later, or give the URL of the catalogue itself",
			why.text);
	if (r != 0)
		*error = why;
	return r;
}

/* The guess that led to the catalogue at url; NULL if none did. */
static const struct tools_entry_point_guess *guess_of(const char *url)
{
	const struct tools_entry_point_guess *guess;
	size_t len = strlen(url);

	for (size_t i = 0; (guess = tools_entry_point_guess_at(i)) != NULL; i++)
		if (len > strlen(guess->path) &&
		    strcmp(url + len - strlen(guess->path), guess->path) == 0)
			return guess;
	return NULL;
}

/* Whether a catalogue may take the place of the one harvested before.  Another protocol describes
 * the same datasets with other content and other ids, so only a move of the same one is followed.
 */
static bool may_replace(const struct tools_entry_point_guess *guess,
			const struct tools_entry_point_guess *last)
{
	return last == NULL || guess == last ||
	       (guess->kind == last->kind && guess->kind != TOOLS_PAGE_FILE);
}

/* Try each guess that may replace last.  *ret_found stays empty if all are wrong. */
static int try_guesses(struct tools_response *ask, const char *url,
		       const struct tools_entry_point_guess *last, struct catalog_buffer *ret_found,
		       enum tools_page_kind *ret_kind, struct node_error *error)
{
	const struct tools_entry_point_guess *guess;
	char folder[TOOLS_ENTRY_POINT_FOLDER_BYTES];
	int r = 0;

	tools_entry_point_as_folder(url, folder);
	for (size_t i = 0; r == 0 && (guess = tools_entry_point_guess_at(i)) != NULL; i++) {
		if (!may_replace(guess, last))
			continue;
		r = try_guess(ask, url, folder, guess, ret_found, error);
		if (r == 0 && ret_found->len == 0 && folder[0] != '\0')
			r = try_guess(ask, url, "", guess, ret_found, error);
		if (r == 0 && ret_found->len == 0 && tools_entry_point_has_folder(url))
			r = try_guess(ask, url, "/", guess, ret_found, error);
		*ret_kind = guess->kind;
		if (r == 0 && ret_found->len > 0)
			return tools_cache_note_entrance(ask->kept, (const char *)ret_found->bytes,
							 error);
	}
	return r;
}

int tools_find_catalogue(struct tools_response *ask, const char *url,
			 struct catalog_buffer *ret_found, enum tools_page_kind *ret_kind,
			 struct node_error *error)
{
	const char *known = tools_cache_entrance(ask->kept);
	const struct tools_entry_point_guess *last = guess_of(known);
	bool is_there = false;
	int r = last == NULL ? 0 : probe(ask, known, last, &is_there, error);

	if (r == 0 && is_there) {
		*ret_kind = last->kind;
		return catalog_buffer_append(ret_found, known, strlen(known) + 1) == 0
			       ? 0
			       : out_of_memory(error);
	}
	if (r == 0)
		r = try_guesses(ask, url, last, ret_found, ret_kind, error);
	if (r != 0 || ret_found->len > 0)
		return r;
	if (last != NULL)
		return node_error_set(
			error, -EAGAIN,
			"%.300s: the previously harvested catalogue is not available; try again "
			"later, or give its new URL if it has moved",
			known);
	return node_error_set(error, -ENOENT,
			      "%s is a web page, and no catalogue was found on this site (tried "
			      "CKAN, data.json, DCAT, Dataverse, NADA, OAI-PMH, CSW); give the URL "
			      "of the catalogue, or download the file and give its path",
			      url);
}
