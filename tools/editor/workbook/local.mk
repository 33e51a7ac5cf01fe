libeditor_a_SOURCES += \
	%D%/cell.c %D%/cell.h \
	%D%/columns.c %D%/columns.h \
	%D%/import.c %D%/import.h \
	%D%/module.c %D%/module.h \
	%D%/row.c %D%/row.h \
	%D%/snapshot.c %D%/snapshot.h \
	%D%/table.c %D%/table.h \
	%D%/write.c %D%/write.h
