#include "tools/translate/response.h"

#include <errno.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "catalog/base/buffer.h"
#include "catalog/base/count.h"
#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "tools/translate/language.h"

#define GROWTH_MAX        10  /* a translation has at most this multiple of the original's bytes, */
#define GROWTH_SLACK      200 /* plus these */
#define SECRET_BYTES_MIN  8   /* shorter keys are placeholders, such as "none" */
#define ECHO_BYTES        30  /* a passage of this length is a quotation of the instruction, */
#define QUOTE_BYTES       16  /* and one of this length is a quotation of the text */
#define MESSAGE_BYTES_MAX 300
#define UNKNOWN_WORD      "⁇" /* as SentencePiece decodes it */

/* OpenAI's finish_reason, and those of Together, Text Generation Inference and Bedrock's gateway.
 */
static const char *const normal_ends[] = {"stop", "eos", "eos_token", "end_turn"};

/* The delimiters of reasoning, which some servers leave in the content. */
static const char *const reasoning[][2] = {
	{"<think>", "</think>"},     {"<thinking>", "</thinking>"},
	{"<thought>", "</thought>"}, {"<reasoning>", "</reasoning>"},
	{"[THINK]", "[/THINK]"},     {"<seed:think>", "</seed:think>"},
	{"◁think▷", "◁/think▷"},     {"<|channel|>analysis", "<|channel|>final<|message|>"},
};

/* The first match applies.  Services use status 400 for most refusals, so words are compared too.
 */
static const struct {
	int status; /* 0: any */
	int code;
	const char *words; /* in the error's message, code or type */
	const char *advice;
} refusals[] = {
	{403, -EBUSY, "limits violations", "it has banned this address; use a lower --rate later"},
	{0, -EPERM, "API key", "check the key in translator-key-file"},
	{401, -EPERM, "", "check the key in translator-key-file"},
	{402, -EPERM, "", "check the key in translator-key-file, and its credit"},
	{403, -EPERM, "", "check the key in translator-key-file"},
	{404, -EIO, "", "check its URL and the model name"},
	{405, -EIO, "", "check its URL and the model name"},
	{413, -EBADMSG, "", "the text exceeds its limit"},
	{429, -EBUSY, "", "try again later, or with a lower --rate"},
	{502, -EBUSY, "", "try again later, or with a lower --rate"},
	{503, -EBUSY, "", "try again later, or with a lower --rate"},
	{0, -EBADMSG, "exceeds text limit", "the text exceeds its limit"},
	{0, -EBADMSG, "context", "the text exceeds the model's context size"},
	{400, -EIO, "model_not_found", "check the model name"},
	{400, -EIO, "invalid model", "check the model name"},
	{400, -EIO, "not a valid model", "check the model name"},
	{400, -ENOTSUP, "is not supported", "it does not support this language pair"},
	{400, -ENOTSUP, "as a target language", "it does not support this language pair"},
};

/* Whether text has a passage of source, len bytes long, that is not also in except. */
static bool quotes(const char *text, const char *source, size_t len, const char *except)
{
	size_t text_len = strlen(text), source_len = strlen(source);

	for (size_t i = 0; len > 0 && i + len <= source_len; i++)
		if (memmem(text, text_len, source + i, len) != NULL &&
		    memmem(except, strlen(except), source + i, len) == NULL)
			return true;
	return false;
}

static int explain(const struct tools_translate_sent *sent, int status,
		   const struct catalog_value *json, struct node_error *error)
{
	const struct catalog_value *details = catalog_value_get(json, "error");
	const char *message = catalog_value_text(details), *advice = NULL;
	int r = -EBADMSG;

	if (details == NULL)
		details = json;
	if (message == NULL)
		message = catalog_value_get_text(details, "message");
	if (status < 400)
		return node_error_set(error, -EIO,
				      "the translator returned HTTP %d; check its URL, because "
				      "redirects are not followed",
				      status);
	for (size_t i = 0; advice == NULL && i < COUNT(refusals); i++) {
		const char *words = refusals[i].words;

		if ((refusals[i].status == 0 || refusals[i].status == status) &&
		    (refusals[i].code != -ENOTSUP || sent->instruction[0] == '\0') &&
		    (strcasestr(message, words) != NULL ||
		     strcasestr(catalog_value_get_text(details, "code"), words) != NULL ||
		     strcasestr(catalog_value_get_text(details, "type"), words) != NULL)) {
			r = refusals[i].code;
			advice = refusals[i].advice;
		}
	}
	/* Neither the key nor a text, which may be erased later, must reach a log. */
	if (message[0] == '\0' || r == -EPERM || strlen(message) > MESSAGE_BYTES_MAX ||
	    !catalog_utf8_is_text(message, strlen(message), false) ||
	    quotes(message, sent->key, MIN(strlen(sent->key), SECRET_BYTES_MIN), "") ||
	    quotes(message, sent->text, MIN(strlen(sent->text), QUOTE_BYTES), ""))
		return node_error_set(error, r, "the translator returned HTTP %d; %s", status,
				      advice != NULL ? advice : "see its log");
	return node_error_set(error, r, "the translator returned HTTP %d: \"%s\"%s%s", status,
			      message, advice != NULL ? "; " : "", advice != NULL ? advice : "");
}

/* Append a string without its carriage returns. */
static bool append(const struct catalog_value *value, struct catalog_buffer *text)
{
	const char *at = catalog_value_text(value);
	bool is_valid = at != NULL && strlen(at) == catalog_value_text_len(value);

	for (; is_valid && *at != '\0'; at++)
		is_valid = *at == '\r' || catalog_buffer_append(text, at, 1) == 0;
	return is_valid;
}

/* The content is a string, or a list of parts in which reasoning has a type of its own. */
static bool read_content(const struct catalog_value *content, struct catalog_buffer *text)
{
	bool is_list = catalog_value_type(content) == CATALOG_VALUE_LIST;
	bool is_valid = is_list || append(content, text);

	for (size_t i = 0; is_list && is_valid && i < catalog_value_count(content); i++) {
		const struct catalog_value *part = catalog_value_at(content, i, NULL);
		const char *type = catalog_value_get_text(part, "type");

		if (strcmp(type, "thinking") != 0 && strcmp(type, "reasoning") != 0)
			is_valid = strcmp(type, "text") == 0 &&
				   append(catalog_value_get(part, "text"), text);
	}
	return is_valid && catalog_buffer_append(text, "", 1) == 0;
}

static size_t count_of(const char *text, const char *part)
{
	size_t count = 0;

	for (; (text = strcasestr(text, part)) != NULL; text++)
		count++;
	return count;
}

/* Skip a leading block of reasoning.  Its opening delimiter may be part of the chat template. */
static char *skip_reasoning(char *text, const char *original)
{
	for (size_t i = 0; i < COUNT(reasoning); i++) {
		const char *begin = strcasestr(text, reasoning[i][0]);
		char *end = strcasestr(text, reasoning[i][1]);

		if (end != NULL && (begin == NULL || begin == text) &&
		    count_of(original, reasoning[i][1]) == 0)
			return catalog_trim(end + strlen(reasoning[i][1]), " \t\n");
	}
	return text;
}

/* Returns the problem, or NULL. */
static const char *check_text(const struct tools_translate_sent *sent, const char *text)
{
	if (strlen(text) > GROWTH_MAX * strlen(sent->text) + GROWTH_SLACK)
		return "the translation is much longer than the original";
	if (strlen(sent->key) >= SECRET_BYTES_MIN && strstr(text, sent->key) != NULL)
		return "the translation contains the key";
	for (size_t i = 0; i < COUNT(reasoning); i++)
		for (size_t k = 0; k < COUNT(reasoning[i]); k++)
			if (count_of(text, reasoning[i][k]) > count_of(sent->text, reasoning[i][k]))
				return "the response contains the model's reasoning";
	if (sent->instruction[0] == '\0')
		return NULL;
	/* The name of the standard also survives a translation of the instruction. */
	if (quotes(text, sent->instruction, ECHO_BYTES, sent->text) ||
	    (count_of(text, "BCP 47") > 0 && count_of(sent->text, "BCP") == 0))
		return "the response repeats the instruction";
	if (count_of(text, "<|") > count_of(sent->text, "<|"))
		return "the response contains the model's control tokens";
	if (strchr(text, '\n') != NULL && strpbrk(sent->text, "\r\n") == NULL)
		return "the response has several lines, but the original has one";
	return NULL;
}

/* Whether the response only repeats a text that readers of the target language can spell.  Names in
 * Latin letters are usual in every language. */
static bool is_unchanged_name(const struct tools_translate_sent *sent, const char *text)
{
	const char *original = sent->text + strspn(sent->text, " \t\r\n");
	size_t len = strlen(text);

	return strncasecmp(original, text, len) == 0 &&
	       original[len + strspn(original + len, " \t\r\n")] == '\0' &&
	       (tools_translate_language_letters(text, sent->from, sent->to) == 0 ||
		tools_translate_language_letters(text, sent->from, "en") == 0);
}

/* Letters that the original has too, as in "PM2.5 ⁇", are no sign of a translation. */
static bool is_in_target_script(const struct tools_translate_sent *sent, const char *text)
{
	size_t count = tools_translate_language_letters(text, sent->to, NULL);

	return count > tools_translate_language_letters(sent->text, sent->to, NULL) ||
	       (count > 0 && count_of(text, UNKNOWN_WORD) <= count_of(sent->text, UNKNOWN_WORD) &&
		tools_translate_language_letters(text, sent->from, sent->to) == 0);
}

static bool is_finished(const struct catalog_value *choice)
{
	for (size_t i = 0; i < COUNT(normal_ends); i++)
		if (strcasecmp(catalog_value_get_text(choice, "finish_reason"), normal_ends[i]) ==
		    0)
			return true;
	return false;
}

int tools_translate_response_read(const struct tools_translate_sent *sent, int status,
				  const struct catalog_value *json, struct catalog_value **ret_text,
				  struct node_error *ret_error)
{
	const struct catalog_value *choice =
		catalog_value_first(catalog_value_get(json, "choices"));
	const struct catalog_value *content =
		sent->instruction[0] != '\0'
			? catalog_value_get(catalog_value_get(choice, "message"), "content")
			: catalog_value_get(json, "translatedText");
	struct catalog_buffer buffer = {0};
	const char *problem, *text;
	int r = -EBADMSG;

	if (status != 200)
		return explain(sent, status, json, ret_error);
	if (choice != NULL && !is_finished(choice)) {
		problem = "the model did not complete the translation";
	} else if (!read_content(content, &buffer)) {
		problem = "the response contains no translation";
	} else {
		text = skip_reasoning(catalog_trim((char *)buffer.bytes, " \t\n"), sent->text);
		problem = check_text(sent, text);
		if (problem == NULL && is_unchanged_name(sent, text)) {
			problem = "the translation equals the original";
			r = -EALREADY;
		} else if (problem == NULL && !is_in_target_script(sent, text)) {
			problem = "the response is not in the script of the target language";
		}
		if (problem == NULL && (*ret_text = catalog_value_new_string(text)) == NULL)
			problem = "out of memory";
	}
	catalog_buffer_close(&buffer);
	return problem != NULL ? node_error_set(ret_error, r, "%s", problem) : 0;
}
