libsearch_a_SOURCES += \
	%D%/batch.c %D%/batch.h \
	%D%/bits.c %D%/bits.h \
	%D%/columns.c %D%/columns.h \
	%D%/columns_encode.c %D%/columns_encode.h \
	%D%/columns_ids.c \
	%D%/counts.c %D%/counts.h \
	%D%/derive.c %D%/derive.h \
	%D%/due.c %D%/due.h \
	%D%/ending.c %D%/ending.h \
	%D%/entry.c %D%/entry.h \
	%D%/facet.c %D%/facet.h \
	%D%/facets.h \
	%D%/garbage.c %D%/garbage.h \
	%D%/holders.c %D%/holders.h \
	%D%/impact.c %D%/impact.h \
	%D%/index.c %D%/index.h \
	%D%/keys.c %D%/keys.h \
	%D%/later.c %D%/later.h \
	%D%/lender.c %D%/lender.h \
	%D%/lexicon.c %D%/lexicon.h \
	%D%/mask.c %D%/mask.h \
	%D%/merge.c %D%/merge.h \
	%D%/order.c %D%/order.h \
	%D%/origin.c %D%/origin.h \
	%D%/postings.c %D%/postings.h \
	%D%/purge.c %D%/purge.h \
	%D%/query.c %D%/query.h \
	%D%/rows.c %D%/rows.h \
	%D%/segment.c %D%/segment.h \
	%D%/summary.c %D%/summary.h \
	%D%/subscriber.c %D%/subscriber.h \
	%D%/table.c %D%/table.h \
	%D%/trigrams.c %D%/trigrams.h \
	%D%/value.c %D%/value.h \
	%D%/series.c %D%/series.h \
	%D%/verbatim.c %D%/verbatim.h \
	%D%/words.c %D%/words.h
