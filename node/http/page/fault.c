#include "node/http/page/fault.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/reply.h"
#include "node/http/request.h"

#define PART_BYTES 200 /* of an English sentence; a longer one is cut */

/* Copy what stands in text between before and the first of ends, or its end.  Returns whether there
 * is anything. */
static bool find_part(const char *text, const char *before, const char *ends,
		      char ret_part[PART_BYTES])
{
	const char *begin = strstr(text, before);

	ret_part[0] = '\0';
	if (begin == NULL)
		return false;
	begin += strlen(before);
	(void)snprintf(ret_part, PART_BYTES, "%.*s", (int)strcspn(begin, ends), begin);
	return ret_part[0] != '\0';
}

/* Explain an error in a parameter: "bbox: \"1\" is no box: ..., such as ...". */
static bool add_parameter(struct node_view *view, const char *detail)
{
	size_t len = strspn(detail, "abcdefghijklmnopqrstuvwxyz_");
	char value[PART_BYTES], example[PART_BYTES], most[PART_BYTES];

	if (len == 0 || len >= PART_BYTES || strncmp(detail + len, ": ", 2) != 0)
		return false;
	node_view_text_n(view, "parameter", detail, len);
	if (find_part(detail, "is a number from ", " ", value) &&
	    find_part(detail, " to ", " ", most)) {
		view = node_view_map(view, "bad_number");
		node_view_number(view, "least", strtoll(value, NULL, 10));
		node_view_number(view, "most", strtoll(most, NULL, 10));
		return true;
	}
	if (!find_part(detail + len, ": \"", "\"", value))
		return false;
	view = node_view_map(view, "bad_value");
	node_view_text(view, "value", value);
	if (find_part(detail, "such as ", "", example) ||
	    find_part(detail, "is none of ", "", example)) {
		if (strstr(example, " or ") != NULL)
			*strstr(example, " or ") = '\0'; /* one is enough */
		node_view_text(view, "example", example);
	}
	return true;
}

/* Explain that a member or a listing does not exist. */
static bool add_missing(struct node_view *view, const char *detail)
{
	char name[PART_BYTES];

	if (find_part(detail, "there is no member \"", "\"", name) ||
	    (strncmp(detail, "no member of ", 13) == 0 &&
	     find_part(detail, " is called \"", "\"", name))) {
		node_view_text(node_view_map(view, "no_member"), "name", name);
		return true;
	}
	/* What a newer fedcat has written is there, and only cannot be shown. */
	if (!find_part(detail, " lists nothing under the id \"", "\"", name) ||
	    strstr(detail, "\"; its entry ") != NULL)
		return false;
	view = node_view_map(view, "no_listing");
	node_view_text_n(view, "member", detail,
			 (size_t)(strstr(detail, " lists nothing") - detail));
	node_view_text(view, "name", name);
	return true;
}

/* Explain the API's English error in the reader's language.  Returns false for an error that
 * readers do not usually meet. */
static bool add_translated(struct node_view *view, const char *detail)
{
	if (strstr(detail, "percent-encoded") != NULL) {
		node_view_flag(view, "bad_address", true);
		return true;
	}
	return add_missing(view, detail) || add_parameter(view, detail);
}

static void add_detail(struct node_page *page, unsigned status, const char *detail)
{
	const char *command = strstr(detail, "; `fedcat "); /* for who sits at the node */
	struct node_view *view;

	/* In English a parameter is explained as the API does it, which says more. */
	if (page->words != &node_words_english ? add_translated(page->view, detail)
					       : add_missing(page->view, detail))
		return;
	view = node_view_map(page->view, "english");
	node_view_text_n(view, "detail", detail,
			 command != NULL ? (size_t)(command - detail) : strlen(detail));
	node_view_print(view, "status", "%u %s", status, node_http_reply_words(status));
}

void node_fault_write(struct node_page *page, unsigned status, const char *detail)
{
	const char *words = status == 404   ? NODE_WORDS("There is no such page")
			    : status == 414 ? NODE_WORDS("This question is too long")
			    : status == 503 ? NODE_WORDS("Not now: try again in a minute")
			    : status >= 500 ? NODE_WORDS("Something went wrong here")
					    : NODE_WORDS("This question cannot be answered");
	/* The heading says as much, in the reader's language. */
	bool is_said = page->reader.request == NULL &&
		       (page->words != &node_words_english
				? status == 404 || status == 414
				: strcmp(detail, NODE_HTTP_REQUEST_NO_PATH) == 0);

	if (!is_said)
		add_detail(page, status, detail);
	node_page_render(page, "error", node_words_text(page->words, words));
}
