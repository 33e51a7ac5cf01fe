libreader_a_SOURCES += \
	%D%/box.c %D%/box.h \
	%D%/links.c %D%/links.h \
	%D%/literal.c %D%/literal.h \
	%D%/placeholder.c %D%/placeholder.h
