/* The template compiler and the renderer.  Any input is either rejected with a line of the input,
 * or gives a template in which a hostile value adds no tag and ends no attribute. */
#include <stdlib.h>
#include <string.h>

#include "node/http/page/page.h"
#include "tests/fuzz/target.h"
#include "tools/generate/mustache.h"

/* Render with the names a, b, c and v set to value, and count the characters of markup. */
static size_t count_markup(const struct mustache_template *compiled, const char *value)
{
	static const char *const names[] = {"a", "b", "c", "v"};
	const struct node_template table[] = {{"main", compiled->ops, compiled->count}, {0}};
	struct catalog_buffer body = {0};
	struct node_page page = {.html = {.buffer = &body},
				 .words = &node_words_english,
				 .lang = value,
				 .style = &node_asset_style,
				 .script = &node_asset_script,
				 .accent = ""};
	size_t count = 0;

	node_locale_init(&page.locale, "en");
	page.view = node_view_root(&page.arena);
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		node_view_text(page.view, names[i], value);
	(void)unsetenv("_FEDCAT_TEMPLATE_FAULTS"); /* an input may print a value of any type */
	node_template_render(&page, table, "main", page.view);
	require(node_page_close(&page) == 0);
	for (size_t i = 0; i < body.len; i++)
		count += body.bytes[i] == '<' || body.bytes[i] == '>' || body.bytes[i] == '"';
	catalog_buffer_close(&body);
	return count;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct mustache_template compiled = {.name = "main"};
	struct mustache_error error = {0};
	size_t lines = 1;
	int r = mustache_parse(&compiled, size > 0 ? (const char *)data : "", size, &error);

	if (r == 0)
		r = mustache_link(&compiled, 1, &error);
	for (size_t i = 0; i < size; i++)
		lines += data[i] == '\n';
	/* Neither value can be written after a dot in a name.  JSON keeps its own quotes, so this
	 * quote is escaped as it would be in a JSON string. */
	if (r == 0)
		require(count_markup(&compiled, "?") ==
			count_markup(&compiled, "?\\\"><img src=x>"));
	else
		require(error.text[0] != '\0' && error.line >= 1 && error.line <= lines);
	mustache_close(&compiled);
	return 0;
}
