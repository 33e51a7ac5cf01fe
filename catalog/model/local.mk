libbase_a_SOURCES += \
	%D%/edition.c %D%/edition.h \
	%D%/entry.c %D%/entry.h \
	%D%/exact.c %D%/exact.h \
	%D%/id.c %D%/id.h \
	%D%/listing.c %D%/listing.h \
	%D%/name.c %D%/name.h
