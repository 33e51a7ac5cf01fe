/* tools/command/publish/survey.h - a pass over the input that publishes nothing. */
#ifndef TOOLS_COMMAND_PUBLISH_SURVEY_H
#define TOOLS_COMMAND_PUBLISH_SURVEY_H

#include "node/source/plan/recognise.h"
#include "tools/command/publish/publish_layout.h"

struct tools_survey {
	struct tools_publish_run *run;
	const struct catalog_reader_options *options; /* as for plain `publish` */
	struct catalog_value *layout, *description;
	struct node_survey pass; /* only its samples and unpublished need to be set */
	size_t adopts;           /* the number of samples that are listed */
};

/* Describe the input.  Returns 0, or an error with run->error. */
int tools_survey_describe(struct tools_survey *survey, bool uses_saved_maps);

/* The remaining functions return 0, or an exit status after reporting the error. */

/* Report an error of tools_survey_describe(). */
int tools_survey_fail(const struct tools_survey *survey, int r);

/* Choose the prefix under which plain `publish` has published the samples, if there is one. */
int tools_survey_adopt(struct tools_survey *survey);

/* Refuse an omission on the command line that matches no column of the input or of stored. */
int tools_survey_check_omissions(const struct tools_survey *survey,
				 const struct catalog_value *stored);

int tools_survey_check_readable(struct tools_publish_run *run,
				const struct catalog_reader_options *options);

/* Check the omissions of a run without a source.  The first saved_count of options->maps come from
 * earlier runs with other files; repeating one of them is no error, except for a data contract. */
int tools_survey_check_plain(struct tools_publish_run *run,
			     const struct catalog_reader_options *options, size_t saved_count);

#endif
