/* Every link that an answer gives leads somewhere, whatever the node is called; and each answer's
 * tag changes with all that the answer says. */
#include "tests/node/asking.h"

#include "tests/catalog/council.h"

#define LINKS_MAX  900
#define LINK_BYTES 1024
#define STEPS      2 /* from where a reader begins */
#define PUBLIC_URL "https://data.example.org"

static struct link {
	char target[LINK_BYTES];
	unsigned steps;
} links[LINKS_MAX];
static size_t link_count;

static void publish(void)
{
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':["
		   "{'id':'rice','listing':{'title':{'en':'Rice yield'},'theme':['Farming'],"
		   "'keyword':{'en':['rice & maize']}}},"
		   "{'id':'a/b?c=d&e%25','listing':{'title':{'en':'Awkward rice'}}},"
		   "{'id':'old','listing':{'title':{'en':'Old rice'}}}]}");
	do_control("{'op':'publish-end'}");
	do_control("{'op':'withdraw','id':'old','reason':'counted twice'}");
}

/* --- links --------------------------------------------------------------------------------- */

static void add_link(const char *target, unsigned steps)
{
	for (size_t i = 0; i < link_count; i++)
		if (strcmp(links[i].target, target) == 0)
			return;
	assert_true(link_count < LINKS_MAX);
	assert_true(strlen(target) < LINK_BYTES);
	(void)snprintf(links[link_count].target, LINK_BYTES, "%s", target);
	links[link_count++].steps = steps;
}

/* Add what a quoted text of the last answer names on this server, if it does.  What is between two
 * quoted texts does not, nor a template of the API's description. */
static void read_link(const char *text, size_t len, unsigned steps)
{
	static const char *const bases[] = {PUBLIC_URL "/", "http://localhost/", "/"};
	char target[LINK_BYTES];
	size_t at = 0, base = 0;

	while (base < 3 && strncmp(text, bases[base], strlen(bases[base])) != 0)
		base++;
	/* A backslash shows that the text is JSON inside a string of an export. */
	if (base == 3 || strcspn(text, "{<> \n\\") < len)
		return;
	for (size_t i = strlen(bases[base]) - 1; i < len && at < sizeof target - 1; i++) {
		target[at++] = text[i];
		if (strncmp(text + i, "&amp;", 5) == 0)
			i += 4;
	}
	target[at] = '\0';
	target[strcspn(target, "#")] = '\0'; /* clients do not send the fragment */
	/* Each page is there in each language; one stands for all. */
	if (strstr(target, "lang=") == NULL || strstr(target, "lang=ar") != NULL)
		add_link(target, steps);
}

static void read_links(unsigned steps)
{
	for (const char *at = strchr(f.body, '"'); at != NULL; at = strchr(at + 1, '"'))
		read_link(at + 1, strcspn(at + 1, "\""), steps);
}

/* The API's description also lists routes that do not answer a plain GET here. */
static unsigned status_of_get(const char *target)
{
	static const struct {
		const char *target;
		unsigned status;
	} routes[] = {{"/api/v1/usage", 404}, /* the test server has no counter */
		      {"/api/v1/usage/report", 404},
		      {"/api/v1/listings", 405},
		      {"/api/v1/bundles", 405},
		      {"/mcp", 405},
		      {"/link", 426},
		      {"/logo", 404}};

	for (size_t i = 0; i < sizeof routes / sizeof routes[0]; i++)
		if (strcmp(target, routes[i].target) == 0)
			return routes[i].status;
	return 200;
}

static void follow_all(void)
{
	static const char *const starts[] = {"/",
					     "/members",
					     "/listing/nbs/rice",
					     "/feed.atom?limit=1",
					     "/feed.json?limit=1",
					     "/api/openapi.json",
					     "/api/v1/search?q=rice",
					     "/api/v1/listings/nbs/rice",
					     "/api/v1/export"};

	link_count = 0;
	for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++)
		add_link(starts[i], 0);
	for (size_t i = 0; i < link_count; i++) {
		get(links[i].target);
		if (status_of_get(links[i].target) != 200) {
			assert_int_equal(f.status, status_of_get(links[i].target));
			assert_true(f.status != 405 || has_header("Allow: POST"));
			continue;
		}
		if (f.status != 200 && (f.status != 303 || !has_header("Location: http")))
			fail_msg("%s: %u: %.300s", links[i].target, f.status, f.body);
		if (strcmp(links[i].target, "/ogc/api") == 0)
			continue; /* its paths are relative to /ogc */
		if (links[i].steps < STEPS && strstr(links[i].target, "lang=") == NULL)
			read_links(links[i].steps + 1);
	}
}

static bool is_linked(const char *target)
{
	for (size_t i = 0; i < link_count; i++)
		if (strcmp(links[i].target, target) == 0)
			return true;
	return false;
}

static void expect_links(void)
{
	static const char awkward[] = "/api/v1/listings/nbs/a%2Fb%3Fc%3Dd%26e%2525/receipt";

	follow_all();
	assert_true(is_linked("/log/nbs"));
	assert_true(is_linked("/listing/nbs/rice"));
	assert_true(is_linked(awkward));
	/* What was withdrawn is told of, and its page leads on. */
	get("/listing/nbs/old");
	expect(410, NULL);
	link_count = 0;
	read_links(0);
	for (size_t i = 0; i < link_count; i++) {
		if (strstr(links[i].target, "lang=") != NULL)
			continue; /* itself in another language */
		get(links[i].target);
		expect(200, NULL);
	}
}

static void name_server(const char *url)
{
	close_both();
	f.public_url = url;
	open_control();
	open_http();
}

static void test_every_link_leads_somewhere(void **state)
{
	(void)state;
	expect_links();
	name_server(PUBLIC_URL);
	expect_links();
	get("/feed.atom");
	expect_text("href=\"" PUBLIC_URL "/api/v1/listings/nbs/rice/receipt\"");
	name_server(NULL);
}

/* --- tags ---------------------------------------------------------------------------------- */

struct tag {
	char text[64];
};

static struct tag tag_of(const char *target)
{
	struct tag tag;

	get(target);
	expect(200, "ETag: \"");
	assert_int_equal(sscanf(strstr(f.answer, "ETag: "), "ETag: %63s", tag.text), 1);
	return tag;
}

static void rename_federation(const char *name)
{
	static struct council council;

	council.charter = f.scratch.charter;
	council.secrets[0] = f.scratch.nbs;
	council.change.verb = CATALOG_CHANGE_PROFILE;
	(void)snprintf(council.change.as.profile.name, sizeof council.change.as.profile.name, "%s",
		       name);
	council_add(&council);
	assert_int_equal(council_amend(&council, 1), 0);
	catalog_buffer_close(&council.changes);
	catalog_buffer_close(&council.amendment);
}

static void test_a_tag_changes_with_all_that_an_answer_says(void **state)
{
	static const char *const named[] = {"/feed.atom", "/feed.json?q=rice", "/?q=rice",
					    "/listing/nbs/rice"};
	static const char *const linking[] = {"/feed.atom", "/api/v1/search?q=rice",
					      "/api/v1/listings/nbs/rice"};
	struct tag before[4];

	(void)state;
	for (size_t i = 0; i < 4; i++)
		before[i] = tag_of(named[i]);
	rename_federation("Data of the Coast");
	for (size_t i = 0; i < 4; i++) {
		assert_string_not_equal(before[i].text, tag_of(named[i]).text);
		expect_text("Data of the Coast");
	}
	for (size_t i = 0; i < 3; i++)
		before[i] = tag_of(linking[i]);
	name_server(PUBLIC_URL);
	for (size_t i = 0; i < 3; i++)
		assert_string_not_equal(before[i].text, tag_of(linking[i]).text);
	name_server(NULL);
	for (size_t i = 0; i < 3; i++)
		assert_string_equal(before[i].text, tag_of(linking[i]).text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_every_link_leads_somewhere),
		cmocka_unit_test(test_a_tag_changes_with_all_that_an_answer_says),
	};

	return cmocka_run_group_tests_name("http_links", tests, set_up, tear_down) == 0 ? 0 : 1;
}
