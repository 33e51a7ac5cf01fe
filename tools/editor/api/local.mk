libeditor_a_SOURCES += \
	%D%/drafting.c %D%/drafting.h \
	%D%/files.c %D%/files.h \
	%D%/files_shape.c %D%/files_shape.h \
	%D%/files_successor.c %D%/files_successor.h \
	%D%/listings.c %D%/listings.h \
	%D%/listings_report.c %D%/listings_report.h \
	%D%/module.c %D%/module.h \
	%D%/openapi.c %D%/openapi.h \
	%D%/requests.c %D%/requests.h \
	%D%/tokens.c %D%/tokens.h
