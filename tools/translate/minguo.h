/* tools/translate/minguo.h - converts the Minguo years of a text before it is translated.
 *
 * Services translate 民國105年 as "year 105", so they get 2016年 instead.  Without the name of the
 * era, only a year from 101 at the start of a Taiwanese title is certain: 重現期100年 is a
 * hundred-year flood, and 90年代 is a decade.
 */
#ifndef TOOLS_TRANSLATE_MINGUO_H
#define TOOLS_TRANSLATE_MINGUO_H

#include "catalog/base/buffer.h"

/* Append the converted text and a NUL to ret_text.  Returns 0, -ENOMEM. */
int tools_translate_minguo_convert(const char *text, bool is_taiwanese_title,
				   struct catalog_buffer *ret_text);

#endif
