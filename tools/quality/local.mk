libtools_a_SOURCES += \
	%D%/assess.c %D%/assess.h \
	%D%/english.c %D%/english.h \
	%D%/overdue.c %D%/overdue.h \
	%D%/report.c %D%/report.h \
	%D%/tables.h \
	tools/command/publish/quality.c tools/command/publish/quality.h

QUALITY_TABLES = \
	catalog/list/table_quality_formats.c \
	catalog/list/table_quality_indicators.c \
	catalog/list/table_quality_intervals.c
DATA_TABLES += $(QUALITY_TABLES)
nodist_libtools_a_SOURCES += $(QUALITY_TABLES)
