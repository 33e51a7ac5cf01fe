libnode_a_SOURCES += \
	%D%/counter.c %D%/counter.h \
	%D%/month.c %D%/month.h \
	%D%/page.c %D%/page.h \
	%D%/table.c %D%/table.h \
	node/answer/usage.c node/answer/usage.h \
	node/http/api/usage.c node/http/api/usage.h
