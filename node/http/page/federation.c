#include "node/http/page/federation.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "node/base64.h"
#include "node/http/page/front.h"
#include "node/http/page/growth.h"
#include "node/http/page/say.h"
#include "node/http/page/trust.h"

#define AMENDMENTS_MAX 20 /* the newest; all are in the charter's file */
#define CHANGES_MAX    8  /* of an amendment, each in words */

static void date_of(int64_t time_s, char ret_date[CATALOG_DATE_BYTES_MAX + 1])
{
	catalog_date_from_seconds(time_s, ret_date);
}

/* --- rules -------------------------------------------------------------------------------- */

static void write_limit(struct node_page *page, const char *english, uint64_t limit)
{
	const struct node_say_place number[] = {NODE_SAY_NUMBER("number", (int64_t)limit), {0}};

	if (limit == 0)
		return;
	node_html_raw(&page->html, "<li>");
	node_say_with(page, english, number);
	node_html_raw(&page->html, "</li>");
}

/* What a profile asks of listings and members, as items of a list. */
static void write_profile(struct node_page *page, const struct catalog_profile *profile)
{
	node_html_raw(&page->html, "<li>");
	if (profile->licence_count == 0)
		node_say_words(page, "Datasets may be under any licence.");
	else
		node_say_words(page, "Datasets are under one of these licences:");
	for (size_t i = 0; i < profile->licence_count; i++) {
		char name[CATALOG_CONCEPT_NAME_BYTES];

		node_html_raw(&page->html, i > 0 ? ", " : " ");
		node_html_link(&page->html, profile->licences[i],
			       catalog_concept_name(profile->licences[i], name) == 0
				       ? name
				       : profile->licences[i]);
	}
	node_html_raw(&page->html, "</li>");
	write_limit(page, NODE_WORDS("A member lists at most {number} datasets."),
		    profile->listings_max);
	write_limit(page, NODE_WORDS("A listing has at most {number} bytes."),
		    profile->listing_bytes_max);
	write_limit(page, NODE_WORDS("Older versions are kept for {number} days."),
		    profile->retention_days);
}

/* --- changes in words --------------------------------------------------------------------- */

/* What an amendment does to a member. */
static void write_move(struct node_page *page, const struct catalog_change *change)
{
	const struct catalog_member *member =
		catalog_charter_member(page->reader.charter, change->as.move.member);
	const struct node_say_place who[] = {
		NODE_SAY_TEXT("member", member != NULL ? member->title : "?"), {0}};

	if (change->verb == CATALOG_CHANGE_ROTATE)
		node_say_with(page, NODE_WORDS("{member} signs with a new key"), who);
	else if (change->verb == CATALOG_CHANGE_SUSPEND)
		node_say_with(page, NODE_WORDS("{member} is suspended"), who);
	else if (change->verb == CATALOG_CHANGE_READMIT)
		node_say_with(page, NODE_WORDS("{member} is readmitted"), who);
	else
		node_say_with(page, NODE_WORDS("{member} is expelled"), who);
}

static void write_change(struct node_page *page, const struct catalog_change *change)
{
	node_html_raw(&page->html, "<li>");
	switch (change->verb) {
	case CATALOG_CHANGE_PROFILE:
		node_say_words(page, "The rules are set");
		node_html_raw(&page->html, "<ul class=\"rules\">");
		write_profile(page, &change->as.profile);
		node_html_raw(&page->html, "</ul>");
		break;
	case CATALOG_CHANGE_COUNCIL:
		NODE_SAY(page, "The council has {count} seats, and {needed} votes decide",
			 NODE_SAY_NUMBER("count", (int64_t)change->as.council.count),
			 NODE_SAY_NUMBER("needed", change->as.council.threshold));
		break;
	case CATALOG_CHANGE_ADMIT:
		NODE_SAY(page, "{member} is admitted",
			 NODE_SAY_TEXT("member", change->as.admit.title));
		break;
	case CATALOG_CHANGE_ROTATE:
	case CATALOG_CHANGE_SUSPEND:
	case CATALOG_CHANGE_READMIT:
	case CATALOG_CHANGE_EXPEL: write_move(page, change); break;
	case CATALOG_CHANGE_EDITION:
		NODE_SAY(page, "What came with edition {number} of the software may be used",
			 NODE_SAY_NUMBER("number", change->as.edition));
		break;
	case CATALOG_CHANGE_BASE:
		NODE_SAY(page, "The federation's address is {address}",
			 NODE_SAY_TEXT("address", change->as.base));
		break;
	case CATALOG_CHANGE_OTHER:
		node_say_words(page,
			       "Something that only a newer version of the software understands");
		break;
	}
	node_html_raw(&page->html, "</li>");
}

/* The changes of an amendment; those beyond the first few are counted. */
static void write_changes(struct node_page *page, const struct catalog_amendment *amendment,
			  struct catalog_change *room)
{
	struct catalog_span changes = amendment->changes;
	size_t written = 0;

	node_html_raw(&page->html, "<ul>");
	while (written < CHANGES_MAX && catalog_amendment_next(&changes, room, NULL) == 0) {
		write_change(page, room);
		written++;
	}
	if (amendment->change_count > written) {
		node_html_raw(&page->html, "<li>");
		node_say_count(page, "and {count} more change", "and {count} more changes",
			       (int64_t)(amendment->change_count - written));
		node_html_raw(&page->html, "</li>");
	}
	node_html_raw(&page->html, "</ul>");
}

/* Room for what is decoded, which is large. */
struct room {
	struct catalog_amendment amendment;
	struct catalog_change change;
};

/* --- the charter -------------------------------------------------------------------------- */

static void write_council(struct node_page *page)
{
	const struct catalog_charter *charter = page->reader.charter;
	const struct catalog_council *council = catalog_charter_council(charter);

	node_html_raw(&page->html, "<section><h2>");
	node_say_words(page, "Who decides");
	node_html_raw(&page->html, "</h2>\n<p>");
	NODE_SAY(page,
		 "The charter changes when {needed} of the {count} members of the council sign the "
		 "same change. No other way is open to anybody.",
		 NODE_SAY_NUMBER("needed", council->threshold),
		 NODE_SAY_NUMBER("count", (int64_t)council->count));
	node_html_raw(&page->html, "</p>\n<ul class=\"council\">");
	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(charter, &council->keys[i]);

		node_html_raw(&page->html, "<li>");
		if (member != NULL)
			node_page_member(page, member->name);
		else
			node_say_words(page, "a key of no member");
		node_html_raw(&page->html, "</li>");
	}
	node_html_raw(&page->html, "</ul></section>\n");
}

static void write_rules(struct node_page *page)
{
	node_html_raw(&page->html, "<section><h2>");
	node_say_words(page, "Rules");
	node_html_raw(&page->html, "</h2>\n<ul class=\"rules\">");
	write_profile(page, catalog_charter_profile(page->reader.charter));
	node_html_raw(&page->html, "<li>");
	NODE_SAY(page, "All of it, signed, is <charter>the charter's file</charter>.",
		 NODE_SAY_LINK("charter", "/charter"));
	node_html_raw(&page->html, "</li></ul></section>\n");
}

static void write_amendment(struct node_page *page, uint64_t number, struct room *room)
{
	char date[CATALOG_DATE_BYTES_MAX + 1];

	if (catalog_amendment_decode(catalog_charter_amendment(page->reader.charter, number),
				     &room->amendment) != 0)
		return;
	date_of(room->amendment.time_s, date);
	node_html_raw(&page->html, "<li><b>");
	NODE_SAY(page, "{date}", NODE_SAY_DATE("date", date));
	node_html_raw(&page->html, "</b> <span class=\"soft\">");
	if (number == 0)
		node_say_words(page, "The federation is founded");
	else
		NODE_SAY(page, "Amendment {number}, signed by {count}",
			 NODE_SAY_NUMBER("number", (int64_t)number),
			 NODE_SAY_NUMBER("count", (int64_t)room->amendment.signature_count));
	node_html_raw(&page->html, "</span>");
	write_changes(page, &room->amendment, &room->change);
	node_html_raw(&page->html, "</li>\n");
}

static void write_amendments(struct node_page *page, struct room *room)
{
	uint64_t newest = catalog_charter_number(page->reader.charter);

	node_html_raw(&page->html, "<section class=\"past\"><h2>");
	node_say_words(page, "What was decided");
	node_html_raw(&page->html, "</h2>\n<ol>\n");
	for (uint64_t i = 0; i <= newest && i < AMENDMENTS_MAX; i++)
		write_amendment(page, newest - i, room);
	node_html_raw(&page->html, "</ol></section>\n");
}

/* --- what is open ------------------------------------------------------------------------- */

/* What a motion would change, if its body came along. */
static void write_motion_changes(struct node_page *page, const struct catalog_value *motion,
				 struct room *room)
{
	struct catalog_buffer body = {0};

	if (catalog_value_text(catalog_value_get(motion, "amendment")) != NULL &&
	    node_base64_read(catalog_value_get(motion, "amendment"), &body) == 0 &&
	    catalog_amendment_decode_body(catalog_buffer_span(&body), &room->amendment) == 0)
		write_changes(page, &room->amendment, &room->change);
	catalog_buffer_close(&body);
}

static void write_voters(struct node_page *page, const struct catalog_value *voters)
{
	for (size_t i = 0; i < catalog_value_count(voters); i++) {
		const char *name = catalog_value_text(catalog_value_at(voters, i, NULL));

		node_html_raw(&page->html, i > 0 ? ", " : "");
		if (catalog_charter_member_named(page->reader.charter, name) != NULL)
			node_page_member(page, name);
		else
			node_html_text(&page->html, name);
	}
}

static void write_motion(struct node_page *page, const struct catalog_value *motion,
			 struct room *room)
{
	const struct catalog_member *member = catalog_charter_member_named(
		page->reader.charter, catalog_value_get_text(motion, "member"));

	node_html_raw(&page->html, "<li>");
	NODE_SAY(page, "{member} proposes, until {date}:",
		 NODE_SAY_TEXT("member", member != NULL ? member->title : "?"),
		 NODE_SAY_DATE("date", catalog_value_get_text(motion, "expires")));
	write_motion_changes(page, motion, room);
	node_html_raw(&page->html, "<p>");
	NODE_SAY(page, "{signed} of {needed} votes:",
		 NODE_SAY_NUMBER("signed", catalog_value_get_int(motion, "signed", 0)),
		 NODE_SAY_NUMBER("needed", catalog_value_get_int(motion, "needed", 0)));
	node_html_raw(&page->html, " ");
	write_voters(page, catalog_value_get(motion, "voters"));
	node_html_raw(&page->html, "</p></li>\n");
}

static void write_motions(struct node_page *page, const struct catalog_value *answer,
			  struct room *room)
{
	const struct catalog_value *motions = catalog_value_get(answer, "motions");
	size_t open = 0;

	node_html_raw(&page->html, "<section class=\"motions\"><h2>");
	node_say_words(page, "What is being decided");
	node_html_raw(&page->html, "</h2>\n");
	for (size_t i = 0; i < catalog_value_count(motions); i++) {
		const struct catalog_value *motion = catalog_value_at(motions, i, NULL);

		if (strcmp(catalog_value_get_text(motion, "state"), "open") != 0)
			continue;
		node_html_raw(&page->html, open++ == 0 ? "<ol>\n" : "");
		write_motion(page, motion, room);
	}
	node_html_raw(&page->html, open > 0 ? "</ol>" : "<p>");
	if (open == 0)
		node_say_words(page, "Nothing at the moment.");
	node_html_raw(&page->html, open > 0 ? "</section>\n" : "</p></section>\n");
}

void node_federation_write(struct node_page *page, const struct catalog_value *status,
			   const struct catalog_value *motions, const struct catalog_value *growth)
{
	struct room *room = calloc(1, sizeof *room);
	struct catalog_buffer title = {0};

	if (room == NULL || node_say_plain(page, "The federation", NULL, &title) != 0 ||
	    catalog_buffer_append(&title, "", 1) != 0) {
		page->html.failed = -ENOMEM;
		goto out;
	}
	node_page_begin(page, NODE_PAGE_OTHER, (const char *)title.bytes);
	node_trust_warn(page, status);
	node_html_raw(&page->html, "<p class=\"above\">");
	node_say_words(page, "The federation");
	node_html_raw(&page->html, "</p>\n<h1><bdi>");
	node_html_text(&page->html, catalog_charter_name(page->reader.charter));
	node_html_raw(&page->html, "</bdi></h1>\n<p class=\"lead\">");
	node_say_words(page, "Its members keep one catalogue together. Each signs what it lists, "
			     "none can change what "
			     "another lists, and every node holds all of it.");
	node_html_raw(&page->html, "</p>\n");
	node_front_figures(page, status);
	node_html_raw(&page->html, "<div class=\"pair\">\n");
	write_council(page);
	write_rules(page);
	write_motions(page, motions, room);
	node_growth_write(page, growth);
	node_html_raw(&page->html, "</div>\n");
	write_amendments(page, room);
	node_page_end(page);
out:
	catalog_buffer_close(&title);
	free(room);
}
