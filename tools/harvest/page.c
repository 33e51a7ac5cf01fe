#include "tools/harvest/page.h"

void tools_page_close(struct tools_page *page)
{
	catalog_buffer_close(&page->next);
	catalog_buffer_close(&page->ids);
}
