libreader_a_SOURCES += \
	%D%/dcat_deliver.c %D%/dcat_deliver.h \
	%D%/jsonld.c \
	%D%/stray_text.c %D%/stray_text.h \
	%D%/quads.c %D%/quads.h \
	%D%/raptor.c %D%/raptor.h \
	%D%/rdf.c \
	%D%/turtle.c %D%/turtle.h
