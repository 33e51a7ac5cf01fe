#include "node/http/page/growth.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "node/http/export/stamp.h"
#include "node/http/page/say.h"

#define POINTS_MAX  400
#define BEGINNING_S (2 * 86400)

struct point {
	int64_t time_s, number;
};

struct growth {
	struct point members[POINTS_MAX], datasets[POINTS_MAX];
	size_t member_count, dataset_count;
	/* Room for what is decoded, which is large. */
	struct catalog_amendment amendment;
	struct catalog_change change;
	bool is_out[CATALOG_CHARTER_MEMBERS_MAX]; /* suspended or expelled, by the member's index */
};

/* --- members ------------------------------------------------------------------------------ */

/* How many members more, or fewer, a change makes. */
static int count_change(const struct catalog_change *change, bool *is_out)
{
	uint32_t member = change->as.move.member;
	bool was_out;

	if (change->verb == CATALOG_CHANGE_ADMIT)
		return 1;
	if ((change->verb != CATALOG_CHANGE_SUSPEND && change->verb != CATALOG_CHANGE_READMIT &&
	     change->verb != CATALOG_CHANGE_EXPEL) ||
	    member >= CATALOG_CHARTER_MEMBERS_MAX)
		return 0;
	was_out = is_out[member];
	is_out[member] = change->verb != CATALOG_CHANGE_READMIT;
	return was_out - is_out[member];
}

/* How many members there were after each amendment that changed it; the last POINTS_MAX of them. */
static void find_members(const struct catalog_charter *charter, struct growth *growth)
{
	uint64_t newest = catalog_charter_number(charter);
	int64_t members = 0;

	for (uint64_t i = 0; i <= newest; i++) {
		int64_t before = members;
		struct catalog_span changes;

		if (catalog_amendment_decode(catalog_charter_amendment(charter, i),
					     &growth->amendment) != 0)
			continue;
		changes = growth->amendment.changes;
		while (catalog_amendment_next(&changes, &growth->change, NULL) == 0)
			members += count_change(&growth->change, growth->is_out);
		if (members == before)
			continue;
		if (growth->member_count == POINTS_MAX)
			memmove(growth->members, growth->members + 1,
				--growth->member_count * sizeof growth->members[0]);
		growth->members[growth->member_count++] =
			(struct point){growth->amendment.time_s, members};
	}
}

/* --- datasets ----------------------------------------------------------------------------- */

static void find_datasets(const struct catalog_value *points, struct growth *growth)
{
	for (size_t i = 0; i < catalog_value_count(points); i++) {
		const struct catalog_value *point = catalog_value_at(points, i, NULL);
		enum node_http_stamp_grain grain;
		int64_t time_s;

		if (growth->dataset_count < POINTS_MAX &&
		    node_http_stamp_read(catalog_value_get_text(point, "time"), &time_s, &grain) ==
			    0)
			growth->datasets[growth->dataset_count++] =
				(struct point){time_s, catalog_value_get_int(point, "listings", 0)};
	}
}

/* --- drawing ------------------------------------------------------------------------------ */

/* A number over time, as steps up to today. */
static void draw(struct node_page *page, const struct point *points, size_t count)
{
	double from = (double)points[0].time_s, span = (double)page->now_s - from, most = 1;

	for (size_t i = 0; i < count; i++)
		most = (double)points[i].number > most ? (double)points[i].number : most;
	node_html_raw(&page->html, "<svg aria-hidden=\"true\" viewBox=\"0 0 600 100\" "
				   "preserveAspectRatio=\"none\"><path d=\"M0 100");
	for (size_t i = 0; i < count; i++)
		node_html_print(&page->html, "H%.4gV%.4g",
				600 * ((double)points[i].time_s - from) / span,
				100 - 98 * (double)points[i].number / most);
	node_html_raw(&page->html, "H600V100z\"/></svg>\n");
}

/* Whether there is anything to see: the first two days are no growth yet. */
static bool has_grown(const struct node_page *page, const struct point *points, size_t count)
{
	return count >= 2 && page->now_s - points[0].time_s > BEGINNING_S &&
	       points[count - 1].time_s > points[0].time_s;
}

static void write_end(struct node_page *page, const char *english, const struct point *points,
		      size_t count)
{
	char first[CATALOG_DATE_BYTES_MAX + 1];
	const struct node_say_place places[] = {NODE_SAY_NUMBER("first", points[0].number),
						NODE_SAY_DATE("date", first),
						NODE_SAY_NUMBER("now", points[count - 1].number),
						{0}};

	catalog_date_from_seconds(points[0].time_s, first);
	node_html_raw(&page->html, "<p>");
	node_say_with(page, english, places);
	node_html_raw(&page->html, "</p>\n");
}

void node_growth_write(struct node_page *page, const struct catalog_value *answer)
{
	struct growth *growth = calloc(1, sizeof *growth);
	bool have_members, have_datasets;

	if (growth == NULL) {
		page->html.failed = -ENOMEM;
		return;
	}
	find_members(page->reader.charter, growth);
	find_datasets(catalog_value_get(answer, "points"), growth);
	have_members = has_grown(page, growth->members, growth->member_count);
	have_datasets = has_grown(page, growth->datasets, growth->dataset_count);
	if (have_members || have_datasets) {
		node_html_raw(&page->html, "<section class=\"growth\"><h2>");
		node_say_words(page, "Growth");
		node_html_raw(&page->html, "</h2>\n");
	}
	if (have_datasets) {
		draw(page, growth->datasets, growth->dataset_count);
		write_end(page, NODE_WORDS("From {first} datasets on {date} to {now} today."),
			  growth->datasets, growth->dataset_count);
	}
	if (have_members) {
		draw(page, growth->members, growth->member_count);
		write_end(page, NODE_WORDS("From {first} members on {date} to {now} today."),
			  growth->members, growth->member_count);
	}
	node_html_raw(&page->html, have_members || have_datasets ? "</section>\n" : "");
	free(growth);
}
