#include "tools/harvest/source.h"

#include <assert.h>
#include <errno.h>

int tools_source_fetch(struct tools_source *source, enum tools_page_kind kind, const char *url,
		       struct node_error *ret_error)
{
	struct tools_pager *list = &source->lists[source->list_count];
	bool is_supplement = source->list_count > 0;
	int r;

	assert(source->list_count < TOOLS_SOURCE_LISTS_MAX);
	list->ask = &source->ask;
	list->kind = kind;
	list->known = is_supplement ? &source->lists[0].ids : NULL;
	r = tools_pager_run(list, url, ret_error);
	if (r != 0)
		return r;
	if (tools_pages_add_all(&source->pages, &list->pages, is_supplement) != 0)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	source->list_count++;
	source->broken = list->broken;
	source->doubt = list->doubt;
	return 0;
}

int tools_source_fetch_again(struct tools_source *source, const struct tools_pager *list,
			     struct tools_pages *ret_pages, struct node_error *ret_error)
{
	struct tools_pager again = {.ask = &source->ask, .kind = list->kind, .known = &list->ids};
	int r;

	source->ask.is_resumed = false;
	source->ask.is_recheck = true;
	source->ask.rechecks++;
	r = tools_pager_run(&again, list->first, ret_error);
	source->ask.is_recheck = false;
	if (r == 0 && !tools_pager_is_complete(&again))
		r = node_error_set(ret_error, -EAGAIN, "%s",
				   again.broken.text[0] != '\0' ? again.broken.text
								: again.doubt.text);
	if (r == 0) {
		*ret_pages = again.pages;
		again.pages = (struct tools_pages){0};
	}
	tools_pager_close(&again);
	return r;
}

bool tools_source_is_complete(const struct tools_source *source)
{
	return source->broken.text[0] == '\0' && source->doubt.text[0] == '\0';
}
