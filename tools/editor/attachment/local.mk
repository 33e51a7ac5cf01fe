libeditor_a_SOURCES += %D%/pending.c %D%/pending.h
libeditor_a_SOURCES += %D%/store.c %D%/store.h
libeditor_a_SOURCES += %D%/deletion.c %D%/deletion.h
libeditor_a_SOURCES += %D%/hidden.c %D%/hidden.h
libeditor_a_SOURCES += %D%/sample.c %D%/sample.h
libeditor_a_SOURCES += %D%/nested.c %D%/nested.h
libeditor_a_SOURCES += %D%/row.c %D%/row.h
libeditor_a_SOURCES += %D%/outline.c %D%/outline.h
