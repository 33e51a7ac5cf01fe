#include "node/http/page/terms.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/say.h"

static const struct {
	const char *value, *class, *english;
} terms[] = {
	{"free", "good", NODE_WORDS("free to use")},
	{"source", "good", NODE_WORDS("free to use, name the source")},
	{"alike", "good", NODE_WORDS("free to use, name the source and share alike")},
	{"unchanged", "warn", NODE_WORDS("only as it is")},
	{"noncommercial", "warn", NODE_WORDS("not for commercial use")},
	{"no", "bad", NODE_WORDS("only with permission")},
	{"ask", "warn", NODE_WORDS("ask the publisher")},
	{"unsaid", "warn", NODE_WORDS("terms of use not stated")},
};

const char *node_terms_english(const char *value)
{
	for (size_t i = 0; i < sizeof terms / sizeof terms[0]; i++)
		if (strcmp(terms[i].value, value) == 0)
			return terms[i].english;
	return NULL;
}

void node_terms_write(struct node_page *page, const struct catalog_value *use)
{
	const char *value = catalog_value_get_text(use, "value");

	for (size_t i = 0; i < sizeof terms / sizeof terms[0]; i++) {
		if (strcmp(terms[i].value, value) != 0)
			continue;
		node_html_raw(&page->html, "<span class=\"may ");
		node_html_raw(&page->html, terms[i].class);
		node_html_raw(&page->html, "\">");
		node_say_words(page, terms[i].english);
		node_html_raw(&page->html, "</span>");
	}
}

/* --- why ---------------------------------------------------------------------------------- */

static const struct {
	const char *why, *english;
} reasons[] = {
	{"licence-permits", NODE_WORDS("{by} permits it.")},
	{"licence-prohibits", NODE_WORDS("{by} does not permit it.")},
	{"licence-unclear", NODE_WORDS("{by} does not say what is permitted.")},
	{"licences-several", NODE_WORDS("It has several licences: {by}.")},
	{"licences-differ", NODE_WORDS("Its files have different licences: {by}.")},
	{"licences-missing", NODE_WORDS("Some of its files name no licence, others have {by}.")},
	{"own-terms", NODE_WORDS("It has terms of its own: {by}")},
	{"not-public", NODE_WORDS("It is not public.")},
	{"restricted", NODE_WORDS("Access to it is restricted.")},
	{"embargo", NODE_WORDS("It is under an embargo.")},
	{"policy-permits", NODE_WORDS("Its policy permits this: {by}")},
	{"policy-permits-if", NODE_WORDS("Its policy permits this under a condition: {by}")},
	{"policy-permits-only", NODE_WORDS("Its policy permits only this: {by}")},
	{"policy-permits-but-not", NODE_WORDS("Its policy permits it, but not this: {by}")},
	{"policy-prohibits", NODE_WORDS("Its policy prohibits this: {by}")},
	{"policy-prohibits-if", NODE_WORDS("Its policy prohibits this under a condition: {by}")},
	{"policy-silent", NODE_WORDS("Its policy says nothing about this.")},
	{"policy-void", NODE_WORDS("The rules of its policy contradict each other: {by}")},
	{"policy-unclear", NODE_WORDS("Its policy has rules that cannot be judged here.")},
	{"policy-inherits", NODE_WORDS("Its policy depends on another that is not here.")},
	{"unsaid", NODE_WORDS("It names no licence and no terms.")},
};

void node_terms_reason(struct node_page *page, const struct catalog_value *because)
{
	const char *why = catalog_value_get_text(because, "why");
	const struct node_say_place by[] = {
		NODE_SAY_TEXT("by", catalog_value_get_text(because, "by")), {0}};

	for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++)
		if (strcmp(reasons[i].why, why) == 0)
			node_say_with(page, reasons[i].english, by);
}

void node_terms_asked(struct node_page *page, const struct catalog_value *because)
{
	static const struct {
		const char *term, *english;
	} asked[] = {
		{"source", NODE_WORDS("Name the source.")},
		{"changes", NODE_WORDS("Say what you changed.")},
		{"alike", NODE_WORDS("Share what you make of it under the same licence.")},
		{"no-commerce", NODE_WORDS("Do not use it commercially.")},
		{"ask-commerce", NODE_WORDS("Ask before you use it commercially.")},
		{"no-changes", NODE_WORDS("Leave it as it is.")},
		{"no-sharing", NODE_WORDS("Do not pass it on.")},
	};
	const struct catalog_value *list = catalog_value_get(because, "terms");

	if (catalog_value_count(list) == 0)
		return;
	node_html_raw(&page->html, "<ul class=\"asked\">");
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const char *term = catalog_value_text(catalog_value_at(list, i, NULL));

		for (size_t k = 0; k < sizeof asked / sizeof asked[0]; k++) {
			if (strcmp(asked[k].term, term) != 0)
				continue;
			node_html_raw(&page->html, "<li>");
			node_say_words(page, asked[k].english);
			node_html_raw(&page->html, "</li>");
		}
	}
	node_html_raw(&page->html, "</ul>");
}
