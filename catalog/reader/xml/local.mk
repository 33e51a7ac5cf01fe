libreader_a_SOURCES += \
	%D%/atom.c %D%/atom.h \
	%D%/datacite.c %D%/datacite.h \
	%D%/ddi.c %D%/ddi.h \
	%D%/download.c %D%/download.h \
	%D%/dublin.c %D%/dublin.h \
	%D%/elements.c %D%/elements.h \
	%D%/eml.c %D%/eml.h \
	%D%/envelope.c %D%/envelope.h \
	%D%/fgdc.c %D%/fgdc.h \
	%D%/frame.c %D%/frame.h \
	%D%/iso.c %D%/iso.h \
	%D%/iso_online.c %D%/iso_online.h \
	%D%/iso_plain.c %D%/iso_plain.h \
	%D%/layers.c %D%/layers.h \
	%D%/prose.c %D%/prose.h \
	%D%/schema.c %D%/schema.h \
	%D%/sdmx.c %D%/sdmx.h \
	%D%/unmapped.c %D%/unmapped.h

WORD_LISTS += catalog/list/xml_boilerplate.c
nodist_libreader_a_SOURCES += catalog/list/xml_boilerplate.c
