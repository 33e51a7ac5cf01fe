/* tools/load/curl.c - the functions of libcurl that fedcat calls (tools/load/load.h). */
#include <stdarg.h>

/* Versions of libcurl differ in a const of this prototype, so it is declared below instead. */
#define curl_url_get curl_url_get_as_declared
#include <curl/curl.h>
#undef curl_url_get

#include "tools/load/load.h"
#include "tools/load/sonames.h"

/* curl.h wraps these two in macros that check the types of their arguments. */
#undef curl_easy_getinfo
#undef curl_easy_setopt

#define FORWARD(...)      TOOLS_LOAD_FORWARD(TOOLS_LOAD_CURL, __VA_ARGS__)
#define FORWARD_VOID(...) TOOLS_LOAD_FORWARD_VOID(TOOLS_LOAD_CURL, __VA_ARGS__)

/* clang-format off */
FORWARD(CURL *, curl_easy_init, (void), ())
FORWARD(CURLcode, curl_easy_perform, (CURL *curl), (curl))
FORWARD(CURLHcode, curl_easy_header,
	(CURL *easy, const char *name, size_t index, unsigned origin, int request,
	 struct curl_header **hout),
	(easy, name, index, origin, request, hout))
FORWARD(const char *, curl_easy_strerror, (CURLcode code), (code))
FORWARD_VOID(curl_easy_reset, (CURL *curl), (curl))
FORWARD_VOID(curl_easy_cleanup, (CURL *curl), (curl))
FORWARD_VOID(curl_free, (void *p), (p))
FORWARD(time_t, curl_getdate, (const char *p, const time_t *unused), (p, unused))
FORWARD(struct curl_slist *, curl_slist_append, (struct curl_slist *list, const char *data),
	(list, data))
FORWARD_VOID(curl_slist_free_all, (struct curl_slist *list), (list))
FORWARD(CURLU *, curl_url, (void), ())
FORWARD(CURLUcode, curl_url_set, (CURLU *handle, CURLUPart what, const char *part, unsigned flags),
	(handle, what, part, flags))
FORWARD_VOID(curl_url_cleanup, (CURLU *handle), (handle))

CURLUcode curl_url_get(CURLU *handle, CURLUPart what, char **part, unsigned flags);
FORWARD(CURLUcode, curl_url_get, (CURLU *handle, CURLUPart what, char **part, unsigned flags),
	(handle, what, part, flags))
/* clang-format on */

/* The third argument is always a pointer. */
CURLcode curl_easy_getinfo(CURL *curl, CURLINFO info, ...)
{
	TOOLS_LOAD_REAL(TOOLS_LOAD_CURL, curl_easy_getinfo);
	va_list args;
	CURLcode code;

	va_start(args, info);
	code = real(curl, info, va_arg(args, void *));
	va_end(args);
	return code;
}

/* The range of an option's number gives the type of its value (CURLOPTTYPE_* in curl.h). */
CURLcode curl_easy_setopt(CURL *curl, CURLoption option, ...)
{
	TOOLS_LOAD_REAL(TOOLS_LOAD_CURL, curl_easy_setopt);
	va_list args;
	CURLcode code;

	va_start(args, option);
	/* NOLINTBEGIN(bugprone-branch-clone): the branches differ in the type */
	if (option < CURLOPTTYPE_OBJECTPOINT)
		code = real(curl, option, va_arg(args, long));
	else if (option >= CURLOPTTYPE_OFF_T && option < CURLOPTTYPE_BLOB)
		code = real(curl, option, va_arg(args, curl_off_t));
	else
		code = real(curl, option, va_arg(args, void *));
	/* NOLINTEND(bugprone-branch-clone) */
	va_end(args);
	return code;
}
