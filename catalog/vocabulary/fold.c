#include "catalog/vocabulary/fold.h"

static char lower_ascii(char c)
{
	return (char)(c >= 'A' && c <= 'Z' ? c | 0x20 : c);
}

void catalog_fold_ascii(const char *text, size_t len, char *ret_word)
{
	for (size_t i = 0; i < len; i++)
		ret_word[i] = lower_ascii(text[i]);
	ret_word[len] = '\0';
}

const char *catalog_fold_concept(const struct catalog_wordlist *list, const char *text, size_t len)
{
	const struct catalog_wordlist_entry *entry = catalog_wordlist_find_ascii(list, text, len);

	return entry != NULL ? entry->concept : NULL;
}

bool catalog_fold_compact(const char *text, size_t len, char *ret_word, size_t room)
{
	size_t used = 0;

	for (size_t i = 0; i < len; i++) {
		char c = lower_ascii(text[i]);

		if ((c & 0x80) == 0 && (c < 'a' || c > 'z') && (c < '0' || c > '9'))
			continue;
		if (used + 1 == room)
			return false;
		ret_word[used++] = c;
	}
	ret_word[used] = '\0';
	return true;
}

/* The base letters of U+00C0..U+00FF; 0 leaves the character unchanged. */
static const char plain[65] =
	"aaaaaaaceeeeiiiidnooooo\0ouuuuy\0saaaaaaaceeeeiiiidnooooo\0ouuuuy\0y";

/* The base letters of U+0100..U+017F. */
static const char extended[129] = "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkk"
				  "llllllllllnnnnnnnnnoooooooorrrrrrssssssssttttttuuuuuuuuuuuu"
				  "wwyyyzzzzzzs";

/* A Greek or Cyrillic letter in lower case; Greek loses its accent. */
static unsigned lower_letter(unsigned letter)
{
	static const unsigned short greek[][2] = {
		{0x386, 0x3b1}, {0x388, 0x3b5}, {0x389, 0x3b7}, {0x38a, 0x3b9}, {0x38c, 0x3bf},
		{0x38e, 0x3c5}, {0x38f, 0x3c9}, {0x3ac, 0x3b1}, {0x3ad, 0x3b5}, {0x3ae, 0x3b7},
		{0x3af, 0x3b9}, {0x3cc, 0x3bf}, {0x3cd, 0x3c5}, {0x3ce, 0x3c9}, {0x3c2, 0x3c3}};

	for (size_t i = 0; i < sizeof greek / sizeof *greek; i++)
		if (greek[i][0] == letter)
			return greek[i][1];
	if ((letter >= 0x391 && letter <= 0x3a9) || (letter >= 0x410 && letter <= 0x42f))
		return letter + 0x20;
	return letter >= 0x400 && letter < 0x410 ? letter + 0x50 : letter;
}

/* Write the folded form of a two-byte character and return its length. */
static size_t fold_letter(unsigned letter, char ret_bytes[2])
{
	if (letter >= 0x100 && letter < 0x180) {
		ret_bytes[0] = extended[letter - 0x100];
		return 1;
	}
	if (letter >= 0x218 && letter < 0x21c) {
		ret_bytes[0] = "sstt"[letter - 0x218];
		return 1;
	}
	letter = lower_letter(letter);
	ret_bytes[0] = (char)(0xc0 | letter >> 6);
	ret_bytes[1] = (char)(0x80 | (letter & 63));
	return 2;
}

/* The length of a label without a count such as "(12)" and spaces at its end. */
static size_t trim_label(const char *label, size_t len)
{
	if (len > 2 && label[len - 1] == ')') {
		size_t at = len - 1;

		while (at > 0 && label[at - 1] >= '0' && label[at - 1] <= '9')
			at--;
		if (at > 1 && label[at - 1] == '(')
			len = at - 1;
	}
	while (len > 0 && label[len - 1] == ' ')
		len--;
	return len;
}

bool catalog_fold_label(const char *text, size_t len,
			char ret_label[CATALOG_FOLD_LABEL_BYTES_MAX + 1])
{
	size_t used = 0;

	for (size_t i = 0; i < len; i++) {
		unsigned char c = (unsigned char)text[i];

		if (used + 2 > CATALOG_FOLD_LABEL_BYTES_MAX)
			return false;
		if (c == 0xc3 && i + 1 < len && plain[text[i + 1] & 63] != '\0') {
			ret_label[used++] = plain[text[++i] & 63];
			if ((unsigned char)text[i] == 0x9f) /* sharp s */
				ret_label[used++] = 's';
		} else if (c >= 0xc4 && c <= 0xdf && i + 1 < len) {
			used += fold_letter((c & 31u) << 6 | ((unsigned char)text[++i] & 63u),
					    ret_label + used);
		} else if (c != ' ' && c != '\t' && c != '\n' && c != '_') {
			ret_label[used++] = lower_ascii(text[i]);
		} else if (used > 0 && ret_label[used - 1] != ' ') {
			ret_label[used++] = ' ';
		}
	}
	used = trim_label(ret_label, used);
	ret_label[used] = '\0';
	return used > 0;
}
