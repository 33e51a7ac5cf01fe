libreader_a_SOURCES += \
	%D%/css.c %D%/css.h \
	%D%/detect.c %D%/detect.h \
	%D%/foreign.c %D%/foreign.h \
	%D%/html.c \
	%D%/magic.c %D%/magic.h \
	%D%/objects.c %D%/objects.h \
	%D%/archive.c %D%/archive.h \
	%D%/plain_xml.c %D%/plain_xml.h \
	%D%/reader.c %D%/reader.h \
	%D%/readme.c %D%/readme.h \
	%D%/card.c %D%/card.h \
	%D%/yaml.c %D%/yaml.h
