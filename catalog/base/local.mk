libbase_a_SOURCES += \
	%D%/array.c %D%/array.h \
	%D%/one_of.c %D%/one_of.h \
	%D%/text.h %D%/trim.h \
	%D%/bounds.c %D%/bounds.h \
	%D%/buffer.c %D%/buffer.h \
	%D%/calendar.c %D%/calendar.h \
	%D%/count.h \
	%D%/scratch.h \
	%D%/csv.c %D%/csv.h \
	%D%/date.c %D%/date.h \
	%D%/date_words.c %D%/date_words.h \
	%D%/decompress.c %D%/decompress.h \
	%D%/digest.h %D%/hash.c %D%/hash.h \
	%D%/heading.c %D%/heading.h \
	%D%/html_reference.c %D%/html_reference.h \
	%D%/quote.c %D%/quote.h \
	%D%/iri.c %D%/iri.h \
	%D%/json.c %D%/json.h \
	%D%/json_read.c \
	%D%/language_tag.c %D%/language_tag.h \
	%D%/casefold.c %D%/casefold.h \
	%D%/compose.c %D%/compose.h \
	%D%/map.c %D%/map.h \
	%D%/multimap.c %D%/multimap.h \
	%D%/number.c %D%/number.h \
	%D%/pack.c %D%/pack.h \
	%D%/scan.h \
	%D%/size.c %D%/size.h \
	%D%/span.h \
	%D%/unpack.c %D%/unpack.h %D%/unpack_head.h \
	%D%/url.c %D%/url.h \
	%D%/utf8.c %D%/utf8.h \
	%D%/value.c %D%/value.h \
	%D%/value_get.c %D%/value_get.h \
	%D%/values.c %D%/values.h \
	%D%/value_parts.h \
	%D%/value_read.c %D%/value_read.h \
	%D%/wordlist.c %D%/wordlist.h

WORD_LISTS += catalog/list/sizes.c
nodist_libbase_a_SOURCES += catalog/list/sizes.c
