libeditor_a_SOURCES += %D%/gate.c %D%/gate.h %D%/module.c %D%/module.h
