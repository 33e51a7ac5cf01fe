libformat_a_SOURCES += \
	%D%/build.c %D%/build.h \
	%D%/field.c %D%/field.h \
	%D%/formats.c %D%/formats.h \
	%D%/geometry.c %D%/geometry.h \
	%D%/hidden.c %D%/hidden.h \
	%D%/lang.c %D%/lang.h \
	%D%/link_format.c %D%/link_format.h \
	%D%/own.c %D%/own.h \
	%D%/part.c %D%/part.h \
	%D%/part_kind.h \
	%D%/part_places.c \
	%D%/person.c %D%/person.h \
	%D%/rights.c %D%/rights.h \
	%D%/shape.c %D%/shape.h \
	%D%/tree.c %D%/tree.h \
	%D%/types.c %D%/types.h

FLAG_TABLES = \
	catalog/list/table_access_flags.c \
	catalog/list/table_hidden_keys.c \
	catalog/list/table_hidden_states.c
DATA_TABLES += $(FLAG_TABLES)
nodist_libformat_a_SOURCES += $(FLAG_TABLES)
