#include "tools/command/output.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/answer/verify.h"
#include "node/size.h"

/* Whether a character is written as an escape: DEL, C1 controls, line separators, direction. */
static int is_escaped(uint32_t c)
{
	return (c >= 0x7f && c <= 0x9f) || (c >= 0x2028 && c <= 0x202e) ||
	       (c >= 0x2066 && c <= 0x2069) || c == 0xfeff;
}

int tools_output_escaped(FILE *file, struct catalog_span text)
{
	const char *at = (const char *)text.bytes;
	size_t left = text.len, plain = 0;

	while (plain < left) {
		uint32_t c = (uint8_t)at[plain];
		int taken = 1;

		if (c >= 0x7f)
			taken = catalog_utf8_next(at + plain, left - plain, &c);
		if (taken > 0 && !is_escaped(c)) {
			plain += (size_t)taken;
			continue;
		}
		if (fwrite(at, 1, plain, file) != plain ||
		    fprintf(file, "\\u%04" PRIx32, taken > 0 ? c : 0xfffd) < 0)
			return -EIO;
		at += plain + (size_t)(taken > 0 ? taken : 1);
		left -= plain + (size_t)(taken > 0 ? taken : 1);
		plain = 0;
	}
	return fwrite(at, 1, left, file) == left ? 0 : -EIO;
}

int tools_output_json(FILE *file, const struct catalog_value *value)
{
	struct catalog_buffer text = {0};
	int r;

	r = catalog_json_write(value, CATALOG_JSON_COMPACT, &text);
	if (r == 0)
		r = tools_output_escaped(file, catalog_buffer_span(&text));
	if (r == 0 && fputc('\n', file) == EOF)
		r = -EIO;
	catalog_buffer_close(&text);
	return r;
}

void tools_output_count(uint64_t count, char ret_text[TOOLS_OUTPUT_TEXT_BYTES])
{
	node_verify_number(count, ret_text);
}

void tools_output_bytes(uint64_t bytes, char ret_text[TOOLS_OUTPUT_TEXT_BYTES])
{
	node_size_text(bytes, ret_text);
}

void tools_output_duration(uint64_t seconds, char ret_text[TOOLS_OUTPUT_TEXT_BYTES])
{
	static const struct {
		uint64_t seconds;
		const char *name;
	} units[] = {{24 * 60 * 60, "d"}, {60 * 60, "h"}, {60, "min"}, {1, "s"}};
	size_t i = 0, last = sizeof units / sizeof *units - 1;
	uint64_t rest;

	while (i < last && seconds < units[i].seconds)
		i++;
	rest = i < last ? seconds % units[i].seconds / units[i + 1].seconds : 0;
	if (rest > 0)
		(void)snprintf(ret_text, TOOLS_OUTPUT_TEXT_BYTES, "%" PRIu64 " %s %" PRIu64 " %s",
			       seconds / units[i].seconds, units[i].name, rest,
			       units[i + 1].name); /* it fits, but for ages */
	else
		(void)snprintf(ret_text, TOOLS_OUTPUT_TEXT_BYTES, "%" PRIu64 " %s",
			       seconds / units[i].seconds, units[i].name); /* it fits */
}

void tools_output_time(const char *time, char ret_text[TOOLS_OUTPUT_TEXT_BYTES])
{
	size_t len = strlen(time);

	if (len == 20 && time[10] == 'T' && time[19] == 'Z')
		(void)snprintf(ret_text, TOOLS_OUTPUT_TEXT_BYTES, "%.10s %.5s UTC", time,
			       time + 11);
	else
		(void)snprintf(ret_text, TOOLS_OUTPUT_TEXT_BYTES, "%.31s", time);
}

void tools_output_day(const char *time, char ret_text[TOOLS_OUTPUT_TEXT_BYTES])
{
	tools_output_time(time, ret_text);
	if (strlen(ret_text) > 10 && ret_text[10] == ' ')
		ret_text[10] = '\0';
}

void tools_output_version(const struct catalog_value *status,
			  char ret_text[TOOLS_OUTPUT_TEXT_BYTES])
{
	const char *commit = catalog_value_get_text(status, "build"); /* "" outside a git clone */

	(void)snprintf(ret_text, TOOLS_OUTPUT_TEXT_BYTES, "%.11s%s%.12s%s",
		       catalog_value_get_text(status, "version"), commit[0] != '\0' ? " (" : "",
		       commit, commit[0] != '\0' ? ")" : ""); /* it fits */
}

void tools_output_edition(const struct catalog_value *member,
			  char ret_text[TOOLS_OUTPUT_TEXT_BYTES])
{
	const char *version = catalog_value_get_text(member, "version");
	uint64_t edition = catalog_value_get_count(member, "edition");

	if (version[0] == '\0')
		(void)snprintf(ret_text, TOOLS_OUTPUT_TEXT_BYTES, "unknown"); /* it fits */
	else
		(void)snprintf(ret_text, TOOLS_OUTPUT_TEXT_BYTES, "%.11s, edition %u", version,
			       (unsigned)edition);
}
