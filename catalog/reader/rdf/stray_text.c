/* An RDF/XML element holds either text or elements, unless its rdf:parseType is "Literal".  Text
 * between an end tag and the next tag therefore has no meaning. */
#include "catalog/reader/rdf/stray_text.h"

#include <string.h>

#include "catalog/base/text.h"
#include "catalog/reader/core/format.h"

#define LITERAL "Literal"

/* Handle the end of a tag. */
static void end_tag(struct catalog_reader_stray_text *loose)
{
	bool is_end = loose->tag[0] == '/', is_empty = loose->last[1] == '/' && !is_end;

	loose->state = CATALOG_READER_STRAY_TEXT_TEXT;
	if (loose->tag[0] == '!' || loose->tag[0] == '?')
		return;
	loose->is_behind_end = is_end || is_empty;
	if (is_end && loose->literals > 0)
		loose->literals--;
	else if (!is_end && !is_empty && (loose->literals > 0 || loose->is_literal))
		loose->literals++;
}

static void take_quoted(struct catalog_reader_stray_text *loose, char c)
{
	if (c != loose->quote) {
		bool goes_on = loose->same < strlen(LITERAL) && c == LITERAL[loose->same];

		loose->same = goes_on ? loose->same + 1 : sizeof LITERAL;
		return;
	}
	loose->is_literal = loose->is_literal || loose->same == strlen(LITERAL);
	loose->quote = '\0';
}

static void take_tag(struct catalog_reader_stray_text *loose, char c)
{
	if (loose->tag_len < sizeof loose->tag - 1) {
		loose->tag[loose->tag_len++] = c;
		loose->tag[loose->tag_len] = '\0';
		if (strcmp(loose->tag, "!--") == 0 || strcmp(loose->tag, "![CDATA[") == 0) {
			loose->state = loose->tag[1] == '-' ? CATALOG_READER_STRAY_TEXT_COMMENT
							    : CATALOG_READER_STRAY_TEXT_CDATA;
			loose->last[0] = loose->last[1] = '\0';
			return;
		}
	}
	if (loose->quote != '\0') {
		take_quoted(loose, c);
	} else if ((c == '"' || c == '\'') && loose->tag[0] != '?') {
		loose->quote = c;
		loose->same = 0;
	} else if (c == '>' || (c == '[' && loose->tag[0] == '!' && loose->tag[1] != '[')) {
		end_tag(loose); /* declarations in a DOCTYPE count as separate tags */
	}
}

/* Whether the next byte is in the truncated part of a text.  Newlines are kept for the line numbers
 * in messages, and so is the end of a CDATA section. */
static bool is_cut_off(struct catalog_reader_stray_text *loose, char c)
{
	bool is_cdata = loose->state == CATALOG_READER_STRAY_TEXT_CDATA;

	if (!is_cdata && (loose->state != CATALOG_READER_STRAY_TEXT_TEXT || c == '<')) {
		loose->text_bytes = 0;
		loose->is_in_entity = loose->is_cut = false;
		return false;
	}
	if (loose->text_bytes > CATALOG_READER_RECORD_BYTES_MAX && !loose->is_in_entity &&
	    (c & 0xc0) != 0x80)
		loose->is_cut = true;
	loose->text_bytes += !loose->is_in_entity && c != '\r';
	loose->is_in_entity = !is_cdata && (c == '&' || (loose->is_in_entity && c != ';'));
	if (is_cdata && (c == ']' || (c == '>' && loose->last[0] == ']' && loose->last[1] == ']')))
		return false;
	return loose->is_cut && c != '\n';
}

size_t catalog_reader_stray_text_blank(struct catalog_reader_stray_text *loose, char *text,
				       size_t len)
{
	size_t kept = 0;

	for (size_t i = 0; i < len; i++) {
		const char c = text[i];
		bool is_kept = !is_cut_off(loose, c);

		if ((unsigned char)c < ' ' && !catalog_text_is_space(c))
			text[i] = ' '; /* not allowed in XML */
		switch (loose->state) {
		case CATALOG_READER_STRAY_TEXT_TEXT:
			if (c == '<') {
				loose->state = CATALOG_READER_STRAY_TEXT_TAG;
				loose->tag_len = 0;
				loose->is_literal = false;
				loose->quote = loose->tag[0] = '\0';
			} else if (loose->is_behind_end && loose->literals == 0 &&
				   !catalog_text_is_space(c)) {
				text[i] = ' ';
			}
			break;
		case CATALOG_READER_STRAY_TEXT_TAG: take_tag(loose, c); break;
		case CATALOG_READER_STRAY_TEXT_COMMENT:
		case CATALOG_READER_STRAY_TEXT_CDATA: {
			char sign = loose->state == CATALOG_READER_STRAY_TEXT_CDATA ? ']' : '-';

			if (c == '>' && loose->last[0] == sign && loose->last[1] == sign)
				loose->state = CATALOG_READER_STRAY_TEXT_TEXT;
			break;
		}
		}
		loose->last[0] = loose->last[1];
		loose->last[1] = c;
		if (is_kept)
			text[kept++] = text[i];
	}
	return kept;
}
