#include "tools/command/operate/suggestion.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "node/home/system_data.h"
#include "tools/command/operate/running.h"
#include "tools/command/search/dictionary.h"
#include "tools/command/search/packages.h"

#define SHARE_LEAST 100 /* a language counts if one listing in so many has it */

static int read_known(const char *dir,
		      char ret_tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES],
		      size_t *ret_count)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_words_table table;
	const char *why;
	int r = node_datadir_path(dir, NODE_DATADIR_WORDS, path, NULL);

	*ret_count = 0;
	if (r == 0)
		r = catalog_words_table_open(path, &table, &why);
	if (r == -ENOENT && node_system_data_find(NODE_SYSTEM_DATA_WORDS, path))
		r = catalog_words_table_open(path, &table, &why);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	*ret_count = tools_dictionary_languages(&table, ret_tags);
	catalog_words_table_close(&table);
	return 0;
}

int tools_suggestion_find(const char *dir, struct tools_suggestion *ret_suggestion)
{
	char known[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES];
	struct catalog_value *request, *answer;
	const struct catalog_value *values;
	char *list = ret_suggestion->languages;
	struct node_error ignored;
	size_t known_count, len = 0;
	int r = read_known(dir, known, &known_count);

	if (r != 0)
		return r;
	*ret_suggestion = (struct tools_suggestion){.has_dictionaries = known_count > 0};
	request = tools_call_request("search");
	catalog_map_text(&request, "facets", "language");
	catalog_map_count(&request, "limit", 1);
	(void)tools_running_send(dir, request, &answer, &ignored); /* else there is no answer */
	if (answer == NULL)
		return -ENOTCONN;
	values = catalog_value_get(catalog_value_get(answer, "facets"), "language");
	for (size_t i = 0; i < catalog_value_count(values) && i < TOOLS_SUGGESTION_LANGUAGES_MAX;
	     i++) {
		const struct catalog_value *one = catalog_value_at(values, i, NULL);
		char tag[CATALOG_WORDS_TABLE_TAG_BYTES];
		size_t at = 0;

		if (catalog_value_get_count(one, "count") * SHARE_LEAST <
			    catalog_value_get_count(answer, "total") ||
		    catalog_words_dictionary_language(catalog_value_get_text(one, "value"), tag) !=
			    0)
			continue;
		while (at < known_count && strcmp(known[at], tag) != 0)
			at++;
		/* For Chinese, the command explains where to get a dictionary. */
		if (at == known_count && !catalog_one_of_words(tag, list + (len > 0)) &&
		    (tools_packages_has_language(tag) || strcmp(tag, TOOLS_PACKAGES_CHINESE) == 0))
			len += (size_t)snprintf(list + len, sizeof ret_suggestion->languages - len,
						" %s", tag);
	}
	catalog_value_free(answer);
	return 0;
}
