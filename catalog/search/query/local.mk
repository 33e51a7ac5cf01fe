libsearch_a_SOURCES += \
	%D%/answer.c %D%/answer.h \
	%D%/aside.c %D%/aside.h \
	%D%/asked.c %D%/asked.h \
	%D%/best.c %D%/best.h \
	%D%/choice.c %D%/choice.h \
	%D%/collect.c %D%/collect.h \
	%D%/cursor.c %D%/cursor.h \
	%D%/few.c %D%/few.h \
	%D%/filter.c %D%/filter.h \
	%D%/index_query.c %D%/index_query.h \
	%D%/joined.c %D%/joined.h \
	%D%/leaf.c %D%/leaf.h \
	%D%/like.c %D%/like.h \
	%D%/maker.c %D%/maker.h \
	%D%/match.c %D%/match.h \
	%D%/number.c %D%/number.h \
	%D%/phrase.c %D%/phrase.h \
	%D%/plan.c %D%/plan.h \
	%D%/question.c %D%/question.h \
	%D%/relax.c %D%/relax.h \
	%D%/search.h \
	%D%/spell.c %D%/spell.h \
	%D%/substitute.c %D%/substitute.h \
	%D%/sums.c %D%/sums.h \
	%D%/tally.c %D%/tally.h \
	%D%/typed.c %D%/typed.h \
	%D%/typo.c %D%/typo.h
