#include "catalog/reader/core/preamble.h"

#include <string.h>

#define SENTENCE_BYTES_MAX 400

/* Blank encoding="..." in the declaration with which a block begins: the text is UTF-8 now. */
static void blank_declaration(char *block, size_t len)
{
	char *end = len > 5 && memcmp(block, "<?xml", 5) == 0 ? memchr(block, '>', len) : NULL;
	char *at = end == NULL ? NULL : memmem(block, (size_t)(end - block), "encoding", 8);
	char *quote = at, *close;

	while (quote != NULL && quote < end && *quote != '"' && *quote != '\'')
		quote++;
	if (quote == NULL || quote == end)
		return;
	close = memchr(quote + 1, *quote, (size_t)(end - quote - 1));
	if (close != NULL)
		memset(at, ' ', (size_t)(close - at) + 1);
}

/* Blank text, but for its line ends. */
static void blank(char *text, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if (text[i] != '\n')
			text[i] = ' ';
}

/* Blank what programs and people put before XML, where none may stand: the sentence with which
 * browsers show it ("This XML file does not appear to have any style information ..."), and space,
 * with the declaration behind it, which the text needs no longer. */
static void blank_front(char *block, size_t len)
{
	size_t start = 0, end = 0;
	const char *close;

	while (start < len && strchr(" \t\r\n", block[start]) != NULL && block[start] != '\0')
		start++;
	while (start + end < len && end < SENTENCE_BYTES_MAX &&
	       strchr("\n<,;|\t", block[start + end]) == NULL)
		end++;
	if (end > 0 && start + end + 1 < len && block[start + end] == '\n' &&
	    block[start + end + 1] == '<' && memmem(block + start, end, "XML", 3) != NULL) {
		blank(block + start, end);
		start += end + 1;
	}
	close = start > 0 && len - start > 5 && memcmp(block + start, "<?xml", 5) == 0
			? memchr(block + start, '>', len - start)
			: NULL;
	if (close != NULL)
		blank(block + start, (size_t)(close - block) - start + 1);
}

void catalog_reader_preamble_blank(char *block, size_t len)
{
	blank_declaration(block, len);
	blank_front(block, len);
}
