#include "catalog/reader/xml/ddi.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/tree.h"
#include "catalog/vocabulary/reader_country.h"

#define VARIABLES_BYTES_MAX ((size_t)64 * 1024) /* of names and labels */

const char *const catalog_reader_ddi_without[] = {
	"catgry",    "catgryGrp", "catStat", "sumStat",  "valrng",    "invalrng",   "location",
	"varFormat", "qstn",      "nCube",   "codInstr", "stdCatgry", "derivation", NULL};

static const char *const apart[] = {"concept", NULL};
static const char *const names[] = {"AuthEnty", "producer", "distrbtr",
				    "contact",  "accsPlac", NULL};
const struct catalog_reader_elements_mixed catalog_reader_ddi_mixed = {.apart = apart,
								       .names = names};

/* --- translated elements ---------------------------------------------------------------------- */

/* Joins DDI elements that are repeated for each language. */

#define LANGUAGES_MAX 30

/* Whether two elements of a list have the same attribute, or both lack it. */
static bool agree(const struct catalog_value *list, size_t i, size_t k, const char *key)
{
	const struct catalog_value *a = catalog_value_get(catalog_reader_build_at(list, i), key);
	const struct catalog_value *b = catalog_value_get(catalog_reader_build_at(list, k), key);

	return a == NULL || b == NULL ? a == b : catalog_value_equal(a, b);
}

/* The number of elements in a list that precede their translations.  A list has translations if it
 * consists of equally long runs, one for each language, whose codes, dates and links agree.
 * Otherwise this is the length of the list. */
static size_t parallel_count(const struct catalog_value *list)
{
	static const char *const codes[] = {"abbr", "date", "event", "email", "URI"};
	size_t all = catalog_reader_build_count(list), run = 0;

	while (run < all && agree(list, 0, run, "@language"))
		run++;
	if (run == all || run == 0 || all % run != 0 || all / run > LANGUAGES_MAX)
		return all;
	for (size_t i = 0; i < all; i++) {
		if (catalog_value_get(catalog_reader_build_at(list, i), "@language") == NULL ||
		    !agree(list, i, i - i % run, "@language"))
			return all;
		for (size_t k = i % run; k < i; k += run)
			if (agree(list, i, k, "@language"))
				return all;
		for (size_t k = 0; k < COUNT(codes); k++)
			if (!agree(list, i, i % run, codes[k]))
				return all;
	}
	return run;
}

/* Add the translations of element i to the "name" of its node, and keep their attributes where they
 * differ.  count is the result of parallel_count().  Errors are sticky in build. */
static void parallel_join(struct catalog_reader_build *build, const struct catalog_value *list,
			  size_t i, size_t count, struct catalog_value *node)
{
	for (size_t k = i + count; k < catalog_reader_build_count(list) && build->error == 0;
	     k += count) {
		struct catalog_value *other =
			catalog_reader_tree_named(build, catalog_reader_build_at(list, k), NULL, 0);
		struct catalog_value *name = catalog_value_take(other, "name");
		const struct catalog_value *rest = catalog_value_get(other, "extra");

		if (name != NULL && catalog_reader_build_add(node, "name", name) != 0)
			build->error = -ENOMEM;
		for (size_t a = 0; a < catalog_value_count(rest); a++) {
			const char *key;
			const struct catalog_value *value = catalog_value_at(rest, a, &key);

			if (!agree(list, i, k, key))
				catalog_reader_tree_keep(build, node, key, value);
		}
		catalog_value_free(other);
	}
}

/* --- the study -------------------------------------------------------------------------------- */

/* The text of a value, or preferably that of an attribute: <distDate date="2020-03-01"/>. */
static struct catalog_value *text_of(struct catalog_reader_build *build,
				     const struct catalog_value *value, const char *attribute)
{
	const struct catalog_value *better = catalog_value_get(value, attribute);

	if (better == NULL && catalog_value_type(value) == CATALOG_VALUE_MAP)
		better = catalog_value_get(value, "@value");
	if (better == NULL && catalog_value_type(value) == CATALOG_VALUE_MAP)
		return NULL;
	return catalog_map_check(&build->error,
				 catalog_value_clone(better == NULL ? value : better));
}

/* --- fields ---------------------------------------------------------------------------------- */

static void date(struct catalog_reader_build *build,
		 const struct catalog_reader_build_target *target,
		 const struct catalog_value *value)
{
	struct catalog_value *text = text_of(build, catalog_reader_build_at(value, 0), "date");

	if (text != NULL && catalog_value_get(target->into, target->key) == NULL)
		catalog_reader_field_date(build, target, text);
	else
		catalog_reader_tree_keep(build, target->into, target->from, text);
	catalog_value_free(text);
}

/* The date of a version is the modification date. */
static void version(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	const struct catalog_reader_build_target modified = {target->into, "", "modified", "date"};
	const struct catalog_value *one = catalog_reader_build_at(value, 0);
	struct catalog_value *text = text_of(build, one, "@value");

	if (text != NULL)
		catalog_reader_field_line(build, target, text);
	if (catalog_value_get(one, "date") != NULL)
		catalog_reader_field_date(build, &modified, catalog_value_get(one, "date"));
	catalog_value_free(text);
}

/* A translated title.  Without a language tag, it is kept in "extra". */
static void parallel_title(struct catalog_reader_build *build,
			   const struct catalog_reader_build_target *target,
			   const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);

		if (catalog_value_get(one, "@language") != NULL)
			catalog_reader_field_title(build, target, one);
		else
			catalog_reader_tree_keep(build, target->into, target->from, one);
	}
}

/* Surveys list their partners as producers, with roles such as "Technical assistance". */
static bool is_partner(const struct catalog_value *producer)
{
	const char *role = catalog_value_get_text(producer, "role");

	return role[0] != '\0' && strncasecmp(role, "produc", 6) != 0 &&
	       strncasecmp(role, "publish", 7) != 0;
}

static void agents(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	static const struct catalog_reader_tree_move moves[] = {{"email", "email"}, {"URI", "url"}};
	bool is_contact = strcmp(target->key, "contact") == 0; /* its name has no translations */
	size_t count = is_contact ? catalog_reader_build_count(value) : parallel_count(value);

	for (size_t i = 0; i < count && build->error == 0; i++) {
		struct catalog_value *node = catalog_reader_tree_named(
			build, catalog_reader_build_at(value, i), moves, COUNT(moves));

		if (node == NULL)
			return;
		parallel_join(build, value, i, count, node);
		if (is_contact)
			catalog_reader_part_contacts(build, target, node);
		else if (strcmp(target->key, "creator") == 0)
			catalog_reader_part_agents(build, target, node);
		else if (catalog_value_get(target->into, target->key) == NULL &&
			 (strcmp(target->from, "producer") != 0 ||
			  !is_partner(catalog_reader_build_at(value, i))))
			catalog_reader_part_agent(build, target, node);
		else /* a listing has one publisher */
			catalog_reader_tree_keep(build, target->into, target->from, node);
		catalog_value_free(node);
	}
}

/* Add a value to the pages if it is a URL other than the landing page. */
static void put_page(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *page,
		     const struct catalog_value *value)
{
	const char *url = catalog_value_text(value);

	if (url != NULL && strstr(url, "://") != NULL && catalog_url_check(url) == 0 &&
	    !catalog_value_equal(value, catalog_value_get(page->into, "landingPage")))
		catalog_reader_field_urls(build, page, value);
}

/* Read the location of a study: its URL and any accompanying text or links. */
static void place_of_study(struct catalog_reader_build *build,
			   const struct catalog_reader_build_target *target,
			   const struct catalog_value *value)
{
	const struct catalog_reader_build_target page = {target->into, "", "page", target->from};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *url = catalog_value_get(one, "URI");
		const struct catalog_value *links = catalog_value_get(one, "ExtLink");

		if (url != NULL && catalog_value_get(target->into, "landingPage") == NULL)
			catalog_reader_field_url(build, target, url);
		else if (url != NULL)
			catalog_reader_field_urls(build, &page, url);
		else
			catalog_reader_tree_keep(build, target->into, target->from, one);
		put_page(build, &page, catalog_value_get(one, "@value"));
		put_page(build, &page, one);
		for (size_t k = 0; k < catalog_reader_build_count(links); k++)
			put_page(build, &page,
				 catalog_value_get(catalog_reader_build_at(links, k), "URI"));
	}
}

/* Append the conditions at path to words.  A form that users must sign may have no text, and then
 * `demand` describes it.  Returns whether any such form is required. */
static bool take_conditions(struct catalog_reader_build *build, struct catalog_value *source,
			    const char *path, const char *demand, struct catalog_value *words)
{
	struct catalog_value *all = catalog_reader_tree_take(build, source, path);
	bool has_required = false;

	for (size_t i = 0; i < catalog_reader_build_count(all) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(all, i);
		bool is_required = demand != NULL &&
				   strcmp(catalog_value_get_text(one, "required"), "yes") == 0;

		has_required |= is_required;
		if (catalog_value_text(one) != NULL || catalog_value_get(one, "@value") != NULL)
			catalog_map_push(&build->error, words, catalog_value_clone(one));
		else if (is_required)
			catalog_map_push(&build->error, words, catalog_value_new_string(demand));
		if (catalog_value_get(one, "URI") != NULL)
			catalog_reader_tree_keep(build, build->listing, strchr(path, '/') + 1, one);
	}
	catalog_value_free(all);
	return has_required;
}

/* Read the conditions of access and use (dataAccs).  Dataverse puts the licence in its notes. */
static void access(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	static const struct {
		const char *path;
		enum catalog_reader_rights meant;
	} parts[] = {
		{"notes", CATALOG_READER_RIGHTS_WORDS},
		{"useStmt/conditions", CATALOG_READER_RIGHTS_WORDS},
		{"useStmt/restrctn", CATALOG_READER_RIGHTS_ACCESS},
		{"setAvail/avlStatus", CATALOG_READER_RIGHTS_WORDS},
	};
	static const char *const duties[] = {"useStmt/citReq", "useStmt/deposReq",
					     "useStmt/disclaimer"};
	struct catalog_value *source = catalog_value_clone(value),
			     *words = catalog_value_new_list();
	struct catalog_value *use;

	if (source == NULL || words == NULL)
		build->error = -ENOMEM;
	for (size_t i = 0; i < COUNT(parts) && build->error == 0; i++) {
		struct catalog_value *part = catalog_reader_tree_take(build, source, parts[i].path);

		catalog_reader_rights_put(build, part, parts[i].meant, words);
		/* Dataverse's terms of access apply to restricted files. */
		for (size_t k = 0; k < catalog_reader_build_count(part); k++) {
			const struct catalog_value *note = catalog_reader_build_at(part, k);

			if (catalog_reader_tree_has(note, "type", "DVN:TOA") &&
			    catalog_value_get(note, "@value") != NULL)
				catalog_reader_rights_restrict(build, "restricted", words);
		}
		catalog_value_free(part);
	}
	(void)take_conditions(build, source, "useStmt/confDec",
			      "A confidentiality declaration is required.", words);
	if (take_conditions(build, source, "useStmt/specPerm", "Special permission is required.",
			    words))
		catalog_reader_rights_restrict(build, "restricted", words);
	for (size_t i = 0; i < COUNT(duties); i++)
		(void)take_conditions(build, source, duties[i], NULL, words); /* none is a form */
	if (catalog_value_count(words) > 0 && build->error == 0)
		catalog_reader_tree_paragraphs(build, target, words);
	use = catalog_reader_tree_take(build, source, "useStmt");
	catalog_reader_tree_rest(build, target, use);
	catalog_reader_tree_rest(build, target, source);
	catalog_value_free(use);
	catalog_value_free(source);
	catalog_value_free(words);
}

/* Identify a publication by its URL, or else by its citation. */
static void publications(struct catalog_reader_build *build,
			 const struct catalog_reader_build_target *target,
			 const struct catalog_value *value)
{
	static const char *const paths[] = {"ExtLink/URI", "citation/biblCit"};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		struct catalog_value *source = catalog_value_clone(one), *name = NULL;

		for (size_t p = 0; p < COUNT(paths) && name == NULL; p++)
			name = catalog_reader_tree_take(build, source, paths[p]);
		if (catalog_value_text(one) != NULL &&
		    strstr(catalog_value_text(one), "</") != NULL)
			catalog_reader_field_phrases(build, target, one); /* without its HTML */
		else if (name != NULL || catalog_value_type(one) != CATALOG_VALUE_MAP)
			catalog_reader_field_lines(build, target, name != NULL ? name : one);
		if (catalog_value_type(source) == CATALOG_VALUE_MAP)
			catalog_reader_tree_keep(build, target->into, target->from, source);
		catalog_value_free(name);
		catalog_value_free(source);
	}
}

/* --- temporal and spatial coverage ----------------------------------------------------------- */

/* <timePrd event="start" date="2010"/> and its end, which follows, are one period. */
static void periods(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	struct catalog_value *period = NULL;
	size_t count = parallel_count(value);

	/* Collection dates are used as temporal coverage only if there is no other. */
	if (catalog_value_get(target->into, target->key) != NULL) {
		catalog_reader_tree_keep(build, target->into, target->from, value);
		return;
	}
	/* Only the attribute shows that periods in two languages are the same. */
	for (size_t i = 0; i < count; i++)
		if (catalog_value_get(catalog_reader_build_at(value, i), "date") == NULL)
			count = catalog_reader_build_count(value);
	for (size_t i = 0; i < count && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *event = catalog_value_text(catalog_value_get(one, "event"));
		bool is_end = event != NULL && strcmp(event, "end") == 0;
		struct catalog_value *text = text_of(build, one, "date");

		if (period != NULL && (!is_end || catalog_value_get(period, "end") != NULL)) {
			catalog_reader_part_periods(build, target, period);
			catalog_value_free(period);
			period = NULL;
		}
		if (event == NULL || (!is_end && strcmp(event, "start") != 0)) {
			/* No start or end event: parse the text, such as "2010" or "2010-2012". */
			if (text != NULL)
				catalog_reader_part_periods(build, target, text);
			catalog_value_free(text);
			continue;
		}
		if (period == NULL)
			period = catalog_map_check(&build->error, catalog_value_new_map());
		catalog_reader_tree_set(build, period, is_end ? "end" : "start", text);
	}
	if (period != NULL && build->error == 0)
		catalog_reader_part_periods(build, target, period);
	catalog_value_free(period);
}

static const char *const sides[] = {"westBL", "southBL", "eastBL", "northBL"};

/* <nation abbr="KEN">Kenya</nation> */
static struct catalog_value *nation_of(struct catalog_reader_build *build,
				       const struct catalog_value *nation)
{
	const char *code = catalog_value_text(catalog_value_get(nation, "abbr"));
	struct catalog_value *node = catalog_value_new_map();
	char country[3];

	if (catalog_map_check(&build->error, node) == NULL)
		return NULL;
	catalog_reader_tree_set(build, node, "name", text_of(build, nation, "@value"));
	if (code != NULL && catalog_reader_country_find(code, country) == 0)
		catalog_reader_tree_set(build, node, "country", catalog_value_new_string(country));
	return node;
}

/* Read a study's spatial coverage, and keep the rest of the summary in "extra". */
static void coverage(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	struct catalog_value *summary = catalog_value_clone(value);
	struct catalog_value *nations = catalog_reader_tree_take(build, summary, "nation");
	struct catalog_value *boxes = catalog_reader_tree_take(build, summary, "geoBndBox");
	size_t nation_count = parallel_count(nations);
	size_t box_count = catalog_reader_build_count(boxes);
	bool is_one = nation_count == 1 && box_count == 1;

	for (size_t i = 0; i < nation_count && build->error == 0; i++) {
		struct catalog_value *node = nation_of(build, catalog_reader_build_at(nations, i));

		if (node != NULL && nation_count < catalog_reader_build_count(nations)) {
			/* Start with the first language, so that its name has a language tag too.
			 */
			struct catalog_value *first = catalog_reader_tree_named(
				build, catalog_reader_build_at(nations, i), NULL, 0);

			catalog_reader_tree_set(build, node, "name",
						catalog_value_take(first, "name"));
			catalog_value_free(first);
			parallel_join(build, nations, i, nation_count, node);
		}
		if (is_one)
			catalog_reader_tree_set(
				build, node, "bbox",
				catalog_reader_tree_box(build, catalog_reader_build_at(boxes, 0),
							sides));
		if (build->error == 0)
			catalog_reader_part_places(build, target, node);
		catalog_value_free(node);
	}
	for (size_t i = 0; i < box_count && !is_one && build->error == 0; i++) {
		struct catalog_value *box =
			catalog_reader_tree_box(build, catalog_reader_build_at(boxes, i), sides);

		if (box != NULL)
			catalog_reader_part_places(build, target, box);
		catalog_value_free(box);
	}
	if (nation_count == 0) {
		struct catalog_value *name = catalog_reader_tree_take(build, summary, "geogCover");

		if (name != NULL)
			catalog_reader_part_places(build, target, name);
		catalog_value_free(name);
	}
	catalog_reader_tree_rest(build, target, summary);
	catalog_value_free(summary);
	catalog_value_free(nations);
	catalog_value_free(boxes);
}

/* --- files ----------------------------------------------------------------------------------- */

static const struct catalog_reader_build_row file_rows[] = {
	{"title", "title", catalog_reader_field_title},
	{"description", "description", catalog_reader_field_text},
	{"URI", "downloadURL", catalog_reader_field_url},
	{"mediaType", "mediaType", catalog_reader_field_line},
	{"format", "format", catalog_reader_field_line},
	{"extra", "extra", catalog_reader_field_extra},
};

/* Add a file, with its members mapped by moves.  Takes ownership of file. */
static void put_file(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target, struct catalog_value *file,
		     const struct catalog_reader_tree_move *moves, size_t count)
{
	struct catalog_value *node = catalog_reader_tree_node(build, moves, count, file);
	const char *url = catalog_value_text(catalog_value_get(node, "URI"));
	char room[32];
	const char *format = catalog_reader_build_text(catalog_value_get(node, "format"), room);

	/* Many codebooks have the file name in place of its URL. */
	if (url != NULL && (strstr(url, "://") == NULL || catalog_url_check(url) != 0)) {
		struct catalog_value *name = catalog_value_take(node, "URI");

		if (catalog_value_get(node, "title") == NULL) {
			catalog_reader_tree_set(build, node, "title", name);
			name = NULL;
		} else if (!catalog_value_equal(catalog_value_get(node, "title"), name)) {
			catalog_reader_tree_keep(build, node, "URI", name);
		}
		catalog_value_free(name);
	}
	if (format != NULL && strchr(format, '/') != NULL && strchr(format, ' ') == NULL)
		catalog_reader_tree_set(build, node, "mediaType",
					catalog_value_take(node, "format"));
	if (node != NULL)
		catalog_reader_tree_keep_all(build, node, file);
	catalog_value_free(file);
	if (build->error == 0)
		catalog_reader_part_each(build, target, node, file_rows, COUNT(file_rows));
	catalog_value_free(node);
}

static void files(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	static const struct catalog_reader_tree_move moves[] = {
		{"fileTxt/fileName", "title"},
		{"fileTxt/fileCont", "description"},
		{"fileTxt/fileType", "format"},
		{"fileTxt/format", "format"},
		{"URI", "URI"},
	};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++)
		put_file(build, target, catalog_value_clone(catalog_reader_build_at(value, i)),
			 moves, COUNT(moves));
}

/* Dataverse lists non-tabular files here; other sources list documents. */
static void materials(struct catalog_reader_build *build,
		      const struct catalog_reader_build_target *target,
		      const struct catalog_value *value)
{
	static const struct catalog_reader_tree_move moves[] = {
		{"labl", "title"}, {"txt", "description"}, {"notes", "format"}, {"URI", "URI"}};
	const struct catalog_reader_build_target page = {target->into, "", "page", target->from};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *level = catalog_value_text(catalog_value_get(one, "level"));
		const char *url = catalog_value_text(catalog_value_get(one, "URI"));

		if (level != NULL && strcmp(level, "datafile") == 0) {
			put_file(build, target, catalog_value_clone(one), moves, COUNT(moves));
			continue;
		}
		if (url != NULL && catalog_url_check(url) == 0)
			catalog_reader_field_urls(build, &page, catalog_value_get(one, "URI"));
		catalog_reader_tree_keep(build, target->into, target->from, one);
	}
}

/* Keep the names and labels of variables, up to VARIABLES_BYTES_MAX. */
static void variables(struct catalog_reader_build *build,
		      const struct catalog_reader_build_target *target,
		      const struct catalog_value *value)
{
	const struct catalog_reader_build_target cut = {target->into, "/extra", "variables", "var"};
	struct catalog_value *map = catalog_value_new_map(), *was;
	size_t count = catalog_reader_build_count(value), kept = 0, len = 0;
	char text[120];

	if (map == NULL)
		build->error = -ENOMEM;
	for (; kept < count && len < VARIABLES_BYTES_MAX && build->error == 0; kept++) {
		const struct catalog_value *one = catalog_reader_build_at(value, kept);
		const struct catalog_value *label = catalog_value_get(one, "labl");
		const char *name = catalog_value_text(catalog_value_get(one, "name"));
		char room[32];
		const char *said = catalog_reader_build_first_text(label, room);

		if (name == NULL)
			continue;
		said = said == NULL ? name : said;
		len += strlen(name) + strlen(said);
		catalog_reader_tree_set(build, map, name, catalog_value_new_string(said));
	}
	if (kept < count) {
		snprintf(text, sizeof text, "%zu variables, of which the first %zu are kept", count,
			 kept);
		was = catalog_value_new_string(text);
		if (catalog_map_check(&build->error, was) != NULL)
			catalog_reader_build_repaired(build, &cut, was);
		catalog_value_free(was);
	}
	catalog_reader_tree_keep(build, target->into, "variables", map);
	catalog_value_free(map);
}

#define STUDY  "stdyDscr/"
#define CITE   STUDY "citation/"
#define INFO   STUDY "stdyInfo/"
#define ACCESS STUDY "dataAccs/"

static const struct catalog_reader_build_row rows[] = {
	{CITE "titlStmt/IDNo", "identifier", catalog_reader_field_lines},
	{CITE "titlStmt/titl", "title", catalog_reader_field_title},
	{CITE "titlStmt/parTitl", "title", parallel_title},
	{CITE "rspStmt/AuthEnty", "creator", agents},
	{CITE "prodStmt/producer", "publisher", agents},
	{CITE "distStmt/distrbtr", "publisher", agents},
	{CITE "distStmt/contact", "contact", agents},
	{ACCESS "useStmt/contact", "contact", agents},
	{CITE "distStmt/distDate", "issued", date},
	{CITE "prodStmt/prodDate", "issued", date},
	{CITE "verStmt/version", "version", version},
	{CITE "verStmt/notes", "versionNotes", catalog_reader_tree_paragraphs},
	{CITE "holdings", "landingPage", place_of_study},
	{ACCESS "setAvail/accsPlac", "landingPage", place_of_study},
	{INFO "abstract", "description", catalog_reader_tree_paragraphs},
	{INFO "subject/keyword", "keyword", catalog_reader_field_keywords},
	{INFO "subject/topcClas", "theme", catalog_reader_field_lines},
	{INFO "sumDscr/timePrd", "temporal", periods},
	{INFO "sumDscr/collDate", "temporal", periods},
	{INFO "sumDscr", "spatial", coverage},
	{STUDY "dataAccs", "rights", access},
	{STUDY "method/dataColl/frequenc", "frequency", catalog_reader_field_line},
	{STUDY "method/dataColl/sources/dataSrc", "provenance", catalog_reader_tree_paragraphs},
	{STUDY "othrStdyMat/relPubl", "isReferencedBy", publications},
	{"fileDscr", "distribution", files},
	{"otherMat", "distribution", materials},
	{"dataDscr/var", "extra", variables},
	{"dataDscr", NULL, NULL}, /* groups of variables */
	{"stdyDscr", "extra", catalog_reader_tree_rest},
	{"ID", NULL, NULL},
	{"version", NULL, NULL}, /* of DDI */
};

/* The text at a path without lists; NULL if there is none. */
static const char *text_at(const struct catalog_value *value, const char *path)
{
	while (value != NULL && path != NULL) {
		char key[40];

		snprintf(key, sizeof key, "%.*s", (int)strcspn(path, "/"), path);
		value = catalog_value_get(value, key);
		path = strchr(path, '/');
		path = path != NULL ? path + 1 : NULL;
	}
	return catalog_value_text(value);
}

/* If all producers are partners, the study's only author is the institution that they assisted. */
static void default_publisher(struct catalog_reader_build *build)
{
	const struct catalog_value *creators = catalog_value_get(build->listing, "creator");

	if (catalog_value_get(build->listing, "publisher") == NULL &&
	    catalog_value_get(catalog_value_get(build->listing, "extra"), "producer") != NULL &&
	    catalog_value_count(creators) == 1)
		catalog_reader_tree_set(build, build->listing, "publisher",
					catalog_value_clone(catalog_value_first(creators)));
}

void catalog_reader_ddi_build(const char *language, struct catalog_value *record,
			      struct catalog_reader_build *build)
{
	struct catalog_reader_build_target target = {NULL, "", "identifier", "IDNo"};
	struct catalog_value *said = catalog_value_take(record, "@language"), *id;
	const char *state = text_at(record, "docDscr/citation/verStmt/version/type");
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	if (catalog_reader_build_language(said, tag) == 0)
		language = tag;
	catalog_reader_build_init(build, language);
	catalog_value_free(said);
	/* Dataverse marks unpublished versions as DRAFT. */
	if (state != NULL && strcmp(state, "DRAFT") == 0)
		catalog_reader_hidden_add(&build->hidden, CATALOG_READER_DRAFT, true);
	if (state != NULL && strcmp(state, "DEACCESSIONED") == 0)
		catalog_reader_hidden_add(&build->hidden, CATALOG_READER_DELETED, true);
	catalog_reader_tree_build(build, rows, COUNT(rows), record);
	default_publisher(build);
	/* Fall back to the codebook's own identifier. */
	if (catalog_value_get(build->listing, "identifier") == NULL) {
		target.into = build->listing;
		id = catalog_reader_tree_take(build, record, "docDscr/citation/titlStmt/IDNo");
		if (id != NULL)
			catalog_reader_field_lines(build, &target, id);
		catalog_value_free(id);
	}
	catalog_reader_tree_keep_all(build, build->listing, record);
}
