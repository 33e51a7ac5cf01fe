#include "tools/harvest/find.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/quote.h"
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

/* Fetch url, and set *ret_is_there if it has the catalogue that guess describes.  Unless url
 * is_top, directly below the host, a redirect upwards leads to a wider catalogue. */
static int probe(struct tools_response *ask, const char *url, bool is_top,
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
			(is_top || !tools_scope_is_above(url, page->from)) &&
			memmem(head.bytes, head.len, guess->word, strlen(guess->word)) != NULL;
	catalog_buffer_close(&head);
	return is_absent(r) ? 0 : r;
}

/* Append the URL of a guess below a root, NUL-terminated; nothing if the root needs a filter that
 * the guess cannot take.  Returns 0, -ENOMEM. */
static int guess_url(const struct tools_scope *scope, struct tools_scope_root root,
		     const struct tools_entry_point_guess *guess, struct catalog_buffer *ret_url)
{
	const struct tools_scope_rule *rule = root.needs_filter ? scope->collection : NULL;
	const char *name = scope->url + scope->name_at;

	if (rule == NULL)
		return catalog_buffer_print(ret_url, "%.*s/%s%c", (int)root.len, scope->url,
					    guess->path, '\0');
	if (guess->kind == TOOLS_PAGE_INVENIO && rule->invenio != NULL)
		return catalog_buffer_print(ret_url, "%.*s/%s%s%s%c", (int)root.len, scope->url,
					    rule->invenio, name, strchr(guess->path, '/'), '\0');
	if (strncmp(guess->path, rule->api, strlen(rule->api)) != 0)
		return 0;
	return catalog_buffer_print(ret_url, "%.*s/%s%s%s%c", (int)root.len, scope->url,
				    guess->path, rule->filter, name, '\0');
}

/* Try a guess below a root of the scope, provided that this gives the URL `only` (NULL: any).
 * *ret_found stays empty if the guess is wrong. */
static int try_guess(struct tools_response *ask, const struct tools_scope *scope,
		     struct tools_scope_root root, const struct tools_entry_point_guess *guess,
		     const char *only, struct catalog_buffer *ret_found, struct node_error *error)
{
	struct tools_scope_root probed = root;
	struct catalog_buffer url = {0};
	struct node_error why;
	bool is_there = false;
	int r = 0;

	probed.needs_filter &= guess->kind != TOOLS_PAGE_OAI; /* Identify takes no arguments */
	if (guess_url(scope, root, guess, ret_found) != 0 ||
	    guess_url(scope, probed, guess, &url) != 0)
		r = out_of_memory(&why);
	else if (ret_found->len > 0 &&
		 (only == NULL || strcmp(only, (const char *)ret_found->bytes) == 0))
		r = probe(ask, (const char *)url.bytes, root.len == scope->origin_len, guess,
			  &is_there, &why);
	catalog_buffer_close(&url);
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

	for (size_t i = 0; (guess = tools_entry_point_guess_at(i)) != NULL; i++) {
		const char *at = strstr(url, guess->path);

		if ((at != NULL && strcspn(at + strlen(guess->path), "&") == 0) ||
		    (guess->kind == TOOLS_PAGE_INVENIO && tools_entry_point_is_invenio(url)))
			return guess;
	}
	return NULL;
}

/* InvenioRDM was harvested through OAI-PMH until version 0.4.0.  Its listings keep their ids in the
 * REST API, which also has access rights and checksums. */
static bool is_superseded(const struct tools_entry_point_guess *last)
{
	return last != NULL && strncmp(last->path, "oai2d", strlen("oai2d")) == 0;
}

/* Whether a catalogue may take the place of the one harvested before.  Another protocol describes
 * the same datasets with other content and other ids, so only a move of the same one is followed.
 */
static bool may_replace(const struct tools_entry_point_guess *guess,
			const struct tools_entry_point_guess *last)
{
	return last == NULL || guess == last ||
	       (guess->kind == TOOLS_PAGE_INVENIO && is_superseded(last)) ||
	       (guess->kind == last->kind && guess->kind != TOOLS_PAGE_FILE);
}

/* Try each guess that may replace last.  *ret_found stays empty if all are wrong. */
static int try_guesses(struct tools_response *ask, const struct tools_scope *scope,
		       const struct tools_entry_point_guess *last, const char *only,
		       struct catalog_buffer *ret_found, enum tools_page_kind *ret_kind,
		       struct node_error *error)
{
	const struct tools_entry_point_guess *guess;

	for (size_t i = 0; (guess = tools_entry_point_guess_at(i)) != NULL; i++)
		for (size_t k = 0; k < scope->root_count && may_replace(guess, last); k++) {
			int r = try_guess(ask, scope, scope->roots[k], guess, only, ret_found,
					  error);

			*ret_kind = guess->kind;
			if (r != 0 || ret_found->len > 0)
				return r;
		}
	return 0;
}

/* If the page is part of a larger portal, name that portal's catalogue in *error.  Returns code, or
 * -EINTR. */
static int advise(struct tools_response *ask, const struct tools_scope *scope,
		  const struct tools_entry_point_guess *last, int code, struct node_error *error)
{
	static const char *const filters[TOOLS_PAGE_HTML + 1] = {
		[TOOLS_PAGE_CKAN] = "&fq=organization:NAME",
		[TOOLS_PAGE_DATAVERSE] = "&subtree=ALIAS",
		[TOOLS_PAGE_OAI] = "&set=NAME"};
	struct tools_scope wider = *scope;
	struct catalog_buffer found = {0};
	enum tools_page_kind kind = TOOLS_PAGE_FILE;
	size_t len = scope->origin_len;
	struct node_error ignored;
	int r;

	if (scope->collection == NULL && scope->root_count > 0 &&
	    scope->roots[scope->root_count - 1].len == len)
		return code;
	wider.roots[0] = (struct tools_scope_root){.len = len};
	if (scope->url[len] == '/')
		len += 1 + strcspn(scope->url + len + 1, "/?#");
	wider.roots[1] = (struct tools_scope_root){.len = len};
	wider.root_count = scope->url[len] == '/' ? 2 : 1;
	r = try_guesses(ask, &wider, last, NULL, &found, &kind, &ignored);
	if (r == 0 && found.len > 0)
		(void)node_error_set(
			error, code,
			"%.150s is only part of a portal, and no catalogue of that part was found; "
			"to publish the whole portal, give %s; for a part, %s%s",
			scope->url,
			catalog_quote_word((char[CATALOG_QUOTE_WORD_BYTES]){0}, "%s",
					   (const char *)found.bytes),
			filters[kind] != NULL ? "append a filter such as "
					      : "give the URL of a filtered export",
			filters[kind] != NULL ? filters[kind] : "");
	catalog_buffer_close(&found);
	return r == -EINTR ? r : code;
}

int tools_find_catalogue(struct tools_response *ask, const struct tools_scope *scope,
			 bool has_datasets, struct catalog_buffer *ret_found,
			 enum tools_page_kind *ret_kind, struct node_error *error)
{
	const char *known = tools_cache_entrance(ask->kept);
	const struct tools_entry_point_guess *last = guess_of(known);
	/* The previous location comes first, but only if it is within the scope. */
	int r = is_superseded(last)
			? 0
			: try_guesses(ask, scope, last, known, ret_found, ret_kind, error);

	if (r != 0 || ret_found->len > 0)
		return r;
	r = try_guesses(ask, scope, last, NULL, ret_found, ret_kind, error);
	if (r != 0)
		return r;
	if (ret_found->len > 0)
		return tools_cache_note_entrance(ask->kept, (const char *)ret_found->bytes, error);
	if (last != NULL)
		r = node_error_set(
			error, -EAGAIN,
			"%.300s: the previously harvested catalogue is not available; try again "
			"later, or give its new URL if it has moved",
			known);
	else
		r = node_error_set(
			error, -ENOENT,
			"%.300s is a web page, and no catalogue was found on this site (tried "
			"CKAN, data.json, DCAT, Dataverse, NADA, InvenioRDM, OAI-PMH, CSW); give "
			"the URL "
			"of the catalogue, or download the file and give its path",
			scope->url);
	return last == NULL && has_datasets ? r : advise(ask, scope, last, r, error);
}
