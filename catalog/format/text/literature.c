#include "catalog/format/text/literature.h"

#include <ctype.h>
#include <string.h>

#include "catalog/base/among.h"

#define WORD_BYTES 40 /* of the longest, and more */

static const char works[] =
	" article journalarticle magazinearticle newspaperarticle journalcontribution book "
	"booksection bookchapter bookpart monograph thesis doctoralthesis masterthesis "
	"bachelorthesis dissertation conferencepaper conferenceproceeding conferenceitem "
	"conferenceobject conferencepaperinproceedings conferenceposter poster presentation "
	"preprint workingpaper technicalreport report review lecture manuscript patent text "
	"learningobject teachingresource software computerprogram journal datapaper peerreview "
	"conferenceproceedings outputmanagementplan computationalnotebook document ";

/* https://api.zotero.org/itemTypes, and what Figshare and Socrata have */
static const char others[] =
	" artwork audiorecording bill blogpost case dictionaryentry email encyclopediaarticle film "
	"forumpost hearing instantmessage interview letter note podcast radiobroadcast standard "
	"statute tvbroadcast videorecording webpage video image sound audio media chart story "
	"filter "
	"calendar ";

/* The letters of the last part of a type, in small. */
static void read_word(const char *type, char ret_word[WORD_BYTES])
{
	size_t len = 0;

	for (; *type != '\0' && len + 1 < WORD_BYTES; type++) {
		if (*type == '/' || *type == '#')
			len = 0;
		else if (isalpha((unsigned char)*type))
			ret_word[len++] = (char)tolower((unsigned char)*type);
		else if (strchr(" -_", *type) == NULL)
			ret_word[len++] = '?'; /* what has other signs is another word */
	}
	ret_word[*type == '\0' ? len : 0] = '\0';
}

bool catalog_reader_literature_is(const char *type)
{
	char word[WORD_BYTES];

	read_word(type, word);
	return word[0] != '\0' && catalog_among_words(word, works);
}

bool catalog_reader_literature_is_item(const char *type)
{
	char word[WORD_BYTES];

	read_word(type, word);
	return word[0] != '\0' &&
	       (catalog_among_words(word, works) || catalog_among_words(word, others));
}

bool catalog_reader_literature_describes(const struct catalog_value *types)
{
	bool is_list = catalog_value_type(types) == CATALOG_VALUE_LIST, is_one = false;

	for (size_t i = 0; i < (is_list ? catalog_value_count(types) : 1); i++) {
		const struct catalog_value *type =
			is_list ? catalog_value_at(types, i, NULL) : types;
		const char *text =
			catalog_value_text(catalog_value_get(type, "resourceTypeGeneral"));

		if (text == NULL)
			text = catalog_value_text(type);
		if (text != NULL && strcasestr(text, "dataset") != NULL)
			return false;
		is_one = is_one || (text != NULL && catalog_reader_literature_is(text));
	}
	return is_one;
}
