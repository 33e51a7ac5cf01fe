#include "tools/harvest/plan.h"

#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/buffer.h"
#include "node/home/config.h"
#include "node/home/datadir.h"

#define SECTION   "harvest"
#define EVERY_DAY 86400

struct reading {
	struct tools_plan *plan;
	struct tools_plan_source *source; /* of the section at hand; NULL: none yet */
	unsigned line;
	struct node_error *error;
};

int tools_plan_every(const char *text, uint64_t *ret_s)
{
	static const struct {
		char unit;
		uint64_t seconds;
	} units[] = {{'\0', 1}, {'s', 1}, {'m', 60}, {'h', 3600}, {'d', 86400}, {'w', 604800}};
	char *end;
	unsigned long long number;

	if (text[0] < '0' || text[0] > '9' || strlen(text) > 10)
		return -EINVAL;
	number = strtoull(text, &end, 10);
	while (*end == ' ')
		end++;
	for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
		uint64_t seconds = number * units[i].seconds;

		if (*end != units[i].unit || (*end != '\0' && end[1] != '\0'))
			continue;
		if (seconds < TOOLS_PLAN_EVERY_LEAST || seconds > TOOLS_PLAN_EVERY_MOST)
			return -EINVAL;
		*ret_s = seconds;
		return 0;
	}
	return -EINVAL;
}

static char *trim(char *text)
{
	size_t len;

	while (isspace((unsigned char)*text))
		text++;
	len = strlen(text);
	while (len > 0 && isspace((unsigned char)text[len - 1]))
		text[--len] = '\0';
	return text;
}

static int fail(const struct reading *reading, const char *what)
{
	return node_error_set(reading->error, -EINVAL, "config line %u: %s", reading->line, what);
}

/* What a section lacks shows when it ends. */
static int end_section(const struct reading *reading)
{
	return reading->source != NULL && reading->source->url == NULL
		       ? node_error_set(reading->error, -EINVAL,
					"config: [harvest %s] has no url setting",
					reading->source->name)
		       : 0;
}

/* "[harvest NAME]", without its brackets. */
static int begin_section(struct reading *reading, char *title)
{
	static const char letters[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
	struct tools_plan *plan = reading->plan;
	char *name;
	int r = end_section(reading);

	if (r != 0)
		return r;
	if (strncmp(title, SECTION, strlen(SECTION)) != 0 ||
	    !isspace((unsigned char)title[strlen(SECTION)]))
		return fail(reading, "unknown section; expected [harvest NAME]");
	name = trim(title + strlen(SECTION));
	if (name[0] == '\0' || strlen(name) >= TOOLS_PLAN_NAME_BYTES ||
	    strspn(name, letters) != strlen(name))
		return fail(reading, "invalid harvest name; use 1 to 40 letters, digits, hyphens "
				     "or underscores");
	for (size_t i = 0; i < plan->count; i++)
		if (strcmp(plan->sources[i].name, name) == 0)
			return fail(reading, "duplicate harvest name");
	if (plan->count == TOOLS_PLAN_SOURCES_MAX)
		return fail(reading, "too many harvests (limit 64)");
	reading->source = &plan->sources[plan->count++];
	(void)snprintf(reading->source->name, sizeof reading->source->name, "%s",
		       name); /* it fits */
	reading->source->every_s = EVERY_DAY;
	return 0;
}

static int take_setting(struct reading *reading, const char *name, const char *value)
{
	struct tools_plan_source *source = reading->source;

	if (strcmp(name, "url") == 0) {
		source->url = value;
	} else if (strcmp(name, "trouble") == 0) {
		source->trouble = value;
	} else if (strcmp(name, "every") == 0) {
		if (tools_plan_every(value, &source->every_s) != 0)
			return fail(reading, "invalid value for \"every\"; expected an interval "
					     "from 5s to 52w, such as 15m, 6h or 1d");
	} else {
		if (source->option_count == TOOLS_PLAN_OPTIONS_MAX)
			return fail(reading, "too many options in one harvest (limit 24)");
		source->options[source->option_count++] = (struct tools_plan_option){name, value};
	}
	return 0;
}

static int read_line(struct reading *reading, char *line)
{
	char *comment = line, *equals, *end;

	/* A URL may have a fragment: a comment begins a line, or follows a blank. */
	while ((comment = strchr(comment, '#')) != NULL && comment > line &&
	       !isspace((unsigned char)comment[-1]))
		comment++;
	if (comment != NULL)
		*comment = '\0';
	line = trim(line);
	if (*line == '[') {
		end = strchr(line, ']');
		if (end == NULL || end[1] != '\0')
			return fail(reading, "a section header must end with ]");
		*end = '\0';
		return begin_section(reading, trim(line + 1));
	}
	if (*line == '\0' || reading->source == NULL)
		return 0; /* fedcatd's own settings come before */
	equals = strchr(line, '=');
	if (equals == NULL)
		return fail(reading, "expected \"key = value\"");
	*equals = '\0';
	return take_setting(reading, trim(line), trim(equals + 1));
}

/* What an option of the section says; otherwise if it is not there. */
static const char *option_of(const struct tools_plan_source *source, const char *name,
			     const char *otherwise)
{
	for (size_t i = 0; i < source->option_count; i++)
		if (strcmp(source->options[i].name, name) == 0)
			return source->options[i].value;
	return otherwise;
}

/* A source that mirrors takes what another publishes under its prefix for what it has no more. */
static int check_prefixes(const struct reading *reading)
{
	const struct tools_plan *plan = reading->plan;

	for (size_t i = 0; i < plan->count; i++) {
		const struct tools_plan_source *one = &plan->sources[i];

		if (strcmp(option_of(one, "withdraw-missing", "yes"), "no") == 0)
			continue;
		for (size_t k = 0; k < plan->count; k++)
			if (k != i && strcmp(option_of(one, "prefix", ""),
					     option_of(&plan->sources[k], "prefix", "")) == 0)
				return node_error_set(reading->error, -EINVAL,
						      "config: [harvest %s] would withdraw the "
						      "listings of [harvest %s]; give each harvest "
						      "its own prefix, such as \"prefix = %s-\"",
						      one->name, plan->sources[k].name,
						      plan->sources[k].name);
	}
	return 0;
}

static int read_text(struct reading *reading)
{
	char *line = reading->plan->text, *rest;
	int r = 0;

	for (; line != NULL && r == 0; line = rest) {
		rest = strchr(line, '\n');
		if (rest != NULL)
			*rest++ = '\0';
		reading->line++;
		r = read_line(reading, line);
	}
	if (r == 0)
		r = end_section(reading);
	return r == 0 ? check_prefixes(reading) : r;
}

int tools_plan_open(const char *dir, struct tools_plan *ret_plan, struct node_error *ret_error)
{
	struct reading reading = {.plan = ret_plan, .error = ret_error};
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	int r = node_datadir_path(dir, NODE_DATADIR_CONFIG, path, ret_error);

	*ret_plan = (struct tools_plan){0};
	if (r == 0)
		r = node_datadir_read(path, NODE_CONFIG_FILE_MAX, &bytes, ret_error);
	if (r == -ENOENT)
		return 0;
	if (r == 0)
		r = catalog_buffer_append(&bytes, "", 1);
	if (r == 0) {
		ret_plan->text = strdup((const char *)bytes.bytes);
		ret_plan->sources = calloc(TOOLS_PLAN_SOURCES_MAX, sizeof *ret_plan->sources);
		r = ret_plan->text == NULL || ret_plan->sources == NULL
			    ? node_error_set(ret_error, -ENOMEM, "out of memory")
			    : read_text(&reading);
	}
	catalog_buffer_close(&bytes);
	if (r != 0)
		tools_plan_close(ret_plan);
	return r;
}

void tools_plan_close(struct tools_plan *plan)
{
	free(plan->sources);
	free(plan->text);
	*plan = (struct tools_plan){0};
}
