libeditor_a_SOURCES += %D%/pending.c %D%/pending.h
