#include "catalog/base/html_reference.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"

static const struct {
	const char *name;
	const char *text;
} references[] = {
	{"amp", "&"},    {"lt", "<"},     {"gt", ">"},     {"quot", "\""},  {"apos", "'"},
	{"nbsp", " "},   {"ndash", "–"},  {"mdash", "—"},  {"lsquo", "‘"},  {"rsquo", "’"},
	{"ldquo", "“"},  {"rdquo", "”"},  {"hellip", "…"}, {"bull", "•"},   {"middot", "·"},
	{"laquo", "«"},  {"raquo", "»"},  {"deg", "°"},    {"euro", "€"},   {"copy", "©"},
	{"reg", "®"},    {"trade", "™"},  {"aacute", "á"}, {"eacute", "é"}, {"iacute", "í"},
	{"oacute", "ó"}, {"uacute", "ú"}, {"ntilde", "ñ"}, {"Aacute", "Á"}, {"Eacute", "É"},
	{"Iacute", "Í"}, {"Oacute", "Ó"}, {"Uacute", "Ú"}, {"Ntilde", "Ñ"}, {"agrave", "à"},
	{"egrave", "è"}, {"ugrave", "ù"}, {"acirc", "â"},  {"ecirc", "ê"},  {"icirc", "î"},
	{"ocirc", "ô"},  {"ucirc", "û"},  {"ccedil", "ç"}, {"auml", "ä"},   {"ouml", "ö"},
	{"uuml", "ü"},   {"Auml", "Ä"},   {"Ouml", "Ö"},   {"Uuml", "Ü"},   {"szlig", "ß"},
	{"euml", "ë"},   {"iuml", "ï"},   {"sup2", "²"},   {"times", "×"},  {"micro", "µ"},
	{"ordm", "º"},   {"ordf", "ª"},   {"iquest", "¿"}, {"iexcl", "¡"},  {"sect", "§"},
	{"Agrave", "À"}, {"Acirc", "Â"},  {"Atilde", "Ã"}, {"Aring", "Å"},  {"AElig", "Æ"},
	{"Ccedil", "Ç"}, {"Egrave", "È"}, {"Ecirc", "Ê"},  {"Euml", "Ë"},   {"Igrave", "Ì"},
	{"Icirc", "Î"},  {"Iuml", "Ï"},   {"ETH", "Ð"},    {"Ograve", "Ò"}, {"Ocirc", "Ô"},
	{"Otilde", "Õ"}, {"Oslash", "Ø"}, {"Ugrave", "Ù"}, {"Ucirc", "Û"},  {"Yacute", "Ý"},
	{"THORN", "Þ"},  {"atilde", "ã"}, {"aring", "å"},  {"aelig", "æ"},  {"igrave", "ì"},
	{"eth", "ð"},    {"ograve", "ò"}, {"otilde", "õ"}, {"oslash", "ø"}, {"yacute", "ý"},
	{"thorn", "þ"},  {"yuml", "ÿ"},   {"OElig", "Œ"},  {"oelig", "œ"},  {"Scaron", "Š"},
	{"scaron", "š"}, {"Yuml", "Ÿ"},
};

const char *catalog_html_reference_control(uint32_t control)
{
	static const char *const characters[32] = {
		"€", "",  "‚", "ƒ", "„", "…", "†", "‡", "ˆ", "‰", "Š", "‹", "Œ", "", "Ž", "",
		"",  "‘", "’", "“", "”", "•", "–", "—", "˜", "™", "š", "›", "œ", "", "ž", "Ÿ",
	};

	assert(control >= 0x80 && control <= 0x9f);
	return characters[control - 0x80];
}

static size_t to_utf8(unsigned long c, char ret_bytes[4])
{
	if (c >= 0x80 && c <= 0x9f) {
		const char *text = catalog_html_reference_control((uint32_t)c);

		return (size_t)(stpcpy(ret_bytes, text) - ret_bytes); /* at most three bytes */
	}
	if (c < 0x20 || (c >= 0x7f && c < 0xa0) || c > 0x10ffff || (c >= 0xd800 && c < 0xe000))
		return 0;
	return catalog_utf8_write((uint32_t)c, ret_bytes);
}

size_t catalog_html_reference_read(const char *text, size_t len, char ret_bytes[4],
				   size_t *ret_count)
{
	const char *end = memchr(text, ';', len < 12 ? len : 12);
	char name[12];
	size_t n;

	if (end == NULL || end - text < 3)
		return 0;
	n = (size_t)(end - text) - 1;
	memcpy(name, text + 1, n);
	name[n] = '\0';
	if (name[0] == '#') {
		int is_hex = (name[1] | 0x20) == 'x';
		char *stop;
		unsigned long c = strtoul(name + 1 + is_hex, &stop, is_hex ? 16 : 10);

		if (*stop != '\0' || stop == name + 1 + is_hex)
			return 0;
		*ret_count = to_utf8(c == 0xa0 ? ' ' : c, ret_bytes);
		return n + 2;
	}
	for (size_t i = 0; i < sizeof references / sizeof *references; i++) {
		if (strcmp(name, references[i].name) != 0)
			continue;
		*ret_count = strlen(references[i].text);
		memcpy(ret_bytes, references[i].text, *ret_count);
		return n + 2;
	}
	return 0;
}
