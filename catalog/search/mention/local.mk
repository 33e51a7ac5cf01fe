libsearch_a_SOURCES += \
	%D%/mention.h \
	%D%/place.h
