libreader_a_SOURCES += \
	%D%/names.c %D%/names.h \
	%D%/phrase.c %D%/phrase.h \
	%D%/property.c %D%/property.h
