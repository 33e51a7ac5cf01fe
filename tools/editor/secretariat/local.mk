libeditor_a_SOURCES += %D%/module.c %D%/module.h
