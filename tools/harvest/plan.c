#include "tools/harvest/plan.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "node/home/config_file.h"

#define EVERY_DAY          86400
#define HOSTED_EVERY_LEAST 3600 /* seconds; all members share one harvester */

struct reading {
	struct tools_plan *plan;
	struct tools_plan_source *source; /* of the section at hand; NULL: none yet */
	struct node_config_file file;
	struct node_error *error;
};

/* Read "90s", "15m", "6h", "1d", "2w" or seconds. */
int tools_plan_interval(const char *text, uint64_t *ret_s)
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

static int fail(const struct reading *reading, const char *what)
{
	return node_error_set(reading->error, -EINVAL, "%s: %s", reading->file.where, what);
}

static int begin_section(struct reading *reading)
{
	const char *name = node_config_file_harvest(reading->file.section);
	struct tools_plan *plan = reading->plan;

	if (name == NULL)
		return fail(reading, "invalid section; expected [harvest NAME], with a name of 1 "
				     "to 40 letters, digits, hyphens or underscores");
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
		if (tools_plan_interval(value, &source->every_s) != 0)
			return fail(reading, "invalid value for \"every\"; expected an interval "
					     "from 5s to 52w, such as 15m, 6h or 1d");
	} else {
		if (source->option_count == TOOLS_PLAN_OPTIONS_MAX)
			return fail(reading, "too many options in one harvest (limit 24)");
		source->options[source->option_count++] = (struct tools_plan_option){name, value};
	}
	return 0;
}

const char *tools_plan_option(const struct tools_plan_source *source, const char *name)
{
	for (size_t i = 0; i < source->option_count; i++)
		if (strcmp(source->options[i].name, name) == 0)
			return source->options[i].value;
	return "";
}

/* Each source needs a URL, and its own prefix if it withdraws missing listings. */
static int check_sources(const struct reading *reading)
{
	const struct tools_plan *plan = reading->plan;

	for (size_t i = 0; i < plan->count; i++) {
		const struct tools_plan_source *one = &plan->sources[i];

		if (one->url == NULL)
			return node_error_set(reading->error, -EINVAL,
					      "config: [harvest %s] has no url setting", one->name);
		if (strcmp(tools_plan_option(one, "withdraw-missing"), "no") == 0)
			continue;
		for (size_t k = 0; k < plan->count; k++)
			if (k != i && strcmp(tools_plan_option(one, "prefix"),
					     tools_plan_option(&plan->sources[k], "prefix")) == 0)
				return node_error_set(reading->error, -EINVAL,
						      "config: [harvest %s] would withdraw the "
						      "listings of [harvest %s]; give each harvest "
						      "its own prefix, such as \"prefix = %s-\"",
						      one->name, plan->sources[k].name,
						      plan->sources[k].name);
	}
	return 0;
}

int tools_plan_open(const char *dir, struct tools_plan *ret_plan, struct node_error *ret_error)
{
	struct reading reading = {.plan = ret_plan, .error = ret_error};
	struct node_config_file *file = &reading.file;
	int r;

	*ret_plan = (struct tools_plan){.room = TOOLS_PLAN_SOURCES_MAX};
	ret_plan->sources = calloc(TOOLS_PLAN_SOURCES_MAX, sizeof *ret_plan->sources);
	if (ret_plan->sources == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	r = node_config_file_open(dir, file, ret_error);
	ret_plan->text = file->text;
	while (r == 0 && (r = node_config_file_next(file, ret_error)) != 0)
		if (file->section == NULL)
			r = 0; /* the node's settings */
		else if (r > 0 && (file->key == NULL || reading.source == NULL))
			r = begin_section(&reading);
		else if (r > 0)
			r = take_setting(&reading, file->key, file->value);
	if (r == 0)
		r = check_sources(&reading);
	if (r != 0)
		tools_plan_close(ret_plan);
	return r;
}

void tools_plan_add_portal(struct tools_plan *plan, const char *hosted,
			   const struct catalog_value *settings)
{
	struct tools_plan_source source = {0};
	const struct catalog_value *portal;

	if (strcmp(catalog_value_get_text(settings, "kind"), "portal") != 0)
		return;
	(void)snprintf(source.name, sizeof source.name, "%s%s%s", hosted,
		       hosted[0] != '\0' ? "." : "",
		       catalog_value_get_text(settings, "name")); /* it fits */
	for (size_t i = 0; i < plan->count && plan->sources[i].portal == NULL; i++)
		if (strcmp(plan->sources[i].name, source.name) == 0)
			return;
	source.portal = catalog_value_clone(settings);
	catalog_map_text(&source.portal, "hosted", hosted);
	portal = catalog_value_get(source.portal, "portal");
	source.url = catalog_value_get_text(portal, "url");
	source.every_s = catalog_value_get_count(portal, "every_s");
	if (hosted[0] != '\0' && source.every_s > 0 && source.every_s < HOSTED_EVERY_LEAST)
		source.every_s = HOSTED_EVERY_LEAST;
	/* `fedcat publish` would take anything else for a local file or an option. */
	if (catalog_url_is_http(source.url) &&
	    CATALOG_ARRAY_RESERVE(&plan->sources, &plan->room, plan->count + 1) == 0)
		plan->sources[plan->count++] = source;
	else
		catalog_value_free(source.portal);
}

const char *tools_plan_hosted(const struct tools_plan_source *source)
{
	return catalog_value_get_text(source->portal, "hosted");
}

static uint32_t mix(uint32_t sum, const char *text)
{
	struct catalog_hash hash;

	catalog_hash_of_parts((struct catalog_span[]){{(const uint8_t *)&sum, sizeof sum},
						      {(const uint8_t *)text, strlen(text)}},
			      2, &hash);
	memcpy(&sum, &hash, sizeof sum);
	return sum;
}

uint32_t tools_plan_fingerprint(const struct tools_plan_source *source)
{
	uint32_t sum = mix(0, source->url);

	for (size_t i = 0; i < source->option_count; i++)
		sum = mix(mix(sum, source->options[i].name), source->options[i].value);
	return sum;
}

void tools_plan_close(struct tools_plan *plan)
{
	for (size_t i = 0; i < plan->count; i++)
		catalog_value_free(plan->sources[i].portal);
	free(plan->sources);
	catalog_buffer_close(&plan->text);
	*plan = (struct tools_plan){0};
}
