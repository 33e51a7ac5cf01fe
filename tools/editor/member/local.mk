libeditor_a_SOURCES += %D%/hosted.c %D%/hosted.h %D%/module.c %D%/module.h
