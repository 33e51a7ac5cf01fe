#include "catalog/reader/table/bans.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/format/text/text.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/table/meanings.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/permission.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/terms.h"

#define ANSWER_BYTES_MAX 24 /* of "No" or "Not allowed" */

void catalog_reader_bans_add(struct catalog_reader_bans *bans, const char *column, const char *text)
{
	char joined[2 * sizeof bans->text + 4];

	if (strstr(bans->text, text) != NULL)
		return;
	(void)snprintf(joined, sizeof joined, "%s%s%.*s", bans->text, /* the excerpt is shorter */
		       bans->column != NULL ? "; " : "",
		       (int)catalog_reader_text_cut(text, strlen(text), sizeof bans->text + 1),
		       text);
	catalog_reader_excerpt(joined, bans->text, sizeof bans->text);
	if (bans->column == NULL)
		bans->column = column;
}

/* "No" below "Resale allowed?", or "Yes" below "Research use only?". */
static bool answers_with_ban(const struct catalog_reader_column *column, const char *text)
{
	enum catalog_reader_hidden hidden;

	return column->topic >= CATALOG_RESTRICTION_PURPOSE &&
	       catalog_reader_release_answers(CATALOG_READER_RELEASE_PUBLIC, text, &hidden) &&
	       (hidden == CATALOG_READER_SHOWN) == (column->topic == CATALOG_RESTRICTION_BAN);
}

/* column is NULL beside the table. */
static void read_cell(const struct catalog_reader_column *column, const char *text,
		      struct catalog_reader_bans *bans)
{
	const char *heading = column != NULL ? column->name : "";
	char sentence[CATALOG_READER_COLUMNS_NAME_BYTES + sizeof bans->text + 4];
	struct catalog_span ban;

	if (column != NULL && strlen(text) <= ANSWER_BYTES_MAX && answers_with_ban(column, text)) {
		(void)snprintf(sentence, sizeof sentence, "%s: %s", heading, text); /* it fits */
		catalog_reader_bans_add(bans, heading, sentence);
		return;
	}
	while ((ban = catalog_restriction_find_ban(
			text, column != NULL ? column->topic : CATALOG_RESTRICTION_OTHER))
		       .len > 0) {
		text = (const char *)ban.bytes;
		(void)snprintf(sentence, sizeof sentence, "%.*s", /* it fits */
			       (int)catalog_reader_text_cut(text, ban.len, sizeof bans->text + 1),
			       text);
		catalog_reader_bans_add(bans, heading, sentence);
		text += ban.len;
		text += strspn(text, ".;!?");
	}
}

void catalog_reader_bans_find(const struct catalog_reader_columns *columns,
			      const struct catalog_value *cells, struct catalog_reader_bans *bans)
{
	for (size_t i = 0; i < catalog_value_count(cells); i++) {
		const struct catalog_reader_column *column =
			i < columns->count ? &columns->columns[i] : NULL;
		const char *text, *meaning = NULL;
		char room[32];

		if ((column != NULL && !column->is_left_out) ||
		    catalog_reader_columns_is_struck(cells, i) ||
		    (text = catalog_reader_columns_cell(cells, i, room)) == NULL)
			continue;
		if (column != NULL)
			meaning = catalog_reader_meanings_find(columns, column, text);
		if (meaning == NULL || meaning[0] != '{') /* else a person has chosen its terms */
			read_cell(column, text, bans);
	}
}

void catalog_reader_bans_join(struct catalog_reader_bans *to,
			      const struct catalog_reader_bans *from)
{
	if (from->column != NULL)
		catalog_reader_bans_add(to, from->column, from->text);
}

bool catalog_reader_bans_are_lost(const struct catalog_reader_bans *bans,
				  const struct catalog_value *listing, bool is_on_request)
{
	const char *access = catalog_value_get_text(listing, "accessRights");
	const char *name = catalog_value_get_text(listing, "license");
	struct catalog_licence licence;
	unsigned limits;

	if (bans->column == NULL ||
	    (access[0] != '\0' ? catalog_access_is_limited(access) : is_on_request) ||
	    strstr(catalog_terms_conditions(listing), bans->text) != NULL)
		return false;
	/* "No commercial use" may only repeat the licence. */
	return catalog_permission_read_limits(bans->text, strlen(bans->text), &limits) != 0 ||
	       catalog_licence_read(name, strlen(name), &licence) != 0 ||
	       (limits & ~licence.terms) != 0;
}
