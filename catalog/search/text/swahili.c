#include "catalog/search/text/swahili.h"

#include <string.h>

#define ROOT_LEAST 3 /* letters: shorter ones are of too many words */

/* Those whose root is shorter, or another: many, and one. */
static const char *const others[][2] = {
	{"macho", "jicho"}, {"majiji", "jiji"},      {"meno", "jino"},         {"miaka", "mwaka"},
	{"miji", "mji"},    {"miti", "mti"},         {"mito", "mto"},          {"vifo", "kifo"},
	{"viti", "kiti"},   {"wanaume", "mwanaume"}, {"wanawake", "mwanamke"}, {"watu", "mtu"},
};

static bool begins(struct catalog_span word, const char *with)
{
	size_t len = strlen(with);

	return word.len >= len + ROOT_LEAST && memcmp(word.bytes, with, len) == 0;
}

static struct catalog_span without_beginning(struct catalog_span word)
{
	/* The longest first: "walimu" are of "mwalimu". */
	static const char *const beginnings[] = {"mwa", "mw", "wa", "mi", "ki", "vi",
						 "vy",  "ch", "ma", "m",  "u"};

	for (size_t i = 0; i < sizeof beginnings / sizeof *beginnings; i++)
		if (begins(word, beginnings[i]))
			return (struct catalog_span){word.bytes + strlen(beginnings[i]),
						     word.len - strlen(beginnings[i])};
	return word;
}

struct catalog_span catalog_index_swahili_stem(struct catalog_span word)
{
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if (word.len == strlen(others[i][0]) &&
		    memcmp(word.bytes, others[i][0], word.len) == 0)
			return (struct catalog_span){(const uint8_t *)others[i][1],
						     strlen(others[i][1])};
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if (word.len == strlen(others[i][1]) &&
		    memcmp(word.bytes, others[i][1], word.len) == 0)
			return word;
	word = without_beginning(word);
	if (word.len > ROOT_LEAST + 2 && memcmp(word.bytes + word.len - 2, "ni", 2) == 0)
		word.len -= 2;
	return word;
}
