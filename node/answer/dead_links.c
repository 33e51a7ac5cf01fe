#include "node/answer/dead_links.h"

#include "catalog/base/value_get.h"
#include "node/answer/answer.h"
#include "node/home/link_report.h"

int node_dead_links_answer(const struct node_control_options *options,
			   const struct catalog_value *request, struct catalog_value **ret_answer,
			   struct node_error *ret_error)
{
	int r = node_link_report_read(options->dir,
				      options->is_tenant ? options->member->name : NULL,
				      catalog_value_get_int(request, "after", 0), ret_answer);

	return r == 0 ? 0 : node_answer_failed(ret_error, r, "dead links");
}
